//! Parses the operands of Java and Kotlin: literals, names, lambdas and new objects.

use super::declarations::{function, variable};
use super::literals;
use super::parser::Parser;
use super::tokens::Kind;
use crate::ast::{Declaration, Expr, ExprKind, Stmt, StmtKind};

impl Parser<'_> {
    pub(super) fn primary(&mut self) -> Expr {
        let from = self.at;
        let Some(token) = self.token(from).copied() else { return self.other(from, Vec::new()) };
        let is_lambda = !self.is_kotlin && self.text(self.after(from)) == "->";
        match token.text {
            _ if token.kind == Kind::Quote => self.string(),
            _ if is_lambda && (token.kind == Kind::Word || token.text == "(") => self.java_lambda(),
            "(" => self.parenthesized(),
            "{" if self.is_kotlin => self.kotlin_lambda(),
            "{" | "[" => self.list(),
            "@" => self.annotation(),
            "new" if !self.is_kotlin => self.new_object(),
            "object" | "fun" | "::" if self.is_kotlin => self.kotlin_operand(),
            _ => self.statement_as_value().unwrap_or_else(|| self.atom(token.kind)),
        }
    }

    fn atom(&mut self, kind: Kind) -> Expr {
        let from = self.at;
        let kind = match (kind, self.advance()) {
            (_, "null") => ExprKind::Null,
            (_, text @ ("true" | "false")) => ExprKind::Bool(text == "true"),
            (Kind::Word, name) => ExprKind::Name(name.trim_matches('`').to_owned()),
            (Kind::Number, text) => {
                literals::number(text).map_or(ExprKind::Other(Vec::new()), ExprKind::Number)
            }
            _ => ExprKind::Other(Vec::new()),
        };
        self.expr(from, kind)
    }

    fn statement_as_value(&mut self) -> Option<Expr> {
        let (from, kind) = (self.at, self.control_flow()?);
        self.deepen(1);
        Some(self.expr(from, ExprKind::Other(vec![Stmt { kind, span: self.span(from) }])))
    }

    /// The one expression in the next brackets.
    pub(super) fn parenthesized(&mut self) -> Expr {
        let from = self.at;
        match <[Expr; 1]>::try_from(self.group(|it| it.items(Self::whole_expression))) {
            Ok([only]) => only,
            Err(items) => self.other(from, items),
        }
    }

    fn list(&mut self) -> Expr {
        let (from, items) = (self.at, self.group(|it| it.items(Self::whole_expression)));
        self.expr(from, ExprKind::List(items))
    }

    fn string(&mut self) -> Expr {
        let (from, is_multiline) = (self.at, self.peek().ends_with("\"\"\""));
        let mut parts = self.group(|it| {
            let mut parts = Vec::new();
            while let Some(token) = it.token(it.at).copied() {
                parts.push(match token.kind {
                    Kind::Open => it.parenthesized(),
                    Kind::Text => {
                        it.advance();
                        let source = &it.source[token.span.start..token.span.end];
                        let text = match (is_multiline, it.is_kotlin) {
                            (true, true) => source.replace("\r\n", "\n"),
                            (true, false) => literals::text_block(source),
                            (false, _) => literals::unescape(source),
                        };
                        Expr { kind: ExprKind::String(text), span: token.span }
                    }
                    kind => it.atom(kind),
                });
            }
            parts
        });
        // In a snippet, a string without its closing quote was cut off.
        let is_closed = self.at > from && !self.text(self.at - 1).is_empty();
        let kind = match parts.as_mut_slice() {
            _ if !is_closed => return self.other(from, parts),
            [] => ExprKind::String(String::new()),
            [Expr { kind: ExprKind::String(text), .. }] => ExprKind::String(std::mem::take(text)),
            _ => ExprKind::Template(parts),
        };
        self.expr(from, kind)
    }

    fn lambda(&self, from: usize, parameters: Vec<Declaration>, body: Vec<Stmt>) -> Expr {
        self.expr(from, ExprKind::Function(Box::new(function(String::new(), parameters, body))))
    }

    fn java_lambda(&mut self) -> Expr {
        let from = self.at;
        let parameters = if self.peek() == "(" { self.parameters() } else { vec![variable(self.target())] };
        let body = if self.text(self.at + 1) == "{" {
            self.advance();
            self.body()
        } else {
            self.expression_body("->")
        };
        self.lambda(from, parameters, body)
    }

    pub(super) fn kotlin_lambda(&mut self) -> Expr {
        let from = self.at;
        let (parameters, mut body) = self.group(|it| {
            let end = it.find(|token| match token.kind {
                Kind::Word => matches!(token.text, "val" | "var" | "fun" | "as"),
                _ => !matches!(token.text, "," | ":" | "." | "?" | "(" | "<"),
            });
            let mut parameters = Vec::new();
            if it.text(end) == "->" {
                parameters = it.until(end, |it| it.items(Self::parameter));
                it.advance();
            }
            (parameters, it.statements())
        });
        if let Some(Stmt { kind, span }) = body.pop() {
            let kind = if let StmtKind::Expr(value) = kind { StmtKind::Return(Some(value)) } else { kind };
            body.push(Stmt { kind, span });
        }
        self.lambda(from, parameters, body)
    }

    /// An object expression, an anonymous function, or `::name`, which is `this::name`.
    fn kotlin_operand(&mut self) -> Expr {
        let from = self.at;
        let kind = if let Some(function) = self.kotlin_method() {
            ExprKind::Function(Box::new(function))
        } else if self.eat("::") {
            let this = self.expr(from, ExprKind::Name("this".to_owned()));
            ExprKind::Member(Box::new(this), self.name())
        } else {
            ExprKind::Class(Box::new(self.class(false)))
        };
        self.expr(from, kind)
    }

    fn new_object(&mut self) -> Expr {
        let from = self.at;
        self.advance();
        let call = self.constructor_call();
        let call = self.expr(from, call.kind);
        let mut sizes = Vec::new();
        while self.peek() == "[" {
            sizes.push(self.nested(Self::parenthesized));
        }
        match (self.peek(), sizes.is_empty()) {
            ("{", true) => self.anonymous_class(from, vec![call]),
            ("{", false) => self.list(),
            (_, true) => call,
            (_, false) => self.other(from, sizes),
        }
    }
}
