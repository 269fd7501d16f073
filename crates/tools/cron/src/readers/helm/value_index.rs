//! Finds the nodes of one values file by their keys.

use crate::readers::tree::{self, Kind, Node};
use std::collections::BTreeMap;

/// Each node by its keys. An item of a list has its index as its key.
#[derive(PartialEq, Eq, Debug, Default)]
pub(super) struct ValueIndex(BTreeMap<Vec<String>, Node>);

/// What one file says about a value.
pub(super) enum Lookup<'a> {
    Found(&'a Node),
    /// The value or one above it is `null`, or the value would be in a list. Either replaces what is inherited.
    Removed,
    /// The value would be inside a string, which a template can print as YAML.
    InsideText,
    Absent,
}

/// The key of each child of a map or a list.
pub(super) fn child_keys(node: &Node) -> impl Iterator<Item = String> {
    let is_list = matches!(node.kind, Kind::List(_));
    let children = node.children().iter().enumerate();
    children.map(move |(index, (key, _))| if is_list { index.to_string() } else { key.clone() })
}

impl ValueIndex {
    pub(super) fn new(root: &Node) -> Self {
        let (mut nodes, mut pending) = (BTreeMap::new(), Vec::new());
        if matches!(root.kind, Kind::Map(_)) {
            pending.push((Vec::new(), root));
        }
        while let Some((keys, node)) = pending.pop() {
            for (key, (_, child)) in child_keys(node).zip(node.children()) {
                pending.push(([&keys[..], &[key]].concat(), child));
            }
            nodes.insert(keys, node.clone());
        }
        ValueIndex(nodes)
    }

    pub(super) fn keys(&self) -> impl Iterator<Item = &Vec<String>> {
        self.0.keys()
    }

    pub(super) fn lookup(&self, keys: &[String]) -> Lookup<'_> {
        if let Some(node) = self.0.get(keys) {
            return Lookup::Found(node);
        }
        let mut lookup = Lookup::Absent;
        for ancestor in (0..keys.len()).map_while(|length| self.0.get(&keys[..length])) {
            match ancestor.kind {
                Kind::Map(_) => {}
                Kind::List(_) | Kind::Null => lookup = Lookup::Removed,
                _ if ancestor.text.contains(':') => return Lookup::InsideText,
                _ => return Lookup::Removed,
            }
        }
        lookup
    }

    /// Whether the value is in a list, and so is never merged with an inherited one.
    pub(super) fn is_in_list(&self, keys: &[String]) -> bool {
        let mut ancestors = (0..keys.len()).map_while(|length| self.0.get(&keys[..length]));
        ancestors.any(|it| matches!(it.kind, Kind::List(_)))
    }

    /// The name of the map that has a schedule, and the schedule's key unless that is `schedule`.
    pub(super) fn job_name(&self, keys: &[String]) -> String {
        let mut path: Vec<(&str, &Node)> = Vec::new();
        for (length, node) in (0..=keys.len()).filter_map(|it| Some((it, self.0.get(&keys[..it])?))) {
            let is_map_member = path.last().is_some_and(|(_, parent)| matches!(parent.kind, Kind::Map(_)));
            path.push((if is_map_member { &keys[length - 1] } else { "" }, node));
        }
        let [parents @ .., (key, _)] = &path[..] else { return String::new() };
        let label = if tree::is_key(key, "schedule") { "" } else { key };
        let parent = tree::name(parents);
        let separator = if parent.is_empty() || label.is_empty() { "" } else { "." };
        format!("{parent}{separator}{label}")
    }
}
