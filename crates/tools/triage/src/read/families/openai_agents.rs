//! A tool call in a `RunState` of the OpenAI Agents SDK, with its approval and progress.

use super::tool_calls::{APPROVAL_GRANTED, Call, REJECTED, RESULT, objects};
use super::{Again, Family, openai};
use crate::read::json::{Node, Object};
use crate::read::recognize::{DetectionReason, Item};
use crate::{Message, Place, System, WarningCode};
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

pub(super) const FAMILY: Family = Family {
    system: System::OpenAiAgents,
    name: "OpenAI Agents",
    recognizes,
    read,
    again: Again::NoTool,
    pieces: None,
};

/// The member in which a run keeps approvals and progress, beside the application's own data.
pub(super) const CONTEXT: &str = "context";

/// The member added to a call to say whether every call of its tool is approved.
const APPROVED_BY_NAME: &str = "approved_by_name";

/// The member added to a call to record how far it ran.
pub(super) const PROGRESS: &str = "tool_invocation";

/// How far a call had got when the run was saved.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Stage {
    NotStarted,
    Started,
    Completed,
}

pub(super) fn stage(progress: Node<'_>) -> Option<Stage> {
    let progress = progress.object("")?;
    match (progress.value("executed").as_deref(), progress.value("completed").as_deref()) {
        (_, Some("true")) => Some(Stage::Completed),
        (Some("true"), _) => Some(Stage::Started),
        (Some("false"), _) => Some(Stage::NotStarted),
        _ => None,
    }
}

pub(super) fn is_approval_item(object: &Object<'_>) -> bool {
    object.value("type").as_deref() == Some("tool_approval_item")
}

/// What a saved run records about its calls.
#[derive(Default)]
pub(super) struct Run<'a> {
    approved: Decided<'a>,
    rejected: Decided<'a>,
    progress: BTreeMap<String, Node<'a>>,
}

/// The call IDs and tool names that are approved, or those that are rejected.
#[derive(Default)]
struct Decided<'a> {
    calls: BTreeSet<Cow<'a, str>>,
    tools: BTreeSet<String>,
}

impl<'a> Run<'a> {
    /// Parses a saved run; `None` for other objects. Decisions are in `approvals`, by tool name, or in `function_tool_approvals`.
    pub(super) fn read(object: &Object<'a>) -> Option<Self> {
        object.raw("$schemaVersion")?;
        let context = object.object(CONTEXT)?;
        let mut run = Run::default();
        for (tool, decision) in context.object("approvals").iter().flat_map(Object::members) {
            run.decide(tool, decision.object(""));
        }
        for item in
            objects(context.get("function_tool_approvals").or_else(|| context.get("functionToolApprovals")))
        {
            let tool = item.value("tool_key").or_else(|| item.value("toolKey")).unwrap_or_default();
            run.decide(&tool, item.object("decision"));
        }
        let progress = context.object("tool_invocations").or_else(|| context.object("toolInvocations"));
        run.progress.extend(progress.iter().flat_map(Object::members).map(|(id, it)| (id.to_owned(), it)));
        Some(run)
    }

    fn decide(&mut self, tool: &str, decision: Option<Object<'a>>) {
        let Some(decision) = decision else { return };
        let is = |name: &str, value: &str| decision.value(name).as_deref() == Some(value);
        for (name, default, decided) in
            [("approved", "true", &mut self.approved), ("rejected", "false", &mut self.rejected)]
        {
            let ids = decision.get(name).and_then(Node::items).into_iter().flatten();
            decided.calls.extend(ids.filter_map(Node::scalar));
            if is(name, "true") || is("default_decision", default) {
                decided.tools.insert(tool.to_owned());
            }
        }
    }

    /// Adds the run's decision and progress to a call. A decision on the call takes precedence over one on its tool.
    pub(super) fn annotate(&self, id: &str, call: &mut Call<'a>) {
        let tool = call.tool.and_then(Node::scalar).unwrap_or_default();
        let (by_id, by_name) = (self.approved.calls.contains(id), self.approved.tools.contains(&*tool));
        call.added.push((APPROVED_BY_NAME, if by_name { Node::TRUE } else { Node::NULL }));
        if self.rejected.calls.contains(id) || self.rejected.tools.contains(&*tool) && !by_id {
            call.added.push((REJECTED, Node::TRUE));
        } else if by_id || by_name {
            call.added.push((APPROVAL_GRANTED, Node::TRUE));
        }
        call.added.extend(self.progress.get(id).map(|it| (PROGRESS, *it)));
    }
}

fn recognizes(item: &Item<'_>) -> Option<DetectionReason> {
    item.has_all(&["type", APPROVED_BY_NAME]).then(|| DetectionReason::fields("$schemaVersion"))
}

fn read(item: &Item<'_>, place: Place) -> Option<Message> {
    let call = item.json()?;
    let mut message = openai::record(item, place, System::OpenAiAgents)?;
    if call.get(APPROVED_BY_NAME).is_some() {
        message.warn(WarningCode::ApprovedByName, APPROVED_BY_NAME);
    }
    if let Some(progress) = call.object(PROGRESS) {
        match stage(progress.node()) {
            Some(Stage::Completed) if call.get(RESULT).is_none() => {
                message.not_dead(progress.found("completed"));
            }
            Some(Stage::Started) => {
                message.warn(WarningCode::ConsumerMayHaveRun, progress.path_of("completed"));
            }
            _ => {}
        }
    }
    Some(message)
}
