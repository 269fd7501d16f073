//! The tests that need the hidden truth. Those that play as a learner are in `tests/incident`.

mod scenarios;
mod random;
mod invariants;
mod secrecy;
mod archives;
mod v2;
