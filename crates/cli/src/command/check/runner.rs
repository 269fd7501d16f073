//! Carries requests and replies between a [`Check`] and a child process, within time limits.

use crate::command::Context;
use crate::host::Child;
use codecheck::lifecycle::{Check, ErrorCode, Report, Verdict};
use std::io::{self, ErrorKind};
use std::time::Duration;

/// Added to the timeout, so that an adapter can report the line of an endless loop before it is killed.
const GRACE: Duration = Duration::from_secs(1);

/// The limit for a whole check, in timeouts. Without it, code that sleeps in each call could run for hours.
const TOTAL_TIMEOUTS: u32 = 12;

/// How much of the program's own output is shown. A `print` in a method runs thousands of times.
const MAX_LOG_LINES: usize = 20;

/// Runs the check and kills the process.
pub(super) fn check(child: Child<'_>, timeout: Duration, context: &Context<'_>) -> Report {
    let mut runner = Runner { check: Check::new(), child, timeout, context };
    match runner.exchange() {
        Ok(()) if runner.check.report().verdict == Verdict::Passes => runner.finish(),
        // Standard error is a separate pipe, so its last lines may still be on their way.
        Ok(()) => drop(runner.child.wait(GRACE)),
        Err(error) => runner.abort(&error),
    }
    runner.show_log();
    runner.check.report()
}

struct Runner<'a> {
    check: Check,
    child: Child<'a>,
    timeout: Duration,
    context: &'a Context<'a>,
}

impl Runner<'_> {
    fn exchange(&mut self) -> io::Result<()> {
        let host = self.context.host;
        let start = host.now();
        while let Some(batch) = self.check.next_batch() {
            let percent = self.check.progress().percent;
            host.progress(Some(&self.context.message("progress.checking", &[("percent", &percent)])));
            self.child.send(&[batch.trim_end()]);
            while self.check.pending() > 0 {
                let elapsed = Duration::from_micros(u64::try_from(host.now() - start).unwrap_or(0));
                let remaining = (self.timeout * TOTAL_TIMEOUTS).saturating_sub(elapsed);
                for line in self.child.receive(1, remaining.min(self.timeout + GRACE))? {
                    self.check.receive((line + "\n").as_bytes());
                }
            }
        }
        Ok(())
    }

    /// A pass also requires a clean exit, with no output after the last reply.
    fn finish(&mut self) {
        let exit = self.child.wait(self.timeout);
        let (code, detail) = match exit {
            _ if !self.unread().is_empty() => (ErrorCode::StrayOutput, self.unread()),
            Ok(Some(0)) => return,
            Ok(status) => (ErrorCode::Exception, self.describe_exit(status)),
            Err(_) => (ErrorCode::Timeout, self.context.message("process.still_running", &[])),
        };
        self.check.fail(code, &detail, None);
    }

    fn abort(&mut self, error: &io::Error) {
        let (code, detail) = match error.kind() {
            ErrorKind::TimedOut => {
                let [each, total] = [self.timeout, self.timeout * TOTAL_TIMEOUTS].map(|it| it.as_secs());
                (
                    ErrorCode::Timeout,
                    self.context.message("process.timeout", &[("each", &each), ("total", &total)]),
                )
            }
            ErrorKind::FileTooLarge => (ErrorCode::BoundExceeded, self.unread()),
            _ => {
                let exit = self.child.wait(GRACE);
                (
                    ErrorCode::MissingReply,
                    exit.map_or_else(|_| error.to_string(), |it| self.describe_exit(it)),
                )
            }
        };
        self.check.fail(code, &detail, None);
    }

    fn unread(&self) -> String {
        String::from_utf8_lossy(self.child.unread().trim_ascii()).into_owned()
    }

    fn describe_exit(&self, status: Option<i32>) -> String {
        match status {
            Some(status) => self.context.message("process.exited", &[("status", &status)]),
            None => self.context.message("process.killed", &[]),
        }
    }

    fn show_log(&self) {
        let log = String::from_utf8_lossy(self.child.stderr());
        let lines: Vec<_> = log.lines().collect();
        let skipped = lines.len().saturating_sub(MAX_LOG_LINES);
        if skipped > 0 {
            self.context.notify("process.log_truncated", &[("count", &MAX_LOG_LINES)]);
        }
        for line in &lines[skipped..] {
            self.context.eprint(&(self.context.options.display(&line.replace('\t', "    ")) + "\n"));
        }
    }
}
