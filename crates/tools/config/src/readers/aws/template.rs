//! Writes properties and resources into a JSON or YAML template, in the style of their neighbors.

use super::LONGEST_RETENTION;
use crate::fixes::edit::{Edit, Group, Syntax, indent, line_end};
use crate::input::source::Span;

/// A value to write.
pub(super) enum Literal<'a> {
    /// Written as it is, such as a number.
    Raw(String),
    Text(&'a str),
    /// The ARN of the resource with this logical ID.
    Arn(&'a str),
    Map(Vec<(&'a str, Literal<'a>)>),
    /// Text copied from after the colon of another property. Its later lines are relative to that property's indentation.
    Copied(String),
}

impl Literal<'_> {
    pub(super) fn number(value: i64) -> Self {
        Literal::Raw(value.to_string())
    }

    /// `key: value` on one line.
    fn inline(&self, key: &str, syntax: Syntax) -> String {
        let quote = if syntax == Syntax::Json { "\"" } else { "" };
        let value = match self {
            Literal::Raw(text) => text.clone(),
            Literal::Copied(text) => return format!("{quote}{key}{quote}:{text}"),
            Literal::Text(text) => format!("{quote}{text}{quote}"),
            Literal::Arn(name) if syntax == Syntax::Json => {
                format!(r#"{{ "Fn::GetAtt": ["{name}", "Arn"] }}"#)
            }
            Literal::Arn(name) => format!("!GetAtt {name}.Arn"),
            Literal::Map(members) => {
                let members: Vec<_> = members.iter().map(|(key, it)| it.inline(key, syntax)).collect();
                format!("{{ {} }}", members.join(", "))
            }
        };
        format!("{quote}{key}{quote}: {value}")
    }

    /// `key: value` in YAML's block style. The first line is not indented.
    fn block(&self, key: &str, margin: &str, step: &str) -> String {
        let Literal::Map(members) = self else {
            return self.inline(key, Syntax::Yaml).replace('\n', &format!("\n{margin}"));
        };
        let margin = [margin, step].concat();
        let mut lines = vec![format!("{key}:")];
        lines.extend(members.iter().map(|(key, it)| it.block(key, &margin, step)));
        lines.join(&format!("\n{margin}"))
    }
}

fn margin_of(line: &str) -> &str {
    &line[..line.len() - line.trim_start().len()]
}

fn is_content(line: &str) -> bool {
    !line.trim().is_empty() && !line.trim_start().starts_with('#')
}

/// One level of the file's indentation.
fn indent_step(text: &str) -> &str {
    let keys = text.lines().filter(|it| is_content(it) && it.ends_with(':'));
    keys.map(margin_of).find(|it| !it.is_empty()).unwrap_or("  ")
}

/// The indentation of a member of a block mapping; `None` inside braces.
fn block_margin(text: &str, member: Span) -> Option<&str> {
    let next = text.get(member.to..)?.lines().find(|it| is_content(it));
    let is_braced = next.is_some_and(|it| it.trim_start().starts_with([',', '}']));
    if is_braced { None } else { indent(text, member.from) }
}

/// The end of the last line that is nested in the member at `start`.
fn block_end(text: &str, start: usize, margin: &str) -> usize {
    let mut end = line_end(text, start);
    let mut offset = end;
    for line in text[end..].split('\n').skip(1) {
        offset += 1 + line.len();
        let rest = line.strip_prefix(margin).unwrap_or_default();
        let is_item = rest == "-" || rest.starts_with("- ");
        if (is_item || rest.starts_with([' ', '}', ']'])) && !rest.trim().is_empty() {
            end = offset;
        } else if is_content(line) {
            break;
        }
    }
    end
}

/// Adds a member after the one whose key and value `member` covers.
fn append(text: &str, syntax: Syntax, member: Span, key: &str, value: &Literal) -> Edit {
    if let Some(margin) = block_margin(text, member) {
        let new = format!("\n{margin}{}", value.block(key, margin, indent_step(text)));
        return Edit::insert(member.file, block_end(text, member.from, margin), new);
    }
    let gap = indent(text, member.from).map_or_else(|| " ".to_owned(), |it| format!("\n{it}"));
    Edit::insert(member.file, member.to, format!(",{gap}{}", value.inline(key, syntax)))
}

/// The edit that sets a property, or `None` if it cannot be written safely. For a resource without `Properties`, `group`
/// holds the resource's own keys.
pub(super) fn set(group: &Group, text: &str, key: &str, value: Literal) -> Option<Edit> {
    let find = |key: &str| group.members.iter().rev().find(|(it, ..)| it == key);
    if let Some((_, _, at)) = find(key) {
        // A structure that is present but has no effect is conditional, and must stay.
        return if let Literal::Raw(text) = value { Some(Edit { at: *at, text }) } else { None };
    }
    let (key, value) =
        if find("Type").is_some() { ("Properties", Literal::Map(vec![(key, value)])) } else { (key, value) };
    if let Some((_, from, empty)) = find(key) {
        let colon = from + text.get(*from..)?.find(':')?;
        let at = Span::new(empty.file, *from, if empty.from < empty.to { empty.to } else { colon + 1 });
        let block = block_margin(text, at).map(|margin| value.block(key, margin, indent_step(text)));
        return Some(Edit { at, text: block.unwrap_or_else(|| value.inline(key, group.syntax)) });
    }
    // Members that a YAML alias brings in belong to another resource.
    let (_, from, last) = group.members.last().filter(|(_, at, _)| *at >= group.whole.from)?;
    Some(append(text, group.syntax, Span { from: *from, ..*last }, key, &value))
}

/// The properties that a new DLQ takes over from its source queue, as they are written there.
pub(super) fn inherited(source: &Group, text: &str) -> Vec<(&'static str, Literal<'static>)> {
    let copy = |key: &'static str| {
        let (_, from, value) = source.members.iter().rfind(|(it, ..)| it == key)?;
        let start = from + text.get(*from..)?.find(':')? + 1;
        let is_block = source.syntax == Syntax::Yaml && !source.is_braced(text);
        let written = match indent(text, *from).filter(|_| is_block) {
            Some(margin) => {
                text.get(start..block_end(text, *from, margin))?.replace(&format!("\n{margin}"), "\n")
            }
            None => text.get(start..value.to)?.to_owned(),
        };
        let anchor = written.trim_start().strip_prefix('&').and_then(|it| it.split_whitespace().next());
        Some((key, Literal::Copied(anchor.map(|it| format!(" *{it}")).unwrap_or(written))))
    };
    ["FifoQueue", "KmsMasterKeyId", "SqsManagedSseEnabled", "Tags"].into_iter().filter_map(copy).collect()
}

/// Adds a queue with the longest retention period after a resource.
pub(super) fn add_dlq<'a>(
    after: &Group,
    text: &str,
    name: &str,
    mut properties: Vec<(&'a str, Literal<'a>)>,
    comment: Option<&'a str>,
) -> Edit {
    properties.insert(0, ("MessageRetentionPeriod", Literal::number(LONGEST_RETENTION)));
    let mut resource = vec![("Type", Literal::Text("AWS::SQS::Queue"))];
    resource.extend(comment.map(|it| ("Metadata", Literal::Map(vec![("Comment", Literal::Text(it))]))));
    resource.push(("Properties", Literal::Map(properties)));
    append(text, after.syntax, after.whole, name, &Literal::Map(resource))
}
