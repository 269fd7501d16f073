//! Benchmarks how the queue config checker and the cron analyzer scale. Results and memory are asserted; times are only printed.
//!
//! This is a separate binary, because peak memory is measured per process.
#![allow(
    clippy::disallowed_types,
    clippy::disallowed_methods,
    reason = "a benchmark needs a clock and files"
)]

use config::{Analysis, Input, Options, analyze, apply_fixes, is_candidate, is_relevant, referenced_files};
use serde_json::json;
use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};

const MAX_MEMORY_MB: u64 = 200;

/// The files of one service, and whether each defines a queue. `ID`, `SECONDS` and `COUNT` vary between services.
const SERVICE: [(&str, bool, &str); 10] = [
    ("orders.yaml", true, TEMPLATE),
    ("billing.yaml", true, TEMPLATE),
    ("infra/main.tf", true, TERRAFORM),
    ("infra/variables.tf", false, "variable \"timeout\" {\n  default = SECONDS\n}\n"),
    (
        "worker/app.py",
        true,
        "from celery import Celery\n\napp = Celery('appID', broker='redis://localhost')\n\
                             app.conf.task_acks_late = True\napp.conf.task_time_limit = SECONDS\n",
    ),
    (
        "web/queue.ts",
        true,
        "import { Queue } from 'bullmq';\n\nexport const mail = new Queue('mailID', {\n  \
                            defaultJobOptions: { attempts: COUNT, removeOnFail: true },\n});\n",
    ),
    (
        "app/jobs/mail.rb",
        true,
        "class MailID\n  include Sidekiq::Job\n  sidekiq_options retry: COUNT, dead: false\nend\n",
    ),
    (
        "rabbitmq.json",
        true,
        r#"{"rabbitmq_version": "4.1.0", "policies": [],
        "queues": [{"name": "qID", "durable": true, "arguments": {"x-queue-type": "quorum"}}]}"#,
    ),
    (
        "sink.properties",
        true,
        "name=sinkID\nconnector.class=FileStreamSink\ntopics=orders\nerrors.tolerance=all\n",
    ),
    ("web/package.json", false, r#"{"name": "serviceID", "private": true}"#),
];

const TEMPLATE: &str = r#"AWSTemplateFormatVersion: "2010-09-09"
Parameters:
  Role:
    Type: String
Resources:
  QueueID:
    Type: AWS::SQS::Queue
    Properties:
      VisibilityTimeout: SECONDS
      RedrivePolicy:
        deadLetterTargetArn: !GetAtt Dlq.Arn
        maxReceiveCount: COUNT
  Dlq:
    Type: AWS::SQS::Queue
    Properties:
      MessageRetentionPeriod: 86400
  Consumer:
    Type: AWS::Lambda::Function
    Properties:
      PackageType: Image
      Code:
        ImageUri: consumer:ID
      Role: !Ref Role
      Timeout: 30
  Mapping:
    Type: AWS::Lambda::EventSourceMapping
    Properties:
      EventSourceArn: !GetAtt QueueID.Arn
      FunctionName: !Ref Consumer
      BatchSize: COUNT
"#;

const TERRAFORM: &str = r#"resource "aws_sqs_queue" "jobs" {
  name                       = "jobsID"
  visibility_timeout_seconds = 120
}

resource "aws_lambda_function" "worker" {
  function_name = "workerID"
  timeout       = var.timeout
}

resource "aws_lambda_event_source_mapping" "jobs" {
  event_source_arn = aws_sqs_queue.jobs.arn
  function_name    = aws_lambda_function.worker.arn
  batch_size       = COUNT
}
"#;

