//! The result of [`analyze`](crate::analyze()). Durations are in milliseconds.

use crate::fixes::snapshot::Snapshot;
use crate::{Caveat, Error, Fix, Location, Margins, Rule, SettingId, Severity, Step, Text};
use serde::Serialize;

/// The queues of all inputs.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
#[cfg_attr(feature = "types", ts(rename = "ConfigResult"))]
pub struct Analysis {
    /// The names of the inputs, in the order given.
    pub files: Vec<String>,
    /// One report per queue and consumer, the most harmful first. Empty only if discovered source code could not be parsed.
    pub queues: Vec<QueueReport>,
    /// The inputs that were not checked.
    pub errors: Vec<Error>,
    /// Problems that do not fail a run, such as a skipped binary file or a misspelt ignore comment.
    pub warnings: Vec<Error>,
    /// How many findings were suppressed by ignore comments.
    pub ignored: usize,
    /// How many findings were suppressed by the baseline.
    pub baselined: usize,
    /// How many rules were selected.
    pub rule_count: usize,
    /// What the whole run left out, such as tests. Each queue has its own caveats too.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "types", ts(as = "Option<Vec<Caveat>>", optional))]
    pub caveats: Vec<Caveat>,
    /// The settings of each queue before filtering. Fix verification compares them to find the queues that a fix changed.
    #[serde(skip)]
    pub(crate) snapshots: Vec<Snapshot>,
}

impl Analysis {
    pub(crate) fn empty() -> Self {
        Analysis {
            files: Vec::new(),
            queues: Vec::new(),
            errors: Vec::new(),
            warnings: Vec::new(),
            ignored: 0,
            baselined: 0,
            rule_count: 0,
            caveats: Vec::new(),
            snapshots: Vec::new(),
        }
    }

    /// Every diagnostic, with its queue.
    pub fn diagnostics(&self) -> impl Iterator<Item = (&QueueReport, &Diagnostic)> {
        self.queues.iter().flat_map(|queue| queue.diagnostics.iter().map(move |it| (queue, it)))
    }

    /// The caveats of every queue, and those of the run.
    pub fn all_caveats(&self) -> impl Iterator<Item = &Caveat> {
        self.queues.iter().flat_map(|it| &it.caveats).chain(&self.caveats)
    }

    /// Whether `errors` lists only inputs that are unrelated to queues. Unchecked inputs in `warnings` do not count.
    pub fn is_complete(&self) -> bool {
        self.errors.iter().all(|it| it.kind.is_unrelated())
    }
}

/// One queue with one of its consumers.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct QueueReport {
    /// The queue, policy, task or connector, as the config names it.
    pub name: String,
    /// Whether it is a function that is invoked asynchronously, and has no queue of its own.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "types", ts(as = "Option<bool>", optional))]
    pub is_function: bool,
    /// The name that earlier releases gave it in baseline files, if different.
    #[serde(skip)]
    pub(crate) former_name: Option<String>,
    /// The ID of the config format, such as `terraform`. The set is open.
    pub system: &'static str,
    /// Where it is defined.
    pub location: Location,
    /// Its dead-letter queue.
    pub dlq: Option<String>,
    /// The resource that connects it to its consumer.
    pub consumer: Option<String>,
    /// The overall result.
    pub status: QueueStatus,
    /// The settings that were read.
    pub settings: Vec<ConfigValue>,
    /// The findings, in the order of [`Rule::all`].
    pub diagnostics: Vec<Diagnostic>,
    /// Questions about facts that the inputs omit and that could change the result.
    pub questions: Vec<OpenQuestion>,
    /// The durations at which messages are lost, duplicated or dead-lettered, even if longer than the assumed worst case.
    pub margins: Margins,
    /// The edits that would save the user's overrides of [`Adjustable`] settings.
    pub adjustments: Vec<Fix>,
    /// A share link with only numeric settings, answers and assumed times. `None` if the queue is not on AWS, or if the link
    /// would not open with the same findings.
    pub link: Option<String>,
    /// What its result assumed or did not check.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "types", ts(as = "Option<Vec<Caveat>>", optional))]
    pub caveats: Vec<Caveat>,
}

/// The overall result for a queue.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum QueueStatus {
    /// It has an error or a warning.
    Findings,
    /// It has at most notes, under the assumptions.
    Clean,
    /// The result depends on config that is not in the inputs.
    Undecidable {
        /// The names of the missing values.
        missing: Vec<String>,
    },
}

impl QueueReport {
    /// Derives the status. Call it after changing the diagnostics or questions.
    pub(crate) fn update_status(&mut self) {
        let missing: Vec<_> = self.questions.iter().filter_map(|it| it.missing.clone()).collect();
        self.status = match self.diagnostics.iter().map(|it| it.severity).max() {
            // A note must not hide that the queue could not be decided.
            None | Some(Severity::Note) if !missing.is_empty() => QueueStatus::Undecidable { missing },
            None | Some(Severity::Note) => QueueStatus::Clean,
            Some(_) => QueueStatus::Findings,
        };
    }
}

