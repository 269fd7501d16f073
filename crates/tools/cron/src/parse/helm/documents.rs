//! Finds the resources in a template's output, and the fields of each `CronJob`'s spec.

use super::expression::{Condition, Expression, Piece, Step, fixed_keys};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The keys of a `CronJob`'s spec that affect its schedule.
pub(crate) const SETTING_KEYS: [&str; 4] =
    ["timeZone", "suspend", "concurrencyPolicy", "startingDeadlineSeconds"];

/// One line of a spec that may set a key.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Field {
    pub(crate) key: &'static str,
    /// The value, without quotes and comments.
    pub(crate) pieces: Vec<Piece>,
}

#[derive(PartialEq, Eq, Debug)]
pub(crate) struct CronJobTemplate {
    /// When the resource is rendered.
    pub(crate) conditions: Vec<Arc<Condition>>,
    pub(crate) fields: Vec<Field>,
    /// The line of its `kind`, unless that is in a named template.
    pub(super) line: Option<u32>,
}

impl CronJobTemplate {
    /// The keys of the values that its schedule may be, or be below.
    pub(crate) fn schedule_keys(&self) -> BTreeSet<Vec<String>> {
        let pieces = self.fields.iter().filter(|it| it.key == "schedule").flat_map(|it| &it.pieces);
        pieces.flat_map(|it| it.expression.printed_paths()).map(fixed_keys).collect()
    }
}

pub(super) enum Resource {
    CronJob(CronJobTemplate),
    Other { schedules: Vec<Vec<String>> },
}

/// A line of YAML that is not blank or a comment.
struct Line {
    indent: usize,
    /// Empty if the line has none.
    key: String,
    value: Vec<Piece>,
}

pub(super) fn read(output: &[Piece]) -> Vec<Resource> {
    let lines: Vec<_> = split_lines(output).into_iter().filter_map(Line::new).collect();
    let (mut resources, mut start, mut has_spec) = (Vec::new(), 0, false);
    for (index, line) in lines.iter().enumerate().filter(|(_, it)| it.indent == 0) {
        // Each branch of a condition can have a whole resource.
        let is_alternative = has_spec && matches!(line.key.as_str(), "apiVersion" | "kind");
        if is_alternative || line.text().starts_with("---") {
            resources.extend(resource(&lines[start..index]));
            (start, has_spec) = (index, false);
        }
        has_spec |= line.key == "spec";
    }
    resources.extend(resource(&lines[start..]));
    resources
}

fn resource(lines: &[Line]) -> Option<Resource> {
    let top_level = |key: &'static str| lines.iter().filter(move |it| it.indent == 0 && it.key == key);
    top_level("kind").next()?;
    let is_other_group = |line: &Line| line.text().contains('/') && !line.text().contains("batch/");
    let kinds = top_level("kind").flat_map(|it| &it.value);
    let cron_jobs: Vec<_> = kinds.filter(|it| text_of(it) == Some("CronJob")).collect();
    Some(match cron_jobs.last() {
        Some(last) if !top_level("apiVersion").any(is_other_group) => Resource::CronJob(CronJobTemplate {
            conditions: shared_conditions(&cron_jobs),
            fields: spec_fields(lines),
            line: last.line,
        }),
        _ => Resource::Other { schedules: lines.iter().flat_map(Line::schedules).collect() },
    })
}

/// The conditions around all of the pieces. Each branch that picks an API version can repeat the kind.
fn shared_conditions(pieces: &[&Piece]) -> Vec<Arc<Condition>> {
    let is_shared = |condition: &&Arc<Condition>| {
        pieces.iter().all(|piece| piece.conditions.iter().any(|it| Arc::ptr_eq(it, condition)))
    };
    pieces.iter().take(1).flat_map(|it| &it.conditions).filter(is_shared).cloned().collect()
}

fn spec_fields(lines: &[Line]) -> Vec<Field> {
    let (mut fields, mut is_in_spec, mut spec_indent) = (Vec::new(), false, None);
    for (index, line) in lines.iter().enumerate() {
        if line.indent == 0 && !line.key.is_empty() {
            is_in_spec = line.key == "spec";
        }
        if !is_in_spec {
            continue;
        }
        let next_indent = lines.get(index + 1).map_or(0, |it| it.indent);
        let is_member = line.indent > 0 && line.indent == *spec_indent.get_or_insert(line.indent);
        let may_precede_member = spec_indent.is_none_or(|it| next_indent <= it);
        for key in SETTING_KEYS.into_iter().chain(["schedule"]) {
            if is_member {
                fields.push(Field { key, pieces: line.member(key, next_indent > line.indent) });
            }
            if may_precede_member {
                fields.push(Field { key, pieces: unknown(line.output_of_unknown_indent()) });
            }
        }
    }
    fields.retain(|it| !it.pieces.is_empty());
    fields
}

