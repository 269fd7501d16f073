//! What the report states about a chart is what Helm renders, or is said to be unknown.
//!
//! Each expected value is that of `helm template` 4.2.

use crate::cron_chart_rendering::{chart, jobs};
use crate::cron_doubts::assert_doubt;
use crate::cron_projects::{assert_prints, project};
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use tempfile::TempDir;

const AT: &str = "at: 0 3 * * *\n";
const SCHEDULE: &str = "schedule: {{ .Values.at | quote }}";
/// Only Kubernetes rejects it.
const SIX_FIELDS: &str = "at: 0 0 3 * * *\n";

fn case(name: &str) -> PathBuf {
    Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/cron/schedules/charts")).join(name)
}

fn with_overlay(directory: TempDir, values: &str) -> TempDir {
    std::fs::write(directory.path().join("values-prod.yaml"), values).unwrap();
    directory
}

fn zones(directory: &impl AsRef<Path>) -> Value {
    jobs(directory).iter().map(|it| it["zone"].clone()).collect()
}

/// The same chart twice: with its schedule in the values, and with it in the template.
fn charts_with(values: &str, settings: &str) -> [TempDir; 2] {
    let with_schedule = |schedule| chart(&format!("{AT}{values}"), "", &format!("{schedule}\n{settings}"));
    [with_schedule(SCHEDULE), with_schedule("schedule: 0 4 * * *")]
}

#[test]
fn a_templates_own_zone_and_policy_apply() {
    let job = &jobs(&case("literal-zone"))[0];
    assert_eq!([&job["zone"], &job["concurrency"]], ["Asia/Tokyo", "forbid"]);
    assert!(
        !assert_prints(&case("literal-zone"), ".", 0, "Thu 2026-06-04 18:00").contains("Without timeZone")
    );
    for (values, settings) in [
        ("", "timeZone: \"Asia/Tokyo\" # the office"),
        ("", "timeZone: {{ .Values.tz | default \"Asia/Tokyo\" }}"),
        ("", "timeZone: {{ .Values.tz | quote | default \"Asia/Tokyo\" }}"),
        ("tz: Asia/Tokyo\n", "timeZone: {{ .Values.tz | default \"UTC\" }}"),
        (
            "east: true\n",
            "{{- if .Values.east }}\ntimeZone: Asia/Tokyo\n{{- else }}\ntimeZone: UTC\n{{- end }}",
        ),
        ("more: {timeZone: Asia/Tokyo}\n", "{{- toYaml .Values.more | nindent 2 }}"),
    ] {
        for directory in charts_with(values, settings) {
            assert_eq!(zones(&directory), json!(["Asia/Tokyo"]), "{settings}");
            assert!(!assert_prints(&directory, ".", 0, "incomplete").contains("[not_applied]"), "{settings}");
        }
    }
}

#[test]
fn a_zone_that_is_not_rendered_does_not_apply() {
    for directory in charts_with("east: false\n", "{{- if .Values.east }}\ntimeZone: Asia/Tokyo\n{{- end }}")
    {
        assert_eq!(zones(&directory), json!([null]));
        assert_prints(&directory, ".", 0, "Without timeZone");
    }
}

#[test]
fn a_job_that_is_off_has_the_settings_that_it_would_be_rendered_with() {
    let job_with = |values: &str, zone: &str| {
        let spec = format!("{SCHEDULE}\nconcurrencyPolicy: Forbid\ntimeZone: {zone}");
        chart(&format!("{AT}enabled: false\n{values}"), "{{- if .Values.enabled }}", &spec)
    };
    let job = &jobs(&job_with("tz: Asia/Tokyo\n", "{{ .Values.tz }}"))[0];
    assert_eq!(
        json!([job["suspended"], job["zone"], job["concurrency"]]),
        json!([true, "Asia/Tokyo", "forbid"])
    );
    assert_prints(&job_with("", "{{ printf \"Asia/%s\" \"Tokyo\" }}"), ".", 0, "[not_applied]");
    assert_doubt(&job_with("tz: GMT+7\n", "{{ .Values.tz }}"), "values.yaml", "offset_zone");
}

#[test]
fn a_setting_that_is_rendered_as_null_is_not_set() {
    let settings = "timeZone: {{ .Values.tz | default \"null\" }}\nconcurrencyPolicy: ~";
    for directory in charts_with("", settings) {
        assert_eq!(zones(&directory), json!([null]));
    }
}

