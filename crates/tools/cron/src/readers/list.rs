//! Reads one expression per line, optionally followed by a name. Quartz schedules are read in this form.

use super::settings::Settings;
use super::tree::{Kind, Node};
use super::{Output, content_lines, detect, eventbridge, expression, github, jenkins, kubernetes};
use crate::lint::diagnostic::Diagnostic;
use crate::parse::syntax::Syntax;
use crate::parse::system::System;

pub(super) fn read(text: &str, system: System, is_assumed: bool, out: &mut Output) {
    let mut zone = None;
    for (offset, line) in content_lines(text) {
        if let Some(name) = line.strip_prefix("TZ=").filter(|_| system == System::Jenkins) {
            if !text[..offset].trim().is_empty() {
                out.report(offset, Diagnostic::warning("late_zone"));
            }
            zone = Some(name.to_owned());
            continue;
        }
        let (schedule, name) = line.split_at(expression_length(line, system));
        let node = Node::new(offset, schedule, Kind::Editable);
        let settings = Settings { name: name.trim().to_owned(), zone: zone.clone(), ..Settings::default() };
        let first = out.diagnostics.len();
        match system {
            System::Eventbridge => eventbridge::read_schedule(&node, settings, out),
            System::Github => github::read_schedule(&node, settings, out),
            System::Jenkins => jenkins::read_schedule(&node, settings, out),
            System::Kubernetes => kubernetes::read_schedule(&node, settings, out),
            _ => _ = expression::read(&node, system, &settings, out),
        }
        if is_assumed {
            out.mark_assumed(first, schedule);
        }
    }
}

fn expression_length(line: &str, system: System) -> usize {
    if let Some(call) = detect::leading_call(line) {
        return call.len();
    }
    let required = match line.strip_prefix('@') {
        Some(name) => 1 + usize::from(name.starts_with("every")),
        None => Syntax::of(system).map_or(5, Syntax::words),
    };
    // An extra field counts as part of the expression, not of the name, so that it is reported as an error.
    let fields = expression::words(line)
        .enumerate()
        .take_while(|(index, word)| *index < required || detect::is_field(&line[word.clone()]));
    fields.last().map_or(0, |(_, word)| word.end)
}
