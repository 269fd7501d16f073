//! The 3D view: each cell of each wall must agree with the model checker, under the course's rules and under others.

use lifecycle::walls::{Deed, Ending, FAULTS, Lane, Walls, WallsSession as _, worlds};
use lifecycle::{
    Adversary, Checkpoint, Finding, Gate, GateSet, Invariant, Lifecycle, Rules, Session, Situation, StateName,
};
use machine::{Bounds, Check, Ended, Model as _};
use std::collections::BTreeSet;

const WALLS: [Checkpoint; 3] = [Checkpoint::Receive, Checkpoint::Redrive, Checkpoint::Consume];

/// A quarantined message, three ticks old, that would pass every redrive gate.
const READY: &str = "1.lifecycle.c~t3~s1-2~a~f";

fn rules(text: &str) -> Rules {
    Rules::read(text).unwrap()
}

fn session(link: &str) -> Session {
    let mut session = Session::new(Lifecycle::course());
    session.open(link).unwrap();
    session
}

/// Returns the index of a fault combination, so that it can be sorted.
fn bits(wrong: GateSet) -> usize {
    worlds().position(|world| FAULTS.iter().all(|gate| world.has(*gate) == wrong.has(*gate))).unwrap()
}

/// The (fault combination, age) pairs with which the model checker reaches a wall, and those with which the message passes.
#[derive(Default)]
struct Found {
    met: BTreeSet<(usize, i64)>,
    passed: BTreeSet<(usize, i64)>,
}

/// Runs the next wall's move from every reachable state. Returns the results per wall, the number of cells in which an invariant
/// is violated, and the number of states.
fn found(rules: Rules) -> ([Found; 3], usize, u32) {
    let mut check = Check::new(Adversary::new(rules).unwrap(), Bounds::default());
    assert_eq!(check.run(u64::MAX), Ended::Done);
    let model = check.model();
    let broken: u64 = Invariant::ALL.iter().map(|it| 1 << Finding::Broken(*it).mark()).sum();
    let mut walls: [Found; 3] = Default::default();
    let mut entered = BTreeSet::new();
    for (state, _) in check.tree() {
        let state: Situation = state;
        // Action 8 is the normal redrive request: approved, with the cause marked as fixed.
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

/// Counts the open cells of each wall, and the cells in which an invariant is violated.
fn counts(rules: Rules) -> ([u64; 3], usize) {
    let walls = Walls::of(rules);
    let ages = rules.policy.ttl + 2;
    let breaks = WALLS.iter().flat_map(|at| {
        worlds().flat_map(move |wrong| (0..ages).map(move |age| walls.meeting(*at, wrong, age).breaks))
    });
    (WALLS.map(|at| walls.wall(at).open), breaks.filter(|breaks| *breaks).count())
}

#[test]
fn each_cell_matches_the_model_checker() {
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
            // Each wall is reached with all 16 fault combinations at every age.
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
fn the_state_count_is_the_product_of_stages_ages_and_fault_combinations() {
    let (_, _, states) = found(Rules::default());
    assert_eq!(states, 15 * 14 * 16);
}

#[test]
fn turning_off_a_gate_opens_cells_only_in_its_own_wall() {
    for (text, open, broken) in [
        ("p3-1-12", [56, 12, 12], 0),
        ("p3-1-12~r4", [56, 24, 12], 0),
        ("p3-1-12~r6", [56, 24, 12], 0),
        ("p3-1-12~r7", [56, 24, 12], 0),
        ("p3-1-12~r5", [56, 14, 12], 0),
        ("p3-1-12~f1", [56, 12, 24], 12),
        ("p3-1-12~r4~f1", [56, 24, 24], 12),
        ("p3-1-12~f2", [56, 12, 14], 2),
        // The handler itself rejects an unsupported schema, but the receive is counted, which violates an invariant.
        ("p3-1-12~f5", [56, 12, 12], 12),
    ] {
        assert_eq!(counts(rules(text)), (open, broken), "{text}");
    }
}

#[test]
fn with_a_long_ttl_a_row_covers_several_ages() {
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
fn a_fault_after_the_redrive_is_refused_by_a_final_gate() {
    let mut session = session(READY);
    session.live(&[Deed::Send]).unwrap();
    let screen = session.screen(None);
    assert_eq!((screen.state, screen.next), (StateName::Redriven, Some(Checkpoint::Consume)));
    session.live(&[Deed::Tick, Deed::Tick, Deed::Effect, Deed::Send]).unwrap();
    let screen = session.screen(None);
    assert_eq!((screen.ending, screen.next), (Ending::Held, None));
    let last = screen.way.last().unwrap();
    assert_eq!((last.passed, last.is_held, last.lane, last.row), (2, true, Lane::EffectUnknown, 5));
    // With the final Known effect gate off, the same message slips through.
    session.switch(Checkpoint::Consume, Gate::KnownEffect).unwrap();
    assert_eq!(session.screen(None).state, StateName::Redriven);
    session.live(&[Deed::Send]).unwrap();
    assert_eq!(session.screen(None).ending, Ending::Slipped);
    // With the gate back on, the same run ends in HELD.
    session.switch(Checkpoint::Consume, Gate::KnownEffect).unwrap();
    assert_eq!(session.screen(None).ending, Ending::Held);
}

#[test]
fn a_final_gate_catches_what_a_disabled_redrive_gate_lets_through() {
    let mut session = session(READY);
    session.switch(Checkpoint::Redrive, Gate::KnownEffect).unwrap();
    session.live(&[Deed::Effect, Deed::Send, Deed::Send]).unwrap();
    assert_eq!(session.screen(None).ending, Ending::Caught);
}

#[test]
fn send_approves_the_redrive_first() {
    let mut session = session("1.lifecycle.c~s1-2");
    session.live(&[Deed::Send]).unwrap();
    assert_eq!(session.screen(None).state, StateName::Redriven);
    assert_eq!(session.link("").unwrap(), "1.lifecycle.c~s1-2~a~f~d");
}

#[test]
fn go_to_reaches_any_cell_by_a_shortest_run() {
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
    // Age cannot decrease, so reaching row 0 restarts the run.
    session.go_to(Checkpoint::Redrive, Lane::WrongSchema, 0).unwrap();
    assert_eq!(session.link("").unwrap(), "1.lifecycle.c");
}

#[test]
fn fewer_states_can_reach_success_as_the_message_ages() {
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
fn a_held_message_stays_in_the_cell_that_refused_it() {
    let session = session("1.lifecycle.c~s1-2~a~f~u~d~v~t5");
    let screen = session.screen(None);
    let last = screen.way.last().unwrap();
    assert_eq!((last.is_held, last.lane, last.row), (true, Lane::EffectUnknown, 0));
}
