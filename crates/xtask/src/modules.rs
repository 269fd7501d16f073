//! The modules of the core: Rust compiled to wasm, with its glue.

use crate::failure::{Failure, Outcome};
use crate::process::{cargo, program, run};
use crate::setup::{self, WASM};
use crate::stamp::Stamp;
use crate::{concurrently, on_every_core, root, say, target, wasm_opt};
use std::cmp::Reverse;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};

/// Modules that one Cargo command builds.
#[derive(PartialEq)]
struct Group {
    /// Cargo's arguments that override the [`SHIPPED`] profile.
    overrides: &'static [&'static str],
    /// The features of `bindings` that its modules need. Link-time optimization reads every crate that they enable.
    features: &'static str,
    wasm_opt: &'static [&'static str],
}

const LABS: Group = Group {
    overrides: &[],
    features: "later-labs,stage",
    // The compiler has already inlined; this pass takes half of the time and saves a thousandth.
    wasm_opt: &["-Oz", "--skip-pass=inlining-optimizing"],
};

const TOOLS: Group = Group { features: "code,command,readers", ..LABS };

/// The modules that count or simulate millions.
const FAST: Group =
    Group { overrides: &["--config", ".cargo/wasm-fast.toml"], features: "later-labs", wasm_opt: &["-O3"] };

fn group(module: &str) -> &'static Group {
    match module {
        "check" | "flow" => &FAST,
        "code" | "command" | "crontab" | "dead_letter" | "settings" => &TOOLS,
        _ => &LABS,
    }
}

/// The profile of the modules that ship.
const SHIPPED: &str = "wasm-small";

/// The profile of the development server's modules.
const UNOPTIMIZED: &str = "unoptimized";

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
    say("compiling the WebAssembly modules");
    concurrently(&compile_all, &glue_program)?;
    let mut names = names()?;
    // The largest first, so that no core works alone at the end.
    names.sort_by_key(|name| Reverse(compiled(SHIPPED, name).metadata().map_or(0, |it| it.len())));
    on_every_core(&names, |name| finish(name))?;
    names.iter().try_for_each(|name| declare(name, &target().join(format!("bindings/{name}.d.ts"))))
}

/// Copies a module's declarations into the checkout: tsconfig.json cannot name a target directory, which may be anywhere.
fn declare(name: &str, declarations: &Path) -> Outcome {
    let folder = root().join("web/bindings");
    let copied = std::fs::create_dir_all(&folder)
        .and_then(|()| std::fs::copy(declarations, folder.join(format!("{name}.d.ts"))));
    copied.map(drop).map_err(|error| Failure::io(&folder, &error))
}

fn compile_all() -> Outcome {
    let names = names()?;
    [&TOOLS, &LABS, &FAST]
        .into_iter()
        .try_for_each(|aim| compile(aim, names.iter().map(String::as_str).filter(|name| group(name) == aim)))
}

/// What was written of every module: wasm, glue and types.
pub(crate) fn built() -> Outcome<Vec<PathBuf>> {
    let folder = target().join("bindings");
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
    compile(group(found), [found].into_iter())?;
    glue_program()?;
    finish(found)
}

/// The module of the first page, for the development server: it is there long before `every`.
pub(crate) fn first() -> Outcome {
    unoptimised(FIRST, &["--no-default-features"])
}

/// The module with every class, for the development server. An editor gets the other modules' types from it too.
pub(crate) fn every() -> Outcome {
    unoptimised(EVERY, &[])?;
    names()?.iter().try_for_each(|name| declare(name, &target().join("serve/every.d.ts")))
}

