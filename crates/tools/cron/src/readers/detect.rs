//! Recognizes a file's format and its cron dialect from its structure.

use super::{content_lines, eventbridge, systemd};
use crate::lint::look_alike;
use crate::parse::entry::NICKNAMES;
use crate::parse::field::Field;
use crate::parse::system::System;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Format {
    /// One schedule per line.
    Lines,
    Systemd,
    /// YAML or JSON.
    Yaml,
    /// A format that is recognized but has no reader.
    Unsupported(&'static str),
    /// Source code, or anything else.
    Other,
}

pub(super) fn format(text: &str) -> Format {
    let all = || content_lines(text).map(|(_, line)| line);
    let lines: Vec<_> = statements(text).collect();
    let first = lines.first().copied().unwrap_or_default();
    let is_timer_key = |key: &str| key == "OnCalendar" || (key.starts_with("On") && key.ends_with("Sec"));
    let is_unit = |line: &str| {
        matches!(line, "[Timer]" | "[Unit]" | "[Service]") || assigned(line).is_some_and(is_timer_key)
    };
    if is_anacron(first) && lines.iter().all(|line| is_anacron(line)) {
        Format::Unsupported("anacrontab")
    } else if first.starts_with("NAME") && first.contains(" SCHEDULE ") {
        Format::Unsupported("kubectl get (table)")
    } else if first.starts_with("<?xml") {
        Format::Unsupported("XML")
    } else if starts_with_schedule(first) {
        Format::Lines
    } else if all().find(|it| !it.starts_with("<%")).is_some_and(is_yaml)
        && 2 * lines.iter().filter(|it| starts_with_schedule(it)).count() <= lines.len()
    {
        Format::Yaml
    } else if all().any(is_unit) || all().next().is_some_and(systemd::is_expression) {
        Format::Systemd
    } else {
        Format::Other
    }
}

/// Whether text that no other reader recognizes is a list of schedules with some invalid lines.
pub(super) fn resembles_lines(text: &str) -> bool {
    let is_attempt =
        |line: &&str| starts_with_schedule(line) || line.starts_with(|it: char| it.is_ascii_digit());
    4 * statements(text).filter(is_attempt).count() >= statements(text).count()
}

/// The scheduler whose syntax at least half of the lines use, or else cron, for which such a line is only an error.
/// If no line has a command, Jenkins only needs to be the most common of the other schedulers.
pub(super) fn dialect(text: &str) -> System {
    let votes: Vec<_> = statements(text).map(line_dialect).collect();
    let count = |system: &System| votes.iter().filter(|vote| *vote == system).count();
    let best = [System::Kubernetes, System::Spring, System::Eventbridge, System::Quartz, System::Jenkins]
        .into_iter()
        .max_by_key(count);
    let has_commands = statements(text).any(|line| line.split_whitespace().count() > 5);
    let is_enough =
        |best: &System| 2 * count(best) >= votes.len() || (*best == System::Jenkins && !has_commands);
    best.filter(|best| count(best) > 0 && is_enough(best)).unwrap_or(System::Cron)
}

fn line_dialect(line: &str) -> System {
    let words: Vec<_> = line.split_whitespace().take(8).collect();
    let is_hash =
        |word: &&str| word.split(',').any(|it| it == "H" || it.starts_with("H/") || it.starts_with("H("));
    match words[..] {
        _ if leading_call(line).is_some() => System::Eventbridge,
        ["@every", _] | [_, _, "?", _, _] | [_, _, _, _, "?"] => System::Kubernetes,
        [first, ..] if first.starts_with('@') => System::Cron,
        [_, _, "?", _, _, year, ..] | [_, _, _, _, "?", year, ..] if is_field(year) => System::Eventbridge,
        [_, _, _, "?", ..] | [_, _, _, _, _, "?", ..] => System::Quartz,
        _ if words.iter().take(5).any(is_hash) => System::Jenkins,
        [_, _, _, _, _, weekday] if is_field(weekday) => System::Spring,
        _ => System::Cron,
    }
}

/// The lines that are not blank, comments or variables, and do not start with a template's tag.
fn statements(text: &str) -> impl Iterator<Item = &str> {
    content_lines(text).map(|(_, line)| line).filter(|line| {
        assigned(line).is_none()
            && !["<%", "{%", "{{", "{#", "${", "[[ ", "[% "].iter().any(|tag| line.starts_with(tag))
    })
}

fn is_name(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|it| it.is_alphanumeric() || "_-.$/".contains(it))
}