#[test]
fn a_setting_that_cannot_be_traced_is_unknown() {
    for (values, settings) in [
        ("", "timeZone: {{ printf \"%s/%s\" \"Asia\" \"Tokyo\" }}"),
        ("city: Tokyo\n", "timeZone: Asia/{{ .Values.city }}"),
        ("", "{{- if .Release.IsInstall }}\ntimeZone: Asia/Tokyo\n{{- end }}"),
        ("", "timeZone:\n  Asia/Tokyo"),
        ("", "timeZone: >-\n  Asia/Tokyo"),
        ("", "timeZone: &zone Asia/Tokyo"),
        ("", "timeZone: {{ tpl \"{{ print `Asia/Tokyo` }}\" . }}"),
        ("", "{{- include \"library.settings\" . | nindent 2 }}"),
        ("", "suspend: false\n{{- printf \"\\n  timeZone: %s\" \"Asia/Tokyo\" }}"),
        ("more: 'timeZone: Asia/Tokyo'\n", "{{- tpl .Values.more . | nindent 2 }}"),
        (
            "more: {timeZone: UTC}\n",
            "{{- range $key, $value := .Values.more }}\n{{ $key }}: {{ $value }}\n{{- end }}",
        ),
        ("tz: UTC\n", "{{- $_ := set .Values \"tz\" \"Asia/Tokyo\" }}\ntimeZone: {{ .Values.tz }}"),
    ] {
        for directory in charts_with(values, settings) {
            assert_eq!(zones(&directory), json!([null]), "{settings}");
            let text = assert_prints(&directory, ".", 0, "warning[not_applied]: The value of timeZone");
            assert!(text.contains(" is unknown, because") && !text.contains("Without timeZone"), "{text}");
        }
    }
    let [directory, _] = charts_with("", "concurrencyPolicy: {{ title \"forbid\" }}");
    assert_doubt(&directory, "values.yaml", "not_applied");
    assert_prints(&directory, ". --lang th", 0, "ไม่ทราบค่าของ concurrencyPolicy");
}

#[test]
fn a_template_without_its_chart_is_not_said_to_lack_a_zone() {
    for setting in ["timeZone: {{ .Values.tz }}", "{{- include \"zone\" . | nindent 2 }}"] {
        let template = format!("kind: CronJob\nspec:\n  schedule: 0 3 * * *\n  {setting}\n");
        let text = assert_prints(&project(&[("job.yaml", &template)]), "job.yaml", 0, "At 03:00");
        assert!(!text.contains("Without timeZone"), "{text}");
    }
}

#[test]
fn a_mistake_in_a_rendered_literal_fails() {
    for (settings, code) in [
        ("timeZone: Asia/Tokio", "(unknown_zone)"),
        ("concurrencyPolicy: {{ .Values.policy | default \"Skip\" }}", "(invalid_setting)"),
        ("timezone: Asia/Tokyo", "(unknown_key)"),
    ] {
        for directory in charts_with("", settings) {
            assert_prints(&directory, ".", 1, code);
        }
    }
    let fallback = "schedule: {{ .Values.at | default \"0 0 3 * * *\" | quote }}";
    assert_prints(&chart("", "", fallback), ".", 1, "failed: templates/job.yaml:7 (field_count)");
    assert_eq!(jobs(&chart(AT, "", fallback)).len(), 1);
}

#[test]
fn a_mistake_behind_an_unknown_condition_is_a_doubt() {
    assert_doubt(&case("unknown-condition"), "values.yaml", "field_count");
    for before in [
        "{{ if .Capabilities.APIVersions.Has \"batch/v9\" }}",
        "{{ if eq (.Values.mode | quote) \"app\" }}",
        "{{ if eq .Values.absent \"\" }}",
        "{{ range .Values.list }}{{ if . }}{{ continue }}{{ end }}",
        "{{ range .Values.list }}{{ if . }}{{ break }}{{ end }}",
        "{{ $_ := unset .Values \"mode\" }}{{ if .Values.mode }}",
    ] {
        let with = |values: &str, settings| {
            let spec = format!("schedule: {{{{ $.Values.at }}}}\n{settings}");
            chart(&format!("{values}mode: app\nlist: [1]\n"), before, &spec)
        };
        assert_doubt(&with(SIX_FIELDS, ""), "values.yaml", "field_count");
        assert_prints(&with("at: 0 25 * * *\n", ""), ".", 1, "error[out_of_range]");
        assert_prints(&with(AT, ""), ".", 0, "Whether the chart renders this CronJob is unknown");

        let zone = "timeZone: {{ $.Values.tz }}";
        assert_doubt(&with(&format!("{AT}tz: GMT+7\n"), zone), "values.yaml", "offset_zone");
        assert_prints(&with(&format!("{AT}tz: Asia/Tokio\n"), zone), ".", 1, "error[unknown_zone]");
    }
}

