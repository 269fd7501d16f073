//! The streaming reader: an export's messages one at a time, and any one of them again by its location.

use crate::read::families::{self, lambda_event, sidekiq, sqs};
use crate::read::index::Index;
use crate::read::json::{Node, Object};
use crate::read::paste::{self, Scanned, Splitter};
use crate::read::recognize::{Item, recognize};
use crate::read::source::Source;
use crate::read::veto::Veto;
use crate::read::{call_outcome, inside};
use crate::{Broken, Detection, Encoding, Flaw, Form, Message, Place, ReadError, ReadErrorCode, System};
use std::collections::BTreeMap;
use std::sync::OnceLock;

/// A decoded export. It holds the text, and no messages.
///
/// JSON from a queue is split as it is read. Text output and agent conversations are split once, when they are opened.
///
/// ```
/// let export = triage::Export::open(br#"{"Messages":[{"MessageId":"m-1","Body":"x"}]}"#, None)?;
/// let message = export.messages().flatten().next().unwrap();
/// assert_eq!(message.system, triage::System::Sqs);
/// assert_eq!(export.message_at(message.place), Some(message));
/// # Ok::<(), triage::ReadError>(())
/// ```
#[derive(Clone, Debug)]
pub struct Export<'a> {
    source: Source<'a>,
    system: Option<System>,
    index: Option<Index>,
    /// Each record's position in the index, which also has entries for Sidekiq scores.
    positions: OnceLock<Vec<usize>>,
    /// Tool calls that duplicate a successful one, by message number.
    duplicates: BTreeMap<u32, Veto>,
}

/// The layout and system of an export, known once all of it has been read.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct ExportSummary {
    /// How the records are laid out.
    pub form: Form,
    /// The system of the first readable message.
    pub detection: Detection,
}

impl<'a> Export<'a> {
    /// Opens an export. `system` overrides detection; records that its parser cannot read are then unreadable.
    ///
    /// # Errors
    /// The input is empty, blank, an image, an archive or invalid UTF-16. [`Messages::finish`] reports other causes.
    pub fn open(bytes: &'a [u8], system: Option<System>) -> Result<Self, ReadError> {
        let mut source = Source::decode(bytes)?;
        source.normalize();
        if source.text.trim().is_empty() {
            return Err(ReadError::new(ReadErrorCode::Blank));
        }
        let index = Index::build(&source);
        let mut export =
            Export { source, system, index, positions: OnceLock::new(), duplicates: BTreeMap::new() };
        if export.index.as_ref().is_some_and(|index| index.has_tool_calls) {
            export.duplicates = call_outcome::duplicates(export.messages().flatten());
        }
        Ok(export)
    }

    /// Copies the text if it is borrowed.
    pub fn into_owned(self) -> Export<'static> {
        let Export { source, system, index, positions, duplicates } = self;
        Export { source: source.into_owned(), system, index, positions, duplicates }
    }

    /// The text that a [`Place`] refers to.
    pub fn text(&self) -> &str {
        &self.source.text
    }

    /// How the input was encoded.
    pub fn encoding(&self) -> Encoding {
        self.source.encoding
    }

    /// Reads the messages and unreadable records in order.
    pub fn messages(&self) -> Messages<'_> {
        Messages {
            export: self,
            splitter: Splitter::new(self.text()),
            position: 0,
            number: 0,
            offset: 0,
            line: 1,
            detection: None,
            first_broken: None,
            first_truncated: None,
        }
    }

    /// Reads a message again from its [`Message::place`]; `None` if no message is there.
    pub fn message_at(&self, place: Place) -> Option<Message> {
        let range = place.range()?;
        let (piece, position) = if let Some(index) = &self.index {
            let position = *self.positions().get(usize::try_from(place.number).ok()?.checked_sub(1)?)?;
            (index.get(position, self.text()).filter(|piece| piece.offset == range.start)?, position)
        } else {
            (paste::json_piece(Node::of(self.text().get(range.clone())?)?, range.start), 0)
        };
        let (_, mut message) = self.parse((piece, None), place).ok()?;
        self.add_score(&mut message, position + 1);
        Some(message)
    }

    fn positions(&self) -> &[usize] {
        self.positions.get_or_init(|| {
            let mut messages = self.messages();
            std::iter::from_fn(|| {
                let position = messages.position;
                messages.next().map(|_| position)
            })
            .collect()
        })
    }

    fn parse(&self, (piece, object): Scanned<'_>, place: Place) -> Result<(Detection, Message), Flaw> {
        if let Some(flaw) = piece.flaw {
            return Err(flaw);
        }
        let object = match object {
            None if piece.text.starts_with('{') => Some(Object::of(&piece.text, "").ok_or(Flaw::NotJson)?),
            object => object,
        }
        .map(lambda_event::ignore_case_if_camel);
        let carried = object.as_ref().and_then(sqs::wire_text);
        let item = match object {
            Some(object) => Item::from_json(object, carried.as_ref()),
            None => Item::Text(&piece.text),
        };
        let (detection, family) = recognize(&item, self.system).ok_or(Flaw::NotRecognized)?;
        let mut message = (family.read)(&item, place).ok_or(Flaw::NotOfTheWantedFormat)?;
        if let Some(object) = item.json() {
            families::warn_duplicate_keys(object, &mut message);
            lambda_event::add_queue(object, &mut message);
        }
        if piece.is_damaged || self.source.invalid_at.is_some() && piece.text.contains('\u{fffd}') {
            message.mark_replacement_loss();
        }
        families::interruption::check_failure(&mut message);
        if message.vetoed(Veto::NotDead).is_some() {
            message.put_aside = None;
        }
        inside::scan_body(&mut message, item.into_sqs_body());
        message.propagate_id_warnings();
        if let Some(veto) = self.duplicates.get(&place.number) {
            message.veto(*veto, message.body().map(|body| body.path.clone()));
        }
        Ok((detection, message))
    }

    /// Applies the score that follows a Sidekiq job, and returns whether there was one.
    fn add_score(&self, message: &mut Message, next_position: usize) -> bool {
        if message.system != System::Sidekiq {
            return false;
        }
        let score = match &self.index {
            Some(index) => index
                .get(next_position, self.text())
                .filter(|piece| piece.flaw == Some(Flaw::NotAnObject))
                .map(|piece| piece.text),
            None => message
                .place
                .range()
                .and_then(|range| leading_number(&self.text()[range.end..]))
                .map(Into::into),
        };
        score.is_some_and(|score| sidekiq::apply_score(message, &score))
    }
}

