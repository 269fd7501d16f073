//! Random steps, weighted so that runs get past the gates.

use crate::tests::random::Random;
use crate::version_1::RATES;
use crate::{ArchiveReason, Effect, GroupKey, HoldCause, Order, Run, Step, VERSION_1_DRILLS, Variant};

pub(super) fn variants(count: u32) -> impl Iterator<Item = Variant> {
    (0..count).map(|seed| Variant::new(VERSION_1_DRILLS[seed as usize % VERSION_1_DRILLS.len()], seed))
}

impl Random {
    pub(super) fn step(&mut self, run: &Run) -> Step {
        use ArchiveReason::{AlreadyDone, Copy, Expired, Superseded};
        use HoldCause::{MissingEvidence, NeedsOwner, NoFix};
        let some = self.query(run.console()).groups;
        let most = if self.below(3) == 0 { some.clone() } else { vec![GroupKey::ALL] };
        match self.below(50) {
            0..=2 => Step::ReadLogs,
            3..=4 => Step::ReadDeploys,
            5 => Step::ReadDatabase,
            6..=7 => Step::RequestReport,
            8 => Step::LookUp { groups: some },
            9..=10 => Step::RollBack { deploy: self.below(4) },
            11..=13 => Step::DeployFix,
            14..=18 => Step::StateEffect { groups: most, effect: Effect::None },
            19 => Step::StateEffect { groups: some, effect: self.pick(&[Effect::Unknown, Effect::Happened]) },
            20..=24 => Step::StateRemediation { groups: most, is_fixed: self.below(8) > 0 },
            25..=28 => Step::RequestApproval { groups: most },
            29..=37 => Step::Redrive {
                groups: some,
                count: self.pick(&[0, 1, 10, 20, 500, u32::MAX]),
                rate: if self.below(10) == 0 { 7 } else { self.pick(RATES) },
                order: self.pick(&[Order::Oldest, Order::Random]),
            },
            38 if self.below(3) == 0 => Step::RedriveAll,
            39..=40 => Step::Stop,
            41..=43 => Step::Hold { groups: some, reason: self.pick(&[MissingEvidence, NoFix, NeedsOwner]) },
            44..=45 => {
                Step::Archive { groups: some, reason: self.pick(&[AlreadyDone, Superseded, Copy, Expired]) }
            }
            46 => Step::Wait,
            _ => Step::Tick,
        }
    }
}
