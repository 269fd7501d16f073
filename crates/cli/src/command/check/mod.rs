//! `dlq-lab check`: model-checks a learner's lifecycle or handler, each file in its own process.

mod files;
mod program;
mod runner;

use super::{Arguments, Context, Error, Status, Subcommand, flag};
use clap::{Arg, ArgAction, ValueHint};
use codecheck::lifecycle::Verdict;
use codecheck::{STATE_MACHINE, tasks};
use files::TestFile;
use program::{Program, chosen_task, explain_empty, language_error};
use report::check::{FileError, FileResult, write_file, write_rows};
use report::{Catalog, Format};
use runner::Runner;
use std::time::Duration;

pub(super) static COMMAND: Subcommand = Subcommand {
    name: "check",
    messages: Catalog::new(
        include_str!("../../../messages/check.en.json"),
        include_str!("../../../messages/check.th.json"),
    ),
    formats: &[Format::Text, Format::Json, Format::Csv],
    flags,
    run,
};

const DEFAULT_TIMEOUT_SECONDS: u32 = 5;

fn flags() -> Vec<Arg> {
    vec![
        Arg::new("command")
            .value_name("COMMAND")
            .action(ArgAction::Append)
            .last(true)
            .index(2)
            .value_hint(ValueHint::AnyPath),
        flag::value("init", "LANGUAGE")
            .value_parser(["python", "javascript"])
            .conflicts_with_all(["command", "write-test"]),
        flag::value("task", "NAME").value_parser(tasks().collect::<Vec<_>>()).conflicts_with("command"),
        flag::switch("trust").conflicts_with_all(["command", "init", "write-test"]),
        flag::value("interpreter", "PROGRAM").conflicts_with("command"),
        flag::value("timeout", "SECONDS"),
        flag::value("write-test", "FILE").help_heading("output"),
        flag::value("site", "URL").help_heading("output"),
    ]
}

fn run(arguments: &mut Arguments, context: &Context<'_>) -> Result<Status, Error> {
    let arguments = &*arguments;
    let paths: Vec<_> = arguments.files().collect();
    let has_several = paths.len() + usize::from(arguments.has("command")) > 1;
    if has_several && ["command", "init", "write-test"].iter().any(|flag| arguments.has(flag)) {
        return Err(Error::new("too_many_programs", ""));
    }
    if has_several && !arguments.has("trust") {
        return Err(Error::new("too_many_programs", "").explained_by("needs_trust"));
    }
    if let Some(language) = arguments.get("init") {
        let task = chosen_task(arguments).unwrap_or(STATE_MACHINE);
        return files::write_starter(language, task, paths.first().copied(), context)
            .map(|()| Status::Success);
    }
    let seconds = arguments.number("timeout", 1..=3600)?.unwrap_or(DEFAULT_TIMEOUT_SECONDS);
    let default_site = context.host.env("DLQ_LAB_SITE");
    let site = arguments.get("site").or(default_site.as_deref()).filter(|site| !site.is_empty());
    let checker = Checker { arguments, context, site, timeout: Duration::from_secs(seconds.into()) };
    match paths[..] {
        [] if arguments.has("command") => {
            checker.report_one(&arguments.all("command").collect::<Vec<_>>().join(" "))
        }
        [] => Err(Error::new("no_program", "")),
        // With `--trust` even one file gets a row, so the format does not depend on how many files a pattern matches.
        [path] if !arguments.has("trust") => checker.report_one(path),
        _ => checker.report_rows(&paths),
    }
}

struct Checker<'a> {
    arguments: &'a Arguments,
    context: &'a Context<'a>,
    site: Option<&'a str>,
    timeout: Duration,
}

impl Checker<'_> {
    fn report_one(&self, name: &str) -> Result<Status, Error> {
        let (context, format) = (self.context, self.arguments.format());
        let (file, outcome) = self.check(name);
        // A script gets a result even for a file that was refused.
        if outcome.is_ok() || format != Format::Text {
            context.print(|out| write_file(&file, self.site, format, &context.options, out))?;
        }
        if let (Some(test), Some(report)) = (outcome?, &file.lifecycle) {
            test.write(report, context)?;
        }
        Ok(status(&[file]))
    }

    fn report_rows(&self, paths: &[&str]) -> Result<Status, Error> {
        let files: Vec<_> = paths.iter().map(|path| self.check(path).0).collect();
        let (context, format) = (self.context, self.arguments.format());
        context.print(|out| write_rows(&files, self.site, format, &context.options, out))?;
        Ok(status(&files))
    }

    /// Checks a file or the command. A refusal is both returned and recorded in the result.
    fn check(&self, name: &str) -> (FileResult, Result<Option<TestFile<'_>>, Error>) {
        let mut file = FileResult { name: name.to_owned(), ..FileResult::default() };
        let outcome = self.execute(&mut file);
        if let Err(error) = &outcome {
            file.error = Some(FileError::new(error.code(), &error.message(self.context), "", None));
        }
        (file, outcome)
    }

    fn execute(&self, file: &mut FileResult) -> Result<Option<TestFile<'_>>, Error> {
        let Checker { arguments, context, timeout, .. } = *self;
        let program = if let [executable, rest @ ..] = &arguments.all("command").collect::<Vec<_>>()[..] {
            file.task = Some(STATE_MACHINE);
            Program::command(executable, rest)
        } else {
            Program::file(file, arguments, timeout, context)?
        };
        let test = arguments.get("write-test").map(|path| TestFile::new(path, file, context)).transpose()?;
        if file.language.is_some() && scanner::decode(&file.bytes).text.trim().is_empty() {
            explain_empty(file, context);
            return Ok(test);
        }
        let mut runner = Runner::new(program.start(context.host)?, timeout, context);
        runner.check(file);
        if let Some(error) = language_error(file) {
            file.error = Some(FileError::new(error.code(), &error.message(context), "", None));
        }
        if !arguments.has("trust") {
            runner.show_log();
        }
        Ok(test)
    }
}

/// The most severe status of any file.
fn status(files: &[FileResult]) -> Status {
    if files.iter().any(|file| file.verdict() == Verdict::CouldNotCheck) {
        return Status::Error;
    }
    Status::findings_if(files.iter().any(|file| file.verdict() != Verdict::Passes))
}
