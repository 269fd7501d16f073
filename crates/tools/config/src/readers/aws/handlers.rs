//! Finds the Lambda handlers whose source code returns `batchItemFailures`, or throws part-way through a batch.

use super::failure_list::may_be_malformed;
use crate::collect::CollectTree as _;
use crate::input::relevance::FileType;
use crate::input::source::{SourceFile, rootless};
use crate::tree::Node;
use crate::{Input, MAX_FILE_SIZE};
use scanner::decode;
use std::collections::{BTreeMap, BTreeSet};
use syntax::ast::{Entry, Expr, ExprKind, Function, Stmt, StmtKind};
use syntax::walk::{Visit, walk};

pub(super) const FAILURES: &str = "batchItemFailures";

/// The functions of Powertools for AWS Lambda that return a partial batch response.
const POWERTOOLS: [&str; 4] = [
    "process_partial_response",
    "async_process_partial_response",
    "processPartialResponse",
    "processPartialResponseSync",
];

const COMMON_MODULES: [&str; 6] = ["app", "handler", "index", "lambda", "lambda_function", "main"];

/// A function's `Handler` setting, such as `src/worker.handler`.
#[derive(Clone, Debug)]
pub(crate) struct Handler {
    function: String,
    name: String,
    /// The directory of the config file.
    directory: String,
    /// The directory of the code, relative to `directory`. `None` if the config does not say.
    code: Option<String>,
}

impl Handler {
    /// Returns `None` if the setting is absent or unresolved, or there is no config file.
    pub(crate) fn new(
        function: &str,
        setting: Option<&Node>,
        code: Option<&str>,
        config: Option<&SourceFile>,
    ) -> Option<Self> {
        let (name, directory) = (setting?.text()?.to_owned(), config?.directory().to_owned());
        Some(Handler { function: function.to_owned(), name, directory, code: code.map(str::to_owned) })
    }
}

/// What a handler evidently does when one message of a batch fails.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum OnFailure {
    /// It returns `batchItemFailures` at the top level of its response.
    Reports,
    /// It may do so, but may also nest them, or return something other than a list of identifiers.
    MayReport,
    /// It returns them only inside another value, where Lambda does not look.
    Nests,
    Throws,
}

/// The paths of the modules that define a handler, without extensions, by failure behavior, module name and handler name.
#[derive(Debug, Default)]
pub(crate) struct HandlerIndex(BTreeMap<(OnFailure, String, String), BTreeSet<String>>);

/// Whether a source file is worth parsing.
pub(crate) fn may_be_handler(text: &str) -> bool {
    let may_throw = text.contains("Records") && (text.contains("throw") || text.contains("raise"));
    may_throw || text.contains(FAILURES) || POWERTOOLS.iter().any(|it| text.contains(it))
}

impl HandlerIndex {
    /// Indexes the Python and JavaScript handlers. An unparsable file is skipped, so its handler's behavior stays unknown.
    pub(crate) fn find(inputs: &[Input]) -> Self {
        let mut found = Self::default();
        for input in inputs.iter().filter(|it| it.bytes.len() <= MAX_FILE_SIZE) {
            let Some(kind @ (FileType::Python | FileType::JavaScript)) = FileType::of(input.name) else {
                continue;
            };
            let text = decode(input.bytes).text;
            let module = match kind {
                _ if !may_be_handler(&text) => continue,
                FileType::Python => syntax::python::parse(&text),
                _ => syntax::javascript::parse(&text, input.name),
            };
            let path = rootless(input.name.rsplit_once('.').map_or(input.name, |(path, _)| path));
            // A later definition replaces an earlier one.
            let functions: BTreeMap<_, _> =
                module.iter().flat_map(|it| &it.body).filter_map(defined).collect_tree();
            let deletes = module.iter().any(|it| deletes_messages(&it.body));
            for (name, function) in functions {
                let Some(function) = function else { continue };
                let throws = || (!deletes && throws_in_batch(function)).then_some(OnFailure::Throws);
                let Some(kind) = response(function).or_else(throws) else { continue };
                found
                    .0
                    .entry((kind, last_part(&path).to_owned(), name.to_owned()))
                    .or_default()
                    .insert(path.clone());
            }
        }
        found
    }

