//! Reads EventBridge rules and schedules from CloudFormation, SAM, Serverless, Terraform and AWS CLI output.

use super::settings::{Scope, Settings, boolean};
use super::tree::{self, Kind, Node, Path};
use super::{Output, expression, placeholder};
use crate::lint::diagnostic::Diagnostic;
use crate::parse::job::Policy;
use crate::parse::system::System;
use jiff::Timestamp;
use jiff::civil::DateTime;

/// The function and argument of `cron(…)`, `rate(…)` or `at(…)`.
pub(super) fn call(text: &str) -> Option<(&str, &str)> {
    let (function, argument) = text.strip_suffix(')')?.split_once('(')?;
    let is_schedule =
        argument.trim_start().starts_with(|it: char| it.is_ascii_digit() || "*?${".contains(it));
    (is_schedule && matches!(function, "cron" | "rate" | "at")).then_some((function, argument))
}

pub(super) fn visit(path: &Path, out: &mut Output) {
    let [.., (key, map)] = path else { return };
    let is_within = |keys: &[&str]| path.iter().any(|(key, _)| keys.iter().any(|it| tree::is_key(key, it)));
    // These sections define values for resources to refer to.
    let definitions =
        ["Parameters", "Mappings", "Outputs", "Metadata", "custom", "params", "variable", "locals"];
    if path.get(1).is_some_and(|(key, _)| definitions.contains(key))
        || is_within(&["environment", "input", "tags"])
    {
        return;
    }
    let is_schedule = |node: &&Node| {
        let is_aws = path[0].1.lookup(&["provider", "name"]).is_none_or(|name| name.text == "aws");
        let is_event = is_aws && is_within(&["events"]) && !matches!(node.kind, Kind::Map(_));
        is_event || node.items().iter().any(|item| call(&item.text).is_some())
    };
    let short = || map.get(if *key == "schedule" { "rate" } else { "schedule" }).filter(is_schedule);
    let Some(schedule) = map.get("scheduleexpression").or_else(short) else { return };
    let scope = Scope { root: path[0].1, map };
    let provider = path[0].1.get("provider").map(|it| it.get("name").unwrap_or(it));
    if is_within(&["functions"]) && provider.and_then(Node::literal).is_some_and(|name| name != "aws") {
        out.is_foreign = true;
        return;
    }
    // Systems Manager, Auto Scaling and modules have the same keys, and their own rules.
    let is_scheduler =
        is_in_resource(path, "aws_scheduler_schedule", &["AWS::Scheduler::Schedule", "ScheduleV2"]);
    let is_function = is_within(&["functions"]) && provider.is_some_and(|it| it.text == "aws");
    // The Serverless Framework makes a rule of an event, unless its `method` is `scheduler`.
    let is_event = is_function && is_within(&["events"]) && matches!(*key, "" | "schedule" | "eventBridge");
    let method = map.get("method").map_or("eventBus", |it| &it.text);
    let is_rule = is_in_resource(path, "aws_cloudwatch_event_rule", &["AWS::Events::Rule", "Schedule"])
        || (is_event && method == "eventBus");
    let takes_any_unit = is_scheduler || method == "scheduler";
    let is_known = is_rule || is_scheduler || is_function;
    let mut first = out.diagnostics.len();
    let mut zone = ["scheduleexpressiontimezone", "scheduletimezone", "timezone"]
        .iter()
        .find_map(|key| scope.text(key, out));
    let has_plugin = if is_event && *key == "schedule" && zone.is_some() {
        has_zone_plugin(scope.root)
    } else {
        Some(false)
    };
    if let Some(zone) = zone.take_if(|_| is_rule && has_plugin != Some(true)) {
        let diagnostic = match has_plugin {
            Some(_) => Diagnostic::error("rule_zone").with("zone", zone),
            None => Diagnostic::not_applied("timezone", &zone),
        };
        out.report(schedule.offset, diagnostic);
    }
    if let Some((key, node)) =
        map.member("timezone").or(map.member("scheduletimezone")).filter(|_| is_scheduler)
    {
        out.report(node.offset, Diagnostic::error("zone_key").with("setting", key));
        zone = None;
    }
    let policy = policy(scope, schedule.offset, out);
    let settings = Settings { name: tree::name(path), zone, policy, ..Settings::default() };
    for (_, map) in path {
        Scope { map, ..scope }
            .skip(&["condition", "count", "foreach", "create", "createrules", "createschedules"], out);
    }
    scope.skip(
        &["scheduleoffset", "starttime", "endtime", "startwindow", "startwindowminutes", "dynamic"],
        out,
    );
    for item in schedule.items() {
        let node = scope.resolve(item, out);
        // A module or a parameter takes an empty string to mean no schedule, and a rule can have an event pattern instead.
        let is_optional =
            is_within(&["module"]) || item.literal().is_none() || map.get("eventpattern").is_some();
        if node.literal() == Some("") && is_optional {
            out.claim(&node, System::Eventbridge);
            out.report(node.offset, Diagnostic::warning("empty_schedule").uncounted());
        } else if node.literal().is_some_and(placeholder::has_placeholder) {
            out.claim(&node, System::Eventbridge);
            out.report(node.offset, placeholder::warning(&node.text));
        } else if node.literal().is_some_and(|text| call(text).is_none()) {
            out.claim(&node, System::Eventbridge);
            out.report(node.offset, Diagnostic::error("aws_expression").with("value", &node.text));
        } else if is_rule && node.literal().and_then(call).is_some_and(needs_scheduler) {
            out.claim(&node, System::Eventbridge);
            out.report(node.offset, Diagnostic::error("rule_expression").with("value", &node.text));
        } else {
            read_call(&node, settings.clone(), takes_any_unit, out);
        }
        if !is_known {
            out.mark_assumed(first, &node.text);
            first = out.diagnostics.len();
        }
    }
}

