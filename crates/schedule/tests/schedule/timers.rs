//! Timers that workers claim: which claim leaves one silent or rings it twice, and that taking its cause away mends it.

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
        .unwrap_or_else(|| panic!("{} comes to nothing", variant.name))
}

/// The state after these steps, none of which is refused.
fn play(variant: Variant, steps: &str) -> (Timers, State) {
    let mut session = Session::new(Timers { variant });
    session.open(&format!("1.timers.{steps}")).unwrap_or_else(|fault| panic!("{steps}: {fault:?}"));
    (*session.lab(), *session.state())
}

const ALL: Within = Within { deaths: 2, is_slow: true };

#[test]
fn a_timer_claimed_without_a_lease_is_silent_once_its_worker_dies_and_no_figure_shows_it() {
    let naive = named("claimed-without-lease");
    assert_eq!(worst(naive, FaultModel::Crash), Verdict::Silent);
    let (lab, state) = play(naive, "p0~s0~x0~t9");
    assert_eq!((lab.verdict_of(&state, 0), lab.overdue(&state)), (Verdict::Silent, 0));
    // The missing lease is the cause, and the death: without either nothing is silent.
    assert_eq!(worst(Variant { claim: Claim::Lease, ..naive }, FaultModel::Crash), Verdict::Absorbed);
    assert_eq!(worst(naive, FaultModel::None), Verdict::Once);
    assert_eq!(worst(naive, FaultModel::SlowWork), Verdict::Once);
}

/// The first timer is in the hand of a worker, which dies; the other has rung.
const IN_HAND: &str = "p0~s0~t~p1~s1~s1~s1";

#[test]
fn after_a_death_the_worker_is_back_and_only_a_lease_that_is_looked_at_lets_it_ring_the_timer() {
    let run = |name: &str| {
        let mut session = Session::new(Timers { variant: named(name) });
        session.open(&format!("1.timers.{IN_HAND}...{name}")).unwrap_or_else(|fault| panic!("{fault:?}"));
        aftermath(&mut session, &Action::Die(0)).unwrap_or_else(|_| panic!("{name}: the history is full"));
        session.screen(None).scenes
    };
    let rang =
        |name| run(name).iter().find(|scene| scene.answer == Some(Answer::Rang(0))).map(|scene| scene.now);
    // Due at 0: with a lease to the end of tick 2 it rings in tick 3.
    assert_eq!(
        ["claimed-without-lease", "as-the-course-writes-it", "lease"].map(rang),
        [None, None, Some(3)]
    );
    // Silence: the worker lives, looks and finds nothing, and the row stays claimed while nobody has it in hand.
    let silence = run("claimed-without-lease");
    let later: Vec<_> = silence.iter().filter(|scene| scene.now > 2).collect();
    assert_eq!(later.iter().map(|scene| scene.now).collect::<Vec<_>>(), (3..=10).collect::<Vec<_>>());
    for scene in later {
        assert_eq!(
            (scene.status[0], scene.holders[0], scene.finds_nothing[0]),
            (Status::Claimed, None, true)
        );
    }
    // Who is dead does not die again, and no time passes.
    let (lab, state) = play(named("lease"), "x0");
    let mut session = Session::new(lab);
    session.open("1.timers.x0").unwrap_or_else(|fault| panic!("{fault:?}"));
    assert_eq!(aftermath(&mut session, &Action::Die(0)), Ok(Answer::Refused(Refusal::Dead)));
    assert_eq!(*session.state(), state);
}

