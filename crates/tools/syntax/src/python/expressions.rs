//! Parses Python's operators, members and calls.

use super::lexer::Kind;
use super::{MAX_CHAIN, Parser};
use crate::Error;
use crate::ast::{Expr, ExprKind};

// Precedence levels, from the loosest.
pub(super) const OR: u8 = 1;
const NOT: u8 = 3;
const COMPARISON: u8 = 4;
const BITWISE_OR: u8 = 5;
const SIGN: u8 = 11;

const BINARY: [(&[&str], u8); 10] = [
    (&["or"], OR),
    (&["and"], 2),
    (&["==", "!=", "<", "<=", ">", ">=", "in", "is"], COMPARISON),
    (&["|"], BITWISE_OR),
    (&["^"], 6),
    (&["&"], 7),
    (&["<<", ">>"], 8),
    (&["+", "-"], 9),
    (&["*", "/", "//", "%", "@"], 10),
    (&["**"], 12),
];
const UNARY: [(&str, u8); 4] = [("not", NOT), ("-", SIGN), ("+", SIGN), ("~", SIGN)];

impl Parser<'_> {
    pub(super) fn starts_expression(&self) -> bool {
        self.is_name(0)
            || matches!(self.kind(), Kind::Number | Kind::StringStart)
            || matches!(self.word(0), "(" | "[" | "{" | "-" | "+" | "~" | "*" | "...")
            || matches!(self.word(0), "None" | "True" | "False" | "not" | "lambda" | "await")
    }

    /// Parses an expression, or a tuple without parentheses.
    pub(super) fn expressions(&mut self) -> Result<Expr, Error> {
        self.tuple(Self::expression)
    }

    pub(super) fn optional_expressions(&mut self) -> Result<Option<Expr>, Error> {
        self.starts_expression().then(|| self.expressions()).transpose()
    }

    fn tuple(&mut self, parse: fn(&mut Self) -> Result<Expr, Error>) -> Result<Expr, Error> {
        let start = self.start();
        let first = parse(self)?;
        if !self.is(",") {
            return Ok(first);
        }
        let mut items = vec![first];
        while self.eat(",") && self.starts_expression() {
            items.push(parse(self)?);
        }
        self.expr(start, ExprKind::List(items))
    }

    /// Parses what a `for` assigns, and the `in` after it.
    pub(super) fn loop_target(&mut self) -> Result<Expr, Error> {
        let target = self.tuple(Self::target)?;
        self.expect("in")?;
        Ok(target)
    }

    pub(super) fn target(&mut self) -> Result<Expr, Error> {
        if self.is("*") { self.spread(|it| it.binary(BITWISE_OR)) } else { self.binary(BITWISE_OR) }
    }

    pub(super) fn spread(&mut self, parse: fn(&mut Self) -> Result<Expr, Error>) -> Result<Expr, Error> {
        let start = self.start();
        self.advance();
        let value = parse(self)?;
        self.expr(start, ExprKind::Spread(Box::new(value)))
    }

    pub(super) fn expression(&mut self) -> Result<Expr, Error> {
        self.nested(match self.word(0) {
            "lambda" => Self::lambda,
            "yield" => Self::yielded,
            "*" => |it: &mut Self| it.spread(Self::expression),
            _ if self.word(1) == ":=" => Self::named,
            _ => Self::conditional,
        })
    }

    fn yielded(&mut self) -> Result<Expr, Error> {
        let start = self.start();
        self.advance();
        self.eat("from");
        self.has_yield = true;
        let value = self.optional_expressions()?;
        self.other(start, Vec::from_iter(value))
    }

    fn named(&mut self) -> Result<Expr, Error> {
        let target = self.variable()?;
        self.advance();
        let value = self.expression()?;
        self.expr(target.span.start, ExprKind::Assign(":=", Box::new(target), Box::new(value)))
    }

    pub(super) fn variable(&mut self) -> Result<Expr, Error> {
        let start = self.start();
        let name = self.name()?;
        self.expr(start, ExprKind::Name(name))
    }

    fn conditional(&mut self) -> Result<Expr, Error> {
        let start = self.start();
        let value = self.binary(OR)?;
        if self.is("if") { self.alternatives(start, value) } else { Ok(value) }
    }

    fn alternatives(&mut self, mut start: usize, mut value: Expr) -> Result<Expr, Error> {
        let (chain_start, mut arms) = (start, Vec::new());
        while self.eat("if") {
            arms.push((start, self.binary(OR)?, value));
            self.expect("else")?;
            start = self.start();
            value = if self.is("lambda") { self.expression()? } else { self.binary(OR)? };
        }
        if arms.len() > MAX_CHAIN {
            let parts = arms.into_iter().flat_map(|(_, test, then)| [test, then]);
            return self.other(chain_start, parts.chain([value]).collect());
        }
        for (start, test, then) in arms.into_iter().rev() {
            value =
                self.expr(start, ExprKind::Conditional(Box::new(test), Box::new(then), Box::new(value)))?;
        }
        Ok(value)
    }

    /// The next binary operator and its precedence.
    fn operator(&self) -> Option<(&'static str, u8)> {
        match (self.word(0), self.word(1)) {
            ("not", "in") => Some(("not in", COMPARISON)),
            ("is", "not") => Some(("is not", COMPARISON)),
            ("" | "," | ")" | "=" | ":", _) => None,
            (word, _) => {
                BINARY.iter().find_map(|(all, level)| Some((*all.iter().find(|it| **it == word)?, *level)))
            }
        }
    }

    /// Parses the operators of a precedence level and above.
    pub(super) fn binary(&mut self, lowest: u8) -> Result<Expr, Error> {
        self.nested(|parser| {
            let start = parser.start();
            let left = match UNARY.into_iter().find(|it| parser.is(it.0) && (it.1 == SIGN || lowest <= NOT)) {
                Some((operator, level)) => parser.unary(operator, level)?,
                None => parser.postfix()?,
            };
            parser.operations(start, left, lowest)
        })
    }

    fn unary(&mut self, operator: &'static str, level: u8) -> Result<Expr, Error> {
        let start = self.start();
        self.advance();
        let operand = self.binary(level)?;
        self.expr(start, ExprKind::Unary(operator, Box::new(operand)))
    }

    fn operations(&mut self, start: usize, mut left: Expr, lowest: u8) -> Result<Expr, Error> {
        let (mut length, mut previous, mut flattened) = (0, 0, Vec::new());
        while let Some((operator, level)) = self.operator().filter(|it| it.1 >= lowest) {
            for _ in operator.split(' ') {
                self.advance();
            }
            let right = self.binary(if operator == "**" { SIGN } else { level + 1 })?;
            length += 1;
            if length > MAX_CHAIN {
                flattened.push(right);
            } else if level == COMPARISON && previous == COMPARISON {
                // `a < b < c` is not `(a < b) < c`.
                left = self.other(start, vec![left, right])?;
            } else {
                left = self.expr(start, ExprKind::Binary(operator, Box::new(left), Box::new(right)))?;
            }
            previous = level;
        }
        self.join(start, [left].into_iter().chain(flattened).collect())
    }

    /// The only part of a chain, or an unknown value with all its parts.
    fn join(&mut self, start: usize, parts: Vec<Expr>) -> Result<Expr, Error> {
        match <[Expr; 1]>::try_from(parts) {
            Ok([only]) => Ok(only),
            Err(parts) => self.other(start, parts),
        }
    }

    fn postfix(&mut self) -> Result<Expr, Error> {
        self.eat("await");
        let chain_start = self.start();
        let (mut start, mut length, mut parts) = (chain_start, 0, Vec::new());
        let mut value = self.atom()?;
        while matches!(self.word(0), "." | "(" | "[") {
            length += 1;
            // A method stays with its call.
            if length > MAX_CHAIN + usize::from(self.is("(")) {
                parts.push(value);
                (start, length) = (self.start(), 0);
                value = self.other(start, Vec::new())?;
            }
            let kind = self.suffix(Box::new(value))?;
            value = self.expr(start, kind)?;
        }
        parts.push(value);
        self.join(chain_start, parts)
    }

    fn suffix(&mut self, object: Box<Expr>) -> Result<ExprKind, Error> {
        Ok(match self.advance() {
            "." => ExprKind::Member(object, self.expect_kind(Kind::Name)?.to_owned()),
            "(" => ExprKind::Call { callee: object, arguments: self.arguments()? },
            _ => ExprKind::Index(object, Box::new(self.subscript()?)),
        })
    }

    fn atom(&mut self) -> Result<Expr, Error> {
        let start = self.start();
        let kind = match (self.kind(), self.word(0)) {
            (Kind::StringStart, _) => return self.strings(),
            (Kind::Number, _) => return self.number(),
            (_, "(") => return self.sequence(")"),
            (_, "[") => return self.sequence("]"),
            (_, "{") => return self.braces(),
            (_, "None") => ExprKind::Null,
            (_, "True") => ExprKind::Bool(true),
            (_, "False") => ExprKind::Bool(false),
            (_, "...") => ExprKind::Other(Vec::new()),
            _ => return self.variable(),
        };
        self.advance();
        self.expr(start, kind)
    }
}
