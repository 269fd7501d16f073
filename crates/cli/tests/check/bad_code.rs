//! Code that cannot be checked gets exit status 2 and a reason.

use super::{ADAPTER, JAVASCRIPT, PYTHON, PYTHON_COMMAND, Project, Run, insert_after};
use serde_json::Value;

#[track_caller]
fn error(run: &Run, code: &str) -> Value {
    let mut report = run.json(2);
    assert_eq!(report["verdict"], "could_not_check");
    assert_eq!(report["error"]["code"], code, "{}", report["error"]);
    report["error"].take()
}

/// Checks a solution whose `consume` starts with `statement`. Also returns that statement's line.
fn check_with(file: &str, statement: &str, flags: &[&str]) -> (Run, usize) {
    let (source, anchor) =
        if file == "a.py" { (PYTHON, "def consume") } else { (JAVASCRIPT, "function consume") };
    let (source, line) = insert_after(source, anchor, &format!("        {statement}"));
    (Project::new().write(file, &source).check(&[&[file], flags].concat()), line)
}

#[test]
fn a_syntax_error_or_exception_names_its_line() {
    for (file, statement, code) in [
        ("a.py", "if True", "syntax_error"),
        ("a.py", "json.loads('')", "exception"),
        ("a.py", "raise SystemExit(0)", "exception"),
        ("a.py", "input()", "exception"),
        ("a.js", "if (;", "syntax_error"),
        ("a.js", "JSON.parse('');", "exception"),
    ] {
        let (run, line) = check_with(file, statement, &["--json"]);
        assert_eq!(error(&run, code)["line"], line, "{statement}");
    }
}

#[test]
fn the_text_shows_the_line_and_escapes_the_programs_output() {
    let (run, line) = check_with("a.py", r"print('\x1b[2J'); raise ValueError('\x1b[2J')", &["--lang=th"]);
    run.assert_prints(2, &[&format!("a.py:{line}"), r"ValueError: \u{1b}[2J", "1. demo.consume()", "เริ่มต้น"]);
    assert!(!(run.stdout + &run.stderr).contains('\u{1b}'));
}

#[test]
fn an_empty_file_is_called_empty() {
    let project = Project::new();
    for (file, source, code) in [
        ("a.py", "", "missing_function"),
        ("a.js", "", "missing_function"),
        ("a.ts", "\u{feff} \r\n\n", "missing_function"),
        ("inbox.py", "\n", "no_handler"),
    ] {
        let error = error(&project.write(file, source).check(&[file, "--json"]), code);
        assert!(error.to_string().contains("is empty"), "{error}");
        let run = project.check(&[file]);
        run.assert_prints(2, &[&format!("`{file}` is empty")]);
        assert!(!run.stdout.contains("Demo"), "{}", run.stdout);
    }
    error(&project.check(&["a.js", "--json", "--task=inbox-sql"]), "no_sql_handler");
    project.check(&["a.py", "--lang=th"]).assert_prints(2, &["ไฟล์ว่าง"]);
    error(&project.write("a.py", "x = 1").check(&["a.py", "--json"]), "missing_function");
}

#[test]
fn an_endless_loop_or_a_hung_process_times_out() {
    error(&check_with("a.js", "for (;;);", &["--json", "--timeout=1"]).0, "timeout");
    let hung = [PYTHON_COMMAND, "-c", "import time; time.sleep(600)"];
    error(&Project::new().check(&[&["--json", "--timeout=1", "--"], &hung[..]].concat()), "timeout");
}

#[test]
fn the_python_adapter_names_the_line_of_an_endless_loop() {
    let project = Project::new();
    let run = project.write("a.py", "\n\nwhile True: pass").check(&[
        "--json",
        "--",
        PYTHON_COMMAND,
        ADAPTER,
        "a.py",
        "2",
    ]);
    assert_eq!(error(&run, "timeout")["line"], 3);
}

#[test]
fn an_early_exit_names_the_call() {
    for (file, statement) in [("a.py", "import os; os._exit(0)"), ("a.js", "process.exit(0);")] {
        let error = error(&check_with(file, statement, &["--json"]).0, "missing_reply");
        assert_eq!(error["run"]["steps"][0]["action"]["kind"], "consume");
    }
}

#[test]
fn stray_output_is_rejected_even_after_the_last_reply() {
    let after_the_adapter = "import subprocess, sys; subprocess.run([sys.executable, sys.argv[1], 'a.py', '120']); print('hello', end='')";
    for script in ["print('hello')", after_the_adapter] {
        let run = Project::new().write("a.py", PYTHON).check(&[
            "--json",
            "--",
            PYTHON_COMMAND,
            "-c",
            script,
            ADAPTER,
        ]);
        assert_eq!(error(&run, "stray_output")["detail"], "hello");
    }
}

#[test]
fn nondeterminism_and_hidden_state_never_pass() {
    error(&check_with("a.py", "import uuid; return uuid.uuid4().hex", &["--json"]).0, "nondeterministic");
    let by_set_order = "if [*{'a', 'b'}][0] == 'FIRST': return 'HELD'";
    for first in ["a", "b"] {
        assert_ne!(check_with("a.py", &by_set_order.replace("FIRST", first), &[]).0.status, 0, "{first}");
    }
    let source = insert_after(PYTHON, "def redrive", "        self.seen = True").0;
    let gate = "        if self.record.state == 'REDRIVEN' and not hasattr(self, 'seen'): return 'HELD'";
    let source = insert_after(&source, "def consume", gate).0;
    error(&Project::new().write("a.py", &source).check(&["a.py", "--json"]), "hidden_state");
}
