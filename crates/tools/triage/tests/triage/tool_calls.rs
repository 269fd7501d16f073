//! Tests the parsing of tool calls in dumps from agent frameworks.

use lifecycle::Gate;
use serde_json::{Value, json};
use triage::CallOutcome::{
    Approved, AwaitingApproval, Failed, HasResult, NoResult, Paused, Rejected, TimedOut,
};
use triage::{CallOutcome, Input, Options, ToolCall, analyze};

/// The name and text of each dump.
macro_rules! dumps {
    ($($name:literal),+) => {
        [$(($name, include_str!(concat!("../../../../../tests/triage/agents/", $name)))),+]
    };
}

const ARGUMENTS: &str = r#"{"order_id":"A-1042","amount_cents":4900}"#;

fn calls(text: &str) -> Vec<ToolCall> {
    let analysis = analyze(&[Input::new("", text.as_bytes())], &Options::default()).unwrap();
    let calls = analysis.tool_calls();
    assert_eq!((analysis.rows().len(), analysis.unreadable().len()), (calls.len(), 0));
    calls
}

fn outcomes(dump: &(impl ToString + ?Sized)) -> Vec<CallOutcome> {
    calls(&dump.to_string()).iter().map(|call| call.outcome).collect()
}

/// Whether the dump alone fails this gate for every call.
fn fails(text: &str, gate: Gate) -> bool {
    let analysis = analyze(&[Input::new("", text.as_bytes())], &Options::default()).unwrap();
    let gates = analysis.selection().flat_map(|at| analysis.message(at).unwrap().verdict.gates);
    gates.filter(|it| it.gate == gate).all(|it| it.passes == Some(false))
}

fn ai_message() -> Value {
    json!({"type": "ai", "tool_calls": [{"name": "refund", "args": {"n": 1}, "id": "0"}]})
}

fn tool_message(status: &str) -> Value {
    json!({"type": "tool", "tool_call_id": "0", "content": "x", "status": status})
}

#[test]
fn a_repeat_after_a_timeout_is_flagged_and_both_calls_are_held() {
    for (name, text) in dumps![
        "langgraph-repeat-history.json",
        "langgraph-repeat-dict.json",
        "ai-sdk-repeat-steps.json",
        "pydantic-ai-repeat-messages.json",
        "otel-repeat-otlp.json"
    ] {
        let calls = calls(text);
        let flags: Vec<_> = calls.iter().map(|it| (it.outcome, it.repeats, it.unknown_effect)).collect();
        assert_eq!(flags, [(TimedOut, None, true), (HasResult, Some(1), false)], "{name}");
        assert_eq!(calls[0].arguments.as_deref(), Some(ARGUMENTS), "{name}");
        assert!(fails(text, Gate::KnownEffect), "{name}");
    }
}

#[test]
fn parallel_calls_keep_their_own_results() {
    for (name, text) in dumps![
        "langgraph-parallel-dumps.json",
        "ai-sdk-parallel-ui.json",
        "pydantic-ai-parallel-messages.json",
        "openai-agents-parallel-items.json",
        "otel-parallel-console.txt"
    ] {
        assert_eq!(outcomes(text), [HasResult, Failed], "{name}");
        let second = &calls(text)[1];
        assert_eq!(
            (second.tool.as_deref(), second.repeats, second.error.is_some()),
            (Some("refund"), None, true),
            "{name}"
        );
    }
}

#[test]
fn a_call_that_awaits_approval_has_not_run() {
    for (name, text) in dumps![
        "langgraph-approval-invoke.json",
        "langgraph-approval-statedumps.json",
        "langgraph-approval-tuple.json",
        "ai-sdk-approval-steps.json",
        "pydantic-ai-approval-deferred.json",
        "openai-agents-approval-runitems.json",
        "otel-approval-otlp.json"
    ] {
        assert_eq!(outcomes(text), [AwaitingApproval], "{name}");
        assert!(!calls(text)[0].unknown_effect, "{name}");
    }
}

