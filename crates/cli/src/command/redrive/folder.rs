//! The folder of one incident, and the state from which an interrupted run resumes.

use super::round::EXPORT_NAME;
use super::step::Step;
use super::terminal::Answer;
use crate::command::{Context, Error, plan_directory};
use report::triage::plan::{GITIGNORE, GITIGNORE_NAME, PLAN_NAME, SCRIPT_NAME};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::io::ErrorKind;

const STATE_NAME: &str = "answers.json";
/// Version 1 kept canaries with their round, and resumed any plan that was not sent whole. Version 2 had no splits by kind.
/// Version 3 did not record which returns were reported. Version 4 had no answer about equal payloads,
/// and version 5 had one only for all sets of identical payloads. Version 6 did not record whether an export was whole.
/// Version 7 had no outcome columns, and no answer about an operation ID that is not a key.
/// Version 8 had no answer about an expiration, a changed routing key or another DLQ.
const STATE_VERSION: u32 = 9;

/// How many characters of the queue's name a folder's name has.
const MAX_NAME: usize = 60;

/// The key of the answer to whether one operation can be published twice with two values at this path.
pub(super) fn published_twice_key(path: &str) -> String {
    format!("published-twice:{path}")
}

/// Messages whose source queue is in doubt, and that one answer can cover.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Doubt {
    /// Each message's origin, by its number.
    pub(super) labels: BTreeMap<u32, String>,
    /// A sentence with the placeholder `{labels}`.
    pub(super) why: String,
    pub(super) suggestion: Option<String>,
    pub(super) routing_key: Option<String>,
}

/// The messages that share their answers, and so one canary for each destination.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Group {
    /// Identifies the group. The same kind of message has the same key in every round.
    pub(super) key: String,
    pub(super) numbers: Vec<u32>,
}

/// The first message of a group and destination.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Canary {
    pub(super) round: u32,
    pub(super) number: u32,
    pub(super) operation: String,
    pub(super) queue: String,
    pub(super) fifo_group: Option<String>,
}

impl Canary {
    pub(super) fn new(round: u32, step: &Step) -> Self {
        let Step { number, operation, queue, fifo_group, .. } = step.clone();
        Canary { round, number, operation, queue, fifo_group }
    }
}

/// What belongs to one export. Its answers cover no other messages.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Round {
    pub(super) exported_at: String,
    pub(super) doubts: Vec<Doubt>,
    pub(super) answers: BTreeMap<String, String>,
    /// Set once the plan is written.
    pub(super) groups: Option<Vec<Group>>,
    /// Whether the plan has only messages that the script cannot send.
    pub(super) is_manual: bool,
    /// The keys of `answers` in the order given, for going back.
    #[serde(default)]
    pub(super) order: Vec<String>,
    /// The `--by` and `--join` flags. Version 1 did not save them.
    pub(super) grouping: Option<Vec<String>>,
    /// Whether the command ended by itself, so that the plan is not resumed.
    #[serde(default)]
    pub(super) is_ended: bool,
    /// How many canaries of each group and destination have failed.
    #[serde(default)]
    pub(super) failures: BTreeMap<String, u32>,
    /// The groups and destinations whose fix did not hold.
    #[serde(default)]
    pub(super) stopped: BTreeSet<String>,
    /// Version 1's canaries, each with its number and operation ID.
    #[serde(default, skip_serializing)]
    canaries: BTreeMap<String, (u32, String)>,
}

impl Round {
    pub(super) fn is_exported(&self) -> bool {
        !self.exported_at.is_empty()
    }

    pub(super) fn has_answers(&self) -> bool {
        !self.answers.is_empty()
    }

    /// Drops the answers with these keys, so that their questions are asked again.
    pub(super) fn forget(&mut self, is_dropped: impl Fn(&String) -> bool) {
        self.answers.retain(|key, _| !is_dropped(key));
        self.order.retain(|key| !is_dropped(key));
    }

    /// Whether these `--by` and `--join` flags are not the ones that the answers were given with.
    pub(super) fn is_regrouped_by(&self, flags: &[String]) -> bool {
        // The key of a version 1 group names each path and evidence file that defines it.
        let is_in_a_key = |groups: &[Group], flag: &String| {
            let file =
                flag.strip_prefix("--join=").and_then(|it| it.rsplit(['/', '\\']).next()?.split('.').next());
            groups.iter().any(|it| it.key.contains(file.unwrap_or(flag.trim_start_matches("--by="))))
        };
        match (&self.grouping, &self.groups) {
            (Some(saved), _) => saved != flags,
            (None, Some(groups)) => !flags.iter().all(|flag| is_in_a_key(groups, flag)),
            (None, None) => false,
        }
    }
}

