//! Collects everything that reading or analyzing an export gives, so that a test can look at any part of it.

use serde::Serialize;
use triage::{
    Broken, Detail, Detection, Encoding, Export, Form, Input, Message, NoCommand, Options, ReadError, Resend,
    System, analyze,
};

/// A whole export. The tables in `tests/triage` point into its JSON.
#[derive(PartialEq, Debug, Default, Serialize)]
pub(crate) struct Reading {
    pub(crate) encoding: Option<Encoding>,
    pub(crate) form: Option<Form>,
    pub(crate) recognition: Option<Detection>,
    pub(crate) records: Vec<Message>,
    pub(crate) broken: Vec<Broken>,
    pub(crate) refusal: Option<ReadError>,
}

/// Reads an export with the reader that `analyze` uses. Unlike `analyze`, it lists the unreadable records of a refused export.
pub(crate) fn read(bytes: &[u8], system: Option<System>) -> Reading {
    let export = match Export::open(bytes, system) {
        Ok(export) => export,
        Err(error) => return Reading { refusal: Some(error), ..Reading::default() },
    };
    let mut reading = Reading { encoding: Some(export.encoding()), ..Reading::default() };
    let mut messages = export.messages();
    for result in &mut messages {
        match result {
            Ok(message) => reading.records.push(message),
            Err(broken) => reading.broken.push(broken),
        }
    }
    reading.form = Some(messages.form());
    match messages.finish() {
        Ok(summary) => reading.recognition = Some(summary.detection),
        Err(error) => reading.refusal = Some(error),
    }
    reading
}

/// Every message of an export, with its verdict. A refused export has none.
pub(crate) fn details(bytes: &[u8], options: &Options) -> Vec<Detail> {
    let analysis = match analyze(&[Input::new("export", bytes)], options) {
        Ok(analysis) => analysis,
        Err(error) if error.refusal().is_some() => return Vec::new(),
        Err(error) => panic!("{error}"),
    };
    let detail = |index: usize| {
        let detail = analysis.message(index).unwrap();
        // A plan is written from the rows, and a report from the details.
        assert_eq!(analysis.rows()[index].stopped().map(|(gate, _)| gate), detail.verdict.stopped);
        detail
    };
    (0..analysis.rows().len()).map(detail).collect()
}

/// The command that would redrive this message if it passed every gate.
pub(crate) fn command_if_passed(message: &Message) -> Result<Resend, NoCommand> {
    let mut verdict = details(br#"{"MessageId":"m","Body":"{}"}"#, &Options::default()).remove(0).verdict;
    verdict.stopped = None;
    message.resend(&verdict, "body.bin")
}
