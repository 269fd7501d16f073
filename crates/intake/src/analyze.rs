//! The entry point: reads exports and decides on every message in one pass.

use crate::decide::{evaluate, operation_of};
use crate::error::{Error, ErrorKind, Location};
use crate::intern::Interner;
use crate::options::Settings;
use crate::question::GateState;
use crate::row::RowWarning;
use crate::siblings::{BatchContext, Fingerprint, compare};
use crate::{
    Batch, Broken, Export, ExportSummary, Flaw, Inquiry, LedgerMatches, Message, Options, Place, ReadError,
    ReadErrorCode, Row, Statement, Verdict,
};
use scanner::Input;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

/// How many messages are read between two progress reports.
const PROGRESS_INTERVAL: usize = 20_000;

/// Decides for each message in the exports whether it can be redriven. All inputs form one batch.
///
/// ```
/// use intake::{Input, Options, Reason, analyze};
/// let export = br#"{"MessageId":"m-1","Body":"{\"operation_id\":\"pay-1\"}"}"#;
/// let mut options = Options::default();
/// options.terms.set("operation", "body.operation_id")?;
/// let analysis = analyze(&[Input::new("dlq.json", export)], &options)?;
/// let row = &analysis.rows()[0];
/// assert_eq!(row.operation(), Some("pay-1"));
/// assert_eq!(row.stopped().map(|(_, reason)| reason), Some(Reason::NotSaidToBeDead));
/// # Ok::<(), intake::Error>(())
/// ```
///
/// # Errors
/// When an option is invalid, or an input has no readable message. An empty message list is allowed beside other exports.
pub fn analyze<'a>(inputs: &[Input<'a>], options: &Options) -> Result<Analysis<'a>, Error> {
    analyze_with_progress(inputs, options, &mut |_| ())
}

/// Like [`analyze`], and periodically calls `progress` with the number of messages read.
///
/// # Errors
/// As [`analyze`].
pub fn analyze_with_progress<'a>(
    inputs: &[Input<'a>],
    options: &Options,
    progress: &mut dyn FnMut(usize),
) -> Result<Analysis<'a>, Error> {
    let settings = options.resolve()?;
    let empty = [Input::new("", b"")];
    let open = |input: &Input<'a>| {
        let export =
            Export::open(input.bytes, settings.system).map_err(|error| refused(input.name, error))?;
        Ok(Source { name: input.name.to_owned(), export })
    };
    let inputs = if inputs.is_empty() { &empty } else { inputs };
    let sources = inputs.iter().map(open).collect::<Result<Vec<_>, Error>>()?;
    let results = Results::read(&sources, &settings, progress)?;
    let selection = results.find(settings.selected)?;
    Ok(Analysis { sources, settings, results, selection })
}

fn refused(file: &str, error: ReadError) -> Error {
    Error::new(ErrorKind::Export(error), error.code.as_str()).at(Location::new(file, Some(error.line)))
}

/// The result of [`analyze`]. It borrows the inputs, keeps one small [`Row`] per message, and rereads a message on demand.
#[derive(Debug)]
pub struct Analysis<'a> {
    sources: Vec<Source<'a>>,
    settings: Settings,
    results: Results,
    selection: Range<usize>,
}

/// One input of an analysis.
#[derive(Debug)]
#[non_exhaustive]
pub struct Source<'a> {
    /// The input's name.
    pub name: String,
    /// Its decoded contents.
    pub export: Export<'a>,
}

/// A record that is not a readable message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Unreadable {
    /// The index of its input.
    pub input: usize,
    /// Its position in that input.
    pub place: Place,
    /// What is wrong with it.
    pub flaw: Flaw,
}

/// A whole message with its verdict.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Detail {
    /// The index of its input.
    pub input: usize,
    /// The message, with any stated body encoding applied.
    pub message: Message,
    /// The result of each gate.
    pub verdict: Verdict,
    /// The questions that can still change the verdict.
    pub inquiry: Inquiry,
}

