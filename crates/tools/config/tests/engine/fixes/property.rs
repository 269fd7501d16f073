//! Tests that safe fixes add no resource and no finding, using the files in `tests/config` with their numbers varied.

#![expect(clippy::disallowed_methods, reason = "it reads the inputs and the number of variants")]

use config::{Analysis, Input, Options, analyze, apply_fixes};
use std::fs;
use std::path::Path;

const NUMBERS: [&str; 10] = ["1", "5", "30", "60", "61", "300", "900", "3600", "345600", "1209600"];

/// What a new queue, policy or DLQ reference would add to a file.
const DECLARATIONS: [&str; 6] =
    ["resource \"", "AWS::", "\"name\"", "create_dlq", "deadLetterTargetArn", "dead-letter"];

fn read_all(directory: &Path, files: &mut Vec<(String, String)>) {
    for path in fs::read_dir(directory).unwrap().map(|it| it.unwrap().path()) {
        if path.is_dir() {
            read_all(&path, files);
        } else if let Ok(text) = fs::read_to_string(&path) {
            files.push((path.file_name().unwrap().to_string_lossy().into_owned(), text));
        }
    }
}

/// Replaces about half of the standalone numbers in `text` with entries of `NUMBERS`, chosen by `seed`.
fn vary(text: &str, mut seed: u64) -> String {
    let mut varied = String::new();
    for word in text.split_inclusive([' ', '\n', ',', '=', ')']) {
        let end = word.trim_start_matches(|it: char| it.is_ascii_digit());
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        match NUMBERS.get(usize::try_from(seed >> 33).unwrap() % (2 * NUMBERS.len())) {
            Some(number) if end.len() == 1 && word.len() > 1 => varied.extend([number, end]),
            _ => varied.push_str(word),
        }
    }
    varied
}

fn assert_no_new_finding(before: &Analysis, after: &Analysis, text: &str) {
    for (queue, finding) in after.diagnostics() {
        let is_known = before.diagnostics().any(|(old_queue, old)| {
            (&old_queue.name, &old_queue.consumer, old.rule) == (&queue.name, &queue.consumer, finding.rule)
                && old.severity >= finding.severity
        });
        assert!(is_known, "{} of {} in\n{text}", finding.rule.id, queue.name);
    }
}

/// Checks each file and two variants of it. Set `FIX_VARIANTS` to change the number of variants.
#[test]
fn safe_fixes_add_no_resource_and_no_finding_and_a_second_run_changes_nothing() {
    let mut files = Vec::new();
    read_all(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/config"), &mut files);
    files.retain(|(name, text)| !name.ends_with(".case.json") && text.len() < 8000);
    let variants = std::env::var("FIX_VARIANTS").map_or(2, |it| it.parse().unwrap());
    let (options, mut changed) = (Options::default(), 0);
    for (name, original) in &files {
        for seed in 0..=variants {
            let text = if seed == 0 { original.clone() } else { vary(original, seed) };
            let inputs = [Input::new(name, text.as_bytes())];
            let Ok(fixed) = apply_fixes(&inputs, &options) else { break };
            let Some(file) = fixed.files.first() else { continue };
            let result = str::from_utf8(&file.bytes).unwrap();
            for it in DECLARATIONS {
                assert_eq!(result.matches(it).count(), text.matches(it).count(), "{it} in\n{result}");
            }
            let again = apply_fixes(&[Input::new(name, &file.bytes)], &options).unwrap();
            assert_eq!(again.files, [], "{result}");
            assert_no_new_finding(&analyze(&inputs, &options).unwrap(), &again.analysis, &text);
            changed += 1;
        }
    }
    assert!(changed >= 15, "only {changed} inputs had a safe fix");
}
