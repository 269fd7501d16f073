//! Reads Jenkins triggers, with `H` and `TZ=`.

use super::settings::Settings;
use super::tree::Node;
use super::{Output, expression, from_tokens, lines};
use crate::lint::diagnostic::Diagnostic;
use crate::parse::job::ConcurrencyPolicy;
use crate::parse::system::System;
use syntax::tokens::{self, Token};

/// For each field: the minimum and maximum of a bare `H`, and the maximum length of one unit in minutes.
const HASHED: [(u8, u8, u64); 5] = [(0, 59, 1), (0, 23, 60), (1, 28, 1440), (1, 12, 31 * 1440), (0, 6, 1440)];

pub(super) fn read(file: &[Token], out: &mut Output) {
    let find = |word: &str| file.iter().position(|token| token.text == word);
    let is_trigger = |token: &Token| matches!(token.text, "cron" | "pollSCM" | "parameterizedCron");
    let opens = |it: &[Token]| {
        matches!((it[0].text, it[1].text), ("pipeline" | "triggers", "{") | ("pipelineTriggers", "("))
    };
    let is_fragment = matches!(file, [first, Token { text: "(", .. }, ..] if is_trigger(first));
    if !is_fragment && !file.windows(2).any(opens) {
        return;
    }
    out.system.get_or_insert(System::Jenkins);
    let mut settings = Settings::default();
    if let Some(at) = find("disableConcurrentBuilds") {
        settings.policy.group = Some(0);
        settings.policy.concurrency =
            if tokens::expression(&file[at..]).iter().any(|token| token.text == "true") {
                ConcurrencyPolicy::Replace
            } else {
                out.report(file[at].offset, Diagnostic::note("queued_run"));
                ConcurrencyPolicy::Forbid
            };
    }
    for at in
        ["quietPeriod", "rateLimitBuilds", "throttleJobProperty", "disabled"].into_iter().filter_map(find)
    {
        let call = from_tokens::value(tokens::expression(&file[at..]));
        out.report(call.offset, Diagnostic::not_applied(file[at].text, &call.text));
    }
    for (at, trigger) in file.iter().enumerate().filter(|(_, token)| is_trigger(token)) {
        let argument = match &file[at + 1..] {
            _ if out.is_full() => return,
            [Token { text: "(", .. }, _, Token { text: ":", .. }, rest @ ..]
            | [Token { text: "{", .. }, Token { text: "spec", .. }, Token { text: "(", .. }, rest @ ..]
            | [Token { text: "(", .. }, rest @ ..] => rest,
            rest @ [next, ..]
                if !next.starts_line
                    && next.text.starts_with(|it: char| it.is_alphabetic() || "'\"".contains(it)) =>
            {
                rest
            }
            _ => continue,
        };
        if trigger.text == "pollSCM" {
            out.report(trigger.offset, Diagnostic::note("polling"));
        }
        if is_conditional(&file[..at]) {
            out.report(trigger.offset, Diagnostic::warning("conditional"));
        }
        let mut settings = Settings { name: trigger.text.to_owned(), ..settings.clone() };
        // Lines that match the same minute start one build, unless each has its own parameters.
        if trigger.text != "parameterizedCron" {
            settings.policy.group.get_or_insert(at);
        }
        read_spec(&from_tokens::constant(tokens::expression(argument), file), settings, out);
    }
}

/// Whether the statement after `before`, or one that encloses it, is a branch or a loop.
fn is_conditional(before: &[Token]) -> bool {
    let (mut depth, mut is_header) = (0, true);
    before.iter().rev().any(|token| {
        depth -= token.nesting();
        if depth < 0 {
            (depth, is_header) = (0, true);
        }
        let is_branch =
            is_header && depth == 0 && matches!(token.text, "if" | "else" | "?" | "switch" | "for" | "each");
        is_header &= !(token.starts_line && depth == 0);
        is_branch
    })
}

/// Reads the lines of one trigger.
fn read_spec(spec: &Node, mut settings: Settings, out: &mut Output) {
    let Some(text) = spec.literal() else { return read_schedule(spec, settings, out) };
    out.claim(spec, System::Jenkins);
    for (offset, line) in lines(text) {
        // `parameterizedCron` has build parameters after `%`.
        let line = line.split('%').next().unwrap_or_default().trim_end();
        let node = spec.slice(offset + line.len() - line.trim_start().len()..offset + line.len());
        if let Some(zone) = node.text.strip_prefix("TZ=") {
            if !text[..offset].trim().is_empty() {
                out.report(node.offset, Diagnostic::warning("late_zone"));
            }
            settings.zone = Some(zone.to_owned());
        } else if !node.text.is_empty() && !node.text.starts_with('#') {
            read_schedule(&node, settings.clone(), out);
        }
    }
}

/// Reads one schedule. `H` hashes the job's name, which the file does not contain, so the earliest possible start is used.
pub(super) fn read_schedule(node: &Node, mut settings: Settings, out: &mut Output) {
    let text = match node.literal() {
        Some("@hourly") => "H * * * *",
        Some("@daily") => "H H * * *",
        Some("@midnight") => "H H(0-2) * * *",
        Some("@weekly") => "H H * * H",
        Some("@monthly") => "H H H * *",
        Some("@yearly" | "@annually") => "H H H H *",
        Some(text) if text.contains('H') => text,
        _ => {
            expression::read(node, System::Jenkins, &settings, out);
            return;
        }
    };
    let mut fields: Vec<_> = text.split_whitespace().map(str::to_owned).collect();
    let mut delay = 0;
    for (field, (min, max, unit)) in fields.iter_mut().zip(HASHED) {
        let (terms, delays): (Vec<_>, Vec<_>) = field
            .split(',')
            .map(|term| earliest(term, min, max).unwrap_or_else(|| (term.to_owned(), 0)))
            .unzip();
        delay += unit * u64::from(delays.into_iter().max().unwrap_or(0));
        *field = terms.join(",");
    }
    settings.policy.uncertainty_seconds = delay * 60;
    let Some(times) = expression::read_as(node, &fields.join(" "), System::Jenkins, &settings, out) else {
        return;
    };
    let first = u64::from(times.hours.trailing_zeros() * 60 + times.minutes.trailing_zeros());
    let clock = |minute: u64| format!("{:02}:{:02}", minute / 60, minute % 60);
    let diagnostic = if delay < 1440 {
        Diagnostic::note("hashed_time").with("from", clock(first)).with("to", clock(first + delay))
    } else {
        Diagnostic::note("hashed_day")
    };
    out.report(node.offset, diagnostic);
}

/// Rewrites a valid `H` term with the lowest possible hash. Also returns how many units later the highest hash would start.
fn earliest(term: &str, min: u8, max: u8) -> Option<(String, u8)> {
    let rest = term.strip_prefix('H')?;
    let (min, max, rest) = match rest.strip_prefix('(') {
        Some(rest) => {
            let (range, rest) = rest.split_once(')')?;
            let (min, max) = range.split_once('-')?;
            (min.parse().ok()?, max.parse().ok()?, rest)
        }
        None => (min, max, rest),
    };
    let width = max.checked_sub(min)?.checked_add(1)?;
    // Jenkins treats `H/1` as `H`: one start in the range.
    let step = if matches!(rest, "" | "/1") { width } else { rest.strip_prefix('/')?.parse().ok()? };
    (1..=width).contains(&step).then(|| (format!("{min}-{max}/{step}"), step - 1))
}
