//! Finds the settings that Celery honors in a Python file. Which name works depends on where it is written.

use crate::edit::indent_of_line;
use crate::script::{Given, Language, SPREAD, Statement, call, imports, option, spread};
use crate::source::{SourceFile, Sources, Span};
use crate::tree::{Member, Node, Value};

pub(super) const TRANSPORT_OPTIONS: &str = "broker_transport_options";

/// Each setting's current name, and its name before Celery 4. The last three only mark a place for a fix.
pub(super) const NAMES: [(&str, &str); 10] = [
    ("task_acks_late", "CELERY_ACKS_LATE"),
    ("task_reject_on_worker_lost", "CELERY_REJECT_ON_WORKER_LOST"),
    ("task_time_limit", "CELERYD_TASK_TIME_LIMIT"),
    ("task_soft_time_limit", "CELERYD_TASK_SOFT_TIME_LIMIT"),
    ("broker_url", "BROKER_URL"),
    (TRANSPORT_OPTIONS, "BROKER_TRANSPORT_OPTIONS"),
    ("task_annotations", "CELERY_ANNOTATIONS"),
    ("task_serializer", "CELERY_TASK_SERIALIZER"),
    ("result_backend", "CELERY_RESULT_BACKEND"),
    ("timezone", "CELERY_TIMEZONE"),
];

const DECORATORS: [&str; 3] = ["task", "shared_task", "periodic_task"];
const SCHEDULERS: [&str; 5] = ["apply_async", "apply_async_on_commit", "send_task", "retry", "set"];

/// A naming scheme for settings.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Naming {
    /// `task_acks_late`.
    Current,
    /// `CELERY_ACKS_LATE`, which works with and without a namespace.
    Old,
    /// `CELERY_TASK_ACKS_LATE`, which needs `namespace="CELERY"`.
    Namespaced(String),
    /// `acks_late`, on a task.
    Task,
}

impl Naming {
    /// The name of a setting in this scheme, if it has one.
    pub(super) fn spell(&self, key: &str) -> Option<String> {
        match self {
            Naming::Current => Some(key.to_owned()),
            Naming::Old => NAMES.iter().find(|it| it.0 == key).map(|it| it.1.to_owned()),
            Naming::Namespaced(prefix) if prefix.contains(char::is_lowercase) => {
                Some(format!("{prefix}_{key}"))
            }
            Naming::Namespaced(prefix) => Some(format!("{prefix}_{}", key.to_ascii_uppercase())),
            Naming::Task => key.strip_prefix("task_").filter(|it| *it != "serializer").map(str::to_owned),
        }
    }
}

/// Where a setting is written, in ascending precedence.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Site {
    /// A variable or dictionary that is presumably loaded as configuration.
    Module,
    Constructor,
    /// Set on `app.conf`.
    Conf,
    /// A task's decorator or class.
    Task,
}

/// A setting in the text.
#[derive(Clone, Debug)]
pub(super) struct Found {
    /// The current name of the setting that is meant, or [`SPREAD`] for unresolved settings.
    pub(super) key: &'static str,
    pub(super) written: String,
    /// Whether Celery does not read this name here.
    pub(super) is_ignored: bool,
    /// Whether it applies in one branch only, such as `if DEBUG:`.
    pub(super) is_conditional: bool,
    /// The scheme for a setting that is added next to it.
    pub(super) naming: Naming,
    pub(super) site: Site,
    /// What precedes the name in an assignment (`app.conf.`); `None` for an argument or dictionary entry.
    pub(super) target: Option<String>,
    pub(super) at: usize,
    pub(super) node: Node,
}

/// The setting that a name resembles, whatever its prefix and case.
fn intended(written: &str) -> Option<&'static str> {
    let name = written.to_ascii_lowercase().replace("read_url", "url");
    let keys = NAMES.iter().map(|it| it.0).chain(["visibility_timeout", SPREAD]);
    keys.filter(|key| name.ends_with(key.trim_start_matches("task_"))).max_by_key(|it| it.len())
}

