//! Parses a chat or a plain list, and attributes each line to its sender if the sender is certain.

use super::headers::{self, Header};
use super::names::{self, MAX_WORDS};
use super::quotations::{names_another, nested, words_of};
use super::{Format, gather};
use std::collections::BTreeSet;

/// Who wrote a line.
#[derive(Clone, Debug)]
pub(crate) struct Sender {
    /// The part of `words` that seems to be the name.
    pub(crate) name: String,
    /// The words, exactly as written, that may be the name. Where the format does not delimit it, some may be the message.
    pub(crate) words: Vec<String>,
    /// Whether the format or a colon marks where the name ends.
    pub(crate) is_delimited: bool,
}

impl Sender {
    /// A sender whose name the format delimits.
    pub(super) fn marked(name: String) -> Self {
        Sender { words: name.split(' ').map(str::to_owned).collect(), name, is_delimited: true }
    }

    /// A sender whose name is somewhere in `text`, before any colon.
    fn within(name: String, text: &str) -> Self {
        let is_delimited = text.contains(": ") || text.ends_with(':');
        let text = text.split_once(": ").map_or(text, |(name, _)| name);
        let text = text.trim_matches([' ', '\t', ',', ';', ':', '-', '•', '"']);
        let words = text.split_whitespace().take(MAX_WORDS + 1).map(str::to_owned).collect();
        Sender { name, words, is_delimited }
    }

    /// The words that may be the name, as one text.
    pub(crate) fn written(&self) -> String {
        self.words.join(" ")
    }

    /// The first word that is not an emoji, in lowercase.
    pub(crate) fn first_word(&self) -> String {
        self.words.iter().find(|word| !names::is_symbols(word)).map_or_default(|word| names::key(word))
    }

    /// The name in lowercase, for comparison, and as it is shown. An emoji alone is no name, so the next word is added to it.
    pub(crate) fn full_name(&self) -> (String, String) {
        let next = self.words.iter().position(|word| !names::is_symbols(word));
        match next.filter(|at| names::is_symbols(&self.name) && !names::is_message_word(&self.words[*at])) {
            Some(at) => (names::key(&self.words[..=at].join(" ")), names::extended(&self.words, at + 1)),
            None => (names::key(&self.name), self.name.clone()),
        }
    }
}

/// A line, and who wrote it.
pub(crate) struct ChatLine<'a> {
    /// The line number, from 1.
    pub(crate) number: u32,
    /// `None` when the sender is not certain.
    pub(crate) sender: Option<Sender>,
    /// The whole line.
    pub(crate) text: &'a str,
    /// Whether the line is marked as a quotation, a reply or a reaction.
    pub(crate) is_quotation: bool,
    /// Whether the line may be an unmarked quotation: it names another sender, or its header directly follows another header.
    pub(crate) may_be_quotation: bool,
}

/// A parsed chat.
pub(crate) struct Chat<'a> {
    /// The format of most messages.
    pub(crate) format: Format,
    /// The lines that have a code.
    pub(crate) lines: Vec<ChatLine<'a>>,
}

/// The byte offsets at which a line's first code starts and its last code ends.
pub(crate) type CodeSpan = Option<(usize, usize)>;

struct Line<'a> {
    text: &'a str,
    codes: CodeSpan,
    header: Header<'a>,
}

/// Parses `text`. `codes` locates the codes in a line. If `class_list` is not empty, a name that the format does not
/// delimit must be in that list.
pub(crate) fn read<'a>(text: &'a str, codes: &dyn Fn(&str) -> CodeSpan, class_list: &[&str]) -> Chat<'a> {
    let parse = |text| {
        let codes = codes(text);
        Line { text, codes, header: headers::read(text, codes.map(|(start, _)| start)) }
    };
    let lines: Vec<Line> = text.lines().map(parse).collect();
    let format = main_format(&lines);
    let names = Names::new(&lines, format, class_list);
    let senders = if format == Format::List {
        list_senders(&lines, &names)
    } else {
        chat_senders(&lines, format, &names)
    };
    let everyone: BTreeSet<String> = gather(senders.iter().flatten().map(|it| words_of(&it.name).join(" ")));
    let is_nested = nested(
        lines
            .iter()
            .zip(&senders)
            .map(|(it, sender)| (it.text, &it.header, sender.as_ref().map(|it| &*it.name))),
    );
    let lines =
        (1..).zip(&lines).zip(senders).zip(is_nested).filter(|(((_, line), _), _)| line.codes.is_some());
    let lines = lines.map(|(((number, line), sender), is_nested)| {
        let message = if let Header::Message { text, .. } = line.header { text } else { line.text };
        let may_be_quotation = sender.as_ref().is_some_and(|own| {
            (is_nested && format == Format::SenderAbove) || names_another(message, &own.name, &everyone)
        });
        ChatLine { number, sender, text: line.text, is_quotation: is_quotation(message), may_be_quotation }
    });
    Chat { format, lines: lines.collect() }
}

