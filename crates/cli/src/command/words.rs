//! The words of the command in each language.

#![allow(dead_code)]

use intake::{BodyEncoding, Question};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fmt;

/// A language: its code, the command's own words, and the sentences that the page has for codes of the core, on letters, on
/// settings and on crontabs.
const LANGUAGES: [(&str, &str, [&str; 3]); 2] = [
    (
        "en",
        include_str!("../../words/en.json"),
        [
            include_str!("../../../../web/src/labs/bench/codes.en.json"),
            include_str!("../../../../web/src/labs/settings/codes.en.json"),
            include_str!("../../../../web/src/labs/crontab/codes.en.json"),
        ],
    ),
    (
        "th",
        include_str!("../../words/th.json"),
        [
            include_str!("../../../../web/src/labs/bench/codes.th.json"),
            include_str!("../../../../web/src/labs/settings/codes.th.json"),
            include_str!("../../../../web/src/labs/crontab/codes.th.json"),
        ],
    ),
];

/// The command's own words. In a sentence, `{}` stands for what it is about.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Own {
    /// Lines become one text; so do those of each command.
    #[serde(deserialize_with = "lines")]
    pub(super) help: String,
    #[serde(deserialize_with = "lines")]
    pub(super) letters: String,
    #[serde(deserialize_with = "lines")]
    pub(super) crontab: String,
    #[serde(deserialize_with = "lines")]
    pub(super) settings: String,
    pub(super) faults: BTreeMap<String, String>,
    /// What each gate of a redrive is called, by its code.
    pub(super) gates: BTreeMap<String, String>,
    pub(super) verdicts: BTreeMap<String, String>,
    pub(super) bases: BTreeMap<String, String>,
    /// Short words by name.
    pub(super) said: BTreeMap<String, String>,
    pub(super) weekdays: [String; 7],
    /// Of a crontab: its fields, what is wrong with one, and why none is read.
    pub(super) fields: BTreeMap<String, String>,
    pub(super) wrong: BTreeMap<String, String>,
    pub(super) refusals: BTreeMap<String, String>,
}

fn lines<'de, D: serde::Deserializer<'de>>(deserializer: D) -> Result<String, D::Error> {
    Vec::<String>::deserialize(deserializer).map(|lines| lines.join("\n") + "\n")
}

pub(super) struct Words {
    pub(super) own: Own,
    codes: Value,
    settings: Value,
    crontabs: Value,
}

impl Words {
    /// Those of a language; of the first where there is none of this code.
    pub(super) fn of(language: Option<&str>) -> Self {
        let found = LANGUAGES.iter().find(|(code, ..)| Some(*code) == language).unwrap_or(&LANGUAGES[0]);
        let [codes, settings, crontabs] = found
            .2
            .map(|codes| serde_json::from_str(codes).expect("a test reads the words of each language"));
        Words {
            own: serde_json::from_str(found.1).expect("a test reads the words of each language"),
            codes,
            settings,
            crontabs,
        }
    }

    /// The page's sentence for a code of the core; the code itself where there is none.
    pub(super) fn code(&self, kind: &str, code: impl Serialize) -> String {
        let code = code_of(code);
        self.codes[kind][&code].as_str().map_or(code, str::to_owned)
    }

    /// The same on settings.
    pub(super) fn setting(&self, kind: &str, code: impl Serialize) -> String {
        let code = code_of(code);
        self.settings[kind][&code].as_str().map_or(code, str::to_owned)
    }

    /// The same on crontabs.
    pub(super) fn crontab(&self, kind: &str, code: impl Serialize) -> String {
        let code = code_of(code);
        self.crontabs[kind][&code].as_str().map_or(code, str::to_owned)
    }

    /// A sentence on settings that belongs to no code.
    pub(super) fn setting_text(&self, name: &str) -> &str {
        self.settings[name].as_str().unwrap_or_default()
    }

    pub(super) fn question(&self, question: Question) -> String {
        // The page has labelled answers. Here "yes" is `--effect-known`, so the question must ask for the safe case.
        if question == Question::Effect {
            return self.said("effect_question").to_owned();
        }
        let code = code_of(question);
        self.codes["question"][&code]["ask"].as_str().map_or(code, str::to_owned)
    }

    pub(super) fn gate(&self, gate: impl Serialize) -> String {
        let code = code_of(gate);
        self.own.gates.get(&code).cloned().unwrap_or(code)
    }

    /// One of the short words.
    pub(super) fn said<'a>(&'a self, name: &'a str) -> &'a str {
        self.own.said.get(name).map_or(name, String::as_str)
    }

    /// The same, about something.
    pub(super) fn about(&self, name: &str, what: impl fmt::Display) -> String {
        self.said(name).replace("{}", &what.to_string())
    }
}

impl super::Output {
    pub(super) fn said(text: String, status: u8) -> Self {
        Self { text: text.into_bytes(), complaint: String::new(), status }
    }
}

/// How JSON names a value of an enum without data.
pub(super) fn code_of(value: impl Serialize) -> String {
    match serde_json::to_value(value) {
        Ok(Value::String(code)) => code,
        other => other.map(|it| it.to_string()).unwrap_or_default(),
    }
}

/// A value that JSON names so; `None` where it has none of this name.
pub(super) fn named<T: for<'de> Deserialize<'de>>(code: &str) -> Option<T> {
    serde_json::from_value(Value::String(code.to_owned())).ok()
}

/// `text` or `base64`.
pub(super) fn encoding(code: &str) -> Option<BodyEncoding> {
    named(code)
}

#[cfg(test)]
mod tests {
    use super::{LANGUAGES, Words};

    #[test]
    fn each_language_says_the_same() {
        let names = |language: &str| {
            let own = Words::of(Some(language)).own;
            let tables = [
                own.faults,
                own.gates,
                own.verdicts,
                own.bases,
                own.said,
                own.fields,
                own.wrong,
                own.refusals,
            ];
            let options = |help: &str| {
                let words = help.split([' ', ',', '\n', '=']).filter(|it| it.starts_with("--"));
                words.map(str::to_owned).collect::<Vec<_>>()
            };
            let places = |(name, text): (&String, &String)| (name.clone(), text.matches("{}").count());
            let texts: Vec<Vec<_>> = tables.iter().map(|table| table.iter().map(places).collect()).collect();
            (texts, [own.help, own.letters, own.crontab, own.settings].map(|help| options(&help)))
        };
        for (language, ..) in LANGUAGES {
            assert_eq!(names(language), names("en"), "{language}");
        }
    }
}
