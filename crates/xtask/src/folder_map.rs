//! `cargo xtask map`: lists every file with its header comment, folder by folder.

use crate::failure::Outcome;
use crate::files::{files, first_line};
use crate::root;
use std::fmt::Write as _;

/// Prints the list. Rust files appear in the order of their `mod` declarations, which is the reading order.
pub(crate) fn print() -> Outcome {
    print!("{}", map(&files()?));
    Ok(())
}

fn map(files: &[String]) -> String {
    let mut rows: Vec<(&str, usize, &str, String)> = files
        .iter()
        .filter_map(|file| {
            let text = read(file);
            let (parent, name) = file.rsplit_once('/').unwrap_or(("", file));
            Some((parent, rank(parent, name), name, first_line(file, &text)?))
        })
        .collect();
    rows.sort();
    let mut map = "# The folders, file by file\n".to_owned();
    let mut folder = None;
    for (parent, _, name, said) in &rows {
        if folder != Some(parent) {
            folder = Some(parent);
            let title = if parent.is_empty() { "the top" } else { parent };
            let _ = write!(map, "\n## {title}\n\n");
        }
        let _ = writeln!(map, "- `{name}`: {said}");
    }
    map
}

/// A file's sort key within its folder: the line of its `mod` declaration in `lib.rs`, `main.rs` or `mod.rs`.
fn rank(parent: &str, name: &str) -> usize {
    let Some(stem) = name.strip_suffix(".rs") else { return 0 };
    let roots = ["lib.rs", "main.rs", "mod.rs"];
    if roots.contains(&name) {
        return 0;
    }
    let declared = format!("mod {stem};");
    roots
        .iter()
        .filter_map(|root| {
            let text = read(&format!("{parent}/{root}"));
            text.lines().position(|line| line.ends_with(&declared))
        })
        .map(|line| line + 1)
        .next()
        .unwrap_or(usize::MAX)
}

fn read(file: &str) -> String {
    std::fs::read_to_string(root().join(file)).unwrap_or_default()
}
