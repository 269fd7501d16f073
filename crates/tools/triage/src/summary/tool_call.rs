//! The summary of an agent run: each tool call with its outcome, and which calls repeat an earlier one.

use crate::read::call_outcome::{compact, comparable};
use crate::read::families::tool_calls::SYSTEMS;
use crate::{Analysis, Message, Part, WarningCode};
use serde::Serialize;
use std::collections::BTreeMap;

/// What an export shows of a tool call's outcome.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum CallOutcome {
    /// The tool returned a result that is not an error. It may still be a refusal, such as a declined payment.
    HasResult,
    /// The tool raised or returned an error.
    Failed,
    /// The caller stopped waiting.
    TimedOut,
    /// The caller cancelled the call.
    Cancelled,
    /// The export has no result.
    NoResult,
    /// The call awaits approval and had not run when the export was saved.
    AwaitingApproval,
    /// The call is approved and had not run when the export was saved.
    Approved,
    /// The run paused for input, possibly after the tool had started.
    Paused,
    /// Approval was refused.
    Rejected,
}

impl CallOutcome {
    /// Whether the side effect may or may not have happened. A tool can fail after its side effect.
    pub fn has_unknown_effect(self) -> bool {
        matches!(self, Self::Failed | Self::TimedOut | Self::Cancelled | Self::NoResult | Self::Paused)
    }
}

/// One tool call of an agent run. Its text is not redacted.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct ToolCall {
    /// Its message number, from 1.
    pub number: u32,
    /// The tool's name.
    pub tool: Option<String>,
    /// The arguments, without white space if they are JSON.
    pub arguments: Option<String>,
    /// The outcome.
    pub outcome: CallOutcome,
    /// The error, or the reason for a rejection.
    pub error: Option<String>,
    /// The thread or conversation.
    pub thread: Option<String>,
    /// The number of the first call with the same tool and arguments, if that is an earlier one.
    pub repeats: Option<u32>,
    /// See [`CallOutcome::has_unknown_effect`].
    pub unknown_effect: bool,
    /// Whether every call of the tool is approved, whatever its arguments.
    pub approved_by_name: bool,
}

impl ToolCall {
    fn new(message: &Message) -> Option<Self> {
        let outcome = message.call_outcome?;
        let origin = |part| message.source.iter().find(|it| it.part == part).map(|it| it.value.clone());
        Some(ToolCall {
            number: message.place.number,
            tool: origin(Part::Function),
            arguments: message.body().map(|body| compact(&String::from_utf8_lossy(&body.bytes))),
            outcome,
            error: message.failure.message.as_ref().map(|it| it.value.clone()),
            thread: origin(Part::Workflow),
            repeats: None,
            unknown_effect: outcome.has_unknown_effect(),
            approved_by_name: message.warnings.iter().any(|it| it.code == WarningCode::ApprovedByName),
        })
    }
}

impl Analysis<'_> {
    /// The selected messages that are tool calls. Repeats are found across all inputs.
    pub fn tool_calls(&self) -> Vec<ToolCall> {
        let mut first_calls = BTreeMap::new();
        let mut calls = Vec::new();
        for (index, _) in self.rows().iter().enumerate().filter(|(_, row)| SYSTEMS.contains(&row.system())) {
            let Some(mut call) = self.message(index).and_then(|it| ToolCall::new(&it.message)) else {
                continue;
            };
            if let Some(arguments) = &call.arguments {
                let key = (call.tool.clone(), comparable(arguments.as_bytes()));
                let first = *first_calls.entry(key).or_insert(call.number);
                call.repeats = (first != call.number).then_some(first);
            }
            if self.selection().contains(&index) {
                calls.push(call);
            }
        }
        calls
    }
}
