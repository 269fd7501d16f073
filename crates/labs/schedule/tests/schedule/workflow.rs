//! Tests of the workflow lab: cron jobs and durable workflows under every fault, and what breaks when a safeguard is removed.

use machine::{Bounds, Check, Ended, LinkFault, Machine as _, Model, Transition};
use proptest::prelude::{prop, prop_assert, prop_assert_eq, proptest};
use schedule::workflow::{
    Action, Answer, Branch, Claim, Event, FaultModel, Link, Move, Need, Place, Process, Refusal, Session,
    State, Store, Stored, Tally, Task, Variant, Verdict, Views as _, Volatile, Which, Within, Workflow,
    cells, die_under, every_run, finish, finish_from, open_at_crash, points, pull_plug, variants,
};

const FIRST: Action = Action::Step(Which::First);
const SECOND: Action = Action::Step(Which::Second);

fn named(name: &str) -> Variant {
    Workflow::named(name).unwrap_or_else(|| panic!("no variant {name}")).variant
}

fn worst(variant: &Variant, within: Within) -> Verdict {
    every_run(variant, within).worst().unwrap_or_else(|| panic!("{} reaches no verdict", variant.name))
}

/// The state after these actions. Panics if an action is rejected.
fn after(lab: &Workflow, actions: &[Action]) -> State {
    actions.iter().fold(lab.initial(), |state, action| {
        let result = lab.apply(&state, action);
        assert!(!matches!(result.answer, Answer::Refused(_)), "{action:?}: {:?}", result.answer);
        result.state
    })
}

/// The crash points of a variant that lead to `verdict`.
fn crash_points(variant: &Variant, verdict: Verdict) -> Vec<(Task, Move)> {
    let points = points(variant).into_iter().filter(|point| point.run.verdict == verdict);
    points.map(|point| (point.task, point.before)).collect()
}

const ONE_CRASH: Within = Within { crashes: 1, overlaps: 0, refusals: false, rings: false };
const OVERLAPS: Within = Within { crashes: 0, overlaps: 1, refusals: false, rings: false };
const ALL: Within = Within { crashes: 2, overlaps: 2, refusals: true, rings: true };

#[test]
fn all_variants_agree_without_crashes_or_overlaps() {
    let fair = |variant: &Variant| -> Vec<Tally> {
        let cells = cells(variant).into_iter();
        cells
            .filter(|cell| matches!(cell.turn, FaultModel::None | FaultModel::Refusal | FaultModel::Ring))
            .map(|cell| cell.tally)
            .collect()
    };
    let first = fair(&variants()[0]);
    assert_eq!(first[0], Tally { done_once: 1, ..Tally::default() });
    for variant in variants() {
        assert_eq!(fair(&variant), first, "{}", variant.name);
        let within = Within { refusals: true, rings: true, ..Within::default() };
        assert!(worst(&variant, within) <= Verdict::Compensated, "{}", variant.name);
    }
}

#[test]
fn a_crash_duplicates_with_status_after_and_gets_stuck_with_status_before() {
    let (after, before) = (named("status-after"), named("status-before"));
    assert!(crash_points(&after, Verdict::Doubled).contains(&(Task::PayOut, Move::Write)));
    assert!(crash_points(&after, Verdict::Stuck).is_empty());
    // A crash after the marker is written leaves the loan stuck, whether or not it was paid.
    let stuck = crash_points(&before, Verdict::Stuck);
    assert!(stuck.contains(&(Task::PayOut, Move::Act)) && stuck.contains(&(Task::PayOut, Move::Write)));
    assert!(stuck.iter().all(|(_, before)| *before != Move::Mark));
    assert!(crash_points(&before, Verdict::Doubled).is_empty());
}

#[test]
fn a_reaper_unblocks_stuck_loans_but_duplicates_side_effects() {
    let reaped = named("status-before-with-reaper");
    assert!(crash_points(&reaped, Verdict::Stuck).is_empty());
    assert!(crash_points(&reaped, Verdict::Doubled).contains(&(Task::PayOut, Move::Write)));
    // No crash is needed: the reaper cannot distinguish a slow worker from a crashed one.
    let lab = Workflow { variant: reaped };
    let state = after(
        &lab,
        &[
            [Action::Poll, FIRST, FIRST, FIRST].as_slice(),
            &[Action::Poll, FIRST, FIRST, FIRST],
            &[Action::Poll, FIRST, Action::Lapse, Action::Poll, SECOND, SECOND, FIRST],
        ]
        .concat(),
    );
    assert_eq!((state.crashes, lab.verdict(&state)), (0, Verdict::Doubled));
    let unreaped = Workflow { variant: named("status-before") };
    let state = after(&unreaped, &[Action::Poll, FIRST]);
    assert_eq!(unreaped.apply(&state, &Action::Lapse).answer, Answer::Refused(Refusal::NothingLapses));
}

