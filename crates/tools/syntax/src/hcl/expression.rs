//! Parses a Terraform expression, in native or JSON syntax.

use super::{heredoc_end, space, word};
use crate::span::{FileId, Span};
use crate::tree::{DEEPEST, Node, Value, number};

/// Binary operators, from the lowest precedence to the highest.
const OPERATORS: [&[&str]; 6] =
    [&["||"], &["&&"], &["==", "!="], &["<=", ">=", "<", ">"], &["+", "-"], &["*", "/", "%"]];

/// An expression and its source.
pub struct Expression {
    /// Its form.
    pub kind: Kind,
    /// Its source, without enclosing parentheses.
    pub span: Span,
}

/// The forms of an expression.
pub enum Kind {
    /// A number, a boolean, `null` or a string without interpolation.
    Literal(Value),
    /// An identifier.
    Name(String),
    /// The parts of a string with interpolation.
    Template(Vec<Expression>),
    /// `[a, b]`.
    List(Vec<Expression>),
    /// `{ key = value }`.
    Object(Vec<(Expression, Expression)>),
    /// `a.b[0]`.
    Traversal(Box<Expression>, Vec<Step>),
    /// A function call.
    Call {
        /// The function.
        name: String,
        /// Its arguments.
        arguments: Vec<Expression>,
        /// Whether `...` follows the last argument.
        expands_last: bool,
    },
    /// Applied from left to right.
    Operations(Box<Expression>, Vec<(&'static str, Expression)>),
    /// `a ? b : c`.
    Conditional(Box<[Expression; 3]>),
    /// A `for` expression.
    For(Box<For>),
    /// Invalid syntax, or a template directive.
    Unsupported,
}

/// One step of a traversal.
pub enum Step {
    /// `.name`.
    Attribute(String),
    /// `[index]`.
    Index(Expression),
    /// `[*]` applies all later steps to each element; the legacy `.*` only the attributes that follow it.
    Splat {
        /// Whether it is written `.*`.
        is_legacy: bool,
    },
}

/// `{ for key_name, value_name in collection : key => value... if condition }`, or the same for a list.
pub struct For {
    /// The key variable; empty if there is none.
    pub key_name: String,
    /// The value variable.
    pub value_name: String,
    /// What is iterated.
    pub collection: Expression,
    /// The key of each result, if the result is an object.
    pub key: Option<Expression>,
    /// The value of each result.
    pub value: Expression,
    /// Whether values with the same key are collected in a list.
    pub is_grouped: bool,
    /// The filter.
    pub condition: Option<Expression>,
}

impl Expression {
    /// Parses the part of a file's text that `span` covers.
    pub fn parse(text: &str, span: Span) -> Self {
        let mut parser = Parser::new(&text[..span.to], span.file, span.from);
        let parsed = parser.expression().filter(|_| space(parser.text, parser.at, true) == span.to);
        parsed.unwrap_or(Expression { kind: Kind::Unsupported, span })
    }

    /// In JSON syntax, every string is a template.
    pub fn from_json(node: &Node) -> Self {
        let template =
            |text: &str| Parser::new(text, FileId::DETACHED, 0).template(false).unwrap_or(Kind::Unsupported);
        let kind = match &node.value {
            Value::Text(text) => template(text),
            Value::List(items) => Kind::List(items.iter().map(Self::from_json).collect()),
            Value::Map(members) => Kind::Object(
                members
                    .iter()
                    .map(|it| {
                        let span = Span { from: it.at, ..it.node.span };
                        (Expression { kind: template(&it.name), span }, Self::from_json(&it.node))
                    })
                    .collect(),
            ),
            other => Kind::Literal(other.clone()),
        };
        Expression { kind, span: node.span }
    }
}

struct Parser<'a> {
    text: &'a str,
    file: FileId,
    /// The end of the last token.
    at: usize,
    depth: u32,
}

impl<'a> Parser<'a> {
    fn new(text: &'a str, file: FileId, at: usize) -> Self {
        Parser { text, file, at, depth: 0 }
    }

    fn next(&self) -> usize {
        space(self.text, self.at, true)
    }

    fn peek(&self) -> &'a str {
        &self.text[self.next()..]
    }

    fn take(&mut self, token: &str) -> bool {
        let is_next = self.peek().starts_with(token);
        if is_next {
            self.at = self.next() + token.len();
        }
        is_next
    }

