//! Decides whether Debian's cron and cronie accept a line, and if not, at which field they reject it.
//!
//! The two share an ancestor but parse lists differently: a character that one rejects, the other may skip, and then start the
//! job at an unintended time. This file only checks acceptance; `entry.rs` parses what a line means.

use crate::parse::entry::{NICKNAMES, empty_variable, variable};
use crate::parse::field::Field;
use crate::parse::times::FIELDS;
use serde::Serialize;

/// The cron implementations on most Linux machines.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Cron {
    /// Debian, Ubuntu, and images based on them.
    Debian,
    /// Red Hat, Fedora, SUSE, Arch and Amazon Linux.
    Cronie,
}

/// Debian's cron rejects a command of this many bytes or more.
const LONG_COMMAND: usize = 999;

impl Cron {
    /// Both implementations.
    pub(crate) const ALL: [Cron; 2] = [Cron::Debian, Cron::Cronie];

    /// The field at which this cron rejects `line`, or `None` if it accepts it. The line must not be blank or a comment.
    pub(crate) fn refuses(self, line: &[u8], has_user: bool) -> Option<Field> {
        if variable(line, 0..line.len()).is_some() || (self == Cron::Cronie && empty_variable(line).is_some())
        {
            return None;
        }
        Reader { cron: self, line, at: 0 }.entry(has_user).err()
    }
}

/// A byte-by-byte parser of one line.
struct Reader<'a> {
    cron: Cron,
    line: &'a [u8],
    at: usize,
}

const fn is_blank(byte: u8) -> bool {
    matches!(byte, b' ' | b'\t')
}

impl<'a> Reader<'a> {
    /// Peeks at the next byte. Returns a newline at the end of the line.
    fn next(&self) -> u8 {
        self.line.get(self.at).copied().unwrap_or(b'\n')
    }

    fn is_next(&mut self, sign: u8) -> bool {
        let is_next = self.next() == sign && self.at < self.line.len();
        self.at += usize::from(is_next);
        is_next
    }

    fn skip(&mut self, is_skipped: impl Fn(u8) -> bool) -> &'a [u8] {
        let rest = self.line.get(self.at..).unwrap_or_default();
        let length = rest.iter().position(|byte| !is_skipped(*byte)).unwrap_or(rest.len());
        self.at += length;
        rest.get(..length).unwrap_or_default()
    }

    fn entry(mut self, has_user: bool) -> Result<(), Field> {
        self.skip(is_blank);
        // In cronie, a leading dash turns off logging for the job. Debian's cron does not support it.
        if has_user && self.cron == Cron::Cronie {
            self.is_next(b'-');
        }
        if self.next() == b'@' {
            let name = self.skip(|byte| !is_blank(byte));
            if !NICKNAMES.iter().any(|(nickname, _)| nickname.as_bytes() == name) {
                return Err(Field::Nickname);
            }
            self.skip(is_blank);
        } else {
            FIELDS.into_iter().try_for_each(|field| self.list(field).ok_or(field))?;
        }
        let is_debian = self.cron == Cron::Debian;
        let is_over = self.at == self.line.len();
        if self.next() == b'*' || (is_over && (has_user || !is_debian)) {
            return Err(if has_user && is_debian { Field::User } else { Field::Command });
        }
        if has_user {
            self.skip(|byte| !is_blank(byte));
            if self.at == self.line.len() {
                // Debian's cron continues into the next line to find the end of the user name.
                return Err(if is_debian { Field::User } else { Field::Command });
            }
            self.at += 1;
        }
        if is_debian && self.line.len() - self.at >= LONG_COMMAND { Err(Field::Command) } else { Ok(()) }
    }

    fn list(&mut self, field: Field) -> Option<()> {
        self.range(field)?;
        while self.is_next(b',') {
            self.range(field)?;
        }
        // Cron skips any remaining characters of the field.
        self.skip(|byte| !is_blank(byte));
        self.skip(is_blank);
        Some(())
    }

    fn range(&mut self, field: Field) -> Option<()> {
        let (low, high, _) = field.bounds();
        let (low, high) = (u32::from(low), u32::from(high));
        let is_debian = self.cron == Cron::Debian;
        let (mut from, mut to) = (low, high);
        if !is_debian && self.is_next(b'~') {
            return self.random_end(field, low);
        }
        if !self.is_next(b'*') {
            from = self.number(field, b",-~")?;
            if !is_debian && self.is_next(b'~') {
                return self.random_end(field, from);
            }
            if !self.is_next(b'-') {
                let is_step = is_debian && self.next() == b'/';
                return (!is_step && (low..=high).contains(&from)).then_some(());
            }
            to = self.number(field, b"/,")?;
        }
        let step = if self.is_next(b'/') { self.number(Field::Second, b",")? } else { 1 };
        if step == 0 {
            return None;
        }
        if is_debian {
            // Debian's cron accepts a reversed range, which never matches.
            return ((low..=high).contains(&from) && (low..=high).contains(&to)).then_some(());
        }
        let last = to.checked_sub(from)? / step * step + from;
        (from >= low && last <= high).then_some(())
    }

    /// Parses the optional end of a random range such as `0~30`, which cronie supports since 1.6.
    fn random_end(&mut self, field: Field, from: u32) -> Option<()> {
        let (low, high, _) = field.bounds();
        let is_open = b", \t\n".contains(&self.next());
        let to = if is_open { high.into() } else { self.number(field, b",")? };
        [low.into(), from, to, high.into()].is_sorted().then_some(())
    }

    /// Parses a number or a name. cronie also requires a blank, the end of the line or one of `ends` after it.
    fn number(&mut self, field: Field, ends: &[u8]) -> Option<u32> {
        let is_debian = self.cron == Cron::Debian;
        let mut word = self.skip(|byte| byte.is_ascii_digit() || (is_debian && byte.is_ascii_alphabetic()));
        if word.is_empty() {
            word = self.skip(|byte| byte.is_ascii_alphabetic());
        }
        let is_ended = self.at == self.line.len() || is_blank(self.next()) || ends.contains(&self.next());
        if word.is_empty() || !(is_debian || is_ended) {
            return None;
        }
        let (low, _, names) = field.bounds();
        let mut all = names.as_bytes().chunks(3).zip(u32::from(low)..);
        if let Some((_, number)) = all.find(|(name, _)| name.eq_ignore_ascii_case(word)) {
            return Some(number);
        }
        let is_number = word.iter().all(u8::is_ascii_digit);
        is_number.then(|| std::str::from_utf8(word).ok()?.parse().ok()).flatten()
    }
}
