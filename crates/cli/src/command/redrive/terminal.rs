//! Prints lines, and reads answers. An answer about messages is saved at once, and replayed after an interruption.

use super::Incident;
use crate::command::{Context, Error};
use report::{Color, printable};
use std::fmt::Display;

/// Prose fits the narrowest usual terminal.
const WIDTH: usize = 79;

pub(super) type Values<'a> = [(&'a str, &'a dyn Display)];

/// A choice at a prompt. None is ever a default.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Answer {
    Yes,
    No,
    Unknown,
    Wait,
}

/// The choices at a question of fact.
pub(super) const YES_NO_UNKNOWN: &[Answer] = &[Answer::Yes, Answer::No, Answer::Unknown];

impl Answer {
    pub(super) fn parse(text: &str) -> Option<Self> {
        match text.to_lowercase().as_str() {
            "y" | "yes" | "ใช่" => Some(Answer::Yes),
            "n" | "no" | "ไม่" | "ไม่ใช่" => Some(Answer::No),
            "?" | "i don't know" | "unknown" | "ไม่ทราบ" | "ไม่รู้" => {
                Some(Answer::Unknown)
            }
            "w" | "wait" | "รอ" => Some(Answer::Wait),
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
        print_line(self.context, line)
    }

    pub(super) fn print_question(&self, question: &str) -> Result<(), Error> {
        self.print(&format!("\n{}", self.context.options.paint(Color::Bold, &wrap(question))))
    }

    /// Reads one line after a hint on what to type.
    pub(super) fn read(&self, hint: &str) -> Result<String, Error> {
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
        let labels: Vec<_> =
            choices.iter().map(|it| self.text(&format!("choices.{}", it.id()), &[])).collect();
        loop {
            if let Some(answer) =
                Answer::parse(&self.read(&labels.join(", "))?).filter(|it| choices.contains(it))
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

    pub(super) fn remember(&mut self, key: &str, answer: &str) -> Result<(), Error> {
        self.folder.state.answers.insert(key.to_owned(), answer.to_owned());
        self.folder.save()
    }

    /// Who answers, and the ticket or other evidence. Both are asked once per incident.
    pub(super) fn author(&mut self) -> Result<(String, String), Error> {
        if self.folder.progress.who.is_none() {
            let login = ["USER", "USERNAME"].iter().find_map(|name| self.context.host.env(name));
            self.folder.progress.who =
                Some(self.read_words("who", login.filter(|it| !it.trim().is_empty()))?);
            self.folder.save()?;
        }
        if self.folder.progress.source.is_none() {
            self.folder.progress.source = Some(self.read_words("source", None)?);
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
