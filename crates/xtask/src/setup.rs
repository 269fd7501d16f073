//! What a bare machine lacks and this project brings: the wasm target, the locked npm packages and system packages.

use crate::failure::{Failure, Outcome};
use crate::process::{self, find, output, program, run};
use crate::stamp::Stamp;
use crate::{root, say};
use std::path::{Path, PathBuf};

/// The target of the core in a page.
pub(crate) const WASM: &str = "wasm32-unknown-unknown";

/// Makes sure that Rust can build wasm.
pub(crate) fn wasm_target() -> Outcome {
    let sysroot = output(&mut program("rustc", &["--print", "sysroot"]), "Install Rust: https://rustup.rs")?;
    let library = Path::new(sysroot.trim()).join("lib/rustlib").join(WASM);
    if library.exists() {
        return Ok(());
    }
    say("adding the wasm target");
    run(
        &mut program("rustup", &["target", "add", WASM]),
        "Install the Rust standard library for wasm32-unknown-unknown by the way Rust was installed.",
    )
}

/// Makes sure that the npm packages of package-lock.json, and no others, are there.
pub(crate) fn npm_packages() -> Outcome {
    packages(&[])
}

/// The same for those that the development server needs: a third of them.
pub(crate) fn page_packages() -> Outcome {
    packages(&["--no-workspaces"])
}

/// Makes sure that the packages are there which npm installs with these options; all packages do as well.
fn packages(options: &[&str]) -> Outcome {
    node()?;
    // One stamp whatever the options, because each installation replaces the other.
    let made_with = |options: &[&str]| {
        Stamp::of("npm", &[&root().join("package-lock.json")]).map(|stamp| stamp.made_with(options))
    };
    let (stamp, all) = (made_with(options)?, made_with(&[])?);
    let installed = root().join("node_modules/.package-lock.json");
    if stamp.is_fresh(&installed) || all.is_fresh(&installed) {
        return Ok(());
    }
    if !all.is_there() && is_newer(&installed, &root().join("package-lock.json")) {
        // Who typed `npm ci` has them all, and so has npm itself where it takes the package from a git address.
        all.remember();
        return Ok(());
    }
    say("installing the locked npm packages");
    let mut install = process::program("npm", &["ci", "--no-audit", "--no-fund", "--ignore-scripts"]);
    // Playwright's own browser is asked for later, and only where no Chromium is found.
    install.args(options).env("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1");
    run(&mut install, "Is the npm registry reachable? Try `npm ci` by hand.")?;
    stamp.remember();
    Ok(())
}

/// Whether both files are there, and the first was written later.
fn is_newer(file: &Path, other: &Path) -> bool {
    let written = |file: &Path| file.metadata().and_then(|about| about.modified()).ok();
    written(file).zip(written(other)).is_some_and(|(file, other)| file > other)
}

/// Makes sure that Node.js is there, and recent.
fn node() -> Outcome {
    let install = "Install Node.js 20.19 or later, with npm.";
    if find("node").is_none() || find("npm").is_none() {
        return Err(Failure::new("Node.js or npm is missing", install));
    }
    let version = output(&mut program("node", &["--version"]), install)?;
    let version = version.trim();
    if is_recent(version) { Ok(()) } else { Err(Failure::new(format!("Node.js is {version}"), install)) }
}

/// Whether `v20.19.0` or the like is at least 20.19.
fn is_recent(version: &str) -> bool {
    let mut parts = version.trim_start_matches('v').split('.').map_while(|part| part.parse::<u32>().ok());
    (parts.next().unwrap_or(0), parts.next().unwrap_or(0)) >= (20, 19)
}

/// The folder of the `PostgreSQL` server's programs. Only CI installs them, because Debian's package also starts a service.
pub(crate) fn postgres() -> Option<PathBuf> {
    if process::is_ci() && find_postgres().is_none() && can_install() {
        install(&["postgresql"]);
    }
    find_postgres()
}

/// Looks in `POSTGRES_BIN` if that is set; otherwise where `pg_config` says, on the PATH, and in Debian's folders.
pub(crate) fn find_postgres() -> Option<PathBuf> {
    let has_server = |folder: &PathBuf| {
        ["initdb", "pg_ctl", "postgres", "psql"].iter().all(|name| folder.join(name).is_file())
    };
    if let Some(folder) = std::env::var_os("POSTGRES_BIN") {
        return std::path::absolute(folder).ok().filter(has_server);
    }
    let configured = program("pg_config", &["--bindir"]).output().ok();
    let configured = configured.map(|it| PathBuf::from(String::from_utf8_lossy(&it.stdout).trim()));
    let on_path = find("initdb").and_then(|initdb| initdb.parent().map(Path::to_path_buf));
    let versions = std::fs::read_dir("/usr/lib/postgresql").into_iter().flatten().flatten();
    let debian = versions.map(|version| version.path().join("bin")).filter(has_server).max();
    [configured, on_path, debian].into_iter().flatten().find(has_server)
}

/// Whether `systemd-analyze` is available. Only CI installs it, because Debian's package is a whole init system.
pub(crate) fn systemd() -> bool {
    if process::is_ci() && !has_systemd() && can_install() {
        install(&["systemd", "tzdata"]);
    }
    has_systemd()
}

/// Whether `systemd-analyze` and the time zone database that it reads are installed.
pub(crate) fn has_systemd() -> bool {
    find("systemd-analyze").is_some() && Path::new("/usr/share/zoneinfo/Europe/Berlin").is_file()
}

/// Whether [`install`] can work here.
pub(crate) fn can_install() -> bool {
    find("apt-get").is_some() && program("id", &["-u"]).output().is_ok_and(|id| id.stdout == b"0\n")
}

/// Installs Debian packages. A failure is only printed: the caller checks what is still missing.
pub(crate) fn install(packages: &[&str]) {
    say(&format!("installing {} with apt-get", packages.join(", ")));
    let apt = |arguments: &[&str]| {
        let next = "Install these packages manually.";
        run(program("apt-get", arguments).env("DEBIAN_FRONTEND", "noninteractive"), next)
    };
    let words = [&["install", "-y", "-qq", "--no-install-recommends"], packages].concat();
    if let Err(failure) = apt(&["update", "-qq"]).and_then(|()| apt(&words)) {
        eprintln!("{failure}");
    }
}

#[cfg(test)]
mod tests {
    use super::is_recent;

    #[test]
    fn node_must_be_20_19_or_later() {
        for (version, recent) in
            [("v20.19.0", true), ("v20.18.3", false), ("v18.20.0", false), ("v22.1.0", true), ("", false)]
        {
            assert_eq!(is_recent(version), recent, "{version}");
        }
    }
}
