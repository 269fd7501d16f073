//! Seeded, integer-only randomness. A draw depends only on the seed, its purpose and its index, never on earlier draws.

/// What a random draw is for. Each purpose has its own stream, so changing one setting does not shift the other draws.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Purpose {
    /// When the next message arrives.
    Arrival,
    /// Which partition key a message has.
    Key,
    /// Which kind a message is.
    Kind,
    /// Whether a message is a poison message, or whether a dead letter's cause has been fixed.
    Nature,
    /// How long an attempt takes.
    Service,
    /// Whether an attempt fails.
    Failure,
    /// Whether a worker crashes during an attempt.
    Crash,
    /// How long a retry is delayed.
    Jitter,
}

/// One million. Probabilities are given in parts per million.
pub const MILLION: u32 = 1_000_000;

const GOLDEN: u64 = 0x9E37_79B9_7F4A_7C15;

/// A counter-based random number generator: the same seed, purpose and index give the same 64 bits, in any call order.
///
/// It uses the `SplitMix64` finalizer (Steele, Lea and Flood, 2014), with the index as the generator's position.
///
/// ```
/// use machine::rng::{Chance, Purpose};
/// let chance = Chance::new(7, Purpose::Failure);
/// assert_eq!(chance.draw(3), Chance::new(7, Purpose::Failure).draw(3));
/// assert_ne!(chance.draw(3), Chance::new(8, Purpose::Failure).draw(3));
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Chance(u64);

impl Chance {
    /// Creates the random stream for one seed and purpose.
    pub fn new(seed: u32, purpose: Purpose) -> Self {
        let place = u64::from(seed) << 8 | purpose as u64;
        Chance(mix(mix(place.wrapping_add(GOLDEN))))
    }

    /// Returns the 64 random bits at index `number`.
    #[inline]
    pub fn draw(self, number: u64) -> u64 {
        mix(self.0.wrapping_add(number.wrapping_mul(GOLDEN)))
    }
}

/// The `SplitMix64` finalizer.
#[inline]
pub fn mix(mut bits: u64) -> u64 {
    bits = (bits ^ bits >> 30).wrapping_mul(0xBF58_476D_1CE4_E5B9);
    bits = (bits ^ bits >> 27).wrapping_mul(0x94D0_49BB_1331_11EB);
    bits ^ bits >> 31
}

/// Returns the upper 32 bits of a draw.
#[inline]
pub fn upper(bits: u64) -> u32 {
    (bits >> 32) as u32
}

/// Returns the lower 32 bits of a draw.
#[inline]
#[expect(clippy::cast_possible_truncation, reason = "the lower half is what is asked for")]
pub fn lower(bits: u64) -> u32 {
    bits as u32
}

/// Maps random bits to `0..count`, uniformly to within one part in 2³². Returns 0 if `count` is 0.
#[inline]
pub fn below(count: u32, bits: u32) -> u32 {
    upper(u64::from(bits) * u64::from(count))
}

/// Maps random bits to `0..=max`.
pub fn up_to(max: u64, bits: u64) -> u64 {
    let product = u128::from(bits) * (u128::from(max) + 1);
    u64::try_from(product >> 64).unwrap_or(max)
}

/// Returns true with probability `share`, in parts per million.
#[inline]
pub fn happens(share: u32, bits: u32) -> bool {
    below(MILLION, bits) < share
}

/// The number of fractional bits in the fixed-point values of the quantile table.
const FRACTION_BITS: u32 = 24;

/// ln 2 in fixed point, with [`FRACTION_BITS`] fractional bits.
const LN_2: u64 = ln_of_ratio(2, 1);

/// The number of intervals in the quantile table.
const STEPS: usize = 256;

/// −ln(1 − u/2) for u = 0, 1/256 … 1: the quantiles of the exponential distribution from 0 to its median.
static QUANTILES: [u32; STEPS + 1] = quantiles();

#[expect(clippy::cast_possible_truncation, reason = "the largest is ln 2, below 2²⁴")]
const fn quantiles() -> [u32; STEPS + 1] {
    let mut table = [0; STEPS + 1];
    let mut step = 0;
    while step <= STEPS {
        let (whole, rest) = (2 * STEPS as u64, 2 * STEPS as u64 - step as u64);
        table[step] = ln_of_ratio(whole, rest) as u32;
        step += 1;
    }
    table
}

/// Computes ln(a/b) in fixed point for b ≤ a ≤ 2b, by the series 2·(z + z³/3 + z⁵/5 + …) with z = (a − b)/(a + b) ≤ 1/3.
#[expect(clippy::cast_possible_truncation, reason = "at most ln 2")]
const fn ln_of_ratio(a: u64, b: u64) -> u64 {
    const DIGITS: u32 = 60;
    let z = (((a - b) as u128) << DIGITS) / (a + b) as u128;
    let square = (z * z) >> DIGITS;
    let (mut power, mut sum, mut odd) = (z, 0, 1);
    while power > 0 {
        sum += power / odd;
        power = (power * square) >> DIGITS;
        odd += 2;
    }
    ((2 * sum + (1 << (DIGITS - FRACTION_BITS - 1))) >> (DIGITS - FRACTION_BITS)) as u64
}

/// Samples an exponentially distributed duration, rounded down, in the unit of `mean`. The mean must be at most 2³⁴.
///
/// The distribution is memoryless, so each leading zero of `bits` adds one half-life (ln 2 of the mean). The lower 32 bits give
/// the position within the last half-life, interpolated from an integer table, so sampling needs no logarithm and no float.
/// The error against the exact quantile is below 3·10⁻⁶ of the mean.
#[inline]
pub fn exponential(mean: u64, bits: u64) -> u64 {
    let low = lower(bits);
    let step = (low >> 24) as usize;
    let (from, until) = (u64::from(QUANTILES[step]), u64::from(QUANTILES[step + 1]));
    let within = from + (((until - from) * u64::from(low & 0xFF_FFFF)) >> FRACTION_BITS);
    let factor = u64::from(bits.leading_zeros()) * LN_2 + within;
    (mean * factor) >> FRACTION_BITS
}

#[cfg(test)]
mod tests {
    use super::{below, exponential, happens, up_to};

    #[test]
    fn draws_respect_probabilities_and_bounds() {
        assert!(
            !happens(0, 0) && happens(1, 0) && happens(1_000_000, u32::MAX) && !happens(999_999, u32::MAX)
        );
        assert_eq!((below(10, 0), below(10, u32::MAX), below(0, 5)), (0, 9, 0));
        assert_eq!((up_to(0, u64::MAX), up_to(9, 0), up_to(9, u64::MAX)), (0, 0, 9));
        assert_eq!(up_to(u64::MAX, u64::MAX), u64::MAX);
        // The longest possible sample at the largest allowed mean must not overflow.
        assert!(exponential(1 << 34, 0) < u64::MAX);
    }
}
