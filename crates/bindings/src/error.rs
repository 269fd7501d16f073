//! Errors for JavaScript: an `Error` named `DlqLabError`, with a stable code and a detail.

use canonical::{BodyError, BodyFault, MAX_BODY_BYTES, MAX_DEPTH};
use js_sys::{Error, Object, Reflect};
use lifecycle::operator::CommandError;
use lifecycle::{
    MAX_OPERATION_ID_BYTES, MAX_RECEIVES, MAX_REDRIVES, MAX_SCHEMAS, MAX_SIDE_EFFECT_CHARS, MAX_TTL,
    OperationIdTooLong, TooWide,
};
use machine::{HistoryFull, LinkFault, MAX_LINK, MAX_MOMENTS};
use wasm_bindgen::JsValue;

/// The error for a malformed argument. `reason` is an untranslated hint for developers, which the error's message repeats.
pub fn bad_argument(reason: &str) -> Error {
    let error = error("bad_argument", &[("reason", reason.into())]);
    error.set_message(&["bad_argument: ", reason].concat());
    error
}

/// The error for a list of supported schemas that is too long.
pub fn too_many_schemas() -> Error {
    error("too_many_schemas", &[("limit", number(MAX_SCHEMAS))])
}

/// The error for rules that exceed the model checker's bounds.
pub fn too_wide(refused: TooWide) -> Error {
    let (error, code) = (coded(refused.code()), refused.code());
    error.set_message(&format!(
        "{code}: the limits are receive_budget {MAX_RECEIVES}, redrive_budget {MAX_REDRIVES} and ttl {MAX_TTL}"
    ));
    error
}

/// The error for a trace ID that is too long.
pub fn trace_id(_: OperationIdTooLong) -> Error {
    error("trace_id_too_long", &[("limit", number(MAX_OPERATION_ID_BYTES))])
}

/// The error for an operation ID that is too long.
pub fn operation_id(refused: OperationIdTooLong) -> Error {
    error(refused.code(), &[("limit", number(MAX_OPERATION_ID_BYTES))])
}

/// The error for an invalid side effect name. Its code is `bad_argument`, and `detail` has the limit.
pub fn side_effect() -> Error {
    error("bad_argument", &[("reason", "side_effect".into()), ("limit", number(MAX_SIDE_EFFECT_CHARS))])
}

/// The error for a full history. Takes its argument by value so that it can be passed to `map_err`.
pub fn history_full(_: HistoryFull) -> Error {
    error("history_full", &[("limit", MAX_MOMENTS.into())])
}

/// The error for an invalid link.
pub fn link(refused: LinkFault) -> Error {
    let limit = match refused {
        LinkFault::TooLong => Some(number(MAX_LINK)),
        _ => None,
    };
    error(refused.code(), &limit.map(|limit| ("limit", limit)).into_iter().collect::<Vec<_>>())
}

/// The error for a failed operator command.
pub fn command(failed: CommandError) -> Error {
    match failed {
        CommandError::HistoryFull => history_full(HistoryFull),
        CommandError::Link(fault) => link(fault),
    }
}

/// The error for an invalid message body, with the line and column of the problem.
pub fn body(refused: BodyError) -> Error {
    let limit = match refused.fault {
        BodyFault::TooLarge => Some(number(MAX_BODY_BYTES)),
        BodyFault::TooDeep => Some(MAX_DEPTH.into()),
        _ => None,
    };
    let mut detail = vec![("line", refused.line.into()), ("column", refused.column.into())];
    detail.extend(limit.map(|limit| ("limit", limit)));
    error(refused.fault.code(), &detail)
}

/// The error for an invalid custom exercise. Its code is `bad_argument`, as `verifyCodes` reports it, and `detail` has the problem.
pub fn exercise(problem: &str, field: &str, detail: &str) -> Error {
    error("bad_argument", &[("problem", problem.into()), ("field", field.into()), ("detail", detail.into())])
}

/// The error for a list of completion codes that is too large. Its code is `bad_argument`, and `detail` has the limits.
#[cfg(feature = "later-labs")]
pub fn list_too_large(_: exercises::TooLarge) -> Error {
    use exercises::{MAX_BYTES, MAX_LINES};
    let detail = [
        ("reason", "list_too_large".into()),
        ("max_bytes", number(MAX_BYTES)),
        ("max_lines", number(MAX_LINES)),
    ];
    let error = error("bad_argument", &detail);
    error.set_message(&format!(
        "bad_argument: the list has more than {MAX_LINES} lines or {MAX_BYTES} bytes, so none of it was verified. Split it."
    ));
    error
}

/// An error with a code and no details.
pub fn coded(code: &str) -> Error {
    error(code, &[])
}

fn number(value: usize) -> JsValue {
    u32::try_from(value).unwrap_or(u32::MAX).into()
}

/// Builds a `DlqLabError` with this code and these `detail` fields.
pub fn error(code: &str, detail: &[(&str, JsValue)]) -> Error {
    let error = Error::new(code);
    error.set_name("DlqLabError");
    let members = Object::new();
    for (name, value) in detail {
        set(&members, name, value);
    }
    set(&error, "code", &code.into());
    set(&error, "detail", &members);
    error
}

fn set(object: &JsValue, name: &str, value: &JsValue) {
    // Setting a plain property on a new object cannot fail.
    let _ = Reflect::set(object, &name.into(), value);
}
