//! The per-frame offsets, key traces and alert states agree with the simulation's counts, and recording them changes no result.

use flow::{Flow, Gauge, MechanismView, Parameter, Scene, Session, Simulation, Totals, Track, World};

const SECOND: u64 = 1_000_000;
const HOUR_IN_MS: u64 = 3_600_000;

fn worlds(scene: &str, seed: u32) -> Vec<World> {
    let mut session = Session::new(Flow::default());
    session.begin(Scene::named(scene).unwrap());
    session.set_seed(seed);
    session.worlds()
}

fn simulation(world: &World) -> Simulation {
    Simulation::new(&world.setting.settings, world.setting.seed, &world.turns).unwrap()
}

/// Records the baseline and its first variant for `seconds`. Returns each one's recording, and the totals of a separate run.
fn record(scene: &str, seed: u32, seconds: u64) -> [(MechanismView, Totals); 2] {
    let worlds = worlds(scene, seed);
    [&worlds[0], &worlds[1]].map(|world| {
        let mut run = simulation(world);
        let mut plain = Track::new(run.clone(), (0, seconds * SECOND), 400, Gauge::Waiting);
        let mut track = plain.clone().with_mechanism(&worlds[0]);
        while !plain.go_on(1_000_000) {}
        while !track.go_on(97) {}
        assert_eq!(track.columns(), plain.columns());
        run.go_until(seconds * SECOND);
        (track.mechanism().unwrap().clone(), run.figures().totals)
    })
}

#[test]
fn a_log_retains_what_a_queue_deletes() {
    let [(log, totals), (queue, _)] = record("second-reader", 1, 70);
    assert_eq!(log.offsets[0].joined, None);
    let (log, queue) = (&log.offsets[400], &queue.offsets[400]);
    assert_eq!((log.deleted, log.joined), (0, Some((totals.past, totals.past_read))));
    assert!(queue.deleted > totals.past);
}

#[test]
fn a_replay_repeats_or_skips_the_rewound_range() {
    let [(plain, totals), (idempotent, _)] = record("replay", 1, 120);
    let (before, after) = (&plain.offsets[299], &plain.offsets[300]);
    assert_eq!(before.rewound, None);
    // The tolerance allows for the few messages that arrive between the two frames.
    assert!((before.offset - after.rewound.unwrap()).abs_diff(totals.doubled) < 20);
    assert_eq!((plain.offsets[400].skipped, idempotent.offsets[400].skipped), (0, totals.doubled));
}

#[test]
fn a_finer_key_spreads_the_hot_keys_messages_and_loses_their_order() {
    let [(hot, _), (even, _)] = record("hot-key", 1, 60);
    let used = |view: &MechanismView| {
        (0..8).filter(|&index| view.keys.iter().any(|it| !it.partitions[index].pending.is_empty())).count()
    };
    assert_eq!((used(&hot), used(&even)), (1, 8));
    assert_eq!(hot.keys[400].overtaking, None);
    assert!(even.keys[400].overtaking.is_some());
}

#[test]
fn repartitioning_shows_a_message_overtaking_one_that_still_waits() {
    for seed in 1..=10 {
        let [(grown, _), (fixed, _)] = record("more-partitions", seed, 200);
        let frame = &grown.keys[usize::try_from(grown.failure_at.unwrap() / 500).unwrap()];
        let (later, earlier) = frame.overtaking.unwrap();
        let added = frame.partitions.iter().find(|it| it.is_new).unwrap().number;
        assert!(later > earlier && frame.processed.contains(&(later, true, added)));
        assert!(frame.partitions.iter().flat_map(|it| &it.pending).any(|it| it.0 == earlier));
        assert!(fixed.keys[400].processed.is_sorted() && fixed.keys[400].overtaking.is_none());
    }
}

#[test]
fn a_high_threshold_stays_silent_while_dead_letters_age() {
    let [(low, _), (high, _)] = record("run-book", 1, 36 * 3_600);
    assert!(high.alerts.iter().all(|it| !it.is_firing && it.reviewed == 0));
    assert!(high.alerts[400].oldest > 30 * HOUR_IN_MS);
    assert!(low.alerts.iter().all(|it| it.is_firing == (it.oldest > 0) && it.oldest <= 16 * HOUR_IN_MS));
    assert!(low.alerts[400].reviewed > 0);
}

/// Records two frames of a scene with a changed setting, and two of it without its actions.
fn record_changed(scene: &str) -> [Option<MechanismView>; 2] {
    let [mut resized, mut unscripted] = [(); 2].map(|()| worlds(scene, 1).remove(0));
    resized.setting.settings = resized.setting.settings.with(Parameter::Workers, 1);
    unscripted.turns.clear();
    [resized, unscripted].map(|world| {
        let mut track = Track::new(simulation(&world), (0, SECOND), 1, Gauge::Waiting).with_mechanism(&world);
        while !track.go_on(1_000) {}
        track.mechanism().cloned()
    })
}

#[test]
fn a_changed_scenario_has_no_key_trace() {
    assert_eq!(record_changed("more-partitions"), [None, None]);
}

#[test]
fn a_changed_scenario_still_has_offsets() {
    for scene in ["second-reader", "replay"] {
        assert_eq!(record_changed(scene).map(|it| it.unwrap().offsets.len()), [2, 2]);
    }
}
