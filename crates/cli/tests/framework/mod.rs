//! What all subcommands share: argument parsing, diagnostics and the native host.

#![expect(clippy::disallowed_methods, reason = "the tests use real files")]

mod command_line;
#[cfg(unix)]
mod native_host;
