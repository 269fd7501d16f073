//! Turns the pipeline of an action into an expression. The result of a function that is not listed here is unknown.

use super::actions::Token;
use super::expression::{Expression, Merge, Piece, Step};

const MAX_PARENTHESES: usize = 16;
const MAX_INDENT: usize = 100;

/// What a pipeline needs from the template around it.
pub(super) trait Environment {
    /// The value of `.` or of a variable such as `$job`.
    fn variable(&self, name: &str) -> Expression;

    /// The output of a named template.
    fn include(&mut self, name: &str, context: Expression) -> Expression;

    /// Records that a value is changed in place.
    fn mutate(&mut self, target: &Expression);

    /// Records that a merge changes its first dictionary in place.
    fn merge_into(&mut self, target: &Expression);

    /// Counts work against the chart's limit, and returns whether it may be done.
    fn spend(&mut self, pieces: &[Piece]) -> bool;
}

pub(super) fn evaluate(tokens: &[Token<'_>], environment: &mut dyn Environment) -> Expression {
    pipeline(&mut tokens.iter().copied().peekable(), environment, 0)
}

type Tokens<'s, 'a> = std::iter::Peekable<std::iter::Copied<std::slice::Iter<'s, Token<'a>>>>;

/// Reads commands up to a closing parenthesis or the end.
fn pipeline(tokens: &mut Tokens<'_, '_>, environment: &mut dyn Environment, depth: usize) -> Expression {
    if depth > MAX_PARENTHESES {
        tokens.for_each(drop);
        return Expression::Unknown;
    }
    let mut result = None;
    loop {
        let function = match tokens.next_if(|it| matches!(it, Token::Word(word) if is_function(word))) {
            Some(Token::Word(name)) => name,
            _ => "",
        };
        let mut arguments = Vec::new();
        while let Some(token) = tokens.next_if(|it| !matches!(it, Token::Symbol("|" | ")"))) {
            arguments.push(operand(token, tokens, environment, depth));
        }
        arguments.extend(result);
        let value = call(function, &arguments, environment);
        if tokens.next() != Some(Token::Symbol("|")) {
            return value;
        }
        result = Some(value);
    }
}

fn is_function(word: &str) -> bool {
    word.starts_with(char::is_alphabetic) && !matches!(word, "true" | "false")
}

fn operand(
    token: Token<'_>,
    tokens: &mut Tokens<'_, '_>,
    environment: &mut dyn Environment,
    depth: usize,
) -> Expression {
    match token {
        Token::Symbol("(") => {
            let value = pipeline(tokens, environment, depth + 1);
            match tokens.next_if(|it| matches!(it, Token::Fields(_))) {
                Some(Token::Fields(fields)) => value.fields(fields),
                _ => value,
            }
        }
        Token::Word(word) if word.starts_with('.') => environment.variable(".").fields(word),
        Token::Word(word) if word.starts_with('$') => {
            let (name, fields) = word.split_once('.').unwrap_or((word, ""));
            environment.variable(name).fields(fields)
        }
        Token::Word(word) if is_function(word) => call(word, &[], environment),
        Token::Quoted(text) if text.contains('\\') || text.contains("{{") => Expression::Unknown,
        // Unlike the boolean and the number, these strings are not empty.
        Token::Quoted(text @ ("false" | "0")) => Expression::Formatted(Expression::literal(text).into()),
        Token::Word(text) | Token::Quoted(text) => Expression::literal(text),
        Token::Symbol(_) | Token::Fields(_) => Expression::Unknown,
    }
}

/// `function` is empty for a command that is only a value.
fn call(function: &str, arguments: &[Expression], environment: &mut dyn Environment) -> Expression {
    use Expression::{Formatted, Literal, Quoted, Rendered, Unknown};
    record_mutation(function, arguments, environment);
    let all = arguments.iter().cloned();
    let equal =
        |left: &Expression, right: &Expression| Expression::Equal([left.clone(), right.clone()].into());
    let merged = |merge| move |first, second| Expression::Merged(merge, [first, second].into()).limited();
    // The output of a named template is text already.
    let as_text = |kind: fn(Box<Expression>) -> Expression, value: &Expression| match value {
        Rendered(_) => value.clone(),
        _ => kind(value.clone().into()),
    };
    let result = match (function, arguments) {
        ("" | "trim" | "int" | "int64", [value]) | ("required", [_, value]) => value.clone(),
        ("deepCopy", [value]) => Expression::Copied(value.clone().into()),
        ("quote" | "squote", [value]) => as_text(Quoted, value),
        ("toString" | "print" | "toYaml" | "toJson", [value]) | ("tpl", [value, _]) => {
            as_text(Formatted, value)
        }
        ("printf", [Literal(format), value]) if matches!(format.as_str(), "%s" | "%q" | "%v") => {
            as_text(Formatted, value)
        }
        ("default", [fallback, value]) => value.clone().or(fallback.clone()),
        ("or" | "coalesce", _) => all.rev().reduce(|rest, first| first.or(rest)).unwrap_or(Unknown),
        ("and", _) => all.reduce(Expression::and).unwrap_or(Unknown),
        ("not" | "empty", [value]) => value.clone().negated(),
        ("ternary", [then, otherwise, condition]) => {
            Expression::choice(condition.clone(), then.clone(), otherwise.clone())
        }
        ("eq" | "ne", [Quoted(_), _] | [_, Quoted(_)]) => Unknown,
        ("eq", [left, right]) => equal(left, right),
        ("ne", [left, right]) => equal(left, right).negated(),
        ("hasKey", [parent, key]) => Expression::IsSet(lookup(parent, key).into()),
        ("index" | "get", _) => all.reduce(|parent, key| lookup(&parent, &key)).unwrap_or(Unknown),
        ("dict", _) | ("list", []) => dictionary(arguments),
        ("merge", _) => all.reduce(merged(Merge::FillEmpty)).unwrap_or(Unknown),
        ("mergeOverwrite", _) => all.rev().reduce(merged(Merge::Overwrite)).unwrap_or(Unknown),
        ("include" | "template", [Literal(name), context]) => environment.include(name, context.clone()),
        ("indent", [Literal(width), value]) => indented("", width, value, environment),
        ("nindent", [Literal(width), value]) => indented("\n", width, value, environment),
        _ => Unknown,
    };
    result.limited()
}

/// Whether a function merges its other arguments into the first.
pub(super) fn is_merge(function: &str) -> bool {
    matches!(function, "merge" | "mergeOverwrite" | "mustMerge" | "mustMergeOverwrite")
}

fn record_mutation(function: &str, arguments: &[Expression], environment: &mut dyn Environment) {
    match (function, arguments) {
        ("set" | "unset", [parent, key @ (Expression::Literal(_) | Expression::ItemKey(_)), ..]) => {
            environment.mutate(&lookup(parent, key));
        }
        ("set" | "unset", [parent, ..]) => environment.mutate(parent),
        (_, [target, ..]) if is_merge(function) => environment.merge_into(target),
        _ => {}
    }
}

fn lookup(parent: &Expression, key: &Expression) -> Expression {
    match key {
        Expression::Literal(key) => parent.member(&Step::Key(key.clone())),
        Expression::ItemKey(id) => parent.member(&Step::Item(*id)),
        _ => Expression::Unknown,
    }
}

fn dictionary(arguments: &[Expression]) -> Expression {
    let member = |pair: &[Expression]| match pair {
        [Expression::Literal(key), value] => Some((key.clone(), value.clone())),
        _ => None,
    };
    arguments.chunks(2).map(member).collect::<Option<_>>().map_or(Expression::Unknown, Expression::Dictionary)
}

fn indented(start: &str, width: &str, value: &Expression, environment: &mut dyn Environment) -> Expression {
    let Ok(width @ 0..=MAX_INDENT) = width.parse() else { return Expression::Unknown };
    let margin = " ".repeat(width);
    let mut pieces = vec![Piece::unconditional(Expression::Literal(format!("{start}{margin}")))];
    match value {
        Expression::Rendered(inner) if environment.spend(inner) => pieces.extend(inner.iter().cloned()),
        Expression::Rendered(_) => return Expression::Unknown,
        _ => pieces.push(Piece::unconditional(value.clone())),
    }
    for piece in &mut pieces[1..] {
        if let Expression::Literal(text) = &mut piece.expression {
            *text = text.replace('\n', &format!("\n{margin}"));
        }
    }
    Expression::Rendered(pieces.into())
}
