//! Which of two writes wins: what each policy makes of clocks that drift and jump, and that every run told of is a shortest one.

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

/// Plays a link's steps; the state they lead to, and every answer.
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

fn at_will(clock: Option<ClockEvent>) -> Within {
    Within { clock, ..Within::default() }
}

#[test]
fn the_newest_timestamp_loses_a_newer_write_when_a_clock_steps_back_and_nothing_tells() {
    let (state, answers) = play(lab("newest-timestamp-wins"), "w0~a0~b0~w0~a0");
    assert_eq!(fates(&state), [Fate::Current, Fate::NewestLost]);
    assert_eq!(
        (answers[1], answers[4]),
        (Answer::Ok, Answer::Ok),
        "the lost one hears what the kept one heard"
    );
    for clock in CLOCKS.into_iter().flatten() {
        let cell = runs(named("newest-timestamp-wins"), in_turns(Some(clock)));
        // A machine that was suspended wakes with its clock right.
        let worst = if clock == ClockEvent::Suspend { Fate::Superseded } else { Fate::NewestLost };
        assert_eq!(cell.worst(), Some(worst), "{clock:?}, although nobody writes at the same time");
    }
}

#[test]
fn with_clocks_that_agree_and_no_overlap_the_newest_timestamp_loses_none() {
    let cell = runs(named("newest-timestamp-wins"), Within { writes: 4, ..in_turns(None) });
    assert_eq!(cell.worst(), Some(Fate::Superseded));
    let cell = runs(named("newest-timestamp-wins"), Within { writes: 4, ..at_will(None) });
    assert_eq!(cell.worst(), Some(Fate::ConcurrentLost), "with overlap one is lost, and never the newer one");
    // The run that loses under a clock that steps back, without that step.
    assert_eq!(
        fates(&play(lab("newest-timestamp-wins"), "w0~a0~w0~a0").0),
        [Fate::Superseded, Fate::Current]
    );
}

#[test]
fn versions_refuse_a_stale_write_and_tell_and_a_second_try_is_kept() {
    let (state, answers) = play(lab("version-compare-and-set"), "w0~w1~a0~a1~r1~w1~a1");
    assert_eq!((answers[2], answers[3], answers[6]), (Answer::Ok, Answer::Stale, Answer::Ok));
    assert_eq!(fates(&state), [Fate::Superseded, Fate::Refused, Fate::Current]);
    let (state, answers) = play(lab("version-compare-and-set"), "w0~w1~a0~a1~w1~a1");
    assert_eq!(answers[5], Answer::Stale, "who does not read again is refused again");
    assert_eq!(state.worst(), Some(Fate::Refused));
}

#[test]
fn versions_lose_no_write_whatever_a_clock_does() {
    for clock in CLOCKS {
        let cell = runs(named("version-compare-and-set"), Within { writes: 4, ..at_will(clock) });
        assert_eq!(cell.worst(), Some(Fate::Refused), "{clock:?}");
        let cell = runs(named("version-compare-and-set"), in_turns(clock));
        assert_eq!(cell.worst(), Some(Fate::Superseded), "{clock:?}: nobody is refused without cause");
    }
}

#[test]
fn a_vector_clock_says_conflict_keeps_both_and_chooses_nothing() {
    let lab = lab("vector-clock");
    let (state, answers) = play(lab, "w0~w1~a0~a1");
    assert_eq!(answers[3], Answer::Conflict);
    assert_eq!(fates(&state), [Fate::Conflict, Fate::Conflict]);
    assert_eq!(lab.view(&state).record, [0, 1]);
    // Who reads gets both; what is made of both takes their place.
    let (state, _) = play(lab, "w0~w1~a0~a1~r0~w0~a0");
    assert_eq!(fates(&state), [Fate::Superseded, Fate::Superseded, Fate::Current]);
    assert_eq!(lab.view(&state).writes[2].stamp, Stamp::Vector(vec![2, 1]));
    for clock in CLOCKS {
        let cell = runs(named("vector-clock"), Within { writes: 4, ..at_will(clock) });
        assert_eq!(cell.worst(), Some(Fate::Conflict), "{clock:?}");
        assert_eq!(runs(named("vector-clock"), in_turns(clock)).worst(), Some(Fate::Superseded), "{clock:?}");
    }
}

