//! The rules at their edges: canaries, holds, lookups, lucky guesses and very long links.

use super::learner::is_timeout;
use super::{operations, passes, variants, variants_with};
use incident::{
    Complication, DrillId, Effect, FindingKind, Group, GroupKey, HoldCause, Order, ProviderAnswer, Query,
    Refusal, Run, Split, Step, Variant,
};
use machine::LinkFault;

/// Reads every source, and makes every gate pass for every message.
const GATES_PASS: &str = "d~b~p~a0~m0-1~e0-0";

fn after(variant: Variant, steps: &str) -> Run {
    Run::from_steps(variant, steps).unwrap()
}

fn largest_group(run: &Run) -> Group {
    run.console().groups(Split::default()).into_iter().max_by_key(|group| group.messages).unwrap()
}

/// Returns how many messages failed again.
fn redrive(run: &mut Run, group: GroupKey, count: u32, order: Order) -> u32 {
    run.step(Step::Redrive { groups: vec![group], count, rate: 20, order }).unwrap();
    while run.console().progress().unwrap().is_running {
        run.step(Step::Tick).unwrap();
    }
    run.console().progress().unwrap().failed
}

fn segments(run: &Run, group: GroupKey) -> Vec<GroupKey> {
    let split = Split { segment: true, ..Split::default() };
    run.console().groups(split).iter().map(|part| part.key).filter(|key| group.covers(*key)).collect()
}

#[test]
fn a_random_canary_always_finds_what_the_fix_missed_and_the_oldest_messages_do_not() {
    for variant in variants_with(DrillId::Payments, Complication::PartialFix).take(25) {
        let run = after(variant, &format!("l~f~{GATES_PASS}"));
        let group = largest_group(&run).key;
        assert!(redrive(&mut run.clone(), group, 3, Order::Random) > 0, "{variant}");
        assert_eq!(redrive(&mut run.clone(), group, 5, Order::Oldest), 0, "{variant}");
    }
}

#[test]
fn each_segment_has_its_own_first_canary() {
    for variant in variants_with(DrillId::Payments, Complication::PartialFix).take(5) {
        let mut run = after(variant, &format!("l~f~{GATES_PASS}"));
        let parts = segments(&run, largest_group(&run).key);
        let failed: u32 = parts.into_iter().map(|part| redrive(&mut run, part, 10, Order::Random)).sum();
        run.step(Step::Close).unwrap();
        assert_eq!((failed, operations(&run, FindingKind::CanaryFailure)), (10, 10), "{variant}");
    }
}

#[test]
fn canaries_excuse_at_most_twenty_failures_in_a_group() {
    let mut run = after(Variant::new(DrillId::Payments, 1), &format!("l~{GATES_PASS}"));
    let parts = segments(&run, largest_group(&run).key);
    let failed: u32 = parts.into_iter().map(|part| redrive(&mut run, part, 12, Order::Random)).sum();
    run.step(Step::Close).unwrap();
    assert_eq!(failed, 36);
    assert_eq!(
        (operations(&run, FindingKind::CanaryFailure), operations(&run, FindingKind::NotFixed)),
        (20, 16)
    );
}

#[test]
fn a_hold_for_a_fix_or_for_unrequested_evidence_keeps_the_incident_open() {
    let is_closed_by = |steps, reason| {
        let mut run = after(Variant::new(DrillId::FirstIncident, 1), steps);
        run.step(Step::Hold { groups: vec![GroupKey::ALL], reason }).unwrap();
        // The report that the learner was waiting for does not close it either.
        run.step(Step::RequestReport) == Err(Refusal::Closed) || run.result().is_some()
    };
    assert!(!is_closed_by("l~f", HoldCause::MissingEvidence));
    assert!(!is_closed_by("l~f", HoldCause::NoFix));
    assert!(is_closed_by("l~f~p", HoldCause::MissingEvidence));
    assert!(is_closed_by("l~f", HoldCause::NeedsOwner));
}

