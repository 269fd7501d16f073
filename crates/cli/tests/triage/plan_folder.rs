//! A plan's folder is private and ignored by Git, and the same command finishes an interrupted plan.

use super::operation_ids::{ALL, sqs};
use serde_json::json;
use std::fs::{self, File};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use tempfile::TempDir;

fn export(folder: &Path, count: usize) {
    let line = |number| sqs(number, &json!({"operation_id": format!("op-{number}")})).to_string();
    fs::write(folder.join("export.json"), (0..count).map(line).collect::<Vec<_>>().join("\n")).unwrap();
}

/// The command that writes `plan/`, under umask 022.
fn triage(folder: &Path) -> Command {
    let mut command = Command::new("sh");
    command.current_dir(folder).args(["-c", r#"umask 022; exec "$0" "$@""#, env!("CARGO_BIN_EXE_dlq-lab")]);
    command.args(
        format!("triage export.json --operation body.operation_id {ALL} --plan plan").split_whitespace(),
    );
    command
}

#[track_caller]
fn assert_ends(output: &Output, status: i32, phrase: &str) {
    let text = String::from_utf8_lossy(&output.stderr);
    assert_eq!((output.status.code(), text.contains(phrase)), (Some(status), true), "{text}");
}

fn paths_below(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().map(|entry| entry.unwrap().path());
    entries.flat_map(|path| paths_below(&path).into_iter().chain([path])).collect()
}

#[test]
fn no_other_user_can_read_a_plan_and_git_does_not_offer_it() {
    for exists in [false, true] {
        let folder = TempDir::new().unwrap();
        let plan = folder.path().join("plan");
        export(folder.path(), 3);
        if exists {
            fs::create_dir(&plan).unwrap();
        }
        assert_ends(&triage(folder.path()).output().unwrap(), 0, "3 to redrive");
        for path in paths_below(&plan).into_iter().chain((!exists).then_some(plan)) {
            assert_eq!(path.metadata().unwrap().permissions().mode() & 0o077, 0, "{}", path.display());
        }
        let mut git = Command::new("sh");
        git.env_clear().env("PATH", std::env::var_os("PATH").unwrap()).current_dir(&folder);
        let status = git.args(["-c", "git init --quiet && git status --porcelain"]).output().unwrap();
        assert_eq!(String::from_utf8_lossy(&status.stdout), "?? export.json\n");
    }
}

#[test]
fn a_folder_with_the_users_own_gitignore_or_bodies_is_not_free() {
    for name in [".gitignore", "bodies/000001.bin"] {
        let folder = TempDir::new().unwrap();
        let file = folder.path().join("plan").join(name);
        export(folder.path(), 1);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(&file, "target\n").unwrap();
        assert_ends(&triage(folder.path()).output().unwrap(), 2, "plan_exists");
        assert_eq!(fs::read_to_string(file).unwrap(), "target\n");
    }
}

/// A folder whose plan of four messages got Ctrl+C at its second body.
fn interrupted() -> TempDir {
    let folder = TempDir::new().unwrap();
    export(folder.path(), 4);
    // The command reads an earlier body before it replaces it, so a named pipe there stops it at a known place.
    let pipe = folder.path().join("plan/bodies/000002.bin");
    fs::create_dir_all(pipe.parent().unwrap()).unwrap();
    fs::write(folder.path().join("plan/.gitignore"), "*\n").unwrap();
    assert!(Command::new("mkfifo").arg(&pipe).status().unwrap().success());
    let child = triage(folder.path()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let writer = File::options().write(true).open(&pipe).unwrap();
    assert!(
        Command::new("sh").arg("-c").arg(format!("kill -INT {}", child.id())).status().unwrap().success()
    );
    drop(writer);
    assert_ends(
        &child.wait_with_output().unwrap(),
        130,
        "`plan` has 2 of the message bodies, but no plan yet",
    );
    folder
}

#[test]
fn ctrl_c_says_what_was_written_and_the_same_command_finishes_the_plan() {
    let (resumed, whole) = (interrupted(), TempDir::new().unwrap());
    assert_eq!(paths_below(&resumed.path().join("plan")).len(), 4, "no temporary file is left");
    export(whole.path(), 4);
    let files = |folder: &TempDir| {
        assert_ends(&triage(folder.path()).output().unwrap(), 0, "4 to redrive");
        let mut paths = paths_below(folder.path());
        paths.sort();
        paths.into_iter().map(|path| fs::read(path).ok()).collect::<Vec<_>>()
    };
    assert_eq!(files(&resumed), files(&whole));
}

#[test]
fn a_plan_is_not_written_beside_the_bodies_of_another() {
    let folder = interrupted();
    export(folder.path(), 1);
    assert_ends(&triage(folder.path()).output().unwrap(), 2, "plan_exists");
    assert!(!folder.path().join("plan/plan.json").exists());
}