/// Whether text is not a value but, for example, an alias, the start of a block or the key of another branch.
fn is_yaml_syntax(piece: &Piece) -> bool {
    text_of(piece).is_some_and(|it| it.starts_with(['*', '&', '!', '|', '>']) || it.contains(':'))
}

/// An unknown value under the conditions of each piece.
fn unknown<'a>(pieces: impl IntoIterator<Item = &'a Piece>) -> Vec<Piece> {
    pieces.into_iter().map(|it| with(it, Expression::Unknown)).collect()
}

fn text_of(piece: &Piece) -> Option<&str> {
    match &piece.expression {
        Expression::Literal(text) => Some(text),
        _ => None,
    }
}

fn with(piece: &Piece, expression: Expression) -> Piece {
    Piece { conditions: piece.conditions.clone(), expression, line: piece.line }
}

fn split_lines(output: &[Piece]) -> Vec<Vec<Piece>> {
    let (mut lines, mut line) = (Vec::new(), Vec::new());
    for piece in output {
        let Some(text) = text_of(piece) else {
            line.push(piece.clone());
            continue;
        };
        for (index, part) in (0_u32..).zip(text.split('\n')) {
            if index > 0 {
                lines.push(std::mem::take(&mut line));
            }
            let number = piece.line.map(|first| first.saturating_add(index));
            line.push(Piece { line: number, ..with(piece, Expression::literal(part)) });
        }
    }
    lines.push(line);
    lines
}

impl Line {
    fn new(pieces: Vec<Piece>) -> Option<Self> {
        let mut line = Line { indent: 0, key: String::new(), value: Vec::new() };
        for piece in pieces {
            let Some(text) = text_of(&piece) else {
                line.value.push(piece);
                continue;
            };
            let comment = if text.starts_with('#') { Some(0) } else { text.find(" #") };
            let mut code = &text[..comment.unwrap_or(text.len())];
            if line.is_blank() {
                line.indent += code.len() - code.trim_start().len();
                if let Some((key, value)) = code.split_once(':') {
                    key.trim().trim_matches(['"', '\'']).clone_into(&mut line.key);
                    code = value;
                }
            }
            let unquoted = code.trim_matches(|it: char| it.is_whitespace() || it == '"' || it == '\'');
            if !unquoted.is_empty() {
                line.value.push(with(&piece, Expression::literal(unquoted)));
            }
            if comment.is_some() {
                break;
            }
        }
        (!line.is_blank()).then_some(line)
    }

    fn is_blank(&self) -> bool {
        self.key.is_empty() && self.value.is_empty()
    }

    /// What the line may set a key of its own map to. `is_continued` is whether the next line has a larger indent.
    fn member(&self, key: &str, is_continued: bool) -> Vec<Piece> {
        match &self.value[..] {
            // The line prints a whole map, as with `toYaml`.
            [map] if self.key.is_empty() => {
                vec![with(map, map.expression.member(&Step::Key(key.to_owned())))]
            }
            pieces if self.key.is_empty() => unknown(pieces),
            _ if self.key != key => Vec::new(),
            [] if is_continued => vec![Piece::unconditional(Expression::Unknown)],
            pieces if key != "schedule" && pieces.iter().any(is_yaml_syntax) => unknown(pieces),
            pieces => pieces.to_vec(),
        }
    }

    /// The output of the actions that bring their own line breaks or indent.
    fn output_of_unknown_indent(&self) -> impl Iterator<Item = &Piece> {
        let starts_with_action = self.indent == 0 && self.key.is_empty();
        let has_unknown_indent = move |piece: &&Piece| match piece.expression {
            Expression::Literal(_) => false,
            Expression::UnknownLines => true,
            _ => starts_with_action,
        };
        self.value.iter().filter(has_unknown_indent)
    }

    /// The literal parts of the value.
    fn text(&self) -> String {
        self.value.iter().filter_map(text_of).collect()
    }

    /// The keys of the values that the line prints, if either they or the line are named `schedule`.
    fn schedules(&self) -> impl Iterator<Item = Vec<String>> {
        let printed = self.value.iter().flat_map(|it| it.expression.printed_paths()).map(fixed_keys);
        printed.filter(|keys| self.key == "schedule" || keys.last().is_some_and(|it| it == "schedule"))
    }
}
