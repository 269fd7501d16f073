//! Finds what a Helm chart's templates give the schedules of its values to.

use crate::command::Context;
use crate::command::context::MIB;
use crate::host::{FileKind, walk_excluding};
use crontab::Chart;

/// Returns `None` if the file is not a chart's values, or the chart does not show who reads a schedule.
pub(super) fn of_values(path: &str, context: &Context<'_>) -> Option<Chart> {
    let (directory, name) = path.rsplit_once('/').unwrap_or((".", path));
    if !name.contains("values") {
        return None;
    }
    let read = |path: &str| context.host.read(Some(path), MIB).map(|it| scanner::decode(&it).text.into());
    let mut kinds = Vec::new();
    for entry in walk_excluding(context.host, &format!("{directory}/templates"), &|_, _| false).ok()? {
        if matches!(entry.kind, Ok(FileKind::File)) {
            let template: String = read(&entry.path).ok()?;
            kinds.extend(template.split("\n---").filter_map(scheduled_kind).map(|it| it == "CronJob"));
        }
    }
    if kinds.contains(&false) {
        return Some(Chart::Other);
    }
    let [manifest, values] =
        [&format!("{directory}/Chart.yaml"), path].map(|it| read(it).unwrap_or_default());
    (!kinds.is_empty() && !schedules_a_dependency(&manifest, &values)).then_some(Chart::CronJobs)
}

fn code(text: &str) -> impl Iterator<Item = &str> {
    text.lines().filter(|it| !it.trim_start().starts_with('#'))
}

/// Whether a line has a name such as `schedule` or `backupSchedule`. Taints and spread constraints are about pods.
fn names_schedule(line: &str) -> bool {
    line.split(|it: char| !it.is_ascii_alphanumeric() && it != '_').any(|word| {
        let word = word.to_ascii_lowercase();
        word.trim_end_matches('s').ends_with("schedule")
            && !matches!(&*word, "noschedule" | "donotschedule" | "prefernoschedule")
    })
}

fn scheduled_kind(document: &str) -> Option<&str> {
    let kind = code(document).find_map(|line| line.strip_prefix("kind:"))?;
    let kind = kind.trim().trim_matches(['"', '\'']);
    // A role lists the resources that it may touch.
    (!kind.ends_with("Role") && code(document).any(names_schedule)).then_some(kind)
}

/// Whether a section of the values that goes to another chart has a schedule.
fn schedules_a_dependency(manifest: &str, values: &str) -> bool {
    let dependencies = code(manifest).filter(|it| it.starts_with([' ', '-'])).filter_map(|line| {
        let (key, value) = line.trim_start_matches([' ', '-']).split_once(':')?;
        matches!(key, "name" | "alias").then(|| value.trim().trim_matches(['"', '\'']))
    });
    let dependencies: Vec<_> = dependencies.collect();
    let mut is_theirs = false;
    code(values).any(|line| {
        if line.starts_with(char::is_alphanumeric) {
            is_theirs = line.split_once(':').is_some_and(|(key, _)| dependencies.contains(&key));
        }
        is_theirs && names_schedule(line)
    })
}
