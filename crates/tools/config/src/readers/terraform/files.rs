//! Divides files into modules and root configurations, and parses a module's files into one body.

use super::json_syntax;
use crate::collect::CollectTree as _;
use crate::error::Error;
use crate::input::source::{FileId, SourceFile, Sources, Span, directory_of, rootless};
use crate::parse::hcl::{self, Block, Body};
use crate::readers::overrides::Overrides;
use std::collections::{BTreeMap, BTreeSet};

/// A file's role in its directory, in the order in which Terraform loads files.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Role {
    Configuration,
    Override,
    Variables,
    AutoVariables,
    /// Loaded only with `-var-file`.
    OptionalVariables,
    /// Pasted text, a plan or a state.
    Standalone,
}

fn role(path: &str) -> Role {
    let name = path.rsplit(['/', '\\']).next().unwrap_or_default();
    match name.trim_end_matches(".json").rsplit_once('.') {
        Some((stem, "tf" | "tofu")) if stem.rsplit('_').next() == Some("override") => Role::Override,
        Some((_, "tf" | "tofu")) => Role::Configuration,
        Some(("terraform", "tfvars")) => Role::Variables,
        Some((stem, "tfvars")) if matches!(stem.rsplit_once('.'), Some((_, "auto"))) => Role::AutoVariables,
        Some((_, "tfvars")) => Role::OptionalVariables,
        _ => Role::Standalone,
    }
}

pub(super) fn directory(file: &SourceFile) -> String {
    directory_of(&file.name)
}

pub(crate) fn module_directories<'a>(names: impl Iterator<Item = &'a str>) -> BTreeSet<String> {
    names.filter(|it| role(it) == Role::Configuration).map(directory_of).collect_tree()
}

/// Whether Terraform loads a variable file only with `-var-file`, because of its name or its directory.
pub(crate) fn is_unused_variable_file(name: &str, modules: &BTreeSet<String>) -> bool {
    match role(name) {
        Role::OptionalVariables => true,
        Role::Variables | Role::AutoVariables => !modules.contains(&directory_of(name)),
        _ => false,
    }
}

pub(crate) fn unused_variable_files(sources: &Sources) -> impl Iterator<Item = &SourceFile> {
    let modules = module_directories(sources.files().iter().map(|it| it.name.as_str()));
    sources.files().iter().filter(move |it| is_unused_variable_file(&it.name, &modules))
}

/// The `source` of a module call, which is always a literal.
pub(crate) fn source<'a>(call: &Block, sources: impl Fn(FileId) -> &'a str) -> &'a str {
    let span = call.body.attribute("source").map(|it| it.expression);
    span.and_then(|it| sources(it.file).get(it.from..it.to)).unwrap_or_default().trim_matches('"')
}

/// The directory of a local module.
pub(crate) fn resolve(caller: &str, source: &str) -> Option<String> {
    source.starts_with('.').then(|| rootless(&format!("{caller}/{source}")))
}

/// One project per root module: its files first, then those of the local modules that it calls.
pub(super) fn projects(files: Vec<&SourceFile>) -> Vec<Vec<&SourceFile>> {
    let mut projects = Vec::new();
    let mut modules = BTreeMap::<_, (Vec<_>, BTreeSet<_>)>::new();
    for file in files {
        if role(&file.name) == Role::Standalone {
            projects.push(vec![file]);
            continue;
        }
        let path = directory(file);
        let (files, callees) = modules.entry(path.clone()).or_default();
        files.push(file);
        if file.text().contains("\".")
            && let Ok(body) = parse(file)
        {
            callees
                .extend(body.blocks("module").filter_map(|it| resolve(&path, source(it, |_| file.text()))));
        }
    }
    let called: BTreeSet<_> = modules.values().flat_map(|(_, callees)| callees).collect_tree();
    let mut covered = BTreeSet::new();
    // A module that no root reaches is part of a cycle, and becomes a root itself.
    for root in modules.keys().filter(|it| !called.contains(it)).chain(modules.keys()) {
        if covered.contains(root) {
            continue;
        }
        let (mut project, mut pending, mut seen) = (Vec::new(), vec![root], BTreeSet::new());
        while let Some(path) = pending.pop() {
            if let Some((files, callees)) = modules.get(path).filter(|_| seen.insert(path)) {
                project.extend(files);
                pending.extend(callees);
            }
        }
        covered.extend(seen);
        projects.push(project);
    }
    projects
}

