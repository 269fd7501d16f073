//! Who reads a file of schedules, told from the file itself.

use super::entry::{text, word};
use serde::Serialize;
use std::ops::Range;

/// A scheduler whose files are read here.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum System {
    /// A crontab.
    Cron,
    /// `CronJob` objects, in YAML or JSON.
    Kubernetes,
    /// Workflows of GitHub Actions.
    Github,
    /// `OnCalendar=` of timer units.
    Systemd,
    /// `cron(…)` of Amazon EventBridge.
    Eventbridge,
    /// Quartz: seconds first, and a `?`.
    Quartz,
    /// `@Scheduled` of Spring: seconds first.
    Spring,
    /// Jenkins, which chooses a time for each `H`.
    Jenkins,
}

impl System {
    /// The stable ID, as in JSON.
    pub fn id(self) -> &'static str {
        match self {
            System::Cron => "cron",
            System::Kubernetes => "kubernetes",
            System::Github => "github",
            System::Systemd => "systemd",
            System::Eventbridge => "eventbridge",
            System::Quartz => "quartz",
            System::Spring => "spring",
            System::Jenkins => "jenkins",
        }
    }
}

/// The first words of a line; commands are longer.
fn words(line: &[u8]) -> Vec<&str> {
    let mut words: Vec<&str> = Vec::new();
    let mut at = 0;
    while words.len() < 7
        && let Some(found) = word(line, at, line.len())
    {
        at = found.end;
        words.push(text(line, &found));
    }
    words
}

/// The schedule in a line of another language: between `cron(` and its closing bracket, or between the quotes behind `cron`.
pub(crate) fn enclosed(line: &str, system: System) -> Option<Range<usize>> {
    let start = line.find("cron")? + 4;
    if system == System::Eventbridge {
        let start = start + usize::from(line.get(start..)?.starts_with('('));
        return Some(start..start + line.get(start..)?.find(')')?);
    }
    let quote = start + line.get(start..)?.find(['"', '\''])?;
    let sign = line.get(quote..)?.chars().next()?;
    Some(quote + 1..quote + 1 + line.get(quote + 1..)?.find(sign)?)
}

/// Whether a word can be a year.
pub(crate) fn is_year(word: &str) -> bool {
    word == "*"
        || (word.len() >= 4 && word.bytes().all(|byte| byte.is_ascii_digit() || byte == b'-' || byte == b','))
}

impl System {
    /// The scheduler of a line of code or of a template that holds a schedule.
    pub(crate) fn of_code(line: &[u8]) -> Option<Self> {
        let all = text(line, &(0..line.len()));
        let words_in = |system| {
            let place = enclosed(all, system);
            place.and_then(|place| all.get(place)).map_or(0, |schedule| schedule.split_whitespace().count())
        };
        if all.contains("rate(") || (all.contains("cron(") && words_in(System::Eventbridge) == 6) {
            return Some(System::Eventbridge);
        }
        let is_spring = all.contains("@Scheduled(");
        if is_spring && (all.contains("(fixed") || words_in(System::Spring) == 6) {
            return Some(System::Spring);
        }
        if all.contains("cron(") && words_in(System::Jenkins) == 5 {
            return Some(System::Jenkins);
        }
        None
    }

    /// The scheduler of a schedule, where something in it is that scheduler's alone.
    fn of_line(line: &[u8]) -> Option<Self> {
        let words = words(line);
        let has_mark = |at: usize| words.get(at) == Some(&"?");
        if has_mark(3) || (has_mark(5) && !has_mark(2) && !has_mark(4)) {
            return Some(System::Quartz);
        }
        if (has_mark(2) || has_mark(4)) && words.get(5).is_some_and(|word| is_year(word)) {
            return Some(System::Eventbridge);
        }
        let is_hash = |word: &&&str| {
            word.split(',').any(|part| part == "H" || part.starts_with("H/") || part.starts_with("H("))
        };
        words.iter().take(5).find(is_hash).map(|_| System::Jenkins)
    }

    /// The scheduler that a file is for; a crontab where nothing else speaks from it.
    pub(crate) fn of(bytes: &[u8]) -> Self {
        let lines = || {
            bytes
                .split(|byte| *byte == b'\n')
                .map(<[u8]>::trim_ascii)
                .filter(|line| !line.is_empty() && !line.starts_with(b"#"))
        };
        let has = |what: &[u8]| lines().any(|line| line.starts_with(what));
        // A key may stand in quotes, or begin an item of a list.
        let keys = || lines().filter_map(super::manifest::key);
        if has(b"OnCalendar=") || has(b"OnCalendar =") || has(b"[Timer]") {
            return System::Systemd;
        }
        if keys().any(|(key, value)| key == "kind" && value.trim_matches(['"', '\'', ',']) == "CronJob") {
            return System::Kubernetes;
        }
        if keys().any(|(key, _)| key == "cron") && keys().any(|(key, _)| key == "schedule") {
            return System::Github;
        }
        if keys().any(|(key, value)| key == "schedule" && value.split_whitespace().count() >= 5) {
            return System::Kubernetes;
        }
        if let Some(system) = lines().find_map(System::of_code) {
            return system;
        }
        let (mut found, mut count) = ([0_usize; 4], 0);
        let systems = [System::Eventbridge, System::Quartz, System::Spring, System::Jenkins];
        for line in lines() {
            count += 1;
            if let Some(at) =
                System::of_line(line).and_then(|it| systems.iter().position(|other| *other == it))
            {
                found[at] += 1;
            }
        }
        // One odd line among many is a fault of that line.
        let most = found.iter().zip(systems).max_by_key(|(found, _)| **found);
        most.filter(|(found, _)| **found > 0 && **found * 2 >= count)
            .map_or(System::Cron, |(_, system)| system)
    }
}
