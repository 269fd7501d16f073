//! Reads CloudFormation and SAM templates, including those that the CDK synthesizes.

mod deployments;
mod intrinsics;
mod origins;
mod override_trail;
mod resources;
mod review;
mod sam;

pub(super) use origins::Origins;
pub(super) use override_trail::answered;
pub(super) use resources::{Template, keys, members, property, queue, reference};

use super::{Context, Reader, Scope, serverless};
use crate::input::source::SourceFile;
use crate::model::QueueModel;
use crate::tree::Node;

pub(super) static READER: Reader = Reader { system: "cloudformation", scope: Scope::File(read) };

pub(super) fn is_template(root: &Node) -> bool {
    resources::all(root).iter().any(|it| resources::type_of(&it.node).contains("::"))
}

fn read(file: &SourceFile, context: &Context) -> Vec<QueueModel> {
    if serverless::is_included(file, *context) {
        return Vec::new();
    }
    let documents = context.sources.documents(file);
    let templates = documents.roots.iter().filter(|it| is_template(it));
    let models = |root| {
        let parameter_files = Some(context.variable_files.of_template(file));
        Template { parameter_files, ..Template::new(root, Origins::default(), *context) }.models()
    };
    templates.flat_map(models).collect()
}
