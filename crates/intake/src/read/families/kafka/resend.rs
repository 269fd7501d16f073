//! The command that sends a record to its topic again with its key and its producer's headers, or what stands against one.

use super::part;
use crate::decide::resend::{Caveat, NoCommand, Resend, quoted};
use crate::{Message, Part, WarningCode};

/// Why kcat could not send the record, whatever its key and headers are.
pub(super) fn obstacle(record: &Message) -> Option<NoCommand> {
    if part(record, Part::Topic).is_none() {
        return Some(NoCommand::NameMissing);
    }
    record.body().filter(|body| body.bytes.is_empty()).map(|_| NoCommand::EmptyBody)
}

/// The command; `file` is the name under which the exact bytes were saved.
pub(super) fn resend(record: &Message, file: &str) -> Result<Resend, NoCommand> {
    if let Some(reason) = record.no_command {
        return Err(reason);
    }
    let word = |value: &str| quoted(value).ok_or(NoCommand::UnsafeName);
    let (topic, _) = part(record, Part::Topic).ok_or(NoCommand::NameMissing)?;
    let mut command = "kcat -P -b \"$BROKERS\" -t ".to_owned();
    command += &word(topic)?;
    // kcat would choose another partition for a key than a producer in Java: its order would be lost for good.
    let is_sure = |(number, path): &(&str, &str)| {
        let guess = |warning: &crate::MessageWarning| {
            warning.code == WarningCode::BINARY_HEADER_IS_A_GUESS && warning.path == *path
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
    Ok(Resend::shell(command, &caveats))
}
