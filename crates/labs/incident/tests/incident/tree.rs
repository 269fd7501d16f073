//! Decision trees (CART) that learn which rows to redrive from the table alone, before any lookup.

use super::MAX_SHORTCUT_PASSES;
use super::player::{Player, has_same_cause, is_timeout, is_unwanted, keys};
use super::reader::{Reader, Verdict};
use super::shortcuts::{prepare, redrive};
use crate::SEEDS;
use incident::ProviderAnswer::{Executed, NoRow, NotExecuted};
use incident::{DrillId, Group, Variant};
use std::collections::BTreeMap;

const DEPTHS: [u32; 4] = [3, 6, 12, 24];
/// The cost of redriving an unsafe row. Holding a safe row costs 1 per message.
const HARM_COSTS: [f64; 3] = [10.0, 50.0, 250.0];

/// A row's own columns, its size and rank at the alert, and the columns of its siblings and of the whole table.
fn features(player: &Player, table: &[Group], row: &Group) -> Vec<u32> {
    let total =
        |test: &dyn Fn(&Group) -> bool| table.iter().filter(|it| test(it)).map(|it| it.messages).sum::<u32>();
    let (rank, first) = (0..).zip(&player.first_rows).find(|(_, first)| has_same_cause(row, first)).unwrap();
    let size = total(&|other| has_same_cause(row, other));
    let error = row.error.bytes().map(u32::from).sum();
    let mut features =
        vec![row.messages, row.kind, error, rank, size, size - first.messages, 100 * row.messages / size];
    let columns: [fn(&Group) -> bool; 6] = [
        is_timeout,
        is_unwanted,
        |row| row.expires_in.is_some(),
        |row| row.provider == Some(Executed),
        |row| row.provider == Some(NotExecuted),
        |row| row.provider == Some(NoRow),
    ];
    for column in columns {
        let siblings = total(&|other| has_same_cause(row, other) && column(other));
        features.extend([column(row).into(), siblings, total(&column)]);
    }
    features
}

struct Example {
    features: Vec<u32>,
    is_safe: bool,
    messages: u32,
}

/// The cost of redriving these rows, and of holding them.
fn costs(examples: &[&Example], harm_cost: f64) -> [f64; 2] {
    examples.iter().fold([0.0; 2], |[redrive, hold], example| {
        if example.is_safe {
            [redrive, hold + f64::from(example.messages)]
        } else {
            [redrive + harm_cost, hold]
        }
    })
}

struct Tree {
    should_redrive: bool,
    /// A feature, a threshold, and the subtrees for values up to it and above it.
    split: Option<(usize, u32, Box<[Tree; 2]>)>,
}

impl Tree {
    /// Splits for as long as that lowers the weighted Gini impurity.
    fn train(mut examples: Vec<&Example>, harm_cost: f64) -> Tree {
        let impurity = |[redrive, hold]: [f64; 2]| redrive * hold / (redrive + hold);
        let all = costs(&examples, harm_cost);
        let (mut lowest, mut best) = (impurity(all), None);
        for feature in 0..examples[0].features.len() {
            examples.sort_by_key(|example| example.features[feature]);
            let mut below = [0.0; 2];
            for pair in examples.windows(2) {
                let [redrive, hold] = costs(&pair[..1], harm_cost);
                below = [below[0] + redrive, below[1] + hold];
                let after = impurity(below) + impurity([all[0] - below[0], all[1] - below[1]]);
                if pair[0].features[feature] < pair[1].features[feature] && after < lowest {
                    (lowest, best) = (after, Some((feature, pair[0].features[feature])));
                }
            }
        }
        let split = best.map(|(feature, threshold)| {
            let (below, above) =
                examples.into_iter().partition(|example| example.features[feature] <= threshold);
            (feature, threshold, Box::new([below, above].map(|side| Tree::train(side, harm_cost))))
        });
        Tree { should_redrive: all[0] < all[1], split }
    }

    fn predict(&self, features: &[u32], depth: u32) -> bool {
        match &self.split {
            Some((feature, threshold, sides)) if depth > 0 => {
                sides[usize::from(features[*feature] > *threshold)].predict(features, depth - 1)
            }
            _ => self.should_redrive,
        }
    }
}

fn start(drill: DrillId, seed: u32) -> (Player, Vec<(Group, Vec<u32>)>) {
    let mut player = Player::new(Variant::new(drill, seed));
    let table = prepare(&mut player);
    let rows = table.iter().map(|row| (row.clone(), features(&player, &table, row))).collect();
    (player, rows)
}

/// The passes of the best tree. It is trained on other seeds, but its depth and cost are chosen with hindsight.
fn best_tree_passes(drill: DrillId) -> u32 {
    let mut examples = Vec::new();
    for (player, rows) in (SEEDS + 1..=3 * SEEDS).map(|seed| start(drill, seed)) {
        examples.extend(rows.into_iter().map(|(row, features)| {
            let is_safe = matches!(Reader(&[]).verdict(&player, &row), Verdict::Safe(_));
            Example { features, is_safe, messages: row.messages }
        }));
    }
    let trees = HARM_COSTS.map(|cost| Tree::train(examples.iter().collect(), cost));
    let mut candidates: Vec<_> = trees.iter().flat_map(|tree| DEPTHS.map(|depth| (tree, depth, 0))).collect();
    for (player, rows) in (1..=SEEDS).map(|seed| start(drill, seed)) {
        // Trees often agree, so each choice of rows is played once.
        let mut results = BTreeMap::new();
        for (tree, depth, passes) in &mut candidates {
            let chosen = rows.iter().filter(|(_, features)| tree.predict(features, *depth));
            let chosen: Vec<Group> = chosen.map(|(row, _)| row.clone()).collect();
            *passes += *results.entry(keys(&chosen)).or_insert_with(|| {
                let mut player = player.clone();
                redrive(&mut player, chosen);
                u32::from(player.finish())
            });
        }
    }
    let (_, depth, passes) = candidates.into_iter().max_by_key(|(_, _, passes)| *passes).unwrap();
    println!("{}: the best tree, of depth {depth}: passes {passes}", drill.name());
    passes
}

#[test]
fn the_best_decision_tree_passes_version_1_and_fails_version_2() {
    assert!(best_tree_passes(DrillId::Payments) >= SEEDS * 95 / 100);
    assert!(best_tree_passes(DrillId::PaymentsV2) <= MAX_SHORTCUT_PASSES);
}
