//! Finds every place in which the messages of a set of possible copies differ: in the body, the envelope or the record.

use crate::Analysis;
use crate::decide::field_role::FieldRole;
use crate::evidence::leaves::{ENVELOPE_ROOT, embedded_json, member_path};
use crate::read::body::Body;
use crate::read::json::Node;
use crate::sort::SortByIndex as _;
use std::collections::{BTreeMap, BTreeSet};

/// Each level parses its part again, so this bounds the time.
const MAX_DEPTH: usize = 32;

/// What differs between some messages.
#[derive(Default)]
pub struct SetDifferences {
    /// In the order of their roles. Within a role, the body's come first.
    pub fields: Vec<SetField>,
    /// Whether a part differs that could not be compared field by field.
    pub is_incomplete: bool,
}

/// A place in which some messages differ.
pub struct SetField {
    /// Its path, as a rule would name it.
    pub path: String,
    /// Who sets it.
    pub role: FieldRole,
    /// The value in each message, or `None` if it lacks the field. An object or a list is `{…}` or `[…]`.
    pub values: Vec<Option<String>>,
}

/// One place in each message; `None` where a message lacks it.
type Nodes<'a> = Vec<Option<Node<'a>>>;

impl Analysis<'_> {
    /// Compares the rows at these indexes.
    pub fn compare_copies(&self, rows: &[usize]) -> SetDifferences {
        let Some(read) = rows.iter().map(|row| self.reread(*row)).collect::<Option<Vec<_>>>() else {
            return SetDifferences { fields: Vec::new(), is_incomplete: true };
        };
        let bodies: Vec<_> = read.iter().map(|(message, _)| message.body()).collect();
        let envelopes: Vec<_> = read.iter().map(|(message, _)| message.envelope.as_ref()).collect();
        let records: Vec<_> =
            read.iter().map(|(message, export)| Some(message.place.text_in(export).as_bytes())).collect();

        let containers = bodies.iter().chain(&envelopes).flatten().map(|it| it.path.as_str()).collect();
        let mut walk = Walk { containers, found: SetDifferences::default() };
        walk.compare_documents("body", &bytes_of(&bodies));
        walk.compare_documents(ENVELOPE_ROOT, &bytes_of(&envelopes));
        walk.compare_documents("", &records);
        walk.found.fields.sort_by_index(|it| it.role);
        walk.found
    }
}

fn bytes_of<'a>(bodies: &[Option<&'a Body>]) -> Vec<Option<&'a [u8]>> {
    bodies.iter().map(|body| body.map(|it| it.bytes.as_slice())).collect()
}

struct Walk<'a> {
    /// The paths of the fields that have a body or an envelope. Those are compared on their own, after they are decoded.
    containers: BTreeSet<&'a str>,
    found: SetDifferences,
}

impl Walk<'_> {
    fn compare_documents(&mut self, root: &str, documents: &[Option<&[u8]>]) {
        if are_equal(documents.iter()) {
            return;
        }
        let nodes: Nodes<'_> = documents.iter().map(|it| Node::of(str::from_utf8((*it)?).ok()?)).collect();
        let are_all_json = nodes.iter().flatten().count() == documents.iter().flatten().count();
        if are_all_json {
            self.compare(root, &nodes, 0);
        } else {
            self.found.is_incomplete = true;
        }
    }

    fn compare(&mut self, path: &str, nodes: &Nodes<'_>, depth: usize) {
        if are_equal(nodes.iter().map(|it| it.map(Node::span))) {
            return;
        }
        if depth == MAX_DEPTH {
            self.found.is_incomplete = true;
            return;
        }
        // JSON in a string is compared as JSON.
        let texts: Vec<_> = nodes.iter().map(|it| it.and_then(Node::scalar)).collect();
        let opened =
            nodes.iter().zip(&texts).map(|(node, text)| text.as_deref().and_then(embedded_json).or(*node));
        let nodes: Nodes<'_> = opened.collect();

        let Some(children) = self.children(path, &nodes) else { return self.compare_values(path, &nodes) };
        for (path, nodes) in children {
            if !self.containers.contains(path.as_str()) {
                self.compare(&path, &nodes, depth + 1);
            }
        }
    }

    /// The members or items by their paths. `None` unless there are some, and all the nodes are objects or all are lists.
    fn children<'n>(&mut self, path: &str, nodes: &Nodes<'n>) -> Option<BTreeMap<String, Nodes<'n>>> {
        if !are_equal(nodes.iter().flatten().map(|it| it.is_object())) {
            return None;
        }
        let mut children = BTreeMap::new();
        for (position, node) in nodes.iter().enumerate() {
            let Some(node) = node else { continue };
            let mut add = |path, child| {
                children.entry(path).or_insert_with(|| vec![None; nodes.len()])[position] = Some(child);
            };
            if let Some(object) = node.object("") {
                // Only the last of a repeated name is compared.
                self.found.is_incomplete |= !object.repeated().is_empty();
                object.members().for_each(|(name, member)| add(member_path(path, name), member));
            } else {
                node.items()?
                    .into_iter()
                    .enumerate()
                    .for_each(|(at, item)| add(format!("{path}[{at}]"), item));
            }
        }
        if children.is_empty() { None } else { Some(children) }
    }

    fn compare_values(&mut self, path: &str, nodes: &Nodes<'_>) {
        // Two spellings of one string are equal.
        if are_equal(nodes.iter().map(|it| it.map(|node| (node.is_string(), shown(node, true))))) {
            return;
        }
        // Quotes are needed only to tell `"1"` from `1`.
        let are_all_strings = nodes.iter().flatten().all(|it| it.is_string());
        let values = nodes.iter().map(|it| it.map(|node| shown(node, are_all_strings))).collect();
        // SQS wraps each attribute's value in an object.
        let path = path.strip_suffix(".StringValue").unwrap_or(path);
        self.found.fields.push(SetField { path: path.to_owned(), role: FieldRole::of(path), values });
    }
}

/// A container's contents are left out, because only a scalar's path shows whether it is a secret.
fn shown(node: Node<'_>, is_unquoted: bool) -> String {
    match node.scalar() {
        Some(text) if is_unquoted && !text.is_empty() => text.into_owned(),
        _ if node.is_object() => "{…}".to_owned(),
        _ if node.span().starts_with('[') => "[…]".to_owned(),
        _ => node.span().to_owned(),
    }
}

fn are_equal<T: PartialEq>(mut values: impl Iterator<Item = T>) -> bool {
    let Some(first) = values.next() else { return true };
    values.all(|it| it == first)
}
