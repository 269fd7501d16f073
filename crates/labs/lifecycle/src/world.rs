//! The lab's complete state: the message, the consumer, the clock and the pending redrive request.

use crate::answer::Answer;
use crate::event::{Event, EventKind};
use crate::evidence::{Evidence, Fact};
use crate::fact::GateFact;
use crate::gate::{Checkpoint, Gate};
use crate::gates::Verdict;
use crate::life::{Beat, Life, Mark};
use crate::policy::Policy;
use crate::record::{Record, SideEffect};
use crate::request::{Approval, RedriveRequest, Remediation};
use crate::rules::{Rules, Variant};
use crate::schema::SchemaSet;
use crate::state::{Hold, State, StateName};

/// The lab's complete state: the message and its environment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct World {
    /// The message.
    pub record: Record,
    /// The schema versions that the consumer currently supports.
    pub supported: SchemaSet,
    /// The clock, in ticks.
    pub now: u32,
    /// The operator's inputs for the next redrive.
    pub request: RedriveRequest,
    /// The results of the last evaluation of the redrive gates.
    pub redrive_trial: Option<Trial>,
    /// The results of the last evaluation of the final gates.
    pub consume_trial: Option<Trial>,
    /// Whether the operator holds the message. The next change to anything else ends the hold.
    pub is_holding: bool,
}

/// The results of one evaluation of a checkpoint's gates, with their inputs at that time.
pub type Trial = Vec<TrialRow>;

/// The recorded result of one gate.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TrialRow {
    /// The gate.
    pub gate: Gate,
    /// The gate's input at the time.
    pub fact: GateFact,
    /// The gate's result.
    pub verdict: Verdict,
}

impl World {
    /// Creates the initial state, with the clock at the record's creation time and an empty redrive request.
    pub fn new(record: Record, supported: SchemaSet) -> Self {
        World {
            now: record.life.created_at,
            record,
            supported,
            request: RedriveRequest::default(),
            redrive_trial: None,
            consume_trial: None,
            is_holding: false,
        }
    }

    /// Returns the message's state as the outcome that leads to it, which includes the reason if a gate refused.
    pub fn outcome(&self) -> Answer {
        match self.record.life.state {
            State::Held(Hold::Stopped { at, reason }) => Answer::Held { at, reason },
            state => Answer::Moved(state.name()),
        }
    }

    /// Whether the operator can hold the message, which requires it to be in the DLQ.
    pub(crate) fn can_hold(&self) -> bool {
        self.record.life.state == State::Quarantined
    }

    /// Records the operator's decision not to redrive.
    pub(crate) fn hold(&mut self) -> Answer {
        if !self.can_hold() {
            return Answer::Unchanged(self.record.life.state.name());
        }
        self.is_holding = true;
        Answer::Holding
    }

    /// Collects the evidence for the redrive gates. In the lab every fact is known.
    ///
    /// The other checkpoints use the same evidence without the candidate body, which applies only to a redrive.
    pub fn evidence(&self, policy: Policy) -> Evidence {
        let record = &self.record;
        let candidate = self.request.candidate.as_ref();
        Evidence {
            state: Fact::Known(record.life.state.name()),
            approved: Fact::Known(self.request.approval == Approval::Granted),
            remediation_fixed: Fact::Known(self.request.remediation == Remediation::Fixed),
            schema_supported: Fact::Known(self.supported.supports(self.request.body_to_run(record).schema())),
            effect_known: Fact::Known(record.side_effect == SideEffect::None),
            age: Fact::Known(record.life.age(self.now)),
            ttl: Fact::Known(i64::from(policy.ttl)),
            operation_id_intact: Fact::Known(record.operation_id_intact()),
            body_intact: Fact::Known(record.is_original(&record.body)),
            candidate_intact: candidate.map(|body| Fact::Known(record.is_original(body))),
            redrives: Fact::Known(record.life.redrives),
            redrive_budget: Fact::Known(u32::from(policy.redrive_budget)),
        }
    }

    /// Collects the evidence for the gates of `checkpoint`.
    pub fn evidence_at(&self, checkpoint: Checkpoint, rules: &Rules) -> Evidence {
        let evidence = self.evidence(rules.policy);
        match checkpoint {
            // This variant lets the candidate replace the body, so the candidate is not compared with the original.
            Checkpoint::Redrive if rules.has(Variant::EditsBody) => {
                Evidence { candidate_intact: None, ..evidence }
            }
            Checkpoint::Redrive => evidence,
            Checkpoint::Receive | Checkpoint::Consume => Evidence {
                schema_supported: Fact::Known(self.supported.supports(self.record.body.schema())),
                candidate_intact: None,
                ..evidence
            },
        }
    }

