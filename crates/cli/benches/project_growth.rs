//! Benchmarks how `dlq-lab cron` and `dlq-lab config` scale with a project. Results are asserted; times are only printed.
#![allow(
    clippy::disallowed_types,
    clippy::disallowed_methods,
    reason = "a benchmark needs a clock and files"
)]

use serde_json::Value;
use std::fs;
use std::io;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

/// The path and text of each file.
type Files = Vec<(String, String)>;

struct Case {
    title: &'static str,
    command: &'static str,
    /// The list in the JSON report that has as many items as the project's size.
    list: &'static str,
    /// The smaller of the two sizes.
    size: usize,
    generate: fn(usize) -> Files,
}

const CASES: [Case; 6] = [
    Case { title: "cron Helm jobs", command: "cron", list: "jobs", size: 80, generate: chart_with_jobs },
    Case {
        title: "cron Helm values files",
        command: "cron",
        list: "jobs",
        size: 80,
        generate: chart_with_values_files,
    },
    Case {
        title: "config unlinked BullMQ adds",
        command: "config",
        list: "queues",
        size: 200,
        generate: bullmq_app,
    },
    Case {
        title: "config Terraform variable files",
        command: "config",
        list: "queues",
        size: 200,
        generate: modules_with_variable_files,
    },
    Case {
        title: "config parameter files",
        command: "config",
        list: "queues",
        size: 200,
        generate: templates_with_parameter_files,
    },
    Case {
        title: "config Serverless stages",
        command: "config",
        list: "queues",
        size: 200,
        generate: services_with_stages,
    },
];

const CRON_JOB: &str = "{{- with .Values.jobID }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: jID
  {{- with .annotations }}
  annotations: {{ toYaml . | nindent 4 }}
  {{- end }}
spec:
  schedule: {{ .cron | quote }}
  jobTemplate: {}
{{- end }}
---
";

fn main() -> io::Result<()> {
    let is_smoke = std::env::args().any(|it| it == "--smoke");
    for case in &CASES {
        let (size, runs) = if is_smoke { (2, 1) } else { (case.size, 5) };
        let (small, large) = (best_time(case, size, runs)?, best_time(case, 10 * size, runs)?);
        println!(
            "{}: {} in {} ms; 10 times the input takes {:.1} times as long (budget: 15)",
            case.title,
            10 * size,
            large.as_millis(),
            large.div_duration_f64(small)
        );
    }
    Ok(())
}

fn best_time(case: &Case, size: usize, runs: u32) -> io::Result<Duration> {
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("growth-{}", std::process::id()));
    for (name, text) in (case.generate)(size) {
        let path = root.join(name);
        fs::create_dir_all(path.parent().unwrap_or(&root))?;
        fs::write(path, text)?;
    }
    let mut command = Command::new(env!("CARGO_BIN_EXE_dlq-lab"));
    command.current_dir(&root).args([case.command, ".", "--json"]);
    let mut best = Duration::MAX;
    for _ in 0..runs {
        let start = Instant::now();
        let output = command.output()?;
        best = best.min(start.elapsed());
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let report: Value = serde_json::from_slice(&output.stdout)?;
        assert_eq!(report[case.list].as_array().map(Vec::len), Some(size), "{}", case.title);
    }
    fs::remove_dir_all(root)?;
    Ok(best)
}

fn job_values(job: usize) -> String {
    let settings: Vec<_> = (0..10).map(|it| format!("  k{it}: v\n")).collect();
    format!("job{job}:\n  cron: \"{} {} * * *\"\n{}", job % 60, job % 24, settings.concat())
}

/// A chart with all of its jobs in one template, and no values.
fn chart(jobs: usize) -> Files {
    let template = (0..jobs).map(|it| CRON_JOB.replace("ID", &it.to_string())).collect();
    vec![
        ("Chart.yaml".to_owned(), "apiVersion: v2\nname: shop\nversion: 1.0.0\n".to_owned()),
        ("templates/jobs.yaml".to_owned(), template),
    ]
}

fn chart_with_jobs(jobs: usize) -> Files {
    let mut files = chart(jobs);
    files.push(("values.yaml".to_owned(), (0..jobs).map(job_values).collect()));
    files
}

/// Each job has a values file of its own.
fn chart_with_values_files(jobs: usize) -> Files {
    let mut files = chart(jobs);
    files.extend((0..jobs).map(|it| (format!("values-{it}.yaml"), job_values(it))));
    files
}

/// Each queue comes with five calls of `add` that may be for any queue.
fn bullmq_app(queues: usize) -> Files {
    const IMPORT: &str = "import { Queue } from 'bullmq';\n";
    let add =
        |it| format!("export function f{it}(queue: Queue) {{ queue.add('j', {{}}, {{ attempts: 5 }}); }}\n");
    let calls: String = (0..5).map(add).collect();
    let mut files = vec![("package.json".to_owned(), "{}".to_owned())];
    for it in 0..queues {
        let queue = format!(
            "export const q{it} = new Queue('name{it}', {{ defaultJobOptions: {{ attempts: 3 }} }});\n"
        );
        files.push((format!("src/q{it}/queue.ts"), format!("{IMPORT}{queue}")));
        files.push((format!("src/q{it}/use.ts"), format!("{IMPORT}{calls}")));
    }
    files
}

/// Every variable file and Terragrunt unit counts for every module. None changes a value, so no search ends early.
fn modules_with_variable_files(modules: usize) -> Files {
    const MODULE: &str = include_str!("../../../tests/config/cases/terragrunt-inputs/modules/queue/main.tf");
    let mut files = Vec::new();
    for it in 0..modules {
        files.push((format!("modules/m{it}/main.tf"), MODULE.to_owned()));
        files.push((format!("envs/e{it}.tfvars"), "visibility = 360\n".to_owned()));
        files.push((format!("live/e{it}/terragrunt.hcl"), "inputs = { visibility = 360 }\n".to_owned()));
    }
    files
}

/// The same for templates, SAM configs and parameter files.
fn templates_with_parameter_files(templates: usize) -> Files {
    const TEMPLATE: &str = include_str!("../../../tests/config/cases/samconfig-overrides/template.yaml");
    let mut files = Vec::new();
    for it in 0..templates {
        files.push((format!("apps/a{it}/template.yaml"), TEMPLATE.to_owned()));
        files.push((
            format!("envs/e{it}/samconfig.toml"),
            "parameter_overrides = \"Visibility=360\"\n".to_owned(),
        ));
        files.push((format!("envs/e{it}/parameters.json"), r#"["Visibility=360"]"#.to_owned()));
    }
    files
}

/// Each service has a file for each of its stages.
fn services_with_stages(services: usize) -> Files {
    const SERVICE: &str = include_str!("../../../tests/config/cases/serverless-stages/serverless.yml");
    let service = SERVICE.replace("param:visibility", "file(${sls:stage}.yml):visibility");
    let mut files = Vec::new();
    for it in 0..services {
        files.push((format!("s{it}/serverless.yml"), service.clone()));
        files.extend(
            ["dev", "prod"].map(|stage| (format!("s{it}/{stage}.yml"), "visibility: 360\n".to_owned())),
        );
    }
    files
}
