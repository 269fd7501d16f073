//! Plays a drill as one question at a time. The way in is [`history`].
//!
//! An answer is a fixed list of the console's actions, so a quiz has the console's rules, links and completion codes.

pub(crate) mod order;
pub(crate) mod choice;
pub(crate) mod question;
pub(crate) mod answer;
pub(crate) mod solution;
pub(crate) mod verdict;
pub(crate) mod totals;
pub(crate) mod history;
