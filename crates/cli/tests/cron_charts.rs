//! Each schedule in a chart's values is checked by the rules of the template that reads it.

use crate::cron_projects::{assert_prints, project};
use crate::cron_verdicts::case;
use tempfile::TempDir;

const CRON_JOB: &str = "kind: CronJob\nspec:\n  schedule: {{ .Values.job.schedule | quote }}\n";

/// Six fields are a mistake only for a `CronJob`.
const SECONDS: &str = "0 0 2 * * *";

fn chart(values: &str, cron_job: &str, other: &str) -> TempDir {
    project(&[("values.yaml", values), ("templates/a.yaml", cron_job), ("templates/b.yaml", other)])
}

#[test]
fn a_word_in_another_template_does_not_stop_the_check() {
    assert_prints(&case("helm-word-in-deployment"), ".", 1, "error[out_of_range]");
    for line in [
        "replicas: 1 # see the schedule",
        "{{/* The CronJob has\n{{ .Values.job.schedule }} */}}",
        "# {{ .Values.job.schedule }}",
        "{{- if .Values.job.schedule }}\n  a: b\n{{- end }}",
        "schedule: daily",
        "schedule: {{ .Values.backup.schedule }}",
        "schedule: {{ include \"backup\" . }}",
        "{{- with .Values.job }}\n  image: {{ .image }}\n{{- end }}",
        "checksum: {{ toYaml .Values | sha256sum }}",
    ] {
        let other = format!("kind: Deployment\nspec:\n  {line}\n");
        let directory = chart(&format!("job:\n  schedule: {SECONDS}\n"), CRON_JOB, &other);
        assert_prints(&directory, ".", 1, "error[field_count]");
    }
}

#[test]
fn only_the_value_that_another_kind_reads_is_not_checked() {
    let ranged = "{{- range .Values.job.items }}\n---\nkind: CronJob # each\nspec:\n  schedule: {{ .schedule }}\n{{- end }}\n";
    for other in [
        "kind: Backup\nspec:\n  schedule: {{ $.Values.backup.schedule }}\n",
        "kind: Backup\nspec:\n  when: \"{{ .Values.backup.schedule }}\"\n",
        "{{- with .Values.backup }}\n---\nkind: Backup\nspec:\n  schedule: {{ .schedule }}\n{{- end }}\n",
        "kind: Backup\nspec: {{ toYaml .Values.backup | nindent 2 }}\n",
        "kind: Backup\nspec:\n{{- with .Values.backup }}\n{{- toYaml . | nindent 2 }}\n{{- end }}\n",
        "kind: Backup\nspec:\n  schedule: {{ include \"backup\" . }}\n",
    ] {
        for (cron_job, key) in [(CRON_JOB, "  "), (ranged, "  items:\n  - ")] {
            for (hour, status, phrase) in [(2, 0, "incomplete"), (25, 1, "failed: values.yaml")] {
                let values = format!("backup:\n  schedule: {SECONDS}\njob:\n{key}schedule: 0 {hour} * * *\n");
                let text = assert_prints(&chart(&values, cron_job, other), ".", status, phrase);
                assert!(text.contains("[unread_schedule]") && !text.contains("[field_count]"), "{text}");
            }
        }
    }
}

#[test]
fn a_dependencys_schedule_or_a_keys_name_does_not_stop_the_check() {
    let values = format!("database:\n  schedule: {SECONDS}\nfunctions:\n  schedule: {SECONDS}\n");
    let directory = project(&[
        ("Chart.yaml", "name: shop\ndependencies:\n  - name: database\n"),
        ("values.yaml", &values),
        ("templates/a.yaml", &CRON_JOB.replace(".job.", ".functions.")),
    ]);
    assert!(
        assert_prints(&directory, ".", 1, "The check failed: values.yaml:4 (field_count)\n")
            .contains("[unread_schedule]")
    );
}

#[test]
fn a_tag_in_a_comment_makes_no_manifest_a_template() {
    let broken = "kind: CronJob # rendered from {{ name }}\nspec:\n  schedule: [\n";
    assert_prints(&project(&[("job.yaml", broken)]), ".", 1, "error[yaml_syntax]");
}

#[test]
fn a_cron_jobs_schedule_is_checked_under_any_key() {
    assert_prints(&case("helm-values-key"), ".", 1, "The check failed: values.yaml:2 (out_of_range)");
    for (values, before, action) in [
        ("when: @", "", ".Values.when | quote"),
        ("a:\n  when: @", "", "$.Values.a.when | default .Values.schedule"),
        ("a:\n  when: @", "{{- with .Values.a }}", ".when"),
        ("jobs:\n- at:\n    time: @", "{{- range $job := .Values.jobs }}", "$job.at.time"),
        ("jobs:\n- when: @", "{{- range .Values.jobs }}{{ $at := .when }}", "$at"),
        ("schedule:\n  weekly: @", "{{- range $name, $at := .Values.schedule }}", "quote $at"),
        ("times:\n- @", "{{- range .Values.times }}", "."),
        ("times:\n  every-week: @", "", "index .Values.times \"every-week\""),
    ] {
        let cron_job = format!("{before}\nkind: CronJob\nspec:\n  schedule: {{{{ {action} }}}}\n");
        let with = |hour| chart(&values.replace('@', &format!("\"0 {hour} * * 0\"\n")), &cron_job, "");
        assert_prints(&with(25), ".", 1, "error[out_of_range]");
        assert_prints(&with(2), "values.yaml --strict", 0, "The check passed");
    }
}

#[test]
fn a_value_that_is_not_the_whole_schedule_of_a_cron_job_is_not_checked() {
    let values = format!("job:\n  when: 0 2 * * *\n  other: {SECONDS}\n  rest: 2 * * *\n");
    for action in [".when", "printf \"%d %s\" (randInt 0 59) .rest"] {
        let cron_job =
            format!("{{{{- with .Values.job }}}}\nkind: CronJob\nspec:\n  schedule: {{{{ {action} }}}}\n");
        let other = "kind: Backup\nspec:\n  schedule: {{ .Values.job.other }}\n";
        assert_prints(&chart(&values, &cron_job, other), ".", 0, "incomplete");
    }
}
