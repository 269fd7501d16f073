//! Reads a job's settings other than its schedule. A value that cannot be applied is reported.

use super::tree::{Kind, Node};
use super::{Output, is_placeholder};
use crate::lint::diagnostic::Diagnostic;
use crate::parse::job::Policy;

/// Everything about a job except its schedule.
#[derive(Clone, Debug, Default)]
pub(super) struct Settings {
    pub(super) name: String,
    pub(super) zone: Option<String>,
    /// Whether the job may have a time zone that could not be read.
    pub(super) has_unknown_zone: bool,
    pub(super) policy: Policy,
}

/// A mapping of settings, and the document in which its references are resolved.
#[derive(Clone, Copy)]
pub(super) struct Scope<'a> {
    pub(super) root: &'a Node,
    pub(super) map: &'a Node,
}

pub(super) fn boolean(text: &str) -> Option<bool> {
    match text.to_ascii_lowercase().as_str() {
        "true" | "yes" | "on" => Some(true),
        "false" | "no" | "off" => Some(false),
        _ => None,
    }
}

impl Scope<'_> {
    /// Follows a CloudFormation, Terraform or Serverless reference to a literal in the same file.
    pub(super) fn resolve(self, node: &Node, out: &mut Output) -> Node {
        if !matches!(node.kind, Kind::Dynamic) {
            return node.clone();
        }
        let reference =
            node.text.strip_prefix("${").and_then(|it| it.strip_suffix('}')).unwrap_or(&node.text);
        let (keys, is_default) = match reference.split([' ', '.', ':']).collect::<Vec<_>>()[..] {
            ["!Ref", name] | [name] => (vec!["Parameters", name, "Default"], true),
            ["var", name] => (vec!["variable", name, "default"], true),
            ["local", ref keys @ ..] => ([&["locals"], keys].concat(), false),
            ["self", ref keys @ ..] => (keys.to_vec(), false),
            _ => return node.clone(),
        };
        let Some(value) = self.root.lookup(&keys).and_then(Node::literal) else { return node.clone() };
        if is_default {
            default_value(node, value, out)
        } else {
            Node::new(node.offset, value, Kind::Literal)
        }
    }

    /// Reads a setting. It is reported as not applied if it is dynamic or a placeholder, and as invalid if `parse` rejects it.
    pub(super) fn read<T>(self, key: &str, out: &mut Output, parse: impl Fn(&str) -> Option<T>) -> Option<T> {
        let (key, node) = self.map.member(key)?;
        let node = self.resolve(node, out);
        let diagnostic = match node.literal().map(parse) {
            Some(Some(value)) => return Some(value),
            Some(None) if !is_placeholder(&node.text) => Diagnostic::invalid_setting(key, &node.text),
            _ => Diagnostic::not_applied(key, &node.text),
        };
        out.report(node.offset, diagnostic);
        None
    }

    pub(super) fn text(self, key: &str, out: &mut Output) -> Option<String> {
        self.read(key, out, |text| (!is_placeholder(text)).then(|| text.to_owned()))
            .filter(|text| !text.is_empty())
    }

    /// Reports each of these settings that is present as not applied.
    pub(super) fn skip(self, keys: &[&str], out: &mut Output) {
        for (key, node) in keys.iter().filter_map(|key| self.map.member(key)) {
            out.report(node.offset, Diagnostic::not_applied(key, &node.text));
        }
    }
}

/// Replaces a reference with its default, and reports that a deployment can override it.
pub(super) fn default_value(reference: &Node, value: &str, out: &mut Output) -> Node {
    let note = Diagnostic::note("default_value").with("setting", &reference.text).with("value", value);
    out.report(reference.offset, note);
    Node::new(reference.offset, value, Kind::Literal)
}
