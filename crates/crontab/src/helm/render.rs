//! Renders templates without values: every branch is output, each piece with its conditions.

use super::actions::{self, Part, Token};
use super::expression::{Condition, Expression, LoopId, Piece, Step};
use super::pipeline::{self, Environment};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Named templates can include each other without end, so the work for a chart is limited.
const MAX_WORK: usize = 4_000_000;
const TEXT_BYTES_PER_WORK: usize = 32;
const MAX_INCLUDE_DEPTH: usize = 12;
const MAX_CONDITIONS: usize = 64;

/// The output of each template, or `None` if the chart exceeds a limit.
pub(super) fn render(templates: &[String]) -> Option<Vec<Vec<Piece>>> {
    let mut definitions = BTreeMap::new();
    let bodies: Vec<_> =
        templates.iter().map(|it| without_definitions(actions::split(it), &mut definitions)).collect();
    let mut chart = Chart { definitions: &definitions, work: 0, loops: 0 };
    let outputs = bodies.iter().map(|it| Renderer::run(&mut chart, it, Expression::Root, 0)).collect();
    (chart.work <= MAX_WORK).then_some(outputs)
}

type Definitions<'a> = BTreeMap<&'a str, Vec<Part<'a>>>;

/// Moves the body of each `define` to `definitions`.
fn without_definitions<'a>(parts: Vec<Part<'a>>, definitions: &mut Definitions<'a>) -> Vec<Part<'a>> {
    let (mut body, mut parts) = (Vec::new(), parts.into_iter());
    while let Some(part) = parts.next() {
        if let Part::Action(tokens) = &part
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
    let Part::Action(tokens) = part else { return 0 };
    match tokens.first() {
        Some(Token::Word("if" | "with" | "range" | "block")) => 1,
        Some(Token::Word("end")) => -1,
        _ => 0,
    }
}

/// What the templates of a chart share.
struct Chart<'a> {
    definitions: &'a Definitions<'a>,
    work: usize,
    loops: LoopId,
}

struct Variable<'a> {
    name: &'a str,
    value: Expression,
    /// How many conditions were around its declaration.
    depth: usize,
}

/// An open `if`, `with` or `range`.
struct Block {
    /// How many conditions and variables there were before it.
    conditions: usize,
    variables: usize,
    /// What must not be empty for its current branch.
    subject: Expression,
}

/// The state of one template or `include`.
struct Renderer<'c, 'a> {
    chart: &'c mut Chart<'a>,
    include_depth: usize,
    /// `.` is among them.
    variables: Vec<Variable<'a>>,
    blocks: Vec<Block>,
    conditions: Vec<Arc<Condition>>,
    output: Vec<Piece>,
}

