//! Every stored link of a lab leads to the state that was recorded with it.

use super::link_summaries;
use machine::LinkFault;

/// Declares one test for each row: its name, its file in `tests/stored/links`, and the function that summarizes a link's state.
macro_rules! link_tests {
    ($($name:ident: $file:literal => $summarize:ident,)*) => {$(
        #[test]
        fn $name() {
            let table = include_str!(concat!("../../stored/links/", $file));
            assert_links_unchanged($file, table, link_summaries::$summarize);
        }
    )*};
}

link_tests! {
    clocks_1_writes: "clocks/1/writes.tsv" => clocks_writes,
    clocks_2_writes: "clocks/2/writes.tsv" => clocks_writes,
    delivery_1_ledgers: "delivery/1/ledgers.tsv" => delivery_ledger,
    delivery_2_two_workers: "delivery/2/two-workers.tsv" => delivery_balance,
    flow_1_added_dlq: "flow/1/added-dlq.tsv" => flow_census,
    flow_1_runs: "flow/1/runs.tsv" => flow_run,
    incident_1_results: "incident/1/results.tsv" => drill_result,
    lifecycle_1_3d_view: "lifecycle/1/3d-view.tsv" => lifecycle_in_3d,
    lifecycle_1_counterexamples: "lifecycle/1/counterexamples.tsv" => lifecycle_state,
    lifecycle_1_states: "lifecycle/1/states.tsv" => lifecycle_state,
    lifecycle_2_messages: "lifecycle/2/messages.tsv" => lifecycle_message,
    lifecycle_2_states: "lifecycle/2/states.tsv" => lifecycle_state,
    lifecycle_3_decisions: "lifecycle/3/decisions.tsv" => lifecycle_decisions,
    lifecycle_4_decisions: "lifecycle/4/decisions.tsv" => lifecycle_decisions,
    lifecycle_4_messages: "lifecycle/4/messages.tsv" => lifecycle_message,
    lifecycle_5_decisions: "lifecycle/5/decisions.tsv" => lifecycle_decisions,
    patterns_1_guarantees: "patterns/1/guarantees.tsv" => patterns_guarantees,
    patterns_2_guarantees: "patterns/2/guarantees.tsv" => patterns_guarantees,
    periodic_1_days: "periodic/1/days.tsv" => periodic_day,
    settings_1_settings: "settings/1/settings.tsv" => config_settings,
    settings_2_answers: "settings/2/answers.tsv" => config_settings_and_answers,
    timers_1_verdicts: "timers/1/verdicts.tsv" => timers_verdicts,
    workflow_1_manual_fix: "workflow/1/manual-fix.tsv" => workflow_verdict,
    workflow_1_runs: "workflow/1/runs.tsv" => workflow_run,
    workflow_2_timeouts: "workflow/2/timeouts.tsv" => workflow_timeout,
}

/// Opens each link in a TSV file, and fails with every link whose state differs from the recorded one. After the header, each
/// line is a link, a tab, and a summary of the state.
fn assert_links_unchanged(file: &str, table: &str, summarize: fn(&str) -> Result<String, LinkFault>) {
    let mut changed = Vec::new();
    let lines: Vec<&str> = table.lines().skip(1).collect();
    for line in &lines {
        let (link, recorded) = line.split_once('\t').unwrap_or((line, ""));
        let now = summarize(link).unwrap_or_else(|fault| fault.code().to_owned());
        if now != recorded {
            changed.push(format!("{link}\n  recorded: {recorded}\n  now:      {now}"));
        }
    }
    assert!(!lines.is_empty(), "tests/stored/links/{file} has no link");
    assert!(
        changed.is_empty(),
        "tests/stored/links/{file}: {} of {} links lead elsewhere than when they were recorded. \
         Rules that change need a new version: see `machine::Linked::VERSION`.\n{}",
        changed.len(),
        lines.len(),
        changed.join("\n"),
    );
}
