//! Turns the pipeline of an action into an expression. The result of a function that is not listed here is unknown.

use super::actions::Token;
use super::expression::{Expression, Piece, Step};

const MAX_PARENTHESES: usize = 16;
const MAX_INDENT: usize = 100;

/// The functions that do not change what YAML reads from their one argument.
const PASS_THROUGH: [&str; 11] =
    ["", "quote", "squote", "toString", "print", "trim", "int", "int64", "toYaml", "toJson", "deepCopy"];

/// What a pipeline needs from the template around it.
pub(super) trait Environment {
    /// The value of `.` or of a variable such as `$job`.
    fn variable(&self, name: &str) -> Expression;

    /// The output of a named template.
    fn include(&mut self, name: &str, context: Expression) -> Expression;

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
        Token::Word(text) | Token::Quoted(text) => Expression::literal(text),
        Token::Symbol(_) | Token::Fields(_) => Expression::Unknown,
    }
}

/// `function` is empty for a command that is only a value.
fn call(function: &str, arguments: &[Expression], environment: &mut dyn Environment) -> Expression {
    use Expression::{Literal, Unknown};
    let all = arguments.iter().cloned();
    let equal =
        |left: &Expression, right: &Expression| Expression::Equal([left.clone(), right.clone()].into());
    let merged = |first, second| Expression::Merged([first, second].into()).limited();
    let result = match (function, arguments) {
        (_, [value]) if PASS_THROUGH.contains(&function) => value.clone(),
        ("required", [_, value]) | ("tpl", [value, _]) => value.clone(),
        ("printf", [Literal(format), value]) if matches!(format.as_str(), "%s" | "%q" | "%v") => {
            value.clone()
        }
        ("default", [fallback, value]) => value.clone().or(fallback.clone()),
        ("or" | "coalesce", _) => all.rev().reduce(|rest, first| first.or(rest)).unwrap_or(Unknown),
        ("and", _) => all.reduce(Expression::and).unwrap_or(Unknown),
        ("not" | "empty", [value]) => value.clone().negated(),
        ("ternary", [then, otherwise, condition]) => {
            Expression::choice(condition.clone(), then.clone(), otherwise.clone())
        }
        ("eq", [left, right]) => equal(left, right),
        ("ne", [left, right]) => equal(left, right).negated(),
        ("hasKey", [parent, key]) => Expression::IsSet(lookup(parent, key).into()),
        ("index" | "get", _) => all.reduce(|parent, key| lookup(&parent, &key)).unwrap_or(Unknown),
        ("dict", _) | ("list", []) => dictionary(arguments),
        ("merge", _) => all.reduce(merged).unwrap_or(Unknown),
        ("mergeOverwrite", _) => all.rev().reduce(merged).unwrap_or(Unknown),
        ("include" | "template", [Literal(name), context]) => environment.include(name, context.clone()),
        ("indent", [Literal(width), value]) => indented("", width, value, environment),
        ("nindent", [Literal(width), value]) => indented("\n", width, value, environment),
        _ => Unknown,
    };
    result.limited()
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
    let unconditional = |expression| Piece { conditions: Vec::new(), expression };
    let mut pieces = vec![unconditional(Expression::Literal(format!("{start}{margin}")))];
    match value {
        Expression::Rendered(inner) if environment.spend(inner) => pieces.extend(inner.iter().cloned()),
        Expression::Rendered(_) => return Expression::Unknown,
        _ => pieces.push(unconditional(value.clone())),
    }
    for piece in &mut pieces[1..] {
        if let Expression::Literal(text) = &mut piece.expression {
            *text = text.replace('\n', &format!("\n{margin}"));
        }
    }
    Expression::Rendered(pieces.into())
}
