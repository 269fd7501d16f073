//! Recognizes CloudFormation's parameter files and parent stacks by their structure, and lists their values.

use super::{Assignment, is_document, may_be_template};
use crate::Input;
use crate::input::relevance::searchable_text;
use crate::input::source::{SourceFile, Sources};
use crate::tree::{Member, Node};

const KEY: &str = "ParameterKey";

/// The resource types that pass parameters to another template.
const NESTED_STACKS: [&str; 2] = ["AWS::CloudFormation::Stack", "AWS::Serverless::Application"];

pub(super) fn is_parameter_file(input: &Input) -> bool {
    if !is_document(input) {
        return false;
    }
    let text = searchable_text(input);
    let is_list_of_pairs = text.trim_start().starts_with('[') && text.contains('=');
    let has_keyword = [KEY, "Parameters", "parameters"].iter().any(|it| text.contains(it));
    let is_parent = NESTED_STACKS.iter().any(|it| text.contains(it));
    if (may_be_template(&text) && !is_parent) || !(has_keyword || is_list_of_pairs) {
        return false;
    }
    let mut sources = Sources::default();
    // The file's own unit reports why it cannot be decoded.
    _ = sources.add(input);
    sources.files().iter().any(|file| !assignments(file, &sources).is_empty())
}

pub(super) fn assignments(file: &SourceFile, sources: &Sources) -> Vec<Assignment> {
    let documents = sources.documents(file);
    // A deployment script may fill in placeholders first.
    if documents.error.is_some() && file.text().contains(KEY) {
        return Assignment::of_each_word(file);
    }
    let mut assignments = Vec::new();
    for root in &documents.roots {
        let section = root.get("Parameters").or(root.get("parameters"));
        assignments.extend(section.unwrap_or(root).items().iter().filter_map(of_item));
        // CodePipeline's template configuration and Git sync's deployment file have a map.
        let own = section.map_or(&[][..], Node::members).iter().filter(|it| !it.node.is_map());
        for member in own.chain(passed_to_nested_stacks(root)) {
            assignments.push(Assignment::new(
                &member.name,
                member.node.interpolated().as_deref(),
                member.node.span,
            ));
        }
    }
    assignments
}

fn passed_to_nested_stacks(template: &Node) -> impl Iterator<Item = &Member> {
    let resources = template.get("Resources").into_iter().flat_map(Node::members).map(|it| &it.node);
    let stacks = resources
        .filter(|it| it.get("Type").and_then(Node::text).is_some_and(|kind| NESTED_STACKS.contains(&kind)));
    stacks.filter_map(|it| it.at(&["Properties", "Parameters"])).flat_map(Node::members)
}

/// An item of the AWS CLI's lists: an object with `ParameterKey`, or `NAME=VALUE`.
fn of_item(item: &Node) -> Option<Assignment> {
    if let Some(name) = item.get(KEY) {
        let value = item.get("ParameterValue").and_then(Node::interpolated);
        return Some(Assignment::new(name.text()?, value.as_deref(), item.span));
    }
    let (name, value) = item.text()?.split_once('=')?;
    name.chars().all(char::is_alphanumeric).then(|| Assignment::new(name, Some(value), item.span))
}
