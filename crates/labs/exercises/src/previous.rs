//! Earlier versions of the exercises whose goals changed. Their completion codes still count, by the goals of that version.
//!
//! An exercise struct has no name field, so each exercise is identified by its version and its solution.

use crate::{Control, Goal, Level, Pattern, Start, Submission, crash, walls};

fn identity(version: u32, solution: &Submission) -> (u32, &str, &str) {
    (version, &solution.steps, &solution.said)
}

pub(crate) fn lifecycle(current: &Level) -> Option<Level> {
    let first_goal = Level { version: 1, goal: vec![current.goal.first()?.clone()], ..current.clone() };
    match identity(current.version, &current.solution) {
        // `changed-later` asked for no prediction, and `repair-rules` accepted more gates than necessary.
        (2, "x~k", "HELD:body_changed") | (2, "", "p3-1-12~r4") => Some(first_goal),
        // Version 1 of `schema-three` required the learner to set the remediation to Fixed.
        (2, "a~d", "HELD:unfixed") => {
            let fixed = Pattern { control: Some(Control::Remediation), ..Pattern::default() };
            Some(Level {
                start: Start { steps: "c~s1-2".into(), ..current.start.clone() },
                allowed: vec![Control::Approval, Control::Remediation, Control::Redrive],
                goal: vec![Goal::Some(fixed), Goal::Ends("HELD:unfixed".into())],
                ..first_goal
            })
        }
        // In version 2 of `hold-note`, the message had not expired, and the learner recorded the fix and the approval.
        (3, "hold", "unknown_effect~expired") => {
            let effect = Pattern { control: Some(Control::Effect), ..Pattern::default() };
            Some(Level {
                version: 2,
                start: Start { steps: "c~s1-2~u".into(), ..Start::default() },
                allowed: vec![Control::Effect, Control::Approval, Control::Remediation, Control::Redrive],
                goal: vec![Goal::Ends("HOLD:unknown_effect".into()), Goal::Never(effect)],
                ..first_goal
            })
        }
        _ => current.version_without_hold(),
    }
}

/// Version 1 of `asked-too-late` had no crash, and accepted the approval at any position.
pub(crate) fn crash(current: &crash::Level) -> Option<crash::Level> {
    (identity(current.version, &current.solution) == (2, "", "node-from-first-line_fwnpyk_")).then(|| {
        crash::Level {
            version: 1,
            moves: "s".into(),
            order: "fpywsk".into(),
            world: delivery::Within::default(),
            goal: vec![crash::Goal::Keeps, crash::Goal::Steps("w".into())],
            ..current.clone()
        }
    })
}

/// Version 1 of `yes-then-no` accepted a refusal for any reason.
pub(crate) fn walls(current: &walls::Level) -> Option<walls::Level> {
    (identity(current.version, &current.solution) == (2, "d~s1~k", "")).then(|| walls::Level {
        version: 1,
        goal: current.goal.iter().filter(|goal| **goal != walls::Goal::Exact).cloned().collect(),
        ..current.clone()
    })
}
