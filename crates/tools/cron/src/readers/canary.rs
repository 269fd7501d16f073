//! Judges the rate of a Synthetics canary, which looks like EventBridge's but has its own range.

use super::settings::{Scope, Settings};
use super::tree::Path;
use super::{Output, eventbridge, placeholder};
use crate::lint::diagnostic::Diagnostic;
use crate::parse::system::System;

/// The minutes between the runs of `rate(…)`.
fn minutes(schedule: &str) -> Option<u32> {
    let (count, unit) = schedule.strip_prefix("rate(")?.strip_suffix(')')?.split_once(' ')?;
    let unit = match unit {
        "minute" | "minutes" => 1,
        "hour" | "hours" => 60,
        _ => return None,
    };
    count.parse::<u32>().ok()?.checked_mul(unit)
}

/// Whether a schedule makes a canary run once, when it is started.
pub(super) fn runs_once(schedule: &str) -> bool {
    minutes(schedule) == Some(0)
}

pub(super) fn visit(path: &Path, out: &mut Output) {
    let [.., ("Schedule" | "schedule", map)] = path else { return };
    let is_canary =
        |_: &_| eventbridge::is_in_resource(path, "aws_synthetics_canary", &["AWS::Synthetics::Canary"]);
    let Some(expression) = map.get("expression").filter(is_canary) else { return };
    let node = Scope { root: path[0].1, map }.resolve(expression, out);
    if node.literal().is_none_or(|it| it.starts_with("cron(") || placeholder::has_placeholder(it)) {
        out.report(node.offset, Diagnostic::note("expression_in_code"));
        let first = out.diagnostics.len();
        eventbridge::read_schedule(&node, Settings::default(), out);
        return out.mark_assumed(first, &node.text);
    }
    out.claim(&node, System::Eventbridge);
    let diagnostic = match minutes(&node.text) {
        // The documentation lists no `hours`, and does not say that it is rejected.
        Some(0..=60) if node.text.ends_with("hours)") => {
            let mut warning = Diagnostic::warning("canary_rate").uncounted();
            warning.depends_on_scheduler = true;
            warning
        }
        Some(0) => Diagnostic::note("canary_once").uncounted(),
        Some(1..=60) => Diagnostic::interval(&node.text),
        _ => Diagnostic::error("canary_rate"),
    };
    out.report(node.offset, diagnostic.with("value", &node.text));
}
