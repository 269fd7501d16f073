//! The JSON-lines protocol: writes requests and parses untrusted replies.

use super::PROTOCOL_VERSION;
use super::message::Message;
use super::report::{CheckError, ErrorCode, Outcome, Record};
use super::world::{Call, State};
use lifecycle::StateName;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use std::fmt::Write as _;

/// The longest reply line.
pub(super) const MAX_LINE_BYTES: usize = 64 * 1024;

/// The longest text that is kept from a reply. Every correct value is shorter.
const MAX_TEXT_BYTES: usize = 500;

/// What the checked code did in one call.
#[derive(Clone, Debug)]
pub(super) struct Reply {
    pub(super) outcome: Outcome,
    pub(super) now: Option<i32>,
    /// In ascending order.
    pub(super) supported: Option<Vec<u32>>,
    /// Whether a QUARANTINED record is missing from the quarantine list. The list may keep or drop other records.
    pub(super) unlisted: bool,
    /// Whether the record is in a quarantine list that the adapter restores on request.
    pub(super) listed: bool,
    /// How many entries the call added to the quarantine list, if the adapter counts them.
    pub(super) added: Option<u32>,
    pub(super) setup: Setup,
}

impl Reply {
    /// Whether two replies to one request show the same behavior. `listed` may differ: new objects get one entry,
    /// where a whole run can have made two.
    pub(super) fn agrees_with(&self, other: &Self) -> bool {
        (&self.outcome, self.now, &self.supported, self.unlisted, self.added)
            == (&other.outcome, other.now, &other.supported, other.unlisted, other.added)
    }
}

/// The fields that only the reply to `create` has.
#[derive(Clone, Debug)]
pub(super) struct Setup {
    /// Whether the adapter can edit the body in place.
    pub(super) in_place: bool,
    /// Whether the code starts with other values than the course's example, which the adapter replaced.
    pub(super) own_example: bool,
    /// The names, as differences, of the objects that all instances share.
    pub(super) shared: Vec<&'static str>,
}

/// The objects on which a call is made.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Objects {
    New,
    /// Those of the previous call. A changed body replaces the stored one.
    Kept,
    /// Those of the previous call, including the body, which is edited in place.
    Edited,
}

#[derive(Deserialize)]
struct WireReply<'a> {
    id: Option<u32>,
    #[serde(borrow)]
    answer: Option<&'a RawValue>,
    #[serde(borrow)]
    record: Option<WireRecord<'a>>,
    now: Option<i32>,
    supported: Option<Vec<u32>>,
    in_quarantine: Option<bool>,
    quarantine_added: Option<i32>,
    in_place: Option<bool>,
    own_example: Option<bool>,
    shared: Option<Vec<String>>,
    error: Option<WireError>,
}

#[derive(Deserialize)]
#[serde(expecting = "a record object")]
struct WireRecord<'a> {
    operation_id: String,
    #[serde(borrow)]
    body: &'a RawValue,
    trace_id: String,
    created_at: i32,
    state: String,
    receives_this_cycle: i32,
    total_receives: i32,
    redrives: i32,
    unknown_effect: bool,
    original_operation_id: String,
    original_hash: String,
}

#[derive(Deserialize)]
#[serde(expecting = "an error object")]
struct WireError {
    code: Option<String>,
    message: Option<String>,
    line: Option<u32>,
}

