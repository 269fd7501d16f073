//! Random actions and queries, weighted so that runs get past the gates.

use crate::{
    Action, ArchiveReason, Console, Drill, Effect, GroupKey, HoldCause, Order, Query, RATES, Run, Split,
    Variant,
};
use machine::rng::{below, mix, upper};

pub(super) struct Random(pub(super) u64);

pub(super) fn variants(count: u32) -> impl Iterator<Item = Variant> {
    (0..count).map(|seed| Variant::new(Drill::ALL[seed as usize % Drill::ALL.len()], seed))
}

impl Random {
    pub(super) fn below(&mut self, count: u32) -> u32 {
        self.0 = mix(self.0.wrapping_add(0x9E37_79B9));
        below(count, upper(self.0))
    }

    pub(super) fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(crate::action::count(choices.len())) as usize]
    }

    pub(super) fn query(&mut self, console: Console) -> Query {
        let [provider, database, segment, repeat] = [(); 4].map(|()| self.below(2) == 0);
        let split = Split { provider, database, segment, repeat };
        let mut keys: Vec<GroupKey> = console.groups(split).iter().map(|group| group.key).collect();
        keys.push(GroupKey::ALL);
        let groups = (0..=self.below(2)).map(|_| self.pick(&keys)).collect();
        Query { split, groups, position: self.below(40) }
    }

    pub(super) fn action(&mut self, run: &Run) -> Action {
        use ArchiveReason::{AlreadyDone, Copy, Expired, Superseded};
        use HoldCause::{MissingEvidence, NeedsOwner, NoFix};
        let some = self.query(run.console()).groups;
        let most = if self.below(3) == 0 { some.clone() } else { vec![GroupKey::ALL] };
        match self.below(50) {
            0..=2 => Action::ReadLogs,
            3..=4 => Action::ReadDeploys,
            5 => Action::ReadDatabase,
            6..=7 => Action::RequestReport,
            8 => Action::LookUp { groups: some },
            9..=10 => Action::RollBack { deploy: self.below(4) },
            11..=13 => Action::DeployFix,
            14..=18 => Action::StateEffect { groups: most, effect: Effect::None },
            19 => {
                Action::StateEffect { groups: some, effect: self.pick(&[Effect::Unknown, Effect::Happened]) }
            }
            20..=24 => Action::StateRemediation { groups: most, is_fixed: self.below(8) > 0 },
            25..=28 => Action::RequestApproval { groups: most },
            29..=37 => Action::Redrive {
                groups: some,
                count: self.pick(&[0, 1, 10, 20, 500, u32::MAX]),
                rate: if self.below(10) == 0 { 7 } else { self.pick(RATES) },
                order: self.pick(&[Order::Oldest, Order::Random]),
            },
            38 if self.below(3) == 0 => Action::RedriveAll,
            39..=40 => Action::Stop,
            41..=43 => {
                Action::Hold { groups: some, reason: self.pick(&[MissingEvidence, NoFix, NeedsOwner]) }
            }
            44..=45 => {
                Action::Archive { groups: some, reason: self.pick(&[AlreadyDone, Superseded, Copy, Expired]) }
            }
            46 => Action::Wait,
            _ => Action::Tick,
        }
    }
}