#[test]
fn a_lease_is_counted_from_the_present_since_now_is_when_a_transaction_began() {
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
fn the_query_as_the_course_writes_it_takes_no_claimed_timer_back() {
    let written = named("as-the-course-writes-it");
    assert_eq!(worst(written, FaultModel::Crash), Verdict::Silent);
    // The lease is over, the dashboard says so, and no poll ever takes the timer.
    let (lab, state) = play(written, "t~p0~s0~x0~t3");
    assert_eq!((lab.overdue(&state), state.rows.map(|row| row.status)), (2, [Status::Claimed; 2]));
    assert_eq!(lab.apply(&state, &Action::Poll(1)).answer, Answer::Refused(Refusal::NothingDue));
    // The only difference is the status whose lease is looked at.
    let mended = Variant { claim: Claim::Lease, ..written };
    assert_eq!(worst(mended, FaultModel::Crash), Verdict::Absorbed);
    let (lab, state) = play(mended, "t~p0~s0~x0~t3~p1~s1");
    assert_eq!((lab.overdue(&state), state.rows.map(|row| row.attempts)), (0, [2; 2]));
}

#[test]
fn with_a_lease_a_constraint_and_a_cap_no_timer_is_silent_or_doubled_in_any_run() {
    let right = named("lease");
    for faults in FaultModel::ALL {
        assert!(worst(right, faults) <= Verdict::Absorbed, "{faults:?}");
    }
    // As often as the lab counts: three deaths anywhere, and time that passes whenever it likes.
    let every = |variant: Variant| {
        let found = every_run(&variant, Within { deaths: 3, is_slow: true });
        (found.runs.iter().map(|run| run.verdict).collect::<Vec<_>>(), found.states)
    };
    let told = vec![Verdict::DeadLetter, Verdict::Absorbed, Verdict::Once];
    assert_eq!(every(right), (told.clone(), 21_051));
    assert_eq!(every(Variant { has_poison: true, ..right }).0, told[..1]);
    // Each of the three is needed.
    let without_lease = Variant { claim: Claim::Status, ..right };
    assert_eq!(worst(without_lease, FaultModel::Crash), Verdict::Silent);
    assert_eq!(worst(Variant { is_unique: false, ..right }, FaultModel::Crash), Verdict::Doubled);
    assert_eq!(worst(Variant { has_poison: true, cap: None, ..right }, FaultModel::None), Verdict::Silent);
}

#[test]
fn a_lease_shorter_than_the_work_rings_twice_though_nobody_dies_and_the_constraint_makes_it_once() {
    let (without, with) =
        (named("lease-shorter-than-work"), named("lease-shorter-than-work-with-constraint"));
    assert_eq!(worst(without, FaultModel::None), Verdict::Doubled);
    assert_eq!(worst(with, FaultModel::None), Verdict::Absorbed);
    for faults in FaultModel::ALL {
        assert!(worst(with, faults) < Verdict::Open, "{faults:?}: told of, or right");
    }
    // One timer's work fits into the lease; that of the batch does not.
    let batch = Variant { work: 2, ..without };
    assert_eq!(worst(batch, FaultModel::None), Verdict::Doubled);
    assert_eq!(worst(Variant { batch: 1, ..batch }, FaultModel::None), Verdict::Once);
    assert_eq!(worst(Variant { lease: 4, ..batch }, FaultModel::None), Verdict::Once);
    // A longer lease saves work, and makes nothing right: a slow worker still rings twice.
    assert_eq!(worst(Variant { lease: 4, ..batch }, FaultModel::SlowWork), Verdict::Doubled);
}

#[test]
fn a_timer_whose_work_always_fails_is_claimed_for_ever_unless_a_cap_puts_it_among_the_dead_letters() {
    let (without, with) = (named("attempts-without-cap"), named("attempts-with-cap"));
    for faults in FaultModel::ALL {
        assert_eq!(worst(without, faults), Verdict::Silent, "{faults:?}");
        assert_eq!(worst(with, faults), Verdict::DeadLetter, "{faults:?}");
    }
    // It takes a worker's time as often as its lease runs out.
    let again = "~t3~p0~s0~s0".repeat(5);
    let (_, state) = play(without, &format!("p0~s0~s0~t3~p0~s0~s0~s0~s0{again}"));
    assert_eq!((state.rows[0].attempts, state.rows[0].rings), (7, 0));
    let (lab, state) = play(with, "p0~s0~s0~t3~p0~s0~s0~s0~s0~t3~p0~s0~s0~t3~p0");
    let told = lab.apply(&state, &Action::Step(0));
    assert_eq!(told.answer, Answer::Claimed { dead_letters: 1, leases: [None; 2] });
    assert_eq!((told.state.rows[0].status, told.state.rows[0].attempts), (Status::Dead, 3));
    // The failing work is the cause.
    assert_eq!(worst(Variant { has_poison: false, ..without }, FaultModel::None), Verdict::Once);
}

#[test]
fn without_skip_locked_the_second_worker_waits_and_nothing_is_wrong() {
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
    // When the first has claimed its timer, the second takes the next; when it dies, the same.
    for (action, hand) in [(Action::Step(0), 2), (Action::Die(0), 1)] {
        let second = lab.apply(&state, &action).state.workers[1];
        assert_eq!((second.next, second.hand), (Next::Claim, hand), "{action:?}");
    }
}

#[test]
fn a_timer_marked_done_before_its_work_is_lost_with_its_worker() {
    let before = named("done-before-work");
    assert_eq!(worst(before, FaultModel::Crash), Verdict::Silent);
    let (lab, state) = play(before, "p0~s0~s0~x0~t9");
    assert_eq!(
        (state.rows[0].status, lab.overdue(&state)),
        (Status::Done, 0),
        "it looks as if all were well"
    );
    assert_eq!(worst(before, FaultModel::None), Verdict::Once);
    assert_eq!(worst(Variant { first: First::Work, ..before }, FaultModel::Crash), Verdict::Absorbed);
}

#[test]
fn each_variant_that_lacks_something_is_mended_by_the_one_it_names() {
    let worst =
        |variant: &Variant| cells(variant).iter().filter_map(|cell| cell.found.worst()).max().unwrap();
    let waits = |variant: &Variant| cells(variant).iter().any(|cell| cell.found.waits.is_some());
    for variant in variants() {
        let is_right = worst(&variant) < Verdict::Open && !waits(&variant);
        assert_eq!(is_right, variant.mended_by.is_none(), "{}", variant.name);
        if let Some(mended) = variant.mended_by.map(named) {
            assert!(mended.mended_by.is_none(), "{}", variant.name);
        }
    }
}

/// Every state of a variant that at most so many steps lead to: without the check, its numbers and its shortcuts. With each the
/// steps that led there, and the one it was found from.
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
fn no_run_is_shorter_than_the_one_that_is_told_and_none_is_overlooked() {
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
            let told = every_run(&variant, faults.within()).runs;
            let told: Vec<_> =
                told.iter().filter(|run| run.length <= DEPTH).map(|run| (run.verdict, run.length)).collect();
            assert_eq!(told, shortest, "{}, {faults:?}", variant.name);
        }
    }
}