#[test]
fn overlapping_workers_pay_twice_without_an_idempotency_key() {
    for variant in variants() {
        let found = every_run(&variant, OVERLAPS);
        assert_eq!(found.paid_twice.is_some(), !variant.process.steps[4].is_keyed, "{}", variant.name);
    }
}

#[test]
fn the_repaired_cron_job_is_correct_only_with_its_safeguards() {
    let repaired = named("status-and-key");
    assert!(worst(&repaired, ALL) <= Verdict::Compensated);
    let without_keys = Variant { process: Process::loan(false), ..repaired.clone() };
    assert_eq!(worst(&without_keys, ONE_CRASH), Verdict::Doubled);
    let without_guard = Variant { is_guarded: false, ..repaired.clone() };
    assert_eq!(worst(&without_guard, ALL), Verdict::HalfDone, "a late write reverts the row");
    let without_end = Variant { claim: Claim::Mark { is_reaped: false }, ..repaired.clone() };
    assert_eq!(worst(&without_end, ONE_CRASH), Verdict::Stuck, "the claim never expires");
    // The lease only avoids wasted work. Correctness comes from the idempotency keys and the conditional update.
    let without_claim = Variant { claim: Claim::None, ..repaired.clone() };
    assert!(worst(&without_claim, ALL) <= Verdict::Compensated);
    for need in [Need::Keys, Need::GuardedWrite, Need::Lease, Need::TriesColumn, Need::DueColumn] {
        assert!(repaired.needs().contains(&need), "{need:?}");
    }
    assert!(named("durable-workflow").needs().len() < repaired.needs().len());
}

#[test]
fn the_durable_workflow_always_completes_once_or_compensates() {
    let variant = named("durable-workflow");
    for faults in FaultModel::ALL {
        assert!(worst(&variant, faults.within()) <= Verdict::Compensated, "{faults:?}");
    }
    // The largest fault budget: three crashes and three lost leases at any points, plus rejections and the timer.
    let found = every_run(&variant, Within { crashes: 3, overlaps: 3, refusals: true, rings: true });
    let verdicts: Vec<Verdict> = found.runs.iter().map(|run| run.verdict).collect();
    assert_eq!((verdicts, found.states), (vec![Verdict::Compensated, Verdict::DoneOnce], 78_026));
}

#[test]
fn without_keys_a_crash_between_paying_and_recording_pays_twice() {
    let at_paying = |name, verdict| -> Vec<Move> {
        let crash_points = crash_points(&named(name), verdict).into_iter();
        crash_points.filter(|(task, _)| *task == Task::PayOut).map(|(_, before)| before).collect()
    };
    assert_eq!(at_paying("durable-workflow-without-keys", Verdict::Doubled), [Move::Write]);
    assert_eq!(at_paying("durable-workflow-without-keys", Verdict::DoneOnce), [Move::Act]);
    assert_eq!(at_paying("durable-workflow", Verdict::DoneOnce), [Move::Act, Move::Write]);
}

/// Actions that reserve, pay and record the payout in the durable workflow, then crash the worker and start a new one.
const PAID_THEN_RESTARTED: [Action; 14] = [
    Action::Poll,
    FIRST,
    FIRST,
    FIRST,
    FIRST,
    FIRST,
    FIRST,
    Action::Sign,
    FIRST,
    FIRST,
    FIRST,
    Action::Crash,
    Action::Lapse,
    Action::Poll,
];

#[test]
fn completed_steps_are_replayed_without_side_effects_after_a_crash() {
    let lab = Workflow { variant: named("durable-workflow-without-keys") };
    let mut state = after(&lab, &PAID_THEN_RESTARTED);
    let outside = state.outside;
    for task in [Task::CheckIdentity, Task::AskBureau, Task::ReserveMoney, Task::AwaitSignature, Task::PayOut]
    {
        let result = lab.apply(&state, &FIRST);
        assert_eq!((result.answer, result.state.outside), (Answer::Replayed(task), outside));
        state = result.state;
    }
    assert_eq!(lab.apply(&state, &FIRST).answer, Answer::Did(Task::Notify));
}

