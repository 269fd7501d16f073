//! A snapshot agrees with the simulation's own counts, and taking one changes no result.

use flow::{Flow, Session, Simulation, Snapshot};

const MINUTE: u64 = 60_000;
const HOUR: u64 = 60 * MINUTE;

const OUTAGE: &str = "useful-age~1~b1~l18000000~r120~k200~ic500000~in300000~im200000";

fn simulation(link: &str) -> Simulation {
    let mut session = Session::new(Flow::default());
    session.arrive(link).unwrap();
    let world = &session.worlds()[0];
    Simulation::new(&world.setting.settings, world.setting.seed, &world.turns).unwrap()
}

fn snapshot(link: &str, milliseconds: u64) -> Snapshot {
    let mut run = simulation(link);
    run.go_until(milliseconds * 1_000);
    Snapshot::of(&run)
}

#[test]
fn taking_snapshots_changes_no_result() {
    let mut plain = simulation("1.flow....poison");
    let mut observed = plain.clone();
    plain.go_until(u64::MAX);
    for minute in 0..=10 {
        observed.go_until(minute * MINUTE * 1_000);
        assert_eq!(Snapshot::of(&observed).at, minute * MINUTE);
    }
    assert_eq!(observed.figures(), plain.figures());
}

#[test]
fn a_sample_runs_from_the_oldest_message_to_a_recent_one() {
    let now = snapshot(&format!("1.flow.w7200000-4...{OUTAGE}~w0~s1000000"), 3 * HOUR);
    assert_eq!(now.partitions.iter().map(|it| it.waiting).sum::<u64>(), now.census.waiting);
    assert_eq!(now.partitions.iter().map(|it| it.sample[0].age).max(), Some(now.lag));
    for partition in &now.partitions {
        assert!(partition.sample.is_sorted_by(|older, newer| older.age >= newer.age));
        assert!(partition.sample.last().unwrap().age < 5 * MINUTE);
        for message in &partition.sample {
            let is_old = message.age >= if message.kind == "code" { 2 * MINUTE } else { HOUR };
            assert_eq!(message.is_stale, is_old && message.kind != "ledger");
        }
    }
}

#[test]
fn retention_loses_every_kind_of_message() {
    let link = format!("1.flow.w7200000-4~e7200000-600000...{OUTAGE}~w0~s1000000");
    let Snapshot { lost, census, .. } = snapshot(&link, 3 * HOUR);
    assert_eq!(lost.code + lost.notification + lost.ledger, census.lost);
    assert!(lost.code > lost.notification && lost.notification > lost.ledger && lost.ledger > 0);
}

#[test]
fn a_ttl_expires_no_ledger_event() {
    let link = format!("1.flow.w7200000-4...{OUTAGE}~ac120000~an3600000~w0~s1000000");
    let Snapshot { expired, census, .. } = snapshot(&link, 3 * HOUR);
    assert_eq!((expired.code + expired.notification, expired.ledger), (census.expired, 0));
    assert!(census.expired > 0);
}

#[test]
fn only_unlimited_retries_block_a_partition() {
    let blocked = |retries: &str| {
        let now = snapshot(&format!("1.flow....poison~1~b1~k40~s50000~{retries}~fp3000"), 10 * MINUTE);
        now.partitions.iter().filter(|it| it.blocked_attempts.is_some_and(|attempts| attempts > 6)).count()
    };
    assert_eq!((blocked("n0~t1000~p0"), blocked("n6~t1000")), (4, 0));
}

#[test]
fn acknowledging_first_loses_poison_and_valid_messages() {
    let Snapshot { lost, census, .. } = snapshot("1.flow....poison~1~b1~y1~f20000~fp3000", 10 * MINUTE);
    assert!(0 < lost.poison && lost.poison < census.lost);
}

#[test]
fn the_longest_unseen_time_includes_reviewed_and_unreviewed_messages() {
    let end = |alert: &str| snapshot(&format!("1.flow....run-book~1~l259200000~r6~fp5000{alert}"), 72 * HOUR);
    let (ignored, paged) = (end(""), end("~xr3600000"));
    assert!(ignored.reviewed == 0 && ignored.longest_unseen > 70 * HOUR);
    assert_eq!((paged.longest_unseen, paged.reviewed > 0), (HOUR, true));
}

