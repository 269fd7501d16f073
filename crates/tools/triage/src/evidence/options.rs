//! The options of an analysis, and their validated form.

use crate::decide::identity::candidate_at;
use crate::error::{Error, ErrorKind};
use crate::evidence::list_items::has_listed_items;
use crate::evidence::outcome;
use crate::evidence::path::{Field, Fields, HAS_ROW, Path, Target};
use crate::evidence::scope::{RuleSet, Scope};
use crate::read::local_time::Readings;
use crate::{
    Effect, Join, Ledger, Message, Notice, Policy, Reason, Said, Statement, System, Terms, read_time,
};
use lifecycle::Gate;
use serde::Deserialize;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

/// The options of [`analyze`](crate::analyze()). An unset value is unknown, and an unknown fact holds a message.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Options {
    /// The current time, in microseconds since the Unix epoch. Defaults to `policy.now`.
    pub now: Option<i64>,
    /// The terms file. It takes precedence over `now`, `system`, `policy` and `statement`.
    pub terms: Terms,
    /// The record of earlier redrives. It deserializes from its text.
    pub ledger: Option<Ledger>,
    /// Evidence files, whose columns rules and grouping can use.
    pub joins: Vec<Join>,
    /// Accepts statements without `who` and `source`, for a preview. An approval without them does not count.
    pub draft: bool,
    /// The ID of the system that wrote the exports, to skip detection.
    pub system: Option<String>,
    /// The limits, as typed values.
    pub policy: Policy,
    /// Statements about every message, each with its own author.
    pub statement: Statement,
    /// Statements about one message, by its index from 0. They take precedence over all other statements.
    pub overrides: Vec<(u32, Statement)>,
    /// The names of statements in `terms` whose "no" overrides every rule, as it does when given on the command line.
    #[serde(skip)]
    pub denied: Vec<String>,
    /// Whether `error` in the term `by` ignores IDs, times and counters, as the default groups do.
    #[serde(skip)]
    pub masks_errors: bool,
    /// Whether a draft's operation ID is only a proposal. An evidence file that it does not match is then not checked yet.
    #[serde(skip)]
    pub is_operation_proposed: bool,
}

/// Validated options, with the terms applied.
#[derive(Clone, Debug, Default)]
pub(crate) struct Settings {
    pub(crate) policy: Policy,
    pub(crate) ledger: Option<Ledger>,
    pub(crate) system: Option<System>,
    pub(crate) selected: Option<u32>,
    pub(crate) terms: Terms,
    pub(crate) joins: Vec<Join>,
    /// The outcome column of each evidence file.
    pub(crate) outcomes: Vec<Path>,
    /// Those of them that look like a status.
    pub(crate) status_columns: Vec<Target>,
    pub(crate) by: Vec<Path>,
    pub(crate) masks_errors: bool,
    pub(crate) rules: RuleSet,
    /// Notices about how the evidence files were parsed.
    pub(crate) notices: Vec<Notice>,
    /// The path of the operation ID, if it is outside the body.
    pub(crate) operation_path: Option<Path>,
    pub(crate) overrides: BTreeMap<usize, Statement>,
}

impl Options {
    /// Checks the terms without reading an export.
    ///
    /// # Errors
    /// When a value is invalid, or a statement has no author.
    pub fn validate(&self) -> Result<(), Error> {
        self.resolve().map(drop)
    }

