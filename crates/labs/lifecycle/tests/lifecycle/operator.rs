//! The operator's commands: hold, rewind after a refusal, the three side effects, and what the diagram and the guide show.

use lifecycle::StateName::{Held, Quarantined, Ready, Redriven, Retry, Succeeded};
use lifecycle::operator::{self, Advice, Challenge, Command, LabScreen, Task};
use lifecycle::{Answer, Checkpoint, Gate, HoldReason, Lifecycle, Session, SideEffect};
use machine::Linked as _;

/// Runs space-separated commands and returns the last screen. Each is a keyword, a link or a link-encoded action.
fn after(commands: &str) -> LabScreen {
    let mut session = Session::new(Lifecycle::course());
    let mut screen = None;
    for word in commands.split(' ') {
        let command = match word {
            "" => Command::Show,
            "rewind" => Command::Rewind,
            "undo" => Command::Undo,
            "redo" => Command::Redo,
            link if link.contains('.') => Command::Open(link.to_owned()),
            action => Command::Act(Lifecycle::read_action(action).unwrap()),
        };
        screen = Some(operator::run(&mut session, &command, "").unwrap());
    }
    screen.unwrap()
}

#[test]
fn a_hold_changes_nothing_and_lists_the_missing_evidence() {
    let missing = vec![HoldReason::ApprovalRequired, HoldReason::Unfixed, HoldReason::UnknownEffect];
    for (before, missing) in [("c u", missing), ("c s1-2 a f", vec![])] {
        let held = after(&format!("{before} hold"));
        assert!(held.is_holding);
        assert_eq!(held.view, after(before).view);
        let note = held.note.unwrap();
        assert_eq!((note.decision, note.evidence_needed), (Quarantined, missing));
        let undone = after(&format!("{before} hold undo"));
        assert_eq!((undone.view, undone.is_holding, undone.note), (held.view, false, None));
        assert_eq!(after(&format!("{before} hold undo redo ")), after(&format!("{before} hold ")));
    }
}

#[test]
fn only_a_quarantined_message_is_held_and_it_can_still_be_redriven() {
    for commands in ["hold", "o hold", "c d hold", "3.lifecycle.o..o"] {
        assert!(!after(commands).is_holding, "{commands}");
    }
    assert_eq!(after("c hold a").note.unwrap().decision, Quarantined);
    assert_eq!(after("c hold s1-2 a f d").note.unwrap().decision, Redriven);
}

#[test]
fn a_rewind_keeps_the_changes_and_the_refused_branch() {
    let refused = after("c d a s1-2 d f");
    assert_eq!(refused.view.record.state, Held);
    assert!(refused.gates.iter().all(|gate| gate.passes));
    let rewound = after("c d a s1-2 d f rewind");
    assert_eq!(rewound.view, after("c a s1-2 f").view);
    assert!(rewound.moments.iter().any(|step| step.state == Held));
    assert_eq!(after("c s1-2 a f d n12 k n3 rewind k").view.record.state, Succeeded);
    assert_eq!(after("c d happened rewind").effect, SideEffect::Happened);
    assert!(!after("c hold d rewind").is_holding);
    assert_eq!(after("c a rewind"), after("c a "));
}

#[test]
fn only_no_side_effect_passes_gate_four() {
    for (finding, effect, charged, state) in [
        ("happened v", SideEffect::None, Some(0), Redriven),
        ("happened u", SideEffect::Unknown, None, Held),
        ("u happened", SideEffect::Happened, Some(1), Held),
    ] {
        let screen = after(&format!("c s1-2 a f {finding} d"));
        assert_eq!((screen.effect, screen.charged, screen.view.record.state), (effect, charged, state));
    }
    assert_eq!(after("c happened v u undo undo").effect, SideEffect::Happened);
    assert_eq!(after("c u hold a happened").note.unwrap().effect, SideEffect::Unknown);
    assert_eq!(after("3.lifecycle.c~u~v~u.2.e redo redo").effect, SideEffect::Unknown);
}

