//! Tests of the periodic lab: what goes wrong without leader election, jitter, an overrun policy or idempotency, and that each
//! problem disappears when its cause is removed.

use machine::{LinkFault, Machine as _};
use proptest::prelude::{Just, Strategy, any, prop, prop_assert, prop_assert_eq, prop_oneof, proptest};
use schedule::periodic::{
    Counts, DAY, Day, Effect, Fault, Intervention, Kind, Link, MAX_INTERVENTIONS, PARAMETERS, Parameter,
    Periodic, Problem, Refusal, SCENES, Scene, Session, Settings, Views as _, Why, WorldView,
};
use serde::{Deserialize, Serialize};

const NOON: u32 = DAY / 2;

/// Five seeds, so that no assertion depends on a single one.
const SEEDS: std::ops::RangeInclusive<u32> = 1..=5;

struct World {
    lab: Periodic,
    turns: Vec<Intervention>,
}

/// A scene's main day, or its twin with the given name.
fn world(scene: &str, twin: Option<&str>) -> World {
    let mut session = Session::new(Periodic::default());
    session.begin(Scene::named(scene).unwrap_or_else(|| panic!("no scene {scene}")));
    let found = session.worlds().into_iter().find(|world| world.name == twin).unwrap();
    World { lab: found.lab, turns: found.turns }
}

fn scene(name: &str) -> World {
    world(name, None)
}

fn twin(scene: &str, name: &str) -> World {
    world(scene, Some(name))
}

fn at(at: u32, fault: Fault) -> Intervention {
    Intervention { at, fault }
}

impl World {
    fn with(mut self, parameter: Parameter, value: u32) -> World {
        self.lab.setting.settings = self.lab.setting.settings.with(parameter, value);
        self
    }

    /// Replaces the injected faults.
    fn with_faults(self, interventions: &[Intervention]) -> World {
        World { turns: interventions.to_vec(), ..self }
    }

    /// Asserts that the predicate holds for every seed.
    fn assert_all_seeds(mut self, what: impl Fn(Counts, &Day) -> bool) {
        for seed in SEEDS {
            self.lab.setting.seed = seed;
            let day = self.lab.run(&self.turns).unwrap();
            assert!(what(day.counts, &day), "seed {seed}: {:?}\n{:?}", day.counts, day.leads);
        }
    }
}

#[test]
fn without_a_leader_every_replica_runs_every_slot() {
    let thrice = |it: Counts, _: &Day| it.doubled == it.slots && it.effects_again == 2 * it.slots;
    scene("every-replica").assert_all_seeds(thrice);
    // Neither jitter nor random run lengths prevent the duplicates.
    scene("every-replica")
        .with(Parameter::Jitter, 200)
        .with(Parameter::LengthShape, 1)
        .assert_all_seeds(|it, _| it.doubled == it.slots);
}

#[test]
fn a_leader_or_a_single_replica_runs_every_slot_once() {
    let once =
        |it: Counts, day: &Day| it.once == it.slots && it.slots >= 287 && day.runs.len() == it.slots as usize;
    twin("every-replica", "leader").assert_all_seeds(once);
    twin("every-replica", "leader").with(Parameter::Jitter, 200).assert_all_seeds(once);
    scene("every-replica").with(Parameter::Replicas, 1).assert_all_seeds(once);
    // Idempotency prevents duplicate side effects, but not duplicate runs.
    twin("every-replica", "idempotent")
        .assert_all_seeds(|it, _| it.doubled == it.slots && it.effects_again == 0);
}

#[test]
fn a_leader_paused_past_its_lease_duplicates_the_side_effect() {
    scene("lead-lost").assert_all_seeds(|it, _| (it.doubled, it.effects_again, it.two_leaders) == (1, 1, 80));
    twin("lead-lost", "awake").assert_all_seeds(|it, _| (it.doubled, it.two_leaders) == (0, 0));
    // The leader resumes before its lease expires.
    let short = [at(NOON + 10, Fault::Pause(0, 40))];
    scene("lead-lost").with_faults(&short).assert_all_seeds(|it, _| (it.doubled, it.two_leaders) == (0, 0));
}

