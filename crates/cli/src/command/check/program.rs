//! The command line that runs the checked code: an interpreter with an adapter, or the user's own command.

use crate::command::context::{MIB, text_of};
use crate::command::{Arguments, Context, Error};
use crate::host::{Child, Host};
use codecheck::lifecycle::{Check, ErrorCode, PYTHON_UNIT_TESTS};
use codecheck::{
    PYTHON_SET_ORDER, STATE_MACHINE, SourceLanguage, other_language, recognize, task_sources, tasks,
    unwrapped_source,
};
use report::check::{FileError, FileResult, JAVASCRIPT_LOADER};
use serde_json::json;
use std::io::ErrorKind;
use std::time::Duration;

const PYTHON_ADAPTER: &str = include_str!("../../../check/adapter.py");
const PYTHON_NEIGHBORS: &str = include_str!("../../../check/neighbors.py");
const JAVASCRIPT_BUILT_INS: &str = include_str!("../../../check/built-ins.js");
const JAVASCRIPT_NEIGHBORS: &str = include_str!("../../../check/neighbors.js");
const JAVASCRIPT_ADAPTER: &str = include_str!("../../../check/adapter.js");

/// Runs the next argument without the working directory in `sys.path`, where a file could shadow the adapter's imports.
const PYTHON_BOOTSTRAP: &str = "import sys; sys.path = [it for it in sys.path if it]; exec(sys.argv.pop(1))";

/// neighbors.js needs the ES modules of `node:vm`.
const NODE_FLAGS: [&str; 3] =
    ["--experimental-vm-modules", "--disable-warning=ExperimentalWarning", "--input-type=module"];

const MAX_SOURCE_BYTES: usize = 16 * MIB;

/// The code to check.
pub(super) struct Program {
    /// The first of these that is installed is run.
    executables: Vec<String>,
    arguments: Vec<String>,
    /// An adapter's first line of input, with the runtime and the source. A command has none.
    job: Option<String>,
}

fn owned(words: &[&str]) -> Vec<String> {
    words.iter().copied().map(str::to_owned).collect()
}

/// The task that `--task` names.
pub(super) fn chosen_task(arguments: &Arguments) -> Option<&'static str> {
    tasks().find(|task| arguments.get("task") == Some(task))
}

/// What to say instead of a file's syntax error, if the cause is its language.
pub(super) fn language_error(file: &FileResult) -> Option<Error> {
    let of_lifecycle =
        file.lifecycle.as_ref().and_then(|it| it.error.as_ref()).map(|it| (it.code.code(), &it.detail));
    let (_, detail) = (file.error.as_ref().map(|it| (it.code.as_str(), &it.detail)).or(of_lifecycle))
        .filter(|(code, _)| *code == ErrorCode::SyntaxError.code())?;
    let error = Error::new("unknown_language", &file.name);
    match other_language(&unwrapped_source(&scanner::decode(&file.bytes).text, file.language?)) {
        Some(language) => Some(error.explained_by("other_language").with("language", language)),
        // The loader's own words.
        None => detail.contains("TypeScript needs Node.js").then(|| error.explained_by("typescript")),
    }
}

/// Gives an empty file the code of any file that lacks its task's function, with a message of its own.
pub(super) fn explain_empty(file: &mut FileResult, context: &Context<'_>) {
    let message = Error::new("empty_file", &file.name).message(context);
    let code = match file.task {
        Some(STATE_MACHINE) => {
            let mut check = Check::new();
            check.fail(ErrorCode::MissingFunction, &message, None);
            file.lifecycle = Some(check.report());
            ErrorCode::MissingFunction.code()
        }
        Some("inbox-sql") => "no_sql_handler",
        _ => "no_handler",
    };
    file.error = Some(FileError::new(code, &message, "", None));
}

impl Program {
    pub(super) fn command(executable: &str, arguments: &[&str]) -> Self {
        Program { executables: owned(&[executable]), arguments: owned(arguments), job: None }
    }

