//! The modules of the core: Rust compiled to wasm, with its glue.

use crate::failure::{Failure, Outcome};
use crate::process::{cargo, find, npm_tool, program, run};
use crate::setup::{self, WASM};
use crate::stamp::Stamp;
use crate::{parts, root, say, together};
use std::num::NonZero;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

/// How modules are compiled that have the same settings; what they share is compiled once.
struct Optimisation {
    folder: &'static str,
    /// The features of `bindings` that its modules need.
    features: &'static str,
    /// What is asked of the compiler beyond the release profile.
    settings: &'static [&'static str],
    /// Options for LLVM, separated by spaces.
    llvm_args: Option<&'static str>,
    wasm_opt: &'static [&'static str],
}

const SMALL: Optimisation = Optimisation {
    folder: "small",
    features: "default",
    // Its readers are much code that runs once a record.
    settings: &[
        "profile.release.package.intake.opt-level=\"z\"",
        "profile.release.package.settings.opt-level=\"z\"",
        "profile.release.package.report.opt-level=\"z\"",
        "profile.release.package.dlq-lab.opt-level=\"z\"",
        "profile.release.package.clap_builder.opt-level=\"z\"",
        "profile.release.package.saphyr-parser.opt-level=\"z\"",
        "profile.release.package.annotate-snippets.opt-level=\"z\"",
        "profile.release.package.jiff.opt-level=\"z\"",
        "profile.release.package.regex-lite.opt-level=\"z\"",
        "profile.release.package.regress.opt-level=\"z\"",
        "profile.release.package.bindings.opt-level=\"z\"",
        // What reads every character of a large export.
        "profile.release.package.scanner.opt-level=3",
    ],
    // Small stack frames repeat the same offsets, so a large module compresses 4% better, although it has more bytes.
    llvm_args: Some("--inline-threshold=25 --inline-max-stacksize=16"),
    // The compiler has written out what is worth it; to look again takes half of the time, and saves a thousandth.
    wasm_opt: &["-Oz", "--skip-pass=inlining-optimizing"],
};

/// Two thirds of native speed instead of two fifths, for a fortieth more bytes.
const FAST: Optimisation = Optimisation {
    folder: "fast",
    features: "later-labs",
    settings: &[
        "profile.release.package.machine.opt-level=3",
        "profile.release.package.lifecycle.opt-level=3",
        "profile.release.package.flow.opt-level=3",
        // Dependencies of `levels` that these modules never call.
        "profile.release.package.schedule.opt-level=0",
        "profile.release.package.crontab.opt-level=0",
        "profile.release.package.jiff.opt-level=0",
        "profile.release.package.saphyr-parser.opt-level=0",
    ],
    llvm_args: None,
    wasm_opt: &["-O3"],
};

/// The modules that count or simulate millions; every other one is small.
const FAST_MODULES: [&str; 2] = ["check", "flow"];

/// The largest downloads. They lose their panic messages, and their functions are sorted by name, because the instances of a
/// generic function compress better next to each other.
const LARGE_MODULES: [&str; 2] = ["dead_letter", "settings"];

/// The module of the first page.
const FIRST: &str = "lifecycle";

/// The module with every class, which is never shipped.
const EVERY: &str = "every";

/// What modules were called in version 0.1, and are still asked for by.
const FORMER_NAMES: [(&str, &str); 6] = [
    ("window", "lifecycle"),
    ("crash-levels", "crash_levels"),
    ("bench", "dead_letter"),
    ("flow-levels", "flow"),
    ("schedule-levels", "schedule_levels"),
    ("all", "forms"),
];

/// Every module that ships, into target/bindings/.
pub(crate) fn all() -> Outcome {
    setup::wasm_target()?;
    setup::npm_packages()?;
    parts::begin("core");
    let (fast, small): (Vec<String>, Vec<String>) =
        names()?.into_iter().partition(|name| FAST_MODULES.contains(&name.as_str()));
    together([(&FAST, &fast), (&SMALL, &small)].map(|(aim, names)| move || modules(aim, names)))
}

/// What was written of every module: wasm, glue and types.
pub(crate) fn built() -> Outcome<Vec<PathBuf>> {
    let folder = root().join("target/bindings");
    let listed =
        || std::fs::read_dir(&folder)?.map(|entry| Ok(entry?.path())).collect::<std::io::Result<Vec<_>>>();
    let mut files = listed()
        .map_err(|error| Failure::new(format!("{}: {error}", folder.display()), "Is target/ readable?"))?;
    files.sort();
    Ok(files)
}

