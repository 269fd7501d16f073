//! Applies a timer unit's settings, and reports those that depend on the running system.

use super::span::{self, SECOND};
use super::unit::{Setting, Unit};
use crate::lint::diagnostic::Diagnostic;
use crate::parse::entry::Entry;
use crate::parse::job::{ConcurrencyPolicy, Policy};
use crate::readers::{Output, is_placeholder};

/// The keys that trigger a timer. They form one list, which an empty assignment to any of them clears.
const TRIGGERS: [&str; 6] =
    ["OnCalendar", "OnActiveSec", "OnBootSec", "OnStartupSec", "OnUnitActiveSec", "OnUnitInactiveSec"];

const OTHER_KEYS: [&str; 11] = [
    "AccuracySec",
    "DeferReactivation",
    "FixedRandomDelay",
    "OnClockChange",
    "OnTimezoneChange",
    "Persistent",
    "RandomizedDelaySec",
    "RandomizedOffsetSec",
    "RemainAfterElapse",
    "Unit",
    "WakeSystem",
];

const DEFAULT_ACCURACY: u64 = 60 * SECOND;

pub(super) fn read(units: &[Unit<'_>], out: &mut Output) {
    let targets: Vec<_> = units.iter().map(target).collect();
    for (index, (unit, target)) in units.iter().zip(&targets).enumerate() {
        let timer = Timer::of(unit, out);
        // systemd never starts a unit that is still active, whichever timer elapses.
        let group = targets.iter().position(|other| target.is_some() && other == target).unwrap_or(index);
        let policy = Policy {
            concurrency: ConcurrencyPolicy::Forbid,
            starting_deadline_seconds: if timer.defers_reactivation() { Some(0) } else { None },
            group: Some(group),
            uncertainty_seconds: timer.delay(out).div_ceil(SECOND),
            ..Policy::default()
        };
        let name = unit.name.or_else(|| unit.value("Unit")).or_else(|| unit.value("Description"));
        let triggers = timer.triggers(out);
        for setting in &triggers {
            trigger(setting, Entry { name: name.map(str::to_owned), policy, ..Entry::default() }, out);
        }
        let events = ["OnClockChange", "OnTimezoneChange"].map(|key| timer.enabled(key, out));
        for setting in events.into_iter().flatten().chain(conditions(unit)) {
            out.report(setting.offset, Diagnostic::not_applied(setting.key, &setting.value));
        }
        if let Some(setting) = timer.enabled("Persistent", out)
            && triggers.iter().any(|trigger| trigger.key == "OnCalendar")
        {
            out.report(setting.offset, Diagnostic::note("systemd_persistent"));
        }
        if let Some(offset) = unit.timer.filter(|_| triggers.is_empty() && events.iter().all(Option::is_none))
        {
            out.report(offset, Diagnostic::error("systemd_no_trigger"));
        }
        let remains = unit.settings.iter().rfind(|setting| setting.key == "RemainAfterExit");
        if let Some(setting) = remains.filter(|setting| boolean(&setting.value) == Some(true)) {
            out.report(setting.offset, Diagnostic::warning("systemd_remains_active"));
        }
    }
}

/// The unit that a timer starts, if it is known. Each instance of a template starts its own.
fn target(unit: &Unit<'_>) -> Option<String> {
    let default = || Some(format!("{}.service", unit.name?.strip_suffix(".timer")?));
    let target = unit.value("Unit").map(str::to_owned).or_else(default);
    target.filter(|target| !target.contains("@.") && !is_template(target))
}

fn trigger(setting: &Setting<'_>, entry: Entry, out: &mut Output) {
    let Setting { key, value, offset, .. } = setting;
    if is_template(value) {
        out.report(*offset, about(setting, Diagnostic::warning("systemd_template")).uncounted());
    } else if *key == "OnCalendar" {
        let expression = setting.is_continued.then(|| value.clone());
        super::schedule(*offset, value, Entry { expression, ..entry }, out);
    } else if span::parse(value).is_some() {
        out.report(*offset, Diagnostic::interval(&format!("{key}={value}")));
    } else {
        out.report(*offset, about(setting, Diagnostic::error("systemd_invalid_span")));
    }
}

/// The conditions and assertions in effect. An empty assignment clears all of its kind.
fn conditions<'a>(unit: &'a Unit<'a>) -> impl Iterator<Item = &'a Setting<'a>> {
    ["Condition", "Assert", "ExecCondition"].into_iter().flat_map(|kind| {
        let all =
            unit.settings.iter().filter(move |it| it.key.starts_with(kind) && it.section != Some("Timer"));
        all.rev().take_while(|setting| !setting.value.is_empty())
    })
}

/// The settings of a `[Timer]` section, in order.
struct Timer<'a>(Vec<&'a Setting<'a>>);

