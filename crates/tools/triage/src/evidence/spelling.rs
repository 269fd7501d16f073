//! Finds the rules that would select a message, but for the case of a value or the spaces around it.
//!
//! Values match exactly, so a rule for `Charged` does not hold a payment that a report calls `charged`.

use crate::decide::identity::without_value_suffix;
use crate::decide::suggestion::is_named_as_key;
use crate::evidence::options::Settings;
use crate::evidence::path::{Field, Path, Target, words_of};
use crate::evidence::scope::{Condition, RuleSet};
use crate::evidence::unmatched::is_expected;
use crate::{Analysis, Notice};
use std::collections::{BTreeMap, BTreeSet};

/// The code of the notice about a path at which a message would be sent because of a spelling.
pub(crate) const UNCONFIRMED_SPELLING: &str = "unconfirmed_spelling";

/// Two spellings of one value.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Spellings {
    /// The path at which the rule looks.
    pub path: String,
    /// The value that the rule names.
    pub in_rule: String,
    /// The value that the message or its evidence row has.
    pub in_message: String,
}

impl Analysis<'_> {
    /// Whether a spelling is what holds every message. Nothing else is then unconfirmed.
    pub fn has_misspelling(&self) -> bool {
        !self.results.misspellings.is_empty()
    }

    /// The spellings that a notice is about; `None` for any other kind of notice.
    pub fn spellings(&self, notice: &Notice) -> Option<&Spellings> {
        if notice.code != UNCONFIRMED_SPELLING {
            return None;
        }
        self.results.misspellings.iter().find(|it| it.path == notice.subject)
    }
}

/// A rule that can hold messages, and that only a spelling keeps from selecting one.
pub(crate) struct NearMatch {
    pub(crate) rule: usize,
    pub(crate) spellings: Spellings,
}

/// What the rules name at one path.
struct WatchedPath<'a> {
    /// The index into [`RuleSet::paths`].
    index: usize,
    /// The values of every rule. A user who wrote a rule for a spelling has seen it.
    exact: BTreeSet<&'a str>,
    /// The [`folded`] values of the rules that can hold.
    folded: BTreeSet<String>,
}

/// The rules of an analysis, prepared to find near matches.
pub(crate) struct SpellingCheck<'a> {
    rules: &'a RuleSet,
    holding_rules: Vec<usize>,
    watched: Vec<WatchedPath<'a>>,
}

impl<'a> SpellingCheck<'a> {
    pub(crate) fn new(settings: &'a Settings) -> Self {
        let rules = &settings.rules;
        let holding_rules = rules.that_can_hold();
        let mut watched = Vec::new();
        for (index, path) in rules.paths.iter().enumerate() {
            if is_id(path, settings) || is_expected(&settings.terms, &path.text) {
                continue;
            }
            let of_holding_rules = holding_rules.iter().flat_map(|rule| rules.conditions(*rule));
            let values = of_holding_rules.filter(|it| it.path == index).flat_map(|it| &it.accepted);
            let folded: BTreeSet<_> = values.map(|value| folded(value)).collect();
            if !folded.is_empty() {
                watched.push(WatchedPath { index, exact: rules.values_named_at(path), folded });
            }
        }
        SpellingCheck { rules, holding_rules, watched }
    }

    /// `values` has the message's value at each of [`RuleSet::paths`].
    pub(crate) fn near_matches(&self, values: &[Field<'_>]) -> Vec<NearMatch> {
        let mut suspects = BTreeMap::new();
        for path in &self.watched {
            if let Some(value) = values[path.index].compared_text()
                && !path.exact.contains(value)
                && path.folded.contains(&folded(value))
            {
                suspects.insert(path.index, value);
            }
        }
        if suspects.is_empty() {
            return Vec::new();
        }
        self.holding_rules.iter().filter_map(|rule| self.near_match(*rule, values, &suspects)).collect()
    }

    /// Each condition that is not met must name another spelling of one of the `suspects`. The first is reported.
    fn near_match(
        &self,
        rule: usize,
        values: &[Field<'_>],
        suspects: &BTreeMap<usize, &str>,
    ) -> Option<NearMatch> {
        let other_spelling = |condition: &Condition| {
            let in_message = *suspects.get(&condition.path)?;
            let wanted = folded(in_message);
            let in_rule = condition.accepted.iter().find(|it| folded(it) == wanted)?;
            let path = self.rules.paths[condition.path].text.clone();
            Some(Spellings { path, in_rule: in_rule.clone(), in_message: in_message.to_owned() })
        };
        let unmet = self.rules.conditions(rule).iter().filter(|it| !it.is_met(values));
        let spellings: Vec<_> = unmet.map(other_spelling).collect::<Option<_>>()?;
        Some(NearMatch { rule, spellings: spellings.into_iter().next()? })
    }
}

/// In lowercase, without the spaces around it.
fn folded(value: &str) -> String {
    value.trim().to_lowercase()
}

/// Whether the path has IDs. Two of those that differ only in case are different.
fn is_id(path: &Path, settings: &Settings) -> bool {
    let has_ids = match path.target {
        Target::OperationId | Target::MessageId => true,
        Target::Column { join, column } => settings.joins[join].id_column() == column,
        _ => false,
    };
    let is_operation_path = settings.policy.operation.as_ref() == Some(&path.text);
    let words = words_of(without_value_suffix(&path.text));
    let is_named_as_id = words.last().is_some_and(|word| word == "id" || word == "uuid");
    has_ids || is_operation_path || is_named_as_id || is_named_as_key(&path.text)
}