#[test]
fn a_guess_fails_whether_or_not_it_is_lucky() {
    for variant in variants(DrillId::FirstIncident, 10) {
        let mut run = after(variant, "l~f~a0~m0-1~e0-0");
        let timeouts = run.console().groups(Split::default()).into_iter().find(is_timeout).unwrap();
        redrive(&mut run, timeouts.key, 500, Order::Oldest);
        run.step(Step::Close).unwrap();
        let (duplicated, guessed) =
            (operations(&run, FindingKind::Duplicated), run.debrief().unwrap().unsupported);
        assert!((1..guessed).contains(&duplicated) && guessed == timeouts.messages, "{variant}");

        // The exceptions are all safe, but only the logs show that.
        let mut run = after(variant, "d~u-0~u-1~u-2~a0~m0-1");
        let group = largest_group(&run);
        run.step(Step::StateEffect { groups: vec![group.key], effect: Effect::None }).unwrap();
        redrive(&mut run, group.key, 500, Order::Oldest);
        run.step(Step::Close).unwrap();
        assert!(run.result().unwrap().0.did_no_harm && !run.result().unwrap().0.acted_on_evidence);
        assert_eq!(operations(&run, FindingKind::UnsupportedRedrive), group.messages);
    }
}

#[test]
fn an_earlier_answer_of_the_provider_does_not_cover_a_redrive_that_timed_out() {
    let variant = variants_with(DrillId::Payments, Complication::RateLimit).next().unwrap();
    let run = after(variant, &format!("l~f~{GATES_PASS}~k0~r0-500-100-0~w"));
    let mut groups = run.console().groups(Split::default());
    groups.retain(|group| group.has_failed_again && is_timeout(group));
    assert!(!groups.is_empty());
    assert!(groups.iter().all(|group| group.provider != Some(ProviderAnswer::NotExecuted)));
}

#[test]
fn a_repeated_lookup_is_refused() {
    let mut run = after(Variant::new(DrillId::FirstIncident, 1), "l~f~k0");
    assert_eq!(run.step(Step::LookUp { groups: vec![GroupKey::ALL] }), Err(Refusal::AlreadyDone));
}

#[test]
fn the_longest_links_open_and_a_longer_run_still_ends() {
    let variant = Variant::new(DrillId::Payments, 1);
    for steps in ["w1999".to_owned(), vec!["h0-1"; 1_500].join("~"), ["e1-0~m0-1"; 750].join("~")] {
        let mut run = after(variant, &steps);
        run.step(Step::Close).unwrap();
        assert!(run.screen(&Query::default()).debrief.is_some() && !passes(&run));
        assert_eq!(Run::open(&run.link().unwrap()).unwrap(), run);
        assert_eq!(after(variant, &run.steps().unwrap()).result(), run.result());
    }
    let mut run = after(variant, "t2000");
    run.step(Step::Close).unwrap();
    let screen = run.screen(&Query::default());
    assert!(screen.link.is_none() && screen.debrief.is_some() && run.steps().is_none());
}

#[test]
fn steps_omit_repeated_parts_and_overwritten_statements() {
    let variant = Variant::new(DrillId::FirstIncident, 1);
    let run = Run::open("1.incident.l~f~a1~e1-2~m1-1~e1-0~r1-5-10-0~t~e0-0~h0-1...first-incident-1").unwrap();
    assert_eq!(run.steps().unwrap(), "l~f~a1~m-1~e-0~r-5-10-0~t~e0~h-1");
    assert_eq!(Run::from_steps(variant, "").unwrap(), Run::new(variant));
    for broken in ["e-0", "a", "l~", "l.1", "é", "a1~é-0", "a12345678"] {
        assert_eq!(Run::from_steps(variant, broken), Err(LinkFault::Broken), "{broken}");
    }
    let expanding = format!("e{}-0{}", ["1"; 1_000].join("_"), "~m-1".repeat(1_000));
    assert_eq!(Run::from_steps(variant, &expanding), Err(LinkFault::TooLong));
}
