//! Agent runs: each matrix cell against a table of expected results, and five incidents with their crash points.

use delivery::{
    Action, Answer, Delivery, Effect, FaultModel, Kept, Key, Link, Refusal, Session, Step, Stop, Strategy,
    Verdict, Within, agent_strategies, cells, play, run_view, runs, runs_within, strategies,
};
use machine::{LinkFault, Linked as _, Machine as _};

fn named(name: &str) -> Strategy {
    Strategy::named(name).unwrap_or_else(|| panic!("no strategy {name}"))
}

/// Plays a link to its end, and returns the numbers of refunds and notifications.
fn effects(link: &str) -> (u8, u8) {
    let mut session = Session::new(Delivery { strategy: Strategy::default() });
    play(&mut session, link).unwrap();
    let accounts = session.lab().ledger(session.state()).accounts;
    (accounts[0].effects, accounts.get(1).map_or(0, |account| account.effects))
}

/// Formats a cell as in the tables: `never` if the fault cannot happen, `ok` if every run is exact, or else the worst verdict
/// with the numbers of refunds (`a`) and notifications (`b`).
fn cell_text(strategy: &Strategy, faults: FaultModel) -> String {
    let cell = runs(strategy, faults);
    let Some(worst) = cell.runs.first() else { return "never".to_owned() };
    if worst.verdict == Verdict::Exact {
        return "ok".to_owned();
    }
    let (refunds, notices) = effects(&worst.link);
    format!("{:?} A{refunds} B{notices}", worst.verdict).to_lowercase()
}

/// Each strategy's name, steps and expected cells: first without a crash, then with a crash before each step but the first.
const TABLE: [(&str, &str, &[&str]); 15] = [
    ("run-again", "fpyk", &["ok", "ok", "doubled a2 b1", "doubled a2 b2"]),
    ("save-after-batch", "fpysk", &["ok", "ok", "doubled a2 b1", "doubled a2 b2", "ok"]),
    ("save-after-each", "fpsysk", &["ok", "ok", "doubled a2 b1", "ok", "doubled a1 b2", "ok"]),
    (
        "node-from-first-line",
        "fpwysk",
        &[
            "doubled a2 b1",
            "doubled a2 b1",
            "doubled a3 b1",
            "doubled a3 b1",
            "doubled a3 b2",
            "doubled a2 b1",
        ],
    ),
    ("ask-before-acting", "fwpysk", &["ok", "ok", "ok", "doubled a2 b1", "doubled a2 b2", "ok"]),
    ("approved-by-name", "fmwpk", &["ok", "ok", "ok", "ok", "doubled a2 b0"]),
    ("approved-by-arguments", "fmwpk", &["ok", "ok", "ok", "ok", "doubled a2 b0"]),
    ("approved-once", "fmwupk", &["ok", "ok", "ok", "ok", "held a0 b0", "held a1 b0"]),
    ("key-call-id", "fmpk", &["ok", "ok", "ok", "doubled a2 b0"]),
    ("key-arguments", "fmpk", &["ok", "ok", "ok", "ok"]),
    ("key-operation-id", "fmpk", &["ok", "ok", "ok", "ok"]),
    ("ask-first", "fipsk", &["ok", "ok", "ok", "ok", "ok"]),
    ("note-then-hold", "fnpsk", &["ok", "ok", "held a0 b0", "held a1 b0", "ok"]),
    ("note-then-skip", "fnpsk", &["ok", "ok", "lost a0 b0", "ok", "ok"]),
    ("call-written-first", "fnpsk", &["ok", "ok", "stuck a0 b0", "stuck a1 b0", "ok"]),
];

#[test]
fn each_crash_point_matches_the_table() {
    let names: Vec<&str> = agent_strategies().iter().map(|strategy| strategy.name).collect();
    assert_eq!(names, TABLE.map(|(name, ..)| name));
    for (name, steps, cells) in TABLE {
        let strategy = named(name);
        assert_eq!(Delivery::read_rules(&format!("{name}_{steps}_")), Ok(strategy.clone()), "{name}");
        assert_eq!(strategy.steps.len(), cells.len(), "{name}");
        for (at, cell) in cells.iter().enumerate() {
            let faults = match at {
                0 => FaultModel::None,
                _ => FaultModel::CrashBefore(at.try_into().unwrap()),
            };
            assert_eq!(cell_text(&strategy, faults), *cell, "{name}, {faults:?}");
        }
    }
}

/// The model changes its arguments on the second call: first without a crash, then with a crash before each step but the first.
#[test]
fn changed_arguments_match_the_table() {
    let table: [(&str, &[&str]); 6] = [
        // An approval by tool name lets a refund with changed arguments through.
        ("approved-by-name", &["unapproved", "unapproved", "unapproved", "unapproved", "unapproved a2 b0"]),
        ("approved-by-arguments", &["held a0 b0", "held a0 b0", "held a0 b0", "held a0 b0", "held a1 b0"]),
        ("approved-once", &["held a0 b0", "held a0 b0", "held a0 b0", "held a0 b0", "held a0 b0", "held"]),
        // The model is asked again only after a crash.
        ("key-call-id", &["never", "never", "ok", "doubled a2 b0"]),
        ("key-arguments", &["never", "never", "ok", "doubled a2 b0"]),
        ("key-operation-id", &["never", "never", "ok", "ok"]),
    ];
    for (name, cells) in table {
        for (at, cell) in cells.iter().enumerate() {
            let faults = match at {
                0 => FaultModel::Reword,
                _ => FaultModel::RewordAndCrashBefore(at.try_into().unwrap()),
            };
            let found = cell_text(&named(name), faults);
            assert!(found.starts_with(cell), "{name}, {faults:?}: {found}, not {cell}");
        }
    }
}

