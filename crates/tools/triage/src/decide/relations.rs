//! What the other messages of an export say about each one, once all are read.

use crate::decide::copies::Copies;
use crate::decide::fingerprint::Fingerprint;
use crate::decide::identity::BatchEvidence;
use crate::decide::intern::Interner;
use crate::decide::possible_copy::Relation;
use crate::decide::publishes::HeldSets;
use crate::decide::row::Profile;
use crate::decide::siblings::{BatchContext, compare};
use crate::{Reason, Row};
use lifecycle::Gate;

/// The result of comparing an export's rows with each other.
pub(super) struct Relations {
    applied: ByRow,
    /// The same without the terms about copies, and without pairing messages whose attributes differ. `None` if that is equal.
    certain: Option<ByRow>,
    /// For each row, whether its operation also failed in another source queue.
    in_other_queue: Vec<bool>,
    /// The rows of each set that counts as one operation at one consumer.
    pub(super) sets: Vec<Vec<usize>>,
}

/// What each row's copies say about it.
struct ByRow {
    contexts: Vec<BatchContext>,
    side_effects: Vec<Option<Reason>>,
}

impl ByRow {
    fn relation(&self, at: usize) -> Relation {
        Relation { sibling: self.contexts[at].sibling, side_effect: self.side_effects[at] }
    }
}

impl Relations {
    /// `fingerprints` has that of each row. `held` are the sets whose copies are held.
    pub(super) fn find(
        rows: &[Row],
        fingerprints: &[&Fingerprint],
        held: &HeldSets,
        has_own_effects: bool,
        split_by_attributes: &dyn Fn(&[usize]) -> Vec<Vec<usize>>,
    ) -> Self {
        let by_row = |copies: &Copies| ByRow {
            contexts: compare(fingerprints, copies),
            side_effects: evidence_of_copies(rows, copies, has_own_effects),
        };
        let mut copies = Copies::find(fingerprints);
        let certain = match copies.with_equal_attributes(fingerprints, split_by_attributes) {
            Some(fewer) => Some(by_row(&fewer)),
            None if held.all().next().is_none() => None,
            None => Some(by_row(&copies)),
        };
        copies.add_confirmed_sets(&held.confirmed, fingerprints);
        copies.by_terms.extend(held.unconfirmed.iter().map(|set| set.rows.clone()));
        let applied = by_row(&copies);

        let mut in_other_queue = vec![false; rows.len()];
        for at in copies.at_several_consumers {
            in_other_queue[at] = true;
        }
        let sets = copies.at_one_consumer.into_iter().chain(copies.by_terms).collect();
        Relations { applied, certain, in_other_queue, sets }
    }

    /// The sets of copies in which a side effect is unknown.
    pub(super) fn into_doubtful_sets(mut self) -> Vec<Vec<usize>> {
        self.sets.retain(|set| self.applied.side_effects[set[0]] == Some(Reason::CopyEffectUnknown));
        self.sets
    }

    /// Applies to each row what the others say about it. Doing so again can only hold more.
    pub(super) fn apply(
        &self,
        rows: &mut [Row],
        has_unmatched_input: bool,
        profiles: &mut Interner<Profile>,
    ) {
        for (at, row) in rows.iter_mut().enumerate() {
            let mut assumed = row.profile.assumed;
            if let Some(certain) = &self.certain {
                assumed = assumed.with_change(certain.relation(at), self.applied.relation(at));
            }
            let batch = BatchEvidence {
                copies: self.applied.side_effects[at],
                in_other_queue: self.in_other_queue[at],
                has_unmatched_input,
            };
            row.set_context(self.applied.contexts[at], batch, assumed, profiles);
        }
    }
}

/// For each row, the worst evidence of a side effect among its operation's copies, since any copy may have caused it.
fn evidence_of_copies(rows: &[Row], copies: &Copies, has_own_effects: bool) -> Vec<Option<Reason>> {
    let own = |row: &Row| match row.reason(Gate::KnownEffect)? {
        Reason::EffectHappened | Reason::PartlyDone => Some(Reason::CopyTookEffect),
        Reason::EffectNotKnown
        | Reason::UnreadRow
        | Reason::SimilarRowId
        | Reason::MayHaveRun
        | Reason::RedrivePending
        | Reason::ConflictingRows
        | Reason::ConflictingRules => Some(Reason::CopyEffectUnknown),
        // Without effect rules or evidence rows, the statement about the first copy covers the whole operation.
        Reason::EffectUnknown | Reason::NoResult => has_own_effects.then_some(Reason::CopyEffectUnknown),
        _ => None,
    };
    let mut evidence: Vec<_> = rows.iter().map(own).collect();
    let mut shared = vec![None; rows.len()];
    if evidence.iter().any(Option::is_some) {
        for group in copies.at_one_consumer.iter().chain(copies.by_terms.iter().filter(|it| it.len() > 1)) {
            let worst =
                group.iter().filter_map(|at| evidence[*at]).max_by_key(|it| *it == Reason::CopyTookEffect);
            for &at in group {
                (evidence[at], shared[at]) = (worst, worst);
            }
        }
    }
    shared
}
