//! Terraform: configurations in native or JSON syntax, plans and states.

mod configuration;
mod files;
mod fixes;
mod json_syntax;
mod remote;
mod resource;
mod show;
mod stack;

use super::{Context, Reader, Scope};
use crate::error::Error;
use crate::model::QueueModel;
use crate::source::SourceFile;
use crate::tree::Node;
use std::collections::BTreeMap;

/// How many values an evaluation may create, in addition to one per byte of input.
const BUDGET: usize = 300_000;

pub(super) static READER: Reader =
    Reader { system: "terraform", scope: Scope::Project { group: files::projects, read } };

/// Whether JSON is a configuration, a plan or a state.
pub(super) fn is_document(root: &Node) -> bool {
    show::root_module(root).is_some() || json_syntax::is_configuration(root)
}

fn read(files: &[&SourceFile], context: &Context) -> Result<Vec<QueueModel>, Error> {
    let Some(first) = files.first() else { return Ok(Vec::new()) };
    if first.json_start().is_some() {
        let documents = context.sources.documents(first);
        if let Some(root) = documents.roots.iter().find(|it| show::root_module(it).is_some()) {
            return Ok(stack::build(&show::resources(root), BTreeMap::new(), context.answers)
                .0
                .models(context));
        }
    }
    let modules = files::load(files)?;
    let budget = BUDGET + files.iter().map(|it| it.text().len()).sum::<usize>();
    let (mut resources, trace) = configuration::expand(&modules, &files::directory(first), budget, *context);
    let shared = fixes::shared_definitions(&resources, trace.operands);
    let created: Vec<_> =
        resources.iter().filter(|it| it.kind == "module").flat_map(remote::resources).collect();
    resources.extend(created);
    let (stack, origins) = stack::build(&resources, trace.alternatives, context.answers);
    Ok(stack.models_with(context, Some(&fixes::Fixes { sources: context.sources, origins, shared })))
}
