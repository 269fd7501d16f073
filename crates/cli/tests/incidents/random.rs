//! Seeded random choices, which are the same on every machine.

/// A linear congruential generator.
pub(super) struct Random(u64);

impl Random {
    pub(super) fn new(seed: u64) -> Self {
        // Without this, consecutive seeds would make similar choices.
        let mixed = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        Random(mixed ^ (mixed >> 32))
    }

    pub(super) fn below(&mut self, count: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.0 >> 33).unwrap() % count
    }

    pub(super) fn one_in(&mut self, count: usize) -> bool {
        self.below(count) == 0
    }

    pub(super) fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.below(items.len())]
    }

    pub(super) fn shuffle<T>(&mut self, items: &mut [T]) {
        for last in 1..items.len() {
            items.swap(last, self.below(last + 1));
        }
    }

    pub(super) fn uuid(&mut self) -> String {
        let parts = [(); 8].map(|()| format!("{:04x}", self.below(1 << 16)));
        [parts[..2].concat(), parts[2..5].join("-"), parts[5..].concat()].join("-")
    }
}
