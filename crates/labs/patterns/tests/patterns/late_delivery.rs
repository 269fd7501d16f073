//! The upsert's late first delivery, which only version 2 links have.

use crate::{broken, screen, should_hold};
use machine::{LinkFault, Linked};
use patterns::{Design, Fault, Guarantee, Lab, Mark, StoreKind};

#[test]
fn only_the_version_guard_ends_on_the_newest_address() {
    for (run, row) in [
        ("l~s10...upsert_plain-upsert_no-table", (1, Mark::Stale)),
        ("l~s12...upsert_plain-upsert_pruned", (1, Mark::Stale)),
        ("l~s12...upsert_plain-upsert_kept-forever", (1, Mark::Stale)),
        ("l~s8...upsert_version-guard_no-table", (2, Mark::Plain)),
    ] {
        let shown = screen(&format!("2.patterns.{run}_stable-key"));
        let customers = shown.stores.iter().find(|store| store.kind == StoreKind::Customers).unwrap();
        assert!(shown.is_finished, "{run}");
        assert_eq!((customers.items[0].number, customers.items[0].mark), row, "{run}");
        let expected = (row.1 == Mark::Stale).then_some(Guarantee::NewestAddress);
        assert_eq!(broken(&shown), expected.as_slice(), "{run}");
    }
}

#[test]
fn version_2_changes_only_which_designs_keep_the_newest_address() {
    for design in Design::all() {
        for view in screen(&format!("2.patterns....{design}")).guarantees {
            let holds = match view.guarantee {
                Guarantee::NewestAddress => design.has("version-guard"),
                other => should_hold(&design, other),
            };
            assert_eq!(view.counterexample.is_none(), holds, "{design} {view:?}");
            if let Some(link) = view.counterexample {
                assert!(broken(&screen(&link)).contains(&view.guarantee), "{link}");
            }
        }
    }
}

#[test]
fn only_version_2_offers_the_delay() {
    let faults = |link| screen(link).faults.iter().map(|view| view.fault).collect::<Vec<_>>();
    assert_eq!(faults("1.patterns....upsert"), [Fault::Crash, Fault::LateDuplicate]);
    assert_eq!(faults("2.patterns....upsert"), [Fault::Crash, Fault::LateDuplicate, Fault::LateDelivery]);
}

#[test]
fn a_design_that_an_exercise_names_has_version_1() {
    assert_eq!(Design::parse("upsert").unwrap().version(), 1);
}

#[test]
fn a_delay_that_cannot_happen_is_refused() {
    for link in [
        "1.patterns.l...upsert",
        "2.patterns.l...outbox",
        "2.patterns.l~l...upsert",
        "2.patterns.s~l...upsert",
        "2.patterns.s~x~l...upsert",
        "2.patterns.s10~d~l...upsert",
    ] {
        assert_eq!(Lab::open(link).err(), Some(LinkFault::Broken), "{link}");
    }
}

#[test]
fn the_links_of_an_upsert_screen_keep_its_version() {
    for prefix in ["1.patterns.", "2.patterns."] {
        let shown = screen(&format!("{prefix}s...upsert"));
        let choices = shown.settings.into_iter().flat_map(|it| it.choices).map(|it| it.link);
        for link in choices.chain([shown.link, shown.start, shown.guide.unwrap().run]) {
            assert!(link.starts_with(prefix), "{link}");
        }
    }
}

#[test]
fn a_later_version_is_reported_as_newer() {
    assert_eq!(Lab::open("3.patterns....upsert").err(), Some(LinkFault::Newer));
}
