//! Finds the statements that apply to one message: those of its matching rules, and then the blanket ones.

use crate::error::{Error, ErrorKind};
use crate::evidence::join::fold_boolean;
use crate::evidence::path::{Field, Fields, Path, Target};
use crate::evidence::rule_index::RuleIndex;
use crate::{Effect, Join, Options, Reason, Said, Statement, WANTED_AFTER_EXPIRY};
use lifecycle::Gate;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The statements that apply to a message, and what the terms and rules add to them.
#[derive(Clone, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent statements")]
pub(crate) struct Scope {
    pub(crate) statement: Statement,
    /// The stated side effect. Stating it also sets `statement.effect_known`.
    pub(crate) effect: Option<Said<Effect>>,
    /// Whether identical payloads with different per-publish IDs count as copies of one operation.
    pub(crate) one_per_payload: bool,
    /// If all messages that may be copies count as copies: the names of those that do not.
    pub(crate) hold_copies_except: Option<Arc<BTreeSet<String>>>,
    /// Whether the user has stated that they are copies. Only that ends a conflict between two of them.
    pub(crate) confirms_copies: bool,
    /// The evidence files that a rule selects on, and by which it rules out a side effect.
    pub(crate) cleared_files: BTreeSet<usize>,
    /// Whether a rule that selects by ID rules out a side effect. Only that settles [`Reason::OneOfSeveralItems`].
    pub(crate) clears_by_id: bool,
    /// Whether a side effect is ruled out without reading the message's row in some evidence file. That does not count.
    pub(crate) has_unread_row: bool,
    pub(crate) created_path: Option<Said<Path>>,
    /// Whether `statement.created` was read at `created_path`.
    pub(crate) is_created_from_path: bool,
    /// Whether a rule that selects by `operation_id` states the redrive count. Only that settles [`Reason::LedgerSameBody`].
    pub(crate) counts_own_redrives: bool,
    /// The gates whose evidence contradicts itself.
    pub(crate) conflicts: Vec<(Gate, Reason)>,
}

impl Scope {
    /// Adds a rule's statements, and records a conflict for each one that an earlier rule contradicts.
    fn merge(&mut self, rule: &Scope) {
        fn conflicts<T: Clone + PartialEq>(own: &mut Option<Said<T>>, other: Option<&Said<T>>) -> bool {
            other.is_some_and(|other| own.get_or_insert_with(|| other.clone()).value != other.value)
        }
        let (own, other) = (&mut self.statement, &rule.statement);
        let results = [
            (Gate::Quarantined, conflicts(&mut own.dead, other.dead.as_ref())),
            (Gate::Approval, conflicts(&mut own.approved, other.approved.as_ref())),
            (Gate::Remediation, conflicts(&mut own.fixed, other.fixed.as_ref())),
            (Gate::Remediation, conflicts(&mut own.schema_supported, other.schema_supported.as_ref())),
            (Gate::KnownEffect, conflicts(&mut own.effect_known, other.effect_known.as_ref())),
            (Gate::KnownEffect, conflicts(&mut self.effect, rule.effect.as_ref())),
            (Gate::Age, conflicts(&mut own.created, other.created.as_ref())),
            (Gate::Age, conflicts(&mut self.created_path, rule.created_path.as_ref())),
            (Gate::Age, own.created.is_some() && self.created_path.is_some()),
            (Gate::Age, conflicts(&mut own.wanted_after_expiry, other.wanted_after_expiry.as_ref())),
            (Gate::Identity, conflicts(&mut own.independent_queues, other.independent_queues.as_ref())),
            (Gate::Identity, conflicts(&mut own.idempotent_consumer, other.idempotent_consumer.as_ref())),
            (Gate::Body, conflicts(&mut own.original_sha256, other.original_sha256.as_ref())),
            (Gate::Body, conflicts(&mut own.body_encoding, other.body_encoding.as_ref())),
            (Gate::Body, conflicts(&mut own.unedited, other.unedited.as_ref())),
            (Gate::RedriveBudget, conflicts(&mut own.redrives, other.redrives.as_ref())),
        ];
        self.counts_own_redrives |= rule.counts_own_redrives;
        self.clears_by_id |= rule.clears_by_id;
        self.cleared_files.extend(&rule.cleared_files);
        let gates = results.into_iter().filter_map(|(gate, is_conflict)| is_conflict.then_some(gate));
        self.conflicts.extend(gates.map(|gate| (gate, Reason::ConflictingRules)));
    }

