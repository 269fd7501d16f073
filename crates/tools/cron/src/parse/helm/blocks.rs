//! Finds the blocks of a template that must be known before it is rendered: definitions, and loops that can end early.

use super::actions::{Action, Part, Token};
use std::collections::{BTreeMap, BTreeSet};

pub(super) type Definitions<'a> = BTreeMap<&'a str, Vec<Part<'a>>>;

/// Moves the body of each `define` to `definitions`.
pub(super) fn without_definitions<'a>(
    parts: Vec<Part<'a>>,
    definitions: &mut Definitions<'a>,
) -> Vec<Part<'a>> {
    let (mut body, mut parts) = (Vec::new(), parts.into_iter());
    while let Some(part) = parts.next() {
        if let Part::Action(Action { tokens, .. }) = &part
            && let [Token::Word("define"), Token::Quoted(name)] = tokens[..]
        {
            let mut depth = 1;
            let is_inside = |part: &Part| {
                depth += depth_change(part);
                depth > 0
            };
            definitions.insert(name, parts.by_ref().take_while(is_inside).collect());
        } else {
            body.push(part);
        }
    }
    body
}

fn depth_change(part: &Part) -> isize {
    let Part::Action(Action { tokens, .. }) = part else { return 0 };
    match tokens.first() {
        Some(Token::Word("if" | "with" | "range" | "block")) => 1,
        Some(Token::Word("end")) => -1,
        _ => 0,
    }
}

/// The index of each `range` that has a `break` or a `continue`.
pub(super) fn interrupted_loops(parts: &[Part]) -> BTreeSet<usize> {
    // For each open block, the innermost loop that it is or is in.
    let mut open: Vec<Option<usize>> = Vec::new();
    let mut interrupted = BTreeSet::new();
    for (index, part) in parts.iter().enumerate() {
        let Part::Action(Action { tokens, .. }) = part else { continue };
        let current = open.last().copied().flatten();
        match tokens.first() {
            Some(Token::Word("range")) => open.push(Some(index)),
            Some(Token::Word("if" | "with" | "block")) => open.push(current),
            Some(Token::Word("end")) => drop(open.pop()),
            Some(Token::Word("break" | "continue")) => interrupted.extend(current),
            _ => {}
        }
    }
    interrupted
}