    /// Returns the input of `gate` for display, with the values needed to verify its verdict.
    pub(crate) fn fact(&self, gate: Gate, evidence: &Evidence, policy: Policy) -> GateFact {
        let yes = |fact: Fact<bool>| fact == Fact::Known(true);
        let (record, request) = (&self.record, &self.request);
        let supported = self.supported.clone();
        match gate {
            Gate::Quarantined => GateFact::State(record.life.state.name()),
            Gate::Approval => GateFact::Approved(yes(evidence.approved)),
            Gate::Remediation => GateFact::Remediation {
                fixed: yes(evidence.remediation_fixed),
                schema: request.body_to_run(record).schema().clone(),
                supported,
                covered: yes(evidence.schema_supported),
                of_candidate: request.candidate.is_some(),
            },
            Gate::KnownEffect => GateFact::EffectKnown(yes(evidence.effect_known)),
            Gate::Age => GateFact::Age {
                age: record.life.age(self.now),
                ttl: policy.ttl,
                alive: Gate::Age.passes(evidence),
            },
            Gate::Identity => GateFact::Identity(yes(evidence.operation_id_intact)),
            Gate::Body => GateFact::Body {
                stored: yes(evidence.body_intact),
                candidate: evidence.candidate_intact.map(yes),
            },
            Gate::RedriveBudget => {
                GateFact::Redrives { redrives: record.life.redrives, budget: policy.redrive_budget }
            }
            Gate::Schema => GateFact::Schema {
                schema: record.body.schema().clone(),
                supported,
                covered: yes(evidence.schema_supported),
            },
        }
    }

    /// Receives the message once; see [`Life::receive_once`].
    pub(crate) fn receive_once(&mut self, rules: &Rules, emit: &mut impl FnMut(Event)) -> Answer {
        self.run_rule(Checkpoint::Receive, rules, emit, |life, evidence, emit| {
            life.receive_once(evidence, rules, emit)
        })
    }

    /// Runs a whole receive cycle; see [`Life::receive_cycle`].
    pub(crate) fn receive_cycle(&mut self, rules: &Rules, emit: &mut impl FnMut(Event)) -> Answer {
        self.run_rule(Checkpoint::Receive, rules, emit, |life, evidence, emit| {
            life.receive_cycle(evidence, rules, emit)
        })
    }

    /// Attempts a redrive with the current request; see [`Life::redrive`].
    pub(crate) fn redrive(&mut self, rules: &Rules, emit: &mut impl FnMut(Event)) -> Answer {
        // The final gate results of an earlier consume no longer apply.
        self.consume_trial = None;
        let now = self.now;
        let answer = self.run_rule(Checkpoint::Redrive, rules, emit, |life, evidence, emit| {
            life.redrive(evidence, now, rules, emit)
        });
        if rules.has(Variant::EditsBody) && answer == Answer::Moved(StateName::Redriven) {
            let record = &mut self.record;
            record.body = self.request.candidate.clone().unwrap_or_else(|| record.body.clone());
        }
        answer
    }

    /// Consumes a redriven message; see [`Life::consume`].
    pub(crate) fn consume(&mut self, rules: &Rules, emit: &mut impl FnMut(Event)) -> Answer {
        self.run_rule(Checkpoint::Consume, rules, emit, |life, evidence, emit| {
            life.consume(evidence, rules, emit)
        })
    }

    /// Runs a rule on the message, emits its events with each gate's input attached, and records the gate results.
    fn run_rule(
        &mut self,
        at: Checkpoint,
        rules: &Rules,
        emit: &mut impl FnMut(Event),
        rule: impl FnOnce(&mut Life, &Evidence, &mut dyn FnMut(Beat, Mark)) -> Answer,
    ) -> Answer {
        let evidence = self.evidence_at(at, rules);
        let mut life = self.record.life;
        let mut trial = Trial::new();
        let answer = rule(&mut life, &evidence, &mut |beat, after| {
            let what = match beat {
                Beat::CycleStarted => EventKind::CycleStarted,
                Beat::Received(handler) => EventKind::Received { handler },
                Beat::Moved { from, to } => EventKind::Moved { from, to },
                Beat::Judged { at, gate, verdict } => {
                    let fact = self.fact(gate, &evidence, rules.policy);
                    trial.push(TrialRow { gate, fact: fact.clone(), verdict });
                    EventKind::Judged { at, gate, fact, verdict }
                }
            };
            emit(Event { what, after });
        });
        self.record.life = life;
        match at {
            Checkpoint::Redrive => self.redrive_trial = Some(trial),
            // A consume outside REDRIVEN evaluates no gate, so it keeps the earlier results.
            Checkpoint::Consume if !trial.is_empty() => self.consume_trial = Some(trial),
            Checkpoint::Receive | Checkpoint::Consume => {}
        }
        answer
    }
}
