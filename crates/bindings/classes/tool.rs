//! Conversions shared by triage, the config checker and the cron analyzer: input files, reports and errors.
//!
//! They are kept out of the `bindings` library, so that other modules do not load these tools' crates at link time.

use bindings::{error, from_js};
use js_sys::{Error, Uint8Array};
use scanner::Input;
use std::io;
use wasm_bindgen::JsValue;

/// Input files, copied from JavaScript.
pub struct Files(Vec<(String, Vec<u8>)>);

impl Files {
    /// Pairs each name with its contents.
    pub fn new(names: Vec<String>, contents: Vec<Uint8Array>) -> Self {
        Files(names.into_iter().zip(contents).map(|(name, bytes)| (name, bytes.to_vec())).collect())
    }

    /// Borrows the files as the input of a tool's `analyze`.
    pub fn inputs(&self) -> Vec<Input<'_>> {
        self.0.iter().map(|(name, bytes)| Input::new(name, bytes)).collect()
    }
}

/// Runs a tool's report writer.
///
/// # Errors
/// `bad_argument` for invalid options, or a format that the tool lacks.
pub fn report(
    format: JsValue,
    options: JsValue,
    write: impl FnOnce(report::Format, &report::Options, &mut dyn io::Write) -> io::Result<()>,
) -> Result<String, Error> {
    let mut output = Vec::new();
    write(from_js(format)?, &from_js(options)?, &mut output)
        .map_err(|_| failure("bad_argument", "This tool does not support that report format.", None, None))?;
    Ok(String::from_utf8_lossy(&output).into_owned())
}

/// Builds a tool's error, with a readable `message` and with the file and line in `detail`.
pub fn failure(code: &str, message: &str, file: Option<&str>, line: Option<u32>) -> Error {
    let detail = [file.map(|file| ("file", file.into())), line.map(|line| ("line", line.into()))];
    let error = error::error(code, &detail.into_iter().flatten().collect::<Vec<_>>());
    error.set_message(message);
    error
}
