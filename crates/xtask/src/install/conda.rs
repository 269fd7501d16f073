//! Installs programs from conda-forge into the target directory.

use crate::build::stamp::Stamp;
use crate::failure::Outcome;
use crate::files::remove_folder;
use crate::process::{find, program, run};
use crate::{say, target};

/// Installs a package into the folder `name`. Without micromamba it does nothing.
pub(crate) fn install(name: &str, package: &str, next: &str) -> Outcome {
    let prefix = target().join(name);
    // A conda environment has its absolute path built in, so a moved one is installed again.
    let stamp = Stamp::of(name, &[])?.with_options(&[package, &prefix.to_string_lossy()]);
    if stamp.is_fresh(&prefix.join("conda-meta/history")) || find("micromamba").is_none() {
        return Ok(());
    }
    say(&format!("installing {package} from conda-forge"));
    Stamp::forget(name);
    // A CI cache can keep the folders and links without their files.
    remove_folder(&prefix)?;
    let create = ["create", "--yes", "--quiet", "--override-channels", "-c", "conda-forge", package];
    run(program("micromamba", &create).arg("--prefix").arg(prefix), next)?;
    stamp.remember();
    Ok(())
}
