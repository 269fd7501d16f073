//! Parses the lifecycle lab's arguments without serde, whose deserializer would be a tenth of the first page's download.

use crate::error;
use canonical::MAX_BODY_BYTES;
use js_sys::{Array, Error, Object, Uint8Array};
use lifecycle::operator::Command;
use lifecycle::{
    Action, Approval, Body, Fixture, Lifecycle, MAX_SCHEMAS, Move, OperationId, OutsideEffect, Policy,
    Record, Remediation, Rules, SchemaSet, Session, StateName, World,
};
use wasm_bindgen::convert::TryFromJsValue as _;
use wasm_bindgen::{JsCast as _, JsValue};

const ACTIONS: &str = "an action is 'receive_once', 'receive_cycle', 'redrive', 'consume', 'tick', 'change_one_byte', \
    'restore_body', 'restore_operation_id', 'no_candidate', { approved: boolean }, { remediation_fixed: boolean }, \
    { effect_unknown: boolean }, { supported: number[] }, { clock: number }, { operation_id: string }, \
    { body: Uint8Array }, { candidate: Uint8Array } or { state: StateName }";

const COMMANDS: &str = "a command is 'show', 'hold', 'effect_happened', 'rewind', 'follow_guide', 'undo', 'redo', \
    { act: Action }, { jump: number } or { open: string }";

/// Parses an action, such as `"redrive"`, `{ clock: 11 }` or `{ body: bytes }`.
///
/// # Errors
/// When the value is not an action, or a text in it exceeds a limit.
pub fn action(value: &JsValue) -> Result<Action, Error> {
    let fixture = if let Some(name) = value.as_string() {
        match name.as_str() {
            "receive_once" => return Ok(Action::ReceiveOnce),
            "receive_cycle" => return Ok(Action::ReceiveCycle),
            "redrive" => return Ok(Action::Redrive),
            "consume" => return Ok(Action::Consume),
            "tick" => Fixture::Tick,
            "change_one_byte" => Fixture::ChangeOneByte,
            "restore_body" => Fixture::RestoreBody,
            "restore_operation_id" => Fixture::RestoreOperationId,
            "no_candidate" => Fixture::Candidate(None),
            _ => return Err(error::bad_argument(ACTIONS)),
        }
    } else {
        let members = members(value)?;
        let [(name, value)] = members.as_slice() else {
            return Err(error::bad_argument(ACTIONS));
        };
        match name.as_str() {
            "clock" => Fixture::Clock(number(value)?),
            "supported" => Fixture::Supported(schemas(value)?),
            "effect_unknown" if is_true(value)? => Fixture::OutsideEffect(OutsideEffect::Unknown),
            "effect_unknown" => Fixture::OutsideEffect(OutsideEffect::Known),
            "body" => Fixture::Body(body(value)?),
            "operation_id" => Fixture::OperationId(operation_id(value)?),
            "approved" if is_true(value)? => Fixture::Approval(Approval::Granted),
            "approved" => Fixture::Approval(Approval::Missing),
            "remediation_fixed" if is_true(value)? => Fixture::Remediation(Remediation::Fixed),
            "remediation_fixed" => Fixture::Remediation(Remediation::NotFixed),
            "candidate" => Fixture::Candidate(Some(body(value)?)),
            "state" => Fixture::State(
                StateName::from_code(&text(value)?).ok_or_else(|| error::bad_argument("no such state"))?,
            ),
            _ => return Err(error::bad_argument(ACTIONS)),
        }
    };
    Ok(Action::Turn(fixture))
}

/// Parses a command, such as `"hold"`, `{ jump: 3 }` or `{ act: "redrive" }`.
///
/// # Errors
/// When the value is not a command, or its action is invalid.
pub fn command(value: &JsValue) -> Result<Command, Error> {
    let unknown = || error::bad_argument(COMMANDS);
    let (name, value) = match value.as_string() {
        Some(name) => (name, JsValue::UNDEFINED),
        None => <[_; 1]>::try_from(members(value)?).map(|[member]| member).map_err(|_| unknown())?,
    };
    Ok(match name.as_str() {
        "show" => Command::Show,
        "hold" => Command::Hold,
        "effect_happened" => Command::EffectHappened,
        "rewind" => Command::Rewind,
        "follow_guide" => Command::FollowGuide,
        "undo" => Command::Undo,
        "redo" => Command::Redo,
        "act" => Command::Act(action(&value)?),
        "jump" => Command::Jump(number(&value)?),
        "open" => Command::Open(text(&value)?),
        _ => return Err(unknown()),
    })
}

/// Parses a move's name, such as `"redrive"`.
///
/// # Errors
/// `bad_argument` when the value is not a move's name.
pub fn one_move(value: &JsValue) -> Result<Move, Error> {
    match text(value)?.as_str() {
        "receive_once" => Ok(Move::ReceiveOnce),
        "receive_cycle" => Ok(Move::ReceiveCycle),
        "redrive" => Ok(Move::Redrive),
        "consume" => Ok(Move::Consume),
        _ => Err(error::bad_argument("a move is 'receive_once', 'receive_cycle', 'redrive' or 'consume'")),
    }
}

