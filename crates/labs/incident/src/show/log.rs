//! A message's log, or an agent's transcript.

use crate::generate::scenario::{Failure, GATEWAY_TIMEOUT};
use crate::generate::variant::DrillId;
use crate::generate::vocabulary::{FALLBACK_ACCOUNT, MAIN_ACCOUNT};
use crate::play::world::World;
use crate::show::records::{Attempt, MAX_RECEIVE_COUNT};
use serde::Serialize;

/// The purpose of a hash.
const CALL_ID: u64 = 16;

/// A log line's severity.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "UPPERCASE")]
#[expect(missing_docs, reason = "the usual log levels")]
pub enum Level {
    Info,
    Warn,
    Error,
}

/// A line of the consumer's log or the agent's transcript. A provider call starts with `->` and its response with `<-`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct LogLine {
    /// Such as `17:31:08`.
    pub time: String,
    /// Its severity.
    pub level: Level,
    /// Its text. A stack trace has several lines.
    pub text: String,
}

impl World {
    /// A message's log. The attempts before the one that was dead-lettered never reached the provider, and get a line each.
    pub(crate) fn log(&self, message: usize) -> Vec<LogLine> {
        let mut log = Vec::new();
        for attempt in self.attempts(message) {
            let line = |(offset, level, text)| LogLine {
                time: self.timestamp(message, &attempt, offset),
                level,
                text,
            };
            log.extend(self.attempt_lines(message, &attempt).into_iter().map(line));
        }
        log
    }

    /// Each with its seconds since the attempt began.
    pub(crate) fn attempt_lines(&self, message: usize, attempt: &Attempt) -> Vec<(u32, Level, String)> {
        match self.scenario.variant.drill {
            _ if attempt.failure != Failure::Timeout && attempt.number < MAX_RECEIVE_COUNT => {
                let words = self.scenario.vocabulary();
                let is_same = attempt.failure == Failure::BeforeCall;
                let error = if is_same { words.errors[attempt.error] } else { words.transient_error };
                vec![(0, Level::Warn, format!("attempt {} failed: {error}", attempt.number))]
            }
            DrillId::AgentV2 => self.run_lines(message, attempt),
            DrillId::Agent => self.transcript_lines(message, attempt),
            _ => self.consumer_lines(message, attempt),
        }
    }

    /// A redrive always uses the main account.
    pub(crate) fn used_fallback(&self, message: usize, attempt: &Attempt) -> bool {
        let is_redrive = attempt.at > self.scenario.messages[message].failed_at;
        self.scenario.cohort(message).is_fallback && !is_redrive
    }

    fn consumer_lines(&self, message: usize, attempt: &Attempt) -> Vec<(u32, Level, String)> {
        let (kind, id) = (self.scenario.kind(message), self.scenario.operation_id(message));
        let error = self.scenario.vocabulary().errors[attempt.error];
        let trace =
            |line: u32, code: &str| format!("{error}\n  {}.py:{line} in handle\n    {code}", kind.resource);
        let cohort = self.scenario.cohort(message);
        let mut request = format!("-> POST provider/v1/{} reference={id}", kind.resource);
        if !self.scenario.is_version_1() {
            request.extend([
                " account=",
                if self.used_fallback(message, attempt) { FALLBACK_ACCOUNT } else { MAIN_ACCOUNT },
            ]);
        }
        if cohort.has_key {
            request.extend([" Idempotency-Key=", &id]);
        }
        let call = (0, Level::Info, request);
        let mut lines =
            vec![(0, Level::Info, format!("received {} {id} attempt={}", kind.name, attempt.number))];
        match attempt.failure {
            Failure::BeforeCall => {
                lines.push((0, Level::Error, trace(31, "request = prepare_request(db, order)")));
            }
            Failure::Timeout => {
                let error = if attempt.error == GATEWAY_TIMEOUT {
                    trace(38, "response.raise_for_status()")
                } else {
                    trace(37, "response = provider.post(request)")
                };
                lines.extend([call, (10, Level::Error, error)]);
            }
            Failure::AfterCall => lines.extend([
                call,
                (1, Level::Info, "<- 201 Created".to_owned()),
                (1, Level::Error, trace(44, "db.save_result(order, response)")),
            ]),
        }
        lines
    }

    /// The transcript of a run with several writes.
    fn run_lines(&self, message: usize, attempt: &Attempt) -> Vec<(u32, Level, String)> {
        let (writes, id) = (self.scenario.kind(message).writes, self.scenario.operation_id(message));
        let error = self.scenario.vocabulary().errors[attempt.error];
        let recorded = self.scenario.cohort(message).recorded_writes;
        let mut lines = vec![(0, Level::Info, format!("{id} plan: {}", writes.join(", ")))];
        for (tool, step) in writes[..recorded].iter().zip(1..) {
            let checkpoint = format!("checkpoint saved: step {step} of {}", writes.len());
            lines.extend(
                [format!("-> {tool}"), "<- ok".to_owned(), checkpoint].map(|text| (step, Level::Info, text)),
            );
        }
        if attempt.failure == Failure::Timeout {
            lines.extend([
                (3, Level::Info, format!("-> {}", writes[recorded])),
                (13, Level::Error, error.to_owned()),
            ]);
        } else {
            lines.push((3, Level::Error, format!("model call failed: {error}")));
        }
        lines
    }

    fn transcript_lines(&self, message: usize, attempt: &Attempt) -> Vec<(u32, Level, String)> {
        let (kind, id) = (self.scenario.kind(message), self.scenario.operation_id(message));
        let error = self.scenario.vocabulary().errors[attempt.error];
        let call_id = |number: u32| {
            format!("call_{:06x}", self.scenario.hash(CALL_ID + u64::from(number), message) >> 40)
        };
        let (read, write) = (call_id(2 * attempt.number), call_id(2 * attempt.number + 1));
        let call =
            (2, Level::Info, format!(r#"-> tool_call {write} {} {{"operation_id": "{id}"}}"#, kind.name));
        let mut lines = vec![
            (0, Level::Info, format!("run started for {id}, attempt {}", attempt.number)),
            (1, Level::Info, format!("tool_call {read} get_customer: ok")),
        ];
        match attempt.failure {
            Failure::BeforeCall => lines.extend([
                (1, Level::Info, format!("assistant: I'll call {} now.", kind.name)),
                (2, Level::Error, format!("model call failed: {error}")),
            ]),
            Failure::Timeout => lines.extend([call, (12, Level::Error, format!("{write} failed: {error}"))]),
            Failure::AfterCall => lines.extend([
                call,
                (3, Level::Info, format!(r#"<- tool_result {write} {{"status": "{}"}}"#, kind.executed)),
                (4, Level::Error, format!("model call failed: {error}")),
            ]),
        }
        lines
    }
}
