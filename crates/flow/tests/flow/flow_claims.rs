//! What the course says of queues, logs, guarantees, dead letters, poison, lag, keys and backlog, shown by figures, and not shown
//! where the cause is taken away. `tests/CLAIMS.md` is the table.

use flow::{
    Alarms, Cause, Figures, Intervention, InterventionKind, Measure, Parameter, PictureView, SCENES, Scene,
    Series, Settings, Simulation, Way,
};

/// Runs of five seeds, so that no claim rests on one.
const SEEDS: std::ops::RangeInclusive<u32> = 1..=5;

struct World {
    settings: Settings,
    turns: Vec<Intervention>,
}

/// A scene's own world.
fn scene(name: &str) -> World {
    let scene = Scene::named(name).unwrap_or_else(|| panic!("no scene {name}"));
    World { settings: scene.setting().settings, turns: scene.turns.to_vec() }
}

/// A world beside it.
fn twin(name: &str, twin: &str) -> World {
    let World { settings, turns } = scene(name);
    let twin = Scene::named(name).and_then(|scene| scene.twins.iter().find(|it| it.name == twin)).unwrap();
    World { settings: twin.settings(&settings), turns: twin.turns(&turns).to_vec() }
}

impl World {
    fn with(self, parameter: Parameter, value: u32) -> World {
        World { settings: self.settings.with(parameter, value), ..self }
    }

    fn run(&self, seed: u32) -> Figures {
        let mut run = Simulation::new(&self.settings, seed, &self.turns).unwrap();
        while !run.go_on(1_000_000) {}
        run.figures()
    }

    /// Holds what must be so in every seed.
    fn shows(&self, what: impl Fn(&Figures) -> bool) {
        for seed in SEEDS {
            let figures = self.run(seed);
            assert!(what(&figures), "seed {seed}: {:?} {:?}", figures.census, figures.totals);
        }
    }
}

/// A message is early or late; none is missing.
fn nothing_missing(figures: &Figures) -> bool {
    figures.census.lost + figures.census.expired == 0
}

#[test]
fn a_log_gives_a_second_reader_the_past() {
    scene("second-reader").shows(|it| it.totals.past > 1_000 && it.totals.past_read == it.totals.past);
}

#[test]
fn a_queue_has_nothing_to_give_a_second_reader() {
    twin("second-reader", "queue").shows(|it| it.totals.past > 1_000 && it.totals.past_read == 0);
}

#[test]
fn a_log_that_has_deleted_the_past_cannot_give_it_either() {
    scene("second-reader")
        .with(Parameter::Retention, 10_000)
        .shows(|it| it.totals.past_read < it.totals.past / 4);
}

#[test]
fn moving_an_offset_back_handles_again_and_doubles_effects() {
    scene("replay").shows(|it| it.totals.read_again > 1_000 && it.totals.doubled == it.totals.read_again);
}

#[test]
fn an_idempotent_consumer_makes_a_replay_harmless() {
    twin("replay", "idempotent").shows(|it| it.totals.doubled == 0 && it.totals.absorbed > 1_000);
}

#[test]
fn without_a_replay_nothing_is_handled_again() {
    World { turns: Vec::new(), ..scene("replay") }.shows(|it| it.totals.read_again + it.totals.doubled == 0);
}

#[test]
fn consumers_beyond_the_partitions_sit_idle() {
    scene("idle-consumers").shows(|it| it.totals.idle_workers == 4 && it.totals.greatest_lag > 60_000);
}

#[test]
fn with_a_partition_each_no_consumer_sits_idle() {
    twin("idle-consumers", "eight-partitions")
        .shows(|it| it.totals.idle_workers == 0 && it.totals.greatest_lag < 2_000);
}

#[test]
fn a_queue_lets_every_worker_take_part() {
    scene("idle-consumers")
        .with(Parameter::Broker, 0)
        .shows(|it| it.totals.idle_workers == 0 && it.totals.greatest_lag < 2_000);
}

#[test]
fn at_least_once_doubles_and_loses_nothing() {
    scene("guarantees").shows(|it| it.totals.crashes > 50 && it.totals.doubled > 20 && it.census.lost == 0);
}

#[test]
fn at_most_once_loses_and_doubles_nothing() {
    twin("guarantees", "at-most-once").shows(|it| it.census.lost > 50 && it.totals.doubled == 0);
}

