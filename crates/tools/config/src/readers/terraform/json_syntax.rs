//! Reads `.tf.json` and `.tfvars.json` into the blocks of the native syntax.

use super::resource::objects;
use crate::error::SyntaxError;
use crate::input::source::{SourceFile, Span};
use crate::parse::hcl::{Attribute, Block, Body};
use crate::parse::json;
use crate::tree::{Member, Node};

pub(super) fn is_configuration(root: &Node) -> bool {
    let children = |kind| root.get(kind).into_iter().flat_map(properties);
    children("resource").any(|it| it.name.starts_with("aws_"))
        || children("module").any(|it| it.node.get("source").is_some())
}

pub(super) fn read(file: &SourceFile, has_variables: bool) -> Result<Body, SyntaxError> {
    let mut result = Body::default();
    for mut root in json::read(file.text())? {
        root.attach(file.id);
        if has_variables {
            return Ok(body(&root));
        }
        for property in properties(&root) {
            let labels = match property.name.as_str() {
                "resource" | "data" => 2,
                "locals" => 0,
                _ => 1,
            };
            result.blocks.extend(blocks(&property.name, property, labels));
        }
    }
    Ok(result)
}

/// The members of an object or a list of objects, except those named `//`, which are comments.
fn properties(node: &Node) -> impl Iterator<Item = &Member> {
    objects(node).iter().flat_map(Node::members).filter(|it| it.name != "//")
}

/// The blocks that a property defines. Each of their `labels` labels is one level of nesting.
fn blocks(kind: &str, property: &Member, labels: usize) -> Vec<Block> {
    if labels == 0 {
        let block = |it: &Node| Block {
            kind: kind.to_owned(),
            labels: Vec::new(),
            body: body(it),
            span: Span { from: property.at, ..it.span },
        };
        return objects(&property.node).iter().filter(|it| it.is_map()).map(block).collect();
    }
    let mut all = Vec::new();
    for label in properties(&property.node) {
        for mut block in blocks(kind, label, labels - 1) {
            block.labels.insert(0, label.name.clone());
            all.push(block);
        }
    }
    all
}

/// Converts an object to a body. Without the provider's schema, nested blocks other than `dynamic` and its `content` are read
/// as attributes.
fn body(node: &Node) -> Body {
    let mut body = Body::default();
    for it in properties(node) {
        match it.name.as_str() {
            "dynamic" => body.blocks.extend(blocks("dynamic", it, 1)),
            "content" if node.get("for_each").is_some() => body.blocks.extend(blocks("content", it, 0)),
            _ => body.attributes.push(Attribute {
                name: it.name.clone(),
                at: it.at,
                expression: it.node.span,
                json: Some(it.node.clone()),
            }),
        }
    }
    body
}
