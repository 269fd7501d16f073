//! Settings that stand in a program: what is assigned, and what functions are called with. Nothing is run.

pub(crate) mod imports;
mod scopes;
mod statements;

use crate::source::{FileId, SourceFile, Span};
use crate::tree::{DEEPEST, Member, Node, Value, number};
use std::collections::BTreeMap;

/// The language of a program, as far as its settings differ.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Language {
    Python,
    Ruby,
    /// JavaScript, TypeScript and Java.
    Braces,
}

/// An assignment or a call, with the name that it has in the text: `app.conf.timezone`, `Queue`.
#[derive(Clone, Debug)]
pub(crate) struct Statement {
    pub(crate) name: String,
    pub(crate) span: Span,
    pub(crate) given: Given,
}

#[derive(Clone, Debug)]
pub(crate) enum Given {
    Value(Node),
    /// Arguments by their place, and those with a name as a map.
    Call(Vec<Node>, Node),
}

impl Statement {
    /// The last part of the name: `update` in `app.conf.update`.
    pub(crate) fn method(&self) -> &str {
        self.name.rsplit('.').next().unwrap_or_default()
    }

    /// What precedes the last part: `app.conf` in `app.conf.update`.
    pub(crate) fn receiver(&self) -> &str {
        self.name.rsplit_once('.').map_or("", |it| it.0)
    }

    /// The positional and keyword arguments, if this calls one of the methods.
    pub(crate) fn call_of(&self, methods: &[&str]) -> Option<(&[Node], &Node)> {
        let Given::Call(listed, named) = &self.given else { return None };
        methods.contains(&self.method()).then_some((listed, named))
    }

    /// The assigned value, or all arguments.
    pub(crate) fn nodes(&self) -> impl Iterator<Item = &Node> {
        let (listed, last) = match &self.given {
            Given::Value(node) => (&[][..], node),
            Given::Call(listed, named) => (&listed[..], named),
        };
        listed.iter().chain([last])
    }
}

/// The name of a map member that stands for unresolved entries: `...rest`, `**rest` or a computed key.
pub(crate) const SPREAD: &str = "...";

/// An entry of an options object. It is unknown if the object is, or if an unresolved spread can override it.
pub(crate) fn option(options: &Node, name: &str) -> Option<Node> {
    if let Value::Unknown(object) = &options.value {
        return Some(Node { value: Value::Unknown(format!("{object}.{name}")), span: options.span });
    }
    let member = options.members().iter().rev().find(|it| it.name == name || it.name == SPREAD)?;
    if member.name == SPREAD {
        return option(&member.node, name);
    }
    (member.node.value != Value::Null).then(|| member.node.clone())
}

/// The members that spreading a value adds to a map.
pub(crate) fn spread(node: Node) -> Vec<Member> {
    match node.value {
        Value::Map(members) => members,
        Value::Unknown(_) => vec![Member { name: SPREAD.to_owned(), at: node.span.from, node }],
        _ => Vec::new(),
    }
}

/// Every assignment and call of a program, in its order; those within others too.
pub(crate) fn read(file: &SourceFile, language: Language) -> Vec<Statement> {
    read_with(file, language, BTreeMap::new())
}

/// Like [`read`], given the values of imported names.
pub(crate) fn read_with(
    file: &SourceFile,
    language: Language,
    names: BTreeMap<String, Value>,
) -> Vec<Statement> {
    let scan = |names| Reader::new(file.text(), language, names).scan(file.id, file.text().len()).statements;
    let statements = scan(names.clone());
    let hoisted = statements::hoisted(file.text(), &statements);
    if hoisted.is_empty() { statements } else { scan(names.into_iter().chain(hoisted).collect()) }
}

/// The value of a variable or class attribute at the end of a program.
fn final_value(file: &SourceFile, language: Language, path: &str) -> Option<Value> {
    let mut reader = Reader::new(file.text(), language, BTreeMap::new());
    reader.scan(file.id, file.text().len());
    reader.variable(path)
}

/// The braces that directly follow an offset, with their content.
pub(crate) fn block_after(file: &SourceFile, at: usize) -> Option<Span> {
    let mut reader = Reader { at, ..Reader::new(file.text(), Language::Braces, BTreeMap::new()) };
    let mut has_more = reader.take("{").then_some(true)?;
    while has_more {
        reader.skip(true);
        has_more = reader.take(";") || reader.take(",");
    }
    reader.take("}").then(|| Span::new(file.id, at, reader.at))
}

