//! Indexes a Java or Kotlin file for the Spring reader: its calls, annotations and bean definitions.

use super::flow::Flow;
use super::spring_objects::Uses;
use crate::collect::CollectTree as _;
use crate::input::source::{SourceFile, Sources, Span};
use crate::parse::program::{self, Language, Program, Visit, is_module, nearest, walk};
use crate::tree::{Node, Value};
use std::collections::{BTreeMap, BTreeSet};
use syntax::ast::{self, Declaration, Entry, Expr, ExprKind, Function, Stmt, StmtKind};

/// The most variables and methods that are followed from a use to a constructor.
pub(super) const MAX_STEPS: usize = 8;

/// A call, a constructor call or an annotation.
#[derive(Clone, Copy)]
pub(super) struct Call<'a> {
    pub(super) whole: &'a Expr,
    pub(super) callee: &'a Expr,
    pub(super) arguments: &'a [Entry],
}

/// The unqualified name of a variable, a member or a class.
pub(super) fn simple_name(expr: &Expr) -> &str {
    if let ExprKind::Name(name) | ExprKind::Member(_, name) = &expr.kind { name } else { "" }
}

pub(super) fn receiver(expr: &Expr) -> Option<&Expr> {
    if let ExprKind::Member(object, _) = &expr.kind { Some(object) } else { None }
}

/// The name in `name` or `this.name`.
pub(super) fn own_name(expr: &Expr) -> Option<&str> {
    let is_own = receiver(expr).is_none_or(|it| simple_name(it) == "this");
    Some(simple_name(expr)).filter(|it| is_own && !it.is_empty())
}

impl<'a> Call<'a> {
    pub(super) fn of(whole: &'a Expr) -> Option<Self> {
        let ExprKind::Call { callee, arguments } = &whole.kind else { return None };
        Some(Call { whole, callee, arguments })
    }

    /// The first annotation with one of these names. It may have no parentheses.
    pub(super) fn annotation(annotations: &'a [Expr], names: &[&str]) -> Option<Self> {
        let call = |whole| Call::of(whole).unwrap_or(Call { whole, callee: whole, arguments: &[] });
        annotations.iter().map(call).find(|it| it.is(names))
    }

    pub(super) fn name(&self) -> &'a str {
        simple_name(self.callee)
    }

    pub(super) fn is(&self, names: &[&str]) -> bool {
        names.contains(&self.name())
    }

    pub(super) fn argument(&self, index: usize) -> Option<&'a Expr> {
        self.arguments.get(index).map(|it| &it.value)
    }

    /// The receiver and the block of Kotlin's `apply` or `also`, which run the block and return the receiver.
    pub(super) fn scope_function(&self) -> Option<(&'a Expr, &'a Expr)> {
        let block = self.argument(0).filter(|it| matches!(it.kind, ExprKind::Function(_)));
        receiver(self.callee).zip(block).filter(|_| self.is(&["apply", "also"]))
    }

    pub(super) fn attribute(&self, name: &str) -> Option<&'a Expr> {
        let is_named = |key: &Expr| matches!(&key.kind, ExprKind::String(key) if key == name);
        self.arguments.iter().find(|it| it.key.as_ref().is_some_and(is_named)).map(|it| &it.value)
    }
}

#[derive(Default)]
struct Variable<'a> {
    declaration: Option<&'a Declaration>,
    /// Every assigned value. `None` is an argument, an injected value, or an assignment that is compound or may not run.
    values: Vec<Option<&'a Expr>>,
}

/// The scope of a class or a function. The first in `Source::scopes` is the whole file.
#[derive(Default)]
struct Scope<'a> {
    end: usize,
    parent: Option<usize>,
    is_class: bool,
    variables: BTreeMap<&'a str, Variable<'a>>,
}

pub(super) struct Source<'a> {
    pub(super) file: &'a SourceFile,
    sources: &'a Sources,
    /// Every call, ordered by where its name ends.
    pub(super) calls: Vec<Call<'a>>,
    /// The target and the value of each assignment.
    pub(super) assignments: Vec<(&'a Expr, &'a Expr)>,
    /// The annotations of each class and method.
    pub(super) annotations: Vec<&'a [Expr]>,
    /// Where each base class's constructor call starts.
    pub(super) bases: BTreeSet<usize>,
    pub(super) has_imports: bool,
    /// The file's identifiers, types and imported packages. Comments and strings are excluded.
    names: BTreeSet<&'a str>,
    methods: BTreeMap<&'a str, Vec<&'a Function>>,
    /// The result of each method that has one `return`.
    results: BTreeMap<&'a str, &'a Expr>,
    scopes: Vec<Scope<'a>>,
    /// The innermost scope of each name, by its offset.
    uses: BTreeMap<usize, usize>,
    /// The evaluated arguments and assigned values.
    values: BTreeMap<Span, &'a Node>,
    pub(super) flow: Flow,
    /// What the file does with each object.
    pub(super) objects: Uses<'a>,
    /// The call of `apply` or `also` that each block belongs to, by the block's offset.
    blocks: BTreeMap<usize, Call<'a>>,
    /// Where each constructor and `@PostConstruct` method starts.
    constructors: BTreeSet<usize>,
}

