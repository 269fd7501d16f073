//! The queue config checker's JavaScript class, for the page and the package.

use crate::regexp;
use crate::tool::{self, Files};
use bindings::{from_js, to_js};
use config::{Analysis, Fix, FixedFile, Input, Options, Rule, Severity};
use js_sys::{Array, Error, Uint8Array};
use report::Language;
use report::config::{DiagnosticText, Totals, caveat_messages, describe_error, localize, question_message};
use serde::Serialize;
use std::collections::BTreeSet;
use wasm_bindgen::prelude::*;

/// Everything that the page shows.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ConfigScreen<'a> {
    analysis: Option<&'a Analysis>,
    totals: Option<Totals>,
    /// The error that prevented the analysis; null if it succeeded.
    error: Option<&'a config::Error>,
    en: ConfigMessages,
    th: ConfigMessages,
}

/// The translated text of an analysis. `diagnostics` and `questions` have one list per queue.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
struct ConfigMessages {
    rules: Vec<ConfigRule>,
    diagnostics: Vec<Vec<DiagnosticText>>,
    questions: Vec<Vec<String>>,
    /// Assumptions and skipped checks that apply to the whole result.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "types", ts(as = "Option<Vec<String>>", optional))]
    caveats: Vec<String>,
}

/// A rule with its default severity.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
struct ConfigRule {
    id: &'static str,
    severity: Severity,
    title: &'static str,
    explanation: &'static str,
}

/// The inputs and outcome of `config::analyze`.
#[wasm_bindgen]
pub struct ConfigAnalyzer {
    files: Files,
    options: Options,
    outcome: Result<Analysis, config::Error>,
}

#[wasm_bindgen]
impl ConfigAnalyzer {
    /// Checks the files.
    ///
    /// # Errors
    /// `bad_argument` for invalid options.
    #[wasm_bindgen(constructor)]
    pub fn new(names: Vec<String>, contents: Vec<Uint8Array>, options: JsValue) -> Result<Self, Error> {
        let (files, options) = (Files::new(names, contents), from_js(options)?);
        let outcome = config::analyze_with_regex(&files.inputs(), &options, regexp::compile);
        Ok(ConfigAnalyzer { files, options, outcome })
    }

    /// What a share link opens, as a `SharedConfig`; nothing if the link is invalid.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate.
    pub fn open_link(link: &str) -> Result<JsValue, Error> {
        to_js(&config::open_link(link))
    }

    /// The size limit in bytes for a file that begins with the bytes `start`.
    pub fn size_limit(start: &[u8]) -> usize {
        config::size_limit(start)
    }

    /// Returns the files in `rejected` (those that failed `is_relevant`) that the accepted files import or include.
    pub fn referenced_files(
        names: Vec<String>,
        contents: Vec<Uint8Array>,
        mut rejected: Vec<String>,
    ) -> Vec<String> {
        let paths: Vec<_> = rejected.iter().map(String::as_str).collect();
        let found: BTreeSet<_> = config::referenced_files(&Files::new(names, contents).inputs(), &paths)
            .into_iter()
            .map(str::to_owned)
            .collect();
        rejected.retain(|it| found.contains(it));
        rejected
    }

    /// Whether a file found in a folder should be read, judging by its name alone.
    pub fn is_candidate(name: &str) -> bool {
        config::is_candidate(name)
    }

    /// Whether a file found in a folder may be part of a queue's config, judging by its name and contents.
    pub fn is_relevant(name: &str, bytes: &[u8]) -> bool {
        config::is_relevant(&Input::new(name, bytes))
    }

    /// A file's text, as the checker reads it.
    pub fn decode(bytes: &[u8]) -> String {
        scanner::decode(bytes).text.into()
    }

    /// Encodes edited text in the encoding of `original`, or in UTF-8 if that encoding cannot represent the text.
    pub fn encode(text: &str, original: &[u8]) -> Vec<u8> {
        scanner::decode(original).encode(text).unwrap_or_else(|| text.into())
    }

    /// The analysis.
    ///
    /// # Errors
    /// When the analysis failed, for example because no queue was found.
    pub fn result(&self) -> Result<JsValue, Error> {
        to_js(self.analysis()?)
    }

