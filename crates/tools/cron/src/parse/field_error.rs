//! Why a field of a schedule cannot be parsed. The readers turn such an error into a diagnostic.

use crate::parse::field::Field;

/// An error in one field of a line or an expression.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FieldError {
    /// The byte offset of the field in the line or expression; its length if the field is missing.
    pub(crate) at: usize,
    /// [`Field::Command`] for text after the schedule.
    pub(crate) field: Field,
    pub(crate) code: FieldErrorCode,
}

impl FieldError {
    pub(crate) fn new(at: usize, field: Field, code: FieldErrorCode) -> Self {
        FieldError { at, field, code }
    }
}

/// What is wrong with a field.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum FieldErrorCode {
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
}

impl FieldErrorCode {
    /// The diagnostic's code.
    pub(crate) fn id(self) -> &'static str {
        match self {
            FieldErrorCode::Missing => "missing",
            FieldErrorCode::Unreadable => "unreadable",
            FieldErrorCode::OutOfRange => "out_of_range",
            FieldErrorCode::Reversed => "reversed",
            FieldErrorCode::StepAlone => "step_alone",
            FieldErrorCode::Extension => "extension",
            FieldErrorCode::TooLong => "too_long",
            FieldErrorCode::SixFields => "six_fields",
            FieldErrorCode::LookAlike => "look_alike",
            FieldErrorCode::Quoted => "quoted",
            FieldErrorCode::Separated => "separated",
            FieldErrorCode::EmptyValue => "empty_value",
            FieldErrorCode::BadQuotes => "bad_quotes",
            FieldErrorCode::JobInValue => "job_in_value",
            FieldErrorCode::BothDays => "both_days",
            FieldErrorCode::NeedsQuotes => "needs_quotes",
        }
    }
}
