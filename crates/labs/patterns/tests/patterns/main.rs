//! The four patterns: which designs keep which guarantees, the guided stages, and links.

mod late_delivery;

use machine::{LinkFault, Machine};
use patterns::{Action, Cost, Design, Guarantee, Lab, Mark, Screen};

fn screen(link: &str) -> Screen {
    Lab::open(link).unwrap().screen()
}

fn broken(screen: &Screen) -> Vec<Guarantee> {
    screen.guarantees.iter().filter(|it| it.is_broken).map(|it| it.guarantee).collect()
}

fn marked(screen: &Screen, mark: Mark) -> Vec<u8> {
    let items = screen.stores.iter().flat_map(|store| &store.items);
    items.filter(|item| item.mark == mark).map(|item| item.number).collect()
}

/// What the literature says of each design, written without the models.
fn should_hold(design: &Design, guarantee: Guarantee) -> bool {
    let has = |choice| design.has(choice);
    let rejects_late_duplicates = has("version-guard") || has("kept-forever");
    match guarantee {
        Guarantee::EveryOrderShips => has("publish-then-commit") || has("relay-publishes-first"),
        Guarantee::OnlyOrdersShip => !has("publish-then-commit"),
        Guarantee::ShippedOnce => !has("relay-publishes-first") || (has("stable-id") && has("dedup")),
        Guarantee::NewestAddress => rejects_late_duplicates,
        Guarantee::NotifiedOnce => rejects_late_duplicates && has("stable-key"),
        Guarantee::OneReceipt => has("transaction") && has("read-committed"),
        Guarantee::PaidOnce => has("stable-key"),
        Guarantee::NoneSkipped => !has("before-batch"),
        Guarantee::AppliedOnce => has("before-batch") || has("idempotent-handler"),
    }
}

#[test]
fn every_design_keeps_exactly_the_expected_guarantees() {
    let designs = Design::all();
    assert_eq!(designs.len(), 16 + 18 + 12 + 6);
    for design in designs {
        for view in screen(&design.link(Vec::new())).guarantees {
            assert_eq!(
                view.counterexample.is_none(),
                should_hold(&design, view.guarantee),
                "{design} {view:?}"
            );
            if let Some(link) = view.counterexample {
                assert!(broken(&screen(&link)).contains(&view.guarantee), "{link}");
            }
        }
    }
}

#[test]
fn no_design_fails_without_a_fault() {
    for design in Design::all() {
        let screens = Lab::open(&design.link(Vec::new())).unwrap().finish();
        assert!(screens.last().unwrap().is_finished, "{design}");
        assert!(screens.iter().all(|screen| broken(screen).is_empty()), "{design}");
    }
}

#[test]
fn no_playable_run_breaks_a_guarantee_that_is_reported_to_hold() {
    for design in Design::all() {
        let mut pending = vec![design.initial()];
        while let Some(done) = pending.pop() {
            let actions = design.actions(&done);
            if !actions.contains(&Action::Step) {
                for guarantee in design.guarantees().iter().filter(|it| should_hold(&design, **it)) {
                    assert_eq!(design.broken_after(&done, *guarantee), None, "{design} {done:?}");
                }
            }
            pending.extend(actions.into_iter().map(|action| [&done[..], &[action]].concat()));
        }
    }
}

/// The last screen of each guided stage.
fn stages(pattern: &str) -> Vec<Screen> {
    let first = screen(&format!("1.patterns....{pattern}")).guide.unwrap().run;
    std::iter::successors(Some(screen(&first)), |shown| shown.guide.as_ref()?.next.as_deref().map(screen))
        .collect()
}

#[test]
fn each_guided_stage_shows_its_failure_and_the_last_is_safe() {
    use Guarantee::*;
    let expected: [(&str, &[&[Guarantee]]); 4] = [
        ("outbox", &[&[EveryOrderShips], &[], &[ShippedOnce], &[ShippedOnce], &[]]),
        ("upsert", &[&[NewestAddress, NotifiedOnce], &[], &[], &[NotifiedOnce], &[]]),
        ("exactly-once", &[&[OneReceipt, PaidOnce], &[PaidOnce], &[]]),
        ("rebalance", &[&[AppliedOnce], &[AppliedOnce], &[]]),
    ];
    for (pattern, failures) in expected {
        let stages = stages(pattern);
        assert_eq!(stages.iter().map(broken).collect::<Vec<_>>(), failures, "{pattern}");
        assert!(stages.iter().all(|stage| stage.guide.as_ref().unwrap().is_shown && stage.faults_left == 1));
        assert!(stages.last().unwrap().guarantees.iter().all(|it| it.counterexample.is_none()), "{pattern}");
    }
}

#[test]
fn the_last_upsert_design_survives_both_faults_in_one_run() {
    let shown = screen("1.patterns.s8~x~s5~d~s3...upsert_version-guard_no-table_stable-key");
    assert_eq!((shown.is_finished, shown.faults_left, broken(&shown)), (true, 0, vec![]));
}

#[test]
fn a_rebalance_repeats_the_batch_or_one_record() {
    let stages = stages("rebalance");
    assert_eq!(marked(&stages[0], Mark::Duplicate), [0, 1, 2]);
    assert_eq!(marked(&stages[1], Mark::Duplicate), [2]);
    assert_eq!(marked(&stages[2], Mark::Skipped), [0, 1, 2]);
    let commits = |stage: &Screen| stage.cost.clone();
    assert_eq!(commits(&stages[0]), Some(Cost::OffsetCommits { commits: 2, records: 6 }));
    assert_eq!(commits(&stages[1]), Some(Cost::OffsetCommits { commits: 6, records: 6 }));
}

#[test]
fn an_aborted_receipt_stays_in_the_output_topic() {
    assert_eq!(marked(&stages("exactly-once")[1], Mark::Aborted), [1]);
}

#[test]
fn only_an_unpruned_table_keeps_growing() {
    let Some(Cost::Growth(growth)) = screen("1.patterns....upsert").cost else { panic!("no growth table") };
    let sizes: Vec<_> = growth.rows.iter().map(|row| row.sizes.clone()).collect();
    assert_eq!(sizes[0], [(0, 0); 3]);
    assert_eq!(sizes[1], [(8_640_000, 777), (34_560_000, 3110), (34_560_000, 3110)]);
    assert_eq!(sizes[2][2], (3_153_600_000, 283_824));
}

#[test]
fn a_link_reopens_its_screen_and_a_wrong_one_is_refused() {
    for shown in Lab::open(&stages("upsert")[1].link).unwrap().replay() {
        assert_eq!(screen(&shown.link), shown);
    }
    for steps_and_design in [
        "x...outbox",
        "s~r...outbox",
        "s9...outbox",
        "r~r~r...rebalance",
        "...inbox",
        "...rebalance_after-batch",
        "...rebalance_plain-handler_after-batch",
    ] {
        let link = format!("1.patterns.{steps_and_design}");
        assert_eq!(Lab::open(&link).err(), Some(LinkFault::Broken), "{link}");
    }
}
