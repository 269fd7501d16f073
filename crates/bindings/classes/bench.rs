//! The JavaScript class for real dead letters: a paste that was read, and the decisions on it.

use bindings::{error, from_js, to_js};
use intake::{
    BadLine, Batch, Beside, Body, Broken, Decision, Encoding, Form, Format, Inquiry, Ledger, LedgerMatches,
    NoCommand, Piece, Policy, Reading, Recognition, Record, Refusal, Resend, Statement, crowd, decide,
    excerpt, inquire, operation_paths, read_and_keep, resend, siblings,
};
use js_sys::Error;
use lifecycle::REDRIVE_GATES;
use serde::{Deserialize, Serialize};
use wasm_bindgen::prelude::*;

/// A paste, and what was decided on last.
#[wasm_bindgen]
pub struct BenchLab {
    /// As it was pasted, for the places of what was read.
    text: String,
    reading: Reading,
    terms: Terms,
    ledger: Ledger,
    siblings: Vec<Beside>,
}

/// What a decision rests on beside the export.
#[derive(Default, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Terms {
    policy: Policy,
    /// Of every record.
    common: Statement,
    /// Of one record, by its number in the list, from 0.
    own: Vec<(u32, Statement)>,
    ledger: String,
}

impl Terms {
    /// What is stated of one record alone.
    fn own(&self, at: usize) -> Option<&Statement> {
        self.own.iter().find(|(number, _)| *number as usize == at).map(|(_, said)| said)
    }
}

/// A paste without its records.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct Summary<'a> {
    encoding: Option<Encoding>,
    form: Option<Form>,
    recognition: Option<&'a Recognition>,
    records: u32,
    broken: &'a [Broken],
    refusal: Option<Refusal>,
    /// Paths of which each record may have its operation id, with how many have one there.
    operations: Vec<(String, usize)>,
}

/// The command that sends a record again, or why there is none.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub(crate) enum Sending {
    Command(Resend),
    NoCommand(NoCommand),
}

/// What was decided on all records.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct Sorted {
    bad_lines: Vec<BadLine>,
    /// By record: the place of the gate that stops it, from 0; 8 where none does.
    stops: Vec<u8>,
    /// The paths of the summary anew, where a person's answer gave a record another body.
    operations: Option<Vec<(String, usize)>>,
    /// The records by what stops each.
    batch: Batch,
    /// How many ledger entries matched; absent without a ledger.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    ledger: Option<LedgerMatches>,
}

/// What is still asked about a record, and its text with what was read in it.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub(crate) struct Letter {
    inquiry: Inquiry,
    /// Its text in pieces, in their order.
    excerpt: Vec<Piece>,
}

#[wasm_bindgen]
impl BenchLab {
    /// Reads a paste: its bytes, and the system's code where it is not to be recognised.
    ///
    /// # Errors
    /// Throws when the code is none.
    #[wasm_bindgen(constructor)]
    pub fn new(bytes: Vec<u8>, wanted: JsValue) -> Result<BenchLab, Error> {
        let wanted: Option<Format> = if wanted.is_null() { None } else { Some(from_js(wanted)?) };
        let (reading, text) = read_and_keep(bytes, wanted);
        let siblings = vec![Beside::default(); reading.records.len()];
        let text = if reading.records.is_empty() { String::new() } else { text };
        Ok(BenchLab { text, reading, terms: Terms::default(), ledger: Ledger::default(), siblings })
    }

    /// Ten thousand letters to try, as an export that was made at `now`: seconds since 1970-01-01T00:00:00Z.
    pub fn crowd(now: u32) -> Vec<u8> {
        crowd(u64::from(now) * 1000).into_bytes()
    }

    /// What was recognised, and what could not be read.
    ///
    /// # Errors
    /// Never; JavaScript's own allocation could fail.
    pub fn summary(&self) -> Result<JsValue, Error> {
        let Reading { encoding, form, recognition, records, broken, refusal } = &self.reading;
        to_js(&Summary {
            encoding: *encoding,
            form: *form,
            recognition: recognition.as_ref(),
            records: u32::try_from(records.len()).unwrap_or(u32::MAX),
            broken,
            refusal: *refusal,
            operations: operation_paths(records),
        })
    }

