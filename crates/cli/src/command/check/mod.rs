//! `dlq-lab check`: model-checks a learner's lifecycle in a child process.

mod files;
mod program;
mod runner;

use super::{Arguments, Context, Error, Status, Subcommand, flag};
use clap::{Arg, ArgAction, ValueHint};
use codecheck::lifecycle::Verdict;
use files::TestFile;
use program::Program;
use report::check::Subject;
use report::{Catalog, Format};
use std::time::Duration;

pub(super) static COMMAND: Subcommand = Subcommand {
    name: "check",
    aliases: &[],
    messages: Catalog::new(
        include_str!("../../../messages/check.en.json"),
        include_str!("../../../messages/check.th.json"),
    ),
    formats: &[Format::Text, Format::Json],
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
        flag::value("interpreter", "PROGRAM").conflicts_with("command"),
        flag::value("timeout", "SECONDS"),
        flag::value("write-test", "FILE").help_heading("output"),
        flag::value("site", "URL").help_heading("output"),
    ]
}

fn run(arguments: &mut Arguments, context: &Context<'_>) -> Result<Status, Error> {
    if arguments.files().count() + usize::from(arguments.has("command")) > 1 {
        return Err(Error::new("too_many_programs", ""));
    }
    if let Some(language) = arguments.get("init") {
        return files::write_starter(language, arguments.files().next(), context).map(|()| Status::Success);
    }
    let seconds = arguments.number("timeout", 1..=3600)?.unwrap_or(DEFAULT_TIMEOUT_SECONDS);
    let timeout = Duration::from_secs(seconds.into());
    let program = Program::new(arguments, timeout, context)?;
    let test = arguments.get("write-test").map(|path| TestFile::new(path, &program, context)).transpose()?;
    let report = runner::check(program.start(context.host)?, timeout, context);

    let default_site = context.host.env("DLQ_LAB_SITE");
    let site = arguments.get("site").or(default_site.as_deref()).filter(|site| !site.is_empty());
    let subject = Subject::new(program.source.input(), site);
    context.print(|out| report::check::write(&report, subject, arguments.format(), &context.options, out))?;
    if let Some(test) = test {
        test.write(&report, context)?;
    }
    Ok(match report.verdict {
        Verdict::Passes => Status::Success,
        Verdict::BreaksInvariant | Verdict::Differs => Status::Findings,
        Verdict::CouldNotCheck => Status::Error,
    })
}
