//! Reports of the cron analyzer.
