//! Faults: of a line, of a whole crontab, or of a question about it.

use serde::Serialize;

/// The parts of an entry, in the order in which they stand.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Field {
    /// 0 to 59; only in entries of six fields.
    Second,
    /// 0 to 59.
    Minute,
    /// 0 to 23.
    Hour,
    /// 1 to 31.
    DayOfMonth,
    /// 1 to 12, or the first three letters of a name.
    Month,
    /// 0 to 7, Sunday being both, or the first three letters of a name.
    DayOfWeek,
    /// `@daily` and its like, in place of all the fields above.
    Nickname,
    /// Whom the command runs as; only in the system's crontab.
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
    /// The line ends before it.
    Missing,
    /// It is none.
    Unreadable,
    /// A number is below or above what the field has.
    OutOfRange,
    /// A range ends before it begins (`22-2`, `SAT-SUN`). Some crons refuse it, others never start the job.
    Reversed,
    /// A step has no range (`5/15`). Cron refuses it; `5-59/15` is what was meant.
    StepAlone,
    /// `L`, `W`, `H`, `#`, `?` or `~`: other schedulers read it, most crons refuse it or skip it silently.
    Extension,
    /// It has more than 400 characters.
    TooLong,
    /// A sixth star. Cron has five fields and refuses the line.
    SixFields,
    /// A dash, a star or a blank that is none: a word processor or a web page put another sign in its place.
    LookAlike,
    /// The whole line stands in quotation marks, as a spreadsheet writes it.
    Quoted,
    /// Commas or semicolons stand between the fields, as a spreadsheet writes them.
    Separated,
    /// A variable without a value. `NAME=""` is what cron reads.
    EmptyValue,
    /// A quotation mark of the value is not closed, or something stands behind the closing one.
    BadQuotes,
    /// A schedule and a command stand in the value: cron sets a variable and starts nothing.
    JobInValue,
    /// Both fields for days name some, or none does, where the scheduler wants a `?` in one of them.
    BothDays,
    /// A star begins the schedule, which stands without quotes: YAML reads a reference.
    NeedsQuotes,
    /// It starts at intervals, and at no time of the clock.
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

/// A line that cron would not start as it was meant.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Fault {
    /// The line, from 1.
    pub line: u32,
    /// Where the field begins, in bytes from 1; one past the line where it is missing.
    pub column: u32,
    /// Which field it is.
    pub field: Field,
    /// What is wrong with it.
    pub code: FaultCode,
}

/// Why nothing is answered.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// The crontab has more than 200,000 bytes.
    TooLong,
    /// The crontab has more than 2,000 lines.
    TooManyLines,
    /// The first day lies before 1970 or after 2500.
    DayOutOfRange,
    /// A zone has no offset, more than 1,000, one beyond a day, or they are not in the order of time.
    BadZone,
    /// A job takes less than a minute, more than a day, or a weight that is not 1 to 1,000.
    DemandOutOfRange,
    /// No entry stands in the line that a demand names.
    NoSuchEntry,
    /// The bound is 0, or jobs may be moved by more than 720 minutes.
    TermsOutOfRange,
    /// One of the jobs that are to follow each other starts several times an hour, or is the other one.
    NoOrder,
    /// The jobs cannot follow each other as they are to, within so many minutes.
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
