//! Schedules in YAML and JSON: the `CronJob` objects of Kubernetes, and the workflows of GitHub.
//!
//! Only keys with a value in their own line are read, as all tools write schedules. A parser would refuse what people paste:
//! a part of a file, or a template whose other lines are no YAML.

use super::entry::{Entry, word};
use super::fault::{Fault, FaultCode, Field};
use super::syntax::Syntax;
use super::system::System;
use super::table::Crontab;
use std::ops::Range;

/// A key with its value in the same line.
struct Pair {
    line: u32,
    /// Where the line begins.
    start: usize,
    indent: usize,
    key: Range<usize>,
    value: Range<usize>,
    is_quoted: bool,
    /// It begins an item of a list, or a document.
    is_first: bool,
}

/// Key and value of a line, without the dash of a list and the quotes of the key.
pub(crate) fn key(line: &[u8]) -> Option<(&str, &str)> {
    let line = std::str::from_utf8(line).ok()?;
    let (key, value) = line.split_once(':')?;
    let key = key.trim_start_matches(['-', ' ', '{']).trim().trim_matches(['"', '\'']);
    let is_key =
        !key.is_empty() && key.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-./".contains(&byte));
    let is_value = value.is_empty() || value.starts_with([' ', '"', '\'', '[', '{']);
    (is_key && is_value).then(|| (key, value.trim()))
}

impl Pair {
    fn read(bytes: &[u8], line: Range<usize>, number: u32) -> Option<Self> {
        let text = std::str::from_utf8(bytes.get(line.clone())?).ok()?;
        let (key, _) = key(text.as_bytes())?;
        let at = text.find(key)?;
        let colon = at + text.get(at..)?.find(':')?;
        let rest = text.get(colon + 1..)?;
        let value = colon + 1 + rest.len() - rest.trim_start().len();
        let quote = text.get(value..)?.chars().next().filter(|sign| matches!(sign, '"' | '\''));
        let length = if let Some(quote) = quote {
            text.get(value + 1..)?.find(quote)?
        } else {
            let value = text.get(value..)?;
            // A remark begins behind a blank.
            value.find(" #").map_or(value, |end| value.get(..end).unwrap_or_default()).trim_end().len()
        };
        let value = line.start + value + usize::from(quote.is_some());
        let indent = text.get(..at)?.trim_end_matches(['"', '\'']).len();
        let key = line.start + at..line.start + at + key.len();
        Some(Pair {
            line: number,
            start: line.start,
            indent,
            key,
            value: value..value + length,
            is_quoted: quote.is_some(),
            is_first: text.get(..at)?.contains('-'),
        })
    }
}

/// A file's keys in order.
struct Keys<'a> {
    bytes: &'a [u8],
    pairs: Vec<Pair>,
}

impl Keys<'_> {
    fn is(&self, at: usize, key: &str) -> bool {
        self.pairs.get(at).is_some_and(|pair| self.bytes.get(pair.key.clone()) == Some(key.as_bytes()))
    }

    /// The key that holds this one.
    fn parent(&self, at: usize) -> Option<usize> {
        let indent = self.pairs.get(at)?.indent;
        (0..at).rev().find(|other| self.pairs.get(*other).is_some_and(|pair| pair.indent < indent))
    }

    /// The value of another key beside this one, in the same item and document.
    fn beside(&self, at: usize, key: &str) -> Option<&Pair> {
        let indent = self.pairs.get(at)?.indent;
        let is_edge = |other: &usize| {
            let pair = self.pairs.get(*other);
            pair.is_some_and(|pair| pair.indent < indent || (pair.indent == indent && pair.is_first))
        };
        let first = (0..=at).rev().find(is_edge).unwrap_or_default();
        let end = (at + 1..self.pairs.len()).find(is_edge).unwrap_or(self.pairs.len());
        let found = (first..end).find(|other| {
            self.is(*other, key) && self.pairs.get(*other).is_some_and(|it| it.indent == indent)
        });
        self.pairs.get(found?)
    }

    /// The name of the object or workflow that a schedule belongs to.
    fn name(&self, at: usize) -> Option<Range<usize>> {
        let mut holder = Some(at);
        while let Some(now) = holder {
            if let Some(name) = self.beside(now, "name").filter(|name| !name.value.is_empty()) {
                return Some(name.value.clone());
            }
            if let Some(metadata) = self.beside(now, "metadata") {
                let first = self.pairs.iter().position(|pair| pair.start == metadata.start)? + 1;
                let is_inside =
                    |other: &usize| self.pairs.get(*other).is_some_and(|pair| pair.indent > metadata.indent);
                let inside = (first..self.pairs.len()).take_while(is_inside);
                let name = inside
                    .filter(|at| self.is(*at, "name"))
                    .min_by_key(|at| self.pairs.get(*at).map(|pair| pair.indent));
                return self.pairs.get(name?).map(|name| name.value.clone());
            }
            holder = self.parent(now);
        }
        None
    }
}

