//! Turns a path found by the model checker into a link that replays it, for a cell of a results matrix.

use crate::check::{Check, Model};
use crate::link::{Link, Linked};

/// A run and the link that replays it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Played {
    /// The number of actions in the run.
    pub length: u32,
    /// The link. Empty if the run is too long to fit into one.
    pub link: String,
}

impl Played {
    /// Builds the link that replays `actions` under `rules`.
    pub fn of<L: Linked>(rules: L::Rules, actions: Vec<L::Action>) -> Self {
        let length = u32::try_from(actions.len()).unwrap_or(u32::MAX);
        let link = Link::<L> { rules: Some(rules), ..Link::to(actions) }.write().unwrap_or_default();
        Played { length, link }
    }

    /// Returns the shortest run to `mark`, or `None` if the checker found none. `action` maps action numbers to the lab's actions.
    pub fn shortest<L: Linked, M: Model>(
        check: &Check<M>,
        mark: usize,
        rules: L::Rules,
        action: impl Fn(u16) -> Option<L::Action>,
    ) -> Option<Self> {
        let path = check.path(check.first(mark)?);
        Some(Played::of::<L>(rules, path.into_iter().filter_map(action).collect()))
    }
}
