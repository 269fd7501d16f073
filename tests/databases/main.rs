//! The transaction, timer and SQL models compared with real databases.

mod claim_cost;
mod handlers;
mod limit;
mod postgres;
mod sql;
mod sqlite;
mod database;
mod two_consumers;
mod timers_database;
mod upsert;
