//! The incident as the files that dead-letter triage reads: an SQS export, evidence, a ledger and a terms file.

use crate::generate::scenario::{Minute, Status, clock};
use crate::play::evidence::ProviderAnswer;
use crate::play::run::Run;
use crate::play::step::Step;
use crate::play::world::{Place, World};
use md5::{Digest as _, Md5};
use serde::Serialize;

/// Midnight before the alert, 2026-03-02T00:00:00Z, in minutes since the Unix epoch.
const MIDNIGHT: u64 = 29_540_160;

/// What a file is to triage.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum TriageFileKind {
    /// The DLQ, as SQS `receive-message` prints it.
    Export,
    /// A CSV file with a row per message or operation.
    Evidence,
    /// The redrives so far.
    Ledger,
    /// The time, the limits and the grouping. It states neither a fix nor a side effect.
    Terms,
}

/// One input of triage.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TriageFile {
    /// The name by which the terms file refers to it.
    pub name: String,
    /// What it is.
    pub kind: TriageFileKind,
    /// Its contents.
    pub text: String,
}

/// An incident at one time, as input for triage.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TriageExport {
    /// The variant's name.
    pub variant: String,
    /// The link to the run at the time of the export; none if it would be too long.
    pub link: Option<String>,
    /// The time of the export, in RFC 3339. The terms file has it as `now`.
    pub now: String,
    /// The export first, and the terms file last.
    pub files: Vec<TriageFile>,
}

impl Run {
    /// The DLQ now, with the evidence obtained so far. A message whose redrive failed is in it again, as on a real broker.
    pub fn export(&self) -> TriageExport {
        let world = &self.world;
        let is_in_dlq =
            |message: &usize| matches!(world.records[*message].place, Place::Quarantined | Place::Held);
        let queue = Queue { world, messages: (0..world.records.len()).filter(is_in_dlq).collect() };
        TriageExport {
            variant: self.variant().to_string(),
            link: self.practice_link(self.steps.len()),
            now: timestamp(world.now),
            files: queue.files(),
        }
    }

    /// The DLQ before the first message was redriven or archived, with all evidence that could be obtained. This is for the
    /// debrief: it shows what the learner did not ask for.
    pub fn export_for_review(&self) -> TriageExport {
        let mut run = Run::new(self.variant());
        for step in &self.steps {
            let is_final =
                matches!(step, Step::Redrive { .. } | Step::RedriveAll | Step::Archive { .. } | Step::Close);
            if is_final || run.step(step.clone()).is_err() {
                break;
            }
        }
        let world = &mut run.world;
        (world.sources.logs, world.sources.database, world.sources.report) = (true, true, true);
        for message in 0..world.records.len() {
            if world.effect_basis(message).effect() == crate::Effect::Unknown
                && !world.scenario.is_lookup_down
            {
                world.operation_mut(message).lookup = Some(world.effects(message) > 0);
            }
        }
        run.export()
    }
}

/// A time in RFC 3339. The date stops at the end of the month, long after every message has expired.
fn timestamp(time: Minute) -> String {
    format!("2026-03-{:02}T{}:00Z", (2 + time / (24 * 60)).min(31), clock(time))
}

/// A CSV file. No value of a drill needs quoting.
fn csv(name: &str, kind: TriageFileKind, header: &str, rows: &[String]) -> TriageFile {
    let text = rows.iter().fold(format!("{header}\n"), |text, row| text + row + "\n");
    TriageFile { name: format!("{name}.csv"), kind, text }
}

/// The evidence files so far, and what the terms file says about them. Paths and rules are JSON.
#[derive(Default)]
struct Evidence {
    files: Vec<TriageFile>,
    paths: Vec<String>,
    rules: Vec<&'static str>,
}

