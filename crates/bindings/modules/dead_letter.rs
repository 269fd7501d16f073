//! The reader and judge of real dead letters.

#[path = "../classes/triage.rs"]
pub mod triage;
#[path = "../classes/triage_page/mod.rs"]
pub mod triage_page;
