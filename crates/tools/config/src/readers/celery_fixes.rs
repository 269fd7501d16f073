//! Writes Celery fixes as valid Python, with the names that Celery honors at the place of the edit.

use super::celery_config::{Found, Site, TRANSPORT_OPTIONS};
use crate::fixes::edit::{Edit, Patch, Remedy, indent, line_end};
use crate::input::source::Sources;
use crate::parse::program::{SPREAD, option};
use crate::readers::spelling::resembles;
use crate::tree::{Member, Node, Value};

/// Edits the settings of an app or a task.
pub(super) struct Editor<'a> {
    pub(super) sources: &'a Sources,
    pub(super) found: &'a [Found],
}

impl Editor<'_> {
    pub(super) fn enable(&self, remedy: Remedy, keys: &[&str]) -> Option<Patch> {
        let disabled = keys.iter().filter(|key| self.get(key).and_then(|it| it.node.truth()) != Some(true));
        Patch::of(remedy, disabled.map(|key| self.set(key, "True")).collect::<Option<_>>()?, None)
    }

    /// Adds a time limit below the visibility timeout, which is in milliseconds.
    pub(super) fn limit_time(&self, timeout: i64) -> Option<Patch> {
        // A limit below a very short timeout would kill ordinary tasks.
        const MIN_TIMEOUT: i64 = 300_000;
        let seconds = (timeout >= MIN_TIMEOUT).then_some(timeout / 1000 * 4 / 5)?;
        Patch::of(
            Remedy::CoverRunTime,
            vec![self.set("task_time_limit", &seconds.to_string())?],
            Some(seconds * 1000),
        )
    }

    /// Raises the visibility timeout to 20% above `duration`, capped at `maximum`; both are in milliseconds.
    /// Returns `None` if `duration` exceeds `maximum`, or no edit is possible.
    pub(super) fn cover(&self, remedy: Remedy, duration: i64, maximum: i64) -> Option<Patch> {
        let seconds = (duration <= maximum).then(|| (duration / 1000 * 6 / 5).min(maximum / 1000))?;
        Patch::of(
            remedy,
            vec![self.set_visibility_timeout(&seconds.to_string())?],
            Some(seconds.saturating_mul(1000)),
        )
    }

    fn text(&self, node: &Node) -> &str {
        self.sources.text(node.span.file)
    }

    fn get(&self, key: &str) -> Option<&Found> {
        self.found.iter().rev().find(|it| it.key == key && !it.is_ignored)
    }

    /// Changes a setting where it is defined, or adds it next to the setting that Celery is most likely to load.
    fn set(&self, key: &str, value: &str) -> Option<Edit> {
        let anchors =
            self.found.iter().filter(|it| it.is_anchor && it.key != SPREAD && it.naming.spell(key).is_some());
        let anchor =
            anchors.max_by_key(|it| (!it.is_conditional, it.deferred.is_none(), it.site, !it.is_ignored))?;
        let (file, text) = (anchor.node.span.file, self.text(&anchor.node));
        // The fix for one task leaves the settings of the app alone.
        if let Some(existing) = self.get(key).filter(|it| anchor.site != Site::Task || it.site == Site::Task)
        {
            return Some(Edit { at: existing.node.span, text: value.to_owned() });
        }
        let name = anchor.naming.spell(key)?;
        let Some((before, after)) = &anchor.target else {
            return (!anchor.is_conditional).then(|| self.add_entry(anchor.at, &anchor.node, &name, value));
        };
        let line = format!("{before}{name}{after} = {value}");
        if anchor.is_conditional {
            return anchor.is_global.then(|| Edit::insert(file, text.trim_end().len(), format!("\n{line}")));
        }
        let space = indent(text, anchor.at)?;
        Some(match self.end_of_line(&anchor.node, "") {
            Some(end) => Edit::insert(file, end, format!("\n{space}{line}")),
            None => Edit::insert(file, anchor.at, format!("{line}\n{space}")),
        })
    }

    /// Sets `visibility_timeout` in the transport options, keeping their other entries.
    fn set_visibility_timeout(&self, seconds: &str) -> Option<Edit> {
        let dictionary = format!("{{\"visibility_timeout\": {seconds}}}");
        let Some(Found { node, .. }) = self.get(TRANSPORT_OPTIONS) else {
            // An assignment would drop the options that the file adds one by one.
            let is_amended = |file| self.found.iter().any(|it| it.is_amended && it.node.span.file == file);
            return self.set(TRANSPORT_OPTIONS, &dictionary).filter(|edit| !is_amended(edit.at.file));
        };
        if let Some(existing) = option(node, "visibility_timeout") {
            return existing.thousandths().map(|_| Edit { at: existing.span, text: seconds.to_owned() });
        }
        if node.members().iter().any(|it| resembles(&it.name, "visibility_timeout")) {
            return None;
        }
        // An entry that was assigned later is not inside the brackets.
        let is_inline = |it: &Member| {
            self.text(&it.node).get(it.at..it.node.span.from).is_some_and(|key| !key.contains(['[', '(']))
        };
        if let Some(last) = node
            .members()
            .iter()
            .rfind(|it| it.name != SPREAD && is_inline(it) && it.node.span.to <= node.span.to)
        {
            return Some(self.add_entry(last.at, &last.node, "visibility_timeout", seconds));
        }
        let is_empty = matches!(self.text(node).get(node.span.from..node.span.to)?, "{}" | "dict()" | "None");
        is_empty.then_some(Edit { at: node.span, text: dictionary })
    }

    /// Adds a keyword argument or dictionary entry next to the one that starts at `at`.
    fn add_entry(&self, at: usize, neighbor: &Node, name: &str, value: &str) -> Edit {
        let (file, text) = (neighbor.span.file, self.text(neighbor));
        let entry = match text[at..].chars().next() {
            Some(quote @ ('"' | '\'')) => format!("{quote}{name}{quote}: {value},"),
            _ => format!("{name}={value},"),
        };
        match (indent(text, at), self.end_of_line(neighbor, ",")) {
            (Some(space), Some(end)) => Edit::insert(file, end, format!("\n{space}{entry}")),
            (Some(space), None) => Edit::insert(file, at, format!("{entry}\n{space}")),
            (None, _) => Edit::insert(file, at, format!("{entry} ")),
        }
    }

    /// The end of the line of a fully parsed value, if only the separator and a comment follow it.
    fn end_of_line(&self, node: &Node, separator: &str) -> Option<usize> {
        let text = self.text(node);
        let end = line_end(text, node.span.to);
        let rest = text[node.span.to..end].split('#').next()?;
        (rest.trim() == separator && !matches!(node.value, Value::Unknown(_))).then_some(end)
    }
}
