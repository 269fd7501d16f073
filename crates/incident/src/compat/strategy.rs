//! The strategies that a debrief of version 1 compares with. They see only a [`Console`], as the learner does.

use crate::action::{Action, ArchiveReason, Effect, HoldCause, Order, RATES, Refusal};
use crate::console::{Console, Group};
use crate::evidence::ProviderAnswer;
use crate::group::{GroupKey, Split};
use crate::reference::unless_done;
use crate::scenario::Status;
use crate::selection::Selection;
use crate::{Run, Strategy, Variant};
use lifecycle::Gate;

/// A strategy's access to a run: the console and the actions, but not the debrief.
#[derive(Debug)]
pub struct OnCall(Run);

impl OnCall {
    /// Plays a variant with a strategy, and closes the incident afterwards.
    pub fn play(variant: Variant, strategy: impl FnOnce(&mut OnCall)) -> Run {
        Self::take_over(Run::new(variant), strategy)
    }

    fn take_over(run: Run, strategy: impl FnOnce(&mut OnCall)) -> Run {
        let mut on_call = OnCall(run);
        strategy(&mut on_call);
        // `Close` is refused if the incident has already closed automatically.
        let _ = on_call.act(Action::Close);
        on_call.0
    }

    /// What the learner can see.
    pub fn console(&self) -> Console<'_> {
        self.0.console()
    }

    /// Does an action.
    ///
    /// # Errors
    /// As [`Run::act`].
    pub fn act(&mut self, action: Action) -> Result<(), Refusal> {
        self.0.act(action)
    }
}

impl Strategy {
    /// Plays a variant to its end.
    pub fn play(self, variant: Variant) -> Run {
        self.finish(Run::new(variant))
    }

    /// Plays the rest of a run.
    pub(crate) fn finish(self, run: Run) -> Run {
        OnCall::take_over(run, |on_call| {
            // A refusal ends the strategy, and the incident is closed as it is.
            let _ = roll_back(on_call).and_then(|()| match self {
                Strategy::RedriveEverything => redrive_everything(on_call),
                Strategy::HoldEverything => {
                    on_call.act(Action::Hold { groups: vec![GroupKey::ALL], reason: HoldCause::NeedsOwner })
                }
                Strategy::Reference => reference(on_call),
            });
        })
    }
}

/// Rolls back the last deploy before the first exception.
fn roll_back(on_call: &mut OnCall) -> Result<(), Refusal> {
    unless_done(on_call.act(Action::ReadDeploys))?;
    let (deploys, first) =
        (on_call.console().deploys().unwrap_or_default(), on_call.console().first_exception_at());
    let (_, deploy) =
        deploys.iter().zip(0..).find(|(deploy, _)| deploy.time < first).ok_or(Refusal::OutOfRange)?;
    unless_done(on_call.act(Action::RollBack { deploy }))
}

fn redrive_everything(on_call: &mut OnCall) -> Result<(), Refusal> {
    on_call.act(Action::RedriveAll)?;
    while on_call.console().progress().is_some_and(|progress| progress.is_running) {
        on_call.act(Action::Tick)?;
    }
    Ok(())
}

fn reference(on_call: &mut OnCall) -> Result<(), Refusal> {
    for action in [Action::ReadLogs, Action::ReadDatabase, Action::RequestReport] {
        unless_done(on_call.act(action))?;
    }
    unless_done(on_call.act(Action::RequestApproval { groups: vec![GroupKey::ALL] }))?;
    on_call.act(Action::StateRemediation { groups: vec![GroupKey::ALL], is_fixed: true })?;
    loop {
        let groups = on_call.console().groups(Split::default());
        let undecided = groups.iter().filter(|group| group.undecided > 0);
        let Some(group) = undecided.min_by_key(|group| group.expires_in.unwrap_or(u32::MAX)) else {
            return Ok(());
        };
        decide(on_call, group)?;
    }
}

/// Takes the next step for one group.
fn decide(on_call: &mut OnCall, group: &Group) -> Result<(), Refusal> {
    let groups = vec![group.key];
    let console = on_call.console();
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
            return on_call.act(Action::Hold { groups, reason: HoldCause::MissingEvidence });
        }
        (_, Effect::Unknown) => return on_call.act(Action::LookUp { groups }),
        (_, Effect::None) => return redrive(on_call, group.key),
    };
    on_call.act(Action::Archive { groups, reason })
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
fn redrive(on_call: &mut OnCall, group: GroupKey) -> Result<(), Refusal> {
    let groups = vec![group];
    on_call.act(Action::StateEffect { groups: groups.clone(), effect: Effect::None })?;
    let limit = on_call.console().provider().rate_limit;
    let rate =
        RATES.iter().copied().filter(|rate| *rate <= limit.min(20)).max().ok_or(Refusal::OutOfRange)?;
    let mut is_tested = false;
    while let Some(selection) =
        on_call.console().selection(&groups, 0).filter(|selection| selection.eligible > 0)
    {
        let count = if is_tested { selection.eligible } else { selection.eligible.min(20) };
        on_call.act(Action::Redrive { groups: groups.clone(), count, rate, order: Order::Random })?;
        while let Some(progress) = on_call.console().progress().filter(|progress| progress.is_running) {
            on_call.act(if progress.failed > 0 { Action::Stop } else { Action::Tick })?;
        }
        if on_call.console().can_deploy_fix() {
            on_call.act(Action::DeployFix)?;
        }
        is_tested = true;
    }
    Ok(())
}