/// Appends one request line. Only the hash can need escaping: every other string is a constant.
pub(super) fn write_request(
    out: &mut String,
    id: u32,
    objects: Objects,
    call: Call,
    state: &State,
    message: &Message,
) {
    let environment = state.environment;
    let _ = write!(out, r#"{{"protocol":{PROTOCOL_VERSION},"id":{id},"call":"#);
    let _ = match call {
        Call::Create => write!(out, r#""create","args":{{"example":{}}}"#, state.message == 0),
        Call::ReceiveCycle => out.write_str(r#""receive_cycle","args":{}"#),
        Call::Consume => out.write_str(r#""consume","args":{}"#),
        Call::Redrive { approved, fixed, candidate } => write!(
            out,
            r#""redrive","args":{{"approved":{approved},"remediation_fixed":{fixed},"body":{}}}"#,
            candidate.map_or("null", |payload| message.text(payload)),
        ),
    };
    if objects == Objects::Edited {
        out.push_str(r#","in_place":true"#);
    }
    if state.listed {
        out.push_str(r#","in_quarantine":true"#);
    }
    let _ = writeln!(
        out,
        concat!(
            r#","keep":{},"now":{},"supported":{},"record":{{"operation_id":"{}","body":{},"trace_id":"{}","#,
            r#""created_at":{},"state":"{}","receives_this_cycle":{},"total_receives":{},"redrives":{},"#,
            r#""unknown_effect":{},"original_operation_id":"{}","original_hash":{}}}}}"#,
        ),
        objects != Objects::New,
        message.now(environment.age),
        json(message.supported(environment.consumer)),
        message.operation_id(environment.other_id).as_str(),
        message.text(environment.body),
        message.lab.start.record.trace_id,
        state.created_at,
        state.name().code(),
        state.receives_this_cycle,
        state.total_receives,
        state.redrives,
        environment.unknown_effect,
        message.operation_id(false).as_str(),
        json(&message.hash),
    );
}

/// Parses the reply to request `id`.
pub(super) fn parse_reply(line: &[u8], id: u32) -> Result<Reply, Box<CheckError>> {
    let stray = || error(ErrorCode::StrayOutput, &String::from_utf8_lossy(line), None);
    let malformed = |detail: &str| error(ErrorCode::MalformedReply, detail, None);
    let text = str::from_utf8(line).map_err(|cause| malformed(&cause.to_string()))?;
    if !text.starts_with('{') {
        return Err(stray());
    }
    let reply: WireReply = serde_json::from_str(text)
        .map_err(|cause| if cause.is_data() { malformed(&describe(&cause, text)) } else { stray() })?;
    if let Some(WireError { code, message, line }) = reply.error {
        let code = [
            ErrorCode::SyntaxError,
            ErrorCode::MissingFunction,
            ErrorCode::MissingModule,
            ErrorCode::UnsupportedProtocol,
            ErrorCode::UnsupportedRecord,
            ErrorCode::Timeout,
        ]
        .into_iter()
        .find(|known| Some(known.code()) == code.as_deref());
        return Err(error(code.unwrap_or(ErrorCode::Exception), &message.unwrap_or_default(), line));
    }
    let record = match (reply.id, reply.record) {
        (Some(other), _) if other > id => return Err(error(ErrorCode::MissingReply, "", None)),
        (Some(other), _) if other < id => return Err(stray()),
        (None, None) => return Err(stray()),
        (None, Some(_)) => return Err(malformed("missing field `id`")),
        (Some(_), None) => return Err(malformed("missing field `record`")),
        (Some(_), Some(record)) => record,
    };
    let body = record.body.get();
    let record = Record {
        operation_id: truncated(record.operation_id),
        body: truncated(canonical::canonical_json(body.as_bytes()).map_err(|_| malformed(body))?),
        trace_id: truncated(record.trace_id),
        created_at: record.created_at,
        state: truncated(record.state),
        receives_this_cycle: record.receives_this_cycle,
        total_receives: record.total_receives,
        redrives: record.redrives,
        unknown_effect: record.unknown_effect,
        original_operation_id: truncated(record.original_operation_id),
        original_hash: truncated(record.original_hash),
    };
    let answer = reply
        .answer
        .map(|raw| truncated(serde_json::from_str(raw.get()).unwrap_or_else(|_| raw.get().into())));
    let supported = reply.supported.map(|versions| {
        versions
            .into_iter()
            .take(lifecycle::MAX_SCHEMAS)
            .collect::<lifecycle::SchemaSet>()
            .versions()
            .collect()
    });
    let unlisted = reply.in_quarantine == Some(false) && record.state == StateName::Quarantined.code();
    let added = reply.quarantine_added.map(|added| added.try_into().unwrap_or(0));
    let shared = [("record", "shared_record"), ("quarantine", "shared_quarantine")]
        .into_iter()
        .filter_map(|(name, field)| reply.shared.iter().flatten().any(|it| it == name).then_some(field));
    Ok(Reply {
        outcome: Outcome { answer, record },
        now: reply.now,
        supported,
        unlisted,
        listed: added.is_some() && reply.in_quarantine == Some(true),
        added,
        setup: Setup {
            in_place: reply.in_place == Some(true),
            own_example: reply.own_example == Some(true),
            shared: shared.collect(),
        },
    })
}

/// Names the field of a type error instead of its position, which a learner would mistake for a line of their code.
fn describe(cause: &serde_json::Error, line: &str) -> String {
    let text = cause.to_string();
    let problem = text.rsplit_once(" at line ").map_or(&*text, |(problem, _)| problem);
    let problem = problem.replace("expected i32", "expected a 32-bit integer");
    let field = line.get(..cause.column()).and_then(|read| read.rsplit_once("\":")?.0.rsplit('"').next());
    match field {
        Some(field) if problem.starts_with("invalid") => format!("{field}: {problem}"),
        _ => problem,
    }
}

pub(super) fn error(code: ErrorCode, detail: &str, line: Option<u32>) -> Box<CheckError> {
    Box::new(CheckError {
        code,
        detail: truncated(detail.into()),
        line: line.filter(|&line| line > 0),
        run: None,
    })
}

pub(super) fn json(value: &(impl Serialize + ?Sized)) -> String {
    serde_json::to_string(value).expect("strings, numbers and lists always serialize")
}

fn truncated(text: String) -> String {
    if text.len() <= MAX_TEXT_BYTES {
        text
    } else {
        format!("{}…", &text[..text.floor_char_boundary(MAX_TEXT_BYTES)])
    }
}
