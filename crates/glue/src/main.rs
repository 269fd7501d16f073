//! Generates the JavaScript glue for a wasm module, and runs wasm tests. `cargo xtask` and Cargo call it.
//!
//! It is a separate binary so that `cargo xtask` can start before wasm-bindgen has compiled.

use std::process::ExitCode;
use wasm_bindgen_cli_support::Bindgen;

const USAGE: &str = "\
usage: glue write MODULE.wasm NAME FOLDER
       glue test ARGUMENTS   (built with `--features runner`)";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let outcome = match words.as_slice() {
        ["write", module, name, folder] => write(module, name, folder),
        ["test", arguments @ ..] => test(arguments),
        _ => Err(USAGE.into()),
    };
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => {
            eprintln!("{failure}");
            ExitCode::FAILURE
        }
    }
}

/// Runs wasm-bindgen on a module and writes the result, with its glue and types, into a folder.
fn write(module: &str, name: &str, folder: &str) -> Result<(), String> {
    Bindgen::new()
        .input_path(module)
        .out_name(name)
        .web(true)
        .and_then(|bindgen| {
            bindgen
                .typescript(true)
                .omit_default_module_path(true)
                .remove_name_section(true)
                .remove_producers_section(true)
                .generate(folder)
        })
        .map_err(|error| format!("{module}: {error}"))
}

/// Runs the tests of one wasm binary.
#[cfg(feature = "runner")]
fn test(arguments: &[&str]) -> Result<(), String> {
    // The runner rejects Cargo's quiet flag.
    let passed_on = arguments.iter().filter(|argument| !matches!(**argument, "-q" | "--quiet"));
    let words = std::iter::once(&"wasm-bindgen-test-runner").chain(passed_on);
    wasm_bindgen_cli::wasm_bindgen_test_runner::run_cli_with_args(words).map_err(|error| error.to_string())
}

/// Without the `runner` feature, fails with the usage text.
#[cfg(not(feature = "runner"))]
fn test(_: &[&str]) -> Result<(), String> {
    Err(USAGE.into())
}
