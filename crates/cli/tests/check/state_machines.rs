//! Wrong Python state machines that single calls do not expose, and correct ones in other styles.

use super::mutants::{RUN_TESTS, first_failure};
use super::{PYTHON, PYTHON_COMMAND, Project};
use dlq_lab::codecheck::lifecycle::{Note, Verdict};
use dlq_lab::report::Language;
use dlq_lab::report::check::{Syntax, unit_test};

const HASH_GATE: &str = "return body_hash(body) != self.record.original_hash";
const APPEND: &str = "        self.quarantine.append(self.record)\n";
const NEW_LIST: &str = "        self.quarantine: list[Record] = []\n";
const FIRST_STATE: &str = "self.state = \"READY\"";

fn edited(edits: &[(&str, &str)]) -> String {
    edits.iter().fold(PYTHON.to_owned(), |source, (from, to)| {
        assert!(source.contains(from), "the solution has no `{from}`");
        source.replace(from, to)
    })
}

#[test]
fn a_mistake_has_a_short_run_a_note_and_a_test_that_only_the_solution_passes() {
    let keep_body = (FIRST_STATE, "self.state, self.saved = \"READY\", json.loads(json.dumps(body))");
    let cases: [(&[(&str, &str)], _, _); 9] = [
        (&[(APPEND, "")], 1, Some(Note::QuarantineList)),
        (&[(APPEND, &format!("    {APPEND}"))], 1, Some(Note::QuarantineList)),
        (
            &[("return f\"HELD", "self.quarantine.append(self.record); return f\"HELD")],
            1,
            Some(Note::QuarantineList),
        ),
        (&[(NEW_LIST, ""), ("class Demo:", "class Demo:\n    quarantine = []")], 1, Some(Note::SharedObject)),
        (
            &[
                ("(self) -> None:\n        self.record = ", "(self, q=[]):\n        self.record = "),
                ("list[Record] = []", "list = q"),
            ],
            1,
            Some(Note::SharedObject),
        ),
        (&[(", separators=(\",\", \":\")", "")], 1, Some(Note::HashFormat)),
        (
            &[
                ("        self.original_hash = body_hash(body)\n", ""),
                (
                    "class Record:",
                    "class Record:\n    original_hash = property(lambda self: body_hash(self.body))",
                ),
            ],
            2,
            None,
        ),
        (
            &[keep_body, (HASH_GATE, "return any(body.get(k) != v for k, v in self.record.saved.items())")],
            2,
            None,
        ),
        (
            &[keep_body, (HASH_GATE, "return any(self.record.saved.get(k) != v for k, v in body.items())")],
            2,
            None,
        ),
    ];
    let project = Project::new();
    for (number, (edits, steps, note)) in cases.iter().enumerate() {
        let file = format!("mutant_{number}.py");
        let report = first_failure(project.write(&file, &edited(edits)), &file);
        assert_eq!(
            report.shortest().map(|run| (run.steps.len(), run.note)),
            Some((*steps, *note)),
            "{edits:?}"
        );
        project.write(
            &format!("test_{file}"),
            &unit_test(&report, Syntax::Python, &file, Language::En).unwrap(),
        );
    }
    project
        .write("solution.py", PYTHON)
        .run(PYTHON_COMMAND, &["-c", RUN_TESTS])
        .assert_prints(0, &["9 tests"]);
}

#[test]
fn a_shallow_copy_of_the_body_misses_a_nested_edit_in_place() {
    let source = edited(&[
        (FIRST_STATE, "self.state, self.saved = \"READY\", dict(body)"),
        (HASH_GATE, "return body != self.record.saved"),
    ]);
    let project = Project::new();
    project.write("a.py", &source).check(&["a.py", "--write-test", "test_a.py"]).assert_prints(
        1,
        &["a.py: Not passed yet", r#"demo.record.body["clip"]["tag"] = "ข""#, "edits the body in place"],
    );
    project
        .write("solution.py", PYTHON)
        .run(PYTHON_COMMAND, &["-c", RUN_TESTS])
        .assert_prints(0, &["1 tests"]);
}

#[test]
fn a_violation_decides_the_verdict_even_if_the_code_throws_later() {
    let source = edited(&[("\") in self.supported_schemas", "\", 99) <= max(self.supported_schemas)")]);
    let report = Project::new().write("a.py", &source).check(&["a.py", "--json"]).json(1);
    assert_eq!([&report["verdict"], &report["error"]["code"]], ["breaks_invariant", "exception"]);
}

#[test]
fn a_guarded_enum_state_a_pruned_list_and_an_example_with_schema_3_pass() {
    let source = edited(&[
        ("\"schema_version\": 2", "\"schema_version\": 3"),
        (
            "import json",
            "import json, enum\nState = enum.Enum('State', 'READY QUARANTINED HELD REDRIVEN SUCCEEDED')",
        ),
        ("class Record:", "class Record:\n    state = property(lambda self: self._state)"),
        (FIRST_STATE, "self._state = State.READY"),
        ("self.record.state", "self.record.state.name"),
        ("self.record.state.name = state", "self.record._state = State[state]"),
        (
            "        self._count_receive()\n        return",
            "        self._count_receive()\n        self.quarantine.remove(self.record)\n        return",
        ),
    ]);
    Project::new()
        .write("a.py", &source)
        .check(&["a.py"])
        .assert_prints(0, &["other values than the chapter's example"]);
}

#[test]
fn a_named_tuple_from_a_factory_passes() {
    let source = edited(&[
        ("class Record:", "class Draft:"),
        (
            "class Demo:",
            "import collections\nFields = collections.namedtuple('Fields', vars(Draft('', {}, '', 0)))\n\
          def Record(*values): return Fields(**vars(Draft(*values)))\nclass Demo:",
        ),
        ("self.record.receives_this_cycle = 0", "self.record = self.record._replace(receives_this_cycle=0)"),
        ("self.record.state = state", "self.record = self.record._replace(state=state)"),
    ]);
    let source = ["redrives", "receives_this_cycle", "total_receives"].iter().fold(source, |source, name| {
        let update = format!("self.record = self.record._replace({name}=self.record.{name} + 1)");
        source.replace(&format!("self.record.{name} += 1"), &update)
    });
    let report = first_failure(Project::new().write("a.py", &source), "a.py");
    assert_eq!(report.verdict, Verdict::Passes, "{:?} {:?}", report.error, report.shortest());
}

#[test]
fn a_record_that_lacks_a_field_is_not_reported_as_an_exception() {
    let source = edited(&[("self.trace_id = ", "self.trace = ")]);
    let report = Project::new().write("a.py", &source).check(&["a.py", "--json"]).json(2);
    assert_eq!(
        [&report["error"]["code"], &report["error"]["detail"]],
        ["unsupported_record", "Demo.record.trace_id"]
    );
}
