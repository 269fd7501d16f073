//! Finds the environment variables whose fallback a value was computed from.

use super::{Given, Language, Program, read};
use crate::collect::CollectTree as _;
use crate::input::source::{Sources, Span};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The most expressions that are searched for one value. Names are followed only in expressions of up to `MAX_LENGTH` bytes.
const MAX_EXPRESSIONS: usize = 64;
const MAX_LENGTH: usize = 2048;

/// The environment variables whose fallback is assumed in an expression, or in the definitions of the names that it uses.
///
/// Names are matched by their text, in the expression's file and in those that it imports.
pub(crate) fn fallbacks(span: Span, language: Language, sources: &Sources) -> BTreeSet<Rc<str>> {
    let (mut variables, mut seen, mut pending) = (BTreeSet::new(), BTreeSet::new(), vec![span]);
    while let Some(span) = pending.pop().filter(|_| seen.len() < MAX_EXPRESSIONS) {
        let Some(file) = sources.get(span.file).filter(|_| seen.insert(span)) else { continue };
        let program = read(file, language, sources);
        variables.extend(program.fallbacks.range(span.from..span.to).map(|it| Rc::clone(it.1)));
        let text = file.text().get(span.from..span.to).filter(|it| it.len() <= MAX_LENGTH);
        let names = text.unwrap_or_default().split(|it: char| !it.is_alphanumeric() && it != '_');
        let names: BTreeSet<_> =
            names.filter(|it| it.starts_with(|it: char| !it.is_numeric())).collect_tree();
        let imports = program.imports.iter().take(MAX_EXPRESSIONS);
        let used = imports.filter(|it| it.local.as_deref().is_none_or(|it| names.contains(it)));
        let files = used.filter_map(|it| Some((sources.get(it.file?)?, it.name.as_deref())));
        for (file, original) in files.chain([(file, None)]) {
            let program = read(file, language, sources);
            let names = names.iter().copied().chain(original);
            let found = names.filter_map(|it| program.named.get_or_init(|| named(&program)).get(it));
            pending.extend(found.flat_map(|it| it.iter().take(MAX_EXPRESSIONS)));
        }
    }
    variables
}

/// Maps the name of each variable, attribute, key and function to the spans of the code that gives it its value.
fn named(program: &Program) -> BTreeMap<String, Vec<Span>> {
    let mut named: BTreeMap<String, Vec<Span>> = BTreeMap::new();
    for statement in &program.statements {
        let Given::Value(node) = &statement.given else { continue };
        let mut pending = vec![(statement.method(), node, statement.whole)];
        while let Some((name, node, span)) = pending.pop() {
            if !node.is_map() {
                named.entry(name.to_owned()).or_default().push(span);
            }
            pending.extend(node.members().iter().map(|it| (&*it.name, &it.node, it.node.span)));
        }
    }
    for function in program.definitions.iter().filter(|it| it.kind != super::DefinitionKind::Class) {
        named.entry(function.name.clone()).or_default().push(function.whole);
    }
    named
}
