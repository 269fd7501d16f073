//! Reads Spring's `@Scheduled` annotations in Java and Kotlin.

use super::settings::{Settings, default_value};
use super::tree::{Kind, Node};
use super::{Output, expression, fixed_offset};
use crate::lint::diagnostic::Diagnostic;
use crate::parse::job::ConcurrencyPolicy;
use crate::parse::system::System;
use std::collections::BTreeMap;
use syntax::ErrorKind;
use syntax::ast::{Entry, Expr, ExprKind, Span, Stmt, StmtKind};
use syntax::walk::{Visit, walk};

/// The most words of an expression that a diagnostic quotes.
const MAX_QUOTED_WORDS: usize = 40;

pub(super) fn read(text: &str, out: &mut Output) {
    let module = match text.contains("Scheduled").then(|| syntax::jvm::parse_snippet(text)) {
        Some(Ok(module)) => module,
        Some(Err(error)) if text.contains("@Scheduled") => {
            let code = if error.kind == ErrorKind::TooDeep { "too_complex" } else { "unrecognized_format" };
            out.system.get_or_insert(System::Spring);
            return out.report(error.at, Diagnostic::error(code));
        }
        _ => return,
    };
    let file = File::new(text, &module.body);
    for (span, arguments) in &file.schedules {
        if !out.is_full() {
            file.read_schedule(*span, arguments, out);
        }
    }
    if out.system.is_none() {
        return;
    }
    for (offset, name) in file.annotations {
        if name.starts_with("Conditional") || matches!(name, "Profile" | "SchedulerLock" | "Async") {
            out.report(offset, Diagnostic::warning("annotation").with("setting", format!("@{name}")));
        }
    }
}

/// The annotations, methods and constants of a source file that its schedules depend on.
#[derive(Default)]
struct File<'a> {
    text: &'a str,
    /// Each `@Scheduled`, with its arguments.
    schedules: Vec<(Span, &'a [Entry])>,
    /// The name of each annotation, by the offset of its `@`.
    annotations: BTreeMap<usize, &'a str>,
    /// The name of each method, by the offset at which its annotations end.
    methods: BTreeMap<usize, &'a str>,
    /// Every value that is assigned to each variable.
    assignments: BTreeMap<&'a str, Vec<&'a Expr>>,
    /// The offset and cron syntax of a Quarkus or Micronaut package, which also has `@Scheduled`. Quarkus uses Quartz syntax.
    framework: Option<(usize, System)>,
}

/// The unqualified name of a variable, or of a called function.
fn simple_name(expr: &Expr) -> &str {
    match &expr.kind {
        ExprKind::Name(name) | ExprKind::Member(_, name) => name,
        ExprKind::Call { callee, .. } => simple_name(callee),
        _ => "",
    }
}

fn attribute(argument: &Entry) -> Option<(&str, usize)> {
    let Some(Expr { kind: ExprKind::String(name), span }) = &argument.key else {
        return None;
    };
    Some((name, span.start))
}

impl<'a> File<'a> {
    fn new(text: &'a str, body: &'a [Stmt]) -> Self {
        let mut file = File { text, ..File::default() };
        let mut annotation_end = 0;
        for node in walk(body) {
            let expr = match node {
                Visit::Stmt(statement) => {
                    file.add_statement(statement);
                    continue;
                }
                Visit::Expr(expr) => expr,
            };
            if text[..expr.span.start].ends_with('@') {
                file.annotations.entry(expr.span.start - 1).or_insert(simple_name(expr));
                annotation_end = annotation_end.max(expr.span.end);
            }
            match &expr.kind {
                // Inside `@Schedules`, Kotlin omits the `@`.
                ExprKind::Call { callee, arguments }
                    if simple_name(callee) == "Scheduled" && expr.span.start < annotation_end =>
                {
                    file.schedules.push((expr.span, arguments));
                }
                ExprKind::Assign(_, target, value) => {
                    file.assignments.entry(simple_name(target)).or_default().push(value);
                }
                ExprKind::Member(_, name) => file.add_package(name, expr.span),
                _ => {}
            }
        }
        file
    }

    fn add_statement(&mut self, statement: &'a Stmt) {
        match &statement.kind {
            StmtKind::Import(import) => self.add_package(&import.module, statement.span),
            StmtKind::Declare(it) => {
                self.assignments.entry(simple_name(&it.target)).or_default().extend(&it.value);
            }
            StmtKind::Function(it) if !it.name.is_empty() => {
                let offset = it.decorators.last().map_or(statement.span.start, |it| it.span.end);
                self.methods.insert(offset, &it.name);
            }
            _ => {}
        }
    }

    fn add_package(&mut self, package: &str, span: Span) {
        let known = [("quarkus", System::Quartz), ("micronaut", System::Spring)];
        let found = known.into_iter().find(|(name, _)| package.split('.').any(|it| it == *name));
        self.framework = self.framework.or_else(|| {
            found.map(|(name, system)| (span.start + self.source(span).find(name).unwrap_or(0), system))
        });
    }