#[test]
fn code_that_reads_the_clock_gets_stuck_on_replay() {
    let lab = Workflow { variant: named("workflow-that-reads-the-clock") };
    let state = after(&lab, &[&PAID_THEN_RESTARTED[..], &[FIRST, FIRST]].concat());
    let result = lab.apply(&state, &FIRST);
    assert_eq!(result.answer, Answer::NonDeterministic(Task::ReserveMoney));
    let state = result.state;
    assert_eq!(lab.verdict(&state), Verdict::Stuck);
    assert_eq!(lab.apply(&state, &Action::Poll).answer, Answer::Refused(Refusal::Unfit));
    let Stored::History { events, .. } = lab.view(&state).stored else { panic!("it keeps a history") };
    assert!(events.contains(&Event::Took(Branch::Today)) && events.ends_with(&[Event::NonDeterministic]));
    // Getting stuck needs both the clock read and a replay.
    let without = Variant { store: Store::History { reads_clock: false }, ..lab.variant.clone() };
    assert_eq!(worst(&lab.variant, ONE_CRASH), Verdict::Stuck);
    assert_eq!(worst(&without, ONE_CRASH), Verdict::DoneOnce);
    assert_eq!(worst(&lab.variant, Within::default()), Verdict::DoneOnce);
}

#[test]
fn recorded_attempts_and_timers_survive_a_crash() {
    let lab = Workflow { variant: named("durable-workflow") };
    let refuse = Action::Refuse(Which::First);
    let again = [Action::Crash, Action::Lapse, Action::Poll, FIRST];
    let begin = [Action::Poll, FIRST, FIRST, refuse, FIRST, refuse];
    // The worker crashes after, or before, recording the second rejection. One more rejection follows.
    let written = after(&lab, &[&begin[..], &[FIRST], &again, &[refuse, FIRST]].concat());
    assert_eq!(lab.view(&written).place, Place::Next(Task::Decline));
    let unwritten = after(&lab, &[&begin[..], &again, &[refuse, FIRST]].concat());
    assert_eq!(lab.view(&unwritten).place, Place::Next(Task::AskBureau));
    // The timer fires while no worker is active.
    let reserved = [Action::Poll, FIRST, FIRST, FIRST, FIRST, FIRST, FIRST, Action::Crash, Action::Ring];
    let state = after(&lab, &reserved);
    let Stored::History { events, .. } = lab.view(&state).stored else { panic!("it keeps a history") };
    assert!(events.ends_with(&[Event::TimerStarted, Event::TimerRang]), "{events:?}");
    assert_eq!(lab.verdict(&lab.end(&state)), Verdict::Compensated);
}

#[test]
fn removing_retries_the_timer_or_compensation_changes_the_verdict() {
    let variant = named("durable-workflow");
    let with = |change: fn(&mut Process)| {
        let mut variant = variant.clone();
        change(&mut variant.process);
        Workflow { variant }
    };
    let refused_once = [Action::Poll, FIRST, FIRST, Action::Refuse(Which::First), FIRST];
    let ends = |lab: &Workflow| lab.verdict(&lab.end(&after(lab, &refused_once)));
    assert_eq!(ends(&with(|_| ())), Verdict::DoneOnce);
    assert_eq!(ends(&with(|process| process.steps[1].tries = 1)), Verdict::Compensated);

    let rings = Within { rings: true, ..Within::default() };
    assert_eq!(worst(&variant, rings), Verdict::Compensated);
    assert_eq!(worst(&with(|process| process.steps[3].has_timer = false).variant, rings), Verdict::DoneOnce);
    // Without the release step, the loan is declined but the funds stay reserved.
    let kept = with(|process| process.undo[0].task = Task::CheckIdentity);
    assert_eq!(worst(&kept.variant, rings), Verdict::HalfDone);
}

/// A model of every run with at most one crash and one overlap. Each bit of a transition's marks is a violated invariant.
struct Invariants(Workflow);

const ACTIONS: [Action; 9] = [
    Action::Poll,
    FIRST,
    SECOND,
    Action::Refuse(Which::First),
    Action::Refuse(Which::Second),
    Action::Crash,
    Action::Lapse,
    Action::Sign,
    Action::Ring,
];

