//! Parses Terraform's blocks and attributes into a tree. Block labels become nested keys, as in `.tf.json`.

use super::tokens::{self, Token};
use super::tree::{Kind, MAX_DEPTH, Node};

/// Returns `None` if the tokens are not a Terraform body.
pub(super) fn parse(tokens: &[Token]) -> Option<Node> {
    body(tokens, 0)
}

fn body(mut rest: &[Token], depth: usize) -> Option<Node> {
    let (offset, mut members) = (rest.first().map_or(0, |token| token.offset), Vec::new());
    let name = |token: &Token| token.text.trim_matches('"').to_owned();
    while !rest.is_empty() {
        let (head, tail) =
            rest.split_at(rest.iter().position(|token| matches!(token.text, "=" | ":" | "{"))?);
        let (first, labels) = head.split_first()?;
        if depth + head.len() > MAX_DEPTH || labels.iter().any(|it| it.starts_line || it.nesting() != 0) {
            return None;
        }
        if tail[0].text == "{" {
            let inner = tokens::until(&tail[1..], |_, _| false);
            let nest = |node, label: &Token| Node::map(label.offset, vec![(name(label), node)]);
            members.push((name(first), labels.iter().rfold(body(inner, depth + head.len())?, nest)));
            rest = tail.get(inner.len() + 2..)?;
        } else {
            let expression = tokens::expression(&tail[1..]);
            members.push((head.iter().map(name).collect(), value(expression, depth + 1)));
            rest = &tail[expression.len() + 1..];
        }
        if let [Token { text: ",", .. }, after @ ..] = rest {
            rest = after;
        }
    }
    Some(Node::map(offset, members))
}

fn value(expression: &[Token], depth: usize) -> Node {
    let parsed = match expression {
        [Token { text: "null", offset, .. }] => Some(Node::new(*offset, "", Kind::Null)),
        [token] if matches!(token.text, "true" | "false") || token.text.parse::<u64>().is_ok() => {
            Some(Node::new(token.offset, token.text, Kind::Literal))
        }
        [_, Token { text: "for", .. }, ..] => None,
        [Token { text: "{", .. }, inner @ .., Token { text: "}", .. }] => body(inner, depth),
        [Token { text: "[", offset, .. }, inner @ .., Token { text: "]", .. }] if depth < MAX_DEPTH => Some(
            Node::list(*offset, tokens::arguments(inner).iter().map(|item| value(item, depth + 1)).collect()),
        ),
        _ => None,
    };
    parsed.unwrap_or_else(|| tokens::value(expression))
}
