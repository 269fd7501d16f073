//! The code checker's verdicts on whole SQL handlers, compared with what the handlers do on `PostgreSQL`.
//!
//! `compare.py` does the work, and prints the counts. `SQL_MUTANTS` is the number of mutants for each language, or `all`.

use crate::postgres::{Server, isolate_driver, python};
use std::path::Path;
use std::process::Command;

const DEFAULT_MUTANTS: &str = "20";

#[expect(clippy::disallowed_methods, reason = "a variable enlarges the sample")]
fn compare(extension: &str) {
    let mutants = std::env::var("SQL_MUTANTS").unwrap_or_else(|_| DEFAULT_MUTANTS.to_owned());
    let checker = Path::new(env!("CARGO_TARGET_TMPDIR")).with_file_name("debug").join("dlq-lab");
    assert!(checker.is_file(), "{} is missing. Run `cargo xtask ci databases`.", checker.display());
    let server = Server::start_or_fail();
    let mut command = Command::new(python());
    command.arg(Path::new(env!("CARGO_MANIFEST_DIR")).join("databases/handlers/compare.py"));
    command.arg(checker).arg(server.socket_folder()).args([extension, &mutants]);
    isolate_driver(&mut command);
    assert!(command.status().unwrap().success(), "the checker and the judge disagree, as listed above");
}

#[test]
#[cfg_attr(not(feature = "postgres"), ignore = "needs PostgreSQL: run `cargo xtask ci databases`")]
fn a_python_handler_passes_only_if_it_works_on_postgres() {
    compare("py");
}

#[test]
#[cfg_attr(not(feature = "postgres"), ignore = "needs PostgreSQL: run `cargo xtask ci databases`")]
fn a_javascript_handler_passes_only_if_it_works_on_a_shared_pool() {
    compare("js");
}
