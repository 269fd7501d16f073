//! The rules, one per file. To add one, write its file and list it here.

mod causes;
mod example;
mod rule;
mod violation;

pub(crate) mod auto_delete_queue;
pub(crate) mod backlog_expires;
pub(crate) mod batch_repeats;
pub(crate) mod crash_loses;
pub(crate) mod dead_untried;
pub(crate) mod deploy_refused;
pub(crate) mod dies_before_dlq;
pub(crate) mod expiring_queue;
pub(crate) mod failures_ignored;
pub(crate) mod filter_deletes;
pub(crate) mod ignored_setting;
pub(crate) mod letters_at_most_once;
pub(crate) mod letters_expire;
pub(crate) mod letters_nowhere;
pub(crate) mod looking_deletes;
pub(crate) mod no_letters;
pub(crate) mod non_durable_queue;
pub(crate) mod one_try;
pub(crate) mod order_breaks;
pub(crate) mod overflow_deletes;
pub(crate) mod poison_blocks;
pub(crate) mod poison_loops;
pub(crate) mod push_drops;
pub(crate) mod run_outlives_lease;
pub(crate) mod sns_managed_key;
pub(crate) mod unserved_queue;
pub(crate) mod wait_outlives_lease;
pub(crate) mod worker_lost_acked;
pub(crate) mod wrong_letterbox;

pub(crate) use causes::merge;
pub use example::Example;
pub use rule::{Harm, Rule, Severity, Text};
pub(crate) use violation::{Queue, Violation};

/// The most harmful first.
static RULES: &[&Rule] = &[
    &no_letters::RULE,
    &failures_ignored::RULE,
    &sns_managed_key::RULE,
    &dies_before_dlq::RULE,
    &letters_expire::RULE,
    &backlog_expires::RULE,
    &filter_deletes::RULE,
    &wrong_letterbox::RULE,
    &push_drops::RULE,
    &letters_nowhere::RULE,
    &letters_at_most_once::RULE,
    &looking_deletes::RULE,
    &crash_loses::RULE,
    &worker_lost_acked::RULE,
    &ignored_setting::RULE,
    &overflow_deletes::RULE,
    &non_durable_queue::RULE,
    &auto_delete_queue::RULE,
    &expiring_queue::RULE,
    &deploy_refused::RULE,
    &unserved_queue::RULE,
    &poison_blocks::RULE,
    &poison_loops::RULE,
    &run_outlives_lease::RULE,
    &wait_outlives_lease::RULE,
    &batch_repeats::RULE,
    &one_try::RULE,
    &dead_untried::RULE,
    &order_breaks::RULE,
];
