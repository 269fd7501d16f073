//! Measures the nesting, and rewrites the text so that its tokens do not depend on the grammar.
//!
//! Comments become spaces, a division becomes `%`, a regular expression becomes `[ ]`, and JSX becomes an array of its embedded
//! expressions. Where the scanner takes a `/` or `<` for the wrong thing, the result is a syntax error.

use super::jsx::{self, Element};
use super::nesting::Nesting;
use super::syntax_error;
use crate::ast::Span;
use crate::{Error, ErrorKind};
use std::collections::BTreeSet;

/// What the previous token allows next.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Previous {
    /// The end of an expression.
    Operand,
    /// A word such as `async`, which may be a name or a keyword.
    Contextual,
    /// The `}` of a block, or of a function's body.
    Block,
    /// An operator or a keyword: an operand follows.
    Operator,
    /// The start of a statement.
    Boundary,
    /// A keyword such as `if`, whose parentheses are followed by a statement.
    Header,
    /// A dot: a property name follows.
    Dot,
}

enum Bracket {
    /// The closing byte, and the scanner's state after it.
    Plain(u8, Previous),
    Template,
    Jsx(Element),
}

pub(super) struct Scanner<'t> {
    pub(super) text: &'t str,
    pub(super) at: usize,
    pub(super) code: Vec<u8>,
    comments: Vec<Span>,
    brackets: Vec<Bracket>,
    nesting: Nesting,
    previous: Previous,
    is_on_new_line: bool,
    /// Whether the dots are those of `namespace a.b.c`, which nests.
    is_namespace: bool,
    /// The names in the file's closing tags, if it may have JSX.
    closing_tags: Option<BTreeSet<&'t str>>,
}

/// Returns the rewritten text and the comments.
pub(super) fn scan(text: &str, has_jsx: bool) -> Result<(String, Vec<Span>), Error> {
    let mut scanner = Scanner {
        text,
        at: 0,
        code: text.as_bytes().to_vec(),
        comments: Vec::new(),
        brackets: Vec::new(),
        nesting: Nesting::new(text.len()),
        previous: Previous::Boundary,
        is_on_new_line: true,
        is_namespace: false,
        closing_tags: has_jsx.then(|| jsx::closing_tags(text)),
    };
    while let Some(first) = scanner.skip_trivia()? {
        let at = scanner.at;
        scanner.token(first).ok_or(syntax_error(at))?;
        scanner.is_on_new_line = false;
        if scanner.nesting.is_too_deep() {
            return Err(Error { kind: ErrorKind::TooDeep, at });
        }
    }
    Ok((String::from_utf8(scanner.code).map_err(|_| syntax_error(0))?, scanner.comments))
}

fn is_line_break(it: char) -> bool {
    matches!(it, '\n' | '\r' | '\u{2028}' | '\u{2029}')
}

fn is_space(it: char) -> bool {
    it.is_whitespace() || matches!(it, '\u{feff}' | '\u{200b}')
}

pub(super) fn is_word(it: char) -> bool {
    it.is_ascii_alphanumeric() || matches!(it, '_' | '$' | '#') || !(it.is_ascii() || is_space(it))
}

