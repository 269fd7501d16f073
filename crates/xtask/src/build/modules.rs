//! Builds the core's WebAssembly modules and their JavaScript glue.

use crate::build::stamp::Stamp;
use crate::build::{development, wasm_opt};
use crate::ci::{changes, labs, scope};
use crate::failure::{Failure, Outcome};
use crate::install::setup::{self, WASM};
use crate::lint::layers::LAYERS;
use crate::process::{cargo, program, run};
use crate::progress::step;
use crate::{concurrently, for_each_parallel, root, target};
use std::cmp::Reverse;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use toml_writer::ToTomlValue as _;

/// Modules that one Cargo command builds.
#[derive(PartialEq)]
struct Group {
    /// What the progress report calls them.
    title: &'static str,
    /// Cargo's arguments that override the [`SHIPPED`] profile.
    overrides: &'static [&'static str],
    /// The features of `bindings` that its modules need. Link-time optimization reads every crate that they enable.
    features: &'static str,
    wasm_opt: &'static [&'static str],
}

const LABS: Group = Group {
    title: "the labs",
    overrides: &[],
    features: "later-labs,view3d",
    // The compiler has already inlined, so that pass would take half of wasm-opt's time and save only 0.1% of the size.
    // `local-cse` replaces repeated expressions, which compress better than the locals that it adds.
    wasm_opt: &["-Oz", "--skip-pass=inlining-optimizing", "--skip-pass=local-cse"],
};

const TOOLS: Group = Group { title: "the tools", features: "code,readers", ..LABS };

/// The npm package's CLI, which no page loads.
const CLI: Group = Group { title: "the CLI", features: "code,command,readers", ..LABS };

/// The only module of [`CLI`].
pub(crate) const CLI_MODULE: &str = "command";

/// The modules that are optimized for speed, because they process millions of states or events.
const FAST: Group = Group {
    title: "the simulations",
    overrides: &["--config", ".cargo/wasm-fast.toml"],
    features: "later-labs",
    wasm_opt: &["-O3"],
};

fn group(module: &str) -> &'static Group {
    match module {
        "check" | "flow" => &FAST,
        "code" | "config" | "cron" | "triage" => &TOOLS,
        CLI_MODULE => &CLI,
        _ => &LABS,
    }
}

/// The Cargo profile of the release modules.
const SHIPPED: &str = "wasm-small";

/// The profile of the development server's modules.
const UNOPTIMIZED: &str = "unoptimized";

/// Builds every release module into `target/bindings/`.
pub(crate) fn all() -> Outcome {
    for_site()?;
    for_cli()
}

/// Builds the modules that pages load. Each group is optimized while the next one compiles, so that no core waits.
pub(crate) fn for_site() -> Outcome {
    setup::wasm_target()?;
    concurrently(&|| compile_group(&TOOLS), &|| setup::npm_packages().and_then(|()| glue_program()))?;
    concurrently(&|| compile_group(&LABS), &|| finish_group(&TOOLS))?;
    concurrently(&|| compile_group(&FAST), &|| finish_group(&LABS))?;
    finish_group(&FAST)
}

/// Builds the CLI's module, after [`for_site`].
pub(crate) fn for_cli() -> Outcome {
    compile_group(&CLI)?;
    finish_group(&CLI)
}

/// Builds only the two modules of the embed build, into `target/bindings/`.
pub(crate) fn embedded() -> Outcome {
    setup::wasm_target()?;
    let (labs, checker) = ("forms", "check");
    let compile_labs = || {
        // `exercises` depends on every teaching crate, but these labs never call the ones below.
        let overrides = &[
            "--config=profile.wasm-small.package.flow.opt-level=0",
            "--config=profile.wasm-small.package.incident.opt-level=0",
            "--config=profile.wasm-small.package.patterns.opt-level=0",
            "--config=profile.wasm-small.package.schedule.opt-level=0",
        ];
        compile(&Group { overrides, features: "later-labs", ..LABS }, [labs].into_iter())
    };
    concurrently(&compile_labs, &|| setup::npm_packages().and_then(|()| glue_program()))?;
    concurrently(&|| finish(labs), &|| {
        compile(&Group { title: "the model checker", features: "", ..FAST }, [checker].into_iter())?;
        finish(checker)
    })
}

/// Copies a module's declarations into the checkout: tsconfig.json cannot name a target directory, which may be anywhere.
pub(crate) fn declare(name: &str, declarations: &Path) -> Outcome {
    let folder = root().join("web/bindings");
    let copied = std::fs::create_dir_all(&folder)
        .and_then(|()| std::fs::copy(declarations, folder.join(format!("{name}.d.ts"))));
    copied.map(drop).map_err(|error| Failure::io(&folder, &error))
}

fn names_in(settings: &Group) -> Outcome<Vec<String>> {
    Ok(names()?.into_iter().filter(|name| group(name) == settings).collect())
}

