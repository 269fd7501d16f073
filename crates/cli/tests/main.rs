//! The tests of `dlq-lab` as one program, which builds faster than one per file.

mod check;
mod config;
mod config_secrets;
mod cron;
mod cron_certainty;
mod cron_chart_agreement;
mod cron_charts;
mod cron_chart_rendering;
mod cron_doubts;
mod cron_implementations;
mod cron_mistakes;
mod cron_other_weeks;
mod cron_projects;
mod cron_secrets;
mod cron_unchecked;
mod cron_users;
mod cron_verdicts;
mod documented;
mod durations;
mod framework;
mod incidents;
mod program;
mod reference;
mod settings;
mod stored;
mod triage;
