//! Reads what one Python file contributes to a Celery project: an app, settings, tasks and delays.

use super::celery_config::{Found, Holder, NAMES, Site, TRANSPORT_OPTIONS, entries, intended, unresolved};
use super::celery_delays::{delays, retry_delay};
use super::celery_tasks::{Task, program_at};
use super::celery_usage::{Names, Schedule, creates_app};
use crate::collect::CollectTree as _;
use crate::input::source::{FileId, SourceFile, Sources, Span};
use crate::parse::program::{
    self, DefinitionKind, Given, Guard, Language, Program, Reference, SPREAD, Statement, Visit, is_framework,
    is_read_only, option, spread, walk,
};
use crate::tree::{Member, Node, Value};
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use syntax::ast::ExprKind;

/// What one file contributes to a Celery project.
pub(super) struct Module<'a> {
    pub(super) file: &'a SourceFile,
    pub(super) program: Rc<Program>,
    /// Where the app is created.
    pub(super) app: Option<Span>,
    pub(super) namespace: Option<String>,
    /// The object that the app loads its settings from.
    pub(super) source: Option<Node>,
    /// The file that defines that object, if it is certain.
    pub(super) source_file: Option<FileId>,
    /// The definition of that object, if it is a class or an instance of one.
    pub(super) source_class: Option<Span>,
    /// The conditions under which the app loads that object.
    pub(super) source_guard: Guard,
    /// The settings module that `DJANGO_SETTINGS_MODULE` defaults to.
    pub(super) django_settings: Option<FileId>,
    pub(super) settings: Vec<Found>,
    pub(super) tasks: Vec<Task>,
    /// Countdowns, ETAs and retry delays, in seconds.
    pub(super) delays: Vec<Node>,
    /// The index in `tasks` of each task class, by the class's start offset.
    classes: BTreeMap<usize, usize>,
    names: OnceCell<Names>,
}

/// Whether a statement assigns an entry of the transport options, or calls a method of them.
fn is_on_transport_options(statement: &Statement) -> bool {
    let owner = statement.target.origin.as_ref().and_then(|it| it.name.rsplit('.').nth(1));
    let names = [statement.receiver()].into_iter().chain(owner.filter(|_| !statement.receiver().is_empty()));
    names.map(intended).any(|it| it == Some(TRANSPORT_OPTIONS))
}

/// Whether a statement assigns an attribute of `app.conf`, or calls a method of it.
fn is_on_conf(statement: &Statement) -> bool {
    let owner = statement.target.origin.as_ref().and_then(|it| it.name.rsplit('.').nth(1));
    statement.receiver().ends_with("conf") || (owner == Some("conf") && !statement.receiver().is_empty())
}

/// Whether a statement may give an app an object to load its settings from.
fn is_loading(statement: &Statement) -> bool {
    matches!(statement.method(), "config_from_object" | "config_from_envvar" | "add_defaults")
        || creates_app(statement)
}

/// What holds a setting that a statement writes.
fn holder(statement: &Statement, setting: &Found) -> Holder {
    let Some((before, _)) = &setting.target else { return Holder::Dictionary };
    let object = before.trim_end_matches(['.', '[', '"', '\'', ' ']);
    match statement.class() {
        Some(class)
            if matches!(object, "self" | "cls") || (object.is_empty() && statement.function().is_none()) =>
        {
            Holder::Object(class.name.clone())
        }
        _ if object.is_empty() => Holder::Module,
        _ => Holder::Object(object.to_owned()),
    }
}

