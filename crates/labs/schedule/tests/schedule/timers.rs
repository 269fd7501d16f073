//! Tests of the timers lab: which claim queries lose or duplicate a timer, and that removing the cause fixes each problem.

use machine::{LinkFault, Machine as _};
use proptest::prelude::{Strategy, any, prop, prop_assert, prop_assert_eq, proptest};
use schedule::timers::{
    Action, Answer, Backlog, Claim, FaultModel, First, Index, Link, MAX_POLLS, MAX_TICKS, Next, Refusal,
    Session, State, Status, TIMERS, Timers, Variant, Verdict, Views as _, Within, aftermath, cells,
    every_run, finish, points, variants, visits,
};
use std::collections::BTreeSet;

fn named(name: &str) -> Variant {
    Timers::named(name).unwrap_or_else(|| panic!("no variant {name}")).variant
}

fn worst(variant: Variant, faults: FaultModel) -> Verdict {
    every_run(&variant, faults.within())
        .worst()
        .unwrap_or_else(|| panic!("{} reaches no verdict", variant.name))
}

/// The lab and its state after these steps. Panics if a step is rejected.
fn play(variant: Variant, steps: &str) -> (Timers, State) {
    let mut session = Session::new(Timers { variant });
    session.open(&format!("1.timers.{steps}")).unwrap_or_else(|fault| panic!("{steps}: {fault:?}"));
    (*session.lab(), *session.state())
}

const ALL: Within = Within { deaths: 2, is_slow: true };

#[test]
fn without_a_lease_a_crash_silently_loses_the_timer() {
    let naive = named("claimed-without-lease");
    assert_eq!(worst(naive, FaultModel::Crash), Verdict::Silent);
    let (lab, state) = play(naive, "p0~s0~x0~t9");
    assert_eq!((lab.verdict_of(&state, 0), lab.overdue(&state)), (Verdict::Silent, 0));
    // The loss needs both the missing lease and the crash.
    assert_eq!(worst(Variant { claim: Claim::Lease, ..naive }, FaultModel::Crash), Verdict::Absorbed);
    assert_eq!(worst(naive, FaultModel::None), Verdict::Once);
    assert_eq!(worst(naive, FaultModel::SlowWork), Verdict::Once);
}

/// Steps after which worker 0 holds the first timer, and the second timer has fired.
const HOLDS_FIRST_TIMER: &str = "p0~s0~t~p1~s1~s1~s1";

#[test]
fn a_restarted_worker_fires_the_timer_only_if_leases_are_checked() {
    let run = |name: &str| {
        let mut session = Session::new(Timers { variant: named(name) });
        session
            .open(&format!("1.timers.{HOLDS_FIRST_TIMER}...{name}"))
            .unwrap_or_else(|fault| panic!("{fault:?}"));
        aftermath(&mut session, &Action::Die(0)).unwrap_or_else(|_| panic!("{name}: the history is full"));
        session.screen(None).scenes
    };
    let fired_at =
        |name| run(name).iter().find(|scene| scene.answer == Some(Answer::Rang(0))).map(|scene| scene.now);
    // The timer is due at tick 0 and leased through tick 2, so it fires at tick 3.
    assert_eq!(
        ["claimed-without-lease", "as-the-course-writes-it", "lease"].map(fired_at),
        [None, None, Some(3)]
    );
    // Without a lease, the restarted worker finds nothing, and the row stays claimed although no worker holds it.
    let silence = run("claimed-without-lease");
    let later: Vec<_> = silence.iter().filter(|scene| scene.now > 2).collect();
    assert_eq!(later.iter().map(|scene| scene.now).collect::<Vec<_>>(), (3..=10).collect::<Vec<_>>());
    for scene in later {
        assert_eq!(
            (scene.status[0], scene.holders[0], scene.finds_nothing[0]),
            (Status::Claimed, None, true)
        );
    }
    // A second crash of the same worker is rejected, and no time passes.
    let (lab, state) = play(named("lease"), "x0");
    let mut session = Session::new(lab);
    session.open("1.timers.x0").unwrap_or_else(|fault| panic!("{fault:?}"));
    assert_eq!(aftermath(&mut session, &Action::Die(0)), Ok(Answer::Refused(Refusal::Dead)));
    assert_eq!(*session.state(), state);
}

