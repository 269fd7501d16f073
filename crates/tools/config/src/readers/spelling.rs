//! Recognizes a key that nearly spells a setting. Other unfamiliar keys are accepted, because systems add new ones.

use crate::Text;

/// A setting's name, and the finding's message when it is misspelled.
pub(crate) type Spelling = (&'static str, Text);

macro_rules! spellings {
    ($($name:literal),+ $(,)?) => {
        &[$(($name, $crate::Text {
            en: concat!("This setting's name is misspelled, so the deployment rejects or ignores it. Write ", $name, "."),
            th: concat!("ชื่อการตั้งค่านี้สะกดผิด ทำให้ deploy ไม่ผ่านหรือค่านี้ไม่ถูกใช้ ให้เขียนว่า ", $name),
        })),+]
    };
}
pub(crate) use spellings;

/// A name without case or separators, and the same without its unit, on which CloudFormation and Terraform disagree.
fn forms(name: &str) -> [String; 2] {
    let name = name.to_ascii_lowercase().replace(['_', '-', '.'], "");
    let stem = ["inseconds", "seconds", "period"].iter().find_map(|unit| name.strip_suffix(unit));
    [stem.unwrap_or(&name).to_owned(), name]
}

pub(crate) fn resembles(key: &str, setting: &str) -> bool {
    forms(key).iter().zip(forms(setting)).any(|(key, setting)| {
        let max_typos = if setting.len() < 10 { 1 } else { 2 };
        key.len().abs_diff(setting.len()) <= max_typos && strsim::osa_distance(key, &setting) <= max_typos
    })
}

/// The setting that a key misspells.
pub(crate) fn misspelled(key: &str, settings: &[Spelling]) -> Option<Spelling> {
    let is_unfamiliar = settings.iter().all(|it| it.0 != key);
    settings.iter().copied().find(|it| is_unfamiliar && resembles(key, it.0))
}
