//! Records where the value of each reference is defined, so that a fix changes the definition.

use super::override_trail::OverrideTrail;
use crate::Caveat;
use crate::input::source::{FileId, Span};
use crate::readers::aws::MAX_INPUTS;
use crate::tree::{DEEPEST, Node};
use std::collections::BTreeMap;
use std::ops::Range;

/// How many values references may expand to, so that a small file cannot grow without limit.
const MAX_EXPANSION: usize = 200_000;

#[derive(Default)]
pub(crate) struct Origins {
    definitions: BTreeMap<(FileId, usize), Span>,
    /// The references whose value a deployment can override, each with its part of `defaults_used`.
    overridable: BTreeMap<(FileId, usize), Range<usize>>,
    /// Each use of a parameter's default, a variable's fallback or the default stage so far.
    pub(crate) defaults_used: Vec<Caveat>,
    pub(crate) trail: OverrideTrail,
    expanded: usize,
}

impl Origins {
    /// Moves `value` to the span of its reference, and records where it was defined.
    /// `defaults_before` is the length of `defaults_used` before the reference was evaluated.
    pub(crate) fn substitute(&mut self, usage: Span, value: Node, defaults_before: usize) -> Node {
        if value.span != usage {
            self.definitions.insert((usage.file, usage.from), value.span);
        }
        if self.defaults_used.len() > defaults_before {
            self.overridable.insert((usage.file, usage.from), defaults_before..self.defaults_used.len());
        }
        Node { span: usage, ..value }
    }

    /// Counts the expansion of a node, and returns whether it is within the limit.
    pub(crate) fn may_expand(&mut self, node: &Node) -> bool {
        if !self.is_exhausted() {
            self.expanded += node.weight();
        }
        !self.is_exhausted()
    }

    pub(super) fn is_exhausted(&self) -> bool {
        self.expanded >= MAX_EXPANSION
    }

    pub(super) fn definition(&self, usage: Span) -> Span {
        let chain =
            std::iter::successors(Some(usage), |it| self.definitions.get(&(it.file, it.from)).copied());
        chain.take(DEEPEST as usize).last().unwrap_or(usage)
    }

    pub(super) fn is_overridable(&self, usage: Span) -> bool {
        self.overridable.contains_key(&(usage.file, usage.from))
    }

    /// The defaults that a reference was resolved with.
    pub(super) fn assumed(&self, usage: Span) -> impl Iterator<Item = &Caveat> {
        let range = self.overridable.get(&(usage.file, usage.from)).cloned().unwrap_or_default();
        self.defaults_used[range].iter().take(MAX_INPUTS)
    }
}
