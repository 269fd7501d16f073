//! The JavaScript class behind `readDeadLetters`. It analyzes one DLQ export and returns that API's released types.

use crate::triage::failure;
use bindings::{error, from_js, to_js};
use intake::message::Body;
use intake::{
    Analysis, BadLine, Batch, Broken, Decision, Detail, Encoding, Form, Format, Ledger, LedgerMatches,
    Message, NoCommand, Options, Policy, Reading, Recognition, Record, Refusal, Resend, Row, Statement,
    System, analyze,
};
use js_sys::Error;
use lifecycle::REDRIVE_GATES;
use scanner::Input;
use serde::{Deserialize, Serialize};
use wasm_bindgen::prelude::*;

/// A DLQ export and the latest redrive decisions on its messages.
#[wasm_bindgen]
pub struct BenchLab {
    /// `None` if the export could not be analyzed, or its system is missing from the released types.
    analysis: Option<Analysis<'static>>,
    summary: Summary,
}

/// The inputs to the redrive decisions, other than the export itself.
#[derive(Default, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Terms {
    policy: Policy,
    /// The facts stated for every record.
    common: Statement,
    /// The facts stated for individual records, by index from 0.
    own: Vec<(u32, Statement)>,
    ledger: String,
}

/// A summary of the parsed export, without its records.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct Summary {
    encoding: Option<Encoding>,
    form: Option<Form>,
    recognition: Option<Recognition>,
    records: u32,
    broken: Vec<Broken>,
    refusal: Option<Refusal>,
    /// The candidate paths of the operation ID, each with the number of records that have a value there.
    operations: Vec<(String, usize)>,
}

impl Summary {
    /// Summarizes an analysis. Returns `None` if the export's system is missing from the released types.
    fn of(analysis: &Analysis<'_>) -> Option<Self> {
        let export = analysis.summary()?;
        Some(Summary {
            encoding: Some(analysis.sources().first()?.export.encoding()),
            form: Some(export.form),
            recognition: Some(Recognition::from_detection(export.detection.clone())?),
            records: analysis.rows().len().try_into().ok()?,
            broken: analysis
                .unreadable()
                .iter()
                .map(|it| Broken { place: it.place, flaw: it.flaw })
                .collect(),
            refusal: None,
            operations: analysis.operation_paths(),
        })
    }

    fn refused(Reading { encoding, form, recognition, broken, refusal, .. }: Reading) -> Self {
        Summary { encoding, form, recognition, records: 0, broken, refusal, operations: Vec::new() }
    }
}

/// The command that redrives a record, or the reason why there is none.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub(crate) enum Sending {
    Command(Resend),
    NoCommand(NoCommand),
}

/// The redrive decisions on all records.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct Sorted {
    bad_lines: Vec<BadLine>,
    /// For each record, the index (from 0) of the gate that holds it, or 8 if it passes all gates.
    stops: Vec<u8>,
    /// The updated candidate paths of the operation ID, if they now differ from the summary's; otherwise null.
    operations: Option<Vec<(String, usize)>>,
    /// The records, grouped by the reason that they are held.
    batch: Batch,
    /// How many ledger entries matched; absent without a ledger.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    ledger: Option<LedgerMatches>,
}

#[wasm_bindgen]
impl BenchLab {
    /// Parses an export. `wanted` is a system's code, or null to detect the system.
    ///
    /// # Errors
    /// Throws when `wanted` is not a known system code.
    #[wasm_bindgen(constructor)]
    pub fn new(bytes: &[u8], wanted: JsValue, name: Option<String>) -> Result<BenchLab, Error> {
        let wanted: Option<Format> = from_js(wanted)?;
        let mut options = Options::default();
        options.system = wanted.map(|format| System::from(format).as_str().to_owned());
        if let Ok(analysis) = analyze(&[Input::new(&name.unwrap_or_default(), bytes)], &options)
            && let Some(summary) = Summary::of(&analysis)
        {
            return Ok(BenchLab { analysis: Some(analysis.into_owned()), summary });
        }
        // Unlike the error from `analyze`, the result of `read` also lists the unreadable records.
        Ok(BenchLab { analysis: None, summary: Summary::refused(intake::read(bytes, wanted)) })
    }

    /// Returns the export's summary: its format, its record count and the records that could not be parsed.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate the result.
    pub fn summary(&self) -> Result<JsValue, Error> {
        to_js(&self.summary)
    }

