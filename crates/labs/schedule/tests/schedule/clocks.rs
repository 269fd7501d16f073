//! Tests of the clocks lab: how each policy handles clock drift and jumps, and that the model checker reports shortest runs.

use machine::{LinkFault, Machine as _};
use proptest::prelude::{Just, Strategy, any, prop, prop_assert, prop_assert_eq, prop_oneof, proptest};
use schedule::clocks::{
    Action, Answer, ClockEvent, Clocks, Fate, Link, MAX_OFFSET, MAX_TICKS, Order, POLICIES, Policy, Refusal,
    Run, Session, Stamp, State, Stopwatch, Views as _, Within, cells, durations, open_under, runs, send,
};
use std::collections::BTreeSet;

const CLOCKS: [Option<ClockEvent>; 6] = [
    None,
    Some(ClockEvent::Drift),
    Some(ClockEvent::StepBack),
    Some(ClockEvent::LeapStepped),
    Some(ClockEvent::LeapSmeared),
    Some(ClockEvent::Suspend),
];

fn lab(policy: &str) -> Clocks {
    Clocks::named(policy, 2).unwrap_or_else(|| panic!("no policy {policy}"))
}

fn named(policy: &str) -> Policy {
    *lab(policy).policy()
}

/// Applies steps in link notation. Returns the final state and the result of each step.
fn play(lab: Clocks, steps: &str) -> (State, Vec<Answer>) {
    let actions = Link::read(&format!("1.clocks.{steps}")).unwrap().actions;
    let mut state = lab.initial();
    let answers = actions.iter().map(|action| {
        let step = lab.apply(&state, action);
        state = step.state;
        step.answer
    });
    let answers = answers.collect();
    (state, answers)
}

fn fates(state: &State) -> Vec<Fate> {
    state.writes().iter().map(|write| write.fate).collect()
}

fn in_turns(clock: Option<ClockEvent>) -> Within {
    Within { clock, in_turns: true, ..Within::default() }
}

fn concurrent(clock: Option<ClockEvent>) -> Within {
    Within { clock, ..Within::default() }
}

#[test]
fn last_write_wins_silently_loses_a_newer_write_when_a_clock_steps_back() {
    let (state, answers) = play(lab("newest-timestamp-wins"), "w0~a0~b0~w0~a0");
    assert_eq!(fates(&state), [Fate::Current, Fate::NewestLost]);
    assert_eq!(
        (answers[1], answers[4]),
        (Answer::Ok, Answer::Ok),
        "the lost write is acknowledged like the kept one"
    );
    for clock in CLOCKS.into_iter().flatten() {
        let cell = runs(named("newest-timestamp-wins"), in_turns(Some(clock)));
        // A suspended machine resumes with a correct clock.
        let worst = if clock == ClockEvent::Suspend { Fate::Superseded } else { Fate::NewestLost };
        assert_eq!(cell.worst(), Some(worst), "{clock:?}, even with sequential writes");
    }
}

#[test]
fn last_write_wins_loses_nothing_with_synchronized_clocks_and_sequential_writes() {
    let cell = runs(named("newest-timestamp-wins"), Within { writes: 4, ..in_turns(None) });
    assert_eq!(cell.worst(), Some(Fate::Superseded));
    let cell = runs(named("newest-timestamp-wins"), Within { writes: 4, ..concurrent(None) });
    assert_eq!(
        cell.worst(),
        Some(Fate::ConcurrentLost),
        "a concurrent write is lost, but never the newer one"
    );
    // The same run as in the test above, but without the clock stepping back.
    assert_eq!(
        fates(&play(lab("newest-timestamp-wins"), "w0~a0~w0~a0").0),
        [Fate::Superseded, Fate::Current]
    );
}

