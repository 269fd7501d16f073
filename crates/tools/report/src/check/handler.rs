//! A handler's report for a terminal: the shortest failing run, or the bounds of a pass.

use crate::{Catalog, Color, Excerpt, Options, Table, printable};
use codecheck::SourceLanguage;
use codecheck::handler::{
    HandlerBounds, HandlerCounterexample, HandlerEvent, HandlerFault, HandlerProblem, HandlerReport,
    HandlerScope, HandlerStep,
};
use scanner::Input;
use serde::Serialize;
use serde_json::Value;
use std::fmt::Display;

static MESSAGES: Catalog = Catalog::new(
    include_str!("../../messages/check-handler.en.json"),
    include_str!("../../messages/check-handler.th.json"),
);

/// The name that a variant has in JSON, which is also the key of its message.
pub(super) fn code(value: &impl Serialize) -> String {
    let value = serde_json::to_value(value).unwrap_or_default();
    value.get("kind").unwrap_or(&value).as_str().unwrap_or_default().to_owned()
}

/// The exception's text, if the problem has one, and the line in the learner's code.
pub(super) fn location(problem: &HandlerProblem) -> (&str, Option<u32>) {
    match problem {
        HandlerProblem::Exception { message, line } => (message, *line),
        HandlerProblem::Unsupported { line, .. }
        | HandlerProblem::UnsupportedSql { line, .. }
        | HandlerProblem::SqlParameters { line, .. } => ("", *line),
        HandlerProblem::NoHandler
        | HandlerProblem::ForeignPromise
        | HandlerProblem::Nondeterministic
        | HandlerProblem::SharedState
        | HandlerProblem::TooManyCalls { .. }
        | HandlerProblem::TooManyStates
        | HandlerProblem::InvalidReply
        | HandlerProblem::NoSqlHandler => ("", None),
    }
}

/// The runtimes describe a misuse of the API in English. Pairs of a phrase in that text and the key of its translated advice.
const MISUSES: &str = include_str!("misuse.json");

fn misuse(exception: &str) -> Option<&'static str> {
    let pairs: Vec<(&str, &str)> = serde_json::from_str(MISUSES).ok()?;
    pairs.into_iter().find(|(phrase, _)| exception.contains(phrase)).map(|(_, key)| key)
}

pub(super) struct HandlerText(pub(super) Options);

impl HandlerText {
    fn message(&self, key: &str, values: &[(&str, &dyn Display)]) -> String {
        MESSAGES.format(self.0.language, key, values)
    }

    /// The message for a variant, whose placeholders are the variant's fields.
    fn describe(&self, group: &str, variant: &impl Serialize) -> String {
        let value = serde_json::to_value(variant).unwrap_or_default();
        let text =
            |field: &Value| field.as_str().map_or_else(|| field.to_string(), |it| printable(it).into_owned());
        let fields: Vec<_> =
            value.as_object().into_iter().flatten().map(|(name, it)| (name, text(it))).collect();
        let values: Vec<_> = fields.iter().map(|(name, it)| (name.as_str(), it as &dyn Display)).collect();
        self.message(&format!("{group}.{}", code(variant)), &values)
    }

    pub(super) fn line(&self, line: u32) -> String {
        self.message("line", &[("line", &line)])
    }

    fn at_line(&self, line: Option<u32>, text: String) -> String {
        line.map(|line| self.message("at_line", &[("line", &line), ("text", &text)])).unwrap_or(text)
    }

    /// A refund's ID, or the account of a balance's row.
    fn subject(&self, subject: &str) -> String {
        match subject.strip_prefix("balance:") {
            Some(name) => self.message("account", &[("name", &printable(name))]),
            None => printable(subject).into_owned(),
        }
    }

    pub(super) fn problem(&self, problem: &HandlerProblem) -> String {
        if let HandlerProblem::UnsupportedSql { statement, advice: Some(advice), .. }
        | HandlerProblem::SqlParameters { statement, advice: Some(advice), .. } = problem
        {
            let (statement, word, expected) =
                (printable(statement), printable(&advice.word), advice.expected.join(" | "));
            let values: [(_, &dyn Display); 3] =
                [("statement", &statement), ("word", &word), ("expected", &expected)];
            return self.message(&format!("advice.{}", advice.code), &values);
        }
        misuse(location(problem).0).map_or_else(
            || self.describe("problems", problem),
            |key| self.message(&format!("misuse.{key}"), &[]),
        )
    }

    /// The violation and the faults that lead to it.
    pub(super) fn title(&self, run: &HandlerCounterexample) -> String {
        let name = self.message(&format!("violations.{}.name", code(&run.violation)), &[]);
        let faults =
            if run.faults.is_empty() { self.message("no_fault", &[]) } else { self.faults(&run.faults) };
        format!("{name} ({faults})")
    }

