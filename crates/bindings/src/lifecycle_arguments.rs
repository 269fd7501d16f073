//! Parses the lifecycle lab's arguments without serde, whose deserializer would be a tenth of the first page's download.

use crate::{error, to_js};
use canonical::{BodyFault, MAX_BODY_BYTES};
use js_sys::{Array, Error, Object, Uint8Array};
use lifecycle::operator::Command;
use lifecycle::{
    Action, Approval, Body, Checkpoint, Fixture, GateSet, Lifecycle, MAX_SCHEMAS, Move, OperationId, Policy,
    Record, Remediation, Rules, SchemaSet, Session, SideEffect, StateName, World,
};
use std::num::NonZeroU8;
use wasm_bindgen::convert::TryFromJsValue as _;
use wasm_bindgen::{JsCast as _, JsValue};

const ACTIONS: &str = "'receive_once', 'receive_cycle', 'redrive', 'consume', 'hold', 'effect_happened', 'undo', 'redo', \
    'tick', 'change_one_byte', 'restore_body', 'restore_operation_id', 'no_candidate', { approved: boolean }, \
    { remediation_fixed: boolean }, { effect_unknown: boolean }, { supported: number[] }, { clock: number }, \
    { operation_id: string }, { body: JSON }, { candidate: JSON } or { state: StateName }";

const COMMANDS: &str = "'show', 'hold', 'effect_happened', 'rewind', 'follow_guide', 'undo', 'redo', \
    { act: Action }, { jump: number } or { open: string }";

const SCENARIO_KEYS: &str = "operation_id, body, policy, supported, created_at, trace_id or side_effect";

const POLICY_KEYS: &str = "receive_budget, redrive_budget or ttl";

const RULES_KEYS: &str = "receive_budget, redrive_budget, ttl, gates_off or final_gates_off";

/// The error for a name that is not among the `valid` ones. `kind` says what it names, such as "key".
fn unknown(kind: &str, name: &str, valid: &str) -> Error {
    error::bad_argument(&["unknown ", kind, " \"", name, "\"; use ", valid].concat())
}

/// The error for a value that is not the `expected` kind of value.
fn must_be(name: &str, expected: &str) -> Error {
    error::bad_argument(&[name, " must be ", expected].concat())
}

/// Parses an action, such as `"redrive"`, or inputs, such as `{ clock: 11, approved: true }`, which are an action each.
///
/// # Errors
/// When the value is neither, or a text in it exceeds a limit.
pub fn actions(value: &JsValue) -> Result<Vec<Action>, Error> {
    if let Some(name) = value.as_string() {
        return Ok(vec![named_action(&name)?]);
    }
    let inputs = members(value).ok_or_else(|| must_be("an action", ACTIONS))?;
    inputs.iter().map(|(name, value)| input(name, value).map(Action::Turn)).collect()
}

fn named_action(name: &str) -> Result<Action, Error> {
    Ok(match name {
        "receive_once" => Action::ReceiveOnce,
        "receive_cycle" => Action::ReceiveCycle,
        "redrive" => Action::Redrive,
        "consume" => Action::Consume,
        "hold" => Action::Hold,
        "effect_happened" => Action::Turn(Fixture::SideEffect(SideEffect::Happened)),
        "tick" => Action::Turn(Fixture::Tick),
        "change_one_byte" => Action::Turn(Fixture::ChangeOneByte),
        "restore_body" => Action::Turn(Fixture::RestoreBody),
        "restore_operation_id" => Action::Turn(Fixture::RestoreOperationId),
        "no_candidate" => Action::Turn(Fixture::Candidate(None)),
        _ => return Err(unknown("action", name, ACTIONS)),
    })
}

fn input(name: &str, value: &JsValue) -> Result<Fixture, Error> {
    Ok(match name {
        "clock" => Fixture::Clock(number(name, value)?),
        "supported" => Fixture::Supported(schemas(value)?),
        "effect_unknown" if is_true(name, value)? => Fixture::SideEffect(SideEffect::Unknown),
        "effect_unknown" => Fixture::SideEffect(SideEffect::None),
        "body" => Fixture::Body(body(name, value)?),
        "operation_id" => Fixture::OperationId(operation_id(value)?),
        "approved" if is_true(name, value)? => Fixture::Approval(Approval::Granted),
        "approved" => Fixture::Approval(Approval::Missing),
        "remediation_fixed" if is_true(name, value)? => Fixture::Remediation(Remediation::Fixed),
        "remediation_fixed" => Fixture::Remediation(Remediation::NotFixed),
        "candidate" => Fixture::Candidate(Some(body(name, value)?)),
        "state" => Fixture::State(
            StateName::from_code(&text(name, value)?)
                .ok_or_else(|| must_be(name, "READY, RETRY, QUARANTINED, HELD, REDRIVEN or SUCCEEDED"))?,
        ),
        _ => return Err(unknown("input", name, ACTIONS)),
    })
}