/// A program without its comments, which are never evidence.
pub(crate) fn uncommented(text: &str, language: Language) -> String {
    let mut reader = Reader::new(text, language, BTreeMap::new());
    let mut result = String::with_capacity(text.len());
    while reader.at < text.len() {
        let from = reader.at;
        reader.space(true);
        if reader.at > from {
            result.push(if text[from..reader.at].contains('\n') { '\n' } else { ' ' });
        }
        let from = reader.at;
        match reader.rest().chars().next() {
            Some('"' | '\'' | '`') => _ = reader.string(),
            Some(next) => reader.at += next.len_utf8(),
            None => break,
        }
        result.push_str(&text[from..reader.at]);
    }
    result
}

/// How much text is evaluated again because it stands within others, as a multiple of its length.
const MOST_WORK: usize = 64;

/// The largest value that a variable holds, in nodes. Variables that refer to each other can grow exponentially.
const MAX_WEIGHT: usize = 512;

/// How many levels of nesting a callback's body counts as, because reading it takes more stack than an expression.
const CALLBACK_DEPTH: u32 = 8;

struct Reader<'a> {
    text: &'a str,
    bytes: &'a [u8],
    at: usize,
    language: Language,
    depth: u32,
    /// What was assigned so far.
    names: BTreeMap<String, Value>,
    work: usize,
}

pub(crate) fn is_identifier(text: &str) -> bool {
    text.starts_with(|it: char| !it.is_ascii_digit())
        && text.chars().all(|it| it.is_alphanumeric() || matches!(it, '_' | '$'))
}

fn unknown(name: &str) -> Value {
    Value::Unknown(name.to_owned())
}

impl<'a> Reader<'a> {
    fn new(text: &'a str, language: Language, names: BTreeMap<String, Value>) -> Self {
        Reader { text, bytes: text.as_bytes(), at: 0, language, depth: 0, names, work: 0 }
    }