    /// Reads the file that `file` names, and fills in its contents, language and task as they become known.
    pub(super) fn file(
        file: &mut FileResult,
        arguments: &Arguments,
        timeout: Duration,
        context: &Context<'_>,
    ) -> Result<Self, Error> {
        let path = file.name.as_str();
        let unknown_language = || Error::new("unknown_language", path);
        file.task = chosen_task(arguments);
        let as_run = |it| if it == SourceLanguage::TypeScript { SourceLanguage::JavaScript } else { it };
        file.language = recognize(Some(path), "").language.map(as_run);
        let language = file.language.ok_or_else(unknown_language)?;
        let (interpreters, adapter): (&[&str], _) = if language == SourceLanguage::Python {
            // On Windows, `python3` is often only a shortcut to the Microsoft Store.
            let is_windows = context.host.env("OS").as_deref() == Some("Windows_NT");
            let seconds = timeout.as_secs().to_string();
            (
                if is_windows { &["py", "python"] } else { &["python3", "python"] },
                owned(&["-B", "-u", "-Xutf8", "-c", PYTHON_BOOTSTRAP, PYTHON_ADAPTER, path, &seconds, "-"]),
            )
        } else {
            let module =
                [JAVASCRIPT_LOADER, JAVASCRIPT_BUILT_INS, JAVASCRIPT_NEIGHBORS, JAVASCRIPT_ADAPTER].concat();
            (&["node"], owned(&[&NODE_FLAGS[..], &["--eval", &module, "--", path]].concat()))
        };
        file.bytes = context.read(Some(path), MAX_SOURCE_BYTES, 0)?.bytes;
        let source = &unwrapped_source(&text_of(path, &file.bytes)?, language);
        let found = recognize(Some(path), source);
        // The lifecycle check explains what a file without any known function lacks.
        file.task = file.task.or(found.task).or((!found.defines_handler).then_some(STATE_MACHINE));
        let sources = file.task.and_then(|task| task_sources(task, language)).ok_or_else(|| {
            Error::new("unknown_task", path).with("choices", tasks().skip(1).collect::<Vec<_>>().join(", "))
        })?;
        let runtime = sources.runtime;
        let job = match (language, file.task) {
            (SourceLanguage::Python, Some(STATE_MACHINE)) => {
                json!([runtime, source, PYTHON_SET_ORDER, PYTHON_UNIT_TESTS])
            }
            (SourceLanguage::Python, _) => json!([runtime, source, PYTHON_SET_ORDER, null, PYTHON_NEIGHBORS]),
            (SourceLanguage::JavaScript | SourceLanguage::TypeScript, _) => {
                let seems_typed = recognize(None, source).language == Some(SourceLanguage::TypeScript);
                json!([runtime, source, seems_typed, file.task != Some(STATE_MACHINE)])
            }
        };
        Ok(Program {
            executables: arguments.get("interpreter").map_or_else(|| owned(interpreters), |it| owned(&[it])),
            arguments: adapter,
            // Node.js ends a line of input at these two separators as well.
            job: Some(job.to_string().replace('\u{2028}', r"\u2028").replace('\u{2029}', r"\u2029")),
        })
    }

    pub(super) fn start<'a>(&self, host: &'a dyn Host) -> Result<Child<'a>, Error> {
        let arguments: Vec<_> = self.arguments.iter().map(String::as_str).collect();
        for executable in &self.executables {
            match Child::spawn(host, executable, &arguments) {
                Ok(mut child) => {
                    if let Some(job) = &self.job {
                        child.send(&[job]);
                    }
                    return Ok(child);
                }
                Err(error) if error.kind() == ErrorKind::NotFound => {}
                Err(error) => return Err(Error::io("cannot_run", executable, &error)),
            }
        }
        let explanation = if self.job.is_some() { "no_interpreter" } else { "no_executable" };
        Err(Error::new("cannot_run", &self.executables[0]).explained_by(explanation))
    }
}
