//! The parts of a long command, and how long each took: so that growth is seen.

use crate::{say, target};
use std::fmt::Write as _;
use std::io::Write as _;
use std::sync::Mutex;
use std::time::Instant;

static BEGUN: Mutex<Vec<(&str, Instant)>> = Mutex::new(Vec::new());

static REMARKS: Mutex<Vec<String>> = Mutex::new(Vec::new());

/// Keeps a line for the very end of the output.
pub(crate) fn remark(line: String) {
    if let Ok(mut remarks) = REMARKS.lock() {
        remarks.push(line);
    }
}

pub(crate) fn print_remarks() {
    for line in REMARKS.lock().iter().flat_map(|remarks| remarks.iter()) {
        println!("{line}");
    }
}

/// Says what begins now; it ends when the next part begins, or the command.
pub(crate) fn begin(part: &'static str) {
    say(part);
    if let Ok(mut begun) = BEGUN.lock() {
        begun.push((part, Instant::now()));
    }
}

/// Prints the parts of this command in one line, and adds it to target/durations.txt, which `.ci/run` prints at its end.
pub(crate) fn report() {
    let Ok(begun) = BEGUN.lock() else { return };
    if begun.is_empty() {
        return;
    }
    let ends = begun.iter().skip(1).map(|(_, begin)| *begin).chain([Instant::now()]);
    let mut line = String::from("seconds:");
    for ((part, begin), end) in begun.iter().zip(ends) {
        let _ = write!(line, " {part} {},", (end - *begin).as_secs());
    }
    let line = line.trim_end_matches(',');
    println!("{line}");
    // A line that is not kept is only not repeated.
    let file = std::fs::OpenOptions::new().create(true).append(true).open(target().join("durations.txt"));
    let _ = file.and_then(|mut file| writeln!(file, "{line}"));
}
