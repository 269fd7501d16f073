//! Computes when each job runs, and a week's load per minute. The way in is [`week`].

pub(crate) mod date;
pub(crate) mod zone;
pub(crate) mod slot;
pub(crate) mod runs;
pub(crate) mod occupancy;
pub(crate) mod week;
pub(crate) mod upcoming;
pub(crate) mod view;
