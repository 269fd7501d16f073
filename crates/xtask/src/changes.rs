//! Maps changed files to the CI stages that they can affect.

use crate::failure::Outcome;
use crate::process::{output, program};
use crate::{specs, stages};

const PAGE_SOURCE: &str = "lint types site manual";
/// Every stage that opens the page, and the static checks of its TypeScript.
const EVERY_PAGE: &str = "lint types journey site page code tools hosts browsers manual bench";
const TOOL_CRATE: &str = "lint native api types tools site manual bench";

/// Stage lists by path prefix. The first matching prefix decides. A path without a rule selects every stage.
///
/// Under `web/src`, `native` is listed where a Rust test reads a file, and `api` where the package's declarations may come from.
const RULES: [(&str, &[&str]); 23] = [
    ("crates/intake/", &[TOOL_CRATE, "brokers"]),
    ("crates/settings/", &[TOOL_CRATE]),
    // The periodic jobs lab parses its schedules with this crate.
    ("crates/crontab/", &[TOOL_CRATE, "judges page wasm"]),
    ("crates/redrive/", &["lint native api brokers tools site manual"]),
    ("tests/redrive/", &["lint brokers"]),
    ("tests/databases/", &["lint databases"]),
    ("tests/compatibility/", &["lint api"]),
    ("tests/wasm/", &["lint journey wasm"]),
    // The broker tests share their Python environment with MkDocs.
    ("tests/browser/mkdocs/requirements.txt", &[EVERY_PAGE, "brokers"]),
    ("tests/browser/", &[EVERY_PAGE]),
    ("web/src/tools/cron/", &[PAGE_SOURCE, "api tools"]),
    ("web/src/tools/", &[PAGE_SOURCE, "tools"]),
    ("web/src/labs/code/", &[PAGE_SOURCE, "code page browsers"]),
    // Most other labs and every host import from these two folders.
    ("web/src/labs/lifecycle/", &[EVERY_PAGE, "native api"]),
    ("web/src/exercises/dlq/", &[EVERY_PAGE, "native"]),
    // The single-file bundles contain these three folders.
    ("web/src/labs/delivery/", &[PAGE_SOURCE, "page hosts browsers"]),
    ("web/src/labs/model-checker/", &[PAGE_SOURCE, "page hosts browsers bench"]),
    ("web/src/exercises/crash/", &[PAGE_SOURCE, "page hosts browsers"]),
    ("web/src/labs/incident/client.ts", &[PAGE_SOURCE, "api page"]),
    ("web/src/labs/periodic/periodic-client.ts", &[PAGE_SOURCE, "api page"]),
    ("web/src/labs/", &[PAGE_SOURCE, "page"]),
    ("web/src/exercises/", &[PAGE_SOURCE, "page"]),
    ("web/src/", &[EVERY_PAGE, "api"]),
];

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

/// Groups of labs and exercises that share code, each with the file prefixes of the browser tests that cover only that group.
const FAMILIES: [(&str, &str); 6] = [
    ("labs/incident exercises/incidents", "incident"),
    ("labs/flow exercises/flow", "flow"),
    (
        "labs/delivery labs/patterns labs/refund exercises/crash exercises/patterns",
        "delivery patterns refund crash-levels",
    ),
    (
        "labs/clocks labs/timers labs/workflow labs/periodic exercises/schedule",
        "clocks timers workflow periodic schedule-levels",
    ),
    ("labs/view-3d exercises/view-3d", "walls"),
    ("labs/lifecycle exercises/dlq", "lifecycle diagram one-view"),
];

