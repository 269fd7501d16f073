//! Splits a Go template into its text and the tokens of its actions.

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Token<'a> {
    /// A keyword, function, number, variable or field, such as `range` or `$job.cron`.
    Word(&'a str),
    /// A string, without its quotes.
    Quoted(&'a str),
    /// The fields after a parenthesis, such as `.cron` in `(.Values.job).cron`.
    Fields(&'a str),
    /// One of `(`, `)`, `|`, `,`, `=` and `:=`.
    Symbol(&'a str),
}

#[derive(Debug)]
pub(super) enum Part<'a> {
    /// Text, and the line on which it starts.
    Text(&'a str, u32),
    Action(Action<'a>),
}

#[derive(Debug)]
pub(super) struct Action<'a> {
    pub(super) tokens: Vec<Token<'a>>,
    /// Whether only white space precedes it on its line.
    pub(super) starts_line: bool,
}

/// Applies the trim markers and drops the comments. An action that is not closed ends the template.
pub(super) fn split(template: &str) -> Vec<Part<'_>> {
    let (mut parts, mut rest, mut line) = (Vec::new(), template, 1_u32);
    while let Some((text, action)) = rest.split_once("{{") {
        let trimmed_action = action.strip_prefix('-').filter(|it| it.starts_with(char::is_whitespace));
        parts.push(Part::Text(if trimmed_action.is_some() { text.trim_end() } else { text }, line));
        let Some((tokens, after)) = read_action(trimmed_action.unwrap_or(action)) else { return parts };
        if !tokens.is_empty() {
            let starts_line = text.trim_end_matches([' ', '\t']).ends_with('\n');
            parts.push(Part::Action(Action { tokens, starts_line }));
        }
        let consumed = &rest[..rest.len() - after.len()];
        line = consumed.matches('\n').fold(line, |line, _| line.saturating_add(1));
        rest = after;
    }
    parts.push(Part::Text(rest, line));
    parts
}

/// The tokens up to the closing braces, and the text after them.
fn read_action(mut rest: &str) -> Option<(Vec<Token<'_>>, &str)> {
    let mut tokens = Vec::new();
    loop {
        let follows_parenthesis = tokens.last() == Some(&Token::Symbol(")")) && rest.starts_with('.');
        rest = rest.trim_start();
        if let Some(after) = rest.strip_prefix("-}}") {
            return Some((tokens, after.trim_start()));
        }
        if let Some(after) = rest.strip_prefix("}}") {
            return Some((tokens, after));
        }
        if rest.starts_with("/*") {
            rest = rest.split_once("*/")?.1;
            continue;
        }
        let (token, length) = read_token(rest)?;
        tokens.push(match token {
            Token::Word(fields) if follows_parenthesis => Token::Fields(fields),
            _ => token,
        });
        rest = &rest[length..];
    }
}

/// The first token, and its length in bytes.
fn read_token(text: &str) -> Option<(Token<'_>, usize)> {
    let first = text.chars().next()?;
    if matches!(first, '"' | '`' | '\'') {
        let mut is_escaped = false;
        let length = text[1..].find(|it| {
            let is_end = it == first && !is_escaped;
            is_escaped = it == '\\' && first != '`' && !is_escaped;
            is_end
        })?;
        return Some((Token::Quoted(&text[1..=length]), length + 2));
    }
    let word_length = text.find(|it: char| !it.is_alphanumeric() && !"_.$".contains(it))?;
    if word_length > 0 {
        return Some((Token::Word(&text[..word_length]), word_length));
    }
    let length = if text.starts_with(":=") { 2 } else { first.len_utf8() };
    Some((Token::Symbol(&text[..length]), length))
}
