//! Two workers with one message: the matrix column, lock waits, links, and the code that the page shows.

use delivery::{
    Delivery, Ending, FaultModel, OverlapView, State, Step, StepResult, Strategy, Verdict, WorkerStatus,
    agent_strategies, matrix_strategies, overlap, overlap_runs, runs, strategy_text,
};
use machine::{LinkFault, Linked as _};
use proptest::prelude::{prop_assert, prop_assert_eq, proptest};

fn strategy(text: &str) -> Strategy {
    Delivery::read_rules(text).unwrap()
}

fn worst(text: &str) -> Verdict {
    overlap_runs(&strategy(text))[0].verdict
}

fn after(steps: &str, strategy: &str) -> OverlapView {
    overlap(&format!("2.delivery.{steps}...{strategy}")).unwrap()
}

fn last_result(steps: &str, strategy: &str) -> StepResult {
    after(steps, strategy).trace.last().unwrap().result
}

fn code(text: &str, step: Step) -> Vec<&'static str> {
    let view = Delivery { strategy: strategy(text) }.view(&State::default());
    view.steps.iter().chain(&view.give_up).filter(|it| it.step == step).map(|it| it.code).collect()
}

#[test]
fn a_check_that_survives_a_later_redelivery_fails_with_two_workers() {
    assert_eq!(runs(&strategy("apply-then-record"), FaultModel::Repeat).worst(), Some(Verdict::Exact));
    for name in ["apply-then-record", "ask-first", "approved-once", "at-most-once", "one-transaction_fblack_"]
    {
        assert_eq!(worst(name), Verdict::Doubled, "{name}");
    }
    for name in ["one-transaction", "keyed-call-then-commit", "key-operation-id", "one-transaction_fbarck_"] {
        assert_eq!(worst(name), Verdict::Exact, "{name}");
    }
}

#[test]
fn an_insert_of_an_uncommitted_id_waits_and_then_finds_the_duplicate() {
    let waiting = after("a3~b2", "one-transaction");
    assert_eq!((waiting.workers[1].status, &waiting.workers[1].next), (WorkerStatus::WaitsForId, &None));
    assert_eq!(waiting.shared.ids, 0);
    assert_eq!(last_result("a3~b2~a2~b", "one-transaction"), StepResult::RolledBack);
    assert_eq!(after("a3~b2~a2~b2~a", "one-transaction").shared.ending, Ending::Once);
    // Different IDs do not conflict, but both workers update one account.
    assert_eq!(after("a4~b3", "key-random").workers[1].status, WorkerStatus::WaitsForRow);
}

#[test]
fn a_message_is_redelivered_only_while_it_is_unacknowledged() {
    let second = |steps| after(steps, "at-most-once").workers[1].status;
    assert_eq!(
        ["", "a", "a2"].map(second),
        [WorkerStatus::NoMessage, WorkerStatus::Ready, WorkerStatus::NoMessage]
    );
    let alone = after("a3", "at-most-once");
    assert_eq!((alone.has_overlapped, alone.shared.verdict), (false, Verdict::Exact));
}

#[test]
fn a_late_duplicate_restores_the_old_balance_unless_the_version_is_checked() {
    let late = strategy("set-two_fak_");
    assert!(matrix_strategies().contains(&late));
    assert_eq!(runs(&late, FaultModel::Repeat).runs[0].link, "1.delivery.s6~r0~s3...set-two_fak_");
    assert_eq!(runs(&late, FaultModel::Repeat).worst(), Some(Verdict::Lost));
    let stale = after("a~b6~a2", "set-two_fak_").shared;
    assert_eq!((stale.ending, stale.balance), (Ending::OldValue, 100));
    let messages: Vec<u8> = after("a~b6~a2", "set-two_fak_").trace.iter().map(|step| step.message).collect();
    assert_eq!(messages, [1, 1, 1, 1, 2, 2, 2, 1, 1]);
    assert_eq!(last_result("a~b6~a", "guarded-set-two"), StepResult::Ignored);
    assert_eq!(worst("guarded-set-two"), Verdict::Exact);
}