    fn faults(&self, faults: &[HandlerFault]) -> String {
        faults.iter().map(|fault| self.describe("faults", fault)).collect::<Vec<_>>().join("; ")
    }

    /// Everything but the verdict.
    pub(super) fn paragraphs(&self, report: &HandlerReport, source: Input<'_>) -> Vec<String> {
        match report {
            HandlerReport::Passed { bounds, held } => {
                let held = held.as_ref().map(|_| self.message("held", &[]));
                let left_transaction = bounds.left_transaction.map(|it| {
                    let key = if it.aborted { "left_transaction.aborted" } else { "left_transaction.open" };
                    self.0.paint(Color::Yellow, &self.at_line(it.line, self.message(key, &[])))
                });
                [self.bounds(bounds)]
                    .into_iter()
                    .chain(held)
                    .chain([self.message("teaching_tool", &[])])
                    .chain(left_transaction)
                    .collect()
            }
            HandlerReport::Failed { counterexamples } => self.failure(counterexamples),
            HandlerReport::CouldNotCheck { problem, steps } => {
                let (detail, line) = location(problem);
                let error = error(&code(problem), &self.problem(problem), detail, line, source, self.0);
                let run = (!steps.is_empty())
                    .then(|| format!("{}\n{}", self.message("run_to_error", &[]), self.run(steps)));
                [error].into_iter().chain(run).collect()
            }
        }
    }

    /// What the page says in the agent exercise's instructions, or after a pass in its takeaway.
    pub(super) fn agent_note(&self, report: &HandlerReport) -> String {
        let key = if matches!(report, HandlerReport::Passed { .. }) { "agent.passed" } else { "agent.rules" };
        self.message(key, &[])
    }

    /// What an SQL handler gets. Code that was written for another program often has to change in several places.
    pub(super) fn sql_setting(&self, error_code: &str, language: SourceLanguage) -> Option<String> {
        let may_not_fit =
            ["exception", "no_sql_handler", "unsupported_sql", "sql_parameters"].contains(&error_code);
        let key =
            if language == SourceLanguage::Python { "sql_setting.python" } else { "sql_setting.javascript" };
        may_not_fit.then(|| self.message(key, &[]))
    }

    fn failure(&self, runs: &[HandlerCounterexample]) -> Vec<String> {
        let [run, others @ ..] = runs else { return Vec::new() };
        let mut lines = vec![
            self.0.paint(Color::Red, &self.title(run)),
            self.message(&format!("violations.{}.meaning", code(&run.violation)), &[]),
        ];
        lines.extend(run.variant.iter().map(|variant| self.describe("variants", variant)));
        lines.extend(run.money.iter().map(|it| {
            let (subject, actual) = (self.subject(&it.subject), self.0.display(&it.actual));
            self.message("money", &[("subject", &subject), ("expected", &it.expected), ("actual", &actual)])
        }));
        let mut paragraphs = vec![lines.join("\n"), self.run(&run.steps)];
        paragraphs.extend(self.cause(run));
        paragraphs.extend(run.outside_transaction.map(|_| self.message("outside_transaction", &[])));
        paragraphs.extend(run.unawaited_line.map(|line| self.message("unawaited", &[("line", &line)])));
        if run.keyed_by_broker_id {
            paragraphs.push(self.message("broker_id", &[]));
        }
        if !others.is_empty() {
            let titles: Vec<_> = others.iter().map(|run| self.title(run)).collect();
            paragraphs.push(format!("{}\n  - {}", self.message("others", &[]), titles.join("\n  - ")));
        }
        paragraphs
    }

    fn cause(&self, run: &HandlerCounterexample) -> Option<String> {
        let text = match &run.shared_key {
            Some(it) => self.message(
                "causes.shared_key",
                &[("refund", &printable(&it.refund)), ("owner", &printable(&it.owner))],
            ),
            None => self.describe("causes", &run.cause?),
        };
        Some(self.at_line(run.line, text))
    }

