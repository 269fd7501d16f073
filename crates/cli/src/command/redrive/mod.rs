//! `dlq-lab redrive`: takes an incident from the export to the note, by asking in a terminal.
//!
//! Triage decides and `redrive.py` talks to the broker. This module only asks, and passes the answers on.

mod canary;
mod destinations;
mod facts;
mod folder;
mod groups;
mod note;
mod resolve;
mod round;
mod script;
mod send;
mod terminal;
mod triage;

use super::{Arguments, Context, Error, Status, Subcommand, flag};
use crate::host::Stream;
use clap::{Arg, ArgAction};
use folder::Folder;
use report::{Catalog, Language};
use script::{Connection, Script, Unresolved};
use std::collections::BTreeSet;
use terminal::Answer;

const DEFAULT_CANARY_SECONDS: u32 = 10;

/// The flags that every command of the script takes.
const CONNECTION_FLAGS: [&str; 7] =
    ["amqp-url", "management-url", "endpoint-url", "region", "visibility-timeout", "wait", "state-dir"];

pub(super) static COMMAND: Subcommand = Subcommand {
    name: "redrive",
    aliases: &[],
    messages: Catalog::new(
        include_str!("../../../messages/redrive.en.json"),
        include_str!("../../../messages/redrive.th.json"),
    ),
    formats: &[],
    flags,
    run,
};

fn flags() -> Vec<Arg> {
    let reroute = Arg::new("reroute").long("reroute").action(ArgAction::Append).num_args(2);
    vec![
        Arg::new("queue").value_name("QUEUE").index(1),
        flag::value("amqp-url", "URL").help_heading("rabbitmq"),
        flag::value("management-url", "URL").help_heading("rabbitmq"),
        flag::value("endpoint-url", "URL").help_heading("sqs"),
        flag::value("region", "REGION").help_heading("sqs"),
        flag::value("visibility-timeout", "SECONDS").help_heading("sqs"),
        flag::value("wait", "SECONDS").help_heading("sqs"),
        flag::value("by", "PATH").help_heading("groups"),
        flag::value("join", "FILE").help_heading("groups"),
        flag::value("rate", "NUMBER").help_heading("sending"),
        flag::value("canary-wait", "SECONDS").help_heading("sending"),
        reroute.value_names(["ORIGIN", "QUEUE"]).help_heading("sending"),
        flag::value("returns-to", "NAME").help_heading("sending"),
        flag::value("state-dir", "DIR").help_heading("sending"),
    ]
}

/// One run of the command.
struct Incident<'a> {
    arguments: &'a Arguments,
    context: &'a Context<'a>,
    script: Script<'a>,
    connection: Connection,
    folder: Folder<'a>,
    canary_seconds: u32,
    /// The groups and destinations whose canary is not known to be processed, and that this run leaves alone.
    stopped: BTreeSet<String>,
}

fn run(arguments: &mut Arguments, context: &Context<'_>) -> Result<Status, Error> {
    let queue = arguments.get("queue").ok_or_else(|| Error::new("no_queue", ""))?;
    // It would end up in a folder's name.
    if queue.contains("://") && queue.contains('@') {
        return Err(Error::new("no_queue", ""));
    }
    let canary_seconds = arguments.number("canary-wait", 0..=3600)?.unwrap_or(DEFAULT_CANARY_SECONDS);
    if !(context.host.is_terminal(Stream::Stdin) && context.host.is_terminal(Stream::Stdout)) {
        return Err(Error::new("no_terminal", ""));
    }
    let mut options = vec![format!("--queue={queue}")];
    options.extend(script_flags(arguments, &CONNECTION_FLAGS));
    options.extend((context.options.language == Language::Th).then(|| "--lang=th".to_owned()));
    let is_rabbitmq = arguments.has("amqp-url") || arguments.has("management-url");
    let mut script = Script::find(context, is_rabbitmq, options)?;

    // Only the broker can say which DLQ this is, and the script needs a folder before that.
    script.install(&Folder::open(context, queue, None)?)?;
    let (connection, unresolved) = script.inspect()?;
    let folder = Folder::open(context, queue, Some(&connection.dlq))?;
    script.install(&folder)?;
    Incident { arguments, context, script, connection, folder, canary_seconds, stopped: BTreeSet::new() }
        .run(unresolved)
}

/// The given flags with these names, as the script's arguments.
fn script_flags(arguments: &Arguments, names: &[&str]) -> Vec<String> {
    names.iter().flat_map(|name| arguments.all(name).map(move |value| format!("--{name}={value}"))).collect()
}

impl Incident<'_> {
    fn run(mut self, unresolved: Vec<Unresolved>) -> Result<Status, Error> {
        self.say("welcome", &[("folder", &self.folder.path())])?;
        let question = self.text("resume", &[("time", &self.folder.state.exported_at)]);
        if !self.folder.state.has_answers()
            || self.choose(&question, &[Answer::Yes, Answer::No])? == Answer::No
        {
            self.folder.start_again()?;
        }
        self.resolve_sends(unresolved)?;
        loop {
            if let Some(status) = self.round()? {
                return Ok(status);
            }
            self.folder.start_round()?;
        }
    }
}
