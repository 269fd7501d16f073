//! Splits Java and Kotlin into tokens, and pairs their brackets.

use crate::ast::Span;
use crate::{Error, ErrorKind};
use logos::{Lexer, Logos};

#[derive(Clone, Copy)]
pub(super) struct Dialect {
    pub(super) is_kotlin: bool,
    pub(super) is_snippet: bool,
}

#[derive(Logos, Clone, Copy, PartialEq, Eq, Debug)]
#[logos(skip r"[ \t\x0c\x1a\u{a0}\u{feff}]+")]
pub(super) enum Kind {
    #[regex(r"[a-zA-Z_$[^\x00-\x7f\u{a0}\u{feff}]][a-zA-Z0-9_$[^\x00-\x7f\u{a0}\u{feff}]]*")]
    #[regex(r"`[^`\r\n]+`")]
    Word,
    #[regex(r"([0-9][0-9_]*|([0-9][0-9_]*)?\.[0-9][0-9_]*)([eE][+-][0-9])?[a-zA-Z0-9_]*")]
    Number,
    /// `>` is always a token of its own, because it may close type arguments.
    #[regex(r"[-+*/%&|^!=<>~?:;,.@]|[-+*/%&|^!=<]=|[!=]==|<<=?|\+\+|--|&&|\|\||->|::|\?[.:]|\.\.[.<]?")]
    Symbol,
    #[regex(r"[(\[{]")]
    Open,
    #[regex(r"[)\]}]")]
    Close,
    /// Opens a string, which is a group of `Text`, names and blocks that ends with a `Close`.
    #[regex(r#"\$*("|""")|'"#)]
    Quote,
    /// Characters of a string, with their escapes.
    Text,
    #[regex(r"[\r\n]")]
    Newline,
    #[regex("//|#")]
    LineComment,
    #[token("/*")]
    BlockComment,
}

#[derive(Clone, Copy)]
pub(super) struct Token<'a> {
    pub(super) kind: Kind,
    /// Empty for `Text`, so that it never equals a keyword.
    pub(super) text: &'a str,
    pub(super) span: Span,
    pub(super) starts_line: bool,
    /// The index of the token that closes this bracket, string or list of type arguments.
    pub(super) close: Option<usize>,
}

struct Tokenizer<'a> {
    lexer: Lexer<'a, Kind>,
    dialect: Dialect,
    tokens: Vec<Token<'a>>,
    comments: Vec<Span>,
    /// The brackets and strings that are open.
    open: Vec<usize>,
    /// Each `<` that may open type arguments, with the number of brackets around it.
    angles: Vec<(usize, usize)>,
    starts_line: bool,
}

/// The tokens and the comments.
pub(super) fn tokenize(text: &str, dialect: Dialect) -> Result<(Vec<Token<'_>>, Vec<Span>), Error> {
    let mut tokenizer = Tokenizer {
        lexer: Kind::lexer(text),
        dialect,
        tokens: Vec::new(),
        comments: Vec::new(),
        open: Vec::new(),
        angles: Vec::new(),
        starts_line: true,
    };
    tokenizer.run()?;
    Ok((tokenizer.tokens, tokenizer.comments))
}

fn invalid(at: usize) -> Error {
    Error { kind: ErrorKind::Syntax, at }
}

fn name_length(text: &str) -> usize {
    text.find(|it: char| !it.is_alphanumeric() && it != '_').unwrap_or(text.len())
}

impl<'a> Tokenizer<'a> {
    fn run(&mut self) -> Result<(), Error> {
        loop {
            if let Some(quote) = self.innermost().filter(|it| it.kind == Kind::Quote) {
                self.string_part(quote)?;
                continue;
            }
            let Some(kind) = self.lexer.next() else { break };
            let (start, text) = (self.lexer.span().start, self.lexer.slice());
            match kind {
                Ok(Kind::Newline) => self.starts_line = true,
                Ok(Kind::LineComment) if text == "//" || self.dialect.is_snippet => {
                    let rest = self.lexer.remainder();
                    self.lexer.bump(rest.find(['\r', '\n']).unwrap_or(rest.len()));
                    self.comments.push(Span { start, end: self.lexer.span().end });
                }
                Ok(Kind::BlockComment) => self.block_comment(start)?,
                Ok(Kind::Close) => self.close_bracket(start, text)?,
                Ok(Kind::Symbol) if text == "@" && self.skip_label(start) => {}
                Ok(Kind::LineComment) | Err(()) => self.tolerate(start)?,
                Ok(kind) => self.push(kind, start),
            }
        }
        while let Some(bracket) = self.innermost() {
            self.tolerate(bracket.span.start)?;
            self.push(Kind::Close, self.lexer.span().end);
        }
        Ok(())
    }