    /// The failure behavior of each function whose handler is in the index, by the function's name.
    pub(super) fn functions<'a>(&self, handlers: &'a [Handler]) -> BTreeMap<&'a str, OnFailure> {
        let mut uses = BTreeMap::new();
        for handler in handlers {
            *uses.entry(&handler.name).or_insert(0_usize) += 1;
        }
        let behavior = |it: &'a Handler| {
            let kinds = [OnFailure::Reports, OnFailure::MayReport, OnFailure::Nests, OnFailure::Throws];
            let kind = kinds.into_iter().find(|kind| self.contains(it, *kind, uses[&it.name] > 1))?;
            Some((it.function.as_str(), kind))
        };
        handlers.iter().filter_map(behavior).collect_tree()
    }

    /// Whether the handler's code is indexed with the behavior `kind`. `is_shared` means that another function has the same
    /// `Handler`, which is ambiguous without a code directory.
    fn contains(&self, handler: &Handler, kind: OnFailure, is_shared: bool) -> bool {
        let Some((module, name)) = handler.name.rsplit_once('.') else { return false };
        // Python's handlers have dots between packages.
        let module = if module.contains('/') { rootless(module) } else { module.replace('.', "/") };
        let Some(paths) = self.0.get(&(kind, last_part(&module).to_owned(), name.to_owned())) else {
            return false;
        };
        let directory = &handler.directory;
        if let Some(code) = &handler.code {
            return paths.contains(&rootless(&format!("{directory}/{code}/{module}")));
        }
        // Terraform names an archive. Its sources are usually in the module's directory or beside it, but a file with a
        // common name beside it may belong to another module.
        let is_common = COMMON_MODULES.contains(&module.as_str());
        let project = rootless(&[directory.as_str(), if is_common { "" } else { "/.." }].concat());
        let end = format!("/{module}");
        let is_in_project =
            |path: &str| project.is_empty() || project == ".." || path.starts_with(&format!("{project}/"));
        let matches = paths.iter().filter(|it| is_in_project(it) && (**it == module || it.ends_with(&end)));
        !is_shared && matches.count() == 1
    }
}

fn last_part(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// The variable or member that a statement sets, and its value.
pub(super) fn assigned(statement: &Stmt) -> Option<(&str, &Expr)> {
    let (target, value) = match &statement.kind {
        StmtKind::Declare(it) => (&it.target, it.value.as_ref()?),
        StmtKind::Expr(Expr { kind: ExprKind::Assign("=", target, value), .. }) => (&**target, &**value),
        _ => return None,
    };
    Some((name_of(target)?, value))
}

pub(super) fn name_of(expression: &Expr) -> Option<&str> {
    let (ExprKind::Name(name) | ExprKind::Member(_, name)) = &expression.kind else { return None };
    Some(name)
}

/// The name that a statement defines, and its function if it is one.
fn defined(statement: &Stmt) -> Option<(&str, Option<&Function>)> {
    if let StmtKind::Function(function) = &statement.kind {
        return Some((&function.name, Some(function)));
    }
    let (name, value) = assigned(statement)?;
    match &value.kind {
        ExprKind::Function(function) => Some((name, Some(function))),
        // `exports.handler = handler`
        ExprKind::Name(other) if other == name => None,
        _ => Some((name, None)),
    }
}

/// The statements of a body and of its blocks, without those of nested functions.
fn flatten<'a>(body: &'a [Stmt], all: &mut Vec<&'a Stmt>) {
    for statement in body {
        all.push(statement);
        match &statement.kind {
            StmtKind::If { then, otherwise, .. } => {
                flatten(then, all);
                flatten(otherwise, all);
            }
            StmtKind::Block(block) => flatten(block, all),
            StmtKind::Other(blocks) => blocks.iter().for_each(|block| flatten(block, all)),
            _ => {}
        }
    }
}

/// The value of `batchItemFailures`, if `response` is a map literal with that key.
pub(super) fn failures(response: &Expr) -> Option<&Expr> {
    let ExprKind::Map(entries) = &response.kind else { return None };
    let is_failures = |key: &Expr| matches!(&key.kind, ExprKind::String(it) if it == FAILURES);
    entries.iter().find(|it| it.key.as_ref().is_some_and(is_failures)).map(|it| &it.value)
}

fn is_powertools(value: &Expr) -> bool {
    matches!(&value.kind, ExprKind::Call { callee, .. } if name_of(callee).is_some_and(|it| POWERTOOLS.contains(&it)))
}

/// Whether a value is a partial batch response. One with a literal empty list counts only in a variable, which can be filled.
fn is_response(value: &Expr) -> bool {
    failures(value).is_some_and(|it| it.kind != ExprKind::List(Vec::new())) || is_powertools(value)
}

