//! Resolves `${source:address, fallback}` variables, for a deployment without options or environment variables.

use super::stages::Stages;
use crate::input::relevance::base_name;
use crate::input::source::{Documents, FileId, SourceFile, Span};
use crate::model::caveat::{ENV_FALLBACK, PARAMETER_DEFAULT, STAGE};
use crate::readers::Context;
use crate::readers::cloudformation::{Origins, answered};
use crate::tree::{DEEPEST, Member, Node, Value, number};
use std::collections::BTreeMap;
use std::rc::Rc;

pub(super) const SOURCE_QUOTES: [char; 2] = ['"', '\''];

pub(super) struct Variables<'a> {
    root: &'a Node,
    file: &'a SourceFile,
    context: Context<'a>,
    included: BTreeMap<FileId, Rc<Documents>>,
    /// The included files that are a part of this service, and are not deployed by themselves.
    pub(super) parts: Vec<FileId>,
    pub(super) origins: Origins,
    /// If it is set, each value is compared with those of the other stages.
    pub(super) stages: Option<Stages<'a>>,
    /// Whether a variable was left unresolved because its references are circular, or nested too deeply.
    pub(super) is_too_deep: bool,
}

/// Why a source has no value.
#[derive(Clone, Copy)]
enum Missing {
    /// It is not set, so the fallback applies.
    Unset,
    /// It is defined outside the inputs.
    Unknown,
}

/// Splits at the first delimiter outside quotes, braces and parentheses.
pub(super) fn split_outer(text: &str, delimiter: char) -> Option<(&str, &str)> {
    let (mut depth, mut quote) = (0_usize, None);
    text.split_once(|it: char| {
        match it {
            _ if quote.is_some() => quote = quote.filter(|quote| *quote != it),
            _ if it == delimiter && depth == 0 => return true,
            '"' | '\'' => quote = Some(it),
            '{' | '(' => depth += 1,
            '}' | ')' => depth = depth.saturating_sub(1),
            _ => {}
        }
        false
    })
}

/// Where a stage defines a parameter, in the order of precedence.
pub(super) fn parameter_addresses(stage: &str, name: &str) -> [String; 2] {
    [format!("stages.{stage}.params.{name}"), format!("params.{stage}.{name}")]
}

/// Whether `file()` reads a file without running it.
pub(super) fn is_data_file(file: &SourceFile) -> bool {
    matches!(file.extension(), Some("yml" | "yaml" | "json"))
}

impl<'a> Variables<'a> {
    pub(super) fn new(root: &'a Node, file: &'a SourceFile, context: Context<'a>) -> Self {
        Variables {
            root,
            file,
            context,
            included: BTreeMap::new(),
            parts: Vec::new(),
            origins: Origins::default(),
            stages: None,
            is_too_deep: false,
        }
    }

    pub(super) fn resolve(&mut self, node: &Node, depth: u32) -> Node {
        let mark = self.origins.trail.mark();
        let value = match &node.value {
            Value::Text(text) if text.contains("${") => {
                let before = self.origins.defaults_used.len();
                self.origins.trail.recall(node.span);
                let result = self.interpolate(text, node.span, depth);
                self.origins.trail.record(node.span, mark);
                return self.origins.substitute(node.span, result, before);
            }
            Value::List(items) => Value::List(items.iter().map(|it| self.resolve(it, depth + 1)).collect()),
            Value::Map(members) => {
                let member = |it: &Member| Member {
                    name: it.name.clone(),
                    at: it.at,
                    node: self.resolve(&it.node, depth + 1),
                };
                Value::Map(members.iter().map(member).collect())
            }
            value => value.clone(),
        };
        // The parts of a list or a map have their own records.
        self.origins.trail.forget_since(mark);
        self.origins.trail.recall(node.span);
        Node { value, span: node.span }
    }

    /// Substitutes a text's variables. A text that is one variable takes its type. Unresolved variables stay as they are.
    fn interpolate(&mut self, text: &str, span: Span, depth: u32) -> Node {
        let (mut result, mut rest) = (String::new(), text);
        while let Some((before, tail)) = rest.split_once("${")
            && let Some((expression, after)) = split_outer(tail, '}')
        {
            let value = match self.compared_variable(expression, span, depth + 1) {
                Some(value) if expression.len() + "${}".len() == text.len() => return value,
                value => value.and_then(|it| it.interpolated()),
            };
            result.extend([before, &value.unwrap_or_else(|| format!("${{{expression}}}"))]);
            rest = after;
        }
        Node { value: Value::Text(result + rest), span }
    }

    /// Resolves a variable, and notes if another stage gives it another value.
    fn compared_variable(&mut self, expression: &str, span: Span, depth: u32) -> Option<Node> {
        let (mark, defaults_before) = (self.origins.trail.mark(), self.origins.defaults_used.len());
        let value = self.variable(expression, span, depth)?;
        let name = split_outer(expression, ',').map_or(expression, |it| it.0).trim();
        let answer = self.context.answers.value(name);
        let may_vary = answer.is_some() || self.origins.defaults_used.len() > defaults_before;
        let Some(stages) = self.stages.as_mut().filter(|_| may_vary) else { return Some(value) };
        let found = stages.candidates(expression, span);
        let candidates: Vec<_> = found.values.iter().collect();
        if let Some(answer) = answer {
            self.origins.trail.forget_since(mark);
            return Some(answered(answer, &candidates, span));
        }
        if found.is_selected {
            // Every candidate is compared, so it no longer matters which one a stage selects.
            self.origins.trail.forget_since(mark);
            self.origins.trail.recall(value.span);
            self.origins.trail.compare(name, &value, &candidates, self.context.sources);
        }
        Some(value)
    }

