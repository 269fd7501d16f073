//! Splits Java, Kotlin, Groovy and Terraform into tokens, so that comments and strings are never read as code.

use super::tree::{Kind, Node};

/// A word, a punctuation mark, or a string with its quotes.
#[derive(Clone, Copy, Debug)]
pub(super) struct Token<'a> {
    pub(super) offset: usize,
    pub(super) text: &'a str,
    pub(super) starts_line: bool,
}

const QUOTES: [&str; 5] = ["\"\"\"", "'''", "\"", "'", "`"];

fn is_word(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}

pub(super) fn tokenize(text: &str) -> Vec<Token<'_>> {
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
            let length = string_length(rest).or_else(|| heredoc_length(rest)).unwrap_or_else(word);
            tokens.push(Token { offset: text.len() - rest.len(), text: &rest[..length], starts_line });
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

fn heredoc_length(text: &str) -> Option<usize> {
    let rest = text.strip_prefix("<<")?.trim_start_matches('-');
    let (marker, body) = rest.split_at(rest.find(|it| !is_word(it))?);
    if marker.is_empty() || !body.starts_with(['\r', '\n']) {
        return None;
    }
    super::lines(text).find(|(_, line)| line.trim() == marker).map(|(offset, line)| offset + line.len())
}

impl Token<'_> {
    /// The value of a string literal.
    pub(super) fn string(&self) -> Option<Node> {
        let quote = QUOTES.into_iter().find(|quote| self.text.starts_with(quote))?;
        let source = self.text[quote.len()..].strip_suffix(quote)?;
        let escapes = [("\\\r\n", ""), ("\\\n", ""), ("\\n", "\n"), ("\\t", "\t"), ("\\$", "$")];
        let text = escapes.iter().fold(source.to_owned(), |text, (from, to)| text.replace(from, to));
        let kind = if text.contains(['$', '{']) {
            Kind::Dynamic
        } else if text == source {
            Kind::Editable
        } else {
            Kind::Literal
        };
        Some(Node { offset: self.offset + quote.len(), text, kind })
    }

    /// How the token changes the depth of brackets.
    pub(super) fn nesting(&self) -> isize {
        match self.text {
            "(" | "[" | "{" => 1,
            ")" | "]" | "}" => -1,
            _ => 0,
        }
    }
}

/// The tokens before the first unmatched closing bracket, or the first one outside brackets for which `is_end` holds.
pub(super) fn until<'a>(tokens: &'a [Token<'a>], is_end: impl Fn(usize, &Token) -> bool) -> &'a [Token<'a>] {
    let mut depth = 0;
    let end = tokens.iter().enumerate().position(|(index, token)| {
        let is_outside = depth == 0;
        depth += token.nesting();
        depth < 0 || (is_outside && is_end(index, token))
    });
    &tokens[..end.unwrap_or(tokens.len())]
}

/// The expression that `tokens` start with.
pub(super) fn expression<'a>(tokens: &'a [Token<'a>]) -> &'a [Token<'a>] {
    let is_operator = |token: &Token| matches!(token.text, "+" | "?" | ":" | "=" | ".");
    until(tokens, |index, token| {
        let is_next_line =
            index > 0 && token.starts_line && !is_operator(token) && !is_operator(&tokens[index - 1]);
        is_next_line || matches!(token.text, "," | ";")
    })
}

/// The comma-separated expressions that follow an opening bracket.
pub(super) fn arguments<'a>(mut tokens: &'a [Token<'a>]) -> Vec<&'a [Token<'a>]> {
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

/// A string literal's value. Any other expression is dynamic, with its first tokens as text.
pub(super) fn value(tokens: &[Token]) -> Node {
    if let [token] = tokens
        && let Some(string) = token.string()
    {
        return string;
    }
    let offset = tokens.first().map_or(0, |token| token.offset);
    let (mut text, mut end) = (String::new(), offset);
    for token in tokens.iter().take(40) {
        text.extend([if token.offset > end { " " } else { "" }, token.text]);
        end = token.offset + token.text.len();
    }
    Node { offset, text, kind: Kind::Dynamic }
}

/// Like [`value`], but follows a name that the file assigns exactly once.
pub(super) fn constant(tokens: &[Token], file: &[Token]) -> Node {
    if let [name] = tokens {
        let is_assignment = |at: &usize| file[at - 2].text == name.text && file[at - 1].text == "=";
        if let [at] = (2..file.len()).filter(is_assignment).take(2).collect::<Vec<_>>()[..]
            && let Some(text) = value(expression(&file[at..])).literal()
        {
            return Node::new(name.offset, text, Kind::Literal);
        }
    }
    value(tokens)
}