#[test]
fn kafka_fences_the_consumer_that_lost_its_partition() {
    assert_eq!(last_result("a7~b~a", "broker-transaction"), StepResult::Fenced);
    assert_eq!(after("a8", "broker-transaction").workers[1].status, WorkerStatus::WaitsForOffset);
    assert_eq!(worst("broker-transaction"), Verdict::Exact);
}

#[test]
fn every_counterexample_link_opens_at_its_verdict() {
    for strategy in matrix_strategies().into_iter().chain(agent_strategies()) {
        for run in overlap_runs(&strategy) {
            let view = overlap(&run.link).unwrap();
            assert_eq!((view.shared.verdict, view.trace.len()), (run.verdict, run.length), "{}", run.link);
            assert_eq!((view.link, view.strategy), (run.link, strategy_text(&strategy)));
            assert!(view.has_overlapped);
        }
    }
}

#[test]
fn a_link_with_an_impossible_step_is_refused() {
    for (link, fault) in [
        ("2.delivery.b...one-transaction", LinkFault::Broken),
        ("2.delivery.a3~b3...one-transaction", LinkFault::Broken),
        ("2.delivery.s...one-transaction", LinkFault::Broken),
        ("2.delivery.a", LinkFault::Broken),
        ("1.delivery.a...one-transaction", LinkFault::Broken),
        ("3.delivery.a...one-transaction", LinkFault::Newer),
        ("2.delivery.a2001...set_fa_", LinkFault::TooLong),
    ] {
        assert_eq!(overlap(link), Err(fault), "{link}");
    }
}

#[test]
fn the_code_rolls_back_wherever_the_model_does() {
    for (text, step, rolls_back) in [
        ("one-transaction", Step::Record, true),
        ("key-broker-id", Step::Record, true),
        ("one-transaction_fblack_", Step::LookUp, true),
        ("dlq-then-offset", Step::Apply, true),
        ("record-then-apply", Step::Record, false),
        ("one-transaction_fbacrk_", Step::Record, false),
    ] {
        assert_eq!(code(text, step)[0].contains("ROLLBACK;"), rolls_back, "{text}");
    }
}

#[test]
fn the_code_confirms_a_dlq_publish_and_resends_saved_arguments() {
    for name in ["offset-then-dlq", "dlq-then-offset", "dlq-dedupes"] {
        assert!(code(name, Step::DeadLetter)[0].contains("wait_for_confirm()"), "{name}");
    }
    assert!(code("broker-transaction", Step::Begin)[0].contains("Kafka"));
    let acks = code("broker-transaction", Step::Acknowledge);
    assert_eq!(acks.iter().map(|ack| ack.contains("to_transaction")).collect::<Vec<_>>(), [false, true]);
    assert!(code("key-operation-id", Step::Call)[0].contains("refund(saved,"));
}

proptest! {
    #![proptest_config(proptest::test_runner::Config::with_cases(48))]

    /// In any custom order, the workers never deadlock, Undo leads to the previous state, and the matrix lists the verdict.
    #[test]
    fn no_interleaving_of_a_custom_order_is_worse_than_its_cell(
        base in "one-transaction|key-random|guarded-set-two|call-then-commit",
        order in "[blrapcko]{0,6}",
        choices in "[ab]{14}",
    ) {
        let text = format!("{base}_f{order}_");
        let verdicts: Vec<Verdict> = overlap_runs(&strategy(&text)).iter().map(|run| run.verdict).collect();
        let mut view = after("a", &text);
        for choice in choices.bytes().map(|letter| usize::from(letter - b'a')) {
            let Some(link) = view.workers[choice].next.as_ref().or(view.workers[1 - choice].next.as_ref()) else {
                let is_idle = |status| matches!(status, WorkerStatus::Finished | WorkerStatus::NoMessage);
                prop_assert!(view.workers.iter().all(|worker| is_idle(worker.status)), "{}", view.link);
                break;
            };
            let next = overlap(link).unwrap();
            prop_assert_eq!(next.previous.as_ref(), Some(&view.link));
            view = next;
        }
        let verdict = view.shared.verdict;
        prop_assert!(!view.has_overlapped || verdict == Verdict::Running || verdicts.contains(&verdict));
    }
}