    fn variable(&mut self, expression: &str, span: Span, depth: u32) -> Option<Node> {
        if depth > DEEPEST {
            self.is_too_deep = true;
            return None;
        }
        let (first, fallback) = split_outer(expression, ',').unzip();
        let first = first.unwrap_or(expression).trim();
        match self.source(first, span, depth) {
            Ok(value) => Some(value),
            Err(Missing::Unset) => {
                let value = self.variable(fallback?, span, depth + 1)?;
                self.origins.defaults_used.extend(match first.split_once(':') {
                    Some(("opt", "stage")) => value.interpolated().map(|it| STAGE.about(it)),
                    Some(("opt", _)) => Some(PARAMETER_DEFAULT.about(first)),
                    Some(("env", name)) => Some(ENV_FALLBACK.about(name)),
                    _ => None,
                });
                Some(value)
            }
            Err(Missing::Unknown) => None,
        }
    }

    fn source(&mut self, written: &str, span: Span, depth: u32) -> Result<Node, Missing> {
        let new = |value| Ok(Node { value, span });
        let resolved = self.interpolate(written.trim_matches(SOURCE_QUOTES), span, depth);
        if written.starts_with(['"', '\'', '$']) || resolved.truth().is_some() {
            return Ok(resolved);
        }
        if let Some(number) = number(written).or_else(|| Some(self.context.answers.value(written)? * 1000)) {
            return new(Value::Number(number));
        }
        let text = resolved.text().filter(|it| !it.contains("${")).ok_or(Missing::Unknown)?;
        match split_outer(text, ':').unwrap_or((text, "")) {
            ("sls", "stage") | ("self", "provider.stage") => {
                let stage = match self.look_up(self.root, "provider.stage", depth) {
                    Err(Missing::Unset) => new(Value::Text("dev".to_owned())),
                    stage => stage,
                }?;
                self.origins.defaults_used.extend(stage.interpolated().map(|it| STAGE.about(it)));
                Ok(stage)
            }
            ("self", address) => self.look_up(self.root, address.trim(), depth),
            ("opt" | "env", _) => Err(Missing::Unset),
            ("param", name) => {
                let places = ["${sls:stage}", "default"].map(|stage| parameter_addresses(stage, name));
                let mut values =
                    places.iter().flatten().map(|it| self.source(&format!("self:{it}"), span, depth + 1));
                values.find(|it| !matches!(it, Err(Missing::Unset))).unwrap_or(Err(Missing::Unset))
            }
            ("construct", address) => {
                new(Value::Unknown(address.replace(".dlqArn", "-dlq").replace(".dlqUrl", "-dlq")))
            }
            (source, address) => {
                let documents = self.include(source, address).ok_or(Missing::Unknown)?;
                self.look_up(documents.roots.first().ok_or(Missing::Unknown)?, address, depth)
            }
        }
    }

    /// The contents of a `file(PATH)` source, if that is a YAML or JSON file among the inputs.
    fn include(&mut self, source: &str, address: &str) -> Option<Rc<Documents>> {
        let (sources, path) = (self.context.sources, source.strip_prefix("file(")?.strip_suffix(')')?);
        let file = sources.find(self.file, path.trim_matches([' ', '"', '\'']))?;
        let documents = is_data_file(file)
            .then(|| Rc::clone(self.included.entry(file.id).or_insert_with(|| sources.documents(file))))?;
        let has = |key| documents.roots.iter().any(|it| it.get(key).is_some());
        let is_service =
            has("service") && matches!(base_name(&file.name), "serverless.yml" | "serverless.yaml");
        // Another stack may only supply a value.
        let takes_resources =
            matches!(address.split('.').collect::<Vec<_>>()[..], ["" | "Resources"] | ["Resources", _]);
        let is_other_stack = is_service || (has("Resources") && !takes_resources);
        self.parts.extend((!is_other_stack).then_some(file.id));
        Some(documents)
    }

    fn look_up(&mut self, node: &Node, address: &str, depth: u32) -> Result<Node, Missing> {
        let (key, rest) = address.split_once('.').unwrap_or((address, ""));
        if !address.is_empty() && node.name().is_none() {
            let child = node.get(key).or_else(|| node.items().get(key.parse::<usize>().ok()?));
            return self.look_up(child.ok_or(Missing::Unset)?, rest, depth + 1);
        }
        self.is_too_deep |= depth > DEEPEST;
        if depth > DEEPEST || !self.origins.may_expand(node) {
            return Err(Missing::Unknown);
        }
        if address.is_empty() {
            return Ok(self.resolve(node, depth + 1));
        }
        // Only the addressed part of an included file is resolved, because its other parts may refer to this one.
        let expression = node.name().unwrap_or_default();
        if expression.starts_with("file(") && !expression.contains(',') {
            let separator = if expression.ends_with(')') { ':' } else { '.' };
            return self.source(&format!("{expression}{separator}{address}"), node.span, depth + 1);
        }
        let parent = self.resolve(node, depth + 1);
        if parent.name().is_some() {
            Err(Missing::Unknown)
        } else {
            self.look_up(&parent, address, depth + 1)
        }
    }
}
