//! Invariants of every run: messages are conserved, the same link gives the same run, and invalid input is rejected.

use crate::scenarios::scenario;
use flow::{
    Flow, Intervention, InterventionKind, Link, Parameter, SCENES, Scene, Session, Setting, SettingProblem,
    Settings, Simulation, Way,
};
use machine::{LinkFault, Machine};

fn run_to_end(lab: &Flow, interventions: &[Intervention]) -> Simulation {
    let mut run = lab.run(interventions).unwrap();
    while !run.go_on(1_000) {}
    run
}

/// Asserts that the counts by state match a recount of the messages.
fn assert_counts_match(run: &Simulation, name: &str) {
    let census = run.figures().census;
    assert!(census.is_conserved(), "{name} at {}: {census:?}", run.now());
    let [waiting, delayed, in_flight, dead] = run.audit();
    let counted = [census.waiting, census.delayed, census.in_flight, census.dead];
    assert_eq!([waiting, delayed, in_flight, dead], counted, "{name} at {}: {census:?}", run.now());
}

#[test]
fn messages_are_conserved_in_a_thousand_random_scenarios() {
    let (mut events, mut kinds) = (0, [0_u64; 8]);
    for number in 0..1_000 {
        let (lab, interventions) = scenario(number);
        let mut run = lab.run(&interventions).unwrap();
        // Step by a prime, so that the checks do not align with periodic events.
        while !run.go_on(37) {
            assert!(run.figures().census.is_conserved());
            if run.events() % 5 == 0 {
                assert_counts_match(&run, &format!("scenario {number}"));
            }
        }
        assert_counts_match(&run, &format!("scenario {number}"));
        events += run.events();
        let census = run.figures().census;
        let seen =
            [census.waiting, census.delayed, census.in_flight, census.done, census.dead, census.expired];
        let totals = run.figures().totals;
        for (sum, it) in kinds.iter_mut().zip(seen.into_iter().chain([census.lost, totals.doubled])) {
            *sum += it;
        }
    }
    // Guard against a vacuous test: the scenarios reach every state, and duplicate some side effects.
    assert!(events > 1_000_000, "{events}");
    assert!(kinds.iter().all(|sum| *sum > 1_000), "{kinds:?}");
}

#[test]
fn conservation_holds_after_every_single_event() {
    for number in 0..60 {
        let (lab, interventions) = scenario(number);
        let mut run = lab.run(&interventions).unwrap();
        while !run.go_on(1) && run.events() < 1_500 {
            assert_counts_match(&run, &format!("scenario {number}, event {}", run.events()));
        }
    }
}

#[test]
fn the_same_link_gives_the_same_run_at_any_step_size() {
    let mut same = 0;
    for number in 0..200 {
        let (lab, interventions) = scenario(number);
        let digest = run_to_end(&lab, &interventions).figures().digest();
        let link =
            Link { rules: Some(lab.setting.clone()), ..Link::to(interventions.clone()) }.write().unwrap();
        let mut session = Session::new(Flow::default());
        session.open(&link).unwrap();
        assert_eq!((session.lab(), session.state()), (&lab, &interventions), "{link}");
        let mut run = session.lab().run(session.state()).unwrap();
        let mut time = 0;
        while !run.go_until(time) {
            time += 777_777;
        }
        assert_eq!(run.figures().digest(), digest, "{number}: {link}");
        if number < 50 {
            let mut other = lab.clone();
            other.setting.seed += 1;
            same += u32::from(run_to_end(&other, &interventions).figures().digest() == digest);
        }
    }
    // A different seed gives a different run, except in the few scenarios without randomness.
    assert!(same < 5, "{same}");
}