/// Whether a response has another map where its list of failures belongs.
fn has_map_for_list(response: &Expr, responses: &BTreeSet<&str>) -> bool {
    failures(response).is_some_and(|list| {
        matches!(list.kind, ExprKind::Map(_))
            || is_powertools(list)
            || variable(list).is_some_and(|it| responses.contains(it))
    })
}

fn variable(value: &Expr) -> Option<&str> {
    if let ExprKind::Name(name) = &value.kind { Some(name) } else { None }
}

fn expressions(body: &[Stmt]) -> impl Iterator<Item = &Expr> {
    walk(body).filter_map(|it| if let Visit::Expr(it) = it { Some(it) } else { None })
}

/// Where the function puts the partial batch response that it returns; `None` if it has none, or that is not certain.
fn response(function: &Function) -> Option<OnFailure> {
    let mut statements = Vec::new();
    flatten(&function.body, &mut statements);
    // The variables that are a response, and those that are or contain one.
    let (mut responses, mut holders, mut values) = (BTreeSet::new(), BTreeSet::new(), BTreeMap::new());
    let holds = |statement: &Stmt, holders: &BTreeSet<&str>| {
        expressions(std::slice::from_ref(statement))
            .any(|it| is_response(it) || variable(it).is_some_and(|it| holders.contains(it)))
    };
    // The variables that are ever set to a value with a response inside it.
    let mut wrappers = BTreeSet::new();
    let mut returns = Vec::new();
    for statement in statements {
        if let Some((name, value)) = assigned(statement) {
            let is_top_level = failures(value).is_some() || is_powertools(value);
            if has_map_for_list(value, &responses) || (!is_top_level && holds(statement, &holders)) {
                wrappers.insert(name);
            }
            if is_top_level {
                responses.insert(name);
            }
            if responses.contains(name) || wrappers.contains(name) {
                holders.insert(name);
            }
            values.insert(name, value);
        } else if let StmtKind::Return(Some(value)) = &statement.kind {
            returns.push((value, holds(statement, &holders)));
        }
    }
    // A variable keeps its value if it is set once, and otherwise only returned.
    let mut uses = BTreeMap::<_, isize>::new();
    let returned = returns.iter().map(|it| (it.0, -1));
    for (value, count) in expressions(&function.body).map(|it| (it, 1)).chain(returned) {
        if let Some(name) = variable(value) {
            *uses.entry(name).or_default() += count;
        }
    }
    let (mut reports, mut nests, mut is_certain) = (false, false, true);
    for (value, holds_response) in returns {
        let literal = variable(value).filter(|it| uses[it] == 1).and_then(|it| values.get(it).copied());
        let is_named = |entry: &Entry| matches!(entry.key, Some(Expr { kind: ExprKind::String(_), .. }));
        match &literal.unwrap_or(value).kind {
            _ if is_response(value) || variable(value).is_some_and(|it| responses.contains(it)) => {
                reports = true;
                nests |= has_map_for_list(value, &responses)
                    || variable(value).is_some_and(|it| wrappers.contains(it));
            }
            ExprKind::Map(entries) if entries.iter().all(is_named) => nests |= holds_response,
            ExprKind::Null => {}
            _ => is_certain = false,
        }
    }
    // An exception fails the whole batch, and a decorator can replace the response.
    is_certain &= function.decorators.is_empty() && !walk(&function.body).any(is_throw);
    match (reports, nests) {
        (true, false) if !may_be_malformed(&function.body) => Some(OnFailure::Reports),
        (true, _) => Some(OnFailure::MayReport),
        (false, _) => (nests && is_certain).then_some(OnFailure::Nests),
    }
}

fn is_throw(node: Visit) -> bool {
    matches!(node, Visit::Stmt(Stmt { kind: StmtKind::Throw(_), .. }))
}

/// Whether a loop over the event's `Records` throws.
fn throws_in_batch(function: &Function) -> bool {
    let is_records = |node| match node {
        Visit::Expr(Expr { kind: ExprKind::Member(_, name) | ExprKind::String(name), .. }) => {
            name == "Records"
        }
        _ => false,
    };
    let loops = function.body.iter().filter(|it| matches!(it.kind, StmtKind::Other(_)));
    loops.map(std::slice::from_ref).any(|it| walk(it).any(is_records) && walk(it).any(is_throw))
}

/// Whether the code mentions a `deleteMessage` API. A message that the handler deletes is not redelivered with its batch.
fn deletes_messages(body: &[Stmt]) -> bool {
    let is_delete = |name: &str| name.to_ascii_lowercase().replace('_', "").starts_with("deletemessage");
    walk(body).any(|node| matches!(node, Visit::Expr(it) if name_of(it).is_some_and(is_delete)))
}
