//! The native `dlq-lab` executable.

use dlq_lab::{command::execute, host::NativeHost};
use std::process::ExitCode;

fn main() -> ExitCode {
    let arguments: Vec<String> =
        std::env::args_os().skip(1).map(|argument| argument.to_string_lossy().into_owned()).collect();
    ExitCode::from(execute(&arguments, &NativeHost::default()))
}
