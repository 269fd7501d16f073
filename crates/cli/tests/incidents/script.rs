//! A fake of `redrive.py --driven` and its SQS queue.
//!
//! It sends whatever the plan has, without the real script's checks for duplicates, so that those cannot hide a wrong plan.

use super::messages::SOURCE_QUEUE;
use dlq_lab::host::{Process, ProcessEvent};
use serde_json::{Value, json};
use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::io;
use std::rc::Rc;
use std::time::Duration;

const LEDGER: &str = "ledger.jsonl";
const LEDGER_HEADER: &str = "{\"format\":\"dlq-lab-redrive-ledger\",\"version\":1}\n";

/// What the command and the script share.
#[derive(Default)]
pub(super) struct World {
    pub(super) files: BTreeMap<String, Vec<u8>>,
    /// The messages that were in the DLQ at first. A message's number is its index plus one.
    pub(super) dlq: Vec<Value>,
    /// The index of each message that reached the source queue, once for each send.
    pub(super) sent: Vec<usize>,
}

impl World {
    /// The indexes of the messages that the written plan has, found by their message ID.
    pub(super) fn planned(&self) -> Vec<usize> {
        let index =
            |entry: &Value| self.dlq.iter().position(|it| it["MessageId"] == entry["message_id"]).unwrap();
        self.plan_entries("").iter().map(index).collect()
    }

    /// The messages of `draft`, or of the written plan if that is empty.
    fn plan_entries(&self, draft: &str) -> Vec<Value> {
        let written = self.files.iter().find(|(path, _)| path.ends_with("/plan.json")).map(|(_, it)| &it[..]);
        let Some(plan) = (!draft.is_empty()).then_some(draft.as_bytes()).or(written) else {
            return Vec::new();
        };
        serde_json::from_slice::<Value>(plan).unwrap()["messages"].as_array().unwrap().clone()
    }

    /// The events that answer a request, without the last one, `done`.
    fn respond(&mut self, request: &Value) -> Vec<Value> {
        let arguments: Vec<&str> =
            request["arguments"].as_array().unwrap().iter().filter_map(Value::as_str).collect();
        match arguments[0] {
            "inspect" => self.connect(),
            "export" => self.export(arguments.iter().find_map(|it| it.strip_prefix("--output=")).unwrap()),
            "run" if arguments.contains(&"--max=0") => self.compare(),
            "run" if arguments.contains(&"--execute") => self.send(&arguments),
            "run" => self.dry_run(request["draft"].as_str().unwrap_or_default()),
            "discard-input" => Vec::new(),
            command => panic!("the fake script has no command `{command}`"),
        }
    }

    fn connect(&mut self) -> Vec<Value> {
        self.files.insert(LEDGER.to_owned(), LEDGER_HEADER.into());
        let connection = json!({"dlq": "payments-dlq", "ledger": LEDGER, "broker": "SQS", "options": "", "is_ordered": false});
        vec![event("connected", &connection), event("activity", &json!({"consumers": 0}))]
    }

    fn export(&mut self, path: &str) -> Vec<Value> {
        let lines: String = self.dlq.iter().map(|record| record.to_string() + "\n").collect();
        self.files.insert(path.to_owned(), lines.into_bytes());
        vec![event("read", &json!({"count": self.dlq.len(), "lagging": 0, "may_be_over": false}))]
    }

    fn dry_run(&self, draft: &str) -> Vec<Value> {
        let forecast = json!({"poll_seconds": 0, "read_seconds": 0, "send_seconds": 0, "blind_spots": []});
        let outcomes = self.plan_entries(draft).into_iter().map(|entry| progress(&entry, "would_send"));
        outcomes.chain([event("forecast", &forecast)]).collect()
    }

    /// Sends the planned messages whose numbers are among the arguments. None fails again.
    fn send(&mut self, arguments: &[&str]) -> Vec<Value> {
        let mut events = Vec::new();
        for (entry, index) in self.plan_entries("").iter().zip(self.planned()) {
            if arguments.contains(&entry["number"].to_string().as_str()) {
                self.sent.push(index);
                events.push(progress(entry, "sent"));
            }
        }
        let end = json!({"returned": [], "keeps_failing": false, "is_halted": false, "held_groups": [], "held_queues": []});
        events.push(event("pass", &end));
        events
    }

    /// Reports where each exported message is.
    fn compare(&self) -> Vec<Value> {
        let planned = self.planned();
        let state = |index: usize| match (self.sent.contains(&index), planned.contains(&index)) {
            (true, _) => "sent",
            (false, true) => "pending",
            (false, false) => "held",
        };
        let states: BTreeMap<_, _> = (0..self.dlq.len()).map(|index| (index + 1, state(index))).collect();
        let left = states.values().filter(|it| **it != "sent").count();
        let comparison = json!({
            "states": states, "left": left, "is_whole": true, "is_cut_short": false, "is_full": false,
            "others": 0, "unseen": 0, "lagging": 0, "possible_lag": 0, "unread_planned": 0,
            "blocked_groups": [], "sends": {},
        });
        vec![event("states", &comparison)]
    }
}

fn event(code: &str, values: &Value) -> Value {
    json!({"code": code, "text": "", "values": values})
}

fn progress(entry: &Value, outcome: &str) -> Value {
    let values = json!({
        "number": entry["number"], "operation": entry["operation_id"], "outcome": outcome, "text": "", "queue": SOURCE_QUEUE,
    });
    event("progress", &values)
}

/// A Python process. It answers each line of its input, and exits when it has nothing more to say.
pub(super) struct Script {
    world: Rc<RefCell<World>>,
    events: VecDeque<Value>,
}

impl Script {
    pub(super) fn new(world: Rc<RefCell<World>>) -> Self {
        Script { world, events: VecDeque::new() }
    }
}

impl Process for Script {
    fn write(&mut self, bytes: Vec<u8>) {
        self.events.extend(self.world.borrow_mut().respond(&serde_json::from_slice(&bytes).unwrap()));
        self.events.push_back(event("done", &json!({"status": 0})));
    }

    fn close_stdin(&mut self) {}

    fn next_event(&mut self, _: Duration) -> io::Result<ProcessEvent> {
        let line = self.events.pop_front().map(|event| format!("{event}\n").into_bytes());
        Ok(line.map_or(ProcessEvent::Exit(Some(0)), ProcessEvent::Stdout))
    }
}
