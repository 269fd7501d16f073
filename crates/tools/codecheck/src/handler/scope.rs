//! The exhaustive searches that make up a check, and the bounds that they add up to.

use super::messages::Pair::{self, Distinct, SameCharacters, SameFields, SamePrefix, SameSuffix};
use super::world::{MAX_DELIVERIES, MESSAGES};
use super::{HandlerScope, HandlerVariant, HandlerVariantScope, HandlerWorld};

/// An outage ends after this many calls of a delivery, so that a loop that retries until it succeeds can finish.
pub(super) const OUTAGE_CALLS: usize = 24;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Conditions {
    /// Deliveries are so far apart that any lease of the handler's own has expired.
    Normal,
    /// Deliveries are a second apart, so such a lease is still valid and can outlast them.
    QuickRedelivery,
    /// The only fault is a service that stays down, which exhausts bounded retries and the deliveries.
    Outage,
    /// An outage of `payments.find` alone, which exposes a handler that pays once it has given up on the lookup.
    LookupOutage,
}

impl Conditions {
    pub(super) fn is_outage(self) -> bool {
        matches!(self, Self::Outage | Self::LookupOutage)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Scope {
    pub(super) messages: usize,
    /// Fewer than [`MAX_DELIVERIES`], so they cannot use up a message's deliveries by themselves.
    pub(super) faults: u8,
    /// Whether the world's situation can occur in addition to the faults.
    pub(super) with_situation: bool,
    pub(super) pair: Pair,
    pub(super) conditions: Conditions,
}

const fn scope(messages: usize, faults: u8, pair: Pair) -> Scope {
    assert!(faults < MAX_DELIVERIES);
    Scope { messages, faults, with_situation: false, pair, conditions: Conditions::Normal }
}

/// Faults come late so that a counterexample contains none that it does not need.
const SCOPES: [Scope; 12] = [
    scope(1, 0, Distinct),
    scope(2, 0, Distinct),
    scope(2, 0, SameFields),
    scope(2, 0, SamePrefix),
    scope(2, 0, SameSuffix),
    scope(2, 0, SameCharacters),
    scope(1, 1, Distinct),
    scope(2, 1, Distinct),
    scope(2, 1, SameFields),
    // The long ID's message also exposes values that are hard-coded only in the code for a retry.
    Scope { conditions: Conditions::QuickRedelivery, ..scope(1, 1, SamePrefix) },
    scope(1, 2, Distinct),
    Scope { conditions: Conditions::Outage, ..scope(1, 1, Distinct) },
];

/// The scopes of a check, to be searched in order until one fails.
pub(super) fn scopes(world: HandlerWorld) -> Vec<Scope> {
    let mut scopes = SCOPES.to_vec();
    if world.situation().is_some() {
        let with_faults = largest(&SCOPES).filter(|scope| scope.faults > 0);
        scopes.extend(with_faults.map(|scope| Scope { with_situation: true, ..scope }));
    } else {
        // A deadlock takes a second message instead of a fault, so that message must not lower the bound.
        scopes.push(scope(2, 2, Distinct));
    }
    if matches!(world, HandlerWorld::ExpiringKeys | HandlerWorld::NoKeys) {
        scopes.push(Scope {
            conditions: Conditions::LookupOutage,
            with_situation: true,
            ..scope(1, 1, Distinct)
        });
    }
    scopes
}

impl Scope {
    /// The clock at the start of a delivery, in milliseconds since 1970. A later attempt has a later clock.
    pub(super) fn clock(self, slot: usize, attempt: u8) -> u64 {
        const YEAR_2030: u64 = 1_893_456_000_000;
        // 400 days, 1 h, 1 min and 1.001 s: a key made from any field of the date differs between deliveries.
        const LONG_GAP: u64 = 400 * 86_400_000 + 3_661_001;
        const SLOTS: u64 = 2 * MESSAGES as u64;
        let gap = if self.conditions == Conditions::QuickRedelivery { 1_000 / SLOTS } else { LONG_GAP };
        YEAR_2030 + (u64::from(attempt - 1) * SLOTS + slot as u64 + 1) * gap
    }

    pub(super) fn variant(self) -> Option<HandlerVariant> {
        match (self.conditions, self.pair) {
            (Conditions::QuickRedelivery, _) => Some(HandlerVariant::QuickRedelivery),
            (Conditions::Outage, _) => Some(HandlerVariant::Outage),
            (Conditions::LookupOutage, _) => Some(HandlerVariant::LookupOutage),
            (_, Distinct) => None,
            (_, SameFields) => Some(HandlerVariant::SameFields),
            (_, SamePrefix | SameSuffix | SameCharacters) => Some(HandlerVariant::SimilarIds),
        }
    }

    fn size(self) -> HandlerScope {
        HandlerScope { messages: self.messages, faults: self.faults }
    }
}

/// The scopes that no larger one of the same variant includes.
fn largest(scopes: &[Scope]) -> impl Iterator<Item = Scope> {
    scopes.iter().copied().filter(|scope| {
        !scopes.iter().any(|other| {
            other.variant() == scope.variant()
                && other.size() != scope.size()
                && other.messages >= scope.messages
                && other.faults >= scope.faults
        })
    })
}

pub(super) fn main_scopes(scopes: &[Scope]) -> Vec<HandlerScope> {
    largest(scopes)
        .filter(|scope| scope.variant().is_none() && !scope.with_situation)
        .map(Scope::size)
        .collect()
}

pub(super) fn variant_scopes(scopes: &[Scope]) -> Vec<HandlerVariantScope> {
    let mut variants = Vec::new();
    for scope in largest(scopes) {
        let variant = scope.variant().map(|variant| HandlerVariantScope { variant, scope: scope.size() });
        variants.extend(variant.filter(|variant| !variants.contains(variant)));
    }
    variants
}
