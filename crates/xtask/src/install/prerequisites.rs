//! The programs that `cargo xtask ci` needs, and `cargo xtask setup`, which installs them.

use crate::build::wasm_opt;
use crate::failure::{Failure, Outcome};
use crate::install::browsers::{self, Chromium};
use crate::install::{python, setup, system_packages};
use crate::process::{find, is_ci, program};
use crate::say;
use crate::testing::brokers;
use std::path::{Path, PathBuf};

/// A program that is optional on a developer's machine and required in CI.
pub(crate) struct Prerequisite {
    name: &'static str,
    /// The Debian packages that provide it. Empty if it is not installed with apt.
    packages: &'static [&'static str],
    is_installed: fn() -> bool,
}

impl Prerequisite {
    const fn new(name: &'static str, packages: &'static [&'static str], is_installed: fn() -> bool) -> Self {
        Prerequisite { name, packages, is_installed }
    }
}

const ALL: [Prerequisite; 11] = [
    Prerequisite::new("Chromium", &["chromium"], || browsers::full_browsers().next().is_some()),
    Prerequisite::new("chromedriver", &["chromium-driver"], || browsers::chromedriver().is_some()),
    Prerequisite::new("Firefox", &["firefox-esr"], || browsers::firefox().is_some()),
    Prerequisite::new("WebKit", &["webkit2gtk-driver", "xvfb"], || browsers::webkit().is_some()),
    Prerequisite::new("a Thai font", &["fontconfig", "fonts-noto-core"], has_thai_font),
    Prerequisite::new("jq", &["jq"], || find("jq").is_some()),
    Prerequisite::new("PostgreSQL", &["postgresql"], || postgres().is_some()),
    Prerequisite::new("systemd-analyze", &["systemd", "tzdata"], has_systemd),
    Prerequisite::new("moto", &[], python::is_installed),
    Prerequisite::new("MkDocs Material", &[], || python::mkdocs().is_some()),
    Prerequisite::new("RabbitMQ 4", &[], || brokers::rabbitmq().is_some()),
];

fn missing() -> Vec<&'static Prerequisite> {
    ALL.iter().filter(|it| !(it.is_installed)()).collect()
}

/// Prints what will be installed, and installs it.
pub(crate) fn install() -> Outcome {
    let packages: Vec<&str> = missing().iter().flat_map(|it| it.packages).copied().collect();
    let can_install = system_packages::can_install();
    say("setup installs what is missing of the following");
    println!("  with rustup: the WebAssembly target\n  into node_modules: the locked npm packages");
    println!(
        "  into the target directory: the pinned Python packages, and RabbitMQ and Binaryen if micromamba is on the PATH"
    );
    if can_install {
        let shell = find(browsers::SHELL).is_none().then_some(browsers::SHELL);
        let all: Vec<&str> = packages.iter().copied().chain(shell).collect();
        if !all.is_empty() {
            println!("  system-wide, with apt-get as root: {}", all.join(", "));
        }
        // Ubuntu has no package for the headless shell. Install it separately, so that its failure does not block the others.
        for group in [&packages[..], shell.as_slice()].into_iter().filter(|group| !group.is_empty()) {
            system_packages::install(group);
        }
    } else {
        println!("  into Playwright's cache: Chromium, unless Chrome, Chromium or Edge is installed");
    }
    setup::wasm_target()?;
    setup::npm_packages()?;
    Chromium::find_or_install();
    python::install()?;
    brokers::install_rabbitmq()?;
    wasm_opt::install();
    print!("{}", skipped()?);
    Ok(())
}

/// One line for each prerequisite that is missing. In CI that is a failure.
pub(crate) fn skipped() -> Outcome<String> {
    report(is_ci(), &missing())
}

fn report(is_ci: bool, missing: &[&Prerequisite]) -> Outcome<String> {
    let lines = missing.iter().map(|Prerequisite { name, packages, .. }| {
        let advice = match packages {
            [] => "Run `cargo xtask setup`; it needs pip and micromamba.".to_owned(),
            _ => format!("Run `cargo xtask setup`, or install it yourself (Debian: {}).", packages.join(" ")),
        };
        if is_ci {
            return Err(Failure::new(format!("{name} was not found, and CI skips no test"), advice));
        }
        Ok(format!("skipped: the tests that need {name}. {advice}\n"))
    });
    lines.collect()
}

/// The folder of the `PostgreSQL` server's programs: `POSTGRES_BIN`, or else where `pg_config`, the PATH or Debian has them.
pub(crate) fn postgres() -> Option<PathBuf> {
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

/// Whether `systemd-analyze` and the time zone database that it reads are installed.
pub(crate) fn has_systemd() -> bool {
    find("systemd-analyze").is_some() && Path::new("/usr/share/zoneinfo/Europe/Berlin").is_file()
}

/// Whether a Thai font is installed. macOS and Windows always have one.
fn has_thai_font() -> bool {
    !cfg!(target_os = "linux")
        || program("fc-list", &[":lang=th", "family"])
            .output()
            .is_ok_and(|it| !it.stdout.trim_ascii().is_empty())
}

#[cfg(test)]
mod tests {
    use super::{ALL, report};

    #[test]
    fn a_missing_program_fails_ci_and_is_reported_as_skipped_elsewhere() {
        for missing in &ALL {
            let failure = report(true, &[missing]).unwrap_err().to_string();
            assert!(failure.contains(&format!("{} was not found", missing.name)), "{failure}");
            let line = report(false, &[missing]).unwrap();
            assert!(line.starts_with(&format!("skipped: the tests that need {}.", missing.name)), "{line}");
            assert!(line.contains("cargo xtask setup") && line.lines().count() == 1, "{line}");
        }
        assert_eq!(report(true, &[]).unwrap(), "");
    }
}
