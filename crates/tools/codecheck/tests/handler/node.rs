//! Runs handler checks against real JavaScript in one Node.js process.

use codecheck::handler::{HandlerCheck, HandlerReport, HandlerWorld};
use std::io::{BufRead, BufReader, Write};
use std::process::{Child, Command, Stdio};

pub(crate) struct Node(pub(crate) Child);

impl Node {
    pub(crate) fn start() -> Self {
        let driver = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/handler/driver.js");
        Self(
            Command::new("node")
                .arg(driver)
                .stdin(Stdio::piped())
                .stdout(Stdio::piped())
                .spawn()
                .expect("node starts"),
        )
    }

    pub(crate) fn check(&mut self, world: HandlerWorld, source: &str) -> HandlerReport {
        let input = self.0.stdin.as_mut().unwrap();
        let mut output = BufReader::new(self.0.stdout.as_mut().unwrap());
        writeln!(input, "{}", serde_json::to_string(source).unwrap()).unwrap();
        let mut check = HandlerCheck::new(world);
        loop {
            if let Some(report) = check.report() {
                return report.clone();
            }
            let requests = check.requests();
            let mut replies = Vec::new();
            // A batch can be larger than a pipe's buffer.
            std::thread::scope(|scope| {
                scope.spawn(|| input.write_all(requests.as_bytes()).unwrap());
                for _ in requests.lines() {
                    output.read_until(b'\n', &mut replies).unwrap();
                }
            });
            check.reply(&replies);
        }
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        // Waiting closes the driver's input, which ends it.
        self.0.wait().ok();
    }
}
