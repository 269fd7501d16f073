//! Finds the few rules that may select a message, so that a rule for each message does not take quadratic time.

use crate::evidence::path::Field;
use crate::evidence::scope::Condition;
use std::collections::{BTreeMap, BTreeSet};

/// Each rule under the values of its most selective condition.
#[derive(Clone, Debug, Default)]
pub(super) struct RuleIndex {
    /// For each path, the rules by value.
    by_value: Vec<BTreeMap<String, Vec<usize>>>,
    /// The rules without a condition.
    unconditional: Vec<usize>,
}

impl RuleIndex {
    /// `rules` has each rule's conditions, which read `paths` distinct paths.
    pub(super) fn new(rules: &[&[Condition]], paths: usize) -> Self {
        let mut named = vec![BTreeSet::new(); paths];
        for condition in rules.iter().copied().flatten() {
            named[condition.path].extend(&condition.accepted);
        }
        let mut index = RuleIndex { by_value: vec![BTreeMap::new(); paths], unconditional: Vec::new() };
        for (rule, conditions) in rules.iter().enumerate() {
            let Some(condition) = conditions.iter().max_by_key(|it| named[it.path].len()) else {
                index.unconditional.push(rule);
                continue;
            };
            for value in &condition.accepted {
                index.by_value[condition.path].entry(value.clone()).or_default().push(rule);
            }
        }
        index
    }

    /// The rules whose indexed condition a message with these values meets, in file order.
    pub(super) fn candidates(&self, values: &[Field<'_>]) -> Vec<usize> {
        let mut rules = self.unconditional.clone();
        for (by_value, value) in self.by_value.iter().zip(values) {
            rules.extend(value.compared_text().and_then(|text| by_value.get(text)).into_iter().flatten());
        }
        rules.sort_unstable();
        rules
    }
}
