//! The schedulers whose files the analyzer reads.

use serde::Serialize;

/// The scheduler that a file is for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CronSystem"))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum System {
    /// A crontab.
    Cron,
    /// `CronJob` objects, in YAML or JSON.
    Kubernetes,
    /// GitHub Actions workflows.
    Github,
    /// `OnCalendar=` in systemd timer units.
    Systemd,
    /// Amazon EventBridge `cron(…)` expressions.
    Eventbridge,
    /// Quartz expressions: seconds come first, and one day field is `?`.
    Quartz,
    /// Spring's `@Scheduled` annotation: seconds come first.
    Spring,
    /// Jenkins triggers, in which `H` is a value hashed from the job's name.
    Jenkins,
    /// No reader recognized the file.
    Unknown,
}

impl System {
    /// The schedulers that have a reader.
    pub const SUPPORTED: &[System] = &[
        System::Cron,
        System::Kubernetes,
        System::Github,
        System::Systemd,
        System::Eventbridge,
        System::Quartz,
        System::Spring,
        System::Jenkins,
    ];

    /// The supported scheduler with this ID.
    pub fn from_id(id: &str) -> Option<Self> {
        System::SUPPORTED.iter().copied().find(|system| system.id() == id)
    }

    /// The stable ID, as in JSON.
    pub fn id(self) -> &'static str {
        match self {
            System::Cron => "cron",
            System::Kubernetes => "kubernetes",
            System::Github => "github",
            System::Systemd => "systemd",
            System::Eventbridge => "eventbridge",
            System::Quartz => "quartz",
            System::Spring => "spring",
            System::Jenkins => "jenkins",
            System::Unknown => "unknown",
        }
    }
}