#[test]
fn at_least_once_and_idempotent_is_effectively_once() {
    twin("guarantees", "effectively-once").shows(|it| {
        it.totals.crashes > 50 && it.census.lost + it.totals.doubled == 0 && it.totals.absorbed > 20
    });
}

#[test]
fn without_crashes_no_guarantee_differs_from_another() {
    for world in
        [scene("guarantees"), twin("guarantees", "at-most-once"), twin("guarantees", "effectively-once")]
    {
        world
            .with(Parameter::Crash, 0)
            .shows(|it| it.census.lost + it.totals.doubled + it.totals.absorbed == 0);
    }
}

#[test]
fn a_visibility_shorter_than_the_work_gives_a_message_to_two_workers() {
    let world = scene("guarantees").with(Parameter::Crash, 0).with(Parameter::Visibility, 50);
    world.shows(|it| it.totals.doubled > 100);
    let longer = scene("guarantees").with(Parameter::Crash, 0).with(Parameter::Visibility, 5_000);
    longer.shows(|it| it.totals.doubled == 0);
}

#[test]
fn poison_goes_to_the_dead_letters_after_its_tries_and_the_partition_goes_on() {
    scene("poison").shows(|it| {
        let tried_six_times = it.totals.died * 6 <= it.totals.failures;
        it.totals.died > 3 && tried_six_times && it.totals.greatest_lag < 5_000 && nothing_missing(it)
    });
}

#[test]
fn poison_retried_in_place_without_end_stops_its_partition() {
    twin("poison", "in-place").shows(|it| {
        let lag = it.of(Series::Lag);
        // It grows as fast as time itself, to the end.
        it.totals.died == 0 && lag.last() == lag.iter().max() && it.totals.greatest_lag > 300_000
    });
}

#[test]
fn without_poison_no_way_to_retry_matters() {
    for world in [scene("poison"), twin("poison", "in-place")] {
        world
            .with(Parameter::Poison, 0)
            .shows(|it| it.totals.failures + it.totals.died == 0 && it.totals.greatest_lag < 5_000);
    }
}

#[test]
fn waits_double_up_to_their_cap() {
    // One poison message alone: its tries lie 1, 2, 4, 8 and 16 seconds apart.
    let world = World { settings: Settings::usual(), turns: Vec::new() }
        .with(Parameter::Rate, 60)
        .with(Parameter::Arrivals, 0)
        .with(Parameter::Length, 60_000)
        .with(Parameter::BurstFrom, 500)
        .with(Parameter::BurstUntil, 60_000)
        .with(Parameter::Burst, 0)
        .with(Parameter::Poison, 1_000_000)
        .with(Parameter::Budget, 6)
        .with(Parameter::Wait, 1_000)
        .with(Parameter::Service, 1_000);
    let figures = world.run(1);
    assert_eq!(figures.totals.died, 1);
    let column = figures.column / 1_000;
    let times: Vec<u64> = (0..)
        .zip(figures.of(Series::Tries))
        .filter(|(_, tries)| **tries > 0)
        .map(|(at, _)| at * column / 1_000)
        .collect();
    assert_eq!(times, [1, 2, 4, 8, 16, 32]);
}

#[test]
fn what_failed_together_comes_again_together() {
    scene("retry-storm").shows(|it| it.totals.overloaded > 50 && it.totals.busiest_second > 150);
}

#[test]
fn full_jitter_spreads_the_storm() {
    twin("retry-storm", "full-jitter")
        .shows(|it| it.totals.overloaded < 20 && it.totals.busiest_second < 160);
}

#[test]
fn without_an_outage_there_is_no_storm() {
    scene("retry-storm").with(Parameter::OutageUntil, 0).shows(|it| it.totals.failures < 5);
}

#[test]
fn the_same_count_is_another_wait_at_another_rate() {
    for seed in SEEDS {
        let [fast, slow] =
            [scene("lag-in-time"), twin("lag-in-time", "two-workers")].map(|world| world.run(seed));
        let depth = |it: &Figures| u64::from(*it.of(Series::Depth).iter().max().unwrap());
        // Forty thousand lie there in both worlds when the reader comes.
        assert!(depth(&fast).abs_diff(40_000) < 1_000, "{}", depth(&fast));
        // Two hundred a second are done with it within five minutes; twenty a second need more than an hour, for more comes meanwhile.
        assert!(fast.totals.drained.is_some_and(|time| time < 4_000_000 + 300_000));
        let drained = slow.totals.drained;
        assert!(drained.is_some_and(|time| time > 4_000_000 + 3_600_000), "{drained:?}");
    }
}