    fn rest(&self) -> &'a str {
        self.text.get(self.at..).unwrap_or_default()
    }

    fn peek(&self) -> u8 {
        self.bytes.get(self.at).copied().unwrap_or_default()
    }

    fn space(&mut self, with_lines: bool) {
        loop {
            let rest = self.rest();
            let is_space = |it: char| it.is_whitespace() && (with_lines || it != '\n');
            self.at = self.text.len() - rest.trim_start_matches(is_space).len();
            let rest = self.rest();
            let is_line = match self.language {
                Language::Braces => rest.starts_with("//"),
                _ => rest.starts_with('#'),
            };
            if is_line {
                self.at += rest.find('\n').unwrap_or(rest.len());
            } else if self.language == Language::Braces && rest.starts_with("/*") {
                self.at += rest.find("*/").map_or(rest.len(), |it| it + 2);
            } else if let Some(length) = self.ruby_block() {
                self.at += length;
            } else if rest.starts_with("\\\n") {
                self.at += 2;
            } else {
                return;
            }
        }
    }

    /// The length of the `=begin` comment, heredoc or `__END__` section that starts here.
    fn ruby_block(&self) -> Option<usize> {
        let rest = (self.language == Language::Ruby).then(|| self.rest())?;
        let starts_line = self.at == 0 || self.bytes.get(self.at - 1) == Some(&b'\n');
        let end = if starts_line && rest.starts_with("=begin") {
            "=end"
        } else if starts_line && rest.starts_with("__END__") {
            return Some(rest.len());
        } else {
            let tag = rest.strip_prefix("<<")?.strip_prefix(['~', '-'])?.trim_start_matches(['\'', '"']);
            tag.split(|it: char| !it.is_ascii_uppercase() && it != '_').next().filter(|it| !it.is_empty())?
        };
        let body = rest.split_inclusive('\n').take_while(|it| !it.trim_start().starts_with(end));
        Some(crate::edit::line_end(rest, body.map(str::len).sum()))
    }

    /// Appends literal subscripts to a path: `conf["name"]` is `conf.name`.
    fn subscripts(&mut self, path: &mut String) {
        while self.peek() == b'[' {
            let before = self.at;
            self.at += 1;
            let is_literal = matches!(self.peek(), b'"' | b'\'' | b':');
            match is_literal.then(|| self.value(true)) {
                Some(Value::Text(key)) if self.take_here("]") => path.extend([".", &key]),
                _ => {
                    self.at = before;
                    return;
                }
            }
        }
    }

    /// Sets a variable or an entry of one, and returns the previous value.
    fn assign(&mut self, name: &str, at: usize, node: &Node) -> Option<Value> {
        let value = if node.weight() > MAX_WEIGHT { unknown(name) } else { node.value.clone() };
        if let Some((object, key)) = name.rsplit_once('.')
            && let Some(Value::Map(members)) = self.names.get_mut(object)
        {
            members.push(Member {
                name: key.to_owned(),
                at,
                node: Node { value: value.clone(), span: node.span },
            });
        }
        self.names.insert(name.to_owned(), value)
    }

    /// The value of a variable, or of a path into one.
    fn variable(&mut self, path: &str) -> Option<Value> {
        let value = self.entry(path);
        let path = match &value {
            Some(Value::Unknown(alias)) => alias,
            Some(_) => return value,
            None => path,
        };
        // An instance is named after the class or function that created it.
        let attribute =
            path.split_once('.').and_then(|(creator, key)| match self.names.get(&format!("{creator}()")) {
                Some(Value::Unknown(class)) => self.names.get(&format!("{class}.{key}")),
                _ => self.names.get(path),
            });
        attribute.cloned().or(value)
    }

    fn has_attributes(&self, class: &str) -> bool {
        let prefix = format!("{class}.");
        self.names.range(prefix.clone()..).next().is_some_and(|it| it.0.starts_with(&prefix))
    }

    /// Applies a method or comparison that turns the text of an environment variable into a flag.
    fn text_suffix(&mut self, text: &str) -> Option<Value> {
        if self.take_here(".lower()") {
            return Some(Value::Text(text.to_ascii_lowercase()));
        }
        if !self.take_here(" == ") && !self.take_here(" in ") {
            return None;
        }
        let is_equality = self.text[..self.at].ends_with("= ");
        Some(match self.primary(false) {
            Value::Text(other) if is_equality => Value::Bool(other == text),
            Value::List(items) if items.iter().all(|it| it.text().is_some()) => {
                Value::Bool(items.iter().any(|it| it.text() == Some(text)))
            }
            _ => unknown(text),
        })
    }

    fn entry(&mut self, path: &str) -> Option<Value> {
        if !self.worth() {
            return None;
        }
        let ends = path.match_indices('.').map(|it| it.0).chain([path.len()]).rev();
        let (value, keys) = ends.take(DEEPEST as usize).find_map(|end| {
            let own = || self.names.get(path[..end].strip_prefix("this.")?);
            Some((self.names.get(&path[..end]).or_else(own)?, &path[end..]))
        })?;
        let root = Node::new(value.clone(), 0, 0);
        self.work += root.weight() * size_of::<Node>() / 8;
        Some(keys.split('.').skip(1).try_fold(root, |node, key| option(&node, key))?.value)
    }

    /// The object that a callback returns, as in NestJS's `useFactory`. Entries that differ between its returns are unknown.
    fn returned(&mut self, name: &str) -> Value {
        let from = self.at;
        self.skip(true);
        let end = self.at;
        self.work += end - from + self.names.len();
        let result = match self.text[from..end].split_once("=>") {
            _ if self.depth > DEEPEST || !self.worth() => None,
            Some((head, body)) if !body.trim_start().starts_with('{') => {
                self.at = from + head.len() + 2;
                self.space(true);
                Some(self.expression(false).value)
            }
            _ => {
                let mut body = Reader {
                    at: from,
                    depth: self.depth + CALLBACK_DEPTH,
                    names: self.names.clone(),
                    ..*self
                };
                let returns = body.scan(FileId::DETACHED, end).returns;
                self.work = body.work;
                returns.into_iter().reduce(|a, b| statements::either(name, a, b))
            }
        };
        self.at = end;
        result.filter(|it| matches!(it, Value::Map(_))).unwrap_or_else(|| unknown(name))
    }

    /// Applies what follows a value and leaves it readable: `as const`, `.freeze`, `.merge(…)`.
    fn suffixes(&mut self, mut value: Value) -> Value {
        loop {
            if self.language == Language::Braces && (self.take_here(" as ") || self.take_here(" satisfies "))
            {
                self.path();
                if self.peek() == b'<' {
                    self.at += self.rest().find(['>', '\n']).unwrap_or(self.rest().len());
                    while self.take_here(">") {}
                }
            } else if let (Language::Python, Value::Text(text)) = (self.language, &value)
                && let Some(result) = self.text_suffix(text)
            {
                value = result;
            } else if self.take_here(".merge(") {
                let from = self.at;
                let Given::Call(listed, named) = self.arguments(from, Some(")")) else { return value };
                let parts = [Node::new(value, from, from)].into_iter().chain(listed).chain([named]);
                value = Value::Map(parts.flat_map(spread).collect());
            } else if ![".freeze", ".to_i", ".total_seconds()"].iter().any(|it| self.take_here(it)) {
                return value;
            }
        }
    }

    fn take(&mut self, sign: &str) -> bool {
        self.space(true);
        let is_there = self.rest().starts_with(sign);
        self.at += if is_there { sign.len() } else { 0 };
        is_there
    }

    fn word(&mut self) -> &'a str {
        let rest = self.rest();
        let end =
            rest.find(|it: char| !(it.is_alphanumeric() || it == '_' || it == '$')).unwrap_or(rest.len());
        let word = &rest[..end];
        if word.starts_with(|it: char| it.is_ascii_digit()) {
            return "";
        }
        self.at += end;
        word
    }

    /// `a.b.c`, with `::` and `?.` as they stand in some languages.
    fn path(&mut self) -> String {
        let mut path = self.word().to_owned();
        if path == "new" && self.rest().starts_with(' ') {
            self.space(false);
            self.word().clone_into(&mut path);
        }
        while !path.is_empty() {
            let rest = self.rest();
            let sign = ["?.", "::", "."].into_iter().find(|it| rest.starts_with(it));
            let Some(sign) = sign else { break };
            let before = self.at;
            self.at += sign.len();
            let word = self.word();
            if word.is_empty() {
                self.at = before;
                break;
            }
            path.push('.');
            path.push_str(word);
        }
        path
    }

    /// What follows a name: a value that it gets, or arguments.
    fn given(&mut self, name: &str) -> Option<Given> {
        let is_ruby = self.language == Language::Ruby;
        self.space(false);
        if self.peek() == b'<' && self.language == Language::Braces {
            // Types between a name and its arguments.
            let end = self.rest().bytes().take(400).position(|it| it == b'(')?;
            let types = &self.rest()[..end];
            if !types.trim_end().ends_with('>')
                || types.contains('=')
                || types.matches('{').count() != types.matches('}').count()
            {
                return None;
            }
            self.at += end;
        }
        if self.peek() == b':' && !self.rest().starts_with("::") && !is_ruby {
            // `name: Type = value`.
            let line = self.rest().split(['\n', ';', ',', '{', '(']).next()?;
            let sign = line
                .find('=')
                .filter(|it| !line[*it..].starts_with("=>") && !line[*it..].starts_with("=="))?;
            self.at += sign;
        }
        if self.peek() == b'=' && !matches!(self.bytes.get(self.at + 1), Some(b'=' | b'>' | b'~')) {
            self.at += 1;
            self.space(self.language == Language::Braces);
            return self
                .worth()
                .then(|| Given::Value(self.constant_function().unwrap_or_else(|| self.expression(false))));
        }
        if let Some(sign) = ["+=", "-=", "*=", "/=", "//=", "|="].into_iter().find(|it| self.take_here(it)) {
            self.space(false);
            let operand = self.worth().then(|| self.expression(false))?;
            // An entry stays unknown, because a fix would mistake the operand for its value.
            let current = self.variable(name).filter(|_| is_identifier(name) || sign == "|=");
            let value =
                operate(sign.trim_end_matches('='), current.unwrap_or_else(|| unknown(name)), operand.value);
            return Some(Given::Value(Node { value, span: operand.span }));
        }
        if let Some(object) = self.constant_function() {
            return Some(Given::Value(object));
        }
        if self.peek() == b'(' {
            let from = self.at;
            self.at += 1;
            return self.worth().then(|| self.arguments(from, Some(")")));
        }
        // `sidekiq_options retry: 5`: a call without brackets.
        let is_named = is_ruby && !name.contains('.') && {
            let next = self.rest();
            let word = next.trim_start_matches([':', '\'', '"']);
            let end = word.find(|it: char| !(it.is_alphanumeric() || it == '_')).unwrap_or(word.len());
            let after = word[end..].trim_start_matches(['\'', '"']).trim_start();
            name == "sidekiq_options"
                || end > 0
                    && (after.starts_with("=>") || (after.starts_with(':') && !after.starts_with("::")))
        };
        (is_named && self.worth()).then(|| self.arguments(self.at, None))
    }

    /// The object literal, if a function starts here that only returns one. Its parameters are unknown.
    fn constant_function(&mut self) -> Option<Node> {
        let before = self.at;
        let rest =
            self.rest().strip_prefix('(').filter(|_| self.language == Language::Braces && self.worth())?;
        let parameters = &rest[..rest.find(['(', ')'])?];
        self.at += 1 + parameters.len();
        let is_closed = self.take_here(")");
        if self.take_here(": ") {
            self.path();
        }
        let returns =
            is_closed && ((self.take("=>") && self.take("(")) || (self.take("{") && self.take("return")));
        self.space(false);
        if !returns || self.peek() != b'{' {
            self.at = before;
            return None;
        }
        let words = parameters.split(|it: char| !it.is_alphanumeric() && it != '_');
        let shadowed: Vec<_> = words.filter_map(|it| self.names.remove_entry(it)).collect();
        let object = self.expression(false);
        self.names.extend(shadowed);
        Some(object)
    }

    /// Whether there is work left: calls within calls are read once for each level.
    fn worth(&mut self) -> bool {
        self.work < MOST_WORK * self.text.len().max(64)
    }

    fn arguments(&mut self, from: usize, close: Option<&str>) -> Given {
        let mut listed = Vec::new();
        let mut named = Vec::new();
        loop {
            let before = self.at;
            self.space(close.is_some());
            if self.at >= self.text.len()
                || close.is_some_and(|it| self.take(it))
                || (close.is_none() && self.peek() == b'\n')
            {
                break;
            }
            let is_object = close == Some("}");
            if self.take_here("**") || (is_object && self.take_here(SPREAD)) {
                named.extend(spread(self.expression(close.is_some())));
            } else {
                match self.member(close.is_some()) {
                    (Some((name, at)), node) => named.push(Member { name, at, node }),
                    (None, node) if is_object => {
                        let (at, source) = (node.span.from, &self.text[node.span.from..node.span.to]);
                        if is_identifier(source) {
                            named.push(Member { name: source.to_owned(), at, node });
                        } else if matches!(node.value, Value::Unknown(_)) {
                            named.extend(spread(node));
                        } else {
                            listed.push(node);
                        }
                    }
                    (None, node) => listed.push(node),
                }
            }
            self.space(close.is_some());
            if !self.take_here(",") && close.is_none() {
                break;
            }
            if close.is_none() {
                // A comma takes the next line along.
                self.space(true);
            }
            // A bracket of another kind closes nothing here.
            if self.at == before {
                self.at += self.rest().chars().next().map_or(1, char::len_utf8);
            }
        }
        Given::Call(listed, Node::new(Value::Map(named), from, self.at))
    }

    fn take_here(&mut self, sign: &str) -> bool {
        let is_there = self.rest().starts_with(sign);
        self.at += if is_there { sign.len() } else { 0 };
        is_there
    }

    /// `value`, `name = value`, `name: value` or `name => value`.
    fn member(&mut self, inside: bool) -> (Option<(String, usize)>, Node) {
        let at = self.at;
        let is_symbol = self.take_here(":");
        let name = match self.peek() {
            b'"' | b'\'' => match self.string() {
                Value::Text(text) => text,
                _ => String::new(),
            },
            _ => self.word().to_owned(),
        };
        self.space(false);
        let rest = self.rest();
        let sign = if rest.starts_with("=>") {
            2
        } else if rest.starts_with(':') && !rest.starts_with("::") && !is_symbol {
            1
        } else {
            usize::from(rest.starts_with('=') && !rest.starts_with("=="))
        };
        if name.is_empty() || sign == 0 || (sign == 2 && self.language == Language::Braces) {
            self.at = at;
            return (None, self.expression(inside));
        }
        self.at += sign;
        self.space(true);
        if name == "useFactory" {
            let from = self.at;
            let value = self.returned(&name);
            return (Some((name, at)), Node::new(value, from, self.at));
        }
        (Some((name, at)), self.expression(inside))
    }

    fn expression(&mut self, inside: bool) -> Node {
        let from = self.at;
        self.depth += 1;
        let value = if self.depth > DEEPEST { unknown("…") } else { self.operation(0, inside) };
        let mut end = self.at;
        self.space(inside);
        // What is not understood makes the whole unknown, and never a part of it the value.
        let next = self.peek();
        let is_end = self.at >= self.text.len() || matches!(next, b',' | b')' | b']' | b'}' | b';' | b'\n');
        let value = if is_end {
            value
        } else {
            let name = self.skip(inside);
            end = self.at;
            if let Value::Unknown(known) = value { Value::Unknown(known) } else { unknown(&name) }
        };
        self.depth -= 1;
        self.work += end.saturating_sub(from);
        Node::new(value, from, end.max(from))
    }

    /// To the end of an argument that is not read here.
    fn skip(&mut self, inside: bool) -> String {
        let from = self.at;
        let mut depth = 0_u32;
        while let Some(next) = self.rest().chars().next() {
            let before = self.at;
            self.space(false);
            if self.at > before {
                continue;
            }
            match next {
                '"' | '\'' | '`' => {
                    self.string();
                    continue;
                }
                '(' | '[' | '{' => depth += 1,
                ')' | ']' | '}' if depth > 0 => depth -= 1,
                ')' | ']' | '}' | ',' | ';' if depth == 0 => break,
                '\n' if depth == 0 && !inside => break,
                _ => {}
            }
            self.at += next.len_utf8();
        }
        self.text[from..self.at].trim().chars().take(40).collect()
    }

    fn operation(&mut self, level: usize, inside: bool) -> Value {
        const SIGNS: [&[&str]; 3] = [&["||", "??", "or "], &["+", "-", "| "], &["**", "*", "//", "/", "%"]];
        let Some(signs) = SIGNS.get(level) else { return self.primary(inside) };
        let mut left = self.operation(level + 1, inside);
        loop {
            let before = self.at;
            self.space(inside);
            let rest = self.rest();
            let Some(sign) = signs.iter().find(|it| rest.starts_with(**it)) else {
                self.at = before;
                return left;
            };
            self.at += sign.len();
            self.space(true);
            let right = self.operation(level + 1, inside);
            left = operate(sign, left, right);
        }
    }

    fn primary(&mut self, inside: bool) -> Value {
        self.depth += 1;
        let value = if self.depth > DEEPEST {
            unknown("…")
        } else {
            let value = self.value(inside);
            self.suffixes(value)
        };
        self.depth -= 1;
        value
    }

    fn value(&mut self, inside: bool) -> Value {
        match self.peek() {
            b'"' | b'\'' | b'`' => self.string(),
            b'-' => {
                self.at += 1;
                match self.primary(inside) {
                    Value::Number(number) => Value::Number(-number),
                    other => other,
                }
            }
            b'0'..=b'9' => {
                let rest = self.rest();
                let end = rest
                    .find(|it: char| !(it.is_ascii_digit() || it == '_' || it == '.'))
                    .unwrap_or(rest.len());
                let digits = rest[..end].trim_end_matches('.');
                self.at += digits.len();
                if matches!(self.peek(), b'L' | b'l' | b'n') {
                    self.at += 1;
                }
                // `5.minutes`, as Rails says it.
                let unit = ["second", "minute", "hour", "day", "week"]
                    .into_iter()
                    .zip([1, 60, 3600, 86_400, 604_800]);
                let mut found = number(digits);
                if let Some(after) = self.rest().strip_prefix('.')
                    && let Some((word, seconds)) = unit.into_iter().find(|it| after.starts_with(it.0))
                {
                    self.at += 1 + word.len();
                    self.at += usize::from(self.peek() == b's');
                    found = found.and_then(|it| it.checked_mul(seconds));
                }
                found.map_or(unknown("number"), Value::Number)
            }
            b'[' => self.list("]"),
            b'(' => match self.list(")") {
                // Brackets around one value change nothing.
                Value::List(mut items) if items.len() == 1 => items.remove(0).value,
                list => list,
            },
            b'{' => {
                self.at += 1;
                let Given::Call(items, map) = self.arguments(self.at - 1, Some("}")) else {
                    return unknown("{");
                };
                // A Java array or a Python set.
                if map.members().is_empty() && !items.is_empty() { Value::List(items) } else { map.value }
            }
            b'@' if self.language == Language::Braces => {
                self.at += 1;
                let name = self.path();
                let Some(Given::Call(listed, named)) = self.given(&name) else { return unknown(&name) };
                let unnamed = listed.into_iter().map(|node| Member {
                    name: "value".to_owned(),
                    at: node.span.from,
                    node,
                });
                Value::Map(unnamed.chain(spread(named)).collect())
            }
            b':' if self.language == Language::Ruby => {
                self.at += 1;
                Value::Text(self.word().to_owned())
            }
            _ => self.name(),
        }
    }

    fn list(&mut self, close: &str) -> Value {
        self.at += 1;
        let mut items = Vec::new();
        while !self.take(close) && self.at < self.text.len() {
            let before = self.at;
            items.push(self.expression(true));
            self.take(",");
            if self.at == before {
                self.at += self.rest().chars().next().map_or(1, char::len_utf8);
            }
        }
        Value::List(items)
    }

    fn name(&mut self) -> Value {
        let mut name = self.path();
        for suffix in [".merge", ".freeze", ".to_i", ".total_seconds"] {
            if name != "Object.freeze" && name.ends_with(suffix) && self.text[..self.at].ends_with(suffix) {
                name.truncate(name.len() - suffix.len());
                self.at -= suffix.len();
            }
        }
        match name.as_str() {
            "f" | "r" | "u" if matches!(self.peek(), b'"' | b'\'') => return self.string(),
            "" => return unknown("?"),
            "True" | "true" => return Value::Bool(true),
            "False" | "false" => return Value::Bool(false),
            "None" | "null" | "nil" | "undefined" => return Value::Null,
            _ => {}
        }
        if self.language == Language::Braces && name.rsplit('.').next() == Some("map") && self.take_here("(")
        {
            let from = self.at;
            let item = Node::new(self.returned(&name), from, self.at);
            self.take(",");
            self.take(")");
            return if item.is_map() { Value::List(vec![item]) } else { item.value };
        }
        if matches!(self.peek(), b'(' | b'<') {
            let before = self.at;
            if let Some(Given::Call(listed, named)) = self.given(&name) {
                // Arguments can override a class's defaults. Pydantic's own options start with an underscore.
                if self.has_attributes(&name)
                    && (!listed.is_empty() || named.members().iter().any(|it| !it.name.starts_with('_')))
                {
                    return Value::Unknown(format!("{name}(…)"));
                }
                return self.result_of(&name, &named).unwrap_or_else(|| call(&name, listed, &named));
            }
            self.at = before;
        }
        if self.peek() == b'[' {
            self.at += 1;
            let key = self.expression(true);
            self.take("]");
            let entry = key.text().and_then(|key| self.variable(&format!("{name}.{key}")));
            return entry.unwrap_or_else(|| unknown(key.text().unwrap_or(&name)));
        }
        self.variable(&name).unwrap_or(Value::Unknown(name))
    }

    fn string(&mut self) -> Value {
        let rest = self.rest();
        let quote =
            ["\"\"\"", "'''", "\"", "'", "`"].into_iter().find(|it| rest.starts_with(it)).unwrap_or("\"");
        let mut at = quote.len();
        let mut text = String::new();
        while let Some(next) = rest[at..].chars().next() {
            if rest[at..].starts_with(quote) {
                at += quote.len();
                break;
            }
            // A quote that is not closed in its line is an apostrophe.
            if next == '\n' && quote.len() == 1 && quote != "`" {
                break;
            }
            at += next.len_utf8();
            if next == '\\' {
                let escaped = rest[at..].chars().next();
                at += escaped.map_or(0, char::len_utf8);
                text.extend(escaped);
            } else {
                text.push(next);
            }
        }
        self.at += at;
        Value::Text(text)
    }
}