impl<'a> Module<'a> {
    pub(super) fn read(file: &'a SourceFile, sources: &Sources) -> Self {
        let program = program::read(file, Language::Python, sources);
        let tasks: Vec<_> =
            program.definitions.iter().filter_map(|it| Task::of_class(it, file.text())).collect();
        let mut module = Module {
            file,
            program: Rc::clone(&program),
            app: None,
            namespace: None,
            source: None,
            source_file: None,
            source_class: None,
            source_guard: Guard::default(),
            django_settings: None,
            settings: Vec::new(),
            classes: tasks
                .iter()
                .zip(0..)
                .filter_map(|(it, index)| Some((it.class?.from, index)))
                .collect_tree(),
            tasks,
            delays: delays(&program),
            names: OnceCell::new(),
        };
        let schedule = Schedule::of(&program);
        let mut statements: Vec<_> = program.statements.iter().collect();
        statements.sort_by_key(|it| schedule.position(it));
        for statement in statements {
            let known = module.settings.len();
            let guard = schedule.guard(statement);
            match &statement.given {
                _ if is_on_transport_options(statement) => module.update_transport_options(statement),
                Given::Value(node) => module.assignment(statement, node),
                Given::Call(listed, named) => module.call(statement, (listed, named), &guard, sources),
            }
            for setting in &mut module.settings[known..] {
                if setting.key != SPREAD && !is_loading(statement) {
                    setting.holder = holder(statement, setting);
                }
                setting.guard = guard.clone();
                setting.position = schedule.position(statement);
                if setting.site != Site::Constructor {
                    setting.is_conditional = statement.is_conditional;
                    setting.is_global = statement.scope.is_none();
                    setting.deferred = schedule.deferred(statement);
                    setting.owner = statement.target.clone();
                }
            }
        }
        if program.statements.iter().any(is_on_transport_options) {
            module.settings.iter_mut().for_each(|it| it.is_amended = true);
        }
        // Baselines depend on this order, because a finding's fingerprint includes the first task names.
        module.tasks.sort_by_key(|it| (it.is_bare, it.span.from));
        // `config_from_envvar` names a variable, which the file may give a fallback.
        let environment = program.statements.iter().filter(|it| it.receiver().ends_with("environ"));
        for Member { name, node, .. } in environment.filter_map(Statement::default_entry) {
            if let Some(path) = node.text().filter(|_| name == "DJANGO_SETTINGS_MODULE") {
                module.django_settings =
                    program::resolve(file, path, Language::Python, sources).map(|it| it.id);
            }
            if module.source.as_ref().and_then(Node::text) == Some(&name) {
                module.source = Some(node);
            }
        }
        module.source_file = module.source_file.or_else(|| module.source_module(sources));
        module
    }

    /// The module that `source` names in a string, or that it was imported as.
    fn source_module(&self, sources: &Sources) -> Option<FileId> {
        let source = self.source.as_ref()?;
        let path = if let Some(text) = source.text() {
            text.split(':').next()?.to_owned()
        } else {
            let import = self.program.imports.iter().find(|it| it.local.as_deref() == source.name())?;
            let Some(name) = &import.name else { return import.file };
            format!("{}{}{name}", import.module, if import.module.ends_with('.') { "" } else { "." })
        };
        program::resolve(self.file, &path, Language::Python, sources).map(|it| it.id)
    }

    /// Whether the file reads a variable, an attribute or a key of this name.
    pub(super) fn uses(&self, name: &str) -> bool {
        self.names().used.contains(name)
    }

    fn names(&self) -> &Names {
        self.names.get_or_init(|| Names::of(&self.program.module.body))
    }

    pub(super) fn defines_class(&self, path: &str) -> bool {
        let name = path.rsplit(['.', ':']).next().unwrap_or(path);
        self.program.definitions.iter().any(|it| it.kind == DefinitionKind::Class && it.name == name)
    }

    fn assignment(&mut self, statement: &Statement, node: &Node) {
        self.settings.extend(entries(node, Site::Module).into_iter().filter(|it| it.key != SPREAD));
        if statement.method() == "default_retry_delay" {
            self.delays.push(node.clone());
        }
        let site = if is_on_conf(statement) { Site::Conf } else { Site::Module };
        if site == Site::Conf && statement.method() == "[]" {
            return self.settings.extend(unresolved(statement.receiver(), statement.span, site));
        }
        let Some(mut setting) = Found::new(statement.method(), site, statement.span.from, node) else {
            return;
        };
        let written = &self.file.text()[statement.span.from..statement.span.to];
        setting.target = written.rsplit_once(statement.method()).map(|(a, b)| (a.to_owned(), b.to_owned()));
        let is_local = self.is_local(statement);
        let class = statement.scope.as_ref().and_then(|it| self.classes.get(&it.whole.from));
        match class.map(|index| &mut self.tasks[*index]) {
            Some(task) => {
                task.options.push(Found {
                    site: Site::Task,
                    guard: if statement.is_conditional { statement.guard.clone() } else { Guard::default() },
                    is_conditional: statement.is_conditional,
                    ..setting
                });
            }
            None if is_local => {}
            None => self.settings.push(setting),
        }
    }

