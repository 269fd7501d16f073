//! Prints lines, and reads answers. An answer about messages is saved at once, and replayed after an interruption.

use super::Incident;
use crate::command::{Context, Error};
use report::{Color, printable};
use std::fmt::Display;

/// Prose fits the narrowest usual terminal.
const WIDTH: usize = 79;

pub(super) type Values<'a> = [(&'a str, &'a dyn Display)];

/// A choice at a prompt. No choice is ever the default.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Answer {
    Yes,
    No,
    Unknown,
    Wait,
    Samples,
    Each,
    Back,
}

/// What the choices at a question say. Yes sends messages at one question about copies and holds them at another, so those
/// choices say which.
#[derive(Clone, Copy)]
pub(super) enum Wording {
    Plain,
    SendIfYes,
    HoldIfYes,
    /// Like `HoldIfYes`, but some of the messages share an ID, so No leaves them held as a conflict.
    HoldIfYesWithConflict,
    /// Only No keeps the operation ID.
    ReplaceIfYes,
}

impl Wording {
    fn key(self, answer: Answer) -> String {
        let group = match (self, answer) {
            (Wording::Plain, _) | (_, Answer::Wait | Answer::Samples | Answer::Each | Answer::Back) => "",
            (Wording::HoldIfYesWithConflict, Answer::No) => {
                return "choices.hold_if_yes.no_with_conflict".to_owned();
            }
            (Wording::HoldIfYes | Wording::HoldIfYesWithConflict, _) => "hold_if_yes.",
            (Wording::SendIfYes, _) => "send_if_yes.",
            (Wording::ReplaceIfYes, _) => "replace_if_yes.",
        };
        format!("choices.{group}{}", answer.id())
    }
}

/// The choices at a question of fact.
pub(super) const YES_NO_UNKNOWN: &[Answer] = &[Answer::Yes, Answer::No, Answer::Unknown];

pub(super) const YES_NO: &[Answer] = &[Answer::Yes, Answer::No];

/// The codes of the errors that ask the round's questions again: with its saved answers, or without the last.
pub(super) const REPLAY: &str = "replay";
pub(super) const BACK: &str = "back";

impl Answer {
    pub(super) fn parse(text: &str) -> Option<Self> {
        match text.to_lowercase().as_str() {
            "y" | "yes" | "ใช่" => Some(Answer::Yes),
            "n" | "no" | "ไม่" | "ไม่ใช่" => Some(Answer::No),
            "?" | "i don't know" | "unknown" | "ไม่ทราบ" | "ไม่รู้" => {
                Some(Answer::Unknown)
            }
            "w" | "wait" | "รอ" => Some(Answer::Wait),
            "s" | "samples" => Some(Answer::Samples),
            "e" | "each" => Some(Answer::Each),
            "b" | "back" | "ย้อน" => Some(Answer::Back),
            _ => None,
        }
    }

    /// Its saved form, and the key of its label.
    pub(super) fn id(self) -> &'static str {
        match self {
            Answer::Yes => "yes",
            Answer::No => "no",
            Answer::Unknown => "unknown",
            Answer::Wait => "wait",
            Answer::Samples => "samples",
            Answer::Each => "each",
            Answer::Back => "back",
        }
    }
}

pub(super) fn print_line(context: &Context<'_>, line: &str) -> Result<(), Error> {
    context.print(|output| writeln!(output, "{line}"))
}

/// Breaks prose at spaces only, so that names and paths stay whole, and keeps its indentation.
pub(super) fn wrap(text: &str) -> String {
    let indent = &text[..text.len() - text.trim_start_matches(' ').len()];
    let options = textwrap::Options::new(WIDTH)
        .subsequent_indent(indent)
        .break_words(false)
        .word_separator(textwrap::WordSeparator::AsciiSpace)
        .word_splitter(textwrap::WordSplitter::NoHyphenation)
        .wrap_algorithm(textwrap::WrapAlgorithm::FirstFit);
    textwrap::fill(text, options)
}

