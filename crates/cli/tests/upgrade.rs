//! Code written against earlier releases compiles, and the upgrade steps of `docs/reference/upgrading.md` work.

#![expect(deprecated, reason = "released names are under test")]

use dlq_lab::schedule::periodic;
use dlq_lab::{delivery, flow, intake, levels, lifecycle};

#[test]
fn playing_is_a_bound_for_sessions() {
    fn play_flow(session: &mut impl flow::Playing) -> usize {
        session.arrive("1.flow....redrive").unwrap();
        session.set_seed(2);
        session.worlds().len()
    }
    fn play_periodic(session: &mut dyn periodic::Playing) {
        session.begin(&periodic::SCENES[1]);
        session.set_seed(2);
    }
    let mut session = flow::Session::new(flow::Flow::default());
    assert_eq!(play_flow(&mut session), session.worlds().len());
    assert_eq!((session.lab().setting.scene.name, session.lab().setting.seed), ("redrive", 2));
    let mut session = periodic::Session::new(periodic::Periodic::default());
    play_periodic(&mut session);
    assert_eq!((session.lab().setting.scene.name, session.lab().setting.seed), (periodic::SCENES[1].name, 2));
}

#[test]
fn playing_can_be_implemented_without_methods() {
    struct Marker;
    impl flow::Playing for Marker {}
    impl periodic::Playing for Marker {}
    assert!(flow::Playing::arrive(&mut Marker, "1.flow....redrive").is_err());
    assert!(periodic::Playing::worlds(&Marker).is_empty());
}

#[test]
fn intervention_names_join_like_strings() {
    let _: fn(&flow::FlowView) -> String = |view| view.deeds.join(",");
    assert_eq!([flow::DeedName::Kill, flow::DeedName::RedriveAll].join(","), "kill,redrive_all");
}

#[test]
fn code_returns_the_string_that_a_field_used_to_be() {
    use levels::RubricName as Rubric;
    use periodic::FaultName as Fault;
    let _: fn(&levels::RubricPoint) -> &str = |point| point.name.code();
    let _: fn(&flow::TurnView) -> &str = |view| view.deed.code();
    let _: fn(&flow::SettingFaultView) -> &str = |view| view.code.code();
    let _: fn(&periodic::TurnView) -> &str = |view| view.fault.code();
    for name in [Fault::Die, Fault::Return, Fault::Pause, Fault::CutOff, Fault::StoreDown] {
        assert_eq!(serde_json::json!(name), name.code());
    }
    for name in [
        Rubric::OperationId,
        Rubric::BodyHash,
        Rubric::Reason,
        Rubric::Receives,
        Rubric::Consumer,
        Rubric::Remediation,
        Rubric::DecidedBy,
        Rubric::RedrivesLeft,
        Rubric::NoBodyValue,
        Rubric::Evidence,
    ] {
        assert_eq!(serde_json::json!(name), name.code());
    }
    assert_eq!(flow::SettingProblem::TooLarge.code(), "setting_too_large");
}

#[test]
fn the_other_upgrade_steps_keep_the_earlier_meaning() {
    let _: fn(&intake::Record, &intake::Decision) -> Option<intake::Resend> =
        |record, decision| intake::resend(record, decision, "body.bin").ok();
    let actions = vec![lifecycle::Action::ReceiveCycle];
    let link = lifecycle::Link { actions, position: 1, ..lifecycle::Link::to(Vec::new()) };
    assert_eq!(link.write().unwrap(), "1.lifecycle.c");
    assert!(!delivery::Within { crashes: 1, ..delivery::Within::default() }.rewords);
}
