//! Finds the browsers that the tests drive, and installs Chromium for the end-to-end test if there is none.

use crate::failure::{Failure, Outcome};
use crate::install::system_packages;
use crate::process::{find, npm_tool, program, run};
use crate::{say, target};
use std::path::{Path, PathBuf};

/// The headless Chromium build, which opens a page in less than half the time of the full browser.
pub(crate) const SHELL: &str = "chromium-headless-shell";

const NAMES: [&str; 6] = [
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
    "microsoft-edge",
    "microsoft-edge-stable",
];

/// A Chrome, Chromium or Edge that Playwright can start.
pub(crate) enum Chromium {
    Installed(PathBuf),
    /// The build that Playwright downloads.
    Playwright,
}

impl Chromium {
    /// Returns the first browser on this machine that launches.
    pub(crate) fn find() -> Option<Self> {
        let installed = named_or_found("CHROMIUM", &[SHELL]).into_iter().chain(full_browsers());
        installed.map(Chromium::Installed).chain([Chromium::Playwright]).find(Chromium::starts)
    }

    /// Finds a browser, or tries to install one: with apt when running as root, and otherwise into Playwright's cache.
    pub(crate) fn find_or_install() -> Option<Self> {
        Chromium::find()
            .or_else(|| {
                system_packages::is_root_with_apt().then(|| system_packages::install(&[SHELL]))?;
                Chromium::find()
            })
            .or_else(|| {
                say("downloading Playwright's Chromium");
                run(&mut npm_tool("playwright", &["install", "--only-shell", "chromium"]), "").ok()?;
                Chromium::find()
            })
    }

    pub(crate) fn path(&self) -> Option<&Path> {
        match self {
            Chromium::Installed(path) => Some(path),
            Chromium::Playwright => None,
        }
    }

    /// Whether the browser launches. An installed browser can still lack a system library.
    fn starts(&self) -> bool {
        let script = "require('playwright-core').chromium.launch({ executablePath: process.argv[1] }).then((it) => it.close())";
        program("node", &["--eval", script]).args(self.path()).output().is_ok_and(|it| it.status.success())
    }
}

/// The installed full browsers (not the headless shell), which chromedriver can also drive.
pub(crate) fn full_browsers() -> impl Iterator<Item = PathBuf> {
    let variable = |name: &str| std::env::var_os(name).map(PathBuf::from);
    let usual = usual_locations(std::env::consts::OS, variable).into_iter().filter(|path| path.is_file());
    variable("CHROMIUM").into_iter().chain(NAMES.into_iter().filter_map(find)).chain(usual)
}

/// Where installers put a browser without adding it to the PATH.
fn usual_locations(os: &str, variable: impl Fn(&str) -> Option<PathBuf>) -> Vec<PathBuf> {
    let (folders, files): (Vec<_>, _) = match os {
        "macos" => (
            vec![Some("/Applications".into()), variable("HOME").map(|home| home.join("Applications"))],
            ["Google Chrome", "Chromium", "Microsoft Edge"]
                .map(|name| format!("{name}.app/Contents/MacOS/{name}")),
        ),
        "windows" => (
            ["ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"].map(variable).into(),
            [("Google/Chrome", "chrome"), ("Chromium", "chrome"), ("Microsoft/Edge", "msedge")]
                .map(|(folder, name)| format!("{folder}/Application/{name}.exe")),
        ),
        _ => return Vec::new(),
    };
    files.iter().flat_map(|file| folders.iter().flatten().map(move |folder| folder.join(file))).collect()
}

pub(crate) fn chromedriver() -> Option<PathBuf> {
    named_or_found("CHROMEDRIVER", &["chromedriver"])
}

/// Writes the file that tells chromedriver which browser to start.
pub(crate) fn webdriver_options(browser: &Path) -> Outcome<PathBuf> {
    let file = target().join("webdriver.json");
    let binary = browser.to_string_lossy().replace('\\', "\\\\").replace('"', "\\\"");
    std::fs::write(&file, format!(r#"{{"goog:chromeOptions":{{"binary":"{binary}"}}}}"#))
        .map_err(|error| Failure::io(&file, &error))?;
    Ok(file)
}

pub(crate) fn firefox() -> Option<PathBuf> {
    named_or_found("FIREFOX", &["firefox-esr", "firefox"])
}

/// Finds `MiniBrowser`, which is installed next to the `WebKitGTK` libraries. Its driver and Xvfb must be installed too.
pub(crate) fn webkit() -> Option<PathBuf> {
    find("WebKitWebDriver").and(find("Xvfb"))?;
    let roots = ["/usr/lib", "/usr/libexec"].map(PathBuf::from);
    let subfolders = roots.iter().flat_map(std::fs::read_dir).flatten().flatten().map(|entry| entry.path());
    let versions = ["webkit2gtk-4.1", "webkit2gtk-4.0", "webkitgtk-6.0"];
    subfolders
        .chain(roots.clone())
        .flat_map(|folder| versions.map(|version| folder.join(version).join("MiniBrowser")))
        .find(|browser| browser.is_file())
}

/// The path in the environment variable, or else the first of `names` on the PATH.
fn named_or_found(variable: &str, names: &[&str]) -> Option<PathBuf> {
    std::env::var_os(variable).map(PathBuf::from).or_else(|| names.iter().find_map(|name| find(name)))
}

#[cfg(test)]
mod tests {
    use super::{PathBuf, usual_locations};

    #[test]
    fn browsers_are_found_where_macos_and_windows_install_them() {
        for (os, expected) in [
            ("macos", "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome"),
            ("macos", "HOME/Applications/Chromium.app/Contents/MacOS/Chromium"),
            ("windows", "ProgramFiles(x86)/Microsoft/Edge/Application/msedge.exe"),
            ("windows", "LOCALAPPDATA/Google/Chrome/Application/chrome.exe"),
        ] {
            assert!(
                usual_locations(os, |name| Some(name.into())).contains(&PathBuf::from(expected)),
                "{expected}"
            );
        }
    }
}
