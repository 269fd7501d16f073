//! Builds what the learner sees while the incident is open. The way in is [`screen`].

pub(crate) mod records;
pub(crate) mod log;
pub(crate) mod lookup_offer;
pub(crate) mod console;
pub(crate) mod selection;
pub(crate) mod card;
pub(crate) mod channel;
pub(crate) mod timeline;
pub(crate) mod task;
pub(crate) mod failures;
pub(crate) mod screen;
pub(crate) mod export;
