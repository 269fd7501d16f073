//! When a statement runs, and which of several assignments can be the last one.

use std::collections::BTreeSet;
use std::rc::Rc;

/// One condition. The number identifies it among all files of a language.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Condition {
    /// A side of an `if` or of a conditional expression. One of the two sides runs.
    Side(usize, bool),
    /// The right side of `and`, or a function that may not be called.
    Maybe(usize),
    /// What follows a `return` that may have been taken.
    NotReturned(usize),
    /// A loop or a `try`, where one statement can run without the next.
    Interrupted,
}

/// The conditions under which a statement runs, outermost first. Without any, it certainly runs.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(crate) struct Guard(Rc<[Condition]>);

impl Guard {
    pub(crate) fn is_certain(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether the statement is in a `try` or a loop.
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

    /// The guard of a statement that takes effect only if another one runs.
    pub(crate) fn within(&self, outer: &Guard) -> Guard {
        Guard(outer.0.iter().chain(&*self.0).copied().collect())
    }

    /// The guard of a statement that may have no effect even if it runs.
    pub(crate) fn doubted(&self) -> Guard {
        self.and(Condition::Interrupted)
    }

    /// The conditions that are left once another statement is known to have run, such as the one that creates an app.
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
