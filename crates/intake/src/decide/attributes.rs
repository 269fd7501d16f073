//! What a producer set beside a message's body. It can be all that tells a capture from its refund.
//!
//! A difference here releases nothing, because tracing tools give every publish another attribute. It only keeps a report
//! from calling the held message a duplicate.

use crate::Message;
use crate::decide::field_role::FieldRole;
use crate::decide::grouping::short_hash;
use crate::decide::labels::kind;
use crate::evidence::leaves::{self, Leaves, SNS_ATTRIBUTES};
use std::collections::BTreeMap;

/// The producer's headers, attributes and envelope fields. `export` is the text that the message was read from.
pub(crate) fn of(message: &Message, export: &str) -> Leaves {
    let mut attributes = leaves::beside_body(message, message.text_in(export));
    // Only a publisher writes SNS's attributes, whatever their names are.
    attributes
        .values
        .retain(|path, _| path.contains(SNS_ATTRIBUTES) || FieldRole::of(path) == FieldRole::Producer);
    attributes
}

/// Splits the rows by their kind and attributes. A row whose attributes cannot all be read is like no other.
pub(crate) fn split<'e>(
    rows: &[usize],
    reread: &dyn Fn(usize) -> Option<(Message, &'e str)>,
) -> Vec<Vec<usize>> {
    let mut parts: BTreeMap<u64, Vec<usize>> = BTreeMap::new();
    for &row in rows {
        let Some((message, export)) = reread(row) else { continue };
        let attributes = of(&message, export);
        if !attributes.is_incomplete {
            parts.entry(short_hash((kind(&message), attributes.values))).or_default().push(row);
        }
    }
    parts.into_values().filter(|part| part.len() > 1).collect()
}
