//! Finds the DLQs that a module takes from elsewhere: through a data source, an ARN or a remote state.

use super::resource::Resource;
use super::{budget, configuration, files, remote, stack};
use crate::Input;
use crate::collect::CollectTree as _;
use crate::input::relevance::FileType;
use crate::input::source::{SourceFile, Sources};
use crate::readers::Context;
use crate::readers::aws::{Redrive, SharedDlqs};
use crate::tree::Node;
use std::collections::BTreeMap;

const DATA_SOURCE: &str = "data.aws_sqs_queue.";
const SQS_ARN: &str = ":sqs:";
const REMOTE_STATE: &str = "data.terraform_remote_state.";

/// Searches the Terraform files among the inputs. The sources of `context` are not used.
pub(crate) fn find(inputs: &[Input], context: Context) -> SharedDlqs {
    let mut sources = Sources::default();
    for input in inputs.iter().filter(|it| FileType::of(it.name) == Some(FileType::Terraform)) {
        // The file's own unit reports why it cannot be decoded.
        _ = sources.add(input);
    }
    let mut shared = SharedDlqs::default();
    if !sources.files().iter().any(may_borrow) {
        return shared;
    }
    for project in files::projects(sources.files().iter().collect()) {
        if project.iter().copied().any(may_borrow) {
            add_project(&project, Context { sources: &sources, ..context }, &mut shared);
        }
    }
    shared
}

fn may_borrow(file: &SourceFile) -> bool {
    [DATA_SOURCE, SQS_ARN, REMOTE_STATE].iter().any(|it| file.text().contains(it))
}

fn add_project(project: &[&SourceFile], context: Context, shared: &mut SharedDlqs) {
    let (Some(first), Ok(modules)) = (project.first(), files::load(project)) else { return };
    let configuration::Expansion { mut resources, trace, .. } =
        configuration::expand(&modules, &files::directory(first), budget(project), context);
    remote::add_resources(&mut resources);
    let (stack, _) = stack::build(&resources, trace.alternatives, &context);

    let by_address: BTreeMap<&str, &Resource> = resources.iter().map(|it| (&*it.address, it)).collect_tree();
    let redrive_targets = stack.queues.iter().filter_map(|it| match &it.redrive {
        Redrive::To { dlq, .. } => Some(dlq),
        _ => None,
    });
    for reference in redrive_targets.chain(&stack.dlqs) {
        if let Some(name) = name_in_arn(reference).or_else(|| name_in_data_source(reference, &by_address)) {
            shared.add_name(name);
        } else if reference.contains(REMOTE_STATE)
            && let Some((_, output)) = reference.split_once(".outputs.")
        {
            shared.add_output(output.split('.').next().unwrap_or(output));
        }
    }
}

fn name_in_arn(reference: &str) -> Option<&str> {
    let (_, region_account_and_name) = reference.split_once(SQS_ARN)?;
    region_account_and_name.rsplit(':').next()
}

/// The `name` of the data source that a reference such as `data.aws_sqs_queue.morgue.arn` reads.
fn name_in_data_source<'a>(reference: &str, by_address: &BTreeMap<&str, &'a Resource>) -> Option<&'a str> {
    let mut addresses = reference.rmatch_indices('.').map(|(end, _)| &reference[..end]);
    let data_source = addresses.find_map(|it| by_address.get(it).filter(|_| it.contains(DATA_SOURCE)))?;
    data_source.values.get("name").and_then(Node::text)
}
