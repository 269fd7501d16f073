//! The methods of [`TriageAnalyzer`] that only the npm package calls.

use crate::tool::{self, Files};
use crate::triage::{TriageAnalyzer, failure, no_such_message};
use bindings::{from_js, to_js};
use js_sys::{Error, Map, Uint8Array};
use report::Language;
use triage::Analysis;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
impl TriageAnalyzer {
    /// Analyzes exports. The terms, ledger and joins are passed as file contents, so that their errors match the CLI's.
    /// A `by` term in `options` overrides the one in the terms file.
    ///
    /// # Errors
    /// Throws when an option is invalid, or an export has no readable message.
    #[wasm_bindgen(constructor)]
    pub fn new(
        names: Vec<String>,
        contents: Vec<Uint8Array>,
        options: JsValue,
        terms: &[u8],
        ledger: Option<Vec<u8>>,
        join_names: Vec<String>,
        join_contents: Vec<Uint8Array>,
    ) -> Result<TriageAnalyzer, Error> {
        Self::analyze(
            &Files::new(names, contents),
            from_js(options)?,
            terms,
            ledger,
            &Files::new(join_names, join_contents),
        )
    }

    /// The report that the CLI prints.
    ///
    /// # Errors
    /// Throws for an invalid format or option.
    pub fn report(&self, format: JsValue, options: JsValue) -> Result<String, Error> {
        tool::report(format, options, |format, options, output| {
            report::triage::write(&self.0, format, options, output)
        })
    }

    /// The groups, outcomes and open questions.
    ///
    /// # Errors
    /// When JavaScript runs out of memory.
    pub fn overview(&self) -> Result<JsValue, Error> {
        to_js(&self.0.overview())
    }

    /// The files of the redrive plan: their bytes by relative path.
    ///
    /// # Errors
    /// Throws for an invalid option, or when the plan cannot be written.
    pub fn plan(&self, options: JsValue) -> Result<Map, Error> {
        let files = Map::new();
        report::triage::plan::write(&self.0, &from_js(options)?, &mut |path, bytes| {
            files.set(&path.into(), &Uint8Array::from(bytes));
            Ok(())
        })
        .map_err(|error| tool::failure("no_plan", &error.to_string(), None, None))?;
        Ok(files)
    }

    /// The exact bytes of the message with this number, from 1.
    ///
    /// # Errors
    /// Throws when there is no such message, or the export does not preserve its bytes.
    pub fn body(&mut self, number: JsValue) -> Result<Vec<u8>, Error> {
        self.with_message(number, report::triage::body)
    }

    /// The command that redrives the message with this number, from 1.
    ///
    /// # Errors
    /// Throws when there is no such message, it is held, or no command can send it unchanged.
    pub fn command(&mut self, number: JsValue) -> Result<String, Error> {
        self.with_message(number, report::triage::command)
    }
}

impl TriageAnalyzer {
    /// Calls `read` with only message `number` selected, then restores the previous selection.
    fn with_message<T>(
        &mut self,
        number: JsValue,
        read: fn(&Analysis<'_>, Language) -> Result<T, report::triage::Unavailable>,
    ) -> Result<T, Error> {
        let number = from_js(number).map_err(|_| no_such_message())?;
        let selected = match &self.0.rows()[self.0.selection()] {
            [row] => Some(row.place().number),
            _ => None,
        };
        self.0.select(Some(number)).map_err(failure)?;
        let result = read(&self.0, Language::En);
        self.0.select(selected).map_err(failure)?;
        result.map_err(|error| tool::failure(error.code(), &error.to_string(), None, None))
    }
}