fn main_format(lines: &[Line]) -> Format {
    let format_of = |line: &Line| match &line.header {
        Header::Message { format, sender: Some(_), .. } => Some(*format),
        Header::Unmarked(_) => Some(Format::LineDesktop),
        Header::Time => Some(Format::SenderAbove),
        _ => None,
    };
    let count = |format| lines.iter().filter(|line| format_of(line) == Some(format)).count();
    let formats =
        [Format::SenderAbove, Format::LineDesktop, Format::Zoom, Format::WhatsApp, Format::LineExport];
    let format = formats.into_iter().max_by_key(|format| count(*format)).unwrap_or(Format::List);
    // One "Due Friday 17:00" above a list does not make it a chat.
    let listed =
        lines.iter().filter(|line| matches!(line.header, Header::Text) && clean_name(line).is_some());
    if count(format) * 2 > listed.count() { format } else { Format::List }
}

/// The text before the code at byte `start`, up to the first URL and without any word that is attached to the code.
fn lead(text: &str, start: usize) -> &str {
    let before = text.get(..start).unwrap_or(text);
    let before = before.find("http://").or(before.find("https://")).map_or(before, |at| &before[..at]);
    before.trim_end_matches(|it: char| !it.is_whitespace() && !matches!(it, ':' | ',' | ';'))
}

/// Removes separators, quotes, emoji and a list's numbering.
fn trimmed(text: &str) -> &str {
    let is_edge = |it: char| !(it.is_alphanumeric() || names::is_thai(it) || matches!(it, '.' | '(' | ')'));
    without_numbering(text.trim_matches(is_edge))
}

fn without_numbering(text: &str) -> &str {
    let is_numbering = |word: &str| {
        word.strip_suffix(['.', ')'])
            .is_some_and(|it| it.len() <= 3 && it.bytes().all(|it| it.is_ascii_digit()))
    };
    text.split_once(' ').filter(|(first, _)| is_numbering(first)).map_or(text, |(_, rest)| rest.trim_start())
}

fn is_student(text: &str, is_name: fn(&str) -> bool) -> bool {
    let (id, name) = names::split_id(text);
    is_name(name) || (!id.is_empty() && name.is_empty())
}

/// The name in `Name: text CODE`, `Name CODE` or `CODE Name`; `None` unless that text looks like a name or a student ID.
fn clean_name<'a>(line: &Line<'a>) -> Option<&'a str> {
    let (start, end) = line.codes?;
    let before = lead(line.text, start);
    if let Some((name, _)) = before.split_once(':') {
        return Some(trimmed(name)).filter(|name| is_student(name, names::may_be_name));
    }
    let after = line.text.get(end..).unwrap_or_default();
    let is_name_after = line.text[..start].trim().is_empty() && after.starts_with([' ', '\t', ',', ';']);
    let name = trimmed(if is_name_after { after } else { before });
    (is_student(name, names::looks_like_name) && !(is_name_after && name.starts_with(char::is_lowercase)))
        .then_some(name)
}

/// The words after a LINE for desktop timestamp, where the sender is not delimited, and how many of them seem to be the name.
fn unmarked<'a>(line: &Line, rest: &'a str) -> (Vec<&'a str>, usize) {
    let offset = line.text.len() - rest.len();
    let before = line.codes.map_or(rest, |(start, _)| lead(rest, start.saturating_sub(offset)));
    let words: Vec<&str> = before.split_whitespace().take(MAX_WORDS + 1).collect();
    let length = match words.iter().position(|word| word.ends_with(':')) {
        Some(last) if names::may_be_name(words[..=last].join(" ").trim_end_matches(':')) => last + 1,
        // A message always has a sender, so its first word is a name or the start of one.
        _ => names::name_length(&words).max(1).min(words.len()),
    };
    (words, length)
}

