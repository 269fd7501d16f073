//! The cron analyzer, optimized for speed.

#[path = "../classes/tool.rs"]
pub mod tool;
#[path = "../classes/cron.rs"]
pub mod cron;
