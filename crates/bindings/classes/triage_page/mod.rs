//! The JavaScript classes behind the triage page.

mod copies;
mod differences;
mod doubt;
mod matching_fields;
pub(crate) mod message;
pub(crate) mod screen;
pub mod setup;

use crate::tool::{self, Files};
use bindings::{from_js, to_js};
use differences::DifferenceCache;
use js_sys::{Error, Function, Uint8Array};
use matching_fields::MatchingFieldCache;
use report::Language;
use report::triage::{plan, without_flags};
use screen::{GroupFilter, TriageScreen};
use setup::TriageSetup;
use std::collections::BTreeSet;
use std::io;
use triage::{Analysis, Row};
use wasm_bindgen::prelude::*;

/// The open exports and the latest decisions on them.
#[wasm_bindgen]
pub struct TriageSession {
    analysis: Analysis<'static>,
    differences: DifferenceCache,
    matching_fields: MatchingFieldCache,
}

#[wasm_bindgen]
impl TriageSession {
    /// Analyzes exports, calling `progress` with the number of messages read.
    ///
    /// # Errors
    /// Throws when a term is invalid, or an export has no readable message.
    #[wasm_bindgen(constructor)]
    pub fn new(
        names: Vec<String>,
        contents: Vec<Uint8Array>,
        setup: &TriageSetup,
        progress: &Function,
    ) -> Result<TriageSession, Error> {
        let files = Files::new(names, contents);
        let mut progress = |count: usize| drop(progress.call1(&JsValue::NULL, &count.into()));
        let analysis = triage::analyze_with_progress(&files.inputs(), &setup.options, &mut progress);
        let analysis = analysis.map_err(|error| setup.failure(&error))?.into_owned();
        let mut differences = DifferenceCache::default();
        differences.revalidate(&analysis);
        let mut matching_fields = MatchingFieldCache::default();
        matching_fields.revalidate(&analysis, &setup.options.joins);
        Ok(TriageSession { analysis, differences, matching_fields })
    }

    /// The source of `redrive.py`.
    pub fn script() -> String {
        plan::SCRIPT.to_owned()
    }

    /// The ID and name of each supported system.
    ///
    /// # Errors
    /// When JavaScript runs out of memory.
    pub fn systems() -> Result<JsValue, Error> {
        to_js(&triage::System::all().map(|system| (system.as_str(), system.name())).collect::<Vec<_>>())
    }

    /// Re-evaluates the same exports with a new setup.
    ///
    /// # Errors
    /// Throws when a term is invalid. The session is then unchanged.
    pub fn update(&mut self, setup: &TriageSetup) -> Result<(), Error> {
        self.analysis.update(&setup.options).map_err(|error| setup.failure(&error))?;
        self.differences.revalidate(&self.analysis);
        self.matching_fields.revalidate(&self.analysis, &setup.options.joins);
        Ok(())
    }

    /// Everything that the page shows, with one group expanded unless `expanded` is null.
    ///
    /// # Errors
    /// Throws for an invalid argument.
    pub fn screen(&mut self, expanded: JsValue, options: JsValue) -> Result<JsValue, Error> {
        let expanded: Option<GroupFilter> = from_js(expanded)?;
        to_js(&TriageScreen::new(
            &mut self.analysis,
            &mut self.differences,
            &self.matching_fields,
            expanded.as_ref(),
            from_js(options)?,
        ))
    }

    /// Returns the distinct IDs of the matching messages, one per line: each message's operation ID, or else its message ID.
    ///
    /// # Errors
    /// Throws for an invalid filter.
    pub fn ids(&self, filter: JsValue) -> Result<String, Error> {
        let filter: GroupFilter = from_js(filter)?;
        let ids: BTreeSet<_> = filter.rows(&self.analysis).filter_map(|(_, row)| id(row)).collect();
        Ok(ids.into_iter().map(report::printable).collect::<Vec<_>>().join("\n"))
    }

    /// The JSON, CSV or Markdown report that the CLI prints.
    ///
    /// # Errors
    /// Throws for an invalid format or option.
    pub fn report(&self, format: JsValue, options: JsValue) -> Result<String, Error> {
        tool::report(format, options, |format, options, output| {
            report::triage::write_document(&self.analysis, format, options, output)
        })
    }

    /// Calls `emit` with the path and bytes of each file of the redrive plan.
    ///
    /// # Errors
    /// Throws when the plan cannot be written.
    pub fn plan(&self, options: JsValue, emit: &Function) -> Result<(), Error> {
        let mut emit = |path: &str, bytes: &[u8]| {
            let result = emit.call2(&JsValue::NULL, &path.into(), &Uint8Array::from(bytes));
            result.map(drop).map_err(|_| io::Error::from(io::ErrorKind::OutOfMemory))
        };
        plan::write(&self.analysis, &from_js(options)?, &mut emit)
            .map(drop)
            .map_err(|error| tool::failure("no_plan", &without_flags(&error.to_string()), None, None))
    }

    /// The exact bytes of the message with this number, from 1; undefined if the export lacks them.
    pub fn body(&mut self, number: u32) -> Option<Vec<u8>> {
        with_selected(&mut self.analysis, number, |analysis| report::triage::body(analysis, Language::En))?
            .ok()
    }
}

fn id(row: &Row) -> Option<&str> {
    row.operation().or(row.message_id())
}

/// Returns the translated sentence for a code, or the code itself if there is none.
fn sentence(kind: &str, code: impl serde::Serialize, language: Language) -> String {
    let code = to_js(&code).ok().and_then(|code| code.as_string()).unwrap_or_default();
    report::triage::sentence(kind, &code, language).map_or(code, str::to_owned)
}

/// Calls `read` with only message `number` selected, then restores the previous selection. `None` if there is no such message.
fn with_selected<T>(
    analysis: &mut Analysis<'_>,
    number: u32,
    read: impl FnOnce(&Analysis<'_>) -> T,
) -> Option<T> {
    let previous = analysis.terms().get("message").and_then(|number| number.parse().ok());
    analysis.select(Some(number)).ok()?;
    let result = read(analysis);
    analysis.select(previous).ok()?;
    Some(result)
}
