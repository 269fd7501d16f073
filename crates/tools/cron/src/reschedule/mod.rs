//! Moves jobs to lower the load: automatically in [`spread`], and by dragging in [`hand`].

pub(crate) mod plan;
pub(crate) mod order;
pub(crate) mod spread;
pub(crate) mod descent;
pub(crate) mod search;
pub(crate) mod hand;
