//! A file or directory that cannot be opened makes the check incomplete. The host is in memory, because root can open anything.

use super::CLEAN;
use dlq_lab::command::execute;
use dlq_lab::host::{FileKind, Host, Stream};
use std::cell::RefCell;
use std::io::{self, ErrorKind};

/// A directory with a clean `main.tf`, and one entry that cannot be opened.
struct Locked {
    entry: (&'static str, FileKind),
    output: RefCell<Vec<u8>>,
}

impl Locked {
    fn error(&self, path: &str) -> io::Error {
        if path.contains(self.entry.0) { ErrorKind::PermissionDenied } else { ErrorKind::NotFound }.into()
    }
}

impl Host for Locked {
    fn now(&self) -> i64 {
        0
    }

    fn write(&self, _: Stream, bytes: &[u8]) -> io::Result<()> {
        self.output.borrow_mut().extend(bytes);
        Ok(())
    }

    fn read(&self, path: Option<&str>, _: usize) -> io::Result<Vec<u8>> {
        let path = path.unwrap();
        if path.ends_with("main.tf") { Ok(CLEAN.into()) } else { Err(self.error(path)) }
    }

    fn canonicalize(&self, path: &str) -> io::Result<String> {
        if path == "." { Ok("/shop".to_owned()) } else { Err(ErrorKind::NotFound.into()) }
    }

    fn read_dir(&self, path: &str) -> io::Result<Vec<(String, FileKind)>> {
        let entries = [("main.tf", FileKind::File), self.entry].map(|(name, kind)| (name.to_owned(), kind));
        if matches!(path, "." | "./") { Ok(entries.into()) } else { Err(self.error(path)) }
    }
}

fn run(entry: (&'static str, FileKind), flags: &str) -> (u8, String) {
    let host = Locked { entry, output: RefCell::default() };
    let arguments: Vec<_> = format!("config . {flags}").split_whitespace().map(str::to_owned).collect();
    (execute(&arguments, &host), String::from_utf8(host.output.take()).unwrap())
}

#[test]
fn what_cannot_be_opened_is_named_and_is_never_clean() {
    for entry in [("queues.tf", FileKind::File), ("private", FileKind::Directory)] {
        let (status, text) = run(entry, "");
        assert!(status == 0 && text.contains("incomplete") && !text.contains("dlq-lab:"), "{text}");
        assert!(text.contains(&format!("{}: Not checked", entry.0)), "{text}");
        assert!(run(entry, "--json").1.contains(r#""code": "cannot_read""#));
        assert_eq!(run(entry, "--strict").0, 1);
        assert_eq!(run(entry, &format!("--strict --exclude {}", entry.0)).0, 0);
        let (status, text) = run(entry, "--exclude main.tf");
        assert!(status == 2 && text.contains(entry.0), "{text}");
    }
    assert_eq!(run(("test_jobs.py", FileKind::File), "--strict").0, 0);
}
