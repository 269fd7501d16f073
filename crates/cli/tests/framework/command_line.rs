//! Help, usage errors, diagnostics and output, on a host in memory.

use dlq_lab::command::execute;
use dlq_lab::host::{Host, Stream, walk};
use serde_json::Value;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::io::{self, ErrorKind};

const EXPORT: &str = r#"{"Messages":[{"MessageId":"m-1","Body":"{\"id\":\"refund:user@example.com\"}"}]}"#;

/// Every file has the same contents.
#[derive(Default)]
struct MemoryHost<'a> {
    input: &'a str,
    stdout_error: Option<ErrorKind>,
    streams: RefCell<[Vec<u8>; 3]>,
    progress: RefCell<Vec<Option<String>>>,
}

impl Host for MemoryHost<'_> {
    fn now(&self) -> i64 {
        1_773_489_600_000_000
    }

    fn write(&self, stream: Stream, bytes: &[u8]) -> io::Result<()> {
        assert!(!matches!(self.progress.borrow().last(), Some(Some(_))), "output over the progress line");
        self.streams.borrow_mut()[stream as usize].extend(bytes);
        self.stdout_error.filter(|_| stream == Stream::Stdout).map_or(Ok(()), |kind| Err(kind.into()))
    }

    fn progress(&self, message: Option<&str>) {
        self.progress.borrow_mut().push(message.map(str::to_owned));
    }

    fn read(&self, _: Option<&str>, _: usize) -> io::Result<Vec<u8>> {
        Ok(self.input.into())
    }
}

impl MemoryHost<'_> {
    /// The exit status, standard output and standard error.
    fn run(&self, line: &str) -> (u8, String, String) {
        let status = execute(&line.split_whitespace().map(str::to_owned).collect::<Vec<_>>(), self);
        let [_, stdout, stderr] = self.streams.take().map(|bytes| String::from_utf8(bytes).unwrap());
        (status, stdout, stderr)
    }
}

fn run(line: &str, input: &str) -> (u8, String, String) {
    MemoryHost { input, ..MemoryHost::default() }.run(line)
}

fn is_thai(text: &str) -> bool {
    text.contains(|character| ('ก'..='๛').contains(&character))
}

#[test]
fn help_is_translated_including_its_headings() {
    for command in ["", "redrive", "triage", "config", "cron", "check", "completions", "help"] {
        let (status, english, _) = run(&format!("{command} --help"), "");
        assert!(status == 0 && english.contains("Usage: dlq-lab") && !is_thai(&english), "{english}");
        assert_eq!(run(&format!("help {command}"), "").1, english);
        let thai = run(&format!("{command} -h --lang=th"), "").1;
        assert!(thai.contains("วิธีใช้: dlq-lab"), "{thai}");
        assert!(thai.lines().filter(|line| line.ends_with(':')).all(is_thai), "{thai}");
    }
}

#[test]
fn both_languages_have_the_same_keys_and_placeholders() {
    fn shape(value: &Value) -> Value {
        if let Value::Object(members) = value {
            return members.iter().map(|(key, value)| (key, shape(value))).collect();
        }
        let text = value.to_string();
        let names = text.split('{').filter_map(|part| Some(part.split_once('}')?.0));
        names.collect::<BTreeSet<_>>().into_iter().collect()
    }
    let read = |path: &str| shape(&serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap());
    for entry in std::fs::read_dir("messages").unwrap() {
        let path = entry.unwrap().path().display().to_string();
        assert_eq!(read(&path), read(&path.replace(".en.", ".th.")), "{path}");
    }
}

