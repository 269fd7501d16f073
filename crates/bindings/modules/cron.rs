//! The cron analyzer, optimized for speed.

#[path = "../classes/tool.rs"]
pub mod tool;
#[path = "../classes/crontab.rs"]
pub mod crontab;
