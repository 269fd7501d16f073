//! Per-key ordering: counts the messages processed after a later one of their key, and the out-of-order pairs.

use std::collections::VecDeque;

/// The outcomes of one key's messages, by sequence number within the key. A message is open until it is processed or abandoned.
/// Before the oldest open message, only the abandoned ones are kept, because a redrive may bring them back.
#[derive(Clone, Debug, Default)]
struct KeyHistory {
    /// Sequence numbers assigned so far.
    given: u32,
    /// Every message below this sequence number has been processed or abandoned.
    low: u32,
    /// The status of each message from `low` onward.
    ahead: VecDeque<Closed>,
    /// The sequence numbers below `low` that were closed without being processed, ascending.
    unhandled: Vec<u32>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Closed {
    Open,
    Handled,
    Unhandled,
}

/// Tracks the processing order within every key.
#[derive(Clone, Debug, Default)]
pub struct KeyOrder {
    lines: Vec<KeyHistory>,
    /// Messages that were processed after a later one of their key.
    pub overtaken: u64,
    /// Pairs of messages with the same key that were processed out of order.
    pub pairs: u64,
    /// The first out-of-order pair whose later message was still in `ahead`, as (key, earlier number, later number).
    pub(crate) first_reordering: Option<(u32, u32, u32)>,
}

impl KeyOrder {
    /// Creates a tracker for this many keys.
    pub fn new(keys: u32) -> Self {
        KeyOrder { lines: vec![KeyHistory::default(); keys as usize], ..KeyOrder::default() }
    }

    /// Assigns the sequence number of a key's next message. Returns 0 for an untracked key.
    #[inline]
    pub fn number(&mut self, key: u32) -> u32 {
        let Some(line) = self.lines.get_mut(key as usize) else { return 0 };
        line.given += 1;
        line.ahead.push_back(Closed::Open);
        line.given - 1
    }

    /// Records that a message was processed for the first time.
    #[inline]
    pub fn handled(&mut self, key: u32, number: u32) {
        let Some(line) = self.lines.get_mut(key as usize) else { return };
        let later = line.handled_after(number);
        self.overtaken += u64::from(later > 0);
        self.pairs += u64::from(later);
        if later > 0 && self.first_reordering.is_none() {
            let mut ahead = line.ahead.iter().zip(line.low..);
            let overtaker = ahead.find(|(state, it)| *it > number && **state == Closed::Handled);
            self.first_reordering = overtaker.map(|(_, it)| (key, number, it));
        }
        line.close(number, Closed::Handled);
    }

    /// Records that a message was abandoned without processing. A redrive may still bring it back.
    pub fn closed(&mut self, key: u32, number: u32) {
        if let Some(line) = self.lines.get_mut(key as usize) {
            line.close(number, Closed::Unhandled);
        }
    }
}

impl KeyHistory {
    fn handled_after(&self, number: u32) -> u32 {
        let count = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
        let handled = |of: &Closed| *of == Closed::Handled;
        if number >= self.low {
            let from = (number - self.low) as usize + 1;
            return count(self.ahead.range(from.min(self.ahead.len())..).filter(|it| handled(it)).count());
        }
        let above = count(self.ahead.iter().filter(|it| handled(it)).count());
        let unhandled = self.unhandled.len() - self.unhandled.partition_point(|it| *it <= number);
        self.low - number - 1 - count(unhandled) + above
    }

    fn close(&mut self, number: u32, how: Closed) {
        if number < self.low {
            if how == Closed::Handled
                && let Ok(at) = self.unhandled.binary_search(&number)
            {
                self.unhandled.remove(at);
            }
            return;
        }
        self.ahead[(number - self.low) as usize] = how;
        while let Some(first) = self.ahead.front().copied().filter(|first| *first != Closed::Open) {
            if first == Closed::Unhandled {
                self.unhandled.push(self.low);
            }
            self.ahead.pop_front();
            self.low += 1;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::KeyOrder;

    #[test]
    fn out_of_order_pairs_match_a_brute_force_count() {
        // Every processing order of five messages, with every subset of them abandoned first.
        let mut orders = vec![vec![]];
        for _ in 0..5 {
            let longer = |order: &Vec<u32>| {
                let rest: Vec<u32> = (0..5).filter(|it| !order.contains(it)).collect();
                let order = order.clone();
                rest.into_iter().map(move |next| [order.clone(), vec![next]].concat())
            };
            orders = orders.iter().flat_map(longer).collect();
        }
        assert_eq!(orders.len(), 120);
        for given_up in 0..32_u32 {
            for order in &orders {
                let mut tracker = KeyOrder::new(1);
                (0..5).for_each(|_| _ = tracker.number(0));
                (0..5).filter(|it| given_up >> it & 1 == 1).for_each(|it| tracker.closed(0, it));
                for it in order {
                    tracker.handled(0, *it);
                }
                let later = |at: usize| order[..at].iter().filter(|it| **it > order[at]).count() as u64;
                let pairs: Vec<u64> = (0..5).map(later).collect();
                assert_eq!(tracker.pairs, pairs.iter().sum::<u64>(), "{order:?} {given_up:b}");
                assert_eq!(tracker.overtaken, pairs.iter().filter(|it| **it > 0).count() as u64);
            }
        }
    }
}