/// A module without optimisation, into target/serve/.
fn unoptimised(name: &str, features: &[&str]) -> Outcome {
    setup::wasm_target()?;
    run(
        cargo(&["build", "--quiet", "--package", "bindings", "--example", name])
            .args(["--target", WASM, "--profile", UNOPTIMIZED])
            .args(features),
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
    put_in_place(&draft, &folder)?;
    stamp.remember();
    Ok(())
}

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

/// The test programs that `named` chooses, compiled as the labs' modules are: what ships is tested, and most of it is there.
pub(crate) fn tests(named: &[&str]) -> Command {
    let mut tests = optimised("test", &LABS);
    tests.args(["--package", "wasm-tests"]).args(named);
    tests
}

/// The course's vectors alone, without optimisation and without the bindings.
pub(crate) fn course_vectors() -> Command {
    let mut tests = cargo(&["test", "--quiet", "--target", WASM, "--profile", UNOPTIMIZED]);
    tests.args(["--package", "wasm-tests", "--no-default-features", "--test", "vectors"]);
    tests
}

/// A command of cargo for wasm that ships.
fn optimised(command: &str, aim: &Group) -> Command {
    let mut cargo =
        cargo(&[command, "--quiet", "--target", WASM, "--profile", SHIPPED, "--config", &rustflags()]);
    cargo.args(aim.overrides);
    cargo
}

fn compile<'a>(aim: &Group, names: impl Iterator<Item = &'a str>) -> Outcome {
    run(
        optimised("build", aim)
            .args(["--package", "bindings", "--no-default-features", "--features", aim.features])
            .args(names.flat_map(|name| ["--example", name])),
        COMPILER,
    )
}

/// Writes a module's glue, makes it smaller, and puts both in place; one that did not change stays as it is.
fn finish(name: &str) -> Outcome {
    let module = compiled(SHIPPED, name);
    // These say how the glue is made, and the module smaller.
    let made_by =
        ["crates/glue/src/main.rs", "crates/xtask/src/modules.rs", "Cargo.lock", "package-lock.json"]
            .map(|file| root().join(file));
    let sources: Vec<&Path> = [&module].into_iter().chain(&made_by).map(PathBuf::as_path).collect();
    let stamp = Stamp::of(name, &sources)?;
    let folder = target().join("bindings");
    if stamp.is_fresh(&folder.join(format!("{name}.js"))) {
        return Ok(());
    }
    say(&format!("writing the glue of {name}, and making the wasm smaller"));
    let draft = target().join("drafts").join(name);
    glue(&module, name, &draft)?;
    let wasm = draft.join(format!("{name}_bg.wasm"));
    let wasm = wasm.to_string_lossy();
    let memory = ["--low-memory-unused", "--zero-filled-memory", &wasm, "-o", &wasm];
    // The CLI's module is the largest, and no page downloads it.
    if name != "command" {
        run(
            &mut wasm_opt::command(&[group(name).wasm_opt, &memory].concat()),
            "Run `npm ci` and the command again.",
        )?;
    }
    put_in_place(&draft, &folder)?;
    stamp.remember();
    Ok(())
}

/// Where cargo puts a module.
fn compiled(profile: &str, name: &str) -> PathBuf {
    target().join(WASM).join(profile).join(format!("examples/{name}.wasm"))
}

/// Whether this process has compiled the glue program with the test runner.
static HAS_TEST_RUNNER: AtomicBool = AtomicBool::new(false);

/// Compiles the program that writes the glue. Both variants have one path, so this never replaces the larger one.
pub(crate) fn glue_program() -> Outcome {
    if HAS_TEST_RUNNER.load(Ordering::SeqCst) {
        return Ok(());
    }
    run(&mut cargo(&["build", "--quiet", "--package", "glue"]), COMPILER)
}

/// Compiles the variant that also runs wasm tests, which takes twice as long.
pub(crate) fn glue_with_test_runner() -> Outcome {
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

/// The flags that keep this machine's folders out of a module, where a panic would name them.
fn rustflags() -> String {
    let home = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home.or_else(|| Some(std::env::home_dir()?.join(".cargo"))).unwrap_or_default();
    let [registry, checkout] = [home.join("registry/src"), root()]
        .map(|folder| format!("--remap-path-prefix={}=", folder.display()));
    format!("target.{WASM}.rustflags=[{registry:?},{checkout:?}]")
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

#[cfg(test)]
mod tests {
    use super::{EVERY, names, root};

    /// CI does not link that module, and the development server has no other.
    #[test]
    fn the_development_module_has_every_class() {
        let source = |name: &str| {
            std::fs::read_to_string(root().join(format!("crates/bindings/modules/{name}.rs"))).unwrap()
        };
        let every = source(EVERY);
        let all: String = names().unwrap().iter().map(|name| source(name)).collect();
        let classes: Vec<_> = all.lines().filter(|line| line.starts_with("#[path")).collect();
        assert!(classes.len() > 30);
        assert_eq!(classes.into_iter().filter(|class| !every.contains(class)).collect::<Vec<_>>(), [""; 0]);
    }
}
