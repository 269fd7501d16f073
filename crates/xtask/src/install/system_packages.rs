//! Installs Debian packages.

use crate::process::{find, program, run};
use crate::say;

fn is_root() -> bool {
    program("id", &["-u"]).output().is_ok_and(|id| id.stdout == b"0\n")
}

pub(crate) fn is_root_with_apt() -> bool {
    find("apt-get").is_some() && is_root()
}

/// Whether [`install`] can work, perhaps after `sudo` has asked for a password.
pub(crate) fn can_install() -> bool {
    find("apt-get").is_some() && (is_root() || find("sudo").is_some())
}

/// Installs packages with apt-get. A failure is only printed; the caller checks what is still missing.
pub(crate) fn install(packages: &[&str]) {
    say(&format!("installing {} with apt-get", packages.join(", ")));
    let apt = |arguments: &[&str]| {
        let mut command = if is_root() { program("env", &[]) } else { program("sudo", &["env"]) };
        run(
            command.args(["DEBIAN_FRONTEND=noninteractive", "apt-get"]).args(arguments),
            "Install them manually.",
        )
    };
    let words = [&["install", "-y", "-qq", "--no-install-recommends"], packages].concat();
    if let Err(failure) = apt(&["update", "-qq"]).and_then(|()| apt(&words)) {
        eprintln!("{failure}");
    }
}
