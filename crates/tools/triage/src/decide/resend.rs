//! Builds the command that redrives a message with its own system's tools. The user runs it; this crate never does.
//!
//! There is a command only if every gate passes and the command preserves the exact bytes and the operation ID. Otherwise
//! [`NoCommand`] gives the reason. Each value from the export is validated or quoted for the target console, and a value
//! with a control character is never put in a command.

use crate::Verdict;
use crate::read::families::Again;
use crate::read::message::Message;
use crate::read::origin::Part;
use crate::read::warning::WarningCode;
use lifecycle::Gate;
use serde::Serialize;

/// A redrive command for a shell or console, with its caveats.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Resend {
    /// Where to run the command.
    pub console: Console,
    /// The command text. The user supplies its uppercase variables, such as `$BROKERS`. Exported values are quoted or validated.
    pub command: String,
    /// The command that deletes the original after the copy has arrived. Only SQS has one.
    pub deletion: Option<String>,
    /// What to know before running the command.
    pub caveats: Vec<Caveat>,
    /// The original topic, if the command fails until the user names a topic. It is then the shell's error message.
    #[serde(skip)]
    pub original_topic: Option<String>,
}

/// Where a command is run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Console {
    /// A POSIX shell.
    Shell,
    /// A Ruby console of the application.
    Ruby,
    /// An Elixir console of the application.
    Elixir,
    /// JavaScript in the application.
    Javascript,
}

/// A limitation or side effect of a redrive command.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Caveat {
    /// The broker assigns a new message ID.
    NewBrokerId,
    /// Attributes and headers are not copied, and must be added by hand.
    HeadersNotKept,
    /// Properties, headers and attributes are copied as exported. Dates, numbers and binary values may change type.
    HeadersAsShown,
    /// The command sends a copy. The original stays in the DLQ until it is deleted.
    CopyNotMove,
    /// The command sends a copy. Each read of the original counts as a delivery, and the next one may delete it.
    NextLookMayDelete,
    /// The built-in SQS redrive is not used, because it moves every message in the queue.
    MoveTaskMovesAll,
    /// The record stays in the dead-letter topic. Note its partition and offset so that it is not sent twice.
    OffsetStays,
    /// Every consumer group of the topic receives the message, not only the one that failed.
    EveryConsumerReceives,
    /// On a recent NATS server, the failed consumer alone can be rewound to the message instead.
    ConsumerCanGoBack,
    /// SQS accepts and drops a message whose deduplication ID was used in the last five minutes.
    FifoWindow,
    /// The message will arrive after those sent in the meantime.
    OrderIsLost,
    /// The attempt count either continues or resets, depending on the system.
    CountOfTries,
    /// The job is rebuilt from its stored arguments.
    ArgumentsFromTheStore,
}

/// Why there is no redrive command.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum NoCommand {
    /// A gate holds the message.
    Held,
    /// No redrive command is available for the message's system.
    NoTool,
    /// The export does not preserve the exact bytes that were sent.
    BytesLost,
    /// The record does not name the queue, topic, key or job that the command needs.
    NameMissing,
    /// The export does not preserve the bytes of the partition key.
    KeyLost,
    /// The partition key is binary, and the tool accepts only text.
    KeyIsNoText,
    /// The export does not preserve the bytes of one of the producer's headers.
    HeaderLost,
    /// The body is empty, and the tool skips an empty file without an error.
    EmptyBody,
    /// The message was dead-lettered only because it expired, so no field identifies the consumer's queue.
    ConsumerUnknown,
    /// The command would drop the field that has the operation ID.
    IdNotCarried,
    /// The command would drop properties, headers, attributes or a routing key that the message needs.
    HeadersNotCarried,
    /// A name contains characters that are unsafe in a command.
    UnsafeName,
}