impl Model for Invariants {
    type State = State;
    const MARKS: usize = 5;
    const EDGES: usize = 0;

    fn initial(&self) -> State {
        self.0.initial()
    }

    fn actions(&self) -> u16 {
        9
    }

    fn pack(&self, state: &State) -> u64 {
        state.pack()
    }

    fn unpack(&self, packed: u64) -> State {
        State::unpack(packed)
    }

    fn step(&self, from: &State, action: u16) -> Option<Transition<State>> {
        let result = self.0.apply(from, &ACTIONS[usize::from(action)]);
        let to = result.state;
        if matches!(result.answer, Answer::Refused(_)) || to.crashes > 1 || to.overlaps > 1 {
            return None;
        }
        let (was, is) = (self.0.verdict(from), self.0.verdict(&to));
        let is_stuck = was == Verdict::Stuck;
        let seen = [
            is_stuck && is != was,
            // A stuck run cannot advance, except that an engine still records the signature or the timer.
            is_stuck
                && result.answer != Answer::Signed
                && result.answer != Answer::Rang
                && to.durable.place != from.durable.place,
            // Without further faults, every run reaches a final verdict.
            self.0.verdict(&self.0.end(&to)) == Verdict::Running,
            was == Verdict::Doubled && is != was,
            State::unpack(to.pack()) != to,
        ];
        let marks = seen.iter().rev().fold(0, |marks, &is_seen| marks << 1 | u64::from(is_seen));
        Some(Transition { to, marks, edge: None })
    }
}

#[test]
fn stuck_runs_stay_stuck_and_all_others_terminate() {
    let mut states = Vec::new();
    for variant in variants() {
        let name = variant.name;
        let mut check = Check::new(Invariants(Workflow { variant }), Bounds::default());
        assert_eq!(check.run(u64::MAX), Ended::Done);
        for mark in 0..Invariants::MARKS {
            let path = check.first(mark).map(|witness| check.path(witness));
            let path = path.map(|path| path.iter().map(|&at| ACTIONS[usize::from(at)]).collect::<Vec<_>>());
            assert_eq!(path, None, "{name} violates invariant {mark}");
        }
        states.push(check.progress().states);
    }
    assert_eq!(states, [2847, 3366, 5942, 3393, 5123, 8552, 6911]);
}

#[test]
fn each_reported_link_replays_to_its_verdict() {
    let mut session = Session::new(Workflow { variant: named("status-before") });
    for variant in variants() {
        let found = cells(&variant).into_iter().map(|cell| cell.found).chain([every_run(&variant, ALL)]);
        let runs = found.flat_map(|found| found.runs.into_iter().chain(found.paid_twice));
        for run in runs.chain(points(&variant).into_iter().map(|point| point.run)) {
            session.open(&run.link).unwrap();
            assert_eq!(session.lab().variant, variant);
            assert_eq!(session.lab().verdict(session.state()), run.verdict, "{}", run.link);
            assert_eq!(session.timeline().len(), run.length as usize + 1, "{}", run.link);
        }
    }
}

#[test]
fn prospects_mark_the_verdict_that_the_run_reaches() {
    for variant in variants() {
        let session = Session::new(Workflow { variant });
        let right: Vec<Verdict> =
            session.prospects().into_iter().filter(|it| it.right).map(|it| it.verdict).collect();
        assert_eq!(right, [Verdict::DoneOnce]);
    }
    let mut session = Session::new(Workflow { variant: named("status-before") });
    session.open("1.workflow.p~s~x").unwrap();
    assert!(session.prospects().iter().any(|it| it.right && it.verdict == Verdict::Stuck));
}

#[test]
fn a_nondeterministic_workflow_resumes_once_the_code_is_fixed() {
    let mut session = Session::new(Workflow { variant: named("workflow-that-reads-the-clock") });
    // The funds are reserved before closing time. The worker crashes, and the next one replays after closing time.
    session.open("1.workflow.p~s6~x~l~p~s3...workflow-that-reads-the-clock").unwrap();
    assert_eq!(session.lab().verdict(session.state()), Verdict::Stuck);
    assert_eq!(session.act(&Action::Poll).unwrap().answer, Answer::Refused(Refusal::Unfit));
    assert_eq!(session.act(&Action::Fix).unwrap().answer, Answer::Fixed);
    assert_eq!(session.act(&Action::Fix).unwrap().answer, Answer::Refused(Refusal::NothingToFix));
    assert!(
        session.lab().view(session.state()).lines.iter().all(|line| !line.code.contains("now() < closing"))
    );
    finish(&mut session).unwrap();
    assert_eq!(session.lab().verdict(session.state()), Verdict::DoneOnce);
    // The fix is permanent: a later crash does not get the run stuck again.
    let link = session.link("").unwrap();
    session.open(&link).unwrap();
    session.back();
    assert_eq!(session.act(&Action::Crash).unwrap().answer, Answer::Crashed);
    finish(&mut session).unwrap();
    assert_eq!(session.lab().verdict(session.state()), Verdict::DoneOnce);
}

