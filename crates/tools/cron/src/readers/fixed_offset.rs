//! Converts whole-hour offsets such as `GMT+7` to IANA `Etc/GMT` names, which use the POSIX sign convention.

/// The IANA name of a Java offset, in which `GMT+7` is seven hours ahead of UTC.
pub(super) fn java(name: &str) -> Option<String> {
    iana_name(-hours(name.strip_prefix("GMT")?)?)
}

/// The IANA name of a nonzero POSIX offset, in which `GMT+7` and `ICT+7` are seven hours behind UTC.
pub(super) fn posix(name: &str) -> Option<String> {
    let offset = name.trim_start_matches(|it: char| it.is_ascii_alphabetic());
    iana_name(hours(offset).filter(|hours| *hours != 0 && name.len() - offset.len() >= 3)?)
}

fn hours(offset: &str) -> Option<i16> {
    let hours: i8 = offset.strip_suffix(":00").unwrap_or(offset).parse().ok()?;
    offset.starts_with(['+', '-']).then_some(hours.into())
}

fn iana_name(hours_behind: i16) -> Option<String> {
    (-14..=12).contains(&hours_behind).then(|| format!("Etc/GMT{hours_behind:+}"))
}
