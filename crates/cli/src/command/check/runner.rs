//! Carries requests and replies between a check and a child process, within time limits.

use crate::command::Context;
use crate::host::Child;
use codecheck::SourceLanguage;
use codecheck::handler::{HandlerCheck, HandlerWorld, exercise};
use codecheck::lifecycle::{Check, ErrorCode, Report, Verdict};
use report::check::{FileError, FileResult};
use serde::Deserialize;
use std::io::{self, ErrorKind};
use std::time::Duration;

/// Added to the timeout, so that an adapter can report the line of an endless loop before it is killed.
const GRACE: Duration = Duration::from_secs(1);

/// The limit for a whole check, in timeouts. Without it, code that sleeps in each call could run for hours.
const TOTAL_TIMEOUTS: u32 = 12;

/// How much of the program's own output is shown. A `print` in a method runs thousands of times.
const MAX_LOG_LINES: usize = 20;

/// The line with which an adapter gives up, for example after a syntax error.
#[derive(Deserialize)]
struct AdapterFailure {
    error: AdapterError,
}

#[derive(Deserialize)]
struct AdapterError {
    code: String,
    message: String,
    line: Option<u32>,
}

/// One check in one process. Dropping it kills the process.
pub(super) struct Runner<'a> {
    child: Child<'a>,
    timeout: Duration,
    started: i64,
    has_replied: bool,
    context: &'a Context<'a>,
}

impl<'a> Runner<'a> {
    pub(super) fn new(child: Child<'a>, timeout: Duration, context: &'a Context<'a>) -> Self {
        Runner { child, timeout, started: context.host.now(), has_replied: false, context }
    }

    /// Checks the file's task, and stores the report or the error.
    pub(super) fn check(&mut self, file: &mut FileResult) {
        match file.task.and_then(exercise) {
            Some(exercise) => self.check_handler(exercise.world, file),
            None => self.check_lifecycle(file),
        }
    }

    fn check_lifecycle(&mut self, file: &mut FileResult) {
        let mut check = Check::new();
        let exchanged = self.exchange(&mut check, &file.name);
        let is_python = file.language == Some(SourceLanguage::Python);
        let tests = (is_python && exchanged.is_ok()).then(|| self.run_unit_tests(&check.report()));
        // A case that hangs or exits also ends the process, which says nothing about the check before it.
        let is_running = tests.as_ref().is_none_or(|(_, is_running)| *is_running);
        match exchanged {
            Ok(()) if check.report().verdict == Verdict::Passes && is_running => self.finish(&mut check),
            // Standard error is a separate pipe, so its last lines may still be on their way.
            Ok(()) => drop(self.child.wait(GRACE)),
            Err(error) => {
                file.error = self.total_limit(&error);
                let (code, detail) = self.diagnose(&error);
                check.fail(code, file.error.as_ref().map_or(&detail, |it| &it.message), None);
            }
        }
        let report = file.lifecycle.insert(check.report());
        if let Some((replies, _)) = tests {
            report.add_unit_tests(&replies);
        }
        // The call that was running when the total limit expired is no slower than the others.
        if let (Some(error), Some(_)) = (&mut report.error, &file.error) {
            error.run = None;
        }
    }

    fn exchange(&mut self, check: &mut Check, name: &str) -> io::Result<()> {
        while let Some(batch) = check.next_batch() {
            self.show_progress(name, check.progress().percent as usize);
            self.child.send(&[batch.trim_end()]);
            while check.pending() > 0 {
                check.receive(self.next_line()?.as_bytes());
            }
        }
        Ok(())
    }

    /// Returns the replies, and whether there is one for each request.
    fn run_unit_tests(&mut self, report: &Report) -> (Vec<String>, bool) {
        let mut replies = Vec::new();
        while let Some(request) = report.unit_test_request(&replies) {
            match self.replay(request) {
                Ok(reply) => replies.push(reply),
                Err(_) => return (replies, false),
            }
        }
        (replies, true)
    }

