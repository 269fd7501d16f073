//! The drill as a learner plays it: through `OnCall`, which shows only what the screen shows.

mod learner;
mod winnable;
mod shortcuts;
mod mistakes;
mod rules;
mod v2;

use incident::{Complication, Drill, FindingKind, Run, Strategy, Variant};

const SEEDS: u32 = 1_000;
const FULL_DRILLS: [Drill; 2] = [Drill::Payments, Drill::Agent];

fn variants(drill: Drill, count: u32) -> impl Iterator<Item = Variant> {
    (1..=count).map(move |seed| Variant::new(drill, seed))
}

/// The variants of a drill that have a complication.
fn variants_with(drill: Drill, complication: Complication) -> impl Iterator<Item = Variant> {
    variants(drill, SEEDS).filter(move |variant| {
        Strategy::HoldEverything.play(*variant).debrief().unwrap().complications.contains(&complication)
    })
}

fn passes(run: &Run) -> bool {
    run.result().unwrap().0.are_met()
}

/// The operations in the debrief's entries of one kind.
fn operations(run: &Run, kind: FindingKind) -> u32 {
    let findings = run.debrief().unwrap().findings;
    findings.iter().filter(|finding| finding.kind == kind).map(|finding| finding.operations).sum()
}
