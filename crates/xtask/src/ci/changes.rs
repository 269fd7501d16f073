//! Maps changed files to the CI stages that they can affect.

use crate::ci::stages::Lane;
use crate::ci::{labs, specs, stages};
use crate::failure::Outcome;
use crate::lint::layers;
use crate::process::{output, program};

const PAGE_SOURCE: &str = "lint types site manual";
/// Every stage that opens the page, and the static checks of its TypeScript.
const EVERY_PAGE: &str = "lint types embed journey site page code tools hosts browsers manual bench";
/// A change in one group of labs. Of the page stages, only that group's tests run.
const LAB: &str = "lint types site page code tools hosts browsers";
/// The crates that the CLI is made of: `report`, its dependencies, and the CLI's own source.
const TOOL_CRATE: &str = "lint native judges types brokers tools site manual bench";
/// The CLI only re-exports these, so they need no broker.
const TEACHING_CRATE: &str = "native judges wasm";

/// Stage lists by path prefix. The first matching prefix decides. A path without a rule selects every stage.
///
/// Under `web/src`, `native` is listed where a Rust test reads a file.
const RULES: [(&str, &[&str]); 36] = [
    // Every lab and every tool is built on these.
    ("crates/base/canonical/", &[EVERY_PAGE, TOOL_CRATE, "vectors databases wasm"]),
    ("crates/base/machine/", &[EVERY_PAGE, TOOL_CRATE, "vectors databases wasm"]),
    ("crates/labs/lifecycle/", &[EVERY_PAGE, TOOL_CRATE, "vectors databases wasm"]),
    // `exercises` reads exercises and gradebooks with this crate.
    ("crates/base/scanner/", &[EVERY_PAGE, TOOL_CRATE, "wasm"]),
    ("crates/tools/syntax/", &[TOOL_CRATE, "page wasm"]),
    ("crates/tools/cron/", &[TOOL_CRATE, "page wasm"]),
    ("crates/tools/codecheck/", &[TOOL_CRATE, "code page hosts databases"]),
    ("crates/tools/triage/", &[TOOL_CRATE]),
    ("crates/tools/config/", &[TOOL_CRATE]),
    ("crates/tools/report/", &[TOOL_CRATE, "code"]),
    ("crates/cli/check/", &[TOOL_CRATE, "code databases"]),
    ("crates/cli/", &[TOOL_CRATE, "code"]),
    ("crates/tools/redrive/", &["lint native brokers tools site manual"]),
    ("crates/labs/delivery/", &[LAB, TEACHING_CRATE, "databases"]),
    ("crates/labs/patterns/", &[LAB, TEACHING_CRATE, "databases"]),
    ("crates/labs/schedule/", &[LAB, TEACHING_CRATE, "databases bench"]),
    ("crates/labs/flow/", &[LAB, TEACHING_CRATE, "databases bench"]),
    ("crates/labs/incident/", &[LAB, TEACHING_CRATE, "bench"]),
    ("crates/labs/view3d/", &[LAB, "native bench"]),
    ("crates/labs/exercises/", &[EVERY_PAGE, TEACHING_CRATE]),
    ("crates/bindings/", &[EVERY_PAGE, "wasm"]),
    ("crates/glue/", &[EVERY_PAGE, "vectors wasm"]),
    // The SQL judge takes psycopg from the broker tests' environment.
    ("tests/redrive/requirements.txt", &["lint brokers databases"]),
    ("tests/redrive/", &["lint brokers"]),
    // The CLI's tests check these handlers too.
    ("tests/databases/handlers/", &["lint judges databases"]),
    ("tests/databases/", &["lint databases"]),
    ("tests/wasm/", &["lint vectors wasm"]),
    // The broker tests share their Python environment with MkDocs.
    ("tests/browser/mkdocs/requirements.txt", &[EVERY_PAGE, "brokers"]),
    ("tests/browser/", &[EVERY_PAGE]),
    ("web/src/tools/", &[PAGE_SOURCE, "tools"]),
    // Most other labs and every host import from these two folders.
    ("web/src/labs/lifecycle/", &[EVERY_PAGE, "native"]),
    ("web/src/exercises/dlq/", &[EVERY_PAGE, "native"]),
    ("web/src/labs/model-checker/", &[LAB, "manual bench"]),
    ("web/src/labs/", &[LAB, "manual"]),
    ("web/src/exercises/", &[LAB, "manual"]),
    ("web/src/", &[EVERY_PAGE]),
];

/// The one page of the manual that the site also shows.
pub(crate) const SITE_GUIDE: &str = "docs/reference/differences.md";

/// Whether this is a page of the manual.
pub(crate) fn is_guide(path: &str) -> bool {
    path.ends_with(".md") && (path.starts_with("docs/") || !path.contains('/'))
}