impl Crontab {
    /// Reads every schedule of a manifest.
    pub(crate) fn read_manifest(&mut self, lines: &[Range<usize>]) {
        let Some(syntax) = Syntax::of(self.system) else { return };
        let bytes = std::mem::take(&mut self.bytes);
        let (mut pairs, mut is_new): (Vec<Pair>, bool) = (Vec::new(), false);
        for (number, line) in (1..).zip(lines) {
            is_new |= bytes.get(line.clone()).is_some_and(|line| line.starts_with(b"---"));
            if let Some(pair) = Pair::read(&bytes, line.clone(), number) {
                pairs.push(Pair { is_first: pair.is_first || is_new, ..pair });
                is_new = false;
            }
        }
        let keys = Keys { bytes: &bytes, pairs };
        let wanted = if self.system == System::Github { "cron" } else { "schedule" };
        for (at, pair) in keys.pairs.iter().enumerate() {
            if !keys.is(at, wanted) || pair.value.is_empty() {
                continue;
            }
            let fault = |place: usize, field, code| Fault {
                line: pair.line,
                column: u32::try_from(place - pair.start + 1).unwrap_or(u32::MAX),
                field,
                code,
            };
            // YAML takes a star without quotes for a reference to another place.
            if !pair.is_quoted && bytes.get(pair.value.start) == Some(&b'*') {
                self.faults.push(fault(pair.value.start, Field::Minute, FaultCode::NeedsQuotes));
                continue;
            }
            let zone = keys.beside(at, "timeZone").or_else(|| keys.beside(at, "timezone"));
            let zone = zone.map(|zone| {
                String::from_utf8_lossy(bytes.get(zone.value.clone()).unwrap_or_default()).into_owned()
            });
            let zone = zone.or_else(|| (self.system == System::Github).then(|| "UTC".to_owned()));
            let command = keys.name(at).unwrap_or(pair.value.end..pair.value.end);
            match Entry::of_words(&bytes, pair.value.clone(), syntax, self.system, command) {
                Ok(entry) => {
                    let clock = zone.map_or(0, |zone| self.clock(&zone));
                    self.entries.push(Entry { line: pair.line, clock, ..entry });
                }
                Err((place, field, code)) => self.faults.push(fault(place, field, code)),
            }
        }
        self.bytes = bytes;
    }
}

impl Entry {
    /// Reads a schedule that stands in a place of its own; a fault comes with its place.
    pub(crate) fn of_words(
        bytes: &[u8],
        place: Range<usize>,
        syntax: Syntax,
        system: System,
        command: Range<usize>,
    ) -> Result<Self, (usize, Field, FaultCode)> {
        let mut words: Vec<Range<usize>> = Vec::new();
        while let Some(word) = word(bytes, words.last().map_or(place.start, |last| last.end), place.end) {
            words.push(word);
            if words.len() > 7 {
                break;
            }
        }
        Entry::of_fields(bytes, words, place.end, syntax, system, command)
    }
}
