//! The module that only the npm package includes: the CLI and the triage API, which share most of their code.

#[path = "../classes/tool.rs"]
pub mod tool;
#[path = "../classes/command.rs"]
pub mod command;
#[path = "../classes/triage.rs"]
pub mod triage;
#[path = "../classes/triage_package.rs"]
pub mod triage_package;