fn compile_group(settings: &Group) -> Outcome {
    let names = names_in(settings)?;
    let compile_names = || compile(settings, names.iter().map(String::as_str));
    if ![&TOOLS, &CLI].contains(&settings) {
        return compile_names();
    }
    // Cargo would link these again after a change in a teaching crate, which they reach at most by the CLI's re-exports.
    let stamp = Stamp::of_checkout(&compiled_stamp(settings), is_read_by_tools, &[])?;
    if scope::get().crates.is_some() && names.iter().all(|name| stamp.is_fresh(&compiled(SHIPPED, name))) {
        return Ok(());
    }
    Stamp::forget(&compiled_stamp(settings));
    compile_names()?;
    stamp.remember();
    Ok(())
}

/// The name of the build stamp of a group's compiled modules, which only `ci --changed` relies on.
fn compiled_stamp(settings: &Group) -> String {
    format!("compiled {}", settings.title)
}

fn finish_group(settings: &Group) -> Outcome {
    let mut names = names_in(settings)?;
    // Start with the largest, so that the cores finish at about the same time.
    names.sort_by_key(|name| Reverse(compiled(SHIPPED, name).metadata().map_or(0, |it| it.len())));
    for_each_parallel(&names, |name| finish(name))?;
    names.iter().try_for_each(|name| declare(name, &target().join(format!("bindings/{name}.d.ts"))))
}

fn is_read_by_tools(path: &str) -> bool {
    let is_elsewhere = path.starts_with("web/") || path.starts_with("tests/") || changes::is_guide(path);
    !is_elsewhere && labs::teaching_crate_of(path).is_none()
}

/// The output files of every module: wasm, glue and type declarations.
pub(crate) fn built() -> Outcome<Vec<PathBuf>> {
    let folder = target().join("bindings");
    let listed =
        || std::fs::read_dir(&folder)?.map(|entry| Ok(entry?.path())).collect::<std::io::Result<Vec<_>>>();
    let mut files = listed()
        .map_err(|error| Failure::new(format!("{}: {error}", folder.display()), "Is target/ readable?"))?;
    files.sort();
    Ok(files)
}

/// Builds one module, for a developer who is working on its lab. The other modules are not rebuilt.
pub(crate) fn one(name: &str) -> Outcome {
    let names = names()?;
    if !names.iter().any(|known| known == name) {
        return Err(Failure::new(
            format!("`{name}` is no module of the core"),
            format!("Say one of: {}.", names.join(", ")),
        ));
    }
    setup::wasm_target()?;
    setup::npm_packages()?;
    Stamp::forget(&compiled_stamp(group(name)));
    compile(group(name), [name].into_iter())?;
    glue_program()?;
    finish(name)
}

/// Builds a module without optimization, into `target/serve/`.
pub(crate) fn unoptimized(name: &str, features: &str) -> Outcome {
    setup::wasm_target()?;
    run(
        cargo(&["build", "--quiet", "--package", "bindings", "--example", name])
            .args(["--target", WASM, "--profile", UNOPTIMIZED])
            .args(["--no-default-features", "--features", features]),
        COMPILER,
    )?;
    let module = compiled(UNOPTIMIZED, name);
    let stamp = Stamp::of(&format!("serve-{name}"), &[&module])?;
    let folder = target().join("serve");
    if stamp.is_fresh(&folder.join(format!("{name}.js"))) {
        return Ok(());
    }
    let draft = target().join("drafts/serve");
    glue_program()?;
    glue(&module, name, &draft)?;
    move_files(&draft, &folder)?;
    stamp.remember();
    Ok(())
}

const COMPILER: &str = "Fix the compiler errors above, then run the command again.";

/// The names of the release modules, from the file names in `crates/bindings/modules`.
pub(crate) fn names() -> Outcome<Vec<String>> {
    let folder = root().join("crates/bindings/modules");
    let failed = |error| Failure::new(format!("{}: {error}", folder.display()), "Is the checkout complete?");
    let mut names = Vec::new();
    for entry in std::fs::read_dir(&folder).map_err(failed)? {
        let name = entry.map_err(failed)?.file_name().to_string_lossy().trim_end_matches(".rs").to_owned();
        if !development::LATER.iter().any(|module| module.name == name) {
            names.push(name);
        }
    }
    names.sort();
    Ok(names)
}

/// The command for the wasm tests that `named` selects. It uses the labs' release settings, so it tests what ships and reuses
/// most of that build.
pub(crate) fn tests(named: &[&str]) -> Command {
    let mut tests = optimised("test", &LABS);
    tests.args(["--package", "wasm-tests"]).args(named);
    tests
}

/// The command that tests only the course's vectors in wasm, without optimization and without the bindings.
pub(crate) fn course_vectors() -> Command {
    let mut tests = cargo(&["test", "--quiet", "--target", WASM, "--profile", UNOPTIMIZED]);
    tests.args(["--package", "wasm-tests", "--no-default-features", "--test", "vectors"]);
    tests
}

/// A Cargo command with the settings of the release modules.
fn optimised(command: &str, settings: &Group) -> Command {
    let mut cargo = cargo(&[command, "--quiet", "--target", WASM, "--profile", SHIPPED]);
    cargo.args(["--config", &rustflags(&cargo_home(), &root())]);
    cargo.args(settings.overrides);
    cargo
}

