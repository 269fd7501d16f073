//! A statement's tokens, and a record of what the parser would have accepted where it stopped.

use super::Driver;
use crate::handler::advice::SqlAdvice;
use crate::handler::call::abbreviate;
use logos::Logos;

/// The names that can also be written in double quotes.
const NAMES: [&str; 5] = ["id", "balance", "processed_at", "accounts", "processed_messages"];

#[derive(Logos, Clone, Copy, PartialEq, Debug)]
#[logos(skip r"[ \t\r\n]+")]
#[logos(skip(r"--[^\r\n]*", allow_greedy = true))]
pub(super) enum Kind {
    #[regex("[A-Za-z_][A-Za-z0-9_$]*")]
    Word,
    #[regex(r#""[^"]+""#)]
    Quoted,
    #[regex("'([^']|'')*'")]
    String,
    #[regex("[0-9]+")]
    Number,
    /// A placeholder of node-postgres.
    #[regex(r"\$[0-9]+")]
    Numbered,
    /// A placeholder of psycopg.
    #[regex(r"%(\([^)]+\))?s")]
    Percent,
    /// A number or a placeholder that runs into a word, which `PostgreSQL` rejects.
    #[regex(r"\$?[0-9]+[A-Za-z_][A-Za-z0-9_$]*")]
    #[regex(r"%(\([^)]+\))?s[A-Za-z0-9_$]+")]
    Joined,
    #[regex("[(),*=+;-]|::")]
    Symbol,
    /// What the lexer cannot read.
    Other,
}

#[derive(Clone, Copy)]
pub(super) struct Token<'a> {
    pub(super) kind: Kind,
    pub(super) text: &'a str,
}

impl<'a> Token<'a> {
    /// The text of a string or a quoted name, without its quotes.
    pub(super) fn unquoted(self) -> &'a str {
        &self.text[1..self.text.len() - 1]
    }

    fn is(self, word: &str) -> bool {
        match self.kind {
            Kind::Word | Kind::Symbol | Kind::Number => self.text.eq_ignore_ascii_case(word),
            Kind::Quoted => self.unquoted() == word && NAMES.contains(&word),
            _ => false,
        }
    }

    /// A character that a learner could not see, such as a no-break space, is shown as its code point.
    fn shown(self) -> String {
        let is_invisible =
            |it: &char| !it.is_ascii_graphic() && !it.is_alphanumeric() && !"‘’“”".contains(*it);
        match self.text.chars().next().filter(is_invisible) {
            Some(character) => format!("U+{:04X}", u32::from(character)),
            None => abbreviate(self.text),
        }
    }
}

/// A phrase is words and symbols that are separated by spaces, with its keywords in capitals.
pub(super) struct Tokens<'a> {
    all: Vec<Token<'a>>,
    position: usize,
    /// The furthest position at which the parser wanted something else.
    furthest: usize,
    /// What it wanted there.
    expected: Vec<String>,
}

impl<'a> Tokens<'a> {
    pub(super) fn new(statement: &'a str) -> Self {
        let tokens = Kind::lexer(statement).spanned().map(|(kind, span)| Token {
            kind: kind.unwrap_or(Kind::Other),
            text: statement.get(span).unwrap_or_default(),
        });
        Tokens { all: tokens.collect(), position: 0, furthest: 0, expected: Vec::new() }
    }

    pub(super) fn count(&self, kind: Kind) -> usize {
        self.all.iter().filter(|it| it.kind == kind).count()
    }

    /// The advice for the first of the driver's placeholders that has quotes around it.
    pub(super) fn quoted_placeholder(&self, driver: Driver) -> Option<SqlAdvice> {
        let placeholder = if driver == Driver::Psycopg { Kind::Percent } else { Kind::Numbered };
        let is_placeholder = |text: &&str| Kind::lexer(text).eq([Ok(placeholder)]);
        let quoted = self.all.iter().filter(|it| matches!(it.kind, Kind::String | Kind::Quoted));
        let text = quoted.map(|it| it.unquoted()).find(is_placeholder)?;
        Some(SqlAdvice::naming("quoted_placeholder", &abbreviate(text), &[] as &[&str]))
    }

    pub(super) fn is_at_end(&self) -> bool {
        self.position == self.all.len()
    }

    /// Whether this name follows a later `FROM`.
    pub(super) fn selects_from(&self, table: &str) -> bool {
        self.all[self.position..].windows(2).any(|pair| pair[0].is("FROM") && pair[1].is(table))
    }

    /// Skips the next token if it is of this kind.
    pub(super) fn take(&mut self, kind: Kind) -> Option<Token<'a>> {
        let token = self.all.get(self.position).copied().filter(|it| it.kind == kind)?;
        self.position += 1;
        Some(token)
    }

    /// Skips the phrase if it comes next.
    pub(super) fn accept(&mut self, phrase: &str) -> bool {
        let words: Vec<_> = phrase.split(' ').collect();
        let matched = self.matched(&words);
        if matched == words.len() {
            self.position += matched;
            return true;
        }
        self.suggest_at(self.position + matched, &suggestion(&words[matched..]));
        false
    }

    /// Skips a phrase that nobody needs to write, such as a synonym. It is suggested only once it has begun.
    pub(super) fn accept_rare(&mut self, phrase: &str) -> bool {
        let words: Vec<_> = phrase.split(' ').collect();
        self.matched(&words) > 0 && self.accept(phrase)
    }

    fn matched(&self, words: &[&str]) -> usize {
        words.iter().zip(&self.all[self.position..]).take_while(|(word, token)| token.is(word)).count()
    }

    /// Records something that could have come next.
    pub(super) fn suggest(&mut self, text: &str) {
        self.suggest_at(self.position, text);
    }

    fn suggest_at(&mut self, position: usize, text: &str) {
        if position > self.furthest {
            self.furthest = position;
            self.expected.clear();
        }
        let is_new = !self.expected.iter().any(|known| known.starts_with(text));
        if position == self.furthest && is_new {
            self.expected.push(text.to_owned());
        }
    }

    /// What to change where the parser stopped. `is_complete` means that the statement could have ended at the next token.
    pub(super) fn advice(&self, is_complete: bool) -> SqlAdvice {
        let position = self.furthest.max(self.position);
        let expected = if position == self.furthest { self.expected.as_slice() } else { &[] };
        let could_end = is_complete && position == self.position;
        let Some(token) = self.all.get(position) else {
            return SqlAdvice::naming("ends_early", "", expected);
        };
        let code = match (token.kind, could_end, expected.is_empty()) {
            (Kind::Joined, ..) => "missing_space",
            (_, true, true) => "extra_word",
            (_, true, false) => "extra_or_unknown_word",
            (_, false, _) => "unknown_word",
        };
        // A comma says little without the column that it adds.
        let word = match self.all.get(position + 1) {
            Some(next) if token.is(",") => format!(", {}", next.shown()),
            _ => token.shown(),
        };
        SqlAdvice::naming(code, &word, expected)
    }
}

/// The first of these words, or all the keywords with which they begin.
fn suggestion(words: &[&str]) -> String {
    let keywords =
        words.iter().take_while(|word| word.starts_with(|it: char| it.is_ascii_uppercase())).count();
    words[..keywords.max(1)].join(" ")
}
