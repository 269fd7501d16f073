//! Finds the resources in a template's output, and the fields of each `CronJob`'s spec.

use super::expression::{Condition, Expression, Piece, Step, fixed_keys};
use std::sync::Arc;

/// The keys of a `CronJob`'s spec that affect its schedule.
pub(crate) const SETTING_KEYS: [&str; 4] =
    ["timeZone", "suspend", "concurrencyPolicy", "startingDeadlineSeconds"];

/// One line of a spec that may set a key.
#[derive(Debug)]
pub(crate) struct Field {
    pub(crate) key: &'static str,
    /// The value, without quotes and comments.
    pub(crate) pieces: Vec<Piece>,
}

#[derive(Debug)]
pub(crate) struct CronJobTemplate {
    /// When the resource is rendered.
    pub(crate) conditions: Vec<Arc<Condition>>,
    pub(crate) fields: Vec<Field>,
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
    let cron_job = top_level("kind").flat_map(|it| &it.value).find(|it| text_of(it) == Some("CronJob"));
    Some(match cron_job {
        Some(kind) if !top_level("apiVersion").any(is_other_group) => Resource::CronJob(CronJobTemplate {
            conditions: kind.conditions.clone(),
            fields: spec_fields(lines),
        }),
        _ => Resource::Other { schedules: lines.iter().flat_map(Line::schedules).collect() },
    })
}

fn spec_fields(lines: &[Line]) -> Vec<Field> {
    let (mut fields, mut is_in_spec, mut spec_indent) = (Vec::new(), false, None);
    for line in lines {
        if line.indent == 0 && !line.key.is_empty() {
            is_in_spec = line.key == "spec";
        }
        if !is_in_spec || line.indent == 0 || line.indent != *spec_indent.get_or_insert(line.indent) {
            continue;
        }
        for key in SETTING_KEYS.into_iter().chain(["schedule"]) {
            if line.key == key {
                fields.push(Field { key, pieces: line.value.clone() });
            } else if line.key.is_empty()
                && let [Piece { conditions, expression }] = &line.value[..]
            {
                // The line prints a whole map, as with `toYaml`.
                let expression = expression.member(&Step::Key(key.to_owned()));
                fields
                    .push(Field { key, pieces: vec![Piece { conditions: conditions.clone(), expression }] });
            }
        }
    }
    fields
}

fn text_of(piece: &Piece) -> Option<&str> {
    match &piece.expression {
        Expression::Literal(text) => Some(text),
        _ => None,
    }
}

fn with_text(piece: &Piece, text: &str) -> Piece {
    Piece { conditions: piece.conditions.clone(), expression: Expression::literal(text) }
}

fn split_lines(output: &[Piece]) -> Vec<Vec<Piece>> {
    let (mut lines, mut line) = (Vec::new(), Vec::new());
    for piece in output {
        let Some(text) = text_of(piece) else {
            line.push(piece.clone());
            continue;
        };
        for (index, part) in text.split('\n').enumerate() {
            if index > 0 {
                lines.push(std::mem::take(&mut line));
            }
            line.push(with_text(piece, part));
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
                line.value.push(with_text(&piece, unquoted));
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
