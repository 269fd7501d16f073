//! Splits Ruby into tokens. As in Ruby's own lexer, the previous token decides whether `/`, `%`, `?` and `<<` start a literal.

use super::token::{KEYWORDS, Kind, PUNCTUATION, Pattern, Token, is_assignment, method_name};
use crate::ast::Span;
use crate::{Error, ErrorKind};
use std::collections::BTreeSet;

/// What the previous token allows.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Expect {
    Operand,
    Operator,
    /// After a method name: an operator, or an argument without parentheses.
    Either,
    /// After a variable's name. Scopes are approximate, so it may be a method's.
    LikelyOperator,
    /// After a dot.
    Method,
    /// This many method names, after `def`, `alias` or `undef`.
    Names(u8),
}

pub(super) struct Lexer<'a> {
    pub(super) text: &'a str,
    pub(super) at: usize,
    /// Where the code continues after the current line, if that line opens heredocs.
    pub(super) after_heredocs: Option<usize>,
    /// The number of enclosing interpolations.
    pub(super) depth: u32,
    tokens: Vec<Token>,
    comments: Vec<Span>,
    expect: Expect,
    is_spaced: bool,
    brackets: usize,
    /// The bracket depth of each `?` that still needs its `:`.
    conditionals: Vec<usize>,
    /// The variables of the current method. `a /b` divides if `a` is one.
    locals: BTreeSet<&'a str>,
    is_in_signature: bool,
    is_in_block_parameters: bool,
}

/// The tokens, of which the last is `End`, and the comments.
pub(super) fn tokenize(text: &str) -> Result<(Vec<Token>, Vec<Span>), Error> {
    let mut lexer = Lexer {
        text,
        at: text.len() - text.trim_start_matches('\u{feff}').len(),
        after_heredocs: None,
        depth: 0,
        tokens: Vec::new(),
        comments: Vec::new(),
        expect: Expect::Operand,
        is_spaced: false,
        brackets: 0,
        conditionals: Vec::new(),
        locals: BTreeSet::new(),
        is_in_signature: false,
        is_in_block_parameters: false,
    };
    while lexer.skip_space()? {
        lexer.token()?;
    }
    lexer.take(Kind::End, 0);
    lexer.comments.sort_by_key(|it| it.start);
    Ok((lexer.tokens, lexer.comments))
}

pub(super) fn invalid(at: usize) -> Error {
    Error { kind: ErrorKind::Syntax, at }
}

