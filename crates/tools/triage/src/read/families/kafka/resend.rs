//! Builds the kcat command that redrives a record to a topic that the user names, with its key and the producer's headers.

use super::part;
use crate::decide::resend::{Caveat, NoCommand, Resend, quoted, topic_to_name};
use crate::{Message, Part, WarningCode};

/// Why kcat cannot send the record, apart from problems with its key or headers; `None` if it can.
pub(super) fn obstacle(record: &Message) -> Option<NoCommand> {
    if part(record, Part::Topic).is_none() {
        return Some(NoCommand::NameMissing);
    }
    record.body().filter(|body| body.bytes.is_empty()).map(|_| NoCommand::EmptyBody)
}

/// The redrive command. `file` is the file that has the body's exact bytes.
pub(super) fn resend(record: &Message, file: &str) -> Result<Resend, NoCommand> {
    if let Some(reason) = record.no_command {
        return Err(reason);
    }
    let word = |value: &str| quoted(value).ok_or(NoCommand::UnsafeName);
    let (topic, _) = part(record, Part::Topic).ok_or(NoCommand::NameMissing)?;
    let mut command = "kcat -P -b \"$BROKERS\" -t ".to_owned();
    command += &topic_to_name(topic, part(record, Part::Group).map(|(group, _)| group))?;
    // kcat's default partitioner differs from Java's, which would break per-key ordering. So set the partition or the partitioner.
    let is_sure = |(number, path): &(&str, &str)| {
        let guess = |warning: &crate::MessageWarning| {
            warning.code == WarningCode::BinaryHeaderIsAGuess && warning.path == *path
        };
        number.bytes().all(|byte| byte.is_ascii_digit()) && !record.warnings.iter().any(guess)
    };
    if let Some((number, _)) = part(record, Part::Partition).filter(is_sure) {
        command += " -p ";
        command += number;
    } else if record.ordering_key.is_some() {
        command += " -X partitioner=murmur2_random";
    }
    if let Some(key) = &record.ordering_key {
        command += " -k ";
        command += &word(&key.value)?;
    }
    command += record.along.as_deref().unwrap_or_default();
    command.push(' ');
    command += &word(file)?;
    let mut caveats = vec![Caveat::OffsetStays, Caveat::EveryConsumerReceives];
    if record.along.is_none() {
        caveats.push(Caveat::HeadersNotKept);
    }
    caveats.push(Caveat::OrderIsLost);
    Ok(Resend { original_topic: Some(topic.to_owned()), ..Resend::shell(command, &caveats) })
}