#[test]
fn what_is_called_silent_never_rings_and_everything_else_ends() {
    for variant in variants() {
        let lab = Timers { variant };
        for (state, _) in every_state(lab, Within { deaths: 1, is_slow: true }, 9) {
            let end = lab.end(&state);
            assert!(lab.fair(&end).is_none(), "{}: {state:?} goes on for ever", variant.name);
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
fn each_run_that_was_found_is_played_by_its_link_to_the_verdict_it_is_told_for() {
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
fn what_is_fair_leads_on_to_the_end_that_the_variant_has() {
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
fn leased_rows_that_stay_in_front_make_each_claim_dearer_until_the_index_leaves_them_out() {
    let backlog = Backlog { due: 100_000, batch: 500, workers: 20 };
    let visited = |index| visits(index, backlog).iter().map(|visit| visit.visited).collect::<Vec<_>>();
    let [due, open, pending, moved] = Index::ALL.map(visited);
    assert_eq!((due.len(), due[0], due[199]), (200, 500, 100_000), "done rows stay for good");
    assert_eq!((open[0], open[10], open[19], open[199]), (500, 5_500, 10_000, 10_000));
    assert!(pending == [500; 200] && moved == pending);
    // The leased rows are the cause: one worker alone leaves none.
    let alone = visits(Index::Open, Backlog { workers: 1, ..backlog });
    assert!(alone.iter().all(|visit| visit.visited == 500 && visit.leased == 0));
    // Whatever is asked, there is an answer of bounded length.
    for index in Index::ALL {
        assert_eq!(visits(index, Backlog { due: 5, batch: 0, workers: 1 }), []);
        let most = visits(index, Backlog { due: u32::MAX, batch: 1, workers: u32::MAX });
        assert_eq!(most.len(), MAX_POLLS as usize);
        let all = visits(index, Backlog { due: u32::MAX, batch: u32::MAX, workers: u32::MAX });
        assert_eq!(all.len(), 1);
    }
}

#[test]
fn each_worker_stands_at_the_queries_of_its_next_move() {
    for variant in variants() {
        let lab = Timers { variant };
        let mut state = lab.initial();
        while let Some(action) = lab.fair(&state) {
            let view = lab.view(&state);
            for (number, worker) in view.workers.iter().enumerate() {
                let stands: Vec<_> = view.lines.iter().filter(|line| line.is_next[number]).collect();
                assert!(!stands.is_empty() && stands.iter().all(|line| line.of == worker.next), "{stands:?}");
            }
            state = lab.apply(&state, &action).state;
        }
    }
}

#[test]
fn hostile_links_are_refused() {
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
        // These can be read, and name what cannot be done.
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
    // A worker whom nobody has is no panic, and no link.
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
    /// On any path of any variant, sensible or not: what is refused changes nothing, and a constraint holds.
    #[test]
    fn no_timer_rings_twice_where_a_constraint_forbids_it(
        variant in variant(),
        actions in prop::collection::vec(action(), 0..120),
    ) {
        let lab = Timers { variant };
        let mut state = lab.initial();
        for action in actions {
            let told = lab.apply(&state, &action);
            let next = told.state;
            let is_refused = matches!(told.answer, Answer::Refused(_));
            prop_assert_eq!(next == state, is_refused, "{:?}", told.answer);
            prop_assert_eq!(lab.actions(&state).contains(&action), !is_refused);
            prop_assert!(next.now <= MAX_TICKS);
            for (was, is) in state.rows.iter().zip(&next.rows) {
                prop_assert!(is.rings >= was.rings && is.rings <= was.rings + 1);
                prop_assert!(!variant.is_unique || is.rings <= 1);
                prop_assert!(told.answer != Answer::Died || is == was, "a death changes no row");
            }
            let locked = lab.view(&next).rows.iter().filter(|row| row.locked_by.is_some()).count();
            prop_assert_eq!(locked > 0, next.workers.iter().any(|worker| worker.next == Next::Claim));
            state = next;
        }
    }

    #[test]
    fn no_link_is_a_panic(text in "1\\.timers\\.[ptsxr0-9~.a-z-]{0,60}") {
        let mut session = Session::new(Timers { variant: named("lease") });
        if session.open(&text).is_err() {
            prop_assert_eq!(*session.state(), State::default(), "what is refused leaves the session as it was");
        }
    }
}

#[test]
fn a_claim_tells_the_leases_that_it_gave() {
    let claimed = |variant: &str| {
        let lab = Timers { variant: named(variant) };
        let locked = lab.apply(&lab.initial(), &Action::Poll(0)).state;
        lab.apply(&locked, &Action::Step(0)).answer
    };
    assert_eq!(claimed("lease"), Answer::Claimed { dead_letters: 0, leases: [Some(2), None] });
    assert_eq!(claimed("claimed-without-lease"), Answer::Claimed { dead_letters: 0, leases: [None, None] });
}

#[test]
fn a_run_that_is_finished_comes_to_the_end_that_was_told() {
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
