//! A tool call in a saved run of OpenAI's agents' kit (`RunState`), with how far it is and what the approval was for.

use super::tool_calls::{Call, RESULT};
use super::{Again, Family, openai};
use crate::json::{Node, Object};
use crate::recognize::{DetectionReason, Item};
use crate::veto::Veto;
use crate::{Message, Place, System, WarningCode};
use std::borrow::Cow;
use std::collections::BTreeSet;

pub(super) const FAMILY: Family = Family {
    system: System::OPENAI_AGENTS,
    name: "OpenAI Agents",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

/// Where a run keeps approvals and progress, beside what belongs to the program.
pub(super) const CONTEXT: &str = "context";

/// The member of a call that says whether every call of its tool is approved.
pub(super) const APPROVED: &str = "approved_by_name";

/// The member of a call that says that a person rejected it.
pub(super) const REJECTED: &str = "rejected";

/// The member of a call that says how far it is.
pub(super) const PROGRESS: &str = "tool_invocation";

/// The most tools whose approvals are looked at: each call asks for that of its own.
const MOST_TOOLS: usize = 256;

/// What a saved run says of approvals, by tool, and of progress, by call.
type Run<'a> = (Option<Object<'a>>, Vec<(Cow<'a, str>, Node<'a>)>);

/// The approvals and the progress of a saved run; `None` for any other object.
pub(super) fn run<'a>(object: &Object<'a>) -> Option<Run<'a>> {
    let context = object.object(CONTEXT).filter(|_| object.has("$schemaVersion"))?;
    let approvals = context.object("approvals").filter(|it| it.members().count() <= MOST_TOOLS);
    let progress = context.object("tool_invocations").or_else(|| context.object("toolInvocations"));
    let progress = progress.map(|it| it.members().map(|(id, node)| (id.to_owned().into(), node)).collect());
    Some((approvals, progress.unwrap_or_default()))
}

/// Whether the tool of a call is approved whatever its arguments are; a list approves the calls that it names.
pub(super) fn approved<'a>(approvals: Option<&Object<'a>>, call: &Call<'a>) -> Node<'a> {
    let is_by_name = || {
        let tool = call.says[0]?.scalar()?;
        approvals?.object(&tool)?.value("approved").map(|it| it == "true")
    };
    if is_by_name() == Some(true) { Node::TRUE } else { Node::NULL }
}

/// The calls and tools that a person rejected in a saved run.
#[derive(Default)]
pub(super) struct Rejections {
    calls: BTreeSet<String>,
    tools: BTreeSet<String>,
    /// Calls approved by ID, which are exempt from a rejection of their tool.
    approved_calls: BTreeSet<String>,
}

impl Rejections {
    /// Reads both layouts: `approvals` by tool name, and the list `function_tool_approvals`.
    pub(super) fn of(run: &Object<'_>) -> Self {
        let mut found = Rejections::default();
        let Some(context) = run.object(CONTEXT) else { return found };
        if let Some(approvals) = context.object("approvals") {
            for (tool, decision) in approvals.members() {
                found.add(tool, decision.object(""));
            }
        }
        let listed = context.get("function_tool_approvals").or_else(|| context.get("functionToolApprovals"));
        for item in listed.and_then(Node::items).into_iter().flatten().filter_map(|it| it.object("")) {
            let tool = item.value("tool_key").or_else(|| item.value("toolKey")).unwrap_or_default();
            found.add(&tool, item.object("decision"));
        }
        found
    }

    fn add(&mut self, tool: &str, decision: Option<Object<'_>>) {
        let Some(decision) = decision else { return };
        for (name, calls) in [("rejected", &mut self.calls), ("approved", &mut self.approved_calls)] {
            let ids = decision.get(name).and_then(Node::items).into_iter().flatten();
            calls.extend(ids.filter_map(Node::scalar).map(Cow::into_owned));
        }
        let is = |name: &str, value: &str| decision.value(name).as_deref() == Some(value);
        if is("rejected", "true") || is("default_decision", "false") {
            self.tools.insert(tool.to_owned());
        }
    }

    pub(super) fn covers(&self, id: &str, call: &Call<'_>) -> bool {
        let is_tool_rejected =
            call.says[0].and_then(Node::scalar).is_some_and(|it| self.tools.contains(&*it));
        self.calls.contains(id) || is_tool_rejected && !self.approved_calls.contains(id)
    }
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    item.has_all(&["type", APPROVED]).then(|| DetectionReason::fields("$schemaVersion"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let object = item.json()?;
    recognizes(item)?;
    let mut record = openai::record(item, place, System::OPENAI_AGENTS)?;
    if object.get(APPROVED).is_some() {
        record.warn(WarningCode::APPROVED_BY_NAME, APPROVED);
    }
    record.veto(Veto::Rejected, object.found(REJECTED).map(|it| it.path));
    if let Some(progress) = object.object(PROGRESS) {
        let is = |name: &str| progress.value(name).as_deref() == Some("true");
        if is("completed") && object.get(RESULT).is_none() {
            record.not_dead(progress.found("completed"));
        }
        if is("executed") && !is("completed") {
            record.warn(WarningCode::CONSUMER_MAY_HAVE_RUN, progress.path_of("completed"));
        }
    }
    Some(record)
}
