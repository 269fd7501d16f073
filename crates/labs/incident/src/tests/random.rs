//! Seeded runs of every drill: random actions, and plausible mistakes.

use super::learner::fix_cause;
use crate::{Action, Claim, Console, DrillId, GroupKey, HoldCause, Order, Query, Run, Split, Variant};
use machine::rng::{below, mix, upper};

pub(super) const READS: [Action; 4] =
    [Action::ReadLogs, Action::ReadDeploys, Action::ReadDatabase, Action::RequestReport];

/// This many of each drill, and three times as many of the one with the most complications.
pub(super) fn variants(seeds: u32) -> impl Iterator<Item = Variant> {
    DrillId::all().flat_map(move |drill| {
        let seeds = if drill == DrillId::PaymentsV2 { 3 * seeds } else { seeds };
        (0..seeds).map(move |seed| Variant::new(drill, seed))
    })
}

pub(super) struct Random(pub(super) u64);

impl Random {
    pub(super) fn of(variant: Variant) -> Self {
        Random(u64::from(variant.seed) << 8 | variant.drill as u64)
    }

    pub(super) fn below(&mut self, count: u32) -> u32 {
        self.0 = mix(self.0.wrapping_add(0x9E37_79B9));
        below(count, upper(self.0))
    }

    pub(super) fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(crate::play::action::count(choices.len())) as usize]
    }

    pub(super) fn query(&mut self, console: Console) -> Query {
        let [provider, database, segment, repeat] = [(); 4].map(|()| self.below(2) == 0);
        let split = Split { provider, database, segment, repeat };
        let mut keys: Vec<GroupKey> = console.groups(split).iter().map(|group| group.key).collect();
        keys.push(GroupKey::ALL);
        let groups = (0..=self.below(2)).map(|_| self.pick(&keys)).collect();
        Query { split, groups, position: self.below(40) }
    }

    fn decision(&mut self, run: &Run, groups: Vec<GroupKey>) -> Action {
        use crate::ArchiveReason::{AlreadyDone, Copy, Expired, Superseded};
        let brief = run.console().brief();
        match self.below(8) {
            0 => Action::LookUp { groups },
            1 => Action::Hold {
                groups,
                reason: self.pick(&[HoldCause::MissingEvidence, HoldCause::NeedsOwner]),
            },
            2..=3 => {
                let reasons =
                    (0..=self.below(2)).map(|_| self.pick(&[AlreadyDone, Superseded, Copy, Expired]));
                Action::Archive { groups, reasons: reasons.collect() }
            }
            // One in twenty asks for something that its drill does not offer.
            _ => Action::Redrive {
                groups,
                claim: if self.below(if brief.key_hours.is_some() { 2 } else { 20 }) == 0 {
                    Claim::SafeToRepeat
                } else {
                    Claim::None
                },
                is_resumed: self.below(if brief.can_resume { 2 } else { 20 }) == 0,
                count: self.pick(&[1, 10, 500, u32::MAX]),
                rate: if self.below(20) == 0 { 7 } else { self.pick(run.world.scenario.rules().rates) },
                order: self.pick(&[Order::Oldest, Order::Random]),
            },
        }
    }

    pub(super) fn any_action(&mut self, run: &Run) -> Action {
        match self.below(32) {
            read @ 0..=7 => READS[read as usize / 2].clone(),
            8..=9 => Action::RollBack { deploy: self.below(4) },
            10 => Action::UndoRollback { deploy: self.below(4) },
            11..=12 => Action::DeployFix,
            13 => Action::FixSegment { segment: self.below(4) },
            14..=15 => Action::SendRest { rate: None },
            16 if self.below(3) == 0 => Action::RedriveAll,
            16..=17 => Action::Stop,
            18 => Action::Wait,
            19..=22 => Action::Tick,
            _ => {
                let groups = self.query(run.console()).groups;
                self.decision(run, groups)
            }
        }
    }

    /// Lets a redrive finish, then decides an undecided row without reading it.
    fn plausible_action(&mut self, run: &Run) -> Action {
        let rows = run.console().groups(Split::default());
        let keys: Vec<GroupKey> = rows.iter().filter(|row| row.undecided > 0).map(|row| row.key).collect();
        if run.world.is_redriving() || keys.is_empty() {
            return Action::Wait;
        }
        let groups = vec![self.pick(&keys)];
        self.decision(run, groups)
    }
}

/// Plays to the end, and checks that no refusal changes the run. Odd seeds fix the cause and read most sources first.
pub(super) fn play(variant: Variant) -> Run {
    let (mut run, mut random) = (Run::new(variant), Random::of(variant));
    let is_plausible = variant.seed % 2 == 1;
    // Late enough for keys and messages to expire.
    for _ in 0..random.pick(&[0, 0, 0, 0, 0, 0, 8, 20, 60, 140]) {
        run.act(Action::Wait).unwrap();
    }
    if is_plausible {
        for read in READS.into_iter().filter(|_| random.below(3) > 0) {
            run.act(read).unwrap();
        }
        fix_cause(&mut run);
    }
    for step in (0..=5 + random.below(35)).rev() {
        let action = match step {
            0 => Action::Close,
            1 if random.below(8) == 0 => Action::RedriveAll,
            _ if is_plausible => random.plausible_action(&run),
            _ => random.any_action(&run),
        };
        let before = run.clone();
        if let Err(refusal) = run.act(action) {
            assert!(run == before, "{:?}: {refusal:?} changed the run", before.link());
        }
    }
    run
}