#[test]
fn leases_are_computed_from_clock_timestamp() {
    let claims = variants().into_iter().filter(|variant| variant.claim != Claim::Status);
    let written = claims.flat_map(|variant| variant.statements(Next::Claim));
    let indexed = Index::ALL.map(|index| index.claim().to_owned());
    let leases: Vec<_> = written.chain(indexed).filter(|code| code.contains(" + interval ")).collect();
    assert_eq!(leases.len(), 9 + Index::ALL.len());
    for code in leases {
        assert!(code.contains("= clock_timestamp() + interval "), "{code}");
    }
}

#[test]
fn the_course_query_never_reclaims_a_timer() {
    let written = named("as-the-course-writes-it");
    assert_eq!(worst(written, FaultModel::Crash), Verdict::Silent);
    // The lease has expired and the dashboard shows it, but no poll reclaims the timer.
    let (lab, state) = play(written, "t~p0~s0~x0~t3");
    assert_eq!((lab.overdue(&state), state.rows.map(|row| row.status)), (2, [Status::Claimed; 2]));
    assert_eq!(lab.apply(&state, &Action::Poll(1)).answer, Answer::Refused(Refusal::NothingDue));
    // The fix only changes which status the lease check applies to.
    let fixed = Variant { claim: Claim::Lease, ..written };
    assert_eq!(worst(fixed, FaultModel::Crash), Verdict::Absorbed);
    let (lab, state) = play(fixed, "t~p0~s0~x0~t3~p1~s1");
    assert_eq!((lab.overdue(&state), state.rows.map(|row| row.attempts)), (0, [2; 2]));
}

#[test]
fn a_lease_constraint_and_attempt_limit_prevent_loss_and_duplicates() {
    let right = named("lease");
    for faults in FaultModel::ALL {
        assert!(worst(right, faults) <= Verdict::Absorbed, "{faults:?}");
    }
    // The largest fault budget: three crashes at any points, and arbitrary stalls.
    let every = |variant: Variant| {
        let found = every_run(&variant, Within { deaths: 3, is_slow: true });
        (found.runs.iter().map(|run| run.verdict).collect::<Vec<_>>(), found.states)
    };
    let result = vec![Verdict::DeadLetter, Verdict::Absorbed, Verdict::Once];
    assert_eq!(every(right), (result.clone(), 21_051));
    assert_eq!(every(Variant { has_poison: true, ..right }).0, result[..1]);
    // The lease, the unique constraint and the attempt limit are each necessary.
    let without_lease = Variant { claim: Claim::Status, ..right };
    assert_eq!(worst(without_lease, FaultModel::Crash), Verdict::Silent);
    assert_eq!(worst(Variant { is_unique: false, ..right }, FaultModel::Crash), Verdict::Doubled);
    assert_eq!(worst(Variant { has_poison: true, cap: None, ..right }, FaultModel::None), Verdict::Silent);
}

#[test]
fn a_lease_shorter_than_the_work_fires_twice_without_a_unique_constraint() {
    let (without, with) =
        (named("lease-shorter-than-work"), named("lease-shorter-than-work-with-constraint"));
    assert_eq!(worst(without, FaultModel::None), Verdict::Doubled);
    assert_eq!(worst(with, FaultModel::None), Verdict::Absorbed);
    for faults in FaultModel::ALL {
        assert!(worst(with, faults) < Verdict::Open, "{faults:?}: correct or dead-lettered");
    }
    // The lease covers the work on one timer, but not on the whole batch.
    let batch = Variant { work: 2, ..without };
    assert_eq!(worst(batch, FaultModel::None), Verdict::Doubled);
    assert_eq!(worst(Variant { batch: 1, ..batch }, FaultModel::None), Verdict::Once);
    assert_eq!(worst(Variant { lease: 4, ..batch }, FaultModel::None), Verdict::Once);
    // A longer lease reduces duplicates but cannot prevent them: a stalled worker still fires the timer twice.
    assert_eq!(worst(Variant { lease: 4, ..batch }, FaultModel::SlowWork), Verdict::Doubled);
}

