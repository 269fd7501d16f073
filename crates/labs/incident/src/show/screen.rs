//! Everything that the page shows after an action.

use crate::generate::design::Complication;
use crate::generate::scenario::clock;
use crate::generate::variant::DrillId;
use crate::generate::vocabulary::MAIN_ACCOUNT;
use crate::grade::debrief::Debrief;
use crate::grade::finding::FindingKind;
use crate::play::action::{DURATIONS, Durations, count};
use crate::play::group::{GroupKey, Split};
use crate::play::run::Run;
use crate::play::world::Place;
use crate::show::card::GroupCard;
use crate::show::channel::Post;
use crate::show::console::{Console, Counts, Deadline, Deploy, Group, Progress, Provider};
use crate::show::failures::{NewFailures, RedriveFailures};
use crate::show::lookup_offer::LookupOffer;
use crate::show::selection::{Query, Selection};
use crate::show::task::Task;
use crate::show::timeline::Entry;
use serde::Serialize;

/// Consecutive messages on the diagram that look the same.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Dots {
    /// Each identifies a message throughout the run.
    pub ids: Vec<u32>,
    /// Their type, as an index into [`Screen::types`].
    pub kind: u32,
    /// Where they are.
    pub place: Place,
    /// Whether they are selected.
    pub is_selected: bool,
    /// Whether the learner holds them in the DLQ.
    pub is_on_hold: bool,
    /// Whether they were duplicated, lost or run when no longer wanted. False until the incident is closed.
    pub is_harmed: bool,
}

/// The briefing that the learner sees at the start of a drill.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Brief {
    /// The version of the drill's rules.
    pub version: u32,
    /// A pass requires stopping new failures within this many minutes of the alert.
    pub stop_within: Option<u32>,
    /// Work can have been cancelled, so a redrive without querying our database is a guess.
    pub may_be_unwanted: bool,
    /// How long the provider keeps each account's idempotency keys. "Safe to repeat" can be claimed only if this is set.
    pub key_hours: Option<u32>,
    /// The account that the report covers and that redrives use, if the logs name accounts.
    pub account: Option<&'static str>,
    /// Messages are agent runs, which a redrive restarts or resumes. The provider's answer concerns a run's last write.
    pub can_resume: bool,
    /// The rate to suggest.
    pub default_rate: u32,
}

impl Console<'_> {
    /// The briefing that the learner sees at the start of a drill.
    pub fn brief(self) -> Brief {
        let scenario = &self.0.scenario;
        Brief {
            version: scenario.variant.drill.version(),
            stop_within: scenario.rules().stop_within,
            may_be_unwanted: scenario.must_rule_out(Complication::Superseded),
            key_hours: scenario.key_hours,
            account: (!scenario.is_version_1() && !scenario.is_agent()).then_some(MAIN_ACCOUNT),
            can_resume: scenario.must_rule_out(Complication::PartialRuns),
            default_rate: scenario.rules().default_rate,
        }
    }

    /// Of the final gates, only Age can refuse a message in a drill.
    fn refused(self) -> Vec<u32> {
        let records = self.0.records.iter().enumerate();
        records
            .filter(|(_, it)| it.failure == Some(FindingKind::MissedTtl))
            .map(|(id, _)| count(id))
            .collect()
    }
}

