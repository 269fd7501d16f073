//! The queue config checker's module.

#[path = "../classes/settings.rs"]
pub mod settings;
