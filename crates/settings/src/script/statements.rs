//! Walks a program's statements and tracks what each variable holds.

use super::scopes::Scopes;
use super::{Given, Language, Reader, Statement, is_identifier, spread, unknown};
use crate::source::{FileId, Span};
use crate::tree::{Member, Node, Value};
use std::collections::BTreeMap;

/// The arguments of a Python function that takes nothing else, until it is called.
const KEYWORDS: &str = "**kwargs";

#[derive(Default)]
pub(super) struct Body {
    pub(super) statements: Vec<Statement>,
    /// The value of each `return`, if this is the body of a callback.
    pub(super) returns: Vec<Value>,
}

/// The end of the code that precedes an offset on its line.
fn preceding(text: &str, at: usize) -> &str {
    const MAX_LENGTH: usize = 48;
    let window = &text[text.floor_char_boundary(at.saturating_sub(MAX_LENGTH))..at];
    window.rsplit(['\n', ';', '{']).next().unwrap_or_default().trim()
}

/// The functions and JVM constants, which code may use above their definition.
pub(super) fn hoisted(text: &str, statements: &[Statement]) -> BTreeMap<String, Value> {
    let mut names = BTreeMap::new();
    for Statement { name, span, given } in statements {
        let Given::Value(node) = given else { continue };
        if node.weight() <= super::MAX_WEIGHT
            && (text[span.to..].starts_with('(')
                || ["static final", "const val"].iter().any(|it| preceding(text, span.from).contains(it)))
        {
            names
                .entry(name.clone())
                .and_modify(|it| *it = unknown(name))
                .or_insert_with(|| node.value.clone());
        }
    }
    names
}

/// What is known about a value that is one of two, depending on a branch.
pub(super) fn either(name: &str, first: Value, second: Value) -> Value {
    match (first, second) {
        (first, second) if first == second => second,
        // Only the scheme of a broker's URL matters.
        (Value::Text(a), Value::Text(b)) if a.contains("://") && a.get(..4) == b.get(..4) => Value::Text(b),
        (Value::Map(mut first), Value::Map(mut second)) if first.len() <= super::MAX_WEIGHT => {
            for member in second.iter_mut().rev() {
                let other = first.iter().rfind(|it| it.name == member.name);
                member.node.value = either(
                    name,
                    other.map_or(Value::Null, |it| it.node.value.clone()),
                    member.node.value.clone(),
                );
            }
            first.retain(|member| second.iter().all(|it| it.name != member.name));
            for member in &mut first {
                member.node.value = unknown(name);
            }
            Value::Map([second, first].concat())
        }
        _ => unknown(name),
    }
}

