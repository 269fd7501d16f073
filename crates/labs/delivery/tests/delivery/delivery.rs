//! Crash points: every strategy's matrix row, the course's claims about each, and what breaks when a protection is removed.

use delivery::Views as _;
use delivery::{
    Action, Answer, Cell, Columns, Delivery, Effect, FaultModel, Key, Link, Outcome, Place, Retention,
    Session, State, Step, Strategy, Verdict, Volatile, accident, cells, crash_before, finish,
    matrix_strategies, overlap_runs, play, run_view, runs, strategies, strategy_text,
};
use machine::{LinkFault, Machine as _};
use proptest::prelude::{prop, prop_assert_eq, proptest};
use std::fmt::Write as _;

fn named(name: &str) -> Strategy {
    Delivery::named(name).unwrap_or_else(|| panic!("no strategy {name}")).strategy
}

fn worst(strategy: &Strategy, faults: FaultModel) -> Verdict {
    runs(strategy, faults)
        .worst()
        .unwrap_or_else(|| panic!("{} comes to nothing under {faults:?}", strategy.name))
}

/// Whether every run is exact, or the fault cannot happen.
fn is_safe(cell: &Cell) -> bool {
    cell.worst().is_none_or(|worst| worst == Verdict::Exact)
}

/// The fault model that crashes the process before the last step of this kind.
fn before(strategy: &Strategy, step: Step) -> FaultModel {
    let at = strategy.all_steps().rposition(|it| it == step).expect("the strategy has the step");
    FaultModel::CrashBefore(at.try_into().unwrap())
}

/// Formats the matrix: for each strategy and fault model, the reachable verdicts and the length of the shortest run to each.
fn matrix() -> String {
    let mut text = String::new();
    for strategy in matrix_strategies() {
        text.push_str(&strategy_text(&strategy));
        for Cell { turn: faults, runs, states } in cells(&strategy) {
            let faults = match faults {
                FaultModel::None => "-".to_string(),
                FaultModel::CrashBefore(at) => format!("x{at}"),
                FaultModel::Repeat => "again".to_string(),
                FaultModel::Redrive => "redrive".to_string(),
                FaultModel::Forget => "forget".to_string(),
                FaultModel::Swap => "swap".to_string(),
                FaultModel::Reword | FaultModel::RewordAndCrashBefore(_) => panic!("a consumer has no model"),
            };
            let summary: Vec<String> = runs
                .iter()
                .map(|run| format!("{}{}", format!("{:?}", run.verdict).to_lowercase(), run.length))
                .collect();
            write!(text, "\n  {faults:<8}{:<22}{states} states", summary.join(" ")).unwrap();
        }
        text.push_str("\n  overlap");
        for run in overlap_runs(&strategy) {
            write!(text, " {}{}", format!("{:?}", run.verdict).to_lowercase(), run.length).unwrap();
        }
        text.push('\n');
    }
    text
}

