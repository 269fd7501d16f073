//! The lifecycle lab, which is the module that a first visit loads.

#[path = "../classes/lifecycle.rs"]
pub mod lifecycle;
