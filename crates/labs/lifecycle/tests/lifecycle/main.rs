//! The tests of `lifecycle` as one binary, which links faster than one binary per file.

mod agent_accidents;
mod course_cases;
mod differences;
mod exhaustive;
mod guide;
mod history;
mod laws;
mod note;
mod operator;
mod predict;
mod session;
mod side_effect_name;
mod story;
mod view;
mod walls;
