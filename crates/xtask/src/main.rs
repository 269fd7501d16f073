//! The project's task runner: `cargo xtask COMMAND`.

// What every command uses.
mod checkout;
mod failure;
mod files;
mod process;
mod progress;
mod remarks;

// The commands, from a new clone to CI.
mod install;
mod build;
mod lint;
mod testing;
mod ci;
mod folder_map;

use build::{dist, modules, serve, types};
use checkout::root;
use ci::stages;
use failure::{Failure, Outcome};
use install::{prerequisites, python};
use std::num::NonZero;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::{Mutex, PoisonError};
use std::thread;
use testing::{bench, commands, conformance, playwright};

const USAGE: &str = "\
usage: cargo xtask COMMAND

  serve                 set up and serve the lab locally; a change is seen at once
  preview               build what ships, and serve that
  test                  the course's vectors in wasm, the native tests, and a journey through the main lab
  test --page NAME      only the tests of the page whose file or title has NAME
  test --soak N         the tests of the page N times, with every core kept busy
  ci                    the short suite: the quick tests, the static checks, and the marked page and broker tests
  ci --full             every test; `setup` installs what they need
  ci STAGE...           every test of these stages
  ci [--full] --rest    the short suite, or every test, without the stages of `test`
  ci --changed [BASE]   of every test, those for what has changed since BASE (default HEAD)
  ci --failed           what failed in the last run that failed
  setup                 list, then install, the browsers, brokers and other programs for `ci`
  check                 the stages lint and types
  check --python        only Ruff and mypy
  types                 write the page's types from the Rust types
  build                 the static site and the course file, and then the npm package, into dist/
  build --embed         only dlq-lab.js, its loader and embed.html, with five labs, into dist-embed/
  build MODULE          one module of the core alone, for who works on its lab
  package               the npm package alone, into dist/package/, and its archive
  dist                  the files of a release with their checksums, into dist/release/
  dist --cli            only this platform's CLI
  conformance FILE...   compare files of vectors with the core
  pictures              remake the README's recording and the manual's screenshots; needs ffmpeg
  bench                 measure, as ratios within one run
  fuzz MINUTES [TARGET] fuzz letters, triage-new, crontabs, source, config, or one config format such as terraform
  commands              run the commands that the page prints for dead letters, and record what arrives
  map                   print what each file is, folder by folder
";

fn main() -> ExitCode {
    let mut arguments = std::env::args().skip(1);
    let command = arguments.next();
    let rest: Vec<String> = arguments.collect();
    let outcome = match (command.as_deref(), rest.as_slice()) {
        (Some("serve"), []) => serve::serve(),
        (Some("preview"), []) => serve::preview(),
        (Some("test"), []) => ci::run(&stages::QUICK),
        (Some("test"), [page, name]) if page == "--page" => playwright::named(name),
        (Some("test"), [soak, rounds]) if soak == "--soak" => playwright::soak(rounds),
        (Some("ci"), arguments) => ci::command(arguments),
        (Some("setup"), []) => prerequisites::install(),
        (Some("dist"), []) => dist::all(),
        (Some("dist"), [cli]) if cli == "--cli" => dist::cli(),
        (Some("check"), []) => ci::run(&stages::CHECKS),
        (Some("check"), [python]) if python == "--python" => python::check(),
        (Some("types"), []) => types::write(),
        (Some("build"), []) => build::full(),
        (Some("build"), [embed]) if embed == "--embed" => build::embed(),
        (Some("build"), [module]) => modules::one(module),
        (Some("package"), []) => build::package(),
        (Some("conformance"), files) if !files.is_empty() => conformance::conformance(files),
        (Some("pictures"), []) => playwright::pictures(),
        (Some("bench"), []) => bench::bench(),
        (Some("fuzz"), [minutes, reader @ ..]) if reader.len() < 2 => bench::fuzz(minutes, reader),
        (Some("commands"), []) => commands::commands(),
        (Some("map"), []) => folder_map::print(),
        _ => Err(Failure::new("no such command", USAGE)),
    };
    remarks::print();
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => {
            anstream::eprintln!("{failure}");
            ExitCode::FAILURE
        }
    }
}

/// Cargo's target directory, wherever it is configured to be. It is found from this executable, which is in its `debug` folder.
fn target() -> PathBuf {
    let program = std::env::current_exe().unwrap_or_default();
    let profile = program.ancestors().find(|folder| folder.ends_with("debug"));
    profile.and_then(std::path::Path::parent).map_or_else(|| root().join("target"), Into::into)
}

/// Prints a progress heading.
fn say(what: &str) {
    anstream::println!("\x1b[1m== {what}\x1b[0m");
}

/// Runs the steps in order, and stops at the first failure.
fn run_in_order(steps: &[fn() -> Outcome]) -> Outcome {
    steps.iter().try_for_each(|step| step())
}

/// Runs two different steps concurrently, and waits for both.
fn concurrently(first: &(dyn Fn() -> Outcome + Sync), second: &(dyn Fn() -> Outcome + Sync)) -> Outcome {
    run_concurrently([first, second])
}

/// Processes the items in order on one thread per core. After a failure, no further item starts.
fn for_each_parallel<Item: Sync>(items: &[Item], work: impl Fn(&Item) -> Outcome + Sync) -> Outcome {
    let queue = Mutex::new(items.iter());
    let next = || queue.lock().ok()?.next();
    let worker = || {
        let outcome = std::iter::from_fn(next).try_for_each(&work);
        while next().is_some() {}
        outcome
    };
    run_concurrently((0..thread::available_parallelism().map_or(1, NonZero::get)).map(|_| worker))
}

/// Like [`for_each_parallel`], but processes every item, and returns all of the failures as one.
fn check_each_parallel<Item: Sync>(items: &[Item], work: impl Fn(&Item) -> Outcome + Sync) -> Outcome {
    let outcomes = Mutex::new(Vec::new());
    for_each_parallel(items, |item| {
        let outcome = work(item);
        outcomes.lock().unwrap_or_else(PoisonError::into_inner).push(outcome);
        Ok(())
    })?;
    failure::all(outcomes.into_inner().unwrap_or_else(PoisonError::into_inner))
}

/// Runs each job on its own thread, waits for all of them, and returns the first failure.
fn run_concurrently<Work: Fn() -> Outcome + Send>(jobs: impl IntoIterator<Item = Work>) -> Outcome {
    thread::scope(|scope| {
        let jobs: Vec<_> = jobs.into_iter().map(|work| scope.spawn(work)).collect();
        jobs.into_iter()
            .map(|work| {
                work.join().unwrap_or_else(|_| {
                    Err(Failure::new("one of several works ended in a panic", "Run the command again."))
                })
            })
            .fold(Ok(()), Outcome::and)
    })
}
