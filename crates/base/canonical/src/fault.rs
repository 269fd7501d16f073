//! The error for an invalid body: a stable code, a line and a column.

/// Why a text is not a valid body, and where the error is.
///
/// ```
/// use canonical::{BodyFault, canonical_json};
/// let error = canonical_json(b"{\"a\":\n NaN}").unwrap_err();
/// assert_eq!((error.fault, error.line, error.column), (BodyFault::NotFinite, 2, 2));
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct BodyError {
    /// The kind of error.
    pub fault: BodyFault,
    /// The 1-based line number, or 0 if the error has no position.
    pub line: u32,
    /// The 1-based column in code points, or 0 if the error has no position.
    pub column: u32,
}

/// The kind of a [`BodyError`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum BodyFault {
    /// Larger than [`crate::MAX_BODY_BYTES`].
    TooLarge,
    /// The bytes are not UTF-8.
    NotUtf8,
    /// The text is not JSON.
    NotJson,
    /// The text is JSON, but not an object.
    NotObject,
    /// Nested deeper than [`crate::MAX_DEPTH`].
    TooDeep,
    /// An escape encodes an unpaired surrogate, which UTF-8 cannot represent.
    LoneSurrogate,
    /// `NaN`, `Infinity`, or a number that overflows a double.
    NotFinite,
}

impl BodyFault {
    /// The stable code.
    pub fn code(self) -> &'static str {
        match self {
            BodyFault::TooLarge => "body_too_large",
            BodyFault::NotUtf8 => "body_not_utf8",
            BodyFault::NotJson => "body_not_json",
            BodyFault::NotObject => "body_not_object",
            BodyFault::TooDeep => "body_too_deep",
            BodyFault::LoneSurrogate => "body_lone_surrogate",
            BodyFault::NotFinite => "body_not_finite",
        }
    }
}

impl BodyError {
    pub(crate) fn without_position(fault: BodyFault) -> Self {
        BodyError { fault, line: 0, column: 0 }
    }

    pub(crate) fn at(fault: BodyFault, before: &[u8]) -> Self {
        let count = |bytes: &[u8], keep: fn(&u8) -> bool| {
            u32::try_from(bytes.iter().filter(|byte| keep(byte)).count()).unwrap_or(u32::MAX)
        };
        let line_start = before.iter().rposition(|&byte| byte == b'\n').map_or(0, |newline| newline + 1);
        BodyError {
            fault,
            line: count(before, |&byte| byte == b'\n').saturating_add(1),
            // Count code points by skipping UTF-8 continuation bytes.
            column: count(&before[line_start..], |&byte| byte & 0xC0 != 0x80).saturating_add(1),
        }
    }
}
