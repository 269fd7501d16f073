//! Reports what is still running, because a compiler or a test suite can be silent for minutes.

use crate::say;
use std::sync::Mutex;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::{Duration, Instant};

const INTERVAL: Duration = Duration::from_secs(20);

/// The running steps of a build.
static STEPS: Progress = Progress(Mutex::new(Vec::new()));

/// Announces a step of a build, and runs it.
pub(crate) fn step<T>(name: &str, work: impl FnOnce() -> T) -> T {
    say(name);
    STEPS.track(name, work)
}

/// Runs a build, and keeps reporting its running steps.
pub(crate) fn reporting_steps<T>(work: impl FnOnce() -> T) -> T {
    STEPS.reporting(work)
}

/// The names of the running builds and stages, in the order in which they started.
#[derive(Default)]
pub(crate) struct Progress(Mutex<Vec<String>>);

impl Progress {
    /// Lists `name` as running until `work` returns.
    pub(crate) fn track<T>(&self, name: &str, work: impl FnOnce() -> T) -> T {
        if let Ok(mut running) = self.0.lock() {
            running.push(name.to_owned());
        }
        let result = work();
        if let Ok(mut running) = self.0.lock() {
            running.retain(|it| it != name);
        }
        result
    }

    /// Prints the elapsed time and what is running, until `work` returns.
    pub(crate) fn reporting<T>(&self, work: impl FnOnce() -> T) -> T {
        let start = Instant::now();
        with_heartbeat(INTERVAL, || println!("{}", self.line(start.elapsed())), work)
    }

    fn line(&self, elapsed: Duration) -> String {
        let running = self.0.lock().map_or_default(|names| names.join(", "));
        let label = if running.is_empty() { "" } else { "; running: " };
        format!("{}:{:02} elapsed{label}{running}", elapsed.as_secs() / 60, elapsed.as_secs() % 60)
    }
}

/// Calls `report` after each `interval`, until `work` returns.
fn with_heartbeat<T>(interval: Duration, report: impl Fn() + Send, work: impl FnOnce() -> T) -> T {
    thread::scope(|scope| {
        // Dropping the sender stops the thread at once, even if `work` panics.
        let (_sender, receiver) = mpsc::channel::<()>();
        scope.spawn(move || {
            while receiver.recv_timeout(interval) == Err(RecvTimeoutError::Timeout) {
                report();
            }
        });
        work()
    })
}

#[cfg(test)]
mod tests {
    use super::{Duration, Progress, mpsc, with_heartbeat};

    #[test]
    fn the_line_names_only_what_is_running() {
        let progress = Progress::default();
        progress.track("lint", || ());
        let line = || progress.track("types", || progress.line(Duration::from_secs(65)));
        assert_eq!(progress.track("native", line), "1:05 elapsed; running: native, types");
    }

    #[test]
    fn the_heartbeat_repeats_until_the_work_returns() {
        let (sender, reports) = mpsc::channel();
        let report = move || sender.send(()).unwrap();
        assert_eq!(with_heartbeat(Duration::from_millis(1), report, || reports.iter().take(3).count()), 3);
    }
}
