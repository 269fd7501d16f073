//! Tests of the parsers, one module for each language.

mod config;
mod javascript;
mod python;
mod ruby;
mod jvm;
