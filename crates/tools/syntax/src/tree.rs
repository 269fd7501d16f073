//! The value tree that every configuration format is read into. Each value has its span in the text.

use crate::span::{FileId, Span};

/// The maximum nesting depth, far above that of real config files.
pub const DEEPEST: u32 = 64;

/// A value and its span.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Node {
    /// The value.
    pub value: Value,
    /// Where it is defined.
    pub span: Span,
}

/// A value of any config format.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Value {
    /// An explicit null.
    Null,
    /// A boolean.
    Bool(bool),
    /// A number in thousandths, so that half an hour can be `0.5 * 3600`.
    Number(i64),
    /// A string. An unresolved part appears as `${name}`.
    Text(String),
    /// A list.
    List(Vec<Node>),
    /// Members in source order, including duplicate keys.
    Map(Vec<Member>),
    /// A value that is defined outside the inputs, under this name.
    Unknown(String),
}

/// A member of a map.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Member {
    /// The key.
    pub name: String,
    /// Where the name begins.
    pub at: usize,
    /// The value.
    pub node: Node,
}

impl Node {
    /// A node in no file yet. Parsers work on plain text and [`attach`](Node::attach) their result.
    pub fn new(value: Value, from: usize, to: usize) -> Self {
        Node { value, span: Span::new(FileId::DETACHED, from, to) }
    }

    /// Assigns this node and its children to a file. Values that a reference brought in keep their own.
    pub fn attach(&mut self, file: FileId) {
        if self.span.file != FileId::DETACHED {
            return;
        }
        self.span.file = file;
        match &mut self.value {
            Value::List(items) => items.iter_mut().for_each(|it| it.attach(file)),
            Value::Map(members) => members.iter_mut().for_each(|it| it.node.attach(file)),
            _ => {}
        }
    }

    /// The members of a map; empty for any other value.
    pub fn members(&self) -> &[Member] {
        if let Value::Map(members) = &self.value { members } else { &[] }
    }

    /// The items of a list; empty for any other value.
    pub fn items(&self) -> &[Node] {
        if let Value::List(items) = &self.value { items } else { &[] }
    }

    /// Whether the value is a map.
    pub fn is_map(&self) -> bool {
        matches!(self.value, Value::Map(_))
    }

    /// The member with this key, unless it is null. Of duplicate keys the last counts, as in most parsers.
    pub fn get(&self, name: &str) -> Option<&Node> {
        let found = self.members().iter().rev().find(|it| it.name == name)?;
        (found.node.value != Value::Null).then_some(&found.node)
    }

    /// The nested member at a path of keys.
    pub fn at(&self, path: &[&str]) -> Option<&Node> {
        path.iter().try_fold(self, |node, name| node.get(name))
    }

    /// The value, if it is a string.
    pub fn text(&self) -> Option<&str> {
        if let Value::Text(text) = &self.value { Some(text) } else { None }
    }

    /// The string, or the name of an unknown value.
    pub fn name(&self) -> Option<&str> {
        match &self.value {
            Value::Text(text) => {
                // In `${a}-${b}`, the first brace does not close at the end.
                let is_enclosed = |inner: &&str| {
                    let depth = |open: u32, it| match it {
                        '{' => Some(open + 1),
                        '}' => open.checked_sub(1),
                        _ => Some(open),
                    };
                    inner.chars().try_fold(0, depth).is_some()
                };
                Some(
                    text.strip_prefix("${")
                        .and_then(|it| it.strip_suffix('}'))
                        .filter(is_enclosed)
                        .unwrap_or(text),
                )
            }
            Value::Unknown(name) => Some(name),
            _ => None,
        }
    }

    /// The number in thousandths. A numeric string counts too, because many tools quote numbers.
    pub fn thousandths(&self) -> Option<i64> {
        match &self.value {
            Value::Number(number) => Some(*number),
            Value::Text(text) => number(text.trim_matches(['“', '”', '‘', '’', ' '])),
            _ => None,
        }
    }

    /// A boolean, also if it is written as a string.
    pub fn truth(&self) -> Option<bool> {
        match &self.value {
            Value::Bool(truth) => Some(*truth),
            Value::Text(text) => match text.trim().to_ascii_lowercase().as_str() {
                "true" => Some(true),
                "false" => Some(false),
                _ => None,
            },
            _ => None,
        }
    }

    /// A scalar as it reads inside a string; an unknown value is `${name}`.
    pub fn interpolated(&self) -> Option<String> {
        match &self.value {
            Value::Text(text) => Some(text.clone()),
            Value::Bool(truth) => Some(truth.to_string()),
            Value::Number(number) if number % 1000 == 0 => Some((number / 1000).to_string()),
            Value::Unknown(name) => Some(format!("${{{name}}}")),
            _ => None,
        }
    }

    /// Adds a member to a map that lacks it. Nested maps are merged.
    pub fn inherit(&mut self, member: Member) {
        let Value::Map(members) = &mut self.value else { return };
        let Some(own) = members.iter_mut().rfind(|it| it.name == member.name) else {
            return members.insert(0, member);
        };
        if let Value::Map(inherited) = member.node.value {
            for member in inherited.into_iter().rev() {
                own.node.inherit(member);
            }
        }
    }

    /// The size for expansion limits: one per value, plus one per 64 bytes of a string.
    pub fn weight(&self) -> usize {
        match &self.value {
            Value::List(items) => 1 + items.iter().map(Node::weight).sum::<usize>(),
            Value::Map(members) => 1 + members.iter().map(|it| it.node.weight()).sum::<usize>(),
            Value::Text(text) => 1 + text.len() / 64,
            _ => 1,
        }
    }
}

/// Parses a decimal number into thousandths. Returns `None` for any other notation, and for a leading zero, which may mean octal.
pub fn number(text: &str) -> Option<i64> {
    let (sign, digits) = text.strip_prefix('-').map_or((1, text), |rest| (-1, rest));
    let (whole, part) = digits.split_once('.').unwrap_or((digits, ""));
    let is_written = |it: &str| it.bytes().all(|byte| byte.is_ascii_digit() || byte == b'_');
    if whole.is_empty() || !is_written(whole) || !is_written(part) || whole.starts_with('_') {
        return None;
    }
    let whole = whole.replace('_', "");
    if whole.len() > 1 && whole.starts_with('0') || digits.ends_with('.') {
        return None;
    }
    let part: String = part.chars().chain("000".chars()).take(3).collect();
    let thousandths = whole.parse::<i64>().ok()?.checked_mul(1000)?.checked_add(part.parse().ok()?)?;
    Some(sign * thousandths)
}

#[cfg(test)]
mod tests {
    use super::number;

    #[test]
    fn a_number_is_read_in_thousandths_or_not_at_all() {
        for (text, wanted) in [
            ("30", Some(30_000)),
            ("-1", Some(-1000)),
            ("0.5", Some(500)),
            ("1_000", Some(1_000_000)),
            ("0600", None),
            ("1e3", None),
            ("", None),
            ("5 minutes", None),
            ("99999999999999999999", None),
        ] {
            assert_eq!(number(text), wanted, "{text}");
        }
    }
}