    /// Evaluates the gates for every record under `terms` (the policy, stated facts and ledger). Later calls use the same terms.
    ///
    /// # Errors
    /// Throws when the terms are malformed or invalid.
    pub fn decide(&mut self, terms: JsValue) -> Result<JsValue, Error> {
        let Terms { policy, common, own, ledger: text } = from_js(terms)?;
        let (ledger, bad_lines) = Ledger::read(&text);
        let ledger = (!text.trim().is_empty()).then_some(ledger);
        let Some(analysis) = &mut self.analysis else {
            let (batch, ledger) = (Batch::of(&[], &[]), ledger.map(|ledger| ledger.matches(&[], &policy)));
            return to_js(&Sorted { bad_lines, stops: Vec::new(), operations: None, batch, ledger });
        };
        let mut options = Options::default();
        (options.policy, options.statement, options.overrides, options.ledger) =
            (policy, common, own, ledger);
        analysis.update(&options).map_err(failure)?;
        let stop = |row: &Row| {
            let stopped = row.stopped().map(|(gate, _)| gate);
            let passed = REDRIVE_GATES.iter().take_while(|gate| Some(**gate) != stopped).count();
            u8::try_from(passed).unwrap_or(u8::MAX)
        };
        to_js(&Sorted {
            bad_lines,
            stops: analysis.rows().iter().map(stop).collect(),
            operations: Some(analysis.operation_paths()).filter(|paths| *paths != self.summary.operations),
            batch: analysis.batch(),
            ledger: analysis.ledger_matches(),
        })
    }

    /// The index of the message with this `place.number`. Unreadable records have a number but no index.
    ///
    /// # Errors
    /// Throws when there is no such message.
    #[wasm_bindgen(js_name = indexOf)]
    pub fn index_of(&self, number: u32) -> Result<usize, Error> {
        let rows = self.analysis.as_ref().map(Analysis::rows).unwrap_or_default();
        rows.binary_search_by_key(&number, |row| row.place().number).map_err(|_| no_such_record())
    }

    /// Returns the open questions about the message at this index, or null if there is no such message.
    ///
    /// # Errors
    /// As [`BenchLab::summary`].
    pub fn inquiry(&self, at: u32) -> Result<JsValue, Error> {
        to_js(&self.detail(at).map(|detail| detail.inquiry))
    }

    /// Returns the record at this index (from 0) with its evidence, or null if there is none.
    ///
    /// # Errors
    /// As [`BenchLab::summary`].
    pub fn record(&self, at: u32) -> Result<JsValue, Error> {
        to_js(&self.detail(at).and_then(|detail| Record::from_message(detail.message)))
    }

    /// Returns the decision on the record at this index, or null if there is none.
    ///
    /// # Errors
    /// As [`BenchLab::summary`].
    pub fn decision(&self, at: u32) -> Result<JsValue, Error> {
        to_js(&self.detail(at).map(|detail| Decision::from(&detail.verdict)))
    }

    /// Returns the command that redrives a record, or why there is none; null if the index has no record. `file` is the name of
    /// the file in which the exact bytes are saved.
    ///
    /// # Errors
    /// As [`BenchLab::summary`].
    pub fn resend(&self, at: u32, file: &str) -> Result<JsValue, Error> {
        let sending = |detail: Detail| match detail.message.resend(&Decision::from(&detail.verdict), file) {
            Ok(command) => Sending::Command(command),
            Err(reason) => Sending::NoCommand(reason),
        };
        to_js(&self.detail(at).map(sending))
    }

    /// Returns the bytes of a record's body, or with `envelope` those of its envelope; undefined if it has none.
    ///
    /// # Errors
    /// Throws when there is no such record.
    pub fn body(&self, at: u32, envelope: bool) -> Result<Option<Vec<u8>>, Error> {
        let record = self.message(at)?;
        let body: Option<&Body> = if envelope { record.envelope.as_ref() } else { record.body() };
        Ok(body.map(|body| body.bytes.clone()))
    }
}

impl BenchLab {
    fn detail(&self, at: u32) -> Option<Detail> {
        self.analysis.as_ref()?.message(at as usize)
    }

    fn message(&self, at: u32) -> Result<Message, Error> {
        self.detail(at).map(|detail| detail.message).ok_or_else(no_such_record)
    }
}

fn no_such_record() -> Error {
    error::bad_argument("there is no such record")
}
