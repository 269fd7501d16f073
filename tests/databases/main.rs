//! The transaction and timer models compared with SQLite and `PostgreSQL`.

mod claim_cost;
mod postgres;
mod sqlite;
mod database;
mod timers_database;
