//! Terraform: configurations in native or JSON syntax, plans and states.

mod borrowed_dlqs;
mod configuration;
mod files;
mod fixes;
mod json_syntax;
mod remote;
mod resource;
mod show;
mod stack;
mod variable_files;

pub(crate) use borrowed_dlqs::find as find_shared_dlqs;
pub(crate) use files::unused_variable_files;
pub(super) use files::{is_unused_variable_file, module_directories, parse, resolve, source, text};

use super::overrides::{self, Overrides, Switch};
use super::{Context, Reader, Scope};
use crate::error::Error;
use crate::input::relevance::mentions_queue;
use crate::input::source::SourceFile;
use crate::model::QueueModel;
use crate::readers::aws::Inputs;
use crate::tree::Node;
use configuration::Expansion;
use std::collections::BTreeMap;

/// How many values an evaluation may create, in addition to one per byte of input.
const BUDGET: usize = 300_000;

/// Prefixes of the blocks that may declare a queue or its consumer.
const RELEVANT: [&str; 3] = ["aws_sqs", "aws_lambda", "module"];

pub(super) static READER: Reader =
    Reader { system: "terraform", scope: Scope::Project { group: |files, _| files::projects(files), read } };

/// Whether JSON is a configuration, a plan or a state.
pub(super) fn is_document(root: &Node) -> bool {
    show::root_module(root).is_some() || json_syntax::is_configuration(root)
}

fn read(files: &[&SourceFile], context: &Context) -> Result<Vec<QueueModel>, Error> {
    let Some(first) = files.first() else { return Ok(Vec::new()) };
    if first.json_start().is_some() {
        let documents = context.sources.documents(first);
        if let Some(root) = documents.roots.iter().find(|it| show::root_module(it).is_some()) {
            return Ok(stack::build(&show::resources(root), BTreeMap::new(), context).0.models(context));
        }
    }
    let mut modules = files::load(files)?;
    if !modules.values().any(|module| RELEVANT.iter().any(|it| module.blocks_of(it).next().is_some())) {
        return Ok(Vec::new());
    }
    let root = files::directory(first);
    for (directory, module) in &mut modules {
        let applicable = context.variable_files.of_module(directory, *directory == root);
        module.overrides = variable_files::overrides(module, &applicable, context.sources);
    }
    let (mut found, mut switches, mut overridden) = models(&modules, &root, files, context);
    // A reusable module may create its queues only from a collection that a caller passes.
    if found.is_empty() && modules.get_mut(&root).is_some_and(|it| it.require_collections(context.sources)) {
        (found, switches, overridden) = models(&modules, &root, files, context);
    }
    overrides::ask(&mut found, &switches, &overridden);
    Ok(found)
}

fn budget(files: &[&SourceFile]) -> usize {
    BUDGET + files.iter().map(|it| it.text().len()).sum::<usize>()
}

/// Whether a file may declare a queue or a function, if only by calling a remote module.
fn may_have_queue(file: &SourceFile) -> bool {
    let words = ["queue", "lambda", "function_name", "event_source_arn", "message_retention_seconds"];
    mentions_queue(&file.name, file.text()) || words.iter().any(|it| file.text().contains(it))
}

fn models(
    modules: &BTreeMap<String, files::Module>,
    root: &str,
    files: &[&SourceFile],
    context: &Context,
) -> (Vec<QueueModel>, Vec<Switch>, Overrides) {
    let Expansion { mut resources, trace, absent_consumers, switches, overrides, limit } =
        configuration::expand(modules, root, budget(files), *context);
    if let Some((limit, span)) = limit {
        if files.iter().copied().any(may_have_queue) {
            context.sources.exceed(limit, span);
        }
        return (Vec::new(), Vec::new(), Overrides::new());
    }
    let shared = fixes::shared_definitions(&resources, trace.operands);
    remote::add_resources(&mut resources);
    let (mut stack, origins) = stack::build(&resources, trace.alternatives, context);
    if !absent_consumers.is_empty() {
        stack.inputs.add(Inputs::ANY_CONSUMER, absent_consumers);
    }
    let editor = fixes::Fixes { sources: context.sources, origins, shared };
    (stack.models_with(context, Some(&editor)), switches, overrides)
}
