//! Runs each kind of test, and records how it went.

pub(crate) mod test;
pub(crate) mod suites;
pub(crate) mod uncompiled;
pub(crate) mod moved;
pub(crate) mod playwright;
pub(crate) mod retries;
pub(crate) mod durations;
pub(crate) mod brokers;
pub(crate) mod bench;
pub(crate) mod commands;
pub(crate) mod conformance;
