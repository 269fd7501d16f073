//! Serves the lab locally, with Vite's development server or as a preview of the release build.

use crate::build::development::{LATER, MAIN_LAB, Module, write_status};
use crate::build::modules;
use crate::failure::{Failure, Outcome};
use crate::install::setup;
use crate::process::program;
use crate::progress::reporting_steps;
use crate::{build, root, run_concurrently, say};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Child, Stdio};
use std::thread::sleep;
use std::time::{Duration, SystemTime};

/// The development server's port. A browser stores progress by address, so it is the same on every start.
/// No other server may take it: the release site's service worker would stay behind, and serve stale pages.
const OWN_PORT: u16 = 8357;

/// Runs the development server until it is stopped. Vite watches the web sources; this function watches the Rust sources.
pub(crate) fn serve() -> Outcome {
    // Run concurrently, so that downloading and compiling overlap.
    let first: [fn() -> Outcome; 3] = [setup::page_packages, modules::glue_program, || MAIN_LAB.build()];
    let mut built_from = newest_source();
    reporting_steps(|| run_concurrently(first))?;
    MAIN_LAB.declare()?;
    let mut pending = &LATER[..];
    write_status(pending, "compiling")?;
    let (port, warning) = port_or_free(OWN_PORT)?;
    eprint!("{warning}");
    let mut server = Server::start(&[], port)?;
    println!("The main lab is ready. The other pages open as soon as they are compiled.");
    let mut outdated: Vec<_> = LATER.iter().collect();
    loop {
        match reporting_steps(|| compile(&outdated, &mut pending)) {
            Ok(()) => say(&format!("every page is ready: http://127.0.0.1:{port}/")),
            // The compiler has already printed its errors. A module that compiled earlier is still served.
            Err(failure) => {
                write_status(pending, "failed")?;
                anstream::eprintln!(
                    "{}",
                    failure.with_next("Fix the errors above. Saving a Rust file compiles it again.")
                );
            }
        }
        while newest_source() <= built_from {
            server.check_running()?;
            sleep(Duration::from_millis(300));
        }
        built_from = newest_source();
        outdated = [&MAIN_LAB].into_iter().chain(&LATER).collect();
    }
}

/// Compiles these modules in order. `pending` are those that have not compiled since the server started, whose pages wait.
fn compile(modules: &[&Module], pending: &mut &[Module]) -> Outcome {
    write_status(pending, "compiling")?;
    for module in modules {
        module.build()?;
        module.declare()?;
        if pending.first() == Some(module) {
            *pending = &pending[1..];
            write_status(pending, "compiling")?;
            say(&format!("ready: {}", module.title));
        }
    }
    Ok(())
}

/// Returns `port` if it is free, and otherwise another port with a warning for the user.
fn port_or_free(port: u16) -> Outcome<(u16, String)> {
    if TcpListener::bind(("127.0.0.1", port)).is_ok() {
        return Ok((port, String::new()));
    }
    let warning = format!(
        "Port {port} is taken, so this server uses another. Your progress stays with the old address, http://127.0.0.1:{port}/.\n\
         To continue there, stop the program that uses that port, and run this command again.\n"
    );
    Ok((free_port()?, warning))
}

/// Builds the release site and serves it until it is stopped.
pub(crate) fn preview() -> Outcome {
    build::site()?;
    let mut server = Server::start(&["preview"], free_port()?)?;
    loop {
        sleep(Duration::from_millis(300));
        server.check_running()?;
    }
}

/// Returns a loopback port that is free right now, and is not [`OWN_PORT`].
pub(crate) fn free_port() -> Outcome<u16> {
    let bound = TcpListener::bind(("127.0.0.1", 0)).and_then(|listener| listener.local_addr());
    let failed = |error| Failure::new(format!("no free local port: {error}"), "Free a port and try again.");
    match bound.map_err(failed)?.port() {
        OWN_PORT => free_port(),
        port => Ok(port),
    }
}

/// The Vite server process, which is killed on drop.
struct Server(Child);

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

impl Server {
    /// Starts `vite` with this subcommand, and prints the URL once the server accepts connections.
    fn start(command: &[&str], port: u16) -> Outcome<Self> {
        // Vite exits when its stdin closes, provided that stdin is being read. So it never outlives xtask, even if xtask is killed.
        let read_input = "data:text/javascript,process.stdin.resume()";
        let vite = ["--import", read_input, "node_modules/vite/bin/vite.js"];
        // By default Vite refuses a second server in one checkout, but each has a port of its own.
        let beside_others = ["--bypass-lock"];
        let address =
            ["--logLevel", "warn", "--host", "127.0.0.1", "--port", &port.to_string(), "--strictPort"];
        let mut server = program("node", &[&vite[..], command, &address, &beside_others].concat())
            .stdin(Stdio::piped())
            .env_remove("CI")
            .spawn()
            .map(Server)
            .map_err(|error| Failure::new(format!("the server did not start: {error}"), "Run `npm ci`."))?;
        while TcpStream::connect(("127.0.0.1", port)).is_err() {
            server.check_running()?;
            sleep(Duration::from_millis(50));
        }
        say(&format!("DLQ Lab: http://127.0.0.1:{port}/   (Ctrl+C stops)"));
        Ok(server)
    }

    fn check_running(&mut self) -> Outcome {
        let ended = |how: String| Failure::new(format!("the server {how}"), "Run the command again.");
        match self.0.try_wait() {
            Ok(None) => Ok(()),
            Ok(Some(status)) => Err(ended(format!("ended with {status}"))),
            Err(error) => Err(ended(format!("cannot be watched: {error}"))),
        }
    }
}

/// The latest modification time of the core's source files.
fn newest_source() -> SystemTime {
    ["crates", "Cargo.toml", "Cargo.lock"]
        .iter()
        .map(|source| newest(&root().join(source)))
        .max()
        .unwrap_or(SystemTime::UNIX_EPOCH)
}

/// The latest modification time of a file, or of anything under a folder. A file deleted during the scan counts as old.
fn newest(path: &Path) -> SystemTime {
    let own = path.metadata().and_then(|metadata| metadata.modified()).unwrap_or(SystemTime::UNIX_EPOCH);
    let below = std::fs::read_dir(path).into_iter().flatten().flatten().map(|entry| newest(&entry.path()));
    below.max().map_or(own, |below| below.max(own))
}

#[cfg(test)]
mod tests {
    use super::{TcpListener, port_or_free};

    #[test]
    fn a_taken_port_is_replaced_and_the_warning_says_where_progress_is() {
        let listener = TcpListener::bind(("127.0.0.1", 0)).unwrap();
        let taken = listener.local_addr().unwrap().port();
        let (port, warning) = port_or_free(taken).unwrap();
        assert_ne!(port, taken);
        assert!(warning.contains(&format!("progress stays with the old address, http://127.0.0.1:{taken}/")));
    }
}