#[test]
fn fencing_blocks_an_old_leaders_side_effect_but_cannot_undo_one() {
    twin("lead-lost", "fenced").assert_all_seeds(|it, day| {
        let fenced = day.runs.iter().filter(|run| run.effect == Effect::Fenced).count();
        (it.doubled, it.effects_again, fenced) == (1, 0, 1)
    });
    // The leader pauses after its side effect, but before recording completion.
    let late = [at(NOON + 40, Fault::Pause(0, 120))];
    twin("lead-lost", "fenced")
        .with_faults(&late)
        .assert_all_seeds(|it, _| (it.doubled, it.effects_again) == (1, 1));
    twin("lead-lost", "idempotent")
        .with_faults(&late)
        .assert_all_seeds(|it, _| (it.doubled, it.effects_again) == (1, 0));
}

#[test]
fn acting_as_leader_past_the_lease_causes_split_brain() {
    scene("cut-off")
        .assert_all_seeds(|it, _| it.two_leaders > 1_700 && (it.doubled, it.effects_again) == (5, 5));
    twin("cut-off", "fenced")
        .assert_all_seeds(|it, _| it.two_leaders > 1_700 && (it.doubled, it.effects_again) == (5, 0));
    twin("cut-off", "doubts-in-time").assert_all_seeds(|it, day| {
        (it.doubled, it.missed, it.two_leaders) == (0, 0, 0) && day.leads.len() == 2
    });
}

#[test]
fn stepping_down_in_time_misses_slots_during_a_lease_store_outage() {
    let down = [at(NOON, Fault::StoreDown(1_700))];
    twin("cut-off", "doubts-in-time").with_faults(&down).assert_all_seeds(|it, day| {
        it.missed == 4 && day.missed.iter().all(|slot| slot.why == Why::Nobody && slot.due > NOON)
    });
    // The long step-down delay that causes split brain also keeps the only leader running through the outage.
    scene("cut-off")
        .with_faults(&down)
        .assert_all_seeds(|it, day| (it.missed, it.doubled, day.leads.len()) == (0, 0, 1));
}

#[test]
fn retrying_a_crashed_run_can_duplicate_its_side_effect() {
    scene("retried").assert_all_seeds(|it, _| (it.doubled, it.effects_again) == (1, 1));
    twin("retried", "idempotent").assert_all_seeds(|it, _| (it.doubled, it.effects_again) == (1, 0));
    let sooner = || twin("retried", "died-sooner");
    sooner().assert_all_seeds(|it, _| (it.doubled, it.effects_again, it.without_effect) == (1, 0, 0));
    // Other replicas cannot distinguish the two crashes. Without a retry, the earlier crash loses the side effect.
    sooner().with(Parameter::Retry, 0).assert_all_seeds(|it, _| (it.doubled, it.without_effect) == (0, 1));
    scene("retried").with_faults(&[]).assert_all_seeds(|it, _| (it.doubled, it.without_effect) == (0, 0));
}

#[test]
fn a_run_longer_than_its_period_causes_skips_delays_or_overlaps() {
    let overrun = |why| move |day: &Day| day.missed.iter().all(|slot| slot.why == why);
    scene("overrun").assert_all_seeds(|it, day| {
        (it.missed, it.most_at_once, it.latest) == (144, 1, 0) && overrun(Why::Overrun)(day)
    });
    // The queue grows faster than it drains. By midnight, runs start almost seven hours late and the rest are still queued.
    twin("overrun", "queue").assert_all_seeds(|it, day| {
        (it.missed, it.most_at_once, it.latest) == (82, 1, 24_600) && overrun(Why::Waited)(day)
    });
    twin("overrun", "overlap")
        .assert_all_seeds(|it, _| (it.missed, it.most_at_once, it.overlapping) == (0, 2, 287));
}

#[test]
fn a_run_shorter_than_its_period_needs_no_policy() {
    for policy in 0..3 {
        let short = scene("overrun").with(Parameter::Length, 300).with(Parameter::Overrun, policy);
        short.assert_all_seeds(|it, _| {
            (it.once, it.overlapping, it.latest, it.most_at_once) == (288, 0, 0, 1)
        });
    }
}

