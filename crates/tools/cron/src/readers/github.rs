//! Reads the `on.schedule` triggers of GitHub Actions workflows.

use super::settings::{Scope, Settings, boolean};
use super::tree::{Kind, Node, Path};
use super::{Output, expression};
use crate::lint::diagnostic::Diagnostic;
use crate::parse::job::ConcurrencyPolicy;
use crate::parse::system::System;

const MIN_INTERVAL_MINUTES: u32 = 5;

pub(super) fn visit(path: &Path, out: &mut Output) {
    let [(_, root)] = path else { return };
    let is_workflow = root.get("on").is_some();
    if is_workflow {
        out.system.get_or_insert(System::Github);
    }
    // A pasted fragment may start at `schedule:` or at `- cron:`.
    let triggers = root.get("on").unwrap_or(root);
    let schedule = triggers.get("schedule").unwrap_or(triggers);
    let is_list = matches!(schedule.kind, Kind::List(_));
    if is_workflow {
        report_malformed(root, triggers, out);
    }
    let items: Vec<_> = schedule.items().into_iter().filter(|it| has_cron(it)).collect();
    if !is_list || items.is_empty() {
        return;
    }
    if !is_workflow {
        out.assume(schedule.offset, System::Github);
    }
    let name = root.get("name").map_or_default(|name| name.text.clone());
    let mut settings = Settings { name, ..Settings::default() };
    if let Some(policy) = concurrency(root, out) {
        (settings.policy.concurrency, settings.policy.group) = (policy, Some(root.offset));
    }
    for (_, job) in root.get("jobs").map_or(&[][..], Node::children) {
        for (key, value) in ["if", "concurrency"].iter().filter_map(|key| job.member(key)) {
            out.report_once(value.offset, Diagnostic::note("job_condition").with("setting", key));
        }
    }
    for map in items {
        for (key, value) in map.children().iter().filter(|(key, _)| key != "cron" && key != "timezone") {
            let diagnostic = if is_workflow {
                Diagnostic::error("schedule_key").with("setting", key)
            } else {
                Diagnostic::not_applied(key, &value.text)
            };
            out.report(value.offset, diagnostic);
        }
        let zone = map.lookup(&["timezone"]).filter(|it| !(is_workflow && reject_expression(it, out)));
        settings.zone = zone.and_then(|_| Scope { root, map }.text("timezone", out));
        if let Some(cron) = map.get("cron").filter(|it| !(is_workflow && reject_expression(it, out))) {
            let first = out.diagnostics.len();
            read_schedule(cron, settings.clone(), out);
            if !is_workflow {
                out.mark_assumed(first, &cron.text);
            }
        }
    }
}

/// Reports a value that reads one of GitHub's contexts, none of which exists in `on`. Any other `${{ … }}` may be a template's.
fn reject_expression(node: &Node, out: &mut Output) -> bool {
    const CONTEXTS: [&str; 7] = ["vars", "env", "secrets", "inputs", "github", "matrix", "needs"];
    let is_context = |word: &str| word.split_once(['.', '[']).is_some_and(|it| CONTEXTS.contains(&it.0));
    let is_rejected = node.text.split_once("${{").is_some_and(|(_, rest)| {
        rest.split(|it: char| !it.is_alphanumeric() && !"._-[".contains(it)).any(is_context)
    });
    if is_rejected {
        out.claim(node, System::Github);
        out.report(node.offset, Diagnostic::error("github_expression").with("value", &node.text));
    }
    is_rejected
}

fn has_cron(item: &Node) -> bool {
    item.lookup(&["cron"]).is_some_and(|it| !matches!(it.kind, Kind::Null | Kind::List(_) | Kind::Map(_)))
}

/// GitHub rejects a workflow unless its schedule is under `on`, and is a list of one or more maps that each have `cron`.
fn report_malformed(root: &Node, triggers: &Node, out: &mut Output) {
    let mut wrong = Vec::new();
    if let Some(schedule) = triggers.get("schedule").or(triggers.lookup(&["schedule"])) {
        match &schedule.kind {
            Kind::List(items) if !items.is_empty() => {
                wrong.extend(schedule.items().into_iter().filter(|it| !has_cron(it)));
            }
            _ => wrong.push(schedule),
        }
    }
    // Other tools have a key `on` too.
    if root.get("jobs").is_some() {
        wrong.extend(root.get("schedule"));
        wrong.extend(["schedules", "cron", "timezone"].iter().filter_map(|key| triggers.get(key)));
    }
    for event in triggers.items().into_iter().filter(|it| it.literal() == Some("schedule")) {
        out.report(event.offset, Diagnostic::warning("empty_schedule").uncounted());
    }
    let is_template = out.is_template();
    for node in wrong {
        if reject_expression(node, out) {
            continue;
        }
        out.claim(node, System::Github);
        let may_be_rendered =
            matches!(node.kind, Kind::Dynamic) || (is_template && matches!(node.kind, Kind::Null));
        let diagnostic = if may_be_rendered {
            Diagnostic::warning("unresolved").with("value", "schedule").uncounted()
        } else {
            Diagnostic::error("schedule_list")
        };
        out.report(node.offset, diagnostic);
    }
}

pub(super) fn read_schedule(node: &Node, mut settings: Settings, out: &mut Output) {
    settings.zone.get_or_insert_with(|| "UTC".to_owned());
    let Some(times) = expression::read(node, System::Github, &settings, out) else { return };
    out.report_once(node.offset, Diagnostic::note("best_effort"));
    let has_adjacent_hours = times.hours & (times.hours >> 1 | times.hours << 23) != 0;
    let minutes = u128::from(times.minutes);
    let minutes = if has_adjacent_hours { minutes | minutes << 60 } else { minutes };
    if (1..MIN_INTERVAL_MINUTES).any(|gap| minutes & minutes >> gap != 0) {
        out.report(node.offset, Diagnostic::warning("minimum_interval").with("min", MIN_INTERVAL_MINUTES));
    }
}

fn concurrency(root: &Node, out: &mut Output) -> Option<ConcurrencyPolicy> {
    let map = root.get("concurrency")?;
    let group = &map.get("group").unwrap_or(map).text;
    // Runs share a group only if its name is the same for every scheduled run.
    let is_constant = |part: &str| {
        let context = part.split("}}").next().unwrap_or_default().trim().strip_prefix("github.");
        matches!(context, Some("workflow" | "ref" | "ref_name" | "repository" | "event_name"))
    };
    if !group.split("${{").skip(1).all(is_constant) {
        out.report(map.offset, Diagnostic::not_applied("concurrency", group));
        return None;
    }
    if (Scope { root, map }).read("cancelinprogress", out, boolean) == Some(true) {
        return Some(ConcurrencyPolicy::Replace);
    }
    out.report(map.offset, Diagnostic::note("queued_run"));
    Some(ConcurrencyPolicy::Forbid)
}
