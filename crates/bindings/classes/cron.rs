//! The JavaScript class of the cron analyzer.

use crate::tool;
use bindings::{error, from_js, to_js};
use cron::{Analysis, Grip, Held};
use js_sys::{Error, Function, Reflect, Uint8Array};
use report::Language;
use scanner::Encoding;
use serde::Serialize;
use wasm_bindgen::prelude::*;

/// The translated text of an analysis. Each list is parallel to the list of the same name in the analysis.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct CronMessages {
    files: Vec<FileMessages>,
    jobs: Vec<JobMessages>,
    option_errors: Vec<String>,
}

/// The translated text for one input file.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
struct FileMessages {
    system: String,
    diagnostics: Vec<String>,
    fixes: Vec<String>,
}

/// A job's schedule in plain language, and notes on skipped or replaced runs.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
struct JobMessages {
    description: String,
    notes: Vec<String>,
}

/// A preview of the week's load while a job is being dragged.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct Preview {
    key: u32,
    held: Held,
    /// The load in each minute.
    minutes: Vec<u32>,
}

/// The `detail` of the error that a failed analysis throws.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct Failure<'a> {
    code: &'a str,
    file: Option<&'a str>,
    line: Option<u32>,
    messages: Translations,
}

/// One sentence in each language.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
struct Translations {
    en: String,
    th: String,
}

/// The result of one `cron::analyze` call.
#[wasm_bindgen]
pub struct CronAnalyzer {
    analysis: Analysis,
    /// The key of the job that was last dragged, with the data prepared for its previews.
    grip: Option<(u32, Grip)>,
}

#[wasm_bindgen]
impl CronAnalyzer {
    /// Analyzes files. `zones(name, from, to)` returns a time zone's UTC offsets in that period, or nothing for an unknown zone.
    ///
    /// # Errors
    /// `bad_argument` for malformed options, or the code of the analysis error.
    #[wasm_bindgen(constructor)]
    pub fn new(
        names: Vec<String>,
        contents: Vec<Uint8Array>,
        options: JsValue,
        zones: &Function,
    ) -> Result<CronAnalyzer, Error> {
        let files = tool::Files::new(names, contents);
        let lookup = |name: &str, from: i64, to: i64| {
            let offsets = zones.call3(&JsValue::NULL, &name.into(), &to_js(&from).ok()?, &to_js(&to).ok()?);
            from_js(offsets.ok()?).ok()
        };
        let analysis =
            cron::analyze(&files.inputs(), &from_js(options)?, &lookup).map_err(|it| failure(&it))?;
        Ok(CronAnalyzer { analysis, grip: None })
    }

    /// The analysis as data.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate.
    pub fn result(&self) -> Result<JsValue, Error> {
        to_js(&self.analysis)
    }

    /// Whether the CLI would exit with a status other than 0.
    pub fn has_problems(&self) -> bool {
        self.analysis.has_problems()
    }

    /// Whether a file was not checked in full, as when it has a doubt.
    pub fn is_incomplete(&self) -> bool {
        !self.analysis.outcome().unchecked.is_empty()
    }

    /// Returns the translated text of the analysis.
    ///
    /// # Errors
    /// `bad_argument` for an unknown language.
    pub fn messages(&self, language: JsValue) -> Result<JsValue, Error> {
        let language: Language = from_js(language)?;
        let Analysis { files, jobs, option_errors, .. } = &self.analysis;
        let files = files.iter().map(|file| FileMessages {
            system: report::cron::system_name(file.system, language),
            diagnostics: file.diagnostics.iter().map(|it| report::cron::diagnostic(it, language)).collect(),
            fixes: file.fixes.iter().map(|fix| report::cron::fix(fix.code, language)).collect(),
        });
        let jobs = jobs.iter().map(|job| JobMessages {
            description: report::cron::description(job, language),
            notes: report::cron::job_notes(job, language),
        });
        let option_errors = option_errors.iter().map(|it| report::cron::error(it, language)).collect();
        to_js(&CronMessages { files: files.collect(), jobs: jobs.collect(), option_errors })
    }

    /// Returns an input file with its automatic fixes applied, if it needs any.
    pub fn fixed(&self, file: usize) -> Option<Vec<u8>> {
        self.analysis.files.get(file)?.fixed.clone()
    }

    /// Returns an input file with its jobs moved as proposed, if there is a proposal.
    pub fn proposed(&self, file: usize) -> Option<Vec<u8>> {
        self.analysis.proposal.as_ref()?.files.get(file).cloned()
    }

    /// Returns the week's load with one job moved by `by` minutes; undefined if no job has this key.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate.
    pub fn preview(&mut self, key: u32, by: i32) -> Result<JsValue, Error> {
        if self.grip.as_ref().is_none_or(|(last, _)| *last != key) {
            self.grip = self.analysis.grip(key).ok().map(|grip| (key, grip));
        }
        let Some((_, grip)) = &self.grip else { return Ok(JsValue::UNDEFINED) };
        let mut held = self.analysis.held(grip, by);
        to_js(&Preview { key, minutes: std::mem::take(&mut held.minutes), held })
    }

    /// Writes a report.
    ///
    /// # Errors
    /// `bad_argument` for an unknown format or option.
    pub fn report(&self, format: JsValue, options: JsValue) -> Result<String, Error> {
        tool::report(format, options, |format, options, out| {
            report::cron::write(&self.analysis, format, options, out)
        })
    }
}

/// Decodes a file that is not UTF-8, such as a UTF-16 file, to text. Returns undefined if the file is already UTF-8.
#[wasm_bindgen]
pub fn decode_utf16(bytes: &[u8]) -> Option<String> {
    let decoded = scanner::decode(bytes);
    (decoded.encoding != Encoding::Utf8).then(|| decoded.text.into_owned())
}

fn failure(cause: &cron::Error) -> Error {
    let messages = Translations {
        en: report::cron::error(cause, Language::En),
        th: report::cron::error(cause, Language::Th),
    };
    let thrown = error::coded(cause.code());
    thrown.set_message(&messages.en);
    let detail = Failure { code: cause.code(), file: cause.file(), line: cause.line(), messages };
    // Setting a property of a new error cannot fail.
    let _ = Reflect::set(&thrown, &"detail".into(), &to_js(&detail).unwrap_or_default());
    thrown
}
