//! Enforces the rules in `ARCHITECTURE.md` that a text search can check.

use crate::failure::{Failure, Outcome};
use crate::files::{files, first_line};
use crate::lint::layers::crate_of;
use crate::{root, say};
use regex_lite::Regex;
use std::sync::LazyLock;

/// A pattern that is forbidden in some files.
struct Rule {
    /// The forbidden regular expression.
    pattern: &'static str,
    /// Whether the rule applies to a file.
    applies_to: fn(&str) -> bool,
    /// The explanation that is printed with a violation.
    reason: &'static str,
}

const RULES: &[Rule] = &[
    Rule {
        pattern: r"wasm[-_]bindgen|js[-_]sys|web[-_]sys",
        applies_to: |file| rust(file) && !is_outer(file),
        reason: "only crates/bindings knows JavaScript",
    },
    Rule {
        pattern: r"web[-_]sys",
        applies_to: |file| {
            rust(file) && !file.starts_with("crates/labs/view3d/") && !file.starts_with("crates/xtask/")
        },
        reason: "only crates/labs/view3d knows the browser's graphics",
    },
    Rule {
        pattern: r"\bf(32|64)\b",
        applies_to: |file| core(file) && file != "crates/base/canonical/src/number.rs",
        reason: "floats differ between machines; only the file that prints canonical numbers has one",
    },
    Rule {
        pattern: r"\bHash(Map|Set)\b|\bSystemTime\b|\bInstant\b|\bstd::(\{[^}]*\b)?(fs|net|thread|env|process)\b",
        applies_to: core,
        reason: "no hash order, clock, file, network, thread or environment in a core crate",
    },
    Rule {
        pattern: r"#\[deprecated|@deprecated|doc\(hidden\)|\bmod (compat|internal)\b",
        applies_to: |file| (rust(file) || file.starts_with("web/")) && !file.starts_with("crates/xtask/"),
        reason: "no code is kept only for old programs; delete it, and put the step in CHANGELOG.md",
    },
    Rule {
        pattern: "[\u{e00}-\u{e7f}]",
        applies_to: |file| page(file),
        reason: "every word on screen stands in web/src/ui/text, or in its lab's words.LANGUAGE.ts",
    },
    Rule {
        pattern: r"[^=]>\s*[A-Za-z][a-z]+ [a-z]+|(label|title|alt|placeholder|description)=.[A-Z]?[a-z]+ [a-z]",
        applies_to: |file| page(file),
        reason: "every sentence on screen stands in web/src/ui/text, or in its lab's words.LANGUAGE.ts",
    },
    Rule {
        pattern: r"[=!]==? '(READY|RETRY|QUARANTINED|HELD|REDRIVEN|SUCCEEDED)'",
        applies_to: |file| page(file) && !is_diagram(file),
        reason: "the page asks the core and does not decide by a state",
    },
    Rule {
        pattern: r"\b(ttl|age|\w*budget|\w*redrives|\w*receives|receives_this_cycle)\b\)? *(<|>|[=!]==)|(<|>|[=!]==)=? *(\w+\.)+(ttl|age|\w*budget|\w*receives)\b",
        applies_to: |file| page(file) && !is_diagram(file),
        reason: "the page asks the core and does not compare ages, budgets or counters",
    },
    Rule {
        pattern: r"innerHTML|unsafeHTML|unsafeSVG|\beval\(|new Function|document\.write|JSON\.parse",
        applies_to: |file| page(file),
        reason: "nothing pasted is interpreted as markup or code, and JavaScript never parses a body",
    },
    Rule {
        // Everywhere but directly after a brace, as in the reason's `else`.
        pattern: r#"([(\[]|[^{] )"python3""#,
        applies_to: |file| is_rust_test(file) || file.starts_with("crates/xtask/"),
        reason: r#"Windows has no python3; write `if cfg!(windows) { "python" } else { "python3" }`"#,
    },
];

static PATTERNS: LazyLock<Vec<Regex>> = LazyLock::new(|| {
    RULES.iter().map(|rule| Regex::new(rule.pattern).expect("the patterns above are well formed")).collect()
});

fn rust(file: &str) -> bool {
    file.starts_with("crates/") && (file.ends_with(".rs") || file.ends_with(".toml"))
}

fn is_rust_test(file: &str) -> bool {
    file.ends_with(".rs") && file.split('/').any(|folder| folder == "tests")
}

/// The crates outside the core. Every other crate, including a new one, is a core crate.
const OUTER: [&str; 5] = ["bindings", "cli", "glue", "view3d", "xtask"];

fn is_outer(file: &str) -> bool {
    crate_of(file).is_some_and(|name| OUTER.contains(&name))
}

fn core(file: &str) -> bool {
    file.starts_with("crates/") && file.contains("/src/") && !is_outer(file)
}

fn page(file: &str) -> bool {
    file.starts_with("web/src/")
        && file.ends_with(".ts")
        && !file.contains("/text/")
        && !file.contains("/words.")
}

/// The diagram draws each state in its own way, and one dot for each attempt of a budget.
fn is_diagram(file: &str) -> bool {
    file.starts_with("web/src/ui/diagram/")
}

