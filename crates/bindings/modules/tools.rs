//! The classes of the tools and the triage cases, for the development server.

#[path = "../classes/regexp.rs"]
pub mod regexp;
#[path = "../classes/tool.rs"]
pub mod tool;
#[path = "../classes/triage.rs"]
pub mod triage;
#[path = "../classes/triage_page/mod.rs"]
pub mod triage_page;
#[path = "../classes/crontab.rs"]
pub mod crontab;
#[path = "../classes/settings.rs"]
pub mod settings;
