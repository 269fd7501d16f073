//! Verifies a class roster: a text with a name and a completion code on each line.

use crate::code::{Code, Graded, Verdict};
use crate::finder::{self, Found, Kind};
use crate::hand_in;
use crate::input_limit::{MAX_BYTES, MAX_LINES, TooLarge};
use serde::Serialize;
use std::collections::BTreeMap;

/// The result for one line of the roster.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Row {
    /// The line number, from 1.
    pub line: u32,
    /// The student's name: the rest of the line, or the ID and name in a hand-in.
    pub name: String,
    /// The exercise that the code names; empty when there is no code.
    pub level: String,
    /// The result of verifying the code.
    pub verdict: Verdict,
    /// The solution's cost, such as the number of actions, if the code is correct.
    pub used: Option<u32>,
    /// The completion code.
    pub code: String,
}

/// Verifies a roster in which each line has a code and, before or after it, a name. Empty lines are skipped; a line without
/// a code gets [`Verdict::NoCode`].
///
/// A row describes the first code of its line. If that code is correct but a later one is damaged or fails, the row describes
/// the later one, unless its exercise is unknown. [`gradebook`](crate::gradebook) reports every code.
///
/// A [hand-in](hand_in) gives a row for each of its codes, under the name that it carries, after the other rows. A damaged or
/// missing hand-in line is reported as an altered code.
///
/// # Errors
/// The text exceeds [`MAX_BYTES`] or [`MAX_LINES`]. No part of it is verified.
///
/// ```
/// let rows = exercises::roster("Malee, dlq1.gone.1.c..AAAAAAA\nno code here", &|_| None::<&exercises::Level>)?;
/// assert_eq!(rows[0].name, "Malee");
/// assert_eq!(rows[1].verdict, exercises::Verdict::NoCode);
/// # Ok::<(), exercises::TooLarge>(())
/// ```
pub fn roster<'a, L: Graded + 'a>(
    text: &str,
    level: &dyn Fn(&str) -> Option<&'a L>,
) -> Result<Vec<Row>, TooLarge> {
    if text.len() > MAX_BYTES || text.lines().count() > MAX_LINES {
        return Err(TooLarge);
    }
    let text = finder::unwrapped(text);
    let lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty());
    // Many students submit the same code, so each distinct code is replayed once.
    let mut replayed: Vec<Row> = Vec::new();
    let mut places: BTreeMap<String, usize> = BTreeMap::new();
    let mut verify = |found: &Found| {
        let place = *places.entry(found.text.clone()).or_insert(replayed.len());
        if place == replayed.len() {
            replayed.push(replay(found, level));
        }
        replayed[place].clone()
    };
    let is_code = |it: &&Found| matches!(it.kind, Kind::Code | Kind::Damaged | Kind::DamagedHandIn);
    let mut parts = Vec::new();
    let read = |(number, line)| {
        let found = finder::find(line);
        parts.extend(found.iter().filter_map(Found::hand_in).map(|part| (number, part)));
        let codes = found.iter().filter(|it| is_code(it) || it.kind == Kind::Fragment);
        let has_code = found.iter().any(|it| is_code(&it));
        let mut rows = codes.filter(|_| has_code).map(&mut verify);
        let row = match rows.next() {
            None if found.iter().any(|it| it.kind == Kind::HandIn) => return None,
            None => without_code(),
            // Ignore later codes of unknown exercises, which may belong to another exercise set.
            Some(first) if first.verdict == Verdict::Right => rows
                .find(|row| !matches!(row.verdict, Verdict::Right | Verdict::UnknownLevel))
                .unwrap_or(first),
            Some(first) => first,
        };
        Some(Row { line: number, name: name(line, if has_code { &found } else { &[] }), ..row })
    };
    let mut rows: Vec<Row> = lines.filter_map(read).collect();
    for hand_in in hand_in::assemble(parts) {
        let (first, part) = hand_in.first();
        let name = || [&part.id, " ", &part.name].concat().trim_start().to_owned();
        let (found, missing) = hand_in.contents();
        let codes = found.iter().filter(|(_, it)| is_code(&it));
        rows.extend(codes.map(|(line, it)| Row { line: *line, name: name(), ..verify(it) }));
        rows.extend((missing > 0).then(|| Row {
            line: first,
            name: name(),
            verdict: Verdict::Altered,
            ..without_code()
        }));
    }
    Ok(rows)
}

fn without_code() -> Row {
    let (name, level, code) = Default::default();
    Row { line: 0, name, level, verdict: Verdict::NoCode, used: None, code }
}

fn replay<'a, L: Graded + 'a>(found: &Found, level: &dyn Fn(&str) -> Option<&'a L>) -> Row {
    let row = Row { code: found.text.clone(), ..without_code() };
    let Ok(code) = Code::read(&found.text) else {
        // A truncated or mistyped code may still name its exercise.
        let named = Some(found.exercise()).filter(|name| level(name).is_some()).unwrap_or_default();
        return Row { level: named.to_owned(), verdict: Verdict::Altered, ..row };
    };
    let (verdict, used) = code.replayed(level(&code.level));
    Row { level: code.level, verdict, used, ..row }
}

/// The line without its codes and the words that are attached to them.
fn name(line: &str, found: &[Found]) -> String {
    let is_separator = |it: char| it.is_whitespace() || [',', ';', '"', '\'', ':'].contains(&it);
    let is_attached = |it: char| !is_separator(it);
    let mut name = String::new();
    let mut from = 0;
    for Found { start, end, .. } in found {
        let before = line.get(from..*start).unwrap_or_default();
        let before = if from == 0 { before } else { before.trim_start_matches(is_attached) };
        // The scheme of a progress link ends in a separator.
        let before = before.trim_end_matches(is_attached);
        name.push_str(before.strip_suffix("https:").or(before.strip_suffix("http:")).unwrap_or(before));
        from = *end;
    }
    let rest = line.get(from..).unwrap_or_default();
    name.push_str(if from == 0 { rest } else { rest.trim_start_matches(is_attached) });
    name.trim_matches(is_separator).to_owned()
}
