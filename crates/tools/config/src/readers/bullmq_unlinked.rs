//! A call that adds a BullMQ job to a queue that could not be identified, such as one that comes through a wrapper.

use crate::input::source::{SourceFile, Span};
use crate::parse::expression::unknown;
use crate::parse::program::{Statement, option, spread};
use crate::readers::spelling::{Spelling, misspelled, spellings};
use crate::tree::{Node, Value};

pub(super) const JOB_OPTIONS: &[Spelling] = spellings!["attempts", "backoff", "removeOnFail"];

pub(super) struct UnlinkedAdd {
    /// The variable that holds the queue.
    pub(super) variable: String,
    pub(super) span: Span,
    pub(super) options: Node,
}

/// How an unlinked call relates to a queue that it may be for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Link {
    /// It is the only one that fits the variable's name, and reports all of the call's findings.
    Presumed,
    /// None fits, or several do. It is the nearest, and reports the call's misspellings.
    Nearest,
}

/// Whether a `removeOnFail` may delete failed jobs at once or by their age.
pub(super) fn may_delete(removal: Option<&Node>) -> bool {
    let keeps = |count: &Node| count.thousandths() > Some(0);
    removal.is_some_and(|it| match it.members() {
        [only] => only.name != "count" || !keeps(&only.node),
        _ => it.value != Value::Bool(false) && !keeps(it),
    })
}

/// A name without what may differ between a queue and its variable, such as `MAIL_QUEUE` and `mailQueue`.
pub(super) fn stem(name: &str) -> String {
    name.to_ascii_lowercase().replace(['_', '-', '#'], "").replace("queue", "")
}

fn is_named_like_queue(file: &SourceFile, call: &Statement) -> bool {
    let callee = file.text().get(call.whole.from..call.span.to).unwrap_or_default();
    callee.to_ascii_lowercase().contains("queue")
}

/// Removes the keys that resemble job options from the argument of an `add` that may not be a queue's, and so may be a payload.
/// If the call is named like a queue's, one that resembles `attempts` makes the attempts unknown.
pub(super) fn without_misspellings(file: &SourceFile, call: &Statement, mut options: Node) -> Node {
    let may_set_attempts = options.get("attempts").is_none() && is_named_like_queue(file, call);
    if let Value::Map(members) = &mut options.value {
        members.retain_mut(|member| match misspelled(&member.name, JOB_OPTIONS) {
            Some(("attempts", _)) if may_set_attempts => {
                member.node = unknown(format!("{}.attempts", call.receiver()), member.node.span);
                "attempts".clone_into(&mut member.name);
                true
            }
            resembled => resembled.is_none(),
        });
    }
    options
}

impl UnlinkedAdd {
    /// Returns `None` if nothing suggests that this `add` is a queue's, or no rule reads its options.
    /// `is_known_queue` is whether the files establish that it is.
    pub(super) fn new(
        file: &SourceFile,
        call: &Statement,
        variable: &str,
        options: Node,
        is_known_queue: bool,
    ) -> Option<Self> {
        let is_job = is_known_queue
            || JOB_OPTIONS.iter().any(|it| options.get(it.0).is_some())
            || is_named_like_queue(file, call);
        let call = UnlinkedAdd { variable: variable.to_owned(), span: call.span, options };
        let matters = option(&call.options, "attempts").is_some()
            || call.options.get("removeOnFail").is_some()
            || call.is_misspelled();
        (is_job && matters).then_some(call)
    }

    /// Whether the variable is called just `queue`, and so may be any.
    pub(super) fn has_plain_name(&self) -> bool {
        stem(&self.variable).is_empty()
    }

    pub(super) fn is_misspelled(&self) -> bool {
        self.options.members().iter().any(|it| misspelled(&it.name, JOB_OPTIONS).is_some())
    }

    /// The options to check as a job of the linked queue, if they may delete failures. The queue's defaults may not apply to it.
    pub(super) fn job(&self, link: Link) -> Option<Node> {
        (link == Link::Presumed && may_delete(self.options.get("removeOnFail"))).then(|| {
            let members =
                [unknown("defaultJobOptions", self.span), self.options.clone()].map(spread).concat();
            Node { value: Value::Map(members), span: self.options.span }
        })
    }
}