#[test]
fn compare_and_set_rejects_a_stale_write_until_the_writer_reads_again() {
    let (state, answers) = play(lab("version-compare-and-set"), "w0~w1~a0~a1~r1~w1~a1");
    assert_eq!((answers[2], answers[3], answers[6]), (Answer::Ok, Answer::Stale, Answer::Ok));
    assert_eq!(fates(&state), [Fate::Superseded, Fate::Refused, Fate::Current]);
    let (state, answers) = play(lab("version-compare-and-set"), "w0~w1~a0~a1~w1~a1");
    assert_eq!(answers[5], Answer::Stale, "a retry without a new read is rejected again");
    assert_eq!(state.worst(), Some(Fate::Refused));
}

#[test]
fn compare_and_set_loses_no_write_under_any_clock_event() {
    for clock in CLOCKS {
        let cell = runs(named("version-compare-and-set"), Within { writes: 4, ..concurrent(clock) });
        assert_eq!(cell.worst(), Some(Fate::Refused), "{clock:?}");
        let cell = runs(named("version-compare-and-set"), in_turns(clock));
        assert_eq!(cell.worst(), Some(Fate::Superseded), "{clock:?}: sequential writes are never rejected");
    }
}

#[test]
fn a_vector_clock_reports_a_conflict_and_keeps_both_writes() {
    let lab = lab("vector-clock");
    let (state, answers) = play(lab, "w0~w1~a0~a1");
    assert_eq!(answers[3], Answer::Conflict);
    assert_eq!(fates(&state), [Fate::Conflict, Fate::Conflict]);
    assert_eq!(lab.view(&state).record, [0, 1]);
    // A reader gets both values, and a write based on both replaces them.
    let (state, _) = play(lab, "w0~w1~a0~a1~r0~w0~a0");
    assert_eq!(fates(&state), [Fate::Superseded, Fate::Superseded, Fate::Current]);
    assert_eq!(lab.view(&state).writes[2].stamp, Stamp::Vector(vec![2, 1]));
    for clock in CLOCKS {
        let cell = runs(named("vector-clock"), Within { writes: 4, ..concurrent(clock) });
        assert_eq!(cell.worst(), Some(Fate::Conflict), "{clock:?}");
        assert_eq!(runs(named("vector-clock"), in_turns(clock)).worst(), Some(Fate::Superseded), "{clock:?}");
    }
}

#[test]
fn a_logical_clock_and_a_sequence_still_drop_one_of_two_concurrent_writes() {
    for policy in ["logical-clock", "database-sequence"] {
        // Try both arrival orders: a logical clock decides by writer number, and a sequence by arrival.
        for (steps, sequence_keeps) in [("w0~w1~a0~a1", 1), ("w0~w1~a1~a0", 0)] {
            let (state, answers) = play(lab(policy), steps);
            assert_eq!(answers[2..], [Answer::Ok, Answer::Ok], "{policy}: both writes are acknowledged");
            let kept = if policy == "logical-clock" { 1 } else { sequence_keeps };
            assert_eq!(state.writes[kept].fate, Fate::Current, "{policy}");
            assert_eq!(state.writes[1 - kept].fate, Fate::ConcurrentLost, "{policy}");
        }
        for clock in CLOCKS {
            let cell = runs(named(policy), concurrent(clock));
            assert_eq!(
                cell.worst(),
                Some(Fate::ConcurrentLost),
                "{policy}, {clock:?}: clock events have no effect"
            );
            let cell = runs(named(policy), in_turns(clock));
            assert_eq!(
                cell.worst(),
                Some(Fate::Superseded),
                "{policy}, {clock:?}: causal order is preserved"
            );
        }
    }
}

#[test]
fn clock_drift_affects_only_the_wall_clock_policy() {
    let mut session = Session::new(Clocks::default());
    session.open("1.clocks.d0~w0~a0~r1~w1~a1").unwrap();
    let beside = session.beside();
    assert_eq!(beside.iter().map(|it| it.policy).collect::<Vec<_>>(), POLICIES.map(|policy| policy.name));
    assert_eq!(beside[0].fates, [Fate::Current, Fate::NewestLost]);
    assert!(beside[1..].iter().all(|it| it.fates == [Fate::Superseded, Fate::Current]), "{beside:?}");
}