/// A violation of a rule.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Diagnostic {
    /// The rule. It serializes as its ID.
    #[cfg_attr(feature = "types", ts(type = "string"))]
    pub rule: &'static Rule,
    /// The ID of the case, for a rule that has several.
    pub reason: Option<&'static str>,
    /// Identifies the finding within its file. It does not depend on line numbers, values or the file's name.
    pub fingerprint: String,
    /// The severity, which may differ from the rule's default.
    pub severity: Severity,
    /// The responsible setting, or the definition that lacks it.
    pub location: Location,
    /// The first line of the location, unless it is very long. It is not serialized, because it may contain secrets.
    #[serde(skip)]
    pub source_line: Option<String>,
    /// What goes wrong. Its placeholders are the fields of [`Measure`].
    #[serde(skip)]
    pub message: Text,
    /// What to do about it.
    #[serde(skip)]
    pub help: Text,
    /// The system's documentation of this behavior.
    pub documentation: Option<&'static str>,
    /// The threshold.
    pub measure: Measure,
    /// The assumptions that it depends on.
    pub assumptions: Vec<Assumption>,
    /// The shortest sequence of events that causes the harm.
    pub trace: Vec<Step>,
    /// A change that resolves it.
    pub fix: Option<Fix>,
    /// The setting that causes the finding, if the user can override it to try other values.
    pub adjustable: Option<Adjustable>,
    /// The original findings that were merged into this one because they share a cause; empty if there was no merge.
    #[serde(skip)]
    pub(crate) merged: Vec<Diagnostic>,
}

/// The quantities that a diagnostic's message reports, such as the time until the harm occurs.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Copy, Default)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Measure {
    /// The harm occurs after this duration.
    pub after: Option<i64>,
    /// The harm occurs after this many attempts.
    pub attempts: Option<i64>,
    /// How long the DLQ keeps a message in the worst case.
    pub kept: Option<i64>,
}

impl Measure {
    pub(crate) fn after(after: Option<i64>) -> Self {
        Measure { after, ..Measure::default() }
    }
}

/// An operating condition that the config does not state.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Assumption {
    /// What is assumed, such as `outage`. The set is open.
    pub id: &'static str,
    /// The assumed duration, if it has one.
    pub duration: Option<i64>,
    /// The sentence that states it; `None` for the assumptions in [`Options`](crate::Options).
    #[serde(skip)]
    pub text: Option<Text>,
}

impl Assumption {
    pub(crate) const DEFAULT_INSTALLATION: Self = Self::new(
        "default_installation",
        Text {
            en: "This holds for every default installation.", th: "ข้อนี้เกิดกับทุกระบบที่ใช้ค่า default"
        },
    );

    pub(crate) const EXPLICIT_CHOICE: Self = Self::new(
        "explicit_choice",
        Text {
            en: "This is set explicitly, so it is assumed to be intended.",
            th: "ค่านี้ถูกกำหนดไว้อย่างชัดเจน จึงถือว่าเป็นความตั้งใจ",
        },
    );

    pub(crate) const fn new(id: &'static str, text: Text) -> Self {
        Assumption { id, duration: None, text: Some(text) }
    }
}

/// A setting as it was read.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ConfigValue {
    /// What it controls.
    pub id: SettingId,
    /// A duration, a count, or 1 and 0 for true and false.
    pub value: Option<i64>,
    /// Where the value comes from.
    pub origin: Origin,
}

/// Where a value comes from.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Origin {
    /// It is set in an input.
    File(Location),
    /// It is the system's default.
    Default,
    /// It is defined outside the inputs, under this name.
    Unknown(String),
    /// It is not set and has no default.
    Unset,
}

/// A setting that an answer can override, to see the effect of another value.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Adjustable {
    /// The key in [`Options::answers`](crate::Options::answers).
    pub id: String,
    /// The setting.
    pub setting: SettingId,
    /// The current value: seconds, or a count.
    pub value: i64,
    /// The largest valid value.
    pub max: i64,
}

/// Something that the inputs do not say and that could change the result.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct OpenQuestion {
    /// The key in [`Options::answers`](crate::Options::answers); `value:NAME` for an unresolved value.
    pub id: String,
    /// The key that answers it, such as `orders/longest_run` for one queue; `id` answers it for every queue. `None` if no
    /// answer would help, because the missing value is neither a number nor yes or no.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub answer_id: Option<String>,
    /// Whether the checker may try sample values for it, to see if the answer affects the findings.
    #[serde(skip)]
    pub(crate) is_sampled: bool,
    /// The type of the answer.
    pub kind: AnswerKind,
    /// The name of the missing config value; `None` for a question about run-time behavior.
    pub missing: Option<String>,
    /// The source code that makes the value unknown, or that gives it another one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub location: Option<Location>,
    /// Whether a variable file, a stage or a row of a mapping may give it a value that was not checked.
    #[serde(skip)]
    pub is_overridden: bool,
    /// The answers that would add findings.
    pub consequences: Vec<Consequence>,
}

/// The findings that an answer would add.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Consequence {
    /// The answer.
    pub answer: Answer,
    /// The IDs of the rules.
    pub rules: Vec<&'static str>,
    /// The duration that the answer is compared with.
    pub threshold: Option<i64>,
}

/// The type of an answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum AnswerKind {
    /// Yes (1) or no (0).
    Truth,
    /// A duration in seconds.
    Seconds,
    /// A number in the unit of the setting.
    Number,
}

/// A class of answers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Answer {
    /// Yes.
    Yes,
    /// No.
    No,
    /// A value above the threshold.
    More,
    /// A value below the threshold.
    Less,
}
