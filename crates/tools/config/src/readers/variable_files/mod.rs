//! Indexes the files that give the variables of a Terraform module, or the parameters of a template, values for one deployment.
//!
//! Such a file is not evaluated: its values are only compared, as text, with those that were checked.

mod parameters;
mod sam_config;
mod terragrunt;

use super::overrides::Override;
use super::terraform;
use crate::collect::CollectTree as _;
use crate::input::relevance::{FileType, searchable_text};
use crate::input::source::{SourceFile, Sources, Span, directory_of};
use crate::{Input, MAX_FILE_SIZE};
use std::collections::{BTreeMap, BTreeSet};

/// What a file sets.
struct Assignment {
    /// `None` if the file may set any name.
    name: Option<String>,
    /// `None` if it may be any value.
    value: Option<String>,
    span: Span,
}

impl Assignment {
    fn new(name: &str, value: Option<&str>, span: Span) -> Self {
        Assignment { name: Some(name.to_owned()), value: value.map(comparable), span }
    }

    fn of_any_name(span: Span) -> Self {
        Assignment { name: None, value: None, span }
    }

    /// If a file cannot be parsed, any of its words may be a name that it sets.
    fn of_each_word(file: &SourceFile) -> Vec<Self> {
        let words = file.text().split(|it: char| !it.is_alphanumeric() && !"_-".contains(it));
        words.map(|it| Assignment::new(it, None, file.start())).collect()
    }
}

