//! Every variant can be won from what the learner sees, with time to spare.

use super::learner::Learner;
use super::{passes, variants};
use crate::SEEDS;
use incident::{Run, Strategy, VERSION_1_DRILLS};

#[test]
fn the_reference_passes_every_variant() {
    for variant in VERSION_1_DRILLS.iter().flat_map(|drill| variants(*drill, SEEDS)) {
        let (criteria, tally) = Run::play(variant, Strategy::Reference).result().unwrap();
        assert!(criteria.are_met(), "{variant}: {criteria:?}");
        assert_eq!(tally.recovered, criteria.recoverable, "{variant}");
        assert!(
            10 * criteria.required >= 9 * tally.recovered,
            "{variant}: a pass needs 90% of the reference"
        );
    }
}

#[test]
fn a_cautious_learner_passes_every_variant_in_two_thirds_of_each_deadline() {
    let mut margins = Vec::new();
    for variant in VERSION_1_DRILLS.iter().flat_map(|drill| variants(*drill, SEEDS)) {
        let mut learner = Learner::cautious();
        let run = learner.play(variant);
        assert!(passes(&run), "{:?}", run.link());
        assert_eq!(learner.deadline.is_some(), Run::new(variant).console().deadline().is_some(), "{variant}");
        margins.extend(learner.deadline.map(|(allowed, needed)| 100 * allowed / needed));
    }
    let tightest = *margins.iter().min().unwrap();
    println!("{} deadlines; the tightest allows {tightest}% of the time needed", margins.len());
    assert!(tightest >= 150 && margins.len() > 400);
}

#[test]
fn a_slow_learner_who_splits_every_group_passes_with_a_short_code() {
    let mut longest = 0;
    for variant in VERSION_1_DRILLS.iter().flat_map(|drill| variants(*drill, 60)) {
        let run = Learner::slow().play(variant);
        assert!(passes(&run), "{:?}", run.link());
        let steps = run.steps().unwrap();
        assert_eq!(Run::from_steps(variant, &steps).unwrap().result(), run.result(), "{variant}");
        longest = longest.max(steps.len());
    }
    println!("the longest code has {longest} characters of steps");
    assert!(longest < 800);
}