impl Reader<'_> {
    /// Reads up to an offset. A callback's nodes are attached by its caller, so its file is `DETACHED`.
    pub(super) fn scan(&mut self, file: FileId, end: usize) -> Body {
        let is_python = self.language == Language::Python;
        let (mut scopes, mut body, mut previous) = (Scopes::default(), Body::default(), "");
        loop {
            let before = self.at;
            self.space(true);
            let from = self.at;
            let Some(first) = self.rest().chars().next().filter(|_| from < end) else { break };
            if is_python && let Some((_, indent)) = self.text[before..from].rsplit_once('\n') {
                scopes.start_line(indent.len(), &mut self.names);
            }
            if matches!(first, '"' | '\'' | '`') {
                self.string();
                continue;
            }
            let mut name = self.path();
            let keyword = std::mem::replace(&mut previous, &self.text[from..self.at]);
            if name.is_empty() {
                if first == '{' && keyword == "const" {
                    self.destructure(&mut scopes);
                }
                if self.language != Language::Ruby {
                    scopes.punctuation(first, &mut self.names);
                }
                self.at = from + first.len_utf8();
                continue;
            }
            self.subscripts(&mut name);
            let span = Span::new(file, from, self.at);
            match (keyword, &*name) {
                ("def", _) if is_python => scopes.enter_function(&name),
                ("class", _) if is_python => scopes.enter_class(&name),
                ("class" | "enum" | "object", _) if self.language == Language::Braces => {
                    scopes.expect_class(&name);
                }
                (_, "if" | "elif" | "else" | "except" | "case")
                    if is_python && preceding(self.text, from).is_empty() =>
                {
                    scopes.enter_branch();
                }
                (_, "return") if is_python || file == FileId::DETACHED => {
                    self.space(false);
                    let node = self
                        .worth()
                        .then(|| self.expression(false))
                        .filter(|it| it.weight() <= super::MAX_WEIGHT);
                    let value = node.map_or(Value::Null, |it| it.value);
                    match scopes.function() {
                        Some(function) => {
                            self.names
                                .entry(format!("{function}()"))
                                .and_modify(|it| *it = Value::Null)
                                .or_insert(value);
                        }
                        None => body.returns.push(value),
                    }
                    self.at = span.to;
                }
                _ => {}
            }
            match self.given(&name) {
                // A keyword argument or a parameter's default.
                Some(Given::Value(_)) if scopes.in_parentheses() && is_python => {}
                Some(Given::Value(mut node)) => {
                    node.attach(file);
                    if !scopes.in_parentheses() {
                        let shadowed = self.store(&name, from, node.clone(), &scopes);
                        if is_python || matches!(keyword, "const" | "let" | "var") {
                            scopes.declare(&name, shadowed);
                        }
                    }
                    body.statements.push(Statement { name, span, given: Given::Value(node) });
                }
                Some(Given::Call(mut listed, mut keywords)) => {
                    listed.iter_mut().chain([&mut keywords]).for_each(|it| it.attach(file));
                    if is_python && keyword == "def" {
                        self.hide_parameters(&listed, &keywords, &mut scopes);
                    }
                    let call = Statement { name, span, given: Given::Call(listed, keywords) };
                    self.mutate(&call, &scopes);
                    body.statements.push(call);
                }
                None => {}
            }
            // Nested statements are read on their own.
            self.at = span.to;
        }
        if is_python {
            scopes.start_line(0, &mut self.names);
        }
        body
    }

    /// A parameter shadows a global of the same name, unless that is its default.
    fn hide_parameters(&mut self, listed: &[Node], keywords: &Node, scopes: &mut Scopes) {
        let source = |it: &Node| self.text.get(it.span.from..it.span.to).unwrap_or_default();
        let named = keywords.members().iter().filter(|it| source(&it.node) != it.name).map(|it| &*it.name);
        for name in listed.iter().map(source).chain(named) {
            scopes.declare(name, self.names.remove(name));
        }
        if let ([], [only]) = (listed, keywords.members())
            && only.name == super::SPREAD
        {
            let name = source(&only.node);
            scopes.declare(name, self.names.insert(name.to_owned(), unknown(KEYWORDS)));
        }
    }

    /// The map that a function of this file returns for these keyword arguments.
    pub(super) fn result_of(&mut self, function: &str, keywords: &Node) -> Option<Value> {
        let suffix = if self.language == Language::Braces { "" } else { "()" };
        let Value::Map(members) = self.variable(&format!("{function}{suffix}"))? else { return None };
        let expand = |it: Member| {
            if it.name == super::SPREAD && it.node.name() == Some(KEYWORDS) {
                keywords.members().to_vec()
            } else {
                vec![it]
            }
        };
        // Repeated spreads in nested calls would grow exponentially.
        (members.len() * keywords.weight() <= super::MAX_WEIGHT)
            .then(|| Value::Map(members.into_iter().flat_map(expand).collect()))
    }

    /// Assigns a variable or class attribute, and returns its previous value.
    fn store(&mut self, name: &str, at: usize, mut node: Node, scopes: &Scopes) -> Option<Value> {
        let is_conditional = match (self.language, preceding(self.text, at)) {
            (Language::Braces, "") => scopes.in_braces() && scopes.class().is_none(),
            (Language::Braces, code) => code.ends_with(')') || code.ends_with("else"),
            _ => scopes.in_branch(),
        };
        // Replacing an unset value is a fallback, not a choice between two.
        if is_conditional
            && let Some(old) = self.variable(name).filter(|it| !matches!(it, Value::Null | Value::Unknown(_)))
        {
            node.value = either(name, old, node.value);
        }
        if let Some(class) = scopes.class() {
            self.assign(&format!("{class}.{name}"), at, &node);
        } else if let (Some(("self" | "this" | "cls", key)), Some(class)) =
            (name.split_once('.'), scopes.enclosing_class())
        {
            self.names.remove(&format!("{class}.{key}"));
        }
        self.assign(name, at, &node)
    }

    /// Applies a call that adds entries to a map in a variable.
    fn mutate(&mut self, call: &Statement, scopes: &Scopes) {
        let mut arguments = call.nodes();
        let target = match call.method() {
            "update" | "setdefault" if self.language == Language::Python => call.receiver(),
            "assign" if call.receiver() == "Object" => {
                arguments.next().map_or("", |it| &self.text[it.span.from..it.span.to])
            }
            _ => return,
        };
        let Some(Value::Map(mut members)) = self.variable(target) else { return };
        match call.default_entry() {
            Some(entry) => members.insert(0, entry),
            None => members.extend(arguments.cloned().flat_map(spread)),
        }
        let node = Node { value: Value::Map(members), span: call.span };
        if scopes.in_branch() {
            self.store(target, call.span.from, node, scopes);
        } else {
            self.assign(target, call.span.from, &node);
        }
    }

    /// Declares the variables of `const { a, b: c } = object`.
    fn destructure(&mut self, scopes: &mut Scopes) {
        let pattern = self.rest()[1..].split(['{', '}']).next().unwrap_or_default();
        self.at += 1 + pattern.len();
        let is_assigned = self.take_here("}") && self.take("=");
        self.space(true);
        if !is_assigned || self.rest().starts_with("require(") || !self.worth() {
            return;
        }
        let object = self.expression(false);
        for entry in pattern.split(',') {
            let (key, local) = entry.split_once(':').unwrap_or((entry, entry));
            if is_identifier(local.trim())
                && let Some(node) = super::option(&object, key.trim())
            {
                scopes.declare(local.trim(), self.assign(local.trim(), object.span.from, &node));
            }
        }
    }
}

impl Statement {
    /// The entry that `setdefault(key, value)` adds.
    pub(crate) fn default_entry(&self) -> Option<Member> {
        let ([key, node], _) = self.call_of(&["setdefault"])? else { return None };
        Some(Member { name: key.text()?.to_owned(), at: self.span.from, node: node.clone() })
    }
}