/// A value without its quotes and its layout.
fn comparable(value: &str) -> String {
    value.trim_matches('"').split_whitespace().collect::<Vec<_>>().join(" ")
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Format {
    /// A `*.tfvars` file that Terraform loads only with `-var-file`.
    Terraform,
    Terragrunt,
    /// A SAM config, or a parameter file of CloudFormation.
    Parameters,
}

/// Whether a name is that of a Terragrunt unit or a SAM config.
pub(crate) fn has_variable_file_name(name: &str) -> bool {
    terragrunt::is_unit(name) || sam_config::is_sam_config(name)
}

/// Whether a file has Terragrunt's inputs or a template's parameters.
pub(crate) fn is_variable_file(input: &Input) -> bool {
    format_of(input).is_some()
}

fn format_of(input: &Input) -> Option<Format> {
    if terragrunt::may_have_inputs(input) {
        Some(Format::Terragrunt)
    } else if sam_config::is_sam_config(input.name) || parameters::is_parameter_file(input) {
        Some(Format::Parameters)
    } else {
        None
    }
}

/// Whether a document may be a CloudFormation template that has parameters.
fn may_be_template(text: &str) -> bool {
    ["AWS::", "Resources", "Parameters"].iter().all(|it| text.contains(it))
}

fn is_document(input: &Input) -> bool {
    FileType::of(input.name) == Some(FileType::Document) && input.bytes.len() <= MAX_FILE_SIZE
}

/// A directory and those above it.
fn ancestors(directory: &str) -> impl Iterator<Item = &str> {
    [directory].into_iter().chain(directory.rmatch_indices('/').map(|(at, _)| &directory[..at])).chain([""])
}

/// The closest of the directories that is in or above a file's own.
fn closest(directories: &BTreeSet<String>, file: &SourceFile) -> Option<String> {
    ancestors(&directory_of(&file.name)).find(|it| directories.contains(*it)).map(str::to_owned)
}

/// By name, at most two different values. One of them then differs from whichever was checked, so a look-up needs no others.
type Values = BTreeMap<Option<String>, Vec<(Option<String>, Span)>>;

#[derive(Default)]
pub(crate) struct VariableFiles {
    sources: Sources,
    /// By format, and by the directory of the module or the templates that the files belong to, if any.
    values: BTreeMap<(Format, Option<String>), Values>,
}

impl VariableFiles {
    pub(crate) fn find(inputs: &[Input]) -> Self {
        let modules = terraform::module_directories(inputs.iter().map(|it| it.name));
        let templates = std::cell::LazyCell::new(|| {
            let templates =
                inputs.iter().filter(|it| is_document(it) && may_be_template(&searchable_text(it)));
            templates.map(|it| directory_of(it.name)).collect_tree()
        });
        let mut index = VariableFiles::default();
        for input in inputs {
            let is_terraform = terraform::is_unused_variable_file(input.name, &modules);
            let Some(format) = (if is_terraform { Some(Format::Terraform) } else { format_of(input) }) else {
                continue;
            };
            // The file's own unit reports why it cannot be decoded.
            _ = index.sources.add(input);
            let Some(file) = index.sources.named(input.name) else { continue };
            let (owner, assignments) = match format {
                Format::Terraform => (closest(&modules, file), terraform_assignments(file, &index.sources)),
                Format::Terragrunt => {
                    let (module, assignments) = terragrunt::read(file, &index.sources);
                    (module.filter(|it| modules.contains(it)), assignments)
                }
                Format::Parameters if sam_config::is_sam_config(&file.name) => {
                    (closest(&templates, file), sam_config::assignments(file))
                }
                // A nested stack's template can be anywhere.
                Format::Parameters if may_be_template(file.text()) => {
                    (None, parameters::assignments(file, &index.sources))
                }
                Format::Parameters => {
                    (closest(&templates, file), parameters::assignments(file, &index.sources))
                }
            };
            let values = index.values.entry((format, owner)).or_default();
            for Assignment { name, value, span } in assignments {
                let known = values.entry(name).or_default();
                if known.len() < 2 && known.iter().all(|it| it.0 != value) {
                    known.push((value, span));
                }
            }
        }
        index
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.values.is_empty()
    }

    pub(crate) fn contains(&self, name: &str) -> bool {
        self.sources.named(name).is_some()
    }

    /// The files that may be meant for a Terraform module. Terragrunt can also deploy one that another module calls.
    pub(crate) fn of_module(&self, directory: &str, is_root: bool) -> Applicable<'_> {
        let mut values = if is_root { self.in_or_above(Format::Terraform, directory) } else { Vec::new() };
        for owner in [Some(directory.to_owned()), None] {
            values.extend(self.values.get(&(Format::Terragrunt, owner)));
        }
        Applicable { sources: &self.sources, values }
    }

    /// The files that may be meant for a CloudFormation template.
    pub(crate) fn of_template(&self, template: &SourceFile) -> Applicable<'_> {
        let values = self.in_or_above(Format::Parameters, &directory_of(&template.name));
        Applicable { sources: &self.sources, values }
    }

    /// A file may be meant for a directory unless it belongs to one below or beside it.
    fn in_or_above(&self, format: Format, directory: &str) -> Vec<&Values> {
        let owners = ancestors(directory).map(|it| Some(it.to_owned())).chain([None]);
        owners.filter_map(|owner| self.values.get(&(format, owner))).collect()
    }
}

fn terraform_assignments(file: &SourceFile, sources: &Sources) -> Vec<Assignment> {
    let Ok(body) = terraform::parse(file) else { return Assignment::of_each_word(file) };
    let attributes = body.attributes.iter();
    attributes
        .map(|it| Assignment::new(&it.name, Some(terraform::text(sources, it.expression)), it.expression))
        .collect()
}

/// The files that may be meant for one module or template.
pub(crate) struct Applicable<'a> {
    sources: &'a Sources,
    values: Vec<&'a Values>,
}

impl Applicable<'_> {
    /// A value of `name` that is not the checked one. If none was checked, that is any value.
    pub(crate) fn other_value(&self, name: &str, checked: Option<&str>) -> Option<Override> {
        let (checked, names) = (checked.map(comparable), [Some(name.to_owned()), None]);
        let mut given =
            names.iter().flat_map(|name| self.values.iter().filter_map(|it| it.get(name)).flatten());
        let (value, span) = given.find(|(value, _)| value.is_none() || *value != checked)?;
        let location = self.sources.get(span.file)?.locate(*span);
        Some(Override::new(location, [checked.as_deref(), value.as_deref()]))
    }
}
