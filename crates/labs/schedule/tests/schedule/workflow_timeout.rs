//! Tests of a payout that times out: the outcome of each recovery in each design, and the links to those runs.

use machine::{LinkFault, Linked as _};
use schedule::workflow::timeout::{
    PayoutTimeout, TimeoutEvent, TimeoutSession, TimeoutView, TimeoutViews as _, compare,
};
use schedule::workflow::{Place, Session, Variant, Verdict, Workflow, variants};

fn open(link: &str) -> Result<TimeoutSession, LinkFault> {
    let mut session = TimeoutSession::new(PayoutTimeout::new(Variant::default()));
    session.open(link).map(|_| session)
}

fn view(steps: &str, design: &str) -> TimeoutView {
    open(&format!("2.workflow.{steps}...{design}")).unwrap().screen(None).view
}

#[test]
fn only_a_keyed_retry_or_a_reconciliation_is_safe_whichever_message_was_lost() {
    for variant in variants() {
        let retried = if variant.process.steps[4].is_keyed {
            (Verdict::DoneOnce, 1, Place::Done)
        } else {
            (Verdict::Doubled, 2, Place::Done)
        };
        for (steps, expected) in [
            ("o~c", (Verdict::HalfDone, 1, Place::Undone)),
            ("o~r", retried),
            ("o~a", (Verdict::DoneOnce, 1, Place::Done)),
            ("q~c", (Verdict::Compensated, 0, Place::Undone)),
            ("q~r", (Verdict::DoneOnce, 1, Place::Done)),
            ("q~a", (Verdict::Compensated, 0, Place::Undone)),
            ("f", (Verdict::Compensated, 0, Place::Undone)),
        ] {
            let view = view(steps, variant.name);
            assert_eq!((view.verdict, view.payouts, view.place), expected, "{}: {steps}", variant.name);
        }
    }
}

#[test]
fn a_lost_response_and_a_lost_request_look_the_same_to_the_workflow() {
    let [paid, unpaid] = ["o", "q"].map(|fault| view(fault, "durable-workflow"));
    assert_eq!((paid.payouts, unpaid.payouts), (1, 0));
    assert_eq!(paid.place, unpaid.place);
    for view in [paid, unpaid] {
        assert_eq!((view.is_unknown, view.verdict), (true, Verdict::Running));
        assert_eq!(view.events.last(), Some(&TimeoutEvent::TimedOut));
    }
    assert!(!view("f", "durable-workflow").is_unknown);
}

#[test]
fn events_follow_the_timeout_in_order() {
    use TimeoutEvent as E;
    let timeout = [E::Requested, E::Paid, E::ResponseLost, E::TimedOut];
    for (steps, design, rest) in [
        ("o~c", "durable-workflow", &[E::AssumedUnpaid, E::Released, E::Declined][..]),
        ("o~r", "durable-workflow", &[E::Retried, E::Deduplicated, E::ConfirmedPaid, E::Notified]),
        ("o~r", "status-after", &[E::Retried, E::Paid, E::ConfirmedPaid, E::Notified]),
        ("o~a", "status-after", &[E::Queried, E::ConfirmedPaid, E::Notified]),
    ] {
        assert_eq!(view(steps, design).events, [&timeout, rest].concat(), "{design}: {steps}");
    }
}

#[test]
fn each_cell_of_the_comparison_links_to_a_run_with_its_verdict() {
    let rows = compare();
    assert_eq!(rows.len(), variants().len());
    for row in rows {
        assert_eq!(row.cells.len(), 3);
        for cell in row.cells {
            let view = open(&cell.run.link).unwrap().screen(None).view;
            assert_eq!(view.design, row.name);
            assert_eq!((view.recovery, view.verdict), (Some(cell.recovery), cell.run.verdict));
        }
    }
}

#[test]
fn links_round_trip_and_impossible_runs_are_refused() {
    for link in ["2.workflow.", "2.workflow.o~c.1", "2.workflow.q~a...lease~plain~keys"] {
        assert_eq!(open(link).unwrap().link("").as_deref(), Ok(link));
    }
    for steps in ["c", "o~o", "o~c~r", "f~c", "o2", "p", "o...no-such", "o...lease~keys"] {
        assert_eq!(open(&format!("2.workflow.{steps}")).err(), Some(LinkFault::Broken), "{steps}");
    }
    assert_eq!(open("1.workflow.f").err(), Some(LinkFault::Broken));
    assert_eq!(open("3.workflow.o").err(), Some(LinkFault::Newer));
}

#[test]
fn an_assembled_design_keeps_its_parts_in_a_link() {
    let repaired = Workflow::named("status-and-key").unwrap().variant;
    let assembled = Workflow::read_rules("lease~conditional~keys").unwrap();
    assert_eq!(Variant { name: repaired.name, ..assembled }, repaired);
    let mut session = Session::new(Workflow { variant: Variant::default() });
    for (rules, written) in
        [("reaper~plain~keys", "reaper~plain~keys"), ("mark~plain~no-keys", "status-before")]
    {
        session.open(&format!("1.workflow.p...{rules}")).unwrap();
        assert_eq!(session.link(""), Ok(format!("1.workflow.p...{written}")));
    }
}
