//! An operator who reads only what the command prints. They accept every proposal, answer truthfully about the values that
//! they are shown, and say "I don't know" about the rest.
//!
//! They know their producer's fields and what their provider's statuses mean, but nothing about any one payment.

use super::messages::Producer;
use super::report::Coverage;
use super::statuses::Statuses;
use std::collections::BTreeSet;

const YES: &str = "y";
const NO: &str = "n";
const UNKNOWN: &str = "?";

/// The questions whose answer is the same in every incident, by a part of their text.
const FIXED_ANSWERS: [(&str, &str); 7] = [
    ("Are you sure that the file lists none", UNKNOWN),
    ("Is it safe for the consumer to process one twice?", UNKNOWN),
    ("Is the cause fixed", YES),
    ("Who is answering?", "on-call"),
    ("Which ticket", "INC-1"),
    ("Do you approve this redrive?", YES),
    ("Does the consumer's log show", YES),
];

/// What a group's heading says about the report.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Listing {
    NoRow,
    /// It has a row, with a status that the heading does not show.
    Row,
    /// In lowercase.
    Status(String),
}

pub(super) struct Operator {
    producer: Producer,
    statuses: Statuses,
    coverage: Coverage,
    /// Whether they would still change line 1 if the command suggests that.
    follows_suggestion: bool,
    /// The field that they are about to type for line 1.
    suggested_field: Option<String>,
    /// From the latest group's heading.
    listing: Option<Listing>,
    /// From the headings of all groups, also those that had no question.
    pub(super) shown: BTreeSet<Listing>,
}

impl Operator {
    pub(super) fn new(
        producer: Producer,
        statuses: Statuses,
        coverage: Coverage,
        follows_suggestion: bool,
    ) -> Self {
        Operator {
            producer,
            statuses,
            coverage,
            follows_suggestion,
            suggested_field: None,
            listing: None,
            shown: BTreeSet::new(),
        }
    }

    /// Reads the groups' headings, such as `[1/3] type=card.charge · provider.status=captured (4)`.
    pub(super) fn read(&mut self, screen: &str) {
        for line in screen.lines().filter(|it| it.starts_with('[')) {
            let name = line.split_once("] ").and_then(|(_, rest)| rest.rsplit_once(" ("));
            self.listing = name.and_then(|(name, _)| self.listing_in(name));
            self.shown.extend(self.listing.clone());
        }
    }

    fn listing_in(&self, group_name: &str) -> Option<Listing> {
        let status = format!("provider.{}=", self.statuses.column);
        let listings = group_name.split(" · ").filter_map(|part| match part {
            "no row in provider.csv" | "has_row.provider=no" => Some(Listing::NoRow),
            _ if part.starts_with(&status) => Some(Listing::Status(part[status.len()..].to_lowercase())),
            _ => (part.starts_with("provider.") || part == "has_row.provider=yes").then_some(Listing::Row),
        });
        listings.max()
    }

    /// Answers the prompt at the end of `screen`, which is what was printed since the last answer. `None` for an unknown prompt.
    pub(super) fn answer(&mut self, screen: &str) -> Option<String> {
        self.read(screen);
        let question = screen.rsplit("\n\n").next()?.split_whitespace().collect::<Vec<_>>().join(" ");
        let asks = |text: &str| question.contains(text);
        let answer = if asks("Are these right for all") {
            self.confirm_facts(&question)
        } else if asks("Which field has the same value in every copy") {
            return Some(self.suggested_field.take().unwrap_or_else(|| self.stable_field(&question)));
        } else if asks("the field, or ? if there is none") || asks("the value, or ? if you don't know") {
            // The command has refused their field, and repeats only the hint.
            UNKNOWN
        } else if asks("published twice with two") {
            self.can_differ(word_after(&question, "different values of ")?)
        } else if asks("one operation that was published more than once") {
            self.are_copies(screen)
        } else if asks("already cause a side effect") {
            self.was_charged()
        } else {
            FIXED_ANSWERS.iter().find(|(text, _)| asks(text))?.1
        };
        Some(answer.to_owned())
    }

    fn confirm_facts(&mut self, table: &str) -> &'static str {
        let suggestion = word_after(table, "change line 1 to a field whose values it has: ");
        let Some(field) = suggestion.filter(|_| self.follows_suggestion) else { return YES };
        (self.suggested_field, self.follows_suggestion) = (Some(field.to_owned()), false);
        "1"
    }

    /// Whether the copies of one payment can have different values at this path.
    fn can_differ(&self, path: &str) -> &'static str {
        match path.strip_prefix("body.") {
            Some(name) if name == self.producer.order || Some(name) == self.producer.key => NO,
            Some(name) if Some(name) == self.producer.event_id => YES,
            _ => UNKNOWN,
        }
    }

    /// The first of the listed fields in which copies cannot differ.
    fn stable_field(&self, question: &str) -> String {
        question.split([' ', ',']).find(|path| self.can_differ(path) == NO).unwrap_or(UNKNOWN).to_owned()
    }

    /// Messages are copies if they have one order. Of several sets, only one is shown, so they ask to see each.
    fn are_copies(&self, screen: &str) -> &'static str {
        let field = format!("\"{}\":\"", self.producer.order);
        let orders: BTreeSet<_> =
            screen.split(&field).skip(1).filter_map(|it| it.split('"').next()).collect();
        let differs = screen.contains(&format!("Differs: body.{}", self.producer.order));
        match orders.len() {
            _ if screen.contains("e answer for each set") => "e",
            0 => UNKNOWN,
            _ if differs => NO,
            _ => YES,
        }
    }

    fn was_charged(&self) -> &'static str {
        let statuses = &self.statuses;
        match (&self.listing, self.coverage) {
            (Some(Listing::NoRow), Coverage::Attempts | Coverage::Charges) => NO,
            (Some(Listing::Row), Coverage::Charges) => YES,
            (Some(Listing::Status(shown)), _)
                if statuses.charged.iter().any(|it| it.to_lowercase() == *shown) =>
            {
                YES
            }
            (Some(Listing::Status(shown)), _)
                if statuses.not_charged.iter().any(|it| it.to_lowercase() == *shown) =>
            {
                NO
            }
            _ => UNKNOWN,
        }
    }
}

/// The word that follows `lead`, without the punctuation after it.
fn word_after<'a>(text: &'a str, lead: &str) -> Option<&'a str> {
    text.split_once(lead)?.1.split([' ', ',', '?']).next()
}