    /// Whether a statement assigns a function's own variable.
    fn is_local(&self, statement: &Statement) -> bool {
        statement.scope.as_ref().is_some_and(|it| it.kind != DefinitionKind::Class)
            && statement.receiver().is_empty()
            && !self.names().global.contains(&statement.name)
    }

    /// Applies `options[key] = value` or a method of the options, if the evaluator does not follow them.
    fn update_transport_options(&mut self, statement: &Statement) {
        const KEY: &str = "visibility_timeout";
        let existing = self.settings.iter().rfind(|it| it.key == TRANSPORT_OPTIONS);
        let (at, method) = (statement.span.from, statement.method());
        let unknown = |span| Member {
            name: KEY.to_owned(),
            at,
            node: Node { value: Value::Unknown(KEY.to_owned()), span },
        };
        let key = statement.nodes().next().and_then(Node::text);
        let mut members = match (&statement.given, method) {
            _ if statement.is_applied && existing.is_some() => return,
            (Given::Value(_), "[]") | (Given::Call(..), "clear" | "popitem") => vec![unknown(statement.span)],
            (Given::Value(node), _) => vec![Member { name: method.to_owned(), at, node: node.clone() }],
            (_, "update") => statement.nodes().cloned().flat_map(spread).collect(),
            (_, "setdefault") if existing.is_none() => Vec::from_iter(statement.default_entry()),
            (_, "setdefault" | "pop") if key.is_none_or(|it| it == KEY) => vec![unknown(statement.span)],
            _ => return,
        };
        if members.iter().all(|it| it.name != KEY && it.name != SPREAD) {
            return;
        }
        // The same dictionary may be changed later under another name.
        let before = existing.filter(|it| it.node.is_map()).and_then(|it| option(&it.node, KEY));
        members.extend(before.filter(|it| matches!(it.value, Value::Unknown(_))).map(|it| unknown(it.span)));
        members.extend(
            existing
                .and_then(|it| it.node.members().iter().find(|it| it.name == "predefined_queues"))
                .cloned(),
        );
        let name = statement.receiver().rsplit('.').next().filter(|it| intended(it).is_some());
        let target = name.and_then(|it| statement.receiver().strip_suffix(it));
        let site = if target == Some("") { Site::Module } else { Site::Conf };
        let found = Found::new(
            name.unwrap_or(TRANSPORT_OPTIONS),
            site,
            at,
            &Node { value: Value::Map(members), span: statement.span },
        );
        let target = target.map(|it| (it.to_owned(), String::new()));
        self.settings.extend(found.map(|it| Found { is_anchor: target.is_some(), target, ..it }));
    }

    /// Marks the settings as unknown if a call may change them: it receives the app's configuration, or it receives the app and
    /// its definition was not read. Framework calls and read-only calls are exempt.
    fn hand_over(&mut self, call: &Statement) {
        let is_own = call.target.origin.as_ref().is_some_and(|it| is_framework(&it.module));
        let is_exposed = |node: &Node| {
            let origin = call.reference(node).and_then(|it| it.origin.as_ref());
            let path =
                origin.filter(|it| is_framework(&it.module)).and_then(|it| it.name.split_once("Celery()"));
            match path.map(|it| it.1) {
                Some("") => call.target.definition.is_none(),
                path => matches!(path, Some(".conf" | ".conf.broker_transport_options")),
            }
        };
        let Given::Call(listed, named) = &call.given else { return };
        let mut arguments = listed.iter().chain(named.members().iter().map(|it| &it.node));
        if !is_own && !is_read_only(&call.name) && arguments.any(is_exposed) {
            self.settings.extend(unresolved(&call.name, call.span, Site::Conf));
        }
    }

    /// Applies `setattr(app.conf, name, value)`.
    fn set_attribute(&mut self, arguments: &[Node]) {
        let [object, name, value] = arguments else { return };
        if object.name().is_none_or(|it| it.rsplit('.').next() != Some("conf")) {
            return;
        }
        match name.text().filter(|it| !it.contains("${")) {
            Some(text) => self.settings.extend(
                Found::new(text, Site::Conf, name.span.from, value)
                    .map(|it| Found { is_anchor: false, ..it }),
            ),
            None => self.settings.extend(unresolved("app.conf", name.span, Site::Conf)),
        }
    }

