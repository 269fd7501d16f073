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

/// The sentence for a diagnostic. It quotes the user's text, so escape it for the output format.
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
