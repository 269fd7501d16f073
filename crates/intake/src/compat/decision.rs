//! The released decision functions, which take records.

use crate::{Batch, Beside, Decision, Inquiry, Ledger, LedgerMatches, Message, Policy, Record, Statement};

/// Judges a record by the gates of a redrive, in their order: the first that is not known to hold stops it.
///
/// Nothing is assumed: what neither the export shows nor a person states is unknown, and does not pass. It does *not* look at
/// the meaning of the body, and a pass is *not* proof that a redrive is safe. Where a person said how the body was printed, the record
/// is one that has this answer ([`Record::answer`]).
///
/// ```
/// use intake::{Beside, Ledger, Policy, Statement, decide, read};
/// let reading = read(br#"{"Messages":[{"MessageId":"m-1","Body":"{}"}]}"#, None);
/// let decision =
///     decide(&reading.records[0], &Policy::default(), &Statement::default(), &Ledger::default(), Beside::default());
/// assert_eq!(decision.reason, Some("not_quarantined"));
/// ```
pub fn decide(
    record: &Record,
    policy: &Policy,
    said: &Statement,
    ledger: &Ledger,
    beside: Beside,
) -> Decision {
    crate::decide::decide(&record.into(), policy, said, ledger, beside)
}

/// Says which question about a record is next, and how many can still change its decision.
///
/// `decision` is that of the same record on the same terms.
///
/// ```
/// use intake::{Beside, Ledger, Policy, Question, Statement, decide, inquire, read};
/// let reading = read(br#"{"Messages":[{"MessageId":"m-1","Body":"{}"}]}"#, None);
/// let (policy, said) = (Policy::default(), Statement::default());
/// let decision = decide(&reading.records[0], &policy, &said, &Ledger::default(), Beside::default());
/// let inquiry = inquire(&reading.records[0], &policy, &said, &decision);
/// assert_eq!(inquiry.next, Some(Question::Dead));
/// ```
pub fn inquire(record: &Record, policy: &Policy, said: &Statement, decision: &Decision) -> Inquiry {
    crate::question::inquire(&record.into(), policy, said, decision)
}

/// Relates each record to the others of its operation and ordering key.
pub fn siblings(records: &[Record], policy: &Policy) -> Vec<Beside> {
    crate::siblings::siblings(&messages(records), policy)
}

impl Batch {
    /// Groups records by their inquiries, which are in the same order.
    pub fn of(records: &[Record], inquiries: &[Inquiry]) -> Batch {
        Batch::of_messages(&messages(records), inquiries)
    }
}

impl Ledger {
    /// Counts the entries that name an operation of these records.
    pub fn matches(&self, records: &[Record], policy: &Policy) -> LedgerMatches {
        self.match_messages(&messages(records), policy)
    }
}

fn messages(records: &[Record]) -> Vec<Message> {
    records.iter().map(Message::from).collect()
}
