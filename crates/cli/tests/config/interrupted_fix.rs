//! Ctrl+C during `--fix`.

use super::{CLEAN, Repository, SLOW_CONSUMER};
use dlq_lab::host::{FileKind, Host, NativeHost, Stream};
use std::cell::{Cell, RefCell};
use std::io;

/// Real files, and a user who presses Ctrl+C once this many are written.
#[derive(Default)]
struct Interrupting {
    native: NativeHost,
    writes_left: Cell<usize>,
    is_deferred: Cell<bool>,
    output: RefCell<Vec<u8>>,
}

impl Host for Interrupting {
    fn now(&self) -> i64 {
        0
    }

    fn write(&self, _: Stream, bytes: &[u8]) -> io::Result<()> {
        self.output.borrow_mut().extend(bytes);
        Ok(())
    }

    fn defer_interrupts(&self, is_deferred: bool) {
        self.is_deferred.set(is_deferred);
    }

    fn is_interrupted(&self) -> bool {
        self.writes_left.get() == 0
    }

    fn read(&self, path: Option<&str>, max_bytes: usize) -> io::Result<Vec<u8>> {
        self.native.read(path, max_bytes)
    }

    fn read_dir(&self, path: &str) -> io::Result<Vec<(String, FileKind)>> {
        self.native.read_dir(path)
    }

    fn canonicalize(&self, path: &str) -> io::Result<String> {
        self.native.canonicalize(path)
    }

    fn write_file(&self, path: &str, bytes: &[u8]) -> io::Result<()> {
        assert!(self.is_deferred.get(), "Ctrl+C would leave a temporary file");
        self.writes_left.set(self.writes_left.get().saturating_sub(1));
        self.native.write_file(path, bytes)
    }
}

#[test]
fn it_says_what_was_fixed_and_the_same_command_fixes_the_rest() {
    let project = format!("{CLEAN}\n{SLOW_CONSUMER}");
    let names = ["a/main.tf", "b/main.tf", "c/main.tf"];
    let repository = Repository::new(&names.map(|name| (name, project.as_str())));
    let is_fixed = || names.map(|name| repository.read(name) != project.as_bytes());

    let host = Interrupting { writes_left: 1.into(), ..Interrupting::default() };
    let root = repository.path("").display().to_string();
    let status = dlq_lab::command::execute(&["config".into(), root, "--fix".into()], &host);
    let output = String::from_utf8(host.output.take()).unwrap();
    assert_eq!((status, host.is_deferred.get()), (130, false), "{output}");
    assert!(output.contains("a/main.tf\ndlq-lab: interrupted: Fixed 1 of 3 files. Run the same"), "{output}");
    assert_eq!(is_fixed(), [true, false, false]);
    repository.run(". --fix").assert_prints(0, &["Fixed b/main.tf\nFixed c/main.tf", "No issues found"]);
    assert_eq!(is_fixed(), [true; 3]);
}