fn main() -> io::Result<()> {
    let is_smoke = std::env::args().any(|it| it == "--smoke");
    let (sizes, templates, runs) = if is_smoke { ([10, 100], 2, 1) } else { ([1_000, 10_000], 200, 3) };
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("config-{}", std::process::id()));
    let (mut times, mut paths) = (Vec::new(), Vec::new());
    for files in sizes {
        let services = files / SERVICE.len();
        paths = generate(&root, services)?;
        let queues = services * SERVICE.iter().filter(|(_, has_queue, _)| *has_queue).count();
        let time = best_time(runs, queues, || check(&walk(&root)?))?;
        let peak = peak_memory_mb();
        let memory = peak.map_or_else(|| "not measured".to_owned(), |it| format!("{it} MB"));
        println!(
            "config tree: {files} files, {queues} queues in {} ms; peak memory {memory}",
            time.as_millis()
        );
        assert!(peak.is_none_or(|it| it < MAX_MEMORY_MB), "the budget is {MAX_MEMORY_MB} MB");
        times.push(time);
    }
    println!("config tree: 10 times the files take {:.1} times as long", times[1].div_duration_f64(times[0]));
    let queues = if is_smoke { [2, 20] } else { [20, 200] };
    let [small, large] = queues.map(|it| best_time(runs, it, || check_imports(100 * it, it)));
    let (small, large) = (small?, large?);
    println!(
        "config imports: {} queues in {} ms; 10 times the input takes {:.1} times as long (budget: 15)",
        queues[1],
        large.as_millis(),
        large.div_duration_f64(small)
    );
    let (queues, jobs) = if is_smoke { (2, 2) } else { (100, 200) };
    print_growth("config unsafe RabbitMQ fixes", runs, queues, fix_rabbitmq)?;
    print_growth("cron text report", runs, jobs, report_crontab)?;
    paths.retain(|path| path.extension().is_some_and(|it| it == "yaml"));
    paths.truncate(templates);
    let ours = best_time(runs, templates, || check(&paths))?;
    // Subtract cfn-lint's startup time of several seconds, which would inflate the ratio.
    let startup = if is_smoke { None } else { cfn_lint(&paths[..1])? };
    match cfn_lint(&paths)?.map(|it| it.saturating_sub(startup.unwrap_or_default())) {
        Some(theirs) => println!(
            "config tree: {templates} templates in {} ms, cfn-lint in {} ms: {:.0} times as fast (budget: 50)",
            ours.as_millis(),
            theirs.as_millis(),
            theirs.div_duration_f64(ours)
        ),
        None => println!("config tree: cfn-lint is not on the PATH, so it was not compared"),
    }
    fs::remove_dir_all(root)
}

fn generate(root: &Path, services: usize) -> io::Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for service in 0..services {
        for (name, _, text) in SERVICE {
            let path = root.join(format!("service{service}/{name}"));
            let text = text
                .replace("ID", &paths.len().to_string())
                .replace("SECONDS", &(30 + paths.len() * 7 % 600).to_string())
                .replace("COUNT", &(1 + service % 10).to_string());
            fs::create_dir_all(path.parent().unwrap_or(root))?;
            fs::write(&path, text)?;
            paths.push(path);
        }
    }
    Ok(paths)
}

fn walk(directory: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for entry in fs::read_dir(directory)? {
        let entry = entry?;
        paths.extend(if entry.file_type()?.is_dir() { walk(&entry.path())? } else { vec![entry.path()] });
    }
    Ok(paths)
}

/// Reads, filters and analyzes files as the CLI does.
fn check(paths: &[PathBuf]) -> io::Result<Analysis> {
    let (mut files, mut options) = (Vec::new(), Options::default());
    for name in paths.iter().filter_map(|it| it.to_str()).filter(|it| is_candidate(it)) {
        let bytes = fs::read(name)?;
        if is_relevant(&Input::new(name, &bytes)) {
            options.discovered.insert(name.to_owned());
            files.push((name, bytes));
        }
    }
    let inputs: Vec<_> = files.iter().map(|(name, bytes)| Input::new(name, bytes)).collect();
    analyze(&inputs, &options).map_err(io::Error::other)
}

/// Analyzes BullMQ queues that all import from one large file of constants.
fn check_imports(constants: usize, queues: usize) -> io::Result<Analysis> {
    let shared = (0..constants).map(|it| format!("export const C{it} = {};", it + 100_000));
    let shared = shared.collect::<Vec<_>>().join("\n");
    let queue = |it: usize| {
        let text = format!(
            "import {{ Queue }} from 'bullmq';\nimport {{ C{it}, C{next} }} from './constants';\n\
            new Queue('q{it}', {{ defaultJobOptions: {{ attempts: C{it}, removeOnFail: {{ age: C{next} }} }} }});\n",
            next = it + 1
        );
        (format!("queue{it}.ts"), text)
    };
    let files: Vec<_> = (0..queues).map(queue).collect();
    let mut inputs: Vec<_> = files.iter().map(|(name, text)| Input::new(name, text.as_bytes())).collect();
    assert_eq!(referenced_files(&inputs, &["constants.ts"]), ["constants.ts"]);
    inputs.push(Input::new("constants.ts", shared.as_bytes()));
    let mut options = Options::default();
    options.discovered.extend(inputs.iter().map(|it| it.name.to_owned()));
    analyze(&inputs, &options).map_err(io::Error::other)
}

