//! The queue config checker's module.

#[path = "../classes/regexp.rs"]
pub mod regexp;
#[path = "../classes/tool.rs"]
pub mod tool;
#[path = "../classes/config.rs"]
pub mod config;