fn assigned(line: &str) -> Option<&str> {
    Some(line.split_once('=')?.0.trim_end()).filter(|name| is_name(name))
}

fn is_yaml(line: &str) -> bool {
    let has_key = line.split_once(':').is_some_and(|(key, value)| {
        is_name(key.trim_matches(['"', '\'', ' ']))
            && (value.is_empty() || value.starts_with([' ', '\t', '"']))
    });
    let is_array = line.strip_prefix('[').is_some_and(|rest| !rest.starts_with(char::is_alphabetic));
    has_key || is_array || ["---", "- ", "{", "%YAML"].iter().any(|start| line.starts_with(start))
}

/// Whether a line is an anacrontab entry: a period, a delay, a job ID and a command.
fn is_anacron(line: &str) -> bool {
    let is_number = |word: &str| word.parse::<u32>().is_ok();
    matches!(line.split_whitespace().take(4).collect::<Vec<_>>()[..], [period, delay, id, command]
        if (is_number(period) || period.starts_with('@')) && is_number(delay)
            && id.starts_with(char::is_alphabetic) && !is_field(id) && !is_field(command))
}

/// Whether a word has the shape of a field in any dialect, whatever its range.
pub(super) fn is_field(word: &str) -> bool {
    let is_term = |term: &str| {
        term.chars()
            .map(|it| look_alike::plain(it).unwrap_or(it))
            .all(|it| it.is_ascii_digit() || "*?-HLW".contains(it))
            || [Field::Month, Field::DayOfWeek].iter().any(|field| {
                let is_named = |name: &[u8]| {
                    name.eq_ignore_ascii_case(term.as_bytes())
                        || term.strip_suffix('L').is_some_and(|it| name.eq_ignore_ascii_case(it.as_bytes()))
                };
                field.bounds().2.as_bytes().chunks(3).any(is_named)
            })
    };
    let terms = || word.split([',', '-', '/', '#', '~', '(', ')']);
    !word.starts_with(['/', '#']) && terms().any(|term| !term.is_empty()) && terms().all(is_term)
}

/// The `cron(…)`, `rate(…)` or `at(…)` that a line starts with.
pub(super) fn leading_call(line: &str) -> Option<&str> {
    Some(&line[..=line.find(')')?]).filter(|call| eventbridge::call(call).is_some())
}

fn is_nickname(word: &str) -> bool {
    word == "@every" || NICKNAMES.iter().any(|(name, _)| name.eq_ignore_ascii_case(word))
}

/// Whether a line starts like a schedule, even an invalid one.
pub(super) fn starts_with_schedule(line: &str) -> bool {
    let words: Vec<_> = line
        .split(|it: char| it.is_whitespace() || "\"';".contains(it))
        .filter(|it| !it.is_empty())
        .take(5)
        .collect();
    let Some(first) = words.first() else { return false };
    let has_fields = words.iter().filter(|word| is_field(word)).count() >= 3;
    let is_code = !is_field(first)
        && (first.contains([':', '(', '=', '/', '{']) || line.contains(['"', '\'']) || *first == "-");
    is_nickname(first) || leading_call(line).is_some() || (has_fields && !is_code)
}

/// Whether a value is a cron expression and nothing else.
pub(super) fn is_expression(text: &str) -> bool {
    let words: Vec<_> = text.split_whitespace().skip_while(|word| word.contains("TZ=")).take(8).collect();
    match words[..] {
        [name] | [name, _] => is_nickname(name),
        _ => (5..=7).contains(&words.len()) && words.iter().all(|word| is_field(word)),
    }
}

/// Whether a value is a cron expression with one field missing. Four plain numbers could be anything.
pub(super) fn lacks_field(text: &str) -> bool {
    text.contains(['*', '?']) && text.split_whitespace().count() == 4 && text.split_whitespace().all(is_field)
}
