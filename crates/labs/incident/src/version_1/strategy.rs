//! The strategies that the debrief of a version 1 link compares with. They read only the [`Console`], as the learner does.

use super::RATES;
use crate::generate::scenario::Status;
use crate::grade::reference::{Strategy, hold_everything, redrive_everything, unless_done};
use crate::play::action::{ArchiveReason, HoldCause, Order, Refusal};
use crate::play::evidence::ProviderAnswer;
use crate::play::group::{GroupKey, Split};
use crate::play::run::Run;
use crate::play::step::{Effect, Step};
use crate::show::console::{Console, Group};
use crate::show::selection::Selection;
use lifecycle::Gate;

/// Plays a strategy from the run's current state, until it is finished or one of its steps is refused.
pub(crate) fn follow(run: &mut Run, strategy: Strategy) -> Result<(), Refusal> {
    roll_back(run)?;
    match strategy {
        Strategy::RedriveEverything => redrive_everything(run),
        Strategy::HoldEverything => hold_everything(run),
        Strategy::Reference => reference(run),
    }
}

/// Rolls back the last deploy before the first exception.
fn roll_back(run: &mut Run) -> Result<(), Refusal> {
    unless_done(run.step(Step::ReadDeploys))?;
    let (deploys, first) = (run.console().deploys().unwrap_or_default(), run.console().first_exception_at());
    let (_, deploy) =
        deploys.iter().zip(0..).find(|(deploy, _)| deploy.time < first).ok_or(Refusal::OutOfRange)?;
    unless_done(run.step(Step::RollBack { deploy }))
}

fn reference(run: &mut Run) -> Result<(), Refusal> {
    for step in [Step::ReadLogs, Step::ReadDatabase, Step::RequestReport] {
        unless_done(run.step(step))?;
    }
    unless_done(run.step(Step::RequestApproval { groups: vec![GroupKey::ALL] }))?;
    run.step(Step::StateRemediation { groups: vec![GroupKey::ALL], is_fixed: true })?;
    loop {
        let groups = run.console().groups(Split::default());
        let undecided = groups.iter().filter(|group| group.undecided > 0);
        let Some(group) = undecided.min_by_key(|group| group.expires_in.unwrap_or(u32::MAX)) else {
            return Ok(());
        };
        decide(run, group)?;
    }
}

/// Takes the next step for one group.
fn decide(run: &mut Run, group: &Group) -> Result<(), Refusal> {
    let groups = vec![group.key];
    let console = run.console();
    let selection = console.selection(&groups, 0).ok_or(Refusal::NothingSelected)?;
    let spent = selection
        .gates
        .iter()
        .find(|count| count.gate == Gate::RedriveBudget)
        .map_or(0, |count| count.refused);
    let reason = match (group.database, effect(console, group, &selection)) {
        (Some(Status::Cancelled | Status::DoneBySupport), _) => ArchiveReason::Superseded,
        _ if spent == group.messages => ArchiveReason::Copy,
        _ if group.expired == group.messages => ArchiveReason::Expired,
        (_, Effect::Happened) => ArchiveReason::AlreadyDone,
        (_, Effect::Unknown) if console.provider().has_lookup_failed => {
            return run.step(Step::Hold { groups, reason: HoldCause::MissingEvidence });
        }
        (_, Effect::Unknown) => return run.step(Step::LookUp { groups }),
        (_, Effect::None) => return redrive(run, group.key),
    };
    run.step(Step::Archive { groups, reason })
}

/// What the provider and the log show about a group's side effect.
fn effect(console: Console, group: &Group, selection: &Selection) -> Effect {
    let logged = |prefix| selection.log.iter().flatten().any(|line| line.text.starts_with(prefix));
    let is_covered = console.provider().report_cutoff.is_some_and(|cutoff| selection.last_failure <= cutoff);
    match group.provider {
        Some(ProviderAnswer::Executed) => Effect::Happened,
        _ if logged("<-") => Effect::Happened,
        Some(ProviderAnswer::NotExecuted) => Effect::None,
        _ if !logged("->") || is_covered => Effect::None,
        _ => Effect::Unknown,
    }
}

/// Redrives a canary and then the rest, within the rate limit. A failure stops the redrive until it is fixed.
fn redrive(run: &mut Run, group: GroupKey) -> Result<(), Refusal> {
    let groups = vec![group];
    run.step(Step::StateEffect { groups: groups.clone(), effect: Effect::None })?;
    let limit = run.console().provider().rate_limit;
    let rate =
        RATES.iter().copied().filter(|rate| *rate <= limit.min(20)).max().ok_or(Refusal::OutOfRange)?;
    let mut is_tested = false;
    while let Some(selection) = run.console().selection(&groups, 0).filter(|selection| selection.eligible > 0)
    {
        let count = if is_tested { selection.eligible } else { selection.eligible.min(20) };
        run.step(Step::Redrive { groups: groups.clone(), count, rate, order: Order::Random })?;
        while let Some(progress) = run.console().progress().filter(|progress| progress.is_running) {
            run.step(if progress.failed > 0 { Step::Stop } else { Step::Tick })?;
        }
        if run.console().can_deploy_fix() {
            run.step(Step::DeployFix)?;
        }
        is_tested = true;
    }
    Ok(())
}
