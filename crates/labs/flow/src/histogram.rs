//! A fixed-size histogram of durations, for percentiles.

/// The bits of precision kept after a value's leading 1 bit.
const DIGITS: u32 = 6;

/// Buckets per power of two.
const WIDTH: usize = 1 << DIGITS;

/// The number of bucket groups needed to cover every `u64`.
const DOUBLINGS: usize = 64 - DIGITS as usize + 1;

/// A log-linear histogram of durations. Values below 64 are exact. Above that, each power of two has 64 buckets, so a
/// percentile is at most 1.6% too high and never too low.
///
/// ```
/// use flow::Histogram;
/// let mut lengths = Histogram::default();
/// (1..=100).for_each(|length| lengths.count(length));
/// assert_eq!((lengths.percentile(500_000), lengths.percentile(1_000_000)), (50, 100));
/// ```
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub struct Histogram {
    columns: Vec<u32>,
    total: u64,
    longest: u64,
    sum: u64,
}

impl Default for Histogram {
    fn default() -> Self {
        Histogram { columns: vec![0; WIDTH * DOUBLINGS], total: 0, longest: 0, sum: 0 }
    }
}

#[expect(clippy::cast_possible_truncation, reason = "at most 64 doublings of 64 columns")]
fn column(length: u64) -> usize {
    let doubling = length.bit_width().saturating_sub(DIGITS + 1);
    (doubling as usize) * WIDTH + (length >> doubling) as usize
}

/// The largest value that falls in a bucket.
fn longest_of(column: usize) -> u64 {
    let doubling = (column / WIDTH).saturating_sub(1);
    let first = (column - doubling * WIDTH) as u64;
    (first << doubling) + ((1 << doubling) - 1)
}

impl Histogram {
    /// Records one value.
    #[inline]
    pub fn count(&mut self, length: u64) {
        self.columns[column(length)] += 1;
        self.total += 1;
        self.sum = self.sum.wrapping_add(length);
        self.longest = self.longest.max(length);
    }

    /// The number of recorded values.
    pub fn total(&self) -> u64 {
        self.total
    }

    /// The largest recorded value.
    pub fn longest(&self) -> u64 {
        self.longest
    }

    /// The sum of the recorded values.
    pub fn sum(&self) -> u64 {
        self.sum
    }

    /// The mean, rounded down. 0 if the histogram is empty.
    pub fn mean(&self) -> u64 {
        self.sum.checked_div(self.total).unwrap_or(0)
    }

    /// The nearest-rank percentile for `share`, in parts per million. 0 if the histogram is empty.
    pub fn percentile(&self, share: u32) -> u64 {
        let rank = (u128::from(self.total) * u128::from(share)).div_ceil(1_000_000).max(1);
        let mut seen = 0;
        for (column, count) in self.columns.iter().enumerate() {
            seen += u128::from(*count);
            if seen >= rank {
                return longest_of(column).min(self.longest);
            }
        }
        self.longest
    }

    /// The number of values in buckets above the one that contains `length`.
    pub fn longer_than(&self, length: u64) -> u64 {
        self.columns[column(length) + 1..].iter().map(|count| u64::from(*count)).sum()
    }

    /// Removes all recorded values.
    pub fn clear(&mut self) {
        if self.total > 0 {
            *self = Histogram::default();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{column, longest_of};

    #[test]
    fn buckets_are_ordered_and_narrow() {
        let lengths = (0..2000).chain((11..64).flat_map(|doubling| [(1 << doubling) - 1, 1 << doubling]));
        let mut before = 0;
        for length in lengths.chain([u64::MAX]) {
            let at = column(length);
            assert!(at >= before && longest_of(at) >= length);
            assert!(longest_of(at) - length <= length / 64);
            assert!(at == 0 || longest_of(at - 1) < length);
            before = at;
        }
    }
}
