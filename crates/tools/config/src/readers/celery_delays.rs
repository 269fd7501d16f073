//! Finds how long Celery's tasks wait before they run: countdowns, ETAs and retry delays, in seconds.

use crate::collect::CollectTree as _;
use crate::parse::expression::unknown;
use crate::parse::program::{self, Given, Program, Role, Statement, Visit, option, path_of, walk};
use crate::tree::{Node, Value};
use std::collections::BTreeMap;
use syntax::ast::{Expr, ExprKind};

/// The methods that send a task with options.
const SCHEDULERS: [&str; 7] =
    ["apply_async", "apply_async_on_commit", "send_task", "retry", "set", "signature", "subtask"];

/// Celery's defaults for `default_retry_delay` and `retry_backoff_max` in milliseconds, and for `max_retries` times 1,000.
const RETRY_DELAY: i64 = 180_000;
const BACKOFF_MAX: i64 = 600_000;
const MAX_RETRIES: i64 = 3000;

/// An option of a call that sends a task or builds its signature.
pub(super) fn sent_option(call: &Statement, name: &str) -> Option<Node> {
    let (listed, named) = call.call_of(&SCHEDULERS)?;
    match call.original_method() {
        // Other libraries have a `@retry` decorator, and a `set` that takes a key.
        _ if matches!(call.role, Role::Decorates(_)) => None,
        "set" if !listed.is_empty() => None,
        "signature" | "subtask" => option(named, name).or_else(|| option(named.get("options")?, name)),
        _ => option(named, name),
    }
}

/// The `countdown` and `eta` of each call that sends a task.
pub(super) fn delays(program: &Program) -> Vec<Node> {
    let (mut delays, mut offsets) = (Vec::new(), None);
    for call in &program.statements {
        delays.extend(sent_option(call, "countdown"));
        let Some(eta) = sent_option(call, "eta") else { continue };
        let offset =
            offsets.get_or_insert_with(|| offsets_from_now(program)).get(&(eta.span.from, eta.span.to));
        let delta = program.within(eta.span).iter().find(|it| Some(&(it.whole.from, it.whole.to)) == offset);
        let seconds =
            delta.and_then(|it| it.call_of(&["timedelta"])).and_then(|it| program::timedelta(it.0, it.1));
        delays.push(seconds.map_or_else(
            || unknown("eta", eta.span),
            |it| Node { value: Value::Number(it), span: eta.span },
        ));
    }
    delays
}

/// The longest delays of a decorated task's retries: one for `retry` calls without a countdown or ETA, one for `autoretry_for`.
pub(super) fn retry_delay(decorator: &Statement, options: &Node, program: &Program) -> Vec<Node> {
    let Role::Decorates(function) = &decorator.role else { return Vec::new() };
    let has_no_delay = |it: &Statement| {
        let Given::Call(_, named) = &it.given else { return false };
        it.method() == "retry" && named.get("countdown").or(named.get("eta")).is_none()
    };
    let default = || {
        let own = option(options, "default_retry_delay");
        own.unwrap_or(Node { value: Value::Number(RETRY_DELAY), span: decorator.span })
    };
    let manual = program.within(function.whole).iter().any(has_no_delay).then(default);
    let automatic = options.get("autoretry_for").map(|_| {
        let countdown = || options.get("retry_kwargs").and_then(|it| option(it, "countdown"));
        let factor =
            options.get("retry_backoff").filter(|it| it.truth() != Some(false) && it.value != Value::Null);
        factor.map(|it| backoff(it, options)).or_else(countdown).unwrap_or_else(default)
    });
    manual.into_iter().chain(automatic).collect()
}

/// The last delay of an exponential backoff.
fn backoff(factor: &Node, options: &Node) -> Node {
    let limit = options.get("retry_backoff_max");
    let all = options.members().iter().chain(options.get("retry_kwargs").into_iter().flat_map(Node::members));
    let retries = { all }.rfind(|it| it.name == "max_retries").map(|it| &it.node);
    let last = || {
        let limit = limit.map_or(Some(BACKOFF_MAX), Node::thousandths)?;
        let first = if factor.value == Value::Bool(true) { 1000 } else { factor.thousandths()? };
        let retries = match retries {
            Some(Node { value: Value::Null, .. }) => return Some(limit),
            retries => retries.map_or(Some(MAX_RETRIES), Node::thousandths)? / 1000,
        };
        Some(first.saturating_mul(1 << (retries - 1).clamp(0, 40)).min(limit))
    };
    let span = limit.unwrap_or(factor).span;
    last().map_or_else(|| unknown("retry_backoff", span), |it| Node { value: Value::Number(it), span })
}

/// Maps the byte range of each `now() + offset` expression to the range of its `offset`.
fn offsets_from_now(program: &Program) -> BTreeMap<(usize, usize), (usize, usize)> {
    let is_now = |it: &Expr| {
        let name = if let ExprKind::Call { callee, .. } = &it.kind { callee } else { it };
        path_of(name).is_some_and(|it| it.contains("now"))
    };
    let sums = walk(&program.module.body).filter_map(|node| match node {
        Visit::Expr(Expr { kind: ExprKind::Binary("+", left, right), span }) if is_now(left) => {
            Some(((span.start, span.end), (right.span.start, right.span.end)))
        }
        _ => None,
    });
    sums.collect_tree()
}
