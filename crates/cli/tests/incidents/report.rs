//! The provider's report as the provider wrote it: which payments it lists, by which IDs, and with which other columns.

use super::messages::Producer;
use super::payments::{Payment, Publish};
use super::random::Random;
use super::statuses::Statuses;

/// Which payments have a row.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Coverage {
    /// Every payment that reached the provider. One without a row was not charged.
    Attempts,
    /// The charged payments. The report has no outcome column.
    Charges,
    /// Only some, as in an export of too short a period. A missing row means nothing.
    Partial,
}

/// The field by which a report names a payment.
#[derive(Clone, Copy, Debug)]
enum Reference {
    Order,
    Key,
    EventId,
    MessageId,
}

impl Reference {
    fn of<'a>(self, payment: &'a Payment, publish: &'a Publish) -> &'a str {
        match self {
            Reference::Order => &payment.order,
            Reference::Key => &payment.key,
            Reference::EventId => &publish.event_id,
            Reference::MessageId => &publish.message_id,
        }
    }
}

/// A column that says nothing about the outcome: its heading, and the values that it can have.
type Filler = (&'static str, &'static [&'static str]);

const FILLERS: [Filler; 8] = [
    ("amount", &["99.00", "250.00", "450.50", "1,790.00"]),
    ("currency", &["THB"]),
    ("brand", &["visa", "mastercard", "jcb"]),
    ("time", &["2026-03-14 11:02", "2026-03-14 11:17", "2026-03-14 11:40"]),
    ("customer", &["สมชาย ใจดี", "มาลี ศรีสุข", "Ann Lee"]),
    ("note", &["", "", "gift", "call first, then ship", "two\nlines", "27\" monitor"]),
    ("sync_status", &["sent"]),
    ("ช่องทาง", &["web", "app"]),
];

/// A report before anybody opened it.
pub(super) struct Report {
    pub(super) coverage: Coverage,
    pub(super) statuses: Statuses,
    pub(super) headings: Vec<String>,
    pub(super) rows: Vec<Vec<String>>,
    pub(super) id_column: usize,
    pub(super) status_column: Option<usize>,
    /// The statuses in the rows of each payment of the incident.
    pub(super) listed: Vec<Vec<String>>,
}

impl Report {
    /// `others` are payments that the provider has, and the DLQ does not.
    pub(super) fn generate(
        payments: &[Payment],
        others: &[Payment],
        producer: &Producer,
        random: &mut Random,
    ) -> Self {
        use Coverage::{Attempts, Charges, Partial};
        let coverage = random.pick(&[Attempts, Attempts, Attempts, Attempts, Charges, Partial]);
        let statuses = Statuses::generate(random);
        let reference = pick_reference(producer, random);
        let (mut entries, mut listed) = (Vec::new(), Vec::new());
        for payment in payments.iter().chain(others) {
            let attempts = attempts(payment, coverage, &statuses, random);
            for status in &attempts {
                let publish = &payment.publishes[random.below(payment.publishes.len())];
                entries.push((reference.of(payment, publish).to_owned(), status.clone()));
            }
            listed.push(attempts);
        }
        listed.truncate(payments.len());
        random.shuffle(&mut entries);

        let (mut headings, mut rows) = filler_columns(entries.len(), random);
        let mut insert = |column: usize, heading: &str, cells: Vec<String>| {
            headings.insert(column, heading.to_owned());
            rows.iter_mut().zip(cells).for_each(|(row, cell)| row.insert(column, cell));
        };
        let (ids, outcomes) = entries.into_iter().unzip();
        let id_column = 0;
        insert(id_column, random.pick(&["id", "reference", "merchant_ref", "Payment ID"]), ids);
        let status_column = (coverage != Charges).then_some(1);
        if let Some(column) = status_column {
            insert(column, statuses.column, outcomes);
        }
        let mut report = Report { coverage, statuses, headings, rows, id_column, status_column, listed };
        report.shuffle_columns(random);
        report
    }

    /// The ID usually stays first.
    fn shuffle_columns(&mut self, random: &mut Random) {
        let mut order: Vec<usize> = (0..self.headings.len()).collect();
        let fixed = usize::from(!random.one_in(4));
        random.shuffle(&mut order[fixed..]);
        for row in self.rows.iter_mut().chain([&mut self.headings]) {
            *row = order.iter().map(|column| row[*column].clone()).collect();
        }
        let moved = |column: usize| order.iter().position(|it| *it == column).unwrap();
        (self.id_column, self.status_column) = (moved(self.id_column), self.status_column.map(moved));
    }
}

/// A provider usually has the key if there is one, and otherwise the order's number.
fn pick_reference(producer: &Producer, random: &mut Random) -> Reference {
    match random.below(10) {
        0 => Reference::MessageId,
        1 if producer.event_id.is_some() => Reference::EventId,
        3.. if producer.key.is_some() => Reference::Key,
        _ => Reference::Order,
    }
}

/// The status in each of a payment's rows. A charge can follow a declined attempt.
fn attempts(payment: &Payment, coverage: Coverage, statuses: &Statuses, random: &mut Random) -> Vec<String> {
    let is_listed = match coverage {
        Coverage::Attempts => payment.is_charged || !random.one_in(4),
        Coverage::Charges => payment.is_charged,
        Coverage::Partial => !random.one_in(3),
    };
    match coverage {
        _ if !is_listed => Vec::new(),
        Coverage::Charges => vec![statuses.charged[0].to_owned()],
        _ if payment.is_charged && random.one_in(8) => {
            vec![statuses.pick(false, random), statuses.pick(true, random)]
        }
        _ => vec![statuses.pick(payment.is_charged, random)],
    }
}

/// The headings and rows of some fillers. A wide report has 20 more.
fn filler_columns(row_count: usize, random: &mut Random) -> (Vec<String>, Vec<Vec<String>>) {
    let mut columns: Vec<(String, &[&str])> = FILLERS
        .iter()
        .filter(|_| random.one_in(3))
        .map(|(name, values)| ((*name).to_owned(), *values))
        .collect();
    if random.one_in(8) {
        columns.extend(('a'..='t').map(|letter| (format!("extra_{letter}"), &["n/a"][..])));
    }
    let row = |_| columns.iter().map(|(_, values)| random.pick(values).to_owned()).collect();
    let rows = (0..row_count).map(row).collect();
    (columns.into_iter().map(|(heading, _)| heading).collect(), rows)
}
