//! Finds the other items behind a path such as `body.payouts[0].payout_id`. Its value identifies one payout, not the message.

use crate::Analysis;
use crate::evidence::leaves::{embedded_json, is_metadata};
use crate::evidence::path::{Fields, Path, Target, member};
use crate::read::json::Node;

/// The values that the other items of the path's lists have at the same key. A null is empty.
///
/// Only a list of objects counts: Celery's `body[0][0]` is one of a task's arguments, and the others are not operations.
pub(crate) fn other_items(fields: &Fields<'_>, path: &str) -> Vec<String> {
    let mut values = Vec::new();
    if !has_key_in_list(path) {
        return values;
    }
    let root = path.split(['.', '[']).next().unwrap_or_default();
    let (text, inside) = match Path::of_message(path).target {
        Target::Body => (fields.message.body().and_then(|body| body.text()), &path[root.len()..]),
        // The items of a list of headers are different fields.
        Target::Record if !is_metadata(root) => (Some(fields.record_text()), path),
        _ => return values,
    };
    if let Some(node) = text.and_then(Node::of) {
        collect(Visit { node, path: inside, is_other_item: false }, &mut values);
    }
    values
}

fn has_key_in_list(path: &str) -> bool {
    path.contains("].") || path.contains("]['")
}

/// Whether any message of the export has [`other_items`] behind this path.
pub(crate) fn is_item_path(analysis: &Analysis<'_>, path: &str) -> bool {
    if !has_key_in_list(path) {
        return false;
    }
    let mut messages = (0..analysis.rows().len()).filter_map(|index| analysis.reread(index));
    messages
        .any(|(message, export)| !other_items(&analysis.settings.fields(&message, export), path).is_empty())
}

/// A value, and the part of the path that leads on from it.
struct Visit<'a> {
    node: Node<'a>,
    path: &'a str,
    /// Whether it is in an item that the path does not select.
    is_other_item: bool,
}

fn collect(start: Visit<'_>, values: &mut Vec<String>) {
    let mut waiting = vec![start];
    while let Some(Visit { node, path, is_other_item }) = waiting.pop() {
        if path.is_empty() {
            if is_other_item {
                values.push(node.scalar().unwrap_or_default().into_owned());
            }
        } else if let Some(object) = node.object("") {
            waiting.extend(member(&object, path).map(|(node, path)| Visit { node, path, is_other_item }));
        } else if let Some(items) = node.items() {
            let Some((index, path)) = path.strip_prefix('[').and_then(|it| it.split_once(']')) else {
                continue;
            };
            let leads_to_key = path.starts_with('.') || path.starts_with("['");
            for (position, node) in items.into_iter().enumerate() {
                if index.parse() == Ok(position) {
                    waiting.push(Visit { node, path, is_other_item });
                } else if leads_to_key {
                    waiting.push(Visit { node, path, is_other_item: true });
                }
            }
        } else if let Some(node) = node.scalar().as_deref().and_then(embedded_json) {
            collect(Visit { node, path, is_other_item }, values);
        }
    }
}

/// The [`other_items`] behind the ID by which the message's rows are looked up. Without an evidence file, there are none.
pub(crate) fn ids_of_other_items(fields: &Fields<'_>) -> Vec<String> {
    if fields.joins.is_empty() {
        return Vec::new();
    }
    fields.operation().map_or_default(|operation| other_items(fields, &operation.path))
}

/// Whether the message's operation ID is that of one of several items, and an evidence file lists any of those.
///
/// Only that item's row is looked up, so neither the row nor its absence says anything about the others.
pub(crate) fn has_listed_items(fields: &Fields<'_>) -> bool {
    let mut ids = ids_of_other_items(fields);
    if ids.is_empty() {
        return false;
    }
    ids.extend(fields.operation().map(|operation| operation.value.clone()));
    ids.retain(|id| !id.is_empty());
    fields.joins.iter().enumerate().any(|(join, file)| {
        // A row for the whole message may name its items in other columns.
        let may_be_rewritten =
            |id: &str| !fields.has_row(join) && (file.has_similar(id) || file.has_same_number(id));
        ids.iter().any(|id| !file.find(id.trim()).is_empty() || may_be_rewritten(id))
    })
}
