//! Tests of the entry point that plays every drill, and of the rules of version 2.

mod random;
mod learner;
mod advice;
mod evidence;
mod invariants;
mod secrecy;
mod scenarios;
mod rules;
mod conduct;
