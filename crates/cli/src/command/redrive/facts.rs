//! The values and statements about all messages, which are proposed together and confirmed or edited at once.

use super::Incident;
use super::groups::lacks_operation;
use super::terminal::{Answer, BACK, Wording};
use super::triage::{Triage, is_settled};
use crate::command::Error;
use lifecycle::Gate;
use report::Table;
use triage::{Overview, Question, Reason, Row};

/// Each term with its proposed value. The first two are proposed from the messages.
const FACTS: [(&str, Option<&str>); 8] = [
    ("operation", None),
    ("created", None),
    ("ttl", Some("1d")),
    ("redrives", Some("0")),
    ("budget", Some("1")),
    ("dead", Some("yes")),
    ("unedited", Some("yes")),
    ("schema-supported", Some("yes")),
];

/// The key of the answer that confirms them.
const CONFIRMED: &str = "facts";

/// How many paths a hint lists.
const MAX_PATHS: usize = 8;

impl Incident<'_> {
    pub(super) fn ask_facts(&mut self, triage: &mut Triage<'_>) -> Result<(), Error> {
        let overview = triage.analysis.overview();
        for (term, proposed) in FACTS {
            let value = match (self.folder.state.answers.get(term), term) {
                (Some(saved), _) => Some(saved.clone()).filter(|it| !it.is_empty()),
                (None, "operation") => self.propose_operation(triage)?,
                (None, "created") => propose_creation(triage, &overview).map_err(|it| self.invalid(&it))?,
                (None, _) => proposed.map(str::to_owned),
            };
            triage.state(None, term, value.as_deref()).map_err(|it| self.invalid(&it))?;
        }
        // In a folder before version 8, an answer about side effects may cover outcomes that were not shown.
        if self.folder.state.answers.contains_key(CONFIRMED) && !self.has_every_outcome(triage) {
            self.folder.state.forget(|key| key == CONFIRMED || key.starts_with("effect:"));
        }
        self.state_outcomes(triage)?;
        loop {
            if !triage.options.joins.is_empty() {
                triage.regroup().map_err(|it| self.invalid(&it))?;
            }
            self.show_facts(triage)?;
            if self.folder.state.answers.contains_key(CONFIRMED) {
                return self.say("answered", &[("answer", &Answer::Yes.id())]);
            }
            let joins = triage.analysis.joins().to_vec();
            match self.read_line_number(FACTS.len() + joins.len())? {
                Some(index) if index < FACTS.len() => self.edit_fact(triage, FACTS[index].0)?,
                Some(index) => self.edit_outcome(triage, &joins[index - FACTS.len()])?,
                None => return self.confirm_facts(triage),
            }
        }
    }

    /// The index of the line to change, among `count`; `None` if the operator confirms them all.
    fn read_line_number(&self, count: usize) -> Result<Option<usize>, Error> {
        loop {
            let line = self.read(&self.text("facts.hint", &[]))?;
            if Answer::parse(&line) == Some(Answer::Yes) {
                return Ok(None);
            }
            if let Some(number) = line.parse::<usize>().ok().filter(|it| (1..=count).contains(it)) {
                return Ok(Some(number - 1));
            }
        }
    }

    /// Saves every value, because a later release may propose others.
    fn confirm_facts(&mut self, triage: &mut Triage<'_>) -> Result<(), Error> {
        self.keep_outcomes(triage)?;
        let terms = &triage.options.terms;
        let values = FACTS.map(|(term, _)| (term.into(), terms.get(term).unwrap_or_default().into()));
        self.folder.state.answers.extend(values);
        self.folder.progress.operation = triage.operation();
        self.remember(CONFIRMED, Answer::Yes.id())
    }

    fn show_facts(&self, triage: &Triage<'_>) -> Result<(), Error> {
        let (rows, options) = (triage.analysis.rows(), &self.context.options);
        self.print_question(&self.text("facts.question", &[("count", &rows.len())]))?;
        let mut table = Table::default();
        for (number, (term, _)) in (1..).zip(FACTS) {
            let value = match (triage.options.terms.get(term), term) {
                (Some(word @ ("yes" | "no" | "dead_letter_time")), _) => {
                    self.text(&format!("values.{word}"), &[])
                }
                (Some(path), "operation") => match (0..)
                    .zip(rows)
                    .find_map(|(at, it)| Some((at, it.operation()?)))
                {
                    Some((at, id)) => {
                        let key =
                            if triage.analysis.has_per_publish_id(at) { "per_publish" } else { "example" };
                        self.text(&format!("values.{key}"), &[("path", &path), ("id", &options.display(id))])
                    }
                    None => options.display(path),
                },
                (Some(value), _) => options.display(value),
                (None, "operation") => self.text("values.none", &[]),
                (None, "created") if !rows.iter().any(lacks_creation) => self.text("values.timestamp", &[]),
                (None, _) => self.text("values.unknown", &[]),
            };
            table.row([format!("  {number}"), self.text(&format!("terms.{term}.label"), &[]), value]);
        }
        for (number, join) in (FACTS.len() + 1..).zip(triage.analysis.joins()) {
            let [label, value] = self.outcome_line(join);
            table.row([format!("  {number}"), label, value]);
        }
        self.print(table.to_string().trim_end())?;
        if let Some(path) =
            triage.operation().filter(|it| self.folder.progress.stable_operation.as_ref() == Some(it))
        {
            self.say("stable_id.earlier", &[("path", &options.display(&path))])?;
        }
        self.suggest_operation(triage)?;
        // A missing operation ID gets a question of its own.
        let held = rows
            .iter()
            .filter(|row| is_settled(row) && row.reason(Gate::Identity) != Some(Reason::IdNotThere));
        self.holds(held).iter().try_for_each(|line| self.print(line))
    }

    /// Says what line 1 could be, if it leaves messages without an ID or an evidence file without a match.
    fn suggest_operation(&self, triage: &Triage<'_>) -> Result<(), Error> {
        let (analysis, options) = (&triage.analysis, &self.context.options);
        let count = analysis.rows().iter().filter(|row| lacks_operation(row)).count();
        if count > 0 {
            self.say("facts.no_id", &[("count", &count)])?;
        }
        for notice in analysis.notices().iter().filter(|it| it.code == "failure_attribute") {
            self.say("facts.failure_id", &[("path", &options.display(&notice.subject))])?;
        }
        let joins = triage.options.joins.iter().zip(triage.analysis.joins());
        for (join, _) in joins.filter(|(_, summary)| summary.matched_rows == 0) {
            let mut paths = join.matching_paths(analysis);
            paths.retain(|it| Some(it.as_str()) != triage.options.terms.get("operation"));
            let paths = self.list_paths(&paths);
            if !paths.is_empty() {
                let file = options.display(join.file());
                self.say("facts.in_file", &[("file", &file), ("paths", &paths)])?;
            }
        }
        Ok(())
    }

    pub(super) fn list_paths(&self, paths: &[impl AsRef<str>]) -> String {
        let shown = paths.iter().take(MAX_PATHS).map(|it| self.context.options.display(it.as_ref()));
        shown.collect::<Vec<_>>().join(", ")
    }

    fn edit_fact(&mut self, triage: &mut Triage<'_>, term: &str) -> Result<(), Error> {
        let (is_operation, operation) = (term == "operation", triage.operation());
        let paths = self.list_paths(&triage.field_candidates(is_operation));
        self.print_question(&self.text(&format!("terms.{term}.question"), &[("paths", &paths)]))?;
        let value = self.read_term(triage, None, term)?;
        if is_operation {
            self.folder.progress.stable_operation = None;
            self.folder.progress.replaced_operations.extend(operation);
        }
        // Going back returns to the whole table, so this is not an answer of its own.
        self.folder.state.answers.insert(term.to_owned(), value.unwrap_or_default());
        self.folder.save()
    }

    /// Reads a term's value until triage accepts it. "I don't know" clears it, and names the evidence to look for.
    pub(super) fn read_term(
        &self,
        triage: &mut Triage<'_>,
        selector: Option<&triage::Selector>,
        term: &str,
    ) -> Result<Option<String>, Error> {
        let is_statement = FACTS.contains(&(term, Some("yes")));
        loop {
            let hint = self.text(if is_statement { "statement_hint" } else { "value_hint" }, &[]);
            let line = self.read(&if selector.is_some() {
                format!("{hint}, {}", self.labels(&[Answer::Back], Wording::Plain))
            } else {
                hint
            })?;
            let value = match Answer::parse(&line) {
                Some(Answer::Unknown) => None,
                Some(Answer::Back) if selector.is_some() => return Err(Error::new(BACK, "")),
                Some(answer @ (Answer::Yes | Answer::No)) if is_statement => Some(answer.id()),
                None if !is_statement && !line.is_empty() => Some(line.as_str()),
                _ => continue,
            };
            match triage.state(selector, term, value) {
                Ok(()) if value.is_some() => return Ok(value.map(str::to_owned)),
                Ok(()) => return self.say(&format!("terms.{term}.evidence"), &[]).map(|()| None),
                Err(error) => self.print(&self.invalid(&error).message(self.context))?,
            }
        }
    }
}

pub(super) fn lacks_creation(row: &Row) -> bool {
    row.inquiry().open.contains(&Question::Creation)
}

/// The first of these that leaves the fewest messages without a time: their own timestamp, a body field that is named like
/// one, or the time of the move to the DLQ.
fn propose_creation(triage: &mut Triage<'_>, overview: &Overview) -> Result<Option<String>, triage::Error> {
    let names = ["created_at", "createdAt", "created", "timestamp"].map(|name| format!("body.{name}"));
    let fields = names.iter().filter(|path| overview.paths.contains(path)).map(String::as_str);
    let mut best = (usize::MAX, None);
    for path in [None].into_iter().chain(fields.chain(["dead_letter_time"]).map(Some)) {
        triage.state(None, "created", path)?;
        let unknown = |row: &&Row| row.reason(Gate::Age) == Some(Reason::CreationUnknown);
        let count = triage.analysis.rows().iter().filter(unknown).count();
        if count < best.0 {
            best = (count, path);
        }
    }
    Ok(best.1.map(str::to_owned))
}
