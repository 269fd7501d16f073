//! Reads a Serverless Framework service: its functions, its resources and Lift's queues.

mod functions;
mod lift;
mod stages;
mod variables;

use super::cloudformation::{Template, members};
use super::{Context, Reader, Scope};
use crate::error::{Error, ErrorKind, SyntaxError};
use crate::input::relevance::FileType;
use crate::input::source::{SourceFile, Span};
use crate::model::QueueModel;
use crate::readers::aws::Inputs;
use crate::tree::{Node, Value};
use stages::Stages;
use std::collections::BTreeSet;
use variables::Variables;

pub(super) static READER: Reader = Reader { system: "serverless", scope: Scope::File(read) };

pub(super) fn is_service(root: &Node) -> bool {
    let provider = root.at(&["provider", "name"]).and_then(Node::text);
    let has_sections = ["functions", "resources", "constructs"].iter().any(|it| root.get(it).is_some());
    let is_complete = root.get("service").and(root.get("provider")).is_some();
    let is_excerpt = root.at(&["resources", "Resources"]).is_some()
        || members(root.get("functions")).iter().any(|it| it.node.get("events").is_some());
    has_sections && provider.map_or(is_complete || is_excerpt, |it| it == "aws")
}

/// Whether a service among the inputs includes this file, which is then checked as a part of it.
pub(crate) fn is_included(file: &SourceFile, context: Context) -> bool {
    let sources = context.sources;
    let parts = sources.serverless_parts.get_or_init(|| {
        let mut parts = BTreeSet::new();
        let is_code = |it: &SourceFile| FileType::of(&it.name).is_some_and(FileType::is_code);
        for service in sources.files().iter().filter(|it| !is_code(it) && it.text().contains("${file(")) {
            for root in sources.documents(service).roots.iter().filter(|it| is_service(it)) {
                let mut variables = Variables::new(root, service, context);
                for section in root.members() {
                    variables.resolve(&section.node, 0);
                    // Elsewhere, a file outside the service's directory may only supply values, and be deployed by itself.
                    let is_deployed = matches!(&*section.name, "functions" | "resources" | "constructs");
                    let is_part = |it: &SourceFile| {
                        it.id != service.id
                            && (is_deployed || it.directory().starts_with(service.directory()))
                    };
                    parts
                        .extend(variables.parts.drain(..).filter(|it| sources.get(*it).is_some_and(is_part)));
                }
            }
        }
        parts
    });
    parts.contains(&file.id)
}

fn read(file: &SourceFile, context: &Context) -> Vec<QueueModel> {
    if is_included(file, *context) {
        return Vec::new();
    }
    let documents = context.sources.documents(file);
    documents
        .roots
        .iter()
        .filter(|it| is_service(it))
        .flat_map(|it| read_service(it, file, *context))
        .collect()
}

/// An error for each unresolved `file()` that may hide a whole queue, function or event.
pub(crate) fn missing_includes(file: &SourceFile, context: Context) -> Vec<Error> {
    if !file.text().contains("${file(") || is_included(file, context) {
        return Vec::new();
    }
    let mut errors = Vec::new();
    for root in context.sources.documents(file).roots.iter().filter(|it| is_service(it)) {
        let mut variables = Variables::new(root, file, context);
        for (name, depth) in [("functions", 1), ("constructs", 1), ("resources", 2)] {
            let Some(section) = root.get(name) else { continue };
            let resolved = variables.resolve(section, 0);
            for (path, span) in outline(&resolved, depth).into_iter().filter_map(included_path) {
                let (file, at) =
                    context.sources.get(span.file).map_or((file, section.span.from), |it| (it, span.from));
                errors.push(SyntaxError { kind: ErrorKind::MissingInclude, at }.in_file(file).about(path));
            }
        }
    }
    errors
}

fn included_path(node: &Node) -> Option<(&str, Span)> {
    Some((node.name()?.strip_prefix("file(")?.split_once(')')?.0, node.span))
}

/// The top levels of a section, and its events. Deeper nodes are single values, which are reported as unknown.
fn outline(node: &Node, depth: u32) -> Vec<&Node> {
    let members =
        node.members().iter().filter(|it| it.name == "events" || (depth > 0 && it.name != "Outputs"));
    std::iter::once(node)
        .chain(node.items().iter().flat_map(|it| outline(it, depth)))
        .chain(members.flat_map(|it| outline(&it.node, depth.saturating_sub(1))))
        .collect()
}

fn read_service(root: &Node, file: &SourceFile, context: Context) -> Vec<QueueModel> {
    let mut variables = Variables::new(root, file, context);
    variables.stages = Some(Stages::new(root, file, context.sources));
    let [provider, functions, resources, constructs] = ["provider", "functions", "resources", "constructs"]
        .map(|name| {
            let empty = Node { value: Value::Map(Vec::new()), span: root.span };
            variables.resolve(root.get(name).unwrap_or(&empty), 0)
        });
    let sections = [(&functions, 1), (&constructs, 1), (&resources, 2)];
    let parts: Vec<_> = sections.into_iter().flat_map(|(section, depth)| outline(section, depth)).collect();
    if variables.is_too_deep
        && let Some(part) = parts.iter().find(|it| is_variable(it))
    {
        context.sources.exceed(ErrorKind::ReferenceLimit, part.span);
    }
    let part_spans: Vec<_> = parts.iter().map(|it| it.span).chain([provider.span]).collect();
    let [provider, functions, resources, constructs] =
        [provider, functions, resources, constructs].map(merged);
    let mut template = Template::new(&resources, variables.origins, context);
    // A whole section, resource, function or event that differs by stage can change any queue.
    for span in part_spans {
        template.note_overrides(Inputs::ANY_CONSUMER, span);
    }
    let provider = template.resolve(&provider);
    template.find_dlqs(&provider, false);
    for function in functions.members() {
        functions::add(&mut template, &function.name, function, &provider);
    }
    functions::extend(&mut template, &resources);
    for construct in constructs.members() {
        lift::add(&mut template, construct, &functions, &provider);
    }
    template.models()
}

fn is_variable(node: &Node) -> bool {
    matches!(&node.value, Value::Text(text) if text.starts_with("${") && text.ends_with('}'))
}

/// Merges a section that is a list of parts, in which later ones take precedence. Any other section is returned unchanged.
fn merged(section: Node) -> Node {
    let Value::List(parts) = &section.value else { return section };
    let mut result = Node { value: Value::Map(Vec::new()), span: section.span };
    for member in parts.iter().rev().flat_map(Node::members) {
        result.inherit(member.clone());
    }
    result
}