impl<'a> Lexer<'a> {
    pub(super) fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    /// The rest of the line, without its line feed.
    pub(super) fn line(&self) -> &'a str {
        self.rest().split('\n').next().unwrap_or_default()
    }

    /// Moves past a line feed, and past the bodies of the heredocs that its line opened.
    pub(super) fn next_line(&mut self) {
        self.at = self.after_heredocs.take().unwrap_or(0).max(self.at + 1).min(self.text.len());
    }

    pub(super) fn push(&mut self, kind: Kind, span: Span) {
        self.expect = match (&kind, self.expect) {
            (Kind::Name | Kind::Variable | Kind::Text(_), Expect::Names(2))
            | (Kind::Fixed("def" | "undef"), _) => Expect::Names(1),
            (Kind::Name, _) => Expect::Either,
            (Kind::Fixed("." | "::"), _) if self.is_in_signature => Expect::Names(1),
            (Kind::Fixed("." | "&." | "::"), _) => Expect::Method,
            (Kind::Fixed("alias"), _) => Expect::Names(2),
            (Kind::Fixed(")" | "]" | "}" | "end" | "self" | "nil" | "true" | "false"), _) => Expect::Operator,
            (Kind::Fixed(_) | Kind::Label, _) => Expect::Operand,
            _ => Expect::Operator,
        };
        self.is_spaced = false;
        self.tokens.push(Token { kind, span, starts_argument: false });
    }

    /// Adds the next `length` bytes as a token.
    pub(super) fn take(&mut self, kind: Kind, length: usize) {
        self.push(kind, Span { start: self.at, end: self.at + length });
        self.at += length;
    }

    fn follows(&self, fixed: &'static str) -> bool {
        self.tokens.last().is_some_and(|it| it.kind == Kind::Fixed(fixed))
    }

    /// Reads the code of `#{…}`.
    pub(super) fn interpolation(&mut self) -> Result<(), Error> {
        let (start, outside) = (self.at, self.brackets);
        self.take(Kind::Fixed("#{"), 2);
        self.brackets += 1;
        while self.brackets > outside {
            if !self.skip_space()? {
                return Err(invalid(start));
            }
            self.token()?;
        }
        Ok(())
    }

    /// Skips white space and comments, and returns whether code follows.
    fn skip_space(&mut self) -> Result<bool, Error> {
        loop {
            let (start, rest) = (self.at, self.rest());
            let starts_line = start == 0 || self.text.as_bytes()[start - 1] == b'\n';
            match rest.as_bytes() {
                [] => return Ok(false),
                [b' ' | b'\t' | b'\r' | b'\x0b' | b'\x0c', ..] => self.at += 1,
                [b'\\', b'\n', ..] | [b'\\', b'\r', b'\n', ..] => {
                    self.at += self.line().len();
                    self.next_line();
                }
                [b'\n', ..] => {
                    self.is_in_signature = false;
                    if !self.follows(";") && self.expect != Expect::Method {
                        self.push(Kind::Fixed(";"), Span { start, end: start });
                    }
                    self.next_line();
                }
                [b'#', ..] => self.comment(self.line().len()),
                [b'=', ..] if starts_line && rest.starts_with("=begin") => {
                    let end = rest.find("\n=end").ok_or(invalid(start))? + 1;
                    self.comment(end + rest[end..].find('\n').unwrap_or(rest.len() - end));
                }
                [b'_', ..] if starts_line && self.line().trim_end_matches('\r') == "__END__" => {
                    self.comment(rest.len());
                }
                _ => return Ok(true),
            }
            self.is_spaced = true;
        }
    }

    fn comment(&mut self, length: usize) {
        self.comments.push(Span { start: self.at, end: self.at + length });
        self.at += length;
    }

    fn token(&mut self) -> Result<(), Error> {
        let rest = self.rest();
        if matches!(self.expect, Expect::Method | Expect::Names(_))
            && let Some(length) = method_name(rest, self.expect != Expect::Method)
        {
            self.take(Kind::Name, length);
            return Ok(());
        }
        match Pattern::at(rest) {
            Some((Pattern::Word, length)) => self.word(method_name(rest, false).unwrap_or(length)),
            Some((Pattern::Variable, length)) => self.take(Kind::Variable, length),
            Some((Pattern::Number, length)) => self.take(Kind::Number, length),
            None if self.starts_literal() && self.literal()? => {}
            None => return self.punctuation(),
        }
        Ok(())
    }

    fn is_in_conditional(&self) -> bool {
        self.conditionals.last() == Some(&self.brackets)
    }

    /// Whether a text starts with the colon of a hash key.
    pub(super) fn ends_key(&self, text: &str) -> bool {
        text.starts_with(':') && !text.starts_with("::") && !self.is_in_conditional()
    }

    fn word(&mut self, length: usize) {
        let (word, after) = self.rest().split_at(length);
        if self.ends_key(after) {
            if self.is_in_signature {
                self.locals.insert(word);
            }
            self.take(Kind::Label, length + 1);
        } else if let Some(keyword) = KEYWORDS.into_iter().find(|it| *it == word) {
            if keyword == "def" {
                self.locals.clear();
                self.is_in_signature = true;
            }
            self.take(Kind::Fixed(keyword), length);
        } else {
            let next = after.trim_start_matches(' ');
            let operator = PUNCTUATION.into_iter().find(|it| next.starts_with(it));
            let is_bound = self.is_in_signature
                || self.is_in_block_parameters
                || operator.is_some_and(|it| is_assignment(it) && it != "/=" && it != "%=");
            if is_bound && !word.starts_with(char::is_uppercase) {
                self.locals.insert(word);
            }
            self.take(Kind::Name, length);
            if self.locals.contains(word) {
                self.expect = Expect::LikelyOperator;
            }
        }
    }

    /// Whether the next character can start a literal here, rather than an operator.
    fn starts_literal(&self) -> bool {
        let is_argument = self.expect == Expect::Either && self.is_spaced;
        match self.rest().as_bytes() {
            [b'"' | b'\'' | b'`', ..] => true,
            [b':', ..] => self.expect == Expect::Operand || !self.is_in_conditional(),
            [b'<', b'<', b'~' | b'-', ..] | [b'%', b'w' | b'i', b'[' | b'(', ..]
                if self.expect == Expect::LikelyOperator =>
            {
                self.is_spaced
            }
            [b'<', ..] if self.follows("class") => false,
            [b'/' | b'%', b' ' | b'\t' | b'\r' | b'\n' | b'=', ..] => self.expect == Expect::Operand,
            _ => self.expect == Expect::Operand || is_argument,
        }
    }

    fn punctuation(&mut self) -> Result<(), Error> {
        let rest = self.rest();
        let fixed = PUNCTUATION.into_iter().find(|it| rest.starts_with(it)).ok_or(invalid(self.at))?;
        let is_attached = !rest[fixed.len()..].starts_with(char::is_whitespace);
        let starts_argument = self.is_spaced
            && match self.expect {
                Expect::Either => is_attached || matches!(fixed, "(" | "["),
                expect => expect == Expect::LikelyOperator && matches!(fixed, "(" | "["),
            };
        match fixed {
            "(" | "[" | "{" => self.brackets += 1,
            ")" | "]" | "}" => self.brackets = self.brackets.checked_sub(1).ok_or(invalid(self.at))?,
            "|" => self.is_in_block_parameters = self.follows("{") || self.follows("do"),
            "?" => self.conditionals.push(self.brackets),
            ":" if self.is_in_conditional() => drop(self.conditionals.pop()),
            // A leading dot continues the previous line.
            "." | "&." if self.follows(";") => drop(self.tokens.pop()),
            _ => {}
        }
        self.is_in_signature &= !matches!(fixed, ")" | ";" | "=");
        self.take(Kind::Fixed(fixed), fixed.len());
        if let Some(token) = self.tokens.last_mut() {
            token.starts_argument = starts_argument;
        }
        Ok(())
    }
}