#[test]
fn without_jitter_all_jobs_run_at_the_same_time() {
    scene("on-the-hour").assert_all_seeds(|it, day| {
        // Ten jobs run in the first minute of each hour, and none for the rest of it.
        it.most_at_once == 10
            && day.at_once(60).iter().zip(0..).all(|(&most, at)| most == if at % 60 == 0 { 10 } else { 0 })
    });
    twin("on-the-hour", "jitter").assert_all_seeds(|it, day| {
        let mean = day.at_once(3_600).iter().sum::<u32>() / 24;
        it.most_at_once < 8 && mean <= 4 && (it.once, it.latest) == (240, 0)
    });
    // A single job has nothing to overlap with.
    scene("on-the-hour").with(Parameter::Jobs, 1).assert_all_seeds(|it, _| it.most_at_once == 1);
}

#[test]
fn a_restarted_replica_runs_only_the_latest_missed_slot() {
    let gone = [at(NOON + 60, Fault::Die(0)), at(NOON + 3_630, Fault::Return(0))];
    for coordination in 0..2 {
        let alone =
            scene("every-replica").with(Parameter::Replicas, 1).with(Parameter::Coordination, coordination);
        // Twelve slots came due during the outage, the last one half a minute before the restart.
        alone.with_faults(&gone).assert_all_seeds(|it, _| (it.missed, it.doubled, it.latest) == (11, 0, 30));
    }
}

#[test]
fn a_run_that_ends_on_resume_does_not_block_the_overdue_slot() {
    // The slot that came due during the pause starts in the second when the replica resumes.
    let slept = [at(NOON + 30, Fault::Pause(0, 280))];
    let alone = || scene("every-replica").with(Parameter::Replicas, 1);
    alone()
        .with_faults(&slept)
        .assert_all_seeds(|it, _| (it.missed, it.latest, it.most_at_once) == (0, 10, 1));
    // A replica that crashes during a pause is no longer paused when it restarts.
    let dead =
        [at(NOON, Fault::Pause(0, 3_600)), at(NOON + 10, Fault::Die(0)), at(NOON + 20, Fault::Return(0))];
    alone().with_faults(&dead).assert_all_seeds(|it, _| (it.missed, it.latest) == (0, 20));
    alone()
        .with(Parameter::Coordination, 1)
        .with_faults(&dead)
        .assert_all_seeds(|it, _| (it.missed, it.latest) == (0, 40));
}

/// The link to a day, and the digest of its result.
#[derive(Serialize, Deserialize, PartialEq, Debug)]
struct Pin {
    link: String,
    digest: String,
}

#[test]
fn every_scene_link_matches_its_pinned_digest() {
    let mut session = Session::new(Periodic::default());
    let mut found = Vec::new();
    for scene in SCENES {
        session.begin(scene);
        for world in session.worlds() {
            // Also pin a day with random run lengths.
            for (seed, shape) in [(1, 0), (7, 1)] {
                let mut world = world.clone();
                world.lab.setting.seed = seed;
                world.lab.setting.settings = world.lab.setting.settings.with(Parameter::LengthShape, shape);
                let mut opened = Session::new(Periodic::default());
                opened.open(&world.link()).unwrap();
                assert_eq!((opened.lab(), opened.state()), (&world.lab, &world.turns), "{}", world.link());
                found.push(Pin { link: world.link(), digest: opened.view().worlds[0].digest.clone() });
            }
        }
    }
    if std::env::var_os("PIN").is_some() {
        let lines: Vec<_> =
            found.iter().map(|pin| format!("  {}", serde_json::to_string(pin).unwrap())).collect();
        let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/vectors/periodic.json");
        std::fs::write(file, format!("[\n{}\n]\n", lines.join(",\n"))).unwrap();
    }
    let pinned: Vec<Pin> =
        serde_json::from_str(include_str!("../../../../../tests/vectors/periodic.json")).unwrap();
    assert_eq!(found, pinned, "with PIN=1 the new ones are written");
}