    /// The boolean statements, each with its term name.
    fn booleans(&mut self) -> [(&'static str, &mut Option<Said<bool>>); 9] {
        let stated = &mut self.statement;
        [
            ("dead", &mut stated.dead),
            ("approved", &mut stated.approved),
            ("fixed", &mut stated.fixed),
            ("schema-supported", &mut stated.schema_supported),
            ("effect-known", &mut stated.effect_known),
            ("unedited", &mut stated.unedited),
            ("independent-queues", &mut stated.independent_queues),
            ("idempotent-consumer", &mut stated.idempotent_consumer),
            (WANTED_AFTER_EXPIRY, &mut stated.wanted_after_expiry),
        ]
    }

    /// Whether these statements can hold a message that would otherwise pass.
    fn can_hold(mut self) -> bool {
        let Statement { redrives, created, original_sha256, .. } = &self.statement;
        redrives.as_ref().is_some_and(|it| it.value > 0)
            || created.is_some()
            || original_sha256.is_some()
            || self.created_path.is_some()
            || self.booleans().iter().any(|(_, said)| said.as_ref().is_some_and(|it| !it.value))
    }

    pub(crate) fn conflict(&self, gate: Gate) -> Option<Reason> {
        self.conflicts.iter().find(|(it, _)| *it == gate).map(|(_, reason)| *reason)
    }

    /// Whether the cause is stated to be fixed; `None` if that is unstated or rules conflict.
    pub(crate) fn stated_fix(&self) -> Option<bool> {
        self.statement
            .fixed
            .as_ref()
            .map(|it| it.value)
            .filter(|_| self.conflict(Gate::Remediation).is_none())
    }

    /// Whether a side effect is stated not to have happened.
    pub(crate) fn rules_out_effect(&self) -> bool {
        self.statement.effect_known.as_ref().is_some_and(|it| it.value)
    }

    /// The stated side effect; `None` if it is unstated, ignores a row, or rules or rows conflict.
    pub(crate) fn stated_effect(&self) -> Option<Effect> {
        if self.has_unread_row {
            return None;
        }
        let known =
            self.statement.effect_known.as_ref().filter(|_| self.conflict(Gate::KnownEffect).is_none())?;
        Some(match &self.effect {
            Some(effect) if effect.value == Effect::Happened => Effect::Happened,
            _ if known.value => Effect::None,
            _ => Effect::Unknown,
        })
    }
}

/// The validated statements of an analysis.
#[derive(Clone, Debug, Default)]
pub(crate) struct RuleSet {
    pub(crate) blanket: Scope,
    /// The blanket "no" statements that rules cannot override.
    denied: Vec<(&'static str, Said<bool>)>,
    /// The distinct paths that rules or `created` read.
    pub(crate) paths: Vec<Path>,
    rules: Vec<CompiledRule>,
    index: RuleIndex,
    /// Whether any rule states how a body is encoded.
    pub(crate) has_encoding_rules: bool,
    /// For each evidence file, the columns on which a message's rows must agree.
    decisive_columns: Vec<Vec<usize>>,
}

#[derive(Clone, Debug)]
struct CompiledRule {
    conditions: Vec<Condition>,
    scope: Scope,
}

/// One path of a rule's `where`.
#[derive(Clone, Debug)]
pub(crate) struct Condition {
    /// An index into [`RuleSet::paths`].
    pub(crate) path: usize,
    pub(crate) accepted: BTreeSet<String>,
}

impl Condition {
    /// `values` is the result of [`RuleSet::values`].
    pub(crate) fn is_met(&self, values: &[Field<'_>]) -> bool {
        #[cfg(test)]
        super::growth::count_step();
        values[self.path].compared_text().is_some_and(|text| self.accepted.contains(text))
    }
}

impl RuleSet {
    pub(crate) fn new(options: &Options, joins: &[Join], now: i64) -> Result<Self, Error> {
        let terms = &options.terms;
        let mut set = RuleSet::default();
        let mut blanket = terms.scope(options, now)?;
        blanket.statement = blanket.statement.or(&options.statement);
        set.add_created_path(&blanket);
        for (name, said) in blanket.booleans() {
            let is_final = options.denied.iter().any(|it| it == name);
            set.denied.extend(said.clone().filter(|it| is_final && !it.value).map(|it| (name, it)));
        }
        set.blanket = blanket;
        for rule in terms.rules() {
            let mut conditions = Vec::new();
            for (path, values) in &rule.selector.0 {
                let path =
                    Path::resolve(path, &options.joins).map_err(|it| it.at(terms.location("rules")))?;
                let values = match path.target {
                    Target::Column { .. } => values.iter().map(|it| fold_boolean(it).to_owned()).collect(),
                    _ => values.clone(),
                };
                conditions.push(Condition { path: set.index_of(path), accepted: values });
            }
            let mut scope = rule.terms.scope(options, now)?;
            scope.counts_own_redrives =
                scope.statement.redrives.is_some() && rule.selector.0.contains_key("operation_id");
            if scope.rules_out_effect() {
                scope.cleared_files = conditions.iter().filter_map(|it| set.paths[it.path].join()).collect();
                scope.clears_by_id = conditions
                    .iter()
                    .any(|it| matches!(set.paths[it.path].target, Target::OperationId | Target::MessageId));
            }
            set.has_encoding_rules |= scope.statement.body_encoding.is_some();
            set.add_created_path(&scope);
            set.rules.push(CompiledRule { conditions, scope });
        }
        let is_denied = set.denied.iter().any(|(name, _)| *name == "effect-known");
        if set.has_effect_rules() && set.blanket.statement.effect_known.is_some() && !is_denied {
            let name = if set.blanket.effect.is_some() { "effect" } else { "effect-known" };
            return Err(Error::new(ErrorKind::BlanketEffect, name).at(terms.location(name)));
        }
        let conditions: Vec<_> = set.rules.iter().map(|rule| rule.conditions.as_slice()).collect();
        set.index = RuleIndex::new(&conditions, set.paths.len());
        set.decisive_columns = joins.iter().enumerate().map(|(at, file)| set.columns(at, file)).collect();
        Ok(set)
    }

