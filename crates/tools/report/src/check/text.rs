//! The report for a terminal: the shortest failing run of each kind, then the verdict.

use super::handler::HandlerText;
use super::{MESSAGES, SHARED, Subject, Syntax};
use crate::{Color, Excerpt, Options, Table, printable};
use codecheck::lifecycle::{CheckError, Counterexample, Report, Status, Step, UnitTests, Verdict};
use std::fmt::Display;

pub(super) fn render(report: &Report, subject: Subject<'_>, options: Options) -> String {
    // A command's runs are shown as Python, whose names are the protocol's.
    let syntax = Syntax::of(subject.source.name).filter(|_| !subject.source.bytes.is_empty());
    let mut text =
        Text { subject, options, syntax: syntax.unwrap_or(Syntax::Python), paragraphs: Vec::new() };
    text.invariants(report);
    if let Some(run) = &report.difference {
        text.paragraphs.push(options.paint(Color::Yellow, &text.message("differs", &[])));
        text.run(run);
    }
    if let Some(error) = &report.error {
        text.error(error);
    }
    if let Some(tests) = &report.unit_tests {
        text.unit_tests(tests);
    }
    text.summary(report);
    text.paragraphs.join("\n\n") + "\n"
}

struct Text<'a> {
    subject: Subject<'a>,
    options: Options,
    syntax: Syntax,
    paragraphs: Vec<String>,
}

