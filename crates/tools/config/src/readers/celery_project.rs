//! Combines a project's Python files into configurations: one for each app and each settings module that it can load.

use super::celery_config::{Found, Holder, NAMES, Naming, Site, entries, unresolved};
use super::celery_loading::{Loaded, is_django, is_never_loaded};
use super::celery_module::Module;
use super::celery_stars::{Expansion, base_classes, is_combining};
use super::celery_tasks::Task;
use crate::error::{ErrorKind, MAX_NESTING};
use crate::input::source::{SourceFile, Sources, Span};
use crate::parse::program::{self, Language, Reference, SPREAD, is_module, nearest};
use std::collections::BTreeSet;

/// The settings of an app, and the tasks that run with them.
pub(super) struct Config<'a> {
    file: &'a SourceFile,
    pub(super) span: Span,
    /// Whether the app's definition was read, so that its namespace is certain.
    pub(super) has_app: bool,
    /// In ascending precedence.
    pub(super) settings: Vec<Found>,
    pub(super) modules: Vec<&'a Module<'a>>,
}

impl<'a> Config<'a> {
    fn new(module: &Module<'a>, written: &[Found]) -> Self {
        let has_app = module.app.is_some() || module.source.is_some();
        let namespace = if has_app { module.namespace.as_deref() } else { guess_namespace(written) };
        let mut settings: Vec<_> = written.iter().filter_map(|it| it.in_namespace(namespace)).collect();
        settings.sort_by_key(|it| {
            (
                it.site,
                it.holder != Holder::Defaults,
                matches!(it.naming, Naming::Namespaced(_)),
                it.deferred.is_some(),
            )
        });
        let first =
            settings.iter().find(|it| it.key != SPREAD).map(|it| Span { from: it.at, ..it.node.span });
        Config {
            file: module.file,
            span: first.or(module.app).unwrap_or(module.file.start()),
            has_app,
            settings,
            modules: Vec::new(),
        }
    }
}

/// Guesses the namespace from the settings' names, which are the only evidence if the app's definition was not read.
fn guess_namespace(settings: &[Found]) -> Option<&'static str> {
    let has = |prefix: &str| settings.iter().any(|it| it.written.starts_with(prefix));
    if has("celery_") {
        return Some("celery");
    }
    (has("CELERY_BROKER_") || (has("CELERY_TASK_") && !has("BROKER_") && !has("CELERYD_")))
        .then_some("CELERY")
}

fn has_settings(module: &Module, namespace: Option<&str>) -> bool {
    let namespace = namespace.or(guess_namespace(&module.settings));
    let mut settings = module.settings.iter().filter_map(|it| it.in_namespace(namespace));
    settings.any(|it| NAMES[..7].iter().any(|name| name.0 == it.key))
}

/// Whether a module has settings of its own, or combines modules of which at least one has settings.
fn is_settings_module(module: &Module, namespace: Option<&str>, all: &[&Module]) -> bool {
    let is_imported = |it: &Module| module.program.stars.iter().any(|star| star.file == Some(it.file.id));
    has_settings(module, namespace)
        || (is_combining(&module.program)
            && all.iter().any(|it| is_imported(it) && has_settings(it, namespace)))
}

