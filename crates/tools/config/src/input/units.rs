//! Divides the inputs into units that do not refer to each other. Only one unit is decoded at a time.

use crate::input::relevance::{FileType, base_name, mentions_sidekiq};
use crate::input::source::Sources;
use crate::{Input, MAX_FILE_SIZE};
use scanner::decode;
use std::collections::BTreeSet;

/// How `serverless.yml` includes another file.
const INCLUDE: &str = "{file(";

/// The base names of the files that a text includes.
pub(crate) fn included_names(text: &str) -> impl Iterator<Item = &str> {
    let paths = text.split(INCLUDE).skip(1).filter_map(|it| it.split(')').next());
    paths.map(|it| base_name(it.trim_matches([' ', '"', '\''])))
}

/// Forms one unit per standalone CloudFormation template, one of all Terraform, and one of the rest. The readers divide a unit
/// further into projects.
pub(crate) fn partition<'a>(inputs: impl Iterator<Item = Input<'a>>) -> Vec<Vec<Input<'a>>> {
    let (mut templates, mut terraform, mut rest) = (Vec::new(), Vec::new(), Vec::new());
    let mut included = BTreeSet::new();
    for input in inputs {
        match FileType::of(input.name) {
            Some(FileType::Terraform) => terraform.push(input),
            Some(FileType::Document) | None if input.bytes.len() <= MAX_FILE_SIZE => {
                let text = decode(input.bytes).text;
                if text.contains(INCLUDE) {
                    included.extend(included_names(&text).map(str::to_owned));
                    rest.push(input);
                } else if text.contains("AWS::") {
                    templates.push(input);
                } else {
                    rest.push(input);
                }
            }
            _ => rest.push(input),
        }
    }
    rest.extend(templates.extract_if(.., |it| included.contains(base_name(it.name))));
    templates.into_iter().map(|it| vec![it]).chain([terraform, rest]).filter(|it| !it.is_empty()).collect()
}

/// The Terraform files and CloudFormation templates that may start Sidekiq. The jobs that they serve are in another unit.
pub(crate) fn sidekiq_deployments(inputs: &[Input]) -> Sources {
    let mut deployments = Sources::default();
    for input in inputs.iter().filter(|it| it.bytes.len() <= MAX_FILE_SIZE) {
        let file_type = FileType::of(input.name);
        if !matches!(file_type, Some(FileType::Terraform | FileType::Document)) {
            continue;
        }
        let text = decode(input.bytes).text;
        let is_infrastructure = file_type == Some(FileType::Terraform) || text.contains("AWS::");
        if is_infrastructure && mentions_sidekiq(input.name, &text) {
            // The file's own unit reports why it cannot be decoded.
            _ = deployments.add(input);
        }
    }
    deployments
}