#[test]
fn a_value_that_may_be_the_schedule_does_not_fail_its_file() {
    let spec = "schedule: {{ if .Release.IsUpgrade }}{{ .Values.at }}{{ else }}0 4 * * *{{ end }}";
    assert_prints(&chart(SIX_FIELDS, "", spec), "values.yaml", 0, "warning[unread_schedule]");
}

#[test]
fn an_overlay_inherits_conditions_and_settings() {
    assert_doubt(&case("overlay"), "values-prod.yaml", "field_count");
    let spec = format!("{SCHEDULE}\ntimeZone: {{{{ .Values.job.tz }}}}");
    let base = |enabled| {
        let values = format!("{AT}job:\n  enabled: {enabled}\n  tz: Asia/Tokyo\n");
        chart(&values, "{{- if .Values.job.enabled }}", &spec)
    };
    assert_prints(&with_overlay(base(true), SIX_FIELDS), ".", 1, "failed: values-prod.yaml:1 (field_count)");
    assert_eq!(jobs(&with_overlay(base(false), AT))[0]["suspended"], true);
    for (job, zone) in [("{}", json!("Asia/Tokyo")), ("{tz: UTC}", json!("UTC")), ("{tz: null}", json!(null))]
    {
        assert_eq!(zones(&with_overlay(base(true), &format!("{AT}job: {job}\n")))[0], zone);
    }
}

#[test]
fn what_an_overlay_inherits_from_a_broken_file_is_unknown() {
    for defaults in ["job:\n\tenabled: true\n", "job enabled\n", "a: 1\n---\njob: {enabled: true}\n"] {
        let directory = chart(defaults, "{{- if .Values.job.enabled }}", SCHEDULE);
        assert_prints(&with_overlay(directory, AT), "values-prod.yaml", 0, "warning[conditional]");
    }
}

#[test]
fn an_overlay_that_turns_on_an_invalid_schedule_fails() {
    for spec in [SCHEDULE, "schedule: 0 0 3 * * *"] {
        let base = || chart(SIX_FIELDS, "{{- if .Values.enabled }}", spec);
        assert_prints(&with_overlay(base(), "replicas: 2\n"), ".", 0, "warning[field_count]");
        assert_prints(&with_overlay(base(), "enabled: true\n"), ".", 1, "failed: values-prod.yaml:1");
    }
}

#[test]
fn a_condition_is_evaluated_as_helm_does() {
    for (values, condition, is_rendered) in [
        ("a: 'false'", ".Values.a", true),
        ("a: '0'", ".Values.a", true),
        ("a: n", ".Values.a", false),
        ("a: false", ".Values.a | quote", true),
        ("a: yes", "eq (toString .Values.a) \"true\"", true),
        ("", "default \"false\" .Values.a", true),
        ("a: {b: true}\nc: {b: false}", "(mergeOverwrite (deepCopy .Values.a) .Values.c).b", false),
        ("a: {b: true}\nc: {b: false}", "(merge (deepCopy .Values.c) .Values.a).b", true),
        ("a: {b: false}\nc: {d: 1}", "hasKey (merge (deepCopy .Values.a) .Values.c) \"b\"", true),
        ("a: {b: {x: 1}}\nc: {b: {z: 1}}", "(merge (deepCopy .Values.a) .Values.c).b.z", true),
    ] {
        let directory =
            chart(&format!("{SIX_FIELDS}{values}\n"), &format!("{{{{ if {condition} }}}}"), SCHEDULE);
        assert_prints(&directory, ".", is_rendered.into(), "[field_count]");
    }
}