/// A run as the learner sees it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct Screen {
    /// The link to this state; none if the run is too long for a link.
    pub link: Option<String>,
    /// The drill.
    pub drill: DrillId,
    /// Its rules.
    pub brief: Brief,
    /// The variant's number.
    pub variant: u32,
    /// Whether the run is a replay, which earns no completion code.
    pub is_practice: bool,
    /// The queue's name.
    pub queue: &'static str,
    /// The message types.
    pub types: Vec<&'static str>,
    /// The body's field that [`Split::segment`] groups by.
    pub segment_field: &'static str,
    /// The time of day.
    pub clock: String,
    /// The minutes since the alert.
    pub elapsed: u32,
    /// When the first exception occurred; empty if there are only timeouts.
    pub first_exception_at: String,
    /// That exception's text.
    pub(crate) first_exception: Option<&'static str>,
    /// How many messages reach the DLQ per minute.
    pub new_failures_per_minute: u32,
    /// The same for each error.
    pub(crate) new_failures: Vec<NewFailures>,
    /// The minutes from the alert until nothing was broken any more; none while something is.
    pub stopped_after: Option<u32>,
    /// The next deadline within an hour.
    pub deadline: Option<Deadline>,
    /// The size of each place.
    pub counts: Counts,
    /// The messages in QUARANTINED without a decision.
    pub undecided: u32,
    /// Every published message, in the table's order.
    pub dots: Vec<Dots>,
    /// The IDs of the messages in HELD that a final gate refused. The others there failed again.
    pub(crate) refused: Vec<u32>,
    /// The table.
    pub groups: Vec<Group>,
    /// The selected groups; none if the table is empty. Its gates assume the statements and the approval of a redrive.
    pub selection: Option<Selection>,
    /// What is known about them.
    pub card: Option<GroupCard>,
    /// The rows of the table that its keys cover. The key of messages that arrived after a lookup also covers those that it answered.
    pub(crate) selected_groups: Vec<GroupKey>,
    /// When the open message failed in its redrive. Its error is then that redrive's.
    pub(crate) redrive_failed_at: Option<String>,
    /// Whether the learner has the logs.
    pub has_logs: bool,
    /// Whether the learner has read our database.
    pub has_database: bool,
    /// The deploys, once they were read.
    pub deploys: Option<Vec<Deploy>>,
    /// When the learner's fixes went live.
    pub fixes: Vec<String>,
    /// Whether a fix can be deployed now.
    pub can_deploy_fix: bool,
    /// If not empty, the fix is for a second bug, and has to name one of these.
    pub fix_choices: Vec<&'static str>,
    /// How many messages "Send the rest" would redrive, if it is on offer.
    pub rest: Option<u32>,
    /// Where those messages are.
    pub(crate) rest_source: Option<LookupOffer>,
    /// The selected or held messages that the provider has not answered for.
    pub(crate) unanswered: LookupOffer,
    /// The incident channel, oldest post first.
    pub channel: Vec<Post>,
    /// What is known about the provider.
    pub provider: Provider,
    /// The latest redrive.
    pub progress: Option<Progress>,
    /// Set if some of its messages failed with an error.
    pub(crate) redrive_failures: Option<RedriveFailures>,
    /// The lowest rate at which the calls of any redrive have timed out.
    pub(crate) failed_rate: Option<u32>,
    /// The minutes that actions take.
    pub durations: Durations,
    /// The redrive rates on offer.
    pub rates: Vec<u32>,
    /// The next thing to do.
    pub task: Task,
    /// What has happened.
    pub timeline: Vec<Entry>,
    /// The result, once the incident is closed.
    pub debrief: Option<Debrief>,
}

impl Run {
    /// What the page shows now.
    pub fn screen(&self, query: &Query) -> Screen {
        let console = self.console();
        let (world, words) = (console.0, console.0.scenario.vocabulary());
        let groups = console.groups(query.split);
        let selected = reselect(&groups, &query.groups);
        let position = if selected == query.groups { query.position } else { 0 };
        let selection = console.proposal(&selected, position);
        let is_selected = |row: &GroupKey| selected.iter().any(|key| key.covers(*row));
        Screen {
            link: self.link(),
            drill: self.variant().drill,
            brief: console.brief(),
            variant: self.variant().seed,
            is_practice: self.is_practice(),
            queue: words.queue,
            types: words.kinds.iter().map(|kind| kind.name).collect(),
            segment_field: words.segment_field,
            clock: clock(world.now),
            elapsed: console.elapsed(),
            first_exception_at: console.first_exception_at(),
            first_exception: console.first_exception().map(|(_, error)| error),
            new_failures_per_minute: console.new_failures_per_minute(),
            new_failures: world.new_failures(),
            stopped_after: world.stopped_after(),
            deadline: console.deadline(),
            counts: console.counts(),
            undecided: groups.iter().map(|group| group.undecided).sum(),
            dots: dots(console, query.split, &selected),
            refused: console.refused(),
            selected_groups: groups.iter().map(|group| group.key).filter(is_selected).collect(),
            redrive_failed_at: selection
                .as_ref()
                .and_then(|it| console.redrive_failed_at(&selected, it.position)),
            selection,
            card: console.card(&selected, position),
            rest_source: console.rest_source(&groups, query.split),
            unanswered: console.unanswered(&groups, &selected),
            groups,
            has_logs: world.sources.logs,
            has_database: world.sources.database,
            deploys: console.deploys(),
            fixes: world.fixes.iter().copied().map(clock).collect(),
            can_deploy_fix: console.can_deploy_fix(),
            fix_choices: console.fix_choices(),
            rest: world.rest(),
            channel: console.channel(),
            provider: console.provider(),
            progress: console.progress(),
            redrive_failures: console.redrive_failures(query.split),
            failed_rate: world.failed_rate,
            durations: DURATIONS,
            rates: world.scenario.rules().rates.to_vec(),
            task: console.task(),
            timeline: self.timeline(),
            debrief: self.debrief(),
        }
    }
}

