//! Every stored completion code still verifies: on its own, in a browser's storage, in SCORM data and in a progress file.

use crate::level_files;
use exercises::cases::AnswerKey;
use exercises::custom::CustomExercise;
use exercises::patterns::PatternExercise;
use exercises::{Graded, Row, Verdict, drills, roster};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// The codes that a sample has for one exercise set.
struct CodeList {
    /// The set's lab ID.
    set: String,
    /// One code on each line.
    codes: String,
}

/// A file in `tests/stored` whose codes are listed by exercise set.
struct Sample {
    file: &'static str,
    read: fn(&str) -> Vec<CodeList>,
    lists: usize,
    codes: usize,
}

const SAMPLES: [Sample; 5] = [
    Sample { file: "completion-codes/1/every-exercise.json", read: lists_by_set, lists: 5, codes: 45 },
    Sample { file: "completion-codes/1/earned-in-pages.json", read: lists_by_set, lists: 5, codes: 6 },
    Sample { file: "browser-storage/mixed/solved-exercises.json", read: lists_by_key, lists: 4, codes: 12 },
    Sample {
        file: "browser-storage/mixed/note-and-checklist.json",
        read: lists_in_storage,
        lists: 5,
        codes: 5,
    },
    Sample { file: "scorm-data/1/five-sets.json", read: lists_in_scorm_data, lists: 7, codes: 47 },
];

#[test]
fn every_code_verifies_in_its_exercise_set() {
    for Sample { file, read, lists, codes } in SAMPLES {
        let found = read(&read_sample(file));
        assert_eq!(found.len(), lists, "{file}");
        let mut verified = 0;
        for list in &found {
            let rows = verify_list(list);
            assert_eq!(rows.len(), list.codes.lines().count(), "{file}: {}", list.set);
            for row in &rows {
                assert_eq!(row.verdict, Verdict::Right, "{file}: {}", row.code);
            }
            verified += rows.len();
        }
        assert_eq!(verified, codes, "{file}");
    }
}

#[test]
fn a_progress_file_and_the_storage_it_came_from_solve_the_same_exercises() {
    let expected = ["charge-timeout", "consumer-upgrade", "custom", "first-incident", "rebalance-batch"];
    assert_eq!(solved(&read_sample("progress-file/1/dlq-lab-progress.txt")), expected);
    let storage = local_storage(&read_sample("browser-storage/mixed/unfinished-work.json"));
    let values: Vec<_> = storage.into_values().collect();
    assert_eq!(solved(&values.join("\n")), expected);
}

fn read_sample(file: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("stored").join(file)).expect(file)
}

fn local_storage(json: &str) -> BTreeMap<String, String> {
    let mut areas: BTreeMap<String, BTreeMap<String, String>> = serde_json::from_str(json).unwrap();
    areas.remove("localStorage").unwrap()
}

/// Reads an object with an array of codes for each set.
fn lists_by_set(json: &str) -> Vec<CodeList> {
    let sets: BTreeMap<String, Vec<String>> = serde_json::from_str(json).unwrap();
    sets.into_iter().map(|(set, codes)| CodeList { set, codes: codes.join("\n") }).collect()
}

/// Reads an object with the value of each set's storage key.
fn lists_by_key(json: &str) -> Vec<CodeList> {
    let entries: BTreeMap<String, String> = serde_json::from_str(json).unwrap();
    entries.into_iter().map(list_of_entry).collect()
}

/// Reads the sets' keys from a browser's whole storage.
fn lists_in_storage(json: &str) -> Vec<CodeList> {
    local_storage(json).into_iter().filter(|(key, _)| key.ends_with("levels")).map(list_of_entry).collect()
}

fn list_of_entry((key, codes): (String, String)) -> CodeList {
    CodeList { set: key.strip_prefix("dlq-lab-").expect(&key).to_owned(), codes }
}

#[derive(Deserialize)]
struct ScormRecord {
    lab: String,
    suspend_data: String,
}

fn lists_in_scorm_data(json: &str) -> Vec<CodeList> {
    let records: Vec<ScormRecord> = serde_json::from_str(json).unwrap();
    records.into_iter().map(|record| CodeList { set: record.lab, codes: record.suspend_data }).collect()
}

fn verify_list(CodeList { set, codes }: &CodeList) -> Vec<Row> {
    match set.as_str() {
        "levels" => verify_in_folder::<exercises::Level>(codes, ""),
        "crash-levels" => verify_in_folder::<exercises::crash::Level>(codes, "crash"),
        "flow-levels" => verify_in_folder::<exercises::flow::Level>(codes, "flow"),
        "schedule-levels" => verify_in_folder::<exercises::schedule::Level>(codes, "schedule"),
        "walls-levels" => verify_in_folder::<exercises::walls::Level>(codes, "walls"),
        _ => panic!("{set}: no exercise set has this name"),
    }
}

/// `folder` is the exercises' folder under `web/levels`.
fn verify_in_folder<L: Graded + DeserializeOwned>(codes: &str, folder: &str) -> Vec<Row> {
    verify(codes, level_files::all::<L>(folder))
}

fn verify<L: Graded>(codes: &str, exercises: impl IntoIterator<Item = (String, L)>) -> Vec<Row> {
    let exercises: BTreeMap<_, _> = exercises.into_iter().collect();
    roster(codes, &|name| exercises.get(name)).unwrap()
}

#[derive(Deserialize)]
struct Case {
    key: AnswerKey,
}

/// The sorted names of the exercises that the codes in a text solve. The custom exercise is listed as `custom`, without its digest.
fn solved(codes: &str) -> Vec<String> {
    let custom = CustomExercise::load(read_sample("exercise-file/1/email-redrive.json").as_bytes()).unwrap();
    let id = custom.id().to_owned();
    let cases = level_files::all::<Case>("../cases").into_iter().map(|(name, case)| (name, case.key));
    let rows = [
        verify(codes, cases),
        verify_in_folder::<PatternExercise>(codes, "patterns"),
        verify(codes, [(id.clone(), custom)]),
        drills::verify(codes).unwrap(),
    ];
    let right = rows.into_iter().flatten().filter(|row| row.verdict == Verdict::Right);
    let mut names: Vec<_> = right.map(|row| row.level.replace(&id, "custom")).collect();
    names.sort();
    names
}
