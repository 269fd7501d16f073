//! Splits an export into records. A malformed record does not prevent the others from being read.
//!
//! Recovering from a malformed record rescans text. To keep the time linear, recovery stops after eight times the input's length.

use crate::read::families::{FAMILIES, celery::tasks_of, kafka, lambda_event, rabbitmq_page, redis_stream};
use crate::read::json::{Node, Object};
use crate::read::literal;
use crate::read::reading::{Flaw, Form};
use crate::read::redis_reply;
use crate::read::source::skip_comments;
use scanner::{Mistake, Scanner};
use std::borrow::Cow;
use std::collections::VecDeque;

/// Keys under which an API response lists its records.
const LISTS: [&str; 10] = [
    "Messages",
    "receivedMessages",
    "received_messages",
    "messages",
    "Records",
    "jobs",
    "items",
    "records",
    "value",
    "$values",
];

/// The [`LISTS`] keys that no record starts with, so their list can be streamed without parsing the whole response.
const RESPONSE_LISTS: [&str; 3] = ["Messages", "receivedMessages", "Records"];

/// The rescan budget for error recovery, as a multiple of the input's length.
const RESCAN_FACTOR: usize = 8;

/// The text and location of one record, with its flaw if it is malformed.
#[derive(Clone, Debug)]
pub(crate) struct Piece<'a> {
    /// A slice of the export, or owned text if the record had to be unquoted or converted to JSON.
    pub(crate) text: Cow<'a, str>,
    pub(crate) offset: usize,
    /// The record's length in the export, in bytes.
    pub(crate) length: usize,
    pub(crate) flaw: Option<Flaw>,
    /// Whether invalid UTF-8 or an unpaired surrogate in the record was replaced with U+FFFD.
    pub(crate) is_damaged: bool,
}

impl<'a> Piece<'a> {
    pub(crate) fn of(text: &'a str, offset: usize, flaw: Option<Flaw>) -> Self {
        Piece { text: Cow::Borrowed(text), offset, length: text.len(), flaw, is_damaged: false }
    }
}

/// The records of a tool's text output; `None` if the text is to be read as JSON.
pub(crate) fn split_text(text: &str) -> Option<(Form, Vec<Piece<'_>>)> {
    let start = text.trim_start();
    if let Some(records) = kafka::records(text) {
        return Some((
            Form::TextLines,
            records.into_iter().map(|(at, it)| Piece::of(it, at, None)).collect(),
        ));
    }
    if !start.starts_with(['{', '[']) && crate::read::families::nservicebus::is_header_text(start) {
        return Some((Form::TextHeaders, vec![Piece::of(start, text.len() - start.len(), None)]));
    }
    let own = FAMILIES.iter().filter_map(|family| family.pieces);
    let lines = own.chain([redis_reply::pieces, rabbitmq_page::pieces]).find_map(|pieces| pieces(text));
    lines.map(|pieces| (Form::TextLines, pieces)).or_else(|| literal::pieces(text))
}

/// Splits JSON text into records.
pub(crate) fn split_json(text: &str) -> (Form, Vec<Piece<'_>>) {
    let mut splitter = Splitter::new(text);
    let pieces = splitter.by_ref().map(|(piece, _)| piece).collect();
    (splitter.form(), pieces)
}

/// The piece for one JSON value. A string that holds an object is unquoted, because `redis-cli --json` prints jobs that way.
pub(crate) fn json_piece(node: Node<'_>, offset: usize) -> Piece<'_> {
    if let Some(text) = node.text().filter(|text| text.value.starts_with('{')) {
        return Piece {
            is_damaged: text.is_lossy,
            ..redis_reply::piece(text.value, offset, node.span().len())
        };
    }
    let is_record = node.is_object() || redis_stream::is_entry(node);
    Piece::of(node.span(), offset, (!is_record).then_some(Flaw::NotAnObject))
}

/// The maximum number of malformed top-level records to report individually. The rest of the input is reported as one more.
const MAX_BROKEN: usize = 100_000;

/// A piece, with its parsed object if the splitter already had to parse it.
pub(crate) type Scanned<'a> = (Piece<'a>, Option<Object<'a>>);

/// Yields the records of a JSON text one at a time.
#[derive(Debug)]
pub(crate) struct Splitter<'a> {
    text: &'a str,
    at: usize,
    state: State,
    /// Values that were found together and are not yet yielded.
    pending: VecDeque<Node<'a>>,
    form: Option<Form>,
    /// The number of top-level values so far.
    values: usize,
    has_multiline_piece: bool,
    /// The last well-formed object. After a malformed list element, reading resumes at a record with the same first key.
    previous: &'a str,
    rescan_budget: usize,
    /// The number of malformed pieces so far.
    flaws: usize,
}