#[test]
fn the_matrix_matches_its_snapshot() {
    let pinned = include_str!("../../../../../tests/vectors/delivery.txt");
    let found = matrix();
    if std::env::var_os("PIN").is_some() {
        std::fs::write(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/vectors/delivery.txt"), &found)
            .unwrap();
    }
    assert_eq!(
        found, pinned,
        "with PIN=1 the new one is written; read each changed line before it is accepted"
    );
}

#[test]
fn at_most_once_loses_and_at_least_once_duplicates() {
    let strategy = named("at-most-once");
    assert_eq!(worst(&strategy, before(&strategy, Step::Apply)), Verdict::Lost);
    let strategy = named("at-least-once");
    assert_eq!(worst(&strategy, before(&strategy, Step::Acknowledge)), Verdict::Doubled);
    assert_eq!(worst(&strategy, FaultModel::Repeat), Verdict::Doubled);
}

#[test]
fn the_idempotency_key_is_safe_only_inside_the_transaction() {
    let strategy = named("record-then-apply");
    assert_eq!(worst(&strategy, before(&strategy, Step::Apply)), Verdict::Lost);
    let strategy = named("apply-then-record");
    assert_eq!(worst(&strategy, before(&strategy, Step::Record)), Verdict::Doubled);
    for cell in cells(&named("one-transaction")) {
        assert!(is_safe(&cell), "{:?}", cell.turn);
    }
}

/// A check mark must come from a run in which the fault happened. If the fault cannot happen, the cell has no run.
#[test]
fn an_impossible_fault_has_no_runs() {
    // The message expires no later than the IDs, or the offset is in the database, so nothing can be redelivered.
    assert_eq!(runs(&named("one-transaction"), FaultModel::Forget).worst(), None);
    assert_eq!(runs(&named("dlq-row-with-offset"), FaultModel::Repeat).worst(), None);
    // Neither message is ever acknowledged.
    assert_eq!(runs(&named("poison-blocks"), FaultModel::Redrive).worst(), None);
    for strategy in strategies() {
        for Cell { turn: faults, runs, .. } in cells(&strategy) {
            for run in runs {
                let mut session = Session::new(Delivery::named("set").unwrap());
                session.open(&run.link).unwrap();
                let steps = |action: &Action| *action == Action::Step;
                let history = session.history();
                let is_calm = history.path().iter().filter_map(|id| history.action(*id)).all(steps);
                assert_eq!(
                    is_calm,
                    faults == FaultModel::None,
                    "{} under {faults:?}: {}",
                    strategy.name,
                    run.link
                );
            }
        }
    }
}

#[test]
fn unstable_or_expired_idempotency_keys_allow_duplicates() {
    for name in ["key-random", "key-timestamp"] {
        let strategy = named(name);
        assert_eq!(worst(&strategy, before(&strategy, Step::Acknowledge)), Verdict::Doubled, "{name}");
    }
    let strategy = named("key-broker-id");
    assert_eq!(
        worst(&strategy, FaultModel::Repeat),
        Verdict::Exact,
        "the broker's own id holds for what the broker repeats"
    );
    assert_eq!(worst(&strategy, FaultModel::Redrive), Verdict::Doubled, "and not for a redrive");
    assert_eq!(worst(&named("ids-forgotten-early"), FaultModel::Forget), Verdict::Doubled);
}

#[test]
fn idempotent_writes_survive_duplicates_but_not_reordering() {
    let increments = named("at-least-once");
    let sets = named("set");
    assert_eq!(increments.steps, sets.steps);
    for faults in [before(&sets, Step::Acknowledge), FaultModel::Repeat, FaultModel::Redrive] {
        assert_eq!(
            (worst(&increments, faults), worst(&sets, faults)),
            (Verdict::Doubled, Verdict::Exact),
            "{faults:?}"
        );
    }
    assert_eq!(worst(&named("set-two"), FaultModel::Swap), Verdict::Lost);
    assert_eq!(worst(&named("guarded-set-two"), FaultModel::Swap), Verdict::Exact);
}

#[test]
fn a_provider_idempotency_key_prevents_duplicate_calls_but_not_lost_ones() {
    let strategy = named("call-then-commit");
    assert_eq!(worst(&strategy, before(&strategy, Step::Commit)), Verdict::Doubled);
    let strategy = named("commit-then-call");
    assert_eq!(worst(&strategy, before(&strategy, Step::Call)), Verdict::Lost);
    let strategy = named("keyed-call-then-commit");
    assert!(cells(&strategy).iter().all(is_safe));
    let strategy = named("commit-then-keyed-call");
    assert_eq!(
        worst(&strategy, before(&strategy, Step::Call)),
        Verdict::Lost,
        "a key does not bring back what was never asked"
    );
}

#[test]
fn a_crash_between_dlq_publish_and_offset_commit_loses_or_duplicates() {
    assert_eq!(worst(&named("poison-blocks"), FaultModel::None), Verdict::Stuck);
    let strategy = named("offset-then-dlq");
    assert_eq!(worst(&strategy, before(&strategy, Step::DeadLetter)), Verdict::Lost);
    let strategy = named("dlq-then-offset");
    assert_eq!(worst(&strategy, before(&strategy, Step::Acknowledge)), Verdict::Doubled);
    for name in ["dlq-dedupes", "dlq-row-with-offset", "broker-transaction"] {
        let crashes = cells(&named(name))
            .into_iter()
            .filter(|cell| matches!(cell.turn, FaultModel::CrashBefore(_) | FaultModel::None));
        for cell in crashes {
            assert!(is_safe(&cell), "{name}, {:?}", cell.turn);
        }
    }
}

/// Removing a safe strategy's protection makes it unsafe, and the model checker finds a counterexample.
#[test]
fn each_protection_is_needed() {
    let open = |strategy: &Strategy| {
        let is_kept = |step: &Step| !matches!(step, Step::Begin | Step::Commit);
        let without = |steps: &[Step]| steps.iter().copied().filter(is_kept).collect();
        Strategy { steps: without(&strategy.steps), give_up: without(&strategy.give_up), ..strategy.clone() }
    };
    let fails = |strategy: &Strategy| {
        let bad = cells(strategy).into_iter().find(|cell| !is_safe(cell));
        let Some(Cell { runs, .. }) = bad else { panic!("{strategy:?} needs no protection") };
        // The counterexample's link replays to the reported verdict.
        let mut session = Session::new(Delivery::named("set").unwrap());
        session.open(&runs[0].link).unwrap();
        assert_eq!(session.lab().ledger(session.state()).verdict, runs[0].verdict, "{}", runs[0].link);
    };
    for name in ["one-transaction", "ids-forgotten-early", "dlq-row-with-offset", "broker-transaction"] {
        fails(&open(&named(name)));
    }
    for (name, without) in [
        ("one-transaction", Strategy { key: Key::Random, ..named("one-transaction") }),
        ("one-transaction", Strategy { retention: Retention::TooShort, ..named("one-transaction") }),
        ("set", Strategy { effect: Effect::Increment, ..named("set") }),
        ("guarded-set-two", Strategy { effect: Effect::Set, ..named("guarded-set-two") }),
        (
            "keyed-call-then-commit",
            Strategy { effect: Effect::Charge { is_keyed: false }, ..named("keyed-call-then-commit") },
        ),
    ] {
        assert!(!cells(&without).iter().all(is_safe), "{name} without its protection is exact");
    }
    let strategy = Strategy { dedupes_dead_letters: false, ..named("dlq-dedupes") };
    assert_eq!(worst(&strategy, before(&strategy, Step::Acknowledge)), Verdict::Doubled);
}

#[test]
fn links_of_named_and_custom_strategies_round_trip() {
    let own = Strategy {
        steps: vec![Step::Fetch, Step::Apply, Step::Record, Step::Acknowledge],
        ..named("one-transaction")
    };
    for strategy in strategies().into_iter().chain([own]) {
        let link = Link {
            rules: Some(strategy),
            ..Link::to(vec![Action::Step, Action::Step, Action::Crash, Action::Repeat(0)])
        };
        assert_eq!(Link::read(&link.write().unwrap()), Ok(link));
    }
    for (text, fault) in [
        ("1.delivery.s...no-such", LinkFault::Broken),
        ("1.delivery.r9", LinkFault::Broken),
        ("1.delivery.q", LinkFault::Broken),
        ("1.delivery.s...set_ak_", LinkFault::Broken),
        ("1.delivery.s...set_ffak_", LinkFault::Broken),
        ("1.delivery.s...set_faaaaaaaak_", LinkFault::TooLong),
        ("1.lifecycle.c", LinkFault::OtherLab),
    ] {
        assert_eq!(Link::read(text), Err(fault), "{text}");
    }
}

fn action() -> impl proptest::strategy::Strategy<Value = Action> {
    prop::sample::select(vec![
        Action::Step,
        Action::Step,
        Action::Step,
        Action::Crash,
        Action::Repeat(0),
        Action::Repeat(1),
        Action::Redrive(0),
        Action::Redrive(1),
        Action::Forget,
        Action::Swap,
    ])
}

proptest! {
    /// On any path, a crash erases only the volatile state, a refused action changes nothing, and the ledger is consistent.
    #[test]
    fn durable_state_survives_and_the_ledger_is_consistent(
        number in 0..strategies().len(),
        actions in prop::collection::vec(action(), 0..60),
    ) {
        let lab = Delivery { strategy: strategies().swap_remove(number) };
        let mut state = lab.initial();
        for action in actions {
            let step = lab.apply(&state, &action);
            let next: State = step.state;
            match step.answer {
                Answer::Refused(_) => prop_assert_eq!(next, state),
                Answer::Crashed => prop_assert_eq!((next.durable, next.volatile), (state.durable, Volatile::default())),
                _ => {}
            }
            prop_assert_eq!(lab.actions(&state).contains(&action), !matches!(step.answer, Answer::Refused(_)));
            let ledger = lab.ledger(&next);
            let sum: u32 = lab.strategy.messages.iter().zip(&ledger.accounts).map(|(it, account)| it.amount * u32::from(account.effects)).sum();
            if matches!(lab.strategy.effect, Effect::Increment | Effect::Charge { .. }) {
                prop_assert_eq!(ledger.balance, sum);
            }
            let waiting = ledger.accounts.iter().filter(|account| account.is_waiting).count();
            let done = next.durable.done[..ledger.accounts.len()].iter().filter(|done| **done).count();
            prop_assert_eq!(waiting + done, lab.strategy.messages.len());
            state = next;
        }
    }
}

#[test]
fn a_run_ends_as_predicted() {
    for strategy in strategies() {
        let mut session = Session::new(Delivery { strategy });
        loop {
            let prospects = session.prospects();
            assert_eq!(prospects.iter().filter(|it| it.right).count(), 1, "{}", session.lab().strategy.name);
            let end = session.lab().end(session.state());
            if end == *session.state() {
                break;
            }
            session.act(&Action::Step).unwrap();
            assert_eq!(session.lab().end(session.state()), end);
        }
    }
    // An order that never acknowledges loops forever, but still gets a prediction.
    let mut endless = Session::new(Delivery::named("at-least-once").unwrap());
    endless.open("1.delivery....at-least-once_fa_").unwrap();
    assert!(endless.prospects().iter().any(|it| it.right && it.verdict == Verdict::Doubled));
}

#[test]
fn crash_before_and_finish_stop_at_the_expected_states() {
    // A poison message never reaches the later steps.
    let is_safe = |strategy: &Strategy| strategy.messages.iter().all(|message| !message.is_poison);
    for strategy in strategies().into_iter().filter(is_safe) {
        for step in 1..strategy.steps.len() {
            let mut session = Session::new(Delivery { strategy: strategy.clone() });
            assert_eq!(crash_before(&mut session, u32::try_from(step).unwrap()).unwrap(), Answer::Crashed);
            let before = session.history().path().iter().rev().nth(1).copied().unwrap();
            assert_eq!(
                usize::from(session.history().moment(before).state.volatile.at),
                step,
                "{}",
                strategy.name
            );
            let end = session.lab().end(session.state());
            let is_left = *session.state() != end;
            assert_eq!(finish(&mut session).unwrap().is_some(), is_left, "{}", strategy.name);
            assert_eq!(*session.state(), end, "{}", strategy.name);
            assert_eq!(finish(&mut session).unwrap(), None);
        }
    }
}

#[test]
fn one_crash_duplicates_or_loses_the_payment_unless_the_id_is_recorded() {
    let ends = |before, is_fixed| -> Vec<(&'static str, Verdict, u32, u32, bool)> {
        let ended = accident(before, is_fixed);
        let summary = |run: &delivery::RunView| {
            let end = run.scenes.last().unwrap();
            (run.name, end.verdict, end.balance, end.sent, end.has_skipped)
        };
        ended.iter().map(summary).collect()
    };
    let twice = ("at-least-once", Verdict::Doubled, 200, 2, false);
    assert_eq!(ends(2, false), [twice, ("at-most-once", Verdict::Lost, 0, 1, false)]);
    assert_eq!(ends(2, true), [twice, ("one-transaction", Verdict::Exact, 100, 2, true)]);
    for is_fixed in [false, true] {
        assert!(ends(1, is_fixed).iter().all(|end| end.1 == Verdict::Exact), "nothing was done yet");
        assert_eq!(ends(0, is_fixed), ends(1, is_fixed));
        assert_eq!(ends(9, is_fixed), ends(2, is_fixed));
    }
    // Just before the crash, one consumer has paid but not acknowledged, and the other has acknowledged but not paid.
    let places = accident(2, false)
        .iter()
        .map(|run| run.scenes[run.calm as usize].messages[0].place)
        .collect::<Vec<_>>();
    assert_eq!(places, [Place::Taken, Place::Done]);
    let outcomes = accident(2, false)
        .iter()
        .map(|run| run.scenes[run.calm as usize].items[0].outcome)
        .collect::<Vec<_>>();
    assert_eq!(outcomes, [Outcome::There, Outcome::Missing]);
    // Each run's link replays it.
    for run in accident(2, true) {
        let mut session = Session::new(Delivery { strategy: strategies().swap_remove(0) });
        session.open(run.link.as_deref().unwrap()).unwrap();
        assert_eq!((session.lab().strategy.name, run.is_own), (run.name, false));
        assert_eq!(session.lab().ledger(session.state()).balance, run.scenes.last().unwrap().balance);
    }
    // Both runs have three columns, so their diagrams line up.
    assert!(accident(2, true).iter().all(|run| run.columns.len() == 3));
}

#[test]
fn an_order_is_custom_only_if_it_differs_from_the_named_strategy() {
    let mut session = Session::new(Delivery::named("set").unwrap());
    let mut is_own = |order: &str| {
        session.open(&format!("1.delivery....{order}")).unwrap();
        run_view(&session, Columns::Steps).is_own
    };
    assert!(is_own("at-least-once_fka_"));
    assert!(!is_own("at-least-once_fak_"));
    assert!(!is_own("dlq-then-offset"));
    assert!(is_own("dlq-then-offset_fbrack_kd"));
}

#[test]
fn recording_the_id_after_the_payment_does_not_prevent_a_duplicate() {
    let mut session = Session::new(Delivery::named("set").unwrap());
    session.open("1.delivery....at-least-once_fark_").unwrap();
    for action in [Action::Step, Action::Step, Action::Step, Action::Crash] {
        session.act(&action).unwrap();
    }
    finish(&mut session).unwrap();
    let run = run_view(&session, Columns::Steps);
    let end = run.scenes.last().unwrap();
    assert_eq!((end.balance, end.has_skipped), (200, false));
}

#[test]
fn the_run_view_agrees_with_the_ledger() {
    for strategy in strategies() {
        for cell in cells(&strategy) {
            let Some(run) = cell.runs.first() else { continue };
            let mut session = Session::new(Delivery::named("set").unwrap());
            play(&mut session, &run.link).unwrap();
            let picture = run_view(&session, Columns::Steps);
            let ledger = session.lab().ledger(session.state());
            let end = picture.scenes.last().unwrap();
            assert_eq!((end.verdict, end.balance), (ledger.verdict, ledger.balance), "{}", run.link);
            assert_eq!(end.verdict, run.verdict, "{}: the end is what its cell says", run.link);
            assert_eq!(picture.columns.len(), strategy.all_steps().len());
            let is_extra = end.items.iter().any(|item| item.outcome == Outcome::Extra);
            assert_eq!(is_extra, end.verdict == Verdict::Doubled, "{}", run.link);
            assert!((picture.calm as usize) < picture.scenes.len());
        }
    }
}