/// Creates a session from start options. Omitted fields default to the course's example.
///
/// # Errors
/// When the options are malformed or out of bounds.
pub fn session(start: &JsValue) -> Result<Session, Error> {
    let Lifecycle { rules, start: World { record, supported, .. } } = Lifecycle::course();
    let (mut policy, mut supported) = (rules.policy, supported);
    let (mut id, mut stored) = (record.operation_id, record.body);
    let (mut trace_id, mut created_at) = (record.trace_id.to_string(), record.life.created_at);
    let mut side_effect = None;
    for (name, value) in &members(start)? {
        match name.as_str() {
            "policy" => policy = read_policy(value)?,
            "operation_id" => id = operation_id(value)?,
            "body" => stored = body(value)?,
            // A trace ID has the same length limit as an operation ID.
            "trace_id" => {
                OperationId::new(&text(value)?).map_err(error::trace_id)?.as_str().clone_into(&mut trace_id);
            }
            "created_at" => created_at = number(value)?,
            "supported" => supported = schemas(value)?,
            "side_effect" => side_effect = Some(text(value)?),
            _ => return Err(error::bad_argument("no such part of a start")),
        }
    }
    let record = Record::new(id, stored, &trace_id, created_at);
    let lab = Lifecycle { rules: Rules::with(policy), start: World::new(record, supported) };
    match side_effect {
        Some(name) => Session::with_label(lab, &name).map_err(|_| error::side_effect()),
        None => Ok(Session::new(lab)),
    }
}

fn read_policy(value: &JsValue) -> Result<Policy, Error> {
    let out_of_bounds = |_| error::bad_argument("a budget is out of its bounds");
    let (mut receives, mut redrives, mut ttl) = (None, None, None);
    for (name, value) in &members(value)? {
        let part = match name.as_str() {
            "receive_budget" => &mut receives,
            "redrive_budget" => &mut redrives,
            "ttl" => &mut ttl,
            _ => return Err(error::bad_argument("no such part of a policy")),
        };
        *part = Some(number(value)?);
    }
    let (Some(receives), Some(redrives), Some(ttl)) = (receives, redrives, ttl) else {
        return Err(error::bad_argument("a part of the policy is missing"));
    };
    let receives = u8::try_from(receives).and_then(TryInto::try_into).map_err(out_of_bounds)?;
    Ok(Policy { receive_budget: receives, redrive_budget: redrives.try_into().map_err(out_of_bounds)?, ttl })
}

/// Returns an object's entries as name and value pairs.
fn members(value: &JsValue) -> Result<Vec<(String, JsValue)>, Error> {
    let object = value.dyn_ref::<Object>().ok_or_else(|| error::bad_argument("no object"))?;
    let pair = |entry: JsValue| {
        let entry = Array::from(&entry);
        (entry.get(0).as_string().unwrap_or_default(), entry.get(1))
    };
    Ok(Object::entries(object).iter().map(pair).collect())
}

/// Parses a non-negative 32-bit integer.
///
/// # Errors
/// `bad_argument` for any other value.
pub fn number(value: &JsValue) -> Result<u32, Error> {
    // The conversion wraps or truncates other numbers, so compare the result with the input.
    let read = u32::try_from_js_value_ref(value).filter(|read| value == read);
    read.ok_or_else(|| error::bad_argument("no whole number"))
}

fn text(value: &JsValue) -> Result<String, Error> {
    value.as_string().ok_or_else(|| error::bad_argument("no text"))
}

fn is_true(value: &JsValue) -> Result<bool, Error> {
    value.as_bool().ok_or_else(|| error::bad_argument("neither true nor false"))
}

/// Parses a message body. It arrives as UTF-8 bytes, so that JavaScript cannot round its numbers.
fn body(value: &JsValue) -> Result<Body, Error> {
    let bytes = value.dyn_ref::<Uint8Array>().ok_or_else(|| error::bad_argument("a body is bytes"))?;
    // One byte over the limit is enough for the parser to reject the body, so the rest is not copied.
    let limit = u32::try_from(MAX_BODY_BYTES).unwrap_or(u32::MAX).saturating_add(1);
    Body::parse(&bytes.subarray(0, bytes.length().min(limit)).to_vec()).map_err(error::body)
}

fn operation_id(value: &JsValue) -> Result<OperationId, Error> {
    OperationId::new(&text(value)?).map_err(error::operation_id)
}

fn schemas(value: &JsValue) -> Result<SchemaSet, Error> {
    let schemas = value.dyn_ref::<Array>().ok_or_else(|| error::bad_argument("no list of schemas"))?;
    if schemas.length() as usize > MAX_SCHEMAS {
        return Err(error::too_many_schemas());
    }
    schemas.iter().map(|schema| number(&schema)).collect()
}