#[test]
fn a_logical_clock_and_a_sequence_still_drop_one_of_two_concurrent_writes() {
    for policy in ["logical-clock", "database-sequence"] {
        // Whichever arrives first: a logical clock chooses by the writers' numbers, a sequence by the arrival.
        for (steps, sequence_keeps) in [("w0~w1~a0~a1", 1), ("w0~w1~a1~a0", 0)] {
            let (state, answers) = play(lab(policy), steps);
            assert_eq!(answers[2..], [Answer::Ok, Answer::Ok], "{policy}: nobody is told");
            let kept = if policy == "logical-clock" { 1 } else { sequence_keeps };
            assert_eq!(state.writes[kept].fate, Fate::Current, "{policy}");
            assert_eq!(state.writes[1 - kept].fate, Fate::ConcurrentLost, "{policy}");
        }
        for clock in CLOCKS {
            let cell = runs(named(policy), at_will(clock));
            assert_eq!(
                cell.worst(),
                Some(Fate::ConcurrentLost),
                "{policy}, {clock:?}: no clock makes it worse"
            );
            let cell = runs(named(policy), in_turns(clock));
            assert_eq!(
                cell.worst(),
                Some(Fate::Superseded),
                "{policy}, {clock:?}: what saw another comes after it"
            );
        }
    }
}

#[test]
fn the_same_writes_are_kept_by_every_policy_that_asks_no_wall_clock() {
    let mut session = Session::new(Clocks::default());
    session.open("1.clocks.d0~w0~a0~r1~w1~a1").unwrap();
    let beside = session.beside();
    assert_eq!(beside.iter().map(|it| it.policy).collect::<Vec<_>>(), POLICIES.map(|policy| policy.name));
    assert_eq!(beside[0].fates, [Fate::Current, Fate::NewestLost]);
    assert!(beside[1..].iter().all(|it| it.fates == [Fate::Superseded, Fate::Current]), "{beside:?}");
}

#[test]
fn a_lost_write_comes_back_with_the_next_one_of_its_writer() {
    let lab = lab("database-sequence");
    let (state, _) = play(lab, "w0~w1~a0~a1~w0~a0");
    assert_eq!(fates(&state), [Fate::Superseded, Fate::ConcurrentLost, Fate::Current]);
}

#[test]
fn a_duration_by_wall_clock_can_be_negative_and_one_by_a_clock_that_nobody_sets_cannot() {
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
        // All clocks of a machine run as fast as it does.
        (Some(ClockEvent::Drift), 1, 2, 2, 2),
        (Some(ClockEvent::StepBack), 1, -2, 1, 1),
        (Some(ClockEvent::LeapStepped), 1, -1, 1, 1),
        (Some(ClockEvent::LeapSmeared), 3, 1, 1, 1),
        // A monotonic clock that does not count sleep has not seen it.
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
    assert_eq!(walls("z0"), [5, 6, 7, 8, 9, 10], "a suspended machine wakes with its clock right");
}

#[test]
fn links_of_version_1_keep_the_rule_by_which_a_machine_woke_with_an_old_clock() {
    let mut session = Session::new(Clocks::default());
    for (version, offsets) in [(1, [-1, -2, 0]), (2, [0, 0, 0])] {
        let offset = |ticks| {
            session.open(&format!("{version}.clocks.z1~t{ticks}")).unwrap();
            session.state().writers[1].clock.offset
        };
        assert_eq!([1, 2, 3].map(offset), offsets, "{version}");
        // What is done from there on, and the same under another policy, keeps the version.
        open_under(&mut session, lab("vector-clock")).unwrap();
        session.act(&Action::Write(0)).unwrap();
        assert_eq!(session.link("").unwrap(), format!("{version}.clocks.z1~t3~w0...vector-clock"));
    }
    assert_eq!(Link::read("3.clocks.t"), Err(LinkFault::Newer));
}

