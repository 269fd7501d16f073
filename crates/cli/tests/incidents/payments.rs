//! The hidden truth of an incident: its payments, whether each was charged, and how often it was published.

use super::random::Random;

/// The payment of one order.
pub(super) struct Payment {
    pub(super) order: String,
    /// The idempotency key, for a producer that sends one.
    pub(super) key: String,
    pub(super) cents: usize,
    pub(super) method: &'static str,
    pub(super) is_charged: bool,
    /// If there are several, the producer retried, and the DLQ has copies.
    pub(super) publishes: Vec<Publish>,
}

/// What each publish sets again.
pub(super) struct Publish {
    /// The broker's ID.
    pub(super) message_id: String,
    /// The producer's ID.
    pub(super) event_id: String,
    /// Seconds after 11:00.
    pub(super) second: usize,
}

/// The formats of orders' numbers and of keys. Consecutive values differ only in their last digits.
const ID_FORMATS: [fn(usize) -> String; 6] = [
    |number| number.to_string(),
    |number| format!("{number:07}"),
    // None ends in zeros, because such an ID cannot be told from another that a spreadsheet has rounded.
    |number| format!("90071992547{number:06}3"),
    |number| format!("ord-{number}"),
    |number| format!("café-{number}"),
    |number| format!("5f3a9c1e-77ab-4c0d-8e21-abcdef{number:06x}"),
];

/// Payments for consecutive orders.
pub(super) fn generate(count: usize, random: &mut Random) -> Vec<Payment> {
    let (order_format, key_format) = (random.pick(&ID_FORMATS), random.pick(&ID_FORMATS));
    let first = random.pick(&[995, 1_001, 20_480]);
    let methods = random.pick::<&[_]>(&[&["card.charge"], &["card.charge", "promptpay.charge"]]);
    let has_retries = random.one_in(2);
    let payment = |number: usize| {
        let copies = if has_retries { random.pick(&[0, 0, 0, 0, 1, 1, 2]) } else { 0 };
        let second = random.below(3_000);
        let publish = |attempt: usize| Publish {
            message_id: random.uuid(),
            event_id: random.uuid(),
            second: second + 30 * attempt,
        };
        Payment {
            publishes: (0..=copies).map(publish).collect(),
            order: order_format(number),
            key: key_format(number + 500_000),
            cents: random.pick(&[9_900, 25_000, 45_050, 79_000]),
            method: random.pick(methods),
            is_charged: random.one_in(3),
        }
    };
    (first..first + count).map(payment).collect()
}
