//! Collects the triage page's terms, evidence and ledger into the options of an analysis.

use crate::tool;
use bindings::error::bad_argument;
use bindings::from_js;
use js_sys::Error;
use report::Language;
use scanner::Input;
use serde::Deserialize;
use triage::{Join, Ledger, Options, Selector, Terms};
use wasm_bindgen::prelude::*;

/// A change to one term.
#[derive(Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct TermEdit {
    term: String,
    /// The term's new value. An empty value removes the term.
    value: String,
    /// The selector of the rule to change; null to change the term for all messages.
    selector: Option<Selector>,
}

/// The options of an analysis, and the language of their errors.
#[wasm_bindgen]
pub struct TriageSetup {
    pub(super) options: Options,
    language: Language,
}

#[wasm_bindgen]
impl TriageSetup {
    /// Starts with no terms. `now` is in seconds since the Unix epoch.
    ///
    /// # Errors
    /// Throws for an unknown language.
    #[wasm_bindgen(constructor)]
    pub fn new(now: u32, language: JsValue) -> Result<TriageSetup, Error> {
        let mut options = Options::default();
        options.now = Some(i64::from(now) * 1_000_000);
        options.draft = true;
        Ok(TriageSetup { options, language: from_js(language)? })
    }

    /// Whether a file that starts with these bytes is a ledger, in any encoding.
    #[wasm_bindgen(js_name = isLedger)]
    pub fn is_ledger(bytes: &[u8]) -> bool {
        Ledger::detect(outline(bytes).as_bytes())
    }

    /// Whether these bytes are a terms file with at least one term, in any encoding.
    #[wasm_bindgen(js_name = isTerms)]
    pub fn is_terms(bytes: &[u8]) -> bool {
        Terms::parse(Input::new("", outline(bytes).as_bytes())).is_ok_and(|terms| terms != Terms::default())
    }

    /// Reads a terms file, applies the edits, and returns the edited file.
    ///
    /// # Errors
    /// Throws when the file or an edit is invalid.
    pub fn terms(&mut self, name: &str, bytes: &[u8], edits: JsValue) -> Result<String, Error> {
        let mut terms = Terms::parse(Input::new(name, bytes)).map_err(|error| self.failure(&error))?;
        // `from_js` cannot read a selector, whose values have no fixed type.
        let edits: Vec<TermEdit> =
            serde_wasm_bindgen::from_value(edits).map_err(|error| bad_argument(&error.to_string()))?;
        for TermEdit { term, value, selector } in edits {
            let result = match (selector, Some(value.as_str()).filter(|value| !value.is_empty())) {
                (Some(selector), value) => terms.set_for(&selector, &term, value),
                (None, Some(value)) => terms.set(&term, value),
                (None, None) => {
                    terms.remove(&term);
                    Ok(())
                }
            };
            result.map_err(|error| self.failure(&error))?;
        }
        self.options.terms = terms;
        Ok(self.options.terms.to_json())
    }

    /// The system that the terms select, if any.
    pub fn system(&self) -> Option<String> {
        self.options.terms.get("system").map(str::to_owned)
    }

    /// Adds an evidence file.
    ///
    /// # Errors
    /// Throws when the file cannot be parsed.
    pub fn evidence(&mut self, name: &str, bytes: &[u8]) -> Result<(), Error> {
        let join = Join::parse(Input::new(name, bytes)).map_err(|error| self.failure(&error))?;
        self.options.joins.push(join);
        Ok(())
    }

    /// Sets the ledger.
    ///
    /// # Errors
    /// Throws when the file cannot be parsed.
    pub fn ledger(&mut self, name: &str, bytes: &[u8]) -> Result<(), Error> {
        self.options.ledger =
            Some(Ledger::parse(Input::new(name, bytes)).map_err(|error| self.failure(&error))?);
        Ok(())
    }
}

impl TriageSetup {
    pub(super) fn failure(&self, error: &triage::Error) -> Error {
        let mut message = report::triage::without_flags(&report::triage::error(error, self.language));
        // Remove the refusal code, which the CLI appends for scripts.
        if let Some(refusal) = error.refusal() {
            message = message.replace(&format!(" ({})", refusal.code.as_str()), "");
        }
        tool::failure(error.code(), &message, error.file(), error.line())
    }
}

/// A file's text without the NULs and invalid characters that another encoding leaves in it.
///
/// It only tells the kinds of file apart, so that the right parser gets the file and names the encoding in its error.
fn outline(bytes: &[u8]) -> String {
    scanner::decode(bytes).text.replace('\0', "").replace(char::REPLACEMENT_CHARACTER, "?")
}
