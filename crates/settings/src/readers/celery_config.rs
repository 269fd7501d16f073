//! Finds the settings that Celery honors in a Python file. Which name works depends on where it is written.

use crate::edit::indent_of_line;
use crate::script::{Given, Statement};
use crate::tree::{Member, Node};
use std::collections::BTreeSet;

/// Each setting's current name, and its name before Celery 4.
pub(super) const NAMES: [(&str, &str); 9] = [
    ("task_acks_late", "CELERY_ACKS_LATE"),
    ("task_reject_on_worker_lost", "CELERY_REJECT_ON_WORKER_LOST"),
    ("task_time_limit", "CELERYD_TASK_TIME_LIMIT"),
    ("task_soft_time_limit", "CELERYD_TASK_SOFT_TIME_LIMIT"),
    ("broker_url", "BROKER_URL"),
    ("broker_transport_options", "BROKER_TRANSPORT_OPTIONS"),
    ("task_serializer", "CELERY_TASK_SERIALIZER"),
    ("result_backend", "CELERY_RESULT_BACKEND"),
    ("timezone", "CELERY_TIMEZONE"),
];

/// The key of a setting under a name that Celery ignores. It only marks a place for a fix.
pub(super) const IGNORED: &str = "";

/// A naming scheme for settings.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Naming {
    /// `task_acks_late`.
    Current,
    /// `CELERY_ACKS_LATE`, which works with and without a namespace.
    Old,
    /// `CELERY_TASK_ACKS_LATE`, which needs `namespace="CELERY"`.
    Namespaced,
    /// `celery_task_acks_late`, which needs `namespace="celery"`.
    LowerNamespaced,
    /// `acks_late`, on a task.
    Task,
}

impl Naming {
    /// The name of a setting in this scheme, if it has one.
    pub(super) fn spell(self, key: &str) -> Option<String> {
        match self {
            Naming::Current => Some(key.to_owned()),
            Naming::Old => NAMES.iter().find(|it| it.0 == key).map(|it| it.1.to_owned()),
            Naming::Namespaced => Some(format!("CELERY_{}", key.to_ascii_uppercase())),
            Naming::LowerNamespaced => Some(format!("celery_{key}")),
            Naming::Task => key.strip_prefix("task_").filter(|it| *it != "serializer").map(str::to_owned),
        }
    }

    fn key(self, written: &str) -> Option<&'static str> {
        NAMES.iter().map(|it| it.0).find(|it| self.spell(it).as_deref() == Some(written))
    }
}

/// Where a setting is written, from the worst place for a fix to the best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Site {
    /// A variable that the app of this file does not load.
    Unloaded,
    TaskClass,
    /// A variable or dictionary that is presumably loaded as configuration.
    Module,
    Constructor,
    /// Set on `app.conf`.
    Conf,
    Decorator,
}

/// A setting in the text.
#[derive(Clone, Debug)]
pub(super) struct Found {
    /// Its current name, or [`IGNORED`].
    pub(super) key: &'static str,
    /// The scheme for a setting that is added next to it.
    pub(super) naming: Naming,
    pub(super) site: Site,
    /// What precedes the name in an assignment (`app.conf.`); `None` for an argument or dictionary entry.
    pub(super) target: Option<String>,
    pub(super) at: usize,
    pub(super) node: Node,
}

impl Found {
    fn new(written: &str, site: Site, at: usize, node: &Node) -> Option<Self> {
        let schemes: &[Naming] = match site {
            Site::Decorator | Site::TaskClass => &[Naming::Task],
            _ => &[Naming::Current, Naming::Old, Naming::Namespaced, Naming::LowerNamespaced],
        };
        let written = match written {
            "broker" if site == Site::Constructor => "broker_url",
            "broker_read_url" => "broker_url",
            "CELERY_BROKER_READ_URL" => "CELERY_BROKER_URL",
            // Too common a name to be evidence of a configuration.
            "timezone" if site < Site::Constructor => return None,
            other => other,
        };
        let ignored = || match written {
            "acks_late" | "task_acks_late" => Some((IGNORED, schemes[0])),
            "TASK_ACKS_LATE" => Some((IGNORED, *schemes.get(1)?)),
            _ => None,
        };
        let (key, naming) = schemes.iter().find_map(|it| Some((it.key(written)?, *it))).or_else(ignored)?;
        Some(Found { key, naming, site, target: None, at, node: node.clone() })
    }
}