    fn add_created_path(&mut self, scope: &Scope) {
        if let Some(path) = &scope.created_path {
            self.index_of(path.value.clone());
        }
    }

    fn index_of(&mut self, path: Path) -> usize {
        self.paths.iter().position(|it| *it == path).unwrap_or_else(|| {
            self.paths.push(path);
            self.paths.len() - 1
        })
    }

    /// The columns of an evidence file that rules read. If they read none, returns all data columns, since any could matter.
    fn columns(&self, join: usize, file: &Join) -> Vec<usize> {
        let all = file.data_columns().map(|(column, _)| column);
        let is_read =
            |&column: &usize| self.paths.iter().any(|it| it.target == Target::Column { join, column });
        let read: Vec<usize> = all.clone().filter(is_read).collect();
        if read.is_empty() { all.collect() } else { read }
    }

    pub(crate) fn has_effect_rules(&self) -> bool {
        self.rules.iter().any(|rule| rule.scope.statement.effect_known.is_some())
    }

    /// Whether a side effect is ruled out for any message. `matches` counts each rule's messages.
    pub(crate) fn rules_out_any_effect(&self, matches: &[usize]) -> bool {
        self.blanket.rules_out_effect()
            || self.rules.iter().zip(matches).any(|(rule, count)| *count > 0 && rule.scope.rules_out_effect())
    }