#[test]
fn defaults_that_a_loop_overwrites_are_unknown() {
    let values = "defaults: {tz: UTC}\njobs: [{at: 0 3 * * *, tz: Asia/Tokyo}, {at: 0 4 * * *}]\n";
    let spec = "schedule: {{ $job.at }}\ntimeZone: {{ $job.tz }}";
    for (defaults, second) in
        [("$.Values.defaults", json!(null)), ("(deepCopy $.Values.defaults)", json!("UTC"))]
    {
        let before = format!("{{{{ range .Values.jobs }}}}{{{{ $job := mergeOverwrite {defaults} . }}}}");
        assert_eq!(zones(&chart(values, &before, spec)), json!(["Asia/Tokyo", second]));
    }
}

#[test]
fn each_branch_of_an_api_version_can_repeat_the_kind() {
    let template = format!(
        "{{{{- if .Values.isOld }}}}\napiVersion: batch/v1beta1\nkind: CronJob\n{{{{- else }}}}\n\
         apiVersion: batch/v1\nkind: CronJob\n{{{{- end }}}}\nspec:\n  {SCHEDULE}\n"
    );
    assert_eq!(
        jobs(&project(&[("values.yaml", AT), ("templates/job.yaml", &template)]))[0]["suspended"],
        false
    );
}

#[test]
fn a_file_that_helm_does_not_install_declares_no_job() {
    for name in ["templates/_job.yaml", "templates/NOTES.txt"] {
        let cron_job = format!("kind: CronJob\nspec:\n  {SCHEDULE}\n");
        let files = [("values.yaml", SIX_FIELDS), ("templates/a.yaml", "kind: Service\n"), (name, &cron_job)];
        assert_prints(&project(&files), ".", 0, "values.yaml: Not checked");
    }
}

#[test]
fn a_traced_template_gets_one_statement() {
    let values = "job: {cron: 0 3 * * *, zone: UTC, enabled: true}\n";
    let before = "{{- if .Values.job.enabled }}";
    for spec in [
        "schedule: {{ .Values.job.cron }}\ntimeZone: {{ .Values.job.zone }}",
        "suspend: false\n{{- include \"spec\" (dict \"job\" .Values.job) | nindent 2 }}",
    ] {
        let directory = chart(values, before, spec);
        let text = assert_prints(&directory, ".", 0, "The check is incomplete");
        assert_eq!(text.matches("warning[").count(), 1, "{text}");
        assert!(text.contains("comes from the chart's values") && !text.contains("not counted"), "{text}");
    }
    assert_prints(&case("literal-zone"), "templates/job.yaml", 1, "the job is not counted");
    assert_prints(&chart(AT, "", "schedule: {{ .Values.at | upper }}"), ".", 0, "the job is not counted");
}

#[test]
fn jobs_that_share_a_schedule_are_said_to_be_counted_once() {
    assert_eq!(jobs(&case("tenants")).len(), 1);
    assert_prints(
        &case("tenants"),
        "values.yaml --strict",
        0,
        "passed, with warnings: values.yaml:1 (counted_once)",
    );
    let spec = "schedule: {{ $.Values.at }}\ntimeZone: {{ .tz }}";
    for (before, tenants, zone, is_shared) in [
        ("{{ range .Values.tenants }}", "[{tz: UTC}]", json!("UTC"), false),
        ("{{ range .Values.tenants }}", "[{tz: UTC}, {tz: UTC}]", json!("UTC"), true),
        ("{{ range .Values.tenants }}", "[{tz: UTC}, {tz: Asia/Tokyo}]", json!(null), true),
        ("{{ range reverse .Values.tenants }}", "[{tz: UTC}]", json!(null), true),
    ] {
        let directory = chart(&format!("{AT}tenants: {tenants}\n"), before, spec);
        assert_eq!(zones(&directory), json!([zone]));
        assert_eq!(assert_prints(&directory, ".", 0, "").contains("they are counted once"), is_shared);
    }
}

#[test]
fn a_tab_in_a_file_with_a_schedule_is_named() {
    let outside_chart = project(&[("jobs.yaml", "tidy:\n\tschedule: \"0 3 * * *\"\n")]);
    for directory in [case("tab"), outside_chart.path().to_owned()] {
        let text = assert_prints(&directory, ".", 0, "warning[yaml_syntax]: Invalid YAML or JSON: tabs");
        assert!(text.contains(".yaml:2:2") && text.contains("The check is incomplete"), "{text}");
    }
}