    fn check_handler(&mut self, world: HandlerWorld, file: &mut FileResult) {
        let mut check = HandlerCheck::new(world);
        while check.report().is_none() && file.error.is_none() {
            let progress = check.progress();
            self.show_progress(&file.name, progress.done * 100 / progress.total);
            match self.replay(&check.requests()) {
                Ok(replies) => check.reply(replies.as_bytes()),
                Err(_) if check.finish_without_replies() => {}
                Err(error) => file.error = Some(error),
            }
        }
        if file.error.is_none() {
            file.handler = check.report().cloned();
        }
        // Standard error is a separate pipe, so its last lines may still be on their way.
        drop(self.child.wait(GRACE));
    }

    fn replay(&mut self, requests: &str) -> Result<String, FileError> {
        let requests: Vec<_> = requests.lines().collect();
        if !requests.is_empty() {
            self.child.send(&requests);
        }
        let mut replies = String::new();
        for _ in requests {
            let line = self.next_line().map_err(|error| {
                let (code, detail) = self.diagnose(&error);
                self.total_limit(&error).unwrap_or_else(|| FileError::new(code.code(), "", &detail, None))
            })?;
            if line.starts_with(r#"{"error":"#)
                && let Ok(AdapterFailure { error }) = serde_json::from_str(&line)
            {
                return Err(FileError::new(&report::printable(&error.code), "", &error.message, error.line));
            }
            replies += &line;
        }
        Ok(replies)
    }

    fn next_line(&mut self) -> io::Result<String> {
        // The first reply waits for the startup as well as for its own call.
        let limit = if self.has_replied { self.timeout } else { self.timeout * 2 };
        self.has_replied = true;
        Ok(self.child.receive(1, self.remaining().min(limit + GRACE))?.concat() + "\n")
    }

    fn remaining(&self) -> Duration {
        let elapsed =
            Duration::from_micros(u64::try_from(self.context.host.now() - self.started).unwrap_or(0));
        (self.timeout * TOTAL_TIMEOUTS).saturating_sub(elapsed)
    }

    fn show_progress(&self, name: &str, percent: usize) {
        let name = self.context.options.display(name);
        self.context.host.progress(Some(
            &self.context.message("progress.checking", &[("name", &name), ("percent", &percent)]),
        ));
    }

    /// A pass also requires a clean exit, with no output after the last reply.
    fn finish(&mut self, check: &mut Check) {
        let exit = self.child.wait(self.timeout);
        let (code, detail) = match exit {
            _ if !self.unread().is_empty() => (ErrorCode::StrayOutput, self.unread()),
            Ok(Some(0)) => return,
            Ok(status) => (ErrorCode::Exception, self.describe_exit(status)),
            Err(_) => (ErrorCode::Timeout, self.context.message("process.still_running", &[])),
        };
        check.fail(code, &detail, None);
    }

    /// The error to report if it was the limit for the whole check that expired.
    fn total_limit(&self, error: &io::Error) -> Option<FileError> {
        // A host's timer may fire slightly early.
        (error.kind() == ErrorKind::TimedOut && self.remaining() < GRACE / 10).then(|| {
            let total = (self.timeout * TOTAL_TIMEOUTS).as_secs();
            FileError::new(
                ErrorCode::Timeout.code(),
                &self.context.message("process.total_timeout", &[("total", &total)]),
                "",
                None,
            )
        })
    }

    fn diagnose(&mut self, error: &io::Error) -> (ErrorCode, String) {
        match error.kind() {
            ErrorKind::TimedOut => (
                ErrorCode::Timeout,
                self.context.message("process.timeout", &[("each", &self.timeout.as_secs())]),
            ),
            ErrorKind::FileTooLarge => (ErrorCode::BoundExceeded, self.unread()),
            _ => {
                let exit = self.child.wait(GRACE);
                (
                    ErrorCode::MissingReply,
                    exit.map_or_else(|_| error.to_string(), |it| self.describe_exit(it)),
                )
            }
        }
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

    pub(super) fn show_log(&self) {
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
