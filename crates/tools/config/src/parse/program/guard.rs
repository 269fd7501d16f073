//! When a statement runs, and which of several assignments can be the last one.

use std::collections::BTreeSet;
use std::rc::Rc;

/// One condition on whether a statement runs. The `usize` is an ID that is unique across all files of a language.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Condition {
    /// The true or false branch of an `if` or of a conditional expression. Exactly one of the two runs.
    Side(usize, bool),
    /// Code that may be skipped: the right side of a short-circuit operator, a default value, or a function that may not be
    /// called.
    Maybe(usize),
    /// Code after a `return` that may have been taken.
    NotReturned(usize),
    /// Code in which one statement can run without the next, such as a loop, a `switch` or a `try`.
    Interrupted,
}

/// The conditions under which a statement runs, outermost first. If there are none, the statement certainly runs.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(crate) struct Guard(Rc<[Condition]>);

impl Guard {
    pub(crate) fn is_certain(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether the statement is in code that can stop partway, such as a loop or a `try`, or the guard comes from `doubted`.
    pub(crate) fn may_be_interrupted(&self) -> bool {
        self.0.contains(&Condition::Interrupted)
    }

    pub(super) fn and(&self, condition: Condition) -> Guard {
        // A later `return` replaces an earlier one, so the length depends only on the nesting.
        let kept = match (&self.0[..], condition) {
            ([outer @ .., Condition::NotReturned(_)], Condition::NotReturned(_)) => outer,
            (all, _) => all,
        };
        Guard(kept.iter().copied().chain([condition]).collect())
    }

    /// This guard nested in `outer`: the guard of a statement that takes effect only if a statement guarded by `outer` runs.
    pub(crate) fn within(&self, outer: &Guard) -> Guard {
        Guard(outer.0.iter().chain(&*self.0).copied().collect())
    }

    /// This guard plus `Interrupted`, for a statement that may have no effect even if it runs.
    pub(crate) fn doubted(&self) -> Guard {
        self.and(Condition::Interrupted)
    }

    /// The conditions that remain if a statement guarded by `known`, such as the one that creates an app, is known to have run.
    pub(crate) fn given(&self, known: &Guard) -> Guard {
        let is_shared = |(a, b): &(&Condition, &Condition)| a == b && **a != Condition::Interrupted;
        let shared = self.0.iter().zip(&*known.0).take_while(is_shared).count();
        Guard(self.0[shared..].into())
    }
}

/// Given assignments from the last to the first, returns those that may be the final one, plus `None` if all may be skipped.
pub(crate) fn survivors<'a, T>(assignments: impl Iterator<Item = (&'a Guard, T)>) -> Vec<Option<T>> {
    // The conditions under which a later assignment certainly runs.
    let mut covered: BTreeSet<Vec<Condition>> = BTreeSet::new();
    let mut result = Vec::new();
    for (Guard(conditions), assignment) in assignments {
        if (1..=conditions.len()).any(|end| covered.contains(&conditions[..end])) {
            continue;
        }
        result.push(Some(assignment));
        let mut path = conditions.to_vec();
        while let Some(&Condition::Side(id, side)) = path.last() {
            let other = [&path[..path.len() - 1], &[Condition::Side(id, !side)]].concat();
            if !covered.contains(&other) {
                break;
            }
            path.pop();
        }
        if path.is_empty() {
            return result;
        }
        if !path.contains(&Condition::Interrupted) {
            covered.insert(path);
        }
    }
    result.push(None);
    result
}