/// The known names, used to find where a name ends when the format does not delimit it.
struct Names {
    /// The normalized names from the class list or, without one, the names that are unambiguous somewhere in the text.
    known: BTreeSet<String>,
    is_class_list: bool,
}

impl Names {
    fn new(lines: &[Line], format: Format, class_list: &[&str]) -> Self {
        if !class_list.is_empty() {
            return Names {
                known: gather(class_list.iter().map(|name| names::key(name))),
                is_class_list: true,
            };
        }
        let name = |line: &Line| match line.header {
            Header::Unmarked(rest) if format == Format::LineDesktop => {
                let (words, length) = unmarked(line, rest);
                Some(names::key(&words[..length].join(" ")))
            }
            Header::Text if format == Format::List => clean_name(line).map(names::key),
            _ => None,
        };
        Names { known: gather(lines.iter().filter_map(name)), is_class_list: false }
    }

    fn has(&self, name: &str) -> bool {
        self.known.contains(&names::key(name))
    }

    /// The longest known name that `words` starts with; `None` if there is none, or if the next word may continue the name.
    fn at_start(&self, words: &[&str]) -> Option<String> {
        let name = |length: usize| words[..length].join(" ").trim_end_matches([':', ',']).to_owned();
        let length = (1..=words.len()).rev().find(|length| self.has(&name(*length)))?;
        let continues = |next: &&str| {
            names::name_length(words) > length && (!self.is_class_list || !next.contains(names::is_thai))
        };
        (!words.get(length).is_some_and(continues)).then(|| name(length))
    }

    fn in_list(&self, line: &Line) -> Option<Sender> {
        let (start, end) = line.codes?;
        let before = lead(line.text, start);
        let clean = clean_name(line)
            .filter(|name| !self.is_class_list || self.has(name) || self.has(names::split_id(name).1));
        let name = clean.map(names::tidy).or_else(|| {
            self.at_start(&trimmed(before).split_whitespace().take(MAX_WORDS + 1).collect::<Vec<_>>())
        })?;
        let text = if before.trim().is_empty() { line.text.get(end..)? } else { before };
        Some(Sender::within(name, without_numbering(text.trim())))
    }

    fn in_desktop(&self, line: &Line, rest: &str) -> Option<Sender> {
        let (words, length) = unmarked(line, rest);
        Some(Sender::within(self.in_words(&words, length)?, &words.join(" ")))
    }

    /// The name at the start of `words`, of which `length` seem to be the name.
    fn in_words(&self, words: &[&str], length: usize) -> Option<String> {
        if self.is_class_list {
            return self.at_start(words);
        }
        let name = words[..length].join(" ");
        if let Some(name) = name.strip_suffix(':') {
            return names::marked(name);
        }
        // If "Ann" also writes, then "Ann Lee" may be Ann saying "Lee".
        let has_shorter = (1..length).any(|length| self.has(&words[..length].join(" ")));
        let max_words = if name.starts_with(char::is_uppercase) { 3 } else { 2 };
        names::marked(&name).filter(|_| !has_shorter && length <= max_words)
    }
}

/// The sender of each line of a list: the name on the same line, or the name directly above a block of bare codes.
fn list_senders(lines: &[Line], names: &Names) -> Vec<Option<Sender>> {
    let mut heading = None;
    let sender = |line: &Line| {
        let Some((start, _)) = line.codes else {
            let name = trimmed(line.text);
            let is_name =
                if names.is_class_list { names.has(name) } else { is_student(name, names::looks_like_name) };
            heading = is_name.then(|| Sender::within(names::tidy(name), without_numbering(line.text.trim())));
            return None;
        };
        let own = names.in_list(line);
        if own.is_some() || !trimmed(lead(line.text, start)).is_empty() {
            heading = None;
        }
        own.or_else(|| heading.clone())
    };
    lines.iter().map(sender).collect()
}

