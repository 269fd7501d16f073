//! The `unittest` cases that come with a Python state machine.

use super::{PYTHON, Project};
use serde_json::{Value, json};

const IMPORT: &str = "from machine import Demo\n";

/// A class with a case that passes, and then one with this body.
fn tests(body: &str) -> String {
    format!(
        "import unittest\nclass Cases(unittest.TestCase):\n def test_a(self): self.assertEqual(Demo().receive_cycle(), 'QUARANTINED')\n def test_b(self): {body}\n"
    )
}

fn results(report: &Value) -> Value {
    report["unit_tests"]["cases"].as_array().unwrap().iter().map(|it| it["result"].clone()).collect()
}

#[test]
fn a_failed_case_of_an_imported_demo_turns_a_pass_into_differs() {
    let project = Project::new();
    project.write("machine.py", PYTHON);
    for (body, status, verdict, result) in [
        ("pass", 0, "passes", "passed"),
        ("self.skipTest('later')", 0, "passes", "skipped"),
        ("self.assertEqual(1, 2)", 1, "differs", "failed"),
        ("raise SystemExit", 1, "differs", "failed"),
        ("\n  with self.subTest(): self.fail()", 1, "differs", "failed"),
    ] {
        let report = project
            .write("t.py", &format!("{IMPORT}{}", tests(body)))
            .check(&["t.py", "--json"])
            .json(status);
        assert_eq!(
            (&report["verdict"], results(&report)),
            (&json!(verdict), json!(["passed", result])),
            "{body}"
        );
    }
    project.write("t.py", &format!("{IMPORT}{}", tests("self.assertEqual(1, 2)")));
    project.check(&["t.py"]).assert_prints(1, &["1 of 2", "Cases.test_b", "1 != 2  (line 5)", "machine.py"]);
    project.check(&["t.py", "--csv"]).assert_prints(1, &[r#""differs","unit_test","5""#]);
}

#[test]
fn cases_that_do_not_run_to_their_end_are_no_pass() {
    let project = Project::new();
    project.write("machine.py", PYTHON);
    for (body, status, code) in [
        ("import os; os._exit(0)", 2, json!("unfinished_tests")),
        ("pass\n async def test_c(self): self.fail()", 2, json!("unfinished_tests")),
        ("yield self.fail()", 2, json!("unfinished_tests")),
        ("pass\ndef test_c(): assert False", 2, json!("unfinished_tests")),
        ("pass\ndef testC(): assert False", 2, json!("unfinished_tests")),
        ("pass\nclass More:\n def test_c(self): assert False", 2, json!("unfinished_tests")),
        ("pass\nclass Shared:\n def test_c(self): pass\nclass More(Shared, Cases): pass", 0, Value::Null),
        (
            "pass\nclass More(unittest.IsolatedAsyncioTestCase):\n async def test_c(self): pass",
            0,
            Value::Null,
        ),
        ("pass\n @classmethod\n def setUpClass(cls): raise OSError", 1, Value::Null),
        ("pass\n def __init__(self): pass", 1, Value::Null),
    ] {
        project.write("t.py", &format!("{IMPORT}{}", tests(body)));
        assert_eq!(project.check(&["t.py", "--json"]).json(status)["error"]["code"], code, "{body}");
    }
}

#[test]
fn the_cases_of_a_file_that_defines_demo_are_listed_and_change_no_verdict() {
    let project = Project::new();
    for (body, expected) in
        [("self.fail()", ["passed", "failed"]), ("import os; os._exit(3)", ["unfinished"; 2])]
    {
        let report =
            project.write("a.py", &format!("{PYTHON}\n{}", tests(body))).check(&["a.py", "--json"]).json(0);
        assert_eq!(results(&report), json!(expected));
    }
    assert_eq!(project.write("a.py", PYTHON).check(&["a.py", "--json"]).json(0).get("unit_tests"), None);
}

#[test]
fn the_two_files_can_be_joined_and_the_tests_alone_say_what_is_missing() {
    let project = Project::new();
    let failing = format!("{IMPORT}{}", tests("self.fail()"));
    project.write("t.py", &failing).check(&["t.py"]).assert_prints(2, &["missing_module", "machine.py"]);
    let machine = PYTHON.replace("from __future__ import annotations", "");
    for joined in [format!("{machine}\n{failing}"), format!("{failing}\n{machine}")] {
        assert_eq!(project.write("t.py", &joined).check(&["t.py", "--json"]).json(1)["verdict"], "differs");
    }
}
