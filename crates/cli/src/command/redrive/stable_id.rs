//! Asks whether every publish of an operation has the same ID, unless the field is named as an idempotency key.

use super::Incident;
use super::folder::published_twice_key;
use super::terminal::{Answer, BACK, Wording, YES_NO_UNKNOWN};
use super::triage::Triage;
use crate::command::Error;
use lifecycle::Gate;
use std::collections::BTreeSet;
use triage::{Reason, Row, is_named_as_key};

impl Incident<'_> {
    /// Leaves an operation ID that is a key or is stated to be stable, or else none.
    pub(super) fn ask_stable_id(&mut self, triage: &mut Triage<'_>) -> Result<(), Error> {
        let mut rejected = BTreeSet::new();
        while let Some(path) = triage.operation() {
            self.folder.progress.operation = Some(path.clone());
            // On SQS and RabbitMQ, a header's path always has its name.
            if is_named_as_key(&path) || !has_usable_id(triage) || self.is_stable(&path)? {
                break;
            }
            rejected.insert(path.clone());
            self.folder.progress.replaced_operations.insert(path.clone());
            let other = self.ask_other_field(&path, &rejected, triage)?;
            triage.state(None, "operation", other.as_deref()).map_err(|it| self.invalid(&it))?;
        }
        Ok(())
    }

    /// Whether the operator says, now or in an earlier round, that no operation has two values at this path.
    fn is_stable(&mut self, path: &str) -> Result<bool, Error> {
        if self.folder.progress.stable_operation.as_deref() == Some(path) {
            return Ok(true);
        }
        let key = published_twice_key(path);
        let question = self.text("stable_id.question", &[("path", &self.context.options.display(path))]);
        Ok(self.choose_once(&key, &question, YES_NO_UNKNOWN, Wording::ReplaceIfYes)? == Answer::No)
    }

    /// The field that replaces `path`; `None` if the operator knows of none.
    fn ask_other_field(
        &mut self,
        path: &str,
        rejected: &BTreeSet<String>,
        triage: &mut Triage<'_>,
    ) -> Result<Option<String>, Error> {
        let mut candidates = triage.field_candidates(true);
        candidates.retain(|it| !rejected.contains(it));
        let question = self.text("terms.operation.question", &[("paths", &self.list_paths(&candidates))]);
        let key = format!("instead-of:{path}");
        if let Some(saved) = self.recall(&key, &question)? {
            return Ok(Some(saved).filter(|it| it != Answer::Unknown.id()));
        }
        self.print_question(&question)?;
        let field = self.read_other_field(rejected, triage)?;
        self.remember(&key, field.as_deref().unwrap_or(Answer::Unknown.id()))?;
        Ok(field)
    }

    /// Reads a path until it is a new one at which some message has an ID.
    fn read_other_field(
        &self,
        rejected: &BTreeSet<String>,
        triage: &mut Triage<'_>,
    ) -> Result<Option<String>, Error> {
        let hint = self.text("stable_id.hint", &[("back", &self.labels(&[Answer::Back], Wording::Plain))]);
        loop {
            let line = self.read(&hint)?;
            match Answer::parse(&line) {
                Some(Answer::Unknown | Answer::No) => return Ok(None),
                Some(Answer::Back) => return Err(Error::new(BACK, "")),
                Some(_) => self.say("not_an_answer", &[])?,
                None if line.is_empty() => {}
                None if rejected.contains(&line) => self.say("stable_id.rejected", &[])?,
                None => match triage.state(None, "operation", Some(&line)) {
                    Ok(()) if has_usable_id(triage) => return Ok(Some(line)),
                    Ok(()) => self.say("stable_id.unusable", &[])?,
                    Err(error) => self.print(&self.invalid(&error).message(self.context))?,
                },
            }
        }
    }
}

/// Whether some message has an operation ID that survives a redrive.
fn has_usable_id(triage: &Triage<'_>) -> bool {
    let is_usable = |row: &Row| {
        row.operation().is_some() && row.reason(Gate::Identity) != Some(Reason::IdChangesOnRedrive)
    };
    triage.analysis.rows().iter().any(is_usable)
}