fn operate(sign: &str, left: Value, right: Value) -> Value {
    if matches!(sign, "||" | "??" | "or ") {
        // What comes from outside has what stands behind it as its default.
        return match &left {
            Value::Unknown(name) if name.contains("env") || !name.contains(char::is_lowercase) => right,
            Value::Null => right,
            Value::Bool(false) | Value::Number(0) if sign != "??" => right,
            _ => left,
        };
    }
    if sign.trim_end() == "|" && [&left, &right].iter().any(|it| matches!(it, Value::Map(_))) {
        return Value::Map([left, right].into_iter().flat_map(|it| spread(Node::new(it, 0, 0))).collect());
    }
    let (a, b) = match (&left, &right) {
        (Value::Number(a), Value::Number(b)) => (*a, *b),
        (Value::Text(a), Value::Text(b)) if sign == "+" => return Value::Text(format!("{a}{b}")),
        // The scheme of a URL is known even if its host is not.
        (Value::Text(url), _) if url.contains("://") => return left,
        (Value::Unknown(_), _) => return left,
        (_, Value::Unknown(_)) => return right,
        _ => return unknown(sign),
    };
    let wide = |it: i128| i64::try_from(it).ok();
    let result = match sign {
        "+" => a.checked_add(b),
        "-" => a.checked_sub(b),
        "*" => wide(i128::from(a) * i128::from(b) / 1000),
        "/" if b != 0 => wide(i128::from(a) * 1000 / i128::from(b)),
        "//" if b != 0 => wide(i128::from(a).div_euclid(i128::from(b)) * 1000),
        "%" if b != 0 => a.checked_rem(b),
        "**" if b >= 0 && b % 1000 == 0 => {
            let power = u32::try_from(b / 1000).ok();
            power
                .and_then(|it| (a / 1000).checked_pow(it))
                .filter(|_| a % 1000 == 0)
                .and_then(|it| it.checked_mul(1000))
        }
        _ => None,
    };
    result.map_or(unknown(sign), Value::Number)
}

