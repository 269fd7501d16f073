//! Looks up settings in Spring Boot's properties and YAML.

use crate::input::relevance::base_name;
use crate::input::source::{SourceFile, Sources, Span};
use crate::parse::expression::unknown;
use crate::tree::{Node, Value};

/// Common names for the delay between attempts in an application's custom properties.
const PAUSES: [&str; 8] =
    ["interval", "backoff", "back-off", "delay", "wait", "initial-interval", "backoff-ms", "interval-ms"];

/// A properties file or a YAML document.
#[derive(Clone)]
pub(super) struct Config {
    pub(super) root: Node,
    /// Whether it applies only to a profile or a platform.
    pub(super) is_conditional: bool,
}

/// The documents of a config file.
pub(super) fn configs(file: &SourceFile, sources: &Sources) -> Vec<Config> {
    let documents = sources.documents(file);
    let is_yaml = match file.extension() {
        Some("yml" | "yaml") => true,
        Some("properties") => false,
        _ => documents.roots.iter().any(is_properties),
    };
    let roots = if is_yaml { documents.roots.clone() } else { properties_documents(file) };
    let is_profile = base_name(&file.name).starts_with("application-");
    let config = |root: Node| Config {
        is_conditional: is_profile
            || has_section(&root, "spring.config.activate")
            || at(&root, "spring.profiles").is_some_and(|it| !it.is_map()),
        root,
    };
    roots.into_iter().map(config).collect()
}

/// Splits a properties file into documents at `#---` or `!---`, as Spring Boot does.
fn properties_documents(file: &SourceFile) -> Vec<Node> {
    let (root, mut end) = (crate::parse::properties::read(file), 0);
    let lines = file.text().split_inclusive('\n').filter_map(|line| {
        end += line.len();
        matches!(line.trim_end(), "#---" | "!---").then_some(end)
    });
    let starts: Vec<_> = lines.collect();
    let document = |at| starts.partition_point(|it| *it <= at);
    let parts = root.members().chunk_by(|a, b| document(a.at) == document(b.at));
    parts
        .map(|it| Node { value: Value::Map(it.to_vec()), span: Span { from: it[0].at, ..root.span } })
        .collect()
}

/// The value at a path, whether its keys are nested or dotted, and in any spelling that Spring's relaxed binding accepts.
pub(super) fn at<'a>(node: &'a Node, path: &str) -> Option<&'a Node> {
    let plain =
        |it: &str| it.chars().filter(|it| *it != '-' && *it != '_').collect::<String>().to_ascii_lowercase();
    for member in node.members().iter().rev() {
        if plain(&member.name) == plain(path) {
            return Some(&member.node).filter(|it| it.value != Value::Null);
        }
        if let Some(rest) = plain(path).strip_prefix(&format!("{}.", plain(&member.name)))
            && let Some(found) = at(&member.node, rest)
        {
            return Some(found);
        }
    }
    None
}

pub(super) fn is_properties(node: &Node) -> bool {
    // A producer alone has no consumer settings to check.
    let has = |section: &str| has_section(node, &format!("spring.kafka{section}"));
    has(".consumer") || has(".listener") || has(".retry") || (has("") && !has(".producer"))
}

/// Whether anything is set at or below a dotted path.
pub(super) fn has_section(node: &Node, path: &str) -> bool {
    at(node, path).is_some()
        || node.members().iter().any(|it| {
            it.name.starts_with(&format!("{path}."))
                || path.strip_prefix(&format!("{}.", it.name)).is_some_and(|rest| has_section(&it.node, rest))
        })
}

/// The custom property groups that set a delay between attempts, each with that delay in milliseconds.
pub(super) fn own_pauses(node: &Node) -> Vec<(String, i64)> {
    let mut found = Vec::new();
    let own = node.members().iter().filter(|it| {
        !["spring", "server", "management", "logging"]
            .iter()
            .any(|known| it.name.split('.').next() == Some(known))
    });
    let mut open: Vec<(String, &Node)> = own.map(|it| (it.name.clone(), &it.node)).collect();
    while let Some((path, node)) = open.pop() {
        for member in node.members() {
            let pause = member.node.thousandths().map(|it| it / 1000);
            match pause.filter(|it| *it > 0 && PAUSES.contains(&member.name.to_ascii_lowercase().as_str())) {
                Some(pause) => found.push((path.clone(), pause)),
                None => open.push((format!("{path}.{}", member.name), &member.node)),
            }
        }
        // In a flat, dotted key, the delay's name is the last part of the key itself.
        if let (Some((before, last)), Some(pause)) = (path.rsplit_once('.'), node.thousandths())
            && PAUSES.contains(&last.to_ascii_lowercase().as_str())
            && found.iter().all(|(it, _)| it != before)
        {
            found.push((before.to_owned(), pause / 1000));
        }
    }
    found
}

/// The value that all candidates share; `None` if there are none. If they differ, as between profiles, the value is unknown.
pub(super) fn agreed(name: &str, mut candidates: impl Iterator<Item = Node>) -> Option<Node> {
    let first = candidates.next()?;
    let is_shared = candidates.all(|it| {
        it.value == first.value || it.thousandths().is_some_and(|it| Some(it) == first.thousandths())
    });
    Some(if is_shared { first } else { unknown(name, first.span) })
}

/// Converts Spring Boot's `30s` or `10m` to milliseconds, and leaves any other value as it is.
pub(super) fn in_milliseconds(node: Node) -> Node {
    let units = [("ms", 1), ("s", 1000), ("m", 60_000), ("h", 3_600_000)];
    let value = units
        .iter()
        .find_map(|(unit, scale)| crate::tree::number(node.text()?.strip_suffix(unit)?)?.checked_mul(*scale));
    Node { value: value.map_or(node.value, Value::Number), span: node.span }
}

pub(super) fn config_span(config: &Node) -> Span {
    let flat = || config.members().iter().find(|it| it.name.starts_with("spring.kafka")).map(|it| &it.node);
    at(config, "spring.kafka").or_else(flat).unwrap_or(config).span
}
