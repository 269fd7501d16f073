//! The model of one queue and its consumer, which a reader builds and the rules check.

pub(crate) mod fact;
pub(crate) mod setting;
pub(crate) mod caveat;

use crate::check::order::{Behavior, Hazard};
use crate::fixes::edit::Patch;
use crate::input::source::{Sources, Span};
use crate::model::caveat::ENV_FALLBACK;
use crate::model::fact::Fact;
use crate::parse::program::{self, Language};
use crate::readers::spelling::{Spelling, misspelled};
use crate::rules::deploy_refused::Constraint;
use crate::rules::ignored_setting::{Cause, IgnoredSetting};
use crate::tree::Node;
use crate::{
    Adjustable, Answer, AnswerKind, Assumption, Caveat, Location, Margins, Measure, Rule, SettingId, Severity,
};

#[derive(Clone, Debug)]
pub(crate) struct QueueModel {
    pub(crate) queue: String,
    /// The name that earlier releases gave the queue in baseline files, if different.
    pub(crate) former_name: Option<String>,
    /// The definition, where a finding about an absent setting is reported.
    pub(crate) span: Span,
    pub(crate) dlq: Option<String>,
    pub(crate) dlq_span: Option<Span>,
    pub(crate) consumer: Option<String>,
    pub(crate) consumer_span: Option<Span>,
    pub(crate) facts: Vec<(SettingId, Fact)>,
    /// The input of the model checker.
    pub(crate) behavior: Behavior,
    pub(crate) margins: Margins,
    pub(crate) aws: crate::readers::aws::Details,
    /// The threshold to report for each hazard, if it turns out to be reachable.
    pub(crate) measures: Vec<(Hazard, Measure)>,
    /// The provider's constraints that the config violates.
    pub(crate) violated: Vec<(Constraint, Option<Patch>)>,
    /// The remedies that the reader can write for this queue.
    pub(crate) patches: Vec<Patch>,
    /// The settings that have no effect.
    pub(crate) ignored: Vec<IgnoredSetting>,
    /// Set if no Sidekiq process serves the job's queue.
    pub(crate) unserved: Option<crate::rules::unserved_queue::Unserved>,
    pub(crate) asks: Vec<Ask>,
    pub(crate) adjustable: Vec<Adjustable>,
    pub(crate) adjustments: Vec<(&'static Rule, Patch)>,
    pub(crate) qualifiers: Vec<(&'static Rule, Qualifier)>,
    pub(crate) caveats: Vec<Caveat>,
}

/// An adjustment that a reader makes to a rule's finding, if the rule reports one.
#[derive(Clone, Debug)]
pub(crate) enum Qualifier {
    Note(Assumption),
    Severity(Severity),
    Assumption(Assumption),
    Span(Span),
}

impl QueueModel {
    pub(crate) fn new(queue: String, span: Span, behavior: Behavior) -> Self {
        QueueModel {
            // Earlier releases stripped the outer `${` and `}` from a name such as `${a}-${b}`.
            former_name: queue.strip_prefix("${").and_then(|it| it.strip_suffix('}')).map(str::to_owned),
            queue,
            span,
            dlq: None,
            dlq_span: None,
            consumer: None,
            consumer_span: None,
            facts: Vec::new(),
            behavior,
            margins: Margins::default(),
            aws: crate::readers::aws::Details::default(),
            measures: Vec::new(),
            violated: Vec::new(),
            patches: Vec::new(),
            ignored: Vec::new(),
            unserved: None,
            asks: Vec::new(),
            adjustable: Vec::new(),
            adjustments: Vec::new(),
            qualifiers: Vec::new(),
            caveats: Vec::new(),
        }
    }

    /// Lowers a rule's finding to a note, and says why.
    pub(crate) fn note(&mut self, rule: &'static Rule, why: Assumption) {
        self.qualifiers.push((rule, Qualifier::Note(why)));
    }

    /// Sets the severity of a rule's finding.
    pub(crate) fn rate(&mut self, rule: &'static Rule, severity: Severity) {
        self.qualifiers.push((rule, Qualifier::Severity(severity)));
    }

    /// Adds an assumption to a rule's finding.
    pub(crate) fn assume(&mut self, rule: &'static Rule, assumption: Assumption) {
        self.qualifiers.push((rule, Qualifier::Assumption(assumption)));
    }

    /// Removes every fix, for a queue with a misspelled key: they rest on a default that its author meant to replace.
    pub(crate) fn withhold_fixes(&mut self) {
        self.patches.clear();
        self.adjustments.clear();
        self.adjustable.clear();
        for (_, patch) in &mut self.violated {
            *patch = None;
        }
        for setting in &mut self.ignored {
            setting.patch = None;
        }
    }

    /// Reports a key that the system ignores because of its name or its place.
    pub(crate) fn ignore_key(&mut self, cause: Cause, span: Span) {
        self.ignored.push(IgnoredSetting { cause, span, patch: None });
        self.withhold_fixes();
    }

    /// Reports each key of a map that misspells a setting which the map lacks.
    pub(crate) fn ignore_misspelled(&mut self, map: &Node, settings: &[Spelling]) {
        for member in map.members() {
            if let Some((_, message)) =
                misspelled(&member.name, settings).filter(|it| map.get(it.0).is_none())
            {
                self.ignore_key(Cause::Misspelled(message), member.node.span);
            }
        }
    }

    /// Records something that the queue's result assumes or leaves out.
    pub(crate) fn caveat(&mut self, caveat: Caveat) {
        self.caveats.push(caveat);
    }

    /// Adds a caveat for each environment variable whose fallback value supplies a setting, or the value at `other`.
    pub(crate) fn state_fallbacks(&mut self, other: Option<Span>, language: Language, sources: &Sources) {
        let places = self.facts.iter().filter_map(|it| it.1.place());
        let variables = places.chain(other).flat_map(|it| program::fallbacks(it, language, sources));
        self.caveats.extend(variables.map(|it| ENV_FALLBACK.about(&*it)));
    }

    /// Adds a question for `fact` if it is unknown and has none yet. `span` is the code that makes it unknown.
    pub(crate) fn ask(&mut self, fact: &Fact, span: Option<Span>) {
        if let Fact::Unknown(name) = fact
            && self.asks.iter().all(|it| it.missing.as_ref() != Some(name))
        {
            self.asks.push(Ask { span, ..Ask::value(name) });
        }
    }

    /// Marks the question about an unknown fact as one to answer with yes or no.
    pub(crate) fn mark_boolean(&mut self, fact: &Fact) {
        let Fact::Unknown(name) = fact else { return };
        for ask in self.asks.iter_mut().filter(|it| it.id.strip_prefix("value:") == Some(name)) {
            ask.is_boolean = true;
        }
    }

    /// Sets where a rule's finding is reported.
    pub(crate) fn point(&mut self, rule: &'static Rule, span: Span) {
        self.qualifiers.push((rule, Qualifier::Span(span)));
    }

    pub(crate) fn fact(&self, id: SettingId) -> &Fact {
        self.facts.iter().find(|(it, _)| *it == id).map_or(&Fact::Absent, |(_, fact)| fact)
    }
}

/// A candidate question. The checker may drop it if no answer would add a finding.
#[derive(Clone, Debug)]
pub(crate) struct Ask {
    pub(crate) id: String,
    pub(crate) kind: AnswerKind,
    pub(crate) missing: Option<String>,
    /// Whether the value is a boolean, although it is read as a number.
    pub(crate) is_boolean: bool,
    /// Whether the question may be dropped if no sample value changes the findings.
    pub(crate) may_sample: bool,
    /// Whether an answer can settle it.
    pub(crate) is_answerable: bool,
    /// The code that makes the value unknown.
    pub(crate) span: Option<Span>,
    /// Where another deployment's value is, which can be in another unit's file.
    pub(crate) overridden_at: Option<Location>,
    /// Each class of answers, with the resulting behavior and its threshold.
    pub(crate) replies: Vec<(Answer, Behavior, Option<i64>)>,
}

impl Ask {
    pub(crate) fn new(id: &str, kind: AnswerKind, replies: Vec<(Answer, Behavior, Option<i64>)>) -> Self {
        Ask {
            id: id.to_owned(),
            kind,
            missing: None,
            is_boolean: false,
            may_sample: true,
            is_answerable: true,
            span: None,
            overridden_at: None,
            replies,
        }
    }

    /// Asks for a value that the reader could not resolve.
    pub(crate) fn value(name: &str) -> Self {
        Ask::new(&format!("value:{name}"), AnswerKind::Number, Vec::new()).missing(name)
    }

    /// Marks the question as one about missing config, which makes the queue undecidable.
    pub(crate) fn missing(self, name: &str) -> Self {
        Ask { missing: Some(name.to_owned()), ..self }
    }
}