#[test]
fn a_rejection_fails_the_approval_gate() {
    for (name, text) in dumps![
        "langgraph-reason-messages.json",
        "ai-sdk-rejected-decided.json",
        "ai-sdk-rejected-messages.json",
        "ai-sdk-rejected-ui.json",
        "pydantic-ai-reason-messages.json",
        "openai-agents-reason-state.json",
        "otel-reason-otlp.json"
    ] {
        assert_eq!(outcomes(text), [Rejected], "{name}");
        assert!(fails(text, Gate::Approval), "{name}");
    }
}

#[test]
fn a_call_may_have_started_unless_the_dump_shows_otherwise() {
    let dumps = dumps![
        "openai-agents-approved-decided.json",
        "ai-sdk-approved-decided.json",
        "langgraph-interrupt-state.json"
    ];
    assert_eq!(dumps.map(|(_, text)| outcomes(text)), [[Approved], [NoResult], [Paused]]);
}

#[test]
fn an_interrupt_in_an_older_snapshot_is_no_longer_pending() {
    let [(_, text)] = dumps!["langgraph-approved-history.json"];
    assert_eq!(outcomes(text), [HasResult]);
    // The history as it is after a crash inside the approved tool.
    let history: Vec<Value> = serde_json::from_str(text).unwrap();
    let mut history: Vec<_> = history.into_iter().skip_while(|it| it["next"][0] != "tools").collect();
    history[0]["tasks"][0]["result"] = Value::Null;
    assert_eq!(outcomes(&json!(history)), [NoResult]);
    history.reverse();
    assert_eq!(outcomes(&json!(history)), [NoResult]);
}

#[test]
fn a_task_error_belongs_to_the_call_without_a_result() {
    let [(_, text)] = dumps!["langgraph-crash-state.json"];
    let calls = calls(text);
    let errors: Vec<_> = calls.iter().map(|it| (it.outcome, it.error.as_deref())).collect();
    assert_eq!(errors, [(HasResult, None), (NoResult, Some("ValueError('card account is closed')"))]);
    assert_eq!(calls[1].thread.as_deref(), Some("ticket-7"));
}

#[test]
fn an_edited_call_has_the_arguments_that_ran() {
    for (name, text) in dumps!["langgraph-edited-state.json", "langgraph-edited-messages.json"] {
        assert_eq!(calls(text)[0].arguments, Some(ARGUMENTS.replace("4900", "1")), "{name}");
    }
}

#[test]
fn a_reused_id_is_a_new_call_but_a_copied_transcript_is_not() {
    let chunk = json!({"messages": [ai_message(), tool_message("success"), ai_message()]});
    assert_eq!(outcomes(&format!("{chunk}\n{chunk}")), [HasResult, NoResult]);
}

#[test]
fn a_success_outweighs_another_result_of_the_same_call() {
    for [first, second] in [["error", "success"], ["success", "error"]] {
        assert_eq!(outcomes(&json!([ai_message(), tool_message(first), tool_message(second)])), [HasResult]);
    }
}

