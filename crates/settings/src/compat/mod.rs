//! The released single-file API, as an adapter over [`analyze`](crate::analyze()).

mod code;
mod types;

pub use crate::analysis::AnswerKind as Kind;
pub use code::Code;
pub use types::{
    Addition, Finding, Format, Hearing, Mend, Name, Question, Refusal, RefusalCode, Refused, Report, Setting,
    Source, Turn,
};

use crate::{
    Analysis, Answers, Bounds, Diagnostic, Error, ErrorKind, Fix, Input, OpenQuestion, Origin, QueueReport,
};
use serde::de::{DeserializeOwned, value};
use std::fmt;

/// Checks one file against the rules in [`Code`]. Use [`analyze`](crate::analyze()) to get later rules and systems too.
///
/// # Errors
/// When the text has a syntax error, or defines no queue in a [`Format`].
pub fn judge(bytes: &[u8], answers: &Answers, bounds: Bounds) -> Result<Report, Refusal> {
    Report::try_from(&crate::analyze::run(&[Input::new("", bytes)], answers, bounds)?)
}

/// The variant of a frozen enum that has this ID; `None` for an ID that was added later.
fn released<T: DeserializeOwned>(id: &str) -> Option<T> {
    T::deserialize(value::StrDeserializer::<value::Error>::new(id)).ok()
}

impl TryFrom<&Analysis> for Report {
    type Error = Refusal;

    fn try_from(analysis: &Analysis) -> Result<Self, Refusal> {
        let formats: Option<Vec<Format>> = analysis.queues.iter().map(|it| released(it.system)).collect();
        let format = formats
            .and_then(|it| it.first().copied())
            .ok_or_else(|| Error::new(ErrorKind::NotRecognized, ""))?;
        let mut hearings: Vec<_> = analysis.queues.iter().map(hearing).collect();
        hearings.sort_by_cached_key(|it| it.findings.first().map_or(usize::MAX, |it| it.code as usize));
        Ok(Report { format, hearings })
    }
}

fn hearing(queue: &QueueReport) -> Hearing {
    let settings = queue.settings.iter().filter_map(|it| {
        Some(Setting { name: released(it.id.as_str())?, value: it.value, source: (&it.origin).into() })
    });
    // The released report has one finding per rule, even if they have one cause.
    let mut diagnostics: Vec<_> = queue.diagnostics.iter().flat_map(Diagnostic::parts).collect();
    diagnostics.sort_by_key(|it| it.rule.rank());
    Hearing {
        queue: queue.name.clone(),
        dlq: queue.dlq.clone(),
        reader: queue.consumer.clone(),
        settings: settings.collect(),
        findings: diagnostics.into_iter().filter_map(finding).collect(),
        questions: queue.questions.iter().filter_map(question).collect(),
        margins: queue.margins,
        changes: queue.adjustments.iter().filter_map(mend).collect(),
        link: queue.link.clone(),
    }
}

fn finding(diagnostic: &Diagnostic) -> Option<Finding> {
    let turn = diagnostic.adjustable.as_ref().and_then(|it| {
        Some(Turn { id: it.id.clone(), name: released(it.setting.as_str())?, value: it.value, most: it.max })
    });
    Some(Finding {
        code: released(diagnostic.rule.id)?,
        harm: diagnostic.rule.harm,
        after: diagnostic.measure.after,
        tries: diagnostic.measure.attempts,
        kept: diagnostic.measure.kept,
        refused: diagnostic.reason.and_then(released),
        run: diagnostic.trace.clone(),
        mend: diagnostic.fix.as_ref().and_then(mend),
        turn,
    })
}

/// Converts a question to the released type; `None` if it affects only rules that are not in `Code`.
fn question(question: &OpenQuestion) -> Option<Question> {
    let adds = question.consequences.iter().map(|it| Addition {
        answer: it.answer,
        codes: it.rules.iter().copied().filter_map(released).collect(),
        from: it.threshold,
    });
    let adds: Vec<_> = adds.filter(|it| !it.codes.is_empty()).collect();
    (question.consequences.is_empty() || !adds.is_empty()).then(|| Question {
        id: question.id.clone(),
        kind: question.kind,
        adds,
    })
}

fn mend(fix: &Fix) -> Option<Mend> {
    let (line, old, new) = match &fix.changes[..] {
        [change] => (Some(change.line), change.before.clone(), change.after.clone()),
        _ => (None, String::new(), fix.command.clone()?),
    };
    Some(Mend { finding: released(fix.rule)?, line, old, new, value: fix.duration })
}

impl From<&Origin> for Source {
    fn from(origin: &Origin) -> Self {
        match origin {
            Origin::File(location) => Source::Line(location.line),
            Origin::Default => Source::Default,
            Origin::Unknown(name) => Source::Elsewhere(name.clone()),
            Origin::Unset => Source::Nowhere,
        }
    }
}

impl From<Error> for Refusal {
    fn from(error: Error) -> Self {
        let code = match error.kind {
            ErrorKind::CodeTooDeep => RefusalCode::TooDeep,
            _ => released(error.code()).unwrap_or(RefusalCode::NotRecognized),
        };
        Refusal { code, line: error.line, excerpt: error.source_line.chars().take(80).collect() }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "line {}: cannot check queue config ({:?})", self.line, self.code)
    }
}

impl std::error::Error for Refusal {}

#[cfg(test)]
mod tests {
    use super::{Code, RefusalCode, Report, released};
    use crate::rules::no_letters;
    use crate::{Input, Options, Rule, analyze};

    #[test]
    fn every_released_code_is_a_rule() {
        let codes: Vec<Code> = Rule::all().iter().filter_map(|it| released(it.id)).collect();
        assert_eq!(codes, Code::ALL);
    }

    #[test]
    fn later_rules_are_omitted_and_later_systems_refused() {
        static LATER: Rule = Rule { id: "later", ..no_letters::RULE };
        let input = Input::new("", br#"resource "aws_sqs_queue" "a" {}"#);
        let mut analysis = analyze(&[input], &Options::default()).unwrap();
        analysis.queues[0].diagnostics[0].rule = &LATER;
        assert_eq!(Report::try_from(&analysis).unwrap().hearings[0].findings, []);
        analysis.queues[0].system = "later";
        assert_eq!(Report::try_from(&analysis).unwrap_err().code, RefusalCode::NotRecognized);
    }
}
