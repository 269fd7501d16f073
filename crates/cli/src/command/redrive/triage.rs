//! One export under triage, decided again after each answer.

use super::lost_rows::LostRows;
use super::terminal::wrap;
use super::{COMMAND, Incident};
use crate::command::Error;
use crate::command::context::Source;
use crate::command::triage::{diagnostic, read_evidence};
use lifecycle::Gate;
use report::triage::sentence;
use std::collections::{BTreeMap, BTreeSet};
use triage::{
    Analysis, Doubt, HOLD_COPIES, Ledger, Options, Overview, Phrasing, Question, Reason, Row, Selector,
    Standing,
};

pub(super) struct Triage<'a> {
    pub(super) analysis: Analysis<'a>,
    pub(super) options: Options,
    /// The messages that no answer may release, because their evidence is no longer matched.
    pub(super) lost_rows: Vec<LostRows>,
    /// An evidence file that matches no message, but may list some. No answer may release any message.
    pub(super) unmatched_file: Option<String>,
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
        options.is_operation_proposed = true;
        // Possible copies are not held before their question, which must show what each answer would send.
        options.terms.set(HOLD_COPIES, "no").map_err(invalid)?;
        options.masks_errors =
            !incident.arguments.all("by").flat_map(|it| it.split(',')).any(|it| it == "error");
        let analysis = triage::analyze(&[export.input()], &options).map_err(invalid)?;
        let by = incident.arguments.all("by").map(str::to_owned).collect();
        let mut triage = Triage { analysis, options, lost_rows: Vec::new(), unmatched_file: None, by };
        // Each queue has its own consumer, and so its own fix.
        triage.by.extend((triage.analysis.overview().queues.len() > 1).then(|| "queue".to_owned()));
        triage.regroup().map_err(invalid)?;
        Ok(triage)
    }

    /// Adds `by` to triage's own grouping. That has an evidence file's columns only once the operation ID matches its rows.
    pub(super) fn regroup(&mut self) -> Result<(), triage::Error> {
        if self.by.is_empty() {
            return Ok(());
        }
        if self.options.terms.get("by").is_some() {
            self.state(None, "by", None)?;
        }
        // An outcome column splits the groups in any case. In `by`, each of its values would get a question.
        let Overview { by: mut own, joins, .. } = self.analysis.overview();
        own.retain(|path| joins.iter().all(|join| join.outcome_path != *path));
        let paths: Vec<_> =
            own.iter().chain(self.by.iter().filter(|it| !own.contains(it))).cloned().collect();
        self.state(None, "by", Some(&paths.join(",")))
    }

    /// The path of the operation ID.
    pub(super) fn operation(&self) -> Option<String> {
        self.options.terms.get("operation").map(str::to_owned)
    }

    /// The body's fields. For an operation ID, the fields that an evidence file has and those that triage offers come first.
    pub(super) fn field_candidates(&self, is_for_operation: bool) -> Vec<String> {
        let overview = self.analysis.overview();
        let mut paths = Vec::new();
        if is_for_operation {
            paths.extend(self.options.joins.iter().flat_map(|it| it.matching_paths(&self.analysis)));
            let offered = self.analysis.message(0).map_or_default(|it| it.message.operations);
            let changes_on_redrive = |path: &String| {
                offered.iter().any(|it| it.path == *path && it.warning == Some(Doubt::ChangesOnRedrive))
            };
            let paths_of_ids = overview.operation_paths.into_iter().map(|(path, _)| path);
            paths.extend(paths_of_ids.filter(|path| !changes_on_redrive(path)));
        }
        paths.extend(overview.paths.into_iter().filter(|path| path.starts_with("body")));
        let mut seen = BTreeSet::new();
        paths.retain(|path| seen.insert(path.clone()));
        paths
    }

    /// Sets or clears a term, for all messages or those of a selector. An invalid value changes nothing.
    pub(super) fn state(
        &mut self,
        selector: Option<&Selector>,
        term: &str,
        value: Option<&str>,
    ) -> Result<(), triage::Error> {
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

/// The side effect and the fix are asked only once nothing else is open, and in that order. The first open question is the reason.
fn hold_reason(row: &Row) -> Option<Reason> {
    let open = row.inquiry().open;
    let earlier = open.iter().find_map(|question| match question {
        Question::Effect | Question::Unmatched | Question::Fix | Question::Approval => None,
        Question::Dead => row.reason(Gate::Quarantined),
        // The schema shares its gate with the fix.
        Question::Schema => Some(Reason::SupportUnknown),
        Question::Creation | Question::TimeToLive | Question::Expiration => row.reason(Gate::Age),
        Question::Operation | Question::Independence => row.reason(Gate::Identity),
        Question::Encoding | Question::Original => row.reason(Gate::Body),
        Question::Redrives | Question::RedriveBudget => row.reason(Gate::RedriveBudget),
    });
    let effect = row.reason(Gate::KnownEffect).filter(|_| open.contains(&Question::Effect));
    earlier.or(effect).or_else(|| Some(row.deciding()?.1))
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
    pub(super) fn invalid(&self, error: &triage::Error) -> Error {
        diagnostic(error, [], self.context)
    }
}
