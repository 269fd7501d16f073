//! Models one SQS queue with one consumer: its behavior, the AWS constraints that it violates, and the open questions.

use super::handlers::OnFailure;
use super::index::Index;
use super::{Function, LONGEST_RETENTION, MAX_VISIBILITY_TIMEOUT, Mapping, Queue, Redrive};
use crate::analysis::{Adjustable, Answer, AnswerKind, Measure};
use crate::check::bounds::Bounds;
use crate::check::order::{Batch, Behavior, Hazard};
use crate::check::replay::{Margins, Timing};
use crate::fixes::edit::Remedy;
use crate::input::source::{Sources, Span};
use crate::model::fact::{Answers, Fact};
use crate::model::setting::SettingId;
use crate::model::{Ask, QueueModel};
use crate::rules::deploy_refused::Constraint;
use crate::rules::failures_ignored;

/// A queue and its consumer. Either may be defined outside the inputs.
pub(super) struct Case<'a> {
    pub(super) index: &'a Index<'a>,
    pub(super) editor: Option<&'a dyn super::Editor>,
    pub(super) sources: &'a Sources,
    pub(super) answers: &'a Answers,
    pub(super) bounds: Bounds,
    pub(super) queue: Option<&'a Queue>,
    pub(super) function: Option<&'a Function>,
    pub(super) mapping: Option<&'a Mapping>,
}

/// The resolved settings of a [`Case`]. Durations are in milliseconds.
pub(super) struct Known<'a> {
    pub(super) name: String,
    pub(super) visibility_timeout: Fact,
    pub(super) retention: Fact,
    pub(super) tries: Fact,
    pub(super) dlq_retention: Fact,
    pub(super) run: Fact,
    pub(super) window: Fact,
    pub(super) batch: Fact,
    pub(super) partial: Fact,
    pub(super) fifo: Fact,
    pub(super) redrive: Redrive,
    /// The DLQ, if it is defined in the inputs.
    pub(super) dlq: Option<&'a Queue>,
    /// Whether the queue is itself a DLQ, in which failed messages stay.
    pub(super) is_dlq: bool,
    /// The user's overrides of the visibility timeout, retention period, `maxReceiveCount` and DLQ retention period.
    pub(super) tried: [Option<i64>; 4],
}

impl Known<'_> {
    pub(super) fn is_fifo(&self) -> bool {
        self.fifo.known() == Some(1)
    }

    /// The input for computing thresholds; `None` if a required value is unknown. `dlq_retention` is the DLQ's retention period.
    fn timing(&self, dlq_retention: Option<i64>, is_lambda: bool) -> Option<Timing> {
        let tries = self.tries.known().filter(|it| *it > 0);
        if self.tries.is_set() && tries.is_none() {
            return None;
        }
        // A batch of one is full at its first message, so it does not wait for the window.
        let window = if self.batch.known() == Some(1) { Some(0) } else { self.window.known() };
        Some(Timing {
            visibility_timeout: self.visibility_timeout.known()?,
            tries,
            retention: self.retention.known()?,
            run: if is_lambda { window.zip(self.run.known()) } else { None },
            dlq_retention: dlq_retention.map(|it| (it, self.fifo.known() != Some(0))),
        })
    }
}