#[test]
fn a_poison_timer_is_retried_forever_without_an_attempt_limit() {
    let (without, with) = (named("attempts-without-cap"), named("attempts-with-cap"));
    for faults in FaultModel::ALL {
        assert_eq!(worst(without, faults), Verdict::Silent, "{faults:?}");
        assert_eq!(worst(with, faults), Verdict::DeadLetter, "{faults:?}");
    }
    // The poison timer is retried every time its lease expires.
    let again = "~t3~p0~s0~s0".repeat(5);
    let (_, state) = play(without, &format!("p0~s0~s0~t3~p0~s0~s0~s0~s0{again}"));
    assert_eq!((state.rows[0].attempts, state.rows[0].rings), (7, 0));
    let (lab, state) = play(with, "p0~s0~s0~t3~p0~s0~s0~s0~s0~t3~p0~s0~s0~t3~p0");
    let result = lab.apply(&state, &Action::Step(0));
    assert_eq!(result.answer, Answer::Claimed { dead_letters: 1, leases: [None; 2] });
    assert_eq!((result.state.rows[0].status, result.state.rows[0].attempts), (Status::Dead, 3));
    // Without the poison timer, the missing attempt limit does no harm.
    assert_eq!(worst(Variant { has_poison: false, ..without }, FaultModel::None), Verdict::Once);
}

#[test]
fn omitting_skip_locked_blocks_the_second_worker_but_stays_correct() {
    let (waiting, skipping) = (named("without-skip-locked"), named("skip-locked"));
    for faults in FaultModel::ALL {
        assert_eq!(worst(waiting, faults), worst(skipping, faults), "{faults:?}");
        assert!(every_run(&waiting, faults.within()).waits.is_some(), "{faults:?}");
        assert!(every_run(&skipping, faults.within()).waits.is_none(), "{faults:?}");
    }
    let both_poll = "t~p0~p1";
    let (_, state) = play(skipping, both_poll);
    assert_eq!(state.workers.map(|worker| (worker.next, worker.hand)), [(Next::Claim, 1), (Next::Claim, 2)]);
    let (lab, state) = play(waiting, both_poll);
    assert_eq!(state.workers[1].next, Next::Wait);
    assert_eq!(lab.apply(&state, &Action::Step(1)).answer, Answer::Refused(Refusal::Waiting));
    // The second worker unblocks when the first commits (and takes the next timer) or crashes (and takes the same timer).
    for (action, hand) in [(Action::Step(0), 2), (Action::Die(0), 1)] {
        let second = lab.apply(&state, &action).state.workers[1];
        assert_eq!((second.next, second.hand), (Next::Claim, hand), "{action:?}");
    }
}

#[test]
fn a_timer_marked_done_before_its_work_is_lost_in_a_crash() {
    let before = named("done-before-work");
    assert_eq!(worst(before, FaultModel::Crash), Verdict::Silent);
    let (lab, state) = play(before, "p0~s0~s0~x0~t9");
    assert_eq!((state.rows[0].status, lab.overdue(&state)), (Status::Done, 0), "the lost timer looks done");
    assert_eq!(worst(before, FaultModel::None), Verdict::Once);
    assert_eq!(worst(Variant { first: First::Work, ..before }, FaultModel::Crash), Verdict::Absorbed);
}

#[test]
fn each_flawed_variant_names_a_correct_one_as_its_fix() {
    let worst =
        |variant: &Variant| cells(variant).iter().filter_map(|cell| cell.found.worst()).max().unwrap();
    let waits = |variant: &Variant| cells(variant).iter().any(|cell| cell.found.waits.is_some());
    for variant in variants() {
        let is_right = worst(&variant) < Verdict::Open && !waits(&variant);
        assert_eq!(is_right, variant.fixed_by.is_none(), "{}", variant.name);
        if let Some(fixed) = variant.fixed_by.map(named) {
            assert!(fixed.fixed_by.is_none(), "{}", variant.name);
        }
    }
}

