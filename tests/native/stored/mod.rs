//! Every sample in `tests/stored` that needs no page still opens with the same result.

#![expect(clippy::disallowed_methods, reason = "it reads the samples")]

mod completion_codes;
mod drills;
mod hand_ins;
mod link_summaries;
mod links;
mod own_exercises;
mod polls;
mod triage;
