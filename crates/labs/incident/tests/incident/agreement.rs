//! The times and counts that a screen states agree with the logs and rows that it shows beside them.

use super::player::{Player, is_timeout};
use incident::{Group, Level, LogLine, ProviderAnswer, Screen, Selection, TimelineEvent};

const DAY: u32 = 24 * 60;

/// Of `17:40` or `17:40:08`.
fn minute(time: &str) -> u32 {
    time[..2].parse::<u32>().unwrap() * 60 + time[3..5].parse::<u32>().unwrap()
}

/// The lines with which an attempt failed.
fn failures(log: &[LogLine]) -> Vec<&LogLine> {
    log.iter().filter(|line| line.level != Level::Info).collect()
}

fn assert_message_agrees(screen: &Screen, row: &Group, selection: &Selection) {
    let message = &selection.message;
    assert_eq!(message.error, row.error);
    assert_eq!((minute(&message.created_at) + message.age) % DAY, minute(&screen.clock));
    assert!(if message.age >= message.ttl { row.expired > 0 } else { row.expired < row.messages });
    let Some(log) = &selection.log else { return };
    let failures = failures(log);
    let minutes: Vec<u32> = failures.iter().map(|line| minute(&line.time)).collect();
    assert_eq!(message.attempts.iter().map(|time| minute(time)).collect::<Vec<_>>(), minutes);
    assert!(failures.last().unwrap().text.contains(message.error));
    assert!(log.is_sorted_by_key(|line| line.time.clone()));
}

fn assert_rows_agree(row: &Group, selection: &Selection) {
    let has_answer = matches!(row.provider, Some(ProviderAnswer::Executed | ProviderAnswer::NotExecuted));
    assert_eq!(selection.with_provider_row, if has_answer { selection.operations } else { 0 });
    assert_eq!(selection.provider_rows.len(), selection.with_provider_row.min(5) as usize);
    let period = minute(&selection.first_failure)..=minute(&selection.last_failure);
    for listed in &selection.provider_rows {
        assert_eq!(listed.status, row.provider_text);
        assert!(period.contains(&minute(&listed.time)));
    }
    if let Some(rows) = &selection.database_rows {
        assert_eq!(rows.len(), selection.operations.min(5) as usize);
        assert_eq!(rows[0].time, selection.message.created_at);
        assert!(rows.iter().all(|listed| listed.status == row.database_text));
    }
}

fn assert_group_agrees(player: &Player, screen: &Screen, row: &Group) {
    let at = |position| player.console().selection(&[row.key], position).unwrap();
    let (first, last) = (at(0), at(row.messages - 1));
    assert_eq!((first.messages, last.position + 1), (row.messages, row.messages));
    assert_eq!(minute(&first.first_failure), minute(&first.message.attempts[0]));
    assert_eq!(minute(&first.last_failure), minute(&last.message.attempts[0]));
    for selection in [&first, &last] {
        assert_message_agrees(screen, row, selection);
    }
    assert_rows_agree(row, &first);
    if is_timeout(row) && !row.has_failed_again {
        assert!(screen.provider.outage_from <= first.first_failure);
        assert!(first.last_failure <= screen.provider.outage_until);
    }
}

fn assert_totals_agree(screen: &Screen) {
    let sum = |count: fn(&Group) -> u32| screen.groups.iter().map(count).sum::<u32>();
    assert_eq!(screen.counts.held, sum(|row| if row.has_failed_again { row.messages } else { 0 }));
    assert_eq!(screen.counts.quarantined, sum(|row| row.undecided + row.queued + row.on_hold));
    let json = serde_json::to_value(screen).unwrap();
    let rates = json["new_failures"].as_array().unwrap().iter().map(|it| it["per_minute"].as_u64().unwrap());
    assert_eq!(rates.sum::<u64>(), u64::from(screen.new_failures_per_minute));
    assert_eq!(screen.undecided, sum(|row| row.undecided));
    let is_fix = |event: &TimelineEvent| {
        matches!(event, TimelineEvent::FixDeployed | TimelineEvent::SegmentFixDeployed { .. })
    };
    let fixes = screen.timeline.iter().filter(|entry| is_fix(&entry.event));
    assert_eq!(screen.fixes, fixes.map(|entry| entry.time.clone()).collect::<Vec<_>>());
    assert_eq!((minute(&screen.timeline[0].time) + screen.elapsed) % DAY, minute(&screen.clock));
}

/// The Deploys tab says "First ERROR at TIME". The table at the alert has that error, and its first log has that time.
fn assert_first_exception_agrees(player: &Player, screen: &Screen) {
    let json = serde_json::to_value(screen).unwrap();
    let named = json["first_exception"].as_str().map(|error| (screen.first_exception_at.as_str(), error));
    assert_eq!(named, player.first_exception.as_ref().map(|(time, error)| (&time[..5], *error)));
    let Some((time, _)) = named else { return };
    assert!(screen.deploys.iter().flatten().all(|deploy| deploy.time.as_str() < time));
}

pub(super) fn assert_evidence_agrees(player: &Player) {
    if player.is_closed() {
        return;
    }
    let screen = player.screen();
    assert_totals_agree(&screen);
    assert_first_exception_agrees(player, &screen);
    for row in &screen.groups {
        assert_group_agrees(player, &screen, row);
    }
}