pub(super) fn configs<'a>(modules: &'a [Module<'a>], sources: &Sources) -> Vec<Config<'a>> {
    let (apps, others): (Vec<_>, Vec<_>) =
        modules.iter().partition(|it| it.app.is_some() || it.source.is_some());
    let mut loaded = BTreeSet::new();
    let mut configs = Vec::new();
    let changes = modules.iter().flat_map(|module| module.settings.iter().map(|it| (module.file.id, it)));
    let changes: Vec<_> = changes.filter(|it| it.1.site == Site::Conf).collect();
    for app in &apps {
        let mut own = app.settings.clone();
        let source = Loaded::by(app, &others, sources);
        if source == Loaded::OwnModule {
            let mut expansion = Expansion::new(&others, sources);
            own = expansion.settings(app.file, &own);
            loaded.extend(expansion.parts);
        }
        own.retain(|it| source.has_own(it, app));
        for (file, setting) in changes.iter().filter(|it| it.0 != app.file.id) {
            let Reference { created_by, passed, parameter, .. } = setting.owner;
            if apps.len() == 1
                || created_by.or(passed).map_or(parameter.is_some(), |it| it.file == app.file.id)
            {
                own.push((*setting).clone());
                loaded.insert(*file);
            }
        }
        let mut variants = Vec::new();
        if let Some((name, span)) = app.source.as_ref().and_then(|it| Some((it.name()?, it.span))) {
            let base = reexported_module(app, &others, sources);
            let candidates = others.iter().filter(|it| {
                (loads(app, name, it) || base.is_some_and(|base| base.id == it.file.id))
                    && is_settings_module(it, app.namespace.as_deref(), &others)
            });
            let candidates = nearest(app.file, candidates.map(|it| (it.file, *it)));
            variants = environments(&candidates, &others, sources);
            // A settings module that others extend is still loaded by default.
            let is_default =
                |it: &&Module| modules.iter().any(|module| module.django_settings == Some(it.file.id));
            let default = candidates
                .iter()
                .copied()
                .find(is_default)
                .or_else(|| candidates.iter().copied().find(|it| is_module(it.file, "settings")));
            if let Some(default) =
                default.filter(|it| variants.iter().all(|other| other.0.file.id != it.file.id))
            {
                variants.splice(..0, environments(&[default], &others, sources));
            }
            loaded.extend(variants.iter().flat_map(|it| &it.1).map(|it| it.node.span.file));
            loaded.extend(variants.iter().map(|it| it.0.file.id));
            let is_local = source == Loaded::OwnModule
                || app.defines_class(name)
                || own.iter().any(|it| it.site == Site::Module && it.key == "broker_url");
            // A config module may create an app of its own, whose settings do not apply to this one.
            let other_app = apps.iter().find(|it| {
                it.file.id != app.file.id
                    && it.file.directory() == app.file.directory()
                    && is_module(it.file, &name.replace('.', "/"))
            });
            if let Some(module) = other_app.filter(|_| variants.is_empty()) {
                variants = environments(&[module], &others, sources);
                for (_, settings) in &mut variants {
                    settings.retain(|it| it.site == Site::Module);
                }
            }
            source.narrow(&mut variants);
            if variants.is_empty() && !is_local {
                own.splice(..0, unresolved(name.rsplit(':').next().unwrap_or(name), span, Site::Module));
            }
        }
        let local = own.iter_mut().filter(|it| it.site == Site::Module);
        for setting in variants.iter_mut().flat_map(|it| &mut it.1).chain(local) {
            setting.guard = setting.guard.within(&app.source_guard);
        }
        if variants.is_empty() {
            configs.push(Config::new(app, &own));
        }
        configs.extend(
            variants.into_iter().map(|(_, settings)| Config::new(app, &[settings, own.clone()].concat())),
        );
    }
    let rest: Vec<_> = others
        .iter()
        .copied()
        .filter(|it| !loaded.contains(&it.file.id) && is_settings_module(it, None, &others))
        .filter(|it| !is_never_loaded(it, &apps, modules, sources))
        .collect();
    configs.extend(
        environments(&rest, &others, sources).iter().map(|(module, settings)| Config::new(module, settings)),
    );
    let users = modules.iter().filter(|it| !it.tasks.is_empty() || !it.delays.is_empty());
    if configs.is_empty() {
        let alone = |it: &'a Module<'a>| Config {
            modules: vec![it],
            ..Config::new(it, &unresolved("app.conf", it.file.start(), Site::Module))
        };
        return users.map(alone).collect();
    }
    for module in users {
        for index in owners(module, &configs) {
            configs[index].modules.push(module);
        }
    }
    configs
}

/// The configurations of the app that a module imports, or else the nearest ones.
fn owners(module: &Module, configs: &[Config]) -> Vec<usize> {
    let app = module.tasks.iter().find_map(|it| it.app);
    let select = |accepts: &dyn Fn(&Config) -> bool| {
        let candidates = configs.iter().enumerate().filter(|it| accepts(it.1));
        Some(nearest(module.file, candidates.map(|(index, it)| (it.file, index)))).filter(|it| !it.is_empty())
    };
    select(&|it| Some(it.file.id) == app)
        .or_else(|| select(&|it| it.has_app || it.file.directory() == module.file.directory()))
        .or_else(|| select(&|_| true))
        .unwrap_or_default()
}

/// If the app's config module has no settings of its own, the one module that it star-imports or takes a base class from.
fn reexported_module<'a>(app: &Module, modules: &[&Module], sources: &'a Sources) -> Option<&'a SourceFile> {
    let file = sources.get(app.source_file?)?;
    let has_own =
        modules.iter().any(|it| it.file.id == file.id && has_settings(it, app.namespace.as_deref()));
    let program = program::read(file, Language::Python, sources);
    match (&program.stars[..], &base_classes(file, &program, sources)[..]) {
        _ if has_own => None,
        ([star], []) => sources.get(star.file?),
        ([], [base]) => Some(base),
        _ => None,
    }
}

