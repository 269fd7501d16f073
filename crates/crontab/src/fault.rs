//! Error types: a `Fault` in one line, and a `Refusal` of a whole crontab or request.

use serde::Serialize;

/// The part of a line that a fault refers to.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Field {
    /// 0 to 59; only in schedulers that have a seconds field.
    Second,
    /// 0 to 59.
    Minute,
    /// 0 to 23.
    Hour,
    /// 1 to 31.
    DayOfMonth,
    /// 1 to 12, or a three-letter month name.
    Month,
    /// 0 to 7, where both 0 and 7 are Sunday, or a three-letter day name.
    DayOfWeek,
    /// A nickname such as `@daily`, which replaces all the fields above.
    Nickname,
    /// The user that the command runs as; only in a system crontab.
    User,
    /// The rest of the line.
    Command,
    /// A line that sets a variable.
    Variable,
    /// 1970 to 2199; only in EventBridge and Quartz.
    Year,
}

impl Field {
    /// The stable ID, as in JSON.
    pub fn id(self) -> &'static str {
        match self {
            Field::Second => "second",
            Field::Minute => "minute",
            Field::Hour => "hour",
            Field::DayOfMonth => "day_of_month",
            Field::Month => "month",
            Field::DayOfWeek => "day_of_week",
            Field::Nickname => "nickname",
            Field::User => "user",
            Field::Command => "command",
            Field::Variable => "variable",
            Field::Year => "year",
        }
    }
}

/// What is wrong with a field.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum FaultCode {
    /// The line ends before the field.
    Missing,
    /// The field cannot be parsed.
    Unreadable,
    /// A number is outside the field's range.
    OutOfRange,
    /// A range ends before it begins (`22-2`, `SAT-SUN`). Some crons reject it; others never start the job.
    Reversed,
    /// A step has no range (`5/15`). Cron rejects it; write `5-59/15` instead.
    StepAlone,
    /// `L`, `W`, `H`, `#`, `?` or `~`: other schedulers support these, but most crons reject or silently skip them.
    Extension,
    /// The field has more than 400 characters.
    TooLong,
    /// A sixth field that begins with `*`. Cron has five fields and rejects the line.
    SixFields,
    /// A Unicode look-alike of a character such as `-`, `*` or a space, typically from a word processor or a web page.
    LookAlike,
    /// The whole line is in quotation marks, as in a spreadsheet export.
    Quoted,
    /// Commas, semicolons or `|` separate the fields, as in a spreadsheet export.
    Separated,
    /// A variable has no value. Write `NAME=""` instead.
    EmptyValue,
    /// A variable's value has no closing quote, or text follows the closing quote.
    BadQuotes,
    /// A variable's value contains a schedule and a command, so cron sets the variable and starts nothing.
    JobInValue,
    /// The scheduler requires `?` in exactly one of the two day fields.
    BothDays,
    /// An unquoted YAML schedule begins with `*`, which YAML parses as an alias, or with `@`.
    NeedsQuotes,
    /// The job runs at an interval instead of at a time of day.
    Interval,
}

impl FaultCode {
    /// The stable ID, as in JSON.
    pub fn id(self) -> &'static str {
        match self {
            FaultCode::Missing => "missing",
            FaultCode::Unreadable => "unreadable",
            FaultCode::OutOfRange => "out_of_range",
            FaultCode::Reversed => "reversed",
            FaultCode::StepAlone => "step_alone",
            FaultCode::Extension => "extension",
            FaultCode::TooLong => "too_long",
            FaultCode::SixFields => "six_fields",
            FaultCode::LookAlike => "look_alike",
            FaultCode::Quoted => "quoted",
            FaultCode::Separated => "separated",
            FaultCode::EmptyValue => "empty_value",
            FaultCode::BadQuotes => "bad_quotes",
            FaultCode::JobInValue => "job_in_value",
            FaultCode::BothDays => "both_days",
            FaultCode::NeedsQuotes => "needs_quotes",
            FaultCode::Interval => "interval",
        }
    }
}

/// An error in one line: cron would not run the line as intended.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Fault {
    /// The line, from 1.
    pub line: u32,
    /// The column at which the field begins, in bytes from 1; one past the end of the line for a missing field.
    pub column: u32,
    /// The field that has the error.
    pub field: Field,
    /// What is wrong with the field.
    pub code: FaultCode,
}

/// The error that rejects a whole crontab or request.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// The crontab has more than 200,000 bytes.
    TooLong,
    /// The crontab has more than 2,000 lines.
    TooManyLines,
    /// The week's first day is before 1970 or after January 2500.
    DayOutOfRange,
    /// A zone has no offsets, more than 1,000, an offset of more than a day, or offsets that are not in time order.
    BadZone,
    /// A job's duration is not 1 to 1,440 minutes, or its weight is not 1 to 1,000.
    DemandOutOfRange,
    /// The given line has no job.
    NoSuchEntry,
    /// The load limit is 0, or the maximum shift is more than 720 minutes.
    TermsOutOfRange,
    /// A dependency names jobs that cannot be ordered: for example, one starts several times an hour, or both are the same job.
    NoOrder,
    /// The dependencies cannot be satisfied within the maximum shift.
    OrderOutOfReach,
}

impl Refusal {
    /// The stable code.
    pub fn code(self) -> &'static str {
        match self {
            Refusal::TooLong => "too_long",
            Refusal::TooManyLines => "too_many_lines",
            Refusal::DayOutOfRange => "day_out_of_range",
            Refusal::BadZone => "bad_zone",
            Refusal::DemandOutOfRange => "demand_out_of_range",
            Refusal::NoSuchEntry => "no_such_entry",
            Refusal::TermsOutOfRange => "terms_out_of_range",
            Refusal::NoOrder => "no_order",
            Refusal::OrderOutOfReach => "order_out_of_reach",
        }
    }
}

impl std::fmt::Display for Refusal {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(&self.code().replace('_', " "))
    }
}

impl std::error::Error for Refusal {}
