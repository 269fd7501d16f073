//! From every reachable state of the main lab, following the guide changes no fact and duplicates no side effect.
//!
//! The search applies every move, Hold, Rewind and every input with two or three values: both sides of the TTL, a consumer
//! with and without v2, the three side effects, and so on. Undo, Redo and Jump only return to states that it has visited.
//! Redrives and successes are counted up to 2. The oracle reads the message and its history, never the gates or the advice.

use lifecycle::StateName::{Held, Quarantined, Ready, Redriven, Retry, Succeeded};
use lifecycle::operator::{self, Advice, Command};
use lifecycle::{
    Action, Approval, Body, Fixture, Gate, Lifecycle, Remediation, Rules, Session, SideEffect, StateName,
    World,
};
use machine::Linked as _;
use std::collections::{BTreeSet, VecDeque};

/// Link-encoded actions: the four moves, two consumers, two clock values, another operation ID, three side effects and the hold.
const ACTIONS: &str = "o c d k s1 s1-2 n11 n12 ib3RoZXI u v happened hold";

/// The guide's longest sequence is three receives, a rewind, three operator tasks, a redrive and a consume.
const MAX_STEPS: usize = 10;

/// The facts that no operator work can change.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
struct Facts {
    /// 0 for no side effect, 1 for an unknown one, 2 for one that happened.
    effect: u8,
    expired: bool,
    /// Whether the operation ID, the body and the candidate body each differ from the original, in that order.
    changed: [bool; 3],
}

impl Facts {
    fn forbid_redrive(self) -> bool {
        self.effect > 0 || self.expired || self.changed.contains(&true)
    }
}

#[derive(Clone)]
struct Lab {
    session: Session,
    /// While the message is HELD, the state and the facts just before it was refused; otherwise `None`.
    before_refusal: Option<(StateName, Facts)>,
}

impl Lab {
    fn new(lab: Lifecycle) -> Self {
        Lab { session: Session::new(lab), before_refusal: None }
    }

    fn world(&self) -> &World {
        self.session.state()
    }

    fn state(&self) -> StateName {
        self.world().record.life.state.name()
    }

    fn facts(&self) -> Facts {
        let World { record, request, now, .. } = self.world();
        Facts {
            effect: record.side_effect as u8,
            expired: now - record.life.created_at >= self.session.lab().rules.policy.ttl,
            changed: [
                record.operation_id != record.original_operation_id,
                record.body != record.original_body,
                request.candidate.as_ref().is_some_and(|body| *body != record.original_body),
            ],
        }
    }

    /// Returns three flags: the consumer supports the body's schema, the fix is confirmed, and the redrive is approved.
    fn work(&self) -> [bool; 3] {
        let World { record, request, supported, .. } = self.world();
        [
            supported.supports(record.body.schema()),
            request.remediation == Remediation::Fixed,
            request.approval == Approval::Granted,
        ]
    }

    /// How often the handler has processed the message on the current branch.
    fn successes(&self) -> usize {
        let history = self.session.history();
        let succeeded = |step| history.moment(step).state.record.life.state.name() == Succeeded;
        history.path().windows(2).filter(|pair| !succeeded(pair[0]) && succeeded(pair[1])).count()
    }

    fn key(&self) -> impl Ord + use<> {
        let life = &self.world().record.life;
        let attempts = if self.state() == Retry { life.receives_this_cycle } else { 0 };
        let refusal = self
            .before_refusal
            .map(|(state, facts)| (state as u8, facts.effect, Facts { effect: 0, ..facts }.forbid_redrive()));
        let counts = (attempts, life.redrives.min(2), self.successes().min(2));
        let was_consumed = self.world().consume_trial.is_some();
        (
            self.state() as u8,
            counts,
            self.facts(),
            self.work(),
            self.world().is_holding,
            was_consumed,
            refusal,
        )
    }

    fn after(&self, command: &Command) -> Lab {
        let mut next = self.clone();
        match command {
            // Bypass the operator, because building its screen is slow.
            Command::Act(action) => _ = next.session.act(action).unwrap(),
            _ => _ = operator::run(&mut next.session, command, "").unwrap(),
        }
        next.before_refusal =
            (next.state() == Held).then(|| self.before_refusal.unwrap_or((self.state(), self.facts())));
        next
    }

    /// Follows the guide until it has no further step, checking each step.
    fn follow_guide(&self) -> Lab {
        let mut lab = self.clone();
        for _ in 0..MAX_STEPS {
            let next = lab.after(&Command::FollowGuide);
            if next.session.history().here() == lab.session.history().here()
                && next.world().is_holding == lab.world().is_holding
            {
                return lab;
            }
            let (old, new) = (lab.world(), next.world());
            self.check(next.facts() == lab.facts() && new.now == old.now, "changes a fact");
            self.check(new.record.life.redrives >= old.record.life.redrives, "restores the budget");
            let ([reads, fixed, approved], [_, is_fixed, is_approved]) = (lab.work(), next.work());
            self.check(fixed == is_fixed || reads, "confirms a fix that is not deployed");
            self.check(approved == is_approved || (reads && fixed), "approves before the fix");
            if lab.state() == Quarantined && new.record.life.state != old.record.life.state {
                self.check(next.state() == Redriven && reads && fixed && approved, "redrives too early");
            }
            lab = next;
        }
        panic!("the guide does not end from {:?}", self.session.link(""));
    }