#[test]
fn a_tool_span_takes_missing_arguments_from_a_structured_chat_span() {
    let pair = |key: &str, value: Value| json!({"key": key, "value": value});
    let text = |key: &str, value: &str| pair(key, json!({"stringValue": value}));
    let map = |pairs: &[Value]| json!({"kvlistValue": {"values": pairs}});
    let list = |item: Value| json!({"arrayValue": {"values": [item]}});
    let arguments = pair("arguments", map(&[pair("n", json!({"intValue": "1"}))]));
    let part = map(&[text("type", "tool_call"), text("id", "c"), text("name", "refund"), arguments]);
    let messages = pair("gen_ai.output.messages", list(map(&[pair("parts", list(part))])));
    let tool = json!({"name": "execute_tool refund", "spanId": "1", "attributes": [text("gen_ai.tool.call.id", "c")]});
    let spans = json!([{"name": "chat", "attributes": [messages]}, tool, tool]).to_string();
    assert_eq!(outcomes(&spans), [HasResult]);
    assert_eq!(calls(&spans)[0].arguments.as_deref(), Some(r#"{"n":1}"#));
}

#[test]
fn a_custom_rejection_is_not_a_success_and_its_repeat_is_held() {
    let call = |id| json!({"type": "function_call", "call_id": id, "name": "refund", "arguments": ARGUMENTS});
    for (output, outcome) in [
        ("Refund denied by finance.", Rejected),
        ("The reviewer did not approve this", Rejected),
        ("Refunded. The receipt was rejected.", HasResult),
        (r#"{"rejected": 0}"#, HasResult),
    ] {
        let items =
            json!([call("1"), {"type": "function_call_output", "call_id": "1", "output": output}, call("2")]);
        assert_eq!(outcomes(&items), [outcome, NoResult], "{output}");
        assert!(fails(&items.to_string(), Gate::KnownEffect), "{output}");
    }
}

#[test]
fn the_likely_operation_id_is_an_argument_and_never_the_thread() {
    let [(_, text)] = dumps!["langgraph-repeat-history.json"];
    for (name, expected) in [("order_id", Some("body.order_id")), ("note", None)] {
        let text = text.replace("order_id", name);
        let analysis = analyze(&[Input::new("", text.as_bytes())], &Options::default()).unwrap();
        assert_eq!(analysis.overview().likely_operation_path.as_deref(), expected);
    }
}

#[test]
fn a_success_is_found_wherever_the_dump_stores_it() {
    let item = json!({"type": "function_call", "call_id": "c", "name": "refund", "arguments": ARGUMENTS});
    let chat = json!({"id": "c", "function": {"name": "refund", "arguments": ARGUMENTS}});
    let part = |kind| json!({"type": kind, "toolCallId": "c", "toolName": "refund", "input": {}});
    for dump in [
        json!({"data": [{"type": "function_call_output", "call_id": "c", "output": "paid"}, item]}),
        json!([{"id": "c", "function": {"name": "refund", "arguments": ARGUMENTS, "output": "paid"}}]),
        json!([{"type": "mcp_call", "id": "c", "name": "refund", "arguments": ARGUMENTS, "output": "paid", "error": null}]),
        json!([chat, {"tool_outputs": [{"tool_call_id": "c", "output": "paid"}]}]),
        json!([chat, {"role": "tool", "toolCallId": "c", "content": "paid"}]),
        json!({"toolCalls": [part("tool-call")], "toolResults": [{"toolCallId": "c", "result": "paid"}]}),
        json!([{"type": "tool-call", "toolCallId": "c", "toolName": "refund", "args": {}, "result": "paid"}]),
        json!([part("tool-input-available"), {"type": "tool-output-available", "toolCallId": "c", "output": {}}]),
    ] {
        assert_eq!(outcomes(&dump), [HasResult], "{dump}");
        assert!(fails(&dump.to_string(), Gate::KnownEffect), "{dump}");
    }
}

#[test]
fn an_earlier_result_with_a_counter_as_its_id_belongs_to_another_call() {
    assert_eq!(outcomes(&json!([tool_message("success"), ai_message()])), [NoResult]);
}

#[test]
fn a_failure_is_not_listed_as_a_success() {
    let attributes = json!({"gen_ai.tool.name": "refund"});
    for dump in [
        json!({"name": "tool", "attributes": attributes, "status": {"code": "Error"}}),
        json!({"name": "tool", "attributes": attributes, "status": "ERROR"}),
        json!({"name": "tool", "attributes": attributes, "status_code": "ERROR"}),
        json!({"name": "tool", "attributes": {"gen_ai.tool.name": "refund", "otel.status_code": "ERROR"}}),
        json!([ai_message(), {"tool_call_id": "0", "content": r#"{"success": false}"#}]),
        json!([
            {"type": "tool-input-available", "toolCallId": "c", "toolName": "refund", "input": {}},
            {"type": "tool-output-error", "toolCallId": "c", "errorText": "closed"},
        ]),
    ] {
        assert_eq!(outcomes(&dump), [Failed], "{dump}");
    }
}