impl<'a> Case<'a> {
    pub(super) fn model(&self) -> QueueModel {
        let known = self.known();
        let timing = known.timing(known.dlq_retention.known(), self.mapping.is_some());
        let mut margins = timing.map_or_default(|it| it.margins(self.bounds.unread));
        // This threshold depends only on the visibility timeout, so it is known even if other settings are not.
        margins.run_doubled_after = margins.run_doubled_after.or(known.visibility_timeout.known());
        if timing.is_none() {
            // A retention period this short is too short whatever the source queue's settings are.
            margins.letter_kept = known.dlq_retention.known().filter(|it| *it < self.bounds.look);
        }
        let behavior = self.behavior(&known, timing, margins);
        let consumer = self.mapping.and_then(|it| it.group.as_ref()).map(|it| it.whole);
        let span = self.queue.map(|it| it.span).or(consumer).unwrap_or(Span::DETACHED);
        let mut model = QueueModel::new(known.name.clone(), span, behavior);
        model.consumer_span = consumer;
        model.dlq_span = known.dlq.map(|it| it.span);
        model.dlq = known.dlq.map(|it| it.name.clone()).or(match &known.redrive {
            Redrive::To { dlq, .. } => Some(dlq.clone()),
            _ => None,
        });
        model.consumer = self.mapping.map(|it| it.name.clone());
        model.margins = margins;
        model.aws.out_of_range = self.out_of_range(&known);
        model.aws.managed_key = self.queue.and_then(|it| self.index.unusable_key(it));
        model.aws.rejected_policy = known.redrive.rejected();
        model.aws.throws_in_batch = self.on_failure() == Some(OnFailure::Throws);
        model.aws.has_function = self.function.is_some();
        model.aws.has_dlq_consumer = self.index.readers(known.dlq).next().is_some();
        model.measures = vec![
            (Hazard::RedeliveredWhileRunning, Measure::after(margins.run_doubled_after)),
            (Hazard::RedeliveredWhileWaiting, Measure::after(margins.wait_doubled_after)),
            (Hazard::DeadLetteredUnprocessed, Measure::after(margins.busy_dead_after)),
            (Hazard::ExpiredInDlq, Measure { kept: margins.letter_kept, ..Measure::default() }),
        ];
        let by_age = [
            Hazard::FailureDiscarded,
            Hazard::HeadOfLineBlocked,
            Hazard::ExpiredBeforeDlq,
            Hazard::ExpiredUnread,
        ];
        model.measures.extend(by_age.map(|hazard| (hazard, Measure::after(known.retention.known()))));
        let violated = self.violated(&known).into_iter();
        model.violated = violated.map(|why| (why, self.make_valid(why, &known))).collect();
        model.asks = self.asks(&known, behavior, margins);
        model.patches = self.patches(&known, margins);
        if self.nests_failures() {
            model.assume(&failures_ignored::RULE, failures_ignored::NESTED);
            model.patches.retain(|it| it.remedy != Remedy::ReportBatchFailures);
        }
        model.adjustable = self.adjustable(&known);
        model.adjustments = self.adjustments(&known);
        model.facts = self.facts(known);
        model
    }

