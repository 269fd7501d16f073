//! The groups of labs that share code, and the tests that a change inside one group needs.

use crate::lint::layers::crate_of;

pub(crate) struct Group {
    /// Folders of `web/src`.
    folders: &'static [&'static str],
    crates: &'static [&'static str],
    /// A regular expression for the file or title of the page tests that are about this group.
    pub(crate) tests: &'static str,
}

/// The crates that no tool uses. The CLI's library only re-exports them, and `view3d` not even that.
pub(crate) const TEACHING_CRATES: [&str; 7] =
    ["delivery", "exercises", "flow", "incident", "patterns", "schedule", "view3d"];

/// The page tests that a change in any group's crate needs: one walk of the whole course, and the size limits.
pub(crate) const MODEL_TESTS: &str = r"course\.spec\.ts th, phone|sizes\.spec";

/// Those that a change in any group's page needs: every walk, the size limits, and the checks of the text.
pub(crate) const PAGE_TESTS: &str = r"course\.spec|stored-grades\.spec|sizes\.spec|texts\.spec";

const GROUPS: [Group; 9] = [
    Group {
        folders: &["labs/incident", "exercises/incidents"],
        crates: &["incident"],
        tests: "incident|drill",
    },
    Group { folders: &["labs/flow", "exercises/flow"], crates: &["flow"], tests: r"\bflow\b|lane-" },
    Group {
        folders: &["labs/delivery", "labs/patterns", "labs/refund", "exercises/crash", "exercises/patterns"],
        crates: &["delivery", "patterns"],
        tests: r"delivery|pattern|refund|crash-|two-workers|agent-runs|forms\.spec",
    },
    Group {
        folders: &["labs/clocks", "labs/timers", "labs/workflow", "labs/periodic", "exercises/schedule"],
        crates: &["schedule"],
        tests: "clocks|timers|workflow|periodic|schedule-levels",
    },
    Group { folders: &["labs/view-3d", "exercises/view-3d"], crates: &["view3d"], tests: "walls|3D" },
    Group {
        folders: &["labs/model-checker"],
        crates: &[],
        tests: r"check\.spec|\bcheck( works|:)|browsers/|forms\.spec",
    },
    Group { folders: &["labs/triage-cases"], crates: &[], tests: r"\bcases\b" },
    Group { folders: &["labs/code"], crates: &[], tests: r"code/\S+\.spec|\bcode( works|:)|coding" },
    Group {
        folders: &["labs/lifecycle", "exercises/dlq"],
        crates: &[],
        tests: r"lifecycle|/(accessibility|agent|case-history|diagram|free-play|gate-rings|levels|one-view|operator|scenario|story)\.spec",
    },
];

/// The teaching crate that a path is in.
pub(crate) fn teaching_crate_of(path: &str) -> Option<&'static str> {
    TEACHING_CRATES.into_iter().find(|name| crate_of(path) == Some(name))
}

pub(crate) fn group_of(path: &str) -> Option<&'static Group> {
    let is_inside = |folder: &&str| path.starts_with(&format!("web/src/{folder}/"));
    GROUPS.iter().find(|group| {
        group.folders.iter().any(is_inside) || crate_of(path).is_some_and(|name| group.crates.contains(&name))
    })
}

#[cfg(test)]
mod tests {
    use super::{TEACHING_CRATES, crate_of, group_of};
    use crate::files::files;
    use crate::root;
    use regex_lite::Regex;

    #[test]
    fn every_lab_and_exercise_set_is_in_a_group() {
        let is_in_a_lab =
            |path: &&String| path.starts_with("web/src/labs/") || path.starts_with("web/src/exercises/");
        let files = files().unwrap();
        assert_eq!(files.iter().filter(is_in_a_lab).find(|path| group_of(path).is_none()), None);
    }

    /// Otherwise a change in one would need the brokers, the CLI's tests and the tools' wasm modules.
    #[test]
    fn the_cli_only_re_exports_the_teaching_crates() {
        let usage = Regex::new(&format!(r"\b({})::", TEACHING_CRATES.join("|"))).unwrap();
        for path in
            files().unwrap().iter().filter(|path| crate_of(path) == Some("cli") && path.contains("/src/"))
        {
            let source = std::fs::read_to_string(root().join(path)).unwrap();
            assert_eq!(
                source.lines().find(|line| usage.is_match(line) && !line.starts_with("//")),
                None,
                "{path}"
            );
        }
    }
}
