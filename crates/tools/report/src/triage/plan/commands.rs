//! `commands.md`: each system's own redrive command, for the messages that the script cannot send.

use super::manifest::Planned;
use crate::markdown::{code, code_block};
use crate::text::is_unsafe;
use crate::triage::{command, id, lookup};
use crate::{Catalog, Language};
use triage::{Detail, NoCommand, Resend, System, Variant};

static MESSAGES: Catalog = Catalog::new(
    include_str!("../../../messages/plan.en.json"),
    include_str!("../../../messages/plan.th.json"),
);

pub(super) fn document(sections: &[String], language: Language) -> String {
    format!("{}\n\n{}", MESSAGES.get(language, "introduction"), sections.join("\n"))
}

/// One message's deadline, warnings, command and ledger row.
pub(super) fn section(detail: &Detail, planned: &Planned, language: Language) -> String {
    let Detail { message, verdict, .. } = detail;
    let operation = planned.identity.operation_id.as_deref().unwrap_or_default();
    let paragraph = |key| format!("{}\n", MESSAGES.get(language, key));
    let heading = MESSAGES.format(
        language,
        "heading",
        &[("number", &message.place.number), ("operation", &code(operation))],
    );
    let resend = resend(detail, planned, language);

    let mut facts = vec![MESSAGES.format(language, "deadline", &[("deadline", &planned.deadline)])];
    facts.extend(planned.body.iter().map(|file| MESSAGES.format(language, "body", &[("file", &code(file))])));
    facts.extend(message.warnings.iter().map(|it| lookup("caution", it.code.as_str(), language)));
    facts.extend(resend.iter().flat_map(|it| &it.caveats).map(|it| lookup("caveat", it, language)));
    facts.dedup();

    let mut blocks = vec![format!("## {heading}\n"), format!("- {}\n", facts.join("\n- "))];
    match resend {
        Ok(Resend { console, command, deletion, .. }) => {
            blocks.push(code_block(&id(console), &command));
            if let Some(deletion) = deletion {
                blocks.extend([paragraph("delete"), code_block(&id(console), &deletion)]);
            }
        }
        Err(reason) => blocks.push(match (message.system, message.variant) {
            (System::Lambda, _) => paragraph("lambda"),
            (System::EventBridge, _) => paragraph("eventbridge"),
            (_, Variant::EasyNetQ) => paragraph("easynetq"),
            _ => lookup("no_command", reason, language) + "\n",
        }),
    }
    // An escaped ID would match no message in a later triage, and neither would a message's number.
    if !operation.contains(is_unsafe) && (verdict.operation.is_some() || message.broker_id.is_some()) {
        let row = format!("\"{}\",{}", operation.replace('"', "\"\""), planned.redrives.saturating_add(1));
        blocks.extend([paragraph("record"), code_block("csv", &row)]);
    }
    blocks.join("\n")
}

fn resend(detail: &Detail, planned: &Planned, language: Language) -> Result<Resend, NoCommand> {
    // Without exact bytes there is only a retry by ID, which reads no file.
    let file = planned.body.as_deref().unwrap_or_default();
    let resend = command::resend(detail, file, language)?;
    // Escaping a control character would change what the command sends.
    if resend.command.contains(|it| it != '\n' && is_unsafe(it)) {
        return Err(NoCommand::UnsafeName);
    }
    Ok(resend)
}