impl<'a> Source<'a> {
    pub(super) fn new(file: &'a SourceFile, program: &'a Program, sources: &'a Sources) -> Self {
        let nodes = program.statements.iter().flat_map(program::Statement::nodes);
        let nodes = nodes.flat_map(|it| it.members().iter().map(|it| &it.node).chain([it]));
        let runs_block = |expr: &Expr| {
            let parts = Call::of(expr).and_then(|it| it.scope_function());
            let between =
                parts.and_then(|(object, block)| file.text().get(object.span.end..block.span.start));
            between.is_some_and(|it| !it.contains("?."))
        };
        let mut source = Source {
            file,
            sources,
            calls: Vec::new(),
            assignments: Vec::new(),
            annotations: Vec::new(),
            bases: BTreeSet::new(),
            has_imports: false,
            names: BTreeSet::new(),
            methods: BTreeMap::new(),
            results: BTreeMap::new(),
            scopes: vec![Scope { end: usize::MAX, is_class: true, ..Scope::default() }],
            uses: BTreeMap::new(),
            values: nodes.map(|it| (it.span, it)).collect_tree(),
            flow: Flow::new(file.text(), &program.module, runs_block),
            objects: Uses::default(),
            blocks: BTreeMap::new(),
            constructors: BTreeSet::new(),
        };
        let (mut scope, mut writes) = (0, Vec::new());
        for node in walk(&program.module.body) {
            let span = match node {
                Visit::Stmt(it) => it.span,
                Visit::Expr(it) => it.span,
            };
            while source.scopes[scope].end <= span.start {
                scope = source.scopes[scope].parent.unwrap_or(0);
            }
            if let Visit::Expr(Expr { kind: ExprKind::Assign(operator, target, value), .. }) = node {
                source.assignments.push((target, value));
                writes.push((&**target, (*operator == "=").then_some(&**value)));
            }
            scope = source.add(node, span, scope);
        }
        for (target, value) in writes {
            let Some(name) = own_name(target) else { continue };
            let scope = source.scope_of(target).unwrap_or(0);
            // A field's value counts only if construction always assigns it; locals are always assigned before use.
            let value = value.filter(|_| !source.scopes[scope].is_class || source.initializes(target));
            source.scopes[scope].variables.entry(name).or_default().values.push(value);
        }
        source.calls.sort_by_key(|it| it.callee.span.end);
        source.objects = Uses::new(&source, &program.module.body);
        source
    }

    /// Whether this code runs whenever its class is instantiated.
    fn initializes(&self, expr: &Expr) -> bool {
        let at = expr.span.start;
        let constructor = self.flow.function(at).filter(|it| self.constructors.contains(&it.start));
        constructor.map_or(self.flow.always_runs(at), |it| self.flow.follows(it.start, at))
    }

    /// Indexes a node, and returns the scope of its children.
    fn add(&mut self, node: Visit<'a>, span: ast::Span, scope: usize) -> usize {
        let inner = |is_class| Scope { end: span.end, parent: Some(scope), is_class, ..Scope::default() };
        match node {
            Visit::Stmt(Stmt { kind: StmtKind::Class(class), .. })
            | Visit::Expr(Expr { kind: ExprKind::Class(class), .. }) => {
                self.names.insert(&class.name);
                self.annotations.push(&class.decorators);
                self.bases.extend(class.bases.iter().map(|it| it.span.start));
                self.scopes.push(inner(true));
                return self.scopes.len() - 1;
            }
            Visit::Stmt(Stmt { kind: StmtKind::Function(function), .. })
            | Visit::Expr(Expr { kind: ExprKind::Function(function), .. }) => {
                self.names.extend([function.name.as_str(), self.type_name(function.returns)]);
                self.annotations.push(&function.decorators);
                self.methods.entry(&function.name).or_default().push(function);
                self.results.extend(returned(&function.body).map(|it| (function.name.as_str(), it)));
                self.scopes.push(inner(false));
                for parameter in &function.parameters {
                    self.declare(self.scopes.len() - 1, parameter).push(None);
                }
                if function.name == "constructor"
                    || (function.returns.is_none() && function.name.starts_with(char::is_uppercase))
                    || Call::annotation(&function.decorators, &["PostConstruct"]).is_some()
                {
                    self.constructors.insert(span.start);
                }
                if let Some(call) = self.blocks.get(&span.start) {
                    let implicit = if call.is(&["apply"]) { "this" } else { "it" };
                    let name = function.parameters.first().map_or(implicit, |it| simple_name(&it.target));
                    let block = self.scopes.len() - 1;
                    self.scopes[block].variables.entry(name).or_default().values =
                        vec![receiver(call.callee)];
                }
                return self.scopes.len() - 1;
            }
            Visit::Stmt(Stmt { kind: StmtKind::Declare(it), .. }) => {
                let is_injected =
                    Call::annotation(&it.decorators, &["Autowired", "Inject", "Value"]).is_some();
                self.declare(scope, it).extend(it.value.as_ref().map(|it| (!is_injected).then_some(it)));
            }
            Visit::Stmt(Stmt { kind: StmtKind::Import(it), .. }) => {
                self.has_imports = true;
                self.names.extend(it.name.iter().chain([&it.module]).map(String::as_str));
            }
            Visit::Expr(expr @ Expr { kind: ExprKind::Name(name) | ExprKind::Member(_, name), .. }) => {
                self.names.insert(name);
                self.uses.insert(expr.span.start, scope);
            }
            Visit::Expr(expr) => {
                let Some(call) = Call::of(expr) else { return scope };
                self.blocks.extend(call.scope_function().map(|(_, block)| (block.span.start, call)));
                self.calls.push(call);
            }
            Visit::Stmt(_) => {}
        }
        scope
    }

