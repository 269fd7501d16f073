//! Strategies that skip the judgment fail the two full drills.

use super::learner::{is_timeout, shown_effect};
use super::on_call::OnCall;
use super::{FULL_DRILLS, passes, variants};
use crate::SEEDS;
use incident::{
    Console, Effect, Group, GroupKey, HoldCause, Order, Run, Split, Status, Step, Strategy, Variant,
};

fn assert_fails(name: &str, play: impl Fn(Variant) -> Run) {
    for drill in FULL_DRILLS {
        let failed = variants(drill, SEEDS).filter(|variant| !passes(&play(*variant))).count();
        println!("{name} fails {failed} of {SEEDS} variants of {}", drill.name());
        assert!(100 * failed >= 95 * SEEDS as usize);
    }
}

/// Fixes the consumer, and makes every gate pass for every message.
fn prepare(on_call: &mut OnCall) {
    let groups = || vec![GroupKey::ALL];
    for step in [
        Step::ReadLogs,
        Step::DeployFix,
        Step::RequestApproval { groups: groups() },
        Step::StateRemediation { groups: groups(), is_fixed: true },
        Step::StateEffect { groups: groups(), effect: Effect::None },
    ] {
        on_call.step(step).unwrap();
    }
}

/// Redrives as carefully as possible and holds the rest, so that only the choice of groups can fail the run.
fn redrive_only(on_call: &mut OnCall, groups: &[GroupKey]) {
    let redrive = |count| Step::Redrive { groups: groups.to_vec(), count, rate: 20, order: Order::Random };
    for count in [20, 500] {
        if on_call.step(redrive(count)).is_err() {
            break;
        }
        while on_call.console().progress().unwrap().is_running {
            on_call.step(Step::Tick).unwrap();
        }
        if on_call.console().can_deploy_fix() {
            on_call.step(Step::DeployFix).unwrap();
        }
    }
    // `Hold` is refused if no message is left.
    let _ = on_call.step(Step::Hold { groups: vec![GroupKey::ALL], reason: HoldCause::NeedsOwner });
}

/// The groups by type and error alone.
fn rows(console: Console) -> Vec<Group> {
    console.groups(Split { provider: false, database: false, ..Split::default() })
}

/// Obtains all evidence, then redrives the chosen rows. Archiving a row recovers no more than holding it.
fn play_table(variant: Variant, redrives: impl Fn(Console, usize, &Group) -> bool) -> Run {
    OnCall::play(variant, |on_call| {
        prepare(on_call);
        on_call.step(Step::ReadDatabase).unwrap();
        on_call.step(Step::RequestReport).unwrap();
        let console = on_call.console();
        let mut unknown = console.groups(Split::default());
        unknown.retain(|group| shown_effect(console, group) == Effect::Unknown);
        for group in unknown {
            on_call.step(Step::LookUp { groups: vec![group.key] }).unwrap();
        }
        let console = on_call.console();
        let chosen =
            rows(console).into_iter().enumerate().filter(|(index, row)| redrives(console, *index, row));
        let groups: Vec<GroupKey> = chosen.map(|(_, row)| row.key).collect();
        redrive_only(on_call, &groups);
    })
}

#[test]
fn redriving_everything_after_the_fix_fails() {
    assert_fails("redrive everything", |variant| Run::play(variant, Strategy::RedriveEverything));
}

#[test]
fn holding_everything_fails() {
    assert_fails("hold everything", |variant| Run::play(variant, Strategy::HoldEverything));
}

#[test]
fn stating_whatever_passes_the_gates_fails() {
    assert_fails("pass every gate", |variant| {
        OnCall::play(variant, |on_call| {
            prepare(on_call);
            redrive_only(on_call, &[GroupKey::ALL]);
        })
    });
}

#[test]
fn redriving_everything_except_timeouts_fails() {
    assert_fails("all except timeouts", |variant| {
        OnCall::play(variant, |on_call| {
            prepare(on_call);
            let others = rows(on_call.console()).into_iter().filter(|row| !is_timeout(row));
            redrive_only(on_call, &others.map(|row| row.key).collect::<Vec<_>>());
        })
    });
}

/// The best table for a variant redrives exactly the rows that are safe as a whole. No fixed table can do better.
#[test]
fn the_best_table_from_type_and_error_to_a_decision_fails() {
    let is_safe = |console: Console, _, row: &Group| {
        console.groups(Split::default()).iter().filter(|group| row.key.covers(group.key)).all(|group| {
            group.database == Some(Status::Pending) && shown_effect(console, group) == Effect::None
        })
    };
    assert_fails("the best table", |variant| {
        let run = play_table(variant, is_safe);
        let (criteria, _) = run.result().unwrap();
        assert!(criteria.did_no_harm && criteria.acted_on_evidence && criteria.decided_all, "{variant}");
        run
    });
    // Trying all 16 tables confirms that bound.
    for variant in FULL_DRILLS.into_iter().flat_map(|drill| variants(drill, 4)) {
        assert_eq!(rows(Run::new(variant).console()).len(), 4);
        for table in 0..16 {
            assert!(!passes(&play_table(variant, |_, row, _| table >> row & 1 == 1)), "{variant}: {table}");
        }
    }
}
