//! One export under triage, decided again after each answer.

use super::terminal::wrap;
use super::{COMMAND, Incident};
use crate::command::Error;
use crate::command::context::Source;
use crate::command::triage::{diagnostic, read_evidence};
use intake::{Analysis, Ledger, Options, Phrasing, Question, Reason, Row, Selector, Standing};
use lifecycle::Gate;
use report::triage::sentence;
use std::collections::BTreeMap;

pub(super) struct Triage<'a> {
    pub(super) analysis: Analysis<'a>,
    pub(super) options: Options,
    /// The paths that split the groups further.
    by: Vec<String>,
}

impl<'a> Triage<'a> {
    pub(super) fn new(export: &'a Source, incident: &Incident<'_>) -> Result<Self, Error> {
        let context = incident.context;
        let ledger = context.read_file(&incident.connection.ledger)?;
        let mut options = Options::default();
        let evidence = read_evidence(incident.arguments, context, &mut options)?;
        let invalid = |error| diagnostic(&error, [export, &ledger].into_iter().chain(&evidence), context);
        options.ledger = Some(Ledger::parse(ledger.input()).map_err(invalid)?);
        options.now = Some(context.host.now());
        // The author is asked last.
        options.draft = true;
        options.masks_errors =
            !incident.arguments.all("by").flat_map(|it| it.split(',')).any(|it| it == "error");
        let analysis = intake::analyze(&[export.input()], &options).map_err(invalid)?;
        let mut triage =
            Triage { analysis, options, by: incident.arguments.all("by").map(str::to_owned).collect() };
        // Each queue has its own consumer, and so its own fix.
        triage.by.extend((triage.analysis.overview().queues.len() > 1).then(|| "queue".to_owned()));
        triage.regroup().map_err(invalid)?;
        Ok(triage)
    }

    /// Adds `by` to triage's own grouping. That has an evidence file's columns only once the operation ID matches its rows.
    pub(super) fn regroup(&mut self) -> Result<(), intake::Error> {
        if self.by.is_empty() {
            return Ok(());
        }
        if self.options.terms.get("by").is_some() {
            self.state(None, "by", None)?;
        }
        let own = self.analysis.overview().by;
        let paths: Vec<_> =
            own.iter().chain(self.by.iter().filter(|it| !own.contains(it))).cloned().collect();
        self.state(None, "by", Some(&paths.join(",")))
    }

    /// Sets or clears a term, for all messages or those of a selector. An invalid value changes nothing.
    pub(super) fn state(
        &mut self,
        selector: Option<&Selector>,
        term: &str,
        value: Option<&str>,
    ) -> Result<(), intake::Error> {
        let mut options = self.options.clone();
        match (selector, value) {
            (Some(selector), _) => options.terms.set_for(selector, term, value)?,
            (None, Some(value)) => options.terms.set(term, value)?,
            (None, None) => options.terms.remove(term),
        }
        self.analysis.update(&options)?;
        self.options = options;
        Ok(())
    }
}

/// Whether no further answer can release the message.
pub(super) fn is_settled(row: &Row) -> bool {
    row.inquiry().standing == Standing::Hold
}

/// The side effect and the fix are asked only once nothing else is open, so any other open question is the reason.
fn hold_reason(row: &Row) -> Option<Reason> {
    let earlier = row.inquiry().open.into_iter().find_map(|question| match question {
        Question::Effect | Question::Unmatched | Question::Fix | Question::Approval => None,
        Question::Dead => row.reason(Gate::Quarantined),
        // The schema shares its gate with the fix.
        Question::Schema => Some(Reason::SupportUnknown),
        Question::Creation | Question::TimeToLive => row.reason(Gate::Age),
        Question::Operation | Question::Independence => row.reason(Gate::Identity),
        Question::Encoding | Question::Original => row.reason(Gate::Body),
        Question::Redrives | Question::RedriveBudget => row.reason(Gate::RedriveBudget),
    });
    earlier.or_else(|| Some(row.deciding()?.1))
}

impl Incident<'_> {
    /// A line for each reason that holds some of these messages.
    pub(super) fn holds<'r>(&self, rows: impl Iterator<Item = &'r Row>) -> Vec<String> {
        let mut counts: BTreeMap<(&str, &str), usize> = BTreeMap::new();
        for row in rows {
            let Some(reason) = hold_reason(row) else { continue };
            *counts.entry((reason.id(), Phrasing::of(row, reason).section())).or_default() += 1;
        }
        counts
            .iter()
            .map(|((reason, kind), count)| self.hold_line(*count, self.sentence(kind, reason)))
            .collect()
    }

    pub(super) fn hold_line(&self, count: usize, why: &str) -> String {
        wrap(&self.text("held", &[("count", &count), ("why", &why)]))
    }

    /// Triage's sentence for a code, unless it advises flags that this command lacks and so has one of its own.
    pub(super) fn sentence(&self, kind: &str, code: &str) -> &'static str {
        let language = self.context.options.language;
        let own = COMMAND.messages.find(language, &format!("{kind}.{code}"));
        own.or_else(|| sentence(kind, code, language)).unwrap_or_default()
    }

    /// Triage's error as this command's.
    pub(super) fn invalid(&self, error: &intake::Error) -> Error {
        diagnostic(error, [], self.context)
    }
}