/// A reference breadth-first search, without the model checker's state packing and pruning. Returns every state within `depth`
/// steps, with its distance from the initial state.
fn every_state(lab: Timers, within: Within, depth: u32) -> Vec<(State, u32)> {
    let mut known = BTreeSet::from([lab.initial()]);
    let (mut found, mut level) = (vec![(lab.initial(), 0)], vec![lab.initial()]);
    for length in 1..=depth {
        let mut next = Vec::new();
        for state in &level {
            let can_go_on = |number: usize| {
                let worker = state.workers[number];
                !matches!(worker.next, Next::Poll | Next::Return) && worker.left == 0
            };
            for action in lab.actions(state) {
                let is_allowed = match action {
                    Action::Pass => within.is_slow || !(can_go_on(0) || can_go_on(1)),
                    Action::Die(number) => {
                        state.deaths < within.deaths && state.workers[usize::from(number)].next != Next::Poll
                    }
                    _ => true,
                };
                let to = lab.apply(state, &action).state;
                if is_allowed && known.insert(to) {
                    next.push(to);
                    found.push((to, length));
                }
            }
        }
        level = next;
    }
    found
}

#[test]
fn shortest_runs_match_a_reference_search() {
    const DEPTH: u32 = 13;
    for variant in variants() {
        for faults in FaultModel::ALL {
            let lab = Timers { variant };
            let mut shortest: Vec<(Verdict, u32)> = Vec::new();
            for (state, length) in every_state(lab, faults.within(), DEPTH) {
                let verdict = lab.verdict(&state);
                if verdict != Verdict::Open && shortest.iter().all(|(it, _)| *it != verdict) {
                    shortest.push((verdict, length));
                }
            }
            shortest.sort_by_key(|(verdict, _)| std::cmp::Reverse(*verdict));
            let result = every_run(&variant, faults.within()).runs;
            let result: Vec<_> = result
                .iter()
                .filter(|run| run.length <= DEPTH)
                .map(|run| (run.verdict, run.length))
                .collect();
            assert_eq!(result, shortest, "{}, {faults:?}", variant.name);
        }
    }
}

#[test]
fn final_verdicts_never_change_and_fair_runs_terminate() {
    for variant in variants() {
        let lab = Timers { variant };
        for (state, _) in every_state(lab, Within { deaths: 1, is_slow: true }, 9) {
            let end = lab.end(&state);
            assert!(lab.fair(&end).is_none(), "{}: {state:?} never terminates", variant.name);
            for action in lab.actions(&state) {
                let next = lab.apply(&state, &action).state;
                for timer in 0..TIMERS {
                    let (was, is) = (lab.verdict_of(&state, timer), lab.verdict_of(&next, timer));
                    assert!(was == Verdict::Open || was == is, "{}: {state:?}, {action:?}", variant.name);
                }
            }
        }
    }
}

#[test]
fn each_reported_link_replays_to_its_verdict() {
    let mut session = Session::new(Timers { variant: named("lease") });
    for variant in variants() {
        let found = cells(&variant).into_iter().map(|cell| cell.found).chain([every_run(&variant, ALL)]);
        let runs = found.flat_map(|found| found.runs.into_iter().chain(found.waits));
        for run in runs.chain(points(&variant).into_iter().map(|point| point.run)) {
            session.open(&run.link).unwrap();
            assert_eq!(session.lab().variant, variant);
            assert_eq!(session.lab().verdict(session.state()), run.verdict, "{}", run.link);
            assert_eq!(session.timeline().len(), run.length as usize + 1, "{}", run.link);
        }
    }
}

