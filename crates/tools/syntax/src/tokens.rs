//! Splits code that has no parser here, such as a Jenkinsfile, into tokens, so that comments and strings are never read as code.

use std::cell::LazyCell;
use std::collections::BTreeMap;

/// A word, a punctuation mark, or a string with its quotes.
#[derive(Clone, Copy, Debug)]
pub struct Token<'a> {
    /// Its first byte.
    pub offset: usize,
    /// Its source.
    pub text: &'a str,
    /// Whether it is the first token of a line.
    pub starts_line: bool,
}

const QUOTES: [&str; 5] = ["\"\"\"", "'''", "\"", "'", "`"];

fn is_word(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}

/// The tokens of any text. An unterminated string or comment ends with its line or with the text.
pub fn tokenize(text: &str) -> Vec<Token<'_>> {
    let line_ends = LazyCell::new(|| line_ends(text));
    let (mut tokens, mut rest, mut starts_line) = (Vec::new(), text, true);
    while let Some(first) = rest.chars().next() {
        let length = if first.is_whitespace() {
            starts_line |= first == '\n';
            first.len_utf8()
        } else if first == '#' || rest.starts_with("//") {
            rest.find('\n').unwrap_or(rest.len())
        } else if let Some(comment) = rest.strip_prefix("/*") {
            comment.find("*/").map_or(rest.len(), |end| end + 4)
        } else {
            let word = || rest.find(|it| !is_word(it)).unwrap_or(rest.len()).max(first.len_utf8());
            let offset = text.len() - rest.len();
            let heredoc = || {
                let marker = heredoc_marker(rest)?;
                let ends = line_ends.get(marker)?;
                Some(ends.get(ends.partition_point(|end| *end <= offset))? - offset)
            };
            let length = string_length(rest).or_else(heredoc).unwrap_or_else(word);
            tokens.push(Token { offset, text: &rest[..length], starts_line });
            starts_line = false;
            length
        };
        rest = &rest[length..];
    }
    tokens
}

fn string_length(text: &str) -> Option<usize> {
    let quote = QUOTES.into_iter().find(|quote| text.starts_with(quote))?;
    let (mut at, mut interpolations) = (quote.len(), 0);
    while let Some(rest) = text.as_bytes().get(at..) {
        match rest {
            [b'\\', ..] => at += 1,
            [b'$', b'{', ..] if quote == "\"" => interpolations += 1,
            [b'}', ..] if interpolations > 0 => interpolations -= 1,
            [b'\n', ..] if matches!(quote, "\"" | "'") && interpolations == 0 => return Some(at),
            _ if interpolations == 0 && rest.starts_with(quote.as_bytes()) => return Some(at + quote.len()),
            _ => {}
        }
        at += 1;
    }
    Some(text.len())
}

fn heredoc_marker(text: &str) -> Option<&str> {
    let rest = text.strip_prefix("<<")?.trim_start_matches('-');
    let (marker, body) = rest.split_at(rest.find(|it| !is_word(it))?);
    (!marker.is_empty() && body.starts_with(['\r', '\n'])).then_some(marker)
}

/// Where the lines with each content end. With this index, a `<<` that starts no heredoc costs no pass over the text.
fn line_ends(text: &str) -> BTreeMap<&str, Vec<usize>> {
    let (mut ends, mut start) = (BTreeMap::<_, Vec<_>>::new(), 0);
    for line in text.split_inclusive('\n') {
        ends.entry(line.trim()).or_default().push(start + line.trim_end().len());
        start += line.len();
    }
    ends
}

impl<'a> Token<'a> {
    /// The offset and source of a string literal's contents.
    pub fn string(&self) -> Option<(usize, &'a str)> {
        let quote = QUOTES.into_iter().find(|quote| self.text.starts_with(quote))?;
        Some((self.offset + quote.len(), self.text[quote.len()..].strip_suffix(quote)?))
    }

    /// How the token changes the depth of brackets.
    pub fn nesting(&self) -> isize {
        match self.text {
            "(" | "[" | "{" => 1,
            ")" | "]" | "}" => -1,
            _ => 0,
        }
    }
}

/// The tokens before the first unmatched closing bracket, or the first one outside brackets for which `is_end` holds.
pub fn until<'a>(tokens: &'a [Token<'a>], is_end: impl Fn(usize, &Token) -> bool) -> &'a [Token<'a>] {
    let mut depth = 0;
    let end = tokens.iter().enumerate().position(|(index, token)| {
        let is_outside = depth == 0;
        depth += token.nesting();
        depth < 0 || (is_outside && is_end(index, token))
    });
    &tokens[..end.unwrap_or(tokens.len())]
}

/// The expression that `tokens` start with.
pub fn expression<'a>(tokens: &'a [Token<'a>]) -> &'a [Token<'a>] {
    let is_operator = |token: &Token| matches!(token.text, "+" | "?" | ":" | "=" | ".");
    until(tokens, |index, token| {
        let is_next_line =
            index > 0 && token.starts_line && !is_operator(token) && !is_operator(&tokens[index - 1]);
        is_next_line || matches!(token.text, "," | ";")
    })
}

/// The comma-separated expressions that follow an opening bracket.
pub fn arguments<'a>(mut tokens: &'a [Token<'a>]) -> Vec<&'a [Token<'a>]> {
    let mut found = Vec::new();
    loop {
        let argument = until(tokens, |_, token| token.text == ",");
        found.extend((!argument.is_empty()).then_some(argument));
        match &tokens[argument.len()..] {
            [Token { text: ",", .. }, rest @ ..] => tokens = rest,
            _ => return found,
        }
    }
}
