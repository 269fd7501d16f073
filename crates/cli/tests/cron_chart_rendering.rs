//! Only what a chart's templates certainly render is a schedule, or a setting of one.

use crate::cron_doubts::{assert_doubt, case};
use crate::cron_projects::{assert_prints, project};
use serde_json::Value;
use std::path::Path;
use tempfile::TempDir;

const HELPERS: &str = r#"
{{/* The schedule of {{ .Values.job }} */}}
{{- define "when" -}}
{{ .Values.job.cron }}
{{- end }}
{{- define "spec" -}}
schedule: {{ .job.cron | quote }}
{{- with .job.zone }}
timeZone: {{ . }}
{{- end }}
{{- end }}
{{- define "endless" }}{{ include "endless" . }}{{ include "endless" . }}{{ end }}
"#;

/// A chart whose `CronJob` follows `before`, and has these lines in its spec.
pub(crate) fn chart(values: &str, before: &str, spec: &str) -> TempDir {
    let end = if before.contains("with ") || before.contains("range ") || before.contains("if ") {
        "{{- end }}\n"
    } else {
        ""
    };
    let spec = spec.replace('\n', "\n  ");
    let cron_job = format!(
        "{before}\n---\napiVersion: batch/v1\nkind: CronJob\nmetadata: {{name: tidy}}\nspec:\n  {spec}\n{end}"
    );
    project(&[
        ("Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n"),
        ("values.yaml", values),
        ("templates/_helpers.tpl", HELPERS),
        ("templates/job.yaml", &cron_job),
    ])
}

/// The jobs of a run that does not fail.
#[track_caller]
pub(crate) fn jobs(directory: &impl AsRef<Path>) -> Vec<Value> {
    let text = assert_prints(directory, ". --json", 0, "");
    let report = serde_json::Deserializer::from_str(&text).into_iter::<Value>().next().unwrap().unwrap();
    report["jobs"].as_array().unwrap().clone()
}

#[track_caller]
fn assert_only_job(directory: &impl AsRef<Path>) {
    let jobs = jobs(directory);
    assert!(jobs.len() == 1 && jobs[0]["schedule"] == "0 3 * * *", "{jobs:?}");
}

/// Ways to print `job.cron` as the schedule.
const SCHEDULES: [(&str, &str); 14] = [
    ("{{- with .Values.job }}", "schedule: {{ .cron | quote }}"),
    ("{{- $job := .Values.job }}{{ $at := $job.cron }}", "schedule: \"{{ $at }}\" # nightly"),
    ("{{- $at := .Values.poll.cron }}{{ $at = .Values.job.cron }}", "schedule: {{ $at }}"),
    ("{{- $job := .Values.job | default dict }}", "schedule: {{ get $job \"cron\" }}"),
    ("{{- $job := merge (dict) .Values.job .Values.poll }}", "schedule: {{ $job.cron }}"),
    ("{{- with .Values.poll }}", "schedule: {{ $.Values.job.cron }}\n{{- /* {{ .cron }} */}}"),
    ("{{- if not .Values.absent }}", "schedule: {{ required \"a }} b\" .Values.job.cron }}"),
    ("", "schedule: {{ .Values.job.cron | default .Values.poll.cron | quote }}"),
    ("", "schedule: {{ coalesce .Values.absent (.Values.job).cron }}"),
    ("", "schedule: {{ if .Values.absent }}{{ .Values.poll.cron }}{{ else }}{{ .Values.job.cron }}{{ end }}"),
    ("", "schedule: {{ include \"when\" . | quote }}"),
    ("", "{{- include \"spec\" (dict \"job\" .Values.job) | nindent 2 }}"),
    (
        "",
        "schedule: {{ tpl .Values.job.cron . }}\njobTemplate:\n  spec:\n    args: [{{ .Values.job.schedule }}]",
    ),
    (
        "",
        "schedule: {{ .Values.job.cron }}\njobTemplate:\n  spec: {{ toYaml .Values.job.config | nindent 6 }}",
    ),
];

