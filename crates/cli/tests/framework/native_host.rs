//! Files and child processes on the native host. `tests/browser/tools/node-host.spec.ts` covers Node.js.

use dlq_lab::host::{Child, FileKind, Host, NativeHost, walk};
use std::fs;
use std::io::ErrorKind;
use std::os::unix::fs::{PermissionsExt as _, symlink};
use std::time::Duration;

/// Reached only when a test fails.
const TIMEOUT: Duration = Duration::from_mins(1);

fn directory(files: &[(&str, &str)]) -> (tempfile::TempDir, String) {
    let (host, directory) = (NativeHost::default(), tempfile::tempdir().unwrap());
    let root = directory.path().display().to_string();
    for (name, text) in files {
        let path = format!("{root}/{name}");
        host.create_dir_all(path.rsplit_once('/').unwrap().0).unwrap();
        host.write_file(&path, text.as_bytes()).unwrap();
    }
    (directory, root)
}

#[test]
fn reads_stop_at_the_limit() {
    let (_guard, root) = directory(&[("a", "1234")]);
    let read = |path: &str, limit| NativeHost::default().read(Some(path), limit).map_err(|it| it.kind());
    assert_eq!(read(&format!("{root}/a"), 4), Ok(b"1234".to_vec()));
    assert_eq!(read(&format!("{root}/a"), 3), Err(ErrorKind::FileTooLarge));
    assert_eq!(read("/dev/zero", 100_000), Err(ErrorKind::FileTooLarge));
    assert_eq!(read(&root, 3), Err(ErrorKind::IsADirectory));
}

#[test]
fn a_write_replaces_the_file_and_keeps_its_permissions_and_links() {
    let (host, (_guard, root)) = (NativeHost::default(), directory(&[("a", "old")]));
    let (file, link) = (format!("{root}/a"), format!("{root}/link"));
    fs::set_permissions(&file, fs::Permissions::from_mode(0o764)).unwrap();
    symlink("a", &link).unwrap();
    let opened_before = fs::File::open(&file).unwrap();
    host.write_file(&link, b"new").unwrap();
    assert_eq!(std::io::read_to_string(opened_before).unwrap(), "old");
    assert_eq!(fs::read_to_string(&file).unwrap(), "new");
    assert_eq!(fs::metadata(&file).unwrap().permissions().mode() & 0o777, 0o764);
    assert_eq!(host.write_file(&root, b"").unwrap_err().kind(), ErrorKind::IsADirectory);
    assert_eq!(host.read_dir(&root).unwrap().len(), 2);
}

#[test]
fn a_walk_applies_nested_and_parent_gitignore_files() {
    let (_guard, root) = directory(&[
        (".gitignore", "*.tf"),
        ("repo/.git/HEAD", ""),
        ("repo/.gitignore", "\u{feff}*.log\r\nbuild/\r\n/top.tf\r\n/a/secret.tf\r\n[z-a]\r\n"),
        ("repo/top.tf", ""),
        ("repo/a/.gitignore", "!keep.log\n!build/"),
        ("repo/a/build/คิว.tf", ""),
        ("repo/a/drop.log", ""),
        ("repo/a/keep.log", ""),
        ("repo/a/secret.tf", ""),
        ("repo/a/top.tf", ""),
        ("repo/b/keep.log", ""),
        ("repo/build/x.tf", ""),
    ]);
    let repo = format!("{root}/repo/");
    symlink(".", format!("{repo}loop")).unwrap();
    let entries = |path: &str| walk(&NativeHost::default(), &format!("{repo}{path}"));
    let list = |path| entries(path).unwrap().iter().map(|it| it.path.replace(&repo, "")).collect::<Vec<_>>();
    let all = [".gitignore", "a/.gitignore", "a/build/คิว.tf", "a/keep.log", "a/top.tf", "loop"];
    assert_eq!(list(""), all);
    assert_eq!(list("a"), all[1..5]);
    assert_eq!(list("build"), ["build/x.tf"], "a directory that is named is walked");
    assert_eq!(entries("").unwrap().pop().unwrap().kind.unwrap(), FileKind::Symlink);
    assert_eq!(entries("top.tf").unwrap_err().kind(), ErrorKind::NotADirectory);
}

#[test]
fn a_batch_may_be_larger_than_the_pipes() {
    let host = NativeHost::default();
    let mut child = Child::spawn(&host, "cat", &[]).unwrap();
    let lines: Vec<_> = (0..50_000).map(|number| format!("บรรทัด {number}")).collect();
    child.send(&lines);
    assert_eq!(child.receive(7, TIMEOUT).unwrap(), lines[..7]);
    assert_eq!(child.receive(lines.len() - 7, TIMEOUT).unwrap(), lines[7..]);
    assert_eq!(child.wait(TIMEOUT).unwrap(), Some(0));
}

#[test]
fn an_early_exit_keeps_the_output_and_the_status() {
    let host = NativeHost::default();
    let script = r"printf 'a\r\nb'; yes | head -c 200000 >&2; echo failed >&2; exit 3";
    let mut child = Child::spawn(&host, "sh", &["-c", script]).unwrap();
    child.send(&["x".repeat(1 << 20)]);
    assert_eq!(child.receive(3, TIMEOUT).unwrap_err().kind(), ErrorKind::UnexpectedEof);
    assert_eq!(child.unread(), b"a\r\nb");
    assert_eq!(child.receive(2, TIMEOUT).unwrap(), ["a", "b"]);
    assert!(child.stderr().ends_with(b"failed\n") && child.stderr().len() == 64 << 10);
    assert_eq!(child.wait(TIMEOUT).unwrap(), Some(3));
    assert_eq!(Child::spawn(&host, "./no-such-program", &[]).err().unwrap().kind(), ErrorKind::NotFound);
}

#[test]
fn a_hung_process_times_out_and_is_killed() {
    let host = NativeHost::default();
    for hang in ["exec sleep 600", "exec sleep 600 >&- 2>&-", "exec yes >&2"] {
        let mut child = Child::spawn(&host, "sh", &["-c", &format!("echo $$; {hang}")]).unwrap();
        let probe = format!("kill -0 {}", child.receive(1, TIMEOUT).unwrap()[0]);
        let is_running =
            || Child::spawn(&host, "sh", &["-c", &probe]).unwrap().wait(TIMEOUT).unwrap() == Some(0);
        assert_eq!(child.receive(1, Duration::from_millis(20)).unwrap_err().kind(), ErrorKind::TimedOut);
        assert!(is_running());
        child.kill();
        assert!(!is_running());
    }
}

#[test]
fn endless_output_is_cut_off() {
    let host = NativeHost::default();
    let mut child = Child::spawn(&host, "yes", &[""]).unwrap();
    assert_eq!(child.wait(TIMEOUT).unwrap_err().kind(), ErrorKind::FileTooLarge);
}
