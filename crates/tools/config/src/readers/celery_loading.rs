//! Decides which variables, attributes and dictionaries a Celery app loads. The others are not settings, whatever their names.

use super::celery_config::{Found, Holder, Site};
use super::celery_module::Module;
use super::celery_tasks::program_at;
use crate::error::{ErrorKind, MAX_NESTING};
use crate::input::relevance::base_name;
use crate::input::source::{Sources, Span};
use crate::parse::program::{self, DefinitionKind, Language, SPREAD, is_module};
use crate::tree::Node;

/// The kind of object that an app loads its settings from.
#[derive(PartialEq, Eq, Debug)]
pub(super) enum Loaded {
    Nothing,
    Dictionary,
    /// The module that creates the app.
    OwnModule,
    OtherModule,
    /// Django's settings, which have only the uppercase names of their module.
    Django,
    /// A class or its instance, with the names of the class and its bases.
    Class(Vec<String>),
    /// Another attribute of a module, named as in `config:SETTINGS`.
    Attribute,
    /// Any object but a module of the inputs, such as Flask's config.
    Unknown,
}

pub(super) fn is_django(app: &Module, source: &str) -> bool {
    source.ends_with("settings")
        && (source.starts_with("django.conf")
            || app.program.imports.iter().any(|it| it.module == "django.conf"))
}

/// The names of a class and of its bases. It is empty for a function.
fn lineage(class: Span, sources: &Sources) -> Vec<String> {
    let (mut names, mut pending, mut seen) = (Vec::new(), vec![class], Vec::new());
    while let Some(whole) = pending.pop() {
        if seen.contains(&whole) {
            continue;
        }
        if seen.len() > MAX_NESTING {
            sources.exceed(ErrorKind::NestingLimit, class);
            break;
        }
        seen.push(whole);
        let Some(program) = program_at(whole, sources) else { continue };
        for class in
            program.definitions.iter().filter(|it| it.whole == whole && it.kind == DefinitionKind::Class)
        {
            names.push(class.name.clone());
            pending.extend(class.bases.iter().filter_map(|it| it.1.definition));
        }
    }
    names
}

/// Whether code can turn a dictionary's entries into variables, or the reverse.
fn uses_globals(text: &str) -> bool {
    ["globals()", "locals()", "vars()", "modules[__name__]"].iter().any(|it| text.contains(it))
}

impl Loaded {
    pub(super) fn by(app: &Module, others: &[&Module], sources: &Sources) -> Self {
        let Some(source) = &app.source else { return Loaded::Nothing };
        if source.is_map() {
            return Loaded::Dictionary;
        }
        let name = source.name().unwrap_or_default();
        if is_django(app, name) && (source.text().is_none() || name.starts_with("django.")) {
            return Loaded::Django;
        }
        let last = name.rsplit(['.', ':']).next().unwrap_or(name);
        let file = app.source_file.and_then(|it| sources.get(it));
        let is_path = source.text().is_some() && !name.contains("${");
        let is_whole = !name.contains(':') && file.is_some_and(|it| !is_path || is_module(it, last));
        let by_path = || {
            let modules = [app].into_iter().chain(others.iter().copied());
            let modules =
                modules.filter(|it| is_path && !is_whole && file.is_none_or(|file| file.id == it.file.id));
            let classes = modules.flat_map(|it| &it.program.definitions);
            let mut classes = classes.filter(|it| it.kind == DefinitionKind::Class && it.name == last);
            classes.next().map(|it| it.whole)
        };
        if let Some(class) = app.source_class.or_else(by_path) {
            let names = lineage(class, sources);
            return if names.is_empty() { Loaded::Unknown } else { Loaded::Class(names) };
        }
        let written =
            sources.text(source.span.file).get(source.span.from..source.span.to).unwrap_or_default();
        if name == "__name__" || uses_globals(written) || (is_whole && app.source_file == Some(app.file.id)) {
            Loaded::OwnModule
        } else if is_whole || (is_path && !name.contains(':')) {
            Loaded::OtherModule
        } else if is_path {
            Loaded::Attribute
        } else {
            Loaded::Unknown
        }
    }