/// Whether a line repeats another person's message.
fn is_quotation(text: &str) -> bool {
    ["> ", "Replying to \"", "Reacted to \""].iter().any(|start| text.trim_start().starts_with(start))
}

fn is_name_line(text: &str) -> bool {
    names::looks_like_name(text) && !text.trim_start().starts_with(char::is_lowercase)
}

/// The words before a code on a later line of a message, if they may be a name. The line may then be from a pasted list.
fn possible_name<'a>(line: &Line<'a>) -> Option<&'a str> {
    let (start, _) = line.codes.filter(|_| matches!(line.header, Header::Text))?;
    Some(trimmed(lead(line.text, start))).filter(|words| names::may_be_name(words))
}

/// The sender of each line of a chat. A message continues until the next header, or a line that may be an unrecognized header.
fn chat_senders(lines: &[Line], main: Format, names: &Names) -> Vec<Option<Sender>> {
    let has_odd_quotes = |text: &str| text.matches('"').count() % 2 == 1;
    let opens_quote = |text: &str| text.starts_with('"') && has_odd_quotes(text);
    // LINE for iOS puts a message of several lines in quotes.
    let quotes_messages = lines.iter().any(
        |line| matches!(line.header, Header::Message { format: Format::LineExport, text, .. } if opens_quote(text)),
    );
    // Slack indents the time under a name, and writes only the clock before the same sender's next message.
    let is_full_time =
        |text: &str| text.starts_with(char::is_whitespace) || text.contains(char::is_alphabetic);
    let has_full_times =
        lines.iter().any(|line| matches!(line.header, Header::Time) && is_full_time(line.text));

    let mut senders = Vec::with_capacity(lines.len());
    let (mut sender, mut format, mut is_quoted) = (None, main, false);
    let mut previous: Option<&Line> = None;
    for line in lines {
        let (mut is_own, was_quoted) = (true, is_quoted);
        match &line.header {
            Header::Message { format: own, sender: name, text }
                if *own != Format::SenderAbove || main == *own =>
            {
                (sender, format) = (name.clone().map(Sender::marked), *own);
                is_quoted = format == Format::LineExport && opens_quote(text);
                is_own = !text.trim_start().starts_with("Re") || !is_quotation(text);
            }
            _ if is_quoted => is_quoted = !has_odd_quotes(line.text),
            Header::Unmarked(rest) if main == Format::LineDesktop => {
                (sender, format) = (names.in_desktop(line, rest), main);
            }
            Header::Time if main == Format::SenderAbove => {
                let above = previous.filter(|it| it.codes.is_none() && matches!(it.header, Header::Text));
                if is_full_time(line.text) || !has_full_times {
                    let is_continued =
                        previous.is_some_and(|it| it.codes.is_some()) && !is_full_time(line.text);
                    if !is_continued {
                        sender = above
                            .filter(|it| names::may_be_name(it.text))
                            .and_then(|it| names::marked(it.text).map(Sender::marked));
                    }
                }
                format = main;
            }
            Header::Text => {
                let is_blank = line.text.trim().is_empty();
                let is_line = matches!(format, Format::LineExport | Format::LineDesktop);
                if (format == Format::LineExport && quotes_messages) || (is_line && is_blank) {
                    sender = None;
                }
                // A list pasted after the chat, or a code that is passed on for a friend.
                let other = clean_name(line)
                    .filter(|name| sender.as_ref().map(|it| names::key(&it.name)) != Some(names::key(name)));
                // Some programs show a sender without a time.
                let may_be_sender =
                    format == Format::SenderAbove && line.codes.is_none() && is_name_line(line.text);
                if other.is_some() || may_be_sender {
                    sender = None;
                }
                // Some programs show the message being replied to after its sender's name.
                is_own = !is_quotation(line.text) && !line.text.trim_start().starts_with('@');
            }
            _ => sender = None,
        }
        let own = sender.clone().filter(|_| is_own);
        senders.push(match (own, possible_name(line).filter(|_| !was_quoted)) {
            (Some(own), Some(words)) => Some(Sender::within(own.name, words)),
            (own, _) => own,
        });
        if !line.text.trim().is_empty() {
            previous = Some(line);
        }
    }
    senders
}
