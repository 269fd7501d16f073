//! Every variant can be passed by reading the evidence, in any safe working style and without hurrying.

use super::passes;
use super::player::Player;
use super::reader::{Habit, Reader};
use crate::SEEDS;
use incident::{Action, DRILLS, DrillId, Run, Strategy, Variant};

#[test]
fn the_reference_passes_every_variant() {
    for &drill in DRILLS {
        for variant in (1..=SEEDS).map(|seed| Variant::new(drill, seed)) {
            assert!(Run::play(variant, Strategy::Reference).is_passed(), "{variant:?}");
        }
    }
}

/// Reads every source before it acts, deploys a fix instead of rolling back, and redrives row by row at the lowest rate.
fn cautious(player: &mut Player) {
    let assert_slack = |player: &Player, limit: Option<u32>| {
        let elapsed = player.console().elapsed();
        assert!(limit.is_none_or(|limit| 3 * elapsed <= 2 * limit), "{elapsed} of {limit:?} minutes");
    };
    let deadline = player.console().deadline();
    player.rate = player.allowed_rates()[0];
    player.gather();
    player.act(Action::ReadDeploys);
    player.act(Action::DeployFix);
    assert_slack(player, player.console().brief().stop_within);
    assert_eq!(
        deadline.is_some(),
        player.console().deadline().is_some(),
        "a deadline is stated at the alert"
    );
    Reader(&[]).redrive_safe(player, |row| row.expires_in.is_some());
    assert_slack(player, deadline.map(|deadline| deadline.minutes));
    Reader(&[Habit::ConfirmsMissingRows]).decide_rest(player);
}

#[test]
fn a_cautious_learner_passes_and_each_time_limit_allows_half_as_much_again() {
    for &drill in DRILLS {
        assert_eq!(passes("cautious", drill, cautious), SEEDS);
    }
}

#[test]
fn every_safe_style_passes_every_variant() {
    for reader in [
        Reader(&[]),
        Reader(&[Habit::FixesForward, Habit::ArchivesFirst]),
        Reader(&[Habit::ConfirmsMissingRows]),
        Reader(&[Habit::PoolsRows, Habit::HighestRate]),
        Reader(&[Habit::SendsOldestFirst, Habit::Rate(20)]),
        Reader(&[Habit::GivesOneArchiveReason, Habit::Rate(20)]),
        Reader(&[Habit::SendsOldestFirst, Habit::HighestRate]),
    ] {
        for &drill in DRILLS {
            assert_eq!(passes(&format!("{reader:?}"), drill, |player| reader.play(player)), SEEDS);
        }
    }
}

#[test]
fn ignoring_the_countdown_fails_only_where_there_is_one() {
    assert_fails_only_if(Reader(&[Habit::IgnoresCountdown]), |start, _| start.console().deadline().is_some());
}

#[test]
fn an_unwatched_redrive_without_a_canary_fails_only_where_messages_fail_again() {
    assert_fails_only_if(Reader(&[Habit::NeverWatches, Habit::Rate(20)]), |_, end| {
        end.console().groups(incident::Split::default()).iter().any(|row| row.has_failed_again)
    });
}

/// `is_at_risk` gets the player before and after the play.
fn assert_fails_only_if(reader: Reader, is_at_risk: fn(&Player, &Player) -> bool) {
    let passes = passes(&format!("{reader:?}"), DrillId::PaymentsV2, |player| {
        let start = player.clone();
        reader.play(player);
        assert!(is_at_risk(&start, player) || player.clone().finish());
    });
    assert!(passes < SEEDS);
}
