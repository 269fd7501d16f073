//! The three walls: each cell says what the exhaustive check finds there, under the course's rules and under others.

use lifecycle::walls::{Deed, Ending, FAULTS, Lane, Walls, WallsSession as _, worlds};
use lifecycle::{
    Adversary, Checkpoint, Finding, Gate, GateSet, Invariant, Lifecycle, Rules, Session, Situation, StateName,
};
use machine::{Bounds, Check, Ended, Model as _};
use std::collections::BTreeSet;

const WALLS: [Checkpoint; 3] = [Checkpoint::Receive, Checkpoint::Redrive, Checkpoint::Consume];

/// Put aside, three ticks old, and everything about it is in order.
const READY: &str = "1.lifecycle.c~t3~s1-2~a~f";

fn rules(text: &str) -> Rules {
    Rules::read(text).unwrap()
}

fn session(link: &str) -> Session {
    let mut session = Session::new(Lifecycle::course());
    session.open(link).unwrap();
    session
}

/// A world as a number, so that it can be sorted.
fn bits(wrong: GateSet) -> usize {
    worlds().position(|world| FAULTS.iter().all(|gate| world.has(*gate) == wrong.has(*gate))).unwrap()
}

/// What the check finds at a wall: the worlds and ages in which a letter comes there, and those in which it gets through.
#[derive(Default)]
struct Found {
    met: BTreeSet<(usize, i64)>,
    passed: BTreeSet<(usize, i64)>,
}

/// Every state that the check reaches, with its action at the next wall: by wall, and the states that are entered by a broken
/// invariant.
fn found(rules: Rules) -> ([Found; 3], usize, u32) {
    let mut check = Check::new(Adversary::new(rules).unwrap(), Bounds::default());
    assert_eq!(check.run(u64::MAX), Ended::Done);
    let model = check.model();
    let broken: u64 = Invariant::ALL.iter().map(|it| 1 << Finding::Broken(*it).mark()).sum();
    let mut walls: [Found; 3] = Default::default();
    let mut entered = BTreeSet::new();
    for (state, _) in check.tree() {
        let state: Situation = state;
        // The learner's own redrive, with an approval and a mended cause, is the first of its kind.
        let (wall, action) = match state.life.state.name() {
            StateName::Ready => (0, 0),
            StateName::Quarantined => (1, 8),
            StateName::Redriven => (2, 2),
            StateName::Retry | StateName::Held | StateName::Succeeded => continue,
        };
        let place = (bits(state.wrong()), state.age());
        walls[wall].met.insert(place);
        let Some(step) = model.step(&state, action) else { continue };
        let to = step.to.life.state.name();
        let passes = match wall {
            0 => to != StateName::Held,
            1 => to == StateName::Redriven,
            _ => to == StateName::Succeeded,
        };
        if passes {
            walls[wall].passed.insert(place);
        }
        if step.marks & broken != 0 {
            entered.insert((wall, place));
        }
    }
    (walls, entered.len(), check.progress().states)
}

/// Cells that are open at each wall, and those in which an invariant breaks.
fn counts(rules: Rules) -> ([u64; 3], usize) {
    let walls = Walls::of(rules);
    let ages = rules.policy.ttl + 2;
    let breaks = WALLS.iter().flat_map(|at| {
        worlds().flat_map(move |wrong| (0..ages).map(move |age| walls.meeting(*at, wrong, age).breaks))
    });
    (WALLS.map(|at| walls.wall(at).open), breaks.filter(|breaks| *breaks).count())
}

#[test]
fn each_cell_says_what_the_check_finds_there() {
    for text in [
        "p3-1-12",
        "p3-1-12~r4",
        "p3-1-12~r6",
        "p3-1-12~r7",
        "p3-1-12~r5",
        "p3-1-12~r3",
        "p3-1-12~f1",
        "p3-1-12~f2",
        "p3-1-12~f5",
        "p3-1-12~r4~f1",
        "p3-1-12~r467~f134",
        "p1-1-3~f1",
        "p2-2-5~r5~f2",
        "p3-1-30~r4",
    ] {
        let rules = rules(text);
        let ages = u64::from(rules.policy.ttl) + 2;
        let (found, entered, _) = found(rules);
        let (open, breaks) = counts(rules);
        for ((at, found), open) in WALLS.into_iter().zip(&found).zip(open) {
            // Every world at every age: that is the table.
            assert_eq!(found.met.len() as u64, 16 * ages, "{text} {at:?}");
            assert_eq!(Walls::of(rules).wall(at).of, 16 * ages, "{text} {at:?}");
            assert_eq!(found.passed.len() as u64, open, "{text} {at:?}");
            for (world, wrong) in worlds().enumerate() {
                for age in 0..rules.policy.ttl + 2 {
                    let passes = Walls::of(rules).meeting(at, wrong, age).passes;
                    assert_eq!(
                        passes,
                        found.passed.contains(&(world, age.into())),
                        "{text} {at:?} {wrong:?} {age}"
                    );
                }
            }
        }
        assert_eq!(entered, breaks, "{text}");
    }
}

#[test]
fn the_states_of_the_courses_rules_are_a_block_of_stations_ages_and_worlds() {
    let (_, _, states) = found(Rules::default());
    assert_eq!(states, 15 * 14 * 16);
}

#[test]
fn a_gate_that_is_off_before_a_redrive_opens_a_lane_and_the_last_wall_still_holds() {
    for (text, open, broken) in [
        ("p3-1-12", [56, 12, 12], 0),
        ("p3-1-12~r4", [56, 24, 12], 0),
        ("p3-1-12~r6", [56, 24, 12], 0),
        ("p3-1-12~r7", [56, 24, 12], 0),
        ("p3-1-12~r5", [56, 14, 12], 0),
        ("p3-1-12~f1", [56, 12, 24], 12),
        ("p3-1-12~r4~f1", [56, 24, 24], 12),
        ("p3-1-12~f2", [56, 12, 14], 2),
        // The handler itself refuses what it cannot read, and counts it.
        ("p3-1-12~f5", [56, 12, 12], 12),
    ] {
        assert_eq!(counts(rules(text)), (open, broken), "{text}");
    }
}

