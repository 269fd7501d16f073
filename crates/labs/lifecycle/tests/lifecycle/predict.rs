//! "Predict first" offers every outcome that the controls can produce, plus at most one that they cannot.

use lifecycle::{
    Action, Answer, Approval, Body, Fixture, Lifecycle, Move, OperationId, Policy, Prospect, Remediation,
    Rules, SideEffect, StateName, World,
};
use machine::Machine;

fn body(text: &str) -> Body {
    Body::parse(text.as_bytes()).unwrap()
}

/// For each control, fixtures that set it to more values than the gates can distinguish.
fn control_values(lab: &Lifecycle) -> Vec<Vec<Fixture>> {
    // The tick at which the message expires. The clock is tested on both sides of it.
    let expired = lab.start.record.life.created_at + lab.rules.policy.ttl;
    let id = |text: &str| Fixture::OperationId(OperationId::new(text).unwrap());
    let bodies = [
        r#"{"schema_version":2,"video_id":"V-18"}"#,
        r#"{"schema_version":1}"#,
        r#"{"schema_version":"2"}"#,
        "{}",
    ];
    vec![
        vec![Fixture::Approval(Approval::Granted), Fixture::Approval(Approval::Missing)],
        vec![Fixture::Remediation(Remediation::Fixed), Fixture::Remediation(Remediation::NotFixed)],
        vec![Fixture::SideEffect(SideEffect::None), Fixture::SideEffect(SideEffect::Unknown)],
        [0, expired.saturating_sub(1), expired, u32::MAX].map(Fixture::Clock).into(),
        vec![Fixture::RestoreOperationId, id("other"), id("")],
        [&[][..], &[1], &[2], &[1, 2], &[3]]
            .map(|set| Fixture::Supported(set.iter().copied().collect()))
            .into(),
        [Fixture::RestoreBody, Fixture::ChangeOneByte]
            .into_iter()
            .chain(bodies.map(|text| Fixture::Body(body(text))))
            .collect(),
        [
            Fixture::Candidate(None),
            Fixture::Candidate(Some(body(r#"{"schema_version":2,"video_id":"V-17"}"#))),
        ]
        .into_iter()
        .chain(bodies.map(|text| Fixture::Candidate(Some(body(text)))))
        .collect(),
    ]
}

fn set_input(lab: &Lifecycle, world: &World, fixture: &Fixture) -> World {
    lab.apply(world, &Action::Turn(fixture.clone())).state
}

/// Returns `world` under every combination of the control values.
fn all_combinations(lab: &Lifecycle, world: &World) -> Vec<World> {
    let mut worlds = vec![world.clone()];
    for control in control_values(lab) {
        worlds = worlds
            .iter()
            .flat_map(|world| control.iter().map(|fixture| set_input(lab, world, fixture)))
            .collect();
    }
    worlds
}

/// Returns the distinct outcomes of move `of` in these states.
fn reachable(lab: &Lifecycle, worlds: &[World], of: Move) -> Vec<Answer> {
    let mut answers = Vec::new();
    for world in worlds {
        let answer = lab.apply(world, &of.action()).answer;
        if !answers.contains(&answer) {
            answers.push(answer);
        }
    }
    answers
}

fn after(lab: &Lifecycle, actions: &[Action]) -> World {
    actions.iter().fold(lab.initial(), |world, action| lab.apply(&world, action).state)
}

/// Sample lab states that cover each lifecycle state and counter at which the learner can be asked to predict.
fn sample_states(lab: &Lifecycle) -> Vec<World> {
    let ready = || {
        vec![
            Action::ReceiveCycle,
            Action::Turn(Fixture::Supported([1, 2].into())),
            Action::Turn(Fixture::Approval(Approval::Granted)),
            Action::Turn(Fixture::Remediation(Remediation::Fixed)),
        ]
    };
    let with = |more: &[Action]| after(lab, &[ready(), more.to_vec()].concat());
    let place = |state| Action::Turn(Fixture::State(state));
    vec![
        lab.initial(),
        after(lab, &[Action::ReceiveOnce]),
        after(lab, &[Action::ReceiveOnce, Action::ReceiveOnce]),
        after(lab, &[Action::ReceiveCycle]),
        with(&[]),
        with(&[Action::Turn(Fixture::Clock(12))]),
        with(&[Action::Turn(Fixture::ChangeOneByte)]),
        with(&[Action::Turn(Fixture::Candidate(Some(body(r#"{"schema_version":3}"#))))]),
        with(&[Action::Redrive]),
        with(&[Action::Redrive, Action::Turn(Fixture::SideEffect(SideEffect::Unknown))]),
        with(&[Action::Redrive, Action::Consume]),
        with(&[Action::Redrive, Action::Consume, place(StateName::Quarantined)]),
        with(&[Action::Redrive, Action::Redrive]),
        after(lab, &[place(StateName::Held)]),
    ]
}

fn labs() -> Vec<Lifecycle> {
    let with = |receives: u8, redrives, ttl| Lifecycle {
        rules: Rules::with(Policy {
            receive_budget: receives.try_into().unwrap(),
            redrive_budget: redrives,
            ttl,
        }),
        ..Lifecycle::course()
    };
    let mut later = with(2, 1, 0);
    later.start.record.life.created_at = 5;
    later.start.now = 5;
    vec![Lifecycle::course(), with(1, 0, 12), with(2, 3, 1), later]
}

#[test]
fn choices_are_all_reachable_outcomes_plus_at_most_one_distractor() {
    for lab in labs() {
        for world in sample_states(&lab) {
            let worlds = all_combinations(&lab, &world);
            for of in Move::ALL {
                let prospects = lab.prospects(&world, of);
                let (within, beyond): (Vec<_>, Vec<_>) = prospects.iter().partition(|it| it.turns.is_some());
                let reachable = reachable(&lab, &worlds, of);
                let state = world.record.life.state;
                for Prospect { answer, .. } in &within {
                    assert!(reachable.contains(answer), "{of:?} from {state:?}: {answer:?} is out of reach");
                }
                for answer in &reachable {
                    assert!(
                        within.iter().any(|it| it.answer == *answer),
                        "{of:?} from {state:?}: no {answer:?}"
                    );
                }
                assert!(beyond.len() <= 1, "{of:?} from {state:?}: {beyond:?}");
                assert!(beyond.iter().all(|it| !reachable.contains(&it.answer)), "{of:?}: {beyond:?}");
                assert!(prospects.len() > 1, "{of:?} from {state:?}: there is nothing to choose");
                let code = |answer: &Answer| match answer {
                    Answer::Moved(state) | Answer::Unchanged(state) => state.code(),
                    Answer::Held { reason, .. } => reason.code(),
                    Answer::Holding | Answer::Turned | Answer::Refused(_) => {
                        unreachable!("no move answers this")
                    }
                };
                let mut codes: Vec<_> = prospects.iter().map(|it| code(&it.answer)).collect();
                codes.sort_unstable();
                codes.dedup();
                assert_eq!(codes.len(), prospects.len(), "{of:?} from {state:?}: two answers look the same");
            }
        }
    }
}

#[test]
fn each_choice_lists_the_input_changes_that_produce_it() {
    for lab in labs() {
        for world in sample_states(&lab) {
            for of in Move::ALL {
                let now = lab.apply(&world, &of.action()).answer;
                for Prospect { answer, turns } in lab.prospects(&world, of) {
                    let Some(turns) = turns else { continue };
                    assert_eq!(answer == now, turns.is_empty(), "{of:?} {answer:?}");
                    let there =
                        turns.iter().fold(world.clone(), |world, fixture| set_input(&lab, &world, fixture));
                    assert_eq!(lab.apply(&there, &of.action()).answer, answer, "{of:?} after {turns:?}");
                }
            }
        }
    }
}

#[test]
fn one_input_change_blocks_a_ready_redrive_and_success_is_the_distractor() {
    let lab = Lifecycle::course();
    let ready = &sample_states(&lab)[4];
    let prospects = lab.prospects(ready, Move::Redrive);
    let summary: Vec<_> = prospects.iter().map(|it| (it.answer, it.turns.as_ref().map(Vec::len))).collect();
    let held = |code: &str| {
        prospects.iter().find(|it| matches!(it.answer, Answer::Held { reason, .. } if reason.code() == code))
    };
    assert_eq!(summary[0], (Answer::Moved(StateName::Redriven), Some(0)));
    assert_eq!(summary[1], (Answer::Moved(StateName::Succeeded), None));
    for code in
        ["approval_required", "unfixed", "unknown_effect", "expired", "operation_id_changed", "body_changed"]
    {
        assert_eq!(held(code).unwrap().turns.as_ref().unwrap().len(), 1, "{code}");
    }
    assert_eq!(held("expired").unwrap().turns, Some(vec![Fixture::Clock(12)]));
    assert_eq!(prospects.len(), 8);
}
