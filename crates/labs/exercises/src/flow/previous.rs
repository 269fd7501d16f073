//! Version 1 of the exercises whose goals became stricter, so that its completion codes still count.

use super::goal::Figure::{
    Died, DiedAgain, Doubled, Drained, GreatestLag, Late, Lost, ReadAgain, Redriven, Unseen, UnseenMax,
};
use super::goal::Goal::{AtLeast, AtMost};
use super::level::Level;

impl Level {
    /// Derives version 1 of this exercise, if it has an earlier version. A `Level` has no name, so its scenario identifies it.
    pub(super) fn first_version(&self) -> Option<Level> {
        let mut first = Level { version: 1, ..self.clone() };
        match (self.version, self.scene.as_str()) {
            (2, "poison") => {
                first.set.retain(|(name, _)| name != "fail");
                first.settings.push(("idempotent".to_owned(), 1));
                first.goal = vec![AtMost(GreatestLag, 5_000), AtLeast(Died, 1), AtMost(Lost, 0)];
            }
            (2, "run-book") => {
                first.set.retain(|(name, _)| name == "alert" || name == "response");
                first.goal = vec![AtMost(UnseenMax, 86_400_000), AtMost(Unseen, 40)];
            }
            (2, "retry-storm") => first.settings.push(("workers".to_owned(), 200)),
            (2, "useful-age") => first.goal = vec![AtMost(Drained, 10_800_000), AtMost(Lost, 0)],
            (2, "replay") => {
                first.set.clear();
                first.from = 0;
                first.goal = vec![AtLeast(ReadAgain, 1_000), AtMost(Doubled, 0)];
            }
            (2, "redrive") if self.solution.steps.starts_with('c') => {
                first.goal = vec![AtLeast(Redriven, 20), AtMost(DiedAgain, 50), AtMost(Late, 0)];
            }
            _ => return None,
        }
        Some(first)
    }
}
