//! Runs `cron::analyze` on one file, and picks the parts of its result that the tests compare.

use cron::{Analysis, Diagnostic, Error, Input, JobOptions, Options};
use jiff::Timestamp;
use jiff::tz::TimeZoneDatabase;

/// Monday, 2026-01-05.
pub(crate) const MONDAY: i32 = 20_458;

/// Options for the week of [`MONDAY`], in UTC.
pub(crate) fn options() -> Options {
    let mut options = Options::default();
    options.first_day = Some(MONDAY);
    options
}

/// The settings of the job on `line`.
pub(crate) fn job(options: &mut Options, line: u32) -> &mut JobOptions {
    options.jobs.push(JobOptions::new(line.to_string()));
    options.jobs.last_mut().unwrap()
}

/// Looks up a zone in the bundled time zone database.
fn offsets(name: &str, from: i64, to: i64) -> Option<Vec<(i64, i32)>> {
    let zone = TimeZoneDatabase::bundled().get(name).ok()?;
    let start = Timestamp::from_second(from).unwrap();
    let changes = zone.following(start).map(|it| (it.timestamp().as_second(), it.offset().seconds()));
    let first = (from, zone.to_offset(start).seconds());
    Some([first].into_iter().chain(changes.take_while(|(at, _)| *at <= to)).collect())
}

pub(crate) fn try_analyze(text: impl AsRef<[u8]>, options: &Options) -> Result<Analysis, Error> {
    cron::analyze(&[Input::new("", text.as_ref())], options, &offsets)
}

pub(crate) fn analyze_with(text: impl AsRef<[u8]>, options: &Options) -> Analysis {
    try_analyze(text, options).unwrap()
}

pub(crate) fn analyze(text: impl AsRef<[u8]>) -> Analysis {
    analyze_with(text, &options())
}

/// Analyzes a crontab that has a user column.
pub(crate) fn analyze_with_user(text: impl AsRef<[u8]>) -> Analysis {
    let mut options = options();
    options.has_user = true;
    analyze_with(text, &options)
}

pub(crate) fn diagnostics(analysis: &Analysis) -> &[Diagnostic] {
    &analysis.files[0].diagnostics
}

/// The line, field and code of each diagnostic that rejects a field.
pub(crate) fn invalid_fields(diagnostics: &[Diagnostic]) -> Vec<(u32, &str, &str)> {
    const ABOUT_A_VALID_FIELD: [&str; 4] = ["every_second", "every_minute", "uneven_step", "day_step"];
    let invalid = diagnostics.iter().filter(|it| !ABOUT_A_VALID_FIELD.contains(&it.code));
    invalid.filter_map(|it| Some((it.line, it.arguments.get("field")?.as_str(), it.code))).collect()
}
