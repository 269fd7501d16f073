//! Lists the values that a variable may have in any stage, as they are written.
//!
//! A part of an address that is itself a variable, as in `self:custom.${sls:stage}.timeout`, becomes a `*`, which matches
//! every key or file in its place. Nothing is resolved.

use super::variables::{SOURCE_QUOTES, is_data_file, parameter_addresses, split_outer};
use crate::input::source::{Documents, FileId, SourceFile, Sources, Span, normalize};
use crate::tree::{DEEPEST, Node, Value, number};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// How many values and files are visited for one service. After that, any stage may differ.
const BUDGET: usize = 1_000_000;

#[derive(Default)]
pub(super) struct Candidates {
    /// Whether a variable selects among the values.
    pub(super) is_selected: bool,
    /// One that cannot be read is unknown.
    pub(super) values: Vec<Node>,
}

pub(super) struct Stages<'a> {
    root: &'a Node,
    file: &'a SourceFile,
    sources: &'a Sources,
    documents: BTreeMap<FileId, Rc<Documents>>,
    budget: usize,
    found: Candidates,
    /// The variables that the current search has followed, each with the address in its value. They can be circular.
    followed: BTreeSet<(Span, String)>,
}

impl<'a> Stages<'a> {
    pub(super) fn new(root: &'a Node, file: &'a SourceFile, sources: &'a Sources) -> Self {
        Stages {
            root,
            file,
            sources,
            documents: BTreeMap::new(),
            budget: BUDGET,
            found: Candidates::default(),
            followed: BTreeSet::new(),
        }
    }

    /// `expression` is the text between the braces of the variable at `span`.
    pub(super) fn candidates(&mut self, expression: &str, span: Span) -> Candidates {
        self.add_variable(expression, "", span, 0);
        self.followed.clear();
        std::mem::take(&mut self.found)
    }

    /// Adds the values at `address` in each source of a variable, including its fallbacks.
    fn add_variable(&mut self, expression: &str, address: &str, span: Span, depth: u32) {
        let mut rest = Some(expression);
        while let Some(expression) = rest {
            let (first, fallback) = split_outer(expression, ',').unzip();
            self.add_source(first.unwrap_or(expression).trim(), address, span, depth);
            rest = fallback;
        }
    }

    fn add_source(&mut self, written: &str, address: &str, span: Span, depth: u32) {
        let is_literal = written.starts_with(SOURCE_QUOTES)
            || number(written).is_some()
            || matches!(written, "true" | "false");
        if is_literal {
            let value = Value::Text(written.trim_matches(SOURCE_QUOTES).to_owned());
            return self.add_node(&Node { value, span }, address, depth);
        }
        let pattern = with_wildcards(written);
        let (source, own_address) = split_outer(&pattern, ':').unwrap_or((&pattern, ""));
        let address = format!("{}.{address}", own_address.trim());
        let address = address.trim_matches('.');
        match source {
            // A key that matched `*` and selects by stage itself is no stage.
            "self" if depth > 0 && self.found.is_selected && own_address.contains('*') => {}
            "self" => self.add_node(self.root, address, depth),
            "param" => {
                for address in parameter_addresses("*", address) {
                    self.add_node(self.root, &address, depth);
                }
            }
            _ => {
                if let Some(path) = source.strip_prefix("file(").and_then(|it| it.strip_suffix(')')) {
                    self.add_files(path.trim_matches([' ', '"', '\'']), address, span, depth);
                }
            }
        }
    }

    fn add_files(&mut self, path: &str, address: &str, span: Span, depth: u32) {
        let pattern = normalize(&self.file.sibling(path));
        self.found.is_selected |= pattern.contains('*');
        let mut is_read = false;
        for file in self.sources.under(pattern.split('*').next().unwrap_or_default()) {
            if !self.spend(1, span) {
                return;
            }
            let name = normalize(&file.name);
            if is_data_file(file)
                && name.split('/').count() == pattern.split('/').count()
                && matches(&pattern, &name)
            {
                let documents =
                    Rc::clone(self.documents.entry(file.id).or_insert_with(|| self.sources.documents(file)));
                match documents.roots.first() {
                    Some(root) => self.add_node(root, address, depth),
                    None => self.add_unknown(file.start()),
                }
                is_read = true;
            }
        }
        if !is_read {
            self.add_unknown(span);
        }
    }

    fn add_node(&mut self, node: &Node, address: &str, depth: u32) {
        if depth > DEEPEST {
            return self.add_unknown(node.span);
        }
        if !self.spend(if address.is_empty() { node.weight() } else { 1 }, node.span) {
            return;
        }
        let (key, rest) = address.split_once('.').unwrap_or((address, ""));
        if address.is_empty() {
            self.found.values.push(node.clone());
        } else if let Some(expression) = node.name().filter(|_| super::is_variable(node)) {
            if self.followed.insert((node.span, address.to_owned())) {
                self.add_variable(expression, address, node.span, depth + 1);
            }
        } else if key.contains('*') {
            self.found.is_selected = true;
            let members = node.members().iter().filter(|it| matches(key, &it.name)).map(|it| &it.node);
            for child in members.chain(node.items()) {
                self.add_node(child, rest, depth + 1);
            }
        } else if let Some(child) = node.get(key).or_else(|| node.items().get(key.parse::<usize>().ok()?)) {
            self.add_node(child, rest, depth + 1);
        }
    }

    fn add_unknown(&mut self, span: Span) {
        self.found.values.push(Node { value: Value::Unknown(String::new()), span });
    }

    /// Returns whether the budget allows the work. If not, the value at `span` is unknown.
    fn spend(&mut self, cost: usize, span: Span) -> bool {
        self.budget = self.budget.saturating_sub(cost);
        if self.budget == 0 {
            self.found.is_selected = true;
            self.add_unknown(span);
        }
        self.budget > 0
    }
}

/// A source with `*` in place of each variable in it.
fn with_wildcards(source: &str) -> String {
    let (mut pattern, mut rest) = (String::new(), source);
    while let Some((before, tail)) = rest.split_once("${")
        && let Some((_, after)) = split_outer(tail, '}')
    {
        pattern.extend([before, "*"]);
        rest = after;
    }
    pattern + rest
}

/// Whether a name has what precedes the first `*` of a pattern, and what follows its last.
fn matches(pattern: &str, name: &str) -> bool {
    match pattern.split_once('*').zip(pattern.rsplit_once('*')) {
        Some(((start, _), (_, end))) => name.strip_prefix(start).is_some_and(|it| it.ends_with(end)),
        None => name == pattern,
    }
}
