//! The `System` enum of schedulers, which is released and cannot grow. The analysis uses the IDs in [`crate::SYSTEMS`] instead.

use serde::Serialize;

/// A scheduler whose files this crate can parse.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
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
}

impl System {
    pub(crate) fn from_id(id: &str) -> Option<Self> {
        [
            Self::Cron,
            Self::Kubernetes,
            Self::Github,
            Self::Systemd,
            Self::Eventbridge,
            Self::Quartz,
            Self::Spring,
            Self::Jenkins,
        ]
        .into_iter()
        .find(|system| system.id() == id)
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
        }
    }
}
