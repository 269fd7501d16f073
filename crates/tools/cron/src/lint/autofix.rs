//! Fixes a crontab automatically, so that cron accepts it and the exported file can be installed.

use crate::lint::acceptance::Cron;
use crate::lint::finding::is_data;
use crate::lint::look_alike;
use crate::parse::table::Crontab;
use serde::Serialize;

/// A kind of automatic fix that makes cron accept the file.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum FixCode {
    /// The file was converted to UTF-8 without a byte order mark.
    Encoding,
    /// Line endings were converted to LF.
    LineEnds,
    /// A final newline was added.
    Newline,
    /// An empty variable value was replaced with `""`.
    EmptyValue,
    /// Unicode look-alikes in the schedule were replaced with ASCII.
    LookAlike,
    /// The dash before the entry was removed, so the job's starts are now logged.
    Dash,
    /// The line could not be fixed and was commented out. Its job does not start until the user corrects it.
    Remark,
}

impl FixCode {
    /// The stable ID, as in JSON.
    pub fn id(self) -> &'static str {
        match self {
            FixCode::Encoding => "encoding",
            FixCode::LineEnds => "line_ends",
            FixCode::Newline => "newline",
            FixCode::EmptyValue => "empty_value",
            FixCode::LookAlike => "look_alike",
            FixCode::Dash => "dash",
            FixCode::Remark => "remark",
        }
    }
}

/// An automatic fix, and the lines that it changed.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Fix {
    /// The kind of fix.
    pub code: FixCode,
    /// The line numbers, from 1, in ascending order.
    pub lines: Vec<u32>,
}

impl Crontab {
    /// Returns the file with the fixes that make the selected cron accept it, or both crons if none is selected, and the list
    /// of those fixes. Other schedulers' files are returned unchanged.
    pub(crate) fn fixed(&self) -> (Vec<u8>, Vec<Fix>) {
        self.fix_text(&self.bytes)
    }

    /// Like [`Self::fixed`], for `text`, which is this crontab with some schedules rewritten.
    pub(crate) fn fix_text(&self, text: &[u8]) -> (Vec<u8>, Vec<Fix>) {
        if !self.is_cron_file {
            return (text.to_vec(), Vec::new());
        }
        let mut fixes: Vec<(FixCode, u32)> = Vec::new();
        if self.saved.has_bom || self.saved.is_utf16 {
            fixes.push((FixCode::Encoding, 1));
        }
        if self.saved.is_one_line {
            fixes.push((FixCode::LineEnds, 1));
        }
        let mut bytes = Vec::with_capacity(text.len() + 1);
        for (number, whole) in (1..).zip(text.split_inclusive(|byte| *byte == b'\n')) {
            let raw = whole.strip_suffix(b"\n").unwrap_or(whole);
            let length = raw.iter().rposition(|byte| *byte != b'\r').map_or(0, |last| last + 1);
            let line = raw.get(..length).unwrap_or_default();
            if length < raw.len() {
                fixes.push((FixCode::LineEnds, number));
            }
            match self.fix_line(line, number) {
                Some((code, line)) => {
                    fixes.push((code, number));
                    bytes.extend(line);
                }
                None => bytes.extend_from_slice(line),
            }
            bytes.push(b'\n');
            if raw.len() == whole.len() && !self.is_snippet {
                fixes.push((FixCode::Newline, number));
            }
        }
        fixes.sort_unstable();
        let mut all: Vec<Fix> = Vec::new();
        for (code, line) in fixes {
            match all.last_mut() {
                Some(last) if last.code == code => last.lines.push(line),
                _ => all.push(Fix { code, lines: vec![line] }),
            }
        }
        (bytes, all)
    }

    /// The fixed form of a line that a cron rejects or misreads, or `None` if it needs no fix.
    fn fix_line(&self, line: &[u8], number: u32) -> Option<(FixCode, Vec<u8>)> {
        let crons = self.cron.as_ref().map_or(&Cron::ALL[..], std::slice::from_ref);
        let is_taken = |line: &[u8]| {
            !is_data(line) || crons.iter().all(|cron| cron.refuses(line, self.has_user).is_none())
        };
        // Fix a look-alike even if cron accepts the line: Debian's cron reads `1–5` as 1.
        if !is_data(line) || (is_taken(line) && !self.look_alike_lines.contains(&number)) {
            return None;
        }
        let empty =
            || line.trim_ascii_end().ends_with(b"=").then(|| [line.trim_ascii_end(), b"\"\""].concat());
        let plain = || std::str::from_utf8(line).ok().map(|line| look_alike::fix_schedule(line).into_bytes());
        let logged = || Some(line.trim_ascii_start().strip_prefix(b"-")?.to_vec());
        let taken = |line: Option<Vec<u8>>| line.filter(|line| is_taken(line));
        let by = |code: FixCode| move |line: Vec<u8>| (code, line);
        let fixed = taken(empty())
            .map(by(FixCode::EmptyValue))
            .or_else(|| taken(plain()).map(by(FixCode::LookAlike)))
            .or_else(|| taken(logged()).map(by(FixCode::Dash)));
        Some(fixed.unwrap_or_else(|| (FixCode::Remark, [b"# ", line].concat())))
    }
}