impl Evidence {
    /// Adds a file, unless it is empty, and groups by its last column.
    fn add(&mut self, name: &str, header: &str, rows: &[String]) {
        if !rows.is_empty() {
            self.files.push(csv(name, TriageFileKind::Evidence, header, rows));
            self.paths.extend(header.rsplit(',').next().map(|column| format!(r#", "{name}.{column}""#)));
        }
    }
}

struct Queue<'a> {
    world: &'a World,
    messages: Vec<usize>,
}

impl Queue<'_> {
    fn files(&self) -> Vec<TriageFile> {
        let mut evidence = Evidence::default();
        self.add_log(&mut evidence);
        self.add_provider(&mut evidence);
        self.add_database(&mut evidence);
        self.add_expiry(&mut evidence);
        let terms = self.terms(&evidence);
        let mut files = vec![self.sqs_export()];
        files.extend(evidence.files);
        files.extend([self.ledger(), terms]);
        files
    }

    /// A row for each dead-lettered operation for which `cells` has any, whether or not it is still in the DLQ.
    fn rows(&self, cells: &dyn Fn(usize) -> Option<String>) -> Vec<String> {
        let row =
            |message| Some(format!("{},{}", self.world.scenario.operation_id(message), cells(message)?));
        self.world.dead_lettered().filter_map(row).collect()
    }

    fn sqs_export(&self) -> TriageFile {
        let scenario = &self.world.scenario;
        let record = |&message: &usize| {
            let view = self.world.message_view(message);
            format!(
                r#"
  {{
    "MessageId": "{}",
    "ReceiptHandle": "AQEB{:016x}",
    "MD5OfBody": "{:032x}",
    "Body": "{}",
    "Attributes": {{
      "SentTimestamp": "{}",
      "ApproximateReceiveCount": "{}",
      "DeadLetterQueueSourceArn": "arn:aws:sqs:ap-southeast-7:123456789012:{}"
    }},
    "MessageAttributes": {{"error": {{"StringValue": "{}", "DataType": "String"}}}}
  }}"#,
                view.message_id,
                scenario.hash(u64::MAX, message),
                u128::from_be_bytes(Md5::digest(&view.body).into()),
                view.body.replace('"', "\\\""),
                (MIDNIGHT + u64::from(scenario.messages[message].created_at)) * 60_000,
                // The export is a receive too.
                view.attempts.len() + 1,
                scenario.vocabulary().queue,
                view.error,
            )
        };
        let records: Vec<String> = self.messages.iter().map(record).collect();
        let text = format!("{{\"Messages\": [{}\n]}}\n", records.join(","));
        TriageFile { name: "export.json".to_owned(), kind: TriageFileKind::Export, text }
    }

    /// How far each message's handler got. Rules cannot compare times, so a timeout says on which side of the report's cutoff it was.
    fn add_log(&self, evidence: &mut Evidence) {
        let (world, scenario) = (self.world, &self.world.scenario);
        if !world.sources.logs {
            return;
        }
        let row = |&message: &usize| {
            let log = world.log(message);
            let logged = |prefix| log.iter().any(|line| line.text.starts_with(prefix));
            let failed_at = world.records[message].sent_at.unwrap_or(scenario.messages[message].failed_at);
            let call = match (logged("->"), logged("<-")) {
                _ if scenario.cohort(message).recorded_writes > 0 => "partly_done",
                (false, _) => "not_made",
                (true, true) => "succeeded",
                (true, false) if scenario.cohort(message).is_fallback => "timed_out_on_fallback_account",
                (true, false) if !world.sources.report => "timed_out",
                (true, false) if failed_at <= scenario.report_cutoff => "timed_out_before_cutoff",
                (true, false) => "timed_out_after_cutoff",
            };
            format!("{},{},{call}", scenario.message_id(message), timestamp(failed_at))
        };
        let rows: Vec<String> = self.messages.iter().map(row).collect();
        evidence.add("log", "message_id,time,provider_call", &rows);
        // A broker's redrive restarts a run, which repeats its writes.
        if self.messages.iter().any(|message| scenario.cohort(*message).recorded_writes > 0) {
            evidence.rules.push(r#"{"where": {"log.provider_call": "partly_done"}, "approved": false}"#);
        }
    }

    fn add_provider(&self, evidence: &mut Evidence) {
        let (world, scenario) = (self.world, &self.world.scenario);
        let report = self.rows(&|message| {
            let answer = world.report_row(message);
            let time = timestamp(scenario.messages[message].failed_at);
            (world.sources.report && answer != ProviderAnswer::NoRow)
                .then(|| format!("{time},{}", scenario.provider_word(message, answer)))
        });
        evidence.add("provider", "operation_id,time,status", &report);
        let lookups = self.rows(&|message| {
            let answer = world.operation(message).lookup.and(world.provider_answer(message))?;
            Some(scenario.provider_word(message, answer))
        });
        evidence.add("lookups", "operation_id,status", &lookups);
    }

    /// No gate knows that work is superseded, and the page approves all groups at once. A rule withholds the approval.
    fn add_database(&self, evidence: &mut Evidence) {
        let world = self.world;
        let rows = self
            .rows(&|message| Some(world.scenario.database_word(message, world.status(message)?).to_owned()));
        evidence.add("database", "operation_id,status", &rows);
        let is_superseded = |message: &usize| {
            matches!(world.status(*message), Some(Status::Cancelled | Status::DoneBySupport))
        };
        if self.messages.iter().any(is_superseded) {
            evidence.rules.push(
                r#"{"where": {"database.status": ["cancelled", "done_by_support"]}, "approved": false}"#,
            );
        }
    }

    /// Triage has one TTL, which is the drill's longest. A file lists the messages that are past a shorter one.
    fn add_expiry(&self, evidence: &mut Evidence) {
        let world = self.world;
        let is_expired =
            |message| world.is_expired(message) && world.scenario.cohort(message).ttl < self.ttl();
        if self.messages.iter().copied().any(is_expired) {
            let rows =
                self.rows(&|message| Some(if is_expired(message) { "expired" } else { "" }.to_owned()));
            evidence.add("ttl", "operation_id,status", &rows);
            evidence.rules.push(r#"{"where": {"ttl.status": "expired"}, "approved": false}"#);
        }
    }

    fn ttl(&self) -> u32 {
        self.world.scenario.cohorts.iter().map(|cohort| cohort.ttl).max().unwrap_or_default()
    }

    fn ledger(&self) -> TriageFile {
        let world = self.world;
        let rows = self.rows(&|message| {
            let last = world.copies(message).filter_map(|copy| world.records[copy].sent_at).max()?;
            Some(format!("{},{}", world.operation(message).redrives, timestamp(last)))
        });
        csv("ledger", TriageFileKind::Ledger, "operation_id,redrives,last", &rows)
    }

    fn terms(&self, evidence: &Evidence) -> TriageFile {
        let names: Vec<String> = evidence.files.iter().map(|file| format!(r#""{}""#, file.name)).collect();
        let text = format!(
            r#"{{
  "version": 1,
  "now": "{}",
  "operation": "body.operation_id",
  "ttl": "{}h",
  "budget": 1,
  "redrives": 0,
  "schema-supported": true,
  "who": "on-call",
  "source": "{}",
  "ledger": "ledger.csv",
  "join": [{}],
  "by": ["type", "MessageAttributes.error"{}],
  "rules": [{}]
}}
"#,
            timestamp(self.world.now),
            self.ttl() / 60,
            self.world.scenario.variant,
            names.join(", "),
            evidence.paths.concat(),
            evidence.rules.join(", "),
        );
        TriageFile { name: "terms.json".to_owned(), kind: TriageFileKind::Terms, text }
    }
}
