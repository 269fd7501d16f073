//! The model checker's state: the lab's state reduced to what the gates can distinguish, and packed into an integer.

use crate::life::Life;
use crate::state::{Hold, State, StateName};

/// A message body, reduced to what the gates can distinguish.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Payload {
    /// The original body.
    Original,
    /// A different body with the same schema version.
    Changed,
    /// A different body with a schema version that the consumer never supports.
    Foreign,
}

/// A state of the model: the lab's state reduced to what the gates can distinguish.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "each is a fact that the world sets by itself")]
pub struct Situation {
    /// The message's state and counters, without the hold reason.
    pub life: Life,
    pub(super) now: u32,
    pub(super) supported: bool,
    pub(super) effect_known: bool,
    pub(super) id_intact: bool,
    pub(super) body: Payload,
    pub(super) mutations: u8,
    /// Whether the redrive that led here was approved.
    pub(super) approved: bool,
    /// Whether that redrive passed only because a gate is off.
    pub(super) slipped: bool,
}

impl Situation {
    /// Returns the course's initial state: a new message whose schema the consumer does not support.
    pub(super) fn start() -> Self {
        Situation {
            life: Life::new(0),
            now: 0,
            supported: false,
            effect_known: true,
            id_intact: true,
            body: Payload::Original,
            mutations: 0,
            approved: false,
            slipped: false,
        }
    }

    /// Whether the consumer supports a body's schema.
    pub(super) fn supports(&self, body: Payload) -> bool {
        self.supported && body != Payload::Foreign
    }

    /// Packs the state into 43 bits.
    pub(super) fn pack(&self) -> u64 {
        let state = self;
        let life = &state.life;
        let mut packed = 0;
        let mut put = |bits: u32, value: u32| packed = packed << bits | u64::from(value);
        put(3, life.state.name() as u32);
        put(5, life.receives_this_cycle);
        put(6, life.total_receives);
        put(4, life.redrives);
        put(7, life.created_at);
        put(7, state.now);
        put(2, state.body as u32);
        put(4, state.mutations.into());
        for flag in [state.supported, state.effect_known, state.id_intact, state.approved, state.slipped] {
            put(1, flag.into());
        }
        packed
    }

    #[expect(clippy::cast_possible_truncation, reason = "no part has more bits than its type")]
    pub(super) fn unpack(mut packed: u64) -> Situation {
        let mut take = |bits: u32| {
            let value = packed & ((1 << bits) - 1);
            packed >>= bits;
            value as u32
        };
        let [slipped, approved, id_intact, effect_known, supported] = [(); 5].map(|()| take(1) == 1);
        let mutations = take(4) as u8;
        let body = match take(2) {
            0 => Payload::Original,
            1 => Payload::Changed,
            _ => Payload::Foreign,
        };
        let now = take(7);
        let (created_at, redrives, total_receives, receives_this_cycle) =
            (take(7), take(4), take(6), take(5));
        let state = match StateName::ALL[take(3) as usize % StateName::ALL.len()] {
            StateName::Held => State::Held(Hold::Placed),
            name => name.placed(),
        };
        let life = Life { state, created_at, receives_this_cycle, total_receives, redrives };
        Situation { life, now, supported, effect_known, id_intact, body, mutations, approved, slipped }
    }
}
