//! Notices a schedule in a file that no reader takes, so that the file is named as not checked.

use config::has_template_extension;
use cron::has_expression;

/// Text that shows that a file defines a schedule, even if the file cannot be parsed.
pub(super) const DECLARATIONS: [&str; 6] =
    ["kind: CronJob", "- cron:", "cron(", "ScheduleExpression", "schedule_expression", "@Scheduled"];

/// How libraries and tools declare a schedule without a cron expression. Each inner list needs all of its words.
const SCHEDULERS: &[&[&str]] = &[
    // Celery beat, APScheduler, schedule and Airflow
    &["beat_schedule"],
    &["BEAT_SCHEDULE"],
    &["add_periodic_task("],
    &["@periodic_task("],
    &["celery", "crontab("],
    &["apscheduler", "add_job("],
    &["apscheduler", "scheduled_job("],
    &["_job(", "\"cron\""],
    &["_job(", "'cron'"],
    &["_job(", "\"interval\""],
    &["_job(", "'interval'"],
    &["_job(", "Trigger("],
    &["import schedule", "schedule.every("],
    &["airflow", "DAG(", "schedule"],
    // Node.js
    &["@Cron("],
    &["@nestjs/schedule", "@Interval("],
    &["cron.schedule("],
    &["new CronJob("],
    &["node-schedule", "scheduleJob("],
    &["upsertJobScheduler("],
    // Laravel, Hangfire and Quartz
    &["$schedule->command("],
    &["$schedule->job("],
    &["$schedule->call("],
    &["Facades\\Schedule", "Schedule::"],
    &["RecurringJob.AddOrUpdate"],
    &["CronScheduleBuilder."],
    // Ansible, Puppet, launchd and systemd
    &["cron:", "job:", "name:"],
    &["builtin.cron:"],
    &["cron {", "command", "=>"],
    &["<key>StartCalendarInterval<"],
    &["OnCalendar="],
    &["[Timer]", "Sec="],
];

/// Files that are a list of schedules, by the end of their path, and a word that each schedule has. They belong to Whenever,
/// Solid Queue, sidekiq-scheduler, App Engine, anacron and Debian packages.
const LISTS: [(&str, &str); 8] = [
    ("config/schedule.rb", "every"),
    ("recurring.yml", "schedule:"),
    ("sidekiq.yml", " every:"),
    ("schedule.yml", " every:"),
    ("scheduler.yml", " every:"),
    ("cron.yaml", "schedule:"),
    ("anacrontab", " "),
    ("cron.d", " "),
];

/// A longer line is minified code or data.
const MAX_LINE_BYTES: usize = 2_000;

/// The lines that are not comments.
pub(super) fn code_lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines().map(str::trim_start).filter(|it| !it.starts_with('#') && !it.starts_with("//"))
}

pub(super) fn mentions_schedule(name: &str, text: &str) -> bool {
    let mut is_in_comment = false;
    let lines = code_lines(text).filter(|line| {
        let is_comment = is_in_comment || line.starts_with("/* ") || line.starts_with("/**") || *line == "/*";
        is_in_comment = is_comment && !line.contains("*/");
        !is_comment && !line.starts_with("-- ") && !line.starts_with(';') && line.len() <= MAX_LINE_BYTES
    });
    let code = lines.collect::<Vec<_>>().join("\n");
    let has = |words: &[&str]| words.iter().any(|it| code.contains(it));
    let is_cdk = has(&["aws-cdk-lib", "@aws-cdk/", "aws_cdk", "awscdk", "Amazon.CDK"]);
    let is_template = [".yml.", ".yaml.", ".json.", ".tf."].iter().any(|it| name.contains(it))
        || has_template_extension(name);
    let is_cron_job = |line: &str| line.replace(['"', '\'', ' '], "").contains("kind:CronJob");
    let is_service = name.rsplit('/').next().is_some_and(|it| it.starts_with("serverless."));
    (is_cdk
        && has(&[
            "Schedule.",
            "Schedule_",
            "ScheduleExpression",
            "scheduleExpression",
            "schedule_expression",
        ]))
        || (is_template
            && (has(&DECLARATIONS)
                || code.lines().any(is_cron_job)
                || (name.contains("cron") && has(&[" * "]))))
        || (is_service && has(&["cron(", "rate("]))
        || ["cron.hourly", "cron.daily", "cron.weekly", "cron.monthly"]
            .iter()
            .any(|it| name.contains(it) && !code.is_empty())
        || SCHEDULERS.iter().any(|words| words.iter().all(|it| code.contains(it)))
        || LISTS.iter().any(|(ending, word)| name.ends_with(ending) && code.contains(word))
        || code.lines().filter(|it| it.contains(['*', '?', '@', '('])).any(has_expression)
}