impl Found {
    fn new(written: &str, site: Site, at: usize, node: &Node) -> Option<Self> {
        let written = if written == "broker" && site == Site::Constructor { "broker_url" } else { written };
        Some(Found {
            key: intended(written)?,
            written: written.to_owned(),
            is_ignored: false,
            is_conditional: false,
            naming: Naming::Current,
            site,
            target: None,
            at,
            node: node.clone(),
        })
    }

    /// Decides whether an app with this namespace reads the name. Returns `None` for an unrelated variable.
    pub(super) fn in_namespace(&self, namespace: Option<&str>) -> Option<Self> {
        let namespaced = namespace.map(|it| Naming::Namespaced(it.trim_end_matches('_').to_owned()));
        let schemes: Vec<_> = match self.site {
            Site::Task => vec![Naming::Task],
            _ if self.written.contains(char::is_lowercase) => {
                [Naming::Current].into_iter().chain(namespaced).collect()
            }
            _ => namespaced.into_iter().chain([Naming::Old]).collect(),
        };
        let written = self.written.replace("read_", "").replace("READ_", "");
        let scheme = schemes.iter().find(|it| it.spell(self.key).as_ref() == Some(&written));
        // `CELERY_BROKER_URL` is commonly passed to the constructor, or exported to the environment.
        let is_read = (scheme.is_some() && self.key != "visibility_timeout")
            || self.key == SPREAD
            || written == "CELERY_BROKER_URL";
        let lower = written.to_ascii_lowercase();
        let bare =
            ["celeryd_", "celery_", "task_"].iter().fold(&*lower, |name, it| name.trim_start_matches(it));
        let is_misspelled = (bare == self.key.trim_start_matches("task_")
            || bare == "broker_visibility_timeout")
            && (self.site != Site::Module || lower.starts_with("celery") || written == "TASK_ACKS_LATE");
        (is_read || is_misspelled).then(|| Found {
            is_ignored: !is_read,
            naming: scheme.unwrap_or(&schemes[0]).clone(),
            ..self.clone()
        })
    }
}

pub(super) fn entries(map: &Node, site: Site) -> Vec<Found> {
    if matches!(map.value, Value::Unknown(_)) {
        return Vec::from_iter(Found::new(SPREAD, site, map.span.from, map));
    }
    map.members().iter().filter_map(|it| Found::new(&it.name, site, it.at, &it.node)).collect()
}

/// The less indented lines that enclose an offset, innermost first.
pub(super) fn enclosing(text: &str, at: usize) -> Vec<&str> {
    let mut depth = indent_of_line(text, at).len();
    let mut headers = Vec::new();
    for line in text[..at].lines().rev() {
        if depth == 0 {
            break;
        }
        let code = line.trim_start();
        if !code.is_empty() && !code.starts_with(['#', ')']) && line.len() - code.len() < depth {
            depth = line.len() - code.len();
            headers.push(code);
        }
    }
    headers
}

pub(super) fn is_branch(line: &str) -> bool {
    matches!(
        line.split([' ', ':', '(']).next(),
        Some("if" | "elif" | "else" | "try" | "except" | "match" | "case")
    )
}

/// A task function or class.
pub(super) struct Task {
    pub(super) name: String,
    pub(super) span: Span,
    pub(super) base: Option<Node>,
    pub(super) is_class: bool,
    pub(super) options: Vec<Found>,
}

/// What one file contributes to a Celery project.
pub(super) struct Module<'a> {
    pub(super) file: &'a SourceFile,
    /// Where the app is created.
    pub(super) app: Option<Span>,
    pub(super) namespace: Option<String>,
    /// The object that the app loads its settings from.
    pub(super) source: Option<Node>,
    pub(super) settings: Vec<Found>,
    pub(super) tasks: Vec<Task>,
    /// Countdowns, in seconds.
    pub(super) delays: Vec<Node>,
}