impl<'c, 'a> Renderer<'c, 'a> {
    fn run(
        chart: &'c mut Chart<'a>,
        parts: &[Part<'a>],
        context: Expression,
        include_depth: usize,
    ) -> Vec<Piece> {
        let (variables, blocks, conditions, output) = Default::default();
        let mut renderer = Renderer { chart, include_depth, variables, blocks, conditions, output };
        renderer.declare("$", context.clone());
        renderer.declare(".", context);
        for part in parts {
            if renderer.conditions.len() > MAX_CONDITIONS {
                renderer.chart.work = MAX_WORK + 1;
            }
            if renderer.chart.work > MAX_WORK {
                break;
            }
            match part {
                Part::Text(text) => renderer.print(Expression::literal(text)),
                Part::Action(tokens) => renderer.act(tokens),
            }
        }
        renderer.output
    }

    fn act(&mut self, tokens: &[Token<'a>]) {
        self.chart.work += tokens.len();
        // `set` and `unset` change a dictionary in place.
        for pair in tokens.windows(2) {
            if let [Token::Word("set" | "unset"), Token::Word(name)] = pair
                && name.starts_with('$')
                && *name != "$"
            {
                self.assign(name, Expression::Unknown);
            }
        }
        match tokens {
            [Token::Word(keyword @ ("if" | "with" | "range" | "block")), rest @ ..] => {
                let (conditions, variables) = (self.conditions.len(), self.variables.len());
                let subject = self.enter_branch(keyword, rest);
                self.blocks.push(Block { conditions, variables, subject });
            }
            [Token::Word("else"), rest @ ..] => self.enter_else(rest),
            [Token::Word("end")] => {
                if let Some(block) = self.blocks.pop() {
                    self.conditions.truncate(block.conditions);
                    self.variables.truncate(block.variables);
                }
            }
            [Token::Word(name), Token::Symbol(":="), rest @ ..] => {
                let value = pipeline::evaluate(rest, self);
                self.declare(name, value);
            }
            [Token::Word(name), Token::Symbol("="), rest @ ..] => {
                let value = pipeline::evaluate(rest, self);
                self.assign(name, value);
            }
            _ => {
                let value = pipeline::evaluate(tokens, self);
                self.print(value);
            }
        }
    }

    /// Adds the branch's condition and variables, and returns its subject.
    fn enter_branch(&mut self, keyword: &str, tokens: &[Token<'a>]) -> Expression {
        let (key_name, item_name, rest) = match tokens {
            [Token::Word(key), Token::Symbol(","), Token::Word(item), Token::Symbol(":="), rest @ ..] => {
                (Some(*key), Some(*item), rest)
            }
            [Token::Word(item), Token::Symbol(":="), rest @ ..] => (None, Some(*item), rest),
            _ => (None, None, tokens),
        };
        let subject = pipeline::evaluate(rest, self);
        let mut item = subject.clone();
        if keyword == "range" {
            self.chart.loops += 1;
            let id = self.chart.loops;
            self.conditions.push(Arc::new(Condition::Each(id, subject.clone())));
            item = subject.member(&Step::Item(id));
            if let Some(name) = key_name {
                self.declare(name, Expression::ItemKey(id));
            }
        } else {
            self.conditions.push(Arc::new(Condition::NotEmpty(subject.clone())));
        }
        if let Some(name) = item_name {
            self.declare(name, item.clone());
        }
        if keyword != "if" {
            self.declare(".", item);
        }
        subject
    }

    fn enter_else(&mut self, tokens: &[Token<'a>]) {
        let Some(mut block) = self.blocks.pop() else { return };
        self.variables.truncate(block.variables);
        self.conditions.pop();
        self.conditions.push(Arc::new(Condition::NotEmpty(block.subject.clone().negated())));
        if let [Token::Word(keyword), rest @ ..] = tokens {
            block.subject = self.enter_branch(keyword, rest);
        }
        self.blocks.push(block);
    }

    fn declare(&mut self, name: &'a str, value: Expression) {
        self.variables.push(Variable { name, value, depth: self.conditions.len() });
    }

    /// The variable keeps its value unless the conditions since its declaration hold.
    fn assign(&mut self, name: &str, mut value: Expression) {
        let Some(variable) = self.variables.iter_mut().rfind(|it| it.name == name) else { return };
        for condition in self.conditions.iter().skip(variable.depth) {
            value = match &**condition {
                Condition::NotEmpty(it) => Expression::choice(it.clone(), value, variable.value.clone()),
                Condition::Each(..) => Expression::Unknown,
            };
        }
        variable.value = value;
    }

    fn print(&mut self, expression: Expression) {
        let pieces = match expression {
            Expression::Rendered(pieces) => pieces,
            _ => Arc::from([Piece { conditions: Vec::new(), expression }]),
        };
        if !self.spend(&pieces) {
            return;
        }
        for piece in pieces.iter() {
            let conditions = [&self.conditions[..], &piece.conditions[..]].concat();
            self.output.push(Piece { conditions, expression: piece.expression.clone() });
        }
    }
}

impl Environment for Renderer<'_, '_> {
    fn variable(&self, name: &str) -> Expression {
        self.variables.iter().rfind(|it| it.name == name).map_or(Expression::Unknown, |it| it.value.clone())
    }

    fn include(&mut self, name: &str, context: Expression) -> Expression {
        match self.chart.definitions.get(name) {
            Some(parts) if self.include_depth < MAX_INCLUDE_DEPTH => {
                Expression::Rendered(Renderer::run(self.chart, parts, context, self.include_depth + 1).into())
            }
            _ => Expression::Unknown,
        }
    }

    fn spend(&mut self, pieces: &[Piece]) -> bool {
        for piece in pieces {
            self.chart.work += 1 + piece.conditions.len();
            if let Expression::Literal(text) = &piece.expression {
                self.chart.work += text.len() / TEXT_BYTES_PER_WORK;
            }
        }
        self.chart.work <= MAX_WORK
    }
}
