//! Parses the operators, calls and member accesses of Java and Kotlin.

use super::parser::{Chain, Parser};
use super::tokens::Kind;
use crate::ast::{Entry, Expr, ExprKind};

const ASSIGNMENTS: [&str; 12] = ["=", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "<<=", ">>=", ">>>="];
const PREFIXES: [&str; 4] = ["-", "+", "!", "~"];

/// A placeholder for the name of any infix function.
const INFIX: &str = "infix";

/// The binary operators, from the lowest precedence to the highest.
const OPERATORS: [&[&str]; 15] = [
    &["||"],
    &["&&"],
    &["|"],
    &["^"],
    &["&"],
    &["==", "!=", "===", "!=="],
    &["<", ">", "<=", ">=", "instanceof"],
    &["in", "!in", "is", "!is"],
    &["?:"],
    &[INFIX],
    &["..", "..<"],
    &["<<", ">>", ">>>"],
    &["+", "-"],
    &["*", "/", "%"],
    &["as"],
];

/// The words that may follow a Kotlin expression without being an infix function.
const NOT_INFIX: [&str; 11] =
    ["else", "catch", "finally", "while", "if", "get", "set", "val", "var", "fun", "private"];

pub(super) fn positional(value: Expr) -> Entry {
    Entry { key: None, value }
}

impl<'a> Parser<'a> {
    /// Consumes at least one token, if there is one.
    pub(super) fn expression(&mut self) -> Expr {
        self.nested(|it| {
            let (from, left) = (it.at, it.binary(0));
            it.assignment_or_conditional(from, left)
        })
    }

    fn assignment_or_conditional(&mut self, from: usize, left: Expr) -> Expr {
        let (symbol, length) = self.symbol();
        let kind = if let Some(operator) = ASSIGNMENTS.into_iter().find(|it| *it == symbol) {
            self.at += length;
            self.deepen(1);
            ExprKind::Assign(operator, Box::new(left), Box::new(self.expression()))
        } else if !self.is_kotlin && self.eat("?") {
            self.deepen(1);
            let then = self.expression();
            self.eat(":");
            ExprKind::Conditional(Box::new(left), Box::new(then), Box::new(self.expression()))
        } else {
            return left;
        };
        self.expr(from, kind)
    }

    /// The next symbol and its number of tokens. `>>=` and `!in` have several.
    fn symbol(&self) -> (&'a str, usize) {
        let Some(first) = self.token(self.at) else { return ("", 0) };
        let rest = &self.source[first.span.start..];
        let joined = match (first.text, self.text(self.at + 1)) {
            ("!", "in") => Some(("!in", 2)),
            ("!", "is") => Some(("!is", 2)),
            (">", _) => [">>>=", ">>>", ">>=", ">>", ">="]
                .into_iter()
                .find(|it| rest.starts_with(it))
                .map(|it| (it, it.len()))
                .filter(|(_, length)| {
                    self.token(self.at + length - 1).is_some_and(|it| it.kind == Kind::Symbol)
                }),
            _ => None,
        };
        joined.unwrap_or((first.text, 1))
    }

    /// The next binary operator, its precedence and its number of tokens.
    fn operator(&self) -> Option<(&'static str, usize, usize)> {
        let (mut symbol, length) = self.symbol();
        if self.is_after_line_break() && !matches!(symbol, "&&" | "||" | "?:" | "as") {
            return None;
        }
        if self.is_word(self.at) {
            symbol = match symbol {
                "instanceof" => symbol,
                _ if !self.is_kotlin || NOT_INFIX.contains(&symbol) => return None,
                "in" | "is" | "as" => symbol,
                _ => INFIX,
            };
        }
        OPERATORS.iter().enumerate().find_map(|(precedence, operators)| {
            operators.iter().find(|it| **it == symbol).map(|it| (*it, precedence, length))
        })
    }

    fn binary(&mut self, lowest: usize) -> Expr {
        let (from, mut chain) = (self.at, Chain::default());
        let mut left = self.unary();
        while let Some(operator) = self.operator().filter(|it| it.1 >= lowest) {
            left = self.operation(from, &mut chain, left, operator);
        }
        self.finish(from, chain, left)
    }