#[derive(Clone, Copy, Debug)]
enum State {
    TopLevel,
    /// In a list that may be malformed or truncated.
    List,
    /// In a list inside a well-formed object that ends at `end`.
    Wrapped {
        end: usize,
    },
}

impl<'a> Iterator for Splitter<'a> {
    type Item = Scanned<'a>;

    fn next(&mut self) -> Option<Scanned<'a>> {
        loop {
            let scanned = if let Some(node) = self.pending.pop_front() {
                Some(self.piece(node))
            } else if !self.skip_separators() {
                return None;
            } else if let State::TopLevel = self.state {
                self.top_level()
            } else {
                self.element()
            };
            if let Some((piece, _)) = &scanned {
                let span = &self.text[piece.offset..][..piece.length];
                self.flaws += usize::from(piece.flaw.is_some());
                self.has_multiline_piece = self.has_multiline_piece || span.contains('\n');
                if piece.flaw.is_none() && span.starts_with('{') {
                    self.previous = span;
                }
                return scanned;
            }
        }
    }
}

impl<'a> Splitter<'a> {
    pub(crate) fn new(text: &'a str) -> Self {
        Splitter {
            text,
            at: 0,
            state: State::TopLevel,
            pending: VecDeque::new(),
            form: None,
            values: 0,
            has_multiline_piece: false,
            previous: "",
            rescan_budget: text.len().saturating_mul(RESCAN_FACTOR),
            flaws: 0,
        }
    }

    /// The layout of what has been read so far.
    pub(crate) fn form(&self) -> Form {
        match self.values {
            1 => self.form.unwrap_or(Form::JsonObject),
            _ if self.has_multiline_piece => Form::JsonConcatenated,
            _ => Form::JsonLines,
        }
    }

    /// Skips a value that belongs to the previous record, such as a Sidekiq score.
    pub(crate) fn skip_value(&mut self) {
        let flaws = self.flaws;
        self.next();
        self.flaws = flaws;
    }

    fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    /// Skips white space, commas, comments and Markdown fences. Returns whether any text is left.
    fn skip_separators(&mut self) -> bool {
        loop {
            let rest = self.rest().trim_start();
            self.at = self.text.len() - rest.len();
            let after = match rest.as_bytes() {
                [b',', ..] if self.values > 0 => &rest[1..],
                [b'`', b'`', b'`', ..] | [b'~', b'~', b'~', ..] => {
                    rest.trim_start_matches(['`', '~']).trim_start_matches(char::is_alphanumeric)
                }
                // Only a whole line is a comment: in minified JSON, the rest of a line holds records.
                [b'#' | b'/', ..] if self.is_at_line_start() && skip_comments(rest).len() < rest.len() => {
                    skip_comments(rest)
                }
                _ => return !rest.is_empty(),
            };
            self.at = self.text.len() - after.len();
        }
    }

    fn is_at_line_start(&self) -> bool {
        self.text[..self.at]
            .trim_end_matches([' ', '\t'])
            .bytes()
            .next_back()
            .is_none_or(|byte| byte == b'\n')
    }

