//! Many dead letters to try: ten thousand payments as SQS shows them, of which some may never go.

use crate::read::body::hexadecimal;
use md5::{Digest as _, Md5};
use std::fmt::Write as _;

/// How many letters there are.
const LETTERS: u32 = 10_000;

const DAY: u64 = 86_400_000;

/// Lines of SQS messages that died within the hours before `now`, in milliseconds since 1970-01-01T00:00:00Z.
///
/// Some are of an older schema, some are days old, and some are one payment with two bodies.
///
/// ```
/// let reading = intake::read(intake::crowd(1_773_489_600_000).as_bytes(), None);
/// assert_eq!(reading.records.len(), 10_000);
/// ```
pub fn crowd(now: u64) -> String {
    let mut lines = String::new();
    for number in 0..LETTERS {
        let schema = if number % 24 == 7 { "payment.v1" } else { "payment.v2" };
        let age = if number % 118 == 3 { 12 * DAY } else { u64::from(number) * 700 };
        // Two letters of one payment, the second over another amount.
        let (payment, amount) =
            if number % 193 == 1 { (number - 1, 4990) } else { (number, 1000 + number % 700) };
        let body = format!(
            "{{\\\"operation_id\\\":\\\"pay-{payment}\\\",\\\"schema\\\":\\\"{schema}\\\",\\\"cents\\\":{amount}}}"
        );
        let digest = hexadecimal(&Md5::digest(body.replace('\\', "")));
        let sent = now.saturating_sub(age + DAY / 24);
        let _ = writeln!(
            lines,
            "{{\"MessageId\":\"m-{number}\",\"MD5OfBody\":\"{digest}\",\"Body\":\"{body}\",\"Attributes\":{{\"ApproximateReceiveCount\":\"4\",\"SentTimestamp\":\"{sent}\",\"DeadLetterQueueSourceArn\":\"arn:aws:sqs:eu-west-1:000000000000:payments\"}}}}"
        );
    }
    lines
}