#[test]
fn each_twin_changes_one_input_and_gets_a_different_result() {
    for scene in SCENES {
        let mut session = Session::new(Periodic::default());
        session.begin(scene);
        assert_eq!(*session.state(), scene.turns, "{}", scene.name);
        let worlds = session.view().worlds;
        assert!(worlds.len() > scene.twins.len() && worlds.len() > 1, "{}", scene.name);
        for twin in &worlds[1..] {
            let differences = twin.changed.len() + usize::from(twin.turns != worlds[0].turns);
            assert_eq!(differences, 1, "{} {:?}", scene.name, twin.name);
            assert_ne!(twin.digest, worlds[0].digest, "{} {:?}", scene.name, twin.name);
        }
    }
}

#[test]
fn a_day_that_has_a_twins_fix_is_compared_with_the_day_without_it() {
    for scene in SCENES {
        for (parameter, value) in scene.twins.iter().filter_map(|twin| twin.set) {
            let mut session = Session::new(Periodic::default());
            session.begin(scene);
            let before = session.view().worlds.remove(0);
            session.set(parameter, value).unwrap();
            let worlds = session.view().worlds;
            assert_eq!(
                (worlds[1].name, &worlds[1].digest),
                (Some("unfixed"), &before.digest),
                "{}",
                scene.name
            );
            let is_main = |it: &&WorldView| it.changed.is_empty() && it.turns == worlds[0].turns;
            assert_eq!(worlds.iter().filter(is_main).count(), 1, "{}", scene.name);
        }
    }
}

#[test]
fn rejected_interventions_report_the_reason() {
    let lab = Periodic::default();
    let led = Periodic { setting: Scene::named("lead-lost").unwrap().setting() };
    let before = [at(10, Fault::Die(1)), at(20, Fault::Pause(0, 60))];
    for (time, fault, answer) in [
        (19, Fault::Die(2), Err(Refusal::InThePast)),
        (DAY, Fault::Die(2), Err(Refusal::AfterTheEnd)),
        (20, Fault::Die(3), Err(Refusal::NoSuchReplica)),
        (20, Fault::Die(u32::MAX), Err(Refusal::NoSuchReplica)),
        (20, Fault::Pause(2, 0), Err(Refusal::OutOfBounds)),
        (20, Fault::Pause(2, u32::MAX), Err(Refusal::OutOfBounds)),
        (20, Fault::Die(1), Err(Refusal::Dead)),
        (20, Fault::Pause(1, 1), Err(Refusal::Dead)),
        (20, Fault::Return(0), Err(Refusal::Alive)),
        (79, Fault::Pause(0, 1), Err(Refusal::Paused)),
        (80, Fault::Pause(0, 1), Ok(())),
        (20, Fault::StoreDown(1), Ok(())),
    ] {
        assert_eq!(led.apply(&before.to_vec(), &at(time, fault)).answer, answer, "{time} {fault:?}");
    }
    let answer = lab.apply(&vec![], &at(0, Fault::CutOff(0, 60))).answer;
    assert_eq!(answer, Err(Refusal::NoLeaseStore), "the default scene has no leader election");
    let many = vec![at(0, Fault::StoreDown(1)); MAX_INTERVENTIONS];
    assert_eq!(led.apply(&many, &at(0, Fault::Die(0))).answer, Err(Refusal::TooMany));
    assert_eq!(serde_json::to_string(&Refusal::NoLeaseStore).unwrap(), "\"no_lease_store\"");
}

#[test]
fn invalid_settings_are_rejected_with_their_code() {
    for (parameter, value, what) in [
        (Parameter::Replicas, 0, Problem::TooSmall),
        (Parameter::Replicas, 6, Problem::TooLarge),
        (Parameter::Period, 59, Problem::TooSmall),
        (Parameter::Jitter, 301, Problem::TooLarge),
        (Parameter::Renewal, 60, Problem::RenewedTooLate),
        (Parameter::Jitter, 300, Problem::JitterBeyondPeriod),
    ] {
        let fault = Settings::usual().with(parameter, value).check().unwrap_err();
        assert_eq!((fault.what, fault.knob), (what, parameter.code()));
        let mut lab = Periodic::default();
        lab.setting.settings = lab.setting.settings.with(parameter, value);
        assert_eq!(lab.run(&[]), Err(fault));
        let mut session = Session::new(Periodic::default());
        assert_eq!(session.set(parameter, value), Err(fault));
        assert_eq!(session.lab(), &Periodic::default());
    }
    for (place, parameter) in PARAMETERS.iter().enumerate() {
        assert!((parameter.bounds().0..=parameter.bounds().1).contains(&parameter.usual()), "{parameter:?}");
        assert_eq!((*parameter as usize, Parameter::from_code(parameter.code())), (place, Some(*parameter)));
    }
}

