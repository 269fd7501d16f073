//! Tests that a completion code is graded by the goals of its own version. `levels.rs` tests this for the hold exercises.

use crate::level_files::{all, submission};
use exercises::{Code, Graded, Verdict, crash, walls};
use serde::de::DeserializeOwned;

/// A submission's steps and answer, and whether it solves version 1 and version 2.
type Case<'a> = (&'a str, &'a str, [bool; 2]);

fn assert_verdicts<Level: Graded + DeserializeOwned>(folder: &str, name: &str, cases: &[Case]) {
    let (_, exercise) = all::<Level>(folder).into_iter().find(|(it, _)| it == name).unwrap();
    for (steps, said, solves) in cases {
        let verdict = |version| {
            Code { level: name.into(), version, submission: submission(steps, said) }.verdict(Some(&exercise))
        };
        let expected = solves.map(|solves| if solves { Verdict::Right } else { Verdict::Wrong });
        assert_eq!([1, 2].map(verdict), expected, "{name}: {steps} {said}");
        assert_eq!([0, 3].map(verdict), [Verdict::OtherVersion; 2], "{name}");
    }
}

const NEITHER: [bool; 2] = [false, false];
const FIRST: [bool; 2] = [true, false];
const SECOND: [bool; 2] = [false, true];
const BOTH: [bool; 2] = [true, true];

#[test]
fn version_1_codes_still_count_and_do_not_solve_version_2() {
    let lifecycle = assert_verdicts::<exercises::Level>;
    lifecycle(
        "",
        "schema-three",
        &[("a~f~d", "", FIRST), ("a~d~f", "", FIRST), ("a~d", "HELD:unfixed", SECOND), ("f~d", "", NEITHER)],
    );
    lifecycle(
        "",
        "changed-later",
        &[("x~k", "", FIRST), ("x~k", "HELD:body_changed", BOTH), ("k", "", NEITHER)],
    );
    lifecycle(
        "",
        "repair-rules",
        &[("", "p3-1-12", FIRST), ("", "p3-1-12~r4", BOTH), ("", "p3-1-12~r4~f1", NEITHER)],
    );
    assert_verdicts::<crash::Level>(
        "crash",
        "asked-too-late",
        &[
            ("", "node-from-first-line_fwpyk_", FIRST),
            ("", "node-from-first-line_fpyswk_", FIRST),
            ("", "node-from-first-line_fwnpysk_", SECOND),
            ("", "node-from-first-line_fpyk_", NEITHER),
        ],
    );
    assert_verdicts::<walls::Level>(
        "walls",
        "yes-then-no",
        &[("d~u~k", "", FIRST), ("d~t9~k", "", FIRST), ("d~s1~k", "", BOTH), ("s1~d", "", NEITHER)],
    );
}
