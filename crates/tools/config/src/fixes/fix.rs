//! Fixes, as edits per file.

use crate::fixes::edit::{Edit, Patch};
use crate::fixes::risk::{self, Risk};
use crate::fixes::stale_comments;
use crate::input::source::{Location, SourceFile, Sources};
use serde::Serialize;

/// A change that resolves a diagnostic. Apply all of its edits or none.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Fix {
    /// The ID of the rule that it is for.
    pub rule: &'static str,
    /// Whether it may be applied without review.
    pub applicability: Applicability,
    /// Why it needs review, such as `creates_dlq`. The set is open.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub risk: Option<&'static str>,
    /// The edits, by file; empty for a command.
    pub changes: Vec<FileChange>,
    /// A shell command, if the input describes a live queue.
    pub command: Option<String>,
    /// The new value in milliseconds, if it is a duration.
    pub duration: Option<i64>,
}

/// Whether a fix may be applied without review, and why not.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Copy)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Applicability {
    /// The edits are sufficient.
    Safe,
    /// The handler must change too, or be idempotent.
    NeedsHandlerChange,
    /// A permission must be granted too.
    NeedsPermission,
    /// It has a trade-off that the owner must accept.
    NeedsDecision,
    /// It is a command, or the input cannot be edited in place (a diff, for example).
    Manual,
}

/// The part of a fix that is in one file. Its texts use that file's line ends.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct FileChange {
    /// The name of the input.
    pub file: String,
    /// Sorted and disjoint. Positions refer to the unchanged file.
    pub edits: Vec<TextEdit>,
    /// The number of the first line of `before`.
    pub line: u32,
    /// The whole lines from the first edit to the last, for display.
    pub before: String,
    /// The same lines with the edits applied.
    pub after: String,
}

/// Replaces a range of text, which is empty for an insertion.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TextEdit {
    /// The range.
    pub location: Location,
    /// The new text.
    pub replacement: String,
}

impl Fix {
    /// Whether it edits the inputs but needs review. [`Options::unsafe_fixes`](crate::Options::unsafe_fixes) applies these.
    pub fn is_unsafe(&self) -> bool {
        !matches!(self.applicability, Applicability::Safe | Applicability::Manual)
    }

    pub(crate) fn mark_unsafe(&mut self, risk: Risk) {
        (self.applicability, self.risk) = (Applicability::NeedsDecision, Some(risk));
    }

    /// Returns `None` if an edit has no position in an input.
    pub(crate) fn new(
        rule: &'static str,
        patch: &Patch,
        applicability: Applicability,
        risk: Option<Risk>,
        sources: &Sources,
    ) -> Option<Self> {
        let mut is_editable = patch.command.is_none() && patch.applicability != Applicability::Manual;
        let mut changes = Vec::new();
        for edits in stale_comments::with_updates(patch, sources).chunk_by(|a, b| a.at.file == b.at.file) {
            let file = sources.get(edits[0].at.file)?;
            is_editable &= file.is_editable;
            changes.push(FileChange::new(file, edits, sources.omits_previews)?);
        }
        let applicability =
            if applicability == Applicability::Safe { patch.applicability } else { applicability };
        let is_shared = patch.edits.iter().any(|it| overwrites_expression(it, sources));
        let (applicability, risk) =
            risk::combine(applicability, risk.or(is_shared.then_some(risk::SHARED_VALUE)));
        let applicability = if is_editable { applicability } else { Applicability::Manual };
        Some(Fix {
            rule,
            applicability,
            risk,
            changes,
            command: patch.command.clone(),
            duration: patch.duration,
        })
    }
}

/// Whether an edit discards a reference such as `var.timeout`, whose value may differ between deployments.
fn overwrites_expression(edit: &Edit, sources: &Sources) -> bool {
    const LITERALS: [&str; 5] = ["true", "false", "null", "none", "nil"];
    fn names(text: &str) -> impl Iterator<Item = &str> {
        text.split(|it: char| !it.is_alphanumeric() && it != '_')
            .filter(|word| word.starts_with(|it: char| !it.is_ascii_digit()))
    }
    let old = sources.text(edit.at.file).get(edit.at.from..edit.at.to).unwrap_or_default();
    let is_string = old.starts_with(['"', '\'']) && !old.contains(['$', '{']);
    !is_string
        && names(old).any(|name| {
            !LITERALS.iter().any(|it| name.eq_ignore_ascii_case(it)) && names(&edit.text).all(|it| it != name)
        })
}

impl FileChange {
    fn new(file: &SourceFile, edits: &[Edit], omits_preview: bool) -> Option<Self> {
        let text = file.text();
        let start = file.line_at(edits.first()?.at.from).1.start;
        let end = file.line_at(edits.last()?.at.to).1.end;
        let restore = |text: &str| text.replace('\n', file.line_end);
        let edit = |it: &Edit| TextEdit { location: file.locate(it.at), replacement: restore(&it.text) };
        let change = FileChange {
            file: file.name.clone(),
            edits: edits.iter().map(edit).collect(),
            line: file.position(start)[0],
            before: String::new(),
            after: String::new(),
        };
        if omits_preview {
            return edits.iter().all(|it| text.get(it.at.from..it.at.to).is_some()).then_some(change);
        }
        let (mut after, mut copied) = (String::new(), start);
        for edit in edits {
            after.extend([text.get(copied..edit.at.from)?, &edit.text]);
            copied = edit.at.to;
        }
        after.push_str(text.get(copied..end)?);
        Some(FileChange { before: restore(text.get(start..end)?), after: restore(&after), ..change })
    }
}
