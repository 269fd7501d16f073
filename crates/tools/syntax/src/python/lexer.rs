//! Splits Python into tokens, including indentation and the fields of f-strings.

use crate::ast::Span;
use crate::{Error, ErrorKind};
use logos::Logos;

#[derive(Logos, Clone, Copy, PartialEq, Eq, Debug)]
#[logos(skip r"[ \t\x0C]+|\\(\r\n?|\n)")]
pub(super) enum Kind {
    #[regex(r"[A-Za-z_\u{80}-\u{10FFFF}][0-9A-Za-z_\u{80}-\u{10FFFF}]*")]
    Name,
    #[regex(r"0[xX][0-9a-fA-F_]+L?|0[oO][0-7_]+|0[bB][01_]+")]
    #[regex(r"([0-9][0-9_]*(\.[0-9_]*)?|\.[0-9][0-9_]*)([eE][+-]?[0-9][0-9_]*)?[jJL]?")]
    Number,
    #[regex(r"(\*\*|//|<<|>>|[-+*/%@&|^<>=!:])=?|->|\.\.\.|[~.,;()\[\]{}]")]
    Operator,
    /// A string's prefix and opening quote.
    #[regex(r#"([uUbBfFtT]|[rR][bBfFtT]?|[bBfFtT][rR])?("|'|"""|''')"#)]
    StringStart,
    #[regex(r"#[^\r\n]*", allow_greedy = true)]
    Comment,
    /// The end of a logical line.
    #[regex(r"\r\n?|\n")]
    Newline,
    /// Literal text in a string or in a format specifier.
    Text,
    StringEnd,
    /// The brace that opens a field of an f-string.
    FieldStart,
    /// The colon before a field's format specifier.
    Format,
    FieldEnd,
    Indent,
    Dedent,
    End,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Token {
    pub(super) kind: Kind,
    pub(super) span: Span,
}

/// How a string is delimited, and what is special inside it.
#[derive(Clone, Copy)]
pub(super) struct Quoting<'a> {
    quote: &'a str,
    pub(super) is_raw: bool,
    pub(super) has_fields: bool,
    /// Whether its value is a `str`, rather than bytes or a template object.
    pub(super) is_text: bool,
}

impl<'a> Quoting<'a> {
    pub(super) fn of(start: &'a str) -> Self {
        Quoting {
            quote: start.trim_start_matches(|it: char| it.is_ascii_alphabetic()),
            is_raw: start.contains(['r', 'R']),
            has_fields: start.contains(['f', 'F', 't', 'T']),
            is_text: !start.contains(['b', 'B', 't', 'T']),
        }
    }
}

/// A construct that is still open.
#[derive(Clone, Copy)]
enum Open<'a> {
    /// A bracket, with the character that closes it.
    Bracket(&'static str),
    String(Quoting<'a>),
    Field,
    Format,
}

struct Lexer<'a> {
    text: &'a str,
    at: usize,
    line_start: usize,
    open: Vec<Open<'a>>,
    /// The indentation of the top level, which a pasted excerpt may have.
    margin: usize,
    indents: Vec<usize>,
    tokens: Vec<Token>,
    comments: Vec<Span>,
}

/// The tokens, which end with [`Kind::End`], and the comments.
pub(super) fn tokenize(text: &str) -> Result<(Vec<Token>, Vec<Span>), Error> {
    let at = if text.starts_with('\u{FEFF}') { '\u{FEFF}'.len_utf8() } else { 0 };
    let mut lexer = Lexer {
        text,
        at,
        line_start: at,
        open: Vec::new(),
        margin: usize::MAX,
        indents: Vec::new(),
        tokens: Vec::new(),
        comments: Vec::new(),
    };
    while lexer.at < text.len() {
        match lexer.open.last().copied() {
            Some(Open::String(quoting)) => lexer.string(quoting)?,
            Some(Open::Format) => lexer.format()?,
            _ => lexer.code()?,
        }
    }
    if !lexer.open.is_empty() {
        return Err(lexer.error());
    }
    if lexer.is_in_line() {
        lexer.push(Kind::Newline, 0);
    }
    while lexer.indents.pop().is_some() {
        lexer.push(Kind::Dedent, 0);
    }
    lexer.push(Kind::End, 0);
    Ok((lexer.tokens, lexer.comments))
}