fn compile<'a>(settings: &Group, names: impl Iterator<Item = &'a str>) -> Outcome {
    let mut build = optimised("build", settings);
    build.args(["--package", "bindings", "--no-default-features", "--features", settings.features]);
    build.args(names.flat_map(|name| ["--example", name]));
    step(&format!("compiling {}", settings.title), || run(&mut build, COMPILER))
}

/// Generates a module's glue, runs wasm-opt, and moves the output to `target/bindings/`. An unchanged module is skipped.
fn finish(name: &str) -> Outcome {
    let module = compiled(SHIPPED, name);
    // These files determine how the glue is generated and the module is optimized, so they are part of the cache key.
    let made_by =
        ["crates/glue/src/main.rs", "crates/xtask/src/build/modules.rs", "Cargo.lock", "package-lock.json"]
            .map(|file| root().join(file));
    let sources: Vec<&Path> = [&module].into_iter().chain(&made_by).map(PathBuf::as_path).collect();
    let stamp = Stamp::of(name, &sources)?;
    let folder = target().join("bindings");
    if stamp.is_fresh(&folder.join(format!("{name}.js"))) {
        return Ok(());
    }
    let draft = target().join("drafts").join(name);
    step(&format!("optimizing the module {name}"), || optimize(&module, name, &draft))?;
    move_files(&draft, &folder)?;
    stamp.remember();
    Ok(())
}

fn optimize(module: &Path, name: &str, draft: &Path) -> Outcome {
    glue(module, name, draft)?;
    let wasm = draft.join(format!("{name}_bg.wasm"));
    let wasm = wasm.to_string_lossy();
    let memory = ["--low-memory-unused", "--zero-filled-memory", &wasm, "-o", &wasm];
    // Skip wasm-opt for the CLI's module: it is the largest, and no page downloads it.
    if name != CLI_MODULE {
        run(
            &mut wasm_opt::command(&[group(name).wasm_opt, &memory].concat()),
            "Run `npm ci` and the command again.",
        )?;
    }
    Ok(())
}

/// The path where Cargo writes a module.
fn compiled(profile: &str, name: &str) -> PathBuf {
    target().join(WASM).join(profile).join(format!("examples/{name}.wasm"))
}

/// Whether this process has compiled the glue program with the test runner.
static HAS_TEST_RUNNER: AtomicBool = AtomicBool::new(false);

/// Compiles the glue generator, unless this process built the variant with the test runner, which it would overwrite.
pub(crate) fn glue_program() -> Outcome {
    if HAS_TEST_RUNNER.load(Ordering::SeqCst) {
        return Ok(());
    }
    run(&mut cargo(&["build", "--quiet", "--package", "glue"]), COMPILER)
}

/// Compiles the glue generator with the wasm test runner, which takes twice as long. Only the first call waits for Cargo's lock.
pub(crate) fn glue_with_test_runner() -> Outcome {
    if HAS_TEST_RUNNER.load(Ordering::SeqCst) {
        return Ok(());
    }
    run(&mut cargo(&["build", "--quiet", "--package", "glue", "--features=runner"]), COMPILER)?;
    HAS_TEST_RUNNER.store(true, Ordering::SeqCst);
    Ok(())
}

fn glue(module: &Path, name: &str, folder: &Path) -> Outcome {
    run(
        program(target().join("debug/glue"), &["write"]).arg(module).arg(name).arg(folder),
        "Is wasm-bindgen the same in every Cargo.toml?",
    )
}

fn cargo_home() -> PathBuf {
    let home = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    home.or_else(|| Some(std::env::home_dir()?.join(".cargo"))).unwrap_or_default()
}

/// The rustc flags that strip this machine's paths and the layers' folders from a module's panic messages, as TOML for Cargo's `--config`.
fn rustflags(cargo_home: &Path, checkout: &Path) -> String {
    let layers = LAYERS.map(|layer| Path::new("crates").join(layer));
    let folders = [cargo_home.join("registry/src"), checkout.to_owned()].into_iter().chain(layers);
    let flags: Vec<_> = folders.map(|folder| format!("--remap-path-prefix={}=", folder.display())).collect();
    format!("target.{WASM}.rustflags={}", flags.to_toml_value())
}

/// Moves every file from `draft` to `folder`. Scripts go last, so a file watcher that sees a new script also finds its wasm.
/// Building in `draft` first means that a failed build leaves the last good files in place.
fn move_files(draft: &Path, folder: &Path) -> Outcome {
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

#[cfg(test)]
mod tests {
    use super::{Path, cargo, rustflags};
    use crate::process::output;

    #[test]
    fn cargo_accepts_the_flags_for_any_folder_name() {
        for folder in ["/home/งานของฉัน [1] (it's)", r"C:\Users\ผู้ใช้", r#"/a "b" it's"#]
        {
            let flags = rustflags(Path::new(folder), Path::new(folder));
            assert!(output(&mut cargo(&["locate-project", "--config", &flags]), "").is_ok(), "{flags}");
        }
    }
}
