//! Finds Python, runs `redrive.py` with it, and shows the script's events.

use super::folder::Folder;
use super::terminal::{print_line, wrap};
use crate::command::{Context, Error};
use crate::host::Child;
use report::printable;
use report::triage::plan::{SCRIPT, SCRIPT_NAME};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::io::ErrorKind;
use std::time::Duration;

/// How long an interpreter may take to start, and how often a silent script is polled.
const PATIENCE: Duration = Duration::from_mins(1);

/// How many seconds an interrupted script may take to release its lock.
const LOCK_SECONDS: u32 = 5;

const STOPPED: &str = "script_stopped";

/// The line on destinations that have no DLQ. It belongs in the plan, and after everything else that is said about the DLQ.
const UNKEPT_FAILURES: &str = "unkept_failures";

/// The events that are not printed as they arrive.
const QUIET: &[&str] = &[
    "ledger",
    "progress",
    "exporting",
    "summary",
    "dry_run",
    "note",
    "next_run",
    "next_round",
    "unresolved",
    "unsupported",
    "unchecked",
    "locked",
    "reconciled",
    "queue_left",
    "exchange_permission",
    UNKEPT_FAILURES,
];

/// The printed events that end in a command, which must stay on one line.
const HAS_COMMAND: &[&str] = &["blocks_group", "restore_pending", "lift_limit", "needs_crt"];

/// The lines of a run's result, which only the last run of a round shows.
pub(super) const RESULT: &[&str] = &[
    "queue_empty",
    "queue_unseen",
    "queue_about",
    "queue_counted",
    "queue_lagging",
    "queue_lagging_left",
    "queue_at_least",
    "queue_cut_short",
    "hidden",
    "gone",
    "bodies_exported",
    "may_return",
    "retention",
    "retention_unknown",
    "retention_length",
    "retention_reject",
    "next_conflict",
    "sent_conflict",
    "possible_copies",
    "next_archive",
];

/// The lines that say until when a sent message can come back. A result has at most one.
pub(super) const RETURN_TIME: &[&str] = &["may_return", "queue_lagging", "queue_lagging_left"];

/// One line of the script's output.
#[derive(Deserialize)]
pub(super) struct Event {
    pub(super) code: String,
    pub(super) text: String,
    pub(super) values: Value,
}

/// What the script reports once it is connected.
#[derive(Deserialize)]
pub(super) struct Connection {
    /// Identifies the queue and its cluster.
    pub(super) dlq: Value,
    pub(super) ledger: String,
    /// The broker's display name.
    pub(super) broker: String,
    /// The queue's options as shell words, without a password.
    pub(super) options: String,
    /// False for a standard SQS queue.
    pub(super) is_ordered: bool,
}

/// What suggests that the queue is a work queue.
#[derive(Deserialize)]
pub(super) struct Activity {
    pub(super) consumers: u32,
    /// Its dead-letter exchange.
    pub(super) route: Option<String>,
}

/// A send that has no recorded result.
#[derive(Deserialize)]
pub(super) struct Unresolved {
    pub(super) operation: String,
    pub(super) queue: Option<String>,
    pub(super) at: String,
}

/// The events of one finished command.
pub(super) struct Output {
    pub(super) events: Vec<Event>,
    /// Whether the script did its job, even if a message needs attention.
    pub(super) is_complete: bool,
}

impl Output {
    fn complete(self) -> Result<Self, Error> {
        if self.is_complete { Ok(self) } else { Err(stopped()) }
    }

    /// The values of each event with this code.
    pub(super) fn all<T: DeserializeOwned>(&self, code: &str) -> Result<Vec<T>, Error> {
        let events = self.events.iter().filter(|event| event.code == code);
        events.map(|event| T::deserialize(&event.values).map_err(|_| stopped())).collect()
    }

    /// The sentences on destinations that have no DLQ.
    pub(super) fn unkept_failures(&self) -> Vec<String> {
        let events = self.events.iter().filter(|event| event.code == UNKEPT_FAILURES);
        events.map(|event| printable(&event.text).into_owned()).collect()
    }

    pub(super) fn one<T: DeserializeOwned>(&self, code: &str) -> Result<T, Error> {
        self.all(code)?.pop().ok_or_else(stopped)
    }
}