#[test]
fn the_fair_schedule_reaches_the_expected_verdict() {
    let ends = |link: &str| {
        let mut session = Session::new(Timers { variant: Variant::default() });
        session.open(link).unwrap();
        session.lab().verdict(&session.lab().end(session.state()))
    };
    assert_eq!(ends("1.timers."), Verdict::Once);
    assert_eq!(ends("1.timers.p0~s0~x0"), Verdict::Silent);
    assert_eq!(ends("1.timers.p0~s0~s0~x0...lease"), Verdict::Absorbed);
    assert_eq!(ends("1.timers....attempts-with-cap"), Verdict::DeadLetter);
}

#[test]
fn claims_scan_leased_rows_unless_the_index_skips_them() {
    let backlog = Backlog { due: 100_000, batch: 500, workers: 20 };
    let visited = |index| visits(index, backlog).iter().map(|visit| visit.visited).collect::<Vec<_>>();
    let [due, open, pending, moved] = Index::ALL.map(visited);
    assert_eq!((due.len(), due[0], due[199]), (200, 500, 100_000), "done rows stay for good");
    assert_eq!((open[0], open[10], open[19], open[199]), (500, 5_500, 10_000, 10_000));
    assert!(pending == [500; 200] && moved == pending);
    // Leased rows cause the extra cost: a single worker has none to scan past.
    let alone = visits(Index::Open, Backlog { workers: 1, ..backlog });
    assert!(alone.iter().all(|visit| visit.visited == 500 && visit.leased == 0));
    // The result is bounded even for extreme inputs.
    for index in Index::ALL {
        assert_eq!(visits(index, Backlog { due: 5, batch: 0, workers: 1 }), []);
        let most = visits(index, Backlog { due: u32::MAX, batch: 1, workers: u32::MAX });
        assert_eq!(most.len(), MAX_POLLS as usize);
        let all = visits(index, Backlog { due: u32::MAX, batch: u32::MAX, workers: u32::MAX });
        assert_eq!(all.len(), 1);
    }
}

#[test]
fn the_listing_marks_each_workers_next_statements() {
    for variant in variants() {
        let lab = Timers { variant };
        let mut state = lab.initial();
        while let Some(action) = lab.fair(&state) {
            let view = lab.view(&state);
            for (number, worker) in view.workers.iter().enumerate() {
                let current_lines: Vec<_> = view.lines.iter().filter(|line| line.is_next[number]).collect();
                assert!(
                    !current_lines.is_empty() && current_lines.iter().all(|line| line.of == worker.next),
                    "{current_lines:?}"
                );
            }
            state = lab.apply(&state, &action).state;
        }
    }
}

#[test]
fn rejects_invalid_links() {
    for (text, fault) in [
        ("1.timers.p2", LinkFault::Broken),
        ("1.timers.p", LinkFault::Broken),
        ("1.timers.p00", LinkFault::Broken),
        ("1.timers.p\u{e01}", LinkFault::Broken),
        ("1.timers.ป0", LinkFault::Broken),
        ("1.timers.q0", LinkFault::Broken),
        ("1.timers.t-1", LinkFault::Broken),
        ("1.timers.t4294967295", LinkFault::TooLong),
        ("1.timers.p0...no-such", LinkFault::Broken),
        ("1.timers.p0...", LinkFault::Broken),
        ("2.timers.p0", LinkFault::Newer),
        ("1.delivery.s", LinkFault::OtherLab),
        // These links parse, but contain an action that is rejected.
        ("1.timers.s0", LinkFault::Broken),
        ("1.timers.r0", LinkFault::Broken),
        ("1.timers.p0~t", LinkFault::Broken),
        ("1.timers.p0~p1", LinkFault::Broken),
        ("1.timers.x0~x0", LinkFault::Broken),
        ("1.timers.t100", LinkFault::Broken),
    ] {
        let mut session = Session::new(Timers { variant: Variant::default() });
        assert_eq!(session.open(text), Err(fault), "{text}");
        assert_eq!(*session.state(), State::default(), "{text}");
    }
    // An out-of-range worker does not panic, and produces an invalid link.
    let link = Link::to(vec![Action::Poll(200)]).write().unwrap();
    assert_eq!(Link::read(&link), Err(LinkFault::Broken));
    let lab = Timers { variant: Variant::default() };
    assert_eq!(lab.apply(&lab.initial(), &Action::Die(200)).answer, Answer::Refused(Refusal::NoSuchWorker));
}

