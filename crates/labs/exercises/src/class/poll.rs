//! One run of a question in a class: its three links, its answer codes and its result.
//!
//! A link of version 2 is `PAGE2.FEEDBACK.NOTE.ACTION.LINK.ID`. The ID comes last, so that a truncated link is refused
//! and no link ends in a dot, which chats drop. A link of version 1 is `PAGE1.ACTION.LINK`.
//!
//! `PAGE` is `ask` for the question, `count` for the teacher's page or, in version 2, `reveal` for the explanation. In
//! version 1, the student predicts in the lab and sees the outcome at once.
//!
//! | Field | Value |
//! |---|---|
//! | `FEEDBACK` | `w` withholds the outcome; `s` shows it after the student answers |
//! | `NOTE` | The teacher's sentence: at most 200 characters, as UTF-8 in base64url without padding. It may be empty. |
//! | `ACTION` | `receive_once`, `receive_cycle`, `redrive` or `consume` |
//! | `LINK` | A lifecycle link of any version. Another lab's link reports `link_other_lab`. |
//! | `ID` | Four characters from `a-z` and `2-9`, without `l` and `o`. In `count2`, `new` generates one. |
//!
//! `class.html#count2.w..redrive.1.lifecycle.c.new` starts a poll on redriving the course's message straight from the DLQ.
//!
//! An answer code of version 2 is `dlqa2.`, the poll's ID, and six characters derived from the ID, `ACTION.LINK` and the
//! prediction. One of version 1 is `dlqa1.` and seven characters derived from the question and the prediction, so it counts
//! in every poll on that question.

use super::{ALPHABET, Question, Review, Tally, checksum, tally};
use base64ct::{Base64UrlUnpadded, Encoding as _};
use lifecycle::{Answer, Link, ProspectView, Variant};
use machine::LinkFault;
use serde::Serialize;

/// The maximum length of a teacher's note, in characters.
const MAX_NOTE: usize = 200;

/// The length of a poll's ID, in characters.
const ID_LENGTH: usize = 4;

/// The placeholder in a teacher's link that requests a new ID.
const NEW_ID: &str = "new";

const CODE_PREFIX: &str = "dlqa2.";

/// The number of characters after the poll's ID in an answer code.
const CHECKSUM_LENGTH: usize = 6;

/// The page that a poll's link opens.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum PollPage {
    /// The question, for students.
    Ask,
    /// The teacher's page.
    Count,
    /// The outcome and its explanation, for students.
    Reveal,
}

/// One run of a question in a class.
///
/// ```
/// use exercises::class::Poll;
/// let poll = Poll::open("count2.w..redrive.1.lifecycle.c.new", [0, 1, 2, 3])?;
/// let view = poll.view();
/// assert_eq!(view.ask_link, "ask2.w..redrive.1.lifecycle.c.abcd");
/// let [first, second, ..] = &view.choices[..] else { unreachable!() };
/// let result = poll.result(&format!("Malee: {}\nMalee: {}", first.code, second.code), &[]);
/// assert_eq!(result.tally.piles[0].names, ["Malee"]);
/// assert_eq!(result.review.not_counted, 1);
/// # Ok::<(), machine::LinkFault>(())
/// ```
pub struct Poll {
    page: PollPage,
    question: Question,
    /// `None` in version 1.
    id: Option<String>,
    withholds: bool,
    note: String,
}

/// What the pages of a poll show. Nothing in it says which answer is correct.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PollView {
    /// The page that was opened.
    pub page: PollPage,
    /// `ACTION.LINK`.
    pub question: String,
    /// Distinguishes two polls on the same question; null in version 1.
    pub id: Option<String>,
    /// Whether students see the outcome only through `reveal_link`.
    pub withholds: bool,
    /// The teacher's own sentence.
    pub note: String,
    /// The rule variants that are turned on. Disabled gates and changed policy limits are not listed.
    pub variants: Vec<Variant>,
    /// The possible answers.
    pub choices: Vec<PollChoice>,
    /// The link to the page that was opened.
    pub link: String,
    /// The link to the question.
    pub ask_link: String,
    /// The link to the explanation; null in version 1.
    pub reveal_link: Option<String>,
}

/// A possible answer.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PollChoice {
    /// The predicted outcome.
    pub answer: Answer,
    /// The code that a student posts to give this answer.
    pub code: String,
}

/// The answers counted in a chat.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PollResult {
    /// Each sender's first answer and every answer whose sender is unknown, as the teacher's decisions change them.
    pub tally: Tally,
    /// The answers that the teacher can count or leave out.
    pub review: Review,
    /// The other polls on this question whose codes are in the chat, latest first. Those codes are not counted.
    pub other_polls: Vec<OtherPoll>,
}

/// Another poll on the same question.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct OtherPoll {
    /// The poll's ID.
    pub id: String,
    /// How many of its codes are in the chat.
    pub codes: u32,
}

impl Poll {
    /// Opens a poll's link, using `random` as the poll ID if a teacher's link requests a new one.
    ///
    /// # Errors
    /// The link is damaged, of a later version, or is or contains a link of another lab.
    pub fn open(link: &str, random: [u8; ID_LENGTH]) -> Result<Self, LinkFault> {
        let (head, rest) = link.split_once('.').ok_or(LinkFault::Broken)?;
        let name = head.trim_end_matches(|letter: char| letter.is_ascii_digit());
        let page = match name {
            "ask" => PollPage::Ask,
            "count" => PollPage::Count,
            "reveal" => PollPage::Reveal,
            "" if !head.is_empty() && rest.contains('.') => return Err(LinkFault::OtherLab),
            _ => return Err(LinkFault::Broken),
        };
        match machine::number(&head[name.len()..])? {
            1 if page != PollPage::Reveal => {
                Ok(Poll { page, question: question(rest)?, id: None, withholds: false, note: String::new() })
            }
            2 => Self::open_version_2(page, rest, random),
            0 | 1 => Err(LinkFault::Broken),
            _ => Err(LinkFault::Newer),
        }
    }