#[test]
fn a_hand_that_is_turned_loses_the_newer_write_from_the_tick_on_that_was_told() {
    let before = "2.clocks.t2~w0~a0~r1~t";
    let mut session = Session::new(Clocks::default());
    session.open(before).unwrap();
    let screen = session.screen(None);
    let trials = &screen.trials[1];
    assert_eq!(trials.iter().map(|trial| trial.offset).collect::<Vec<_>>(), (-6..=6).collect::<Vec<_>>());
    for trial in trials {
        // It wrote at tick 3, the other at 2: an equal stamp still wins.
        let fate = if trial.offset < -1 { Fate::NewestLost } else { Fate::Current };
        assert_eq!((trial.fate, trial.beside[0]), (fate, fate), "{trial:?}");
        assert_eq!(trial.beside[1..], [Fate::Current; 4], "no other policy asks the clock");
        session.open(before).unwrap();
        assert_eq!(send(&mut session, &Action::Set(1, trial.offset)).unwrap(), Answer::Ok);
        assert_eq!(session.state().writes()[1].fate, trial.fate);
        let link = session.link("").unwrap();
        session.open(&link).unwrap();
        assert_eq!(session.state().writes()[1].fate, trial.fate, "{link}");
    }
    // Who waits for an answer writes nothing.
    session.open("2.clocks.w0").unwrap();
    assert!(session.screen(None).trials[0].is_empty());
    assert_eq!(send(&mut session, &Action::Set(0, 0)).unwrap(), Answer::Refused(Refusal::Waiting));
}

/// Tries every run without the check, its numbers and its shortcuts, and with an event at either clock.
fn every_run(policy: Policy, within: Within) -> Vec<(Fate, u32)> {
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
                // What is refused leads back to where it was tried, and that is known.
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
fn no_run_is_shorter_than_the_one_that_is_told_and_none_is_overlooked() {
    for policy in POLICIES {
        for clock in CLOCKS {
            for in_turns in [true, false] {
                let within = Within { clock, in_turns, writes: 2 };
                let told: Vec<_> =
                    runs(policy, within).runs.iter().map(|run| (run.fate, run.length)).collect();
                assert_eq!(told, every_run(policy, within), "{}, {within:?}", policy.name);
            }
        }
    }
}

#[test]
fn every_run_that_is_told_ends_as_promised_when_its_link_is_opened() {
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
fn hostile_links_are_refused() {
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
        // These can be read, and name what cannot be done.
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
    // A writer whom nobody has is no panic, and no link.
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
    /// On any path: what is refused changes nothing, who loses is told that all is well, and only a wall clock loses the
    /// newer one.
    #[test]
    fn a_write_is_lost_only_where_the_policy_can_lose_it(
        policy in prop::sample::select(POLICIES.to_vec()),
        writers in 2..=3_u8,
        actions in prop::collection::vec(action(), 0..120),
    ) {
        let lab = Clocks::new(policy, writers).unwrap();
        let mut state = lab.initial();
        for action in actions {
            let told = lab.apply(&state, &action);
            let next = told.state;
            let is_refused = matches!(told.answer, Answer::Refused(_));
            prop_assert_eq!(lab.actions(&state).contains(&action), !is_refused);
            prop_assert_eq!(is_refused, next == state);
            prop_assert!(next.now <= MAX_TICKS);
            prop_assert!(next.writers.iter().all(|writer| writer.clock.offset.abs() <= MAX_OFFSET));
            for change in &told.events {
                let is_lost = matches!(change.fate, Fate::NewestLost | Fate::ConcurrentLost);
                prop_assert!(!is_lost || told.answer == Answer::Ok);
                prop_assert!(!is_lost || !matches!(policy.order, Order::Version | Order::Vector));
                prop_assert!(change.fate != Fate::NewestLost || policy.order == Order::WallClock);
                prop_assert_eq!(change.fate == Fate::Refused, told.answer == Answer::Stale);
            }
            // Whatever neither stands in the record, nor went into it, is lost or refused; and nothing else is.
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

    /// Whatever happens to clocks, those that nobody sets only go on, and what a machine sleeps is all in which they differ.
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
    fn no_text_makes_a_link_panic(steps in "[trwadblszgho0-9~.-]{0,40}", rules in any::<bool>()) {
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
fn what_cannot_be_done_says_why() {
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
fn the_steps_to_a_moment_are_told_one_by_one_and_opened_under_every_policy() {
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
