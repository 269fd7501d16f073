//! The stored hand-ins carry the same codes, for the same students.

use exercises::{Verdict, drills, find_codes};
use serde::Deserialize;

#[derive(Deserialize)]
struct HandIn {
    name: String,
    id: String,
    lines: Vec<String>,
    /// The student's progress file.
    codes: Vec<String>,
}

fn hand_ins() -> [HandIn; 2] {
    serde_json::from_str(include_str!("../../stored/hand-ins/1/two-students.json")).unwrap()
}

#[test]
fn hand_ins_carry_the_same_codes() {
    for HandIn { name, lines, codes, .. } in hand_ins() {
        assert_eq!(find_codes(&lines.join("\n")), codes, "{name}");
    }
}

#[test]
fn hand_ins_credit_their_drills_to_the_same_student() {
    for (HandIn { name, id, lines, .. }, solved) in hand_ins().into_iter().zip([1, 5]) {
        let rows = drills::verify(&lines.join("\n")).unwrap();
        let passed = rows.iter().filter(|row| row.verdict == Verdict::Right);
        let students: Vec<_> = passed.map(|row| row.name.as_str()).collect();
        assert_eq!(students, vec![format!("{id} {name}").trim(); solved]);
    }
}
