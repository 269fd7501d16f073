//! The triage cases as exercises: a code records a correct first answer.
//!
//! Answers are graded against an answer key, so that verifying a code does not need the triage analysis.
//!
//! A code is `dlq1.CASE.VERSION.r..CHECKSUM` for a redrive, or `dlq1.CASE.VERSION.h.GATE.CHECKSUM` for a hold at gate 1 to 8.

use crate::code::{Code, Graded};
use crate::level::Submission;
use lifecycle::{Gate, REDRIVE_GATES};
use serde::Deserialize;

/// A learner's decision on a case.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Answer {
    /// Redrive the message.
    Redrive,
    /// Hold the message, because this gate fails.
    Hold(Gate),
}

impl Answer {
    /// Encodes the answer: `r` for a redrive; `h` and the gate's number for a hold. `None` if the gate is not a redrive gate.
    fn submission(self) -> Option<Submission> {
        let (steps, said) = match self {
            Answer::Redrive => ("r", String::new()),
            Answer::Hold(gate) => ("h", (REDRIVE_GATES.iter().position(|&it| it == gate)? + 1).to_string()),
        };
        Some(Submission { steps: steps.to_owned(), said })
    }
}

/// The `key` of a case file.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AnswerKey {
    version: u32,
    /// The gates that fail or are unknown. Empty if the message can be redriven.
    fails: Vec<Gate>,
}

impl AnswerKey {
    /// Whether the answer is a redrive that every gate allows, or a hold that names a failing or unknown gate.
    pub fn is_correct(&self, answer: Answer) -> bool {
        match answer {
            Answer::Redrive => self.fails.is_empty(),
            Answer::Hold(gate) => self.fails.contains(&gate),
        }
    }

    /// The code `dlq1.CASE.VERSION.r..CHECKSUM` or `dlq1.CASE.VERSION.h.GATE.CHECKSUM` for the learner's `first` answer.
    ///
    /// Returns `None` unless both `first` and `latest` are correct, because the verdict on the first answer reveals the solution.
    pub fn completion_code(&self, case: &str, first: Answer, latest: Answer) -> Option<String> {
        let submission = first.submission()?;
        let code = Code { level: case.to_owned(), version: self.version, submission };
        (self.is_correct(first) && self.is_correct(latest)).then(|| code.write())
    }
}

impl Graded for AnswerKey {
    fn version(&self) -> u32 {
        self.version
    }

    fn solved(&self, submission: &Submission) -> Option<u32> {
        let mut answers = REDRIVE_GATES.into_iter().map(Answer::Hold).chain([Answer::Redrive]);
        let answer = answers.find(|answer| answer.submission().as_ref() == Some(submission))?;
        self.is_correct(answer).then_some(1)
    }
}
