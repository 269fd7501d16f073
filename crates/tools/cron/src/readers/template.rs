//! Makes Helm, Jinja and ERB templates parse as YAML, without rendering them.

use super::{Output, lines};
use crate::lint::diagnostic::Diagnostic;

/// Hides template actions and unquoted schedules from the parser. Byte offsets stay the same.
pub(super) fn mask(text: &str, out: &mut Output) -> String {
    let mut bytes = text.as_bytes().to_vec();
    let (mut masked_until, mut first_directive) = (0, None);
    // Searching for a closing delimiter past the last one, on every line, would take quadratic time.
    let (last_action, last_statement) = (text.rfind("}}"), text.rfind("%}"));
    for (offset, line) in lines(text).filter(|(_, line)| !line.trim_start().starts_with('#')) {
        if let Some((key, value)) = line.split_once(": ")
            && matches!(key.trim_start_matches([' ', '-']), "schedule" | "cron")
            && ["* ", "*/", "@"].iter().any(|prefix| value.trim_start().starts_with(prefix))
        {
            bytes[offset + line.len() - value.trim_start().len()] = b'_';
        }
        // An indented line could be a part of a string.
        if line.starts_with("<%") && line.trim_end().ends_with("%>") {
            bytes[offset..offset + line.trim_end().len()].fill(b' ');
            out.report_once(offset, Diagnostic::warning("template_line"));
            continue;
        }
        let mut is_leading = true;
        for (column, _) in line.match_indices('{') {
            let start = offset + column;
            let (close, last) = match line.get(column..column + 2) {
                _ if start < masked_until || line[..column].ends_with('$') => continue,
                Some("{{") => ("}}", last_action),
                Some("{%") => ("%}", last_statement),
                _ => continue,
            };
            is_leading = is_leading && text[offset.max(masked_until)..start].trim().is_empty();
            let rest = if is_leading && last > Some(start) { &text[start..] } else { &line[column..] };
            let Some(length) = rest.find(close) else { break };
            masked_until = start + length + close.len();
            let after = text[masked_until..].trim_start_matches([' ', '\t', '\r']);
            is_leading &= after.is_empty() || after.starts_with(['\n', '{', '#']);
            if is_leading {
                first_directive.get_or_insert(start);
            }
            // `key: {{ toYaml . | nindent 4 }}` expands to a block that later lines may continue.
            let is_block = is_leading || rest[..length].contains("nindent");
            for byte in bytes[start..masked_until].iter_mut().filter(|byte| **byte != b'\n') {
                *byte = if is_block { b' ' } else { b'_' };
            }
        }
    }
    if let Some(offset) = first_directive {
        out.report(offset, Diagnostic::warning("template"));
    }
    let masked = String::from_utf8_lossy(&bytes);
    // JSON allows tabs where YAML does not.
    if masked.trim_start().starts_with(['{', '[']) { masked.replace('\t', " ") } else { masked.into_owned() }
}
