//! The invariants: each message takes effect once with the right amount, and is acknowledged unless it cannot be.

use super::call::abbreviate;
use super::messages::Balance;
use super::state::{Slot, State};
use super::world::{MAX_DELIVERIES, MESSAGES};
use super::{HandlerMoney, HandlerViolation, HandlerWorld};

/// The invariant that a state breaks. `at_rest` means that only a fault could change the state.
pub(super) fn violation(state: &State, at_rest: bool) -> Option<(HandlerViolation, Option<HandlerMoney>)> {
    if let Some(payment) =
        state.provider.paid.iter().find(|paid| owed(state, &paid.refund_id) != Some(paid.amount))
    {
        return Some((HandlerViolation::WrongAmount, Some(refunded(state, &payment.refund_id))));
    }
    if (0..MESSAGES).any(|message| has_wrong_reason(state, message)) {
        return Some((HandlerViolation::WrongReason, None));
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
    if let Some(message) = (0..MESSAGES).find(|&message| acked(state, message) && counts[message] == 0) {
        return Some((HandlerViolation::Lost, discrepancy(state, message)));
    }
    state.queue.iter().enumerate().find_map(|(slot, &status)| {
        let Slot::Held { justified } = status else { return None };
        let message = slot % MESSAGES;
        let violation = abandoned(state, justified, counts[message] > 0)?;
        let is_unfinished = violation == HandlerViolation::Unfinished;
        Some((violation, discrepancy(state, message).filter(|_| is_unfinished)))
    })
}

fn has_wrong_reason(state: &State, message: usize) -> bool {
    let message = state.message(message);
    state
        .provider
        .payments(message.id)
        .filter_map(|paid| paid.reason.as_deref())
        .any(|reason| !message.reasons.contains(&reason))
}

/// What is wrong with leaving a message to an operator.
fn abandoned(state: &State, justified: bool, took_effect: bool) -> Option<HandlerViolation> {
    if state.faults == 0 && state.situation.is_none() {
        Some(HandlerViolation::NoProgress)
    } else if state.world == HandlerWorld::NoKeys {
        (!justified).then_some(HandlerViolation::NeedlessHold)
    } else if took_effect {
        (!justified).then_some(HandlerViolation::Unacknowledged)
    } else {
        (!justified || !state.may_lack_deliveries()).then_some(HandlerViolation::Unfinished)
    }
}

/// Whether the message is gone, and no operator will see a copy of it.
fn acked(state: &State, message: usize) -> bool {
    state.queue[message] == Slot::Acked && !matches!(state.queue[MESSAGES + message], Slot::Held { .. })
}

/// Every balance, and the total of every refund that has been paid.
pub(super) fn amounts(state: &State) -> Vec<HandlerMoney> {
    let mut amounts: Vec<_> = state.balances().map(|balance| stored(state, &balance)).collect();
    amounts.extend(state.provider.paid.iter().map(|paid| refunded(state, &paid.refund_id)));
    amounts.dedup();
    amounts
}

/// 1 for each message in the scope, 0 for the others.
fn sent(state: &State) -> [u8; MESSAGES] {
    std::array::from_fn(|message| u8::from(state.queue[message] != Slot::Unused))
}

fn owed(state: &State, refund_id: &str) -> Option<i32> {
    let message = (0..MESSAGES).find(|&message| state.message(message).id == refund_id)?;
    (state.world.uses_provider() && state.queue[message] != Slot::Unused)
        .then_some(state.message(message).amount)
}

/// How often each message has taken effect, or `None` if no whole numbers explain the balances.
fn effect_counts(state: &State) -> Option<[u8; MESSAGES]> {
    if state.world.uses_provider() {
        let count = |message| state.provider.payments(state.message(message).id).count();
        return Some(std::array::from_fn(|message| u8::try_from(count(message)).unwrap_or(u8::MAX)));
    }
    let balances: Vec<_> = state.balances().collect();
    let actual: Vec<i32> = balances
        .iter()
        .map(|balance| state.database.committed(balance.key)?.parse().ok())
        .collect::<Option<_>>()?;
    // Equal amounts allow several explanations, so take the one that breaks the fewest invariants.
    [1, 2 * MAX_DELIVERIES].into_iter().find_map(|most| {
        let limits = sent(state).map(|sent| sent * most);
        (0..=limits[0])
            .flat_map(|first| (0..=limits[1]).map(move |second| [first, second]))
            .filter(|&counts| {
                balances.iter().zip(&actual).all(|(balance, &actual)| balance.after(counts) == actual)
            })
            .min_by_key(|counts| {
                (0..MESSAGES).filter(|&message| acked(state, message) && counts[message] == 0).count()
            })
    })
}

/// The message's refund, or the first balance that is wrong.
fn discrepancy(state: &State, message: usize) -> Option<HandlerMoney> {
    if state.world.uses_provider() {
        return Some(refunded(state, state.message(message).id));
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
