//! The strategies that a debrief compares with. They read only the [`Console`], as the learner does.

use crate::generate::scenario::Status;
use crate::generate::variant::Variant;
use crate::grade::finding::distinct;
use crate::play::action::{Action, ArchiveReason, Claim, HoldCause, Order, Refusal};
use crate::play::evidence::ProviderAnswer;
use crate::play::group::{GroupKey, Split};
use crate::play::run::Run;
use crate::show::console::{Console, Group};
use serde::Serialize;

/// The minutes that a key must have left for the reference to rely on it.
const KEY_MARGIN: u32 = 45;

/// A way to handle any variant.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Strategy {
    /// Rolls back, then redrives everything without gates.
    RedriveEverything,
    /// Rolls back, then holds everything.
    HoldEverything,
    /// Obtains the evidence, and decides each group by it.
    Reference,
}

/// What a row's evidence calls for.
#[derive(Clone, Copy, PartialEq)]
enum Response {
    Redrive(Claim),
    LookUp,
    Archive(ArchiveReason),
    Hold,
}

impl Run {
    /// Plays a variant to its end.
    pub fn play(variant: Variant, strategy: Strategy) -> Run {
        Run::new(variant).finish(strategy)
    }

    /// Plays the rest of a learner's run with the reference strategy.
    pub(crate) fn finish_as_reference(mut self) -> Run {
        self.watch_redrive();
        self.finish(Strategy::Reference)
    }

    fn finish(mut self, strategy: Strategy) -> Run {
        // A refusal ends the strategy, and the incident is closed as it is.
        let _ = if self.variant().drill.version() == 1 {
            crate::version_1::strategy::follow(&mut self, strategy)
        } else {
            follow(&mut self, strategy)
        };
        // `Close` is refused if the incident has already closed automatically.
        let _ = self.act(Action::Close);
        self
    }

    /// Lets a running redrive end, or stops it at its first failure.
    fn watch_redrive(&mut self) {
        while let Some(progress) = self.console().progress().filter(|progress| progress.is_running) {
            // A running redrive keeps the incident open, so neither action is refused.
            let _ = self.act(if progress.failed > 0 { Action::Stop } else { Action::Tick });
        }
    }
}

fn follow(run: &mut Run, strategy: Strategy) -> Result<(), Refusal> {
    stop_failures(run)?;
    match strategy {
        Strategy::RedriveEverything => redrive_everything(run),
        Strategy::HoldEverything => hold_everything(run),
        Strategy::Reference => reference(run),
    }
}

/// The result of an action that the learner may have done before the strategy took over.
pub(crate) fn unless_done(result: Result<(), Refusal>) -> Result<(), Refusal> {
    if result == Err(Refusal::AlreadyDone) { Ok(()) } else { result }
}

/// The position of the deploy that changed what the first exception names.
fn deploy_at_fault(console: Console) -> Option<u32> {
    let (_, error) = console.first_exception()?;
    let field = error.split_once(": ")?.1.trim_matches('\'');
    let deploys = console.deploys()?;
    deploys.iter().zip(0..).find(|(deploy, _)| deploy.change.contains(field)).map(|(_, position)| position)
}

/// Undoes each wrong rollback, and then rolls back the deploy at fault. If there is none, deploys a fix.
fn stop_failures(run: &mut Run) -> Result<(), Refusal> {
    unless_done(run.act(Action::ReadLogs))?;
    for (listed, deploy) in run.console().deploys().unwrap_or_default().iter().zip(0..) {
        if listed.is_rolled_back && deploy_at_fault(run.console()) != Some(deploy) {
            run.act(Action::UndoRollback { deploy })?;
        }
    }
    if let Some(segment) = failing_segment(run.console()) {
        return run.act(Action::FixSegment { segment });
    }
    if !run.console().can_deploy_fix() {
        return Ok(());
    }
    unless_done(run.act(Action::ReadDeploys))?;
    run.act(deploy_at_fault(run.console()).map_or(Action::DeployFix, |deploy| Action::RollBack { deploy }))
}

pub(crate) fn redrive_everything(run: &mut Run) -> Result<(), Refusal> {
    run.act(Action::RedriveAll)?;
    while run.console().progress().is_some_and(|progress| progress.is_running) {
        run.act(Action::Tick)?;
    }
    Ok(())
}

pub(crate) fn hold_everything(run: &mut Run) -> Result<(), Refusal> {
    run.act(Action::Hold { groups: vec![GroupKey::ALL], reason: HoldCause::NeedsOwner })
}

