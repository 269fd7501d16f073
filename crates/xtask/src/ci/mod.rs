//! `cargo xtask ci`: runs stages after the builds that they need, and reports how long each took.

pub(crate) mod stages;
pub(crate) mod gate;
pub(crate) mod scope;
pub(crate) mod rerun;
pub(crate) mod changes;
pub(crate) mod labs;
pub(crate) mod specs;

use crate::failure::{Failure, Outcome};
use crate::install::{prerequisites, setup};
use crate::progress::Progress;
use crate::testing::{durations, playwright, retries};
use crate::{concurrently, for_each_parallel, remarks, say};
use rerun::Failed;
use scope::Scope;
use stages::{Build, CHECKS, Lane, QUICK, Stage};
use std::fmt::Write as _;
use std::sync::{Mutex, OnceLock};
use std::time::{Duration, Instant};

/// The name of the page tests' job, and of its folder in `test-results`.
const PAGES: &str = "pages";

/// Runs what the arguments select; without any, the short suite.
pub(crate) fn command(arguments: &[String]) -> Outcome {
    let arguments: Vec<_> = arguments.iter().map(String::as_str).collect();
    let (selected, scope) = selection(&arguments)?;
    let is_rerun = !scope.failed.is_empty();
    scope::set(scope);
    let selected: Vec<_> = selected.iter().map(String::as_str).collect();
    // `--rest` continues the record of `cargo xtask test`.
    if arguments.contains(&"--rest") { run_stages(&selected) } else { run(&selected) }?;
    if is_rerun { rerun::clear() } else { Ok(()) }
}

/// The stages that the arguments select, and which of their tests.
fn selection(arguments: &[&str]) -> Outcome<(Vec<String>, Scope)> {
    let (full, arguments): (Vec<&str>, Vec<&str>) = arguments.iter().partition(|it| **it == "--full");
    let mut scope = Scope::default();
    let selected = match arguments.as_slice() {
        [] | ["--rest"] => {
            (scope.is_gate, scope.has_every_stage) = (full.is_empty(), !full.is_empty());
            let all = if scope.is_gate { gate::STAGES.to_vec() } else { stages::names().collect() };
            all.into_iter().filter(|name| arguments.is_empty() || !QUICK.contains(name)).collect()
        }
        ["--changed"] => changed("HEAD", &mut scope)?,
        ["--changed", base] => changed(base, &mut scope)?,
        ["--failed"] => {
            let scope = rerun::load()?;
            return Ok((scope.failed.iter().map(|it| it.stage.clone()).collect(), scope));
        }
        names => names.to_vec(),
    };
    Ok((selected.into_iter().map(str::to_owned).collect(), scope))
}

fn changed(base: &str, scope: &mut Scope) -> Outcome<Vec<&'static str>> {
    let paths = changes::paths(base)?;
    let selected = changes::stages(&paths);
    let skipped: Vec<_> = stages::names().filter(|name| !selected.contains(name)).collect();
    let skipped = if skipped.is_empty() { "none".to_owned() } else { skipped.join(", ") };
    let mut line = format!("files that differ from {base}: {}. Skipped stages: {skipped}", paths.len());
    (scope.crates, scope.pages) = (changes::crates(&paths), changes::page_tests(&paths));
    if let Some(crates) = &scope.crates {
        let _ = write!(line, ". Native tests only of: {}", crates.join(", "));
    }
    if let Some(pattern) = &scope.pages {
        let _ = write!(line, ". Page tests only if they match: {pattern}");
    }
    say(&line);
    remarks::add(line);
    Ok(selected)
}

/// Runs these stages, with a new record of the tests' durations.
pub(crate) fn run(names: &[&str]) -> Outcome {
    durations::clear();
    run_stages(names)
}

