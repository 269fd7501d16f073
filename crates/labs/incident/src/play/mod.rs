//! Performs the learner's actions, and records them in a link.

pub(crate) mod run;
pub(crate) mod group;
pub(crate) mod action;
pub(crate) mod step;
pub(crate) mod link;
pub(crate) mod code_steps;
pub(crate) mod world;
pub(crate) mod perform;
pub(crate) mod remediation;
pub(crate) mod redrive;
pub(crate) mod canary;
pub(crate) mod basis;
pub(crate) mod evidence;
