//! A call that adds a BullMQ job to a queue that could not be identified, such as one that comes through a wrapper.

use crate::expression::unknown;
use crate::program::{Given, Statement, option, spread};
use crate::source::{SourceFile, Span};
use crate::spelling::{Spelling, misspelled, spellings};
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
    Possible,
}

/// Whether a `removeOnFail` may delete failed jobs at once or by their age.
pub(super) fn may_delete(removal: Option<&Node>) -> bool {
    let keeps = |count: &Node| count.thousandths() > Some(0);
    removal.is_some_and(|it| match it.members() {
        [only] => only.name != "count" || !keeps(&only.node),
        _ => it.value != Value::Bool(false) && !keeps(it),
    })
}

fn stem(name: &str) -> String {
    name.to_ascii_lowercase().replace(['_', '-', '#'], "").replace("queue", "")
}

impl UnlinkedAdd {
    /// Returns `None` if nothing suggests that this `add` is a queue's, or no rule reads its options.
    /// `has_library` is whether its file imports BullMQ.
    pub(super) fn new(
        file: &SourceFile,
        call: &Statement,
        variable: &str,
        options: Node,
        has_library: bool,
    ) -> Option<Self> {
        let callee = file.text().get(call.whole.from..call.span.to).unwrap_or_default();
        let has_job_name =
            matches!(&call.given, Given::Call(listed, _) if listed.first().and_then(Node::text).is_some());
        let is_job = JOB_OPTIONS.iter().any(|it| options.get(it.0).is_some())
            || callee.to_ascii_lowercase().contains("queue")
            || (has_library && has_job_name);
        let call = UnlinkedAdd { variable: variable.to_owned(), span: call.span, options };
        let matters = option(&call.options, "attempts").is_some()
            || call.options.get("removeOnFail").is_some()
            || call.is_misspelled();
        (is_job && matters).then_some(call)
    }

    /// Whether the variable is named after a queue, as `mailQueue` is after `mail` or `MAIL_QUEUE`.
    pub(super) fn is_named_after(&self, queue: &str) -> bool {
        !self.has_plain_name() && stem(&self.variable) == stem(queue)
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
