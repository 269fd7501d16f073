//! What a producer set beside a message's body. It can be all that tells a capture from its refund.
//!
//! A difference here releases nothing, because tracing tools give every publish another attribute. It only keeps a report
//! from calling the held message a duplicate.

use crate::decide::field_role::FieldRole;
use crate::decide::grouping::short_hash;
use crate::decide::labels::kind;
use crate::decide::results::Results;
use crate::evidence::leaves::{self, Leaves, SNS_ATTRIBUTES};
use crate::evidence::options::Settings;
use crate::read::json::Object;
use crate::{Message, Row, Source, System};
use std::collections::BTreeMap;

/// The producer's headers, attributes and envelope fields. `export` is the text that the message was read from.
pub(crate) fn of(message: &Message, export: &str) -> Leaves {
    let mut attributes = leaves::beside_body(message, message.place.text_in(export));
    // Only a publisher writes SNS's attributes, whatever their names are.
    attributes
        .values
        .retain(|path, _| path.contains(SNS_ATTRIBUTES) || FieldRole::of(path) == FieldRole::Producer);
    attributes
}

/// Splits the rows by their kind, message group and attributes, and keeps the parts that have two or more.
///
/// A row whose attributes cannot all be read is like no other.
pub(crate) fn split(
    rows: &[usize],
    results: &Results,
    sources: &[Source<'_>],
    settings: &Settings,
) -> Vec<Vec<usize>> {
    // Reading a message again takes about as long as deciding on it.
    if rows.iter().all(|row| has_only_a_body(&results.rows[*row], sources)) {
        return vec![rows.to_vec()];
    }
    let mut parts: BTreeMap<u64, Vec<usize>> = BTreeMap::new();
    for &row in rows {
        let Some((message, export)) = results.reread(row, sources, settings) else { continue };
        let attributes = of(&message, export);
        if !attributes.is_incomplete {
            let group = message_group(message.place.text_in(export));
            parts.entry(short_hash((kind(&message), group, attributes.values))).or_default().push(row);
        }
    }
    parts.into_values().filter(|part| part.len() > 1).collect()
}

/// An SQS record's `MessageGroupId`. On a fair queue, it names the tenant.
fn message_group(record: &str) -> Option<String> {
    Object::of(record, "")?
        .members()
        .find_map(|(_, node)| Some(node.object("")?.value("MessageGroupId")?.into_owned()))
}

/// Whether this is a plain SQS message without a message group or `MessageAttributes`, which a Lambda event calls `messageAttributes`.
fn has_only_a_body(row: &Row, sources: &[Source<'_>]) -> bool {
    let record = row.place.text_in(sources[row.input()].export.text());
    row.system() == System::Sqs && !record.contains("MessageGroupId") && !record.contains("essageAttributes")
}