    fn run(&self, steps: &[HandlerStep]) -> String {
        let mut table = Table::default();
        let line = |line: Option<u32>| line.map_or_default(|it| format!("  ({})", self.line(it)));
        let call = |name: &str, args: &str| match name {
            "sql" => self.0.display(args),
            _ => format!("{name}({})", self.0.display(args)),
        };
        for (step, number) in steps.iter().zip(1..) {
            let actor = match (step.worker, step.service) {
                (Some(worker), _) => self.message("worker", &[("number", &(worker + 1))]),
                (None, service) => service.map_or_default(|it| self.describe("services", &it)),
            };
            let event = match &step.event {
                HandlerEvent::Call { name, args, result, line: at } => {
                    let result = result.as_ref().map_or_default(|it| format!("  →  {}", self.0.display(it)));
                    format!("{}{result}{}", call(name, args), line(*at))
                }
                HandlerEvent::Blocked { name, args, line: at } => {
                    format!("{} {}{}", call(name, args), self.message("events.blocked", &[]), line(*at))
                }
                other => self.describe("events", other),
            };
            table.row([format!("  {number}."), actor, event]);
            // Any other event with a fault is that fault, and already names it.
            let fault = step.fault.filter(|_| matches!(step.event, HandlerEvent::Call { .. })).map(|fault| {
                self.0.paint(
                    Color::Yellow,
                    &self.message("fault", &[("name", &self.describe("faults", &fault))]),
                )
            });
            let totals = step.money.iter().map(|it| {
                self.message(
                    "total",
                    &[("subject", &self.subject(&it.subject)), ("amount", &self.0.display(&it.actual))],
                )
            });
            let thrown = step.thrown.iter().map(|it| {
                self.message("threw", &[("message", &self.0.display(&it.message))]) + &line(it.line)
            });
            let reason = step.reason.map(|it| self.message("model_writes", &[("reason", &it)]));
            let refused = step.refused.map(|it| self.message("refused", &[("error", &it)]));
            let undone = step.rolled_back.then(|| self.message("rolled_back", &[]));
            let repeated = step.repeated.map(|it| {
                let key = if it.steps == 1 { "repeated_step" } else { "repeated_steps" };
                self.message(key, &[("steps", &it.steps), ("times", &it.times)])
            });
            let notes = [reason, refused, fault, undone, repeated].into_iter().flatten();
            for note in notes.chain(totals).chain(thrown) {
                table.row(["", "", &format!("  {note}")]);
            }
        }
        table.to_string().trim_end().to_owned()
    }

    fn bounds(&self, bounds: &HandlerBounds) -> String {
        let scope =
            |it: &HandlerScope| self.message("scope", &[("messages", &it.messages), ("faults", &it.faults)]);
        let mut lines = vec![self.message("passed", &[])];
        lines.extend(bounds.scopes.iter().map(scope));
        lines.extend(
            bounds
                .variants
                .iter()
                .map(|it| format!("{} {}", scope(&it.scope), self.describe("variants", &it.variant))),
        );
        lines.extend(bounds.situation.iter().map(|it| self.describe("situations", it)));
        lines.extend([
            self.message("accounts", &[]),
            self.message("outage_limit", &[("calls", &bounds.outage_calls)]),
            self.message("endless_outage_limit", &[("calls", &bounds.endless_outage_calls)]),
            self.message(
                "limits",
                &[
                    ("workers", &bounds.workers),
                    ("deliveries", &bounds.max_deliveries),
                    ("calls", &bounds.max_calls),
                    ("states", &bounds.states),
                ],
            ),
            self.message("one_at_a_time", &[]),
            self.message("injected", &[("faults", &self.faults(&bounds.faults))]),
        ]);
        lines.join("\n  - ")
    }
}

/// Why the code could not be checked, with the source line if it is known.
pub(super) fn error(
    code: &str,
    message: &str,
    detail: &str,
    line: Option<u32>,
    source: Input<'_>,
    options: Options,
) -> String {
    let mut lines = vec![options.paint(Color::Red, &format!("{code}: {message}"))];
    lines.extend((!detail.is_empty()).then(|| format!("  {}", options.display(detail))));
    lines.extend(line.map(|_| Excerpt::new(source, line, None).render(options, options.color)));
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::{MESSAGES, MISUSES, misuse};
    use crate::Language;

    #[test]
    fn every_misuse_phrase_comes_from_a_runtime_and_has_advice() {
        let runtimes = [
            include_str!("../../../codecheck/runtime/handler.js"),
            include_str!("../../../codecheck/runtime/handler.py"),
            include_str!("../../../codecheck/runtime/sql.js"),
            include_str!("../../../codecheck/runtime/sql.py"),
        ];
        let signatures = "def handler(msg, api) def handle_message(conn, msg)";
        let runtimes = (runtimes.concat().replace("{method.__name__}", "refund"))
            .replace("def {self.contract.name}({self.contract.parameters})", signatures);
        for (phrase, key) in serde_json::from_str::<Vec<(&str, &str)>>(MISUSES).unwrap() {
            assert!(runtimes.contains(phrase), "{phrase}");
            assert_eq!(misuse(&format!("TypeError: {phrase}")), Some(key));
            assert!(MESSAGES.find(Language::Th, &format!("misuse.{key}")).is_some(), "{key}");
        }
        assert_eq!(misuse("ReferenceError: key is not defined"), None);
    }
}
