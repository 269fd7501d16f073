//! The `dlq-lab` command. [`execute`] is its entry point.
//!
//! To add a subcommand, write its module and its two files in `messages/`, and list it in `SUBCOMMANDS`.

mod arguments;
mod context;
mod directory;
mod error;
mod excludes;
mod flag;
mod parser;
mod paths;
mod plan_directory;
mod time;

mod check;
mod config;
mod cron;
mod redrive;
mod triage;

use crate::host::Host;
use arguments::Arguments;
use context::Context;
use error::Error;
use parser::Request;
use report::{Catalog, Format, shell_word};

/// The messages that all subcommands share.
static MESSAGES: Catalog =
    Catalog::new(include_str!("../../messages/cli.en.json"), include_str!("../../messages/cli.th.json"));

static SUBCOMMANDS: &[&Subcommand] =
    &[&redrive::COMMAND, &triage::COMMAND, &config::COMMAND, &cron::COMMAND, &check::COMMAND];

/// The definition of a subcommand.
struct Subcommand {
    name: &'static str,
    /// Has the keys `about`, `description`, `after_help`, `options.FLAG`, `headings.NAME` and `errors.CODE`.
    messages: Catalog,
    /// The values of `--format`, which is left out if there are none.
    formats: &'static [Format],
    /// Its own flags, built with the functions in [`flag`].
    flags: fn() -> Vec<clap::Arg>,
    run: fn(&mut Arguments, &Context<'_>) -> Result<Status, Error>,
}

/// The exit status.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Status {
    Success = 0,
    /// A message is held, or there is a finding.
    Findings = 1,
    /// The arguments or the input could not be read, or the output could not be written.
    Error = 2,
    /// Ctrl+C stopped the command while it wrote files. A shell reports the same status for any interrupted program.
    Interrupted = 130,
}

impl Status {
    fn findings_if(has_findings: bool) -> Self {
        if has_findings { Status::Findings } else { Status::Success }
    }
}

/// Runs the command and returns its exit status. `arguments` excludes the program's name.
pub fn execute(arguments: &[String], host: &dyn Host) -> u8 {
    execute_with_commit(arguments, host, env!("DLQ_LAB_COMMIT"))
}

/// [`execute`], with the commit that `--version` names, or none if it is empty. The npm package learns its commit after
/// its WebAssembly is compiled.
pub fn execute_with_commit(arguments: &[String], host: &dyn Host, commit: &str) -> u8 {
    let mut context = Context::new(host, parser::language(arguments));
    let request = parser::parse(arguments, context.options.language, commit);
    let result = request.and_then(|request| match request {
        Request::Print(text) => context.print(|out| out.write_all(&text)).map(|()| Status::Success),
        Request::Run(mut arguments) => {
            context.configure(&arguments);
            (arguments.command.run)(&mut arguments, &context)
        }
    });
    host.progress(None);
    result.unwrap_or_else(|error| {
        context.report(&error);
        if error.code() == error::INTERRUPTED { Status::Interrupted } else { Status::Error }
    }) as u8
}
