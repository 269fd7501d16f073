//! The redrive command and the exact body of one message.

use super::{MESSAGES, lookup};
use crate::Language;
use crate::text::is_unsafe;
use std::fmt;
use triage::{Analysis, Console, Content, Detail, NoCommand, Resend};

/// The file from which a redrive command reads the body.
pub(super) const BODY_FILE: &str = "body.bin";

/// Why there is no command or body. It displays as a translated sentence.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Unavailable {
    code: &'static str,
    message: String,
}

impl Unavailable {
    fn new(code: &'static str, detail: &dyn fmt::Display, language: Language) -> Self {
        Unavailable {
            code,
            message: MESSAGES.format(language, &format!("error.{code}"), &[("detail", detail)]),
        }
    }

    /// A stable code: `needs_letter`, `no_body` or `no_resend`.
    pub fn code(&self) -> &'static str {
        self.code
    }
}

impl fmt::Display for Unavailable {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.message)
    }
}

impl std::error::Error for Unavailable {}

fn selected(analysis: &Analysis<'_>, language: Language) -> Result<Detail, Unavailable> {
    let selection = analysis.selection();
    let detail = analysis.message(selection.start).filter(|_| selection.len() == 1);
    detail.ok_or_else(|| Unavailable::new("needs_letter", &selection.len(), language))
}

/// The exact bytes that a redrive of the selected message must send.
///
/// # Errors
/// When several messages are selected, or the export does not preserve the bytes.
pub fn body(analysis: &Analysis<'_>, language: Language) -> Result<Vec<u8>, Unavailable> {
    let message = selected(analysis, language)?.message;
    let reason = match message.body {
        Content::Absent(absence) => lookup("absent", absence, language),
        Content::Body(body) => {
            let body = message.envelope.unwrap_or(body);
            let Some(loss) = body.loss else { return Ok(body.bytes) };
            lookup("loss", loss, language)
        }
    };
    Err(Unavailable::new("no_body", &reason, language))
}

/// The command that redrives a message, with its error message in this language. `file` has the exact body.
pub(super) fn resend(detail: &Detail, file: &str, language: Language) -> Result<Resend, NoCommand> {
    let mut resend = detail.message.resend(&detail.verdict, file)?;
    if let Some(topic) = &resend.original_topic {
        let sentence = MESSAGES.format(language, "report.name_topic", &[("topic", topic)]);
        resend.explain_topic(&sentence);
    }
    Ok(resend)
}

/// The command that redrives the selected message, with its caveats as comments.
///
/// # Errors
/// When several messages are selected, the message is held, or no command can send it unchanged.
pub fn command(analysis: &Analysis<'_>, language: Language) -> Result<String, Unavailable> {
    let detail = selected(analysis, language)?;
    let unavailable =
        |reason| Unavailable { code: "no_resend", message: lookup("no_command", reason, language) };
    let resend = resend(&detail, BODY_FILE, language).map_err(unavailable)?;
    let marker = if resend.console == Console::Javascript { "//" } else { "#" };
    let comment = |text: &str| format!("{marker} {}", text.replace('\n', &format!("\n{marker} ")));
    let mut lines = Vec::new();
    if resend.command.contains(BODY_FILE) {
        lines.push(comment(&MESSAGES.format(
            language,
            "report.save_body",
            &[("number", &detail.message.place.number)],
        )));
    }
    lines.extend(resend.caveats.iter().map(|caveat| comment(&lookup("caveat", caveat, language))));
    lines.push(resend.command);
    if let Some(deletion) = &resend.deletion {
        lines.extend([
            String::new(),
            comment(MESSAGES.get(language, "report.then_delete")),
            comment(deletion),
        ]);
    }
    let text = lines.join("\n") + "\n";
    // Escaping a control character would change what the command sends.
    if text.contains(|it| it != '\n' && is_unsafe(it)) {
        return Err(unavailable(NoCommand::UnsafeName));
    }
    Ok(text)
}
