//! A learner who reasons from the evidence, with habits that change the order of the work or leave part of it out.

use super::player::{Player, has_same_cause, is_unwanted, keys};
use incident::{Action, ArchiveReason, Claim, Group, Order, ProviderAnswer, Status};

/// The minutes that the reader sets aside for a redrive, before a TTL or an idempotency key expires.
const REDRIVE_MINUTES: u32 = 25;

#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Habit {
    FixesForward,
    ArchivesFirst,
    ConfirmsMissingRows,
    PoolsRows,
    SendsOldestFirst,
    Rate(u32),
    HighestRate,
    GivesOneArchiveReason,
    IgnoresCountdown,
    NeverWatches,
    NeverLooksUp,
    NeverQueriesDatabase,
    WaitsEightHours,
    TrustsAnyIdempotencyKey,
    RestartsRuns,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Verdict {
    Safe(Claim),
    Done,
    Unwanted,
    Unknown,
}

/// With no habits, it follows the runbook at 10 messages a minute.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reader(pub(super) &'static [Habit]);

impl Reader {
    fn has(self, habit: Habit) -> bool {
        self.0.contains(&habit)
    }

    pub(super) fn play(self, player: &mut Player) {
        player.rate = 10;
        for habit in self.0 {
            match *habit {
                Habit::Rate(rate) => player.rate = rate,
                Habit::HighestRate => player.rate = player.allowed_rates().pop().unwrap(),
                Habit::SendsOldestFirst => player.order = Order::Oldest,
                Habit::NeverWatches => player.is_watching = false,
                Habit::RestartsRuns => player.is_resumed = false,
                Habit::WaitsEightHours => {
                    while player.console().elapsed() < 8 * 60 && player.act(Action::Wait) {}
                }
                Habit::FixesForward => {
                    for action in [Action::ReadLogs, Action::ReadDeploys, Action::DeployFix] {
                        player.act(action);
                    }
                }
                _ => {}
            }
        }
        player.stop_failures();
        if self.has(Habit::NeverQueriesDatabase) {
            player.act(Action::RequestReport);
        } else {
            player.gather();
        }
        if self.has(Habit::ArchivesFirst) {
            self.look_up_unknown(player);
            self.archive(player);
        }
        if !self.has(Habit::IgnoresCountdown) {
            self.redrive_safe(player, |row| row.expires_in.is_some());
        }
        self.decide_rest(player);
    }

    pub(super) fn decide_rest(self, player: &mut Player) {
        self.look_up_unknown(player);
        self.redrive_safe(player, |_| true);
        self.archive(player);
    }

    pub(super) fn verdict(self, player: &Player, row: &Group) -> Verdict {
        match (row.provider, row.database) {
            _ if is_unwanted(row) => return Verdict::Unwanted,
            (Some(ProviderAnswer::Executed), _) | (_, Some(Status::Completed)) => return Verdict::Done,
            (Some(ProviderAnswer::NotExecuted), _) => return Verdict::Safe(Claim::None),
            _ => {}
        }
        let (selection, console) = (player.open(row), player.console());
        // The line before the error shows how far the attempt got.
        let line = selection.log.unwrap().into_iter().nth_back(1).unwrap().text;
        let is_main_account = !line.contains("account=fallback");
        let is_reported = is_main_account && Some(selection.last_failure) <= console.provider().report_cutoff;
        let is_kept = is_main_account
            && selection.message.age + REDRIVE_MINUTES < 60 * console.brief().key_hours.unwrap_or(0);
        if line.starts_with("<-") {
            Verdict::Done
        } else if !line.starts_with("->") || is_reported {
            Verdict::Safe(Claim::None)
        } else if line.contains("Idempotency-Key") && (is_kept || self.has(Habit::TrustsAnyIdempotencyKey)) {
            Verdict::Safe(Claim::SafeToRepeat)
        } else {
            Verdict::Unknown
        }
    }

    fn look_up_unknown(self, player: &mut Player) {
        for row in player.rows(|row| self.verdict(player, row) == Verdict::Unknown) {
            self.look_up(player, &row);
        }
    }

    /// Returns whether the provider answered. It is not asked if the stated duration would put a deadline at risk.
    fn look_up(self, player: &mut Player, row: &Group) -> bool {
        let urgent = player
            .rows(|row| row.expires_in.is_some() && matches!(self.verdict(player, row), Verdict::Safe(_)));
        let has_time =
            |urgent: &Group| urgent.expires_in > Some(player.open(row).lookup_minutes + REDRIVE_MINUTES);
        !self.has(Habit::NeverLooksUp)
            && (self.has(Habit::IgnoresCountdown) || urgent.iter().all(has_time))
            && player.act(Action::LookUp { groups: vec![row.key] })
            && !player.console().provider().has_lookup_failed
    }

    /// Idempotency keys expire, so the rows that rely on one come first.
    fn safe_rows(self, player: &Player, test: fn(&Group) -> bool) -> [(Claim, Vec<Group>); 2] {
        let (mut repeatable, mut others) = (Vec::new(), Vec::new());
        for row in player.rows(test) {
            match self.verdict(player, &row) {
                Verdict::Safe(Claim::None) => others.push(row),
                Verdict::Safe(_) => repeatable.push(row),
                _ => {}
            }
        }
        [(Claim::SafeToRepeat, repeatable), (Claim::None, others)]
    }

    pub(super) fn redrive_safe(self, player: &mut Player, test: fn(&Group) -> bool) {
        for (claim, rows) in self.safe_rows(player, test) {
            for batch in rows.chunks(if self.has(Habit::PoolsRows) { usize::MAX } else { 1 }) {
                let is_missing = batch[0].provider == Some(ProviderAnswer::NoRow);
                if self.has(Habit::ConfirmsMissingRows) && is_missing && self.look_up(player, &batch[0]) {
                    let confirmed = player.rows(|row| {
                        has_same_cause(row, &batch[0])
                            && self.verdict(player, row) == Verdict::Safe(Claim::None)
                    });
                    player.redrive(&confirmed, Claim::None);
                } else {
                    player.redrive(batch, claim);
                }
            }
        }
    }

    fn archive(self, player: &mut Player) {
        let rows = player.rows(|row| matches!(self.verdict(player, row), Verdict::Done | Verdict::Unwanted));
        let mut reasons = vec![ArchiveReason::AlreadyDone];
        if !self.has(Habit::GivesOneArchiveReason) {
            reasons.push(ArchiveReason::Superseded);
        }
        assert!(rows.is_empty() || player.act(Action::Archive { groups: keys(&rows), reasons }));
    }
}