    fn expect(&mut self, token: &str) -> Option<()> {
        self.take(token).then_some(())
    }

    fn identifier(&mut self) -> Option<String> {
        let name = word(self.peek());
        (!name.is_empty() && self.take(name)).then(|| name.to_owned())
    }

    fn finish(&self, kind: Kind, from: usize) -> Expression {
        Expression { kind, span: Span::new(self.file, from, self.at) }
    }

    fn nested(&mut self, parse: impl FnOnce(&mut Self) -> Option<Expression>) -> Option<Expression> {
        self.depth += 1;
        let parsed = if self.depth > DEEPEST { None } else { parse(self) };
        self.depth -= 1;
        parsed
    }

    fn expression(&mut self) -> Option<Expression> {
        let from = self.next();
        let condition = self.nested(|it| it.operations(0))?;
        if !self.take("?") {
            return Some(condition);
        }
        let yes = self.nested(Self::expression)?;
        self.expect(":")?;
        let no = self.nested(Self::expression)?;
        Some(self.finish(Kind::Conditional(Box::new([condition, yes, no])), from))
    }

    fn operations(&mut self, lowest: usize) -> Option<Expression> {
        let from = self.next();
        let first = self.operand()?;
        let mut rest = Vec::new();
        while let Some((level, operator)) = self.operator(lowest) {
            rest.push((operator, self.nested(|it| it.operations(level + 1))?));
        }
        Some(if rest.is_empty() { first } else { self.finish(Kind::Operations(Box::new(first), rest), from) })
    }

    fn operator(&mut self, lowest: usize) -> Option<(usize, &'static str)> {
        let next = self.peek();
        let mut levels = OPERATORS.iter().enumerate().skip(lowest);
        let found =
            levels.find_map(|(level, all)| Some((level, *all.iter().find(|it| next.starts_with(**it))?)))?;
        self.take(found.1).then_some(found)
    }

    fn operand(&mut self) -> Option<Expression> {
        let from = self.next();
        // A unary operator is a binary one that ignores, or subtracts from, a zero.
        if let Some(operator) = ["!", "-"].into_iter().find(|it| self.take(it)) {
            let zero = Box::new(self.finish(Kind::Literal(Value::Number(0)), from));
            let operand = self.nested(Self::operand)?;
            return Some(self.finish(Kind::Operations(zero, vec![(operator, operand)]), from));
        }
        let base = if self.take("(") {
            self.expression().filter(|_| self.take(")"))?
        } else {
            let kind = self.term()?;
            self.finish(kind, from)
        };
        let mut steps = Vec::new();
        while !self.peek().starts_with("...") {
            steps.push(match [".*", "[*]", ".", "["].into_iter().find(|it| self.take(it)) {
                Some(".") => Step::Attribute(self.identifier()?),
                Some("[") => Step::Index(self.expression().filter(|_| self.take("]"))?),
                Some(splat) => Step::Splat { is_legacy: splat == ".*" },
                None => break,
            });
        }
        let is_short = steps.len() <= DEEPEST as usize;
        is_short.then(|| {
            if steps.is_empty() { base } else { self.finish(Kind::Traversal(Box::new(base), steps), from) }
        })
    }

    fn term(&mut self) -> Option<Kind> {
        if self.take("\"") {
            return self.template(true);
        }
        if self.take("[") {
            return if self.take_for() {
                self.comprehension("]")
            } else {
                Some(Kind::List(self.sequence("]")?.0))
            };
        }
        if self.take("{") {
            return if self.take_for() { self.comprehension("}") } else { self.object() };
        }
        if let Some((inside, end)) = heredoc_end(self.text, self.next()) {
            self.at = end;
            return Parser { text: &self.text[..inside.to], at: inside.from, ..*self }.template(false);
        }
        let next = self.peek();
        if next.starts_with(|it: char| it.is_ascii_digit()) {
            let digits =
                next.split(|it: char| !it.is_ascii_alphanumeric() && it != '.').next()?.trim_end_matches('.');
            self.take(digits);
            return Some(number(digits).map_or(Kind::Unsupported, |it| Kind::Literal(Value::Number(it))));
        }
        let mut name = self.identifier()?;
        while self.take("::") {
            name.extend(["::", &self.identifier()?]);
        }
        Some(match name.as_str() {
            "true" | "false" => Kind::Literal(Value::Bool(name == "true")),
            "null" => Kind::Literal(Value::Null),
            // On the next line, a parenthesis starts an object's key.
            _ if self.text[self.at..].trim_start_matches(' ').starts_with('(') => {
                self.take("(");
                let (arguments, expands_last) = self.sequence(")")?;
                Kind::Call { name, arguments, expands_last }
            }
            _ => Kind::Name(name),
        })
    }