#[test]
fn a_lost_write_is_restored_by_its_writers_next_write() {
    let lab = lab("database-sequence");
    let (state, _) = play(lab, "w0~w1~a0~a1~w0~a0");
    assert_eq!(fates(&state), [Fate::Superseded, Fate::ConcurrentLost, Fate::Current]);
}

#[test]
fn only_wall_clock_durations_can_be_negative() {
    let found: Vec<_> = durations()
        .into_iter()
        .map(|it| {
            let mut session = Session::new(Clocks::default());
            session.open(&it.link).unwrap();
            assert_eq!(session.state().writers[0].stopwatch, it.stopwatch, "{}", it.link);
            let Stopwatch { took, wall, monotonic, boottime, .. } = it.stopwatch;
            (it.clock, took, wall, monotonic, boottime)
        })
        .collect();
    let expected = [
        (None, 1, 1, 1, 1),
        // Drift affects all of a machine's clocks.
        (Some(ClockEvent::Drift), 1, 2, 2, 2),
        (Some(ClockEvent::StepBack), 1, -2, 1, 1),
        (Some(ClockEvent::LeapStepped), 1, -1, 1, 1),
        (Some(ClockEvent::LeapSmeared), 3, 1, 1, 1),
        // `CLOCK_MONOTONIC` excludes the time spent suspended.
        (Some(ClockEvent::Suspend), 2, 2, 0, 2),
    ];
    assert_eq!(found, expected);
}

#[test]
fn a_smeared_leap_second_never_turns_a_clock_back_and_a_stepped_one_does() {
    let walls = |event: &str| {
        let wall = |ticks| {
            let (state, _) = play(Clocks::default(), &format!("t5~{event}~t{ticks}"));
            Clocks::default().view(&state).writers[0].wall
        };
        [0, 1, 2, 3, 4, 5].map(wall)
    };
    assert_eq!(walls("s0"), [5, 5, 6, 6, 7, 8]);
    assert_eq!(walls("l0"), [3, 4, 5, 6, 7, 8]);
    assert_eq!(walls("z0"), [5, 6, 7, 8, 9, 10], "a suspended machine resumes with a correct clock");
}

#[test]
fn version_1_links_keep_the_old_suspend_rule() {
    let mut session = Session::new(Clocks::default());
    for (version, offsets) in [(1, [-1, -2, 0]), (2, [0, 0, 0])] {
        let offset = |ticks| {
            session.open(&format!("{version}.clocks.z1~t{ticks}")).unwrap();
            session.state().writers[1].clock.offset
        };
        assert_eq!([1, 2, 3].map(offset), offsets, "{version}");
        // Changing the policy and adding actions both preserve the link's version.
        open_under(&mut session, lab("vector-clock")).unwrap();
        session.act(&Action::Write(0)).unwrap();
        assert_eq!(session.link("").unwrap(), format!("{version}.clocks.z1~t3~w0...vector-clock"));
    }
    assert_eq!(Link::read("3.clocks.t"), Err(LinkFault::Newer));
}

