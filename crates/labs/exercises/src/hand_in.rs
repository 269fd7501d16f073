//! Hand-ins: encoded lines that each carry a student's name and ID with some of their codes, so the owner is never guessed.
//!
//! A line is `dlqh1.PAYLOAD.CHECKSUM`, in fewer than 1,000 characters. `CHECKSUM` is the first five bytes of the SHA-256 of
//! `PAYLOAD`, in hexadecimal. `PAYLOAD` is these fields, each ended by a line feed, as UTF-8 in unpadded base64url:
//!
//! | Field | Value |
//! |---|---|
//! | Place | `BATCH.INDEX.COUNT`: an ID shared by the hand-in's lines, this line's index from 0, and the number of lines |
//! | Name, ID | The ID may be empty |
//! | Entries, one field each | A coding pass, or a completion code without its `dlq1.` prefix and checksum |
//!
//! An entry that is too long for a line ends in `+`, and continues after a `+` in the next line. The encoding keeps a damaged
//! line from showing a bare code. Nothing is signed: a student can enter any name.

use crate::code::{self, CODE_MARK};
use crate::finder::{self, Found, Kind};
use base64ct::{Base64UrlUnpadded, Encoding as _};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;

/// The longest name, in characters.
pub const MAX_NAME: usize = 60;

/// The longest student ID, in characters.
pub const MAX_ID: usize = 24;

pub(crate) const MARK: &str = "dlqh1.";
const CHECKSUM_LENGTH: usize = 10;
const BATCH_LENGTH: usize = 8;

/// How many characters of a payload it takes to hold the batch ID.
pub(crate) const ENCODED_BATCH_LENGTH: usize = (BATCH_LENGTH * 4).div_ceil(3);

/// The maximum payload size in bytes, which keeps an encoded line under 1,000 characters.
const MAX_PAYLOAD: usize = 735;

/// The bytes reserved for the `BATCH.INDEX.COUNT` field.
const MAX_PLACE: usize = 20;

/// Encodes every intact code and coding pass in `codes` as the lines of a hand-in. `seed` changes the batch ID, so that two
/// students with the same name and codes are not merged.
///
/// Returns `None` if the name is empty, or if it or the ID is too long.
///
/// ```
/// let lines = exercises::hand_in::write("Malee", "6501234", "dlq1.first-contact.1.c..tnD23tc", 7).unwrap();
/// assert_eq!(exercises::find_codes(&lines[0]), ["dlq1.first-contact.1.c..tnD23tc"]);
/// ```
pub fn write(name: &str, id: &str, codes: &str, seed: u32) -> Option<Vec<String>> {
    let (name, id) = (plain(name), plain(id));
    if name.is_empty() || name.chars().count() > MAX_NAME || id.chars().count() > MAX_ID {
        return None;
    }
    let student = format!("{name}\n{id}\n");
    let capacity = MAX_PAYLOAD - MAX_PLACE - student.len();
    let mut bodies: Vec<String> = Vec::new();
    for found in finder::find(codes) {
        let entry = match found.kind {
            Kind::Code => found.text.rsplit_once('.').and_then(|(open, _)| open.strip_prefix(CODE_MARK)),
            Kind::Pass => Some(found.text.as_str()),
            _ => None,
        };
        let Some(mut entry) = entry.map(|it| [it, "\n"].concat()) else { continue };
        while entry.len() > capacity {
            let (start, rest) = entry.split_at(entry.floor_char_boundary(capacity - 2));
            bodies.push([start, "+\n"].concat());
            entry = ["+", rest].concat();
        }
        match bodies.last_mut().filter(|body| body.len() + entry.len() <= capacity && !entry.starts_with('+'))
        {
            Some(body) => body.push_str(&entry),
            None => bodies.push(entry),
        }
    }
    let batch = &checksum(&format!("{seed}\n{student}{}", bodies.concat()))[..BATCH_LENGTH];
    let line = |(index, body): (usize, &String)| {
        let fields = format!("{batch}.{index}.{}\n{student}{body}", bodies.len());
        let payload = Base64UrlUnpadded::encode_string(fields.as_bytes());
        [MARK, &payload, ".", &checksum(&payload)].concat()
    };
    Some(bodies.iter().enumerate().map(line).collect())
}