impl<'t> Scanner<'t> {
    pub(super) fn rest(&self) -> &'t str {
        self.text.get(self.at..).unwrap_or_default()
    }

    /// Replaces the next bytes with spaces.
    pub(super) fn blank(&mut self, length: usize) {
        self.code[self.at..self.at + length].fill(b' ');
        self.at += length;
    }

    /// Skips spaces and comments, and returns the next character.
    pub(super) fn skip_trivia(&mut self) -> Result<Option<char>, Error> {
        loop {
            let (start, rest) = (self.at, self.rest());
            let length = match rest.chars().next() {
                Some(space) if is_space(space) => space.len_utf8(),
                Some('/') if rest.starts_with("/*") => rest[2..].find("*/").ok_or(syntax_error(start))? + 4,
                _ if rest.starts_with("//") || (start <= 3 && rest.starts_with("#!")) => {
                    rest.find(is_line_break).unwrap_or(rest.len())
                }
                next => return Ok(next),
            };
            self.blank(length);
            if rest.starts_with(['/', '#']) {
                self.comments.push(Span { start, end: self.at });
            }
            if rest[..length].contains(is_line_break) {
                self.code[start] = b'\n';
                self.is_on_new_line = true;
            }
        }
    }

    fn expects_operand(&self) -> bool {
        !matches!(self.previous, Previous::Operand | Previous::Contextual)
    }

    fn start_operand(&mut self) {
        if matches!(self.previous, Previous::Operand | Previous::Block) {
            self.nesting.adjacent_operand();
        }
    }

    fn open(&mut self, bracket: Bracket, previous: Previous) {
        self.brackets.push(bracket);
        self.nesting.open();
        self.previous = previous;
    }

    fn token(&mut self, first: char) -> Option<()> {
        let is_jsx = |it: &BTreeSet<&str>| jsx::starts_element(self.rest(), it);
        match first {
            '"' | '\'' => self.string(first)?,
            '`' => self.template()?,
            '(' | '[' | '{' => self.opening_bracket(first),
            ')' | ']' | '}' => self.closing_bracket()?,
            '/' if self.expects_operand() => self.regular_expression()?,
            '<' if self.expects_operand() && self.closing_tags.as_ref().is_some_and(is_jsx) => {
                let start = self.at;
                self.element(Element::default())?;
                self.code[start] = b'[';
            }
            _ if is_word(first) || first == '\\' => self.word()?,
            _ => self.punctuator()?,
        }
        Some(())
    }

    fn opening_bracket(&mut self, first: char) {
        let (closing, after) = match (first, self.previous) {
            ('(', Previous::Header) => (b')', Previous::Boundary),
            ('(', _) => (b')', Previous::Operand),
            ('[', _) => (b']', Previous::Operand),
            (_, Previous::Operator) => (b'}', Previous::Operand),
            _ => (b'}', Previous::Block),
        };
        self.at += 1;
        if first == '{' {
            self.nesting.token("{");
            self.nesting.open_brace();
            self.brackets.push(Bracket::Plain(closing, after));
            self.previous = Previous::Boundary;
        } else {
            self.nesting.token("");
            self.open(Bracket::Plain(closing, after), Previous::Operator);
        }
    }

    fn closing_bracket(&mut self) -> Option<()> {
        self.nesting.close();
        match (self.brackets.pop()?, self.code[self.at]) {
            (Bracket::Plain(expected, after), found) if expected == found => {
                self.at += 1;
                self.previous = after;
                Some(())
            }
            (Bracket::Template, b'}') => self.template(),
            (Bracket::Jsx(element), b'}') => {
                self.code[self.at] = b',';
                self.at += 1;
                self.element(element)
            }
            _ => None,
        }
    }

    /// Reads JSX up to its end or its next embedded expression.
    fn element(&mut self, mut element: Element) -> Option<()> {
        self.nesting.token("");
        if element.advance(self)? {
            self.code[self.at - 1] = b']';
            self.previous = Previous::Operand;
        } else {
            self.open(Bracket::Jsx(element), Previous::Operator);
        }
        Some(())
    }

    fn string(&mut self, quote: char) -> Option<()> {
        self.start_operand();
        self.nesting.token("");
        let bytes = self.text.as_bytes();
        self.at += 1;
        loop {
            self.at += match bytes.get(self.at..)? {
                [] | [b'\n' | b'\r', ..] => return None,
                [b'\\', b'\r', b'\n', ..] => 3,
                [b'\\', ..] => 2,
                [byte, ..] if char::from(*byte) == quote => break,
                _ => 1,
            };
        }
        self.at += 1;
        self.previous = Previous::Operand;
        Some(())
    }

    /// Reads from a backtick or a `}` up to the template's end or its next substitution.
    fn template(&mut self) -> Option<()> {
        self.nesting.token("");
        self.at += 1;
        loop {
            match self.text.as_bytes().get(self.at..)? {
                [] => return None,
                [b'\\', ..] => self.at += 2,
                [b'`', ..] => {
                    self.at += 1;
                    self.previous = Previous::Operand;
                    return Some(());
                }
                [b'$', b'{', ..] => {
                    self.at += 2;
                    self.open(Bracket::Template, Previous::Operator);
                    return Some(());
                }
                _ => self.at += 1,
            }
        }
    }

    fn regular_expression(&mut self) -> Option<()> {
        let (start, rest) = (self.at, self.rest());
        let mut characters = rest.char_indices().skip(1).take_while(|it| !is_line_break(it.1));
        let mut is_in_class = false;
        let end = loop {
            match characters.next()? {
                (_, '\\') => drop(characters.next()?),
                (_, '[') => is_in_class = true,
                (_, ']') => is_in_class = false,
                (at, '/') if !is_in_class => break at + 1,
                _ => {}
            }
        };
        self.blank(end + rest[end..].bytes().take_while(u8::is_ascii_lowercase).count());
        (self.code[start], self.code[self.at - 1]) = (b'[', b']');
        self.nesting.token("");
        self.previous = Previous::Operand;
        Some(())
    }

    /// Reads a name, a keyword or a number.
    fn word(&mut self) -> Option<()> {
        let rest = self.rest();
        let is_number = rest.starts_with(|it: char| it.is_ascii_digit());
        let length = rest.find(|it| !(is_word(it) || (is_number && it == '.'))).unwrap_or(rest.len());
        // An escape could spell a keyword.
        if rest[length..].starts_with('\\') {
            return None;
        }
        let word = if self.previous == Previous::Dot { "" } else { &rest[..length] };
        if !matches!(
            word,
            "in" | "instanceof"
                | "as"
                | "satisfies"
                | "extends"
                | "implements"
                | "is"
                | "of"
                | "catch"
                | "finally"
        ) {
            self.start_operand();
        }
        self.at += length;
        let is_before_name =
            self.rest().strip_prefix(' ').is_some_and(|it| it.starts_with(char::is_uppercase));
        self.nesting.token(if word == "interface" && !is_before_name { "" } else { word });
        self.is_namespace |= matches!(word, "namespace" | "module") && !self.rest().starts_with('.');
        self.previous = match word {
            "if" | "for" | "while" | "with" => Previous::Header,
            "await" if self.previous == Previous::Header => Previous::Header,
            "void" if self.nesting.is_in_interface() => Previous::Operand,
            "else" | "do" | "try" | "finally" | "break" | "continue" => Previous::Boundary,
            "return" | "throw" | "case" | "default" | "new" | "typeof" | "void" | "delete" | "await"
            | "yield" | "in" | "instanceof" | "of" | "extends" => Previous::Operator,
            "function" | "class" | "async" | "as" | "satisfies" | "implements" | "is" | "asserts"
            | "keyof" | "readonly" | "unique" | "infer" | "abstract" | "declare" | "export" | "import"
            | "var" | "let" | "const" | "using" | "namespace" | "module" | "interface" | "enum" | "type"
            | "out" => Previous::Contextual,
            _ => Previous::Operand,
        };
        Some(())
    }

    fn punctuator(&mut self) -> Option<()> {
        const LONG: [&str; 15] =
            ["&&", "||", "===", "!==", "...", "=>", "==", "!=", "<=", "<<", "++", "--", "**", "??", "?."];
        let rest = self.rest();
        // The parser would take these for HTML comments.
        if rest.starts_with("<!--") || (self.is_on_new_line && rest.starts_with("-->")) {
            return None;
        }
        let mut token = LONG.into_iter().find(|it| rest.starts_with(it)).or(rest.get(..1))?;
        let is_before_digit =
            rest[token.len()..].trim_start_matches(' ').starts_with(|it: char| it.is_ascii_digit());
        match token {
            "?." if is_before_digit => token = "?",
            "/" => self.code[self.at] = b'%',
            "@" => self.start_operand(),
            _ => {}
        }
        match token {
            "+" | "-" if self.previous != Previous::Operand => self.nesting.recursive_token(),
            "." if self.is_namespace => self.nesting.recursive_token(),
            "<<" if !is_before_digit => (0..2).for_each(|_| self.nesting.token("<")),
            "<<" => self.nesting.recursive_token(),
            _ => self.nesting.token(token),
        }
        self.at += token.len();
        self.is_namespace &= token == ".";
        self.previous = match token {
            "!" | "++" | "--" if !self.expects_operand() && !self.is_on_new_line => Previous::Contextual,
            ">" if self.nesting.is_in_interface() => Previous::Operand,
            "." | "?." => Previous::Dot,
            ";" | "=>" => Previous::Boundary,
            _ => Previous::Operator,
        };
        Some(())
    }
}