#[test]
fn what_if_results_match_the_actual_write_at_each_clock_offset() {
    let before = "2.clocks.t2~w0~a0~r1~t";
    let mut session = Session::new(Clocks::default());
    session.open(before).unwrap();
    let screen = session.screen(None);
    let trials = &screen.trials[1];
    assert_eq!(trials.iter().map(|trial| trial.offset).collect::<Vec<_>>(), (-6..=6).collect::<Vec<_>>());
    for trial in trials {
        // This writer writes at tick 3 and the other wrote at tick 2. An equal timestamp still wins.
        let fate = if trial.offset < -1 { Fate::NewestLost } else { Fate::Current };
        assert_eq!((trial.fate, trial.beside[0]), (fate, fate), "{trial:?}");
        assert_eq!(trial.beside[1..], [Fate::Current; 4], "no other policy reads the clock");
        session.open(before).unwrap();
        assert_eq!(send(&mut session, &Action::Set(1, trial.offset)).unwrap(), Answer::Ok);
        assert_eq!(session.state().writes()[1].fate, trial.fate);
        let link = session.link("").unwrap();
        session.open(&link).unwrap();
        assert_eq!(session.state().writes()[1].fate, trial.fate, "{link}");
    }
    // A writer with a write in flight cannot write again.
    session.open("2.clocks.w0").unwrap();
    assert!(session.screen(None).trials[0].is_empty());
    assert_eq!(send(&mut session, &Action::Set(0, 0)).unwrap(), Answer::Refused(Refusal::Waiting));
}

/// A reference breadth-first search, without the model checker's state packing and pruning. Allows the event on either clock.
fn reference_search(policy: Policy, within: Within) -> Vec<(Fate, u32)> {
    let lab = Clocks::new(policy, 2).unwrap();
    let mut actions = vec![Action::Pass];
    for writer in 0..2 {
        actions.extend([Action::Read(writer), Action::Write(writer), Action::Arrive(writer)]);
        actions.extend(within.clock.map(|event| Action::Clock(writer, event)));
    }
    let allows = |state: &State, action: Action| match action {
        Action::Pass => state.now < 3,
        Action::Write(writer) => {
            let is_turn = || {
                state.writes().iter().all(|write| write.fate != Fate::Sent)
                    && state.writers[usize::from(writer)].saw == state.contents()
            };
            state.written < within.writes && (!within.in_turns || is_turn())
        }
        Action::Clock(..) => state.clock_events == 0,
        _ => true,
    };
    let mut known = BTreeSet::from([lab.initial()]);
    let mut found: Vec<(Fate, u32)> = Vec::new();
    let mut level = vec![lab.initial()];
    for length in 1.. {
        let mut next = Vec::new();
        for state in &level {
            for action in actions.iter().filter(|&&action| allows(state, action)) {
                // A rejected action returns the same state, which is already in `known`.
                let (to, _) = lab.step(state, action, &mut |_| ());
                if known.insert(to) {
                    next.push(to);
                }
            }
        }
        for fate in next.iter().filter_map(State::worst) {
            if found.iter().all(|(it, _)| *it != fate) {
                found.push((fate, length));
            }
        }
        if next.is_empty() {
            break;
        }
        level = next;
    }
    found.sort_by_key(|(fate, _)| std::cmp::Reverse(*fate));
    found
}

#[test]
fn shortest_runs_match_a_reference_search() {
    for policy in POLICIES {
        for clock in CLOCKS {
            for in_turns in [true, false] {
                let within = Within { clock, in_turns, writes: 2 };
                let result: Vec<_> =
                    runs(policy, within).runs.iter().map(|run| (run.fate, run.length)).collect();
                assert_eq!(result, reference_search(policy, within), "{}, {within:?}", policy.name);
            }
        }
    }
}

#[test]
fn each_reported_link_replays_to_its_outcome() {
    for cell in POLICIES.into_iter().flat_map(cells) {
        for Run { fate, length, link } in cell.runs {
            let mut session = Session::new(Clocks::default());
            session.open(&link).unwrap();
            assert_eq!(session.state().worst(), Some(fate), "{link}");
            assert_eq!(session.history().path().len(), length as usize + 1, "{link}");
        }
    }
}

