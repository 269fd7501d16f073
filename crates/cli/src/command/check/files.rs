//! Writes starters and unit tests. Neither replaces an existing file.

use crate::command::{Context, Error};
use codecheck::lifecycle::Report;
use codecheck::{STATE_MACHINE, SourceLanguage, task_sources};
use report::check::{FileResult, Syntax, unit_test};
use report::{printable, shell_word};
use std::io::ErrorKind;

pub(super) fn write_starter(
    language: &str,
    task: &str,
    path: Option<&str>,
    context: &Context<'_>,
) -> Result<(), Error> {
    let (language, syntax, extension, comment) = match language {
        "python" => (SourceLanguage::Python, Syntax::Python, "py", "#"),
        _ => (SourceLanguage::JavaScript, Syntax::JavaScript, "js", "//"),
    };
    let starter = task_sources(task, language).ok_or_else(|| Error::new("no_program", ""))?.starter;
    // Every handler has the same name, so only this comment identifies its exercise if the file is renamed.
    let (stem, header) = match task {
        STATE_MACHINE => ("lifecycle", String::new()),
        _ => (task, format!("{comment} dlq-lab task: {task}\n")),
    };
    let default_path = format!("{stem}.{extension}");
    let path = path.unwrap_or(&default_path);
    require_extension(path, syntax)?;
    create(path, &(header + starter), context)?;
    let message = context.message("wrote_starter", &[("path", &shell_word(&printable(path)))]);
    context.print(|out| writeln!(out, "{message}"))
}

/// The destination of `--write-test`, validated before the check runs.
pub(super) struct TestFile<'a> {
    path: &'a str,
    syntax: Syntax,
    /// The checked file, relative to the test's directory.
    source: String,
}

impl<'a> TestFile<'a> {
    pub(super) fn new(path: &'a str, file: &FileResult, context: &Context<'_>) -> Result<Self, Error> {
        let has_test = file.language.is_some() && file.task == Some(STATE_MACHINE);
        let syntax =
            Syntax::of(&file.name).filter(|_| has_test).ok_or_else(|| Error::new("test_needs_file", ""))?;
        require_extension(path, syntax)?;
        require_absent(path, context)?;
        let absolute =
            |path| context.host.canonicalize(path).map_err(|it| Error::io("cannot_write", path, &it));
        let directory = path.rfind(['/', '\\']).map_or(".", |end| &path[..=end]);
        Ok(TestFile { path, syntax, source: relative(&absolute(directory)?, &absolute(&file.name)?) })
    }

    pub(super) fn write(&self, report: &Report, context: &Context<'_>) -> Result<(), Error> {
        if let Some(test) = unit_test(report, self.syntax, &self.source, context.options.language) {
            create(self.path, &test, context)?;
            let runner = if self.syntax == Syntax::Python { "python3" } else { "node --test" };
            context
                .notify("wrote_test", &[("path", &shell_word(&printable(self.path))), ("runner", &runner)]);
        } else {
            context.notify("no_test", &[]);
        }
        Ok(())
    }
}

fn require_extension(path: &str, syntax: Syntax) -> Result<(), Error> {
    if Syntax::of(path) == Some(syntax) {
        return Ok(());
    }
    Err(Error::new("wrong_extension", path)
        .with("extension", if syntax == Syntax::Python { ".py" } else { ".js" }))
}

fn require_absent(path: &str, context: &Context<'_>) -> Result<(), Error> {
    match context.host.canonicalize(path) {
        Ok(_) => Err(Error::new("file_exists", path)),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        Err(error) => Err(Error::io("cannot_write", path, &error)),
    }
}

fn create(path: &str, text: &str, context: &Context<'_>) -> Result<(), Error> {
    require_absent(path, context)?;
    context.host.write_file(path, text.as_bytes()).map_err(|error| Error::io("cannot_write", path, &error))
}

/// The path from `directory` to `file`, both canonical. It stays absolute if they are on different drives.
fn relative(directory: &str, file: &str) -> String {
    let [from, to] = [directory, file].map(|path| path.split_terminator('/').collect::<Vec<_>>());
    match from.iter().zip(&to).take_while(|(a, b)| a == b).count() {
        0 => file.to_owned(),
        shared => "../".repeat(from.len() - shared) + &to[shared..].join("/"),
    }
}
