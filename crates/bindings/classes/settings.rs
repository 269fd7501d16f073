//! The queue config checker's JavaScript class, for the page and the package.

use bindings::tool::{self, Files};
use bindings::{from_js, to_js};
use js_sys::{Error, Uint8Array};
use report::Language;
use report::config::{DiagnosticText, error_message, localize};
use serde::Serialize;
use settings::{Analysis, Measure, Refusal, Report, Rule};
use wasm_bindgen::prelude::*;

/// Everything that the page shows.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ConfigScreen {
    /// In the released shape, which the element's step event carries.
    answer: Result<Report, Refusal>,
    en: ConfigMessages,
    th: ConfigMessages,
}

#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
struct ConfigMessages {
    /// Each rule's ID and title.
    titles: Vec<(&'static str, &'static str)>,
    findings: Vec<FindingMessage>,
}

#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
struct FindingMessage {
    rule: &'static str,
    reason: Option<&'static str>,
    measure: Measure,
    text: DiagnosticText,
    explanation: &'static str,
    documentation: Option<&'static str>,
}

/// The outcome of `settings::analyze`.
#[wasm_bindgen]
pub struct ConfigAnalyzer(Result<Analysis, settings::Error>);

#[wasm_bindgen]
impl ConfigAnalyzer {
    /// Checks the files.
    ///
    /// # Errors
    /// `bad_argument` for invalid options.
    #[wasm_bindgen(constructor)]
    pub fn new(names: Vec<String>, contents: Vec<Uint8Array>, options: JsValue) -> Result<Self, Error> {
        Ok(ConfigAnalyzer(settings::analyze(&Files::new(names, contents).inputs(), &from_js(options)?)))
    }

    /// The Terraform that a share link encodes, if the link is valid.
    pub fn text_of(link: &str) -> Option<String> {
        settings::text_of(link)
    }

    /// The analysis.
    ///
    /// # Errors
    /// When no queue was read.
    pub fn result(&self) -> Result<JsValue, Error> {
        to_js(self.analysis()?)
    }

    /// The sentences of each diagnostic of each queue.
    ///
    /// # Errors
    /// When no queue was read, or the language is unknown.
    pub fn messages(&self, language: JsValue) -> Result<JsValue, Error> {
        let language = from_js(language)?;
        let text = |diagnostic| DiagnosticText::new(diagnostic, language);
        let queues = self.analysis()?.queues.iter();
        to_js(&queues.map(|it| it.diagnostics.iter().map(text).collect()).collect::<Vec<Vec<_>>>())
    }

    /// The report that the CLI prints.
    ///
    /// # Errors
    /// When no queue was read, or an argument is invalid.
    pub fn report(&self, format: JsValue, options: JsValue) -> Result<String, Error> {
        let analysis = self.analysis()?;
        tool::report(format, options, |format, options, output| {
            report::config::write(analysis, format, options, output)
        })
    }

    /// The page's view, which includes an input error as a value.
    ///
    /// # Errors
    /// Only if JavaScript cannot allocate.
    pub fn screen(&self) -> Result<JsValue, Error> {
        let answer = self.0.as_ref().map_err(|it| Refusal::from(it.clone())).and_then(Report::try_from);
        to_js(&ConfigScreen {
            answer,
            en: self.page_messages(Language::En),
            th: self.page_messages(Language::Th),
        })
    }

    fn analysis(&self) -> Result<&Analysis, Error> {
        self.0.as_ref().map_err(|it| {
            tool::failure(it.code(), &error_message(it.kind, Language::En), Some(&it.file), Some(it.line))
        })
    }

    fn page_messages(&self, language: Language) -> ConfigMessages {
        let findings = self.0.iter().flat_map(Analysis::diagnostics).map(|(_, it)| FindingMessage {
            rule: it.rule.id,
            reason: it.reason,
            measure: it.measure,
            text: DiagnosticText::new(it, language),
            explanation: localize(it.rule.explanation, language),
            documentation: it.documentation,
        });
        let titles = Rule::all().iter().map(|it| (it.id, localize(it.title, language)));
        ConfigMessages { titles: titles.collect(), findings: findings.collect() }
    }
}
