//! An agent's run: each cell of a table that was derived by hand, and five accidents, each with the crash point that makes it.

use delivery::{
    Action, Answer, Delivery, Effect, FaultModel, Kept, Key, Link, Refusal, Session, Step, Stop, Strategy,
    Verdict, Within, agent_strategies, cells, play, run_view, runs, runs_within, strategies,
};
use machine::{LinkFault, Linked as _, Machine as _};

fn named(name: &str) -> Strategy {
    Strategy::named(name).unwrap_or_else(|| panic!("no strategy {name}"))
}

/// How often a run refunds and tells the customer, once it was played to its end.
fn effects(link: &str) -> (u8, u8) {
    let mut session = Session::new(Delivery { strategy: Strategy::default() });
    play(&mut session, link).unwrap();
    let accounts = session.lab().ledger(session.state()).accounts;
    (accounts[0].effects, accounts.get(1).map_or(0, |account| account.effects))
}

/// A cell as the tables write it: `ok`, or the worst verdict and how often each effect was had.
fn told(strategy: &Strategy, faults: FaultModel) -> String {
    let cell = runs(strategy, faults);
    let Some(worst) = cell.runs.first() else { return "never".to_owned() };
    if worst.verdict == Verdict::Exact {
        return "ok".to_owned();
    }
    let (refunds, notices) = effects(&worst.link);
    format!("{:?} A{refunds} B{notices}", worst.verdict).to_lowercase()
}

/// No death, then a death before each step but the first.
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
fn each_death_comes_to_what_the_table_says() {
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
            assert_eq!(told(&strategy, faults), *cell, "{name}, {faults:?}");
        }
    }
}

/// The model has other words the second time: without a death, and with one before each step.
#[test]
fn other_words_come_to_what_the_table_says() {
    let table: [(&str, &[&str]); 6] = [
        // The refund that doubles was approved neither time, or the first time only.
        ("approved-by-name", &["unapproved", "unapproved", "unapproved", "unapproved", "unapproved a2 b0"]),
        ("approved-by-arguments", &["held a0 b0", "held a0 b0", "held a0 b0", "held a0 b0", "held a1 b0"]),
        ("approved-once", &["held a0 b0", "held a0 b0", "held a0 b0", "held a0 b0", "held a0 b0", "held"]),
        // The model is asked again only after a death.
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
            let found = told(&named(name), faults);
            assert!(found.starts_with(cell), "{name}, {faults:?}: {found}, not {cell}");
        }
    }
}

/// What a run comes to when its process dies before the last step of this kind.
fn dies_before(name: &str, step: Step) -> String {
    let strategy = named(name);
    let at = strategy.steps.iter().rposition(|it| *it == step).unwrap();
    told(&strategy, FaultModel::CrashBefore(at.try_into().unwrap()))
}

#[test]
fn accident_a_later_fault_begins_the_whole_run_anew_and_the_card_is_charged_again() {
    assert_eq!(dies_before("run-again", Step::Notify), "doubled a2 b1");
    // Where the fault comes before the charge, the second try is the first that charges.
    assert_eq!(dies_before("run-again", Step::Call), "ok");
    assert_eq!(dies_before("key-operation-id", Step::Acknowledge), "ok", "a key at the provider stops it");
}

#[test]
fn accident_results_are_saved_when_the_whole_batch_is_done_and_a_late_tool_fails() {
    assert_eq!(dies_before("save-after-batch", Step::Notify), "doubled a2 b1");
    assert_eq!(dies_before("save-after-batch", Step::Save), "doubled a2 b2");
    assert_eq!(dies_before("save-after-batch", Step::Acknowledge), "ok", "what is saved is not done again");
}

#[test]
fn accident_an_answer_begins_the_node_at_its_first_line_and_no_process_had_to_die() {
    assert_eq!(told(&named("node-from-first-line"), FaultModel::None), "doubled a2 b1");
    assert_eq!(told(&named("ask-before-acting"), FaultModel::None), "ok");
    // The other cure: what is saved before the question is not done again.
    let saved = Delivery::read_rules("node-from-first-line_fpswysk_").unwrap();
    assert_eq!(told(&saved, FaultModel::None), "ok");
}

#[test]
fn accident_the_client_stops_waiting_and_makes_the_same_thing_again() {
    assert_eq!(dies_before("run-again", Step::Notify), "doubled a2 b1");
    assert_eq!(dies_before("ask-first", Step::Save), "ok", "the provider is asked before the second try");
    assert_eq!(dies_before("note-then-hold", Step::Save), "held a1 b0", "or a person is");
}

#[test]
fn accident_a_request_is_marked_as_done_before_the_agent_runs_and_nobody_ever_answers_it() {
    assert_eq!(dies_before("note-then-skip", Step::Call), "lost a0 b0");
    assert_eq!(dies_before("note-then-hold", Step::Call), "held a0 b0", "who stops there tells a person");
    // A consumer that notes the id first has the same accident.
    let consumer = Delivery::read_rules("call-then-commit_frpk_").unwrap();
    assert_eq!(runs(&consumer, FaultModel::CrashBefore(2)).worst(), Some(Verdict::Lost));
}

#[test]
fn a_run_that_is_stopped_says_why_and_nobody_takes_it_up() {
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
fn what_a_death_leaves_is_shown_and_the_rest_is_gone() {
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
fn the_key_counts_for_calls_and_a_consumers_call_is_as_it_was() {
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
fn other_words_need_first_words_and_a_model() {
    let answers = |name: &str, actions: &[Action]| -> Vec<Answer> {
        let lab = Delivery::named(name).unwrap();
        let mut state = lab.initial();
        let act = |action: &Action| {
            let told = lab.apply(&state, action);
            state = told.state;
            told.answer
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
fn an_order_has_the_steps_of_its_kind_and_a_consumers_links_are_refused_as_before() {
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
        // Twice the same call, question or end.
        "run-again_fppk_",
        "run-again_fwpwk_",
        "run-again_fpkk_",
        // Steps of the other kind.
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

/// Every order that a learner can build of a run ends, and no packed state is taken for another.
#[test]
fn every_order_of_a_run_is_tried_whole() {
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
fn the_two_lists_have_no_name_in_common_and_no_run_of_a_consumer_is_stopped() {
    let names: Vec<&str> = strategies().iter().map(|strategy| strategy.name).collect();
    assert!(agent_strategies().iter().all(|agent| !names.contains(&agent.name)));
    for run in strategies().iter().flat_map(cells).flat_map(|cell| cell.runs) {
        assert!(!matches!(run.verdict, Verdict::Held | Verdict::Unapproved), "{}", run.link);
    }
}