#[test]
fn inserting_an_earlier_fault_drops_the_later_ones() {
    let mut session = Session::new(Periodic::default());
    session.begin(Scene::named("lead-lost").unwrap());
    assert_eq!(session.take(at(100, Fault::Die(2))), Ok(Ok(())));
    assert_eq!(*session.state(), [at(100, Fault::Die(2))]);
    assert_eq!(session.take(at(50, Fault::Die(9))), Ok(Err(Refusal::NoSuchReplica)));
    assert_eq!(*session.state(), [at(100, Fault::Die(2))], "a rejected fault changes nothing");
    session.set(Parameter::Replicas, 2).unwrap();
    assert_eq!(*session.state(), [], "there is no such replica any more");
}

#[test]
fn rejects_invalid_links() {
    for (text, fault) in [
        ("1.periodic.d", LinkFault::Broken),
        ("1.periodic.d1", LinkFault::Broken),
        ("1.periodic.d1-0-0", LinkFault::Broken),
        ("1.periodic.d1-3", LinkFault::Broken),
        ("1.periodic.d4294967296-0", LinkFault::Broken),
        ("1.periodic.\u{e01}1-0", LinkFault::Broken),
        ("1.periodic.s1-60", LinkFault::Broken),
        ("1.periodic....no-such~1", LinkFault::Broken),
        ("1.periodic....overrun", LinkFault::Broken),
        ("1.periodic....overrun~1~n6", LinkFault::Broken),
        ("1.periodic....overrun~1~zz1", LinkFault::Broken),
        ("1.periodic....overrun~1~1", LinkFault::Broken),
        ("1.flow.", LinkFault::OtherLab),
    ] {
        let mut session = Session::new(Periodic::default());
        assert_eq!(session.open(text), Err(fault), "{text}");
        assert_eq!(session.lab(), &Periodic::default(), "{text}");
    }
}

fn intervention() -> impl Strategy<Value = Intervention> {
    let seconds = || 1..5_000_u32;
    let fault = prop_oneof![
        (0..5_u32).prop_map(Fault::Die),
        (0..5_u32).prop_map(Fault::Return),
        (0..5_u32, seconds()).prop_map(|(replica, seconds)| Fault::Pause(replica, seconds)),
        (0..5_u32, seconds()).prop_map(|(replica, seconds)| Fault::CutOff(replica, seconds)),
        seconds().prop_map(Fault::StoreDown),
    ];
    // Bias the times so that many faults are simultaneous or close together.
    let at = prop_oneof![0..DAY, NOON..NOON + 200, (0..24_u32).prop_map(|hour| hour * 3_600)];
    (at, fault).prop_map(|(at, fault)| Intervention { at, fault })
}

/// Arbitrary valid settings, biased toward their lower bounds.
fn settings() -> impl Strategy<Value = Settings> {
    let one = |parameter: Parameter| {
        let (min, max) = parameter.bounds();
        (
            Just(parameter),
            prop_oneof![Just(parameter.usual()), min..=max.min(min.saturating_add(400)), min..=max],
        )
    };
    let all: Vec<_> = PARAMETERS.iter().copied().map(one).collect();
    all.prop_map(|all| {
        let settings = all
            .into_iter()
            .fold(Settings::usual(), |settings, (parameter, value)| settings.with(parameter, value));
        let below = |parameter, other| settings.get(parameter).min(settings.get(other) - 1);
        let (renewal, jitter) =
            (below(Parameter::Renewal, Parameter::Lease), below(Parameter::Jitter, Parameter::Period));
        settings.with(Parameter::Renewal, renewal).with(Parameter::Jitter, jitter)
    })
}