/// What lasts for the whole incident.
#[derive(Default, Serialize, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "they are keys of the file")]
pub(super) struct Progress {
    version: u32,
    dlq: Value,
    pub(super) round: u32,
    pub(super) is_finished: bool,
    pub(super) who: Option<String>,
    pub(super) source: Option<String>,
    /// The groups and destinations whose canary was processed.
    pub(super) verified: BTreeSet<String>,
    /// The sent canaries whose result is not known, by group and destination.
    #[serde(default)]
    pub(super) unverified: BTreeMap<String, Canary>,
    /// The FIFO message groups of which a message came back, until the operator accepts their new order.
    #[serde(default)]
    pub(super) held_groups: BTreeSet<String>,
    /// The round and number of each sent message whose return the operator was told of.
    #[serde(default)]
    pub(super) reported_returns: BTreeSet<(u32, u32)>,
    /// `None` if the latest export was whole. Otherwise, how many messages it missed that no plan has. Until an export is
    /// whole, nothing that SQS counts is put down to recent deletes.
    #[serde(default)]
    pub(super) missed: Option<usize>,
    /// The confirmed field that identifies an operation.
    pub(super) operation: Option<String>,
    /// The field that, as stated in an earlier round, has one value in every publish of an operation.
    pub(super) stable_operation: Option<String>,
    /// The fields that the operator has replaced as the operation ID. An evidence file may still list messages by one.
    #[serde(default)]
    pub(super) replaced_operations: BTreeSet<String>,
    /// The path of each evidence file's outcome, by the file's name without its extension.
    #[serde(default)]
    pub(super) outcome_columns: BTreeMap<String, String>,
    /// Whether the latest answers about copies hold any. They also cover those that an export did not show.
    #[serde(default)]
    pub(super) holds_copies: bool,
    /// Whether those answers need the term `hold-copies`: they were not one answer for all identical payloads.
    #[serde(default)]
    pub(super) holds_similar: bool,
    /// Whether the operator said that this is a DLQ, although it has a dead-letter route.
    #[serde(default)]
    pub(super) is_route_confirmed: bool,
    /// The name and evidence of the previous run, which Enter repeats.
    #[serde(default)]
    pub(super) earlier_author: [Option<String>; 2],
    /// What was said about each canary, as lines of Markdown.
    pub(super) log: Vec<String>,
}

#[derive(Default, Serialize, Deserialize)]
struct Saved<P, R> {
    #[serde(flatten)]
    progress: P,
    current: R,
}

/// Moves version 1's unverified canaries to the incident, and finds its ID field. An export before version 7 may be partial.
fn migrate(progress: &mut Progress, current: &mut Round) {
    if progress.version < 7 && current.is_exported() {
        progress.missed = Some(0);
    }
    progress.version = STATE_VERSION;
    for (key, (number, operation)) in std::mem::take(&mut current.canaries) {
        if !progress.verified.contains(&key) {
            // A key is the group's selector as JSON, and then the queue.
            let queue = key.rsplit('}').next().unwrap_or_default().to_owned();
            progress
                .unverified
                .insert(key, Canary { round: progress.round, number, operation, queue, fifo_group: None });
        }
    }
    if progress.operation.is_none() && current.groups.is_some() {
        progress.operation = current.answers.get("operation").filter(|it| !it.is_empty()).cloned();
    }
}

pub(super) struct Folder<'a> {
    context: &'a Context<'a>,
    path: String,
    pub(super) progress: Progress,
    pub(super) state: Round,
}

