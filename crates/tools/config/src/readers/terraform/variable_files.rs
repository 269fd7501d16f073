//! Makes a queue undecidable if a variable file that is loaded only with `-var-file` overrides one of its settings.
//!
//! Such a file is not evaluated: its values are only compared, as text, with those that were checked.

use super::configuration::{Switch, kind};
use super::files::{self, Module};
use super::resource::{INVOKE_CONFIG, MAPPING, PERMISSION, QUEUE};
use crate::AnswerKind;
use crate::check::order::Behavior;
use crate::collect::CollectTree as _;
use crate::input::source::{SourceFile, Sources, Span};
use crate::model::caveat::OVERRIDDEN_VARIABLE;
use crate::model::{Ask, QueueModel};
use crate::parse::hcl::Block;
use std::collections::{BTreeMap, BTreeSet};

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

/// The values in the files, by the closest module in or above their directory (if any) and then by variable.
pub(crate) struct VariableFiles(BTreeMap<Option<String>, BTreeMap<String, Vec<Span>>>);

impl VariableFiles {
    fn read(sources: &Sources) -> Self {
        let modules = files::module_directories(sources);
        let mut owners = BTreeMap::<_, BTreeMap<_, Vec<_>>>::new();
        for file in files::unused_variable_files(sources) {
            let owner =
                ancestors(&files::directory(file)).find(|it| modules.contains(*it)).map(str::to_owned);
            let variables = owners.entry(owner).or_default();
            for (name, value) in assignments(file) {
                variables.entry(name).or_default().push(value);
            }
        }
        VariableFiles(owners)
    }
}

/// Each variable that a file sets, and its value. If the file cannot be parsed, any of its words may be one.
fn assignments(file: &SourceFile) -> Vec<(String, Span)> {
    let Ok(body) = files::parse(file) else {
        let words = file.text().split(|it: char| !it.is_alphanumeric() && !"_-".contains(it));
        return words.map(|it| (it.to_owned(), file.start())).collect();
    };
    body.attributes.into_iter().map(|it| (it.name, it.expression)).collect()
}

/// A directory and those above it.
fn ancestors(directory: &str) -> impl Iterator<Item = &str> {
    [directory].into_iter().chain(directory.rmatch_indices('/').map(|(at, _)| &directory[..at])).chain([""])
}

/// Another value of a root module's variable.
pub(super) struct Override {
    span: Span,
    /// `None` if the variable is neither a number nor a boolean, so that no answer can give it.
    kind: Option<AnswerKind>,
}

impl Override {
    pub(super) fn is_boolean(&self) -> bool {
        self.kind == Some(AnswerKind::Truth)
    }
}

/// The overridden variables of a root module. A file may be meant for it unless it belongs to a module below or beside it.
pub(super) fn overrides(module: &Module, root: &str, sources: &Sources) -> BTreeMap<String, Override> {
    let VariableFiles(owners) = sources.variable_files.get_or_init(|| VariableFiles::read(sources));
    let keys = ancestors(root).map(|it| Some(it.to_owned())).chain([None]);
    let applicable: Vec<_> = keys.filter_map(|it| owners.get(&it)).collect();
    let text = |span| files::text(sources, span).trim_matches('"');
    let find = |block: &Block| {
        let name = block.labels.first()?;
        let checked = module.inputs.get(name).or(block.body.attribute("default"));
        // Without a default, any value is one that was not checked.
        let checked = checked.map(|it| text(it.expression));
        let is_other = |span: &Span| {
            span.from == span.to
                || checked.is_none_or(|it| text(*span).split_whitespace().ne(it.split_whitespace()))
        };
        let span = applicable.iter().filter_map(|it| it.get(name)).flatten().copied().find(is_other)?;
        let kind = checked.and_then(answer_kind).or(answer_kind(text(span)));
        Some((format!("var.{name}"), Override { span, kind }))
    };
    module.blocks_of("var.").filter_map(find).collect_tree()
}

fn answer_kind(value: &str) -> Option<AnswerKind> {
    match value {
        "true" | "false" => Some(AnswerKind::Truth),
        _ => value.parse::<i64>().is_ok().then_some(AnswerKind::Number),
    }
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

/// Asks for each overridden variable that a queue uses. A switch that no queue uses may add one, or a consumer of any, so it
/// is asked of every queue, or of its own block if there is none.
pub(super) fn ask(models: &mut Vec<QueueModel>, switches: &[Switch], overrides: &BTreeMap<String, Override>) {
    let mut asked = BTreeSet::new();
    for model in models.iter_mut() {
        for caveat in model.caveats.extract_if(.., |it| it.id == OVERRIDDEN_VARIABLE.id).collect::<Vec<_>>() {
            add_question(model, &caveat.subject, overrides);
            asked.insert(caveat.subject);
        }
    }
    for Switch { variable, address, span } in
        switches.iter().filter(|it| !asked.contains(&it.variable)).take(crate::readers::aws::MAX_INPUTS)
    {
        if models.is_empty() {
            let behavior = Behavior { tries: 2, keeps_failures: true, ..Behavior::default() };
            models.push(QueueModel::new(address.clone(), *span, behavior));
        }
        for model in models.iter_mut() {
            add_question(model, variable, overrides);
        }
    }
}

fn add_question(model: &mut QueueModel, variable: &str, overrides: &BTreeMap<String, Override>) {
    let Some(&Override { span, kind }) = overrides.get(variable) else { return };
    let id = format!("{}:{variable}", if kind.is_some() { "value" } else { "variable_file" });
    if let Some(ask) = model.asks.iter_mut().find(|it| it.id == id) {
        ask.may_sample = false;
    } else {
        let ask = Ask::new(&id, kind.unwrap_or(AnswerKind::Number), Vec::new()).missing(variable);
        model.asks.push(Ask { span: Some(span), may_sample: false, is_answerable: kind.is_some(), ..ask });
    }
}
