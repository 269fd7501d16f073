//! A resource instance with evaluated arguments, from a configuration, a plan or a state.

use super::files::Module;
use crate::Caveat;
use crate::input::source::Span;
use crate::parse::expression::{is_unknown, member};
use crate::parse::hcl::Block;
use crate::tree::{Node, Value};

pub(super) const QUEUE: &str = "aws_sqs_queue";
pub(super) const FUNCTION: &str = "aws_lambda_function";
pub(super) const MAPPING: &str = "aws_lambda_event_source_mapping";
pub(super) const INVOKE_CONFIG: &str = "aws_lambda_function_event_invoke_config";
pub(super) const PERMISSION: &str = "aws_lambda_permission";

#[derive(Clone)]
pub(super) struct Resource<'a> {
    /// The resource type, or the kind of any other block.
    pub(super) kind: &'a str,
    /// Such as `module.billing.aws_sqs_queue.jobs.KEY`.
    pub(super) address: String,
    /// An object, in which nested blocks are lists of objects. Its span is the resource's.
    pub(super) values: Node,
    /// `None` in a plan or state, which has no fixes.
    pub(super) site: Option<Site<'a>>,
    /// The root module's variables that its settings or its instances depend on.
    pub(super) assumed: Vec<Caveat>,
    /// Its unknown `count` or `for_each`, and those of the module calls around it.
    pub(super) guards: Vec<Guard>,
}

/// A `count` or `for_each` whose value is unknown, so that the block may have no instance, or many.
#[derive(Clone)]
pub(super) struct Guard {
    /// The name of the unknown value.
    pub(super) name: String,
    /// Blocks with the same key have the same instances.
    pub(super) key: String,
}

/// Where a resource is declared.
#[derive(Clone, Copy)]
pub(super) struct Site<'a> {
    pub(super) block: &'a Block,
    pub(super) module: &'a Module,
    /// The call of `module`, unless that is the root.
    pub(super) call: Option<&'a Block>,
    pub(super) arguments: Arguments,
}

impl<'a> Site<'a> {
    /// If a definition is the default of a variable that the module's call omits: that call and the variable.
    pub(super) fn omitted_input(self, definition: Span) -> Option<(&'a Block, &'a str)> {
        let call = self.call?;
        let is_default =
            |it: &&Block| it.body.attribute("default").is_some_and(|it| it.expression == definition);
        let name = self.module.blocks_of("var.").find(is_default)?.labels.first()?;
        call.body.attribute(name).is_none().then_some((call, name))
    }
}

/// How a block's arguments relate to the resource's.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Arguments {
    /// The block accepts all of them, with this prefix.
    Prefixed(&'static str),
    /// They are the members of an object within the block.
    Nested,
    /// The block calls an unknown module, which may accept only the arguments that the call already has.
    Closed,
}

impl Resource<'_> {
    /// The name of the unknown value, if any, that decides whether this resource exists when `owner` does.
    pub(super) fn condition(&self, owner: &Resource) -> Option<&str> {
        let mut guards = self.guards.iter();
        guards.find(|guard| owner.guards.iter().all(|it| it.key != guard.key)).map(|it| it.name.as_str())
    }

    /// The names of the arguments and nested blocks, as written. A module call has none, because a module names its own inputs.
    pub(super) fn keys(&self) -> impl Iterator<Item = (&str, Span)> {
        self.site.iter().filter(|it| it.block.kind == "resource").flat_map(|Site { block, .. }| {
            let arguments = block.body.attributes.iter().map(|it| (it.name.as_str(), it.expression));
            arguments.chain(block.body.blocks.iter().map(|it| (it.kind.as_str(), it.span)))
        })
    }

    pub(super) fn set(&mut self, name: &str, node: Node) {
        if let Value::Map(members) = &mut self.values.value {
            members.retain(|it| it.name != name);
            members.push(member(name, node));
        }
    }

    /// An argument within nested blocks. An unknown block makes it unknown.
    pub(super) fn nested(&self, path: &[&str]) -> Option<&Node> {
        let found = path.iter().try_fold(&self.values, |node, name| {
            if is_unknown(node) { Some(node) } else { objects(node.get(name)?).first() }
        });
        found.filter(|it| it.text() != Some(""))
    }
}

/// The instances of a nested block, which is written as one object or as a list of them.
pub(super) fn objects(node: &Node) -> &[Node] {
    if let Value::List(items) = &node.value { items } else { std::slice::from_ref(node) }
}

/// Whether an argument, block or output is named after a destination for failed messages.
pub(super) fn names_dlq(name: &str) -> bool {
    let name = name.to_ascii_lowercase().replace(['_', '-'], "");
    ["deadletter", "dlq", "onfailure", "failuredestination"].iter().any(|it| name.contains(it))
        && !["source", "allow", "with"].iter().any(|it| name.contains(it))
}
