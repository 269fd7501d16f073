//! A safe learner who chooses one action at a time from the screen, so that they can take over a run in any state.
//!
//! They work at the page's pace: row by row, with a canary, a wait for complaints, and the rate that the dialog proposes.

use super::player::{Player, keys};
use super::reader::{Reader, Verdict};
use incident::{Action, ArchiveReason, Claim, Group, GroupKey, HoldCause, Order, Screen};

/// The rate that the page's dialog proposes: it leaves half of the provider's limit to live traffic.
fn proposed_rate(screen: &Screen) -> u32 {
    let limit = screen.brief.default_rate.min(screen.provider.rate_limit / 2);
    screen.rates.iter().copied().rfind(|rate| *rate <= limit).unwrap_or(screen.rates[0])
}

pub(super) fn redrive(player: &Player, row: &Group, claim: Claim, is_canary: bool) -> Action {
    let (screen, selection) = (player.screen(), player.open(row));
    Action::Redrive {
        groups: vec![row.key],
        claim,
        is_resumed: screen.brief.can_resume,
        count: selection.canary.filter(|_| is_canary).unwrap_or(selection.eligible),
        rate: proposed_rate(&screen),
        order: Order::Random,
    }
}

#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent habits")]
pub(super) struct SafeLearner {
    /// A learner who believes in their own hold does not come back to it.
    pub(super) keeps_holds: bool,
    /// A learner who believes in their own rollback does not undo it.
    pub(super) keeps_rollbacks: bool,
    /// A learner who believes in their own canary sends the rest without another look at the evidence.
    pub(super) trusts_canaries: bool,
    /// The row and the claim of the latest canary.
    canary: Option<(GroupKey, Claim)>,
    has_waited_after_canary: bool,
}

impl SafeLearner {
    pub(super) fn finish(mut self, player: &mut Player) {
        while !player.is_closed() {
            let action = self.next_action(player);
            assert!(player.act(action.clone()), "{action:?} is refused at {:?}", player.screen().link);
        }
    }

    pub(super) fn next_action(&mut self, player: &Player) -> Action {
        let screen = player.screen();
        if let Some(progress) = screen.progress.as_ref().filter(|progress| progress.is_running) {
            return if progress.failed > 0 { Action::Stop } else { Action::Tick };
        }
        let action = self.remedy(player, &screen).unwrap_or_else(|| self.decision(player, &screen));
        if let Action::Redrive { groups, claim, .. } = &action {
            self.canary = Some((groups[0], *claim));
        }
        action
    }

    /// The next step toward stopping the failures, if any is left.
    fn remedy(&self, player: &Player, screen: &Screen) -> Option<Action> {
        if !screen.has_logs {
            return Some(Action::ReadLogs);
        }
        let cause = player.deploy_at_fault();
        let mut deploys = (0..).zip(screen.deploys.iter().flatten());
        let wrong = deploys.find(|(index, deploy)| deploy.is_rolled_back && Some(*index) != cause);
        if let Some((deploy, _)) = wrong.filter(|_| !self.keeps_rollbacks) {
            return Some(Action::UndoRollback { deploy });
        }
        if !screen.fix_choices.is_empty() {
            return Some(player.second_fix());
        }
        if screen.can_deploy_fix && screen.deploys.is_none() {
            return Some(Action::ReadDeploys);
        }
        screen.can_deploy_fix.then(|| cause.map_or(Action::DeployFix, |deploy| Action::RollBack { deploy }))
    }

    /// The rows that are left to decide. Those on hold come first, because the incident can close without them.
    pub(super) fn open_rows(&self, screen: &Screen) -> Vec<Group> {
        let is_open = |row: &&Group| row.undecided > 0 || (row.on_hold > 0 && !self.keeps_holds);
        let mut rows: Vec<Group> = screen.groups.iter().filter(is_open).cloned().collect();
        rows.sort_by_key(|row| row.on_hold == 0);
        rows
    }

    fn decision(&mut self, player: &Player, screen: &Screen) -> Action {
        if screen.brief.may_be_unwanted && !screen.has_database {
            return Action::ReadDatabase;
        }
        let rows = self.open_rows(screen);
        let verdict = |row: &Group| Reader(&[]).verdict(player, row);
        let is_still_safe =
            |(key, claim)| rows.iter().any(|row| row.key == key && verdict(row) == Verdict::Safe(claim));
        if screen.rest.is_some() && (self.trusts_canaries || self.canary.is_some_and(is_still_safe)) {
            return self.after_canary(screen);
        }
        let safe = |row: &Group| match verdict(row) {
            Verdict::Safe(claim) if player.open(row).eligible > 0 => Some(redrive(player, row, claim, true)),
            _ => None,
        };
        if let Some(urgent) = rows.iter().filter(|row| row.expires_in.is_some()).find_map(safe) {
            return urgent;
        }
        if screen.provider.report_cutoff.is_none() {
            return Action::RequestReport;
        }
        let (unknown, known): (Vec<Group>, Vec<Group>) =
            rows.into_iter().partition(|row| verdict(row) == Verdict::Unknown);
        if let Some(row) = unknown.first().filter(|_| !screen.provider.has_lookup_failed) {
            return Action::LookUp { groups: vec![row.key] };
        }
        if let Some(redrive) = known.iter().find_map(safe) {
            return redrive;
        }
        if !known.is_empty() {
            use ArchiveReason::{AlreadyDone, Copy, Expired, Superseded};
            return Action::Archive {
                groups: keys(&known),
                reasons: vec![AlreadyDone, Superseded, Copy, Expired],
            };
        }
        if unknown.iter().any(|row| row.undecided > 0) {
            return Action::Hold { groups: keys(&unknown), reason: HoldCause::MissingEvidence };
        }
        Action::Close
    }

    fn after_canary(&mut self, screen: &Screen) -> Action {
        let is_wait_due =
            !self.has_waited_after_canary && screen.deadline.is_none() && screen.stopped_after.is_some();
        self.has_waited_after_canary = is_wait_due;
        if is_wait_due { Action::Wait } else { Action::SendRest { rate: None } }
    }
}
