//! The class poll: its answer codes, and the results from a pasted chat.

#[path = "../classes/class.rs"]
pub mod class;