/// What an alert would have told in a run.
fn alarms(world: &World, seed: u32, measure: Measure, threshold: u32) -> Alarms {
    let mut run = Simulation::new(&world.settings, seed, &world.turns).unwrap();
    while !run.go_on(1_000_000) {}
    run.alarms(measure, threshold)
}

#[test]
fn an_alert_on_a_count_rings_in_the_rush_and_misses_the_long_wait() {
    for seed in SEEDS {
        let told = alarms(&scene("lag-alert"), seed, Measure::Count, 1_000);
        assert_eq!((told.rang.len(), told.broken.len()), (1, 1), "{told:?}");
        assert_eq!((told.false_alarms, told.missed), (1, 1), "{told:?}");
        // A threshold that hears the quiet hour rings in the rush all the same.
        let told = alarms(&scene("lag-alert"), seed, Measure::Count, 100);
        assert_eq!((told.false_alarms, told.missed, told.late), (1, 0, 1), "{told:?}");
    }
}

#[test]
fn an_alert_on_the_age_rings_before_the_promise_is_broken() {
    for seed in SEEDS {
        let told = alarms(&scene("lag-alert"), seed, Measure::Age, 40_000);
        assert_eq!((told.rang.len(), told.false_alarms, told.late, told.missed), (1, 0, 0, 0), "{told:?}");
        let told = alarms(&twin("lag-alert", "rush-alone"), seed, Measure::Age, 40_000);
        assert_eq!(told, Alarms::default());
    }
}

/// When a run has caught up by calculation at a time, and when it has in truth, both in seconds.
fn caught_up(world: &World, seed: u32, at: u64) -> (u64, u64) {
    let mut run = Simulation::new(&world.settings, seed, &world.turns).unwrap();
    run.go_until(at * 1_000_000);
    let calculated = PictureView::of(&run).drains.unwrap() / 1_000_000;
    while !run.go_on(1_000_000) {}
    (calculated, run.figures().totals.drained.unwrap() / 1_000)
}

#[test]
fn the_time_to_drain_can_be_calculated_beforehand() {
    for seed in SEEDS {
        let (calculated, true_time) = caught_up(&scene("lag-in-time"), seed, 4_010);
        assert!(calculated.abs_diff(true_time) < 30, "{calculated} {true_time}");
        // Two workers handle twenty a second, of which ten are new.
        let slow = twin("lag-in-time", "two-workers").with(Parameter::Rate, 1_300);
        let mut run = Simulation::new(&slow.settings, seed, &slow.turns).unwrap();
        run.go_until(4_010_000_000);
        assert_eq!(PictureView::of(&run).drains, None);
    }
}

#[test]
fn a_hot_key_drains_later_than_calculated() {
    let hot = scene("lag-in-time")
        .with(Parameter::Keys, 200)
        .with(Parameter::Spread, 2)
        .with(Parameter::HotShare, 200_000);
    let (calculated, true_time) = caught_up(&hot, 1, 4_010);
    assert!(true_time > calculated + 600, "{calculated} {true_time}");
}

#[test]
fn a_dead_letter_says_why_where_and_when_it_died() {
    let moment = |world: &World| {
        let mut run = Simulation::new(&world.settings, 1, &world.turns).unwrap();
        run.go_until(500_000_000);
        PictureView::of(&run)
    };
    let letters = moment(&scene("poison")).letters;
    assert!(letters.len() == 6 && letters.is_sorted_by(|one, next| one.died >= next.died));
    for letter in letters {
        assert_eq!((letter.cause, letter.attempts), (Cause::Poison, 6));
        assert!(letter.place.is_some_and(|(partition, _)| partition < 4));
    }
    // A queue has no offsets, and an outage kills the innocent.
    let broken = scene("poison")
        .with(Parameter::Broker, 0)
        .with(Parameter::Poison, 0)
        .with(Parameter::OutageUntil, 600_000);
    assert!(moment(&broken).letters.iter().all(|it| (it.cause, it.place) == (Cause::Outage, None)));
}

#[test]
fn a_hot_key_fills_one_partition() {
    scene("hot-key").shows(|it| {
        let mut ends: Vec<u32> = it.partitions.iter().filter_map(|unread| unread.last().copied()).collect();
        ends.sort_unstable();
        ends[7] > 3_000 && ends[6] < 50
    });
}