pub(crate) fn parse(file: &SourceFile) -> Result<Body, Error> {
    let is_json = file.text().trim_start().starts_with('{');
    let has_variables =
        matches!(role(&file.name), Role::Variables | Role::AutoVariables | Role::OptionalVariables);
    if is_json { json_syntax::read(file, has_variables) } else { hcl::read(file) }
        .map_err(|it| it.in_file(file))
}

/// The merged files of one directory.
#[derive(Default)]
pub(super) struct Module {
    /// Resources, variables, outputs and module calls, in the order of their files.
    pub(super) blocks: Vec<(String, Block)>,
    /// Indexes into `blocks`, by names such as `var.timeout` and `aws_sqs_queue.orders`.
    names: BTreeMap<String, usize>,
    pub(super) locals: BTreeMap<String, hcl::Attribute>,
    /// The values of the variable files that Terraform loads automatically.
    pub(super) inputs: BTreeMap<String, hcl::Attribute>,
    /// The variables, as `var.NAME`, to which any other variable file gives another value.
    pub(super) overrides: Overrides,
}

impl Module {
    pub(super) fn block(&self, name: &str) -> Option<&Block> {
        self.names.get(name).map(|it| &self.blocks[*it].1)
    }

    pub(super) fn blocks_of(&self, prefix: &str) -> impl Iterator<Item = &Block> {
        let names =
            self.names.range(prefix.to_owned()..).take_while(move |(name, _)| name.starts_with(prefix));
        names.map(|(_, index)| &self.blocks[*index].1)
    }

    /// Makes the variables that default to an empty collection unknown. Returns whether the module declares an SQS queue.
    pub(super) fn require_collections(&mut self, sources: &Sources) -> bool {
        for (_, block) in self.blocks.iter_mut().filter(|(_, it)| it.kind == "variable") {
            block.body.attributes.retain(|it| !matches!(text(sources, it.expression), "{}" | "[]"));
        }
        self.blocks_of("aws_sqs_queue.").next().is_some()
    }

    fn add(&mut self, block: Block, role: Role) {
        let labels = block.labels.join(".");
        let name = match block.kind.as_str() {
            "locals" => {
                return self.locals.extend(block.body.attributes.into_iter().map(|it| (it.name.clone(), it)));
            }
            "resource" => labels,
            "variable" => format!("var.{labels}"),
            kind @ ("module" | "output" | "data") => format!("{kind}.{labels}"),
            _ => return,
        };
        match self.names.get(&name) {
            Some(index) if role == Role::Override => {
                let (base, new) = (&mut self.blocks[*index].1.body, block.body);
                base.attributes.retain(|it| new.attribute(&it.name).is_none());
                base.blocks.retain(|it| new.blocks(&it.kind).next().is_none());
                base.attributes.extend(new.attributes);
                base.blocks.extend(new.blocks);
            }
            _ => {
                self.names.entry(name.clone()).or_insert(self.blocks.len());
                self.blocks.push((name, block));
            }
        }
    }
}

/// Parses a project's modules, by directory.
pub(super) fn load(files: &[&SourceFile]) -> Result<BTreeMap<String, Module>, Error> {
    let sorted: BTreeMap<_, _> =
        files.iter().map(|it| ((role(&it.name), &it.name, it.id), it)).collect_tree();
    let mut modules = BTreeMap::<_, Module>::new();
    for ((role, ..), file) in sorted.into_iter().filter(|(key, _)| key.0 != Role::OptionalVariables) {
        let (body, module) = (parse(file)?, modules.entry(directory(file)).or_default());
        module.inputs.extend(body.attributes.into_iter().map(|it| (it.name.clone(), it)));
        for block in body.blocks {
            module.add(block, role);
        }
    }
    Ok(modules)
}

pub(crate) fn text(sources: &Sources, span: Span) -> &str {
    sources.text(span.file).get(span.from..span.to).unwrap_or_default()
}
