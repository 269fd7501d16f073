//! The one limit on a class's input, for the gradebook and for a roster. A larger input is refused whole.

/// The largest input, in bytes.
pub const MAX_BYTES: usize = 10_000_000;

/// The maximum number of lines in an input, including empty ones.
pub const MAX_LINES: usize = 200_000;

/// The input exceeds [`MAX_BYTES`] or [`MAX_LINES`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TooLarge;