/// The golden file's content: a link and a metrics digest for every world of every scene, and for 100 random scenarios.
fn pinned() -> String {
    let line = |setting: Setting, interventions: Vec<Intervention>| {
        let digest = run_to_end(&Flow { setting: setting.clone() }, &interventions).figures().digest();
        let link = Link { rules: Some(setting), ..Link::to(interventions) }.write().unwrap();
        format!(r#"  {{"link":"{link}","digest":"{digest}"}}"#)
    };
    let mut lines = Vec::new();
    for scene in SCENES {
        let mut session = Session::new(Flow::default());
        session.begin(scene);
        lines.extend(session.worlds().into_iter().map(|world| line(world.setting, world.turns)));
    }
    for number in 0..100 {
        let (lab, interventions) = scenario(number);
        lines.push(line(lab.setting, interventions));
    }
    format!("[\n{}\n]\n", lines.join(",\n"))
}

#[test]
fn runs_match_their_pinned_digests() {
    let found = pinned();
    if std::env::var_os("PIN").is_some() {
        std::fs::write(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/vectors/runs.json"), &found)
            .unwrap();
    }
    let pinned = include_str!("../../../../../tests/vectors/runs.json");
    assert!(
        found == pinned,
        "with PIN=1 the new runs are written; read each changed line before it is accepted"
    );
}

#[test]
fn memory_grows_with_live_messages_not_with_run_length() {
    let settings = Settings::usual()
        .with(Parameter::Workers, 8)
        .with(Parameter::Fail, 100_000)
        .with(Parameter::Wait, 1_000);
    let places = |length| {
        let mut run = Simulation::new(&settings.clone().with(Parameter::Length, length), 1, &[]).unwrap();
        while !run.go_on(100_000) {}
        (run.figures().census.produced, run.places())
    };
    let ((few, small), (many, large)) = (places(600_000), places(60_000_000));
    assert!(many > 90 * few && large < 3 * small, "{few} {small} {many} {large}");
}

#[test]
fn an_invalid_intervention_is_refused_with_a_reason_and_changes_nothing() {
    let queue = Flow::default();
    let mut queue = Flow { setting: flow::Setting { settings: Settings::usual(), ..queue.setting } };
    let refusal = |lab: &Flow, before: &[Intervention], at, deed| {
        let step = lab.apply(&before.to_vec(), &Intervention { at, deed });
        assert_eq!(step.state.len(), before.len() + usize::from(step.answer.is_ok()));
        step.answer.err().map(|refusal| serde_json::to_string(&refusal).unwrap().replace('"', ""))
    };
    let done = [
        Intervention { at: 5_000, deed: InterventionKind::Break },
        Intervention { at: 5_000, deed: InterventionKind::Join },
    ];
    for (at, deed, code) in [
        (4_999, InterventionKind::Heal, Some("in_the_past")),
        (600_001, InterventionKind::Heal, Some("after_the_end")),
        (600_000, InterventionKind::Heal, None),
        (5_000, InterventionKind::Workers(513), Some("out_of_bounds")),
        (5_000, InterventionKind::Redrive(Way::Rate(0)), Some("out_of_bounds")),
        (5_000, InterventionKind::Replay(1), Some("queue_has_no_past")),
        (5_000, InterventionKind::Partitions(9), Some("queue_has_no_partitions")),
        (5_000, InterventionKind::Join, Some("already_joined")),
    ] {
        assert_eq!(refusal(&queue, &done, at, deed).as_deref(), code, "{at} {deed:?}");
    }
    queue.setting.settings = queue.setting.settings.with(Parameter::Broker, 1);
    let grown = [Intervention { at: 1, deed: InterventionKind::Partitions(9) }];
    assert_eq!(
        refusal(&queue, &grown, 1, InterventionKind::Partitions(9)).as_deref(),
        Some("partitions_only_grow")
    );
    assert_eq!(
        refusal(&queue, &[], 1, InterventionKind::Partitions(4)).as_deref(),
        Some("partitions_only_grow")
    );
    assert_eq!(refusal(&queue, &grown, 1, InterventionKind::Partitions(10)), None);
    let many = vec![Intervention { at: 0, deed: InterventionKind::Break }; flow::MAX_INTERVENTIONS];
    assert_eq!(refusal(&queue, &many, 1, InterventionKind::Heal).as_deref(), Some("too_many"));
    // Every offered intervention is accepted.
    for scene in SCENES {
        let lab = Flow { setting: scene.setting() };
        let interventions = scene.turns.to_vec();
        for intervention in lab.actions(&interventions) {
            assert_eq!(
                lab.apply(&interventions, &intervention).answer,
                Ok(()),
                "{} {intervention:?}",
                scene.name
            );
        }
    }
}

#[test]
fn a_variant_drops_interventions_that_are_invalid_for_it() {
    let mut session = Session::new(Flow::default());
    session.begin(Scene::named("second-reader").unwrap());
    session.take(Intervention { at: 90_000, deed: InterventionKind::Partitions(9) }).unwrap().unwrap();
    let interventions: Vec<usize> = session.worlds().iter().map(|world| world.turns.len()).collect();
    assert_eq!(interventions, [2, 1], "a queue has no partitions");
    for world in session.worlds() {
        let link = world.setting.link(world.turns).unwrap();
        assert_eq!(Session::new(Flow::default()).open(&link), Ok(String::new()), "{link}");
    }
}

#[test]
fn an_invalid_scenario_is_reported_with_its_line() {
    let fault = |text: &str| {
        let fault = Settings::read(text).unwrap_err();
        (fault.code(), fault.line, fault.knob)
    };
    assert_eq!(fault("rate: 5"), ("scenario_not_a_setting", Some(1), None));
    assert_eq!(fault("\n# rate\nrite = 5"), ("setting_unknown", Some(3), None));
    assert_eq!(fault("rate = 5\nrate = 6"), ("setting_twice", Some(2), Some(Parameter::Rate)));
    assert_eq!(fault("broker = kafka"), ("setting_not_a_value", Some(1), Some(Parameter::Broker)));
    assert_eq!(fault("rate = -1"), ("setting_not_a_value", Some(1), Some(Parameter::Rate)));
    assert_eq!(fault("rate = 99999999999"), ("setting_not_a_value", Some(1), Some(Parameter::Rate)));
    assert_eq!(fault("length = 10"), ("setting_too_small", Some(1), Some(Parameter::Length)));
    assert_eq!(fault("rate = 5\nmoney_age = 1"), ("money_never_expires", Some(2), Some(Parameter::MoneyAge)));
    assert_eq!(fault(&"#".repeat(20_000)), ("scenario_too_long", None, None));
    let kinds = "code_share = 600000\nnotice_share = 300000\nmoney_share = 200000";
    assert_eq!(fault(kinds), ("too_many_kinds", Some(3), Some(Parameter::MoneyShare)));
    assert_eq!(fault("rate = 60000000\nlength = 3000000000").0, "too_many_messages");
    for scene in SCENES {
        let settings = scene.setting().settings;
        assert_eq!(Settings::read(&settings.to_string()), Ok(settings), "{}", scene.name);
    }
    let wrong = Settings::usual().with(Parameter::MoneyAge, 1);
    assert_eq!(
        Simulation::new(&wrong, 1, &[]).err().map(|it| it.what),
        Some(SettingProblem::MoneyNeverExpires)
    );
}

#[test]
fn a_malformed_link_is_refused() {
    let read = |text: &str| Link::read(text).map(|_| ()).unwrap_err();
    assert_eq!(read("2.flow."), LinkFault::Newer);
    assert_eq!(read("1.delivery."), LinkFault::OtherLab);
    for text in [
        "1.flow.w",
        "1.flow.w5",
        "1.flow.w5-",
        "1.flow.w5-1-2",
        "1.flow.b5-1",
        "1.flow.z5",
        "1.flow....nowhere~1",
        "1.flow....replay",
        "1.flow....replay~x",
        "1.flow....replay~1~zz5",
        "1.flow....replay~1~r",
        "1.flow....replay~1~w513",
        "1.flow....replay~1~am1",
    ] {
        assert_eq!(read(text), LinkFault::Broken, "{text}");
    }
    // A link is broken if one of its interventions is refused: here the second is earlier than the first.
    let mut session = Session::new(Flow::default());
    assert_eq!(session.open("1.flow.b9~h5"), Err(LinkFault::Broken));
}

#[test]
fn the_bulk_redrive_summary_accounts_for_every_dead_letter() {
    let crossing = flow::CrossingView::shipped().unwrap();
    assert_eq!(crossing.dead_letters, 10_000);
    let held: u64 = crossing.held.iter().map(|held| held.count).sum();
    assert_eq!(held + crossing.redriven, crossing.dead_letters);
    assert_eq!(crossing.held[0].reason, lifecycle::HoldReason::UnknownEffect);
    assert_eq!((crossing.redriven, crossing.failed, crossing.done), (9_515, 3_869, 5_646));
}