/// Functions whose result can be told without running them.
pub(crate) fn call(name: &str, listed: Vec<Node>, named: &Node) -> Value {
    let last = name.rsplit('.').next().unwrap_or(name);
    let first = listed.first().map(|it| it.value.clone());
    let named_default = || named.get("default").map(|it| it.value.clone());
    match last {
        _ if matches!(name, "dict" | "OrderedDict" | "Object.assign" | "Object.freeze") => {
            Value::Map(listed.into_iter().chain([named.clone()]).flat_map(spread).collect())
        }
        "min" | "max" if name.trim_start_matches("Math.") == last => {
            let numbers: Option<Vec<_>> = listed.iter().map(Node::thousandths).collect();
            let numbers = numbers.into_iter().flatten();
            (if last == "min" { numbers.min() } else { numbers.max() }).map_or(unknown(name), Value::Number)
        }
        "strtobool" => listed.first().and_then(Node::truth).map_or(unknown(name), Value::Bool),
        "Field" | "field" => named_default().or(first).unwrap_or_else(|| unknown(name)),
        "timedelta" if listed.len() > 1 || listed.iter().any(|it| it.thousandths().is_none()) => {
            unknown(name)
        }
        "timedelta" => {
            let units =
                [("seconds", 1), ("minutes", 60), ("hours", 3600), ("days", 86_400), ("weeks", 604_800)];
            let mut sum = first
                .and_then(|it| Node::new(it, 0, 0).thousandths())
                .unwrap_or_default()
                .saturating_mul(86_400);
            for member in named.members() {
                let unit = units.iter().find(|it| it.0 == member.name).map(|it| it.1);
                let Some((unit, number)) = unit.zip(member.node.thousandths()) else { return unknown(name) };
                sum = sum.saturating_add(number.saturating_mul(unit));
            }
            Value::Number(sum)
        }
        "int" | "float" | "str" | "bool" | "Number" | "parseInt" | "Integer" if !name.starts_with("env") => {
            let given = first.unwrap_or(Value::Null);
            Node::new(given.clone(), 0, 0).thousandths().map_or(given, Value::Number)
        }
        // A value from outside: its default is what the file says.
        "get" | "getenv" | "fetch" if name.contains("env") || name.contains("ENV") => listed
            .get(1)
            .map(|it| it.value.clone())
            .or_else(named_default)
            .unwrap_or_else(|| outside(listed.first(), name)),
        _ if name.starts_with("env") || name == "config" => named_default()
            .or_else(|| listed.get(1).map(|it| it.value.clone()))
            .unwrap_or_else(|| outside(listed.first(), name)),
        _ => unknown(name),
    }
}