/// Decides all rows that need the same response together. A lookup comes first, unless a deadline is near.
fn reference(run: &mut Run) -> Result<(), Refusal> {
    if run.console().brief().may_be_unwanted {
        unless_done(run.act(Action::ReadDatabase))?;
    }
    unless_done(run.act(Action::RequestReport))?;
    if run.console().deadline().is_some() {
        redrive(run, Claim::None)?;
    }
    redrive(run, Claim::SafeToRepeat)?;
    let groups = rows(run.console(), Response::LookUp);
    if !groups.is_empty() {
        run.act(Action::LookUp { groups })?;
    }
    redrive(run, Claim::None)?;
    let groups = rows(run.console(), Response::Hold);
    if !groups.is_empty() {
        run.act(Action::Hold { groups, reason: HoldCause::MissingEvidence })?;
    }
    let archive =
        |(key, response)| if let Response::Archive(reason) = response { Some((key, reason)) } else { None };
    let (groups, reasons): (Vec<_>, Vec<_>) = responses(run.console()).filter_map(archive).unzip();
    run.act(Action::Archive { groups, reasons: distinct(reasons.into_iter()) })
}

/// A learner's earlier hold is revised like any other row.
fn responses(console: Console) -> impl Iterator<Item = (GroupKey, Response)> {
    let open =
        console.groups(Split::default()).into_iter().filter(|group| group.undecided + group.on_hold > 0);
    open.filter_map(move |group| Some((group.key, response(console, &group)?)))
}

fn rows(console: Console, wanted: Response) -> Vec<GroupKey> {
    responses(console).filter(|(_, response)| *response == wanted).map(|(key, _)| key).collect()
}

fn response(console: Console, group: &Group) -> Option<Response> {
    let (selection, brief, provider) =
        (console.proposal(&[group.key], 0)?, console.brief(), console.provider());
    let log = selection.log?;
    let since_checkpoint = || log.iter().rev().take_while(|line| !line.text.starts_with("checkpoint"));
    let logged = |text: &str| since_checkpoint().any(|line| line.text.contains(text));
    let is_same_account = brief.account.is_none_or(|account| logged(&format!("account={account}")));
    let is_covered = is_same_account && selection.last_failure <= provider.report_cutoff?;
    let is_recent = brief.key_hours.is_some_and(|hours| selection.message.age + KEY_MARGIN < 60 * hours);
    Some(match (group.database, group.provider) {
        (Some(Status::Cancelled | Status::DoneBySupport), _) => Response::Archive(ArchiveReason::Superseded),
        (Some(Status::Completed), _) | (_, Some(ProviderAnswer::Executed)) => {
            Response::Archive(ArchiveReason::AlreadyDone)
        }
        _ if logged("<-") => Response::Archive(ArchiveReason::AlreadyDone),
        _ if selection.eligible == 0 => Response::Archive(ArchiveReason::Copy),
        (_, Some(ProviderAnswer::NotExecuted)) => Response::Redrive(Claim::None),
        _ if !logged("->") || is_covered => Response::Redrive(Claim::None),
        _ if logged("Idempotency-Key") && is_same_account && is_recent => {
            Response::Redrive(Claim::SafeToRepeat)
        }
        _ if provider.has_lookup_failed => Response::Hold,
        _ => Response::LookUp,
    })
}

/// Redrives a canary and then the rest. A failure stops the redrive until it is fixed.
fn redrive(run: &mut Run, claim: Claim) -> Result<(), Refusal> {
    let (groups, brief) = (rows(run.console(), Response::Redrive(claim)), run.console().brief());
    let Some(selection) = run.console().proposal(&groups, 0) else { return Ok(()) };
    // "Send the rest" is not on offer for messages that were on hold, so each redrive takes all of those.
    let has_holds =
        run.console().groups(Split::default()).iter().any(|row| row.on_hold > 0 && groups.contains(&row.key));
    let canary = selection.canary.filter(|_| !has_holds);
    let (count, rate) = (canary.unwrap_or(selection.eligible), brief.default_rate);
    run.act(Action::Redrive {
        groups,
        claim,
        is_resumed: brief.can_resume,
        count,
        rate,
        order: Order::Random,
    })?;
    loop {
        run.watch_redrive();
        if let Some(segment) = failing_segment(run.console()) {
            run.act(Action::FixSegment { segment })?;
        }
        if run.act(Action::SendRest { rate: None }).is_err() {
            return if has_holds { redrive(run, claim) } else { Ok(()) };
        }
    }
}

/// The segment of the messages that failed again with a new exception, if a fix has to name one.
fn failing_segment(console: Console) -> Option<u32> {
    let first_error = console.first_exception().map(|(_, error)| error);
    let is_new_exception = |error: &str| Some(error) != first_error && !error.contains("Timeout");
    let groups = console.groups(Split::default());
    let failed = groups.iter().find(|group| group.has_failed_again && is_new_exception(group.error))?;
    let body = console.selection(&[failed.key], 0)?.message.body;
    console.fix_choices().iter().zip(0..).find(|(choice, _)| body.contains(**choice)).map(|(_, index)| index)
}
