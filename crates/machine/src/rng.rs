//! Randomness from a seed, in integers. A draw depends on seed, message and try, never on anything else that happens.

/// What a draw is for; each has draws of its own, so that one changed setting leaves the others' as they were.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Purpose {
    /// When the next message arrives.
    Arrival,
    /// Which key a message has.
    Key,
    /// Of which kind a message is.
    Kind,
    /// Whether a message is poison, or a letter's cause was mended.
    Nature,
    /// How long a try takes.
    Service,
    /// Whether a try fails.
    Failure,
    /// Whether a worker dies in a try.
    Crash,
    /// How long a retry waits.
    Jitter,
}

/// One million: shares are given in parts of it.
pub const MILLION: u32 = 1_000_000;

const GOLDEN: u64 = 0x9E37_79B9_7F4A_7C15;

/// Draws by number: the same seed, purpose and number give the same 64 bits, in whatever order they are asked for.
///
/// The finalizer is that of `SplitMix64` (Steele, Lea and Flood, 2014), with the number as the generator's position.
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
    /// The draws of one purpose.
    pub fn new(seed: u32, purpose: Purpose) -> Self {
        let place = u64::from(seed) << 8 | purpose as u64;
        Chance(mix(mix(place.wrapping_add(GOLDEN))))
    }

    /// The draw of a number.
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

/// The upper half of a draw.
#[inline]
pub fn upper(bits: u64) -> u32 {
    (bits >> 32) as u32
}

/// The lower half of a draw.
#[inline]
#[expect(clippy::cast_possible_truncation, reason = "the lower half is what is asked for")]
pub fn lower(bits: u64) -> u32 {
    bits as u32
}

/// A number below `count`, each as likely as the next to one part in 2³²; 0 for a count of 0.
#[inline]
pub fn below(count: u32, bits: u32) -> u32 {
    upper(u64::from(bits) * u64::from(count))
}

/// A number up to `most`, both ends included.
pub fn up_to(most: u64, bits: u64) -> u64 {
    let product = u128::from(bits) * (u128::from(most) + 1);
    u64::try_from(product >> 64).unwrap_or(most)
}

/// Whether what has this share, in parts of a million, happens.
#[inline]
pub fn happens(share: u32, bits: u32) -> bool {
    below(MILLION, bits) < share
}

/// Binary digits behind the point of the table's numbers.
const POINT: u32 = 24;

/// ln 2 with [`POINT`] binary digits.
const LN_2: u64 = ln_of_ratio(2, 1);

/// Steps of the table.
const STEPS: usize = 256;

/// −ln(1 − u/2) for u = 0, 1/256 … 1: the first halving of an exponential waiting time.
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

/// ln(a/b) for b ≤ a ≤ 2b, rounded, by the series 2·(z + z³/3 + z⁵/5 + …) with z = (a − b)/(a + b) ≤ 1/3.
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
    ((2 * sum + (1 << (DIGITS - POINT - 1))) >> (DIGITS - POINT)) as u64
}

/// An exponentially distributed time with this mean, in the mean's unit, rounded down; the mean at most 2³⁴.
///
/// Each leading zero of the draw is a halving survived (the distribution has no memory), the lower half finds the place within
/// the last halving in a table that was computed in integers: no logarithm, and no float, is taken when it is drawn. Against the
/// exact quantile the error is below 3·10⁻⁶ of the mean.
#[inline]
pub fn exponential(mean: u64, bits: u64) -> u64 {
    let low = lower(bits);
    let step = (low >> 24) as usize;
    let (from, until) = (u64::from(QUANTILES[step]), u64::from(QUANTILES[step + 1]));
    let within = from + (((until - from) * u64::from(low & 0xFF_FFFF)) >> POINT);
    let factor = u64::from(bits.leading_zeros()) * LN_2 + within;
    (mean * factor) >> POINT
}

#[cfg(test)]
mod tests {
    use super::{below, exponential, happens, up_to};

    #[test]
    fn shares_and_bounds_are_kept() {
        assert!(
            !happens(0, 0) && happens(1, 0) && happens(1_000_000, u32::MAX) && !happens(999_999, u32::MAX)
        );
        assert_eq!((below(10, 0), below(10, u32::MAX), below(0, 5)), (0, 9, 0));
        assert_eq!((up_to(0, u64::MAX), up_to(9, 0), up_to(9, u64::MAX)), (0, 0, 9));
        assert_eq!(up_to(u64::MAX, u64::MAX), u64::MAX);
        // The longest time that can be drawn at all, from the largest mean.
        assert!(exponential(1 << 34, 0) < u64::MAX);
    }
}
