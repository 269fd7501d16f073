//! Folds the attempts of a retry loop, so that a long run can be read.

use super::{HandlerEvent, HandlerRepeat, HandlerStep};

/// The longest attempt that is recognized, which can have a short loop of its own.
const MAX_ATTEMPT_STEPS: usize = 40;

/// Keeps the first attempt of each loop, and notes the count on its last step.
pub(super) fn fold(mut steps: &[HandlerStep]) -> Vec<HandlerStep> {
    let mut folded = Vec::new();
    while let Some(first) = steps.first() {
        if let Some(repeat) = longest_loop(steps) {
            folded.extend_from_slice(&steps[..repeat.steps - 1]);
            folded.push(HandlerStep { repeated: Some(repeat), ..steps[repeat.steps - 1].clone() });
            steps = &steps[repeat.steps * repeat.times..];
        } else {
            folded.push(first.clone());
            steps = &steps[1..];
        }
    }
    folded
}

/// The loop that starts at the first step and hides the most steps.
fn longest_loop(steps: &[HandlerStep]) -> Option<HandlerRepeat> {
    let loops = (1..=MAX_ATTEMPT_STEPS.min(steps.len())).map(|length| {
        let repeating =
            steps.iter().zip(&steps[length..]).take_while(|(one, next)| is_alike(one, next)).count();
        HandlerRepeat { steps: length, times: 1 + repeating / length }
    });
    loops.filter(|it| it.times > 1).rev().max_by_key(|it| it.steps * (it.times - 1))
}

/// Whether two steps are the same call of the code, with the same fault and no effect on money.
fn is_alike(one: &HandlerStep, other: &HandlerStep) -> bool {
    let (
        HandlerEvent::Call { name, args, line, .. },
        HandlerEvent::Call { name: other_name, args: other_args, line: other_line, .. },
    ) = (&one.event, &other.event)
    else {
        return false;
    };
    // A statement's text is in its arguments.
    let is_same_call = (name, line) == (other_name, other_line) && (name != "sql" || args == other_args);
    let ends_alike = (one.worker, one.fault, one.refused) == (other.worker, other.fault, other.refused);
    let is_uneventful = |step: &HandlerStep| step.money.is_empty() && step.thrown.is_none();
    is_same_call && ends_alike && is_uneventful(one) && is_uneventful(other)
}