/// Normalizes a text to one line, with single spaces and no invisible characters.
fn plain(text: &str) -> String {
    let visible: String = text.chars().filter(|it| !finder::is_invisible(*it)).collect();
    let words = visible.split(|it: char| it.is_whitespace() || it.is_control());
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

fn checksum(text: &str) -> String {
    let digits = Sha256::digest(text.as_bytes()).into_iter().flat_map(|byte| [byte >> 4, byte & 15]);
    digits.filter_map(|digit| char::from_digit(digit.into(), 16)).take(CHECKSUM_LENGTH).collect()
}

/// One intact line of a hand-in, decoded.
pub(crate) struct Part {
    /// The same for all lines of one hand-in.
    pub(crate) batch: String,
    index: usize,
    count: usize,
    pub(crate) name: String,
    pub(crate) id: String,
    entries: String,
}

impl Part {
    /// Parses the hand-in line at the start of `text`. Also returns the line's length in bytes.
    pub(crate) fn read(text: &str) -> Option<(usize, Part)> {
        let (payload, rest) = text.get(MARK.len()..)?.split_once('.')?;
        if !rest.starts_with(&checksum(payload)) {
            return None;
        }
        let text = String::from_utf8(Base64UrlUnpadded::decode_vec(payload).ok()?).ok()?;
        let mut fields = text.splitn(4, '\n');
        let mut place = fields.next()?.split('.');
        let (batch, index, count) = (place.next()?, place.next()?.parse().ok()?, place.next()?.parse().ok()?);
        let (name, id) = (plain(fields.next()?), plain(fields.next()?));
        let batch = [batch, &name, &id].join("\n");
        let part = Part { batch, index, count, name, id, entries: fields.next()?.to_owned() };
        (!part.name.is_empty() && index < count)
            .then_some((MARK.len() + payload.len() + 1 + CHECKSUM_LENGTH, part))
    }
}

/// The student that a damaged line names. No checksum confirms it, and a field that was cut is empty.
pub(crate) struct Claim {
    pub(crate) name: String,
    pub(crate) id: String,
}

pub(crate) fn claim(text: &str) -> Claim {
    let payload = text.get(MARK.len()..).and_then(|it| it.split('.').next()).unwrap_or_default();
    let quads = payload.as_bytes().as_chunks::<4>().0.iter().take(MAX_PAYLOAD / 3);
    let bytes = quads.map_while(|quad| Base64UrlUnpadded::decode_vec(str::from_utf8(quad).ok()?).ok());
    let text = String::from_utf8_lossy(&bytes.flatten().collect::<Vec<_>>()).into_owned();
    let mut fields = text.split_inclusive('\n').skip(1).filter(|field| field.ends_with('\n')).map(plain);
    Claim { name: fields.next().unwrap_or_default(), id: fields.next().unwrap_or_default() }
}

/// The lines of one hand-in that were found.
pub(crate) struct HandIn {
    /// The numbers of the input lines that contain one of its parts, including repeats.
    pub(crate) lines: Vec<u32>,
    /// The parts, sorted by index, each with the number of the first input line that contains it. Never empty.
    parts: Vec<(u32, Part)>,
}

impl HandIn {
    /// The number of the hand-in's first input line, and its first part, which has the student's name and ID.
    pub(crate) fn first(&self) -> (u32, &Part) {
        (self.lines[0], &self.parts[0].1)
    }

    /// The hand-in's codes and passes, each with its input line number, and the number of missing parts.
    pub(crate) fn contents(&self) -> (Vec<(u32, Found)>, usize) {
        let mut codes = Vec::new();
        // The start of a long entry, and the index of the line that continues it.
        let mut begun: Option<(String, usize)> = None;
        for (line, part) in &self.parts {
            for entry in part.entries.lines() {
                let mut whole = match (entry.strip_prefix('+'), begun.take()) {
                    (None, _) => entry.to_owned(),
                    (Some(rest), Some((start, index))) if index == part.index => start + rest,
                    (Some(_), _) => continue,
                };
                if whole.ends_with('+') {
                    whole.pop();
                    begun = Some((whole, part.index + 1));
                    continue;
                }
                if !whole.starts_with(finder::PASS_MARK) {
                    whole = code::with_checksum(&[CODE_MARK, &whole].concat());
                }
                let found = finder::find(&whole).into_iter().filter(|it| !it.kind.is_hand_in());
                codes.extend(found.map(|found| (*line, found)));
            }
        }
        (codes, self.first().1.count.saturating_sub(self.parts.len()))
    }
}

/// Groups parts into hand-ins, in order of first appearance.
pub(crate) fn assemble(parts: Vec<(u32, Part)>) -> Vec<HandIn> {
    let mut hand_ins: Vec<HandIn> = Vec::new();
    let mut places: BTreeMap<String, usize> = BTreeMap::new();
    for (line, part) in parts {
        let place = *places.entry(part.batch.clone()).or_insert(hand_ins.len());
        if place == hand_ins.len() {
            hand_ins.push(HandIn { lines: Vec::new(), parts: Vec::new() });
        }
        let HandIn { lines, parts } = &mut hand_ins[place];
        lines.push(line);
        if let Err(at) = parts.binary_search_by_key(&part.index, |(_, it)| it.index) {
            parts.insert(at, (line, part));
        }
    }
    hand_ins
}
