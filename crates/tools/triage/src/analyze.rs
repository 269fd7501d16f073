//! The entry point: reads exports and decides on every message in one pass.

use crate::decide::evaluate::evaluate;
use crate::decide::results::Results;
use crate::decide::subject::{Purpose, Subject};
use crate::error::{Error, ErrorKind, Location};
use crate::evidence::id_column;
use crate::evidence::options::Settings;
use crate::sort::SortByIndex as _;
use crate::{
    Export, ExportSummary, Flaw, Inquiry, LedgerMatches, Message, Options, Place, Policy, ReadError, Row,
    Terms, Verdict,
};
use scanner::Input;
use std::cmp::Reverse;
use std::ops::Range;

/// Decides for each message in the exports whether it can be redriven. All inputs form one batch.
///
/// ```
/// use triage::{Input, Options, Reason, analyze};
/// let export = br#"{"MessageId":"m-1","Body":"{\"operation_id\":\"pay-1\"}"}"#;
/// let mut options = Options::default();
/// options.terms.set("operation", "body.operation_id")?;
/// let analysis = analyze(&[Input::new("dlq.json", export)], &options)?;
/// let row = &analysis.rows()[0];
/// assert_eq!(row.operation(), Some("pay-1"));
/// assert_eq!(row.stopped().map(|(_, reason)| reason), Some(Reason::NotSaidToBeDead));
/// # Ok::<(), triage::Error>(())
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
    let system = options.resolve()?.system;
    let empty = [Input::new("", b"")];
    let open = |input: &Input<'a>| {
        let export = Export::open(input.bytes, system).map_err(|error| refused(input.name, error))?;
        Ok(Source { name: input.name.to_owned(), export })
    };
    let inputs = if inputs.is_empty() { &empty } else { inputs };
    let sources = inputs.iter().map(open).collect::<Result<Vec<_>, Error>>()?;
    let settings = id_column::settings(options, &sources)?;
    let results = Results::read(&sources, &settings, progress)?;
    let selection = results.find(settings.selected)?;
    Ok(Analysis { sources, settings, results, selection })
}

pub(crate) fn refused(file: &str, error: ReadError) -> Error {
    Error::new(ErrorKind::Export(error), error.code.as_str()).at(Location::new(file, Some(error.line)))
}

/// The result of [`analyze`]. It borrows the inputs, keeps one small [`Row`] per message, and rereads a message on demand.
#[derive(Debug)]
pub struct Analysis<'a> {
    sources: Vec<Source<'a>>,
    pub(crate) settings: Settings,
    pub(crate) results: Results,
    selection: Range<usize>,
}

/// One input of an analysis.
#[derive(Debug)]
#[non_exhaustive]
pub struct Source<'a> {
    /// The input's name.
    pub name: String,
    /// The input's decoded contents.
    pub export: Export<'a>,
}

/// A record that is not a readable message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Unreadable {
    /// The index of the input that contains the record.
    pub input: usize,
    /// The record's location in that input.
    pub place: Place,
    /// Why the record could not be parsed.
    pub flaw: Flaw,
}

/// A whole message with its verdict.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Detail {
    /// The index of the input that contains the message.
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

    /// One row per readable message, in input order, regardless of the selection.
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

    /// The effective limits, after the terms are applied.
    pub fn policy(&self) -> &Policy {
        &self.settings.policy
    }

    /// The effective terms, including the rules.
    pub fn terms(&self) -> &Terms {
        &self.settings.terms
    }

    /// Rereads the message of the row at `index`.
    pub fn message(&self, index: usize) -> Option<Detail> {
        let (row, settings) = (self.rows().get(index)?, &self.settings);
        let (message, text) = self.reread(index)?;
        let fields = settings.fields(&message, text);
        let shared = settings.rules.combine(&settings.rules.matching(&settings.rules.values(&fields)));
        let scope = settings.scope(index, &fields, &shared);
        let subject = Subject::new(&message, &settings.policy, &scope, Purpose::Report);
        let verdict = evaluate(&subject, settings.ledger.as_ref(), row.context, row.profile.batch);
        Some(Detail { input: row.input(), message, verdict, inquiry: row.inquiry() })
    }

    /// The message of the row at `index`, and the text of its export.
    pub(crate) fn reread(&self, index: usize) -> Option<(Message, &str)> {
        self.results.reread(index, &self.sources, &self.settings)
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

    /// The candidate paths of the operation ID with their counts, the most common first.
    pub fn operation_paths(&self) -> Vec<(String, usize)> {
        let mut paths: Vec<_> = self
            .results
            .operation_paths
            .iter()
            .filter(|(path, _)| self.results.is_offered(path))
            .map(|(path, it)| (path.clone(), it.messages))
            .collect();
        paths.sort_by_index(|(_, count)| Reverse(*count));
        paths
    }

    /// How many ledger entries name an exported operation; `None` without a ledger.
    pub fn ledger_matches(&self) -> Option<LedgerMatches> {
        Some(self.settings.ledger.as_ref()?.count_matches(self.rows().iter().filter_map(Row::operation)))
    }

    /// Reruns the analysis with new options. The inputs are not reopened, so a different `system` has no effect.
    ///
    /// # Errors
    /// When an option is invalid. The analysis is then unchanged.
    pub fn update(&mut self, options: &Options) -> Result<(), Error> {
        let settings = id_column::settings(options, &self.sources)?;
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
