//! Collects notices and prints them at the end of a command's output, where they are not overlooked.

use std::sync::Mutex;

static REMARKS: Mutex<Vec<String>> = Mutex::new(Vec::new());

pub(crate) fn add(line: String) {
    if let Ok(mut remarks) = REMARKS.lock() {
        remarks.push(line);
    }
}

pub(crate) fn print() {
    for line in REMARKS.lock().iter().flat_map(|remarks| remarks.iter()) {
        println!("{line}");
    }
}
