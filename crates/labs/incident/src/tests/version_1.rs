//! The drills of version 1, played one step at a time, as their links can be.

mod scenarios;
mod random;
mod invariants;
mod secrecy;
mod archives;
mod findings;
