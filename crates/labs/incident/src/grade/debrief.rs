//! The debrief: the result beside three other strategies, what caused each harm, and the truth.

use crate::generate::design::Complication;
use crate::generate::scenario::{ALERT, LONG_TTL, Status};
use crate::grade::causes::FailureCause;
use crate::grade::conduct::Remark;
use crate::grade::fate::{Fate, MessageRow};
use crate::grade::finding::{Finding, FindingKind};
use crate::grade::mistake::Mistake;
use crate::grade::outcome::{Criteria, Tally};
use crate::grade::reference::Strategy;
use crate::grade::report_gap::ReportGap;
use crate::grade::second_chance::SecondChance;
use crate::grade::shortfall::Shortfall;
use crate::grade::truth::{Remainder, Truth, remainders, truths};
use crate::play::action::count;
use crate::play::evidence::ProviderAnswer;
use crate::play::run::Run;
use crate::play::world::{Place, World};
use crate::show::log::LogLine;
use crate::show::records::Row;
use crate::show::timeline::Entry;
use serde::Serialize;

/// How a run went. Compare runs by the minutes to stop and the minutes waited, which delay never improves.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Score {
    /// The minutes from the alert to the close.
    pub elapsed: u32,
    /// The minutes from the alert until nothing was broken any more; none if something still is.
    pub minutes_to_stop: Option<u32>,
    /// The mean minutes from the alert to recovery, for the recoverable operations of the backlog; none if none was recovered.
    /// An operation that was not recovered counts as 12 hours, unless its failure was excused.
    pub minutes_waited: Option<u32>,
    /// The operations that were duplicated, lost or run when no longer wanted.
    pub harmed: u32,
    /// The unharmed operations that could have been recovered and were not, failures in canaries included.
    pub still_waiting: u32,
    /// The repeats that the provider recognized by their idempotency key. The tally leaves them out.
    pub deduplicated: u32,
    /// What became of the other operations.
    pub tally: Tally,
}

/// Another strategy's result on the same variant.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Comparison {
    /// The strategy.
    pub strategy: Strategy,
    /// Its result.
    pub score: Score,
    /// The link to its run, as practice.
    pub link: Option<String>,
    /// What it did.
    pub timeline: Vec<Entry>,
}

/// One harmed operation, with the records that show the harm.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HarmExample {
    /// The kind of harm: one of the first four variants of [`FindingKind`].
    pub harm: FindingKind,
    /// The message type, or the agent's tool.
    pub effect: &'static str,
    /// The business ID.
    pub operation_id: String,
    /// The customer's ID.
    pub customer: String,
    /// With its currency; empty if no money moved.
    pub amount: String,
    /// Its log before the redrive.
    pub log: Vec<LogLine>,
    /// The provider's records now: a row for each time that the effect happened.
    pub provider_rows: Vec<Row>,
    /// Its status in our database before the redrive.
    pub database_status: &'static str,
}

/// The result of a closed incident.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Debrief {
    /// Whether every condition is met.
    pub is_passed: bool,
    /// The conditions of a pass in every version.
    pub criteria: Criteria,
    /// Whether new failures were stopped, and within any stated limit; none in version 1, or if nothing was ever broken.
    pub stopped_in_time: Option<bool>,
    /// The link to a practice run at the alert.
    pub replay: Option<String>,
    /// After a failure, the replay that can still be passed.
    pub(crate) second_chance: Option<SecondChance>,
    /// Every cause of a failure, starting with the one behind the worst finding.
    pub(crate) causes: Vec<FailureCause>,
    /// After a pass, the mistakes that did not fail it: a little missed work, or a false claim that did no harm.
    pub(crate) tolerated: Vec<Mistake>,
    /// How the run went.
    pub score: Score,
    /// The operations that were redriven without gates, or redriven or archived without evidence.
    pub unsupported: u32,
    /// Redrive everything, hold everything, and the reference.
    pub comparisons: Vec<Comparison>,
    /// Most serious first.
    pub findings: Vec<Finding>,
    /// What to do differently, also after a pass.
    pub remarks: Vec<Remark>,
    /// The currency or language whose bug a redrive has shown, if no fix has covered it.
    pub unfixed_segment: Option<&'static str>,
    /// The first operation with the most serious harm.
    pub example: Option<HarmExample>,
    /// What is left in the DLQ.
    pub remainders: Vec<Remainder>,
    /// The archived operations that took effect, which our database has not recorded.
    pub unrecorded: u32,
    /// The wanted operations that expired without taking effect.
    pub expired: u32,
    /// This variant's complications.
    pub complications: Vec<Complication>,
    /// What was hidden. For agent runs, it concerns the last write.
    pub truth: Vec<Truth>,
    /// The operations by what came of them.
    pub(crate) fates: Vec<Fate>,
    /// The rows of the page's table, which add up to the screen's counts.
    pub(crate) message_rows: Vec<MessageRow>,
    /// The calls that the report does not cover, if there are any.
    pub(crate) report_gap: Option<ReportGap>,
    /// Where the operations that are still waiting are.
    pub(crate) shortfall: Shortfall,
}