/// The files that differ from the merge base with `base`, including uncommitted and untracked ones.
pub(crate) fn paths(base: &str) -> Outcome<Vec<String>> {
    let git =
        |arguments: &[&str]| output(&mut program("git", arguments), "Name a commit or a branch as the base.");
    // Without rename detection, a moved file counts in both places.
    let changed =
        git(&["diff", "-z", "--name-only", "--no-renames", "--merge-base", "--end-of-options", base, "--"])?;
    let untracked = git(&["ls-files", "-z", "--others", "--exclude-standard"])?;
    Ok((changed + &untracked).split_terminator('\0').map(str::to_owned).collect())
}

pub(crate) fn stages(paths: &[String]) -> Vec<&'static str> {
    let is_selected =
        |name: &&str| paths.iter().any(|path| affected(path).is_none_or(|stages| stages.contains(name)));
    stages::names().filter(is_selected).collect()
}

/// The folders whose native tests the changes need; `None` for all.
pub(crate) fn crates(paths: &[String]) -> Option<Vec<&'static str>> {
    let is_native = |path: &&String| affected(path).is_none_or(|stages| stages.contains(&"native"));
    let teaching_crate = |path: &String| affected(path).and(labs::teaching_crate_of(path));
    let mut crates: Vec<_> = paths.iter().filter(is_native).map(teaching_crate).collect::<Option<_>>()?;
    crates.first()?;
    // Only these depend on a teaching crate.
    crates.extend(["exercises", "tests"]);
    crates.sort_unstable();
    crates.dedup();
    Some(crates)
}

/// A regular expression for the file or title of the page tests that the changes need; `None` for all.
pub(crate) fn page_tests(paths: &[String]) -> Option<String> {
    let mut patterns = Vec::new();
    for path in paths {
        let selected = affected(path)?;
        if EVERY_PAGE.split(' ').all(|name| selected.contains(&name)) {
            return None;
        }
        if let Some(group) = labs::group_of(path) {
            let shared = if layers::crate_of(path).is_some() { labs::MODEL_TESTS } else { labs::PAGE_TESTS };
            patterns.extend([group.tests, shared].map(str::to_owned));
        } else {
            let own = stages::ALL.iter().filter(|it| it.lane == Lane::Pages && selected.contains(&it.name));
            patterns.extend(own.map(|stage| format!(r"\b{}/\S+\.spec", stage.name)));
        }
    }
    patterns.sort();
    patterns.dedup();
    (!patterns.is_empty()).then(|| patterns.join("|"))
}

/// The stages that a change to `path` affects. `None` means every stage.
fn affected(path: &str) -> Option<Vec<&'static str>> {
    if is_guide(path) {
        return Some(if path == SITE_GUIDE { vec!["page", "manual"] } else { vec!["manual"] });
    }
    if let Some((folder, _)) = specs::split(path) {
        return Some(vec!["lint", "types", "manual", stages::names().find(|name| *name == folder)?]);
    }
    // The site's registry and the package's declarations list every lab.
    if path.starts_with("web/src/") && path.ends_with("/manifest.json") {
        return Some(EVERY_PAGE.split(' ').collect());
    }
    // A crate's dependencies and features can change how every other crate is built.
    if path.ends_with("/Cargo.toml") {
        return None;
    }
    // Other labs import the main lab's code, but its words reach few of them.
    if path.starts_with("web/src/labs/lifecycle/") && path.contains("/words.") {
        return Some(LAB.split(' ').chain(["manual"]).collect());
    }
    let (_, lists) = RULES.iter().find(|(prefix, _)| path.starts_with(prefix))?;
    // The tests of `exercises` check that every exercise has its text.
    let is_exercise_text = path.starts_with("web/src/exercises/") && path.contains("/stories.");
    Some(lists.iter().flat_map(|list| list.split(' ')).chain(is_exercise_text.then_some("native")).collect())
}

#[cfg(test)]
mod tests {
    use super::{RULES, crates, layers, page_tests, stages};
    use crate::ci::stages::names;
    use crate::root;

    fn owned(paths: &[&str]) -> Vec<String> {
        paths.iter().map(ToString::to_string).collect()
    }

    fn selected(paths: &[&str]) -> String {
        stages(&owned(paths)).join(" ")
    }

    #[test]
    fn a_core_crate_or_an_unknown_path_selects_every_stage() {
        let all = names().collect::<Vec<_>>().join(" ");
        for path in [
            "crates/base/machine/src/link.rs",
            "crates/labs/lifecycle/src/gates.rs",
            "crates/tools/triage/Cargo.toml",
            "crates/xtask/src/ci/mod.rs",
            "new-folder/file.md",
            "rust-toolchain.toml",
        ] {
            assert_eq!(selected(&[path]), all, "{path}");
        }
    }

