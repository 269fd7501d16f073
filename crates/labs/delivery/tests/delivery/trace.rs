//! The trace that the sequence diagram draws, compared with the ledger.

use delivery::{
    Delivery, Effect, Session, Step, TraceEntry, TraceResult, TransactionState, Views as _, agent_strategies,
    matrix_strategies, play,
};
use machine::Machine as _;
use proptest::prelude::{ProptestConfig, prop_assert_eq, proptest};

fn played(actions: &str, strategy: &str) -> Vec<TraceEntry> {
    let mut session = Session::new(Delivery::named("at-most-once").unwrap());
    play(&mut session, &format!("1.delivery.{actions}...{strategy}")).unwrap();
    session.screen(None).trace
}

fn results(actions: &str, strategy: &str, step: Step) -> Vec<TraceResult> {
    played(actions, strategy).iter().filter(|it| it.step == Some(step)).map(|it| it.result).collect()
}

#[test]
fn a_crash_rolls_back_the_writes_of_its_transaction_but_not_a_call() {
    use TraceResult::{Done, Duplicate, RolledBack};
    assert_eq!(results("s4~x", "one-transaction", Step::Apply), [RolledBack, Done]);
    assert_eq!(results("s4~x", "call-then-commit", Step::Record), [RolledBack, Done]);
    assert_eq!(results("s4~x", "call-then-commit", Step::Call), [Done, Duplicate]);
    let calls = played("s4~x", "call-then-commit").into_iter().filter(|it| it.step == Some(Step::Call));
    let states: Vec<_> = calls.map(|it| (it.attempt, it.transaction)).collect();
    assert_eq!(states, [(1, Some(TransactionState::RolledBack)), (2, Some(TransactionState::Committed))]);
}

#[test]
fn a_skip_says_whether_the_side_effect_had_happened() {
    assert_eq!(results("s5~x", "one-transaction", Step::Record)[1], TraceResult::Found);
    assert_eq!(results("s2~x", "record-then-apply", Step::Record)[1], TraceResult::FoundUnfinished);
}

#[test]
fn an_update_out_of_order_is_stale_unless_its_version_is_checked() {
    assert_eq!(results("o", "set-two", Step::Apply), [TraceResult::Done, TraceResult::Stale]);
    assert_eq!(results("o", "guarded-set-two", Step::Apply), [TraceResult::Done, TraceResult::Ignored]);
}

#[test]
fn keys_are_equal_exactly_when_the_second_attempt_is_recognized() {
    for (actions, strategy, is_recognized) in [
        ("s6~r0", "key-broker-id", true),
        ("s6~d0", "key-broker-id", false),
        ("s6~d0", "one-transaction", true),
        ("s5~x", "key-random", false),
        ("s3~x", "key-arguments", true),
        ("s3~w~x", "key-arguments", false),
        ("s3~x", "key-call-id", false),
    ] {
        let entries: Vec<_> = played(actions, strategy).into_iter().filter(|it| it.key.is_some()).collect();
        assert_eq!(entries[0].key == entries[1].key, is_recognized, "{strategy} after {actions}");
        assert_eq!(matches!(entries[1].result, TraceResult::Found | TraceResult::Ignored), is_recognized);
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(2_000))]

    /// Steps are also swapped and repeated, as the step editor allows.
    #[test]
    fn the_payments_in_a_trace_add_up_to_the_balance(
        row in 0..38_usize,
        edits in proptest::collection::vec((1..7_usize, 1..7_usize, proptest::bool::ANY), 0..3),
        choices in proptest::collection::vec(0..24_usize, 0..40),
    ) {
        let mut strategy = matrix_strategies().into_iter().chain(agent_strategies()).nth(row).unwrap();
        for (from, to, is_copy) in edits {
            if from.max(to) >= strategy.steps.len() {
                continue;
            }
            if is_copy { strategy.steps[to] = strategy.steps[from] } else { strategy.steps.swap(from, to) }
        }
        let mut session = Session::new(Delivery { strategy: strategy.clone() });
        for choice in choices {
            let actions = session.lab().actions(session.state());
            if let Some(action) = actions.get(choice).or(actions.first()) {
                session.act(action).unwrap();
            }
        }
        let entries = session.screen(None).trace;
        let paid = entries.iter().filter(|it| {
            matches!(it.answer, delivery::Answer::Did(Step::Apply | Step::Call))
                && matches!(it.result, TraceResult::Done | TraceResult::Duplicate | TraceResult::Unapproved | TraceResult::Stale)
        });
        let mut amounts = paid.map(|it| strategy.messages[usize::from(it.message) - 1].amount);
        let is_set = matches!(strategy.effect, Effect::Set | Effect::GuardedSet);
        let total = if is_set { amounts.next_back().unwrap_or(0) } else { amounts.sum() };
        prop_assert_eq!(total, session.lab().ledger(session.state()).balance);
    }
}
