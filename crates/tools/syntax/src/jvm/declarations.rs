//! Parses the methods, variables, annotations and types of Java and Kotlin.

use super::parser::{Chain, Parser, statement_of};
use crate::ast::{Class, Declaration, Expr, ExprKind, Function, Span, Stmt, StmtKind};

const JAVA_MODIFIERS: &str = "public protected private static final abstract default native synchronized \
    transient volatile strictfp sealed";
const KOTLIN_MODIFIERS: &str = "public protected private internal final abstract open override sealed data \
    value inner enum annotation companion const lateinit suspend inline infix operator tailrec external expect \
    actual";
const KOTLIN_DECLARATIONS: &str = "class interface object fun val var typealias constructor get set @";

fn is_among(word: &str, words: &str) -> bool {
    words.split(' ').any(|it| it == word)
}

pub(super) fn function(name: String, parameters: Vec<Declaration>, body: Vec<Stmt>) -> Function {
    Function { name, parameters, body, decorators: Vec::new(), returns: None, is_lazy: false }
}

pub(super) fn variable(target: Expr) -> Declaration {
    Declaration { target, value: None, annotation: None, is_block_scoped: true, decorators: Vec::new() }
}

impl Parser<'_> {
    /// Adds the declaration that starts here, and returns whether any token was consumed.
    pub(super) fn declaration(&mut self, body: &mut Vec<Stmt>) -> bool {
        let from = self.at;
        let decorators = self.modifiers();
        let (word, next) = (self.peek(), self.text(self.at + 1));
        let is_named = self.is_word(self.at + 1);
        let is_class = match word {
            "class" | "interface" => is_named,
            "enum" | "record" => is_named && !self.is_kotlin,
            "object" => self.is_kotlin && (is_named || self.at > from),
            _ => false,
        };
        let kind = if is_class {
            let is_enum = word == "enum" || (self.at > from && self.text(self.at - 1) == "enum");
            StmtKind::Class(Box::new(Class { decorators, ..self.class(is_enum) }))
        } else if let Some(method) = if self.is_kotlin { self.kotlin_method() } else { self.java_method() } {
            StmtKind::Function(Box::new(Function { decorators, ..method }))
        } else if self.is_kotlin && matches!(word, "val" | "var") {
            StmtKind::Declare(Declaration { decorators, ..self.property() })
        } else if self.is_kotlin && word == "typealias" && is_named {
            self.advance();
            self.take_type();
            self.eat("=");
            self.take_type();
            return true;
        } else if self.is_kotlin && (word, next) == ("init", "{") {
            self.advance();
            StmtKind::Block(self.body())
        } else if let Some(end) = self.java_type_before_name() {
            self.java_variables(from, end, decorators, body);
            return true;
        } else if decorators.is_empty() {
            return self.at > from;
        } else {
            StmtKind::Function(Box::new(Function { decorators, ..function(String::new(), vec![], vec![]) }))
        };
        body.push(Stmt { kind, span: self.span(from) });
        true
    }

    /// Skips modifiers, and returns the annotations among them.
    pub(super) fn modifiers(&mut self) -> Vec<Expr> {
        let mut annotations = Vec::new();
        loop {
            let (word, next) = (self.peek(), self.text(self.at + 1));
            let is_modifier = if self.is_kotlin {
                // Most of these words are valid names too.
                is_among(word, KOTLIN_MODIFIERS)
                    && (is_among(next, KOTLIN_MODIFIERS) || is_among(next, KOTLIN_DECLARATIONS))
            } else {
                is_among(word, JAVA_MODIFIERS) && (word != "sealed" || self.is_word(self.at + 1))
            };
            match (word, next) {
                ("@" | "fun", "interface") => self.at += 1,
                ("@", _) => annotations.push(self.nested(Self::annotation)),
                ("non", "-") if self.text(self.at + 2) == "sealed" => self.at += 3,
                _ if is_modifier => self.at += 1,
                _ => return annotations,
            }
        }
    }

    pub(super) fn annotation(&mut self) -> Expr {
        self.advance();
        // Kotlin's use-site target, as in `@field:Value`.
        if self.text(self.at + 1) == ":" && self.is_word(self.at) {
            self.at += 2;
        }
        let outer = std::mem::replace(&mut self.is_in_annotation, true);
        let annotation = self.constructor_call();
        self.is_in_annotation = outer;
        annotation
    }

    /// A qualified name, with its arguments if it has any.
    pub(super) fn constructor_call(&mut self) -> Expr {
        let (from, mut chain) = (self.at, Chain::default());
        let name = self.name();
        let mut callee = self.expr(from, ExprKind::Name(name));
        while self.peek() == "." && self.is_word(self.at + 1) {
            self.advance();
            let kind = ExprKind::Member(self.link(&mut chain, callee), self.name());
            callee = self.expr(from, kind);
        }
        self.skip_type_arguments();
        if self.peek() == "(" && !self.is_after_line_break() {
            let kind = ExprKind::Call { callee: self.link(&mut chain, callee), arguments: self.arguments() };
            callee = self.expr(from, kind);
        }
        self.finish(from, chain, callee)
    }

    pub(super) fn skip_type_arguments(&mut self) {
        if self.peek() == "<" {
            self.at = self.after(self.at);
        }
    }

    /// The index after the type that starts at an index.
    pub(super) fn type_end(&self, mut at: usize) -> Option<usize> {
        loop {
            let is_group = self.is_kotlin && self.text(at) == "(";
            if self.is_kotlin && self.text(at) == "suspend" {
                at += 1;
                continue;
            } else if self.text(at) == "@" && self.is_word(at + 1) {
                at += 2;
                continue;
            } else if !is_group && !self.is_word(at) {
                return None;
            }
            at = self.after(at);
            if self.text(at) == "<" && self.after(at) > at + 1 {
                at = self.after(at);
            }
            while (self.text(at), self.text(at + 1)) == ("[", "]") {
                at += 2;
            }
            match self.text(at) {
                "." | "?." => at += 1,
                "->" if is_group => at += 1,
                "?" if self.is_kotlin => return Some(at + 1),
                _ => return Some(at),
            }
        }
    }

    pub(super) fn take_type(&mut self) -> Option<Span> {
        let from = self.at;
        self.at = self.type_end(from)?;
        Some(self.span(from))
    }

    /// Kotlin's `: Type`.
    fn type_suffix(&mut self) -> Option<Span> {
        if self.eat(":") { self.take_type() } else { None }
    }

    /// A declared name, or Kotlin's `(a, b)`.
    pub(super) fn target(&mut self) -> Expr {
        let from = self.at;
        let kind = match self.peek() {
            "(" => ExprKind::List(self.parameters().into_iter().map(|it| it.target).collect()),
            _ if self.is_word(from) => ExprKind::Name(self.name()),
            _ => return self.expression(),
        };
        self.expr(from, kind)
    }

    pub(super) fn parameters(&mut self) -> Vec<Declaration> {
        if self.peek() == "(" { self.group(|it| it.items(Self::parameter)) } else { Vec::new() }
    }

    pub(super) fn parameter(&mut self) -> Declaration {
        let (mut decorators, mut annotation) = (self.modifiers(), None);
        // Java's type, the alternatives of a `catch`, or Kotlin's `val` and `vararg`.
        while let Some(end) = self.type_end(self.at)
            && (self.is_word(end) || matches!(self.text(end), "..." | "|" | "@"))
        {
            annotation = self.take_type().filter(|_| !self.is_kotlin);
            _ = self.eat("...") || self.eat("|");
            decorators.extend(self.modifiers());
        }
        let target = self.target();
        self.skip_dimensions();
        let annotation = self.type_suffix().or(annotation);
        let value = self.eat("=").then(|| self.expression());
        Declaration { value, annotation, decorators, ..variable(target) }
    }

    fn skip_dimensions(&mut self) {
        while (self.peek(), self.text(self.at + 1)) == ("[", "]") {
            self.at += 2;
        }
    }

    /// The index of the name, if a Java type and a name follow.
    fn java_type_before_name(&self) -> Option<usize> {
        let is_declared = |end: &usize| self.is_word(*end) && self.text(*end) != "instanceof";
        (!self.is_kotlin && self.peek() != "new").then(|| self.type_end(self.at))?.filter(is_declared)
    }

    fn java_method(&mut self) -> Option<Function> {
        if self.is_word(self.after(self.at)) {
            self.skip_type_arguments();
        }
        let name = self.java_type_before_name().unwrap_or(self.at);
        let has_body = matches!(self.text(self.after(name + 1)), "{" | "throws");
        let has_parameters = self.text(name + 1) == "(" && (name > self.at || has_body);
        // A record's compact constructor has no parameter list.
        if !self.is_word(name) || !(has_parameters || self.text(name + 1) == "{") {
            return None;
        }
        let returns = if name > self.at { self.take_type() } else { None };
        let (name, parameters) = (self.name(), self.parameters());
        self.skip_dimensions();
        while self.eat("throws") || self.eat(",") {
            self.take_type();
        }
        let body = if self.peek() == "{" { self.body() } else { self.expression_body("default") };
        Some(Function { returns, ..function(name, parameters, body) })
    }

    fn java_variables(&mut self, from: usize, name: usize, mut decorators: Vec<Expr>, body: &mut Vec<Stmt>) {
        let start = std::mem::replace(&mut self.at, name);
        let annotation = Some(self.span(start));
        loop {
            let target = self.target();
            self.skip_dimensions();
            let value = match self.peek() {
                "=" => self.eat("=").then(|| self.expression()),
                // The variable of an enhanced `for`.
                ":" => self.eat(":").then(|| {
                    self.nested(|it| {
                        let (from, items) = (it.at, it.expression());
                        it.other(from, vec![items])
                    })
                }),
                _ => None,
            };
            let decorators = std::mem::take(&mut decorators);
            let kind = StmtKind::Declare(Declaration { value, annotation, decorators, ..variable(target) });
            body.push(Stmt { kind, span: self.span(from) });
            if !(self.eat(",") && self.is_word(self.at)) {
                return;
            }
        }
    }

    /// Skips the type parameters and the receiver of `fun <T> List<T>.name`.
    fn skip_receiver(&mut self) {
        self.skip_type_arguments();
        loop {
            let next = self.after(self.at);
            let dot = if self.text(next) == "<" { self.after(next) } else { next };
            if !matches!(self.text(dot), "." | "?.") {
                return;
            }
            self.at = dot + 1;
        }
    }

    /// A function, a secondary constructor or a property's accessor.
    pub(super) fn kotlin_method(&mut self) -> Option<Function> {
        let after = self.after(self.at + 1);
        let has_body = matches!(self.text(after), "=" | "{" | ":");
        match (self.peek(), self.text(self.at + 1), after - self.at.min(after)) {
            ("fun", ..) => {
                self.advance();
                self.skip_receiver();
            }
            ("constructor", "(", _) => {}
            ("get", "(", 3) | ("set", "(", 4) if has_body => {}
            _ => return None,
        }
        let (name, parameters) = (self.name(), self.parameters());
        let (mut body, mut returns) = (Vec::new(), None);
        if name == "constructor" && self.eat(":") {
            body.push(self.nested(|it| statement_of(it.nested(Self::constructor_call))));
        } else {
            returns = self.type_suffix();
        }
        if self.peek() == "where" {
            self.at = self.find(|it| matches!(it.text, "{" | "=" | "fun"));
        }
        body.extend(if self.peek() == "{" { self.body() } else { self.expression_body("=") });
        Some(Function { returns, ..function(name, parameters, body) })
    }

    /// Returns the expression after a separator, if that is the next token.
    pub(super) fn expression_body(&mut self, separator: &str) -> Vec<Stmt> {
        let value = self.eat(separator).then(|| self.nested(Self::expression));
        value.map(|it| Stmt { span: it.span, kind: StmtKind::Return(Some(it)) }).into_iter().collect()
    }

    fn property(&mut self) -> Declaration {
        self.advance();
        self.skip_receiver();
        let (target, annotation) = (self.target(), self.type_suffix());
        let value = if self.eat("by") {
            let (from, delegate) = (self.at, self.expression());
            Some(self.other(from, vec![delegate]))
        } else {
            self.eat("=").then(|| self.expression())
        };
        Declaration { value, annotation, ..variable(target) }
    }
}
