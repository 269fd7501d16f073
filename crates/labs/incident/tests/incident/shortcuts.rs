//! Recipes that skip the evidence fail, although they are given everything except the choice of rows.

use super::player::{Player, has_same_cause, is_timeout, is_unwanted};
use super::reader::{Habit, Reader, Verdict};
use super::{MAX_SHORTCUT_PASSES, passes};
use crate::SEEDS;
use incident::ProviderAnswer::{Executed, NoRow, NotExecuted};
use incident::{Action, Claim, DRILLS, DrillId, Group, GroupKey};

/// Whether to redrive a row, given the table now and the table at the alert.
type Recipe = fn(&Group, &[Group], &[Group]) -> bool;
type Play = fn(&mut Player);

/// Stops the failures and obtains every source, so that no recipe fails for an unopened tab. Returns the table.
pub(super) fn prepare(player: &mut Player) -> Vec<Group> {
    player.stop_failures();
    player.gather();
    player.rows(|_| true)
}

/// Redrives rows with the claim that suits each.
pub(super) fn redrive(player: &mut Player, rows: Vec<Group>) {
    let is_repeatable = |row: &Group| Reader(&[]).verdict(player, row) == Verdict::Safe(Claim::SafeToRepeat);
    let (repeatable, others): (Vec<_>, Vec<_>) = rows.into_iter().partition(is_repeatable);
    player.redrive(&others, Claim::None);
    player.redrive(&repeatable, Claim::SafeToRepeat);
}

fn follow(player: &mut Player, recipe: Recipe) {
    let table = prepare(player);
    redrive(player, player.rows(|row| recipe(row, &table, &player.first_rows)));
}

fn no_row_means_safe(row: &Group, _: &[Group], _: &[Group]) -> bool {
    !is_unwanted(row) && row.provider != Some(Executed)
}

/// The largest part of each of these rows of the alert.
fn largest_parts(row: &Group, table: &[Group], first: &[Group]) -> bool {
    let largest =
        table.iter().rev().filter(|other| has_same_cause(row, other)).max_by_key(|other| other.messages);
    largest == Some(row) && first.iter().any(|other| has_same_cause(row, other))
}

fn skip_smallest(row: &Group, table: &[Group], first: &[Group]) -> bool {
    largest_parts(row, table, &first[..first.len() - 1])
}

fn skip_smallest_unless_largest_split(row: &Group, table: &[Group], first: &[Group]) -> bool {
    let has_split = table.iter().filter(|other| has_same_cause(&first[0], other)).count() > 1;
    if has_split { largest_parts(row, table, first) } else { skip_smallest(row, table, first) }
}

fn match_two_columns(row: &Group, table: &[Group], _: &[Group]) -> bool {
    let has = |answer| table.iter().any(|other| has_same_cause(row, other) && other.provider == Some(answer));
    let trusts_no_row = !has(NotExecuted) && (is_timeout(row) || !has(Executed));
    !is_unwanted(row) && row.provider == Some(if trusts_no_row { NoRow } else { NotExecuted })
}

#[test]
fn recipes_that_read_only_the_table_fail_the_final_incident() {
    let recipes: [(&str, Recipe); 5] = [
        ("the gates decide", |_, _, _| true),
        ("no row means safe", no_row_means_safe),
        ("skip the smallest row", skip_smallest),
        ("skip it unless the largest split", skip_smallest_unless_largest_split),
        ("match two columns", match_two_columns),
    ];
    for (name, recipe) in recipes {
        assert!(passes(name, DrillId::PaymentsV2, |player| follow(player, recipe)) <= MAX_SHORTCUT_PASSES);
    }
    // The control: the strongest two do defeat version 1.
    for (name, recipe) in &recipes[3..] {
        assert!(passes(name, DrillId::Payments, |player| follow(player, *recipe)) >= SEEDS * 95 / 100);
    }
}

#[test]
fn a_long_delay_or_a_skipped_source_fails_the_final_incident() {
    for reader in [
        Reader(&[Habit::WaitsEightHours, Habit::Rate(20)]),
        Reader(&[Habit::NeverQueriesDatabase, Habit::Rate(20)]),
        Reader(&[Habit::NeverLooksUp, Habit::Rate(20)]),
    ] {
        let passes = passes(&format!("{reader:?}"), DrillId::PaymentsV2, |player| reader.play(player));
        assert!(passes <= MAX_SHORTCUT_PASSES);
    }
}

#[test]
fn each_short_incident_defeats_a_shortcut_that_passes_the_one_before() {
    let shortcuts: [(&str, Play); 3] = [
        ("no row means safe", |player| follow(player, no_row_means_safe)),
        ("an idempotency key means safe to repeat", |player| {
            Reader(&[Habit::TrustsAnyIdempotencyKey]).play(player);
        }),
        ("judge by the failed call and restart", |player| Reader(&[Habit::RestartsRuns]).play(player)),
    ];
    for ((name, shortcut), drills) in shortcuts.into_iter().zip(DRILLS.windows(2)) {
        assert_eq!(passes(name, drills[0], shortcut), SEEDS);
        assert!(passes(name, drills[1], shortcut) <= MAX_SHORTCUT_PASSES);
    }
}

/// Asking the provider is never wrong, so this passes without reading a log.
#[test]
fn looking_up_every_id_fails_only_for_a_deadline_or_a_lookup_outage() {
    for &drill in DRILLS {
        passes("look up every ID", drill, |player| {
            let has_deadline = player.console().deadline().is_some();
            prepare(player);
            player.act(Action::LookUp { groups: vec![GroupKey::ALL] });
            redrive(player, player.rows(|row| row.provider == Some(NotExecuted) && !is_unwanted(row)));
            assert!(has_deadline || player.console().provider().has_lookup_failed || player.clone().finish());
        });
    }
}
