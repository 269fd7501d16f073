//! The invariants: each message takes effect once with the right amount, and the workers make progress.

use super::call::abbreviate;
use super::state::{Slot, State};
use super::world::{AMOUNTS, Balance, MAX_DELIVERIES, MESSAGES};
use super::{HandlerMoney, HandlerViolation};

/// The invariant that a state breaks. `at_rest` means that only a fault could change the state.
pub(super) fn violation(state: &State, at_rest: bool) -> Option<(HandlerViolation, Option<HandlerMoney>)> {
    if let Some(payment) =
        state.provider.paid.iter().find(|paid| owed(state, &paid.refund_id) != Some(paid.amount))
    {
        return Some((HandlerViolation::WrongAmount, Some(refunded(state, &payment.refund_id))));
    }
    let counts = effect_counts(state);
    if let Some(message) = counts.and_then(|counts| counts.iter().position(|&count| count > 1)) {
        return Some((HandlerViolation::Duplicated, discrepancy(state, message)));
    }
    if !at_rest {
        return None;
    }
    if state.running().next().is_some() {
        return Some((HandlerViolation::Deadlock, None));
    }
    let Some(counts) = counts else {
        return Some((HandlerViolation::WrongAmount, discrepancy(state, 0)));
    };
    let acked =
        |message: usize| state.queue[message] == Slot::Acked && state.queue[MESSAGES + message] != Slot::Held;
    if let Some(message) = (0..MESSAGES).find(|&message| acked(message) && counts[message] == 0) {
        return Some((HandlerViolation::Lost, discrepancy(state, message)));
    }
    (state.faults == 0 && state.queue.contains(&Slot::Held)).then_some((HandlerViolation::NoProgress, None))
}

/// Every balance, and the total of every refund that has been paid.
pub(super) fn amounts(state: &State) -> Vec<HandlerMoney> {
    let mut amounts: Vec<_> = state.world.balances().iter().map(|balance| stored(state, balance)).collect();
    amounts.extend(state.provider.paid.iter().map(|paid| refunded(state, &paid.refund_id)));
    amounts.dedup();
    amounts
}

/// 1 for each message in the scope, 0 for the others.
fn sent(state: &State) -> [u8; MESSAGES] {
    std::array::from_fn(|message| u8::from(state.queue[message] != Slot::Unused))
}

fn owed(state: &State, refund_id: &str) -> Option<i32> {
    let message = (0..MESSAGES).find(|&message| state.world.subject(message) == refund_id)?;
    (state.world.uses_provider() && state.queue[message] != Slot::Unused).then_some(AMOUNTS[message])
}

/// How often each message has taken effect, or `None` if no whole numbers explain the balances.
fn effect_counts(state: &State) -> Option<[u8; MESSAGES]> {
    if state.world.uses_provider() {
        let count = |message| state.provider.payments(state.world.subject(message)).count();
        return Some(std::array::from_fn(|message| u8::try_from(count(message)).unwrap_or(u8::MAX)));
    }
    let balances = state.world.balances();
    let actual: Vec<i32> = balances
        .iter()
        .map(|balance| state.database.committed(balance.key)?.parse().ok())
        .collect::<Option<_>>()?;
    let limits = sent(state).map(|sent| sent * 2 * MAX_DELIVERIES);
    (0..=limits[0]).flat_map(|first| (0..=limits[1]).map(move |second| [first, second])).find(|&counts| {
        balances.iter().zip(&actual).all(|(balance, &actual)| balance.after(counts) == actual)
    })
}

/// The message's refund, or the first balance that is wrong.
fn discrepancy(state: &State, message: usize) -> Option<HandlerMoney> {
    if state.world.uses_provider() {
        return Some(refunded(state, state.world.subject(message)));
    }
    amounts(state).into_iter().find(|money| money.actual != money.expected.to_string())
}

fn refunded(state: &State, refund_id: &str) -> HandlerMoney {
    let total: i64 = state.provider.payments(refund_id).map(|paid| i64::from(paid.amount)).sum();
    HandlerMoney {
        subject: abbreviate(refund_id),
        expected: owed(state, refund_id).unwrap_or(0),
        actual: total.to_string(),
    }
}

fn stored(state: &State, balance: &Balance) -> HandlerMoney {
    let actual = abbreviate(state.database.committed(balance.key).unwrap_or("null"));
    HandlerMoney { subject: balance.key.to_owned(), expected: balance.after(sent(state)), actual }
}
