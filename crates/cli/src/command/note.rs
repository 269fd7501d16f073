//! The decision note of a letter as Markdown. Of a body it has the operation id and the hash, and of an error only its class.

use super::time::written;
use super::triage::Judged;
use super::words::{Words, code_of};
use intake::{Basis, Format};

/// What a system calls itself.
pub(super) fn system(format: Format) -> &'static str {
    Format::ALL.iter().find(|(it, ..)| *it == format).map_or("", |(_, _, name)| name)
}

pub(super) fn of(Judged { record, decision, .. }: &Judged<'_>, now: i64, words: &Words) -> String {
    let unknown = || words.said("unknown").to_owned();
    let title = decision.reason.map_or_else(|| "REDRIVE".to_owned(), |reason| format!("HOLD: {reason}"));
    let mut text = format!("# {title}\n\n");
    let mut line = |name: &str, value: String| text += &format!("- **{}**: {value}\n", words.said(name));
    let place = &record.place;
    let where_it_is = format!("{}, {}", words.about("record", place.number), words.about("line", place.line));
    line("system", format!("{}, {where_it_is}", system(record.format)));
    line("now", written(now));
    line("operation", decision.operation.as_deref().map_or_else(unknown, code));
    line("hash", record.body().and_then(|body| body.sha256.as_deref()).map_or_else(unknown, code));
    let created = record.clocks.created.as_ref();
    line(
        "created",
        created
            .map_or_else(unknown, |it| format!("{} ({})", written(it.micros_since_epoch), code(&it.source))),
    );
    line("redrives", decision.redrives.map_or_else(unknown, |it| it.to_string()));
    line("failure", record.failure.class.as_ref().map_or_else(unknown, |it| code(&it.value)));
    let source =
        record.source.iter().map(|it| format!("{} {}", words.code("part", it.part), code(&it.value)));
    let source = source.collect::<Vec<_>>().join(", ");
    line("source", if source.is_empty() { unknown() } else { source });
    text.push('\n');
    for (number, judged) in (1..).zip(&decision.gates) {
        let known = |table: &std::collections::BTreeMap<String, String>, code: String| {
            table.get(&code).cloned().unwrap_or(code)
        };
        let verdict = known(&words.own.verdicts, code_of(judged.verdict));
        let mut stands = known(&words.own.bases, code_of(judged.basis));
        if let Some(path) = &judged.path {
            stands += &format!(", {}", code(path));
        }
        if let Some(said) = judged.said.as_ref().filter(|_| judged.basis == Basis::Given) {
            stands += &format!(", {}, {}", code(&said.who), code(&said.source));
        }
        let (gate, why) = (words.gate(judged.gate), words.code("why", judged.why));
        text += &format!("{number}. **{gate}** ({}), {verdict}: {why} ({stands})\n", code_of(judged.gate));
    }
    text
}

/// A code span on one line that its text cannot end.
fn code(value: &str) -> String {
    let value = one_line(value);
    let longest = value.split(|it| it != '`').map(str::len).max().unwrap_or_default();
    let fence = "`".repeat(longest + 1);
    if longest == 0 { format!("`{value}`") } else { format!("{fence} {value} {fence}") }
}

fn one_line(value: &str) -> String {
    value.split_whitespace().collect::<Vec<_>>().join(" ")
}
