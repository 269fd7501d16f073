//! The order within each key: messages handled after a later one of their key, and the pairs out of order.

use std::collections::VecDeque;

/// What became of one key's messages, by their number within the key. Kept is only what is still open, and what was closed
/// without being handled: those may come back from the dead-letter queue.
#[derive(Clone, Debug, Default)]
struct Line {
    /// Numbers given so far.
    given: u32,
    /// Every number below is closed.
    low: u32,
    /// Of the numbers from `low` on whether they are closed, and whether handled.
    ahead: VecDeque<Closed>,
    /// Those below `low` that were closed and not handled, ascending.
    unhandled: Vec<u32>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Closed {
    Open,
    Handled,
    Unhandled,
}

/// The order of every key.
#[derive(Clone, Debug, Default)]
pub struct KeyOrder {
    lines: Vec<Line>,
    /// Messages that were handled after a later one of their key.
    pub overtaken: u64,
    /// Pairs of one key that were handled the wrong way round.
    pub pairs: u64,
    /// The first such pair among open messages: its key, the earlier number and the later one.
    pub(crate) first_reordering: Option<(u32, u32, u32)>,
}

impl KeyOrder {
    /// The order of this many keys.
    pub fn new(keys: u32) -> Self {
        KeyOrder { lines: vec![Line::default(); keys as usize], ..KeyOrder::default() }
    }

    /// The number of a key's next message; 0 when nothing is kept of the key.
    #[inline]
    pub fn number(&mut self, key: u32) -> u32 {
        let Some(line) = self.lines.get_mut(key as usize) else { return 0 };
        line.given += 1;
        line.ahead.push_back(Closed::Open);
        line.given - 1
    }

    /// A message was handled for the first time.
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

    /// A message will not be handled, unless it comes back.
    pub fn closed(&mut self, key: u32, number: u32) {
        if let Some(line) = self.lines.get_mut(key as usize) {
            line.close(number, Closed::Unhandled);
        }
    }
}

impl Line {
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
    fn pairs_are_those_of_counting_by_hand() {
        // Every way in which five messages can be handled, some of them after they were given up.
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
                let mut told = KeyOrder::new(1);
                (0..5).for_each(|_| _ = told.number(0));
                (0..5).filter(|it| given_up >> it & 1 == 1).for_each(|it| told.closed(0, it));
                for it in order {
                    told.handled(0, *it);
                }
                let later = |at: usize| order[..at].iter().filter(|it| **it > order[at]).count() as u64;
                let pairs: Vec<u64> = (0..5).map(later).collect();
                assert_eq!(told.pairs, pairs.iter().sum::<u64>(), "{order:?} {given_up:b}");
                assert_eq!(told.overtaken, pairs.iter().filter(|it| **it > 0).count() as u64);
            }
        }
    }
}