    /// Reads a top-level value; `None` if it yields no record itself, as for a list whose records follow.
    fn top_level(&mut self) -> Option<Scanned<'a>> {
        let (from, rest) = (self.at, self.rest());
        self.values += 1;
        if self.flaws > MAX_BROKEN {
            return Some(self.flawed(from, self.text.len(), Flaw::NotAnObject));
        }
        if let Some((form, start)) = list_start(rest, &RESPONSE_LISTS)
            && rest[start..].trim_start().starts_with('{')
        {
            self.enter(form, from + start, State::List);
            return None;
        }
        let read = if rest.starts_with('{') {
            self.first(Object::first).map(|object| self.record_or_response(object))
        } else {
            self.value().map(|node| self.whole(node))
        };
        read.unwrap_or_else(|flaw| self.recover(from, flaw))
    }

    fn enter(&mut self, form: Form, at: usize, state: State) {
        (self.form, self.at, self.state) = (Some(form), at, state);
    }

    fn piece(&mut self, mut node: Node<'a>) -> Scanned<'a> {
        // `redis-cli --json` gives a job with its score as a pair.
        if let Some(&[job, score]) = node.items().as_deref()
            && job.span().starts_with("\"{")
            && score.scalar().is_some()
        {
            self.pending.push_front(score);
            node = job;
        }
        (json_piece(node, node.offset_in(self.text)), None)
    }

    fn record(&self, object: Object<'a>) -> Scanned<'a> {
        let node = object.node();
        (Piece::of(node.span(), node.offset_in(self.text), None), Some(object))
    }

    /// Parses the JSON value at `at`, and advances past it.
    fn value(&mut self) -> Result<Node<'a>, Flaw> {
        self.first(Node::first)
    }

    fn first<T>(&mut self, read: fn(&'a str) -> Result<(T, usize), Mistake>) -> Result<T, Flaw> {
        match read(self.rest()) {
            Ok((value, length)) => {
                self.at += length;
                Ok(value)
            }
            Err(mistake) => {
                self.rescan_budget = self.rescan_budget.saturating_sub(mistake.at);
                Err(if mistake.is_cut { Flaw::EndsTooEarly } else { Flaw::NotJson })
            }
        }
    }

    fn whole(&mut self, node: Node<'a>) -> Option<Scanned<'a>> {
        if !node.span().starts_with('[') || redis_stream::is_entry(node) {
            return Some(self.piece(node));
        }
        self.enter(Form::JsonArray, node.offset_in(self.text) + 1, State::List);
        None
    }

    /// Returns a top-level object as a record. If it is an API response that wraps records, starts on those and returns `None`.
    fn record_or_response(&mut self, object: Object<'a>) -> Option<Scanned<'a>> {
        if let Some(list) = list_of(&object) {
            self.enter(Form::JsonWrapped, list.offset_in(self.text) + 1, State::Wrapped { end: self.at });
        } else if let Some(items) = jobs_of(&object).or_else(|| tasks_of(&object)) {
            self.form = Some(Form::JsonWrapped);
            self.pending = items.into();
        } else {
            return Some(self.record(object));
        }
        None
    }

    /// Recovers from a malformed value. A list loses only its bad elements; otherwise reading resumes at the next JSON line.
    fn recover(&mut self, from: usize, flaw: Flaw) -> Option<Scanned<'a>> {
        let rest = &self.text[from..];
        if let Some((form, start)) = list_start(rest, &LISTS) {
            self.enter(form, from + start, State::List);
            return None;
        }
        // A Lambda event after a log line's prefix.
        let line = rest.lines().next().unwrap_or_default();
        if let Some(start) = line.find(lambda_event::START).filter(|start| *start > 0) {
            self.at = from + start;
            return None;
        }
        let next = if self.rescan_budget == 0 { None } else { next_value_at_a_line_start(rest) };
        Some(self.flawed(from, from + next.unwrap_or(rest.len()), flaw))
    }

    fn flawed(&mut self, from: usize, to: usize, flaw: Flaw) -> Scanned<'a> {
        let text = self.text[from..to].trim_end_matches(|it: char| it.is_whitespace() || it == ',');
        self.at = to;
        (Piece::of(text, from, Some(flaw)), None)
    }

    /// Reads a list element; `None` at the end of the list.
    fn element(&mut self) -> Option<Scanned<'a>> {
        let from = self.at;
        let read = match self.text.as_bytes()[from] {
            b']' => {
                self.leave_list();
                return None;
            }
            b'{' => self.first(Object::first).map(|object| self.record(object)),
            _ => self.value().map(|node| self.piece(node)),
        };
        Some(read.unwrap_or_else(|flaw| {
            let end = if self.rescan_budget == 0 { self.text.len() } else { from + self.element_end(from) };
            self.flawed(from, end, flaw)
        }))
    }

    /// Moves past the closing bracket and the rest of the response, or into the response's next list of records.
    fn leave_list(&mut self) {
        if let State::Wrapped { end } = std::mem::replace(&mut self.state, State::TopLevel) {
            self.at = end;
            return;
        }
        self.at += 1;
        let mut scanner = Scanner::of(self.rest());
        while self.form == Some(Form::JsonWrapped) && scanner.take(b',') {
            let name = scanner.name();
            if name.is_ok_and(|name| RESPONSE_LISTS.contains(&name)) && scanner.take(b'[') {
                return self.enter(Form::JsonWrapped, self.at + scanner.at(), State::List);
            }
            if name.is_err() || self.rescan_budget == 0 || scanner.value().is_err() {
                self.rescan_budget = self.rescan_budget.saturating_sub(scanner.at());
                return;
            }
        }
        if scanner.take(b'}') {
            self.at += scanner.at();
        }
    }

    /// The length of a malformed element: up to its closing bracket, or else up to the next object that starts like a record.
    fn element_end(&mut self, from: usize) -> usize {
        let rest = &self.text[from..];
        let next =
            head(self.previous).or_else(|| head(rest)).and_then(|head| Some(rest.get(1..)?.find(head)? + 1));
        let closed = balanced(&rest[..next.unwrap_or(rest.len())]);
        self.rescan_budget = self.rescan_budget.saturating_sub(2 * next.unwrap_or(rest.len()));
        closed.or(next).unwrap_or(rest.len())
    }
}

