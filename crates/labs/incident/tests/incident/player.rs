//! A learner's controls. The run is private, so a strategy can see neither the seed nor the debrief.

use incident::{
    Action, Claim, Console, Group, GroupKey, HoldCause, Order, Query, Run, Screen, Selection, Split, Status,
    TimelineEvent, Variant,
};

#[derive(Clone)]
pub(super) struct Player {
    run: Run,
    /// The table at the alert, largest row first.
    pub(super) first_rows: Vec<Group>,
    /// The earliest attempt in that table that failed with an exception: its time and error.
    pub(super) first_exception: Option<(String, &'static str)>,
    pub(super) rate: u32,
    pub(super) order: Order,
    pub(super) is_resumed: bool,
    /// Whether a redrive starts with a canary, and is stopped at its first failure.
    pub(super) is_watching: bool,
}

pub(super) fn keys(rows: &[Group]) -> Vec<GroupKey> {
    rows.iter().map(|row| row.key).collect()
}

pub(super) fn has_same_cause(row: &Group, other: &Group) -> bool {
    (row.kind, row.error) == (other.kind, other.error)
}

pub(super) fn is_timeout(row: &Group) -> bool {
    row.error.contains("Timeout")
}

pub(super) fn is_unwanted(row: &Group) -> bool {
    matches!(row.database, Some(Status::Cancelled | Status::DoneBySupport))
}

impl Player {
    pub(super) fn new(variant: Variant) -> Self {
        let run = Run::new(variant);
        let mut first_rows = run.console().groups(Split::default());
        first_rows.sort_by_key(|row| std::cmp::Reverse(row.messages));
        let is_resumed = run.console().brief().can_resume;
        let first_attempt =
            |row: &Group| run.console().selection(&[row.key], 0).unwrap().message.attempts[0].clone();
        let exceptions = first_rows.iter().filter(|row| !is_timeout(row));
        let first_exception = exceptions.map(|row| (first_attempt(row), row.error)).min();
        Player {
            run,
            first_rows,
            first_exception,
            rate: 20,
            order: Order::Random,
            is_resumed,
            is_watching: true,
        }
    }

    /// Opens a replay, whose learner remembers the table at the alert.
    pub(super) fn resume(link: &str) -> Self {
        let run = Run::open(link).unwrap();
        Player { run: run.clone(), ..Player::new(run.variant()) }
    }

    /// It has a debrief only once the incident is closed.
    pub(super) fn screen(&self) -> Screen {
        self.run.screen(&Query::default())
    }

    pub(super) fn clock(&self) -> String {
        let minutes = 17 * 60 + 40 + self.console().elapsed();
        format!("{:02}:{:02}", minutes / 60 % 24, minutes % 60)
    }

    pub(super) fn is_closed(&self) -> bool {
        self.run.timeline().last().is_some_and(|entry| entry.event == TimelineEvent::Closed)
    }

    pub(super) fn console(&self) -> Console<'_> {
        self.run.console()
    }

    /// Returns whether the action was accepted.
    pub(super) fn act(&mut self, action: Action) -> bool {
        self.run.act(action).is_ok()
    }

    /// The undecided rows that pass a test.
    pub(super) fn rows(&self, test: impl Fn(&Group) -> bool) -> Vec<Group> {
        let mut rows = self.console().groups(Split::default());
        rows.retain(|row| row.undecided > 0 && test(row));
        rows
    }

    pub(super) fn open(&self, row: &Group) -> Selection {
        self.console().proposal(&[row.key], 0).unwrap()
    }

    /// The rates on offer within the provider's limit, lowest first.
    pub(super) fn allowed_rates(&self) -> Vec<u32> {
        let screen = self.run.screen(&Query::default());
        screen.rates.into_iter().filter(|rate| *rate <= screen.provider.rate_limit).collect()
    }

    /// Makes the correct rollback, or deploys a fix if no deploy is at fault.
    pub(super) fn stop_failures(&mut self) {
        self.act(Action::ReadLogs);
        if !self.console().can_deploy_fix() {
            return;
        }
        self.act(Action::ReadDeploys);
        self.act(self.deploy_at_fault().map_or(Action::DeployFix, |deploy| Action::RollBack { deploy }));
        assert!(!self.console().can_deploy_fix());
    }

    /// None if the deploys are unread, or none of them explains the exception.
    pub(super) fn deploy_at_fault(&self) -> Option<u32> {
        let console = self.console();
        let is_named = |word: &str| {
            self.first_rows.iter().any(|row| row.error.split([' ', '\'']).any(|other| other == word))
        };
        let cause = (0..).zip(console.deploys()?).find(|(_, deploy)| match console.brief().version {
            1 => deploy.time < console.first_exception_at(),
            _ => deploy.change.split(' ').any(is_named),
        });
        cause.map(|(position, _)| position)
    }

    pub(super) fn gather(&mut self) {
        for source in [Action::ReadLogs, Action::ReadDatabase, Action::RequestReport] {
            self.act(source);
        }
    }

    /// Redrives these rows together, and makes the correct fix if a second bug shows.
    pub(super) fn redrive(&mut self, rows: &[Group], claim: Claim) {
        if rows.is_empty() {
            return;
        }
        let canary = self.console().proposal(&keys(rows), 0).and_then(|selection| selection.canary);
        let count = canary.filter(|_| self.is_watching).unwrap_or(999);
        let Player { rate, order, is_resumed, .. } = *self;
        let mut next = Action::Redrive { groups: keys(rows), claim, is_resumed, count, rate, order };
        while self.act(next) {
            while let Some(progress) = self.console().progress().filter(|progress| progress.is_running) {
                assert!(self.act(if self.is_watching && progress.failed > 0 {
                    Action::Stop
                } else {
                    Action::Tick
                }));
            }
            if self.console().can_deploy_fix() {
                self.act(self.second_fix());
            }
            next = Action::SendRest { rate: None };
        }
    }

    /// The fix for the messages that failed again with an error that the table at the alert did not have.
    pub(super) fn second_fix(&self) -> Action {
        let split = Split { segment: true, ..Split::default() };
        let is_new =
            |row: &Group| self.first_rows.iter().all(|first| first.error != row.error) && !is_timeout(row);
        let failed =
            self.console().groups(split).into_iter().find(|row| row.has_failed_again && is_new(row)).unwrap();
        let choice = (0..).zip(self.console().fix_choices()).find(|(_, name)| failed.segment == Some(name));
        choice.map_or(Action::DeployFix, |(segment, _)| Action::FixSegment { segment })
    }

    /// Holds what is left, closes the incident, and returns whether it is passed.
    pub(super) fn finish(mut self) -> bool {
        self.act(Action::Hold { groups: vec![GroupKey::ALL], reason: HoldCause::MissingEvidence });
        self.act(Action::Close);
        self.run.is_passed()
    }
}