fn outside(variable: Option<&Node>, name: &str) -> Value {
    unknown(variable.and_then(Node::text).unwrap_or(name))
}

#[cfg(test)]
mod tests {
    use super::{Given, Language, read};
    use crate::tree::Value;

    fn assigned(text: &str, language: Language, name: &str) -> Option<Value> {
        let found =
            read(&super::SourceFile::of(text), language).into_iter().rev().find(|it| it.name == name)?;
        if let Given::Value(node) = found.given { Some(node.value) } else { None }
    }

    #[test]
    fn what_is_assigned_is_worked_out_without_running_it() {
        let number = |it: i64| Some(Value::Number(it * 1000));
        for (text, wanted) in [
            ("a = 5 * 3600", number(18_000)),
            ("a = timedelta(hours=1, minutes=30)", number(5400)),
            ("b = 60\na = b * 2  # c", number(120)),
            ("a = int(os.environ.get('X', '30'))", number(30)),
            ("a: int = (1 + 2) * 3", number(9)),
            ("a = os.environ['X']", Some(Value::Unknown("X".to_owned()))),
            ("a = 5 if b else 6", Some(Value::Unknown("if b else 6".to_owned()))),
        ] {
            assert_eq!(assigned(text, Language::Python, "a"), wanted, "{text}");
        }
    }

