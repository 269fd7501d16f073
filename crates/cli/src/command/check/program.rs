//! The command line that runs the checked code: an interpreter with an adapter, or the user's own command.

use crate::command::context::{MIB, Source};
use crate::command::{Arguments, Context, Error};
use crate::host::{Child, Host};
use codecheck::lifecycle::JAVASCRIPT_RUNTIME;
use report::check::{JAVASCRIPT_LOADER, Syntax};
use std::io::ErrorKind;
use std::time::Duration;

const PYTHON_ADAPTER: &str = include_str!("../../../check/adapter.py");
const JAVASCRIPT_ADAPTER: &str = include_str!("../../../check/adapter.js");

/// Runs the next argument without the working directory in `sys.path`, where a file could shadow the adapter's imports.
const PYTHON_BOOTSTRAP: &str = "import sys; sys.path = [it for it in sys.path if it]; exec(sys.argv.pop(1))";

const MAX_SOURCE_BYTES: usize = 16 * MIB;

/// The code to check.
pub(super) struct Program {
    /// The file, or the command line without bytes.
    pub(super) source: Source,
    /// `None` for a command.
    pub(super) syntax: Option<Syntax>,
    /// The first of these that is installed is run.
    executables: Vec<String>,
    arguments: Vec<String>,
}

impl Program {
    pub(super) fn new(
        arguments: &Arguments,
        timeout: Duration,
        context: &Context<'_>,
    ) -> Result<Self, Error> {
        let owned = |words: &[&str]| words.iter().copied().map(str::to_owned).collect::<Vec<_>>();
        let command: Vec<_> = arguments.all("command").collect();
        if let [executable, rest @ ..] = &command[..] {
            let source = Source { name: command.join(" "), bytes: Vec::new() };
            return Ok(Program {
                source,
                syntax: None,
                executables: owned(&[executable]),
                arguments: owned(rest),
            });
        }
        let path = arguments.files().next().ok_or_else(|| Error::new("no_program", ""))?;
        let syntax = Syntax::of(path);
        let (interpreters, adapter): (&[&str], _) = match syntax {
            Some(Syntax::Python) => {
                // On Windows, `python3` is often only a shortcut to the Microsoft Store.
                let is_windows = context.host.env("OS").as_deref() == Some("Windows_NT");
                let seconds = timeout.as_secs().to_string();
                (
                    if is_windows { &["py", "python"] } else { &["python3", "python"] },
                    owned(&["-B", "-u", "-Xutf8", "-c", PYTHON_BOOTSTRAP, PYTHON_ADAPTER, path, &seconds]),
                )
            }
            Some(Syntax::JavaScript) => {
                let module = [JAVASCRIPT_RUNTIME, JAVASCRIPT_LOADER, JAVASCRIPT_ADAPTER].concat();
                (&["node"], owned(&["--input-type=module", "--eval", &module, "--", path]))
            }
            _ => return Err(Error::new("unknown_language", path)),
        };
        Ok(Program {
            source: context.read(Some(path), MAX_SOURCE_BYTES, 0)?,
            syntax,
            executables: arguments.get("interpreter").map_or_else(|| owned(interpreters), |it| owned(&[it])),
            arguments: adapter,
        })
    }

    pub(super) fn start<'a>(&self, host: &'a dyn Host) -> Result<Child<'a>, Error> {
        let arguments: Vec<_> = self.arguments.iter().map(String::as_str).collect();
        for executable in &self.executables {
            match Child::spawn(host, executable, &arguments) {
                Err(error) if error.kind() == ErrorKind::NotFound => {}
                result => return result.map_err(|error| Error::io("cannot_run", executable, &error)),
            }
        }
        let explanation = if self.syntax.is_some() { "no_interpreter" } else { "no_executable" };
        Err(Error::new("cannot_run", &self.executables[0]).explained_by(explanation))
    }
}
