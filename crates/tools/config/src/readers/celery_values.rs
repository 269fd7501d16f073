//! Decides which value a Celery setting has, of all that the project assigns to it.

use super::celery_config::{Found, Site, TRANSPORT_OPTIONS};
use crate::input::relevance::limits_celery;
use crate::input::source::{SourceFile, Sources, Span};
use crate::parse::expression::unknown;
use crate::parse::program::{self, SPREAD, option, survivors};
use crate::tree::{Node, Value};

/// Each assignment that can decide a setting, from the last to the first. `None` means Celery's default.
pub(super) fn possible<'a>(found: &'a [Found], key: &str) -> Vec<Option<&'a Found>> {
    let candidates = found.iter().rev().filter(|it| {
        !it.is_ignored
            && (it.key == key || (it.key == SPREAD && (it.site != Site::Task || key.starts_with("task_"))))
    });
    let mut possible = Vec::new();
    let mut rest: Vec<_> = candidates.collect();
    // A function that runs at an unknown time may run before the assignments above it, so those stay possible.
    let mut is_set = false;
    while let Some(function) = rest.first().and_then(|it| it.deferred) {
        let own = rest.drain(..rest.iter().take_while(|it| it.deferred == Some(function)).count());
        let own = survivors(own.map(|it| (&it.guard, it)));
        is_set |= own.iter().all(Option::is_some);
        possible.extend(own.into_iter().flatten().map(Some));
    }
    possible.extend(survivors(rest.into_iter().map(|it| (&it.guard, it))));
    possible.retain(|it| it.is_some() || !is_set);
    possible
}

/// The value that an assignment gives a setting.
pub(super) fn value(found: Option<&Found>, key: &str) -> Option<Node> {
    let Found { node, key: assigned, .. } = found?;
    if *assigned == SPREAD { option(node, key) } else { (node.value != Value::Null).then(|| node.clone()) }
}

/// The effective value of a setting. It is unknown unless every possible assignment has the same meaning.
pub(super) fn get(found: &[Found], key: &str) -> Option<Node> {
    let possible = possible(found, key);
    let meaning = |found: Option<&Found>| {
        let node = value(found, key)?;
        match key {
            "broker_url" => {
                Some(node.text().map_or(node.value.clone(), |it| Value::Text(it.chars().take(4).collect())))
            }
            TRANSPORT_OPTIONS => option(&node, "visibility_timeout").map(|it| it.value),
            _ => Some(node.value).filter(|it| *it != Value::Bool(false)),
        }
    };
    let last = possible[0]?;
    let is_agreed = possible.iter().all(|it| meaning(*it) == meaning(Some(last)));
    if is_agreed || last.key == SPREAD || matches!(meaning(Some(last)), Some(Value::Unknown(_))) {
        return value(Some(last), key);
    }
    Some(unknown(&last.written, last.node.span))
}

/// Unknown values for the time limits on a worker's command line. They replace the app's, but only on some unknown workers.
pub(super) fn command_line_limits(app: &SourceFile, sources: &Sources) -> Vec<Found> {
    let launchers = sources.celery_launchers.get_or_init(|| {
        sources.files().iter().filter(|it| limits_celery(&it.name, it.text())).map(|it| it.id).collect()
    });
    let launchers = launchers.iter().filter_map(|it| sources.get(*it)).map(|it| (it, it));
    let Some(file) = program::nearest(app, launchers).pop() else { return Vec::new() };
    let limit = |(flag, key): (&str, &str)| {
        let at = file.text().find(flag)?;
        let node = unknown(key, Span::new(file.id, at, at + flag.len()));
        Some(Found { is_anchor: false, ..Found::new(key, Site::Conf, at, &node)? })
    };
    let flags = [("--time-limit", "task_time_limit"), ("--soft-time-limit", "task_soft_time_limit")];
    flags.into_iter().filter_map(limit).collect()
}
