//! Indexes of policies and bindings, so that a queue is compared only with those that may concern it.

use super::rabbitmq_broker::{field, is_placeholder, vhost};
use crate::collect::CollectTree as _;
use crate::readers::pattern::{Pattern, RegexEngine, literal_prefix};
use crate::tree::Node;
use std::collections::{BTreeMap, BTreeSet};

/// Every policy, with its compiled pattern.
#[derive(Default)]
pub(super) struct Policies<'a> {
    all: Vec<(&'a Node, Pattern<'a>)>,
    names: BTreeSet<&'a str>,
    /// Indexes into `all`, by virtual host and by the text that every matching name starts with.
    by_prefix: BTreeMap<&'a str, BTreeMap<String, Vec<usize>>>,
    prefix_lengths: BTreeSet<usize>,
}

impl<'a> Policies<'a> {
    pub(super) fn new(nodes: &'a [Node], regex: RegexEngine) -> Self {
        let mut policies = Policies::default();
        for (index, node) in nodes.iter().enumerate() {
            let source = node.get("pattern").and_then(Node::text);
            let pattern = source.map_or(Pattern::Unsupported, |it| Pattern::new(it, regex));
            // Only a `Linear` pattern is indexed by its prefix, because any other may need a question for any name.
            let linear = source.filter(|_| matches!(pattern, Pattern::Linear(_)));
            let prefix = linear.map_or_default(literal_prefix);
            policies.prefix_lengths.insert(prefix.len());
            policies.by_prefix.entry(vhost(node)).or_default().entry(prefix).or_default().push(index);
            policies.names.insert(field(node, "name"));
            policies.all.push((node, pattern));
        }
        policies
    }

    pub(super) fn nodes(&self) -> impl Iterator<Item = &'a Node> {
        self.all.iter().map(|(node, _)| *node)
    }

    pub(super) fn has_name(&self, name: &str) -> bool {
        self.names.contains(name)
    }

    /// The policies of a virtual host that may match a name, in file order.
    pub(super) fn candidates(
        &self,
        host: &str,
        name: &str,
    ) -> impl Iterator<Item = &(&'a Node, Pattern<'a>)> {
        let by_prefix = self.by_prefix.get(host);
        let prefixes = self.prefix_lengths.range(..=name.len()).filter_map(|length| name.get(..*length));
        let indexes: BTreeSet<_> =
            prefixes.filter_map(|it| by_prefix?.get(it)).flatten().copied().collect_tree();
        indexes.into_iter().map(|it| &self.all[it])
    }
}

/// The bindings from one exchange.
#[derive(Default)]
pub(super) struct Bindings<'a> {
    pub(super) all: Vec<&'a Node>,
    /// Indexes into `all`, by routing key.
    literal: BTreeMap<&'a str, Vec<usize>>,
    /// The indexes of those with a wildcard or a placeholder.
    patterns: Vec<usize>,
}

impl<'a> Bindings<'a> {
    pub(super) fn push(&mut self, binding: &'a Node) {
        let key = field(binding, "routing_key");
        let is_pattern = key.contains(['*', '#']) || is_placeholder(key);
        let indexes = if is_pattern { &mut self.patterns } else { self.literal.entry(key).or_default() };
        indexes.push(self.all.len());
        self.all.push(binding);
    }

    /// The bindings that may match one of the routing keys, in file order.
    pub(super) fn candidates(&self, exchange_type: &str, keys: Option<&[&str]>) -> Vec<&'a Node> {
        let Some(keys) = keys.filter(|_| matches!(exchange_type, "direct" | "topic")) else {
            return self.all.clone();
        };
        let literal = keys.iter().filter_map(|it| self.literal.get(it)).flatten();
        let indexes: BTreeSet<_> = literal.chain(&self.patterns).copied().collect_tree();
        indexes.into_iter().map(|it| self.all[it]).collect()
    }
}