    pub(crate) fn resolve(&self) -> Result<Settings, Error> {
        let terms = &self.terms;
        let policy =
            terms.policy(Policy { now: self.now.unwrap_or(self.policy.now), ..self.policy.clone() })?;
        let system = terms.get("system").or(self.system.as_deref()).map(|id| {
            System::from_id(id)
                .ok_or_else(|| Error::new(ErrorKind::UnknownSystem, id).at(terms.location("system")))
        });
        let mut names = BTreeSet::from(["", "body", HAS_ROW]);
        if let Some(join) = self.joins.iter().find(|join| !names.insert(join.name())) {
            return Err(Error::new(ErrorKind::JoinName, join.file()));
        }
        let resolve =
            |path, term| Path::resolve(path, &self.joins).map_err(|error| error.at(terms.location(term)));
        let mut joins = self.joins.clone();
        for path in terms.items("id-column") {
            match resolve(path, "id-column")?.target {
                Target::Column { join, column } => joins[join] = joins[join].with_id_column(column),
                // In a draft, the UI may have this term before the evidence file is loaded.
                _ if self.draft => {}
                _ => return Err(Error::new(ErrorKind::IdColumn, path).at(terms.location("id-column"))),
            }
        }
        let by = terms.items("by").map(|path| resolve(path, "by"));
        let operation_path =
            policy.operation.as_deref().map(|path| resolve(path, "operation")).transpose()?;
        let rules = RuleSet::new(self, &joins, policy.now)?;
        let outcomes = outcome::paths(self, &joins)?;
        Ok(Settings {
            rules,
            status_columns: outcome::status_columns(&outcomes, &joins),
            outcomes,
            by: by.collect::<Result<_, _>>()?,
            masks_errors: self.masks_errors,
            terms: terms.clone(),
            joins,
            notices: Vec::new(),
            operation_path: operation_path.filter(|it| it.target != Target::Body),
            policy,
            ledger: self.ledger.clone(),
            system: system.transpose()?,
            selected: terms.number("message")?,
            // Reversed, so that the first entry for an index wins.
            overrides: self
                .overrides
                .iter()
                .rev()
                .map(|(index, own)| (*index as usize, own.clone()))
                .collect(),
        })
    }
}

impl Settings {
    pub(crate) fn fields<'a>(&'a self, message: &'a Message, export: &'a str) -> Fields<'a> {
        Fields::new(message, export, &self.policy, &self.joins)
    }

    /// Decodes the body of the message at `index`, and reads its operation ID if the parser did not offer that path.
    pub(crate) fn prepare(&self, index: usize, message: &mut Message, export: &str) {
        self.decode(index, message, export);
        if let Some(path) = &self.operation_path
            && !message.operations.iter().any(|it| it.path == path.text)
        {
            let candidate = match self.fields(message, export).get(path) {
                Field::Text(value) => Some(candidate_at(message, path, value.into_owned())),
                _ => None,
            };
            message.operations.extend(candidate);
        }
    }

    /// Applies the stated body encoding. This comes first, since paths read the decoded body.
    fn decode(&self, index: usize, message: &mut Message, export: &str) {
        let encoding = |statement: &Statement| statement.body_encoding.as_ref().map(|it| it.value);
        let own = self.overrides.get(&index).and_then(encoding);
        message.answer(own.or(encoding(&self.rules.blanket.statement)));
        if own.is_none() && self.rules.has_encoding_rules {
            let rules = self.rules.matching(&self.rules.values(&self.fields(message, export)));
            message.answer(encoding(&self.rules.combine(&rules).statement));
        }
    }

    /// Combines the statements of a message's rules (`shared`) with its own overrides, evidence rows and creation time.
    pub(crate) fn scope<'a>(&self, index: usize, fields: &Fields<'_>, shared: &'a Scope) -> Cow<'a, Scope> {
        let mut scope = Cow::Borrowed(shared);
        if let Some(own) = self.overrides.get(&index) {
            scope.to_mut().statement = own.clone().or(&shared.statement);
        }
        let any_file = |test: &dyn Fn(usize) -> bool| (0..self.joins.len()).any(test);
        if any_file(&|join| self.rules.rows_conflict(fields, join)) {
            scope.to_mut().conflicts.insert(0, (Gate::KnownEffect, Reason::ConflictingRows));
        }
        if any_file(&|join| fields.has_only_similar_row(join)) {
            scope.to_mut().conflicts.push((Gate::KnownEffect, Reason::SimilarRowId));
        }
        if !shared.clears_by_id
            && shared.stated_effect() != Some(Effect::Happened)
            && has_listed_items(fields)
        {
            scope.to_mut().conflicts.push((Gate::KnownEffect, Reason::OneOfSeveralItems));
        }
        if scope.rules_out_effect()
            && any_file(&|join| fields.has_row(join) && !shared.cleared_files.contains(&join))
        {
            scope.to_mut().has_unread_row = true;
        }
        if let Some(path) = &shared.created_path
            && let Field::Text(text) = fields.get(&path.value)
            && let Some((value, _)) = read_time(&text).or_else(|| Readings::of(&text)?.exact())
        {
            let scope = scope.to_mut();
            if scope.statement.created.as_ref().is_none_or(|stated| value <= stated.value) {
                scope.statement.created =
                    Some(Said { value, who: String::new(), source: String::new(), when: path.when });
                scope.is_created_from_path = true;
            }
        }
        scope
    }
}