/// One module alone, for who works on its lab: the others stay as they were built last.
pub(crate) fn one(name: &str) -> Outcome {
    let names = names()?;
    let found = FORMER_NAMES.iter().find(|(former, _)| *former == name).map_or(name, |(_, now)| now);
    if !names.iter().any(|name| name == found) {
        return Err(Failure::new(
            format!("`{name}` is no module of the core"),
            format!("Say one of: {}.", names.join(", ")),
        ));
    }
    setup::wasm_target()?;
    setup::npm_packages()?;
    modules(if FAST_MODULES.contains(&found) { &FAST } else { &SMALL }, &[found.to_owned()])
}

/// The module of the first page, for the development server: it is there long before `every`.
pub(crate) fn first() -> Outcome {
    unoptimised(FIRST, &["--no-default-features"])
}

/// The module with every class: for the development server, and for the page's types.
pub(crate) fn every() -> Outcome {
    unoptimised(EVERY, &[])
}

/// A module without optimisation, into target/serve/.
fn unoptimised(name: &str, features: &[&str]) -> Outcome {
    setup::wasm_target()?;
    let built = root().join("target");
    run(
        cargo(&["build", "--quiet", "--package", "bindings", "--example", name])
            .args(["--target", WASM])
            .args(UNOPTIMISED)
            .args(features),
        COMPILER,
    )?;
    let module = examples(&built, "debug").join(format!("{name}.wasm"));
    let stamp = Stamp::of(&format!("serve-{name}"), &[&module])?;
    let folder = root().join("target/serve");
    if stamp.is_fresh(&folder.join(format!("{name}.js"))) {
        return Ok(());
    }
    let draft = built.join("serve-draft");
    glue_program()?;
    glue(&module, name, &draft)?;
    put_in_place(&draft, &folder)?;
    stamp.remember();
    Ok(())
}

/// Compiles in seconds; simulations run slower.
pub(crate) const UNOPTIMISED: [&str; 3] = [
    "--config=profile.dev.package.crontab.opt-level=0",
    "--config=profile.dev.package.flow.opt-level=0",
    "--config=profile.dev.package.schedule.opt-level=0",
];

const COMPILER: &str = "Mend what the compiler names above, then run the command again.";

/// The names of the modules that ship, as their files have them.
fn names() -> Outcome<Vec<String>> {
    let folder = root().join("crates/bindings/modules");
    let failed = |error| Failure::new(format!("{}: {error}", folder.display()), "Is the checkout complete?");
    let mut names = Vec::new();
    for entry in std::fs::read_dir(&folder).map_err(failed)? {
        let name = entry.map_err(failed)?.file_name().to_string_lossy().trim_end_matches(".rs").to_owned();
        if name != EVERY {
            names.push(name);
        }
    }
    names.sort();
    Ok(names)
}

/// The test programs that `named` chooses, compiled as the small modules are: what ships is tested, and most of it is there.
pub(crate) fn tests(named: &[&str]) -> Command {
    let mut tests = optimised("test", &SMALL);
    tests.args(["--package", "wasm-tests"]).args(named);
    tests
}

/// A command of cargo for wasm that is compiled with these settings.
fn optimised(command: &str, aim: &Optimisation) -> Command {
    let mut optimised = cargo(&[command, "--quiet", "--release", "--target", WASM]);
    // In one folder everything would be compiled anew each time: cargo does not tell flags apart once one of them shortens paths.
    optimised.arg("--target-dir").arg(folder(aim));
    optimised.args(["--config", &rustflags(aim.llvm_args)]);
    optimised.args(["--config", "profile.release.opt-level=\"s\""]);
    optimised.args(aim.settings.iter().flat_map(|setting| ["--config", setting]));
    optimised
}

/// Where modules with these settings are compiled.
fn folder(aim: &Optimisation) -> PathBuf {
    root().join("target/modules").join(aim.folder)
}

fn modules(aim: &Optimisation, names: &[String]) -> Outcome {
    let built = folder(aim);
    run(
        optimised("build", aim)
            .args(["--package", "bindings", "--no-default-features", "--features", aim.features])
            .args(names.iter().flat_map(|name| ["--example", name])),
        COMPILER,
    )?;
    glue_program()?;
    // Each is work for one core.
    let next = AtomicUsize::new(0);
    let finish_all = || {
        while let Some(name) = names.get(next.fetch_add(1, Ordering::Relaxed)) {
            finish(aim, &built, name)?;
        }
        Ok(())
    };
    let cores = thread::available_parallelism().map_or(1, NonZero::get);
    together((0..cores).map(|_| finish_all))
}

