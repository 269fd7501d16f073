//! Helpers shared by the tests of all exercise types: loads the exercise files, and checks their solutions and text.
#![expect(
    clippy::disallowed_methods,
    reason = "the levels are read from disk, so that a new file is tested too"
)]

use exercises::{Code, Distractor, Exercise, Submission, Verdict};
use serde::de::DeserializeOwned;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// The key prefix of feedback that the page shows as guidance, not as a mistake.
pub(crate) const GUIDANCE: &str = "next:";

pub(crate) fn web(place: &str) -> PathBuf {
    // The tests of stored codes include this file from another package.
    let mut folders = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().map(|folder| folder.join("web"));
    folders.find(|folder| folder.is_dir()).unwrap().join(place)
}

/// Loads every exercise in a folder of `web/levels`, with its name: the file name without the leading number.
pub(crate) fn all<Level: DeserializeOwned>(folder: &str) -> Vec<(String, Level)> {
    let entries = std::fs::read_dir(web("levels").join(folder)).unwrap();
    let paths = entries.map(|entry| entry.unwrap().path());
    let mut files: Vec<PathBuf> =
        paths.filter(|path| path.extension().is_some_and(|it| it == "json")).collect();
    files.sort();
    let read = |path: &PathBuf| {
        let name = path.file_stem().unwrap().to_str().unwrap();
        let (_, name) = name.split_once('-').unwrap_or_else(|| panic!("{name}: NN-name.json"));
        let text = std::fs::read_to_string(path).unwrap();
        let level = serde_json::from_str(&text).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        (name.to_owned(), level)
    };
    files.iter().map(read).collect()
}

pub(crate) fn submission(steps: &str, said: &str) -> Submission {
    Submission { steps: steps.to_owned(), said: said.to_owned() }
}

/// Asserts that each reference solution passes at par, and that its completion code verifies.
pub(crate) fn assert_solutions_pass_at_par<Level: Exercise>(levels: &[(String, Level)]) {
    for (name, level) in levels {
        let criteria = level.criteria();
        let assessment = level.assess(criteria.solution);
        assert!(assessment.passed, "{name}: {:?}", assessment.goals);
        assert_eq!(assessment.used, criteria.par, "{name}");
        let submission = criteria.solution.clone();
        let code = Code { level: name.clone(), version: criteria.version, submission };
        assert_eq!(Code::read(&code.write()).unwrap().verdict(Some(level)), Verdict::Right, "{name}");
    }
}

/// Asserts that each distractor's example fails and gets that distractor's explanation.
pub(crate) fn assert_wrong_answers_are_explained<Level: Exercise>(levels: &[(String, Level)]) {
    for (name, level) in levels {
        let distractors = level.criteria().distractors;
        assert!(!distractors.is_empty(), "{name}");
        for distractor in distractors {
            let assessment = level.assess(&distractor.example);
            assert!(!assessment.passed, "{name}: {}", distractor.key);
            assert_eq!(assessment.distractor.as_ref(), Some(&distractor.key), "{name}");
        }
    }
}

/// The text that an exercise must have: the number of hints, and the keys of each JSON object such as `wrong`.
pub(crate) struct ExpectedText<'a> {
    name: &'a str,
    hints: u32,
    keys: Vec<(&'a str, BTreeSet<&'a str>)>,
}

impl<'a> ExpectedText<'a> {
    /// `more` lists the JSON objects other than `wrong`, each with the keys that it must have.
    pub(crate) fn new<Goal>(
        name: &'a str,
        hints: u32,
        wrong: &'a [Distractor<Goal>],
        more: &[(&'a str, &'a [String])],
    ) -> Self {
        let mut keys = vec![("wrong", wrong.iter().map(|it| it.key.trim_start_matches(GUIDANCE)).collect())];
        keys.extend(more.iter().map(|(member, names)| (*member, names.iter().map(String::as_str).collect())));
        ExpectedText { name, hints, keys }
    }
}

/// Asserts that each exercise has its text in both languages, and that no text is unused. `lab` is the text's folder.
pub(crate) fn assert_text_is_complete(lab: &str, levels: &[ExpectedText]) {
    let filled = |value: &serde_json::Value| value.as_str().is_some_and(|text| !text.trim().is_empty());
    for language in ["en", "th"] {
        let path = web("src/exercises").join(lab).join(format!("stories.{language}.json"));
        let texts: serde_json::Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
        let texts = texts.as_object().unwrap();
        for ExpectedText { name, hints, keys } in levels {
            let words = texts.get(*name).unwrap_or_else(|| panic!("{language}: {name}"));
            for key in ["title", "story", "done"] {
                assert!(filled(&words[key]), "{language}: {name}.{key}");
            }
            let hint_texts = words["hints"].as_array().unwrap();
            assert_eq!(hint_texts.len(), *hints as usize, "{language}: {name}.hints");
            assert!(hint_texts.iter().all(filled), "{language}: {name}.hints");
            for (member, keys) in keys {
                let words =
                    words[*member].as_object().unwrap_or_else(|| panic!("{language}: {name}.{member}"));
                assert!(words.values().all(filled), "{language}: {name}.{member}");
                assert_eq!(
                    words.keys().map(String::as_str).collect::<BTreeSet<_>>(),
                    *keys,
                    "{language}: {name}.{member}"
                );
            }
        }
        assert_eq!(texts.len(), levels.len(), "{language}: text for an exercise that does not exist");
    }
}