    /// Whether a setting in the app's own file applies.
    pub(super) fn has_own(&self, setting: &Found, app: &Module) -> bool {
        let (source, text) = (app.source.as_ref().and_then(Node::name), app.file.text());
        match (self, &setting.holder) {
            _ if setting.site != Site::Module => true,
            (Loaded::Nothing, _) => false,
            (_, Holder::Source | Holder::Defaults) => true,
            (_, Holder::Object(object)) if Some(&**object) == source => true,
            (Loaded::Django, Holder::Object(object)) if object == "settings" => self.has(setting, app, true),
            (Loaded::Django, _) => {
                let is_settings = base_name(&app.file.name).contains("settings")
                    || app.django_settings == Some(app.file.id);
                (is_settings || text.contains("settings.configure(")) && self.has(setting, app, true)
            }
            (Loaded::Dictionary | Loaded::OtherModule | Loaded::Attribute, _) => false,
            // Flask copies a module's variables, a class or a dictionary into the config that it passes on.
            (Loaded::Unknown, Holder::Module) => text.contains(".from_object(__name__"),
            (Loaded::Unknown, _) => text.contains(".config.") || text.contains(".config["),
            _ => self.has(setting, app, false),
        }
    }

    /// Whether a setting of the module that defines the loaded object applies. If `is_any_holder`, only its name can exclude it.
    fn has(&self, setting: &Found, module: &Module, is_any_holder: bool) -> bool {
        match (self, &setting.holder) {
            _ if setting.site != Site::Module || setting.key == SPREAD => true,
            (Loaded::Django, _) if setting.written.contains(char::is_lowercase) => false,
            _ if is_any_holder => true,
            (Loaded::Class(names), Holder::Object(name)) => names.contains(name),
            (Loaded::Class(_), _) | (Loaded::Attribute, Holder::Module) => false,
            (Loaded::Unknown | Loaded::Attribute, _) | (_, Holder::Module) => true,
            // Libraries such as django-configurations take the settings from a subclass of their own class.
            (Loaded::Django, Holder::Object(_))
                if module.program.definitions.iter().any(|it| !it.bases.is_empty()) =>
            {
                true
            }
            _ => uses_globals(module.file.text()),
        }
    }

    /// Removes what is not loaded from the settings of each module that the app may load, and the modules that had nothing else.
    pub(super) fn narrow(&self, variants: &mut Vec<(&Module, Vec<Found>)>) {
        for (module, settings) in variants.iter_mut() {
            settings.retain(|it| self.has(it, module, false));
        }
        if variants.iter().any(|it| !it.1.is_empty()) {
            variants.retain(|it| !it.1.is_empty());
        }
    }
}

/// Whether a module that no app is known to load cannot be loaded in another way either, as with `--config`.
pub(super) fn is_never_loaded(module: &Module, apps: &[&Module], all: &[Module], sources: &Sources) -> bool {
    let is_fixed = |app: &&Module| {
        let is_literal =
            |it: &Node| it.is_map() || program::fallbacks(it.span, Language::Python, sources).is_empty();
        let text = app.file.text();
        app.source_guard.is_certain()
            && app
                .source
                .as_ref()
                .is_some_and(|it| it.is_map() || app.source_file.is_some() && is_literal(it))
            && text.contains("config_from_object")
            && !text.contains("django")
            && !text.contains("config_from_envvar")
            && module.file.directory().starts_with(app.file.directory())
    };
    if apps.is_empty() || module.settings.iter().any(|it| it.site != Site::Module) {
        return false;
    }
    // A module that defines tasks is no config module.
    let has_tasks = !module.tasks.is_empty() && module.settings.iter().all(|it| it.holder == Holder::Module);
    let is_imported =
        || all.iter().flat_map(|it| &it.program.imports).any(|it| it.file == Some(module.file.id));
    has_tasks || (apps.iter().all(is_fixed) && !is_imported())
}