/// The prefixes of the browser tests of unchanged groups. Empty unless every change that selects `page` is inside a group.
pub(crate) fn unaffected_specs(paths: &[String]) -> Vec<&'static str> {
    let selects_page = |path: &&String| affected(path).is_none_or(|stages| stages.contains(&"page"));
    let family = |path: &String| {
        // A path that affects every page belongs to no group, whichever folder it is in.
        affected(path).filter(|stages| !EVERY_PAGE.split(' ').all(|name| stages.contains(&name)))?;
        let is_inside = |folder: &str| path.starts_with(&format!("web/src/{folder}/"));
        FAMILIES.iter().find(|(folders, _)| folders.split(' ').any(is_inside))
    };
    let changed: Option<Vec<_>> = paths.iter().filter(selects_page).map(family).collect();
    let is_unaffected = |it: &&(&str, &str)| {
        changed.as_ref().is_some_and(|changed| !changed.is_empty() && !changed.contains(it))
    };
    FAMILIES.iter().filter(is_unaffected).flat_map(|(_, prefixes)| prefixes.split(' ')).collect()
}

/// The stages that a change to `path` affects. `None` means every stage.
fn affected(path: &str) -> Option<Vec<&'static str>> {
    if is_guide(path) {
        return Some(vec!["manual"]);
    }
    if let Some((folder, _)) = specs::split(path) {
        return Some(vec!["lint", "types", "manual", stages::names().find(|name| *name == folder)?]);
    }
    // The site's registry and the package's declarations list every lab.
    if path.starts_with("web/src/") && path.ends_with("/manifest.json") {
        return Some(EVERY_PAGE.split(' ').chain(["api"]).collect());
    }
    // A crate's dependencies and features can change how every other crate is built.
    if path.ends_with("/Cargo.toml") {
        return None;
    }
    let (_, lists) = RULES.iter().find(|(prefix, _)| path.starts_with(prefix))?;
    // The tests of `levels` check that every exercise has its text.
    let is_exercise_text = path.starts_with("web/src/exercises/") && path.contains("/stories.");
    Some(lists.iter().flat_map(|list| list.split(' ')).chain(is_exercise_text.then_some("native")).collect())
}

#[cfg(test)]
mod tests {
    use super::{RULES, stages, unaffected_specs};
    use crate::root;
    use crate::stages::names;

    fn selected(paths: &[&str]) -> String {
        stages(&paths.iter().map(ToString::to_string).collect::<Vec<_>>()).join(" ")
    }

    #[test]
    fn a_core_crate_or_an_unknown_path_selects_every_stage() {
        let all = names().collect::<Vec<_>>().join(" ");
        for path in [
            "crates/machine/src/link.rs",
            "crates/lifecycle/src/gates.rs",
            "crates/intake/Cargo.toml",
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
            ("web/src/ui/lab.ts", "lint journey api"),
            ("web/src/labs/flow/manifest.json", "lint journey api"),
            ("web/src/labs/lifecycle/gates.ts", "lint native journey api"),
            ("tests/browser/lab.ts", "lint journey"),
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
            ("web/src/labs/incident/client.ts", "api"),
            ("web/src/tools/cron/cron-options.ts", "api"),
            ("tests/browser/mkdocs/requirements.txt", "brokers"),
        ] {
            assert!(stages(&[path.to_owned()]).contains(&stage), "{path}");
        }
    }

    #[test]
    fn the_redrive_script_selects_the_brokers_and_what_contains_it() {
        assert_eq!(selected(&["crates/redrive/redrive/run.py"]), "lint native api brokers site tools manual");
    }

    #[test]
    fn only_a_change_within_labs_skips_the_page_tests_of_other_labs() {
        let drill = "web/src/labs/incident/gates.ts";
        let skipped = unaffected_specs(&[drill.to_owned(), "README.md".to_owned()]);
        assert!(skipped.contains(&"flow") && !skipped.contains(&"incident"));
        for other in [
            "web/src/ui/lab.ts",
            "web/src/labs/lifecycle/gates.ts",
            "web/src/labs/flow/manifest.json",
            "tests/browser/page/flow.spec.ts",
        ] {
            assert!(unaffected_specs(&[drill.to_owned(), other.to_owned()]).is_empty(), "{other}");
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
