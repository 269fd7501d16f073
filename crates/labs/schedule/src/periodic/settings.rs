//! The settings of a day: the parameter table and its validation.

use machine::Settings as _;
use serde::Serialize;

/// The unit of a setting's value.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Unit {
    /// A count.
    Count,
    /// Seconds.
    Seconds,
    /// An index into this list of choices.
    Choice(#[cfg_attr(feature = "types", ts(type = "Array<Choice>"))] &'static [&'static str]),
}

const NO_YES: Unit = Unit::Choice(&["no", "yes"]);

machine::settings! {
    /// The value of each parameter. Parameters that are not set have their default.
    ///
    /// ```
    /// use schedule::periodic::{Parameter, Problem, Settings};
    /// let settings = Settings::usual().with(Parameter::Replicas, 5);
    /// assert_eq!(settings.check(), Ok(()));
    /// let fault = settings.with(Parameter::Replicas, 6).check().unwrap_err();
    /// assert_eq!((fault.what, fault.knob), (Problem::TooLarge, "replicas"));
    /// ```
    #[derive(Clone, Copy)]
    Settings;
    "A parameter of a day.";
    /// The number of identical jobs, each with independent jitter.
    Jobs "jobs" "j" Unit::Count, 1..=10, 1;
    /// The number of replicas of the service that runs the jobs.
    Replicas "replicas" "n" Unit::Count, 1..=5, 3;
    /// Which replicas run a slot: all of them, or only the leader.
    Coordination "coordination" "c" Unit::Choice(&["none", "leader"]), 0..=1, 1;
    /// How long the leader's lease lasts unless it is renewed.
    Lease "lease" "l" Unit::Seconds, 2..=3_600, 60;
    /// How often the leader renews the lease, and the other replicas check whether it has expired.
    Renewal "renewal" "lr" Unit::Seconds, 1..=3_599, 20;
    /// How long a leader that cannot renew keeps acting as leader. A value above the lease allows two leaders at once.
    Belief "belief" "lb" Unit::Seconds, 1..=86_400, 40;
    /// Whether fencing is on: side effects from earlier leadership terms are rejected.
    Fenced "fenced" "f" NO_YES, 0..=1, 0;
    /// The interval between slots. The first slot is at midnight.
    Period "period" "p" Unit::Seconds, 60..=86_400, 300;
    /// How long a run takes, on average.
    Length "length" "d" Unit::Seconds, 1..=86_400, 30;
    /// Whether every run takes exactly the average length, or a random time.
    LengthShape "length_shape" "ds" Unit::Choice(&["fixed", "random"]), 0..=1, 0;
    /// The maximum random delay added to a slot.
    Jitter "jitter" "i" Unit::Seconds, 0..=300, 0;
    /// What a replica does with a slot while its previous run is still active: skip it, queue it, or run both at once.
    Overrun "overrun" "o" Unit::Choice(&["skip", "queue", "overlap"]), 0..=2, 0;
    /// Whether a slot's side effect happens at most once, however often the slot is run.
    Idempotent "idempotent" "id" NO_YES, 0..=1, 0;
    /// Whether a new leader, or a restarted replica, retries the latest slot if no completion is recorded.
    Retry "retry" "r" NO_YES, 0..=1, 1;
}

/// Why the settings are invalid.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SettingFault {
    /// What is wrong.
    pub what: Problem,
    /// The code of the invalid setting.
    #[cfg_attr(feature = "types", ts(type = "Parameter"))]
    pub knob: &'static str,
}

/// What can be wrong with a setting.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Problem {
    /// The value is below the minimum.
    TooSmall,
    /// The value is above the maximum.
    TooLarge,
    /// The lease would expire before it is renewed.
    RenewedTooLate,
    /// The jitter could delay a slot until the next one is due.
    JitterBeyondPeriod,
}

impl Settings {
    /// Whether a two-choice setting has its second value (`yes`, `leader` or `random`).
    pub(super) fn is(&self, parameter: Parameter) -> bool {
        self.get(parameter) == 1
    }

    /// The parameters whose values differ from those in `other`.
    pub fn changed<'a>(&'a self, other: &'a Settings) -> impl Iterator<Item = Parameter> + 'a {
        self.differences(other)
    }

    /// Validates every setting against its bounds and against related settings.
    ///
    /// # Errors
    /// The first invalid setting.
    pub fn check(&self) -> Result<(), SettingFault> {
        let fault = |what, parameter: Parameter| Err(SettingFault { what, knob: parameter.code() });
        if let Some((parameter, side)) = self.out_of_bounds() {
            return fault(if side.is_lt() { Problem::TooSmall } else { Problem::TooLarge }, parameter);
        }
        if self.get(Parameter::Renewal) >= self.get(Parameter::Lease) {
            return fault(Problem::RenewedTooLate, Parameter::Renewal);
        }
        if self.get(Parameter::Jitter) >= self.get(Parameter::Period) {
            return fault(Problem::JitterBeyondPeriod, Parameter::Jitter);
        }
        Ok(())
    }
}