/// Parses a command, such as `"undo"`, `{ jump: 3 }` or `{ act: "redrive" }`. Inputs under `act` are a command each.
///
/// # Errors
/// When the value is not a command, or its action is invalid.
pub fn commands(value: &JsValue) -> Result<Vec<Command>, Error> {
    let (name, value) = match (value.as_string(), members(value).as_deref()) {
        (Some(name), _) => (name, JsValue::UNDEFINED),
        (_, Some([member])) => member.clone(),
        _ => return Err(must_be("a command", COMMANDS)),
    };
    let command = match name.as_str() {
        "act" => return Ok(actions(&value)?.into_iter().map(Command::Act).collect()),
        "hold" | "effect_happened" => Command::Act(named_action(&name)?),
        "show" => Command::Show,
        "rewind" => Command::Rewind,
        "follow_guide" => Command::FollowGuide,
        "undo" => Command::Undo,
        "redo" => Command::Redo,
        "jump" => Command::Jump(number(&name, &value)?),
        "open" => Command::Open(text(&name, &value)?),
        _ => return Err(unknown("command", &name, COMMANDS)),
    };
    Ok(vec![command])
}

/// Parses a move's name, such as `"redrive"`.
///
/// # Errors
/// `bad_argument` when the value is not a move's name.
pub fn one_move(value: &JsValue) -> Result<Move, Error> {
    match value.as_string().as_deref() {
        Some("receive_once") => Ok(Move::ReceiveOnce),
        Some("receive_cycle") => Ok(Move::ReceiveCycle),
        Some("redrive") => Ok(Move::Redrive),
        Some("consume") => Ok(Move::Consume),
        _ => Err(must_be("a move", "'receive_once', 'receive_cycle', 'redrive' or 'consume'")),
    }
}

/// Creates a session from a scenario. Omitted keys default to the course's example.
///
/// # Errors
/// When the scenario is malformed or out of bounds.
pub fn session(scenario: &JsValue) -> Result<Session, Error> {
    let Lifecycle { rules, start: World { record, supported, .. } } = Lifecycle::course();
    let (mut policy, mut supported) = (rules.policy, supported);
    let (mut id, mut stored) = (record.operation_id, record.body);
    let (mut trace_id, mut created_at) = (record.trace_id.to_string(), record.life.created_at);
    let mut side_effect = None;
    for (name, value) in &object("a scenario", scenario)? {
        match name.as_str() {
            "policy" => {
                for (name, value) in &object(name, value)? {
                    set_limit(&mut policy, name, value, POLICY_KEYS)?;
                }
            }
            "operation_id" => id = operation_id(value)?,
            "body" => stored = body(name, value)?,
            // A trace ID has the same length limit as an operation ID.
            "trace_id" => {
                OperationId::new(&text(name, value)?)
                    .map_err(error::trace_id)?
                    .as_str()
                    .clone_into(&mut trace_id);
            }
            "created_at" => created_at = number(name, value)?,
            "supported" => supported = schemas(value)?,
            "side_effect" => side_effect = Some(text(name, value)?),
            _ => return Err(unknown("key", name, SCENARIO_KEYS)),
        }
    }
    let record = Record::new(id, stored, &trace_id, created_at);
    let lab = Lifecycle { rules: Rules::with(policy), start: World::new(record, supported) };
    match side_effect {
        Some(name) => Session::with_label(lab, &name).map_err(|_| error::side_effect()),
        None => Ok(Session::new(lab)),
    }
}

/// Parses the model checker's rules: a link's `RULES` field, or an object such as `{ ttl: 5, gates_off: ["age"] }`.
///
/// # Errors
/// When the rules are malformed or out of bounds.
pub fn rules(value: &JsValue) -> Result<Rules, Error> {
    if let Some(text) = value.as_string() {
        return Rules::read(&text).map_err(error::link);
    }
    let mut rules = Rules::default();
    for (name, value) in &object("the rules", value)? {
        match name.as_str() {
            "gates_off" => rules.redrive_off = gates(name, value, Checkpoint::Redrive)?,
            "final_gates_off" => rules.consume_off = gates(name, value, Checkpoint::Consume)?,
            _ => set_limit(&mut rules.policy, name, value, RULES_KEYS)?,
        }
    }
    Ok(rules)
}

