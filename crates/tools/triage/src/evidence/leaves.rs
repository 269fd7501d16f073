//! Lists the scalars in a message's body, headers, attributes and envelope, each with the path that selects it.

use crate::Message;
use crate::read::envelope::Envelope;
use crate::read::json::{Node, Object};
use std::collections::{BTreeMap, BTreeSet};

const MAX_DEPTH: usize = 8;

/// The maximum number of items to read from each list.
const MAX_ITEMS: usize = 20;

/// The maximum number of scalars to read from one message's body, or from its metadata.
const MAX_LEAVES: usize = 1_000;

/// The shape of a body that is text, binary or missing.
pub(crate) const NOT_JSON: &str = "(not JSON)";

/// The prefixes of the delivery headers that the broker or the redrive script writes.
const DELIVERY_HEADERS: [&str; 6] =
    ["x-death", "x-first-death-", "x-last-death-", "x-delivery-count", "x-acquired-count", "x-dlq-lab-"];

/// The path of an envelope that the reader has taken the body out of.
pub(crate) const ENVELOPE_ROOT: &str = "Body";

/// The path of the attributes in such an envelope from SNS.
pub(crate) const SNS_ATTRIBUTES: &str = "Body.MessageAttributes";

/// The fields of an SNS notification that say nothing about its message.
const SNS_CONSTANTS: [&str; 2] = ["Type", "SignatureVersion"];

#[derive(Default)]
pub(crate) struct Leaves {
    /// Each scalar by its path. Null and empty containers have an empty value.
    pub(crate) values: BTreeMap<String, String>,
    pub(crate) is_incomplete: bool,
}

impl Leaves {
    fn add(&mut self, node: Node<'_>, path: &str, depth: usize) {
        if depth > MAX_DEPTH || self.values.len() == MAX_LEAVES {
            self.is_incomplete = true;
            return;
        }
        let before = self.values.len();
        let scalar = node.scalar();
        if let Some(object) = node.object("") {
            // SQS wraps each message attribute in an object.
            if let Some(value) = attribute_value(&object) {
                return self.add(value, path, depth);
            }
            for (name, member) in object.members() {
                if path.starts_with("body") || !is_delivery_header(name) {
                    self.add(member, &member_path(path, name), depth + 1);
                }
            }
        } else if let Some(items) = node.items() {
            self.is_incomplete |= items.len() > MAX_ITEMS;
            for (index, item) in items.into_iter().take(MAX_ITEMS).enumerate() {
                self.add(item, &format!("{path}[{index}]"), depth + 1);
            }
        } else if let Some(inner) = scalar.as_deref().and_then(embedded_json) {
            self.add(inner, path, depth + 1);
        }
        if self.values.len() == before {
            self.values.insert(path.to_owned(), scalar.unwrap_or_default().into_owned());
        }
    }

    /// A sorted list of the body's field names, without list indexes.
    pub(crate) fn shape(&self) -> String {
        let name = |path: &String| {
            let mut parts = path["body".len()..].trim_start_matches('.').split('[');
            let first = parts.next().unwrap_or_default().to_owned();
            parts.fold(first, |name, part| {
                name + "[" + part.trim_start_matches(|it: char| it.is_ascii_digit())
            })
        };
        let names: Vec<_> = self.values.keys().map(name).collect::<BTreeSet<_>>().into_iter().collect();
        Some(names.join(", ")).filter(|it| !it.is_empty()).unwrap_or_else(|| "(no fields)".to_owned())
    }
}

fn attribute_value<'a>(object: &Object<'a>) -> Option<Node<'a>> {
    let is_attribute = object.get("DataType").or_else(|| object.get("dataType")).is_some();
    object.get("StringValue").or_else(|| object.get("stringValue")).filter(|_| is_attribute)
}

pub(crate) fn is_delivery_header(name: &str) -> bool {
    DELIVERY_HEADERS.iter().any(|it| name.starts_with(it))
}

/// The path of an object's member. The exported record itself has the empty path.
pub(crate) fn member_path(path: &str, name: &str) -> String {
    if name.is_empty() || name.contains(['.', '[']) {
        format!("{path}['{name}']")
    } else if path.is_empty() {
        name.to_owned()
    } else {
        format!("{path}.{name}")
    }
}

/// The object or list that a string contains, as in an envelope.
pub(crate) fn embedded_json(text: &str) -> Option<Node<'_>> {
    text.starts_with(['{', '[']).then(|| Node::of(text)).flatten()
}

/// The scalars in the body; `None` unless the body is JSON.
pub(crate) fn of_body(message: &Message) -> Option<Leaves> {
    let mut leaves = Leaves::default();
    leaves.add(Node::of(message.body()?.text()?)?, "body", 0);
    Some(leaves)
}

/// Whether a top-level field of an exported record contains the producer's headers, attributes or properties.
pub(crate) fn is_metadata(name: &str) -> bool {
    let lowercase = name.to_ascii_lowercase();
    // SQS's own attributes are counters and times. Pub/Sub's `attributes` are the producer's.
    name != "Attributes"
        && !lowercase.starts_with("md5")
        && ["header", "attributes", "properties"].iter().any(|it| lowercase.contains(it))
}

/// The scalars in the headers, attributes and properties, and in the envelope. `record` is the message's exported text.
pub(crate) fn beside_body(message: &Message, record: &str) -> Leaves {
    let mut leaves = of_envelope(message).unwrap_or_default();
    for (name, node) in Object::of(record, "").iter().flat_map(Object::members) {
        let has_system_attributes = node.object("").is_some_and(|it| it.has("SentTimestamp"));
        if is_metadata(name) && !has_system_attributes {
            leaves.add(node, name, 0);
        }
    }
    leaves
}

/// The scalars that the producer put in a JSON envelope, if the reader has taken the body out of one.
fn of_envelope(message: &Message) -> Option<Leaves> {
    let envelope = Object::of(message.envelope.as_ref()?.text()?, "")?;
    let (known, body_path) = (Envelope::of(&envelope), &message.body()?.path);
    let mut leaves = Leaves::default();
    for (name, node) in envelope.members() {
        let path = member_path(ENVELOPE_ROOT, name);
        let is_added = known.is_some_and(|it| it.adds(name)) || SNS_CONSTANTS.contains(&name);
        if !is_added && path != *body_path {
            leaves.add(node, &path, 0);
        }
    }
    // Each attribute has a `Type` beside its `Value`.
    leaves.values.retain(|path, _| !path.starts_with(SNS_ATTRIBUTES) || path.contains(".Value"));
    Some(leaves)
}