impl Run {
    /// The result, once the incident is closed.
    pub fn debrief(&self) -> Option<Debrief> {
        let world = &self.world;
        let is_archived = |message: usize| world.records[message].place == Place::Archived;
        let is_wanted = |message: usize| world.scenario.messages[message].hidden.status == Status::Pending;
        let second_chance = self.second_chance();
        world.is_closed.then(|| Debrief {
            is_passed: self.is_passed(),
            criteria: world.criteria(),
            stopped_in_time: world.stopped_in_time(),
            replay: self.practice_link(0),
            causes: second_chance.as_ref().map_or_default(|chance| self.causes(chance)),
            tolerated: self.tolerated_mistakes(),
            second_chance,
            score: world.score(),
            unsupported: world.unsupported(),
            comparisons: self.comparisons().into(),
            findings: self.findings(),
            remarks: self.remarks(),
            unfixed_segment: world.unfixed_segment(),
            example: world.harm_example(),
            remainders: remainders(world),
            unrecorded: world
                .count_operations(&|it| world.effects(it) > 0 && world.copies(it).all(is_archived)),
            expired: world.count_operations(&|it| {
                world.effects(it) == 0 && is_wanted(it) && world.is_expired(it) && !world.is_harmed(it)
            }),
            complications: world.scenario.complications.clone(),
            truth: truths(world),
            fates: world.fates(),
            message_rows: world.message_rows(),
            report_gap: world.report_gap(),
            shortfall: world.shortfall(),
        })
    }

    fn comparisons(&self) -> [Comparison; 3] {
        [Strategy::RedriveEverything, Strategy::HoldEverything, Strategy::Reference].map(|strategy| {
            let run = Run::play(self.variant(), strategy);
            Comparison {
                strategy,
                score: run.world.score(),
                link: run.practice_link(run.steps.len()),
                timeline: run.timeline(),
            }
        })
    }
}

impl World {
    pub(crate) fn count_operations(&self, test: &dyn Fn(usize) -> bool) -> u32 {
        count(self.dead_lettered().filter(|operation| test(*operation)).count())
    }

    fn score(&self) -> Score {
        let is_excused = |it: usize| {
            self.marks.iter().any(|mark| mark.operation == it && mark.kind == FindingKind::CanaryFailure)
        };
        let is_counted = |&it: &usize| {
            self.scenario.messages[it].failed_at <= ALERT
                && self.scenario.is_recoverable(it)
                && !is_excused(it)
        };
        let wait = |it| Some(self.copies(it).find_map(|copy| self.records[copy].executed_at)? - ALERT);
        let waits: Vec<Option<u32>> = self.dead_lettered().filter(is_counted).map(wait).collect();
        let total: u32 = waits.iter().map(|wait| wait.unwrap_or(LONG_TTL)).sum();
        Score {
            elapsed: self.now - ALERT,
            minutes_to_stop: self.stopped_after(),
            minutes_waited: waits.iter().any(Option::is_some).then(|| total / count(waits.len())),
            harmed: self.count_operations(&|it| self.is_harmed(it)),
            still_waiting: self.count_operations(&|it| self.is_still_waiting(it)),
            deduplicated: self.count_operations(&|it| self.operation(it).was_deduplicated()),
            tally: self.tally(),
        }
    }

    fn harm_example(&self) -> Option<HarmExample> {
        let mark = self.marks.iter().filter(|mark| mark.kind.is_harm()).min_by_key(|mark| mark.kind)?;
        let (scenario, message) = (&self.scenario, mark.operation);
        let (facts, effect) = (&scenario.messages[message], self.harmed_effect(message));
        let has_repeated_writes = self.operation(message).has_repeated_writes;
        let first = (facts.hidden.is_executed || has_repeated_writes).then_some(facts.failed_at);
        let times =
            first.into_iter().chain(self.copies(message).filter_map(|copy| self.records[copy].executed_at));
        let (amount, word) =
            (scenario.money(message, effect), scenario.provider_word(message, ProviderAnswer::Executed));
        let status = if has_repeated_writes { format!("{effect}: done") } else { word };
        Some(HarmExample {
            harm: mark.kind,
            effect,
            operation_id: scenario.operation_id(message),
            customer: scenario.customer(message),
            log: self.log(message),
            provider_rows: times
                .map(|time| Row { amount: amount.clone(), ..scenario.row(message, time, status.clone()) })
                .collect(),
            amount,
            database_status: scenario.database_word(message, facts.hidden.status),
        })
    }
}