    fn check(&self, holds: bool, fault: &str) {
        assert!(
            holds,
            "the guide {fault}, from {:?} with the effect {:?}",
            self.session.link(""),
            self.world().record.side_effect
        );
    }

    /// Follows the guide from this state, checks the result against the oracle, and returns the final state.
    fn check_guide(&self) -> StateName {
        let end = self.follow_guide();
        let is_processed = end.successes() > self.successes();
        let could_duplicate = self.world().record.side_effect != SideEffect::None || self.successes() > 0;
        self.check(!(is_processed && could_duplicate), "duplicates the side effect");

        let (from, then) = self.before_refusal.unwrap_or((self.state(), self.facts()));
        let mut now = self.facts();
        // A candidate body applies only to the redrive, so it no longer matters afterward.
        now.changed[2] &= from != Redriven;
        let is_used_up = from != Redriven && self.world().record.life.redrives > 0;
        let is_unsafe = could_duplicate || now.forbid_redrive() || is_used_up;
        // An unknown side effect may be ruled out after the refusal; any other change creates a different case.
        let changed = [then.changed[0], then.changed[1], then.changed[2] && from != Redriven];
        let was_unsafe = then.effect == 2 || then.expired || changed.contains(&true);
        let is_untouched = end.work() == self.work();
        match self.state() {
            Held if is_unsafe || was_unsafe => {
                self.check(end.state() == Held && is_untouched, "goes back after a correct refusal");
            }
            // A second redrive is refused, and by then the budget is used up.
            Held if from == Redriven && self.world().consume_trial.is_none() => {}
            Quarantined if is_unsafe => self.check(end.world().is_holding && is_untouched, "does not hold"),
            Redriven if is_unsafe => self.check(!is_processed && is_untouched, "processes an unsafe message"),
            Ready | Retry | Succeeded if is_unsafe => {}
            _ => self.check(end.state() == Succeeded, "does not process a safe message"),
        }
        end.state()
    }
}

fn commands(has_candidate: bool) -> Vec<Command> {
    let other = Body::parse(br#"{"schema_version":2,"video_id":"OTHER"}"#).unwrap();
    let mut inputs = vec![
        Fixture::RestoreOperationId,
        Fixture::Body(other.clone()),
        Fixture::RestoreBody,
        Fixture::Approval(Approval::Granted),
        Fixture::Approval(Approval::Missing),
        Fixture::Remediation(Remediation::Fixed),
        Fixture::Remediation(Remediation::NotFixed),
    ];
    if has_candidate {
        inputs.extend([Fixture::Candidate(Some(other)), Fixture::Candidate(None)]);
    }
    let written = ACTIONS.split(' ').map(|action| Lifecycle::read_action(action).unwrap());
    let actions = written.chain(inputs.into_iter().map(Action::Turn)).map(Command::Act);
    actions.chain([Command::Rewind]).collect()
}

/// Checks the guide from every reachable state under these rules, and returns the states in which it ends.
fn search(rules: &str, has_candidate: bool) -> BTreeSet<&'static str> {
    let start = Lab::new(Lifecycle { rules: Rules::read(rules).unwrap(), ..Lifecycle::course() });
    let commands = commands(has_candidate);
    let (mut seen, mut ends) = (BTreeSet::from([start.key()]), BTreeSet::new());
    let mut queue = VecDeque::from([start]);
    while let Some(lab) = queue.pop_front() {
        ends.insert(lab.check_guide().code());
        queue
            .extend(commands.iter().map(|command| lab.after(command)).filter(|next| seen.insert(next.key())));
    }
    println!("{rules}: {} states", seen.len());
    ends
}

#[test]
fn with_all_gates_on_the_guide_never_changes_a_fact_or_duplicates_a_side_effect() {
    // READY and RETRY are included because the guide stops there if a receive would duplicate the side effect.
    assert_eq!(search("p3-1-12", true), ["READY", "RETRY", "QUARANTINED", "HELD", "SUCCEEDED"].into());
}

#[test]
fn with_gates_off_the_guide_still_follows_the_evidence() {
    for rules in ["p3-1-12~r12345678~f12345", "p3-1-12~r4~f1"] {
        assert!(
            search(rules, false).contains("REDRIVEN"),
            "it stops where no final gate would refuse: {rules}"
        );
    }
}

#[test]
fn a_body_that_no_consumer_can_support_is_held() {
    let body = Fixture::Body(Body::parse(br#"{"video_id":"V-17"}"#).unwrap());
    let mut end = Lab::new(Lifecycle::course().starting(&[Action::Turn(body)]).unwrap()).follow_guide();
    let guide = operator::run(&mut end.session, &Command::Show, "").unwrap().guide;
    assert_eq!((guide.advice, guide.blocked_by), (Advice::KeepHolding, Some(Gate::Remediation)));
}
