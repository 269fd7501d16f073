//! The names of Celery's settings. Which name works depends on where it is written.

use crate::input::source::Span;
use crate::parse::program::{Guard, Reference, SPREAD};
use crate::readers::spelling::resembles;
use crate::tree::{Node, Value};

pub(super) const TRANSPORT_OPTIONS: &str = "broker_transport_options";

/// Each setting's current name, and its name before Celery 4. The last three only show where a fix can add a setting.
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

pub(super) const DECORATORS: [&str; 3] = ["task", "shared_task", "periodic_task"];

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
    /// A variable, an attribute or a dictionary that may be loaded as configuration.
    Module,
    Constructor,
    /// Set on `app.conf`.
    Conf,
    /// A task's decorator or class.
    Task,
}

/// What a setting of [`Site::Module`] is a part of. It applies only if the app loads that.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Holder {
    /// The app's source, whatever that is: a dictionary that is passed as one, or a placeholder.
    Source,
    /// A dictionary that is passed to `add_defaults`.
    Defaults,
    /// Its module, as a variable.
    Module,
    /// The class or object of this name, as an attribute.
    Object(String),
    /// Any other dictionary.
    Dictionary,
}

/// One occurrence of a setting in a source file.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent of each other")]
pub(super) struct Found {
    /// The current name of the setting that is meant, or [`SPREAD`] for unresolved settings.
    pub(super) key: &'static str,
    pub(super) written: String,
    /// Whether Celery ignores the setting, because its name is wrong for this site.
    pub(super) is_ignored: bool,
    /// The conditions under which the setting applies, given that the app exists.
    pub(super) guard: Guard,
    /// Whether it is written in a branch, such as `if DEBUG:`.
    pub(super) is_conditional: bool,
    /// Whether it is outside of every function and class.
    pub(super) is_global: bool,
    /// The function that sets it, if that may run at any time after the top level of its module.
    pub(super) deferred: Option<Span>,
    /// The object that it is set on.
    pub(super) owner: Reference,
    /// Whether a fix can add a setting next to it.
    pub(super) is_anchor: bool,
    /// Whether its file adds transport options one by one.
    pub(super) is_amended: bool,
    /// The scheme for a setting that is added next to it.
    pub(super) naming: Naming,
    pub(super) site: Site,
    pub(super) holder: Holder,
    /// The text before and after the name in an assignment's target; `None` for an argument or dictionary entry.
    pub(super) target: Option<(String, String)>,
    pub(super) at: usize,
    /// The offset in its module at which it takes effect, which for a function is that of the call.
    pub(super) position: usize,
    /// The module of the star import that this entry is a placeholder for, if that module was not read.
    pub(super) unread_module: Option<String>,
    pub(super) node: Node,
}

/// A lowercase name without the prefixes of the naming schemes.
fn bare(name: &str) -> &str {
    ["celeryd_", "celery_", "task_"].iter().fold(name, |name, it| name.trim_start_matches(it))
}

/// The task setting that a lowercase name spells, perhaps with a typo.
fn nearly_spelled(name: &str) -> Option<&'static str> {
    NAMES[..4].iter().map(|it| it.0).find(|key| resembles(bare(name), bare(key)))
}

/// The setting that a name resembles, whatever its prefix and case.
pub(super) fn intended(written: &str) -> Option<&'static str> {
    let name = written.to_ascii_lowercase().replace("read_url", "url");
    let keys = NAMES.iter().map(|it| it.0).chain(["visibility_timeout", SPREAD]);
    keys.filter(|key| name.ends_with(key.trim_start_matches("task_")))
        .max_by_key(|it| it.len())
        .or_else(|| nearly_spelled(&name))
}

impl Found {
    pub(super) fn new(written: &str, site: Site, at: usize, node: &Node) -> Option<Self> {
        let written = if written == "broker" && site == Site::Constructor { "broker_url" } else { written };
        Some(Found {
            key: intended(written)?,
            written: written.to_owned(),
            is_ignored: false,
            guard: Guard::default(),
            is_conditional: false,
            is_global: false,
            deferred: None,
            owner: Reference::default(),
            is_anchor: true,
            is_amended: false,
            naming: Naming::Current,
            site,
            holder: Holder::Source,
            target: None,
            at,
            position: 0,
            unread_module: None,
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
        let is_misspelled = ([bare(self.key), "broker_visibility_timeout"].contains(&bare(&lower))
            || nearly_spelled(&lower) == Some(self.key))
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

/// A placeholder for settings that are defined outside the inputs.
pub(super) fn unresolved(name: &str, span: Span, site: Site) -> Vec<Found> {
    entries(&Node { value: Value::Unknown(name.to_owned()), span }, site)
}

/// Whether the imported values of this call or option matter.
pub(super) fn is_wanted(name: &str) -> bool {
    DECORATORS.contains(&name)
        || matches!(
            name,
            "Celery" | "broker" | "update" | "apply_async" | "signature" | "retry" | "countdown"
        )
        || name.contains("retry_")
        || intended(name).is_some()
}
