//! Serves the lab locally, with Vite's development server or as a preview of the release build.

use crate::failure::{Failure, Outcome};
use crate::process::program;
use crate::{build, modules, root, run_concurrently, run_in_order, say, setup};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Child, Stdio};
use std::thread::sleep;
use std::time::{Duration, SystemTime};

/// Runs the development server until it is stopped. Vite watches the web sources; this function watches the Rust sources.
pub(crate) fn serve() -> Outcome {
    say("compiling the core for the first page");
    // Run concurrently, so that downloading and compiling overlap. Cargo's lock serializes the two compilations.
    run_concurrently::<fn() -> Outcome>([setup::page_packages, modules::glue_program, modules::first])?;
    let mut server = Server::start(&[])?;
    let mut built_from = SystemTime::UNIX_EPOCH;
    loop {
        server.check_running()?;
        let newest = newest_source();
        if newest > built_from {
            built_from = newest;
            say("compiling the core");
            // After a compile error, which the compiler has already printed, the last good build is still served.
            match run_in_order(&[modules::first, modules::every]) {
                Ok(()) => say("compiled; open pages load themselves again"),
                Err(failure) => eprintln!("{failure}"),
            }
        }
        sleep(Duration::from_millis(300));
    }
}

/// Builds the release site and serves it until it is stopped.
pub(crate) fn preview() -> Outcome {
    build::site()?;
    let mut server = Server::start(&["preview"])?;
    loop {
        sleep(Duration::from_millis(300));
        server.check_running()?;
    }
}

/// Returns a loopback port that is free right now.
pub(crate) fn free_port() -> Outcome<u16> {
    let bound = TcpListener::bind(("127.0.0.1", 0)).and_then(|listener| listener.local_addr());
    bound
        .map(|address| address.port())
        .map_err(|error| Failure::new(format!("no free local port: {error}"), "Free a port and try again."))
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
    /// Starts `vite` with this subcommand on a free port, and prints the URL once the server accepts connections.
    fn start(command: &[&str]) -> Outcome<Self> {
        let free = free_port()?;
        let port = free.to_string();
        // Vite exits when its stdin closes, provided that stdin is being read. So it never outlives xtask, even if xtask is killed.
        let read_input = "data:text/javascript,process.stdin.resume()";
        let vite = ["--import", read_input, "node_modules/vite/bin/vite.js"];
        let address = ["--logLevel", "warn", "--host", "127.0.0.1", "--port", &port, "--strictPort"];
        let mut server = program("node", &[&vite[..], command, &address].concat())
            .stdin(Stdio::piped())
            .env_remove("CI")
            .spawn()
            .map(Server)
            .map_err(|error| Failure::new(format!("the server did not start: {error}"), "Run `npm ci`."))?;
        while TcpStream::connect(("127.0.0.1", free)).is_err() {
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
