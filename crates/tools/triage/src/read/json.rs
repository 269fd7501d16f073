//! A lazy JSON parser that reads one level at a time. Each value is a slice of the source text, so numbers are never rounded.
//!
//! Duplicate keys are kept. The parser does not recurse, so deep nesting cannot overflow the stack.

use scanner::{Mistake, Parts, Scanner, Text, plain, unescape};
use std::borrow::Cow;

/// In an object with more members than this, [`Object::path_of`] does not look up a key's original case.
const MAX_SEARCHED_MEMBERS: usize = 64;

/// A JSON value: a slice of the source text, without surrounding whitespace.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Node<'a> {
    text: &'a str,
}

/// A JSON object's members in source order, including duplicate keys.
#[derive(Clone, Debug)]
pub(crate) struct Object<'a> {
    members: Vec<(Cow<'a, str>, Node<'a>)>,
    path: String,
    text: &'a str,
    ignores_case: bool,
    /// The union of every key's [`length_bit`]. Detection mostly asks for absent members, and this rules most of them out.
    name_lengths: u64,
}

/// A scalar with the path of the member that holds it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Scalar<'a> {
    pub(crate) value: Cow<'a, str>,
    pub(crate) path: String,
    pub(crate) is_string: bool,
}

impl<'a> Node<'a> {
    pub(crate) const NULL: Node<'static> = Node { text: "null" };
    pub(crate) const TRUE: Node<'static> = Node { text: "true" };

    /// Parses `text` as exactly one JSON value; `None` if it is invalid.
    pub(crate) fn of(text: &'a str) -> Option<Self> {
        let mut scanner = Scanner::of(text);
        let value = scanner.value().ok()?;
        scanner.peek().is_none().then_some(Node { text: value })
    }

    /// Parses the first value in `text`, and returns it with its end offset. More text may follow.
    pub(crate) fn first(text: &'a str) -> Result<(Self, usize), Mistake> {
        scanner::first(text).map(|(value, end)| (Node { text: value }, end))
    }

    /// The value's source text.
    pub(crate) fn span(self) -> &'a str {
        self.text
    }

    /// The value's byte offset in `text`, which must be the string that it was parsed from.
    pub(crate) fn offset_in(self, text: &str) -> usize {
        self.text.as_ptr() as usize - text.as_ptr() as usize
    }

    pub(crate) fn is_null(self) -> bool {
        self.text == "null"
    }

    pub(crate) fn is_object(self) -> bool {
        self.text.starts_with('{')
    }

    pub(crate) fn is_string(self) -> bool {
        self.text.starts_with('"')
    }

    /// The unescaped string; `None` if the value is not a string.
    pub(crate) fn text(self) -> Option<Text<'a>> {
        self.text.strip_prefix('"')?.strip_suffix('"').map(unescape)
    }

    /// The elements of an array.
    pub(crate) fn items(self) -> Option<Vec<Node<'a>>> {
        if !self.text.starts_with('[') {
            return None;
        }
        let mut scanner = Scanner::of(self.text);
        let mut items = Vec::new();
        let mut is_last = !scanner.take(b'[') || scanner.take(b']');
        while !is_last {
            items.push(Node { text: scanner.value().ok()? });
            is_last = !scanner.take(b',');
        }
        Some(items)
    }

    /// Parses the value as an object. `path` is its location, used as the prefix of its members' paths.
    pub(crate) fn object(self, path: impl Into<String>) -> Option<Object<'a>> {
        if !self.is_object() {
            return None;
        }
        Object::parse(&mut Scanner::of(self.text), path.into(), &mut ()).ok()
    }

    /// A string's value, a number's digits, `true` or `false`; `None` for null, an array or an object.
    pub(crate) fn scalar(self) -> Option<Cow<'a, str>> {
        match self.text.as_bytes().first()? {
            b'"' => self.text().map(|text| text.value),
            b'{' | b'[' | b'n' => None,
            _ => Some(Cow::Borrowed(self.text)),
        }
    }
}

impl Node<'_> {
    /// Appends the value to `text` without whitespace between tokens. Digits and escapes are preserved.
    pub(crate) fn write(self, text: &mut String) {
        let mut rest = self.text;
        while let Some(at) = rest.find('"') {
            text.extend(rest[..at].split_ascii_whitespace());
            let inside = &rest.as_bytes()[at + 1..];
            let mut end = 0;
            while inside.get(end).is_some_and(|byte| *byte != b'"') {
                end += if inside[end] == b'\\' { 2 } else { 1 };
            }
            let end = rest.len().min(at + end + 2);
            text.push_str(&rest[at..end]);
            rest = &rest[end..];
        }
        text.extend(rest.split_ascii_whitespace());
    }
}

