//! `cargo xtask dist`: the files of a release, in dist/release.

use crate::failure::{Failure, Outcome};
use crate::files::remove_folder;
use crate::process::{cargo, output, program, run};
use crate::testing::test::COMPILE;
use crate::{build, root, say, target};
use sha2::{Digest, Sha256};
use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

const VERSION: &str = env!("CARGO_PKG_VERSION");
const CHECKSUMS: &str = "SHA256SUMS";

/// Builds the site, the course file, the npm archive, the SCORM packages and this platform's CLI.
pub(crate) fn all() -> Outcome {
    build::full()?;
    let (dist, site) = (root().join("dist"), root().join("dist/site"));
    let release = empty_folder(dist.join("release"))?;
    compress(&dist, "site", &release.join(format!("dlq-lab-{VERSION}-site.tar.gz")))?;
    copy(&dist.join("dlq-lab-course.html"), &release)?;
    for entry in fs::read_dir(&site).map_err(|error| Failure::io(&site, &error))? {
        let entry = entry.map_err(|error| Failure::io(&site, &error))?;
        if entry.file_name().to_string_lossy().starts_with("dlq-lab-scorm-") {
            copy(&entry.path(), &release)?;
        }
    }
    copy(&root().join(build::ARCHIVE), &release)?;
    finish_with_cli(&release)
}

/// Builds only this platform's CLI, which needs neither Node.js nor the wasm target.
pub(crate) fn cli() -> Outcome {
    finish_with_cli(&empty_folder(root().join("dist/release"))?)
}

fn finish_with_cli(release: &Path) -> Outcome {
    say("CLI");
    run(&mut cargo(&["build", "--quiet", "--locked", "--profile=dist", "--package=dlq-lab"]), COMPILE)?;
    let host = output(&mut program("rustc", &["--print", "host-tuple"]), "Install Rust: https://rustup.rs")?;
    let name = format!("dlq-lab-{VERSION}-{}", host.trim());
    let staging = target().join("staging");
    let folder = empty_folder(staging.join(&name))?;
    copy(&target().join("dist/dlq-lab").with_extension(std::env::consts::EXE_EXTENSION), &folder)?;
    for file in ["crates/cli/README.md", "LICENSE-MIT", "LICENSE-APACHE", "LICENSE-WHATWG"] {
        copy(&root().join(file), &folder)?;
    }
    compress(&staging, &name, &release.join(format!("{name}.tar.gz")))?;
    let checksums = checksums(release).map_err(|error| Failure::io(release, &error))?;
    fs::write(release.join(CHECKSUMS), &checksums).map_err(|error| Failure::io(release, &error))?;
    print!("{}:\n{checksums}", release.display());
    Ok(())
}

fn empty_folder(folder: PathBuf) -> Outcome<PathBuf> {
    remove_folder(&folder)?;
    fs::create_dir_all(&folder).map_err(|error| Failure::io(&folder, &error))?;
    Ok(folder)
}

fn copy(file: &Path, folder: &Path) -> Outcome {
    let copied = fs::copy(file, folder.join(file.file_name().unwrap_or_default()));
    copied.map(drop).map_err(|error| Failure::io(file, &error))
}

fn compress(parent: &Path, folder: &str, archive: &Path) -> Outcome {
    // Write to standard output, because GNU tar mistakes a Windows drive letter for a host name.
    let file = fs::File::create(archive).map_err(|error| Failure::io(archive, &error))?;
    run(program("tar", &["-czf", "-", folder]).current_dir(parent).stdout(file), "Install tar.")
}

/// The lines that `sha256sum --check` reads, sorted by file name.
fn checksums(folder: &Path) -> std::io::Result<String> {
    let mut names =
        fs::read_dir(folder)?.map(|entry| Ok(entry?.file_name())).collect::<std::io::Result<Vec<_>>>()?;
    names.sort();
    let mut lines = String::new();
    for name in names {
        let digest = Sha256::digest(fs::read(folder.join(&name))?);
        let _ = writeln!(lines, "{:x}  {}", base16ct::HexDisplay(&digest), name.display());
    }
    Ok(lines)
}

#[cfg(test)]
mod tests {
    use super::{checksums, empty_folder, fs, target};

    #[test]
    fn checksums_have_the_form_of_sha256sum() {
        let folder = empty_folder(target().join("tmp/checksums")).unwrap();
        fs::write(folder.join("a.txt"), "abc").unwrap();
        let expected = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad  a.txt\n";
        assert_eq!(checksums(&folder).unwrap(), expected);
    }
}