#[test]
fn rejects_invalid_links() {
    for (text, fault) in [
        ("1.clocks.w3", LinkFault::Broken),
        ("1.clocks.w", LinkFault::Broken),
        ("1.clocks.w00", LinkFault::Broken),
        ("1.clocks.w\u{e01}", LinkFault::Broken),
        ("1.clocks.q0", LinkFault::Broken),
        ("1.clocks.t-1", LinkFault::Broken),
        ("2.clocks.o0", LinkFault::Broken),
        ("2.clocks.o0-0", LinkFault::Broken),
        ("2.clocks.o003", LinkFault::Broken),
        ("2.clocks.o0-300", LinkFault::Broken),
        ("2.clocks.o019", LinkFault::Broken),
        ("2.clocks.w01", LinkFault::Broken),
        ("1.clocks.t4294967295", LinkFault::TooLong),
        ("1.clocks.w0...no-such", LinkFault::Broken),
        ("1.clocks.w0...newest-timestamp-wins_4", LinkFault::Broken),
        ("1.delivery.s", LinkFault::OtherLab),
        // These links parse, but contain an action that is rejected.
        ("1.clocks.w2", LinkFault::Broken),
        ("1.clocks.a0", LinkFault::Broken),
        ("1.clocks.r0", LinkFault::Broken),
        ("1.clocks.t41", LinkFault::Broken),
    ] {
        let mut session = Session::new(Clocks::default());
        assert_eq!(session.open(text), Err(fault), "{text}");
        assert_eq!(*session.state(), State::default(), "{text}");
    }
    let mut session = Session::new(Clocks::default());
    session.open("1.clocks.w2~a2...vector-clock_3").unwrap();
    assert_eq!(session.lab().writers(), 3);
    assert_eq!(session.link("").unwrap(), "1.clocks.w2~a2...vector-clock_3");
    assert_eq!(Clocks::named("vector-clock", 4), None);
    // An out-of-range writer does not panic, and produces an invalid link.
    let link = Link::to(vec![Action::Write(200)]).write().unwrap();
    assert_eq!(Link::read(&link), Err(LinkFault::Broken));
}

fn action() -> impl Strategy<Value = Action> {
    let writer = 0..4_u8;
    prop_oneof![
        2 => Just(Action::Pass),
        2 => writer.clone().prop_map(Action::Read),
        3 => writer.clone().prop_map(Action::Write),
        4 => writer.clone().prop_map(Action::Arrive),
        1 => (writer.clone(), prop::sample::select(ClockEvent::ALL.to_vec()))
            .prop_map(|(writer, event)| Action::Clock(writer, event)),
        1 => writer.clone().prop_map(Action::Start),
        1 => writer.prop_map(Action::Stop),
    ]
}

