//! Runs the `dlq-lab` command on a host that JavaScript provides (`web/src/entries/engine/node/host.ts`).

#![expect(
    clippy::cast_possible_truncation,
    clippy::cast_precision_loss,
    reason = "times and offsets are integers below 2^53"
)]

use dlq_lab::command::execute_with_commit;
use dlq_lab::host::{FileKind, Host, Process, ProcessEvent, Stream};
use js_sys::Uint8Array;
use std::io::{self, ErrorKind};
use std::time::Duration;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// The JavaScript counterpart of [`Host`].
    pub type NodeHost;
    #[wasm_bindgen(method)]
    fn now(this: &NodeHost) -> f64;
    #[wasm_bindgen(method, catch)]
    fn write(this: &NodeHost, descriptor: u8, bytes: &[u8]) -> Result<(), SystemError>;
    #[wasm_bindgen(method, js_name = isTerminal)]
    fn is_terminal(this: &NodeHost, descriptor: u8) -> bool;
    #[wasm_bindgen(method)]
    fn progress(this: &NodeHost, message: Option<&str>);
    #[wasm_bindgen(method, js_name = deferInterrupts)]
    fn defer_interrupts(this: &NodeHost, is_deferred: bool);
    #[wasm_bindgen(method, js_name = isInterrupted)]
    fn is_interrupted(this: &NodeHost) -> bool;
    #[wasm_bindgen(method)]
    fn env(this: &NodeHost, name: &str) -> Option<String>;
    #[wasm_bindgen(method, js_name = zoneOffsets)]
    fn zone_offsets(this: &NodeHost, name: &str, from: f64, to: f64) -> Option<Vec<f64>>;
    #[wasm_bindgen(method, catch)]
    fn read(this: &NodeHost, path: Option<&str>, max_bytes: usize) -> Result<Uint8Array, SystemError>;
    #[wasm_bindgen(method, catch, js_name = readLine)]
    fn read_line(this: &NodeHost) -> Result<Uint8Array, SystemError>;
    #[wasm_bindgen(method, catch, js_name = readDir)]
    fn read_dir(this: &NodeHost, path: &str) -> Result<Vec<Dirent>, SystemError>;
    #[wasm_bindgen(method, catch)]
    fn canonicalize(this: &NodeHost, path: &str) -> Result<String, SystemError>;
    #[wasm_bindgen(method, catch, js_name = writeFile)]
    fn write_file(this: &NodeHost, path: &str, bytes: &[u8]) -> Result<(), SystemError>;
    #[wasm_bindgen(method, catch, js_name = writePrivateFile)]
    fn write_private_file(this: &NodeHost, path: &str, bytes: &[u8]) -> Result<(), SystemError>;
    #[wasm_bindgen(method, catch, js_name = createDirAll)]
    fn create_dir_all(this: &NodeHost, path: &str) -> Result<(), SystemError>;
    #[wasm_bindgen(method, catch)]
    fn spawn(this: &NodeHost, program: &str, args: Vec<String>) -> Result<SyncProcess, SystemError>;

    type Dirent;
    #[wasm_bindgen(method, getter)]
    fn name(this: &Dirent) -> String;
    #[wasm_bindgen(method, js_name = isFile)]
    fn is_file(this: &Dirent) -> bool;
    #[wasm_bindgen(method, js_name = isDirectory)]
    fn is_directory(this: &Dirent) -> bool;
    #[wasm_bindgen(method, js_name = isSymbolicLink)]
    fn is_symlink(this: &Dirent) -> bool;

    type SyncProcess;
    #[wasm_bindgen(method)]
    fn write(this: &SyncProcess, bytes: Vec<u8>);
    #[wasm_bindgen(method, js_name = closeStdin)]
    fn close_stdin(this: &SyncProcess);
    #[wasm_bindgen(method, catch, js_name = nextEvent)]
    fn next_event(this: &SyncProcess, timeout_ms: f64) -> Result<ChildEvent, SystemError>;
    #[wasm_bindgen(method)]
    fn kill(this: &SyncProcess);

    type ChildEvent;
    #[wasm_bindgen(method, getter)]
    fn kind(this: &ChildEvent) -> String;
    #[wasm_bindgen(method, getter)]
    fn bytes(this: &ChildEvent) -> Vec<u8>;
    #[wasm_bindgen(method, getter)]
    fn status(this: &ChildEvent) -> Option<i32>;

    type SystemError;
    #[wasm_bindgen(method, getter)]
    fn code(this: &SystemError) -> Option<String>;
    #[wasm_bindgen(method, getter)]
    fn message(this: &SystemError) -> String;
}

