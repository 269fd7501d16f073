//! What to change in a handler whose statement, or whose use of its driver, is not simulated.

use serde::Serialize;

/// The edit that a refusal asks for. Its sentence is `advice.CODE` in the report's messages.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SqlAdvice {
    /// The kind of edit.
    pub code: &'static str,
    /// The first word that the checker does not know, from the learner's code. It may be empty.
    pub word: String,
    /// What may stand in its place.
    pub expected: Vec<String>,
}

/// What the stand-in drivers simulate, by the prefix of a refused member. The first match wins.
const MEMBERS: [(&str, &[&str]); 8] = [
    (
        "conn.",
        &["execute", "cursor", "commit", "rollback", "transaction", "autocommit", "row_factory", "close"],
    ),
    ("cursor.", &["execute", "rowcount", "fetchone", "fetchall", "row_factory", "close"]),
    ("psycopg.errors.", &["UniqueViolation", "QueryCanceled", "IntegrityError", "OperationalError", "Error"]),
    ("psycopg.rows.", &["tuple_row", "dict_row", "namedtuple_row", "scalar_row"]),
    ("psycopg.", &["errors", "rows", "Error", "IntegrityError", "OperationalError", "Rollback"]),
    ("pool.", &["connect", "query"]),
    ("client.", &["query", "release"]),
    ("pg.", &["DatabaseError"]),
];

impl SqlAdvice {
    pub(super) fn new(code: &'static str) -> Self {
        Self::naming(code, "", &[] as &[&str])
    }

    pub(super) fn naming(code: &'static str, word: &str, expected: &[impl AsRef<str>]) -> Self {
        let expected = expected.iter().map(|it| it.as_ref().to_owned()).collect();
        SqlAdvice { code, word: word.to_owned(), expected }
    }

    /// For a use of the driver, as `runtime/sql.py` or `runtime/sql.js` writes it.
    pub(super) fn for_driver(usage: &str) -> Self {
        let code = match usage {
            "conn.transaction()" => "nested_block",
            "psycopg.connect" | "new Pool()" | "new Client()" => "own_connection",
            "pool.connect(callback)" | "query(…, callback)" => "callback",
            _ if usage.starts_with("import '") => "javascript_driver",
            _ if usage.starts_with("import ") => "python_driver",
            _ if usage.starts_with("pool.connect() ×") => "too_many_clients",
            _ if usage.ends_with(')') => "option",
            _ if usage.ends_with(" = …") => "setting",
            _ => "member",
        };
        let members = MEMBERS.iter().find(|(prefix, _)| code == "member" && usage.starts_with(prefix));
        Self::naming(code, usage, members.map_or(&[], |(_, names)| names))
    }
}
