//! Code as it is copied from a chat or a web page.

use super::{JAVASCRIPT, PYTHON, Project};
use serde_json::json;

const HANDLER: &str = "def handler(msg, api):\n    api.payments.refund(msg.body, key=missing)\n";

fn indented(source: &str, margin: &str) -> String {
    source.split_inclusive('\n').flat_map(|line| [margin, line]).collect()
}

#[test]
fn a_fenced_or_indented_state_machine_passes() {
    let project = Project::new();
    for (file, source) in [
        ("a.js", format!("```js\n{JAVASCRIPT}```\n")),
        ("a.py", indented(&format!("```python\n{PYTHON}```\n"), "    ").replace(' ', "\u{a0}")),
    ] {
        project.write(file, &source).check(&[file]).assert_prints(0, &["No issues found"]);
    }
}

#[test]
fn an_error_has_its_line_in_the_pasted_text() {
    let project = Project::new();
    project.write("ack-order.py", &format!("```python\n{}```\n", indented(HANDLER, "  ")));
    let error = project.check(&["ack-order.py", "--json"]).json(2)["error"].take();
    assert_eq!(json!([error["code"], error["line"]]), json!(["exception", 3]));
}

#[test]
fn text_around_a_fence_is_named_as_the_thing_to_remove() {
    let project = Project::new();
    for (file, code) in [("ack-order.py", HANDLER), ("a.py", PYTHON), ("a.js", JAVASCRIPT)] {
        project.write(file, &format!("Here is the code:\n```\n{code}```\n"));
        project
            .check(&[file])
            .assert_prints(2, &["syntax_error", "remove the text outside the ``` lines", ":1\n"]);
    }
}