#[test]
fn evenly_spread_keys_fill_none() {
    twin("hot-key", "even").shows(|it| it.partitions.iter().all(|unread| *unread.last().unwrap() < 50));
}

#[test]
fn without_keys_load_is_even_and_no_order_is_kept() {
    let world = scene("hot-key").with(Parameter::Keys, 0);
    world.shows(|it| it.partitions.iter().all(|unread| *unread.last().unwrap() < 50));
}

#[test]
fn a_key_keeps_the_order_of_its_messages_while_n_stands_still() {
    twin("more-partitions", "n-stays")
        .shows(|it| it.totals.keys_moved + it.totals.overtaken + it.totals.pairs == 0);
}

#[test]
fn another_n_moves_keys_and_breaks_their_order() {
    scene("more-partitions").shows(|it| {
        it.totals.keys_moved > 100 && it.totals.pairs >= it.totals.overtaken && it.totals.overtaken > 100
    });
}

#[test]
fn another_n_breaks_no_order_where_nothing_waits() {
    let world = scene("more-partitions").with(Parameter::Rate, 600).with(Parameter::Service, 1_000);
    world.shows(|it| it.totals.keys_moved > 100 && it.totals.pairs == 0);
}

#[test]
fn a_delay_queue_lets_later_messages_of_a_key_overtake() {
    scene("poison")
        .with(Parameter::Poison, 0)
        .with(Parameter::Fail, 20_000)
        .shows(|it| it.totals.overtaken > 10);
    // In place they wait for one another.
    let in_place =
        scene("poison").with(Parameter::Poison, 0).with(Parameter::Fail, 20_000).with(Parameter::Place, 0);
    in_place.shows(|it| it.totals.overtaken == 0);
}

#[test]
fn retention_that_ends_before_the_reader_comes_loses() {
    scene("retention").shows(|it| it.census.lost > 10_000);
}

#[test]
fn retention_longer_than_the_absence_loses_nothing() {
    twin("retention", "three-hours").shows(nothing_missing);
    // A queue keeps what nobody has received.
    scene("retention").with(Parameter::Broker, 0).shows(nothing_missing);
}

#[test]
fn a_partition_that_may_hold_too_few_loses_too() {
    scene("retention")
        .with(Parameter::Retention, 0)
        .with(Parameter::RetentionCount, 1_000)
        .shows(|it| it.census.lost > 10_000);
}

#[test]
fn what_is_of_no_use_any_more_is_acknowledged_and_the_backlog_drains_sooner() {
    let (guarded, all) = (scene("useful-age"), twin("useful-age", "without-ages"));
    for seed in SEEDS {
        let (guarded, all) = (guarded.run(seed), all.run(seed));
        assert!(guarded.census.expired > 20_000 && all.census.expired == 0);
        assert!(guarded.census.lost + all.census.lost == 0);
        let (sooner, later) = (guarded.totals.drained.unwrap(), all.totals.drained.unwrap());
        assert!(sooner + 3_600_000 < later, "{sooner} {later}");
    }
}

#[test]
fn money_is_handled_however_old_it_is() {
    let money = scene("useful-age")
        .with(Parameter::CodeShare, 0)
        .with(Parameter::NoticeShare, 0)
        .with(Parameter::MoneyShare, 1_000_000);
    money.shows(nothing_missing);
    let drops = scene("useful-age").settings.with(Parameter::MoneyAge, 1);
    assert_eq!(drops.check().unwrap_err().code(), "money_never_expires");
}

#[test]
fn consumers_drain_a_backlog_only_up_to_the_partitions() {
    for seed in SEEDS {
        let [few, many] = [scene("drain"), twin("drain", "sixteen-partitions")].map(|world| world.run(seed));
        assert!(few.totals.idle_workers == 12 && many.totals.idle_workers == 0);
        let since = |it: &Figures| it.totals.drained.unwrap() - 600_000;
        assert!(since(&few) > 3 * since(&many), "{} {}", since(&few), since(&many));
    }
}

#[test]
fn an_alert_beyond_a_hundred_lets_the_first_hundred_lie() {
    scene("run-book")
        .shows(|it| it.totals.died > 80 && it.unseen.total() + it.totals.unseen == it.totals.died);
    // Called at the first, the owner looks within a day; called beyond a hundred, after days or never.
    scene("run-book").shows(|it| it.unseen.longest() < 24 * 3_600_000_000 && it.totals.unseen < 40);
    twin("run-book", "above-hundred")
        .shows(|it| it.totals.unseen > 80 || it.unseen.longest() > 48 * 3_600_000_000);
}