/// The wanted groups that still exist. Otherwise one that they were split or merged into, or one without a decision: of the
/// same type and error if there is one, or else the first to expire.
fn reselect(groups: &[Group], wanted: &[GroupKey]) -> Vec<GroupKey> {
    let keys = || groups.iter().map(|group| group.key);
    let existing: Vec<GroupKey> = keys().filter(|key| wanted.contains(key)).collect();
    if !existing.is_empty() {
        return existing;
    }
    let related = keys().find(|key| wanted.iter().any(|other| other.covers(*key) || key.covers(*other)));
    let undecided = || groups.iter().filter(|group| group.undecided > 0);
    let same_cause = undecided().find(|group| wanted.iter().any(|other| other.cause().covers(group.key)));
    let most_urgent = undecided().min_by_key(|group| group.expires_in.unwrap_or(u32::MAX));
    let next = same_cause.or(most_urgent).or(groups.first()).map(|group| group.key);
    related.or(next).into_iter().collect()
}

fn dots(console: Console, split: Split, selected: &[GroupKey]) -> Vec<Dots> {
    let world = console.0;
    let published = (0..world.records.len()).filter(|message| world.records[*message].place != Place::Unsent);
    let mut keyed: Vec<_> =
        published.map(|message| (world.key(message).map(|key| key.within(split)), message)).collect();
    // Keeping a batch's types together makes fewer runs. A version 1 link replays with its messages in publication order.
    let kind = |message: usize| (!world.scenario.is_version_1()).then(|| world.scenario.cohort(message).kind);
    keyed.sort_by_cached_key(|(key, message)| (*key, world.records[*message].sent_at, kind(*message)));
    let look = |&(key, message): &(Option<GroupKey>, usize)| Dots {
        ids: Vec::new(),
        kind: count(world.scenario.cohort(message).kind),
        place: world.records[message].place,
        is_selected: key.is_some_and(|key| selected.contains(&key)),
        is_on_hold: world.records[message].hold.is_some(),
        is_harmed: world.is_closed && world.records[message].is_harmed,
    };
    let runs = keyed.chunk_by(|one, other| look(one) == look(other));
    runs.map(|run| Dots { ids: run.iter().map(|(_, message)| count(*message)).collect(), ..look(&run[0]) })
        .collect()
}

#[cfg(test)]
mod tests {
    use crate::{Action, GroupKey, Query, Run};

    #[test]
    fn the_selection_stays_with_messages_that_a_lookup_moves_to_other_groups() {
        let mut run = Run::open("1.incident.p~b...payments-3").unwrap();
        let groups = vec![GroupKey::parse("12631").unwrap()];
        run.act(Action::LookUp { groups: groups.clone() }).unwrap();
        let selection = run.screen(&Query { groups, ..Query::default() }).selection.unwrap();
        assert_eq!(selection.groups, [GroupKey::parse("12611").unwrap()]);
    }

    #[test]
    fn a_drill_opens_at_the_group_that_expires_first() {
        let mut below_the_first_row = 0;
        for seed in 0..100 {
            let screen = Run::open(&format!("payments-v2-{seed}")).unwrap().screen(&Query::default());
            let row = screen.groups.iter().position(|it| screen.selected_groups == [it.key]).unwrap();
            assert_eq!(screen.groups[row].expires_in, screen.deadline.map(|it| it.minutes), "{seed}");
            below_the_first_row += usize::from(row > 0);
        }
        assert!(below_the_first_row > 0);
    }
}