/// Whether `config_from_object(source)` can refer to a module.
fn loads(app: &Module, source: &str, module: &Module) -> bool {
    if is_django(app, source) {
        return ["settings", "conf", "env"].iter().any(|it| module.file.name.contains(it));
    }
    if let Some(file) = app.source_file {
        return module.file.id == file;
    }
    let path = source.split(':').next().unwrap_or(source).replace('.', "/");
    let is_sibling = module.file.directory() == app.file.directory();
    is_module(module.file, if is_sibling { path.rsplit('/').next().unwrap_or(&path) } else { &path })
        || (module.defines_class(source) && !app.defines_class(source))
}

/// Each candidate that no other candidate extends, with its settings, including imported ones.
fn environments<'a>(
    candidates: &[&'a Module<'a>],
    all: &[&'a Module<'a>],
    sources: &Sources,
) -> Vec<(&'a Module<'a>, Vec<Found>)> {
    let mut bases = BTreeSet::new();
    let mut result = Vec::new();
    for &candidate in candidates {
        let mut expansion = Expansion::new(all, sources);
        let settings = expansion.settings(candidate.file, &candidate.settings);
        if !bases.contains(&candidate.file.id) {
            bases.extend(expansion.parts.into_iter().filter(|it| *it != candidate.file.id));
        }
        result.push((candidate, settings));
    }
    result.retain(|it| !bases.contains(&it.0.file.id));
    result
}

/// The options of a task's base classes, its own, and its annotations, in ascending precedence.
///
/// `sent` is the task that a message belongs to.
pub(super) fn task_options(
    task: &Task,
    sent: Option<&Task>,
    config: &Config,
    classes: &[&Task],
    sources: &Sources,
) -> Vec<Found> {
    let mut options = [sent.map_or(&[][..], |it| &it.options), &task.options].concat();
    let mut current = sent.unwrap_or(task);
    let mut bases = Vec::new();
    while let Some(base) = &current.base {
        let defined = classes.iter().find(|it| it.class == base.definition);
        if defined.is_none() && matches!(&*base.name, "Task" | "DjangoTask" | "AbortableTask") {
            break;
        }
        let named = || classes.iter().find(|it| base.definition.is_none() && it.name == base.name);
        let Some(class) = defined.or_else(named) else {
            options.splice(..0, unresolved(&base.name, current.span, Site::Task));
            break;
        };
        if bases.contains(&class.span) {
            break;
        }
        if bases.len() == MAX_NESTING {
            sources.exceed(ErrorKind::NestingLimit, task.span);
            break;
        }
        bases.push(class.span);
        options.splice(..0, class.options.clone());
        current = class;
    }
    let mut options: Vec<_> = options.iter().filter_map(|it| it.in_namespace(None)).collect();
    options.extend(annotations(config, &task.name));
    options
}

/// The options that `task_annotations` gives `task`, which is a task name or `*`.
pub(super) fn annotations(config: &Config, task: &str) -> Vec<Found> {
    let setting = config.settings.iter().rfind(|it| it.key == "task_annotations" && !it.is_ignored);
    let members = setting
        .into_iter()
        .flat_map(|it| it.node.members())
        .filter(|it| it.name.rsplit('.').next() == Some(task));
    members.flat_map(|it| entries(&it.node, Site::Task)).filter_map(|it| it.in_namespace(None)).collect()
}
