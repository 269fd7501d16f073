//! The lines of the table of facts that say which column of each evidence file has the outcome.

use super::Incident;
use super::terminal::Answer;
use super::triage::Triage;
use crate::command::Error;
use triage::{JoinSummary, OUTCOME_COLUMN};

impl Incident<'_> {
    /// Whether the operator has chosen or confirmed a column for every evidence file.
    pub(super) fn has_every_outcome(&self, triage: &Triage<'_>) -> bool {
        triage.options.joins.iter().all(|it| self.folder.progress.outcome_columns.contains_key(it.name()))
    }

    /// States the incident's columns. Triage proposes one for a file that has none, or that lacks its column now.
    pub(super) fn state_outcomes(&self, triage: &mut Triage<'_>) -> Result<(), Error> {
        let columns = &self.folder.progress.outcome_columns;
        let paths: Vec<_> =
            triage.options.joins.iter().filter_map(|it| columns.get(it.name()).map(String::as_str)).collect();
        let term = (!paths.is_empty()).then(|| paths.join(","));
        if term.as_deref() == triage.options.terms.get(OUTCOME_COLUMN) {
            return Ok(());
        }
        triage.state(None, OUTCOME_COLUMN, term.as_deref()).map_err(|it| self.invalid(&it))
    }

    /// Makes the columns that are in use the incident's, and states them.
    pub(super) fn keep_outcomes(&mut self, triage: &mut Triage<'_>) -> Result<(), Error> {
        let in_use = triage.analysis.joins().iter().map(|it| (it.name.clone(), it.outcome_path.clone()));
        self.folder.progress.outcome_columns.extend(in_use);
        self.state_outcomes(triage)
    }

    /// The label and the value of a file's line.
    pub(super) fn outcome_line(&self, join: &JoinSummary) -> [String; 2] {
        let path = self.context.options.display(&join.outcome_path);
        let value = if join.outcome_path == join.has_row_path() {
            self.text("outcome.has_row", &[("path", &path)])
        } else {
            path
        };
        [self.text("outcome.label", &[]), value]
    }

    pub(super) fn edit_outcome(&mut self, triage: &mut Triage<'_>, join: &JoinSummary) -> Result<(), Error> {
        let (options, has_row) = (&self.context.options, join.has_row_path());
        let (file, path) = (options.display(&join.file), options.display(&has_row));
        self.print_question(&self.text("outcome.question", &[("file", &file), ("path", &path)]))?;
        let choices: Vec<_> = join.paths.iter().chain([&has_row]).collect();
        for (number, path) in (1..).zip(&choices) {
            self.print(&format!("  {number:>2}  {}", options.display(path)))?;
        }
        let chosen = loop {
            let line = self.read(&self.text("outcome.hint", &[]))?;
            if Answer::parse(&line) == Some(Answer::Unknown) {
                return Ok(());
            }
            let numbered = line.parse::<usize>().ok().and_then(|it| choices.get(it.checked_sub(1)?));
            match numbered.or_else(|| choices.iter().find(|path| ***path == line)) {
                Some(path) => break (*path).clone(),
                None => self.say("not_an_answer", &[])?,
            }
        };
        self.folder.progress.outcome_columns.insert(join.name.clone(), chosen);
        self.folder.save()?;
        self.state_outcomes(triage)
    }
}
