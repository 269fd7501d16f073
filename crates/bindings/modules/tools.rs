//! The classes of the tools and the triage cases, for the development server.

#[path = "../classes/regexp.rs"]
pub mod regexp;
#[path = "../classes/tool.rs"]
pub mod tool;
#[path = "../classes/triage.rs"]
pub mod triage;
#[path = "../classes/triage_page/mod.rs"]
pub mod triage_page;
#[path = "../classes/cron.rs"]
pub mod cron;
#[path = "../classes/config.rs"]
pub mod config;