/// A failure stops only what depends on it, so that one run reports every failure.
fn run_stages(names: &[&str]) -> Outcome {
    let selected = select(names)?;
    durations::prepare()?;
    setup::wasm_target()?;
    // The quick stages install them in the journey's build, while the native tests compile.
    if names.iter().any(|name| !QUICK.contains(name)) {
        setup::npm_packages()?;
    }
    if names.iter().any(|name| !QUICK.contains(name) && !CHECKS.contains(name)) {
        prerequisites::skipped()?.lines().map(str::to_owned).for_each(remarks::add);
    }
    let run = Run::new(Build::run);
    run.stages(&selected)?;
    print!("{}", durations::table(&durations::read()));
    let finished = run.finish();
    let outcome = report(&finished);
    if outcome.is_err() {
        rerun::save(scope::get(), &failed_stages(&selected, &finished))?;
    }
    outcome
}

fn select(names: &[&str]) -> Outcome<Vec<&'static Stage>> {
    if let Some(unknown) = names.iter().find(|name| !stages::names().any(|known| known == **name)) {
        let known = stages::names().collect::<Vec<_>>().join(", ");
        return Err(Failure::new(format!("`{unknown}` is not a stage"), format!("Choose from: {known}.")));
    }
    Ok(stages::ALL.iter().filter(|stage| names.contains(&stage.name)).collect())
}

/// A finished build or stage. Its duration excludes the time spent waiting for builds.
struct Finished {
    name: String,
    start: Duration,
    duration: Duration,
    outcome: Outcome,
    retried: Vec<String>,
}

/// One row for each build and stage, followed by the tests that it retried.
fn table(finished: &[Finished]) -> String {
    let mut table = format!("{:<20}{:>8}{:>10}\n", "stage", "start", "duration");
    for Finished { name, start, duration, outcome, retried } in finished {
        let result = if outcome.is_ok() { "ok" } else { "FAILED" };
        let _ = writeln!(table, "{name:<20}{:>6} s{:>8} s  {result}", start.as_secs(), duration.as_secs());
        for test in retried {
            let _ = writeln!(table, "  {test}");
        }
    }
    table
}

struct Run {
    start: Instant,
    build: fn(Build) -> Outcome,
    /// Whether each of [`Build::ALL`] succeeded.
    built: [OnceLock<bool>; Build::ALL.len()],
    progress: Progress,
    finished: Mutex<Vec<Finished>>,
}

enum Job<'a> {
    Build(Build),
    Stage(&'a Stage),
}

impl Run {
    fn new(build: fn(Build) -> Outcome) -> Self {
        Run {
            start: Instant::now(),
            build,
            built: Default::default(),
            progress: Progress::default(),
            finished: Mutex::default(),
        }
    }

    fn stages(&self, selected: &[&Stage]) -> Outcome {
        let lane = |lane: Lane| selected.iter().copied().filter(move |stage| stage.lane == lane);
        let needed: Vec<Build> = selected.iter().flat_map(|stage| stage.needs).copied().collect();
        let is_needed = |build: &Build| needed.iter().any(|it| it == build || it.needs().contains(build));
        let builds = Build::ALL.into_iter().filter(is_needed).map(Job::Build);
        let mut jobs: Vec<Job> = builds.chain(lane(Lane::Compiler).map(Job::Stage)).collect();
        // The wasm modules take longest to build. Jobs that wait for them go last, so the other cores stay busy meanwhile.
        jobs.sort_by_key(|job| match job {
            Job::Build(build) => matches!(build, Build::Site | Build::WasmTests),
            Job::Stage(stage) => stage.needs.contains(&Build::Modules),
        });
        let run_job = |job: &Job| {
            match job {
                Job::Build(build) => _ = self.ensure(*build),
                Job::Stage(stage) => self.stage(stage),
            }
            Ok(())
        };
        let run_lane = |each: Lane| {
            lane(each).for_each(|stage| self.stage(stage));
            Ok(())
        };
        // The other lanes print each test, so they need no heartbeat.
        self.progress.reporting(|| {
            run_lane(Lane::First)?;
            for_each_parallel(&jobs, run_job)
        })?;
        let run_browsers = || {
            run_lane(Lane::Browser)?;
            self.pages(&lane(Lane::Pages).collect::<Vec<_>>());
            Ok(())
        };
        concurrently(&run_browsers, &|| run_lane(Lane::Servers))
    }