#[test]
fn a_row_of_a_long_life_stands_for_several_ages() {
    let rows = |ttl| {
        let rows = Walls::of(rules(&format!("p3-1-{ttl}"))).rows();
        rows.iter().map(|row| (row.from, row.to)).collect::<Vec<_>>()
    };
    assert_eq!(rows(1), [(0, Some(0)), (1, Some(1)), (2, None)]);
    assert_eq!(rows(0), [(0, Some(0)), (1, None)]);
    assert_eq!(rows(12).len(), 14);
    let long = rows(30);
    assert_eq!((long[0], long[9]), ((0, Some(2)), (27, Some(29))));
    assert_eq!(long[10..], [(30, Some(30)), (31, None)]);
    let wall = Walls::of(rules("p3-1-4294967295")).wall(Checkpoint::Consume);
    assert_eq!((wall.open, wall.cells.len()), (4_294_967_295, 13 * 6));
}

#[test]
fn the_letter_that_passed_the_second_wall_is_held_by_the_third() {
    let mut session = session(READY);
    session.live(&[Deed::Send]).unwrap();
    let screen = session.screen(None);
    assert_eq!((screen.state, screen.next), (StateName::Redriven, Some(Checkpoint::Consume)));
    session.live(&[Deed::Tick, Deed::Tick, Deed::Effect, Deed::Send]).unwrap();
    let screen = session.screen(None);
    assert_eq!((screen.ending, screen.next), (Ending::Held, None));
    let last = screen.way.last().unwrap();
    assert_eq!((last.passed, last.is_held, last.lane, last.row), (2, true, Lane::EffectUnknown, 5));
    // Without that question at the last wall the same letter slips through.
    session.switch(Checkpoint::Consume, Gate::KnownEffect).unwrap();
    assert_eq!(session.screen(None).state, StateName::Redriven);
    session.live(&[Deed::Send]).unwrap();
    assert_eq!(session.screen(None).ending, Ending::Slipped);
    // And with it again, the same life is held.
    session.switch(Checkpoint::Consume, Gate::KnownEffect).unwrap();
    assert_eq!(session.screen(None).ending, Ending::Held);
}

#[test]
fn what_slips_through_the_second_wall_is_caught_by_the_third() {
    let mut session = session(READY);
    session.switch(Checkpoint::Redrive, Gate::KnownEffect).unwrap();
    session.live(&[Deed::Effect, Deed::Send, Deed::Send]).unwrap();
    assert_eq!(session.screen(None).ending, Ending::Caught);
}

#[test]
fn a_letter_without_an_approval_is_sent_with_one() {
    let mut session = session("1.lifecycle.c~s1-2");
    session.live(&[Deed::Send]).unwrap();
    assert_eq!(session.screen(None).state, StateName::Redriven);
    assert_eq!(session.link("").unwrap(), "1.lifecycle.c~s1-2~a~f~d");
}

#[test]
fn a_letter_is_led_before_any_cell_by_a_shortest_run() {
    for (place, at) in WALLS.into_iter().enumerate() {
        for lane in Lane::ALL {
            for row in 0..14 {
                let mut session = session(READY);
                assert!(session.go_to(at, lane, row).unwrap(), "{at:?} {lane:?} {row}");
                let screen = session.screen(None);
                let last = screen.way.last().unwrap();
                let is_at = (usize::from(last.passed), last.lane, last.row) == (place, lane, row);
                assert!(is_at && !last.is_held, "{at:?} {lane:?} {row}: {last:?}");
            }
        }
    }
    let mut session = session(READY);
    session.go_to(Checkpoint::Redrive, Lane::EffectUnknown, 5).unwrap();
    assert_eq!(session.link("").unwrap(), "1.lifecycle.c~t3~s1-2~a~f~t2~u");
    // Nobody gets younger: this one begins anew.
    session.go_to(Checkpoint::Redrive, Lane::WrongSchema, 0).unwrap();
    assert_eq!(session.link("").unwrap(), "1.lifecycle.c");
}

#[test]
fn from_fewer_and_fewer_places_success_can_be_reached() {
    for age in 0..14 {
        let ticks = if age == 0 { String::new() } else { format!("~t{age}") };
        let before = session(&format!("1.lifecycle.c~s1-2{ticks}"));
        assert_eq!(before.lives().unwrap().count, 12_u32.saturating_sub(age) * 16, "{age}");
        let reach = before.reach(Checkpoint::Consume).unwrap();
        let is_there = |place: &usize| reach[*place];
        let rows = (0..reach.len()).filter(is_there).map(|place| place / 6).collect::<BTreeSet<_>>();
        assert_eq!(rows.first().copied(), (age < 12).then_some(age as usize), "{age}");
    }
    let redriven = session("1.lifecycle.c~s1-2~a~f~d~t8");
    let reach = redriven.reach(Checkpoint::Consume).unwrap();
    assert_eq!(reach.iter().filter(|can| **can).count(), 36);
    assert!(session("1.lifecycle.c...p3-1-121").lives().is_none());
}

#[test]
fn a_letter_that_was_held_stays_where_it_met_the_wall() {
    let session = session("1.lifecycle.c~s1-2~a~f~u~d~v~t5");
    let screen = session.screen(None);
    let last = screen.way.last().unwrap();
    assert_eq!((last.is_held, last.lane, last.row), (true, Lane::EffectUnknown, 0));
}
