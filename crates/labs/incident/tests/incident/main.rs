//! Which ways of playing pass the drills. Run with `--nocapture` to print the pass counts.

mod player;
mod reader;
mod winnable;
mod shortcuts;
mod tree;
mod safe;
mod erring;
mod agreement;
mod second_chance;
mod causes;
mod version_1;

use incident::{DrillId, Variant};
use player::Player;

const SEEDS: u32 = 1_000;
/// The most variants that a shortcut may pass.
const MAX_SHORTCUT_PASSES: u32 = SEEDS / 5;

/// How many of a drill's variants a strategy passes.
fn passes(name: &str, drill: DrillId, mut strategy: impl FnMut(&mut Player)) -> u32 {
    let (mut passes, mut first_failure) = (0, None);
    for seed in 1..=SEEDS {
        let mut player = Player::new(Variant::new(drill, seed));
        strategy(&mut player);
        if player.finish() {
            passes += 1;
        } else {
            first_failure.get_or_insert_with(|| format!(", not seed {seed}"));
        }
    }
    println!("{}: {name}: passes {passes}{}", drill.name(), first_failure.unwrap_or_default());
    passes
}
