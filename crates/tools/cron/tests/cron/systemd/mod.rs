//! Tests of the systemd timer reader.

mod generator;
mod oracle;
mod units;

use cron::{Analysis, Diagnostic, Options, Severity, analyze};
use jiff::Timestamp;
use jiff::tz::TimeZone;
use scanner::Input;

/// The Unix time of a date and time in UTC.
fn seconds(time: &str) -> i64 {
    format!("{time}Z").parse::<Timestamp>().unwrap().as_second()
}

/// A time zone database with four zones.
fn offsets(name: &str, from: i64, to: i64) -> Option<Vec<(i64, i32)>> {
    let rule = match name {
        "America/New_York" => "EST5EDT,M3.2.0,M11.1.0",
        "Asia/Kolkata" => "IST-5:30",
        "Australia/Sydney" => "AEST-10AEDT,M10.1.0,M4.1.0/3",
        "Europe/Berlin" => "CET-1CEST,M3.5.0,M10.5.0/3",
        _ => return None,
    };
    let (zone, start) = (TimeZone::posix(rule).unwrap(), Timestamp::from_second(from).unwrap());
    let changes = zone.following(start).map(|it| (it.timestamp().as_second(), it.offset().seconds()));
    let first = (from, zone.to_offset(start).seconds());
    Some([first].into_iter().chain(changes.take_while(|(at, _)| *at <= to)).collect())
}

/// Analyzes one second after `time`, because systemd lists only later runs.
fn analyze_at(text: &str, time: &str) -> Analysis {
    let mut options = Options::default();
    options.now = seconds(time) + 1;
    analyze(&[Input::new("", text.as_bytes())], &options, &offsets).unwrap()
}

fn codes(analysis: &Analysis) -> Vec<&'static str> {
    analysis.files[0].diagnostics.iter().map(|it| it.code).collect()
}

fn errors(analysis: &Analysis) -> Vec<&Diagnostic> {
    analysis.files[0].diagnostics.iter().filter(|it| it.severity == Severity::Error).collect()
}

fn next_runs(analysis: &Analysis) -> Vec<i64> {
    analysis.jobs.iter().flat_map(|job| &job.next_runs).map(|run| run.second).collect()
}
