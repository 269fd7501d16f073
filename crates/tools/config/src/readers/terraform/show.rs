//! Reads the output of `terraform show -json`, for a plan or a state.

use super::resource::{QUEUE, Resource, objects};
use crate::collect::CollectTree as _;
use crate::parse::expression::{member, string, unknown};
use crate::tree::{Node, Value};
use std::collections::BTreeMap;

/// How many variables and outputs are followed for one value.
const MAX_HOPS: usize = 64;

pub(super) fn root_module(root: &Node) -> Option<&Node> {
    root.get("format_version")?;
    root.get("planned_values").or(root.get("values"))?.get("root_module")
}

fn items<'a>(node: &'a Node, name: &str) -> &'a [Node] {
    node.get(name).map_or(&[], Node::items)
}

fn text<'a>(node: &'a Node, name: &str) -> &'a str {
    node.get(name).and_then(Node::text).unwrap_or_default()
}

/// Splits an address at the dots outside of its keys.
fn segments(address: &str) -> Vec<&str> {
    let mut is_key = false;
    let is_separator = |it| {
        is_key = it == '[' || is_key && it != ']';
        it == '.' && !is_key
    };
    address.split(is_separator).collect()
}

fn without_key(segment: &str) -> &str {
    segment.split_once('[').map_or(segment, |(name, _)| name)
}

struct Plan<'a> {
    root: &'a Node,
    /// The resource instances, by address.
    instances: BTreeMap<&'a str, &'a Node>,
}

pub(super) fn resources(root: &Node) -> Vec<Resource<'_>> {
    let mut plan = Plan { root, instances: BTreeMap::new() };
    let mut pending = Vec::from_iter(root_module(root));
    while let Some(module) = pending.pop() {
        let managed = items(module, "resources").iter().filter(|it| text(it, "mode") != "data");
        plan.instances.extend(managed.map(|it| (text(it, "address"), it)));
        pending.extend(items(module, "child_modules"));
    }
    let changes = items(root, "resource_changes").iter();
    let unknowns: BTreeMap<_, _> = changes
        .filter_map(|it| Some((text(it, "address"), it.at(&["change", "after_unknown"])?)))
        .collect_tree();
    plan.instances
        .iter()
        .filter_map(|(address, it)| plan.resource(address, it, unknowns.get(address).copied()))
        .collect()
}

impl<'a> Plan<'a> {
    fn resource(&self, address: &str, instance: &'a Node, unknowns: Option<&Node>) -> Option<Resource<'a>> {
        let (kind, path) = (text(instance, "type"), segments(address));
        let (module, _) = path.split_last_chunk::<2>()?;
        let name = format!("{kind}.{}", text(instance, "name"));
        let declaration = self
            .module(module)
            .and_then(|it| items(it, "resources").iter().find(|it| text(it, "address") == name));
        let mut values =
            Node { value: instance.get("values")?.value.clone(), span: instance.get("address")?.span };
        let key = instance.get("index").and_then(|it| it.text().map(|it| format!("\"{it}\"")).or(string(it)));
        let resolve = |expression: &Node| {
            self.target(
                module,
                expression,
                declaration.and_then(|it| it.get("for_each_expression")),
                key.as_deref(),
            )
        };
        match declaration {
            Some(declaration) => {
                complete(&mut values, declaration.get("expressions"), unknowns, address, &resolve);
            }
            // Without the configuration, any unknown argument may be set.
            None => complete(&mut values, unknowns, unknowns, address, &resolve),
        }
        Some(Resource {
            kind,
            address: address.to_owned(),
            values,
            site: None,
            assumed: Vec::new(),
            guards: Vec::new(),
        })
    }

    /// The configuration of the module at a path such as `module.a[0].module.b`.
    fn module(&self, path: &[&str]) -> Option<&'a Node> {
        let root = self.root.at(&["configuration", "root_module"])?;
        path.iter()
            .skip(1)
            .step_by(2)
            .try_fold(root, |it, name| it.at(&["module_calls", without_key(name), "module"]))
    }