    /// Decides on every record on these terms; later questions are answered by them.
    ///
    /// # Errors
    /// Throws when they are of another shape.
    pub fn decide(&mut self, terms: JsValue) -> Result<JsValue, Error> {
        self.terms = from_js(terms)?;
        let (ledger, bad_lines) = Ledger::read(&self.terms.ledger);
        self.ledger = ledger;
        self.answer();
        self.siblings = siblings(&self.reading.records, &self.terms.policy);
        let place = |decision: Decision| {
            let gates = REDRIVE_GATES.iter();
            let place = gates.take_while(|gate| Some(**gate) != decision.stopped).count();
            u8::try_from(place).unwrap_or(u8::MAX)
        };
        let mut inquiries = Vec::with_capacity(self.reading.records.len());
        let mut stops = Vec::with_capacity(self.reading.records.len());
        for at in 0..self.reading.records.len() {
            let Some(decision) = self.judged(at) else { continue };
            inquiries.extend(self.inquired(at, &decision));
            stops.push(place(decision));
        }
        let is_answered = |record: &Record| record.body().is_some_and(|body| body.encoding.is_some());
        let records = &self.reading.records;
        let operations = records.iter().any(is_answered).then(|| operation_paths(records));
        let batch = Batch::of(records, &inquiries);
        let has_ledger = !self.terms.ledger.trim().is_empty();
        let ledger = has_ledger.then(|| self.ledger.matches(records, &self.terms.policy));
        to_js(&Sorted { bad_lines, stops, operations, batch, ledger })
    }

    /// What is still asked about a record, and its text with what was read in it; null when there is none of this number.
    ///
    /// # Errors
    /// As [`BenchLab::summary`].
    pub fn letter(&self, at: u32) -> Result<JsValue, Error> {
        let letter = || {
            let decision = self.judged(at as usize)?;
            let excerpt = excerpt(&self.text, self.reading.records.get(at as usize)?, &decision);
            Some(Letter { inquiry: self.inquired(at as usize, &decision)?, excerpt })
        };
        to_js(&letter())
    }

    /// A record's evidence; null when there is none of this number, from 0.
    ///
    /// # Errors
    /// As [`BenchLab::summary`].
    pub fn record(&self, at: u32) -> Result<JsValue, Error> {
        to_js(&self.reading.records.get(at as usize))
    }

    /// The decision on a record; null when there is none of this number.
    ///
    /// # Errors
    /// As [`BenchLab::summary`].
    pub fn decision(&self, at: u32) -> Result<JsValue, Error> {
        to_js(&self.judged(at as usize))
    }

    /// The command that sends a record again, or why there is none; null when there is no record of this number. `file` is the name
    /// under which the exact bytes are saved.
    ///
    /// # Errors
    /// As [`BenchLab::summary`].
    pub fn resend(&self, at: u32, file: &str) -> Result<JsValue, Error> {
        let record = self.reading.records.get(at as usize);
        let decision = self.judged(at as usize);
        let sending = |(record, decision)| match resend(record, &decision, file) {
            Ok(command) => Sending::Command(command),
            Err(reason) => Sending::NoCommand(reason),
        };
        to_js(&record.zip(decision).map(sending))
    }

    /// The bytes of a record's body, or of its envelope; none when it has none.
    ///
    /// # Errors
    /// Throws when there is no such record.
    pub fn body(&self, at: u32, envelope: bool) -> Result<Option<Vec<u8>>, Error> {
        let record = self.reading.records.get(at as usize);
        let record = record.ok_or_else(|| error::bad_argument("there is no such record"))?;
        let body: Option<&Body> = if envelope { record.envelope.as_ref() } else { record.body() };
        Ok(body.map(|body| body.bytes.clone()))
    }

    /// What a record's body says as base64, where a person says that it is that; none when it is none.
    ///
    /// # Errors
    /// As [`BenchLab::body`].
    pub fn decoded(&self, at: u32) -> Result<Option<Vec<u8>>, Error> {
        let record = self.reading.records.get(at as usize);
        let record = record.ok_or_else(|| error::bad_argument("there is no such record"))?;
        Ok(record.body().and_then(Body::as_base64).map(|body| body.bytes))
    }
}

impl BenchLab {
    /// Gives each record the body that it has by what is stated now.
    fn answer(&mut self) {
        let terms = &self.terms;
        let encoding = |said: &Statement| said.body_encoding.as_ref().map(|said| said.value);
        for (at, record) in self.reading.records.iter_mut().enumerate() {
            record.answer(terms.own(at).and_then(encoding).or(encoding(&terms.common)));
        }
    }

    /// What is stated of a record, by itself or with all others.
    fn said(&self, at: usize) -> Statement {
        self.terms.own(at).cloned().unwrap_or_default().or(&self.terms.common)
    }

    fn judged(&self, at: usize) -> Option<Decision> {
        let record = self.reading.records.get(at)?;
        Some(decide(record, &self.terms.policy, &self.said(at), &self.ledger, *self.siblings.get(at)?))
    }

    fn inquired(&self, at: usize, decision: &Decision) -> Option<Inquiry> {
        let record = self.reading.records.get(at)?;
        Some(inquire(record, &self.terms.policy, &self.said(at), decision))
    }
}
