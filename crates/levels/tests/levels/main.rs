//! The tests of `levels` as one program, which links faster than one per file.

mod level_files;
mod crash_levels;
mod flow_levels;
mod levels;
mod schedule_levels;
mod solution_prefixes;
mod walls_levels;