impl<'a> Module<'a> {
    pub(super) fn read(file: &'a SourceFile, sources: &Sources) -> Self {
        let all = imports::read(file, Language::Python, sources, &is_wanted);
        let mut module = Module {
            file,
            app: None,
            namespace: None,
            source: None,
            settings: Vec::new(),
            tasks: Vec::new(),
            delays: Vec::new(),
        };
        for (index, statement) in all.iter().enumerate() {
            let known = module.settings.len();
            match &statement.given {
                Given::Value(node) => module.assignment(statement, node),
                Given::Call(listed, named) => module.call(statement, listed, named),
            }
            for setting in module.settings[known..].iter_mut().filter(|it| it.site != Site::Constructor) {
                setting.is_conditional =
                    enclosing(file.text(), statement.span.from).into_iter().any(is_branch);
            }
            if let Some((_, named)) = statement.call_of(&SCHEDULERS) {
                module.delays.extend(named.get("countdown").cloned());
                module.delays.extend(
                    named.get("eta").and_then(|it| eta_delay(file.text(), it.span, &all[index + 1..])),
                );
            }
        }
        module.settings.retain(|it| it.key != SPREAD || may_configure(&it.node, file, sources));
        // `config_from_envvar` names a variable, which the file may give a fallback.
        let mut fallbacks =
            all.iter().filter(|it| it.receiver() == "os.environ").filter_map(Statement::default_entry);
        if let Some(entry) =
            fallbacks.find(|it| module.source.as_ref().and_then(Node::text) == Some(&it.name))
        {
            module.source = Some(entry.node);
        }
        // Decorators without arguments are not calls.
        for (at, _) in file.text().match_indices('@') {
            let name = file.text()[at + 1..].split([' ', '\n', '@']).next().unwrap_or_default();
            if name.rsplit('.').next().is_some_and(|it| DECORATORS.contains(&it))
                && crate::edit::indent(file.text(), at).is_some()
            {
                module.function(Span::new(file.id, at + 1, at + 1 + name.len()), None);
            }
        }
        module
    }

    fn function(&mut self, span: Span, arguments: Option<&Node>) {
        let name = self.file.text()[span.to..].split("def ").nth(1).and_then(|it| it.split('(').next());
        self.tasks.push(Task {
            name: name.unwrap_or("task").trim().to_owned(),
            span,
            base: arguments.and_then(|it| it.get("base")).cloned(),
            is_class: false,
            options: arguments.map_or(Vec::new(), |it| entries(it, Site::Task)),
        });
    }

    fn assignment(&mut self, statement: &Statement, node: &Node) {
        let (at, receiver) = (statement.span.from, statement.receiver());
        if intended(receiver) == Some(TRANSPORT_OPTIONS) {
            let member = Member { name: statement.method().to_owned(), at, node: node.clone() };
            return self.update_transport_options(statement, vec![member]);
        }
        self.settings.extend(entries(node, Site::Module).into_iter().filter(|it| it.key != SPREAD));
        let site = if receiver.ends_with("conf") { Site::Conf } else { Site::Module };
        let Some(mut setting) = Found::new(statement.method(), site, at, node) else { return };
        setting.target = Some(statement.name[..statement.name.len() - statement.method().len()].to_owned());
        let headers = enclosing(self.file.text(), at);
        let class = headers.first().and_then(|it| it.strip_prefix("class ")?.split_once('('));
        match class.and_then(|(name, _)| self.tasks.iter_mut().rfind(|it| it.name == name)) {
            Some(task) => task.options.push(Found { site: Site::Task, ..setting }),
            None if receiver.is_empty()
                && headers.iter().any(|it| it.contains("def "))
                && !headers[0].starts_with("class ") => {}
            None => self.settings.push(setting),
        }
    }

    fn update_transport_options(&mut self, statement: &Statement, members: Vec<Member>) {
        let existing = self.settings.iter_mut().rfind(|it| it.key == TRANSPORT_OPTIONS);
        if let Some(Value::Map(known)) = existing.map(|it| &mut it.node.value) {
            let at = if statement.method() == "setdefault" { 0 } else { known.len() };
            known.splice(at..at, members);
        } else if members.iter().any(|it| it.name == "visibility_timeout" || it.name == SPREAD) {
            let name = statement.receiver().rsplit('.').next().unwrap_or_default();
            let target = statement.receiver().strip_suffix(name).map(str::to_owned);
            let site = if name == statement.receiver() { Site::Module } else { Site::Conf };
            let node = Node { value: Value::Map(members), span: statement.span };
            self.settings
                .extend(Found::new(name, site, node.span.from, &node).map(|it| Found { target, ..it }));
        }
    }

