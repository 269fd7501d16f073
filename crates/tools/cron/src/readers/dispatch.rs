//! Sends a file to the readers for its format, and reports the schedules that none of them read.

use super::detect::{self, Format};
use super::settings::Settings;
use super::tree::Node;
use super::{
    Output, ReadOptions, canary, cron, eventbridge, from_hcl, from_tokens, from_yaml, github, helm, jenkins,
    kubernetes, list, spring, systemd,
};
use crate::lint::diagnostic::Diagnostic;
use crate::parse::system::System;
use syntax::tokens;

pub(crate) fn read(text: &str, options: &ReadOptions) -> Output {
    let mut out = Output::new(text);
    let chosen = options.system;
    if let (Some((unit, input)), None | Some(System::Systemd)) = (options.unit, chosen) {
        out.system = Some(System::Systemd);
        unit.read(input, text.len(), &mut out);
        return out;
    }
    out.system = chosen;
    out.is_json = text.trim_start().starts_with('{');
    out.may_be_patched = options.may_be_patched;
    if chosen.is_none() {
        out.is_in_chart = options.chart.is_some();
        out.chart = options.chart.filter(|it| !it.is_template(options.name)).cloned();
    }
    match (chosen, detect::format(text)) {
        (Some(System::Systemd), _) | (None, Format::Systemd) => {
            out.system = Some(System::Systemd);
            systemd::read(text, &mut out);
        }
        (Some(System::Cron), _) | (_, Format::Lines | Format::Systemd) => read_lines(text, options, &mut out),
        (_, Format::Unsupported(name)) => {
            out.report(0, Diagnostic::error("unsupported_format").with("value", name));
        }
        (_, Format::Yaml) => read_yaml(text, options, &mut out),
        (_, Format::Other) => {
            read_code(text, &mut out);
            if out.claimed.is_empty() && out.system == chosen && detect::resembles_lines(text) {
                read_lines(text, options, &mut out);
            } else if out.system.is_none() {
                out.report(0, Diagnostic::error("unrecognized_format"));
            }
        }
    }
    let is_explained = |it: &Diagnostic| it.explains_missing_job() || it.code == "suspended";
    if out.entries.is_empty() && !out.diagnostics.iter().any(is_explained) {
        // A crontab without jobs is valid.
        let diagnostic = if out.system == Some(System::Cron) {
            Diagnostic::note("no_schedule")
        } else if out.diagnostics.iter().any(|it| it.code == "unread_schedule" && it.is_doubt) {
            Diagnostic::warning("no_schedule").doubt()
        } else {
            Diagnostic::warning("no_schedule")
        };
        out.report_once(0, diagnostic);
    }
    // Edits are written back in this order.
    out.entries.sort_by_key(|entry| (entry.line, entry.words.first().map(|word| word.start)));
    out
}

fn read_lines(text: &str, options: &ReadOptions, out: &mut Output) {
    out.is_line_based = true;
    if out.has_too_many_lines(text) {
        return;
    }
    let system = *out.system.get_or_insert_with(|| detect::dialect(text));
    let is_assumed = options.system.is_none();
    if is_assumed && matches!(system, System::Spring | System::Quartz | System::Kubernetes) {
        out.assume(0, system);
    }
    if system == System::Cron {
        cron::read(text, options, out);
    } else {
        list::read(text, system, is_assumed, out);
    }
}

fn read_tree(root: &Node, out: &mut Output) {
    let is_manifest = root.get("kind").is_some() || root.get("resource").is_some();
    root.walk(&mut |path| {
        if out.is_full() {
            return;
        }
        github::visit(path, out);
        eventbridge::visit(path, out);
        canary::visit(path, out);
        if is_manifest || matches!(out.system, None | Some(System::Kubernetes)) {
            kubernetes::visit(path, out);
        }
    });
}

fn read_yaml(text: &str, options: &ReadOptions, out: &mut Output) {
    let mut values = Vec::new();
    let chart = options.chart.filter(|_| out.is_in_chart);
    let is_chart_template = chart.is_some_and(|it| it.is_template(options.name));
    for document in from_yaml::documents(text, out) {
        match chart {
            Some(chart) if is_chart_template => helm::read_template(&document, options.name, chart, out),
            Some(chart) => helm::read_values(&document, chart, out),
            None => {}
        }
        read_tree(&document, out);
        document.walk(&mut |path| values.extend(path.last().map(|(_, node)| (*node).clone())));
    }
    read_remaining(&values, out);
    if is_chart_template {
        helm::restate_warnings(out);
    }
}

fn read_code(text: &str, out: &mut Output) {
    let tokens = tokens::tokenize(text);
    spring::read(text, out);
    if let Some(root) = from_hcl::document(text) {
        read_tree(&root, out);
    }
    if out.claimed.is_empty() {
        jenkins::read(&tokens, out);
    }
    read_remaining(&tokens.iter().filter_map(from_tokens::string).collect::<Vec<_>>(), out);
}

/// Whether text that has the shape of a cron expression is only a list of numbers, such as IDs or ports.
fn is_number_list(text: &str) -> bool {
    let fields = || text.split_whitespace().take(5);
    let mut numbers =
        fields().flat_map(|it| it.split(|it: char| !it.is_ascii_digit())).filter(|it| !it.is_empty());
    !text.contains(['*', '?', '@'])
        && (fields().any(|it| it.ends_with(',')) || numbers.any(|it| !it.parse().is_ok_and(|it: u8| it < 60)))
}

/// Warns about values that look like a schedule but that no reader has claimed. If no reader claimed anything in the file,
/// EventBridge expressions are read as jobs instead.
fn read_remaining(values: &[Node], out: &mut Output) {
    if out.is_full() {
        return;
    }
    let is_unread_file = out.claimed.is_empty() && !out.is_foreign;
    let (claimed, referenced) = (out.claimed.clone(), out.referenced.clone());
    for node in
        values.iter().filter(|node| !claimed.contains(&node.offset) && !referenced.contains(&node.text))
    {
        let is_schedule = |line: &&str| {
            (detect::is_expression(line) && !is_number_list(line))
                || eventbridge::call(line).is_some()
                || line.starts_with("OnCalendar=")
                || (line.contains(" * ") && detect::starts_with_schedule(line))
        };
        if is_unread_file && eventbridge::call(&node.text).is_some() {
            out.report(node.offset, Diagnostic::note("expression_in_code"));
            let first = out.diagnostics.len();
            eventbridge::read_schedule(node, Settings::default(), out);
            out.mark_assumed(first, &node.text);
        } else if let Some(line) =
            node.text.lines().map(str::trim).filter(|line| !line.starts_with('#')).find(is_schedule)
        {
            let warning = Diagnostic::warning("unread_schedule").with("value", line);
            // Beside the file's own schedules, it may be an argument of one of their programs.
            let may_be_argument = !claimed.is_empty();
            let is_doubt = may_be_argument || out.may_feed_cron_job;
            out.report(node.offset, if is_doubt { warning.doubt() } else { warning });
        }
    }
}
