//! A variant's random draws.

use crate::generate::variant::Variant;
use crate::play::action::count;
use machine::rng::{Chance, Purpose, below, upper};
use std::ops::RangeInclusive;

pub(crate) struct Dice {
    chance: Chance,
    draws: u64,
}

impl Dice {
    pub(crate) fn new(variant: Variant) -> Self {
        Dice { chance: Chance::new(variant.seed, Purpose::Nature), draws: (variant.drill as u64) << 32 }
    }

    pub(crate) fn within(&mut self, range: RangeInclusive<u32>) -> u32 {
        self.draws += 1;
        range.start() + below(range.end() - range.start() + 1, upper(self.chance.draw(self.draws)))
    }

    pub(crate) fn flip(&mut self) -> bool {
        self.within(0..=1) == 1
    }

    pub(crate) fn percent(&mut self, chance: u32) -> bool {
        self.within(1..=100) <= chance
    }

    pub(crate) fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.within(0..=count(choices.len()) - 1) as usize]
    }

    pub(crate) fn shuffled<T, const N: usize>(&mut self, mut items: [T; N]) -> [T; N] {
        for (index, last) in (0..N).zip(0..) {
            items.swap(index, self.within(0..=last) as usize);
        }
        items
    }
}