#[test]
fn usage_errors_have_a_code_and_a_next_step_in_both_languages() {
    for (line, code, hint) in [
        ("triag", "no_such_command", "`triage`"),
        ("letters", "no_such_command", "`triage`"),
        ("settings main.tf", "no_such_command", "`config`"),
        ("crontab --json", "no_such_command", "`cron`"),
        ("triage --letter 1", "no_such_option", "`--message`"),
        ("triage --letter=1", "no_such_option", "`--message`"),
        ("config --letter 1", "no_such_option", "--help"),
        ("--json triage", "no_such_command", "--help"),
        ("triage --aproved", "no_such_option", "`--approved`"),
        ("triage --\u{1b}[2J", "no_such_option", "\\u{1b}"),
        ("triage --json=yes", "bad_option", "`--json`"),
        ("triage --approved=maybe", "not_yes_or_no", "`yes`"),
        ("triage --approved=", "not_yes_or_no", "`yes`"),
        ("triage --budget -1", "not_a_number", "4294967295"),
        ("cron --format jsn", "bad_value", "`json`"),
        ("completions", "no_shell", "zsh"),
        ("", "no_command", "triage"),
    ] {
        for language in ["en", "th"] {
            let (status, stdout, stderr) = run(&format!("{line} --lang {language}"), EXPORT);
            assert!(
                stderr.starts_with(&format!("dlq-lab: {code}: ")) && stderr.contains(hint),
                "{line}: {stderr}"
            );
            assert_eq!((status, stdout.as_str(), is_thai(&stderr)), (2, "", language == "th"), "{line}");
        }
    }
    assert!(run("triage --ttl", "").2.starts_with("dlq-lab: no_value: "));
}

#[test]
fn equivalent_spellings_give_the_same_output() {
    for (line, same) in [
        ("--json --json --csv", "--format=json"),
        ("--markdown --csv", "--json --format csv"),
        ("--json --ttl bad --ttl=3d", "--json --ttl 3d"),
        ("--dead --dead=no", "--dead=no"),
        ("--dead=no --dead file", "file --dead=yes"),
        ("--lang fr -- -", ""),
    ] {
        let output = run(&format!("triage --who -me --source --json {line}"), EXPORT);
        assert_eq!(output.0, 1, "{output:?}");
        assert_eq!(output, run(&format!("triage --who=-me --source=--json {same}"), EXPORT), "{line}");
    }
}

#[test]
fn several_files_are_read_and_redaction_can_be_turned_off() {
    assert_eq!(run("triage a.json b.json a.json --csv", EXPORT).1.lines().count(), 3);
    for (flag, is_shown) in [("", false), ("--markdown", false), ("--no-redact", true), ("--csv", true)] {
        let stdout = run(&format!("triage --operation body.id {flag}"), EXPORT).1;
        assert_eq!(stdout.contains("user@example.com"), is_shown, "{stdout}");
    }
}

#[test]
fn every_shell_gets_completions() {
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        let (status, script, _) = run(&format!("completions {shell}"), "");
        assert!(status == 0 && script.contains("triage") && script.contains("max-shift"), "{shell}");
    }
}

#[test]
fn a_closed_pipe_keeps_the_status_but_a_full_disk_is_an_error() {
    for format in ["text", "json", "csv", "markdown"] {
        let run = |kind| {
            let host = MemoryHost { input: EXPORT, stdout_error: Some(kind), ..MemoryHost::default() };
            let (status, _, stderr) = host.run(&format!("triage --format {format}"));
            (status, stderr.contains("cannot_write"))
        };
        assert_eq!([run(ErrorKind::BrokenPipe), run(ErrorKind::StorageFull)], [(1, false), (2, true)]);
    }
}

#[test]
fn only_long_input_shows_progress() {
    for (padding, expected) in [(0, None), (4 << 20, Some("Analyzing 4 MiB…"))] {
        let host = MemoryHost { input: &"#".repeat(padding), ..MemoryHost::default() };
        host.run("cron");
        assert_eq!(host.progress.borrow()[0].as_deref(), expected);
    }
}

#[test]
fn a_missing_capability_is_unsupported() {
    assert_eq!(walk(&MemoryHost::default(), ".").unwrap_err().kind(), ErrorKind::Unsupported);
}
