//! Benchmarks `dlq-lab triage --csv` against `jq -c .` on small SQS messages. Results and memory are asserted; times are only printed.
#![allow(
    clippy::disallowed_types,
    clippy::disallowed_methods,
    reason = "a benchmark needs a clock and files"
)]

use md5::{Digest as _, Md5};
use std::fs::{self, File};
use std::io::{self, BufRead as _, BufReader, BufWriter, ErrorKind, Write as _};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

const ARGUMENTS: &str = "triage --csv --now 2026-03-14T12:00:00Z --operation body.operation_id --ttl 3d --budget 1 \
    --redrives 0 --who on-call --source INC-1 --approved --fixed --schema-supported --effect-known";

fn main() -> io::Result<()> {
    let (messages, runs) =
        if std::env::args().any(|it| it == "--smoke") { (2_000, 1) } else { (1_000_000, 3) };
    let export = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("export-{}.json", std::process::id()));
    generate(&export, messages)?;
    let size = fs::metadata(&export)?.len() / 1_000_000;
    let mut triage = Command::new(env!("CARGO_BIN_EXE_dlq-lab"));
    triage.args(ARGUMENTS.split_whitespace()).arg(&export);

    let (budget, peak) = (3 * size + 50, verify(&mut triage, messages)?);
    let memory = peak.map_or_else(|| "not measured".to_owned(), |it| format!("{it} MB"));
    println!("triage to CSV: {messages} messages, {size} MB; peak memory {memory} (budget: {budget})");
    assert!(peak.is_none_or(|it| it <= budget));

    let ours = best_time(runs, &mut triage)?;
    match best_time(runs, Command::new("jq").args(["-c", "."]).arg(&export)) {
        Ok(jq) => println!(
            "triage to CSV: {ours:.2?}, jq {jq:.2?}: {:.2} times as fast (budget: 2)",
            jq.div_duration_f64(ours)
        ),
        Err(error) if error.kind() == ErrorKind::NotFound => {
            println!("triage to CSV: {ours:.2?}; jq is not on the PATH");
        }
        Err(error) => return Err(error),
    }
    fs::remove_file(export)
}

fn generate(export: &Path, messages: u64) -> io::Result<()> {
    let mut file = BufWriter::new(File::create(export)?);
    for number in 0..messages {
        // Multiplying by a prime shuffles the IDs, so that finding duplicates cannot profit from their order.
        let body = format!(
            r#"{{"operation_id":"op-{}","type":"invoice.create","cents":{number}}}"#,
            number * 7919 % messages
        );
        let message = serde_json::json!({
            "MessageId": format!("m-{number}"),
            "MD5OfBody": format!("{:032x}", u128::from_be_bytes(Md5::digest(&body).into())),
            "Body": body,
            "Attributes": {
                "SentTimestamp": (1_773_480_000_000 + number).to_string(),
                "ApproximateReceiveCount": "4",
                "DeadLetterQueueSourceArn": "arn:aws:sqs:eu-west-1:000000000000:orders",
            },
        });
        writeln!(file, "{message}")?;
    }
    file.flush()
}

/// Checks that every message can be redriven. Returns the peak resident set size in MB, which only Linux reports.
fn verify(triage: &mut Command, messages: u64) -> io::Result<Option<u64>> {
    let mut child = triage.stdout(Stdio::piped()).spawn()?;
    let (mut redrives, mut peak) = (0, None);
    for row in BufReader::new(child.stdout.take().expect("it is piped")).lines() {
        redrives += u64::from(row?.contains("\"REDRIVE\""));
        if redrives.is_multiple_of(1_000) {
            let status = fs::read_to_string(format!("/proc/{}/status", child.id())).unwrap_or_default();
            let kibibytes = status
                .split_once("VmHWM:")
                .and_then(|(_, it)| it.split_whitespace().next()?.parse::<u64>().ok());
            peak = peak.max(kibibytes.map(|it| it * 1024 / 1_000_000));
        }
    }
    assert!(child.wait()?.success());
    assert_eq!(redrives, messages);
    Ok(peak)
}

fn best_time(runs: u32, command: &mut Command) -> io::Result<Duration> {
    (0..runs).try_fold(Duration::MAX, |best, _| {
        let start = Instant::now();
        assert!(command.stdout(Stdio::null()).status()?.success());
        Ok(best.min(start.elapsed()))
    })
}
