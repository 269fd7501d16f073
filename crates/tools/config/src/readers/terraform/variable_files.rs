//! Finds the variables of a module that a variable file overrides, and the blocks for which that matters.

use super::configuration::kind;
use super::files::{self, Module};
use super::resource::{INVOKE_CONFIG, MAPPING, PERMISSION, QUEUE};
use crate::collect::CollectTree as _;
use crate::input::source::Sources;
use crate::parse::hcl::Block;
use crate::readers::overrides::Overrides;
use crate::readers::variable_files::Applicable;
use std::collections::BTreeMap;

/// Prefixes of the resource types whose existence can add or remove a finding.
const CHECKED_RESOURCES: [&str; 8] = [
    QUEUE,
    MAPPING,
    INVOKE_CONFIG,
    PERMISSION,
    "aws_sns_topic_subscription",
    "aws_cloudwatch_event_target",
    "aws_s3_bucket_notification",
    "aws_scheduler_schedule",
];

/// The arguments of a remote module that decide which resources it creates.
pub(super) const MODULE_SWITCHES: [&str; 5] =
    ["create", "create_function", "create_async_event_config", "event_source_mapping", "allowed_triggers"];

/// The variables of a module to which one of the files gives another value, as `var.NAME`.
pub(super) fn overrides(module: &Module, variable_files: &Applicable, sources: &Sources) -> Overrides {
    let find = |block: &Block| {
        let name = block.labels.first()?;
        let checked = module.inputs.get(name).or(block.body.attribute("default"));
        let checked = checked.map(|it| files::text(sources, it.expression));
        Some((format!("var.{name}"), variable_files.other_value(name, checked)?))
    };
    module.blocks_of("var.").filter_map(find).collect_tree()
}

/// Whether the rules read an argument that is no [setting](crate::readers::aws::is_setting), such as the function of a mapping.
pub(super) fn is_wiring(block: &Block, name: &str) -> bool {
    name == "kms_master_key_id" || (kind(block) == MAPPING && name != "tags")
}

/// Whether the number of instances of a block, which is in the module at `directory`, can change the findings.
pub(super) fn affects_queues(
    block: &Block,
    directory: &str,
    modules: &BTreeMap<String, Module>,
    sources: &Sources,
) -> bool {
    if block.kind != "module" {
        return CHECKED_RESOURCES.iter().any(|it| kind(block).starts_with(it));
    }
    let source = files::source(block, |it| sources.text(it));
    match files::resolve(directory, source).and_then(|it| modules.get(&it)) {
        Some(module) => {
            CHECKED_RESOURCES.iter().chain(&["module."]).any(|it| module.blocks_of(it).next().is_some())
        }
        None => ["sqs", "queue", "lambda"].iter().any(|it| source.to_ascii_lowercase().contains(it)),
    }
}