impl<'a> Timer<'a> {
    /// Collects a unit's timer settings, and reports those that systemd ignores as misspelled or in the wrong section.
    fn of(unit: &'a Unit<'a>, out: &mut Output) -> Self {
        let mut settings = Vec::new();
        for setting in &unit.settings {
            let known = TRIGGERS.iter().chain(&OTHER_KEYS).find(|key| key.eq_ignore_ascii_case(setting.key));
            let diagnostic = match (setting.section, known) {
                (None | Some("Timer"), Some(key)) if *key == setting.key => {
                    settings.push(setting);
                    continue;
                }
                (None | Some("Timer"), Some(key)) => {
                    Diagnostic::error("systemd_unknown_key").with("fix", key)
                }
                (Some("Timer"), None) if !setting.key.starts_with("X-") => {
                    Diagnostic::warning("systemd_unknown_key")
                }
                (Some(section), Some(_)) if section != "Path" && !section.starts_with("X-") => {
                    Diagnostic::error("systemd_wrong_section").with("section", section)
                }
                _ => continue,
            };
            out.report(setting.offset, about(setting, diagnostic));
        }
        Timer(settings)
    }

    fn triggers(&self, out: &mut Output) -> Vec<&'a Setting<'a>> {
        let mut triggers = Vec::new();
        for (index, setting) in self.0.iter().filter(|setting| TRIGGERS.contains(&setting.key)).enumerate() {
            if !setting.value.is_empty() {
                triggers.push(*setting);
            } else if index == 0 {
                out.report(setting.offset, about(setting, Diagnostic::note("systemd_lone_drop_in")));
            } else if !triggers.is_empty() {
                out.report(setting.offset, about(setting, Diagnostic::note("systemd_reset")));
                triggers.clear();
            }
        }
        triggers
    }

    /// How much later than scheduled a start can be, in microseconds. The default accuracy is not counted.
    fn delay(&self, out: &mut Output) -> u64 {
        let is_fixed = self.enabled("FixedRandomDelay", out).is_some();
        let mut total = 0_u64;
        for (key, default, code) in [
            ("RandomizedDelaySec", 0, if is_fixed { "systemd_fixed_delay" } else { "systemd_random_delay" }),
            ("RandomizedOffsetSec", 0, "systemd_fixed_delay"),
            ("AccuracySec", DEFAULT_ACCURACY, "systemd_accuracy"),
        ] {
            let found = self.last(key, span::parse, "systemd_invalid_span", out);
            if let Some((setting, delay)) = found.filter(|(_, delay)| *delay > default) {
                out.report(setting.offset, about(setting, Diagnostic::note(code)));
                total = total.saturating_add(delay);
            }
        }
        total
    }

    /// Whether a start that is due during a run is dropped, rather than made up when that run ends.
    fn defers_reactivation(&self) -> bool {
        let settings = self.0.iter().filter(|setting| setting.key == "DeferReactivation");
        settings.rev().find_map(|setting| boolean(&setting.value)) == Some(true)
    }

    fn enabled(&self, key: &str, out: &mut Output) -> Option<&'a Setting<'a>> {
        let (setting, is_on) = self.last(key, boolean, "systemd_invalid_boolean", out)?;
        is_on.then_some(setting)
    }

    /// The last valid assignment of a key. systemd ignores invalid ones, which are reported as `code`.
    fn last<T>(
        &self,
        key: &str,
        parse: fn(&str) -> Option<T>,
        code: &'static str,
        out: &mut Output,
    ) -> Option<(&'a Setting<'a>, T)> {
        let mut last = None;
        for setting in self.0.iter().filter(|setting| setting.key == key) {
            match parse(&setting.value) {
                Some(value) => last = Some((*setting, value)),
                None if is_template(&setting.value) => {
                    out.report(setting.offset, about(setting, Diagnostic::warning("systemd_template")));
                }
                None => out.report(setting.offset, about(setting, Diagnostic::error(code))),
            }
        }
        last
    }
}

fn about(setting: &Setting<'_>, diagnostic: Diagnostic) -> Diagnostic {
    diagnostic.with("setting", setting.key).with("value", &setting.value)
}

/// Whether a value has a specifier such as `%i`, or a placeholder of a deployment tool.
fn is_template(value: &str) -> bool {
    value.contains(['%', '$', '{'])
        || value.contains("[[")
        || value.matches('@').count() > 1
        || value.split([' ', ':']).any(is_placeholder)
}

fn boolean(value: &str) -> Option<bool> {
    match value.to_ascii_lowercase().as_str() {
        "1" | "yes" | "y" | "true" | "t" | "on" => Some(true),
        "0" | "no" | "n" | "false" | "f" | "off" => Some(false),
        _ => None,
    }
}
