//! The tests of `config` as one program, which builds faster than one per file.

mod aws;
mod brokers;
mod claims;
mod engine;
mod jobs;
mod links;
mod program;
mod settings;
mod terraform;