    #[test]
    fn a_bracket_of_another_kind_ends() {
        for text in ["f(a]", "f(}, b)", "a = {b)", "f([}", "f(:", "a = [)"] {
            read(&super::SourceFile::of(text), Language::Python);
            read(&super::SourceFile::of(text), Language::Ruby);
            read(&super::SourceFile::of(text), Language::Braces);
        }
    }

    #[test]
    fn calls_within_calls_are_found() {
        let text = "factory.setCommonErrorHandler(new DefaultErrorHandler(new FixedBackOff(1000L, 2)));";
        let names: Vec<_> =
            read(&super::SourceFile::of(text), Language::Braces).into_iter().map(|it| it.name).collect();
        assert_eq!(names, ["factory.setCommonErrorHandler", "DefaultErrorHandler", "FixedBackOff"]);
    }

    #[test]
    fn ruby_calls_without_brackets() {
        let text = "class A\n  sidekiq_options retry: false,\n    queue: 'low'\nend";
        let found = read(&super::SourceFile::of(text), Language::Ruby);
        let Given::Call(_, named) = &found.iter().find(|it| it.name == "sidekiq_options").unwrap().given
        else {
            panic!()
        };
        assert_eq!(named.get("retry").unwrap().truth(), Some(false));
        assert_eq!(named.get("queue").unwrap().text(), Some("low"));
    }
}
