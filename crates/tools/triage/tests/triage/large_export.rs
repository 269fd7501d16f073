//! Generates a large sample export: 10,000 SQS payment messages, some of which cannot be redriven.

use md5::{Digest as _, Md5};
use std::fmt::Write as _;

/// The number of messages to generate.
const MESSAGE_COUNT: u32 = 10_000;

const DAY: u64 = 86_400_000;

/// Generates a sample export of 10,000 SQS dead letters as JSON Lines. `now` is in milliseconds since the Unix epoch.
///
/// Most were sent one to three hours before `now`. Some have an older schema, some are 12 days old, and some share an
/// operation ID but have different bodies.
pub(crate) fn large_export(now: u64) -> String {
    let mut lines = String::new();
    for number in 0..MESSAGE_COUNT {
        let schema = if number % 24 == 7 { "payment.v1" } else { "payment.v2" };
        let age = if number % 118 == 3 { 12 * DAY } else { u64::from(number) * 700 };
        // Occasionally reuse the previous message's operation ID with a different amount.
        let (payment, amount) =
            if number % 193 == 1 { (number - 1, 4990) } else { (number, 1000 + number % 700) };
        let body = format!(
            "{{\\\"operation_id\\\":\\\"pay-{payment}\\\",\\\"schema\\\":\\\"{schema}\\\",\\\"cents\\\":{amount}}}"
        );
        let digest = Md5::digest(body.replace('\\', ""))
            .iter()
            .map(|byte| format!("{byte:02x}"))
            .collect::<Vec<_>>()
            .concat();
        let sent = now.saturating_sub(age + DAY / 24);
        let _ = writeln!(
            lines,
            "{{\"MessageId\":\"m-{number}\",\"MD5OfBody\":\"{digest}\",\"Body\":\"{body}\",\"Attributes\":{{\"ApproximateReceiveCount\":\"4\",\"SentTimestamp\":\"{sent}\",\"DeadLetterQueueSourceArn\":\"arn:aws:sqs:eu-west-1:000000000000:payments\"}}}}"
        );
    }
    lines
}