/// The error for a failure that the script has already explained.
fn stopped() -> Error {
    Error::new(STOPPED, "")
}

pub(super) struct Script<'a> {
    context: &'a Context<'a>,
    /// The program, and its arguments before the script's path.
    pub(super) interpreter: &'static [&'static str],
    path: String,
    /// The arguments of every command. They can contain a password.
    options: Vec<String>,
    /// One process answers every request, so that AWS asks for a sign-in only once.
    child: RefCell<Option<Child<'a>>>,
    /// The lines that were printed, since each command repeats its warnings.
    shown: RefCell<BTreeSet<String>>,
}

impl<'a> Script<'a> {
    /// Prefers a Python that has the broker's client, since `uv` may have to download one.
    pub(super) fn find(
        context: &'a Context<'a>,
        is_rabbitmq: bool,
        options: Vec<String>,
    ) -> Result<Self, Error> {
        // The script uses private names of pika, which a minor release can change.
        let (package, minimum, limit) =
            if is_rabbitmq { ("pika", "1.5.2", "1.6") } else { ("boto3", "1.35", "2") };
        let probe = format!(
            "from importlib.metadata import version\n\
             parts = lambda text: tuple(map(int, text.split('.')[:3]))\n\
             assert parts('{minimum}') <= parts(version('{package}')) < parts('{limit}')"
        );
        let works = |command: &[&str], arguments: &[&str]| {
            let child = Child::spawn(context.host, command[0], &[&command[1..], arguments].concat());
            child.and_then(|mut child| child.wait(PATIENCE)).is_ok_and(|status| status == Some(0))
        };
        // `-P` needs Python 3.11, and keeps the working directory's files from being imported.
        let pythons: [&'static [&'static str]; 3] = [&["python3", "-P"], &["python", "-P"], &["py", "-P"]];
        let interpreter = pythons
            .into_iter()
            .find(|python| works(python, &["-c", &probe]))
            .or_else(|| works(&["uv"], &["--version"]).then_some(&["uv", "run", "--quiet", "--script"]))
            .ok_or_else(|| Error::new("no_python", format!("{package}>={minimum},<{limit}")))?;
        Ok(Script {
            context,
            interpreter,
            path: String::new(),
            options,
            child: RefCell::default(),
            shown: RefCell::default(),
        })
    }

    /// Writes this build's script into the folder, and uses it from now on.
    pub(super) fn install(&mut self, folder: &Folder<'_>) -> Result<(), Error> {
        self.path = folder.file(SCRIPT_NAME);
        folder.create()?;
        folder.write(SCRIPT_NAME, SCRIPT.as_bytes())
    }

    /// Connects, and lists the sends that have no result.
    pub(super) fn inspect(&self) -> Result<(Connection, Activity, Vec<Unresolved>), Error> {
        // A spinner would erase the prompt of any program that supplies the credentials.
        let output = self.run(&["inspect".to_owned()], 0, &mut |_| String::new());
        let output =
            output.map_err(|it| if it.code() == STOPPED { it.explained_by("not_connected") } else { it })?;
        Ok((output.one("connected")?, output.one("activity")?, output.all("unresolved")?))
    }

    /// Runs a command after `delay` seconds. `progress` gives the progress line, at first and for each progress event.
    pub(super) fn run(
        &self,
        command: &[String],
        delay: u32,
        progress: &mut dyn FnMut(Option<&Event>) -> String,
    ) -> Result<Output, Error> {
        self.attempt(command, delay, progress)?.complete()
    }

    /// Like [`Script::run`], with the contents of a plan that has no file.
    pub(super) fn run_on_draft(
        &self,
        command: &[String],
        draft: &str,
        progress: &mut dyn FnMut(Option<&Event>) -> String,
    ) -> Result<Output, Error> {
        Self::wait_for_lock(0, &mut |delay| self.request(command, delay, &json!({"draft": draft}), progress))?
            .complete()
    }

    /// Like [`Script::run`], with more fields for the request: a pass's `watch`, or the `rounds` that a read accounts for.
    pub(super) fn run_with(
        &self,
        command: &[String],
        delay: u32,
        fields: &Value,
        progress: &mut dyn FnMut(Option<&Event>) -> String,
    ) -> Result<Output, Error> {
        Self::wait_for_lock(delay, &mut |delay| self.request(command, delay, fields, progress))?.complete()
    }

    /// Like [`Script::run`], for a command that the user can correct if it fails.
    pub(super) fn attempt(
        &self,
        command: &[String],
        delay: u32,
        progress: &mut dyn FnMut(Option<&Event>) -> String,
    ) -> Result<Output, Error> {
        Self::wait_for_lock(delay, &mut |delay| self.request(command, delay, &json!({}), progress))
    }

    fn wait_for_lock(
        delay: u32,
        request: &mut dyn FnMut(u32) -> Result<Output, Error>,
    ) -> Result<Output, Error> {
        let mut output = request(delay)?;
        let lock =
            |output: &Output| output.events.iter().find(|it| it.code == "locked").map(|it| it.text.clone());
        for _ in 0..LOCK_SECONDS {
            // A pass that lost the lock between two reads has already sent messages, so it is not repeated.
            if lock(&output).is_some() && output.events.iter().all(|it| it.code != "pass") {
                output = request(1)?;
            }
        }
        lock(&output).map_or(Ok(output), |text| Err(Error::new("locked", text).explained_by("refused")))
    }

    /// Discards what was typed so far, which cannot be the answer to a question that comes next. A failure is no error.
    pub(super) fn discard_typed_input(&self) {
        let _ = self.request(&["discard-input".to_owned()], 0, &json!({}), &mut |_| String::new());
    }

    /// Lets lines be printed again, for a command that the user repeats.
    pub(super) fn forget_lines(&self) {
        self.shown.take();
    }

    fn request(
        &self,
        command: &[String],
        delay: u32,
        fields: &Value,
        progress: &mut dyn FnMut(Option<&Event>) -> String,
    ) -> Result<Output, Error> {
        let (host, program) = (self.context.host, self.interpreter[0]);
        let failed = |error| Error::io("cannot_read", program, &error);
        let arguments = [&self.interpreter[1..], &[&self.path, "--driven"]].concat();
        let mut child =
            self.child.take().map_or_else(|| Child::spawn(host, program, &arguments), Ok).map_err(failed)?;
        let words = [&command[..1], &self.options, &command[1..]].concat();
        let mut request = fields.clone();
        (request["script"], request["arguments"], request["delay"]) =
            (json!(self.path), json!(words), json!(delay));
        child.send(&[request.to_string()]);
        let (mut events, mut line) = (Vec::new(), progress(None));
        let mut is_prompting = false;
        loop {
            host.progress(Some(line.as_str()).filter(|line| !line.is_empty() && !is_prompting));
            let received = match child.receive(1, PATIENCE) {
                Ok(lines) => lines.concat(),
                Err(error) if error.kind() == ErrorKind::TimedOut => continue,
                Err(error) if error.kind() == ErrorKind::UnexpectedEof => break,
                Err(error) => return Err(failed(error)),
            };
            let Ok(event) = serde_json::from_str::<Event>(&received) else { continue };
            let code = event.code.as_str();
            is_prompting = code == "prompt";
            match code {
                "progress" | "exporting" => line = progress(Some(&event)),
                "prompt" => {
                    host.progress(None);
                    child.send(&[""]);
                }
                "done" => {
                    host.progress(None);
                    self.child.replace(Some(child));
                    let is_complete = matches!(event.values["status"].as_u64(), Some(0 | 1));
                    return Ok(Output { events, is_complete });
                }
                _ => {}
            }
            let is_quiet = event.text.is_empty() || QUIET.contains(&code) || RESULT.contains(&code);
            if !is_quiet && self.shown.borrow_mut().insert(event.text.clone()) {
                let text = printable(&event.text);
                print_line(
                    self.context,
                    &if HAS_COMMAND.contains(&code) { text.into_owned() } else { wrap(&text) },
                )?;
            }
            events.push(event);
        }
        host.progress(None);
        for line in String::from_utf8_lossy(child.stderr()).lines() {
            self.context.eprint(&format!("{}\n", printable(line)));
        }
        Ok(Output { events, is_complete: false })
    }
}
