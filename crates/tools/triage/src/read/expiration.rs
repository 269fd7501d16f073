//! The TTL that a producer gave one RabbitMQ message. Dead-lettering moves it from `expiration` to the `x-death` entry.

use crate::Message;
use crate::read::json::Object;
use crate::read::time::read_time;

const FIELD: &str = "original-expiration";

/// A message's own TTL. A redrive sends the message without it.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Expiration {
    /// The TTL in milliseconds; `None` if it is not a number.
    pub milliseconds: Option<u64>,
    /// When it has passed at the latest, in microseconds since the Unix epoch. `None` if it has already, or may have.
    pub(crate) ends_at: Option<i64>,
    pub(crate) path: String,
}

impl Expiration {
    /// Reads an entry of `x-death`; `None` if the message had no TTL of its own.
    pub(crate) fn of(death: &Object<'_>) -> Option<Self> {
        death.get(FIELD)?;
        let milliseconds = death.value(FIELD).and_then(|text| text.parse().ok());
        let ends_at = milliseconds.and_then(|milliseconds| end_of(death, milliseconds));
        Some(Expiration { milliseconds, ends_at, path: death.path_of(FIELD) })
    }

    pub(crate) fn has_passed(&self, now: i64) -> bool {
        self.ends_at.is_none_or(|end| end <= now)
    }
}

/// The TTL started when the message entered its queue. That time is not recorded, but is no later than the entry's.
fn end_of(death: &Object<'_>, milliseconds: u64) -> Option<i64> {
    if death.value("reason")? == "expired" {
        return None;
    }
    // The Node.js client prints a time as `{"!":"timestamp","value":…}`.
    let time = death.value("time").or_else(|| death.object("time")?.value("value"))?;
    let (died_at, _) = read_time(&time)?;
    Some(died_at.saturating_add_unsigned(milliseconds.saturating_mul(1_000)))
}

impl Message {
    /// The message's own TTL in the RabbitMQ queue where it failed. A TTL that only delayed it does not count.
    pub fn expiration(&self) -> Option<&Expiration> {
        if self.was_delayed() { None } else { self.original_expiration.as_ref() }
    }
}
