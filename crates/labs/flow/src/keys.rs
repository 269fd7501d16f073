//! Draws a message's partition key, and maps keys to partitions.

use machine::rng::{MILLION, below, lower, mix, upper};

/// How messages are distributed over keys.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Spread {
    /// Uniform: every key is equally frequent.
    Even,
    /// Zipf: the n-th key is 1/n as frequent as the first.
    Zipf,
    /// The first key has this share of the messages, in parts per million. The others share the rest equally.
    Hot(u32),
}

/// Samples keys with the alias method (Walker 1974, in Vose's form): one draw and one comparison for any distribution.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Keys {
    /// For each column, the probability of its own key in units of 2⁻³², and the alias key.
    columns: Vec<(u32, u32)>,
}

impl Keys {
    /// Builds the table for `count` keys. With 0 keys, every draw returns 0.
    pub fn new(count: u32, spread: Spread) -> Self {
        let weights: Vec<u64> = (0..count).map(|key| weight(key, count, spread)).collect();
        let sum: u128 = weights.iter().map(|weight| u128::from(*weight)).sum();
        if sum == 0 {
            return Keys { columns: Vec::new() };
        }
        // Each key's weight in fixed point with 32 fractional bits, where 1 fills one column.
        let mut rest: Vec<u128> =
            weights.iter().map(|weight| ((u128::from(*weight) * u128::from(count)) << 32) / sum).collect();
        let full = |part: u128| part >= 1 << 32;
        let (mut rich, mut poor): (Vec<u32>, Vec<u32>) =
            (0..count).partition(|key| full(rest[*key as usize]));
        let mut columns: Vec<(u32, u32)> = (0..count).map(|key| (u32::MAX, key)).collect();
        while let (Some(from), Some(&giver)) = (poor.pop(), rich.last()) {
            let part = rest[from as usize];
            columns[from as usize] = (u32::try_from(part).unwrap_or(u32::MAX), giver);
            rest[giver as usize] -= (1 << 32) - part;
            if !full(rest[giver as usize]) {
                rich.pop();
                poor.push(giver);
            }
        }
        Keys { columns }
    }

    /// The number of keys.
    pub fn count(&self) -> u32 {
        u32::try_from(self.columns.len()).unwrap_or(u32::MAX)
    }

    /// Picks a key from random bits.
    #[inline]
    pub fn key(&self, bits: u64) -> u32 {
        let column = below(self.count(), upper(bits));
        match self.columns.get(column as usize) {
            Some(&(own, other)) => {
                if lower(bits) < own {
                    column
                } else {
                    other
                }
            }
            None => 0,
        }
    }
}

fn weight(key: u32, count: u32, spread: Spread) -> u64 {
    match spread {
        Spread::Even => 1,
        Spread::Zipf => (1 << 40) / u64::from(key + 1),
        Spread::Hot(share) => {
            let others = u64::from(count.max(2) - 1);
            if key == 0 { u64::from(share) * others } else { u64::from(MILLION - share.min(MILLION)) }
        }
    }
}

/// The partition of a key: its hash modulo `count`, as in common producer clients.
#[inline]
pub fn partition(key: u32, count: u32) -> u32 {
    upper(mix(u64::from(key) + 1)) % count.max(1)
}

/// The keys in `0..keys` that move when the partition count changes from `before` to `after`, as (key, from, to).
pub(crate) fn moves(keys: u32, before: u32, after: u32) -> impl Iterator<Item = (u32, u32, u32)> {
    let of = move |key| (key, partition(key, before), partition(key, after));
    (0..keys).map(of).filter(|(_, from, to)| from != to)
}

/// How many of `keys` keys change partition when the partition count changes from `before` to `after`.
pub fn moved(keys: u32, before: u32, after: u32) -> u32 {
    u32::try_from(moves(keys, before, after).count()).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use super::{Keys, Spread, moved};
    use machine::rng::{Chance, Purpose};

    fn counts(spread: Spread) -> Vec<u32> {
        let (keys, chance) = (Keys::new(10, spread), Chance::new(5, Purpose::Key));
        let mut counts = vec![0; 10];
        (0..1_000_000).for_each(|number| counts[keys.key(chance.draw(number)) as usize] += 1);
        counts
    }

    #[test]
    fn key_frequencies_match_their_distribution() {
        // Allow six standard deviations, each of which is below 500.
        let near = |count: u32, expected: u32| assert!(count.abs_diff(expected) < 3000, "{count} {expected}");
        for count in counts(Spread::Even) {
            near(count, 100_000);
        }
        // The tenth harmonic number is 7381/2520.
        for (rank, count) in (1..).zip(counts(Spread::Zipf)) {
            near(count, 341_417 / rank);
        }
        let hot = counts(Spread::Hot(400_000));
        near(hot[0], 400_000);
        for count in &hot[1..] {
            near(*count, 66_667);
        }
    }

    #[test]
    fn changing_the_partition_count_moves_most_keys() {
        assert_eq!(moved(1000, 8, 8), 0);
        // Doubling the count moves half of the keys. Going from 8 to 9 moves 8/9 of them.
        assert!(moved(10_000, 8, 16).abs_diff(5000) < 300);
        assert!(moved(10_000, 8, 9).abs_diff(8889) < 300);
    }
}
