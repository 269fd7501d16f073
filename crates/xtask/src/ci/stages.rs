//! The stages of CI, and the builds that they share.

use crate::build::modules;
use crate::failure::Outcome;
use crate::testing::{bench, brokers, playwright, suites, test};
use crate::{build, lint};

/// A build that stages depend on. It runs at most once per command.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Build {
    /// The WebAssembly modules that ship.
    Modules,
    /// The native test programs, and the CLI's debug build.
    Native,
    /// The main lab's module, unoptimized.
    Development,
    Benchmarks,
    /// `dist/` and the npm archive.
    Site,
    WasmTests,
}

impl Build {
    pub(crate) const ALL: [Build; 6] =
        [Build::Modules, Build::Native, Build::Development, Build::Benchmarks, Build::Site, Build::WasmTests];

    pub(crate) fn needs(self) -> &'static [Build] {
        match self {
            Build::Site => &[Build::Modules],
            _ => &[],
        }
    }

    pub(crate) fn run(self) -> Outcome {
        match self {
            Build::Modules => modules::glue_with_test_runner().and_then(|()| modules::all()),
            Build::Native => suites::compile(),
            Build::Development => test::compile_journey(),
            Build::Benchmarks => bench::compile_smoke(),
            Build::Site => build::site_and_archive(),
            Build::WasmTests => test::compile_wasm(),
        }
    }
}

/// When a stage runs. Compiling while a browser runs makes page tests slow and flaky, so all compiling comes first.
/// The journey is one short test, so it runs beside the native tests.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Lane {
    /// Before any build. The wasm test runner needs Cargo's lock, which the native build holds for minutes. The embed build
    /// must work without the other modules, and it overwrites two of them.
    First,
    /// In parallel with the builds, one job per core.
    Compiler,
    /// After the builds and compiler stages, one at a time.
    Browser,
    /// After those, as one job, so that no core waits for a stage's last test. Its tests are in [`crate::ci::specs`], and `run` is
    /// what it checks besides.
    Pages,
    /// In parallel with the browser stages, because such a stage mostly waits for servers.
    Servers,
}

pub(crate) struct Stage {
    pub(crate) name: &'static str,
    pub(crate) needs: &'static [Build],
    pub(crate) lane: Lane,
    pub(crate) run: Option<fn() -> Outcome>,
}

const fn stage(name: &'static str, needs: &'static [Build], lane: Lane, run: fn() -> Outcome) -> Stage {
    Stage { name, needs, lane, run: Some(run) }
}

/// A stage that has only page tests.
const fn pages(name: &'static str) -> Stage {
    Stage { name, needs: SITE, lane: Lane::Pages, run: None }
}

/// The stages of `cargo xtask test`.
pub(crate) const QUICK: [&str; 3] = ["vectors", "native", "journey"];

/// The stages of `cargo xtask check`.
pub(crate) const CHECKS: [&str; 2] = ["lint", "types"];

const SITE: &[Build] = &[Build::Native, Build::Site];

/// Every stage. `tests/README.md` says what each covers.
pub(crate) const ALL: [Stage; 18] = [
    stage("lint", &[], Lane::Compiler, lint::lint),
    stage("vectors", &[], Lane::First, test::vectors),
    stage("embed", &[], Lane::First, playwright::embed),
    stage("native", &[Build::Native], Lane::Compiler, test::native_suites),
    stage("journey", &[Build::Development], Lane::Compiler, test::journey),
    stage("judges", &[Build::Native], Lane::Compiler, test::judges),
    stage("databases", &[Build::Native], Lane::Compiler, test::databases),
    stage("types", &[Build::Modules], Lane::Compiler, lint::types),
    stage("brokers", &[Build::Native], Lane::Servers, brokers::test),
    pages("site"),
    pages("page"),
    pages("code"),
    pages("tools"),
    pages("hosts"),
    pages("browsers"),
    stage("manual", SITE, Lane::Pages, test::manual),
    stage("wasm", &[Build::WasmTests], Lane::Browser, test::wasm),
    stage("bench", &[Build::Benchmarks, Build::Site], Lane::Browser, bench::smoke),
];

pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    ALL.iter().map(|stage| stage.name)
}

#[cfg(test)]
mod tests {
    use super::names;
    use crate::root;

    #[test]
    fn the_github_jobs_run_every_stage_once() {
        let workflow = std::fs::read_to_string(root().join(".github/workflows/ci.yml")).unwrap();
        let list = workflow.split_once("stages: [").unwrap().1.split_once(']').unwrap().0;
        let mut listed: Vec<_> = list.split([',', ' ', '\n']).filter(|name| !name.is_empty()).collect();
        let mut all: Vec<_> = names().collect();
        listed.sort_unstable();
        all.sort_unstable();
        assert_eq!(listed, all);
    }
}