fn values(schedule: &str, other: &str) -> String {
    format!(
        "job:\n  cron: '{schedule}'\n  schedule: '{other}'\n  config:\n    cron: '{other}'\n    schedule: '{other}'\n\
         poll:\n  cron: '{other}'\n"
    )
}

#[test]
fn a_value_that_no_cron_job_reads_is_not_a_schedule() {
    for name in ["nested", "phantom-job", "variable"] {
        let directory = case("helm-unread-value").join(name);
        assert_only_job(&directory);
        assert_doubt(&directory, "values.yaml", "unread_schedule");
    }
    for (before, spec) in SCHEDULES {
        for other in ["*/5 * * * *", "0 0 3 * * ?", "* 3 * * *"] {
            assert_only_job(&chart(&values("0 3 * * *", other), before, spec));
        }
    }
}

#[test]
fn a_value_that_is_certainly_the_schedule_fails() {
    for (before, spec) in SCHEDULES {
        let directory = chart(&values("0 0 3 * * *", "0 4 * * *"), before, spec);
        assert_prints(&directory, ".", 1, "values.yaml:2 (field_count)");
    }
    for (values, before, spec) in [
        ("spec:\n  schedule: @\n", "", "{{- toYaml .Values.spec | nindent 2 }}"),
        ("at: @\njobs: [{a: 1}]\n", "{{ range .Values.jobs }}", "schedule: {{ default $.Values.at .at }}"),
        (
            "jobs: {a: {}}\nat: {a: @}\n",
            "{{ range $name, $job := .Values.jobs }}",
            "schedule: {{ index $.Values.at $name }}",
        ),
    ] {
        let directory = chart(&values.replace('@', "'0 0 3 * * *'"), before, spec);
        assert_prints(&directory, ".", 1, "error[field_count]");
    }
}

#[test]
fn a_cron_job_that_is_not_rendered_does_not_start() {
    let with = |schedule: &str| {
        let values = format!("mode: app\nat: '{schedule}'\n");
        chart(&values, "{{- if eq .Values.mode \"cluster\" }}", "schedule: {{ .Values.at }}")
    };
    assert_eq!(jobs(&with("0 3 * * *"))[0]["suspended"], true);
    assert_doubt(&with("0 0 3 * * *"), "values.yaml", "field_count");
    assert_prints(&with("0 25 * * *"), ".", 1, "error[out_of_range]");
}

fn chart_with_setting(setting: &str, spec: &str) -> TempDir {
    let values = format!("job:\n  cron: 0 3 * * *\n  {setting}\n");
    chart(&values, "{{- with .Values.job }}", &format!("schedule: {{{{ .cron }}}}\n{spec}"))
}

const DEADLINE: &str = "startingDeadlineSeconds: {{ .startingDeadlineSeconds }}";

#[test]
fn a_value_that_is_not_rendered_as_a_setting_is_none() {
    for name in ["deadline", "zone"] {
        let directory = case("helm-neighbor-setting").join(name);
        assert_only_job(&directory);
        assert_prints(&directory, "values.yaml --strict", 0, "No issues found");
    }
    for (setting, spec) in [
        (
            "startingDeadlineSeconds: 0",
            "{{- with .startingDeadlineSeconds }}\nstartingDeadlineSeconds: {{ . }}\n{{- end }}",
        ),
        (
            "startingDeadlineSeconds: 0",
            "startingDeadlineSeconds: {{ .startingDeadlineSeconds | default 60 }}",
        ),
        ("startingDeadlineSeconds: 5", &format!("{{{{- if .isLimited }}}}\n{DEADLINE}\n{{{{- end }}}}")),
        (
            "startingDeadlineSeconds: 5",
            &format!("{{{{- if .cron }}}}\n{{{{- else }}}}\n{DEADLINE}\n{{{{- end }}}}"),
        ),
        ("concurrencyPolicy: skip", "concurrencyPolicy: Forbid"),
        ("suspend: weekends", ""),
        ("timeZone: GMT+7", "jobTemplate:\n  spec:\n    env: [{name: TZ, value: {{ .timeZone }} }]"),
    ] {
        assert_prints(&chart_with_setting(setting, spec), "values.yaml --strict", 0, "No issues found");
    }
}

