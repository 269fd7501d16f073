//! Decides which Java, Kotlin and Ruby code certainly runs. Conditions are never evaluated.

use crate::collect::CollectTree as _;
use crate::input::relevance::base_name;
use crate::input::source::{self, Sources};
use crate::parse::program::{Visit, walk};
use std::cmp::Reverse;
use std::collections::BTreeSet;
use syntax::ast::{Expr, ExprKind, Module, Span, Stmt, StmtKind};

const FILE: Span = Span { start: 0, end: usize::MAX };

/// Nested ranges, stored as each offset at which the innermost range changes, with the range that applies from there.
struct Nesting(Vec<(usize, Span)>);

impl Nesting {
    fn new(mut ranges: Vec<Span>) -> Self {
        ranges.sort_by_key(|it| (it.start, Reverse(it.end)));
        let (mut open, mut changes) = (Vec::<Span>::new(), Vec::new());
        for range in ranges.into_iter().chain([Span { start: usize::MAX, ..FILE }]) {
            while let Some(closed) = open.pop_if(|it| it.end <= range.start) {
                changes.push((closed.end, open.last().copied().unwrap_or(FILE)));
            }
            changes.push((range.start, range));
            open.push(range);
        }
        Nesting(changes)
    }

    fn at(&self, offset: usize) -> Span {
        self.0[..self.0.partition_point(|it| it.0 <= offset)].last().map_or(FILE, |it| it.1)
    }
}

/// The control flow of a file. Code is identified by its offset.
pub(super) struct Flow {
    /// What may be skipped: branches, loops, `try` blocks and functions.
    regions: Nesting,
    /// What may run at any time.
    functions: Nesting,
    /// Where each `return`, `break`, `continue` and `next` ends, in order.
    jumps: Vec<usize>,
    /// The start of the first such jump that is outside every function and block.
    exit: usize,
}

impl Flow {
    /// `runs_block` selects the calls that run their block exactly once.
    pub(super) fn new(text: &str, module: &Module, runs_block: impl Fn(&Expr) -> bool) -> Self {
        let [mut regions, mut functions, mut blocks, mut jumps]: [Vec<Span>; 4] = Default::default();
        let mut inline = BTreeSet::new();
        for node in walk(&module.body) {
            match node {
                Visit::Stmt(statement) => {
                    jumps.extend(is_jump(statement, text).then_some(statement.span));
                    match &statement.kind {
                        StmtKind::If { then, otherwise, .. } => {
                            regions.extend([then, otherwise].into_iter().filter_map(|it| extent(it)));
                        }
                        StmtKind::Other(parts) => regions.extend(parts.iter().filter_map(|it| extent(it))),
                        StmtKind::Function(_) => functions.push(statement.span),
                        StmtKind::Block(_) => blocks.push(statement.span),
                        _ => {}
                    }
                }
                Visit::Expr(expr) => match &expr.kind {
                    ExprKind::Call { arguments, .. } if runs_block(expr) => {
                        inline.extend(arguments.last().map(|it| it.value.span.start));
                    }
                    ExprKind::Function(_) if inline.contains(&expr.span.start) => blocks.push(expr.span),
                    ExprKind::Function(_) => functions.push(expr.span),
                    ExprKind::Conditional(_, then, otherwise) => regions.extend([then.span, otherwise.span]),
                    ExprKind::Binary("&&" | "||" | "and" | "or" | "?:", _, it) => regions.push(it.span),
                    ExprKind::Other(body) => regions.extend(extent(body)),
                    _ => {}
                },
            }
        }
        let bodies = Nesting::new([&functions[..], &blocks[..]].concat());
        let exit =
            jumps.iter().map(|it| it.start).filter(|it| bodies.at(*it) == FILE).min().unwrap_or(usize::MAX);
        regions.extend(&functions);
        let functions = Nesting::new(functions);
        // A block may be left early, unless the jump is in a function of its own.
        let own: BTreeSet<_> = jumps.iter().map(|it| (functions.at(it.start).start, it.start)).collect_tree();
        regions.extend(blocks.into_iter().filter(|block| {
            let function = functions.at(block.start).start;
            own.range((function, block.start)..(function, block.end.max(block.start))).next().is_some()
        }));
        let mut jumps: Vec<_> = jumps.iter().map(|it| it.end).collect();
        jumps.sort_unstable();
        Flow { regions: Nesting::new(regions), functions, jumps, exit }
    }

    /// Whether loading the file certainly runs the code at this offset.
    pub(super) fn always_runs(&self, at: usize) -> bool {
        self.regions.at(at) == FILE && at <= self.exit
    }

    /// Whether `later` runs whenever `earlier` has run.
    pub(super) fn follows(&self, earlier: usize, later: usize) -> bool {
        let jumps_before = |at| self.jumps.partition_point(|it| *it <= at);
        self.regions.at(earlier) == self.regions.at(later) && jumps_before(earlier) == jumps_before(later)
    }

    /// Whether `earlier` has run whenever `later` runs.
    pub(super) fn precedes(&self, earlier: usize, later: usize) -> bool {
        earlier < later && later < self.regions.at(earlier).end
    }

    /// The innermost function around this offset; `None` outside of any function.
    pub(super) fn function(&self, at: usize) -> Option<Span> {
        Some(self.functions.at(at)).filter(|it| *it != FILE)
    }
}

fn extent(body: &[Stmt]) -> Option<Span> {
    // Ruby's modifiers put a loop's condition after its body.
    let start = body.iter().map(|it| it.span.start).min()?;
    Some(Span { start, end: body.iter().map(|it| it.span.end).max()? })
}

/// Whether a statement is a `return`, `break`, `continue` or `next`. The keyword is checked because the last expression of a
/// method or lambda is parsed as a `Return` too.
fn is_jump(statement: &Stmt, text: &str) -> bool {
    let rest = text.get(statement.span.start..).unwrap_or_default();
    let starts_with = |keyword: &&str| {
        rest.strip_prefix(keyword)
            .is_some_and(|it| !it.starts_with(|it: char| it.is_alphanumeric() || it == '_'))
    };
    matches!(statement.kind, StmtKind::Return(_) | StmtKind::Other(_))
        && ["return", "break", "continue", "next"].iter().any(starts_with)
}

/// The name of an unknown value, with the line that makes it unknown.
pub(super) fn located(name: &str, span: source::Span, sources: &Sources) -> String {
    let Some(file) = sources.get(span.file) else { return name.to_owned() };
    format!("{name} ({}:{})", base_name(&file.name), file.locate(span).line)
}
