//! Dead-letter triage: parses real DLQ exports and decides which messages can be redriven.

#[path = "../classes/tool.rs"]
pub mod tool;
#[path = "../classes/triage.rs"]
pub mod triage;
#[path = "../classes/triage_page/mod.rs"]
pub mod triage_page;