#[test]
fn resetting_the_marker_unblocks_the_loan_but_can_duplicate_a_side_effect() {
    let after_reset = |steps: &str| {
        let mut session = Session::new(Workflow { variant: named("status-before") });
        session.open(&format!("1.workflow.{steps}~x~m...status-before")).unwrap();
        finish(&mut session).unwrap();
        session.lab().verdict(session.state())
    };
    // The operator who resets the marker cannot see whether the funds were reserved before the crash.
    assert_eq!(after_reset("p~s3~p~s3~p~s"), Verdict::DoneOnce);
    assert_eq!(after_reset("p~s3~p~s3~p~s2"), Verdict::Doubled);
}

/// Runs each variant without faults, then injects a crash at each state of that run.
#[test]
fn a_crash_at_any_state_matches_the_verdict_of_its_crash_point() {
    for variant in variants() {
        let mut session = Session::new(Workflow { variant: variant.clone() });
        finish_from(&mut session, 0).unwrap();
        let scenes = session.screen(None).scenes;
        assert_eq!(scenes.last().map(|scene| scene.verdict), Some(Verdict::DoneOnce));
        for scene in &scenes {
            let answer = pull_plug(&mut session, scene.number).unwrap();
            let found = session.lab().verdict(session.state());
            let Some(worker) = scene.workers[0] else {
                assert_eq!(found, Verdict::DoneOnce, "{}: {answer:?}", variant.name);
                continue;
            };
            let points = points(&variant);
            let mut at =
                points.iter().filter(|point| (point.task, point.before) == (worker.task, worker.next));
            let point = at.next().unwrap_or_else(|| panic!("no crash point for {worker:?}"));
            // A replaying worker is on a step that has already completed, so that step's crash point does not apply.
            if !worker.is_replaying {
                assert_eq!(found, point.run.verdict, "{}: {worker:?}", variant.name);
            }
        }
    }
}

#[test]
fn the_same_crash_can_be_repeated_under_another_variant() {
    let mut session = Session::new(Workflow { variant: named("status-after") });
    let mut under = |name: &str| {
        die_under(&mut session, &named(name)).unwrap();
        let scenes = session.screen(None).scenes;
        let death = scenes.iter().position(|scene| scene.answer == Some(Answer::Crashed)).unwrap();
        let worker = scenes[death - 1].workers[0].unwrap();
        (worker.task, worker.next, session.lab().verdict(session.state()))
    };
    // There is no earlier crash to repeat, so the default is used: between paying and recording.
    assert_eq!(under("status-after"), (Task::PayOut, Move::Write, Verdict::Doubled));
    assert_eq!(under("durable-workflow-without-keys"), (Task::PayOut, Move::Write, Verdict::Doubled));
    assert_eq!(under("durable-workflow"), (Task::PayOut, Move::Write, Verdict::DoneOnce));
    let mut session = Session::new(Workflow { variant: named("status-after") });
    session.open("1.workflow.p~s2~p~s2~p~s~x").unwrap();
    die_under(&mut session, &named("status-before")).unwrap();
    let scenes = session.screen(None).scenes;
    let worker = scenes[scenes.len() - 2].workers[0].unwrap();
    assert_eq!((worker.task, worker.next), (Task::ReserveMoney, Move::Write));
}

#[test]
fn the_listing_marks_one_line_per_active_worker() {
    for variant in variants() {
        let lab = Workflow { variant };
        let (mut state, mut moves) = (lab.initial(), 0);
        while !matches!(lab.verdict(&state), Verdict::DoneOnce) {
            let lines = lab.view(&state).lines;
            let current_lines = lines.iter().filter(|line| line.is_next[0]).count();
            assert_eq!(current_lines, usize::from(state.volatile.workers[0].is_some()), "{lines:?}");
            let next = [FIRST, Action::Sign, Action::Poll].map(|action| lab.apply(&state, &action));
            let next = next.into_iter().find(|result| !matches!(result.answer, Answer::Refused(_)));
            (state, moves) = (next.expect("a fair run has a next action").state, moves + 1);
            assert!(moves < 40);
        }
    }
}

