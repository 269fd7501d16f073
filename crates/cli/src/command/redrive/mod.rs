//! `dlq-lab redrive`: takes an incident from the export to the note, by asking in a terminal.
//!
//! Triage decides and `redrive.py` talks to the broker. This module only asks, and passes the answers on.

mod approval;
mod canary;
mod destinations;
mod ending;
mod facts;
mod folder;
mod forecast;
mod groups;
mod lost_rows;
mod new_incident;
mod note;
mod operation;
mod outcome;
mod part;
mod pass;
mod copies;
mod copy_set;
mod resolve;
mod returns;
mod risks;
mod round;
mod script;
mod send;
mod stable_id;
mod step;
mod terminal;
mod triage;
mod unmatched;

use super::{Arguments, Context, Error, Status, Subcommand, flag};
use crate::host::Stream;
use clap::{Arg, ArgAction};
use folder::Folder;
use report::{Catalog, Language};
use script::{Activity, Connection, Script, Unresolved};
use std::cell::RefCell;
use std::collections::BTreeSet;
use terminal::{Answer, YES_NO};

const DEFAULT_CANARY_SECONDS: u32 = 10;

/// The flags that every command of the script takes.
const CONNECTION_FLAGS: [&str; 7] =
    ["amqp-url", "management-url", "endpoint-url", "region", "visibility-timeout", "wait", "state-dir"];

pub(super) static COMMAND: Subcommand = Subcommand {
    name: "redrive",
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
    /// The groups or queues whose canary is not known to be processed, and that this round leaves alone.
    deferred: BTreeSet<String>,
    /// While saved answers are replayed, the lines of the current section. They are printed at its first open question.
    replayed: RefCell<Option<Vec<String>>>,
}

fn run(arguments: &mut Arguments, context: &Context<'_>) -> Result<Status, Error> {
    let queue = arguments.get("queue").ok_or_else(|| Error::new("no_queue", ""))?;
    // Reject a URL with credentials, because they would end up in the folder's name.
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
    let is_bare_name =
        !queue.contains([':', '/']) && !arguments.has("region") && !arguments.has("endpoint-url");
    if !is_rabbitmq && is_bare_name && context.host.env("DLQ_LAB_AMQP_URL").is_some_and(|it| !it.is_empty()) {
        return Err(Error::new("unknown_broker", queue));
    }
    let mut script = Script::find(context, is_rabbitmq, options)?;

    // Only the broker can say which DLQ this is, and the script needs a folder before that.
    script.install(&Folder::open(context, queue, None)?)?;
    let (connection, activity, unresolved) = script.inspect()?;
    let folder = Folder::open(context, queue, Some(&connection.dlq))?;
    script.install(&folder)?;
    let (deferred, replayed) = Default::default();
    Incident { arguments, context, script, connection, folder, canary_seconds, deferred, replayed }
        .run(&activity, unresolved)
}

/// The given flags with these names, as the script's arguments.
fn script_flags(arguments: &Arguments, names: &[&str]) -> Vec<String> {
    names.iter().flat_map(|name| arguments.all(name).map(move |value| format!("--{name}={value}"))).collect()
}

impl Incident<'_> {
    fn run(mut self, activity: &Activity, unresolved: Vec<Unresolved>) -> Result<Status, Error> {
        if !self.is_dlq(activity)? {
            return self.say("activity.not_read", &[]).map(|()| Status::Findings);
        }
        self.say("welcome", &[("folder", &self.folder.path())])?;
        if !self.resumes()? {
            self.folder.start_again()?;
        }
        self.resolve_sends(unresolved)?;
        let mut is_first = true;
        loop {
            self.deferred.clear();
            if let Some(status) = self.round(std::mem::take(&mut is_first))? {
                return Ok(status);
            }
            self.folder.start_round()?;
        }
    }

    /// Asks before reading a queue that looks like a work queue. Its route is confirmed once, and its consumers each time.
    fn is_dlq(&mut self, Activity { consumers, route }: &Activity) -> Result<bool, Error> {
        let has_route = route.is_some() && !self.folder.progress.is_route_confirmed;
        let signs = [(*consumers > 0, "activity.consumers"), (has_route, "activity.route")];
        let signs: Vec<_> =
            signs.iter().filter(|it| it.0).map(|it| self.text(it.1, &[("count", consumers)])).collect();
        if !signs.is_empty()
            && self.choose(&self.text("activity.question", &[("signs", &signs.join(" "))]), YES_NO)?
                == Answer::No
        {
            return Ok(false);
        }
        self.folder.progress.is_route_confirmed = route.is_some();
        Ok(true)
    }

    fn grouping_flags(&self) -> Vec<String> {
        script_flags(self.arguments, &["by", "join"])
    }

    /// Whether to go on with the saved export. Only an interruption leaves one to go on with.
    fn resumes(&self) -> Result<bool, Error> {
        let state = &self.folder.state;
        if !state.has_answers() || state.is_ended {
            return Ok(false);
        }
        if state.is_regrouped_by(&self.grouping_flags()) {
            return self.say("regrouped", &[]).map(|()| false);
        }
        Ok(self.choose(&self.text("resume", &[("time", &state.exported_at)]), YES_NO)? == Answer::Yes)
    }
}
