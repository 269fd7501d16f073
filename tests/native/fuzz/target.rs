//! The fuzz targets: each tool's `analyze`, followed by its report writers.

use crate::corpus::{self, Sample};
use crate::damage::Rng;
use crate::triage::{self, Role};
use report::{Format, Language};
use std::io::{self, Write};

/// A tool and the samples that it is given.
#[derive(Clone, Copy)]
pub(crate) enum Target {
    Triage,
    /// Agent runs, Service Bus exports, evidence files, ledgers and terms files.
    TriageNew,
    Cron,
    /// All config samples, or those of one format.
    Config(Option<&'static str>),
    /// Source code in every supported language, together with the files that it imports or that import it.
    Source,
}

pub(crate) const TARGETS: &[(&str, Target)] = &[
    ("letters", Target::Triage),
    ("triage-new", Target::TriageNew),
    ("crontabs", Target::Cron),
    ("config", Target::Config(None)),
    ("source", Target::Source),
    ("terraform", Target::Config(Some("terraform"))),
    ("cloudformation", Target::Config(Some("cloudformation"))),
    ("attributes", Target::Config(Some("attributes"))),
    ("rabbitmq", Target::Config(Some("rabbitmq"))),
    ("celery", Target::Config(Some("celery"))),
    ("kafka-connect", Target::Config(Some("kafka-connect"))),
    ("spring-kafka", Target::Config(Some("spring-kafka"))),
    ("bullmq", Target::Config(Some("bullmq"))),
    ("sidekiq", Target::Config(Some("sidekiq"))),
];

/// 2026-03-14T12:00:00Z.
const NOW: i64 = 1_773_489_600;

/// Parts of the names of the exports that [`Target::TriageNew`] uses.
const NEW_EXPORTS: [&str; 7] = ["agents", "ai-sdk", "langgraph", "otel", "pydantic", "service-bus", "azure"];

impl Target {
    pub(crate) fn samples(self) -> Vec<Sample> {
        let mut samples = match self {
            Target::Triage | Target::TriageNew => corpus::load("triage"),
            Target::Cron => [corpus::load("cron/crontabs"), corpus::schedule_cases()].concat(),
            Target::Config(_) | Target::Source => corpus::load("config"),
        };
        samples.retain(|sample| self.uses(sample));
        samples
    }

    fn uses(self, sample: &Sample) -> bool {
        let name = &sample.name;
        match self {
            // Test tables and their statements are not inputs of the tool.
            Target::Triage => {
                name.matches('/').count() > 1
                    && !name.starts_with("triage/commands/")
                    && (Role::of(sample) != Role::Terms || ::triage::Terms::parse(sample.input()).is_ok())
            }
            Target::TriageNew => {
                Target::Triage.uses(sample)
                    && (Role::of(sample) != Role::Export
                        || NEW_EXPORTS.iter().any(|part| name.contains(part)))
            }
            Target::Config(Some(format)) => {
                let analysis = config::analyze(&[sample.input()], &config::Options::default());
                analysis.is_ok_and(|it| it.queues.iter().any(|queue| queue.system == format))
            }
            Target::Source => {
                [".py", ".js", ".ts", ".rb", ".java", ".kt"].iter().any(|it| name.ends_with(it))
            }
            Target::Cron | Target::Config(None) => true,
        }
    }

    /// The most memory that analyzing `length` bytes may take.
    pub(crate) fn max_memory(self, length: usize) -> usize {
        match self {
            Target::Triage | Target::TriageNew => (1 << 20) + 32 * length,
            Target::Config(_) => (1 << 20) + 512 * length,
            Target::Source => (4 << 20) + 512 * length,
            // A line of a dozen bytes can run in every minute of the week.
            Target::Cron => (16 << 20) + 2048 * length,
        }
    }

    /// Analyzes a sample, calls `analyzed`, and writes every report. Returns whether the tool accepted the sample.
    pub(crate) fn run(self, sample: &Sample, rng: &mut Rng, analyzed: impl FnOnce()) -> bool {
        let mut style = report::Options::default();
        style.language = [Language::En, Language::Th][rng.below(2)];
        style.redact = rng.below(2) == 0;
        match self {
            Target::Triage | Target::TriageNew => {
                let result = triage::analyze(sample, rng);
                analyzed();
                let Ok(analysis) = result.map_err(|it| report::triage::error(&it, style.language)) else {
                    return false;
                };
                write_all(|format, output| report::triage::write(&analysis, format, &style, output));
                let _ = report::triage::command(&analysis, style.language);
                let _ = report::triage::body(&analysis, style.language);
                let _ = report::triage::plan::write(&analysis, &style, &mut |_, _| Ok(()));
            }
            Target::Cron => {
                let mut options = cron::Options::default();
                options.now = NOW;
                options.has_user = rng.below(4) == 0;
                options.debian = rng.below(2) == 0;
                options.spread = rng.below(16) == 0;
                // Every named zone changes its clocks in the analyzed week.
                let zones = |_: &str, from: i64, to: i64| {
                    let transition = (from < NOW && NOW < to).then_some((NOW, 7200));
                    Some(
                        [(from, if from < NOW { 3600 } else { 7200 })]
                            .into_iter()
                            .chain(transition)
                            .collect(),
                    )
                };
                let result = cron::analyze(&[sample.input()], &options, &zones);
                analyzed();
                let Ok(analysis) = result else { return false };
                write_all(|format, output| report::cron::write(&analysis, format, &style, output));
            }
            Target::Config(_) | Target::Source => {
                let others =
                    if matches!(self, Target::Source) { corpus::project(sample) } else { Vec::new() };
                let inputs: Vec<_> = others.iter().chain([sample]).map(Sample::input).collect();
                let result = config::analyze(&inputs, &config::Options::default());
                analyzed();
                let Ok(analysis) = result else { return false };
                write_all(|format, output| report::config::write(&analysis, format, &style, output));
            }
        }
        true
    }
}

/// Writes each format that a tool supports, and checks that it is well formed and has no terminal escape.
fn write_all(write: impl Fn(Format, &mut dyn Write) -> io::Result<()>) {
    for format in [Format::Text, Format::Json, Format::Csv, Format::Markdown, Format::Sarif] {
        let mut output = Vec::new();
        if let Err(error) = write(format, &mut output) {
            assert_eq!(error.kind(), io::ErrorKind::Unsupported, "{format:?}: {error}");
            continue;
        }
        let text = String::from_utf8(output).expect("a report is UTF-8");
        assert!(!text.contains('\u{1b}'), "{format:?} has a terminal escape");
        if matches!(format, Format::Json | Format::Sarif) {
            serde_json::from_str::<serde::de::IgnoredAny>(&text).expect("the report is JSON");
        }
    }
}
