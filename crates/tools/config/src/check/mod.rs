//! Runs the rules on a queue's model, and searches for the events and durations that cause harm. The way in is [`checker`].

pub(crate) mod checker;
pub(crate) mod bounds;
pub(crate) mod links;
pub(crate) mod order;
pub(crate) mod replay;
pub(crate) mod unknowns;
