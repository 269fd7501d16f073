//! Turns a schedule, and the `CronJob` objects that may be rendered with it, into one job.

use super::rendering::Rendering;
use super::values::{Outcome, Source, Truth, Values};
use crate::lint::diagnostic::Diagnostic;
use crate::parse::helm::SETTING_KEYS;
use crate::readers::settings::{Scope, Settings, default_value};
use crate::readers::tree::{Kind, Node};
use crate::readers::{Output, expression, kubernetes};
use syntax::yaml;

/// What a `CronJob` has for one setting.
enum Setting<'a> {
    Unset,
    Known(Outcome<'a>),
    /// With a value of the file that it may be.
    Unknown(Option<&'a Node>),
}

/// The `CronJob` objects that may have one schedule.
#[derive(Default)]
pub(super) struct Job<'a> {
    /// Whether one of them has it as its whole schedule whenever it is rendered. Otherwise the text may be no schedule.
    pub(super) is_traced: bool,
    renderings: Vec<Rendering<'a>>,
}

impl<'a> Job<'a> {
    pub(super) fn add(&mut self, rendering: &Rendering<'a>, has_schedule: Truth) {
        self.is_traced |= has_schedule == Truth::Yes;
        let mut rendering = rendering.clone();
        rendering.is_rendered = rendering.is_rendered.min(has_schedule);
        self.renderings.push(rendering);
    }

    pub(super) fn is_unused(&self) -> bool {
        self.renderings.iter().all(|it| it.is_rendered == Truth::No)
    }
}

/// A schedule that is not written at `offset`, with a note that says so.
pub(super) fn default_schedule(offset: usize, text: &str, out: &mut Output) -> Node {
    default_value(&Node::new(offset, "schedule", Kind::Dynamic), text, out)
}

pub(super) fn read<'a>(schedule: &Node, name: String, job: &Job<'a>, values: &Values<'a>, out: &mut Output) {
    let first_diagnostic = out.diagnostics.len();
    let possible: Vec<_> = job.renderings.iter().filter(|it| it.is_rendered != Truth::No).collect();
    let is_certain = possible.iter().any(|it| it.is_rendered == Truth::Yes);
    let is_off = job.is_unused();
    // A job that is off has the settings that it would be rendered with.
    let described = if is_off { job.renderings.iter().collect() } else { possible.clone() };
    let mut settings = read_settings(schedule, &described, values, out);
    settings.policy.is_suspended |= is_off;
    settings.policy.may_be_unused = !is_certain;
    let is_active = !settings.policy.is_suspended;

    let (first_of_schedule, earlier_jobs) = (out.diagnostics.len(), out.entries.len());
    kubernetes::read_schedule(schedule, Settings { name, ..settings }, out);
    if !is_certain {
        // The values that turn the `CronJob` off may give its schedule and settings to another scheduler.
        let may_suit_another = expression::is_valid_somewhere(&schedule.text);
        let end = if may_suit_another { out.diagnostics.len() } else { first_of_schedule };
        for problem in out.diagnostics[first_diagnostic..end].iter_mut().filter(|it| it.is_problem()) {
            *problem = problem.clone().doubt();
        }
    }

    let is_counted = is_active && out.entries.len() > earlier_jobs;
    if is_counted && !is_certain {
        out.report(schedule.offset, Diagnostic::warning("conditional").traced());
    }
    let is_shared = possible.len() > 1 || possible.iter().any(|it| it.may_repeat());
    if is_counted && is_shared {
        out.report(schedule.offset, Diagnostic::warning("counted_once").advisory());
    }
}

/// Applies the settings that all renderings certainly have, and reports the others as unknown.
fn read_settings<'a>(
    schedule: &Node,
    renderings: &[&Rendering<'a>],
    values: &Values<'a>,
    out: &mut Output,
) -> Settings {
    let (mut members, mut untraced_keys, mut has_unknown_zone) = (Vec::new(), Vec::new(), false);
    for key in SETTING_KEYS {
        let setting = renderings.iter().map(|it| Setting::of(it, key, values)).reduce(Setting::common);
        has_unknown_zone |= key == "timeZone" && matches!(setting, Some(Setting::Unknown(_)));
        match setting {
            None | Some(Setting::Unset) => {}
            Some(Setting::Known(outcome)) => {
                // A value from another file is reported at the schedule.
                let offset = own_node(&outcome).unwrap_or(schedule).offset;
                let text = outcome.text().unwrap_or_default();
                members.push((key.to_owned(), Node::new(offset, text, Kind::Literal)));
            }
            Some(Setting::Unknown(Some(node))) => out.report(node.offset, unknown(key, &node.text)),
            Some(Setting::Unknown(None)) => untraced_keys.push(key),
        }
    }
    if !untraced_keys.is_empty() {
        out.report(schedule.offset, unknown(&untraced_keys.join(", "), ""));
    }
    let spec = Node::map(schedule.offset, members);
    let settings = kubernetes::read_settings(Scope { root: &spec, map: &spec }, out);
    // That reader takes a placeholder for unknown too.
    Settings { has_unknown_zone: has_unknown_zone || spec.get("timezone").is_some(), ..settings }
}

fn unknown(setting: &str, value: &str) -> Diagnostic {
    Diagnostic::not_applied(setting, value).traced().doubt()
}

fn own_node<'a>(outcome: &Outcome<'a>) -> Option<&'a Node> {
    match outcome.source {
        Source::Own(_, node) => Some(node),
        _ => None,
    }
}

impl<'a> Setting<'a> {
    fn of(rendering: &Rendering<'a>, key: &str, values: &Values<'a>) -> Self {
        let mut possible = rendering.outcomes(key, values);
        possible.retain(|it| it.truth != Truth::No && !it.text().is_some_and(yaml::is_null));
        // A spec has each key once, so a certain value excludes the others.
        let certain = possible.iter().rfind(|it| it.truth == Truth::Yes && it.text().is_some());
        match certain {
            Some(outcome) => Setting::Known(outcome.clone()),
            None if possible.is_empty() => Setting::Unset,
            None => Setting::Unknown(possible.iter().find_map(own_node)),
        }
    }

    /// The setting of a job that stands for two `CronJob` objects.
    fn common(self, other: Self) -> Self {
        match (self, other) {
            (Setting::Unset, Setting::Unset) => Setting::Unset,
            (Setting::Known(first), Setting::Known(second)) if first.text() == second.text() => {
                Setting::Known(first)
            }
            (Setting::Unknown(node), _) | (_, Setting::Unknown(node)) => Setting::Unknown(node),
            _ => Setting::Unknown(None),
        }
    }
}
