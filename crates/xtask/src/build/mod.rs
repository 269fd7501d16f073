//! Builds the release artifacts: the static site, the single-file bundles and the npm package.

pub(crate) mod stamp;
pub(crate) mod modules;
pub(crate) mod wasm_opt;
pub(crate) mod development;
pub(crate) mod serve;
pub(crate) mod types;
pub(crate) mod dist;

use crate::ci::changes;
use crate::failure::{Failure, Outcome};
use crate::files::remove_folder;
use crate::install::python;
use crate::process::{npm, npm_tool, output, program, run_quietly};
use crate::progress::{reporting_steps, step};
use crate::testing::suites;
use crate::{concurrently, root, say, target};
use stamp::Stamp;
use std::process::Command;

/// The name of the site's build stamp.
const PAGE: &str = "page";

/// The name of the build stamp of the single-file bundles (Vite's `forms` mode). A wasm module has the stamp `forms`.
const FORMS: &str = "single-files";

/// The name of the npm package's build stamp. Of the three builds, only the package depends on the manual.
const PACKAGE: &str = "package";

/// The environment variables that `web/build` reads.
const VARIABLES: [&str; 2] = ["CARGO_TARGET_DIR", "DLQ_LAB_SITE"];

/// Adds [`VARIABLES`] to a cache key.
fn with_environment(stamp: Stamp) -> Stamp {
    stamp.with_variables(&VARIABLES, |name| std::env::var(name).ok())
}

const SITE_SUMMARY: &str =
    "  dist/site/                 the whole site, with the files for embedding and the SCORM packages
  dist/dlq-lab-course.html   the course as one file, which opens from a disk
You can copy dist/site/ to a static host now, as EMBEDDING.md describes, or try it with `cargo xtask preview`.
The npm package is built next. If you do not need it, press Ctrl+C.";

/// The npm package's archive, as `npm pack` names it.
const ARCHIVE: &str = concat!("dist/dlq-lab-", env!("CARGO_PKG_VERSION"), ".tgz");

const EMBED_SUMMARY: &str = "  dist-embed/dlq-lab.js          the <dlq-lab> element, with the labs lifecycle, levels, check, delivery and crash-levels
  dist-embed/embed.html          the same labs, for an iframe
  dist-embed/dlq-lab-loader.js   loads the element in a documentation site
  dist-embed/index.html          an example page
Next: copy the first two files next to your own page, and serve it over HTTP. To try the example, run";

fn say_package_is_ready() {
    say(&format!(
        "wrote dist/package/ and its archive, {ARCHIVE}. Next: `npm install` the archive in your project."
    ));
}

/// Runs a Vite build as one step. Its lists of chunks and its advice are of use only if it fails.
fn bundle(what: &str, vite: &mut Command) -> Outcome {
    let next = "Fix the errors that Vite reported above, then run the command again.";
    step(&format!("bundling {what}"), || run_quietly(vite, next))
}

/// `cargo xtask build`.
pub(crate) fn full() -> Outcome {
    println!("This builds the site and the course file first, and then the npm package.");
    reporting_steps(|| {
        modules::for_site()?;
        bundle_site()?;
        say("the site is ready");
        println!("{SITE_SUMMARY}");
        concurrently(&modules::for_cli, &measure_site)?;
        bundle_package()
    })?;
    say_package_is_ready();
    Ok(())
}

/// `cargo xtask build --embed`: the element and the frame with only their inline labs. The full build empties `dist/`, so these go beside it.
pub(crate) fn embed() -> Outcome {
    reporting_steps(|| {
        modules::embedded()?;
        bundle("the element and the frame", &mut npm_tool("vite", &["build", "--mode", "embed"]))
    })?;
    say("wrote");
    println!("{EMBED_SUMMARY}");
    println!("  {} -m http.server --bind 127.0.0.1 --directory dist-embed", python::COMMAND);
    Ok(())
}

/// Builds only `dist/site/` and the course file.
pub(crate) fn site() -> Outcome {
    reporting_steps(|| modules::for_site().and_then(|()| bundle_site()))
}

/// Builds only the npm package, into `dist/package/` and its archive.
pub(crate) fn package() -> Outcome {
    reporting_steps(|| modules::all().and_then(|()| bundle_package()))?;
    say_package_is_ready();
    Ok(())
}

/// Builds what the browser tests need: the site, the npm archive, and the native CLI.
pub(crate) fn for_page_tests() -> Outcome {
    suites::compile()?;
    modules::all()?;
    site_and_archive()
}

/// Builds the site and the npm archive from wasm modules that are already built.
pub(crate) fn site_and_archive() -> Outcome {
    bundle_site()?;
    concurrently(&bundle_package, &measure_site)
}

