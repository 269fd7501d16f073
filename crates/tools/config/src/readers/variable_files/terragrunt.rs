//! Lists the variables that a Terragrunt config sets.

use super::Assignment;
use crate::Input;
use crate::input::relevance::{base_name, searchable_text};
use crate::input::source::{SourceFile, Sources, Span, directory_of};
use crate::parse::expression::Expression;
use crate::parse::hcl::{self, Body};
use crate::readers::terraform;
use crate::tree::Value;
use syntax::hcl::expression::Kind;

/// What sets a variable among Terraform's arguments or in its environment. A `-var-file` is indexed by itself.
const PASSED_VARIABLE: [&str; 4] = ["-var=", "-var ", "-var\"", "TF_VAR_"];

/// Whether a file deploys a module itself, rather than being included by others.
pub(super) fn is_unit(name: &str) -> bool {
    matches!(base_name(name), "terragrunt.hcl" | "terragrunt.hcl.json")
}

/// A unit can include a file of any name, such as `root.hcl`.
pub(super) fn may_have_inputs(input: &Input) -> bool {
    is_unit(input.name)
        || (base_name(input.name).rsplit('.').next() == Some("hcl")
            && ["inputs", "extra_arguments"].iter().any(|it| searchable_text(input).contains(it)))
}

/// The directory of the module that a file deploys, if its `source` is a relative path, and the file's inputs.
pub(super) fn read(file: &SourceFile, sources: &Sources) -> (Option<String>, Vec<Assignment>) {
    let (module, mut assignments) = read_inputs(file, sources);
    if let Some(offset) = PASSED_VARIABLE.iter().find_map(|it| file.text().find(it)) {
        assignments.push(Assignment::of_any_name(Span::new(file.id, offset, offset)));
    }
    (module, assignments)
}

fn read_inputs(file: &SourceFile, sources: &Sources) -> (Option<String>, Vec<Assignment>) {
    if file.json_start().is_some() {
        return (None, read_json(file, sources));
    }
    let Ok(body) = hcl::read(file) else { return (None, Assignment::of_each_word(file)) };
    let mut assignments = Vec::new();
    add_inputs(&body, sources, &mut assignments);
    // In an included file, the path is relative to the unit that includes it.
    let settings = body.blocks("terraform").next().filter(|_| is_unit(&file.name));
    let source = settings.map(|it| terraform::source(it, |_| file.text()));
    (source.and_then(|it| terraform::resolve(&directory_of(&file.name), it)), assignments)
}

fn read_json(file: &SourceFile, sources: &Sources) -> Vec<Assignment> {
    let documents = sources.documents(file);
    let Some(root) = documents.roots.first() else { return Assignment::of_each_word(file) };
    match root.get("inputs") {
        None => Vec::new(),
        Some(inputs) if inputs.is_map() => {
            let members = inputs.members().iter();
            members
                .map(|it| Assignment::new(&it.name, it.node.interpolated().as_deref(), it.node.span))
                .collect()
        }
        Some(inputs) => vec![Assignment::of_any_name(inputs.span)],
    }
}

/// A stack has its inputs in nested blocks.
fn add_inputs(body: &Body, sources: &Sources, assignments: &mut Vec<Assignment>) {
    for block in &body.blocks {
        add_inputs(&block.body, sources, assignments);
    }
    let Some(span) = body.attribute("inputs").map(|it| it.expression) else { return };
    let Kind::Object(entries) = Expression::parse(sources.text(span.file), span).kind else {
        return assignments.push(Assignment::of_any_name(span));
    };
    for (key, value) in entries {
        assignments.push(match key.kind {
            Kind::Literal(Value::Text(name)) => {
                Assignment::new(&name, Some(terraform::text(sources, value.span)), value.span)
            }
            _ => Assignment::of_any_name(key.span),
        });
    }
}
