//! Chooses the column of each evidence file that has the export's IDs.

use crate::evidence::options::Settings;
use crate::evidence::similar_id::{is_plain, plain_forms};
use crate::{Error, Notice, Options, Source};
use std::hash::{DefaultHasher, Hasher as _};

/// Validates the options. If an evidence file's default ID column matches no message and exactly one other does, uses that one.
pub(crate) fn settings(options: &Options, sources: &[Source<'_>]) -> Result<Settings, Error> {
    let mut settings = options.resolve()?;
    let mut unmatched: Vec<usize> =
        (0..settings.joins.len()).filter(|at| settings.joins[*at].may_have_other_id_column()).collect();
    let mut ids = Vec::new();
    let messages = sources
        .iter()
        .flat_map(|it| it.export.messages().flatten().map(|message| (message, it.export.text())));
    for (index, (mut message, text)) in messages.enumerate() {
        if unmatched.is_empty() {
            break;
        }
        settings.prepare(index, &mut message, text);
        let fields = settings.fields(&message, text);
        unmatched.retain(|at| fields.rows[*at].iter().all(std::ops::Range::is_empty));
        ids.extend(fields.ids().into_iter().flatten().map(hash));
    }
    ids.sort_unstable();
    let (mut joins, mut notices) = (settings.joins.clone(), Vec::new());
    for join in joins.iter_mut().enumerate().filter(|(at, _)| unmatched.contains(at)).map(|(_, join)| join) {
        let matching = join.columns_with(|cell| ids.binary_search(&hash(cell)).is_ok());
        match matching[..] {
            [] => {}
            // The current column matches except for case or leading zeros. The analysis reports that later.
            _ if matching.contains(&join.id_column()) => {}
            [column] => *join = join.with_id_column(column),
            _ => {
                let paths: Vec<_> = matching.iter().map(|it| &*join.columns()[*it]).collect();
                notices.push(Notice { code: "ambiguous_id_column", subject: paths.join(", ") });
            }
        }
    }
    if joins.iter().zip(&settings.joins).any(|(new, old)| new.id_column() != old.id_column()) {
        settings = Options { joins, ..options.clone() }.resolve()?;
    }
    // Until the operation ID is chosen, a draft sends nothing, and a file's IDs may be in a column that cannot be found yet.
    let is_idempotent = settings.rules.blanket.statement.idempotent_consumer.is_some();
    let lacks_operation_id = settings.policy.operation.is_none() && !is_idempotent;
    let awaits_operation_id = options.draft && (lacks_operation_id || options.is_operation_proposed);
    for (at, join) in settings.joins.iter().enumerate() {
        if !(awaits_operation_id && unmatched.contains(&at)) {
            join.check_ids()?;
        }
        notices.extend(join.notices());
    }
    Ok(Settings { notices, ..settings })
}

/// Hashes an ID, ignoring case, leading zeros and formatting, so that a column of rewritten IDs is found and then reported.
fn hash(id: &str) -> u64 {
    let forms = plain_forms(id);
    // Of `1000` and `1` for `1,000`, the first is the likelier.
    let id = forms.iter().find(|form| is_plain(form)).or(forms.first()).map_or(id, String::as_str);
    let mut hasher = DefaultHasher::new();
    hasher.write(id.trim().trim_start_matches('0').to_ascii_lowercase().as_bytes());
    hasher.finish()
}
