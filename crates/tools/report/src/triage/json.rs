//! The triage report as JSON, streamed one message at a time.

use super::command::{BODY_FILE, resend};
use super::{Report, decision};
use crate::write_json;
use serde::ser::{Error as _, SerializeSeq as _};
use serde::{Serialize, Serializer};
use std::io::{self, Write};
use triage::{
    Cause, Detail, Detection, Flaw, Inquiry, LedgerMatches, Message, NoCommand, Overview, Place, Resend,
    ToolCall, Verdict,
};

/// The version of the JSON report.
const VERSION: u32 = 1;

#[derive(Serialize)]
struct Document<'a> {
    version: u32,
    recognition: Option<&'a Detection>,
    #[serde(flatten)]
    overview: Overview,
    tool_calls: Vec<ToolCall>,
    broken: Vec<Unreadable<'a>>,
    #[serde(rename = "letters")]
    messages: Entries<'a>,
    #[serde(skip_serializing_if = "Option::is_none")]
    ledger: Option<LedgerMatches>,
    decided_at: i64,
    // A report on one message is also the page's decision note, which has these two keys.
    #[serde(skip_serializing_if = "Option::is_none")]
    decision: Option<Verdict>,
    #[serde(skip_serializing_if = "Option::is_none")]
    record: Option<Message>,
}

#[derive(Serialize)]
struct Unreadable<'a> {
    place: Place,
    flaw: Flaw,
    file: &'a str,
}

#[derive(Serialize)]
struct Entry<'a> {
    decided: String,
    cause: Cause,
    /// The index in `groups`.
    group: usize,
    decision: Verdict,
    inquiry: Inquiry,
    command: Option<Resend>,
    no_command: Option<NoCommand>,
    record: Message,
    file: &'a str,
}

struct Entries<'a>(&'a Report<'a>);

impl Serialize for Entries<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut entries = serializer.serialize_seq(None)?;
        for (row, detail) in self.0.rows().iter().zip(self.0.details()) {
            let detail = detail.map_err(S::Error::custom)?;
            let command = resend(&detail, BODY_FILE, self.0.options.language);
            let Detail { input, message, verdict, inquiry, .. } = detail;
            entries.serialize_element(&Entry {
                decided: decision(verdict.stopped),
                cause: row.cause(),
                group: row.group(),
                decision: verdict,
                inquiry,
                no_command: command.as_ref().err().copied(),
                command: command.ok(),
                record: message,
                file: self.0.file(input),
            })?;
        }
        entries.end()
    }
}

pub(super) fn write(report: &Report<'_>, output: &mut dyn Write) -> io::Result<()> {
    let analysis = report.analysis;
    let unreadable = analysis.unreadable().iter();
    let only = if report.rows().len() == 1 { report.details().next().transpose()? } else { None };
    let (decision, record) = only.map(|detail| (detail.verdict, detail.message)).unzip();
    let document = Document {
        version: VERSION,
        recognition: analysis.summary().map(|summary| &summary.detection),
        overview: analysis.overview(),
        tool_calls: analysis.tool_calls(),
        broken: unreadable
            .map(|it| Unreadable { place: it.place, flaw: it.flaw, file: report.file(it.input) })
            .collect(),
        messages: Entries(report),
        ledger: analysis.ledger_matches(),
        decided_at: analysis.now(),
        decision,
        record,
    };
    write_json(&document, true, output)
}
