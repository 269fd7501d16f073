//! Sentences for the cron analyzer's diagnostics and fixes.

use crate::{Catalog, Language};
use cron::{Diagnostic, FixCode, System};
use std::fmt::Display;

static MESSAGES: Catalog = Catalog::new(
    include_str!("../../messages/cron-diagnostics.en.json"),
    include_str!("../../messages/cron-diagnostics.th.json"),
);
static SYSTEMD: Catalog = Catalog::new(
    include_str!("../../messages/cron-systemd.en.json"),
    include_str!("../../messages/cron-systemd.th.json"),
);

/// The sentence for a diagnostic, which names no flag. It quotes the user's text, so escape it for the output format.
pub fn diagnostic(diagnostic: &Diagnostic, language: Language) -> String {
    let translate = |(&name, value): (&&'static str, &String)| match name {
        "field" | "system" => (name, label(name, value, language)),
        _ => (name, value.clone()),
    };
    let values: Vec<_> = diagnostic.arguments.iter().map(translate).collect();
    let arguments: Vec<_> = values.iter().map(|(name, value)| (*name, value as &dyn Display)).collect();
    let message = match diagnostic.code {
        code if code.starts_with("systemd_") => SYSTEMD.format(language, code, &arguments),
        "missing" if diagnostic.arguments.contains_key("user") => {
            MESSAGES.format(language, "only_user", &arguments)
        }
        "no_user" if diagnostic.arguments.contains_key("user") => {
            MESSAGES.format(language, "user_or_program", &arguments)
        }
        "cron_zone" if diagnostic.is_doubt => MESSAGES.format(language, "unknown_cron", &arguments),
        code if diagnostic.arguments.contains_key("source") => {
            MESSAGES.format(language, &format!("chart.{code}"), &arguments)
        }
        code => MESSAGES.format(language, &format!("code.{code}"), &arguments),
    };
    match diagnostic.arguments.get("fix") {
        Some(fix) => MESSAGES.format(language, "suggestion", &[("message", &message), ("fix", fix)]),
        None => message,
    }
}

/// The sentence for a diagnostic in a report, which also names the flag that it calls for.
pub(super) fn diagnostic_with_flags(shown: &Diagnostic, language: Language) -> String {
    let message = diagnostic(shown, language);
    let key = match shown.code {
        "user_column" => "flags.user",
        "no_user" if !shown.is_doubt => "flags.user",
        "cron_zone" if shown.is_doubt => "flags.cron",
        "other_weeks" => "flags.week",
        _ => return message,
    };
    MESSAGES.format(language, key, &[("message", &message)])
}

/// The display name of a scheduler.
pub fn system_name(system: System, language: Language) -> String {
    label("system", system.id(), language)
}

/// The sentence for a change that makes cron accept a file.
pub fn fix(code: FixCode, language: Language) -> String {
    label("fix", code.id(), language)
}

fn label(group: &str, id: &str, language: Language) -> String {
    MESSAGES.find(language, &format!("{group}.{id}")).unwrap_or(id).to_owned()
}