/// The cache key of a Vite build.
fn stamp_of_sources(name: &str) -> Outcome<Stamp> {
    let tests = ["tests/browser/", "tests/native/", "tests/wasm/"];
    let reads = |file: &str| {
        !tests.iter().any(|tests| file.starts_with(tests))
            && (name == PACKAGE || file == changes::SITE_GUIDE || !changes::is_guide(file))
    };
    let mut built = modules::built()?;
    if name != PACKAGE {
        built.retain(|file| {
            !file.file_name().is_some_and(|it| it.to_string_lossy().starts_with(modules::CLI_MODULE))
        });
    }
    Stamp::of_checkout(name, reads, &built).map(with_environment)
}

/// The commit that the npm command's `--version` names. It is empty unless the source is a git checkout of this project.
fn commit() -> String {
    let head = || output(&mut program("git", &["rev-parse", "--short=8", "HEAD"]), "").ok();
    root().join(".git").exists().then(head).flatten().unwrap_or_default().trim().to_owned()
}

/// Bundles the single files, which the site and the npm package both include.
fn bundle_forms() -> Outcome {
    let stamp = stamp_of_sources(FORMS)?;
    if stamp.is_fresh(&target().join("forms/dlq-lab.js")) {
        return Ok(());
    }
    for name in [FORMS, PACKAGE, PAGE] {
        Stamp::forget(name);
    }
    bundle("the single files", &mut npm_tool("vite", &["build", "--mode", "forms"]))?;
    stamp.remember();
    Ok(())
}

/// Bundles the site from wasm modules that are already built. That empties `dist/`.
fn bundle_site() -> Outcome {
    // Tests import the modules. Outside the checkout, nothing else tells Node.js that they are ES modules.
    let manifest = target().join("bindings/package.json");
    std::fs::write(&manifest, r#"{"type":"module"}"#).map_err(|error| Failure::io(&manifest, &error))?;
    bundle_forms()?;
    let (dist, stamp) = (root().join("dist"), stamp_of_sources(PAGE)?);
    if stamp.is_fresh(&dist.join("site/index.html")) {
        return Ok(());
    }
    Stamp::forget(PAGE);
    remove_folder(&dist)?;
    bundle("the site", &mut npm_tool("vite", &["build"]))?;
    stamp.remember();
    Ok(())
}

/// Writes `dist/sizes.md`, unless the site is unchanged. It compresses every file, which nobody who wants the site should wait for.
fn measure_site() -> Outcome {
    if root().join("dist/sizes.md").exists() {
        return Ok(());
    }
    bundle("the table of sizes", &mut npm_tool("vite", &["build", "--mode", "sizes"]))
}

/// Bundles and packs the npm package from wasm modules that are already built.
fn bundle_package() -> Outcome {
    bundle_forms()?;
    let commit = commit();
    let stamp = stamp_of_sources(PACKAGE)?.with_options(&[&commit]);
    if stamp.is_fresh(&root().join(ARCHIVE)) {
        return Ok(());
    }
    Stamp::forget(PACKAGE);
    bundle("the npm package", npm_tool("vite", &["build", "--mode", "engine"]).env("VITE_COMMIT", commit))?;
    let mut pack = npm(&["pack", "./dist/package", "--pack-destination=dist"]);
    run_quietly(&mut pack, "Fix the error above, then run the command again.")?;
    stamp.remember();
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::{Stamp, VARIABLES, root};
    use regex_lite::Regex;
    use std::collections::BTreeSet;

    #[test]
    fn a_build_for_another_site_is_not_reused() {
        let name = format!("site-test-{}", std::process::id());
        let stamp = |site: Option<&str>| {
            let value_of = |variable: &str| site.filter(|_| variable == "DLQ_LAB_SITE").map(String::from);
            Stamp::of(&name, &[]).unwrap().with_variables(&VARIABLES, value_of)
        };
        let sites = [None, Some("https://a.example/"), Some("https://b.example/")];
        for built in sites {
            stamp(built).remember();
            assert_eq!(sites.map(|site| stamp(site).is_fresh(&root())), sites.map(|site| site == built));
        }
        Stamp::forget(&name);
    }

    #[test]
    fn every_variable_that_the_build_reads_is_in_the_cache_key() {
        let scripts = std::fs::read_dir(root().join("web/build")).unwrap().map(|entry| entry.unwrap().path());
        let scripts = scripts.filter(|path| path.is_file()).chain([root().join("vite.config.ts")]);
        let source: String = scripts.flat_map(std::fs::read_to_string).collect();
        let pattern = Regex::new(r"process\.env\W{1,2}(\w+)").unwrap();
        let read: BTreeSet<_> =
            pattern.captures_iter(&source).map(|it| it.get(1).unwrap().as_str()).collect();
        assert_eq!(read, VARIABLES.into());
    }
}