fn action() -> impl Strategy<Value = Action> {
    let number = 0..3_u8;
    (number, 0..9_u8).prop_map(|(worker, kind)| match kind {
        0 | 1 => Action::Pass,
        2 | 3 => Action::Poll(worker),
        4..=6 => Action::Step(worker),
        7 => Action::Die(worker),
        _ => Action::Return(worker),
    })
}

fn variant() -> impl Strategy<Value = Variant> {
    (any::<[u8; 5]>(), any::<[bool; 4]>()).prop_map(|([claim, lease, work, batch, cap], is)| Variant {
        claim: [Claim::Status, Claim::LeaseOfPending, Claim::Lease][usize::from(claim % 3)],
        lease,
        work,
        batch,
        cap: Some(cap).filter(|cap| *cap > 3),
        is_unique: is[0],
        skips_locked: is[1],
        first: if is[2] { First::Work } else { First::Mark },
        has_poison: is[3],
        ..named("lease")
    })
}

proptest! {
    /// On any path of any variant, however unrealistic, a rejected action changes nothing and the unique constraint holds.
    #[test]
    fn no_timer_fires_twice_with_a_unique_constraint(
        variant in variant(),
        actions in prop::collection::vec(action(), 0..120),
    ) {
        let lab = Timers { variant };
        let mut state = lab.initial();
        for action in actions {
            let result = lab.apply(&state, &action);
            let next = result.state;
            let is_refused = matches!(result.answer, Answer::Refused(_));
            prop_assert_eq!(next == state, is_refused, "{:?}", result.answer);
            prop_assert_eq!(lab.actions(&state).contains(&action), !is_refused);
            prop_assert!(next.now <= MAX_TICKS);
            for (was, is) in state.rows.iter().zip(&next.rows) {
                prop_assert!(is.rings >= was.rings && is.rings <= was.rings + 1);
                prop_assert!(!variant.is_unique || is.rings <= 1);
                prop_assert!(result.answer != Answer::Died || is == was, "a crash changes no row");
            }
            let locked = lab.view(&next).rows.iter().filter(|row| row.locked_by.is_some()).count();
            prop_assert_eq!(locked > 0, next.workers.iter().any(|worker| worker.next == Next::Claim));
            state = next;
        }
    }

    #[test]
    fn arbitrary_links_do_not_panic(text in "1\\.timers\\.[ptsxr0-9~.a-z-]{0,60}") {
        let mut session = Session::new(Timers { variant: named("lease") });
        if session.open(&text).is_err() {
            prop_assert_eq!(*session.state(), State::default(), "a rejected link leaves the session unchanged");
        }
    }
}

#[test]
fn a_claim_reports_the_leases_it_set() {
    let claimed = |variant: &str| {
        let lab = Timers { variant: named(variant) };
        let locked = lab.apply(&lab.initial(), &Action::Poll(0)).state;
        lab.apply(&locked, &Action::Step(0)).answer
    };
    assert_eq!(claimed("lease"), Answer::Claimed { dead_letters: 0, leases: [Some(2), None] });
    assert_eq!(claimed("claimed-without-lease"), Answer::Claimed { dead_letters: 0, leases: [None, None] });
}

#[test]
fn finish_reaches_the_predicted_final_state() {
    for variant in variants() {
        let mut session = Session::new(Timers { variant });
        let end = session.lab().end(session.state());
        let answer = finish(&mut session).unwrap();
        assert!(answer.is_some());
        let screen = session.screen(answer);
        assert_eq!(
            (*session.state(), screen.answer, screen.view.fair),
            (end, answer, None),
            "{}",
            variant.name
        );
        assert_eq!(finish(&mut session).unwrap(), None);
    }
}