impl Incident<'_> {
    /// A message with its values, whose control characters are escaped.
    pub(super) fn text(&self, key: &str, values: &Values<'_>) -> String {
        let shown: Vec<_> =
            values.iter().map(|(_, value)| printable(&value.to_string()).into_owned()).collect();
        let values: Vec<_> =
            values.iter().zip(&shown).map(|((name, _), it)| (*name, it as &dyn Display)).collect();
        self.context.message(key, &values)
    }

    pub(super) fn say(&self, key: &str, values: &Values<'_>) -> Result<(), Error> {
        self.print(&wrap(&self.text(key, values)))
    }

    pub(super) fn print(&self, line: &str) -> Result<(), Error> {
        match self.replayed.borrow_mut().as_mut() {
            Some(lines) => lines.push(line.to_owned()),
            None => print_line(self.context, line)?,
        }
        Ok(())
    }

    /// During a replay, drops the lines of the previous section, whose questions are all answered.
    pub(super) fn start_section(&self) {
        self.replayed.borrow_mut().iter_mut().for_each(Vec::clear);
    }

    pub(super) fn stop_replay(&self) -> Result<(), Error> {
        self.replayed.take().iter().flatten().try_for_each(|line| self.print(line))
    }

    pub(super) fn print_question(&self, question: &str) -> Result<(), Error> {
        self.print(&format!("\n{}", self.context.options.paint(Color::Bold, &wrap(question))))
    }

    /// Reads one line after a hint on what to type.
    pub(super) fn read(&self, hint: &str) -> Result<String, Error> {
        self.stop_replay()?;
        self.context
            .print(|output| write!(output, "  {} > ", self.context.options.paint(Color::Cyan, hint)))?;
        let line =
            self.context.host.read_line().map_err(|error| Error::io("cannot_read", "<stdin>", &error))?;
        if line.is_empty() {
            self.print("")?;
            return Err(Error::new("interrupted", ""));
        }
        Ok(String::from_utf8_lossy(&line).trim().to_owned())
    }

    /// Asks until the answer is one of `choices`.
    pub(super) fn choose(&self, question: &str, choices: &[Answer]) -> Result<Answer, Error> {
        self.print_question(question)?;
        self.read_choice(choices, Wording::Plain)
    }

    /// Like [`Incident::choose`], and the operator can also take back the previous answer.
    pub(super) fn choose_or_go_back(&self, question: &str, choices: &[Answer]) -> Result<Answer, Error> {
        self.choose_worded_or_go_back(question, choices, Wording::Plain)
    }

    fn choose_worded_or_go_back(
        &self,
        question: &str,
        choices: &[Answer],
        wording: Wording,
    ) -> Result<Answer, Error> {
        self.print_question(question)?;
        match self.read_choice(&self.with_back(choices), wording)? {
            Answer::Back => Err(Error::new(BACK, "")),
            answer => Ok(answer),
        }
    }

    pub(super) fn with_back(&self, choices: &[Answer]) -> Vec<Answer> {
        choices.iter().copied().chain((!self.folder.state.order.is_empty()).then_some(Answer::Back)).collect()
    }

    pub(super) fn labels(&self, choices: &[Answer], wording: Wording) -> String {
        choices.iter().map(|it| self.text(&wording.key(*it), &[])).collect::<Vec<_>>().join(", ")
    }

    pub(super) fn read_choice(&self, choices: &[Answer], wording: Wording) -> Result<Answer, Error> {
        loop {
            if let Some(answer) =
                Answer::parse(&self.read(&self.labels(choices, wording))?).filter(|it| choices.contains(it))
            {
                return Ok(answer);
            }
            self.say("not_an_answer", &[])?;
        }
    }

    /// Shows and returns the answer that this round already has.
    pub(super) fn recall(&self, key: &str, question: &str) -> Result<Option<String>, Error> {
        let Some(answer) = self.folder.state.answers.get(key) else { return Ok(None) };
        self.print_question(question)?;
        self.say("answered", &[("answer", answer)])?;
        Ok(Some(answer.clone()))
    }

    /// Replays the answer with this key, or else asks for it and saves it.
    pub(super) fn choose_once(
        &mut self,
        key: &str,
        question: &str,
        choices: &[Answer],
        wording: Wording,
    ) -> Result<Answer, Error> {
        let answer = match self.recall(key, question)?.as_deref().and_then(Answer::parse) {
            Some(saved) => saved,
            None => self.choose_worded_or_go_back(question, choices, wording)?,
        };
        self.remember(key, answer.id()).map(|()| answer)
    }

    pub(super) fn remember(&mut self, key: &str, answer: &str) -> Result<(), Error> {
        let state = &mut self.folder.state;
        if state.answers.insert(key.to_owned(), answer.to_owned()).is_none() {
            state.order.push(key.to_owned());
        }
        self.folder.save()
    }

    /// Who answers, and the ticket or other evidence. Both are asked once per run.
    pub(super) fn author(&mut self) -> Result<(String, String), Error> {
        let [earlier_who, earlier_source] = self.folder.progress.earlier_author.clone();
        if self.folder.progress.who.is_none() {
            let login = ["USER", "USERNAME"].iter().find_map(|name| self.context.host.env(name));
            self.folder.progress.who =
                Some(self.read_words("who", login.filter(|it| !it.trim().is_empty()).or(earlier_who))?);
            self.folder.save()?;
        }
        if self.folder.progress.source.is_none() {
            self.folder.progress.source = Some(self.read_words("source", earlier_source)?);
            self.folder.save()?;
        }
        let progress = &self.folder.progress;
        Ok((progress.who.clone().unwrap_or_default(), progress.source.clone().unwrap_or_default()))
    }

    fn read_words(&self, key: &str, default: Option<String>) -> Result<String, Error> {
        self.print_question(&self.text(&format!("{key}.question"), &[]))?;
        let hint = match &default {
            Some(value) => self.text("default", &[("value", value)]),
            None => self.text(&format!("{key}.hint"), &[]),
        };
        loop {
            let words = self.read(&hint)?;
            // A stray `y` is not a name or a ticket.
            if words.is_empty() && default.is_some() {
                return Ok(default.unwrap_or_default());
            } else if !words.is_empty() && Answer::parse(&words).is_none() {
                return Ok(words);
            }
        }
    }
}
