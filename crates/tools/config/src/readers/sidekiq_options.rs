//! The values that a Sidekiq option may have.
//!
//! A value is known only if the code that sets it certainly runs, and nothing that might change it follows.

use crate::fixes::edit::{Edit, Patch, Remedy};
use crate::input::source::Span;
use crate::parse::program::option;
use crate::readers::spelling::{Spelling, spellings};
use crate::rules::ignored_setting::{Cause, IgnoredSetting};
use crate::tree::{Member, Node, Value};

/// The most uncertain values that are kept for one option.
const MAX_VALUES: usize = 8;

/// The options of a job, and the config file's limit on retries.
const NAMES: &[Spelling; 4] = spellings!["retry", "dead", "queue", "max_retries"];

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
    /// The first entry that is meant for the option but has a name that Sidekiq does not read, with the right name.
    misnamed: Option<(Member, Timing, Spelling)>,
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
        for (spelling, setting) in NAMES.iter().zip([&mut self.retry, &mut self.dead, &mut self.queue]) {
            let name = spelling.0;
            let misnamed = hash.members().iter().find(|it| is_meant_as(name, it));
            setting.misnamed = setting.misnamed.take().or(misnamed.map(|it| (it.clone(), timing, *spelling)));
            // `retry: nil` disables retries.
            let nil = hash.members().iter().rfind(|it| it.name == name && name == "retry");
            let nil = nil.map(|it| Node { value: Value::Bool(false), span: it.node.span });
            if let Some(node) = option(hash, name).or(nil) {
                setting.set(node, timing);
            }
        }
    }

    /// Records a misspelled `max_retries` in a section of `sidekiq.yml`.
    pub(super) fn note_misnamed_limit(&mut self, section: &Node) {
        let misnamed = section.members().iter().find(|it| {
            it.name.contains("max") && !it.name.ends_with("max_retries") && is_meant_as("retry", it)
        });
        let misnamed = misnamed.map(|it| (it.clone(), Timing::Deferred, NAMES[3]));
        self.retry.misnamed = self.retry.misnamed.take().or(misnamed);
    }

    /// The options that are set only under a wrong name.
    pub(super) fn ignored(&self) -> impl Iterator<Item = IgnoredSetting> {
        [&self.retry, &self.dead, &self.queue].into_iter().filter(|it| it.is_empty()).filter_map(|setting| {
            let (member, timing, (name, message)) = setting.misnamed.as_ref()?;
            let span = Span { from: member.at, to: member.node.span.from, ..member.node.span };
            let edit = Edit { at: span, text: format!("{name}: ") };
            let patch =
                Patch::of(Remedy::UseValidValue, vec![edit], None).filter(|_| *timing == Timing::Certain);
            // Without a fix, the message gives the name.
            let cause = if patch.is_some() { Cause::Name } else { Cause::Misspelled(*message) };
            Some(IgnoredSetting { cause, span, patch })
        })
    }
}

/// Whether an entry has another name than `option`, but is at most one typo from a name that people give that option.
fn is_meant_as(option: &str, entry: &Member) -> bool {
    let name = entry.name.to_ascii_lowercase().replace(['_', '-', ':'], "");
    let names: &[&str] = match option {
        "retry" => &["retry", "retries", "maxretry", "maxretries"],
        // Many words are one letter from `dead`.
        "dead" if !name.starts_with('d') || entry.node.truth().is_none() => &[],
        "queue" if entry.node.truth().is_some() => &[],
        _ => &[option],
    };
    entry.name != option && names.iter().any(|it| strsim::osa_distance(&name, it) <= 1)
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