    fn declare(&mut self, scope: usize, declaration: &'a Declaration) -> &mut Vec<Option<&'a Expr>> {
        self.names.insert(self.type_name(declaration.annotation));
        let variable = self.scopes[scope].variables.entry(simple_name(&declaration.target)).or_default();
        variable.declaration = Some(declaration);
        &mut variable.values
    }

    /// The scope that declares the variable in `name` or `this.name`.
    fn scope_of(&self, expr: &Expr) -> Option<usize> {
        let (name, is_field) = (own_name(expr)?, receiver(expr).is_some());
        std::iter::successors(self.uses.get(&expr.span.start).copied(), |it| self.scopes[*it].parent).find(
            |it| (self.scopes[*it].is_class || !is_field) && self.scopes[*it].variables.contains_key(name),
        )
    }

    fn variable(&self, expr: &Expr) -> Option<&Variable<'a>> {
        self.scopes[self.scope_of(expr)?].variables.get(own_name(expr)?)
    }

    /// The name in the declaration of a variable.
    pub(super) fn declaration(&self, expr: &Expr) -> Option<&'a Expr> {
        Some(&self.variable(expr)?.declaration?.target)
    }

    /// The value of a variable that is assigned once.
    pub(super) fn only_value(&self, expr: &Expr) -> Option<&'a Expr> {
        if let [only] = self.variable(expr)?.values[..] { only } else { None }
    }

    /// The object that an unqualified name is a member of, inside Kotlin's `apply`.
    pub(super) fn implicit_receiver(&self, name: &Expr) -> Option<&'a Expr> {
        let first = self.uses.get(&name.span.start).copied();
        let mut scopes = std::iter::successors(first, |it| self.scopes[*it].parent);
        *scopes.find_map(|it| self.scopes[it].variables.get("this"))?.values.first()?
    }

    /// The returned expression of a called method, if the method is in this file and has one `return`.
    pub(super) fn result(&self, call: Call) -> Option<&'a Expr> {
        self.results.get(self.method(call.whole)?.name.as_str()).copied()
    }

    /// The only method of this file that `name(…)` calls or `this::name` refers to.
    pub(super) fn method(&self, expr: &Expr) -> Option<&'a Function> {
        let name = match Call::of(expr) {
            Some(call) => own_name(call.callee)?,
            None => own_name(expr).filter(|_| receiver(expr).is_some() && self.variable(expr).is_none())?,
        };
        if let [only] = self.methods.get(name)?[..] { Some(only) } else { None }
    }

    /// The expression that creates an object. It follows variables that are assigned once, methods with one `return`,
    /// and Kotlin's `apply` and `also`.
    pub(super) fn definition(&self, expr: &'a Expr) -> &'a Expr {
        let step = |expr: &&'a Expr| match Call::of(expr) {
            Some(call) => call.scope_function().map(|it| it.0).or_else(|| self.result(call)),
            None => self.only_value(expr),
        };
        std::iter::successors(Some(expr), step).take(MAX_STEPS).last().unwrap_or(expr)
    }

    /// Whether an expression may have several values: a conditional, a reassigned variable, or a call of this file's method that
    /// has no single result.
    pub(super) fn varies(&self, expr: &'a Expr) -> bool {
        let definition = self.definition(expr);
        matches!(definition.kind, ExprKind::Conditional(..) | ExprKind::Other(_) | ExprKind::Binary("?:", ..))
            || self
                .variable(definition)
                .is_some_and(|it| it.values.len() > 1 && it.values.iter().any(Option::is_some))
            || (Call::of(definition).is_some() && self.method(definition).is_some())
    }

    /// A type without its package and its arguments.
    fn type_name(&self, span: Option<ast::Span>) -> &'a str {
        let written = span.map_or("", |it| self.text(it)).split(['<', '?']).next().unwrap_or_default();
        written.rsplit('.').next().unwrap_or_default().trim()
    }

    /// The declared type of a variable, or of a method's result.
    pub(super) fn declared_type(&self, expr: &Expr) -> &'a str {
        let of_variable = self.variable(expr).and_then(|it| it.declaration?.annotation);
        self.type_name(of_variable.or_else(|| self.method(expr)?.returns))
    }

    pub(super) fn calls_of(&self, names: &'static [&str]) -> impl Iterator<Item = Call<'a>> {
        self.calls.iter().copied().filter(|it| it.is(names))
    }

    /// Whether an identifier contains one of these words.
    pub(super) fn mentions(&self, words: &[&str]) -> bool {
        self.names.iter().any(|name| words.iter().any(|it| name.contains(it)))
    }

    pub(super) fn text(&self, span: ast::Span) -> &'a str {
        self.file.text().get(span.start..span.end).unwrap_or_default()
    }

    pub(super) fn span(&self, expr: &Expr) -> Span {
        Span::new(self.file.id, expr.span.start, expr.span.end)
    }

    /// The span of a call's name, without the calls before it in a chain.
    pub(super) fn name_span(&self, call: Call) -> Span {
        let span = self.span(call.callee);
        let is_chained = program::path_of(call.callee).is_none();
        Span { from: if is_chained { span.to - call.name().len() } else { span.from }, ..span }
    }

    /// The text that names an expression in a question: its path, or else the start of its source.
    pub(super) fn label(&self, expr: &Expr) -> String {
        let source = || self.text(expr.span).lines().next().unwrap_or_default().chars().take(60).collect();
        program::path_of(expr).unwrap_or_else(source)
    }

    /// The value of an argument or an assignment. One that Spring injects is its `${key}` placeholder.
    pub(super) fn value(&self, expr: &'a Expr) -> Node {
        let evaluated = |expr| self.values.get(&self.span(expr)).map(|it| it.value.clone());
        let injected = [expr, self.definition(expr)].into_iter().find_map(|it| {
            let annotation = Call::annotation(&self.variable(it)?.declaration?.decorators, &["Value"])?;
            annotation.argument(0)
        });
        let value =
            self.bound_property(self.definition(expr)).or_else(|| evaluated(injected.unwrap_or(expr)));
        Node { value: value.unwrap_or_else(|| Value::Unknown(self.label(expr))), span: self.span(expr) }
    }

    /// The placeholder for `config.getKey()`, if the class of `config` has `@ConfigurationProperties` and that field.
    fn bound_property(&self, getter: &Expr) -> Option<Value> {
        let call = Call::of(getter).filter(|it| it.arguments.is_empty())?;
        let (first, rest) = call.name().strip_prefix("get")?.split_at_checked(1)?;
        let key = first.to_ascii_lowercase() + rest;
        let class = Some(self.declared_type(receiver(call.callee)?)).filter(|it| !it.is_empty())?;
        let files = self.sources.modules(self.file, class).filter(|it| is_module(it, class));
        let file = nearest(self.file, files.map(|it| (it, it))).pop()?;
        let program = program::read(file, Language::of(&file.name)?, self.sources);
        let (listed, named) =
            program.statements.iter().find_map(|it| it.call_of(&["ConfigurationProperties"]))?;
        let prefix = listed.first().or_else(|| named.get("prefix").or(named.get("value")))?.text()?;
        let has_field = walk(&program.module.body).any(|node| {
            matches!(node, Visit::Stmt(Stmt { kind: StmtKind::Declare(it), .. }) if simple_name(&it.target) == key)
        });
        has_field.then(|| Value::Text(format!("${{{prefix}.{key}}}")))
    }
}

/// The value of a method's only `return`, which must be its last statement.
pub(super) fn returned(body: &[Stmt]) -> Option<&Expr> {
    let (Stmt { kind: StmtKind::Return(value), .. }, before) = body.split_last()? else { return None };
    let mut lambda_end = 0;
    let has_other = walk(before).any(|node| match node {
        Visit::Expr(Expr { kind: ExprKind::Function(_) | ExprKind::Class(_), span }) => {
            lambda_end = lambda_end.max(span.end);
            false
        }
        Visit::Stmt(Stmt { kind: StmtKind::Return(_), span }) => span.start >= lambda_end,
        _ => false,
    });
    value.as_ref().filter(|_| !has_other)
}
