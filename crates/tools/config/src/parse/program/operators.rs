//! Applies operators to scalars. A result that is not exact in thousandths is unknown.

use super::Language;
use super::value::{Unknown, Val, unknown};

/// The longest text that is computed, in bytes.
pub(super) const MAX_TEXT: usize = 1024;

/// Parses a number such as `1.5` or `2e3` into thousandths. Returns `None` if it is invalid, inexact or too large.
pub(super) fn decimal(text: &str) -> Option<i64> {
    let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let digits: i64 =
        [whole, fraction].concat().parse().ok().filter(|_| !fraction.starts_with(['+', '-']))?;
    let shift = exponent.parse::<i64>().ok()?.checked_add(3 - i64::try_from(fraction.len()).ok()?)?;
    let scale = 10_i64.checked_pow(u32::try_from(shift.unsigned_abs()).ok()?)?;
    if shift < 0 { (digits % scale == 0).then_some(digits / scale) } else { digits.checked_mul(scale) }
}

/// Whether a value counts as true in a condition; `None` if that is not known.
pub(super) fn truth(value: &Val, language: Language) -> Option<bool> {
    match value {
        Val::Null => Some(false),
        Val::Bool(truth) => Some(*truth),
        Val::Number(number) => Some(*number != 0 || language == Language::Ruby),
        Val::Text(_) => Some(!value.text()?.is_empty() || language == Language::Ruby),
        Val::Object(_) => (language != Language::Python).then_some(true),
        Val::Unknown(_) => None,
    }
}

pub(super) fn unary(sign: &str, operand: &Val, language: Language) -> Val {
    let result = match sign {
        "-" => operand.number().and_then(i64::checked_neg).map(Val::Number),
        "+" => operand.number().map(Val::Number),
        "!" | "not" => truth(operand, language).map(|it| Val::Bool(!it)),
        _ => None,
    };
    result.unwrap_or_else(|| derived(&[operand], sign, matches!(sign, "+" | "-")))
}

pub(super) fn binary(sign: &str, left: &Val, right: &Val, language: Language) -> Val {
    let is_javascript = language == Language::JavaScript;
    let result = match (sign, left, right) {
        ("==" | "===" | "is", ..) => equals(left, right).map(Val::Bool),
        ("!=" | "!==" | "is not", ..) => equals(left, right).map(|it| Val::Bool(!it)),
        ("<" | "<=" | ">" | ">=", Val::Number(a), Val::Number(b)) => {
            Some(Val::Bool(if a == b { sign.ends_with('=') } else { (a < b) == sign.starts_with('<') }))
        }
        (_, Val::Number(a), Val::Number(b)) => arithmetic(sign, *a, *b, language).map(Val::Number),
        ("+", Val::Text(a), Val::Text(b)) => concatenate(a, b),
        ("+", Val::Text(a), Val::Number(_)) if language != Language::Python => {
            right.key().and_then(|b| concatenate(a, &b))
        }
        // The scheme of a URL is known even if its host is not.
        ("+" | "%", Val::Text(url), _) if url.contains("://") => concatenate(url, "${host}"),
        ("-" | "*" | "/", ..) if is_javascript => left
            .number()
            .zip(right.number())
            .and_then(|(a, b)| arithmetic(sign, a, b, language))
            .map(Val::Number),
        _ => None,
    };
    result.unwrap_or_else(|| derived(&[left, right], sign, matches!(sign, "*" | "/")))
}

/// The unknown result of an operation. It takes the name and import of the first unknown operand, so that the imported file can
/// still be requested; without such an operand it is named `name`. With `keeps_env`, an environment variable stays marked as one.
pub(super) fn derived(operands: &[&Val], name: &str, keeps_env: bool) -> Val {
    let Some(first) = operands.iter().find_map(|it| it.as_unknown()) else { return unknown(name) };
    let reference = super::Reference { origin: first.reference.origin.clone(), ..Default::default() };
    Unknown { name: first.name.clone(), reference, is_env: keeps_env && first.is_env, ..Unknown::default() }
        .into()
}

pub(super) fn equals(left: &Val, right: &Val) -> Option<bool> {
    match (left, right) {
        (Val::Text(_), Val::Text(_)) => Some(left.text()? == right.text()?),
        (Val::Unknown(_), _) | (_, Val::Unknown(_)) => None,
        (Val::Number(_), Val::Number(_)) | (Val::Bool(_), Val::Bool(_)) | (Val::Null, _) | (_, Val::Null) => {
            Some(left.is_same(right))
        }
        _ => None,
    }
}

fn concatenate(left: &str, right: &str) -> Option<Val> {
    (left.len() + right.len() <= MAX_TEXT).then(|| Val::Text([left, right].concat().into()))
}

fn arithmetic(sign: &str, a: i64, b: i64, language: Language) -> Option<i64> {
    let (a, b) = (i128::from(a), i128::from(b));
    let exact =
        |dividend: i128, divisor: i128| (dividend.checked_rem(divisor)? == 0).then(|| dividend / divisor);
    let floor = || (a * b.signum()).checked_div_euclid(b.abs());
    let result = match sign {
        "+" => a + b,
        "-" => a - b,
        "*" => exact(a * b, 1000)?,
        // The syntax tree does not distinguish 2 from 2.0, which these languages divide differently, so accept only whole
        // quotients.
        "/" if matches!(language, Language::Ruby | Language::Jvm) => exact(a, b)? * 1000,
        "/" => exact(a * 1000, b)?,
        "//" => floor()? * 1000,
        "%" if matches!(language, Language::Python | Language::Ruby) => a - floor()? * b,
        "%" => a.checked_rem(b)?,
        "**" => exact(a, 1000)?.checked_pow(u32::try_from(exact(b, 1000)?).ok()?)?.checked_mul(1000)?,
        "<<" => {
            let factor = 2_i32.checked_pow(u32::try_from(exact(b, 1000)?).ok()?)?;
            i128::from(i32::try_from(exact(a, 1000)?).ok()?.checked_mul(factor)?) * 1000
        }
        _ => return None,
    };
    i64::try_from(result).ok()
}
