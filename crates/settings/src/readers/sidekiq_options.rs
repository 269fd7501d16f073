//! The values that a Sidekiq option may have.
//!
//! A value is known only if the code that sets it certainly runs, and nothing that might change it follows.

use crate::program::option;
use crate::tree::{Node, Value};

/// The most uncertain values that are kept for one option.
const MAX_VALUES: usize = 8;

/// When a statement runs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Timing {
    /// Whenever its file is loaded.
    Certain,
    /// While its file is loaded, or not at all.
    Conditional,
    /// At any time, or not at all.
    Deferred,
}

/// The assignments of one option in one place, such as a class.
#[derive(Default)]
pub(super) struct Setting {
    certain: Option<Node>,
    /// The assignments that may not run, except those that the certain one replaces.
    uncertain: Vec<(Timing, Node)>,
}

impl Setting {
    pub(super) fn set(&mut self, node: Node, timing: Timing) {
        if timing == Timing::Certain {
            self.uncertain.retain(|it| it.0 == Timing::Deferred);
            self.certain = Some(node);
        } else if self.uncertain.len() >= MAX_VALUES {
            let unknown = Node { value: Value::Unknown("options".to_owned()), ..node };
            self.uncertain[MAX_VALUES - 1] = (Timing::Deferred, unknown);
        } else if self.uncertain.iter().all(|it| (it.0, &it.1.value) != (timing, &node.value)) {
            self.uncertain.push((timing, node));
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.certain.is_none() && self.uncertain.is_empty()
    }
}

/// The options of a class, of its callers or of all jobs.
#[derive(Default)]
pub(super) struct Options {
    pub(super) retry: Setting,
    pub(super) dead: Setting,
    pub(super) queue: Setting,
}

impl Options {
    pub(super) fn merge(&mut self, hash: &Node, timing: Timing) {
        for (name, setting) in
            [("retry", &mut self.retry), ("dead", &mut self.dead), ("queue", &mut self.queue)]
        {
            // `retry: nil` disables retries.
            let nil = hash.members().iter().rfind(|it| it.name == name && name == "retry");
            let nil = nil.map(|it| Node { value: Value::Bool(false), span: it.node.span });
            if let Some(node) = option(hash, name).or(nil) {
                setting.set(node, timing);
            }
        }
    }
}

/// The possible values of an option.
pub(super) struct Values<'a> {
    /// The value if no uncertain assignment runs. `None` is Sidekiq's default.
    pub(super) certain: Option<&'a Node>,
    /// The other values.
    pub(super) uncertain: Vec<&'a Node>,
}

impl<'a> Values<'a> {
    /// Collects the possible values from `settings`, which are in descending precedence.
    pub(super) fn of(settings: impl IntoIterator<Item = &'a Setting>) -> Self {
        let mut values = Values { certain: None, uncertain: Vec::new() };
        for setting in settings {
            values.uncertain.extend(setting.uncertain.iter().map(|it| &it.1));
            values.certain = setting.certain.as_ref();
            if values.certain.is_some() {
                break;
            }
        }
        let certain = values.certain.map(|it| &it.value);
        values.uncertain.retain(|it| Some(&it.value) != certain);
        values
    }

    /// The value; an unknown one called `name` if an uncertain assignment may change it. `None` is Sidekiq's default.
    pub(super) fn node(&self, name: &str) -> Option<Node> {
        let unknown = |it: &&Node| Node { value: Value::Unknown(name.to_owned()), span: it.span };
        self.uncertain.first().map(unknown).or_else(|| self.certain.cloned())
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &'a Node> {
        self.uncertain.iter().copied().chain(self.certain)
    }
}
