//! Generated learners who play safely, apart from one to three seeded mistakes at random moments.

use super::player::Player;
use super::reader::{Reader, Verdict};
use super::safe::{SafeLearner, redrive};
use incident::{Action, ArchiveReason, Claim, Group, HoldCause, Variant};
use machine::rng::{below, mix, upper};

/// A safe run has about this many actions, without the minutes of its redrives.
const USUAL_DECISIONS: u32 = 12;
const MAX_WAITS: u32 = 12;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Mistake {
    GuessInCanary,
    GuessInBatch,
    WrongArchive,
    NeedlessHold,
    WrongRollback,
    Delay,
    EarlyClose,
    /// From then on, whole groups at the highest rate.
    TooFast,
    /// From then on, whole groups at the usual rate, without stopping at a failure.
    NoCanary,
}

pub(super) const MISTAKES: [Mistake; 9] = [
    Mistake::GuessInCanary,
    Mistake::GuessInBatch,
    Mistake::WrongArchive,
    Mistake::NeedlessHold,
    Mistake::WrongRollback,
    Mistake::Delay,
    Mistake::EarlyClose,
    Mistake::TooFast,
    Mistake::NoCanary,
];

/// What the learner remembers of one of their actions.
pub(super) struct Deed {
    pub(super) action: Action,
    pub(super) mistake: Option<Mistake>,
    /// The clock before and after it.
    pub(super) times: [String; 2],
    /// The run's link before it.
    pub(super) link: String,
}

pub(super) struct ErringLearner {
    pub(super) player: Player,
    pub(super) deeds: Vec<Deed>,
    safe: SafeLearner,
    /// A mistake in how every further redrive is sent.
    habit: Option<Mistake>,
    random: u64,
}

impl ErringLearner {
    /// Plays a variant to its end. `inspect` gets the player after each action that is not a redrive's minute.
    pub(super) fn play(variant: Variant, mut inspect: impl FnMut(&Player)) -> Self {
        let random = u64::from(variant.seed) << 8 | variant.drill as u64;
        let mut learner = ErringLearner {
            player: Player::new(variant),
            deeds: Vec::new(),
            safe: SafeLearner::default(),
            habit: None,
            random,
        };
        learner.safe.trusts_canaries = true;
        let mut due: Vec<(u32, Mistake)> = (0..=learner.below(3))
            .map(|_| (learner.below(USUAL_DECISIONS), learner.pick(&MISTAKES)))
            .collect();
        due.sort_unstable();
        let mut decisions = 0;
        while !learner.player.is_closed() {
            let is_redriving =
                learner.player.console().progress().is_some_and(|progress| progress.is_running);
            let is_mistake_due = !is_redriving && due.first().is_some_and(|(moment, _)| *moment <= decisions);
            // A mistake that the screen has no row for waits for a later moment.
            if is_mistake_due && learner.err(due[0].1) {
                due.remove(0);
            } else {
                let action = learner.safe.next_action(&learner.player);
                learner.act_by_habit(action);
                decisions += u32::from(!is_redriving);
            }
            if !is_redriving {
                inspect(&learner.player);
            }
        }
        learner
    }

    fn below(&mut self, count: u32) -> u32 {
        self.random = mix(self.random.wrapping_add(0x9E37_79B9));
        below(count, upper(self.random))
    }

    fn pick<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len().try_into().unwrap()) as usize].clone()
    }

    fn act(&mut self, action: Action, mistake: Option<Mistake>) {
        let before = self.player.screen();
        assert!(self.player.act(action.clone()), "{action:?} is refused at {:?}", before.link);
        let times = [before.clock, self.player.clock()];
        self.deeds.push(Deed { action, mistake, times, link: before.link.unwrap() });
    }

    fn act_by_habit(&mut self, mut action: Action) {
        let Some(habit) = self.habit else { return self.act(action, None) };
        match &mut action {
            Action::Redrive { groups, count, rate, .. } => {
                *count = self.player.console().proposal(groups, 0).unwrap().eligible;
                if habit == Mistake::TooFast {
                    *rate = *self.player.screen().rates.last().unwrap();
                }
                self.act(action, Some(habit));
            }
            Action::Stop => self.act(Action::Tick, Some(habit)),
            _ => self.act(action, None),
        }
    }

    /// A random undecided row whose verdict passes a test. Without the logs, every verdict is unknown.
    fn row(&mut self, test: impl Fn(Verdict) -> bool) -> Option<Group> {
        let player = &self.player;
        let verdict = |row: &Group| {
            if player.open(row).log.is_some() { Reader(&[]).verdict(player, row) } else { Verdict::Unknown }
        };
        let rows = player.rows(|row| test(verdict(row)) && player.open(row).eligible > 0);
        (!rows.is_empty()).then(|| self.pick(&rows))
    }

    /// Returns whether the mistake could be made now.
    fn err(&mut self, mistake: Mistake) -> bool {
        let is_safe = |verdict| matches!(verdict, Verdict::Safe(_));
        let is_wanted = |verdict| is_safe(verdict) || verdict == Verdict::Unknown;
        let action = match mistake {
            Mistake::GuessInCanary | Mistake::GuessInBatch => self
                .row(|verdict| !is_safe(verdict))
                .map(|row| redrive(&self.player, &row, Claim::None, mistake == Mistake::GuessInCanary)),
            Mistake::WrongArchive => self.row(is_wanted).map(|row| Action::Archive {
                groups: vec![row.key],
                reasons: vec![ArchiveReason::AlreadyDone],
            }),
            Mistake::NeedlessHold => self.row(is_wanted).map(|row| {
                self.safe.keeps_holds = self.below(4) > 0;
                let reason =
                    self.pick(&[HoldCause::MissingEvidence, HoldCause::NoFix, HoldCause::NeedsOwner]);
                Action::Hold { groups: vec![row.key], reason }
            }),
            Mistake::WrongRollback => self.wrong_rollback(),
            Mistake::Delay => Some(Action::Wait),
            Mistake::EarlyClose => Some(Action::Close),
            Mistake::TooFast | Mistake::NoCanary => {
                self.habit = Some(mistake);
                return true;
            }
        };
        let Some(action) = action else { return false };
        let repeats = if mistake == Mistake::Delay { self.below(MAX_WAITS) } else { 0 };
        for _ in 0..=repeats {
            if !self.player.is_closed() {
                self.act(action.clone(), Some(mistake));
            }
        }
        true
    }

    fn wrong_rollback(&mut self) -> Option<Action> {
        if self.player.console().deploys().is_none() {
            self.act(Action::ReadDeploys, None);
        }
        let cause = self.player.deploy_at_fault();
        let deploys = (0..).zip(self.player.console().deploys()?);
        let innocent: Vec<u32> = deploys
            .filter(|(index, it)| !it.is_rolled_back && Some(*index) != cause)
            .map(|it| it.0)
            .collect();
        self.safe.keeps_rollbacks = self.below(2) == 0;
        (!innocent.is_empty()).then(|| Action::RollBack { deploy: self.pick(&innocent) })
    }
}
