//! The JavaScript class behind `analyzeDeadLetters` and the practice cases.

use crate::tool::{self, Files};
use bindings::{error, from_js, to_js};
use js_sys::{Error, Uint8Array};
use lifecycle::Gate;
use report::Language;
use scanner::Input;
use serde::Serialize;
use triage::{Analysis, Flaw, Join, Ledger, LedgerMatches, Options, Place, Terms};
use wasm_bindgen::prelude::*;

/// The result of [`triage::analyze()`].
#[wasm_bindgen]
pub struct TriageAnalyzer(pub(crate) Analysis<'static>);

/// The decisions, without bodies or evidence.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct TriageResult<'a> {
    messages: Vec<TriageMessage<'a>>,
    unreadable: Vec<UnreadableRecord<'a>>,
    ledger: Option<LedgerMatches>,
    has_holds: bool,
}

/// The decision on one message.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
struct TriageMessage<'a> {
    file: &'a str,
    place: Place,
    /// A system's ID, such as `sqs`. Later versions add systems.
    system: &'static str,
    operation_id: Option<&'a str>,
    sha256: Option<String>,
    /// A hold code, such as `approval_required`; null if the message can be redriven.
    hold: Option<&'static str>,
    /// The specific reason for the hold; null if the message can be redriven. Later versions add reasons.
    reason: Option<&'static str>,
    /// The message's outcome in the overview, such as `duplicate`. Later versions add causes.
    cause: &'static str,
    /// Whether it has that cause only if it is a copy of another message. It may be a separate operation, so do not discard it.
    may_be_copy: bool,
    /// The index of the message's group in the overview.
    group: usize,
    warnings: Vec<&'static str>,
}

/// One gate's result for one message.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct TriageGate {
    gate: Gate,
    /// Whether the gate's condition is met, even if an earlier gate holds the message; null if unknown.
    passes: Option<bool>,
    /// The reason for the result, as a code. Later versions add reasons.
    reason: &'static str,
    /// The reason for the result, as a sentence.
    explanation: &'static str,
}

/// A record that is not a readable message.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
struct UnreadableRecord<'a> {
    file: &'a str,
    place: Place,
    flaw: Flaw,
}

#[wasm_bindgen]
impl TriageAnalyzer {
    /// Analyzes exports with the default options. The constructor is in `triage_package.rs`.
    ///
    /// # Errors
    /// Throws when a term is invalid, or an export has no readable message.
    #[wasm_bindgen(js_name = withDefaults)]
    pub fn with_defaults(
        names: Vec<String>,
        contents: Vec<Uint8Array>,
        terms: &[u8],
        ledger: Option<Vec<u8>>,
        join_names: Vec<String>,
        join_contents: Vec<Uint8Array>,
    ) -> Result<TriageAnalyzer, Error> {
        Self::analyze(
            &Files::new(names, contents),
            Options::default(),
            terms,
            ledger,
            &Files::new(join_names, join_contents),
        )
    }

    /// The decisions on all messages.
    ///
    /// # Errors
    /// When JavaScript runs out of memory.
    pub fn result(&self) -> Result<JsValue, Error> {
        let analysis = &self.0;
        let file = |input: usize| analysis.sources()[input].name.as_str();
        let messages = analysis.rows().iter().map(|row| TriageMessage {
            file: file(row.input()),
            place: row.place(),
            system: row.system().as_str(),
            operation_id: row.operation(),
            sha256: row.sha256(),
            hold: row.stopped().map(|(gate, _)| gate.reason().code()),
            reason: row.stopped().map(|(_, reason)| reason.id()),
            cause: row.cause().id(),
            may_be_copy: row.may_be_copy(),
            group: row.group(),
            warnings: row.warnings().map(|(code, _)| code).collect(),
        });
        let unreadable = analysis.unreadable().iter().map(|it| UnreadableRecord {
            file: file(it.input),
            place: it.place,
            flaw: it.flaw,
        });
        to_js(&TriageResult {
            messages: messages.collect(),
            unreadable: unreadable.collect(),
            ledger: analysis.ledger_matches(),
            has_holds: analysis.has_holds(),
        })
    }

    /// Each gate's result for the message with this number, from 1.
    ///
    /// # Errors
    /// Throws when there is no such message or language.
    pub fn gates(&self, number: JsValue, language: JsValue) -> Result<JsValue, Error> {
        let number: u32 = from_js(number).map_err(|_| no_such_message())?;
        let language = from_js(language)?;
        let index = self.0.rows().binary_search_by_key(&number, |row| row.place().number).ok();
        let index = index.ok_or_else(no_such_message)?;
        let detail = self.0.message(index).ok_or_else(no_such_message)?;
        let gates = detail.verdict.gates.iter().map(|result| {
            let reason = result.reason.id();
            let explanation = report::triage::why(&self.0.rows()[index], result.reason, language);
            TriageGate { gate: result.gate, passes: result.passes, reason, explanation }
        });
        to_js(&gates.collect::<Vec<_>>())
    }
}

impl TriageAnalyzer {
    pub(crate) fn analyze(
        files: &Files,
        mut options: Options,
        terms: &[u8],
        ledger: Option<Vec<u8>>,
        joins: &Files,
    ) -> Result<Self, Error> {
        let by = options.terms.values("by").join(",");
        options.terms = Terms::parse(Input::new("terms", terms)).map_err(failure)?;
        if !by.is_empty() {
            options.terms.set("by", &by).map_err(failure)?;
        }
        options.ledger =
            ledger.map(|bytes| Ledger::parse(Input::new("ledger", &bytes))).transpose().map_err(failure)?;
        options.joins =
            joins.inputs().into_iter().map(Join::parse).collect::<Result<_, _>>().map_err(failure)?;
        require_named_files(&options)?;
        Ok(TriageAnalyzer(triage::analyze(&files.inputs(), &options).map_err(failure)?.into_owned()))
    }
}

/// Fails if the terms name a ledger or join file that was not passed. The CLI would open those files, and deciding without them
/// could allow the redrive of a message that must be held.
fn require_named_files(options: &Options) -> Result<(), Error> {
    let ledgers = usize::from(options.ledger.is_some());
    for (term, option, given) in [("ledger", "ledger", ledgers), ("join", "joins", options.joins.len())] {
        let named = options.terms.values(term);
        if named.len() > given {
            let message = format!("The terms name {}. Pass the contents in `{option}`.", named.join(", "));
            return Err(tool::failure("bad_argument", &message, Some("terms"), None));
        }
    }
    Ok(())
}

pub(crate) fn no_such_message() -> Error {
    error::bad_argument("there is no such message")
}

#[expect(clippy::needless_pass_by_value, reason = "`map_err` passes it by value")]
pub(crate) fn failure(error: triage::Error) -> Error {
    tool::failure(error.code(), &report::triage::error(&error, Language::En), error.file(), error.line())
}