/// The byte offset of the syntax error in the first value of `text`; `None` if the value is valid or does not look like JSON.
pub(crate) fn mistake(text: &str) -> Option<usize> {
    let inside = text.trim_start_matches(|it: char| "[{".contains(it) || it.is_whitespace());
    let is_json = text.starts_with(['{', '[']) && inside.starts_with('"');
    let mistake = Node::first(text).err().filter(|_| is_json)?;
    Some(mistake.at.saturating_sub(1))
}

/// The start of an object, through its first key.
fn head(text: &str) -> Option<&str> {
    let inside = text.strip_prefix('{')?.trim_start().strip_prefix('"')?;
    let end = inside.find(['"', '\n'])?;
    text.get(..text.len() - inside.len() + end)
}

/// The list of records in an API response.
fn list_of<'a>(object: &Object<'a>) -> Option<Node<'a>> {
    let list = LISTS.iter().find_map(|name| object.get(name).filter(|node| node.span().starts_with('[')))?;
    let has_records = list.span()[1..].trim_start().starts_with(['{', ']'])
        || list.items()?.iter().any(|item| item.is_object());
    (has_records && !kafka::is_record(object)).then_some(list)
}

/// The records in a bull-board response (queues with their jobs, or one job with its status) or in an `XREAD` reply.
fn jobs_of<'a>(object: &Object<'a>) -> Option<Vec<Node<'a>>> {
    if let Some(job) = object.get("job").filter(|job| job.is_object() && object.has("status")) {
        return Some(vec![job]);
    }
    // An `XREAD` reply maps each stream to its entries.
    if let Some((_, stream)) = object.members().next()
        && let Some(entries) =
            stream.items().filter(|it| it.first().is_some_and(|it| redis_stream::is_entry(*it)))
    {
        return Some(entries);
    }
    let queues = object.get("queues")?.items()?;
    let jobs: Vec<_> = queues.iter().filter_map(|queue| queue.object("")?.get("jobs")?.items()).collect();
    (!jobs.is_empty()).then(|| jobs.concat())
}

/// The layout, and the offset just after a list's `[`. Reads only the start of `text`, so the rest may be malformed.
fn list_start(text: &str, names: &[&str]) -> Option<(Form, usize)> {
    if text.starts_with('[') {
        return Some((Form::JsonArray, 1));
    }
    let after = |rest: &str, mark: char| -> Option<usize> {
        let trimmed = rest.trim_start();
        trimmed.starts_with(mark).then(|| rest.len() - trimmed.len() + mark.len_utf8())
    };
    let mut at = after(text, '{')?;
    at += after(&text[at..], '"')?;
    let name = names
        .iter()
        .find(|name| text[at..].strip_prefix(**name).is_some_and(|rest| rest.starts_with('"')))?;
    at += name.len() + 1;
    at += after(&text[at..], ':')?;
    at += after(&text[at..], '[')?;
    Some((Form::JsonWrapped, at))
}

/// The length of `text` through the bracket that closes its first bracket.
fn balanced(text: &str) -> Option<usize> {
    let mut depth = 0_u32;
    let mut in_string = false;
    let mut bytes = text.bytes().enumerate();
    while let Some((at, byte)) = bytes.next() {
        match byte {
            b'\\' if in_string => {
                bytes.next();
            }
            b'"' => in_string = !in_string,
            _ if in_string => {}
            b'{' | b'[' => depth += 1,
            b'}' | b']' => {
                depth = depth.checked_sub(1)?;
                if depth == 0 {
                    let follows = text[at + 1..].trim_start();
                    return (follows.is_empty() || follows.starts_with([',', ']', '}'])).then_some(at + 1);
                }
            }
            _ => {}
        }
    }
    None
}

fn next_value_at_a_line_start(text: &str) -> Option<usize> {
    let mut at = 0;
    while let Some(end) = text[at..].find('\n') {
        at += end + 1;
        if text[at..].starts_with(['{', '[']) {
            return Some(at);
        }
    }
    None
}