proptest! {
    /// Holds for any settings and any faults.
    #[test]
    fn every_slot_is_counted_once_and_no_policy_is_broken(
        settings in settings(),
        seed in any::<u32>(),
        mut interventions in prop::collection::vec(intervention(), 0..12),
    ) {
        interventions.sort_by_key(|intervention| intervention.at);
        let mut lab = Periodic::default();
        (lab.setting.settings, lab.setting.seed) = (settings, seed);
        let kept = interventions.iter().fold(vec![], |kept, intervention| lab.apply(&kept, intervention).state);
        let day = lab.run(&interventions).unwrap();
        let Counts { once, doubled, missed, slots, .. } = day.counts;
        prop_assert_eq!(once + doubled + missed, slots);
        prop_assert_eq!(day.missed.len(), missed as usize);
        let count = |what: &dyn Fn(&schedule::periodic::Run) -> bool| {
            u32::try_from(day.runs.iter().filter(|run| what(run)).count()).unwrap()
        };
        // Each started slot has exactly one first run, and at most one first side effect.
        prop_assert_eq!(count(&|run| run.kind != Kind::Doubled), once + doubled);
        prop_assert_eq!(count(&|run| run.effect == Effect::First) + day.counts.without_effect, once + doubled);
        prop_assert_eq!(count(&|run| run.effect == Effect::Again), day.counts.effects_again);
        prop_assert!(day.counts.effects_again == 0 || settings.get(Parameter::Idempotent) == 0);
        prop_assert!(day.runs.iter().all(|run| run.due <= run.from && run.from < run.until && run.until <= DAY));
        prop_assert_eq!(day.at_once(1).into_iter().max().unwrap_or(0), day.counts.most_at_once);
        prop_assert_eq!(day.at_once(DAY), [day.counts.most_at_once]);
        // With the skip or queue policy, a replica never has two concurrent runs of one job.
        if settings.get(Parameter::Overrun) != 2 {
            let mut last = [[0; 10]; 5];
            for run in &day.runs {
                let last = &mut last[run.replica as usize][run.job as usize];
                prop_assert!(*last <= run.from, "{:?}", run);
                *last = run.until;
            }
        }
        // A leader that steps down before its lease expires never overlaps with another, unless it is paused.
        let looks = settings.get(Parameter::Belief).next_multiple_of(settings.get(Parameter::Renewal));
        let pauses = kept.iter().any(|intervention| matches!(intervention.fault, Fault::Pause(..)));
        if looks <= settings.get(Parameter::Lease) && !pauses {
            prop_assert_eq!(day.counts.two_leaders, 0);
        }
        if kept.is_empty() && settings.get(Parameter::Coordination) == 1 {
            prop_assert_eq!((doubled, day.leads.len()), (0, 1));
        }
        let link = Link { rules: Some(lab.setting.clone()), ..Link::to(kept) }.write().unwrap();
        let mut session = Session::new(Periodic::default());
        session.open(&link).unwrap();
        prop_assert_eq!(session.lab().run(session.state()).unwrap().digest(), day.digest());
    }

    #[test]
    fn arbitrary_links_do_not_panic(steps in "[drpcs0-9~.-]{0,40}", rules in "[a-z0-9~]{0,20}") {
        let _ = Session::new(Periodic::default()).open(&format!("1.periodic.{steps}...overrun~1~{rules}"));
    }
}

#[test]
fn a_freeze_postpones_only_a_side_effect_that_is_still_to_come_and_stops_the_renewals() {
    let lab = scene("lead-lost").lab;
    let noon = |frozen_at| {
        let turns = [Intervention { at: frozen_at, fault: Fault::Pause(0, 120) }];
        let (day, timings) = lab.simulate(&turns).unwrap();
        assert_eq!(timings.effects.len(), day.runs.len());
        let runs = day.runs.iter().zip(&timings.effects).filter(|(run, _)| run.due == NOON);
        let sent: Vec<_> = runs.map(|(run, at)| (run.replica, at.unwrap() - NOON)).collect();
        let renewed: Vec<_> = timings.renewals.iter().map(|it| (it.replica, it.first, it.last)).collect();
        (sent, renewed)
    };
    // A run takes a minute, and sends halfway through. The lease lasts a minute, and is renewed every 20 s.
    assert_eq!(noon(NOON + 10), (vec![(0, 150), (1, 90)], vec![(0, 20, NOON), (1, NOON + 80, DAY - 20)]));
    assert_eq!(noon(NOON + 40).0, [(0, 30), (1, 110)]);
}
