//! A loan run by cron machines and by durable workflows: every death and every fault, and what removing a protection breaks.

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
    every_run(variant, within).worst().unwrap_or_else(|| panic!("{} comes to nothing", variant.name))
}

/// The state after these actions, none of which is refused.
fn after(lab: &Workflow, actions: &[Action]) -> State {
    actions.iter().fold(lab.initial(), |state, action| {
        let told = lab.apply(&state, action);
        assert!(!matches!(told.answer, Answer::Refused(_)), "{action:?}: {:?}", told.answer);
        told.state
    })
}

/// Deaths at each place of a variant, by what comes of them.
fn deaths(variant: &Variant, verdict: Verdict) -> Vec<(Task, Move)> {
    let points = points(variant).into_iter().filter(|point| point.run.verdict == verdict);
    points.map(|point| (point.task, point.before)).collect()
}

const DIES_ONCE: Within = Within { crashes: 1, overlaps: 0, refusals: false, rings: false };
const OVERLAPS: Within = Within { crashes: 0, overlaps: 1, refusals: false, rings: false };
const ALL: Within = Within { crashes: 2, overlaps: 2, refusals: true, rings: true };

#[test]
fn where_no_worker_dies_and_none_overlaps_all_variants_come_to_the_same() {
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
fn a_status_written_after_the_step_doubles_it_and_one_written_before_leaves_it_stuck() {
    let (after, before) = (named("status-after"), named("status-before"));
    assert!(deaths(&after, Verdict::Doubled).contains(&(Task::PayOut, Move::Write)));
    assert!(deaths(&after, Verdict::Stuck).is_empty());
    // Whatever was marked is stuck, paid or not.
    let stuck = deaths(&before, Verdict::Stuck);
    assert!(stuck.contains(&(Task::PayOut, Move::Act)) && stuck.contains(&(Task::PayOut, Move::Write)));
    assert!(stuck.iter().all(|(_, before)| *before != Move::Mark));
    assert!(deaths(&before, Verdict::Doubled).is_empty());
}

#[test]
fn a_reaper_frees_what_was_stuck_and_doubles_what_was_done() {
    let reaped = named("status-before-with-reaper");
    assert!(deaths(&reaped, Verdict::Stuck).is_empty());
    assert!(deaths(&reaped, Verdict::Doubled).contains(&(Task::PayOut, Move::Write)));
    // Nobody has to die: a worker that is slow looks dead.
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
fn two_polls_that_overlap_pay_twice_unless_the_outside_knows_the_key() {
    for variant in variants() {
        let found = every_run(&variant, OVERLAPS);
        assert_eq!(found.paid_twice.is_some(), !variant.process.steps[4].is_keyed, "{}", variant.name);
    }
}

#[test]
fn the_repaired_cron_machine_is_right_and_needs_what_it_lists() {
    let repaired = named("status-and-key");
    assert!(worst(&repaired, ALL) <= Verdict::Compensated);
    let without_keys = Variant { process: Process::loan(false), ..repaired.clone() };
    assert_eq!(worst(&without_keys, DIES_ONCE), Verdict::Doubled);
    let without_guard = Variant { is_guarded: false, ..repaired.clone() };
    assert_eq!(worst(&without_guard, ALL), Verdict::HalfDone, "a late write sets the row back");
    let without_end = Variant { claim: Claim::Mark { is_reaped: false }, ..repaired.clone() };
    assert_eq!(worst(&without_end, DIES_ONCE), Verdict::Stuck, "a claim that never runs out");
    // The lease saves work; what makes it right are the keys and the guarded write.
    let without_claim = Variant { claim: Claim::None, ..repaired.clone() };
    assert!(worst(&without_claim, ALL) <= Verdict::Compensated);
    for need in [Need::Keys, Need::GuardedWrite, Need::Lease, Need::TriesColumn, Need::DueColumn] {
        assert!(repaired.needs().contains(&need), "{need:?}");
    }
    assert!(named("durable-workflow").needs().len() < repaired.needs().len());
}

#[test]
fn the_durable_workflow_is_done_once_or_undone_in_every_run() {
    let variant = named("durable-workflow");
    for faults in FaultModel::ALL {
        assert!(worst(&variant, faults.within()) <= Verdict::Compensated, "{faults:?}");
    }
    // As often as the lab counts: three deaths and three lost leases, wherever they fall, with every refusal and the timer.
    let found = every_run(&variant, Within { crashes: 3, overlaps: 3, refusals: true, rings: true });
    let verdicts: Vec<Verdict> = found.runs.iter().map(|run| run.verdict).collect();
    assert_eq!((verdicts, found.states), (vec![Verdict::Compensated, Verdict::DoneOnce], 78_026));
}

#[test]
fn without_keys_the_durable_workflow_pays_twice_at_the_one_place_between_paying_and_recording() {
    let at_paying = |name, verdict| -> Vec<Move> {
        let deaths = deaths(&named(name), verdict).into_iter();
        deaths.filter(|(task, _)| *task == Task::PayOut).map(|(_, before)| before).collect()
    };
    assert_eq!(at_paying("durable-workflow-without-keys", Verdict::Doubled), [Move::Write]);
    assert_eq!(at_paying("durable-workflow-without-keys", Verdict::DoneOnce), [Move::Act]);
    assert_eq!(at_paying("durable-workflow", Verdict::DoneOnce), [Move::Act, Move::Write]);
}

/// The durable workflow with the money reserved, paid and recorded, and its worker dead.
const PAID_AND_DEAD: [Action; 14] = [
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
fn after_a_death_completed_steps_are_answered_from_the_history_and_done_no_second_time() {
    let lab = Workflow { variant: named("durable-workflow-without-keys") };
    let mut state = after(&lab, &PAID_AND_DEAD);
    let outside = state.outside;
    for task in [Task::CheckIdentity, Task::AskBureau, Task::ReserveMoney, Task::AwaitSignature, Task::PayOut]
    {
        let told = lab.apply(&state, &FIRST);
        assert_eq!((told.answer, told.state.outside), (Answer::Replayed(task), outside));
        state = told.state;
    }
    assert_eq!(lab.apply(&state, &FIRST).answer, Answer::Did(Task::Notify));
}

#[test]
fn code_that_reads_the_clock_no_longer_fits_its_history_and_is_stuck_with_its_code() {
    let lab = Workflow { variant: named("workflow-that-reads-the-clock") };
    let state = after(&lab, &[&PAID_AND_DEAD[..], &[FIRST, FIRST]].concat());
    let told = lab.apply(&state, &FIRST);
    assert_eq!(told.answer, Answer::NonDeterministic(Task::ReserveMoney));
    let state = told.state;
    assert_eq!(lab.verdict(&state), Verdict::Stuck);
    assert_eq!(lab.apply(&state, &Action::Poll).answer, Answer::Refused(Refusal::Unfit));
    let Stored::History { events, .. } = lab.view(&state).stored else { panic!("it keeps a history") };
    assert!(events.contains(&Event::Took(Branch::Today)) && events.ends_with(&[Event::NonDeterministic]));
    // Reading the clock is the cause: without it, or without a replay, nothing is stuck.
    let without = Variant { store: Store::History { reads_clock: false }, ..lab.variant.clone() };
    assert_eq!(worst(&lab.variant, DIES_ONCE), Verdict::Stuck);
    assert_eq!(worst(&without, DIES_ONCE), Verdict::DoneOnce);
    assert_eq!(worst(&lab.variant, Within::default()), Verdict::DoneOnce);
}

#[test]
fn tries_and_timers_outlive_the_worker_as_far_as_they_were_written() {
    let lab = Workflow { variant: named("durable-workflow") };
    let refuse = Action::Refuse(Which::First);
    let again = [Action::Crash, Action::Lapse, Action::Poll, FIRST];
    let begin = [Action::Poll, FIRST, FIRST, refuse, FIRST, refuse];
    // The second refusal is written, or not, when the worker dies; then two more come.
    let written = after(&lab, &[&begin[..], &[FIRST], &again, &[refuse, FIRST]].concat());
    assert_eq!(lab.view(&written).place, Place::Next(Task::Decline));
    let unwritten = after(&lab, &[&begin[..], &again, &[refuse, FIRST]].concat());
    assert_eq!(lab.view(&unwritten).place, Place::Next(Task::AskBureau));
    // Nobody is at work when the timer rings.
    let reserved = [Action::Poll, FIRST, FIRST, FIRST, FIRST, FIRST, FIRST, Action::Crash, Action::Ring];
    let state = after(&lab, &reserved);
    let Stored::History { events, .. } = lab.view(&state).stored else { panic!("it keeps a history") };
    assert!(events.ends_with(&[Event::TimerStarted, Event::TimerRang]), "{events:?}");
    assert_eq!(lab.verdict(&lab.end(&state)), Verdict::Compensated);
}

#[test]
fn without_its_tries_its_timer_or_its_compensation_the_process_ends_otherwise() {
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
    // Nothing gives the money free: the customer is told, and it stays reserved.
    let kept = with(|process| process.undo[0].task = Task::CheckIdentity);
    assert_eq!(worst(&kept.variant, rings), Verdict::HalfDone);
}

/// Everything that can be done with a variant, with one death and one overlap; marks are what must never be seen.
struct Whole(Workflow);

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

impl Model for Whole {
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
        let told = self.0.apply(from, &ACTIONS[usize::from(action)]);
        let to = told.state;
        if matches!(told.answer, Answer::Refused(_)) || to.crashes > 1 || to.overlaps > 1 {
            return None;
        }
        let (was, is) = (self.0.verdict(from), self.0.verdict(&to));
        let is_stuck = was == Verdict::Stuck;
        let seen = [
            is_stuck && is != was,
            // An engine still notes a signature, or that the timer rang; no worker completes a step.
            is_stuck
                && told.answer != Answer::Signed
                && told.answer != Answer::Rang
                && to.durable.place != from.durable.place,
            // Stuck is the only way not to end: every other state does, where the world is fair.
            self.0.verdict(&self.0.end(&to)) == Verdict::Running,
            was == Verdict::Doubled && is != was,
            State::unpack(to.pack()) != to,
        ];
        let marks = seen.iter().rev().fold(0, |marks, &is_seen| marks << 1 | u64::from(is_seen));
        Some(Transition { to, marks, edge: None })
    }
}

#[test]
fn what_is_called_stuck_never_moves_again_and_everything_else_ends() {
    let mut states = Vec::new();
    for variant in variants() {
        let name = variant.name;
        let mut check = Check::new(Whole(Workflow { variant }), Bounds::default());
        assert_eq!(check.run(u64::MAX), Ended::Done);
        for mark in 0..Whole::MARKS {
            let path = check.first(mark).map(|witness| check.path(witness));
            let path = path.map(|path| path.iter().map(|&at| ACTIONS[usize::from(at)]).collect::<Vec<_>>());
            assert_eq!(path, None, "{name} shows {mark}");
        }
        states.push(check.progress().states);
    }
    assert_eq!(states, [2847, 3366, 5942, 3393, 5123, 8552, 6911]);
}

#[test]
fn each_run_that_was_found_is_played_by_its_link_to_the_verdict_it_is_told_for() {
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
fn a_run_ends_as_it_was_told_beforehand() {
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
fn a_workflow_that_does_not_fit_its_history_goes_on_once_the_code_is_corrected() {
    let mut session = Session::new(Workflow { variant: named("workflow-that-reads-the-clock") });
    // The money is reserved while the office is open; the worker dies, and the next one finds it closed.
    session.open("1.workflow.p~s6~x~l~p~s3...workflow-that-reads-the-clock").unwrap();
    assert_eq!(session.lab().verdict(session.state()), Verdict::Stuck);
    assert_eq!(session.act(&Action::Poll).unwrap().answer, Answer::Refused(Refusal::Unfit));
    assert_eq!(session.act(&Action::Mend).unwrap().answer, Answer::Mended);
    assert_eq!(session.act(&Action::Mend).unwrap().answer, Answer::Refused(Refusal::NothingToMend));
    assert!(
        session.lab().view(session.state()).lines.iter().all(|line| !line.code.contains("now() < closing"))
    );
    finish(&mut session).unwrap();
    assert_eq!(session.lab().verdict(session.state()), Verdict::DoneOnce);
    // It is the same code from then on: another death later does not stop it again.
    let link = session.link("").unwrap();
    session.open(&link).unwrap();
    session.back();
    assert_eq!(session.act(&Action::Crash).unwrap().answer, Answer::Crashed);
    finish(&mut session).unwrap();
    assert_eq!(session.lab().verdict(session.state()), Verdict::DoneOnce);
}

#[test]
fn a_mark_that_is_set_back_by_hand_lets_the_loan_go_on_and_may_pay_twice() {
    let mended = |steps: &str| {
        let mut session = Session::new(Workflow { variant: named("status-before") });
        session.open(&format!("1.workflow.{steps}~x~m...status-before")).unwrap();
        finish(&mut session).unwrap();
        session.lab().verdict(session.state())
    };
    // Who sets it back cannot see whether the money was reserved before the worker died.
    assert_eq!(mended("p~s3~p~s3~p~s"), Verdict::DoneOnce);
    assert_eq!(mended("p~s3~p~s3~p~s2"), Verdict::Doubled);
}

/// Runs a variant undisturbed and pulls the plug at each of its moments.
#[test]
fn the_plug_is_pulled_at_any_moment_of_a_run_and_what_comes_of_it_is_what_the_places_to_die_say() {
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
            let point = at.next().unwrap_or_else(|| panic!("no place for {worker:?}"));
            // A code that is answered from its history stands at places that it has passed: a death there is none of a step.
            if !worker.is_replaying {
                assert_eq!(found, point.run.verdict, "{}: {worker:?}", variant.name);
            }
        }
    }
}

#[test]
fn the_same_death_is_shown_under_another_variant() {
    let mut session = Session::new(Workflow { variant: named("status-after") });
    let mut under = |name: &str| {
        die_under(&mut session, &named(name)).unwrap();
        let scenes = session.screen(None).scenes;
        let death = scenes.iter().position(|scene| scene.answer == Some(Answer::Crashed)).unwrap();
        let worker = scenes[death - 1].workers[0].unwrap();
        (worker.task, worker.next, session.lab().verdict(session.state()))
    };
    // Nobody died yet: it is the death between paying and writing.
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
fn each_worker_stands_at_one_line_of_the_code_and_none_where_none_is_at_work() {
    for variant in variants() {
        let lab = Workflow { variant };
        let (mut state, mut moves) = (lab.initial(), 0);
        while !matches!(lab.verdict(&state), Verdict::DoneOnce) {
            let lines = lab.view(&state).lines;
            let stands = lines.iter().filter(|line| line.is_next[0]).count();
            assert_eq!(stands, usize::from(state.volatile.workers[0].is_some()), "{lines:?}");
            let next = [FIRST, Action::Sign, Action::Poll].map(|action| lab.apply(&state, &action));
            let next = next.into_iter().find(|told| !matches!(told.answer, Answer::Refused(_)));
            (state, moves) = (next.expect("a fair run goes on").state, moves + 1);
            assert!(moves < 40);
        }
    }
}

#[test]
fn links_are_read_as_they_were_written_and_hostile_ones_are_refused() {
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
    // Read, but not possible: the second worker is not at work.
    let mut session = Session::new(Workflow { variant: named("status-after") });
    session.open("1.workflow.p").unwrap();
    assert_eq!(session.open("1.workflow.p~t"), Err(LinkFault::Broken));
    assert_eq!(session.state().volatile.workers[0].map(|worker| worker.next), Some(Move::Act));
}

proptest! {
    /// On any path: a crash keeps what is durable and what happened outside, and what is refused changes nothing.
    #[test]
    fn what_is_durable_survives_and_what_is_refused_changes_nothing(
        number in 0..variants().len(),
        actions in prop::collection::vec(prop::sample::select(ACTIONS.to_vec()), 0..80),
    ) {
        let lab = Workflow { variant: variants().swap_remove(number) };
        let mut state = lab.initial();
        for action in actions {
            let told = lab.apply(&state, &action);
            let next = told.state;
            let is_refused = matches!(told.answer, Answer::Refused(_));
            prop_assert_eq!(next == state, is_refused, "{:?}", told.answer);
            prop_assert_eq!(lab.actions(&state).contains(&action), !is_refused);
            if told.answer == Answer::Crashed {
                prop_assert_eq!((next.durable, next.outside), (state.durable, state.outside));
                prop_assert_eq!(next.volatile, Volatile::default());
            }
            prop_assert!(next.outside.times.iter().zip(&state.outside.times).all(|(now, before)| now >= before));
            prop_assert_eq!(lab.view(&next).lines.iter().filter(|line| line.task.is_some()).count(), 8);
            state = next;
        }
    }

    /// Whatever stands in the address bar.
    #[test]
    fn no_link_is_a_panic(text in "1\\.workflow\\.[pstfgxlcr0-9~.a-z-]{0,60}") {
        let mut session = Session::new(Workflow { variant: named("durable-workflow") });
        if session.open(&text).is_err() {
            prop_assert_eq!(*session.state(), State::default(), "what is refused leaves the session as it was");
        }
    }
}

#[test]
fn a_run_that_is_finished_comes_to_the_end_that_was_told_also_after_a_crash() {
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
            // Where all is over, a poll says so and makes no moment.
            let moments = session.timeline().len();
            assert!(matches!(finish(&mut session).unwrap(), Answer::Refused(_)), "{}", point.run.link);
            assert_eq!(session.timeline().len(), moments);
        }
    }
}