    /// Runs the stages of [`Lane::Pages`] as one job.
    fn pages(&self, stages: &[&Stage]) {
        if stages.is_empty() {
            return;
        }
        let names: Vec<_> = stages.iter().map(|stage| stage.name).collect();
        let needs: Vec<_> = stages.iter().flat_map(|stage| stage.needs).copied().collect();
        for stage in stages {
            self.stage(stage);
        }
        self.time(PAGES.to_owned(), &needs, || playwright::stages(&names));
    }

    /// Runs a build once, or waits for the thread that is running it. Returns whether it succeeded.
    fn ensure(&self, build: Build) -> bool {
        let name = format!("build {build:?}").to_lowercase();
        *self.built[build as usize].get_or_init(|| self.time(name, build.needs(), || (self.build)(build)))
    }

    fn stage(&self, stage: &Stage) {
        if let Some(run) = stage.run {
            self.time(stage.name.to_owned(), stage.needs, run);
        }
    }

    fn time(&self, name: String, needs: &[Build], work: impl FnOnce() -> Outcome) -> bool {
        let is_ready = needs.iter().all(|build| self.ensure(*build));
        retries::clear(&name);
        let start = Instant::now();
        let outcome = if is_ready {
            say(&name);
            self.progress.track(&name, work)
        } else {
            Err(Failure::new("not run, because a build that it needs failed", "Fix that build first."))
        };
        let is_ok = outcome.is_ok();
        let retried = retries::read(&name);
        if let Ok(mut finished) = self.finished.lock() {
            finished.push(Finished {
                name,
                start: start - self.start,
                duration: start.elapsed(),
                outcome,
                retried,
            });
        }
        is_ok
    }

    fn finish(self) -> Vec<Finished> {
        let mut finished = self.finished.into_inner().unwrap_or_else(std::sync::PoisonError::into_inner);
        finished.sort_by_key(|it| it.start);
        finished
    }
}

/// Prints the failures and the table.
fn report(finished: &[Finished]) -> Outcome {
    let mut failed = Vec::new();
    for Finished { name, outcome, .. } in finished {
        if let Err(failure) = outcome {
            anstream::eprintln!("{name}\n{failure}");
            failed.push(name.as_str());
        }
    }
    let total = finished.iter().map(|it| it.start + it.duration).max().unwrap_or_default();
    println!("{}{:<28}{:>8} s", table(finished), "total", total.as_secs());
    if failed.is_empty() { Ok(()) } else { Err(Failure::new(failed.join(", "), rerun::NEXT)) }
}

/// The stages to run again. A failed build has failed every stage that needs it.
fn failed_stages(selected: &[&Stage], finished: &[Finished]) -> Vec<Failed> {
    let failure_of = |job: &str| finished.iter().find(|it| it.name == job)?.outcome.as_ref().err();
    let failed_tests = |stage: &Stage| match (stage.lane, failure_of(stage.name)) {
        (Lane::Pages, Some(_)) => Some(Vec::new()),
        (Lane::Pages, None) => {
            let all = failure_of(PAGES)?.tests();
            let own: Vec<_> =
                all.iter().filter(|it| it.split('/').next() == Some(stage.name)).cloned().collect();
            (all.is_empty() || !own.is_empty()).then_some(own)
        }
        (_, failure) => Some(failure?.tests().to_vec()),
    };
    let failed = |stage: &&Stage| Some(Failed { stage: stage.name.to_owned(), tests: failed_tests(stage)? });
    selected.iter().filter_map(failed).collect()
}

#[cfg(test)]
mod tests {
    use super::{
        Build, Failure, Lane, PAGES, Run, Stage, failed_stages, report, retries, select, selection, table,
    };

    fn passing(name: &'static str, needs: &'static [Build], lane: Lane) -> Stage {
        Stage { name, needs, lane, run: Some(|| Ok(())) }
    }

    fn results(run: &Run, stages: &[Stage]) -> Vec<(String, bool)> {
        run.stages(&stages.iter().collect::<Vec<_>>()).unwrap();
        run.finished.lock().unwrap().iter().map(|it| (it.name.clone(), it.outcome.is_ok())).collect()
    }

