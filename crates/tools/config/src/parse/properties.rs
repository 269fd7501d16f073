//! Parses Java `.properties` files.

use crate::input::source::SourceFile;
use crate::tree::{Member, Node, Value, number};

/// Parses the file into one flat map, whose keys may contain dots. Lines without `=` or `:` are skipped.
pub(crate) fn read(file: &SourceFile) -> Node {
    let text = file.text();
    let mut members = Vec::new();
    let mut at = 0;
    let mut lines = text.split_inclusive('\n');
    while let Some(line) = lines.next() {
        let from = at;
        at += line.len();
        let trimmed = line.trim();
        if trimmed.is_empty() || trimmed.starts_with(['#', '!']) {
            continue;
        }
        let Some(sign) = trimmed.find(['=', ':']) else { continue };
        let start = from + line.len() - line.trim_start().len();
        let mut value = trimmed[sign + 1..].trim().to_owned();
        let value_at = start + trimmed.len() - trimmed[sign + 1..].trim_start().len();
        let mut end = start + trimmed.len();
        // A trailing backslash continues the value on the next line.
        while value.ends_with('\\') && !value.ends_with("\\\\") {
            value.pop();
            let Some(next) = lines.next() else { break };
            at += next.len();
            end = at - (next.len() - next.trim_end().len());
            value.push_str(next.trim());
        }
        // Strip shell-style quotes: no setting that is checked has quotes as part of its value.
        let quoted = ['"', '\''].into_iter().find_map(|it| value.strip_prefix(it)?.strip_suffix(it));
        let value = match quoted.unwrap_or(&value) {
            "true" => Value::Bool(true),
            "false" => Value::Bool(false),
            text => number(text).map_or_else(|| Value::Text(text.to_owned()), Value::Number),
        };
        let name = trimmed[..sign].trim().trim_matches('"').to_owned();
        members.push(Member { name, at: start, node: Node::new(value, value_at.min(end), end) });
    }
    let members_start = members.first().map_or(0, |it| it.at);
    let mut root = Node::new(Value::Map(members), members_start, text.len());
    root.attach(file.id);
    root
}
