//! Writes Celery fixes as valid Python, with the names that Celery honors at the place of the edit.

use super::celery_config::{Found, IGNORED, Site, enclosing};
use crate::edit::{Edit, Patch, Remedy, indent, line_end};
use crate::fact::Fact;
use crate::source::{FileId, SourceFile};
use crate::tree::{Node, Value};

/// The fixes for an app or a task. `lease` is the visibility timeout in milliseconds.
pub(super) fn fixes(file: &SourceFile, found: &[Found], lease: Option<i64>, limit: &Fact) -> Vec<Patch> {
    let editor = Editor { file: file.id, text: file.text(), found };
    let enable = |remedy, keys: &[&str]| {
        let disabled = keys.iter().filter(|key| editor.get(key).and_then(|it| it.node.truth()) != Some(true));
        Patch::of(remedy, disabled.map(|key| editor.set(key, "True")).collect::<Option<_>>()?, None)
    };
    let timeout = lease.and_then(|lease| {
        let seconds = limit.known().map_or(lease / 1000 * 4 / 5, |limit| limit / 1000 * 6 / 5);
        let edit = match limit.known() {
            Some(_) => editor.set_visibility_timeout(&seconds.to_string()),
            // Without a time limit no visibility timeout is long enough.
            None => editor.set("task_time_limit", &seconds.to_string()),
        };
        Patch::of(Remedy::CoverRunTime, vec![edit?], Some(seconds.saturating_mul(1000)))
    });
    let crash = enable(Remedy::AcknowledgeLate, &["task_acks_late", "task_reject_on_worker_lost"]);
    [crash, enable(Remedy::RequeueOnWorkerLost, &["task_reject_on_worker_lost"]), timeout]
        .into_iter()
        .flatten()
        .collect()
}

struct Editor<'a> {
    file: FileId,
    text: &'a str,
    found: &'a [Found],
}

impl Editor<'_> {
    fn get(&self, key: &str) -> Option<&Found> {
        self.found.iter().rev().find(|it| it.key == key)
    }

    /// Changes a setting where it is defined, or adds it next to the setting that Celery most surely loads.
    fn set(&self, key: &str, value: &str) -> Option<Edit> {
        let anchors =
            self.found.iter().filter(|it| it.site != Site::Unloaded && it.naming.spell(key).is_some());
        let anchor = anchors.max_by_key(|it| (!self.is_conditional(it), it.site, it.key != IGNORED))?;
        // The fix for one task leaves the settings of the app alone.
        if let Some(existing) =
            self.get(key).filter(|it| anchor.site != Site::Decorator || it.site == Site::Decorator)
        {
            return Some(Edit { at: existing.node.span, text: value.to_owned() });
        }
        let name = anchor.naming.spell(key)?;
        let Some(target) = &anchor.target else {
            return (!self.is_conditional(anchor))
                .then(|| self.add_entry(anchor.at, &anchor.node, &name, value));
        };
        let line = format!("{target}{name} = {value}");
        if self.is_conditional(anchor) {
            let is_global = enclosing(self.text, anchor.at).into_iter().all(is_branch);
            return is_global
                .then(|| Edit::insert(self.file, self.text.trim_end().len(), format!("\n{line}")));
        }
        let space = indent(self.text, anchor.at)?;
        Some(match self.end_of_line(&anchor.node, "") {
            Some(end) => Edit::insert(self.file, end, format!("\n{space}{line}")),
            None => Edit::insert(self.file, anchor.at, format!("{line}\n{space}")),
        })
    }

    /// Keeps the other transport options.
    fn set_visibility_timeout(&self, seconds: &str) -> Option<Edit> {
        const OPTIONS: &str = "broker_transport_options";
        let dictionary = format!("{{\"visibility_timeout\": {seconds}}}");
        let Some(Found { node, .. }) = self.get(OPTIONS) else { return self.set(OPTIONS, &dictionary) };
        if let Some(existing) = node.members().iter().rev().find(|it| it.name == "visibility_timeout") {
            return Some(Edit { at: existing.node.span, text: seconds.to_owned() });
        }
        if let Some(last) = node.members().last() {
            return Some(self.add_entry(last.at, &last.node, "visibility_timeout", seconds));
        }
        let is_empty = matches!(self.text.get(node.span.from..node.span.to)?, "{}" | "dict()" | "None");
        is_empty.then_some(Edit { at: node.span, text: dictionary })
    }

    /// Adds a keyword argument or dictionary entry next to the one that starts at `at`.
    fn add_entry(&self, at: usize, neighbor: &Node, name: &str, value: &str) -> Edit {
        let entry = match self.text[at..].chars().next() {
            Some(quote @ ('"' | '\'')) => format!("{quote}{name}{quote}: {value},"),
            _ => format!("{name}={value},"),
        };
        match (indent(self.text, at), self.end_of_line(neighbor, ",")) {
            (Some(space), Some(end)) => Edit::insert(self.file, end, format!("\n{space}{entry}")),
            (Some(space), None) => Edit::insert(self.file, at, format!("{entry}\n{space}")),
            (None, _) => Edit::insert(self.file, at, format!("{entry} ")),
        }
    }

    /// The end of the line of a fully parsed value, if only the separator and a comment follow it.
    fn end_of_line(&self, node: &Node, separator: &str) -> Option<usize> {
        let end = line_end(self.text, node.span.to);
        let rest = self.text[node.span.to..end].split('#').next()?;
        (rest.trim() == separator && !matches!(node.value, Value::Unknown(_))).then_some(end)
    }

    /// Whether a setting applies in one branch only, such as `if DEBUG:`.
    fn is_conditional(&self, setting: &Found) -> bool {
        !matches!(setting.site, Site::Decorator | Site::Constructor)
            && enclosing(self.text, setting.at).into_iter().any(is_branch)
    }
}

fn is_branch(line: &str) -> bool {
    matches!(
        line.split([' ', ':', '(']).next(),
        Some("if" | "elif" | "else" | "try" | "except" | "match" | "case")
    )
}