    #[test]
    fn a_stage_builds_only_what_it_needs_and_each_build_runs_once() {
        let stages = ["a", "b"].map(|name| passing(name, &[Build::Site], Lane::Browser));
        let names: Vec<_> = results(&Run::new(|_| Ok(())), &stages).into_iter().map(|it| it.0).collect();
        assert_eq!(names, ["build modules", "build site", "a", "b"]);
    }

    #[test]
    fn browser_stages_start_after_every_compiler_stage() {
        let stages =
            [passing("browser", &[], Lane::Browser), passing("rustc", &[Build::Native], Lane::Compiler)];
        assert_eq!(results(&Run::new(|_| Ok(())), &stages).last().unwrap().0, "browser");
    }

    #[test]
    fn the_vectors_finish_before_any_build_starts() {
        let quick = select(&super::QUICK).unwrap();
        let stages: Vec<_> = quick.iter().rev().map(|it| passing(it.name, it.needs, it.lane)).collect();
        assert_eq!(results(&Run::new(|_| Ok(())), &stages)[0].0, "vectors");
    }

    #[test]
    fn a_failed_build_fails_the_run_and_only_the_stages_that_need_it() {
        let run = Run::new(|_| Err(Failure::new("broken", "")));
        let stages = [passing("a", &[Build::Native], Lane::Browser), passing("b", &[], Lane::Browser)];
        let expected = [("build native", false), ("a", false), ("b", true)];
        assert_eq!(results(&run, &stages), expected.map(|(name, is_ok)| (name.to_owned(), is_ok)));
        assert!(report(&run.finish()).is_err());
    }

    #[test]
    fn the_table_lists_the_tests_that_a_stage_retried_in_this_run() {
        let name = format!("retry-test-{}", std::process::id());
        let file = retries::file(&name);
        let folder = file.parent().unwrap();
        std::fs::create_dir_all(folder).unwrap();
        let run = Run::new(|_| Ok(()));
        run.time(name.clone(), &[], || {
            std::fs::write(&file, "a test\n").map_err(|it| Failure::io(&file, &it))
        });
        run.time(name, &[], || Ok(()));
        std::fs::remove_dir_all(folder).unwrap();
        let table = table(&run.finished.lock().unwrap());
        assert_eq!((table.lines().nth(2), table.lines().count()), (Some("  a test"), 4));
    }

    #[test]
    fn only_the_gate_leaves_out_stages_and_unmarked_tests() {
        let has = |arguments: &[&str]| {
            let (stages, scope) = selection(arguments).unwrap();
            (
                ["native", "page", "judges", "bench"].map(|name| stages.iter().any(|it| it == name)),
                scope.is_gate,
            )
        };
        assert_eq!(has(&[]), ([true, true, false, false], true));
        assert_eq!(has(&["--rest"]), ([false, true, false, false], true));
        assert_eq!(has(&["--full"]), ([true; 4], false));
        assert_eq!(has(&["--full", "--rest"]), ([false, true, true, true], false));
        assert_eq!(has(&["page"]), ([false, true, false, false], false));
        assert_eq!(has(&["--full", "page"]), has(&["page"]));
    }

    #[test]
    fn a_rerun_has_the_failed_tests_or_else_their_whole_stages() {
        let selected = select(&["lint", "types", "page", "code", "manual"]).unwrap();
        let rerun = |pages: Failure| {
            let run = Run::new(|_| Ok(()));
            run.time("lint".into(), &[], || Ok(()));
            run.time("types".into(), &[], || Err(Failure::new("broken", "")));
            run.time(PAGES.into(), &[], || Err(pages));
            let failed = failed_stages(&selected, &run.finish());
            failed.iter().map(|it| format!("{} {}", it.stage, it.tests.len())).collect::<Vec<_>>()
        };
        let tests = ["code/a.spec.ts › a", "code/a.spec.ts › b"].map(String::from);
        assert_eq!(rerun(Failure::of_tests(tests.into())), ["types 0", "code 2"]);
        assert_eq!(rerun(Failure::new("no server", "")), ["types 0", "page 0", "code 0", "manual 0"]);
    }

    #[test]
    fn an_unknown_stage_is_refused() {
        assert!(select(&["lint", "lnit"]).err().unwrap().to_string().contains("`lnit` is not a stage"));
    }
}