/// Appends `value` to `text` as a quoted, escaped JSON string.
pub(crate) fn write_string(value: &str, text: &mut String) {
    text.push('"');
    let mut rest = value;
    loop {
        let (before, special) = rest.split_at(plain(rest.as_bytes()));
        text.push_str(before);
        let Some(byte) = special.bytes().next() else { break };
        rest = &special[1..];
        text.push('\\');
        let letter = match byte {
            b'\n' => 'n',
            b'\r' => 'r',
            b'\t' => 't',
            8 => 'b',
            12 => 'f',
            b'"' | b'\\' => char::from(byte),
            control => {
                text.push_str(if control < 16 { "u000" } else { "u001" });
                char::from(b"0123456789abcdef"[usize::from(control & 15)])
            }
        };
        text.push(letter);
    }
    text.push('"');
}

impl<'a> Object<'a> {
    /// Parses `text` as exactly one JSON object, located at `path`.
    pub(crate) fn of(text: &'a str, path: impl Into<String>) -> Option<Self> {
        Object::visiting(text, path.into(), &mut ())
    }

    /// As [`Object::of`], and reports every nested value to `visitor` in the same pass.
    pub(crate) fn visiting(text: &'a str, path: String, visitor: &mut dyn Parts<'a>) -> Option<Self> {
        let mut scanner = Scanner::of(text);
        let object = Object::parse(&mut scanner, path, visitor).ok()?;
        scanner.peek().is_none().then_some(object)
    }

    /// Parses the object at the start of `text`, and returns it with its end offset. More text may follow.
    pub(crate) fn first(text: &'a str) -> Result<(Self, usize), Mistake> {
        let mut scanner = Scanner::of(text);
        let object = Object::parse(&mut scanner, String::new(), &mut ())?;
        Ok((object, scanner.at()))
    }

    /// Parses an object and leaves the scanner just after it.
    fn parse(scanner: &mut Scanner<'a>, path: String, visitor: &mut dyn Parts<'a>) -> Result<Self, Mistake> {
        scanner.peek();
        let from = scanner.at();
        let mut members = Vec::with_capacity(8);
        let mut name_lengths = 0;
        scanner.expect(b'{')?;
        visitor.open(true);
        let mut is_last = scanner.take(b'}');
        while !is_last {
            let name = scanner.name()?;
            visitor.name(name);
            let name = unescape(name).value;
            name_lengths |= length_bit(&name);
            scanner.peek();
            let start = scanner.at();
            scanner.parts(visitor)?;
            members.push((name, Node { text: scanner.since(start) }));
            is_last = scanner.take(b'}');
            if !is_last {
                scanner.expect(b',')?;
                visitor.next();
            }
        }
        visitor.close();
        Ok(Object { members, path, text: scanner.since(from), ignores_case: false, name_lengths })
    }

    /// Makes key lookups case-insensitive, because some tools change the case of field names.
    pub(crate) fn ignoring_case(self) -> Self {
        Object { ignores_case: true, ..self }
    }

    /// Whether the object has the key `name`, ignoring ASCII case.
    pub(crate) fn has_in_any_case(&self, name: &str) -> bool {
        self.members.iter().any(|(it, _)| it.eq_ignore_ascii_case(name))
    }

