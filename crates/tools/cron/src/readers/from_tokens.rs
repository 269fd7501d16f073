//! Converts the strings and expressions of tokenized code to the readers' values.

use super::tree::{Kind, Node};
use syntax::tokens::{Token, expression};

/// The value of a string literal.
pub(super) fn string(token: &Token) -> Option<Node> {
    let (offset, source) = token.string()?;
    let escapes = [("\\\r\n", ""), ("\\\n", ""), ("\\n", "\n"), ("\\t", "\t"), ("\\$", "$")];
    let text = escapes.iter().fold(source.to_owned(), |text, (from, to)| text.replace(from, to));
    let kind = if text.contains(['$', '{']) {
        Kind::Dynamic
    } else if text == source {
        Kind::Editable
    } else {
        Kind::Literal
    };
    Some(Node::new(offset, &text, kind))
}

/// A string literal's value. Any other expression is dynamic, with its first tokens as text.
pub(super) fn value(tokens: &[Token]) -> Node {
    if let [token] = tokens
        && let Some(string) = string(token)
    {
        return string;
    }
    let offset = tokens.first().map_or(0, |token| token.offset);
    let (mut text, mut end) = (String::new(), offset);
    for token in tokens.iter().take(40) {
        text.extend([if token.offset > end { " " } else { "" }, token.text]);
        end = token.offset + token.text.len();
    }
    Node::new(offset, &text, Kind::Dynamic)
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
