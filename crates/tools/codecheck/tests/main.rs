//! The tests of `codecheck` as one program, which builds faster than one per file.

mod handler;
mod lifecycle;
mod pasted;
mod recognize;
mod statements;
