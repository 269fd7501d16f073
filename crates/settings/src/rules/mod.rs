//! The rules, one per file. To add one, write its file and list it here.

mod rule;
mod violation;

pub use rule::{Harm, Rule, Severity, Text};
pub(crate) use violation::{Queue, Violation};

macro_rules! rules {
    ($($name:ident,)*) => {
        $(pub(crate) mod $name;)*
        static RULES: &[&Rule] = &[$(&$name::RULE),*];
    };
}

// The most harmful first.
rules! {
    no_letters,
    failures_ignored,
    dies_before_dlq,
    letters_expire,
    backlog_expires,
    filter_deletes,
    wrong_letterbox,
    push_drops,
    letters_nowhere,
    letters_at_most_once,
    looking_deletes,
    crash_loses,
    worker_lost_acked,
    ignored_setting,
    overflow_deletes,
    non_durable_queue,
    auto_delete_queue,
    expiring_queue,
    deploy_refused,
    poison_blocks,
    poison_loops,
    run_outlives_lease,
    wait_outlives_lease,
    batch_repeats,
    one_try,
    dead_untried,
    order_breaks,
}