#[test]
fn only_a_shared_queue_has_a_reordering() {
    let first = |link| snapshot(link, 10 * MINUTE).first_reordering;
    assert_eq!(first("1.flow....hot-key~1~b1~r2400~k200~w8~ss1~q8"), None);
    let (_, earlier, later) = first("1.flow....hot-key~1~r2400~k200~w8~ss1").unwrap();
    assert!(earlier < later);
}

#[test]
fn finished_messages_by_kind_add_up_to_the_census_in_every_frame() {
    let mut run = simulation(&format!("1.flow.w7200000-4~e7200000-600000...{OUTAGE}~ac120000~w0~s1000000"));
    for minute in 0..=180 {
        run.go_until(minute * MINUTE * 1_000);
        let Snapshot { done, expired, lost, census, .. } = Snapshot::of(&run);
        let sums = [done, expired, lost].map(|it| it.code + it.notification + it.ledger);
        assert_eq!(sums, [census.done, census.expired, census.lost]);
    }
}

#[test]
fn only_a_backlog_makes_consumers_process_stale_messages() {
    let behind = snapshot(&format!("1.flow.w7200000-4...{OUTAGE}~w0~s1000000"), 3 * HOUR);
    assert_eq!((behind.done_stale.code, behind.done_stale.ledger), (behind.done.code, 0));
    let healthy = snapshot(&format!("1.flow....{OUTAGE}~s1000000"), HOUR);
    assert!(behind.done.code > 0 && healthy.done.code > 0 && healthy.done_stale.code == 0);
}

#[test]
fn running_counts_agree_with_the_metrics_in_every_frame() {
    for link in ["1.flow....hot-key~1~r2400~k200~w8~ss1", "1.flow....hot-key~1~b1~r2400~k200~ks2~w16~ss1~q8"]
    {
        let mut run = simulation(link);
        for minute in 0..=10 {
            run.go_until(minute * MINUTE * 1_000);
            let (now, totals) = (Snapshot::of(&run), run.figures().totals);
            assert_eq!(
                [now.reordered, now.attempts, now.late, now.idle_consumers],
                [totals.overtaken, totals.tries, totals.late, totals.idle_workers]
            );
        }
    }
}

#[test]
fn each_partition_reports_its_consumers_progress() {
    let now = snapshot("1.flow....hot-key~1~b1~r2400~k200~w8~ss1~q8", MINUTE);
    assert!(now.partitions.iter().map(|it| it.consumer).eq((0..8).map(Some)));
    assert_eq!(now.partitions.iter().map(|it| it.done).sum::<u64>(), now.census.done);
}

#[test]
fn pages_count_each_time_the_alert_fires() {
    let pages = |alert| {
        snapshot(&format!("1.flow....run-book~1~l259200000~r6~n6~t1000~fp5000{alert}"), 72 * HOUR).pages
    };
    assert_eq!(["", "~xr3600000"].map(pages), [0, 49]);
}

#[test]
fn a_new_consumer_misses_what_the_broker_deleted_before_it_joined() {
    let missed = |(broker, days): (&str, u64)| {
        let link =
            format!("1.flow.j432000000...second-reader~1{broker}~l435600000~r1~k50~e{}", days * 24 * HOUR);
        let [before, joined, end] = [119, 120, 121].map(|hours| snapshot(&link, hours * HOUR));
        assert_eq!((before.past_missed, joined.past_missed), (0, joined.offsets.deleted));
        assert_eq!(end.past_missed + end.past_read, joined.offsets.end);
        end.past_missed
    };
    let [queue, short_log, long_log] = [("", 14), ("~b1", 3), ("~b1", 7)].map(missed);
    assert!(queue > short_log);
    assert_eq!((short_log, long_log), (3_011, 0));
}

#[test]
fn a_queue_retains_only_its_unfinished_messages() {
    let Snapshot { offsets, census, .. } = snapshot("1.flow....poison~1~n6~t1000~fp3000", 10 * MINUTE);
    assert!(census.dead > 0);
    assert_eq!(offsets.end - offsets.deleted, census.waiting + census.delayed + census.in_flight);
}
