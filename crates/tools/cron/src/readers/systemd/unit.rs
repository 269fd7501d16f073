//! Splits unit files, or the output of `systemctl cat`, into units with their drop-ins appended.

use crate::lint::diagnostic::Diagnostic;
use crate::readers::{Output, lines};

/// A `Key=value` line.
pub(super) struct Setting<'a> {
    /// `None` in a snippet that has no section header.
    pub(super) section: Option<&'a str>,
    pub(super) key: &'a str,
    pub(super) value: String,
    /// The byte offset of the value.
    pub(super) offset: usize,
    /// The value spans several lines.
    pub(super) is_continued: bool,
}

#[derive(Default)]
pub(super) struct Unit<'a> {
    /// The file name, if a comment above the unit gives it.
    pub(super) name: Option<&'a str>,
    /// The byte offset of the first `[Timer]` header.
    pub(super) timer: Option<usize>,
    pub(super) settings: Vec<Setting<'a>>,
}

impl Unit<'_> {
    /// The last value of a key, unless that is empty.
    pub(super) fn value(&self, key: &str) -> Option<&str> {
        let setting = self.settings.iter().rfind(|setting| setting.key == key)?;
        Some(setting.value.as_str()).filter(|value| !value.is_empty())
    }
}

pub(super) fn parse<'a>(text: &'a str, out: &mut Output) -> Vec<Unit<'a>> {
    let mut units = vec![Unit::default()];
    let mut current = 0;
    let mut header = None;
    // The sections of the current file so far.
    let mut sections = Vec::new();
    let mut lines = trimmed_lines(text);
    while let Some((offset, line)) = lines.next() {
        if line.is_empty() || is_comment(line) || line.starts_with("==> ") || line.starts_with("$ ") {
            header = header.filter(|_| !line.starts_with("# /")).or_else(|| Header::parse(line)).or(header);
        } else if let Some(section) = line.strip_prefix('[').and_then(|line| line.strip_suffix(']')) {
            // Concatenated files have no header, but each repeats `[Unit]`.
            let is_next_file =
                section == "Unit" && sections.contains(&"Unit") && sections.last() != Some(&"Unit");
            if header.is_some() || is_next_file {
                let name = header.map(|header| header.unit);
                current =
                    header.take().and_then(|header| header.extends(&units, current)).unwrap_or_else(|| {
                        units.push(Unit { name, ..Unit::default() });
                        units.len() - 1
                    });
                sections.clear();
            }
            if section == "Timer" {
                units[current].timer.get_or_insert(offset);
            }
            sections.push(section);
        } else if let Some((key, first)) = line.split_once('=') {
            header = None;
            let first = first.trim_ascii_start();
            let mut value = first.to_owned();
            while value.bytes().rev().take_while(|byte| *byte == b'\\').count() % 2 == 1 {
                value.pop();
                value.push(' ');
                value.extend(lines.by_ref().map(|(_, line)| line).find(|line| !is_comment(line)));
            }
            units[current].settings.push(Setting {
                section: sections.last().copied(),
                key: key.trim_ascii_end(),
                offset: offset + line.len() - first.len(),
                is_continued: value != first,
                value: value.trim_ascii().to_owned(),
            });
        } else {
            out.report(offset, Diagnostic::warning("systemd_not_a_setting"));
        }
    }
    units
}

/// The offset and text of each line, without surrounding white space.
pub(super) fn trimmed_lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    lines(text).map(|(offset, line)| (offset + line.len() - line.trim_ascii_start().len(), line.trim_ascii()))
}

pub(super) fn is_comment(line: &str) -> bool {
    line.starts_with(['#', ';'])
}

/// The path that `systemctl cat`, `head` or `tail` prints above a file.
#[derive(Clone, Copy)]
struct Header<'a> {
    unit: &'a str,
    is_drop_in: bool,
}

impl<'a> Header<'a> {
    fn parse(line: &'a str) -> Option<Self> {
        let path = line.strip_prefix("# ").or_else(|| line.strip_prefix("==> ")?.strip_suffix(" <=="))?;
        // A symbolic link is followed by its target.
        let path = path.split(" -> ").next().filter(|path| !path.contains(' '))?;
        let mut parts = path.rsplit('/');
        let is_drop_in = path.ends_with(".conf");
        let unit = if is_drop_in { parts.nth(1)?.strip_suffix(".d")? } else { parts.next()? };
        let is_unit = matches!(unit.rsplit('.').next(), Some("timer" | "service"));
        (is_unit && (is_drop_in || unit.contains('.'))).then_some(Header { unit, is_drop_in })
    }

    /// The index of the unit that this file is a drop-in of.
    fn extends(self, units: &[Unit<'_>], current: usize) -> Option<usize> {
        if !self.is_drop_in {
            return None;
        }
        // `timer.d`, `prefix-.timer.d` and a template's drop-ins follow each unit that they apply to.
        let is_shared = !self.unit.contains('.') || self.unit.contains("-.") || self.unit.contains('@');
        let follows_unnamed = units[current].name.is_none() && units[current].timer.is_some();
        let named = units.iter().rposition(|unit| !is_shared && unit.name == Some(self.unit));
        named.or((is_shared || follows_unnamed).then_some(current))
    }
}
