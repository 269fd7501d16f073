//! A learner who does what a step of advice says, to whole rows of the table and without checking them.

use crate::grade::finding::distinct;
use crate::play::action::count;
use crate::{
    Action, Advice, ArchiveReason, Claim, FindingCase, GroupKey, HoldCause, Order, Place, Refusal, Run, Split,
};

/// The run that a case's Replay link opens, and the messages of its operations that are in QUARANTINED there.
pub(super) fn replay(case: &FindingCase) -> (Run, Vec<usize>) {
    let run = Run::open(case.replay.as_ref().unwrap()).unwrap();
    let mut messages = run.world.quarantined(&[GroupKey::ALL]);
    messages.retain(|message| case.operation_ids.contains(&run.world.scenario.operation_id(*message)));
    (run, messages)
}

/// The rows in QUARANTINED that contain any of these messages.
pub(super) fn rows(run: &Run, messages: &[usize]) -> Vec<GroupKey> {
    let waiting = messages.iter().filter(|message| run.world.records[**message].place == Place::Quarantined);
    distinct(waiting.map(|message| run.world.key(*message).unwrap().within(Split::default())))
}

/// Does an action, unless nothing is left for it to do.
fn attempt(run: &mut Run, action: Action) {
    use Refusal::{AlreadyDone, Closed, NoneEligible, NothingSelected};
    if let Err(refusal) = run.act(action) {
        let is_moot = matches!(refusal, AlreadyDone | Closed | NoneEligible | NothingSelected);
        assert!(is_moot, "{:?}: {refusal:?}", run.link());
    }
}

pub(super) fn fix_cause(run: &mut Run) {
    let cause = run.world.scenario.releases.iter().position(|release| release.is_cause).map(count);
    for deploy in run.world.rolled_back.clone() {
        if Some(deploy) != cause && run.console().brief().version > 1 {
            attempt(run, Action::UndoRollback { deploy });
        }
    }
    if run.world.is_failing() {
        attempt(run, if cause.is_some() { Action::ReadDeploys } else { Action::ReadLogs });
        attempt(run, cause.map_or(Action::DeployFix, |deploy| Action::RollBack { deploy }));
    }
}

pub(super) fn drain(run: &mut Run) {
    while run.world.is_redriving() {
        run.act(Action::Tick).unwrap();
    }
}

pub(super) fn follow(run: &mut Run, advice: Advice, messages: &[usize]) {
    let (groups, brief) = (rows(run, messages), run.console().brief());
    let action = match advice {
        Advice::StopRedrive => Action::Stop,
        Advice::ReadLogs => Action::ReadLogs,
        Advice::FixCause => return fix_cause(run),
        Advice::FixSecondBug if brief.version == 1 => Action::DeployFix,
        Advice::FixSecondBug => {
            Action::FixSegment { segment: count(run.world.scenario.missed_segment.unwrap()) }
        }
        Advice::QueryDatabase => Action::ReadDatabase,
        Advice::RequestReport => Action::RequestReport,
        Advice::LookUp => Action::LookUp { groups },
        Advice::Redrive | Advice::Resume | Advice::Repeat => {
            let claim = if advice == Advice::Repeat { Claim::SafeToRepeat } else { Claim::None };
            let (is_resumed, rate) = (advice == Advice::Resume, brief.default_rate);
            for count in [run.world.scenario.rules().canary, u32::MAX] {
                let groups = groups.clone();
                attempt(
                    run,
                    Action::Redrive { groups, claim, is_resumed, count, rate, order: Order::Oldest },
                );
                drain(run);
            }
            return;
        }
        Advice::ArchiveDone => Action::Archive { groups, reasons: vec![ArchiveReason::AlreadyDone] },
        Advice::ArchiveSuperseded => Action::Archive { groups, reasons: vec![ArchiveReason::Superseded] },
        Advice::HoldExpired | Advice::HoldSpent => Action::Hold { groups, reason: HoldCause::NeedsOwner },
        Advice::HoldUnknown => Action::Hold { groups, reason: HoldCause::MissingEvidence },
    };
    attempt(run, action);
}

/// Follows the advice for each undecided message, and closes the incident.
pub(super) fn finish(mut run: Run) -> Run {
    for message in 0..run.world.records.len() {
        if run.world.records[message].is_undecided() {
            for advice in run.world.advice(message) {
                follow(&mut run, advice, &[message]);
            }
        }
    }
    attempt(&mut run, Action::Close);
    run
}