    fn open_version_2(page: PollPage, fields: &str, random: [u8; ID_LENGTH]) -> Result<Self, LinkFault> {
        let (fields, id) = fields.rsplit_once('.').ok_or(LinkFault::Broken)?;
        let [feedback, note, text] = fields.splitn(3, '.').collect::<Vec<_>>()[..] else {
            return Err(LinkFault::Broken);
        };
        let withholds = match feedback {
            "w" => true,
            "s" => false,
            _ => return Err(LinkFault::Broken),
        };
        let note = Base64UrlUnpadded::decode_vec(note).ok().and_then(|bytes| String::from_utf8(bytes).ok());
        let note = note.filter(|note| note.chars().count() <= MAX_NOTE).ok_or(LinkFault::Broken)?;
        let id = match id {
            NEW_ID if page == PollPage::Count => random.into_iter().map(super::character).collect(),
            id if is_id(id) => id.to_owned(),
            _ => return Err(LinkFault::Broken),
        };
        Ok(Poll { page, question: question(text)?, id: Some(id), withholds, note })
    }

    /// The link to the teacher's page of a poll on `question`, which is `ACTION.LINK`. If `id` is `None`, the link starts a new
    /// poll. The note is truncated to 200 characters.
    pub fn teacher_link(question: &str, id: Option<&str>, withholds: bool, note: &str) -> String {
        format!("count{}", version_2_link(question, id.unwrap_or(NEW_ID), withholds, note))
    }

    /// Everything that the poll's pages show before the outcome.
    pub fn view(&self) -> PollView {
        let Question { session, text, .. } = &self.question;
        let tail = match &self.id {
            Some(id) => version_2_link(text, id, self.withholds, &self.note),
            None => format!("1.{text}"),
        };
        let page = match self.page {
            PollPage::Ask => "ask",
            PollPage::Count => "count",
            PollPage::Reveal => "reveal",
        };
        let choice = |(ProspectView { answer, .. }, code)| PollChoice {
            answer,
            code: self.id.as_deref().map_or(code, |id| self.code(id, answer)),
        };
        PollView {
            page: self.page,
            question: text.clone(),
            id: self.id.clone(),
            withholds: self.withholds,
            note: self.note.clone(),
            variants: Variant::ALL.into_iter().filter(|it| session.lab().rules.has(*it)).collect(),
            choices: self.question.codes().into_iter().map(choice).collect(),
            link: format!("{page}{tail}"),
            ask_link: format!("ask{tail}"),
            reveal_link: self.id.as_ref().map(|_| format!("reveal{tail}")),
        }
    }

    /// Counts a pasted chat. Codes of version 1 name no poll, so they count in every poll on their question.
    ///
    /// `decisions` has the [key](super::ListedAnswer::key) of each listed answer that the teacher has decided on, and
    /// whether it counts.
    pub fn result(&self, pasted: &str, decisions: &[(String, bool)]) -> PollResult {
        let choices = self.question.codes();
        tally::count(&choices, pasted, decisions, |code| {
            let Some(id) = code.strip_prefix(CODE_PREFIX).and_then(|rest| rest.get(..ID_LENGTH)) else {
                return tally::Match::among(&choices, code);
            };
            match choices.iter().position(|(choice, _)| self.code(id, choice.answer) == code) {
                None => tally::Match::Invalid,
                Some(choice) if self.id.as_deref() == Some(id) => tally::Match::Choice(choice),
                Some(_) => tally::Match::OtherPoll(id.to_owned()),
            }
        })
    }

    /// The code of an answer. It does not depend on the note or the feedback setting, so changing those keeps posted codes valid.
    fn code(&self, id: &str, answer: Answer) -> String {
        let input = format!("{id} {} {}", self.question.text, answer.code().unwrap_or_default());
        format!("{CODE_PREFIX}{id}{}", checksum(&input, CHECKSUM_LENGTH))
    }
}

/// A version 2 link without its leading page name.
fn version_2_link(question: &str, id: &str, withholds: bool, note: &str) -> String {
    let note: String = note.trim().chars().take(MAX_NOTE).collect();
    let feedback = if withholds { 'w' } else { 's' };
    format!("2.{feedback}.{}.{question}.{id}", Base64UrlUnpadded::encode_string(note.as_bytes()))
}

fn is_id(text: &str) -> bool {
    text.len() == ID_LENGTH && text.bytes().all(|byte| ALPHABET.contains(&byte))
}

/// Parses `ACTION.LINK`, or returns the reason why it is invalid.
fn question(text: &str) -> Result<Question, LinkFault> {
    Question::read(text).ok_or_else(|| {
        // A link truncated inside its lab's name is reported as broken, not as another lab's link.
        let link = text.split_once('.').map(|(_, link)| link).filter(|link| link.split('.').count() > 2);
        link.and_then(|link| Link::read(link).err()).unwrap_or(LinkFault::Broken)
    })
}
