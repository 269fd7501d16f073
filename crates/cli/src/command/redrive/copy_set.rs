//! Shows one set of messages that may be copies: samples, and each field in which they differ.

use super::Incident;
use super::operation::has_conflict;
use super::triage::Triage;
use crate::command::Error;
use jiff::Timestamp;
use triage::{EqualPayloads, FieldRole, Likeness, SetField};

/// How many characters of a body are shown. An EventBridge event has about 300 before its `detail`.
const MAX_SHOWN: usize = 1_000;

/// How many fields are shown with their values.
const MAX_FIELDS: usize = 8;

/// How many messages of a set are compared.
const MAX_MEMBERS: usize = 10;

/// How many paths one line names.
const MAX_NAMED: usize = 20;

impl Incident<'_> {
    pub(super) fn show_set(&self, set: &EqualPayloads, triage: &Triage<'_>) -> Result<(), Error> {
        let (rows, first) = (triage.analysis.rows(), set.rows[0]);
        let identity = |at: usize| (rows[at].operation(), rows[at].sha256());
        let second = set.rows.iter().copied().find(|at| identity(*at) != identity(first));
        for at in [first].into_iter().chain(second) {
            self.show_member(at, triage)?;
        }
        self.show_differences(&set.rows, triage)?;
        if let Some((id, at)) = &set.redriven {
            let time = Timestamp::from_second(at / 1_000_000).unwrap_or_default();
            self.say("copies.redriven", &[("id", &self.context.options.display(id)), ("time", &time)])?;
            self.show_attributes(first, triage)?;
        }
        if set.rows.iter().any(|at| has_conflict(&rows[*at])) {
            self.say("copies.conflict", &[])?;
        }
        Ok(())
    }

    /// The body, the ID and the kind.
    fn show_member(&self, index: usize, triage: &Triage<'_>) -> Result<(), Error> {
        let (analysis, options) = (&triage.analysis, &self.context.options);
        self.show_sample(triage, index, MAX_SHOWN)?;
        let none = self.text("values.none", &[]);
        self.say(
            "copies.id",
            &[("id", &options.display(analysis.rows()[index].operation().unwrap_or(&none)))],
        )?;
        let likeness = analysis.message(index).and_then(|it| Likeness::of(&it.message));
        for line in likeness.iter().flat_map(|it| it.labels.kind.lines()) {
            self.say("copies.kind", &[("kind", &options.display(line))])?;
        }
        Ok(())
    }

    fn show_differences(&self, members: &[usize], triage: &Triage<'_>) -> Result<(), Error> {
        let compared = &members[..members.len().min(MAX_MEMBERS)];
        let numbers: Vec<_> = compared.iter().map(|at| triage.analysis.rows()[*at].place().number).collect();
        let found = triage.analysis.compare_copies(compared);
        let (of_broker, mut listed): (Vec<_>, Vec<_>) =
            found.fields.iter().partition(|it| it.role == FieldRole::Broker);
        let unlisted = listed.split_off(listed.len().min(MAX_FIELDS));
        for field in listed {
            self.show_field(field, &numbers)?;
        }
        self.name_fields("copies.more", &unlisted)?;
        self.name_fields("copies.of_broker", &of_broker)?;
        let has_unnamed_field = unlisted.len().max(of_broker.len()) > MAX_NAMED;
        if found.is_incomplete || has_unnamed_field || compared.len() < members.len() {
            self.say("copies.incomplete", &[("path", &self.folder.export_path())])?;
        }
        Ok(())
    }

    /// The values of a pair share a line. Those of a larger set get one each, after the message's number.
    fn show_field(&self, field: &SetField, numbers: &[u32]) -> Result<(), Error> {
        let options = &self.context.options;
        let shown = |value: &Option<String>| match value {
            Some(value) => options.display_field(&field.path, value),
            None => self.text("values.none", &[]),
        };
        let path = options.display(&field.path);
        if let [first, second] = &field.values[..] {
            return self.say(
                "copies.differs",
                &[("path", &path), ("first", &shown(first)), ("second", &shown(second))],
            );
        }
        self.say("copies.differs_in_set", &[("path", &path)])?;
        for (number, value) in numbers.iter().zip(&field.values) {
            self.say("copies.value", &[("number", number), ("value", &shown(value))])?;
        }
        Ok(())
    }

    /// One line with the paths of these fields, if there are any.
    fn name_fields(&self, key: &str, fields: &[&SetField]) -> Result<(), Error> {
        if fields.is_empty() {
            return Ok(());
        }
        let mut paths: Vec<_> =
            fields.iter().take(MAX_NAMED).map(|it| self.context.options.display(&it.path)).collect();
        paths.extend((fields.len() > MAX_NAMED).then(|| "…".to_owned()));
        self.say(key, &[("count", &fields.len()), ("paths", &paths.join(", "))])
    }

    /// The ledger has no attributes to compare with, so the operator sees the message's own.
    fn show_attributes(&self, index: usize, triage: &Triage<'_>) -> Result<(), Error> {
        let (attributes, options) = (triage.analysis.attributes(index), &self.context.options);
        self.say("copies.ledger_limit", &[])?;
        for (path, value) in attributes.iter().take(MAX_FIELDS) {
            let value = options.display_field(path, value);
            self.say("copies.attribute", &[("path", &options.display(path)), ("value", &value)])?;
        }
        if attributes.len() > MAX_FIELDS {
            self.say("copies.more_attributes", &[("path", &self.folder.export_path())])?;
        }
        Ok(())
    }
}
