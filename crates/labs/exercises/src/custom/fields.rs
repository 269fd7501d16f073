//! Rejects values that have the right type but that the lab does not support, or that would silently never match.

use super::json::{Checked, Json};
use super::text::feedback_name;
use crate::control::Control;
use crate::goal::{Goal, Pattern};
use crate::hold::{EFFECT_HAPPENED, OUTCOME};
use crate::level::{Kind, Level};
use lifecycle::{HoldReason, StateName};

const MAX_NAME: usize = 40;

/// The maximum number of goals, of distractors, and of conditions in one distractor.
const MAX_ITEMS: usize = 20;

/// Checks for 1 to `MAX_NAME` lowercase letters, digits or hyphens, so that completion codes survive chats and URLs.
pub(super) fn check_name(json: &Json, name: &str) -> Checked {
    let is_plain = name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'));
    if is_plain && (1..=MAX_NAME).contains(&name.len()) { Ok(()) } else { Err(json.error("name", "")) }
}

pub(super) fn check(root: &Json, level: &Level) -> Checked {
    let is_used = |name: &str| match name {
        "scenario" => root.get(name).is_ok(),
        "trace" => !level.trace.is_empty(),
        "predict" => level.predict,
        _ => !level.allowed.is_empty(),
    };
    let unused: &[&str] = match level.kind {
        Kind::Play | Kind::Note => &["trace"],
        Kind::Trace => &["allowed"],
        Kind::Rules => &["scenario", "trace", "predict", "allowed"],
    };
    if let Some(name) = unused.iter().find(|name| is_used(name)) {
        return Err(root.get(name)?.error("unsupported", "kind"));
    }
    // The page has no control that sets the state.
    if level.allowed.contains(&Control::State) {
        return Err(root.get("allowed")?.error("state", ""));
    }
    check_goals(&root.get("goal")?, &level.goal)?;
    for (json, distractor) in limited(&root.get("distractors")?)?.iter().zip(&level.distractors) {
        check_name(&json.get("key")?, feedback_name(&distractor.key))?;
        check_goals(&json.get("when")?, &distractor.when)?;
    }
    Ok(())
}

fn limited<'a>(list: &Json<'a>) -> Checked<Vec<Json<'a>>> {
    let items = list.items()?;
    if items.len() > MAX_ITEMS { Err(list.error("too_large", &format!("{MAX_ITEMS}"))) } else { Ok(items) }
}

fn check_goals(list: &Json, goals: &[Goal]) -> Checked {
    if goals.is_empty() {
        return Err(list.error("missing", ""));
    }
    for (json, goal) in limited(list)?.iter().zip(goals) {
        match goal {
            Goal::Ends(code) => check_outcome(&json.variant()?, code, true)?,
            Goal::Some(Pattern { answer: Some(code), .. })
            | Goal::Never(Pattern { answer: Some(code), .. }) => {
                check_outcome(&json.variant()?.get("answer")?, code, false)?;
            }
            _ => {}
        }
    }
    Ok(())
}

/// Rejects an unknown outcome code, which would make a `never` goal always true. `can_be_hold` also allows an operator's `HOLD`.
fn check_outcome(json: &Json, code: &str, can_be_hold: bool) -> Checked {
    let (name, reason) = code.split_once(':').map_or((code, None), |(name, reason)| (name, Some(reason)));
    let has_reasons = name == OUTCOME || name == StateName::Held.code();
    let mut names = StateName::ALL.map(StateName::code).to_vec();
    if can_be_hold {
        names.push(OUTCOME);
    }
    if !names.contains(&name) || (reason.is_some() && !has_reasons) {
        return Err(json.error("unknown", &names.join(", ")));
    }
    let mut reasons = HoldReason::ALL.map(HoldReason::code).to_vec();
    if name == OUTCOME {
        reasons.push(EFFECT_HAPPENED);
    }
    match reason {
        Some(reason) if !reasons.contains(&reason) => Err(json.error("unknown", &reasons.join(", "))),
        _ => Ok(()),
    }
}
