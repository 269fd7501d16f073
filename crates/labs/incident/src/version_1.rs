//! The scenarios and strategies of version 1, which stored links and completion codes name.

pub(crate) mod generate;
pub(crate) mod strategy;

/// The redrive rates on offer, in messages per minute.
pub(crate) const RATES: &[u32] = &[10, 20, 50, 100];