    /// The paths in the `where` of the rule at this index.
    pub(crate) fn paths_of(&self, rule: usize) -> impl Iterator<Item = &Path> {
        self.conditions(rule).iter().map(|it| &self.paths[it.path])
    }

    pub(crate) fn conditions(&self, rule: usize) -> &[Condition] {
        &self.rules[rule].conditions
    }

    /// The indexes of the rules that can hold a message.
    pub(crate) fn that_can_hold(&self) -> Vec<usize> {
        (0..self.rules.len()).filter(|at| self.rules[*at].scope.clone().can_hold()).collect()
    }

    /// Every value that a rule names at this path. A column's name can be written in any case.
    pub(crate) fn values_named_at(&self, path: &Path) -> BTreeSet<&str> {
        let is_same_field = |other: &Path| match path.target {
            Target::Column { .. } => other.target == path.target,
            _ => other == path,
        };
        let conditions = self.rules.iter().flat_map(|rule| &rule.conditions);
        let there = conditions.filter(|it| is_same_field(&self.paths[it.path]));
        there.flat_map(|it| &it.accepted).map(String::as_str).collect()
    }

    /// The paths at which missing values could let a message pass: those of a rule that can hold messages but matched none, and
    /// a `has_row` path in a rule that accepts `no`.
    pub(crate) fn paths_relied_on<'a>(&'a self, matches: &'a [usize]) -> impl Iterator<Item = &'a Path> {
        self.rules.iter().zip(matches).flat_map(move |(rule, matches)| {
            let is_idle = *matches == 0 && rule.scope.clone().can_hold();
            rule.conditions.iter().filter_map(move |Condition { path, accepted }| {
                let path = &self.paths[*path];
                (is_idle || matches!(path.target, Target::HasRow { .. }) && accepted.contains("no"))
                    .then_some(path)
            })
        })
    }

    pub(crate) fn rows_conflict(&self, fields: &Fields<'_>, join: usize) -> bool {
        fields.has_row(join)
            && self.decisive_columns[join].iter().any(|column| fields.cell(join, *column) == Field::Conflict)
    }

    /// A message's value at each of [`RuleSet::paths`].
    pub(crate) fn values<'f>(&self, fields: &'f Fields<'_>) -> Vec<Field<'f>> {
        self.paths.iter().map(|path| fields.get(path)).collect()
    }

    /// The indexes of the rules that select a message with these [values](RuleSet::values).
    pub(crate) fn matching(&self, values: &[Field<'_>]) -> Vec<usize> {
        let mut rules = self.index.candidates(values);
        rules.retain(|rule| self.conditions(*rule).iter().all(|it| it.is_met(values)));
        rules
    }

    /// Merges the statements of these rules, and fills the gaps from the blanket statements.
    pub(crate) fn combine(&self, rules: &[usize]) -> Scope {
        let mut scope = Scope::default();
        for rule in rules {
            scope.merge(&self.rules[*rule].scope);
        }
        let blanket = &self.blanket;
        let mut scope = Scope {
            one_per_payload: blanket.one_per_payload,
            hold_copies_except: blanket.hold_copies_except.clone(),
            confirms_copies: blanket.confirms_copies,
            statement: scope.statement.or(&blanket.statement),
            effect: scope.effect.or_else(|| blanket.effect.clone()),
            created_path: scope.created_path.or_else(|| blanket.created_path.clone()),
            ..scope
        };
        for (name, said) in scope.booleans() {
            if let Some((_, no)) = self.denied.iter().find(|(denied, _)| *denied == name) {
                *said = Some(no.clone());
            }
        }
        scope
    }
}