/// Formats the cell for a crash before the last step of this kind.
fn crash_cell_text(name: &str, step: Step) -> String {
    let strategy = named(name);
    let at = strategy.steps.iter().rposition(|it| *it == step).unwrap();
    cell_text(&strategy, FaultModel::CrashBefore(at.try_into().unwrap()))
}

#[test]
fn restarting_the_whole_run_duplicates_the_refund() {
    assert_eq!(crash_cell_text("run-again", Step::Notify), "doubled a2 b1");
    // If the crash comes before the refund, the retry makes the only one.
    assert_eq!(crash_cell_text("run-again", Step::Call), "ok");
    assert_eq!(
        crash_cell_text("key-operation-id", Step::Acknowledge),
        "ok",
        "a key at the provider stops it"
    );
}

#[test]
fn saving_only_after_the_batch_repeats_earlier_calls() {
    assert_eq!(crash_cell_text("save-after-batch", Step::Notify), "doubled a2 b1");
    assert_eq!(crash_cell_text("save-after-batch", Step::Save), "doubled a2 b2");
    assert_eq!(
        crash_cell_text("save-after-batch", Step::Acknowledge),
        "ok",
        "what is saved is not done again"
    );
}

#[test]
fn resuming_after_approval_duplicates_the_refund_without_a_crash() {
    assert_eq!(cell_text(&named("node-from-first-line"), FaultModel::None), "doubled a2 b1");
    assert_eq!(cell_text(&named("ask-before-acting"), FaultModel::None), "ok");
    // The other fix: a result that is saved before the approval request is not repeated.
    let saved = Delivery::read_rules("node-from-first-line_fpswysk_").unwrap();
    assert_eq!(cell_text(&saved, FaultModel::None), "ok");
}

#[test]
fn a_retry_duplicates_the_refund_unless_the_outcome_is_checked() {
    assert_eq!(crash_cell_text("run-again", Step::Notify), "doubled a2 b1");
    assert_eq!(crash_cell_text("ask-first", Step::Save), "ok", "the provider is asked before the second try");
    assert_eq!(crash_cell_text("note-then-hold", Step::Save), "held a1 b0", "or a person is");
}

#[test]
fn marking_a_request_done_before_the_call_loses_it() {
    assert_eq!(crash_cell_text("note-then-skip", Step::Call), "lost a0 b0");
    assert_eq!(crash_cell_text("note-then-hold", Step::Call), "held a0 b0", "who stops there tells a person");
    // A consumer that records the ID first loses the side effect in the same way.
    let consumer = Delivery::read_rules("call-then-commit_frpk_").unwrap();
    assert_eq!(runs(&consumer, FaultModel::CrashBefore(2)).worst(), Some(Verdict::Lost));
}

#[test]
fn a_held_run_reports_its_reason_and_is_not_resumed() {
    for (name, faults, why) in [
        ("note-then-hold", FaultModel::CrashBefore(3), Stop::UnknownEffect),
        ("approved-by-arguments", FaultModel::Reword, Stop::BodyChanged),
        ("approved-once", FaultModel::CrashBefore(5), Stop::ApprovalRequired),
    ] {
        let worst = runs(&named(name), faults).runs.remove(0);
        let mut session = Session::new(Delivery { strategy: Strategy::default() });
        session.open(&worst.link).unwrap();
        assert_eq!(session.state().durable.run.stop, Some(why), "{name}");
        assert_eq!(session.lab().next_step(session.state()), None, "{name}");
        assert_eq!(session.lab().actions(session.state()), [], "{name}");
    }
}

#[test]
fn the_view_lists_only_records_that_survive_a_crash() {
    let kept = |link: &str| {
        let mut session = Session::new(Delivery { strategy: Strategy::default() });
        session.open(link).unwrap();
        run_view(&session, delivery::Columns::Steps).scenes.pop().unwrap().kept
    };
    assert_eq!(kept("1.delivery.s2~x...run-again"), []);
    assert_eq!(kept("1.delivery.s3~x...save-after-each"), [Kept::Refund]);
    assert_eq!(kept("1.delivery.s3...approved-once"), [Kept::Yes]);
    assert_eq!(kept("1.delivery.s7...approved-once"), [Kept::SpentYes]);
    assert_eq!(kept("1.delivery.s3~x...key-operation-id"), [Kept::Key]);
    assert_eq!(kept("1.delivery.s3~x...note-then-hold"), [Kept::Note]);
    assert_eq!(
        kept("1.delivery.s3~w~x~s3...key-arguments"),
        [Kept::Key, Kept::Key],
        "another hash for other words"
    );
    assert_eq!(kept("1.delivery.s2~x...at-least-once"), [], "a consumer's ids are shown as keys");
}