    /// Returns the translated text of the rules, diagnostics and questions.
    ///
    /// # Errors
    /// When the language is unknown.
    pub fn messages(&self, language: JsValue) -> Result<JsValue, Error> {
        to_js(&self.translate(from_js(language)?))
    }

    /// The report that the CLI prints.
    ///
    /// # Errors
    /// When the analysis failed, or an argument is invalid.
    pub fn report(&self, format: JsValue, options: JsValue) -> Result<String, Error> {
        let analysis = self.analysis()?;
        tool::report(format, options, |format, options, output| {
            report::config::write(analysis, format, options, output)
        })
    }

    /// Applies a diagnostic's fix or, without a diagnostic, the queue's first adjustment (a setting value given in the options).
    /// Returns the changed files as `[name, bytes]` pairs; empty if there is nothing to apply.
    ///
    /// # Errors
    /// When the analysis failed, or two inputs have the same name.
    pub fn apply_fix(&self, queue: usize, diagnostic: Option<usize>) -> Result<Array, Error> {
        let inputs = self.distinct_inputs()?;
        let fix: Option<&Fix> = self.analysis()?.queues.get(queue).and_then(|queue| match diagnostic {
            Some(index) => queue.diagnostics.get(index)?.fix.as_ref(),
            None => queue.adjustments.first(),
        });
        Ok(file_entries(&fix.and_then(|it| it.apply(&inputs)).unwrap_or_default()))
    }

    /// Applies every safe fix. Returns the changed files, the applied fixes and the analysis of the result.
    ///
    /// # Errors
    /// When the analysis fails, or two inputs have the same name.
    pub fn apply_fixes(&self) -> Result<Array, Error> {
        let fixed = config::apply_fixes_with_regex(&self.distinct_inputs()?, &self.options, regexp::compile)
            .map_err(|it| failure(&it))?;
        Ok(Array::of3(&file_entries(&fixed.files), &to_js(&fixed.applied)?, &to_js(&fixed.analysis)?))
    }

    /// Returns everything that the page shows. A failed analysis is reported in the `error` field instead of being thrown.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate.
    pub fn screen(&self) -> Result<JsValue, Error> {
        let outcome = self.outcome.as_ref();
        to_js(&ConfigScreen {
            analysis: outcome.ok(),
            totals: outcome.ok().map(Totals::of),
            error: outcome.err(),
            en: self.translate(Language::En),
            th: self.translate(Language::Th),
        })
    }

    fn analysis(&self) -> Result<&Analysis, Error> {
        self.outcome.as_ref().map_err(failure)
    }

    /// Returns the inputs if their names are unique, which is required because a fix refers to its file by name.
    fn distinct_inputs(&self) -> Result<Vec<Input<'_>>, Error> {
        let (inputs, mut names) = (self.files.inputs(), BTreeSet::new());
        if inputs.iter().all(|it| names.insert(it.name)) {
            return Ok(inputs);
        }
        Err(tool::failure("bad_argument", "To apply fixes, give each input a different name.", None, None))
    }

    fn translate(&self, language: Language) -> ConfigMessages {
        let queues = || self.outcome.iter().flat_map(|it| &it.queues);
        let rules = Rule::all().iter().map(|it| ConfigRule {
            id: it.id,
            severity: it.severity,
            title: localize(it.title, language),
            explanation: localize(it.explanation, language),
        });
        let diagnostic = |it| DiagnosticText::new(it, language);
        let question = |it| question_message(it, language);
        ConfigMessages {
            rules: rules.collect(),
            diagnostics: queues().map(|it| it.diagnostics.iter().map(diagnostic).collect()).collect(),
            questions: queues().map(|it| it.questions.iter().map(question).collect()).collect(),
            caveats: caveat_messages(
                self.outcome.iter().flat_map(Analysis::all_caveats),
                language,
                str::to_owned,
            ),
        }
    }
}

fn failure(error: &config::Error) -> Error {
    tool::failure(error.code(), &describe_error(error, Language::En), Some(&error.file), Some(error.line))
}

fn file_entries(files: &[FixedFile]) -> Array {
    files
        .iter()
        .map(|it| Array::of2(&it.name.as_str().into(), &Uint8Array::from(it.bytes.as_slice())))
        .collect()
}
