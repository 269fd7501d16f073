//! The tests of `settings` as one program, which builds faster than one per file.

mod aws;
mod brokers;
mod claims;
mod engine;
mod jobs;
mod program;
mod settings;
mod terraform;