#[test]
fn a_dead_letter_queue_without_an_owner_is_never_seen() {
    scene("run-book")
        .with(Parameter::Response, 0)
        .shows(|it| it.unseen.total() == 0 && it.totals.unseen == it.totals.died);
}

#[test]
fn all_letters_at_once_delay_the_live_traffic() {
    scene("redrive").shows(|it| it.totals.late > 5_000 && it.totals.greatest_lag > 30_000);
}

#[test]
fn letters_at_a_rate_delay_nobody() {
    twin("redrive", "at-a-rate").shows(|it| it.totals.late == 0 && it.totals.redriven > 9_000);
}

#[test]
fn a_few_first_find_a_cause_that_is_not_mended() {
    twin("redrive", "canary").shows(|it| {
        it.totals.late == 0
            && it.totals.redrive_paused.is_some()
            && it.totals.redriven <= 50
            && it.totals.died_again < 50
    });
    // Where it is mended they all go.
    let mended = twin("redrive", "canary").with(Parameter::Mended, 1_000_000);
    mended.shows(|it| {
        it.totals.redrive_paused.is_none() && it.totals.redriven > 9_000 && it.totals.died_again == 0
    });
}

#[test]
fn a_cause_that_is_not_mended_kills_letters_again() {
    scene("redrive").shows(|it| it.totals.died_again.abs_diff(3_800) < 300);
    scene("redrive").with(Parameter::Mended, 1_000_000).shows(|it| it.totals.died_again == 0);
}

#[test]
fn the_gates_hold_letters_whose_effect_is_not_known() {
    scene("redrive").shows(|it| it.totals.held.abs_diff(500) < 100 && it.totals.doubled == 0);
    twin("redrive", "without-gates").shows(|it| it.totals.held == 0 && it.totals.doubled > 200);
    // An idempotent consumer would have made them harmless.
    let idempotent = twin("redrive", "without-gates").with(Parameter::Idempotent, 1);
    idempotent.shows(|it| it.totals.doubled == 0 && it.totals.absorbed > 200);
}

#[test]
fn money_waits_for_an_approval() {
    let money = scene("redrive").with(Parameter::MoneyShare, 1_000_000);
    money.shows(|it| it.totals.redriven == 0 && it.totals.held == 10_000);
    let redrive = Intervention { at: 60_000, deed: InterventionKind::Redrive(Way::Rate(1_200)) };
    let approved =
        World { turns: vec![Intervention { at: 30_000, deed: InterventionKind::Approve }, redrive], ..money };
    approved.shows(|it| it.totals.redriven > 9_000);
}

#[test]
fn a_letter_goes_once_only() {
    let twice = [60_000, 900_000].map(|at| Intervention { at, deed: InterventionKind::Redrive(Way::All) });
    let world = World { turns: twice.to_vec(), ..scene("redrive") }.with(Parameter::Mended, 0);
    // The second time the budget holds those that died again, as the unknown effect holds its own.
    world.shows(|it| {
        it.totals.redriven + it.totals.held - 10_000 == it.census.dead && it.totals.redriven < 10_000
    });
}

#[test]
fn the_table_names_every_claim_scene_and_test() {
    let (table, _) = include_str!("../../../../tests/CLAIMS.md").split_once("## Schedulers").unwrap();
    let rows: Vec<&str> = table.lines().filter(|line| line.starts_with("| ") && line.contains('`')).collect();
    let code = include_str!("flow_claims.rs");
    let tests: Vec<&str> = code
        .lines()
        .filter_map(|line| line.strip_prefix("fn ")?.strip_suffix("() {"))
        .filter(|name| !name.starts_with("the_table"))
        .collect();
    for test in &tests {
        assert!(table.contains(&format!("`{test}`")), "{test} is in no row");
    }
    for row in rows {
        let named: Vec<&str> = row.split('`').skip(1).step_by(2).collect();
        let (scene, named) = named.split_first().unwrap();
        assert!(Scene::named(scene).is_some(), "no scene {scene}");
        assert!(named.len() >= 2, "a claim has a test and a counter-test: {row}");
        for test in named {
            assert!(tests.contains(test), "no test {test}");
        }
    }
    for scene in SCENES {
        assert!(table.contains(&format!("| `{}` |", scene.name)), "{} is in no row", scene.name);
    }
}