impl<'a> Analysis<'a> {
    /// The inputs, in order.
    pub fn sources(&self) -> &[Source<'a>] {
        &self.sources
    }

    /// The layout and detected system of the first input that has messages.
    pub fn summary(&self) -> Option<&ExportSummary> {
        self.results.summary.as_ref()
    }

    /// One row per readable message, in input order, whatever is selected.
    pub fn rows(&self) -> &[Row] {
        &self.results.rows
    }

    /// The records that could not be read, in input order.
    pub fn unreadable(&self) -> &[Unreadable] {
        &self.results.unreadable
    }

    /// The time of the decision, in microseconds since the Unix epoch.
    pub fn now(&self) -> i64 {
        self.settings.policy.now
    }

    /// Rereads the message of the row at `index`.
    pub fn message(&self, index: usize) -> Option<Detail> {
        let row = self.rows().get(index)?;
        let number = row.place.number - self.results.records_before[row.input];
        let mut message = self.sources[row.input].export.message_at(Place { number, ..row.place })?;
        message.place = row.place;
        let verdict = decide(&mut message, &self.settings, &self.settings.statement(index), row.context);
        Some(Detail { input: row.input, message, verdict, inquiry: row.inquiry() })
    }

    /// The indexes of the rows that reports cover.
    pub fn selection(&self) -> Range<usize> {
        self.selection.clone()
    }

    /// Restricts reports to the message with this number, from 1. `None` selects all messages.
    ///
    /// # Errors
    /// When no readable message has that number.
    pub fn select(&mut self, number: Option<u32>) -> Result<(), Error> {
        self.selection = self.results.find(number)?;
        Ok(())
    }

    /// Whether a selected message is held, or any record is unreadable.
    pub fn has_holds(&self) -> bool {
        !self.unreadable().is_empty()
            || self.rows()[self.selection()].iter().any(|row| row.stopped().is_some())
    }

    /// All messages, grouped by what holds them.
    pub fn batch(&self) -> Batch {
        let inquiries: Vec<Inquiry> = self.rows().iter().map(Row::inquiry).collect();
        Batch::new(&inquiries, self.rows().iter().filter_map(Row::schema))
    }

    /// The candidate paths of the operation ID with their counts, the most common first.
    pub fn operation_paths(&self) -> Vec<(String, usize)> {
        let mut paths: Vec<_> = self.results.operation_paths.clone().into_iter().collect();
        paths.sort_by_key(|(_, count)| Reverse(*count));
        paths
    }

    /// How many ledger entries name an exported operation; `None` without a ledger.
    pub fn ledger_matches(&self) -> Option<LedgerMatches> {
        Some(self.settings.ledger.as_ref()?.count_matches(self.rows().iter().filter_map(Row::operation)))
    }

    /// Decides again with other options. The system stays as it was when the inputs were opened.
    ///
    /// # Errors
    /// When an option is invalid. The analysis is then unchanged.
    pub fn update(&mut self, options: &Options) -> Result<(), Error> {
        let settings = options.resolve()?;
        let results = Results::read(&self.sources, &settings, &mut |_| ())?;
        self.selection = results.find(settings.selected)?;
        (self.settings, self.results) = (settings, results);
        Ok(())
    }

    /// Copies the inputs, so that the analysis can outlive them.
    pub fn into_owned(self) -> Analysis<'static> {
        let Analysis { sources, settings, results, selection } = self;
        let sources = sources.into_iter().map(|it| Source { name: it.name, export: it.export.into_owned() });
        Analysis { sources: sources.collect(), settings, results, selection }
    }
}

fn decide(
    message: &mut Message,
    settings: &Settings,
    statement: &Statement,
    context: BatchContext,
) -> Verdict {
    message.answer(statement.body_encoding.as_ref().map(|it| it.value));
    evaluate(message, &settings.policy, statement, settings.ledger.as_ref(), context)
}