    fn known(&self) -> Known<'a> {
        let Case { index, answers, queue, function, mapping, .. } = *self;
        let elsewhere = |what: &str| Fact::Unknown(what.to_owned());
        let name = queue.map_or_else(|| mapping.map_or("", |it| &it.queue), |it| &it.name).to_owned();
        let of_queue = |what: &str, fact: fn(&Queue) -> &Fact| {
            queue.map_or_else(|| self.stated(&format!("{name}.{what}")), |it| fact(it).clone())
        };
        let turn = |what: &str, unit, fact| answers.turned(&format!("{what}:{name}"), unit, fact);
        let (visibility_timeout, new_visibility_timeout) =
            turn("lease", 1000, of_queue("visibility_timeout", |it| &it.visibility));
        let (retention, new_retention) = turn("retention", 1000, of_queue("retention", |it| &it.retention));
        let is_named_fifo = i64::from(name.ends_with(".fifo"));
        let fifo = queue.map_or(Fact::default(is_named_fifo), |it| it.fifo.clone());
        let redrive =
            queue.map_or_else(|| Redrive::Unknown(format!("{name}.redrive_policy")), |it| it.redrive.clone());
        let (dlq_name, tries) = match &redrive {
            Redrive::None => (None, Fact::Absent),
            Redrive::Unknown(name) => (None, elsewhere(name)),
            Redrive::To { dlq, tries, .. } => (Some(dlq), tries.clone()),
        };
        let (tries, new_tries) = turn("tries", 1, tries);
        let dlq = dlq_name.and_then(|it| index.queue(it));
        let dlq_retention = match (dlq_name, dlq, answers.number("dlq_attributes")) {
            (None, ..) => Fact::Absent,
            (_, Some(dlq), answer) if answer.is_none() || dlq.retention.known().is_some() => {
                dlq.retention.clone()
            }
            (.., Some(seconds)) => Fact::default(seconds.saturating_mul(1000)),
            (Some(name), _, None) => elsewhere(name),
        };
        let (dlq_retention, new_dlq_retention) = turn("letters", 1000, dlq_retention);
        let run = match (function, answers.number("longest_run")) {
            (Some(function), _) => function.timeout.clone(),
            (None, Some(seconds)) => Fact::default(seconds.saturating_mul(1000)),
            (None, None) if mapping.is_some() => elsewhere("timeout"),
            (None, None) => Fact::Absent,
        };
        let of_mapping = |fact: fn(&Mapping) -> &Fact| mapping.map_or(Fact::Absent, |it| fact(it).clone());
        Known {
            visibility_timeout,
            retention,
            tries,
            dlq_retention,
            run,
            window: of_mapping(|it| &it.window),
            batch: of_mapping(|it| &it.batch),
            partial: of_mapping(|it| &it.partial),
            fifo,
            dlq,
            is_dlq: redrive == Redrive::None && queue.is_some_and(|it| index.is_dlq(it)),
            redrive,
            tried: [new_visibility_timeout, new_retention, new_tries, new_dlq_retention],
            name,
        }
    }

    /// Returns the user's answer for a duration setting of a queue that is not in the inputs, or else `Fact::Unknown`.
    fn stated(&self, name: &str) -> Fact {
        let answer = self.answers.value(name);
        answer.map_or_else(|| Fact::Unknown(name.to_owned()), |it| Fact::default(it.saturating_mul(1000)))
    }

    fn behavior(&self, known: &Known, timing: Option<Timing>, margins: Margins) -> Behavior {
        let Case { answers, bounds, function, mapping, .. } = *self;
        let is_lambda = mapping.is_some();
        let run = known.run.known();
        let run_may_outlive = run.zip(margins.run_doubled_after).is_some_and(|(run, after)| run > after);
        // Assume that a batch waits for at most one function timeout.
        let wait = run.filter(|_| is_lambda).zip(margins.wait_doubled_after);
        let answer = self.reports_failures(known).filter(|_| is_lambda);
        let partial = known.partial.known();
        let has_dlq = match &known.redrive {
            Redrive::None => false,
            // An unresolved redrive policy is assumed to have a DLQ, unless the user says otherwise.
            Redrive::Unknown(_) => answers.truth("has_dlq") != Some(false),
            Redrive::To { .. } => true,
        };
        let keeps_failures = has_dlq || known.is_dlq;
        let siblings: Vec<_> = self.index.readers(self.queue).collect();
        Behavior {
            run_may_outlive,
            wait_may_outlive: !run_may_outlive && wait.is_some_and(|(run, after)| after < run),
            slots_may_lack: is_lambda && self.lacks_slots(margins),
            batch: match (known.batch.known(), partial) {
                (Some(2..), Some(0)) if answer != Some(true) => Batch::Whole,
                // In a FIFO message group, the messages after a failed one must be returned with it.
                (Some(2..), Some(1)) if known.is_fifo() => Batch::Behind,
                _ => Batch::Apart,
            },
            tries: match known.tries.known() {
                _ if !keeps_failures => 0,
                Some(1) => 1,
                _ => 2,
            },
            keeps_failures,
            ages_first: !keeps_failures || (has_dlq && timing.is_some_and(|it| it.dies_first())),
            unread_may_age: known.retention.known().is_some_and(|it| it < bounds.unread),
            may_expire_in_dlq: margins.letter_kept.is_some_and(|it| it < bounds.look),
            is_ordered: known.is_fifo(),
            order_matters: answers.truth("order_matters") == Some(true),
            answer_ignored: self.nests_failures()
                || answer.zip(partial).is_some_and(|(answer, partial)| answer != (partial == 1)),
            filter_deletes: siblings.len() > 1 && siblings.iter().any(|it| it.has_filter),
            dlq_misplaced: function
                .is_some_and(|it| it.keeps_failures && it.declaration != super::Declaration::Module),
            ..Behavior::default()
        }
    }

    fn on_failure(&self) -> Option<OnFailure> {
        self.index.on_failure(self.function?)
    }

    /// Whether the handler's code puts its failures where no mapping reads them, and the user does not say otherwise.
    fn nests_failures(&self) -> bool {
        self.on_failure() == Some(OnFailure::Nests) && self.answers.truth("handler_answers") != Some(true)
    }

    /// Whether the handler leaves its failures to a partial batch response, from the user's answer or else from its code.
    fn reports_failures(&self, known: &Known) -> Option<bool> {
        let is_in_code = match self.on_failure() {
            Some(OnFailure::Reports | OnFailure::Nests) => true,
            // Which path runs matters only if the mapping reads the response.
            Some(OnFailure::MayReport) => known.partial.known() != Some(1),
            Some(OnFailure::Throws) | None => false,
        };
        self.answers.truth("handler_answers").or(is_in_code.then_some(true))
    }

    /// Whether pollers can exceed the reserved concurrency and dead-letter messages before [`Bounds::busy`] elapses (at any
    /// time, if the reserved concurrency is 0).
    fn lacks_slots(&self, margins: Margins) -> bool {
        let Some(function) = self.function else { return false };
        let Some(reserved) = function.reserved.known().filter(|it| *it >= 0) else { return false };
        let caps = self.index.feeds(function).map(|it| match it.max_concurrency {
            Fact::Known { value, .. } => Some(value),
            // An unresolved maximum concurrency may be low enough, so it causes no finding.
            Fact::Unknown(_) => Some(0),
            Fact::Absent => None,
        });
        let is_capped = caps.sum::<Option<i64>>().is_some_and(|it| it <= reserved);
        let after = margins.busy_dead_after;
        !is_capped && after.is_some_and(|it| it < self.bounds.busy || reserved == 0)
    }

    /// The AWS deployment constraints that the settings violate.
    fn violated(&self, known: &Known) -> Vec<Constraint> {
        let Case { index, queue, function, mapping, .. } = *self;
        let run = known.run.known().filter(|_| function.is_some() && mapping.is_some());
        let (visibility_timeout, batch, window) =
            (known.visibility_timeout.known(), known.batch.known(), known.window.known());
        let is_fifo = known.is_fifo();
        let most = if is_fifo { 10 } else { 10_000 };
        let concurrency = mapping.and_then(|it| it.max_concurrency.known());
        let kinds = queue.zip(known.dlq).map(|(queue, dlq)| (queue.fifo.known(), dlq.fifo.known()));
        let is_own = |it: &String| {
            let named = index.queue(it).map(|it| &it.name);
            named.is_none() || named == queue.map(|it| &it.name)
        };
        let sources = known.dlq.and_then(|it| it.sources.as_ref());
        let why = [
            (
                run.zip(visibility_timeout).is_some_and(|(run, visibility_timeout)| run > visibility_timeout),
                Constraint::TimeoutOverVisibility,
            ),
            (concurrency.is_some_and(|it| !(2..=1000).contains(&it)), Constraint::Concurrency),
            (batch.is_some_and(|it| it > most), Constraint::BatchTooLarge),
            (
                !is_fifo && batch.zip(window).is_some_and(|it| it.0 > 10 && it.1 < 1000),
                Constraint::BatchWithoutWindow,
            ),
            (is_fifo && window.is_some_and(|it| it > 0), Constraint::WindowOnFifo),
            (matches!(kinds, Some((Some(queue), Some(dlq))) if queue != dlq), Constraint::DlqOfOtherType),
            (known.redrive.rejected().is_some(), Constraint::RedrivePolicyKeys),
            (self.out_of_range(known).is_some(), Constraint::OutOfRange),
            (sources.is_some_and(|it| it.len() > 10 || !it.iter().any(is_own)), Constraint::NotAllowed),
        ];
        why.into_iter().filter(|it| it.0).map(|it| it.1).collect()
    }

    fn asks(&self, known: &Known, behavior: Behavior, margins: Margins) -> Vec<Ask> {
        let Case { answers, bounds, function, mapping, .. } = *self;
        let mut asks = Vec::new();
        let is_open = |id: &str| answers.number(id).is_none();
        // Assume that the message reaches the DLQ and stays there, so that expiry does not hide what an answer adds.
        let reaching = Behavior {
            ages_first: behavior.ages_first && !behavior.keeps_failures,
            may_expire_in_dlq: false,
            ..behavior
        };
        if mapping.is_some() && self.reports_failures(known).is_none() {
            let other = if known.partial.known() == Some(1) { Answer::No } else { Answer::Yes };
            let ignored = Behavior { answer_ignored: true, ..behavior };
            asks.push(Ask::new("handler_answers", AnswerKind::Truth, vec![(other, ignored, None)]));
        }
        if function.is_none() && is_open("longest_run") {
            let longer = Behavior { run_may_outlive: true, ..reaching };
            let after = margins.run_doubled_after.or(known.visibility_timeout.known());
            let ask = Ask::new("longest_run", AnswerKind::Seconds, vec![(Answer::More, longer, after)]);
            asks.push(Ask { missing: mapping.map(|it| format!("Timeout ({})", it.function)), ..ask });
        }
        if let Fact::Unknown(name) = &known.dlq_retention {
            let missing = if known.dlq.is_some() { name } else { "MessageRetentionPeriod (DLQ)" };
            let oldest = known.timing(Some(0), false).and_then(|it| it.oldest_dead_letter(bounds.unread));
            let oldest = if known.is_fifo() { Some(0) } else { oldest };
            // Round up to 100 ms, because the oldest age can be 1 ms short of the retention period.
            let below = oldest.map(|it| bounds.look + (it + 99) / 100 * 100);
            let shorter = Behavior { may_expire_in_dlq: true, ..behavior };
            asks.push(
                Ask::new("dlq_attributes", AnswerKind::Seconds, vec![(Answer::Less, shorter, below)])
                    .missing(missing),
            );
        }
        if known.is_fifo() && known.redrive != Redrive::None && is_open("order_matters") {
            let models = Behavior { order_matters: true, ..reaching };
            asks.push(Ask::new("order_matters", AnswerKind::Truth, vec![(Answer::Yes, models, None)]));
        }
        if let Redrive::Unknown(name) = &known.redrive
            && is_open("has_dlq")
        {
            let without = Behavior { tries: 0, keeps_failures: false, ages_first: true, ..behavior };
            asks.push(
                Ask::new("has_dlq", AnswerKind::Truth, vec![(Answer::No, without, None)]).missing(name),
            );
        }
        let tries = (!matches!(known.redrive, Redrive::Unknown(_))).then_some(&known.tries);
        let run = function.map(|it| &it.timeout);
        let of_mapping =
            mapping.into_iter().flat_map(|it| [&it.batch, &it.window, &it.partial, &it.max_concurrency]);
        let reserved = function.map(|it| &it.reserved);
        let facts = [&known.visibility_timeout, &known.retention, &known.fifo]
            .into_iter()
            .chain(run)
            .chain(tries)
            .chain(of_mapping)
            .chain(reserved);
        for fact in facts {
            if let Fact::Unknown(name) = fact
                && asks.iter().all(|it| it.id.strip_prefix("value:") != Some(name))
            {
                asks.push(Ask::value(name));
            }
        }
        asks
    }

    /// The settings that the user can override to see the effect of another value.
    fn adjustable(&self, known: &Known) -> Vec<Adjustable> {
        let Some(queue) = self.queue else { return Vec::new() };
        let is_placed = matches!(queue.redrive, Redrive::To { place: Some(_), .. });
        let seconds = |fact: &Fact| fact.known().map(|it| it / 1000);
        let adjustable = [
            (
                "lease",
                SettingId::VisibilityTimeout,
                seconds(&known.visibility_timeout),
                MAX_VISIBILITY_TIMEOUT,
            ),
            ("retention", SettingId::Retention, seconds(&known.retention), LONGEST_RETENTION),
            ("tries", SettingId::MaxAttempts, known.tries.known().filter(|_| is_placed), 1000),
            (
                "letters",
                SettingId::DlqRetention,
                seconds(&known.dlq_retention).filter(|_| known.dlq.is_some()),
                LONGEST_RETENTION,
            ),
        ];
        let turn = |(id, name, value, most): (&str, SettingId, Option<i64>, i64)| {
            Some(Adjustable { id: format!("{id}:{}", known.name), setting: name, value: value?, max: most })
        };
        adjustable.into_iter().filter_map(turn).collect()
    }

    /// The settings to report, in display order.
    fn facts(&self, known: Known) -> Vec<(SettingId, Fact)> {
        let Case { queue, function, mapping, .. } = *self;
        let count = self.index.readers(self.queue).count();
        let place = mapping.and_then(|it| it.group.as_ref()).map(|it| it.whole);
        let readers = Fact::Known { value: i64::try_from(count).unwrap_or(i64::MAX), place };
        let facts = [
            (SettingId::VisibilityTimeout, known.visibility_timeout),
            (SettingId::HandlerTimeout, known.run),
            (SettingId::BatchSize, known.batch),
            (SettingId::BatchWindow, known.window),
            (SettingId::PartialBatchResponse, known.partial),
            (SettingId::MaxAttempts, known.tries),
            (SettingId::Retention, known.retention),
            (SettingId::DlqRetention, known.dlq_retention),
            (SettingId::DeliveryDelay, queue.map_or(Fact::Absent, |it| it.delay.clone())),
            (SettingId::Fifo, known.fifo),
            (SettingId::ReservedConcurrency, function.map_or(Fact::Absent, |it| it.reserved.clone())),
            (SettingId::MaxConcurrency, mapping.map_or(Fact::Absent, |it| it.max_concurrency.clone())),
            (SettingId::Consumers, if count > 1 { readers } else { Fact::Absent }),
        ];
        // Omit unset or disabled settings, except the attempt limit: its absence shows that there is no DLQ.
        let is_told = |(name, fact): &(SettingId, Fact)| match *name {
            SettingId::MaxAttempts => true,
            SettingId::DeliveryDelay | SettingId::Fifo => fact.known() != Some(0),
            _ => fact.is_set(),
        };
        facts.into_iter().filter(is_told).collect()
    }
}