    /// The whole object as a value.
    pub(crate) fn node(&self) -> Node<'a> {
        Node { text: self.text }
    }

    fn is(&self, name: &str, wanted: &str) -> bool {
        name == wanted || (self.ignores_case && name.eq_ignore_ascii_case(wanted))
    }

    /// The path of a member, with the key spelled as in the source text.
    pub(crate) fn path_of(&self, name: &str) -> String {
        let mut names = self.members.iter().rev().map(|(it, _)| it.as_ref());
        // Callers request the path of every member, so searching a large object each time would be quadratic.
        let is_searched = self.ignores_case && self.members.len() <= MAX_SEARCHED_MEMBERS;
        let name = if is_searched { names.find(|it| self.is(it, name)).unwrap_or(name) } else { name };
        // Quote a key that contains a dot, which would make the path ambiguous.
        match self.path.as_str() {
            "" => name.to_owned(),
            path if name.bytes().any(|it| it == b'.') => format!("{path}['{name}']"),
            path => {
                let mut joined = String::with_capacity(path.len() + 1 + name.len());
                joined.push_str(path);
                joined.push('.');
                joined.push_str(name);
                joined
            }
        }
    }

    pub(crate) fn members(&self) -> impl Iterator<Item = (&str, Node<'a>)> {
        self.members.iter().map(|(name, node)| (name.as_ref(), *node))
    }

    /// The member `name`, unless it is null. For duplicate keys the last one wins, as in most parsers.
    pub(crate) fn get(&self, name: &str) -> Option<Node<'a>> {
        self.raw(name).filter(|node| !node.is_null())
    }

    /// Like [`Object::get`], but also returns null.
    #[inline]
    pub(crate) fn raw(&self, name: &str) -> Option<Node<'a>> {
        if self.name_lengths & length_bit(name) == 0 {
            return None;
        }
        self.search(name)
    }

    // Kept out of line, so that the check above is inlined with a constant name.
    #[inline(never)]
    fn search(&self, name: &str) -> Option<Node<'a>> {
        let mut alike = self.members.iter().rev().filter(|(it, _)| it.len() == name.len());
        alike.find(|(it, _)| self.is(it, name)).map(|(_, node)| *node)
    }

    pub(crate) fn has(&self, name: &str) -> bool {
        self.raw(name).is_some()
    }

    /// The member `name`, if it is an object.
    pub(crate) fn object(&self, name: &str) -> Option<Object<'a>> {
        let object = self.get(name)?.object(self.path_of(name))?;
        Some(Object { ignores_case: self.ignores_case, ..object })
    }

    pub(crate) fn scalar(&self, name: &str) -> Option<Scalar<'a>> {
        let node = self.get(name)?;
        Some(Scalar { value: node.scalar()?, path: self.path_of(name), is_string: node.is_string() })
    }

    /// The value of the scalar member `name`; `None` if it is missing or empty.
    pub(crate) fn value(&self, name: &str) -> Option<Cow<'a, str>> {
        self.get(name)?.scalar().filter(|value| !value.is_empty())
    }

    /// The distinct keys that occur more than once.
    pub(crate) fn repeated(&self) -> Vec<&str> {
        duplicates(&self.members, |(name, _)| name)
    }
}

fn length_bit(name: &str) -> u64 {
    1 << (name.len() % 64)
}

/// The names that occur more than once, sorted.
pub(crate) fn duplicates<'a, T>(items: &'a [T], name: impl Fn(&'a T) -> &'a str) -> Vec<&'a str> {
    /// Up to this many names, comparing all pairs is cheaper than sorting.
    const MAX_PAIRWISE: usize = 12;
    let is_repeat = |at: usize| items[..at].iter().any(|earlier| name(earlier) == name(&items[at]));
    if items.len() <= MAX_PAIRWISE && !(1..items.len()).any(is_repeat) {
        return Vec::new();
    }
    let mut names: Vec<_> = items.iter().map(name).collect();
    names.sort_unstable();
    names.chunk_by(PartialEq::eq).filter_map(|equal| equal.get(1).copied()).collect()
}

#[cfg(test)]
mod tests {
    use super::{Node, Object};

    #[test]
    fn members_keep_source_text_and_duplicate_keys() {
        let object = Object::of(r#" {"a": 1.0, "b\u0020": {"x" : 1E400}, "a":-0 } "#, "").unwrap();
        let spans: Vec<_> = object.members().map(|(name, node)| (name.to_owned(), node.span())).collect();
        assert_eq!(spans, [("a".into(), "1.0"), ("b ".into(), r#"{"x" : 1E400}"#), ("a".to_owned(), "-0")]);
        assert_eq!(object.repeated(), ["a"]);
        assert_eq!(object.get("a").unwrap().span(), "-0");
    }

    #[test]
    fn write_drops_whitespace_and_keeps_every_digit() {
        let mut text = String::new();
        let pasted = "{ \"a b\" :\n [1.0, 9007199254740993],\t\"c\\\\\":\"x \\\" y\" }";
        Node::of(pasted).unwrap().write(&mut text);
        assert_eq!(text, r#"{"a b":[1.0,9007199254740993],"c\\":"x \" y"}"#);
    }

    #[test]
    fn deep_nesting_does_not_overflow_the_stack() {
        let deep = format!("{}{}", "[".repeat(100_000), "]".repeat(100_000));
        assert_eq!(Node::of(&deep).unwrap().items().unwrap()[0].span().len(), deep.len() - 2);
    }
}