impl Text<'_> {
    fn message(&self, key: &str, values: &[(&str, &dyn Display)]) -> String {
        MESSAGES.format(self.options.language, key, values)
    }

    fn shared(&self, group: &str, code: &str) -> String {
        SHARED.format(self.options.language, &format!("{group}.{code}"), &[])
    }

    fn invariants(&mut self, report: &Report) {
        let broken: Vec<_> = (report.broken_invariants().into_iter())
            .map(|(invariant, run)| (self.shared("invariants", invariant.code()), run))
            .collect();
        let [(invariant, run), others @ ..] = &broken[..] else { return };
        self.paragraphs
            .push(self.options.paint(Color::Red, &self.message("breaks", &[("invariant", invariant)])));
        self.run(run);
        if !others.is_empty() {
            let others: Vec<_> = others.iter().map(|(invariant, _)| invariant.as_str()).collect();
            self.paragraphs.push(format!(
                "{}\n  - {}",
                self.message("also_broken", &[]),
                others.join("\n  - ")
            ));
        }
    }

    fn run(&mut self, run: &Counterexample) {
        let mut lines = vec![self.message(
            "start",
            &[
                ("tick", &run.start.created_at),
                ("body", &self.options.display(&self.syntax.literal(&run.start.body))),
                ("supported", &format!("{:?}", run.supported)),
            ],
        )];
        for (step, number) in run.steps.iter().zip(1..) {
            let answer = step.actual.as_ref().and_then(|actual| actual.answer.as_ref());
            let answer = answer.map_or_default(|it| format!("  →  {}", self.options.display(it)));
            lines.push(format!("{number}. {}{answer}", printable(&self.syntax.step(step))));
            if !step.differences.is_empty() {
                lines.extend(self.differences(step).to_string().lines().map(|line| format!("     {line}")));
            }
        }
        lines.extend(run.note.map(|note| self.shared("notes", note.code())));
        lines.push(self.message("replay", &[("url", &printable(&self.subject.replay_url(run)))]));
        self.paragraphs.push(format!("  {}", lines.join("\n  ")));
    }

    fn differences(&self, step: &Step) -> Table {
        let mut table = Table::default();
        table.row([String::new(), self.message("expected", &[]), self.message("actual", &[])]);
        let value =
            |color, json| self.options.paint(color, &self.options.display(&self.syntax.literal(json)));
        for it in &step.differences {
            let field = if it.field == "answer" { self.message("answer", &[]) } else { it.field.to_owned() };
            table.row([field, value(Color::Green, &it.expected), value(Color::Red, &it.actual)]);
        }
        table
    }

    fn error(&mut self, error: &CheckError) {
        let code = error.code.code();
        let mut lines =
            vec![self.options.paint(Color::Red, &format!("{code}: {}", self.shared("errors", code)))];
        if !error.detail.is_empty() {
            lines.push(format!("  {}", self.options.display(&error.detail)));
        }
        if error.line.is_some() {
            lines.push(
                Excerpt::new(self.subject.source, error.line, None).render(self.options, self.options.color),
            );
        }
        self.paragraphs.push(lines.join("\n"));
        if let Some(run) = &error.run {
            self.run(run);
        }
    }

    fn unit_tests(&mut self, tests: &UnitTests) {
        let options = self.options;
        let words = |key: &str, values: &[(&str, &dyn Display)]| {
            SHARED.format(options.language, &format!("unit_tests.{key}"), values)
        };
        let mut lines = vec![match (&tests.demo_file, &tests.demo_module) {
            (Some(file), _) => words("imported", &[("file", &printable(file))]),
            (None, Some(module)) => words("defined_here", &[("module", &printable(module))]),
            (None, None) => words("not_counted", &[]),
        }];
        let (passed, total) =
            (tests.cases.iter().filter(|it| it.result == "passed").count(), tests.cases.len());
        let mut table = Table::default();
        for case in &tests.cases {
            let color = match case.result {
                "passed" => Color::Green,
                "failed" => Color::Red,
                _ => Color::Yellow,
            };
            let result = options.paint(color, &words(&format!("results.{}", case.result), &[]));
            table.row([format!("  {result}"), printable(&case.name).into_owned()]);
            if !case.message.is_empty() {
                let line = case.line.map_or_default(|it| format!("  ({})", HandlerText(options).line(it)));
                table.row([String::new(), format!("  {}{line}", options.display(&case.message))]);
            }
        }
        if total > 0 {
            let title = words("title", &[("passed", &passed), ("total", &total)]);
            lines.insert(0, format!("{title}\n{}", table.to_string().trim_end()));
        }
        self.paragraphs.push(lines.join("\n"));
    }

    fn summary(&mut self, report: &Report) {
        let Report { progress, bounds, .. } = report;
        let (color, verdict) = match report.verdict {
            Verdict::Passes => (Color::Green, "passes"),
            Verdict::BreaksInvariant => (Color::Red, "breaks_invariant"),
            Verdict::Differs => (Color::Yellow, "differs"),
            Verdict::CouldNotCheck => (Color::Red, "could_not_check"),
        };
        let verdict = self.options.paint(color, &self.shared("verdicts", verdict));
        let mut lines = vec![format!("{}: {verdict}", self.options.display(self.subject.source.name))];
        if report.verdict != Verdict::CouldNotCheck {
            let [holds, broken, undecided] = [Status::Holds, Status::Broken, Status::Undecided]
                .map(|status| report.invariants.iter().filter(|it| it.status == status).count());
            lines.push(
                self.message("counts", &[("holds", &holds), ("broken", &broken), ("undecided", &undecided)]),
            );
        }
        if report.verdict == Verdict::Passes {
            lines.push(SHARED.format(
                self.options.language,
                "bounds",
                &[
                    ("states", &progress.states),
                    ("calls", &progress.calls),
                    ("receive_budget", &bounds.receive_budget),
                    ("redrive_budget", &bounds.redrive_budget),
                    ("ttl", &bounds.ttl),
                    ("max_age", &bounds.max_age),
                ],
            ));
        }
        lines.extend(report.notes.iter().map(|note| self.shared("notes", note.code())));
        if report.shortest().is_some() && self.subject.site.is_none() {
            lines.push(self.options.paint(Color::Dim, &self.message("relative_links", &[])));
        }
        self.paragraphs.push(lines.join("\n"));
    }
}
