//! The released, closed list of schedulers. The analysis identifies them by the IDs in [`crate::SYSTEMS`].

use serde::Serialize;

/// A scheduler whose files are read here.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum System {
    /// A crontab.
    Cron,
    /// `CronJob` objects, in YAML or JSON.
    Kubernetes,
    /// Workflows of GitHub Actions.
    Github,
    /// `OnCalendar=` of timer units.
    Systemd,
    /// `cron(…)` of Amazon EventBridge.
    Eventbridge,
    /// Quartz: seconds first, and a `?`.
    Quartz,
    /// `@Scheduled` of Spring: seconds first.
    Spring,
    /// Jenkins, which chooses a time for each `H`.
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
