//! The values that the readers work on: their text, their offset and whether spreading may edit them.

use std::ops::Range;
use std::sync::Arc;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Kind {
    /// A scalar that is in the file byte for byte and used once, so it can be edited in place.
    Editable,
    /// A scalar that is escaped, folded or shared.
    Literal,
    /// A template, reference or expression.
    Dynamic,
    /// A scalar that YAML accepts only in quotes.
    Unquoted,
    Null,
    /// Items, with empty keys.
    List(Arc<[(String, Node)]>),
    Map(Arc<[(String, Node)]>),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Node {
    pub(super) offset: usize,
    pub(super) text: String,
    pub(super) kind: Kind,
    /// Whether it is YAML in quotes or in a block, and so a string even if it reads like `false` or `0`.
    pub(super) is_quoted: bool,
}

/// The keys and nodes from a document's root to one of its nodes.
pub(super) type Path<'a> = [(&'a str, &'a Node)];

/// Whether `key` equals the lowercase `expected` in any naming convention, such as `StartDate`, `startDate` or `start_date`.
pub(super) fn is_key(key: &str, expected: &str) -> bool {
    key.bytes()
        .filter(|byte| !b"_-".contains(byte))
        .map(|byte| byte.to_ascii_lowercase())
        .eq(expected.bytes())
}

impl Node {
    pub(super) fn new(offset: usize, text: &str, kind: Kind) -> Self {
        Node { offset, text: text.to_owned(), kind, is_quoted: false }
    }

    pub(super) fn map(offset: usize, members: Vec<(String, Node)>) -> Self {
        Node::new(offset, "{…}", Kind::Map(members.into()))
    }

    pub(super) fn list(offset: usize, items: Vec<Node>) -> Self {
        Node::new(offset, "[…]", Kind::List(items.into_iter().map(|item| (String::new(), item)).collect()))
    }

    /// The value, if it is a scalar that needs no evaluation.
    pub(super) fn literal(&self) -> Option<&str> {
        matches!(self.kind, Kind::Editable | Kind::Literal).then_some(&self.text)
    }

    /// A part of a scalar.
    pub(super) fn slice(&self, range: Range<usize>) -> Node {
        let shift = if matches!(self.kind, Kind::Editable) { range.start } else { 0 };
        Node::new(self.offset + shift, self.text.get(range).unwrap_or_default(), self.kind.clone())
    }

    pub(super) fn children(&self) -> &[(String, Node)] {
        match &self.kind {
            Kind::List(children) | Kind::Map(children) => children,
            _ => &[],
        }
    }

    /// The items of a list, or else the node itself.
    pub(super) fn items(&self) -> Vec<&Node> {
        match &self.kind {
            Kind::List(items) => items.iter().map(|(_, item)| item).collect(),
            _ => vec![self],
        }
    }

    /// The non-null member that matches `key` by [`is_key`], with its key as written.
    pub(super) fn member(&self, key: &str) -> Option<(&str, &Node)> {
        let Kind::Map(members) = &self.kind else { return None };
        let (key, node) = members.iter().rfind(|(name, _)| is_key(name, key))?;
        (!matches!(node.kind, Kind::Null)).then_some((key, node))
    }

    pub(super) fn get(&self, key: &str) -> Option<&Node> {
        self.member(key).map(|(_, node)| node)
    }

    /// Follows exact keys. Terraform repeats block names, so every match is tried.
    pub(super) fn lookup(&self, keys: &[&str]) -> Option<&Node> {
        let Some((first, rest)) = keys.split_first() else { return Some(self) };
        self.children().iter().filter(|(key, _)| key == first).find_map(|(_, node)| node.lookup(rest))
    }

    /// Visits every node, parents first.
    pub(super) fn walk<'a>(&'a self, visit: &mut dyn FnMut(&Path<'a>)) {
        let (mut pending, mut path) = (vec![(0, "", self)], Vec::new());
        while let Some((depth, key, node)) = pending.pop() {
            path.truncate(depth);
            path.push((key, node));
            visit(&path);
            pending.extend(node.children().iter().rev().map(|(key, child)| (depth + 1, key.as_str(), child)));
        }
    }
}

/// The nearest `name`, `metadata.name` or user-chosen key on a path.
pub(super) fn name(path: &Path) -> String {
    const STRUCTURAL: [&str; 7] = ["", "spec", "properties", "schedule", "events", "eventbridge", "items"];
    let found = path.iter().rev().find_map(|(key, node)| {
        let name = node.get("metadata").unwrap_or(node).get("name").and_then(Node::literal);
        name.or_else(|| (!STRUCTURAL.iter().any(|it| is_key(key, it))).then_some(*key))
    });
    found.unwrap_or_default().to_owned()
}