/// Builds the command that redrives a message. `file` is the name of the file in which the exact bytes were saved.
///
/// # Errors
/// When a gate holds the message, or no command can redrive it unchanged.
pub(crate) fn resend(record: &Message, verdict: &Verdict, file: &str) -> Result<Resend, NoCommand> {
    if verdict.stopped.is_some() {
        return Err(NoCommand::Held);
    }
    match record.system.family().again {
        Again::NoTool => Err(NoCommand::NoTool),
        Again::Bytes { command, takes_along } => {
            let id = verdict.gates.iter().find(|result| result.gate == Gate::Identity);
            // Ignore case: Lambda events spell the SQS field names in camel case.
            let begins = |path: &str, start: &str| {
                path.get(..start.len()).is_some_and(|it| it.eq_ignore_ascii_case(start))
            };
            let is_left = |path: &str| !takes_along.iter().any(|start| begins(path, start));
            if id.and_then(|result| result.path.as_deref()).is_some_and(is_left) {
                return Err(NoCommand::IdNotCarried);
            }
            // Never send a body that the export tool decoded or re-serialized: its bytes may differ from the original.
            record.to_send().filter(|body| body.is_exact).ok_or(NoCommand::BytesLost)?;
            command(record, file)
        }
        Again::Job(command) => {
            let (console, command) = command(record, id_of(record)?)?;
            Ok(Resend::retry_in_place(console, command))
        }
        Again::Row(console, around) => {
            Ok(Resend::retry_in_place(console, around.join(row_id(id_of(record)?)?)))
        }
    }
}

/// Accepts only hex digits and dashes, as in a number or UUID: `all` would retry every job, and a leading dash starts an option.
pub(crate) fn row_id(id: &str) -> Result<&str, NoCommand> {
    let is_plain = id.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-');
    (is_plain && !id.is_empty() && !id.starts_with('-')).then_some(id).ok_or(NoCommand::UnsafeName)
}

fn id_of(record: &Message) -> Result<&str, NoCommand> {
    let id = record.broker_id.as_ref().ok_or(NoCommand::NameMissing)?;
    // A joined row can have two `id` columns, and either could be the other table's.
    let is_ambiguous =
        record.warnings.iter().any(|it| it.code == WarningCode::DuplicateMember && it.path == id.path);
    if is_ambiguous { Err(NoCommand::NameMissing) } else { Ok(&id.value) }
}

pub(crate) fn part(record: &Message, part: Part) -> Option<&str> {
    record.source.iter().find(|origin| origin.part == part).map(|origin| origin.value.as_str())
}

/// Quotes a value as one POSIX shell word; `None` if it contains a control character.
pub(crate) fn quoted(value: &str) -> Option<String> {
    if value.chars().any(char::is_control) {
        return None;
    }
    shlex::try_quote(value).ok().map(String::from)
}

/// A shell word that fails until the user names the topic, because other consumers read the original one too.
///
/// Each topic and consumer group has its own variable, so that the answer for one message is not used for another consumer's.
pub(crate) fn topic_to_name(topic: &str, group: Option<&str>) -> Result<String, NoCommand> {
    // Shells differ in how they read quotes inside this expansion, so the topic must need none.
    let is_plain = |it: char| {
        if it.is_ascii() { it.is_ascii_alphanumeric() || "._-/:=@+,%".contains(it) } else { !it.is_control() }
    };
    if !topic.chars().all(is_plain) {
        return Err(NoCommand::UnsafeName);
    }
    let consumer = group.map_or_else(|| topic.to_owned(), |group| format!("{topic}_{group}"));
    let name = consumer.replace(|it: char| !it.is_ascii_alphanumeric(), "_").to_ascii_uppercase();
    Ok(format!("\"${{TOPIC_FOR_{name}:?{topic}}}\""))
}

/// Quotes a value as a single-quoted Ruby or JavaScript string; `None` if it contains a control character or line separator.
pub(crate) fn quoted_in_a_program(value: &str) -> Option<String> {
    let is_plain =
        !value.chars().any(|character| character.is_control() || "\u{2028}\u{2029}".contains(character));
    is_plain.then(|| format!("'{}'", value.replace('\\', r"\\").replace('\'', r"\'")))
}

impl Resend {
    /// Replaces [`Resend::original_topic`] in the shell's error message with a sentence, which must need no quoting.
    pub fn explain_topic(&mut self, sentence: &str) {
        if let Some(topic) = &self.original_topic {
            self.command = self.command.replacen(&format!(":?{topic}}}"), &format!(":?{sentence}}}"), 1);
        }
    }

    fn of(console: Console, command: String, caveats: &[Caveat]) -> Self {
        Resend { console, command, deletion: None, caveats: caveats.to_vec(), original_topic: None }
    }

    /// A command that retries a job in place by its ID, so the bytes never leave the job store.
    fn retry_in_place(console: Console, command: String) -> Self {
        Resend::of(console, command, &[Caveat::ArgumentsFromTheStore, Caveat::CountOfTries])
    }

    pub(crate) fn shell(command: String, caveats: &[Caveat]) -> Self {
        Resend::of(Console::Shell, command, caveats)
    }
}