#[test]
fn a_setting_that_may_be_rendered_is_a_doubt() {
    let spec = format!("{{{{- if gt (int .startingDeadlineSeconds) 0 }}}}\n{DEADLINE}\n{{{{- end }}}}");
    assert_doubt(&chart_with_setting("startingDeadlineSeconds: 0", &spec), "values.yaml", "not_applied");
}

#[test]
fn a_setting_that_is_certainly_rendered_is_checked_and_applied() {
    let guarded = format!("{{{{- if .startingDeadlineSeconds }}}}\n{DEADLINE}\n{{{{- end }}}}");
    for (setting, spec, code) in [
        ("startingDeadlineSeconds: 0", DEADLINE, "(short_deadline)"),
        ("startingDeadlineSeconds: 5", &guarded, "(short_deadline)"),
        ("timezone: Eastern Standard Time", "timeZone: {{ .timezone | quote }}", "(unknown_zone)"),
        (
            "concurrencyPolicy: skip",
            "concurrencyPolicy: {{ .concurrencyPolicy | default \"Allow\" }}",
            "(invalid_setting)",
        ),
    ] {
        assert_prints(&chart_with_setting(setting, spec), ".", 1, code);
    }
    assert_eq!(
        jobs(&chart_with_setting("tz: Asia/Bangkok", "timeZone: {{ .tz }}"))[0]["zone"],
        "Asia/Bangkok"
    );
}

#[test]
fn a_template_can_suspend_its_job() {
    for spec in ["suspend: {{ not .enabled }}", "{{- if not .enabled }}\nsuspend: true\n{{- end }}"] {
        assert_eq!(jobs(&chart_with_setting("enabled: false", spec))[0]["suspended"], true);
        assert_eq!(jobs(&chart_with_setting("enabled: true", spec))[0]["suspended"], false);
    }
}

#[test]
fn another_values_file_inherits_what_it_lacks() {
    let directory = chart("enabled: true\n", "{{- if .Values.enabled }}", "schedule: {{ .Values.at }}");
    std::fs::write(directory.path().join("values-prod.yaml"), "at: 0 3 * * *\n").unwrap();
    assert_eq!(jobs(&directory)[0]["suspended"], false);
}

#[test]
fn the_schedule_of_a_library_chart_is_checked_as_without_a_chart() {
    let files =
        [("values.yaml", "schedule: 0 25 * * *\n"), ("templates/a.yaml", "{{ include \"common.all\" . }}\n")];
    assert_prints(&project(&files), ".", 1, "error[out_of_range]");
}

#[test]
fn a_malformed_template_is_only_incomplete() {
    let nested = format!("{{{{ {} }}}}", "(".repeat(50_000));
    let doubled = format!("{{{{ $a := .Values.a }}}}{}", "{{ $a = or $a $a }}".repeat(200));
    let blocks = "{{ if .a }}".repeat(10_000);
    for action in
        ["{{ include \"endless\" . }}", "{{ end }}{{ else }}{{", "{{ \"é }}", &nested, &doubled, &blocks]
    {
        assert_prints(&chart("at: 0 3 * * *\n", "", &format!("schedule: {action}")), ".", 0, "incomplete");
    }
}

#[test]
fn a_named_values_file_whose_schedule_cannot_be_traced_is_a_doubt() {
    for spec in [
        r#"schedule: {{ include "common.render" (dict "value" .Values.schedule "context" $) }}"#,
        r#"schedule: {{ .Values.schedule | replace "H" "0" | quote }}"#,
    ] {
        let directory = chart("schedule: 0 3 * * *\n", "", spec);
        let text = assert_prints(&directory, "values.yaml", 0, "warning[unread_schedule]");
        assert!(text.contains("The check is incomplete"), "{text}");
        assert_prints(&directory, "values.yaml --strict", 1, "The check failed");
    }
    assert_prints(&chart("replicas: 2\n", "", "schedule: 0 3 * * *"), "values.yaml", 1, "(no_schedule)");
}