    fn operation(
        &mut self,
        from: usize,
        chain: &mut Chain,
        left: Expr,
        (operator, precedence, length): (&'static str, usize, usize),
    ) -> Expr {
        let name = self.peek();
        self.at += length;
        let kind = match operator {
            "as" => {
                self.eat("?");
                self.take_type();
                return left;
            }
            "instanceof" | "is" | "!is" => {
                self.eat("final");
                self.take_type();
                if operator == "instanceof" && (self.is_word(self.at) || self.peek() == "(") {
                    // A pattern's variables.
                    self.at = self.after(self.at);
                }
                ExprKind::Unary(operator, self.link(chain, left))
            }
            INFIX => {
                let kind = ExprKind::Member(self.link(chain, left), name.to_owned());
                let callee = self.link(chain, self.expr(from, kind));
                let right = self.nested(|it| it.binary(precedence + 1));
                ExprKind::Call { callee, arguments: vec![positional(right)] }
            }
            _ => {
                let left = self.link(chain, left);
                ExprKind::Binary(operator, left, Box::new(self.nested(|it| it.binary(precedence + 1))))
            }
        };
        self.expr(from, kind)
    }

    fn unary(&mut self) -> Expr {
        while self.is_cast() {
            self.at = self.after(self.at);
        }
        let (from, symbol) = (self.at, self.peek());
        let prefix = PREFIXES.into_iter().find(|it| *it == symbol);
        if prefix.is_none() && !matches!(symbol, "++" | "--" | "*") {
            return self.postfix();
        }
        self.advance();
        let operand = Box::new(self.nested(Self::unary));
        let kind = match prefix {
            Some(prefix) => ExprKind::Unary(prefix, operand),
            None if symbol == "*" => ExprKind::Spread(operand),
            None => self.increment(from, symbol, operand),
        };
        self.expr(from, kind)
    }

    fn increment(&self, from: usize, symbol: &str, target: Box<Expr>) -> ExprKind {
        let one = self.expr(from, ExprKind::Number("1".to_owned()));
        ExprKind::Assign(if symbol == "++" { "+=" } else { "-=" }, target, Box::new(one))
    }

    fn is_cast(&self) -> bool {
        if self.is_kotlin || self.peek() != "(" {
            return false;
        }
        let after = self.after(self.at);
        let is_primitive =
            matches!(self.text(self.at + 1), "int" | "long" | "short" | "byte" | "double" | "float");
        let has_operand = self.token(after).is_some_and(|it| match it.text {
            "instanceof" => false,
            "(" | "!" | "~" => true,
            "-" | "+" => is_primitive,
            _ => matches!(it.kind, Kind::Word | Kind::Number | Kind::Quote),
        });
        has_operand && self.type_end(self.at + 1).is_some_and(|end| end + 1 == after || self.text(end) == "&")
    }

    fn postfix(&mut self) -> Expr {
        let (from, mut chain) = (self.at, Chain::default());
        let mut left = self.primary();
        while self.has_suffix() {
            left = self.suffix(from, &mut chain, left);
        }
        self.finish(from, chain, left)
    }

    fn has_suffix(&self) -> bool {
        match self.peek() {
            "." | "?." => true,
            "{" => self.is_kotlin,
            _ if self.is_after_line_break() => false,
            "(" | "[" | "::" | "++" | "--" => true,
            "!" => self.is_kotlin && !matches!(self.text(self.at + 1), "in" | "is"),
            "<" if self.after(self.at) > self.at + 1 => match self.text(self.after(self.at)) {
                "::" => true,
                "(" | "{" | "." => self.is_kotlin,
                _ => false,
            },
            _ => false,
        }
    }

    fn suffix(&mut self, from: usize, chain: &mut Chain, left: Expr) -> Expr {
        let kind = match self.peek() {
            "!" | "<" => {
                self.at = self.after(self.at);
                return left;
            }
            "(" | "{" => {
                let callee = self.link(chain, left);
                let mut arguments = if self.peek() == "(" { self.arguments() } else { Vec::new() };
                if self.is_kotlin && self.peek() == "{" {
                    arguments.push(positional(self.nested(Self::kotlin_lambda)));
                }
                ExprKind::Call { callee, arguments }
            }
            "[" => ExprKind::Index(self.link(chain, left), Box::new(self.nested(Self::parenthesized))),
            symbol @ ("++" | "--") => {
                self.advance();
                let target = self.link(chain, left);
                self.increment(from, symbol, target)
            }
            _ => {
                self.advance();
                self.skip_type_arguments();
                ExprKind::Member(self.link(chain, left), self.name())
            }
        };
        self.expr(from, kind)
    }

    pub(super) fn arguments(&mut self) -> Vec<Entry> {
        self.group(|it| it.items(Self::argument))
    }

    /// In Java, `name = value` names an annotation's element. In a call it is an assignment.
    fn argument(&mut self) -> Entry {
        let from = self.at;
        let is_named =
            (self.is_kotlin || self.is_in_annotation) && self.is_word(from) && self.text(from + 1) == "=";
        let key = is_named.then(|| {
            let name = self.name();
            let key = self.expr(from, ExprKind::String(name));
            self.advance();
            key
        });
        Entry { key, value: self.whole_expression() }
    }

    /// Everything up to the next comma. If that is more than one expression, its value is unknown.
    pub(super) fn whole_expression(&mut self) -> Expr {
        let (from, first) = (self.at, self.expression());
        if self.is_done() || self.peek() == "," {
            return first;
        }
        let mut parts = vec![first];
        while !self.is_done() && self.peek() != "," {
            parts.push(self.expression());
        }
        self.other(from, parts)
    }
}
