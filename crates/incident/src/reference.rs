//! The strategies that a debrief compares with. They read only the [`Console`], as the learner does.

use crate::action::{ArchiveReason, HoldCause, Order, Refusal};
use crate::console::{Console, Group};
use crate::decision::{Action, Claim};
use crate::evidence::ProviderAnswer;
use crate::finding::distinct;
use crate::group::{GroupKey, Split};
use crate::run::Run;
use crate::scenario::Status;
use crate::variant::Variant;
use serde::Serialize;

/// The minutes that a key must have left for the reference to rely on it.
const KEY_MARGIN: u32 = 45;

/// A way to handle any variant.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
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
        if let Some(variant) = crate::Variant::from_v2(variant) {
            return strategy.play(variant).inner;
        }
        let mut run = Run::new(variant);
        // A refusal ends the strategy, and the incident is closed as it is.
        let _ = stop_failures(&mut run).and_then(|()| match strategy {
            Strategy::RedriveEverything => redrive_everything(&mut run),
            Strategy::HoldEverything => {
                run.act(Action::Hold { groups: vec![GroupKey::ALL], reason: HoldCause::NeedsOwner })
            }
            Strategy::Reference => reference(&mut run),
        });
        let _ = run.act(Action::Close);
        run
    }
}

/// Rolls back the deploy that changed what the exception names. If there is none, deploys a fix.
fn stop_failures(run: &mut Run) -> Result<(), Refusal> {
    run.act(Action::ReadLogs)?;
    if run.console().new_failures_per_minute() == 0 {
        return Ok(());
    }
    run.act(Action::ReadDeploys)?;
    let (groups, deploys) =
        (run.console().groups(Split::default()), run.console().deploys().unwrap_or_default());
    let fields =
        || groups.iter().filter_map(|group| Some(group.error.split_once(": ")?.1.trim_matches('\'')));
    let cause =
        deploys.iter().zip(0..).find(|(deploy, _)| fields().any(|field| deploy.change.contains(field)));
    run.act(cause.map_or(Action::DeployFix, |(_, deploy)| Action::RollBack { deploy }))
}

fn redrive_everything(run: &mut Run) -> Result<(), Refusal> {
    run.act(Action::RedriveAll)?;
    while run.console().progress().is_some_and(|progress| progress.is_running) {
        run.act(Action::Tick)?;
    }
    Ok(())
}

/// Decides all rows that need the same response together. A lookup comes first, unless a deadline is near.
fn reference(run: &mut Run) -> Result<(), Refusal> {
    if run.console().brief().may_be_unwanted {
        run.act(Action::ReadDatabase)?;
    }
    run.act(Action::RequestReport)?;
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

fn responses(console: Console) -> impl Iterator<Item = (GroupKey, Response)> {
    let undecided = console.groups(Split::default()).into_iter().filter(|group| group.undecided > 0);
    undecided.filter_map(move |group| Some((group.key, response(console, &group)?)))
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
    let (count, rate) = (selection.canary.unwrap_or(selection.eligible), brief.default_rate);
    run.act(Action::Redrive {
        groups,
        claim,
        is_resumed: brief.can_resume,
        count,
        rate,
        order: Order::Random,
    })?;
    loop {
        while let Some(progress) = run.console().progress().filter(|progress| progress.is_running) {
            run.act(if progress.failed > 0 { Action::Stop } else { Action::Tick })?;
        }
        if let Some(segment) = failing_segment(run.console()) {
            run.act(Action::FixSegment { segment })?;
        }
        if run.act(Action::SendRest).is_err() {
            return Ok(());
        }
    }
}

fn failing_segment(console: Console) -> Option<u32> {
    let failed = console.groups(Split::default()).into_iter().find(|group| group.has_failed_again)?;
    let body = console.selection(&[failed.key], 0)?.message.body;
    console.fix_choices().iter().zip(0..).find(|(choice, _)| body.contains(**choice)).map(|(_, index)| index)
}
