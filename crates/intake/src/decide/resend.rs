//! How a record is sent again with the tools of its own system: a text for a person to run, never run here.
//!
//! A command is given when every gate passes and when it keeps the exact bytes with all that the consumer needs. Otherwise there is a
//! reason instead ([`NoCommand`]). Each value from the paste is quoted for its console; a value with a control character is in no
//! command.

use crate::Decision;
use crate::read::families::Again;
use crate::read::message::Message;
use crate::read::origin::Part;
use crate::read::warning::WarningCode;
use lifecycle::Gate;
use serde::Serialize;

/// A command for a shell or a console, and what it does not do.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Resend {
    /// Where it is run.
    pub console: Console,
    /// The text. What is written in capitals behind `$` is for the person to fill in; every value of the paste is quoted.
    pub command: String,
    /// What deletes the dead letter, once somebody saw that the copy has arrived; absent where the command moves it, or nothing can.
    pub deletion: Option<String>,
    /// What a person must know of it.
    pub caveats: Vec<Caveat>,
}

/// Where a command is run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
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

/// What a command does not do, or does besides.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Caveat {
    /// The message gets another broker id.
    NewBrokerId,
    /// Attributes or headers are not taken along; they are given by hand.
    HeadersNotKept,
    /// Properties, headers or attributes go along as the export shows them: a date, a number or bytes among them may change its type.
    HeadersAsShown,
    /// It is copied: the dead letter stays until it is deleted.
    CopyNotMove,
    /// It is copied; but each look at the dead letter counts as a delivery, and the next one may delete it.
    NextLookMayDelete,
    /// The service's own redrive moves every message of the queue, so it is not printed.
    MoveTaskMovesAll,
    /// The dead letter stays where it is and cannot be deleted alone: its partition and offset are to be noted as done.
    OffsetStays,
    /// Every consumer of the topic receives it, not only the one that failed.
    EveryConsumerReceives,
    /// The consumer that failed could go back to the message by itself, where the server is new enough.
    ConsumerCanGoBack,
    /// Within five minutes of the last send with this deduplication id it is accepted and dropped.
    FifoWindow,
    /// It comes behind what was sent meanwhile.
    OrderIsLost,
    /// The count of tries goes on or starts again, as the system has it.
    CountOfTries,
    /// The job is built anew from its stored arguments.
    ArgumentsFromTheStore,
}

/// Why there is no command.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum NoCommand {
    /// A gate holds it.
    Held,
    /// None is known for its system.
    NoTool,
    /// The export no longer holds the bytes that were sent.
    BytesLost,
    /// The record does not name the queue, topic, key or job that the command needs.
    NameMissing,
    /// It has a key, and the export does not hold the key's bytes.
    KeyLost,
    /// Its key is no text, and the tool takes a key as text.
    KeyIsNoText,
    /// It has a header of its producer, and the export does not hold the header's bytes.
    HeaderLost,
    /// The body is empty, and the tool skips an empty file without an error.
    EmptyBody,
    /// It only expired: no field says which queue a consumer reads.
    ConsumerUnknown,
    /// The operation id stands in a field that the command cannot take along.
    IdNotCarried,
    /// The consumer needs properties, headers or attributes that the command cannot take along.
    HeadersNotCarried,
    /// A name holds characters that do no good in a command.
    UnsafeName,
}

/// The command that sends a record again, or why there is none: one that cannot keep what it promises is not given. `file` is the
/// name under which the exact bytes were saved.
///
/// # Errors
/// Says why there is no command.
pub(crate) fn resend(record: &Message, decision: &Decision, file: &str) -> Result<Resend, NoCommand> {
    if decision.stopped.is_some() {
        return Err(NoCommand::Held);
    }
    match record.system.family().again {
        Again::NoTool => Err(NoCommand::NoTool),
        Again::Bytes { command, takes_along } => {
            let id = decision.gates.iter().find(|judged| judged.gate == Gate::Identity);
            // A function's log spells the names of SQS in small letters.
            let begins = |path: &str, start: &str| {
                path.get(..start.len()).is_some_and(|it| it.eq_ignore_ascii_case(start))
            };
            let is_left = |path: &str| !takes_along.iter().any(|start| begins(path, start));
            if id.and_then(|judged| judged.path.as_deref()).is_some_and(is_left) {
                return Err(NoCommand::IdNotCarried);
            }
            // What a tool has decoded or printed anew is not what was sent: such bytes are never sent.
            record.to_send().filter(|body| body.is_exact).ok_or(NoCommand::BytesLost)?;
            command(record, file)
        }
        Again::Job(command) => {
            let (console, command) = command(record, id_of(record)?)?;
            Ok(Resend::in_the_store(console, command))
        }
        Again::Row(console, around) => {
            Ok(Resend::in_the_store(console, around.join(row_id(id_of(record)?)?)))
        }
    }
}

/// A row's id is a number or a UUID: `all` would retry every job, and a dash begins an option.
pub(crate) fn row_id(id: &str) -> Result<&str, NoCommand> {
    let is_plain = id.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-');
    (is_plain && !id.is_empty() && !id.starts_with('-')).then_some(id).ok_or(NoCommand::UnsafeName)
}

fn id_of(record: &Message) -> Result<&str, NoCommand> {
    let id = record.broker_id.as_ref().ok_or(NoCommand::NameMissing)?;
    // A joined row can have two `id` columns, and either could be the other table's.
    let is_ambiguous =
        record.warnings.iter().any(|it| it.code == WarningCode::DUPLICATE_MEMBER && it.path == id.path);
    if is_ambiguous { Err(NoCommand::NameMissing) } else { Ok(&id.value) }
}

pub(crate) fn part(record: &Message, part: Part) -> Option<&str> {
    record.source.iter().find(|origin| origin.part == part).map(|origin| origin.value.as_str())
}

/// A value as one word of a POSIX shell; `None` when it holds a control character, which no name should.
pub(crate) fn quoted(value: &str) -> Option<String> {
    let is_plain = !value.chars().any(char::is_control);
    is_plain.then(|| format!("'{}'", value.replace('\'', r"'\''")))
}

/// A value as a text in single quotes, as Ruby and JavaScript have it.
pub(crate) fn quoted_in_a_program(value: &str) -> Option<String> {
    let is_plain = !value.chars().any(|letter| letter.is_control() || "\u{2028}\u{2029}".contains(letter));
    is_plain.then(|| format!("'{}'", value.replace('\\', r"\\").replace('\'', r"\'")))
}

impl Resend {
    fn of(console: Console, command: String, caveats: &[Caveat]) -> Self {
        Resend { console, command, deletion: None, caveats: caveats.to_vec() }
    }

    /// A job is tried again by its id where it lies: the bytes never leave the store.
    fn in_the_store(console: Console, command: String) -> Self {
        Resend::of(console, command, &[Caveat::ArgumentsFromTheStore, Caveat::CountOfTries])
    }

    pub(crate) fn shell(command: String, caveats: &[Caveat]) -> Self {
        Resend::of(Console::Shell, command, caveats)
    }
}