#[test]
fn only_a_stable_idempotency_key_prevents_a_duplicate_refund() {
    let keyed = named("key-operation-id");
    for (key, verdict) in
        [(Key::Event, Verdict::Exact), (Key::Random, Verdict::Doubled), (Key::Arguments, Verdict::Exact)]
    {
        let strategy = Strategy { key, ..keyed.clone() };
        assert_eq!(runs(&strategy, FaultModel::CrashBefore(3)).worst(), Some(verdict), "{key:?}");
    }
    let without = Strategy { effect: Effect::Charge { is_keyed: false }, ..keyed };
    assert_eq!(runs(&without, FaultModel::CrashBefore(3)).worst(), Some(Verdict::Doubled));
}

#[test]
fn faults_that_do_not_apply_are_refused() {
    let answers = |name: &str, actions: &[Action]| -> Vec<Answer> {
        let lab = Delivery::named(name).unwrap();
        let mut state = lab.initial();
        let act = |action: &Action| {
            let step = lab.apply(&state, action);
            state = step.state;
            step.answer
        };
        actions.iter().map(act).collect()
    };
    let refused = Answer::Refused;
    let steps = [Action::Reword, Action::Step, Action::Step, Action::Reword, Action::Reword];
    let said = answers("key-arguments", &steps);
    assert_eq!(
        (said[0], said[3], said[4]),
        (refused(Refusal::Unworded), Answer::Reworded, refused(Refusal::Enough))
    );
    assert_eq!(answers("run-again", &steps)[3], refused(Refusal::NotHere));
    assert_eq!(answers("at-least-once", &steps)[3], refused(Refusal::NotHere));
    for action in [Action::Repeat(0), Action::Redrive(0), Action::Forget, Action::Swap] {
        let done = [Action::Step, Action::Step, Action::Step, Action::Step, action];
        assert_eq!(answers("run-again", &done)[4], refused(Refusal::NotHere), "{action:?}");
    }
}

#[test]
fn a_custom_order_accepts_only_steps_of_its_strategy_kind() {
    for text in [
        "run-again_fpyk_",
        "run-again_fwpyk_",
        "run-again_fpswysk_",
        "approved-once_fmwupk_",
        "node-from-first-line_fk_",
    ] {
        let strategy = Delivery::read_rules(text).unwrap();
        let link = Link { rules: Some(strategy), ..Link::to(vec![Action::Step, Action::Reword]) };
        assert_eq!(Link::read(&link.write().unwrap()), Ok(link), "{text}");
    }
    for text in [
        // A repeated call, approval request or acknowledgement.
        "run-again_fppk_",
        "run-again_fwpwk_",
        "run-again_fpkk_",
        // Consumer steps in an agent run and the reverse, a missing fetch, and too many steps.
        "run-again_fbak_",
        "run-again_fpk_k",
        "at-least-once_fask_",
        "at-least-once_fmak_",
        "call-then-commit_fwpk_",
        "run-again_pk_",
        "run-again_fpssssssk_",
    ] {
        assert!(matches!(Delivery::read_rules(text), Err(LinkFault::Broken | LinkFault::TooLong)), "{text}");
    }
}

/// The model checker terminates on short custom orders, and each link replays to its verdict, so packing loses no state.
#[test]
fn counterexamples_of_custom_agent_orders_replay_to_their_verdicts() {
    let mut tried = 0;
    for name in ["node-from-first-line", "approved-once", "key-arguments", "note-then-skip"] {
        let letters = ["p", "y", "w", "s", "k", "m", "u", "n", "i"];
        let mut orders = vec!["f".to_owned()];
        for _ in 0..3 {
            let longer = |order: &String| letters.map(|letter| format!("{order}{letter}"));
            orders = orders.iter().flat_map(longer).collect();
        }
        for strategy in
            orders.iter().filter_map(|order| Delivery::read_rules(&format!("{name}_{order}_")).ok())
        {
            let within = Within { crashes: 1, rewords: true, ..Within::default() };
            for run in runs_within(&strategy, within) {
                let mut session = Session::new(Delivery { strategy: Strategy::default() });
                session.open(&run.link).unwrap();
                assert_eq!(session.lab().ledger(session.state()).verdict, run.verdict, "{}", run.link);
            }
            tried += 1;
        }
    }
    assert!(tried > 1_500, "{tried}");
}

#[test]
fn consumers_share_no_names_or_agent_verdicts_with_agents() {
    let names: Vec<&str> = strategies().iter().map(|strategy| strategy.name).collect();
    assert!(agent_strategies().iter().all(|agent| !names.contains(&agent.name)));
    for run in strategies().iter().flat_map(cells).flat_map(|cell| cell.runs) {
        assert!(!matches!(run.verdict, Verdict::Held | Verdict::Unapproved), "{}", run.link);
    }
}
