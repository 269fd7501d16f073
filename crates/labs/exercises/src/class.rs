//! Class polls: students predict the outcome of an action in a given state.
//!
//! Each prediction is a short code that can be posted in any chat. The teacher pastes the chat, and [`Poll::result`] finds the
//! codes and their senders. A code is a hash of the question and the answer, so students cannot read the answers that others have
//! posted. It is not secret: anyone who reads this file can compute the codes.
//!
//! A [`Poll`] is one run of a question. It has its own codes, and can withhold the outcome.

mod poll;
mod review;
mod senders;
mod tally;

use lifecycle::{Answer, Lifecycle, Move, ProspectView, Session, SessionViews as _};
use serde::Serialize;
use sha2::{Digest, Sha256};

pub use poll::{OtherPoll, Poll, PollChoice, PollPage, PollResult, PollView};
pub use review::{ListedAnswer, ListingReason, Review};

/// The prefix of a version 1 answer code. A phone keyboard may capitalize its first character.
const MARK: &str = "dlqa1.";

/// The characters used in codes. It omits `l`, `o`, `0` and `1`, which are easily confused.
const ALPHABET: &[u8; 32] = b"abcdefghijkmnpqrstuvwxyz23456789";

/// The number of characters after the prefix.
const LENGTH: usize = 7;

/// The maximum number of chat lines that are read. Further lines are counted in [`Tally::left_out`].
pub const MAX_LINES: usize = 20_000;

/// A poll question: an action, and the state in which it is taken.
struct Question {
    session: Session,
    of: Move,
    text: String,
}

/// The counted answers of a class.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Tally {
    /// Each possible answer with the students who gave it, in the order of the question's choices.
    pub piles: Vec<Pile>,
    /// The numbers of the lines with an unrecognized code: one that is mistyped or belongs to another question.
    pub strange: Vec<u32>,
    /// The number of lines past the limit, which were not read.
    pub left_out: u32,
}

/// One possible answer, and the students who gave it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Pile {
    /// The predicted outcome.
    pub answer: Answer,
    /// Whether this is the action's actual outcome.
    pub right: bool,
    /// The senders, in chat order. A code with an unknown sender adds an empty string.
    pub names: Vec<String>,
}

impl Question {
    /// Parses `ACTION.LINK`: an action's name, a dot, and the link to the state before the action. Returns `None` if it is invalid.
    fn read(text: &str) -> Option<Self> {
        let (of, link) = text.split_once('.')?;
        let of = match of {
            "receive_once" => Move::ReceiveOnce,
            "receive_cycle" => Move::ReceiveCycle,
            "redrive" => Move::Redrive,
            "consume" => Move::Consume,
            _ => return None,
        };
        let mut session = Session::new(Lifecycle::course());
        session.open(link).ok()?;
        Some(Question { session, of, text: text.to_owned() })
    }

    /// The possible answers, each with its code.
    fn codes(&self) -> Vec<(ProspectView, String)> {
        let coded = |choice: ProspectView| {
            let code = self.code(choice.answer);
            (choice, code)
        };
        self.session.prospects(self.of).into_iter().map(coded).collect()
    }

    /// The version 1 code that a student posts for this answer.
    fn code(&self, answer: Answer) -> String {
        let input = format!("{} {}", self.text, answer.code().unwrap_or_default());
        format!("{MARK}{}", checksum(&input, LENGTH))
    }
}

fn character(byte: u8) -> char {
    char::from(ALPHABET[usize::from(byte % 32)])
}

fn checksum(input: &str, length: usize) -> String {
    Sha256::digest(input.as_bytes()).into_iter().take(length).map(character).collect()
}