/// Sets one limit of a policy. `keys` lists the valid keys of the object that has it, for the error.
fn set_limit(policy: &mut Policy, name: &str, value: &JsValue, keys: &str) -> Result<(), Error> {
    let budget = whole_number(value).and_then(|budget| u8::try_from(budget).ok());
    match name {
        "receive_budget" => {
            policy.receive_budget =
                budget.and_then(NonZeroU8::new).ok_or_else(|| must_be(name, "an integer from 1 to 255"))?;
        }
        "redrive_budget" => {
            policy.redrive_budget = budget.ok_or_else(|| must_be(name, "an integer from 0 to 255"))?;
        }
        "ttl" => policy.ttl = number(name, value)?,
        _ => return Err(unknown("key", name, keys)),
    }
    Ok(())
}

/// Parses a list of the names of a checkpoint's gates.
fn gates(name: &str, value: &JsValue, at: Checkpoint) -> Result<GateSet, Error> {
    let valid = Array::from(&to_js(&at.gates())?);
    let invalid = || must_be(name, &["a list with any of ", &String::from(valid.join(", "))].concat());
    let gate = |given: JsValue| at.gates().get(valid.iter().position(|it| it == given)?).copied();
    let listed = value.dyn_ref::<Array>().ok_or_else(invalid)?;
    listed.iter().map(|given| gate(given).ok_or_else(invalid)).collect()
}

/// Returns an object's entries as name and value pairs; `None` for an array or any other value.
fn members(value: &JsValue) -> Option<Vec<(String, JsValue)>> {
    let object = value.dyn_ref::<Object>().filter(|object| !object.is_array())?;
    let pair = |entry: JsValue| {
        let entry = Array::from(&entry);
        (entry.get(0).as_string().unwrap_or_default(), entry.get(1))
    };
    Some(Object::entries(object).iter().map(pair).collect())
}

fn object(name: &str, value: &JsValue) -> Result<Vec<(String, JsValue)>, Error> {
    members(value).ok_or_else(|| must_be(name, "an object"))
}

fn whole_number(value: &JsValue) -> Option<u32> {
    // The conversion wraps or truncates other numbers, so compare the result with the input.
    u32::try_from_js_value_ref(value).filter(|read| value == read)
}

/// Parses a non-negative 32-bit integer. `name` is for the error.
///
/// # Errors
/// `bad_argument` for any other value.
pub fn number(name: &str, value: &JsValue) -> Result<u32, Error> {
    whole_number(value).ok_or_else(|| must_be(name, "an integer from 0 to 4294967295"))
}

fn text(name: &str, value: &JsValue) -> Result<String, Error> {
    value.as_string().ok_or_else(|| must_be(name, "a string"))
}

fn is_true(name: &str, value: &JsValue) -> Result<bool, Error> {
    value.as_bool().ok_or_else(|| must_be(name, "true or false"))
}

/// Parses a message body. It arrives as JSON text or its UTF-8 bytes, so that JavaScript cannot round its numbers.
fn body(name: &str, value: &JsValue) -> Result<Body, Error> {
    if let Some(json) = value.as_string() {
        // The conversion replaces a lone surrogate, which would silently change the body's hash.
        if JsValue::from_str(&json) != *value {
            return Err(error::coded(BodyFault::LoneSurrogate.code()));
        }
        return Body::parse(json.as_bytes()).map_err(error::body);
    }
    let bytes =
        value.dyn_ref::<Uint8Array>().ok_or_else(|| must_be(name, "JSON text, or its UTF-8 bytes"))?;
    // One byte over the limit is enough for the parser to reject the body, so the rest is not copied.
    let limit = u32::try_from(MAX_BODY_BYTES).unwrap_or(u32::MAX).saturating_add(1);
    Body::parse(&bytes.subarray(0, bytes.length().min(limit)).to_vec()).map_err(error::body)
}

fn operation_id(value: &JsValue) -> Result<OperationId, Error> {
    OperationId::new(&text("operation_id", value)?).map_err(error::operation_id)
}

fn schemas(value: &JsValue) -> Result<SchemaSet, Error> {
    let invalid = || must_be("supported", "a list of schema versions, such as [1, 2]");
    let schemas = value.dyn_ref::<Array>().ok_or_else(invalid)?;
    if schemas.length() as usize > MAX_SCHEMAS {
        return Err(error::too_many_schemas());
    }
    schemas.iter().map(|schema| whole_number(&schema).ok_or_else(invalid)).collect()
}