    fn set_namespace(&mut self, arguments: &Node) {
        self.namespace =
            arguments.get("namespace").and_then(Node::text).map(str::to_owned).or(self.namespace.take());
    }

    fn load_from(&mut self, statement: &Statement, source: Option<&Node>, guard: &Guard) {
        // Celery reads only the last object, but an earlier one applies if this call does not run.
        if let Some(earlier) = self.source.as_ref().filter(|_| !guard.is_certain()) {
            self.settings.extend(unresolved(earlier.name().unwrap_or("config"), earlier.span, Site::Module));
        }
        if guard.is_certain() {
            for earlier in self.settings.iter_mut().filter(|it| it.holder == Holder::Source) {
                earlier.holder = Holder::Dictionary;
            }
        }
        (self.source, self.source_guard) = (source.cloned(), guard.clone());
        self.source_class = source.and_then(|it| statement.reference(it)?.definition);
        self.source_file = self.source_class.map(|it| it.file);
        self.settings
            .extend(source.filter(|it| it.is_map()).into_iter().flat_map(|it| entries(it, Site::Module)));
    }

    /// Applies `add_defaults`, which does not replace the object that the app loads.
    fn add_defaults(&mut self, statement: &Statement, defaults: &Node, guard: &Guard) {
        if self.source.is_none() && !defaults.is_map() {
            return self.load_from(statement, Some(defaults), guard);
        }
        self.source.get_or_insert_with(|| defaults.clone());
        let settings = entries(defaults, Site::Module).into_iter();
        self.settings.extend(settings.map(|it| Found { holder: Holder::Defaults, ..it }));
    }

    fn call(
        &mut self,
        statement: &Statement,
        (listed, named): (&[Node], &Node),
        guard: &Guard,
        sources: &Sources,
    ) {
        if let Some((mut task, options)) = Task::of_decorator(statement, sources) {
            let root = statement.name.split('.').next();
            let import = self.program.imports.iter().find(|it| it.local.as_deref() == root);
            task.app = task.app.or(import.and_then(|it| it.file));
            self.tasks.push(task);
            return self.delays.extend(retry_delay(statement, &options, &self.program));
        }
        self.tasks.extend(Task::of_call(statement).or_else(|| Task::of_message(statement)));
        let method = statement.method();
        let site = match method {
            "setattr" => return self.set_attribute(listed),
            _ if creates_app(statement) => {
                self.app = Some(statement.span);
                if let Some(source) = named.get("config_source") {
                    self.load_from(statement, Some(source), guard);
                }
                self.set_namespace(named);
                Site::Constructor
            }
            "add_defaults" => return listed.iter().for_each(|it| self.add_defaults(statement, it, guard)),
            "config_from_object" | "config_from_envvar" => {
                self.set_namespace(named);
                return self.load_from(statement, listed.first().or(named.get("obj")), guard);
            }
            "update" if is_on_conf(statement) => Site::Conf,
            "update" | "dict" | "from_mapping" => Site::Module,
            _ => return self.hand_over(statement),
        };
        let maps = statement.nodes().filter(|it| it.is_map() || site == Site::Conf);
        self.settings.extend(maps.flat_map(|it| entries(it, site)).filter(|it| {
            it.key != SPREAD
                || (site != Site::Module && !is_unrelated(statement.reference(&it.node), sources))
        }));
    }
}

/// Whether an object is a Pydantic settings object without a field that the rules read.
fn is_unrelated(object: Option<&Reference>, sources: &Sources) -> bool {
    let Some(whole) = object.and_then(|it| it.definition) else { return false };
    let Some(program) = program_at(whole, sources) else { return false };
    let is_pydantic = program.definitions.iter().any(|it| {
        it.whole == whole && matches!(&it.bases[..], [(base, _)] if base.name() == Some("BaseSettings"))
    });
    // The constructor takes `CELERY_BROKER_URL`; `conf.update` does not.
    let is_setting = |name: &str| {
        name != "CELERY_BROKER_URL"
            && NAMES[..7].iter().any(|it| name.to_ascii_lowercase().ends_with(it.0) || name == it.1)
    };
    is_pydantic
        && !walk(&program.module.body).any(|node| {
            matches!(node, Visit::Expr(it) if matches!(&it.kind, ExprKind::Name(name) if is_setting(name)))
        })
}
