//! Generates one incident from a seed.

use super::messages::{Message, Producer};
use super::payments::{self, Payment};
use super::random::Random;
use super::report::Report;
use super::saving::SavedReport;

pub(super) struct Incident {
    pub(super) seed: u64,
    pub(super) payments: Vec<Payment>,
    pub(super) producer: Producer,
    pub(super) messages: Vec<Message>,
    pub(super) report: Report,
    pub(super) file: SavedReport,
    /// Whether the operator acts on a suggestion below the table of facts, or confirms the table as it is.
    pub(super) follows_suggestions: bool,
}

impl Incident {
    pub(super) fn generate(seed: u64) -> Self {
        let random = &mut Random::new(seed);
        // Most are small, so that the test is quick.
        let count = if random.one_in(50) { 30 } else { 2 + random.below(7) };
        let mut payments = payments::generate(count + random.below(6), random);
        let others = payments.split_off(count);
        let producer = Producer::generate(random);
        let messages = producer.dead_letters(&payments, random);
        let report = Report::generate(&payments, &others, &producer, random);
        let file = SavedReport::new(&report, random);
        Incident { seed, payments, producer, messages, report, file, follows_suggestions: random.one_in(2) }
    }
}
