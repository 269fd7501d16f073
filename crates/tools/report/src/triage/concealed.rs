//! Keeps the text of errors and the values of evidence files out of a note, which is meant for a ticket.

use super::Report;
use serde_json::Value;

impl Report<'_> {
    /// What a note shows in place of a value that it leaves out: an ellipsis, after the class of an error that has one.
    /// `None` for any other value.
    pub(super) fn concealed(&self, path: &str, value: &str) -> Option<String> {
        let texts = self.error_texts.as_ref()?;
        if self.analysis.is_private_evidence(path) {
            return Some("…".to_owned());
        }
        if texts.is_text(path, value) {
            return Some(format!("{}…", texts.class(value).unwrap_or_default()));
        }
        None
    }

    /// A field's value as people read it in this report.
    pub(super) fn field(&self, path: &str, value: &str) -> String {
        self.options.display_field(path, self.concealed(path, value).as_deref().unwrap_or(value))
    }

    /// A rule's `where` as people read it in this report.
    pub(super) fn selector(&self, mut selector: Value) -> String {
        for (path, accepted) in selector.as_object_mut().into_iter().flatten() {
            let show = |value: &mut Value| {
                if let Value::String(text) = value {
                    *text = self.field(path, text);
                }
            };
            if let Value::Array(values) = accepted {
                values.iter_mut().for_each(show);
                values.dedup();
            } else {
                show(accepted);
            }
        }
        selector.to_string()
    }
}
