//! The drills of version 1, played one step at a time, as their links can be.

mod on_call;
mod learner;
mod winnable;
mod shortcuts;
mod mistakes;
mod rules;

use crate::SEEDS;
use incident::{Complication, DrillId, FindingKind, Run, Strategy, Variant};

const FULL_DRILLS: [DrillId; 2] = [DrillId::Payments, DrillId::Agent];

fn variants(drill: DrillId, count: u32) -> impl Iterator<Item = Variant> {
    (1..=count).map(move |seed| Variant::new(drill, seed))
}

/// The variants of a drill that have a complication.
fn variants_with(drill: DrillId, complication: Complication) -> impl Iterator<Item = Variant> {
    variants(drill, SEEDS).filter(move |variant| {
        Run::play(*variant, Strategy::HoldEverything).debrief().unwrap().complications.contains(&complication)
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
