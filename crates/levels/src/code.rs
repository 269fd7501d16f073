//! Completion codes: level, version and steps as a short text that anyone can replay.
//!
//! The form is `dlq1.LEVEL.VERSION.STEPS.SAID.CHECK`. The last part is seven letters made from the others. It tells a
//! typing error from a wrong solution. It is no secret: whoever can read this file can make one.
//!
//! Of a decision note the code holds only the evidence that the learner named, not what was typed. A code exists only if
//! the rest of the note matched the record.
//!
//! `VERSION` is the exercise's own. For an author's exercise, `LEVEL` is `custom-NAME-DIGEST`, with a digest of 12
//! hexadecimal digits. `drills.rs` and `cases.rs` define the codes of incident drills and triage cases.

use crate::level::Submission;
use base64ct::{Base64UrlUnpadded, Encoding as _};
use machine::MAX_LINK;
use sha2::{Digest, Sha256};

/// A completion code, read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Code {
    /// The level's name.
    pub level: String,
    /// The level's version when it was solved.
    pub version: u32,
    /// What was done.
    pub submission: Submission,
}

/// Why a text is no code.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CodeFault {
    /// It is not in the form of a code of this version of the lab.
    NoCode,
    /// A part of it was altered: the last part does not belong to the others.
    Altered,
}

/// What a code says once it was replayed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, serde::Serialize, serde::Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// Its actions solve the level.
    Right,
    /// They do not.
    Wrong,
    /// It was altered, or cut.
    Altered,
    /// It is of another version of the level.
    OtherVersion,
    /// There is no such level here.
    UnknownLevel,
    /// There is no code in the line.
    NoCode,
}

/// A level that says how a submission stands to it.
pub trait Graded {
    /// Counts up whenever a code of before may no longer be right.
    fn version(&self) -> u32;

    /// How much was used, when the submission solves the level.
    fn solved(&self, submission: &Submission) -> Option<u32>;

    /// The exercise as it was in an earlier version, if codes of that version still count.
    fn accepted_version(&self, _version: u32) -> Option<Box<dyn Graded>> {
        None
    }
}

pub(crate) const CODE_MARK: &str = "dlq1.";

/// The bytes of the check; five are seven letters.
const CHECK: usize = 5;

impl Code {
    /// The code's text.
    ///
    /// ```
    /// use levels::{Code, Submission};
    /// let submission = Submission { steps: "c".into(), said: String::new() };
    /// let code = Code { level: "first-contact".into(), version: 1, submission };
    /// assert_eq!(Code::read(&code.write()), Ok(code));
    /// ```
    pub fn write(&self) -> String {
        let Code { level, version, submission } = self;
        with_checksum(&format!("{CODE_MARK}{level}.{version}.{}.{}", submission.steps, submission.said))
    }

    /// Reads a code's text.
    ///
    /// # Errors
    /// See [`CodeFault`].
    pub fn read(text: &str) -> Result<Self, CodeFault> {
        if !text.starts_with(CODE_MARK) {
            return Err(CodeFault::NoCode);
        }
        let (open, given) = text.rsplit_once('.').ok_or(CodeFault::Altered)?;
        if text.len() > 2 * MAX_LINK || given != check(open) {
            return Err(CodeFault::Altered);
        }
        let parts: Vec<&str> = open.split('.').collect();
        let [_, level, version, steps, said] = parts[..] else { return Err(CodeFault::Altered) };
        let version = version.parse().map_err(|_| CodeFault::Altered)?;
        let submission = Submission { steps: steps.to_owned(), said: said.to_owned() };
        Ok(Code { level: level.to_owned(), version, submission })
    }

    /// What it says of a level, once replayed.
    pub fn verdict(&self, level: Option<&impl Graded>) -> Verdict {
        self.replayed(level).0
    }

    /// The verdict, and how much was used when it is right.
    pub(crate) fn replayed(&self, level: Option<&impl Graded>) -> (Verdict, Option<u32>) {
        let Some(level) = level else { return (Verdict::UnknownLevel, None) };
        let used = if level.version() == self.version {
            level.solved(&self.submission)
        } else if let Some(earlier) = level.accepted_version(self.version) {
            earlier.solved(&self.submission)
        } else {
            return (Verdict::OtherVersion, None);
        };
        (if used.is_some() { Verdict::Right } else { Verdict::Wrong }, used)
    }
}

pub(crate) fn with_checksum(open: &str) -> String {
    [open, ".", &check(open)].concat()
}

fn check(open: &str) -> String {
    Base64UrlUnpadded::encode_string(&Sha256::digest(open.as_bytes())[..CHECK])
}