impl Lexer<'_> {
    fn error(&self) -> Error {
        Error { kind: ErrorKind::Syntax, at: self.at }
    }

    fn push(&mut self, kind: Kind, length: usize) {
        self.tokens.push(Token { kind, span: Span { start: self.at, end: self.at + length } });
        self.at += length;
    }

    fn is_in_line(&self) -> bool {
        self.tokens.last().is_some_and(|it| it.kind != Kind::Newline)
    }

    fn code(&mut self) -> Result<(), Error> {
        let mut scanner = Kind::lexer(&self.text[self.at..]);
        let Some(kind) = scanner.next() else {
            self.at = self.text.len();
            return Ok(());
        };
        self.at += scanner.span().start;
        let kind = kind.map_err(|()| self.error())?;
        let written = scanner.slice();
        if kind == Kind::Comment {
            self.comments.push(Span { start: self.at, end: self.at + written.len() });
            self.at += written.len();
            return Ok(());
        }
        if kind == Kind::Newline {
            if self.open.is_empty() && self.is_in_line() {
                self.push(kind, 0);
            }
            self.at += written.len();
            self.line_start = self.at;
            return Ok(());
        }
        if !self.is_in_line() {
            self.indent()?;
        }
        match (written, self.open.last().copied()) {
            ("}", Some(Open::Field)) => {
                self.open.pop();
                self.push(Kind::FieldEnd, 1);
                return Ok(());
            }
            (":" | ":=", Some(Open::Field)) => {
                self.open.pop();
                self.open.push(Open::Format);
                self.push(Kind::Format, 1);
                return Ok(());
            }
            ("(", _) => self.open.push(Open::Bracket(")")),
            ("[", _) => self.open.push(Open::Bracket("]")),
            ("{", _) => self.open.push(Open::Bracket("}")),
            (_, Some(Open::Bracket(closing))) if closing == written => _ = self.open.pop(),
            (")" | "]" | "}", _) => return Err(self.error()),
            _ if kind == Kind::StringStart => self.open.push(Open::String(Quoting::of(written))),
            _ => {}
        }
        self.push(kind, written.len());
        Ok(())
    }

    /// Opens or closes blocks before the first token of a line.
    fn indent(&mut self) -> Result<(), Error> {
        let space = self.text[self.line_start..self.at].bytes().take_while(|it| *it != b'\\');
        let column = space.fold(0, |column, byte| match byte {
            b'\t' => column / 8 * 8 + 8,
            b' ' => column + 1,
            _ => 0,
        });
        self.margin = self.margin.min(column);
        if column > self.indents.last().copied().unwrap_or(self.margin) {
            self.indents.push(column);
            self.push(Kind::Indent, 0);
        }
        while self.indents.pop_if(|it| *it > column).is_some() {
            self.push(Kind::Dedent, 0);
        }
        if column == self.indents.last().copied().unwrap_or(self.margin) { Ok(()) } else { Err(self.error()) }
    }

    /// Reads a string up to its end or its next field.
    fn string(&mut self, quoting: Quoting) -> Result<(), Error> {
        let rest = &self.text.as_bytes()[self.at..];
        let mut length = 0;
        loop {
            length += match &rest[length..] {
                tail if tail.starts_with(quoting.quote.as_bytes()) => {
                    self.push(Kind::Text, length);
                    self.push(Kind::StringEnd, quoting.quote.len());
                    self.open.pop();
                    return Ok(());
                }
                [] => return Err(self.error()),
                [b'\r' | b'\n', ..] if quoting.quote.len() == 1 => return Err(self.error()),
                [b'\\', b'N', b'{', name @ ..] if quoting.has_fields && !quoting.is_raw => {
                    4 + name.iter().position(|it| *it == b'}').ok_or(self.error())?
                }
                [b'\\', b'\r', b'\n', ..] => 3,
                [b'\\', next, ..] if !matches!(next, b'{' | b'}') => 2,
                [b'{', b'{', ..] | [b'}', b'}', ..] => 2,
                [b'{', ..] if quoting.has_fields => {
                    self.push(Kind::Text, length);
                    self.push(Kind::FieldStart, 1);
                    self.open.push(Open::Field);
                    return Ok(());
                }
                [b'}', ..] if quoting.has_fields => return Err(self.error()),
                _ => 1,
            };
        }
    }

    /// Reads a format specifier up to its end or its next nested field.
    fn format(&mut self) -> Result<(), Error> {
        let length = self.text[self.at..].find(['{', '}']).ok_or(self.error())?;
        self.push(Kind::Text, length);
        if self.text[self.at..].starts_with('{') {
            self.open.push(Open::Field);
            self.push(Kind::FieldStart, 1);
        } else {
            self.open.pop();
            self.push(Kind::FieldEnd, 1);
        }
        Ok(())
    }
}