    fn innermost(&self) -> Option<Token<'a>> {
        self.open.last().map(|it| self.tokens[*it])
    }

    /// An error that only a snippet may have.
    fn tolerate(&self, at: usize) -> Result<(), Error> {
        if self.dialect.is_snippet { Ok(()) } else { Err(invalid(at)) }
    }

    /// Adds the token that ends at the lexer's position.
    fn push(&mut self, kind: Kind, start: usize) {
        const IN_TYPES: [&str; 9] = [",", ".", "?", "*", "&", "@", ":", "->", "<"];
        let (index, depth) = (self.tokens.len(), self.open.len());
        let span = Span { start, end: self.lexer.span().end };
        let text = if kind == Kind::Text { "" } else { &self.lexer.source()[start..span.end] };
        let starts_line = std::mem::take(&mut self.starts_line);
        self.tokens.push(Token { kind, text, span, starts_line, close: None });
        let mut angle = || self.angles.pop_if(|it| it.1 == depth);
        if text == ">" {
            if let Some((open, _)) = angle() {
                self.tokens[open].close = Some(index);
            }
        } else if !(kind == Kind::Word || matches!(text, "(" | "[") || IN_TYPES.contains(&text)) {
            while angle().is_some() {}
        }
        match kind {
            Kind::Open | Kind::Quote => self.open.push(index),
            Kind::Close => {
                if let Some(open) = self.open.pop() {
                    self.tokens[open].close = Some(index);
                }
            }
            _ if text == "<" => self.angles.push((index, depth)),
            _ => {}
        }
    }

    /// Adds the next bytes as a token.
    fn take(&mut self, kind: Kind, length: usize) {
        let start = self.lexer.span().end;
        self.lexer.bump(length);
        self.push(kind, start);
    }

    fn close_bracket(&mut self, start: usize, text: &str) -> Result<(), Error> {
        let open = self.innermost().map(|it| it.text);
        if !matches!((open, text), (Some("("), ")") | (Some("["), "]") | (Some("{"), "}")) {
            return self.tolerate(start);
        }
        self.push(Kind::Close, start);
        Ok(())
    }

    fn block_comment(&mut self, start: usize) -> Result<(), Error> {
        let rest = self.lexer.remainder().as_bytes();
        let (mut at, mut depth) = (0, 1_usize);
        while depth > 0 {
            match rest[at..] {
                [] => return Err(invalid(start)),
                [b'*', b'/', ..] => (at, depth) = (at + 2, depth - 1),
                [b'/', b'*', ..] if self.dialect.is_kotlin => (at, depth) = (at + 2, depth + 1),
                _ => at += 1,
            }
        }
        self.lexer.bump(at);
        self.comments.push(Span { start, end: self.lexer.span().end });
        Ok(())
    }

    /// Drops the label of Kotlin's `return@label` and `label@ for`, whose `@` starts no annotation.
    fn skip_label(&mut self, at: usize) -> bool {
        let is_attached = |it: &&Token| self.dialect.is_kotlin && it.kind == Kind::Word && it.span.end == at;
        let Some(word) = self.tokens.last().filter(is_attached).copied() else { return false };
        if matches!(word.text, "return" | "break" | "continue" | "this" | "super") {
            self.lexer.bump(name_length(self.lexer.remainder()));
        } else {
            self.starts_line = word.starts_line;
            self.tokens.pop();
        }
        true
    }

    /// Reads a string up to its end or its next interpolation.
    fn string_part(&mut self, quote: Token<'a>) -> Result<(), Error> {
        let delimiter = quote.text.trim_start_matches('$');
        // In Kotlin's `$$"…"`, an interpolation starts with two dollar signs.
        let dollars = (quote.text.len() - delimiter.len()).max(1);
        let is_multiline = delimiter.len() == 3;
        let is_raw = is_multiline && self.dialect.is_kotlin;
        let rest = self.lexer.remainder();
        let run = |at: usize, byte: u8| rest.as_bytes()[at..].iter().take_while(|it| **it == byte).count();
        let mut at = 0;
        let (kind, length) = loop {
            match rest.as_bytes()[at..] {
                [] if is_multiline => return Err(invalid(quote.span.start)),
                [] | [b'\r' | b'\n', ..] if !is_multiline => {
                    self.tolerate(quote.span.start)?;
                    break (Kind::Close, 0);
                }
                [b'\\', next, ..] if !is_raw && next.is_ascii_graphic() => at += 2,
                [b'$', ..] if self.dialect.is_kotlin && delimiter != "'" => {
                    let count = run(at, b'$');
                    at += count;
                    let next = match rest[at..].chars().next() {
                        Some('{') => (Kind::Open, 1),
                        Some(it) if it.is_alphabetic() || it == '_' => (Kind::Word, name_length(&rest[at..])),
                        _ => continue,
                    };
                    if count >= dollars {
                        at -= dollars;
                        break next;
                    }
                }
                _ if rest.as_bytes()[at..].starts_with(delimiter.as_bytes()) => {
                    // A raw string may end with quotes of its own.
                    at += if is_raw { run(at, b'"') - 3 } else { 0 };
                    break (Kind::Close, delimiter.len());
                }
                _ => at += 1,
            }
        };
        if at > 0 {
            self.take(Kind::Text, at);
        }
        if kind != Kind::Close {
            self.lexer.bump(dollars);
        }
        self.take(kind, length);
        Ok(())
    }
}