/// Whether a Serverless service has the plugin that turns a schedule in local time into rules in UTC; `None` if that is unknown.
fn has_zone_plugin(service: &Node) -> Option<bool> {
    let plugins = service.get("plugins").map_or(Vec::new(), |it| it.get("modules").unwrap_or(it).items());
    let is_listed = plugins.iter().any(|it| it.text.ends_with("serverless-local-schedule"));
    (is_listed || !plugins.iter().any(|it| matches!(it.kind, Kind::Dynamic))).then_some(is_listed)
}

/// Whether a path is inside a resource of this Terraform type, or of one of these template types.
pub(super) fn is_in_resource(path: &Path, terraform: &str, templates: &[&str]) -> bool {
    path.iter().any(|(key, node)| {
        *key == terraform || node.get("type").is_some_and(|it| templates.contains(&&*it.text))
    })
}

/// Whether only EventBridge Scheduler accepts the call. Rules reject `at(…)` and mismatched plurals such as `rate(1 hours)`.
fn needs_scheduler((function, argument): (&str, &str)) -> bool {
    let is_one = argument.trim_start_matches('0').starts_with("1 ");
    function == "at" || (function == "rate" && is_rate(argument) && is_one == argument.ends_with('s'))
}

fn policy(scope: Scope, offset: usize, out: &mut Output) -> Policy {
    let state = scope.read("state", out, |text| match text {
        "ENABLED" | "ENABLED_WITH_ALL_CLOUDTRAIL_MANAGEMENT_EVENTS" => Some(true),
        "DISABLED" => Some(false),
        _ => boolean(text),
    });
    let switches = [state, scope.read("enabled", out, boolean), scope.read("isenabled", out, boolean)];
    let mut policy = Policy { is_suspended: switches.contains(&Some(false)), ..Policy::default() };
    let window = Scope { map: scope.map.get("flexibletimewindow").unwrap_or(scope.map), ..scope };
    if window.map.children().is_empty() {
        scope.skip(&["flexibletimewindow"], out);
    }
    let minutes = |text: &str| text.parse::<u64>().ok().filter(|minutes| (1..=1440).contains(minutes));
    if window.text("mode", out).as_deref() != Some("OFF")
        && let Some(minutes) = window.read("maximumwindowinminutes", out, minutes)
    {
        policy.uncertainty_seconds = minutes * 60;
        out.report(offset, Diagnostic::note("flexible_window").with("value", minutes));
    }
    for (key, note, bound) in [
        ("startdate", Diagnostic::note("start_date"), &mut policy.not_before),
        ("enddate", Diagnostic::note("end_date"), &mut policy.not_after),
    ] {
        match scope.text(key, out).map(|text| text.parse::<Timestamp>()) {
            Some(Ok(time)) => {
                *bound = Some(time.as_second());
                out.report(offset, note.with("value", time));
            }
            Some(Err(_)) => scope.skip(&[key], out),
            None => {}
        }
    }
    policy
}

/// Reads `cron(…)`, `rate(…)`, `at(…)` or six bare fields, which may be a rule's or a schedule's.
pub(super) fn read_schedule(node: &Node, settings: Settings, out: &mut Output) {
    read_call(node, settings, false, out);
}

/// `takes_any_unit` means that a rate's unit need not agree with its number.
fn read_call(node: &Node, mut settings: Settings, takes_any_unit: bool, out: &mut Output) {
    let system = System::Eventbridge;
    out.claim(node, system);
    settings.zone.get_or_insert_with(|| "UTC".to_owned());
    match node.literal().and_then(call) {
        None => _ = expression::read(node, system, &settings, out),
        Some(("cron", _)) => {
            _ = expression::read(&node.slice("cron(".len()..node.text.len() - 1), system, &settings, out);
        }
        Some(rate @ ("rate", _)) if !takes_any_unit && needs_scheduler(rate) => {
            out.report(
                node.offset,
                Diagnostic::warning("rate_unit").with("value", &node.text).uncounted().advisory(),
            );
        }
        Some(("rate", rate)) if is_rate(rate) && settings.policy.is_suspended => {
            out.report(node.offset, Diagnostic::note("suspended"));
        }
        Some(("rate", rate)) if is_rate(rate) => out.report(node.offset, Diagnostic::interval(&node.text)),
        Some((function, argument)) => match argument.parse::<DateTime>() {
            Ok(at) if function == "at" => {
                // A one-time schedule ignores its start and end dates.
                (settings.policy.not_before, settings.policy.not_after) = (None, None);
                let cron =
                    format!("{} {} {} {} ? {}", at.minute(), at.hour(), at.day(), at.month(), at.year());
                expression::read_as(node, &cron, system, &settings, out);
            }
            _ => out.report(node.offset, Diagnostic::error("aws_expression").with("value", &node.text)),
        },
    }
}

fn is_rate(rate: &str) -> bool {
    rate.split_once(' ').is_some_and(|(count, unit)| {
        count.parse::<u32>().is_ok_and(|count| count > 0)
            && matches!(unit.strip_suffix('s').unwrap_or(unit), "minute" | "hour" | "day")
    })
}
