//! The answers that a poll lists for the teacher, because a chat does not always show who sent them.

use serde::Serialize;

/// Every answer but the certain first ones. An answer stays in its list whatever the teacher decides.
#[derive(Clone, Default, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Review {
    /// The answers that count unless the teacher leaves them out, in chat order.
    pub possible_repeats: Vec<ListedAnswer>,
    /// The answers that count only if the teacher says so, in chat order.
    pub left_out: Vec<ListedAnswer>,
    /// How many of `possible_repeats` count, and have no name.
    pub counted_without_name: u32,
    /// How many of `possible_repeats` count, and have a name that starts like an earlier one.
    pub counted_with_similar_name: u32,
    /// How many answers of either list do not count.
    pub not_counted: u32,
}

/// An answer that the teacher can count or leave out.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ListedAnswer {
    /// Its line, from 1.
    pub line: u32,
    /// The text of that line, shortened if it is long.
    pub text: String,
    /// Why it is listed.
    pub reason: ListingReason,
    /// Whether it is in the tally.
    pub is_counted: bool,
    /// Identifies the answer in the teacher's decisions. It stays the same when other messages are added to the chat.
    pub key: String,
}

/// Why an answer is listed.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum ListingReason {
    /// Its sender was not recognized. It counts by default.
    NoName,
    /// The chat does not mark where its sender's name ends, and the name starts like another. It counts by default.
    SameFirstWord {
        /// The words that may be the earlier sender's name.
        earlier: String,
    },
    /// Its sender has an earlier sender's name, but is written differently.
    SimilarName {
        /// The words that may be the earlier sender's name.
        earlier: String,
    },
    /// Its sender has already answered.
    SameName {
        /// That sender's name.
        earlier: String,
    },
    /// It follows another answer on its line.
    SameLine,
    /// Its line quotes a message, or reacts to one.
    Quotation,
}
