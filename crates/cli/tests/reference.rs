//! Generates the CLI's pages in `docs/reference` from the program's output, and fails if one is stale.

#![expect(clippy::disallowed_methods, reason = "it runs the program and compares its output with files")]

use std::fs;
use std::process::Command;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/reference");
const REGENERATE: &str = "PIN=1 cargo test -p dlq-lab --test cli reference::";

fn run(line: &str) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_dlq-lab")).args(line.split_whitespace()).output().unwrap();
    assert!(output.status.success() && output.stderr.is_empty(), "{line}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}

/// The help of a command, then that of each subcommand that it lists. `path` is empty or starts with a space.
fn help_sections(path: &str) -> String {
    let help = run(&format!("{path} --help"));
    let listed = help.lines().skip_while(|line| *line != "Commands:").skip(1);
    let names = listed.map_while(|line| line.split_whitespace().next()).filter(|name| *name != "help");
    let subcommands: String = names.map(|name| help_sections(&format!("{path} {name}"))).collect();
    format!("\n## dlq-lab{path}\n\n```text\n{}\n```\n{subcommands}", help.trim_end())
}

#[track_caller]
fn assert_current(file: &str, title: &str, body: &str) {
    let page = format!("{title}\n\nThis page is generated. To update it, run `{REGENERATE}`.\n\n{body}");
    let path = format!("{FOLDER}/{file}");
    if std::env::var_os("PIN").is_some() {
        fs::write(&path, &page).unwrap();
    }
    let is_current = fs::read_to_string(path).is_ok_and(|stored| stored == page);
    assert!(is_current, "docs/reference/{file} is stale. Run: {REGENERATE}");
}

#[test]
fn the_cli_reference_is_current() {
    let sections = help_sections("");
    assert!(sections.contains("\n## dlq-lab triage\n"), "no subcommands were found in:\n{sections}");
    let note = "Each section is a command's `--help`. Its examples are not run by the tests.";
    assert_current("cli.md", "# CLI reference", &format!("{note}\n{sections}"));
}

#[test]
fn the_rule_reference_is_current() {
    let (all, one) = (run("config --explain all"), run("config --explain one_try"));
    let (title, rules) = all.split_once("\n\n").unwrap();
    let note =
        "The samples are test fixtures: each rule must report its bad samples and accept its good ones.";
    assert_current("rules.md", title, &format!("{note}\n\n{rules}"));
    assert!(one.starts_with("## one_try\n") && all.contains(&one));
}
