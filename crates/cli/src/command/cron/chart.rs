//! Finds which of a Helm chart's templates read which of its values.

use crate::command::Context;
use crate::command::context::MIB;
use crate::host::{FileKind, walk_excluding};
use crontab::Chart;
use crontab::internal::ValueUse;

/// Returns nothing if the file is not a chart's values, or if a template cannot be read.
pub(super) fn uses_of_values(path: &str, context: &Context<'_>) -> Option<Vec<ValueUse>> {
    let (directory, name) = path.rsplit_once('/').unwrap_or((".", path));
    if !name.contains("values") {
        return None;
    }
    let read = |path: &str| context.host.read(Some(path), MIB).map(|it| code(&scanner::decode(&it).text));
    let mut uses = Vec::new();
    for entry in walk_excluding(context.host, &format!("{directory}/templates"), &|_, _| false).ok()? {
        if matches!(entry.kind, Ok(FileKind::File)) {
            add_template(&read(&entry.path).ok()?, &mut uses);
        }
    }
    let manifest = read(&format!("{directory}/Chart.yaml")).unwrap_or_default();
    uses.extend(dependencies(&manifest).map(|it| ValueUse {
        path: vec![it.to_owned()],
        reader: None,
        printed: None,
    }));
    Some(uses)
}

/// A template without its own comments and those of YAML.
fn code(text: &str) -> String {
    let (mut kept, mut rest) = (String::new(), text);
    while let Some((before, after)) = rest.split_once("/*") {
        let is_comment = before.trim_end_matches([' ', '-']).ends_with("{{");
        kept.extend([before, if is_comment { "" } else { "/*" }]);
        rest = if is_comment { after.split_once("*/").map_or("", |it| it.1) } else { after };
    }
    kept.push_str(rest);
    let lines = kept.lines().filter(|it| !it.starts_with('#'));
    lines.map(|it| it.split(" #").next().unwrap_or(it)).collect::<Vec<_>>().join("\n")
}

/// The names under which the values have a section for another chart.
fn dependencies(manifest: &str) -> impl Iterator<Item = &str> {
    manifest.lines().filter(|it| it.starts_with([' ', '-'])).filter_map(|line| {
        let (key, value) = line.trim_start_matches([' ', '-']).split_once(':')?;
        matches!(key, "name" | "alias").then(|| value.trim().trim_matches(['"', '\'']))
    })
}

fn add_template(template: &str, uses: &mut Vec<ValueUse>) {
    // A `range` or a variable can precede the `---` of the document that uses it.
    let (mut scopes, mut paths, mut printed) = (Vec::new(), Vec::new(), Vec::new());
    let schedules = actions(template).filter(|it| is_after_schedule_key(it.0));
    let variables: Vec<_> = schedules.flat_map(|it| words(it.1)).filter(|it| it.starts_with('$')).collect();
    for document in template.split("\n---") {
        for (before, action) in actions(document) {
            add_action(before, action, &mut scopes, &mut paths);
            match action.split_once(":=") {
                Some((variable, value)) if variables.contains(&variable.trim()) => {
                    add_printed(value, &scopes, &mut printed);
                }
                _ if is_after_schedule_key(before) => add_printed(action, &scopes, &mut printed),
                _ => {}
            }
        }
        if let Some(kind) = document.lines().find_map(|line| line.strip_prefix("kind:")) {
            let is_cron_job = kind.trim().trim_matches(['"', '\'']) == "CronJob";
            let reader = Some(if is_cron_job { Chart::CronJobs } else { Chart::Other });
            uses.extend(paths.drain(..).map(|path| ValueUse { path, reader, printed: None }));
            uses.extend(printed.drain(..).map(|(path, keys)| ValueUse { path, reader, printed: Some(keys) }));
        }
    }
}

/// The content of each `{{ … }}`, with the text that precedes it on its line.
fn actions(document: &str) -> impl Iterator<Item = (&str, &str)> {
    document.split("}}").filter_map(|part| {
        let (before, action) = part.split_once("{{")?;
        Some((before.rsplit('\n').next()?, action.trim_matches(|it: char| it == '-' || it.is_whitespace())))
    })
}

fn is_after_schedule_key(before: &str) -> bool {
    before.trim_end_matches([' ', '"', '\'']).ends_with(" schedule:")
}

fn words(action: &str) -> Vec<&str> {
    action
        .split(|it: char| !it.is_alphanumeric() && !"_.$".contains(it))
        .filter(|it| !it.is_empty())
        .collect()
}

/// Adds the values that an action prints as a whole schedule: each as a path, and the last keys below that path.
fn add_printed(action: &str, scopes: &[Vec<String>], printed: &mut Vec<(Vec<String>, Vec<String>)>) {
    let words = words(action);
    let has = |functions: &[&str]| words.iter().any(|it| functions.contains(it));
    // These build a schedule from parts.
    if has(&["include", "template", "print", "printf", "cat", "replace", "join", "if"]) {
        return;
    }
    let lookup = action.split('|').next().filter(|_| has(&["index", "get"])).unwrap_or_default();
    let quoted = || lookup.split('"').skip(1).step_by(2).map(str::to_owned);
    for word in words.iter().filter(|it| it.starts_with(['.', '$']) && **it != "$") {
        if let Some(path) = value_path(word) {
            printed.push((path, quoted().collect()));
        } else {
            let keys = word.split('.').skip(1).filter(|it| !it.is_empty()).map(str::to_owned);
            let keys: Vec<_> = keys.chain(quoted()).collect();
            printed.extend(scopes.iter().map(|it| (it.clone(), keys.clone())));
        }
    }
}

/// Adds to `paths` the values whose schedule an action may print. `scopes` are those that `.` or a variable may stand for.
fn add_action(before: &str, action: &str, scopes: &mut Vec<Vec<String>>, paths: &mut Vec<Vec<String>>) {
    let words = words(action);
    if matches!(words[..], [] | ["if" | "end", ..] | ["else"] | ["else", "if", ..]) {
        return;
    }
    let is_schedule =
        |word: &str| word.rsplit(['.', '$']).next().is_some_and(|it| it.eq_ignore_ascii_case("schedule"));
    let (exact, sections): (Vec<_>, Vec<_>) = words
        .iter()
        .filter_map(|it| value_path(it))
        .partition(|it| it.last().is_some_and(|key| is_schedule(key)));
    let is_dump =
        words.iter().any(|it| it.starts_with("to") && (it.ends_with("Yaml") || it.ends_with("Json")));
    let is_indirect = words.iter().any(|it| is_schedule(it) && value_path(it).is_none())
        || (exact.is_empty() && is_after_schedule_key(before));
    if matches!(words[0], "with" | "range") || action.contains(":=") {
        scopes.extend(sections.iter().chain(&exact).cloned());
    }
    if is_indirect {
        paths.extend(scopes.iter().cloned());
        // A helper can read any value.
        if matches!(words[0], "include" | "template") || (scopes.is_empty() && sections.is_empty()) {
            paths.push(Vec::new());
        }
    } else if is_dump && words.iter().any(|it| *it == "." || (it.starts_with('$') && !it.contains('.'))) {
        paths.extend(scopes.last().cloned());
    }
    if is_indirect || is_dump {
        paths.extend(sections);
    }
    paths.extend(exact);
}

/// The keys of a reference such as `$.Values.backup.schedule`.
fn value_path(word: &str) -> Option<Vec<String>> {
    let mut keys = word.split('.').skip_while(|it| *it != "Values");
    keys.next().map(|_| keys.map(str::to_owned).collect())
}