/// Adds a policy and a DLQ for each queue in a minified export, as `dlq-lab config --fix --unsafe-fixes` does.
fn fix_rabbitmq(queues: usize) -> io::Result<()> {
    let arguments = json!({"x-queue-type": "quorum", "x-message-ttl": 60_000});
    let queue = |it| json!({"name": format!("orders.{it}"), "durable": true, "arguments": arguments});
    let export = json!({
        "rabbitmq_version": "4.1.0",
        "policies": [{"name": "all", "pattern": ".*", "definition": {"max-length": 1000}}],
        "queues": (0..queues).map(queue).collect::<Vec<_>>(),
        "exchanges": [],
        "bindings": [],
    });
    let mut options = Options::default();
    (options.unsafe_fixes, options.omit_applied_previews) = (true, true);
    let fixed = apply_fixes(&[Input::new("rabbitmq.json", export.to_string().as_bytes())], &options);
    assert_eq!(fixed.map_err(io::Error::other)?.applied.len(), queues);
    Ok(())
}

/// Writes the text report of a crontab whose jobs all start together, each with a diagnostic.
fn report_crontab(jobs: usize) -> io::Result<()> {
    let lines: Vec<_> =
        (0..jobs).map(|it| format!("0 2 * * * /usr/bin/สำรองข้อมูล {it} $(date +%F)\n")).collect();
    let text = lines.concat();
    let mut options = cron::Options::default();
    options.week = Some("2026-06-03".into());
    let analysis = cron::analyze(&[Input::new("crontab", text.as_bytes())], &options, &|_, _, _| None)
        .map_err(io::Error::other)?;
    assert_eq!(analysis.jobs.len(), jobs);
    assert!(analysis.files[0].diagnostics.len() >= jobs);
    report::cron::write(&analysis, report::Format::Text, &report::Options::default(), &mut Vec::new())
}

/// Prints how much longer `work` takes for 10 times the size.
fn print_growth(title: &str, runs: u32, size: usize, work: fn(usize) -> io::Result<()>) -> io::Result<()> {
    let [small, large] = [size, 10 * size].map(|size| {
        (0..runs).try_fold(Duration::MAX, |best, _| {
            let start = Instant::now();
            work(size).map(|()| best.min(start.elapsed()))
        })
    });
    let (small, large) = (small?, large?);
    println!(
        "{title}: {} in {} ms; 10 times the input takes {:.1} times as long (budget: 15)",
        10 * size,
        large.as_millis(),
        large.div_duration_f64(small)
    );
    Ok(())
}

fn best_time(runs: u32, queues: usize, work: impl Fn() -> io::Result<Analysis>) -> io::Result<Duration> {
    let mut best = Duration::MAX;
    for _ in 0..runs {
        let start = Instant::now();
        let analysis = work()?;
        best = best.min(start.elapsed());
        assert_eq!(analysis.errors, []);
        assert_eq!(analysis.queues.iter().filter(|it| !it.diagnostics.is_empty()).count(), queues);
    }
    Ok(best)
}

/// The peak resident set size, which only Linux reports.
fn peak_memory_mb() -> Option<u64> {
    let status = fs::read_to_string("/proc/self/status").ok()?;
    let kibibytes: u64 = status.split_once("VmHWM:")?.1.split_whitespace().next()?.parse().ok()?;
    Some(kibibytes * 1024 / 1_000_000)
}

/// Times one cfn-lint process for all templates. Returns `None` if it is not installed.
fn cfn_lint(templates: &[PathBuf]) -> io::Result<Option<Duration>> {
    let start = Instant::now();
    let output =
        match Command::new("cfn-lint").env("AWS_EC2_METADATA_DISABLED", "true").args(templates).output() {
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
            other => other?,
        };
    assert!(output.status.success(), "cfn-lint rejects the generated templates: {output:?}");
    Ok(Some(start.elapsed()))
}
