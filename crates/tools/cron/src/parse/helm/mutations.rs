//! The values that a template changes in place, as with `set`. What is rendered for them is unknown.

use super::expression::{Expression, Step};
use std::collections::BTreeSet;

/// Each lookup compares every path, so beyond this number all values count as changed.
const MAX_PATHS: usize = 200;

/// The path of each changed value. `None` is any item of a loop.
#[derive(PartialEq, Eq, Debug, Default)]
pub(crate) struct Mutations(BTreeSet<Vec<Option<String>>>);

impl Mutations {
    pub(super) fn add(&mut self, target: &Expression) {
        let key = |step: &Step| match step {
            Step::Key(key) => Some(key.clone()),
            Step::Item(_) => None,
        };
        match target {
            Expression::Value(steps) => drop(self.0.insert(steps.iter().map(key).collect())),
            Expression::Choice(parts) => parts[1..].iter().for_each(|it| self.add(it)),
            _ => {}
        }
        if self.0.len() > MAX_PATHS {
            self.0 = BTreeSet::from([Vec::new()]);
        }
    }

    /// Whether the value with these keys is a changed one, or is below one.
    pub(crate) fn cover(&self, keys: &[String]) -> bool {
        let is_same = |(step, key): (&Option<String>, &String)| step.as_ref().is_none_or(|it| it == key);
        self.0.iter().any(|path| path.len() <= keys.len() && path.iter().zip(keys).all(is_same))
    }
}