proptest! {
    /// On any path, a rejected action changes nothing, a write is lost only in a step that the store acknowledges, and only
    /// wall-clock ordering loses the newer write.
    #[test]
    fn a_write_is_lost_only_where_the_policy_can_lose_it(
        policy in prop::sample::select(POLICIES.to_vec()),
        writers in 2..=3_u8,
        actions in prop::collection::vec(action(), 0..120),
    ) {
        let lab = Clocks::new(policy, writers).unwrap();
        let mut state = lab.initial();
        for action in actions {
            let result = lab.apply(&state, &action);
            let next = result.state;
            let is_refused = matches!(result.answer, Answer::Refused(_));
            prop_assert_eq!(lab.actions(&state).contains(&action), !is_refused);
            prop_assert_eq!(is_refused, next == state);
            prop_assert!(next.now <= MAX_TICKS);
            prop_assert!(next.writers.iter().all(|writer| writer.clock.offset.abs() <= MAX_OFFSET));
            for change in &result.events {
                let is_lost = matches!(change.fate, Fate::NewestLost | Fate::ConcurrentLost);
                prop_assert!(!is_lost || result.answer == Answer::Ok);
                prop_assert!(!is_lost || !matches!(policy.order, Order::Version | Order::Vector));
                prop_assert!(change.fate != Fate::NewestLost || policy.order == Order::WallClock);
                prop_assert_eq!(change.fate == Fate::Refused, result.answer == Answer::Stale);
            }
            // A write is missing from the record's contents exactly when it is lost or rejected.
            for (number, write) in next.writes().iter().enumerate().filter(|(_, write)| write.fate != Fate::Sent) {
                let is_kept = next.contents() & 1 << number != 0;
                prop_assert_eq!(is_kept, write.fate <= Fate::Superseded || write.fate == Fate::Conflict);
            }
            let view = lab.view(&next);
            prop_assert_eq!(view.writers.len(), usize::from(writers));
            prop_assert!(policy.order == Order::Vector || view.record.len() <= 1);
            state = next;
        }
    }

    /// The monotonic clocks never go back, and differ from each other only by the time spent suspended.
    #[test]
    fn only_the_wall_clock_ever_goes_back(actions in prop::collection::vec(action(), 0..60)) {
        let lab = Clocks::default();
        let started = lab.apply(&lab.initial(), &Action::Start(0)).state;
        let mut state = started;
        let mut slept = 0;
        for action in actions.into_iter().filter(|action| !matches!(action, Action::Start(0) | Action::Stop(0))) {
            let next = lab.apply(&state, &action).state;
            let before = state.writers[0].stopwatch;
            slept += if state.writers[0].clock.is_asleep() { next.now - state.now } else { 0 };
            state = next;
            let writer = state.writers[0];
            prop_assert!(writer.stopwatch.monotonic >= before.monotonic);
            prop_assert_eq!(writer.stopwatch.boottime, writer.stopwatch.monotonic + slept);
            prop_assert_eq!(writer.stopwatch.took, state.now);
            prop_assert_eq!(writer.stopwatch.wall, lab.view(&state).writers[0].wall);
        }
    }

    #[test]
    fn arbitrary_links_do_not_panic(steps in "[trwadblszgho0-9~.-]{0,40}", rules in any::<bool>()) {
        let text = format!("1.clocks.{steps}{}", if rules { "...logical-clock_3" } else { "" });
        let mut session = Session::new(Clocks::default());
        if session.open(&text).is_ok() {
            let link = session.link("").unwrap();
            let mut other = Session::new(Clocks::default());
            other.open(&link).unwrap();
            prop_assert_eq!(other.state(), session.state());
        }
    }
}

#[test]
fn rejected_actions_report_the_reason() {
    let refused = |steps: &str, refusal| {
        assert_eq!(play(Clocks::default(), steps).1.last(), Some(&Answer::Refused(refusal)), "{steps}");
    };
    refused("w2", Refusal::NoSuchWriter);
    refused("w0~w0", Refusal::Waiting);
    refused("w0~r0", Refusal::Waiting);
    refused("z0~w0", Refusal::Asleep);
    refused("r0", Refusal::NothingNew);
    refused("a0", Refusal::NothingSent);
    refused("s0~b0", Refusal::ClockBusy);
    refused("h0", Refusal::Stopwatch);
    refused("g0~g0", Refusal::Stopwatch);
    refused("t41", Refusal::Enough);
    refused("b0~b0~b0~b0~b0~b0~b0", Refusal::Enough);
    refused("w0~a0~w0~a0~w0~a0~w0~a0~w0~a0~w0~a0~w0~a0~w0~a0~w0", Refusal::Enough);
}

#[test]
fn the_current_path_replays_under_every_policy() {
    let mut session = Session::new(Clocks::default());
    session.open("1.clocks.w0~a0~b1~t~r1~w1~a1").unwrap();
    let done = session.screen(None);
    assert_eq!((done.path.len(), done.moments.len()), (8, 8));
    assert_eq!((done.path[0].action.as_str(), done.path[7].action.as_str()), ("", "a1"));
    assert_eq!(done.path[7].view, done.view);
    for (policy, beside) in POLICIES.into_iter().zip(done.beside) {
        open_under(&mut session, Clocks::of_two(policy)).unwrap();
        let there = session.screen(None);
        assert_eq!((there.view.policy, there.view.record), (beside.policy, beside.record));
        assert_eq!(there.view.writes.iter().map(|write| write.fate).collect::<Vec<_>>(), beside.fates);
    }
}
