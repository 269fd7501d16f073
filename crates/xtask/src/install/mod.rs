//! Finds and installs the programs that the builds and tests need.

pub(crate) mod setup;
pub(crate) mod prerequisites;
pub(crate) mod system_packages;
pub(crate) mod browsers;
pub(crate) mod python;
pub(crate) mod conda;