/// Writes a module's glue, makes it smaller, and puts both in place; one that did not change stays as it is.
fn finish(aim: &Optimisation, built: &Path, name: &str) -> Outcome {
    let module = examples(built, "release").join(format!("{name}.wasm"));
    // These say how the glue is made, and the module smaller.
    let made_by = [
        "crates/glue/src/main.rs",
        "crates/glue/src/panics.rs",
        "crates/xtask/src/modules.rs",
        "Cargo.lock",
        "package-lock.json",
    ]
    .map(|file| root().join(file));
    let sources: Vec<&Path> = [&module].into_iter().chain(&made_by).map(PathBuf::as_path).collect();
    let stamp = Stamp::of(name, &sources)?;
    let folder = root().join("target/bindings");
    if stamp.is_fresh(&folder.join(format!("{name}.js"))) {
        return Ok(());
    }
    say(&format!("writing the glue of {name}, and making the wasm smaller"));
    let draft = built.join(name);
    glue(&module, name, &draft)?;
    let wasm = draft.join(format!("{name}_bg.wasm"));
    let wasm = wasm.to_string_lossy();
    let memory = ["--low-memory-unused", "--zero-filled-memory", &wasm, "-o", &wasm];
    let order: &[&str] = if LARGE_MODULES.contains(&name) { &["--reorder-functions-by-name"] } else { &[] };
    // The CLI's module is the largest, and no page downloads it.
    if name != "command" {
        run(&mut wasm_opt(&[aim.wasm_opt, order, &memory].concat()), "Run `npm ci` and the command again.")?;
    }
    put_in_place(&draft, &folder)?;
    stamp.remember();
    Ok(())
}

/// Binaryen's optimiser: a native one is several times as fast as that of the npm package, and one of the same version writes
/// the same bytes.
fn wasm_opt(arguments: &[&str]) -> Command {
    let version = |mut command: Command| {
        let output = command.arg("--version").output().ok()?;
        String::from_utf8(output.stdout).ok()?.split_whitespace().nth(2).map(str::to_owned)
    };
    // It is wasm itself and runs for seconds: V8's fast compiler alone takes two thirds of the time that both of its take.
    let packaged = program("node", &[&["--liftoff-only", "node_modules/.bin/wasm-opt"], arguments].concat());
    let native = find("wasm-opt").filter(|native| {
        version(Command::new(native)).is_some_and(|own| Some(own) == version(npm_tool("wasm-opt", &[])))
    });
    native.map_or(packaged, |native| {
        let mut command = Command::new(native);
        command.args(arguments);
        command
    })
}

/// Where cargo puts the modules of a profile.
fn examples(target: &Path, profile: &str) -> PathBuf {
    target.join(WASM).join(profile).join("examples")
}

/// Compiles the program that writes the glue.
pub(crate) fn glue_program() -> Outcome {
    run(&mut cargo(&["build", "--quiet", "--package", "glue"]), COMPILER)
}

fn glue(module: &Path, name: &str, folder: &Path) -> Outcome {
    run(
        Command::new(root().join("target/debug/glue"))
            .arg("write")
            .arg(module)
            .arg(name)
            .arg(folder)
            .args(LARGE_MODULES.contains(&name).then_some("--shrink")),
        "Is wasm-bindgen the same in every Cargo.toml?",
    )
}

/// The compiler's flags: a module's own, and those that keep this machine's folders out of it, which a panic would name.
fn rustflags(llvm_args: Option<&str>) -> String {
    let home = |name: &str| std::env::var(name).map(PathBuf::from);
    let registry =
        home("CARGO_HOME").or_else(|_| home("HOME").map(|home| home.join(".cargo"))).unwrap_or_default();
    let places = [registry.join("registry/src"), root()].map(|place| place.display().to_string());
    let [registry, checkout] = places.map(|place| format!("--remap-path-prefix={place}="));
    let own = llvm_args.map(|args| format!(",'-Cllvm-args={args}'"));
    format!("target.{WASM}.rustflags=['{registry}','{checkout}'{}]", own.unwrap_or_default())
}

/// Moves every file of `draft` into `folder`, the scripts last: who sees a new one finds its wasm there. What was made aside and
/// failed leaves the last good files.
fn put_in_place(draft: &Path, folder: &Path) -> Outcome {
    let moved = || {
        std::fs::create_dir_all(folder)?;
        let mut files = std::fs::read_dir(draft)?
            .map(|entry| Ok(entry?.file_name()))
            .collect::<std::io::Result<Vec<_>>>()?;
        files.sort_by_key(|file| file.to_string_lossy().ends_with(".js"));
        files.iter().try_for_each(|file| std::fs::rename(draft.join(file), folder.join(file)))
    };
    moved().map_err(|error| {
        Failure::new(
            format!("putting the glue in place: {error}"),
            "Is target/ writable, and is there space?",
        )
    })
}
