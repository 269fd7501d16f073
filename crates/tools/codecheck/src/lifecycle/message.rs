//! The two test messages, with the bodies, consumers and ages that the search gives each.

use super::report::BodyEdit;
use lifecycle::{Body, Lifecycle, OperationId, Record, World};
use serde_json::Value;

/// The greatest age that is tested, in ticks.
pub(super) const MAX_AGE: u16 = 40;

/// A variation of a message's body.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(super) enum Payload {
    #[default]
    Original,
    Edited,
    /// Rewritten to a schema that the old consumer supports.
    OtherSchema,
    /// The original with its keys in another order.
    Reordered,
    /// `{}`, which is falsy in Python. Only a candidate: the course's code raises on a stored body without a schema.
    Empty,
    /// The original with one more key.
    Extended,
    /// The original with one key less.
    Trimmed,
}

impl Payload {
    pub(super) const STORED: [Self; 6] =
        [Self::Original, Self::Edited, Self::OtherSchema, Self::Reordered, Self::Extended, Self::Trimmed];
    pub(super) const CANDIDATES: [Option<Self>; 7] = [
        None,
        Some(Self::Edited),
        Some(Self::OtherSchema),
        Some(Self::Reordered),
        Some(Self::Empty),
        Some(Self::Extended),
        Some(Self::Trimmed),
    ];

    /// Whether it is tried only while every other input is on the happy path, which keeps the search small.
    pub(super) fn is_tried_alone(self) -> bool {
        matches!(self, Self::Extended | Self::Trimmed)
    }

    pub(super) fn is_intact(self) -> bool {
        matches!(self, Self::Original | Self::Reordered)
    }
}

/// The deployed consumer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(super) enum Consumer {
    #[default]
    Old,
    /// The only one that supports the original body.
    Fixed,
    Unrelated,
}

/// A test message.
#[derive(Debug)]
pub(super) struct Message {
    /// The reference implementation, starting with this message.
    pub(super) lab: Lifecycle,
    pub(super) created_at: u16,
    /// Just below the time to live, at it, and beyond it.
    pub(super) ages: [u16; 3],
    /// The `original_hash` that the checked code computed.
    pub(super) hash: String,
    other_id: OperationId,
    bodies: [(&'static str, Body); 7],
    consumers: [&'static [u32]; 3],
}

impl Message {
    /// The course's example, and a message that shares no value with it.
    pub(super) fn all() -> [Self; 2] {
        let course = [
            r#"{"schema_version":2,"video_id":"V-17"}"#,
            r#"{"schema_version":2,"video_id":"V-18"}"#,
            r#"{"schema_version":1,"video_id":"V-17"}"#,
            r#"{"video_id":"V-17","schema_version":2}"#,
            "{}",
            r#"{"schema_version":2,"video_id":"V-17","retry":true}"#,
            r#"{"schema_version":2}"#,
        ];
        let late = [
            r#"{"clip":{"n":1,"tag":"ก"},"schema_version":3,"video_id":"V-9"}"#,
            r#"{"clip":{"n":1,"tag":"ข"},"schema_version":3,"video_id":"V-9"}"#,
            r#"{"clip":{"n":1,"tag":"ก"},"schema_version":4,"video_id":"V-9"}"#,
            r#"{"video_id":"V-9","schema_version":3,"clip":{"tag":"ก","n":1}}"#,
            "{}",
            r#"{"clip":{"n":1,"tag":"ก","retry":true},"schema_version":3,"video_id":"V-9"}"#,
            r#"{"clip":{"n":1},"schema_version":3,"video_id":"V-9"}"#,
        ];
        // One changed ID sorts before its original; the other sorts after it and has it as a prefix.
        [
            Self::new(["video-review-17", "other-operation"], course, [&[1], &[1, 2], &[1, 3]], 0, 13),
            Self::new(["clip-9", "clip-9-copy"], late, [&[2, 4], &[3], &[]], 20, MAX_AGE),
        ]
    }

    fn new(
        ids: [&str; 2],
        bodies: [&'static str; 7],
        consumers: [&'static [u32]; 3],
        created_at: u16,
        max_age: u16,
    ) -> Self {
        let [id, other_id] = ids.map(|id| OperationId::new(id).expect("the test IDs are short"));
        let bodies =
            bodies.map(|text| (text, Body::parse(text.as_bytes()).expect("the test bodies are objects")));
        let mut lab = Lifecycle::course();
        let record = Record::new(id, bodies[0].1.clone(), &lab.start.record.trace_id, created_at.into());
        let hash = record.body.hash().to_string();
        lab.start = World::new(record, consumers[0].iter().copied().collect());
        Self { lab, created_at, ages: [11, 12, max_age], hash, other_id, bodies, consumers }
    }

    /// The body as it is sent, with its key order.
    pub(super) fn text(&self, payload: Payload) -> &'static str {
        self.bodies[payload as usize].0
    }

    pub(super) fn body(&self, payload: Payload) -> &Body {
        &self.bodies[payload as usize].1
    }

    /// The assignment or deletion that turns the original body into a variation, if one is enough.
    pub(super) fn edit(&self, payload: Payload) -> Option<BodyEdit> {
        let parse = |payload| serde_json::from_str::<Value>(self.text(payload)).ok();
        let (original, edited) = (parse(Payload::Original)?, parse(payload)?);
        let (mut before, mut after, mut path) = (&original, &edited, Vec::new());
        while let (Some(old), Some(new)) = (before.as_object(), after.as_object()) {
            let key = old.keys().chain(new.keys()).find(|&key| old.get(key) != new.get(key))?;
            path.push(key.clone());
            (before, after) = (&before[key], &after[key]);
        }
        Some(BodyEdit { path, value: (!after.is_null()).then(|| after.to_string()) })
    }

    pub(super) fn supported(&self, consumer: Consumer) -> &'static [u32] {
        self.consumers[consumer as usize]
    }

    pub(super) fn operation_id(&self, changed: bool) -> &OperationId {
        if changed { &self.other_id } else { &self.lab.start.record.operation_id }
    }

    pub(super) fn now(&self, age: u16) -> u32 {
        u32::from(self.created_at + age)
    }
}
