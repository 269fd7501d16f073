//! Decides on each message by evaluating the eight gates of `lifecycle`. The way in is [`evaluate::evaluate`].
//!
//! The gates' rules are not repeated here. [`gates`] only supplies each gate's evidence: a field of the export, a user's statement
//! with its source, or nothing. An unknown fact does not pass. A statement can fill a gap in the export, but cannot override
//! evidence against a redrive.
//!
//! # Is it sent a second time?
//!
//! A message that passes on its own evidence is then compared with the ledger, and with the export's other messages. "Its queue"
//! is its source queue. A message *may be a copy* of another if [`likeness`] says so. If several rows apply,
//! [`Row::deciding`](row::Row::deciding) picks the one to report.
//!
//! | Situation | Result | Decided by |
//! |---|---|---|
//! | A send of its operation, to any queue, has no recorded result | `redrive_pending` | `Sends::is_pending` |
//! | This very message was sent, and is still in the DLQ | `already_redriven` | `Sends::is_leftover` |
//! | It came back from a send, and a later send exists | `already_redriven` | `Sends::is_leftover` |
//! | Its operation was sent to its queue, and nothing shows that it failed after that | `already_redriven`, and reports say that it may be a copy | `Sends::is_leftover` |
//! | It came back from the latest send, or failed after it | Sent if budget is left; otherwise `budget_used_up` | `gates::redrive_budget::redrives` |
//! | It came back, and the TTL has passed since the first send | `too_old` | `History::has_expired_since_first_send` |
//! | Its operation was sent to its queue with another body or kind | `ledger_other_body`, unless `hold-copies` is true and it may be a copy | `Sends::was_sent_with_other_body` |
//! | Its bytes were sent to its queue under another ID | `ledger_same_body`, until a rule states its own redrive count. The next two rows then apply only if its ID is a key or a per-publish ID, or it has an envelope, and never to a job's ID. | `Sends::was_body_sent_under_other_id` |
//! | It may be a copy of a send | `already_redriven`, unless `hold-copies` is false | `Sends::first_with_same_content` |
//! | A send had exactly its payload | The same, and `one-per-payload` holds it even then | `older::compare` |
//! | The ledger lacks its ID, but has a similar one | `ledger_similar_id` | `Ledger::has_similar` |
//! | Its operation was sent to another queue, or also failed there | `independence_unknown`, until the queues are stated to be independent | `BatchEvidence::holds` |
//! | Another message from its queue has its ID and body, or is an identical job | The original is sent; the others are `second_copy` | `siblings::mark_shared_operations` |
//! | It has that ID and body, but other attributes | The same, and reports say that it may be a copy | `Copies::with_equal_attributes` |
//! | Another message from its queue has its ID, and another body | All are `two_bodies`, unless a term says that they are copies and they have one trace context and key | `siblings::mark_shared_operations` |
//! | Their ID was also sent with another body | The same, and reports say so | `Phrasing::of` |
//! | It may be a copy of another message from its queue | `second_copy`, unless `hold-copies` is false | `Publishes::sets` |
//! | A copy in the export had its side effect, or may have | `copy_took_effect` or `copy_effect_unknown` | `Sibling::fails` |

// One message.
pub(crate) mod subject;
pub(crate) mod evaluate;
mod gates;
pub(crate) mod grounds;
pub(crate) mod deadlines;
pub(crate) mod body_time;
pub(crate) mod identity;

// A message and the ledger.
mod history;
mod sends;
mod leftover;
mod older;

// What may be a copy.
pub(crate) mod likeness;
pub(crate) mod labels;
pub(crate) mod publishes;
pub(crate) mod possible_copy;
pub(crate) mod attributes;
pub(crate) mod field_role;

// The messages of an export.
pub(crate) mod results;
pub(crate) mod fingerprint;
pub(crate) mod copies;
pub(crate) mod siblings;
mod relations;
mod misspelled;
mod grouping;
pub(crate) mod intern;
pub(crate) mod suggestion;

// The results, and how to act on them.
pub(crate) mod verdict;
pub(crate) mod row;
pub(crate) mod reason;
pub(crate) mod phrasing;
pub(crate) mod cause;
pub(crate) mod question;
pub(crate) mod resend;
pub(crate) mod route;

/// The microseconds in a second.
const MICROS: i64 = 1_000_000;
