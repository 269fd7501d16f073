//! What an action yields, in terms of the chart's values.

use std::sync::Arc;

/// A larger expression is unknown. Without a limit, each assignment could double the size.
const MAX_SIZE: usize = 200;

/// Identifies one `range`.
pub(crate) type LoopId = usize;

/// One level of a path into the values.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Step {
    Key(String),
    /// The key or index of a loop's current item.
    Item(LoopId),
}

/// What must hold for a part of a template to be rendered.
#[derive(PartialEq, Eq, Debug)]
pub(crate) enum Condition {
    NotEmpty(Expression),
    /// The part is rendered once for each item of this collection.
    Each(LoopId, Expression),
}

/// Text or a printed value, with the conditions of the blocks around it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Piece {
    pub(crate) conditions: Vec<Arc<Condition>>,
    pub(crate) expression: Expression,
    /// The line on which it starts, if it is text of the template's own file.
    pub(super) line: Option<u32>,
}

impl Piece {
    pub(super) fn unconditional(expression: Expression) -> Self {
        Piece { conditions: Vec::new(), expression, line: None }
    }
}

/// When a member of the first of two merged dictionaries has precedence.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Merge {
    /// If it is not empty, as with `merge`.
    FillEmpty,
    /// If it is set, even to `false`, as with `mergeOverwrite`.
    Overwrite,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Expression {
    Unknown,
    /// The unknown output of an action on a line of its own, which can start new lines.
    UnknownLines,
    /// The top-level context, which has `Values`.
    Root,
    Literal(String),
    /// A member that a dictionary does not have.
    Absent,
    Value(Vec<Step>),
    /// The key or index of a loop's current item.
    ItemKey(LoopId),
    Dictionary(Vec<(String, Expression)>),
    /// Two merged dictionaries, or the same member of both.
    Merged(Merge, Box<[Expression; 2]>),
    /// A condition, the result if it is not empty, and the result if it is.
    Choice(Box<[Expression; 3]>),
    Equal(Box<[Expression; 2]>),
    IsSet(Box<Expression>),
    /// A copy of a value, which a template can change without changing the original.
    Copied(Box<Expression>),
    /// A value in quotes. YAML reads the same value from it, but an `if` takes it for text.
    Quoted(Box<Expression>),
    /// The same for a value that is turned into text without quotes.
    Formatted(Box<Expression>),
    /// The output of `include` or `indent`.
    Rendered(Arc<[Piece]>),
}

impl Expression {
    pub(super) fn literal(text: &str) -> Self {
        Expression::Literal(text.to_owned())
    }

    pub(super) fn choice(condition: Self, then: Self, otherwise: Self) -> Self {
        Expression::Choice(Box::new([condition, then, otherwise])).limited()
    }

    pub(super) fn or(self, fallback: Self) -> Self {
        Expression::choice(self.clone(), self, fallback)
    }

    pub(super) fn and(self, other: Self) -> Self {
        Expression::choice(self, other, Expression::literal("false"))
    }

    pub(super) fn negated(self) -> Self {
        Expression::choice(self, Expression::literal("false"), Expression::literal("true"))
    }

    pub(super) fn limited(self) -> Self {
        if self.size() > MAX_SIZE { Expression::Unknown } else { self }
    }

    fn size(&self) -> usize {
        let size_of_parts = match self {
            Expression::Value(steps) => steps.len(),
            Expression::Dictionary(members) => members.iter().map(|it| it.1.size()).sum(),
            Expression::Merged(_, parts) | Expression::Equal(parts) => parts.iter().map(Self::size).sum(),
            Expression::Choice(parts) => parts.iter().map(Self::size).sum(),
            Expression::IsSet(value)
            | Expression::Copied(value)
            | Expression::Quoted(value)
            | Expression::Formatted(value) => value.size(),
            _ => 0,
        };
        1 + size_of_parts
    }

    pub(super) fn member(&self, step: &Step) -> Self {
        match (self, step) {
            (Expression::Root, Step::Key(key)) if key == "Values" => Expression::Value(Vec::new()),
            (Expression::Value(steps), _) => {
                Expression::Value(steps.iter().chain([step]).cloned().collect()).limited()
            }
            (Expression::Dictionary(members), Step::Key(key)) => {
                members.iter().rfind(|it| it.0 == *key).map_or(Expression::Absent, |it| it.1.clone())
            }
            (Expression::Absent, _) => Expression::Absent,
            (Expression::Merged(merge, parts), _) => {
                Expression::Merged(*merge, parts.each_ref().map(|it| it.member(step)).into()).limited()
            }
            // The text that `toYaml` makes of a map has the same members.
            (Expression::Formatted(value), _) => value.member(step),
            (Expression::Copied(value), _) => Expression::Copied(value.member(step).into()),
            (Expression::Choice(parts), _) => {
                Expression::choice(parts[0].clone(), parts[1].member(step), parts[2].member(step))
            }
            _ => Expression::Unknown,
        }
    }

    /// Follows fields such as `.backup.schedule`.
    pub(super) fn fields(self, fields: &str) -> Self {
        let keys = fields.split('.').filter(|it| !it.is_empty());
        keys.fold(self, |parent, key| parent.member(&Step::Key(key.to_owned())))
    }

    /// Whether this may be the current item of a loop, or a value in it.
    pub(super) fn depends_on_item(&self, id: LoopId) -> bool {
        self.printed_paths().into_iter().flatten().any(|step| matches!(step, Step::Item(it) if *it == id))
    }

    /// The paths of the values that this may be.
    pub(super) fn printed_paths(&self) -> Vec<&[Step]> {
        match self {
            Expression::Value(steps) => vec![steps],
            Expression::Choice(parts) => parts[1..].iter().flat_map(Self::printed_paths).collect(),
            Expression::Merged(_, parts) => parts.iter().flat_map(Self::printed_paths).collect(),
            Expression::Copied(value) | Expression::Quoted(value) | Expression::Formatted(value) => {
                value.printed_paths()
            }
            _ => Vec::new(),
        }
    }
}

/// The keys of a path, up to its first loop.
pub(super) fn fixed_keys(path: &[Step]) -> Vec<String> {
    let key = |step: &Step| match step {
        Step::Key(key) => Some(key.clone()),
        Step::Item(_) => None,
    };
    path.iter().map_while(key).collect()
}