#[test]
fn links_round_trip_and_invalid_ones_are_rejected() {
    for variant in variants() {
        let link = Link { rules: Some(variant), ..Link::to(ACTIONS.to_vec()) };
        assert_eq!(Link::read(&link.write().unwrap()), Ok(link));
    }
    for (text, fault) in [
        ("1.workflow.s...no-such", LinkFault::Broken),
        ("1.workflow.s...", LinkFault::Broken),
        ("1.workflow.q", LinkFault::Broken),
        ("1.workflow.x2", LinkFault::Broken),
        ("1.workflow.p~~s", LinkFault::Broken),
        ("1.workflow.s99999999999", LinkFault::Broken),
        ("1.workflow.s3000", LinkFault::TooLong),
        ("1.workflow.ป", LinkFault::Broken),
        ("2.workflow.p", LinkFault::Newer),
        ("1.delivery.s", LinkFault::OtherLab),
    ] {
        assert_eq!(Link::read(text), Err(fault), "{text}");
    }
    // This link parses, but cannot be replayed because the second worker is not active.
    let mut session = Session::new(Workflow { variant: named("status-after") });
    session.open("1.workflow.p").unwrap();
    assert_eq!(session.open("1.workflow.p~t"), Err(LinkFault::Broken));
    assert_eq!(session.state().volatile.workers[0].map(|worker| worker.next), Some(Move::Act));
}

proptest! {
    /// On any path, a crash preserves the durable state and the side effects, and a rejected action changes nothing.
    #[test]
    fn crashes_keep_durable_state_and_rejected_actions_change_nothing(
        number in 0..variants().len(),
        actions in prop::collection::vec(prop::sample::select(ACTIONS.to_vec()), 0..80),
    ) {
        let lab = Workflow { variant: variants().swap_remove(number) };
        let mut state = lab.initial();
        for action in actions {
            let result = lab.apply(&state, &action);
            let next = result.state;
            let is_refused = matches!(result.answer, Answer::Refused(_));
            prop_assert_eq!(next == state, is_refused, "{:?}", result.answer);
            prop_assert_eq!(lab.actions(&state).contains(&action), !is_refused);
            if result.answer == Answer::Crashed {
                prop_assert_eq!((next.durable, next.outside), (state.durable, state.outside));
                prop_assert_eq!(next.volatile, Volatile::default());
            }
            prop_assert!(next.outside.times.iter().zip(&state.outside.times).all(|(now, before)| now >= before));
            prop_assert_eq!(lab.view(&next).lines.iter().filter(|line| line.task.is_some()).count(), 8);
            state = next;
        }
    }

    /// A link comes from the address bar, so it can contain anything.
    #[test]
    fn arbitrary_links_do_not_panic(text in "1\\.workflow\\.[pstfgxlcr0-9~.a-z-]{0,60}") {
        let mut session = Session::new(Workflow { variant: named("durable-workflow") });
        if session.open(&text).is_err() {
            prop_assert_eq!(*session.state(), State::default(), "a rejected link leaves the session unchanged");
        }
    }
}

#[test]
fn finish_reaches_the_predicted_final_state_after_a_crash() {
    for variant in variants() {
        let mut session = Session::new(Workflow { variant: variant.clone() });
        for point in points(&variant) {
            open_at_crash(&mut session, &point.run.link).unwrap();
            let screen = session.screen(None);
            let here = screen.moments.iter().find(|moment| moment.place == "here").unwrap();
            assert_eq!((here.answer, screen.answer), (Some(Answer::Crashed), None), "{}", point.run.link);
            let end = session.lab().end(session.state());
            let answer = finish(&mut session).unwrap();
            assert_eq!((*session.state(), session.screen(Some(answer)).view.fair), (end, None));
            assert_eq!(session.lab().verdict(&end), point.run.verdict, "{}", point.run.link);
            // Once the run is over, `finish` returns a rejection and adds nothing to the history.
            let moments = session.timeline().len();
            assert!(matches!(finish(&mut session).unwrap(), Answer::Refused(_)), "{}", point.run.link);
            assert_eq!(session.timeline().len(), moments);
        }
    }
}
