//! Renders templates without values: every branch is output, each piece with its conditions.

use super::actions::{self, Action, Part, Token};
use super::blocks::{Definitions, interrupted_loops, without_definitions};
use super::expression::{Condition, Expression, LoopId, Piece, Step};
use super::mutations::Mutations;
use super::pipeline::{self, Environment};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Named templates can include each other without end, so the work for a chart is limited.
const MAX_WORK: usize = 4_000_000;
const TEXT_BYTES_PER_WORK: usize = 32;
const MAX_INCLUDE_DEPTH: usize = 12;
const MAX_CONDITIONS: usize = 64;

pub(super) struct Rendered<'a> {
    /// The name and the output of each template.
    pub(super) outputs: Vec<(&'a str, Vec<Piece>)>,
    pub(super) mutations: Mutations,
}

/// Returns `None` if the chart exceeds a limit.
pub(super) fn render(templates: &BTreeMap<String, String>) -> Option<Rendered<'_>> {
    let (mut definitions, mut bodies) = (BTreeMap::new(), Vec::new());
    for (name, text) in templates {
        let body = without_definitions(actions::split(text), &mut definitions);
        if is_manifest(name) {
            bodies.push((name.as_str(), body));
        }
    }
    let mut chart = Chart { definitions: &definitions, work: 0, loops: 0, mutations: Mutations::default() };
    let outputs =
        bodies.iter().map(|(name, body)| (*name, Renderer::run(&mut chart, body, Expression::Root, 0)));
    let outputs = outputs.collect();
    (chart.work <= MAX_WORK).then_some(Rendered { outputs, mutations: chart.mutations })
}

/// Helm takes only the definitions from a file whose name starts with `_`, and installs nothing from the notes.
fn is_manifest(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path);
    !name.starts_with('_') && name != "NOTES.txt"
}

/// What the templates of a chart share.
struct Chart<'a> {
    definitions: &'a Definitions<'a>,
    work: usize,
    loops: LoopId,
    mutations: Mutations,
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
    /// Whether the current action assigns to `$_`, and so is there only for what it changes in place.
    discards_result: bool,
}

impl<'c, 'a> Renderer<'c, 'a> {
    fn run(
        chart: &'c mut Chart<'a>,
        parts: &[Part<'a>],
        context: Expression,
        include_depth: usize,
    ) -> Vec<Piece> {
        let (variables, blocks, conditions, output, discards_result) = Default::default();
        let mut renderer =
            Renderer { chart, include_depth, variables, blocks, conditions, output, discards_result };
        renderer.declare("$", context.clone());
        renderer.declare(".", context);
        let interrupted = interrupted_loops(parts);
        for (index, part) in parts.iter().enumerate() {
            if renderer.conditions.len() > MAX_CONDITIONS {
                renderer.chart.work = MAX_WORK + 1;
            }
            if renderer.chart.work > MAX_WORK {
                break;
            }
            match part {
                Part::Text(text, line) => {
                    let line = (include_depth == 0).then_some(*line);
                    renderer.print(&[Piece { line, ..Piece::unconditional(Expression::literal(text)) }]);
                }
                Part::Action(action) => renderer.act(action, interrupted.contains(&index)),
            }
        }
        renderer.output
    }

    fn act(&mut self, action: &Action<'a>, is_interrupted_loop: bool) {
        let tokens = &action.tokens[..];
        self.chart.work += tokens.len();
        self.discards_result = tokens.first() == Some(&Token::Word("$_"));
        match tokens {
            [Token::Word(keyword @ ("if" | "with" | "range" | "block")), rest @ ..] => {
                let (conditions, variables) = (self.conditions.len(), self.variables.len());
                if is_interrupted_loop {
                    // Which of its items are rendered is unknown.
                    self.conditions.push(Arc::new(Condition::NotEmpty(Expression::Unknown)));
                }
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
            [Token::Word("break" | "continue" | "fail"), ..] => {}
            _ => match pipeline::evaluate(tokens, self) {
                Expression::Rendered(pieces) => self.print(&pieces),
                Expression::Unknown if action.starts_line => {
                    self.print(&[Piece::unconditional(Expression::UnknownLines)]);
                }
                value => self.print(&[Piece::unconditional(value)]),
            },
        }
        self.forget_changed_variables(tokens);
    }

    /// A dictionary that the template has built is unknown once it is changed in place. `Mutations` has the chart's values.
    fn forget_changed_variables(&mut self, tokens: &[Token<'a>]) {
        for pair in tokens.windows(2) {
            let [Token::Word(function), Token::Word(target)] = *pair else { continue };
            let is_change =
                matches!(function, "set" | "unset") || (pipeline::is_merge(function) && self.discards_result);
            let name = if target.starts_with('.') { "." } else { target.split('.').next().unwrap_or(target) };
            let is_built = !matches!(self.variable(name), Expression::Root | Expression::Value(_));
            if is_change && is_built {
                self.assign(name, Expression::Unknown);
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

    fn print(&mut self, pieces: &[Piece]) {
        if !self.spend(pieces) {
            return;
        }
        for piece in pieces {
            let conditions = [&self.conditions[..], &piece.conditions[..]].concat();
            self.output.push(Piece { conditions, expression: piece.expression.clone(), line: piece.line });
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

    fn mutate(&mut self, target: &Expression) {
        self.chart.mutations.add(target);
    }

    /// A template that keeps the result reads that, and not the target. But a loop's next item sees a target that the items share.
    fn merge_into(&mut self, target: &Expression) {
        let innermost_loop = self.conditions.iter().rev().find_map(|it| match **it {
            Condition::Each(id, _) => Some(id),
            Condition::NotEmpty(_) => None,
        });
        let is_shared_by_items = innermost_loop.is_some_and(|id| !target.depends_on_item(id));
        if self.discards_result || is_shared_by_items {
            self.mutate(target);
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
