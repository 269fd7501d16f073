//! The tests of `exercises` as one program, which links faster than one per file.
#![recursion_limit = "256"]

mod level_files;
mod crash_levels;
mod custom;
mod drills;
mod flow_levels;
mod gradebook;
mod levels;
mod poll;
mod previous_versions;
mod pattern_exercises;
mod scenes;
mod schedule_levels;
mod shortcuts;
mod solution_prefixes;
mod walls_levels;