    /// The only queue or function that an expression refers to, through module inputs and outputs.
    fn target(
        &self,
        module: &[&str],
        expression: &Node,
        for_each: Option<&Node>,
        key: Option<&str>,
    ) -> Option<String> {
        let mut pending = vec![(module.to_vec(), expression)];
        let mut found = Vec::new();
        for _ in 0..MAX_HOPS {
            let Some((module, expression)) = pending.pop() else { break };
            let mut previous = "";
            for reference in items(expression, "references").iter().filter_map(Node::text) {
                // Terraform lists each reference's prefixes after it; skip those.
                if std::mem::replace(&mut previous, reference)
                    .strip_prefix(reference)
                    .is_some_and(|it| it.starts_with(['.', '[']))
                {
                    continue;
                }
                match (segments(reference).as_slice(), module.as_slice()) {
                    (["each", "value", "arn" | "id" | "url"], _) => {
                        pending.extend(for_each.map(|it| (module.clone(), it)));
                    }
                    (["var", name, ..], [parent @ .., _, call]) => {
                        let path = ["module_calls", without_key(call), "expressions", without_key(name)];
                        pending.extend(
                            self.module(parent).and_then(|it| it.at(&path)).map(|it| (parent.to_vec(), it)),
                        );
                    }
                    (["module", call, output, ..], _) => {
                        let child = [module.as_slice(), &["module", call]].concat();
                        let output = self
                            .module(&child)
                            .and_then(|it| it.at(&["outputs", without_key(output), "expression"]));
                        pending.extend(output.map(|it| (child, it)));
                    }
                    ([kind, name, ..], _) if *kind == QUEUE || kind.starts_with("aws_lambda") => {
                        let address = [module.as_slice(), &[kind, name]].concat().join(".");
                        // A computed index is not in the plan; it is taken to be the referrer's own.
                        let candidates = [format!("{address}[{}]", key.unwrap_or("0")), address];
                        found.extend(
                            candidates.into_iter().find(|it| self.instances.contains_key(it.as_str())),
                        );
                    }
                    _ => {}
                }
            }
        }
        found.dedup();
        found.pop().filter(|_| found.is_empty() && pending.is_empty())
    }
}

/// Adds the arguments that are configured but known only after apply, which a plan's values omit.
fn complete(
    values: &mut Node,
    expressions: Option<&Node>,
    unknowns: Option<&Node>,
    address: &str,
    resolve: &dyn Fn(&Node) -> Option<String>,
) {
    let span = values.span;
    let Value::Map(members) = &mut values.value else { return };
    for argument in expressions.map_or(&[][..], Node::members) {
        let (name, expression) = (argument.name.as_str(), &argument.node);
        let unknowns = unknowns.and_then(|it| it.get(name));
        let is_unknown = unknowns.and_then(Node::truth) == Some(true);
        match members
            .iter_mut()
            .find(|it| it.name == name)
            .map(|it| &mut it.node.value)
            .filter(|_| !is_unknown)
        {
            Some(Value::List(blocks)) => {
                for (index, block) in blocks.iter_mut().enumerate() {
                    // The configuration omits `dynamic` blocks.
                    let unknowns = unknowns.and_then(|it| it.items().get(index));
                    complete(block, objects(expression).get(index).or(unknowns), unknowns, address, resolve);
                }
            }
            Some(_) => {}
            None if expression.truth() == Some(false) => {}
            None => {
                let node = match (expression.get("constant_value"), resolve(expression)) {
                    (Some(constant), _) => constant.clone(),
                    (_, Some(dlq)) if name == "redrive_policy" => {
                        let count = unknown(format!("{address}.maxReceiveCount"), span);
                        Node {
                            value: Value::Map(vec![
                                member("deadLetterTargetArn", unknown(dlq, span)),
                                member("maxReceiveCount", count),
                            ]),
                            span,
                        }
                    }
                    (_, Some(target)) => unknown(target, span),
                    _ => {
                        let reference = items(expression, "references").first().and_then(Node::text);
                        unknown(
                            reference.map_or_else(|| format!("{name} (known after apply)"), str::to_owned),
                            span,
                        )
                    }
                };
                members.push(member(name, node));
            }
        }
    }
}