impl<'a> Folder<'a> {
    /// Opens this DLQ's unfinished incident in the working directory, or else starts one. `dlq` is `None` until it is known.
    pub(super) fn open(context: &'a Context<'a>, queue: &str, dlq: Option<&Value>) -> Result<Self, Error> {
        let name = queue.trim_end_matches('/').rsplit(['/', ':']).next().unwrap_or_default();
        let safe = |it: char| if it.is_ascii_alphanumeric() || "._-".contains(it) { it } else { '_' };
        let stem = format!("redrive-{}", name.chars().take(MAX_NAME).map(safe).collect::<String>());
        let mut number = 0_u32;
        loop {
            number += 1;
            let path = if number == 1 { stem.clone() } else { format!("{stem}-{number}") };
            let file = format!("{path}/{STATE_NAME}");
            let saved: Saved<Progress, Round> = match context.host.read(Some(&file), usize::MAX) {
                Ok(bytes) => serde_json::from_slice(&bytes)
                    .ok()
                    .filter(|it: &Saved<Progress, Round>| (1..=STATE_VERSION).contains(&it.progress.version))
                    .ok_or_else(|| Error::new("bad_answers", &file))?,
                Err(error) if error.kind() == ErrorKind::NotADirectory => continue,
                Err(error) if error.kind() != ErrorKind::NotFound => {
                    return Err(Error::io("cannot_read", &file, &error));
                }
                // The folder has unrelated files, so it is not an incident of this command.
                Err(_)
                    if plan_directory::entries(&path, context)
                        .is_ok_and(|it| it.iter().any(|(name, _)| name != SCRIPT_NAME)) =>
                {
                    continue;
                }
                Err(_) => Saved::default(),
            };
            let Saved { mut progress, mut current } = saved;
            let is_other = dlq.is_some_and(|dlq| !progress.dlq.is_null() && progress.dlq != *dlq);
            if !progress.is_finished && !is_other {
                progress.dlq = dlq.cloned().unwrap_or(progress.dlq);
                progress.round = progress.round.max(1);
                migrate(&mut progress, &mut current);
                return Ok(Folder { context, path, progress, state: current });
            }
        }
    }

    pub(super) fn path(&self) -> &str {
        &self.path
    }

    /// The path of a file in the folder.
    pub(super) fn file(&self, name: &str) -> String {
        format!("{}/{name}", self.path)
    }

    /// The name within the folder of a round's file. The round's folder is also its plan.
    pub(super) fn in_round(round: u32, name: &str) -> String {
        format!("round-{round}/{name}")
    }

    pub(super) fn round_path(&self, round: u32) -> String {
        self.file(Self::in_round(round, "").trim_end_matches('/'))
    }

    /// The path of the current round's folder.
    pub(super) fn plan(&self) -> String {
        self.round_path(self.progress.round)
    }

    /// The path of the current round's export.
    pub(super) fn export_path(&self) -> String {
        self.file(&Self::in_round(self.progress.round, EXPORT_NAME))
    }

    /// The path that each round's plan has, or would have.
    pub(super) fn plan_files(&self) -> BTreeMap<u32, String> {
        (1..=self.progress.round).map(|round| (round, self.file(&Self::in_round(round, PLAN_NAME)))).collect()
    }

    /// The latest round that has a plan. The incident has no note until there is one.
    pub(super) fn last_planned(&self) -> Option<u32> {
        (1..=self.progress.round).rev().find(|round| {
            let files = self.context.host.read_dir(&self.round_path(*round));
            files.is_ok_and(|it| it.iter().any(|(name, _)| name == PLAN_NAME))
        })
    }

    pub(super) fn write(&self, name: &str, bytes: &[u8]) -> Result<(), Error> {
        let path = self.file(name);
        let written = self.context.host.write_private_file(&path, bytes);
        written.map_err(|error| Error::io("cannot_write", &path, &error))
    }

    /// Creates the folder, and keeps it out of version control. A `.gitignore` that is already there stays.
    pub(super) fn create(&self) -> Result<(), Error> {
        if self.context.read_file(&self.file(GITIGNORE_NAME)).is_ok() {
            return Ok(());
        }
        self.write(GITIGNORE_NAME, GITIGNORE)
    }

    pub(super) fn save(&self) -> Result<(), Error> {
        let saved = serde_json::to_vec(&Saved { progress: &self.progress, current: &self.state });
        self.write(STATE_NAME, &saved.map_err(|error| Error::io("cannot_write", STATE_NAME, &error.into()))?)
    }

    /// Starts with a new export. Somebody else may be answering now, and an earlier canary says nothing about today's consumer.
    pub(super) fn start_again(&mut self) -> Result<(), Error> {
        let Progress { who, source, earlier_author, .. } = &mut self.progress;
        for (current, earlier) in [who, source].into_iter().zip(earlier_author) {
            *earlier = current.take().or(earlier.take());
        }
        self.progress.verified.clear();
        if self.state.is_exported() { self.start_round() } else { self.save() }
    }

    pub(super) fn start_round(&mut self) -> Result<(), Error> {
        // Until its round is over, the operator can take this answer back.
        if let Some(path) = &self.progress.operation
            && self.state.answers.get(&published_twice_key(path)).is_some_and(|it| it == Answer::No.id())
        {
            self.progress.stable_operation = Some(path.clone());
        }
        self.progress.round += 1;
        self.state = Round::default();
        self.save()
    }
}
