//! The reasons for which a whole input or request is rejected.

use serde::Serialize;
use std::fmt;

/// Why a whole input or request is rejected. An [`Error`](crate::Error) adds the location.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Refusal {
    /// An input has more than 200,000 bytes.
    TooLong,
    /// An input has more than 2,000 lines.
    TooManyLines,
    /// An input is UTF-16 without a byte order mark.
    Utf16WithoutBom,
    /// Every input is blank.
    Empty,
    /// The selected scheduler is not supported.
    UnknownSystem,
    /// Both Debian's cron and cronie are selected.
    TwoCrons,
    /// The machine's time zone is unknown.
    UnknownZone,
    /// A zone has no offsets, more than 1,000, an offset of more than a day, or offsets that are not in time order.
    BadZone,
    /// The selected week is not a date of the form `YYYY-MM-DD`.
    InvalidDate,
    /// The selected day is not 0 to 6.
    InvalidDay,
    /// The week's first day is before 1970 or after January 2500.
    DayOutOfRange,
    /// A job's duration is not 1 to 1,440 minutes, or its weight is not 1 to 1,000.
    DemandOutOfRange,
    /// No job has the given line or name.
    NoSuchEntry,
    /// Several jobs have the given line or name.
    AmbiguousJob,
    /// The load limit is 0, or the maximum shift is more than 720 minutes.
    TermsOutOfRange,
    /// A dependency names jobs that cannot be ordered: for example, one starts several times an hour, or both are the same job.
    NoOrder,
    /// The dependencies cannot be satisfied within the maximum shift.
    OrderOutOfReach,
}

impl Refusal {
    /// Every reason.
    pub const ALL: &[Refusal] = &[
        Refusal::TooLong,
        Refusal::TooManyLines,
        Refusal::Utf16WithoutBom,
        Refusal::Empty,
        Refusal::UnknownSystem,
        Refusal::TwoCrons,
        Refusal::UnknownZone,
        Refusal::BadZone,
        Refusal::InvalidDate,
        Refusal::InvalidDay,
        Refusal::DayOutOfRange,
        Refusal::DemandOutOfRange,
        Refusal::NoSuchEntry,
        Refusal::AmbiguousJob,
        Refusal::TermsOutOfRange,
        Refusal::NoOrder,
        Refusal::OrderOutOfReach,
    ];

    /// The stable code, as in JSON.
    pub fn code(self) -> &'static str {
        match self {
            Refusal::TooLong => "too_long",
            Refusal::TooManyLines => "too_many_lines",
            Refusal::Utf16WithoutBom => "utf16_without_bom",
            Refusal::Empty => "empty",
            Refusal::UnknownSystem => "unknown_system",
            Refusal::TwoCrons => "two_crons",
            Refusal::UnknownZone => "unknown_zone",
            Refusal::BadZone => "bad_zone",
            Refusal::InvalidDate => "invalid_date",
            Refusal::InvalidDay => "invalid_day",
            Refusal::DayOutOfRange => "day_out_of_range",
            Refusal::DemandOutOfRange => "demand_out_of_range",
            Refusal::NoSuchEntry => "no_such_entry",
            Refusal::AmbiguousJob => "ambiguous_job",
            Refusal::TermsOutOfRange => "terms_out_of_range",
            Refusal::NoOrder => "no_order",
            Refusal::OrderOutOfReach => "order_out_of_reach",
        }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.code().replace('_', " "))
    }
}

impl std::error::Error for Refusal {}