    fn read_schedule(&self, span: Span, arguments: &[Entry], out: &mut Output) {
        // A snippet has no imports, but only Quarkus has these attributes.
        let framework = self.framework.or_else(|| {
            let names = ["timeZone", "identity", "concurrentExecution", "skipExecutionIf"];
            let (_, offset) = arguments.iter().filter_map(attribute).find(|it| names.contains(&it.0))?;
            Some((offset, System::Quartz))
        });
        let system = framework.map_or(System::Spring, |it| it.1);
        let name = self.methods.range(span.end..).next().map_or("", |it| it.1);
        let (mut settings, mut cron) = (Settings { name: name.to_owned(), ..Settings::default() }, None);
        if let Some((offset, _)) = framework {
            out.assume(offset, system);
        } else {
            // Spring computes the next start only after a run has finished.
            settings.policy.concurrency = ConcurrencyPolicy::Forbid;
            settings.policy.starting_deadline_seconds = Some(0);
        }
        let mut triggers = Vec::new();
        for argument in arguments {
            let Some((key, offset)) = attribute(argument) else {
                continue;
            };
            let value = placeholder(self.constant(&argument.value), out);
            out.claim(&value, system);
            // Spring takes an empty string and a negative number to mean that an attribute is not set.
            let is_set = value.literal().is_some_and(|it| !it.is_empty() && !it.starts_with('-'))
                || value.text.starts_with(|it: char| it.is_ascii_digit());
            let is_constant = !self.source(argument.value.span).contains('$');
            if is_set && is_constant && (key == "cron" || key.starts_with("fixed")) {
                triggers.push(offset);
            }
            match key {
                "cron" => cron = Some(value),
                "zone" | "zoneId" | "timeZone" if value.literal().is_some() => {
                    settings.zone = Some(zone(value, out));
                }
                "fixedRate" | "fixedRateString" | "fixedDelay" | "fixedDelayString" | "every" => {
                    let start = arguments.iter().find_map(attribute).map_or(offset, |it| it.1);
                    let end = arguments.last().map_or(start, |it| it.value.span.end);
                    out.report(offset, Diagnostic::interval(&self.quote(Span { start, end })));
                }
                "timeUnit" | "scheduler" | "identity" => {}
                _ => out.report(offset, Diagnostic::not_applied(key, &value.text)),
            }
        }
        if let Some(offset) = triggers.get(1).filter(|_| framework.is_none()) {
            out.report(*offset, Diagnostic::error("several_triggers"));
        }
        match cron {
            Some(cron) if cron.literal() == Some("") && !triggers.is_empty() => {}
            Some(cron) if cron.text == "-" || cron.text.ends_with("CRON_DISABLED") => {
                out.report(cron.offset, Diagnostic::note("suspended"));
            }
            Some(cron) => {
                let first = out.diagnostics.len();
                expression::read(&cron, system, &settings, out);
                if framework.is_some() {
                    out.mark_assumed(first, &cron.text);
                }
            }
            None => {}
        }
    }

    fn source(&self, span: Span) -> &'a str {
        self.text.get(span.start..span.end).unwrap_or_default()
    }

    fn quote(&self, span: Span) -> String {
        self.source(span).split_whitespace().take(MAX_QUOTED_WORDS).collect::<Vec<_>>().join(" ")
    }

    /// A string literal's value. Any other expression is dynamic, with its source as text.
    fn value(&self, expr: &Expr) -> Node {
        let source = self.source(expr.span);
        let quote = if source.starts_with("\"\"\"") { 3 } else { 1 };
        let content = source.trim_start_matches('$').get(quote..).unwrap_or_default();
        let offset = expr.span.end - content.len();
        let content = content.get(..content.len().saturating_sub(quote)).unwrap_or_default();
        match &expr.kind {
            ExprKind::String(text) if text.contains(['$', '{']) => Node::new(offset, text, Kind::Dynamic),
            ExprKind::String(text) if text == content => Node::new(offset, text, Kind::Editable),
            ExprKind::String(text) => Node::new(offset, text, Kind::Literal),
            ExprKind::Template(_) => Node::new(offset, content, Kind::Dynamic),
            _ => Node::new(expr.span.start, &self.quote(expr.span), Kind::Dynamic),
        }
    }

    /// Like [`Self::value`], but follows a name that the file assigns exactly once.
    fn constant(&self, expr: &Expr) -> Node {
        if let ExprKind::Name(name) = &expr.kind
            && let Some([value]) = self.assignments.get(name.as_str()).map(Vec::as_slice)
            && let Some(text) = self.value(value).literal()
        {
            return Node::new(expr.span.start, text, Kind::Literal);
        }
        self.value(expr)
    }
}

fn zone(node: Node, out: &mut Output) -> String {
    let Some(zone) = fixed_offset::java(&node.text) else {
        return node.text;
    };
    out.report(node.offset, Diagnostic::note("java_offset").with("value", &node.text).with("zone", &zone));
    zone
}

/// Takes the default of `${property:default}`.
fn placeholder(node: Node, out: &mut Output) -> Node {
    let parts = node.text.strip_prefix("${").and_then(|text| text.strip_suffix('}')?.split_once(':'));
    match parts {
        Some((_, default)) if !default.contains(['{', '}']) => default_value(&node, default, out),
        _ => node,
    }
}