fn entries(map: &Node, site: Site) -> impl Iterator<Item = Found> {
    let found = map.members().iter().filter_map(move |it| Found::new(&it.name, site, it.at, &it.node));
    // A free-standing dictionary with `acks_late` holds the options of a task, not of the app.
    found.filter(move |it| it.key != IGNORED || site != Site::Module)
}

/// The settings among the keyword arguments of a task decorator.
pub(super) fn task_options(arguments: &Node) -> Vec<Found> {
    entries(arguments, Site::Decorator).collect()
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

fn last_part(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or(path)
}

/// The settings of the app; of two with one key, the later one applies.
pub(super) fn app_settings(text: &str, all: &[Statement]) -> Vec<Found> {
    let keywords: Vec<&Member> = all
        .iter()
        .flat_map(|it| if let Given::Call(_, named) = &it.given { named.members() } else { &[] })
        .collect();
    let keyword_offsets: BTreeSet<usize> = keywords.iter().map(|it| it.at).collect();
    let has_keyword = |name: &str| keywords.iter().any(|it| it.name == name);
    let has_app = all.iter().any(|it| last_part(&it.name) == "Celery" && matches!(it.given, Given::Call(..)));
    let loads = |it: &Statement| {
        matches!(last_part(&it.name), "config_from_object" | "config_from_envvar" | "add_defaults")
            || (it.name.ends_with("conf.update")
                && matches!(&it.given, Given::Call(listed, _) if listed.iter().any(|it| !it.is_map())))
    };
    let loads_variables = !has_app || has_keyword("config_source") || all.iter().any(loads);
    let mut found = Vec::new();
    for Statement { name, span, given } in all {
        let last = last_part(name);
        let target = &name[..name.len() - last.len()];
        let is_conf = target.ends_with("conf.");
        match given {
            Given::Value(node) => {
                found.extend(entries(node, Site::Module));
                if keyword_offsets.contains(&span.from) {
                    continue;
                }
                let is_task_class = |it: &&str| it.starts_with("class ") && it.contains("Task");
                let site = match () {
                    () if is_conf => Site::Conf,
                    () if Naming::Task.key(name).is_some()
                        && enclosing(text, span.from).first().is_some_and(is_task_class) =>
                    {
                        Site::TaskClass
                    }
                    () if loads_variables => Site::Module,
                    () => Site::Unloaded,
                };
                let setting = Found::new(last, site, span.from, node)
                    .filter(|it| site != Site::Unloaded || it.key == "broker_url");
                found.extend(setting.map(|it| Found { target: Some(target.to_owned()), ..it }));
            }
            Given::Call(listed, named) => {
                let site = match last {
                    "Celery" => Site::Constructor,
                    "update" if is_conf => Site::Conf,
                    "update" | "dict" | "add_defaults" | "config_from_object" | "from_mapping" => {
                        Site::Module
                    }
                    _ => continue,
                };
                found.extend(listed.iter().chain([named]).flat_map(|it| entries(it, site)));
            }
        }
    }
    resolve_namespace(
        &mut found,
        if has_keyword("namespace") { Some(true) } else { has_app.then_some(false) },
    );
    found
}

/// Chooses between the two uppercase schemes. Unless the file declares whether it has a namespace, its names are the evidence.
fn resolve_namespace(found: &mut [Found], declared: Option<bool>) {
    let has_old = found.iter().any(|it| {
        it.naming == Naming::Old
            && it.key != IGNORED
            && Naming::Old.spell(it.key) != Naming::Namespaced.spell(it.key)
    });
    let is_evidence = |it: &Found| it.naming == Naming::Namespaced && (!has_old || it.key == "broker_url");
    let has_namespace = declared.unwrap_or_else(|| found.iter().any(is_evidence));
    for setting in found.iter_mut().filter(|it| matches!(it.naming, Naming::Old | Naming::Namespaced)) {
        // `CELERY_BROKER_URL` is commonly passed to the constructor.
        if setting.naming == Naming::Namespaced && !has_namespace && setting.key != "broker_url" {
            setting.key = IGNORED;
        }
        setting.naming = if has_namespace && !has_old { Naming::Namespaced } else { Naming::Old };
    }
}
