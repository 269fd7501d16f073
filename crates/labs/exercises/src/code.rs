//! Completion codes: an exercise's name, its version and a submission, as a short string that anyone can verify by replay.
//!
//! The format is `dlq1.LEVEL.VERSION.STEPS.SAID.CHECK`, where `STEPS` and `SAID` are the fields of a `Submission`. `CHECK` is a
//! seven-character checksum of the other fields, which distinguishes a typo from a wrong solution. It is not a signature: anyone
//! who reads this file can compute it.
//!
//! For a decision note, the code contains only the missing evidence that the learner selected, not the typed text. A code is
//! issued only if the rest of the note matched the message's record.
//!
//! `VERSION` is the exercise's own. For an author's exercise, `LEVEL` is `custom-NAME-DIGEST`, with a digest of 12
//! hexadecimal digits. `drills.rs` and `cases.rs` define the codes of incident drills and triage cases.

use crate::level::Submission;
use base64ct::{Base64UrlUnpadded, Encoding as _};
use machine::MAX_LINK;
use sha2::{Digest, Sha256};

/// A parsed completion code.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Code {
    /// The exercise's name.
    pub level: String,
    /// The exercise's version when it was solved.
    pub version: u32,
    /// The learner's steps and answers.
    pub submission: Submission,
}

/// Why a string is not a valid completion code.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CodeFault {
    /// The string does not start with `dlq1.`.
    NoCode,
    /// The checksum does not match, or the code is malformed or too long.
    Altered,
}

/// The result of verifying a completion code.
#[derive(Clone, Copy, PartialEq, Eq, Debug, serde::Serialize, serde::Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// The submission solves the exercise.
    Right,
    /// The submission does not solve the exercise.
    Wrong,
    /// The code was modified or truncated.
    Altered,
    /// The code is for a version of the exercise that is not accepted.
    OtherVersion,
    /// The code names an unknown exercise.
    UnknownLevel,
    /// The line contains no code.
    NoCode,
}

/// An exercise against which completion codes can be verified.
pub trait Graded {
    /// The exercise's version. It is incremented when existing completion codes may no longer be correct.
    fn version(&self) -> u32;

    /// If the submission solves the exercise, returns its cost, such as the number of actions. Otherwise returns `None`.
    fn solved(&self, submission: &Submission) -> Option<u32>;

    /// The exercise as it was in an earlier version, if codes of that version still count.
    fn accepted_version(&self, _version: u32) -> Option<Box<dyn Graded>> {
        None
    }
}

pub(crate) const CODE_MARK: &str = "dlq1.";

/// The number of SHA-256 bytes in the checksum. Five bytes encode to seven base64url characters.
const CHECKSUM_BYTES: usize = 5;

impl Code {
    /// Serializes the code.
    ///
    /// ```
    /// use exercises::{Code, Submission};
    /// let submission = Submission { steps: "c".into(), said: String::new() };
    /// let code = Code { level: "first-contact".into(), version: 1, submission };
    /// assert_eq!(Code::read(&code.write()), Ok(code));
    /// ```
    pub fn write(&self) -> String {
        let Code { level, version, submission } = self;
        with_checksum(&format!("{CODE_MARK}{level}.{version}.{}.{}", submission.steps, submission.said))
    }

    /// Parses a code and verifies its checksum.
    ///
    /// # Errors
    /// See [`CodeFault`].
    pub fn read(text: &str) -> Result<Self, CodeFault> {
        if !text.starts_with(CODE_MARK) {
            return Err(CodeFault::NoCode);
        }
        let (fields, given) = text.rsplit_once('.').ok_or(CodeFault::Altered)?;
        if text.len() > 2 * MAX_LINK || given != checksum(fields) {
            return Err(CodeFault::Altered);
        }
        let parts: Vec<&str> = fields.split('.').collect();
        let [_, level, version, steps, said] = parts[..] else { return Err(CodeFault::Altered) };
        let version = version.parse().map_err(|_| CodeFault::Altered)?;
        let submission = Submission { steps: steps.to_owned(), said: said.to_owned() };
        Ok(Code { level: level.to_owned(), version, submission })
    }

    /// Replays the code against its exercise. Pass `None` if the exercise is unknown.
    pub fn verdict(&self, level: Option<&impl Graded>) -> Verdict {
        self.replayed(level).0
    }

    /// Returns the verdict and, for a correct code, the cost from [`Graded::solved`].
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

pub(crate) fn with_checksum(fields: &str) -> String {
    [fields, ".", &checksum(fields)].concat()
}

fn checksum(fields: &str) -> String {
    Base64UrlUnpadded::encode_string(&Sha256::digest(fields.as_bytes())[..CHECKSUM_BYTES])
}
