//! Handlers in both languages, and several files at once.

use super::{JAVASCRIPT, Project};
use serde_json::{Value, json};
use std::fs;

const PYTHON_SOLUTION: &str = include_str!("../../../tools/codecheck/exercises/ack-order.solution.py");

#[test]
fn a_handler_starter_fails_with_the_same_run_in_both_languages() {
    let project = Project::new();
    let runs = [("python", "a.py"), ("javascript", "a.js")].map(|(language, file)| {
        project.check(&["--init", language, "--task", "ack-order", file]).assert_prints(0, &[file]);
        let mut report = project.check(&[file, "--json"]).json(1);
        assert_eq!((&report["version"], &report["task"]), (&json!(1), &json!("ack-order")));
        assert_eq!((&report["language"], &report["verdict"]), (&json!(language), &json!("breaks_invariant")));
        let run = report["counterexamples"][0].take();
        (run["violation"].clone(), run["faults"].clone(), run["steps"].as_array().unwrap().len())
    });
    assert_eq!(runs[0], runs[1]);
    assert_eq!(runs[0].0, "lost");
    project
        .check(&["a.py"])
        .assert_prints(1, &["Lost (", "Worker 1", "broker.ack()", "a.py (ack-order): Not passed yet"]);
    project.check(&["a.js", "--lang=th"]).assert_prints(1, &["สูญหาย", "บรรทัด 4"]);
}

#[test]
fn a_refused_file_is_a_json_result() {
    let project = Project::new();
    project.write("a.py", PYTHON_SOLUTION).write("main.go", "");
    project.write("c.js", &JAVASCRIPT.chars().flat_map(|it| [it, '\0']).collect::<String>());
    for (file, code) in [
        ("main.go", "unknown_language"),
        ("a.py", "unknown_task"),
        ("b.py", "cannot_read"),
        ("c.js", "utf16_without_bom"),
    ] {
        let report = project.check(&[file, "--json"]).json(2);
        assert_eq!((&report["verdict"], &report["error"]["code"]), (&json!("could_not_check"), &json!(code)));
        assert!(report["error"]["message"].as_str().unwrap().contains(file));
    }
}

#[test]
fn code_in_another_language_is_told_which_languages_run() {
    let project = Project::new();
    project
        .write("a.py", "func Credit() {\n}")
        .write("inbox.js", "fn credit() {\n}")
        .write("b.js", "BEGIN;\nSELECT 1;");
    for (file, language) in [("a.py", "like Go"), ("inbox.js", "like Rust"), ("b.js", "like SQL")] {
        let run = project.check(&[file]);
        run.assert_prints(2, &[language, "Python, JavaScript and TypeScript"]);
        assert!(!run.stdout.to_lowercase().contains("syntax"), "{}", run.stdout);
    }
}

#[test]
fn several_files_need_trust_and_each_failure_stays_in_its_row() {
    let project = Project::new();
    let utf16 = format!("\u{feff}{}", PYTHON_SOLUTION.replace('\n', "\r\n"));
    fs::write(
        project.0.path().join("wide.py"),
        utf16.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>(),
    )
    .unwrap();
    project.write("exits.js", "process.exit(3)").write("=bug.py", "def handler(msg, api):\n    missing()");
    project.write("syntax.js", "\nif (;").write("import.js", "\n\nimport './missing.js';");
    let files = ["exits.js", "=bug.py", "syntax.js", "import.js", "\u{1b}[2J.py", "wide.py"];
    let check =
        |flags: &[&str], files: &[&str]| project.check(&[&["--task=ack-order"], flags, files].concat());
    check(&[], &files).assert_prints(2, &["--trust", "Teach page"]);

    let report = check(&["--trust", "--json"], &files).json(2);
    let rows = report["files"].as_array().unwrap();
    assert_eq!(
        rows.iter().map(|row| json!([row["error"]["code"], row["error"]["line"]])).collect::<Value>(),
        json!([
            ["missing_reply", null],
            ["exception", 2],
            ["syntax_error", 2],
            ["exception", 3],
            ["cannot_read", null],
            [null, null]
        ])
    );
    assert_eq!(rows[5]["verdict"], "passes");
    check(&["--trust", "--csv"], &files[1..2])
        .assert_prints(2, &[r#""'=bug.py","ack-order","python","could_not_check","exception","2""#]);
    let table = check(&["--trust"], &files[4..5]);
    table.assert_prints(2, &[r"\u{1b}[2J.py", "Could not check: 1"]);
    assert!(!table.stdout.contains('\u{1b}'));
}

#[test]
fn a_file_that_hangs_does_not_stop_the_next() {
    let project = Project::new();
    project.write("inbox.js", "function handler() { for (;;); }");
    let report = project.check(&["--trust", "--json", "--timeout=1", "inbox.js", "a.rb"]).json(2);
    assert_eq!(report["files"][0]["error"]["code"], "timeout");
    assert_eq!(report["files"][1]["error"]["code"], "unknown_language");
}

#[test]
fn an_es_module_imports_built_ins_and_neighbors() {
    let source = format!(
        "import assert, {{\n  ok as check, // the alias\n}} from 'node:assert';\nimport * as near from './near.mjs';\n\
         import {{ createRequire }} from 'node:module';\n/*\nimport gone from './gone.js';\n*/\n\
         const require = createRequire(import.meta.url);\n\
         check(near.ready); assert(require('node:path').sep);\n{}\nexport {{ finish as consume }};",
        JAVASCRIPT.replace("function consume", "function finish")
    );
    let project = Project::new();
    project.write("near.mjs", "export const ready = true;").write("a.mjs", &source);
    project.check(&["a.mjs"]).assert_prints(0, &["No issues found"]);
}