/// Runs the command and returns its exit status. `--version` names `commit`, unless that is empty.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "wasm-bindgen passes an array of strings by value")]
pub fn command(args: Vec<String>, host: NodeHost, commit: &str) -> u8 {
    execute_with_commit(&args, &HostAdapter(host), commit)
}

impl From<SystemError> for io::Error {
    fn from(error: SystemError) -> Self {
        let kind = match error.code().unwrap_or_default().as_str() {
            "EACCES" | "EPERM" => ErrorKind::PermissionDenied,
            "EEXIST" => ErrorKind::AlreadyExists,
            "EFBIG" => ErrorKind::FileTooLarge,
            "EINVAL" => ErrorKind::InvalidInput,
            "EISDIR" => ErrorKind::IsADirectory,
            "ENOENT" => ErrorKind::NotFound,
            "ENOSPC" => ErrorKind::StorageFull,
            "ENOTDIR" => ErrorKind::NotADirectory,
            "ECONNRESET" => ErrorKind::ConnectionReset,
            "EPIPE" | "EOF" => ErrorKind::BrokenPipe,
            "ETIMEDOUT" => ErrorKind::TimedOut,
            _ => ErrorKind::Other,
        };
        io::Error::new(kind, error.message())
    }
}

struct HostAdapter(NodeHost);

impl Host for HostAdapter {
    fn now(&self) -> i64 {
        self.0.now() as i64
    }

    fn write(&self, stream: Stream, bytes: &[u8]) -> io::Result<()> {
        Ok(self.0.write(stream as u8, bytes)?)
    }

    fn is_terminal(&self, stream: Stream) -> bool {
        self.0.is_terminal(stream as u8)
    }

    fn progress(&self, message: Option<&str>) {
        self.0.progress(message);
    }

    fn defer_interrupts(&self, is_deferred: bool) {
        self.0.defer_interrupts(is_deferred);
    }

    fn is_interrupted(&self) -> bool {
        self.0.is_interrupted()
    }

    fn env(&self, name: &str) -> Option<String> {
        self.0.env(name)
    }

    fn zone_offsets(&self, name: &str, from: i64, to: i64) -> Option<Vec<(i64, i32)>> {
        let flat = self.0.zone_offsets(name, from as f64, to as f64)?;
        Some(flat.as_chunks().0.iter().map(|&[since, offset]| (since as i64, offset as i32)).collect())
    }

    fn read(&self, path: Option<&str>, max_bytes: usize) -> io::Result<Vec<u8>> {
        Ok(self.0.read(path, max_bytes)?.to_vec())
    }

    fn read_line(&self) -> io::Result<Vec<u8>> {
        Ok(self.0.read_line()?.to_vec())
    }

    fn read_dir(&self, path: &str) -> io::Result<Vec<(String, FileKind)>> {
        let kind = |entry: &Dirent| match entry {
            it if it.is_file() => FileKind::File,
            it if it.is_directory() => FileKind::Directory,
            it if it.is_symlink() => FileKind::Symlink,
            _ => FileKind::Other,
        };
        Ok(self.0.read_dir(path)?.iter().map(|entry| (entry.name(), kind(entry))).collect())
    }

    fn canonicalize(&self, path: &str) -> io::Result<String> {
        Ok(self.0.canonicalize(path)?)
    }

    fn write_file(&self, path: &str, bytes: &[u8]) -> io::Result<()> {
        Ok(self.0.write_file(path, bytes)?)
    }

    fn write_private_file(&self, path: &str, bytes: &[u8]) -> io::Result<()> {
        Ok(self.0.write_private_file(path, bytes)?)
    }

    fn create_dir_all(&self, path: &str) -> io::Result<()> {
        Ok(self.0.create_dir_all(path)?)
    }

    fn spawn(&self, program: &str, arguments: &[&str]) -> io::Result<Box<dyn Process>> {
        let arguments = arguments.iter().copied().map(str::to_owned).collect();
        Ok(Box::new(ProcessAdapter(self.0.spawn(program, arguments)?)))
    }
}

struct ProcessAdapter(SyncProcess);

impl Process for ProcessAdapter {
    fn write(&mut self, bytes: Vec<u8>) {
        self.0.write(bytes);
    }

    fn close_stdin(&mut self) {
        self.0.close_stdin();
    }

    fn next_event(&mut self, timeout: Duration) -> io::Result<ProcessEvent> {
        let event = self.0.next_event(timeout.as_secs_f64() * 1000.0)?;
        Ok(match event.kind().as_str() {
            "stdout" => ProcessEvent::Stdout(event.bytes()),
            "stderr" => ProcessEvent::Stderr(event.bytes()),
            _ => ProcessEvent::Exit(event.status()),
        })
    }
}

impl Drop for ProcessAdapter {
    fn drop(&mut self) {
        self.0.kill();
    }
}