fn leading_number(text: &str) -> Option<&str> {
    let text = text.trim_start_matches(|it: char| it.is_whitespace() || it == ',');
    text.bytes().next().filter(u8::is_ascii_digit)?;
    Node::first(text).ok().map(|(number, _)| number.span())
}

/// The iterator of [`Export::messages`].
#[derive(Debug)]
pub struct Messages<'a> {
    export: &'a Export<'a>,
    /// The cursor of an export without an index.
    splitter: Splitter<'a>,
    /// The cursor of an export with an index.
    position: usize,
    // The location of the previous record.
    number: u32,
    offset: usize,
    line: u32,
    detection: Option<Detection>,
    first_broken: Option<Broken>,
    first_truncated: Option<Broken>,
}

impl Messages<'_> {
    /// Reads any remaining records and summarizes the export.
    ///
    /// # Errors
    /// No message was readable.
    pub fn finish(mut self) -> Result<ExportSummary, ReadError> {
        self.by_ref().for_each(drop);
        let form = self.form();
        // A prompt or a log line may precede truncated JSON, which is the real cause.
        let broken = self.first_truncated.or(self.first_broken);
        let detection = self
            .detection
            .ok_or_else(|| ReadError::diagnose(&self.export.source, broken, self.export.system))?;
        Ok(ExportSummary { form, detection })
    }

    /// The layout of the records read so far.
    pub fn form(&self) -> Form {
        self.export.index.as_ref().map_or_else(|| self.splitter.form(), |index| index.form)
    }

    fn advance_to(&mut self, offset: usize, length: usize) -> Place {
        let lines = self.export.text()[self.offset..offset].matches('\n').count();
        self.line = self.line.saturating_add(u32::try_from(lines).unwrap_or(u32::MAX));
        self.number = self.number.saturating_add(1);
        self.offset = offset;
        Place { number: self.number, offset: offset as u64, length: length as u64, line: self.line }
    }
}

impl Iterator for Messages<'_> {
    type Item = Result<Message, Broken>;

    fn next(&mut self) -> Option<Self::Item> {
        let export = self.export;
        let (piece, object) = match &export.index {
            Some(index) => (index.get(self.position, export.text())?, None),
            None => self.splitter.next()?,
        };
        self.position += 1;
        let place = self.advance_to(piece.offset, piece.length);
        let flaw = match export.parse((piece, object), place) {
            Ok((detection, mut message)) => {
                self.detection.get_or_insert(detection);
                if export.add_score(&mut message, self.position) {
                    match export.index {
                        Some(_) => self.position += 1,
                        None => self.splitter.skip_value(),
                    }
                }
                return Some(Ok(message));
            }
            Err(flaw) => flaw,
        };
        let broken = Broken { place, flaw };
        self.first_broken.get_or_insert(broken);
        if flaw == Flaw::EndsTooEarly && export.text()[self.offset..].starts_with(['{', '[']) {
            self.first_truncated.get_or_insert(broken);
        }
        Some(Err(broken))
    }
}