/// Checks every file, and reports all violations.
pub(crate) fn tidy() -> Outcome {
    say("tidy rules");
    let files = files()?;
    let mut violations = Vec::new();
    for file in &files {
        check_name(file, &mut violations);
        let Ok(text) = std::fs::read_to_string(root().join(file)) else { continue };
        if first_line(file, &text).is_some_and(|line| line.is_empty()) {
            violations.push(format!("{file}:1: the first line must say what the file is"));
        }
        check_rules(file, &text, &mut violations);
    }
    if violations.is_empty() {
        return Ok(());
    }
    Err(Failure::new(
        format!("tidy rules\n  {}", violations.join("\n  ")),
        "Fix each violation, or change the rule and its reason in crates/xtask/src/lint/tidy.rs and ARCHITECTURE.md.",
    ))
}

fn check_name(file: &str, violations: &mut Vec<String>) {
    let stem = file.rsplit('/').next().and_then(|name| name.split('.').next()).unwrap_or_default();
    if ["utils", "util", "helpers", "helper", "common", "misc"].contains(&stem) {
        violations.push(format!("{file}: a file is named for the one thing it is"));
    }
    if ["target/", "dist/", "node_modules/"].iter().any(|folder| file.starts_with(folder)) {
        violations.push(format!("{file}: build output is not committed"));
    }
}

fn check_rules(file: &str, text: &str, violations: &mut Vec<String>) {
    for (rule, pattern) in RULES.iter().zip(&*PATTERNS).filter(|(rule, _)| (rule.applies_to)(file)) {
        for (index, line) in text.lines().enumerate() {
            let comment = line.trim_start().starts_with("//");
            if !comment && pattern.is_match(line) {
                violations.push(format!("{file}:{}: {}: {}", index + 1, rule.reason, line.trim()));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::check_rules;

    fn refused(file: &str, line: &str) -> bool {
        let mut violations = Vec::new();
        check_rules(file, line, &mut violations);
        !violations.is_empty()
    }

    #[test]
    fn each_rule_rejects_its_pattern() {
        for (file, line) in [
            ("crates/labs/lifecycle/src/gates.rs", "use wasm_bindgen::prelude::*;"),
            ("crates/labs/lifecycle/Cargo.toml", "wasm-bindgen = \"0.2\""),
            ("crates/labs/lifecycle/src/world.rs", "use std::{fmt, fs};"),
            ("crates/base/machine/src/lib.rs", "let x: f64 = 0.0;"),
            ("crates/bindings/classes/view3d.rs", "use web_sys::HtmlCanvasElement;"),
            ("crates/labs/a-new-one/src/lib.rs", "use std::collections::HashSet;"),
            ("crates/labs/lifecycle/src/world.rs", "use std::collections::HashMap;"),
            ("crates/labs/lifecycle/src/world.rs", "std::time::Instant::now()"),
            ("web/src/labs/lifecycle/lifecycle-lab.ts", "html`<p>ประตู</p>`"),
            ("web/src/labs/lifecycle/lifecycle-lab.ts", "html`<p>Press redrive</p>`"),
            ("web/src/labs/lifecycle/lifecycle-lab.ts", "if (record.state === 'HELD') {"),
            ("web/src/labs/lifecycle/lifecycle-lab.ts", "if (record.age >= policy.ttl) {"),
            ("web/src/labs/lifecycle/lifecycle-lab.ts", "if (record.redrives < 1) {"),
            ("web/src/labs/lifecycle/lifecycle-lab.ts", "JSON.parse(text)"),
            ("web/src/core/engine.ts", "element.innerHTML = body;"),
            ("crates/cli/tests/check/mod.rs", "Command::new(\"python3\")"),
            ("tests/native/bench.rs", "check(&[\"--\", \"python3\"])"),
        ] {
            assert!(refused(file, line), "{file}: {line}");
        }
    }

    #[test]
    fn rules_allow_comments_and_exempt_files() {
        for (file, line) in [
            ("crates/bindings/src/lib.rs", "use wasm_bindgen::prelude::*;"),
            ("crates/base/canonical/src/number.rs", "let value: f64 = token.parse().ok()?;"),
            ("crates/labs/view3d/src/canvas.rs", "use web_sys::HtmlCanvasElement;"),
            ("crates/xtask/src/build/stamp.rs", "std::fs::read(source)"),
            ("web/src/ui/text/th.ts", "'ประตู'"),
            ("web/src/labs/model-checker/words.th.ts", "'ประตู'"),
            ("web/src/labs/lifecycle/lifecycle-lab.ts", "// Press redrive when state === 'HELD'"),
            ("web/src/ui/diagram/routes.ts", "if (to === 'HELD') {"),
            ("web/src/labs/lifecycle/lifecycle-lab.ts", "html`<p>${text.gates.title}</p>`"),
            ("tests/native/bench.rs", r#"if cfg!(windows) { "python" } else { "python3" }"#),
        ] {
            assert!(!refused(file, line), "{file}: {line}");
        }
    }
}
