//! Collects the messages that a rule would hold but for a spelling, and finds those that would be sent.

use crate::evidence::spelling::Spellings;
use crate::{Row, Verdict};
use lifecycle::Gate;
use std::collections::BTreeMap;

/// What the rules would change if their spellings matched.
#[derive(Default)]
pub(super) struct Misspelled(BTreeMap<Spellings, AffectedRows>);

#[derive(Default)]
struct AffectedRows {
    /// Those that would be held.
    held: Vec<usize>,
    /// Those whose side effect would no longer be ruled out. That also holds their copies.
    with_side_effect: Vec<usize>,
}

impl Misspelled {
    /// Records how the verdict on a row would change with one more rule.
    pub(super) fn add(&mut self, row: usize, spellings: Spellings, verdict: &Verdict, with_rule: &Verdict) {
        let affected = self.0.entry(spellings).or_default();
        if with_rule.stopped.is_some() {
            affected.held.push(row);
        }
        if has_no_side_effect(verdict) && !has_no_side_effect(with_rule) {
            affected.with_side_effect.push(row);
        }
    }

    /// For each path, the first spellings that let a message be sent. `rows` must have their final results, and `copies`
    /// are the sets of rows that count as one operation.
    pub(super) fn that_let_a_message_pass(self, rows: &[Row], copies: &[Vec<usize>]) -> Vec<Spellings> {
        if self.0.is_empty() {
            return Vec::new();
        }
        let is_sent = |at: &usize| rows[*at].stopped().is_none();
        let mut has_sent_copy = vec![false; rows.len()];
        for at in copies.iter().filter(|set| set.iter().any(is_sent)).flatten() {
            has_sent_copy[*at] = true;
        }
        let mut found = Vec::new();
        for (spellings, AffectedRows { held, with_side_effect }) in self.0 {
            if held.iter().any(is_sent) || with_side_effect.iter().any(|at| has_sent_copy[*at]) {
                found.push(spellings);
            }
        }
        found.dedup_by(|a, b| a.path == b.path);
        found
    }
}

fn has_no_side_effect(verdict: &Verdict) -> bool {
    verdict.gates.iter().any(|it| it.gate == Gate::KnownEffect && it.passes == Some(true))
}