    #[test]
    fn shared_page_code_selects_every_page_test_but_no_broker_database_or_judge() {
        let pages = "types site page code tools hosts browsers manual bench";
        for (path, others) in [
            ("web/src/ui/lab.ts", "lint embed journey"),
            ("web/src/labs/flow/manifest.json", "lint embed journey"),
            ("web/src/labs/lifecycle/gates.ts", "lint embed native journey"),
            ("tests/browser/lab.ts", "lint embed journey"),
        ] {
            assert_eq!(selected(&[path]), format!("{others} {pages}"), "{path}");
        }
    }

    #[test]
    fn a_page_file_selects_the_other_stages_that_read_it() {
        for (path, stage) in [
            ("web/src/labs/lifecycle/situations.json", "native"),
            ("web/src/exercises/dlq/custom/words.en.ts", "native"),
            ("web/src/exercises/flow/stories.th.json", "native"),
            ("docs/reference/differences.md", "page"),
            ("tests/browser/mkdocs/requirements.txt", "brokers"),
        ] {
            assert!(stages(&[path.to_owned()]).contains(&stage), "{path}");
        }
    }

    #[test]
    fn the_redrive_script_selects_the_brokers_and_what_contains_it() {
        assert_eq!(
            selected(&["crates/tools/redrive/redrive/run.py"]),
            "lint native brokers site tools manual"
        );
    }

    #[test]
    fn the_brokers_start_for_the_cli_and_for_each_crate_that_its_reports_are_made_of() {
        let all = layers::crates().unwrap();
        let mut used: Vec<_> = all.iter().filter(|it| it.name == "report").collect();
        let is_used = |used: &[&layers::Crate], name: &str| used.iter().any(|it| it.name == name);
        while let Some(new) =
            all.iter().find(|it| !is_used(&used, &it.name) && used.iter().any(|user| user.depends_on(it)))
        {
            used.push(new);
        }
        assert!(["redrive", "triage", "lifecycle"].iter().all(|name| is_used(&used, name)));
        for layers::Crate { name, folder, .. } in all.iter().filter(|it| it.name != "xtask") {
            let folder = format!("{folder}/");
            assert!(RULES.iter().any(|(prefix, _)| *prefix == folder), "{name} has no rule");
            let has_brokers = stages(&[folder + "src/lib.rs"]).contains(&"brokers");
            assert_eq!(has_brokers, name == "cli" || is_used(&used, name), "{name}");
        }
    }

    #[test]
    fn only_a_change_within_labs_skips_the_page_tests_of_other_labs() {
        let is_selected = |paths: &[&str], test: &str| {
            page_tests(&owned(paths)).is_none_or(|it| regex_lite::Regex::new(&it).unwrap().is_match(test))
        };
        let (flow, workflow) = ("crates/labs/flow/src/lib.rs", "page/workflow.spec.ts a crash");
        assert!(is_selected(&[flow], "site/every-lab.spec.ts flow: at every width"));
        assert!(is_selected(&[flow, "README.md"], "manual/manual.spec.ts the links"));
        assert!(!is_selected(&[flow, "README.md", "web/src/labs/lifecycle/words.th.ts"], workflow));
        for other in [
            "web/src/ui/lab.ts",
            "web/src/labs/lifecycle/gates.ts",
            "web/src/labs/flow/manifest.json",
            "crates/labs/flow/Cargo.toml",
            "crates/labs/exercises/src/lib.rs",
            "tests/browser/page/flow.spec.ts",
        ] {
            assert!(is_selected(&[flow, other], workflow), "{other}");
        }
    }

    #[test]
    fn only_a_change_within_teaching_crates_skips_the_native_tests_of_other_crates() {
        let flow = "crates/labs/flow/src/lib.rs";
        assert_eq!(crates(&owned(&[flow, "README.md"])), Some(vec!["exercises", "flow", "tests"]));
        for other in
            ["crates/base/machine/src/lib.rs", "crates/labs/flow/Cargo.toml", "tests/vectors/lifecycle.json"]
        {
            assert_eq!(crates(&owned(&[flow, other])), None, "{other}");
        }
    }

    #[test]
    fn a_guide_selects_the_tests_of_the_manual() {
        assert_eq!(selected(&["docs/config.md", "README.md"]), "manual");
    }

    #[test]
    fn several_paths_select_the_union_of_their_stages() {
        let paths = ["tests/redrive/conftest.py", "tests/browser/browsers/webkit.spec.ts"];
        assert_eq!(selected(&paths), "lint types brokers browsers manual");
        assert_eq!(selected(&[]), "");
    }

    #[test]
    fn every_rule_names_an_existing_path_and_existing_stages() {
        for (prefix, lists) in RULES {
            assert!(root().join(prefix).exists(), "{prefix}");
            for name in lists.iter().flat_map(|list| list.split(' ')) {
                assert!(names().any(|known| known == name), "{name}");
            }
        }
    }
}