    fn call(&mut self, statement: &Statement, listed: &[Node], named: &Node) {
        let (span, method) = (statement.span, statement.method());
        let before = &self.file.text()[..span.from];
        let site = match method {
            _ if before.ends_with("def ") => return,
            _ if before.ends_with("class ") => {
                if let Some(base) = listed.iter().find(|it| it.name().is_some_and(|it| it.contains("Task"))) {
                    self.tasks.push(Task {
                        name: method.to_owned(),
                        span,
                        base: Some(base.clone()),
                        is_class: true,
                        options: Vec::new(),
                    });
                }
                return;
            }
            _ if DECORATORS.contains(&method) && before.ends_with('@') => {
                let countdown = named.get("retry_kwargs").and_then(|it| option(it, "countdown"));
                if named.get("autoretry_for").is_some() && named.get("retry_backoff").is_none() {
                    self.delays.extend(countdown.or_else(|| option(named, "default_retry_delay")));
                }
                return self.function(span, Some(named));
            }
            _ if method.ends_with("Celery") && method.starts_with(char::is_uppercase) => {
                self.app = Some(span);
                self.source = named.get("config_source").cloned();
                Site::Constructor
            }
            "config_from_object" | "config_from_envvar" | "add_defaults" => {
                self.source = listed.first().or(named.get("obj")).cloned();
                Site::Module
            }
            "update" | "setdefault" if intended(statement.receiver()) == Some(TRANSPORT_OPTIONS) => {
                let members = statement
                    .default_entry()
                    .map_or_else(|| statement.nodes().cloned().flat_map(spread).collect(), |it| vec![it]);
                return self.update_transport_options(statement, members);
            }
            "update" if statement.receiver().ends_with("conf") => Site::Conf,
            "update" | "dict" | "from_mapping" => Site::Module,
            _ => return,
        };
        if site == Site::Constructor || method == "config_from_object" {
            self.namespace =
                named.get("namespace").and_then(Node::text).map(str::to_owned).or(self.namespace.take());
        }
        let maps = statement.nodes().filter(|it| it.is_map() || site == Site::Conf);
        self.settings.extend(
            maps.flat_map(|it| entries(it, site)).filter(|it| it.key != SPREAD || site != Site::Module),
        );
    }
}

/// Whether an unresolved object may have a setting that the rules read.
fn may_configure(object: &Node, file: &SourceFile, sources: &Sources) -> bool {
    object.name().and_then(|it| imports::pydantic_source(file, it, sources)).is_none_or(|source| {
        // The constructor takes `CELERY_BROKER_URL`; `conf.update` does not.
        let text = source.text().replace("CELERY_BROKER_URL", "").to_ascii_lowercase();
        NAMES[..7].iter().any(|it| text.contains(it.0) || source.text().contains(&format!(" {}", it.1)))
    })
}

/// The delay of `eta=now() + timedelta(…)`. `following` starts with the calls inside the arguments.
fn eta_delay(text: &str, eta: Span, following: &[Statement]) -> Option<Node> {
    let mut inside = following.iter().take_while(|it| it.span.from < eta.to);
    let delta = inside
        .find(|it| it.span.from > eta.from && it.span.file == eta.file && it.method() == "timedelta")?;
    let (listed, named) = delta.call_of(&["timedelta"])?;
    let start = text.get(eta.from..delta.span.from)?.trim_end();
    (start.contains("now") && start.ends_with('+'))
        .then(|| Node { value: call("timedelta", listed.to_vec(), named), span: eta })
}

/// Whether the imported values of this call or option matter.
pub(super) fn is_wanted(name: &str) -> bool {
    DECORATORS.contains(&name)
        || matches!(name, "Celery" | "broker" | "update" | "apply_async" | "retry" | "countdown")
        || intended(name).is_some()
}
