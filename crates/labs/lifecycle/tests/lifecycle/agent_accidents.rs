//! Failures of AI agents' tool calls, replayed on the refund example, with and without the gate that prevents each one.
//!
//! The steps are opened as a link with option `a`. Each failure comes from the public issue cited above it, in our own words.

use lifecycle::{Checkpoint, Gate, GateSet, HoldReason, Lifecycle, Link, Rules, Session, StateName};
use machine::{Linked as _, Machine as _};

struct Accident {
    name: &'static str,
    /// The link-encoded steps. The last one is the move that the gate refuses.
    steps: &'static str,
    at: Checkpoint,
    gate: Gate,
    reason: HoldReason,
}

fn accidents() -> Vec<Accident> {
    let at_redrive = |name, steps, gate: Gate| Accident {
        name,
        steps,
        at: Checkpoint::Redrive,
        gate,
        reason: gate.reason(),
    };
    vec![
        // crewAIInc/crewAI #7449
        at_redrive(
            "a tool that failed after its effect is called again",
            "c~s1-2~u~a~f~d",
            Gate::KnownEffect,
        ),
        // Agenta-AI/agenta #4854
        at_redrive(
            // The candidate body has ten times the refund amount.
            "an approval is reused for different arguments",
            "c~s1-2~a~f~eeyJhbW91bnQiOiIxMDAwLjAwIiwib3JkZXIiOiIxMDQyIiwic2NoZW1hX3ZlcnNpb24iOjIsInRvb2wiOiJyZWZ1bmRfb3JkZXIifQ~d",
            Gate::Body,
        ),
        // pydantic/pydantic-ai #6968
        Accident {
            name: "the arguments change between the approval and the call",
            steps: "c~s1-2~a~f~d~x~k",
            at: Checkpoint::Consume,
            gate: Gate::Body,
            reason: HoldReason::BodyChanged,
        },
        // openai/openai-agents-python #4254, stripe/ai #402
        at_redrive("the model gives the same refund another id", "c~s1-2~a~f~iY2FsbF85ZjI~d", Gate::Identity),
        // Lexus2016/hermes-agent-evolution #1398
        at_redrive("a tool has other arguments than the agent knows", "c~a~f~d", Gate::Remediation),
        // openai/codex #22181
        at_redrive("an approval never expires", "c~s1-2~a~f~n12~d", Gate::Age),
    ]
}

fn opened(steps: &str) -> Session {
    let mut session = Session::new(Lifecycle::course());
    session.open(&format!("1.lifecycle.{steps}..a")).unwrap_or_else(|fault| panic!("{steps}: {fault:?}"));
    session
}

#[test]
fn each_accident_is_stopped_by_its_gate() {
    for Accident { name, steps, at, reason, .. } in accidents() {
        let session = opened(steps);
        let state = session.state().record.life.state;
        assert_eq!(state, lifecycle::State::Held(lifecycle::Hold::Stopped { at, reason }), "{name}");
        assert_eq!(session.state().record.original_operation_id.as_str(), "refund-1042-1", "{name}");
    }
}

#[test]
fn without_that_gate_the_accident_happens() {
    for Accident { name, steps, at, gate, .. } in accidents() {
        let off = GateSet::NONE.with(gate);
        let rules = match at {
            Checkpoint::Consume => Rules { consume_off: off, ..Rules::default() },
            _ => Rules { redrive_off: off, ..Rules::default() },
        };
        let lab = Lifecycle::refund().under(rules);
        let actions = Link::read(&format!("1.lifecycle.{steps}")).unwrap().actions;
        let end = actions.iter().fold(lab.initial(), |state, action| lab.apply(&state, action).state);
        let passed = if at == Checkpoint::Consume { StateName::Succeeded } else { StateName::Redriven };
        assert_eq!(end.record.life.state.name(), passed, "{name}");
    }
}

/// openclaw/openclaw #31625: a conversation that every provider rejected was retried for hours.
#[test]
fn a_call_that_always_fails_is_quarantined_after_three_attempts() {
    let session = opened("c");
    let life = session.state().record.life;
    assert_eq!((life.state.name(), life.total_receives), (StateName::Quarantined, 3));
}

#[test]
fn the_refund_body_hash_matches_python() {
    let record = Lifecycle::refund().start.record;
    assert_eq!(
        record.body.hash().to_string(),
        "9249f6fc9a97ee3104541b9cb85ac0f603b3326ce6a4104b9c6da34be53a6fcc"
    );
}

#[test]
fn a_link_carries_its_custom_message() {
    let text = "2.lifecycle.c~s1-2~a~f~d....icGF5LTc3~beyJuIjoxLCJzY2hlbWFfdmVyc2lvbiI6Mn0~s3~n5";
    let mut session = Session::new(Lifecycle::course());
    session.open(text).unwrap();
    let world = session.state();
    assert_eq!(world.record.operation_id.as_str(), "pay-77");
    assert_eq!((world.record.life.created_at, world.now), (5, 5));
    assert_eq!(world.record.life.state.name(), StateName::Redriven);
    assert_eq!(session.link("").as_deref(), Ok(text));
    // A link created by a lab with this custom initial state also opens in the default lab.
    let mut own = Session::new(session.lab().clone());
    own.act(&lifecycle::Action::ReceiveCycle).unwrap();
    let link = own.link("p").unwrap();
    let mut other = Session::new(Lifecycle::course());
    assert_eq!(other.open(&link).as_deref(), Ok("p"));
    assert_eq!(other.state(), own.state());
}

#[test]
fn a_link_carries_a_non_default_policy() {
    let rules = Rules::read("p5-1-30").unwrap();
    let mut own = Session::new(Lifecycle::course().under(rules));
    own.act(&lifecycle::Action::ReceiveCycle).unwrap();
    let link = own.link("").unwrap();
    assert_eq!(link, "1.lifecycle.c...p5-1-30");
    let mut other = Session::new(Lifecycle::course());
    other.open(&link).unwrap();
    assert_eq!(other.state(), own.state());
}