    /// Comma-separated expressions, and whether `...` follows the last.
    fn sequence(&mut self, close: &str) -> Option<(Vec<Expression>, bool)> {
        let (mut items, mut expands_last) = (Vec::new(), false);
        while !self.take(close) {
            items.push(self.expression()?);
            expands_last = self.take("...");
            if !self.peek().starts_with(close) {
                self.expect(",")?;
            }
        }
        Some((items, expands_last))
    }

    fn object(&mut self) -> Option<Kind> {
        let mut members = Vec::new();
        while !self.take("}") {
            let is_computed = self.peek().starts_with('(');
            let mut key = self.expression()?;
            if let (Kind::Name(name), false) = (&key.kind, is_computed) {
                key.kind = Kind::Literal(Value::Text(name.clone()));
            }
            self.expect("=").or_else(|| self.expect(":"))?;
            members.push((key, self.expression()?));
            self.take(",");
        }
        Some(Kind::Object(members))
    }

    fn take_for(&mut self) -> bool {
        word(self.peek()) == "for" && self.take("for")
    }

    fn comprehension(&mut self, close: &str) -> Option<Kind> {
        let first = self.identifier()?;
        let (key_name, value_name) =
            if self.take(",") { (first, self.identifier()?) } else { (String::new(), first) };
        self.expect("in")?;
        let collection = self.expression()?;
        self.expect(":")?;
        let key = if close == "}" { Some(self.expression().filter(|_| self.take("=>"))?) } else { None };
        let value = self.expression()?;
        let is_grouped = self.take("...");
        let condition = if self.take("if") { Some(self.expression()?) } else { None };
        self.expect(close)?;
        Some(Kind::For(Box::new(For { key_name, value_name, collection, key, value, is_grouped, condition })))
    }

    /// Reads to the closing quote, or to the end of the text.
    fn template(&mut self, is_quoted: bool) -> Option<Kind> {
        let (from, mut parts, mut literal, mut has_directive) = (self.at, Vec::new(), String::new(), false);
        while let Some(first) = self.text[self.at..].chars().next() {
            let rest = &self.text[self.at..];
            self.at += first.len_utf8();
            match first {
                '"' if is_quoted => break,
                '\\' if is_quoted => literal.push(self.escape()?),
                '$' | '%' if rest.starts_with("$${") || rest.starts_with("%%{") => {
                    literal.push(first);
                    self.at += 1;
                }
                '%' if rest.starts_with("%{") => {
                    has_directive = true;
                    self.at += rest.find('}')?;
                }
                '$' if rest.starts_with("${") => {
                    self.at += 1;
                    if !literal.is_empty() {
                        parts.push(
                            self.finish(Kind::Literal(Value::Text(std::mem::take(&mut literal))), from),
                        );
                    }
                    self.take("~");
                    parts.push(self.expression()?);
                    self.take("~");
                    self.expect("}")?;
                }
                _ => literal.push(first),
            }
        }
        if parts.is_empty() || !literal.is_empty() {
            parts.push(self.finish(Kind::Literal(Value::Text(literal)), from));
        }
        Some(match parts.as_slice() {
            _ if has_directive => Kind::Unsupported,
            [Expression { kind: Kind::Literal(_), .. }] => parts.pop()?.kind,
            _ => Kind::Template(parts),
        })
    }

    fn escape(&mut self) -> Option<char> {
        let letter = self.text[self.at..].chars().next()?;
        self.at += letter.len_utf8();
        match letter {
            'n' => Some('\n'),
            'r' => Some('\r'),
            't' => Some('\t'),
            'u' | 'U' => {
                let digits = self.text.get(self.at..self.at + if letter == 'u' { 4 } else { 8 })?;
                self.at += digits.len();
                char::from_u32(u32::from_str_radix(digits, 16).ok()?)
            }
            _ => Some(letter),
        }
    }
}
