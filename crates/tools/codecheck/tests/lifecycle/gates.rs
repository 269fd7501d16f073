//! The progress of each gate.

use super::{check, mutant};
use codecheck::lifecycle::GateStatus::{LetsThrough, NotReached, TooStrict, Works, WrongResult};

#[test]
fn a_defect_marks_only_its_own_gate() {
    for (from, to, reason, status) in [
        ("!request.approved", "false", "approval_required", LetsThrough),
        ("'approval_required'", "'unapproved'", "approval_required", WrongResult),
        ("'replay_limit')", "'approval_required')", "replay_limit", WrongResult),
        (">= MAX_REDRIVES", ">= MAX_REDRIVES || request.body", "replay_limit", TooStrict),
    ] {
        let gates = check(&mutant(from, to)).gates;
        let marked: Vec<_> = gates
            .iter()
            .filter(|gate| gate.status != Works)
            .map(|it| (it.function, it.reason, it.status))
            .collect();
        assert_eq!(marked, [("redrive", reason, status)], "{to}");
    }
}

#[test]
fn the_gates_behind_one_that_refuses_everything_are_not_reached() {
    let gates = check(&mutant("!request.approved", "true")).gates;
    let redrive: Vec<_> = gates.iter().filter(|it| it.function == "redrive").map(|it| it.status).collect();
    assert_eq!(redrive[..2], [Works, TooStrict]);
    assert_eq!(redrive[2..], [NotReached; 6]);
}