#[test]
fn undo_after_happened_takes_back_only_that_finding() {
    let refused = Answer::Held { at: Checkpoint::Redrive, reason: HoldReason::UnknownEffect };
    for commands in ["c a s1-2 f u happened undo d", "c s1-2 f u a happened undo d"] {
        let screen = after(commands);
        assert_eq!((screen.effect, screen.answer), (SideEffect::Unknown, Some(refused)), "{commands}");
    }
}

#[test]
fn a_hold_ends_with_the_next_change_and_not_before() {
    for unchanged in ["hold", "w", "k", "o"] {
        let screen = after(&format!("c hold {unchanged}"));
        assert_eq!((screen.is_holding, screen.moments.len()), (true, 3), "{unchanged}");
    }
    assert!(!after("c hold t").is_holding);
    assert!(after("c hold t undo").is_holding);
}

#[test]
fn a_link_uses_version_five_only_to_carry_a_hold_or_a_finding() {
    for (commands, link) in [
        ("c u ", "1.lifecycle.c~u"),
        ("c hold ", "5.lifecycle.c~hold"),
        ("c happened a hold t ", "5.lifecycle.c~happened~a~hold~t"),
        ("c hold undo", "5.lifecycle.c~hold.1"),
    ] {
        assert_eq!(after(commands).link.as_deref(), Some(link));
        assert_eq!(after(link), after(commands));
    }
}

#[test]
fn the_screen_has_the_path_taken_and_the_next_transition() {
    let screen = after("c a");
    let path: Vec<_> = screen.path.iter().map(|it| (it.from, it.to)).collect();
    assert_eq!(path, [(Ready, Retry), (Retry, Retry), (Retry, Quarantined)]);
    let next = screen.forecasts[0].transition;
    assert_eq!((next.to, next.at, next.refused_by), (Held, Checkpoint::Redrive, Some(Gate::Remediation)));
    assert_eq!(after("c a d").moved, [next]);
    assert_eq!(after("c a d undo redo").moved, [next]);
    assert_eq!((screen.gates.len(), after("c s1-2 a f d").gates.len()), (8, 5));
}

#[test]
fn the_task_and_the_challenges_follow_the_state() {
    for (commands, task, solved) in [
        ("o o", Task::Receive, None),
        ("c", Task::Fix, None),
        ("c s1-2 f", Task::Approve, None),
        ("c a f", Task::Fix, None),
        ("c a f s1-2", Task::Redrive, None),
        ("c a f s1-2 d", Task::Consume, None),
        ("c a f s1-2 d k", Task::Done, None),
        ("c a f s1-2 x", Task::Unblock, None),
        ("c d", Task::Recover, Some(Challenge::Refused)),
        ("c a f s1-2 d n12 k", Task::Recover, Some(Challenge::ExpiresInFlight)),
        ("c happened hold", Task::Unblock, Some(Challenge::AvoidsDuplicate)),
        ("o s1-2 o", Task::Done, Some(Challenge::Transient)),
        ("s1-2 o", Task::Done, None),
    ] {
        let screen = after(commands);
        assert_eq!((screen.task, screen.solved), (task, solved), "{commands}");
    }
}

#[test]
fn the_guide_names_the_gate_that_the_operator_cannot_satisfy() {
    for (commands, advice, blocked_by) in [
        ("c a", Advice::Deploy, None),
        ("c s1-2", Advice::ConfirmFix, None),
        ("c d", Advice::Rewind, None),
        ("c n12", Advice::Hold, Some(Gate::Age)),
        ("c n12 d", Advice::WriteNote, Some(Gate::Age)),
        ("c n12 d n0", Advice::DifferentCase, Some(Gate::Age)),
        ("c u hold", Advice::KeepHolding, Some(Gate::KnownEffect)),
        ("c s1-2 a f u d v", Advice::Rewind, None),
        ("c s1-2 a f happened d v", Advice::DifferentCase, Some(Gate::KnownEffect)),
        ("c s1-2 a f d x", Advice::Consume, Some(Gate::Body)),
        ("happened s1-2", Advice::Stop, Some(Gate::KnownEffect)),
        ("1.lifecycle.c~s1-2~a~f~d~k~qqua", Advice::Hold, Some(Gate::RedriveBudget)),
    ] {
        let guide = after(commands).guide;
        assert_eq!((guide.advice, guide.blocked_by), (advice, blocked_by), "{commands}");
    }
}