/// What one pass over the inputs yields.
#[derive(Debug, Default)]
struct Results {
    rows: Vec<Row>,
    unreadable: Vec<Unreadable>,
    /// For each input, the number of records in the inputs before it.
    records_before: Vec<u32>,
    summary: Option<ExportSummary>,
    operation_paths: BTreeMap<String, usize>,
}

#[derive(Default)]
struct Interners {
    strings: Interner<str>,
    gates: Interner<[GateState]>,
    warnings: Interner<[RowWarning]>,
}

impl Results {
    fn read(
        sources: &[Source<'_>],
        settings: &Settings,
        progress: &mut dyn FnMut(usize),
    ) -> Result<Self, Error> {
        let mut results = Results::default();
        let mut interners = Interners::default();
        let mut last_number = 0_u32;
        for (input, source) in sources.iter().enumerate() {
            let before = last_number;
            results.records_before.push(before);
            let mut renumber = |place: Place| {
                last_number = before.saturating_add(place.number);
                Place { number: last_number, ..place }
            };
            let mut messages = source.export.messages();
            for record in &mut messages {
                match record {
                    Ok(mut message) => {
                        message.place = renumber(message.place);
                        results.push(input, message, settings, &mut interners);
                        if results.rows.len() % PROGRESS_INTERVAL == 0 {
                            progress(results.rows.len());
                        }
                    }
                    Err(Broken { place, flaw }) => {
                        results.unreadable.push(Unreadable { input, place: renumber(place), flaw });
                    }
                }
            }
            // A paged export ends with an empty list.
            let may_be_empty = !results.rows.is_empty() || input + 1 < sources.len();
            match messages.finish() {
                Ok(summary) => results.summary = results.summary.or(Some(summary)),
                Err(error) if may_be_empty && error.code == ReadErrorCode::NO_RECORDS => {}
                Err(error) => return Err(refused(&source.name, error)),
            }
        }
        let contexts = compare(&results.rows.iter().map(|row| &row.fingerprint).collect::<Vec<_>>());
        for (row, context) in results.rows.iter_mut().zip(contexts) {
            row.set_context(context, &mut interners.gates);
        }
        Ok(results)
    }

    fn push(&mut self, input: usize, mut message: Message, settings: &Settings, interners: &mut Interners) {
        let (policy, statement) = (&settings.policy, settings.statement(self.rows.len()));
        let verdict = decide(&mut message, settings, &statement, BatchContext::default());
        let gates = verdict
            .gates
            .iter()
            .map(|it| GateState::new(it.gate, it.passes, it.reason, &message, policy, &statement));
        let warnings: Vec<(_, Arc<str>)> = message
            .warnings
            .iter()
            .map(|it| (it.code.as_str(), interners.strings.intern(&it.path)))
            .collect();
        self.rows.push(Row {
            input,
            place: message.place,
            system: message.system,
            fingerprint: Fingerprint::new(&message, operation_of(&message, policy), &mut interners.strings),
            has_exact_body: message.body().is_some_and(|body| body.is_exact && body.is_complete),
            redrives: verdict.redrives,
            context: BatchContext::default(),
            gates: interners.gates.intern(&gates.collect::<Vec<_>>()),
            warnings: interners.warnings.intern(&warnings),
        });
        for candidate in message.operations {
            *self.operation_paths.entry(candidate.path).or_default() += 1;
        }
    }

    /// The row with this message number, or all rows.
    fn find(&self, number: Option<u32>) -> Result<Range<usize>, Error> {
        let Some(number) = number else { return Ok(0..self.rows.len()) };
        match self.rows.binary_search_by_key(&number, |row| row.place.number) {
            Ok(index) => Ok(index..index + 1),
            Err(_) => Err(Error::new(ErrorKind::UnknownMessage, number.to_string())),
        }
    }
}
