//! The tests that need the hidden truth. Those that play as a learner are in `tests/incident`.

mod random;
mod learner;
mod advice;
mod evidence;
mod invariants;
mod secrecy;
mod scenarios;
mod rules;
mod conduct;
mod quiz;
mod version_1;
