//! The inputs that the user supplies besides the export: terms, rules, evidence files and the ledger.

#[cfg(test)]
mod growth;
pub(crate) mod id_column;
pub(crate) mod join;
mod join_file;
mod join_header;
pub(crate) mod join_tally;
pub(crate) mod leaves;
pub(crate) mod ledger;
pub(crate) mod ledger_events;
pub(crate) mod ledger_line;
pub(crate) mod list_items;
mod near_miss;
pub(crate) mod options;
pub(crate) mod outcome;
pub(crate) mod path;
pub(crate) mod policy;
pub(crate) mod rule;
mod rule_index;
pub(crate) mod scope;
pub(crate) mod spelling;
pub(crate) mod similar_id;
pub(crate) mod terms;
mod text;
pub(crate) mod unmatched;
