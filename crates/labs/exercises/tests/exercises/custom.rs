//! Custom exercises: which are rejected and at which field, and which completion codes they accept.

use crate::level_files::{all, submission, web};
use exercises::custom::{CustomExercise, MAX_BYTES};
use exercises::{Code, Graded, Level, Verdict, roster};
use serde_json::{Value, json};

const EMAIL: &str = include_str!("../email-redrive.json");

fn email() -> Value {
    serde_json::from_str(EMAIL).unwrap()
}

#[expect(clippy::disallowed_methods, reason = "the course's own text is the fixture")]
fn course_exercise(name: &str) -> Value {
    let text = |language| {
        let path = web(&format!("src/exercises/dlq/stories.{language}.json"));
        serde_json::from_str::<Value>(&std::fs::read_to_string(path).unwrap()).unwrap()[name].take()
    };
    let (_, file) = all::<Value>("").into_iter().find(|(other, _)| other == name).unwrap();
    edited(file, &json!({ "/format": 1, "/name": name, "/text": { "en": text("en"), "th": text("th") } }))
}

/// Sets the value at each JSON pointer; `null` removes it.
fn edited(mut exercise: Value, edits: &Value) -> Value {
    for (pointer, value) in edits.as_object().unwrap() {
        let (parent, key) = pointer.rsplit_once('/').unwrap();
        match exercise.pointer_mut(parent).unwrap() {
            Value::Array(items) => items[key.parse::<usize>().unwrap()] = value.clone(),
            Value::Object(fields) if value.is_null() => _ = fields.remove(key).unwrap(),
            object => object[key] = value.clone(),
        }
    }
    exercise
}

fn load(exercise: &Value) -> CustomExercise {
    CustomExercise::load(exercise.to_string().as_bytes()).unwrap_or_else(|error| panic!("{error}"))
}

fn code(name: &str, version: u32, steps: &str) -> String {
    Code { level: name.into(), version, submission: submission(steps, "") }.write()
}

fn verdict(code: &str, name: &str, exercise: &impl Graded) -> Verdict {
    roster(code, &|named| (named == name).then_some(exercise)).unwrap()[0].verdict
}

#[test]
fn every_course_exercise_loads_and_is_read_as_serde_json_reads_it() {
    for ((name, file), (_, level)) in all::<Value>("").into_iter().zip(all::<Level>("")) {
        assert_eq!(Level::from_json(file.to_string().as_bytes()).as_ref(), Ok(&level), "{name}");
        let exercise = load(&course_exercise(&name));
        assert_eq!(exercise.solved(&level.solution), Some(level.par), "{name}");
    }
}

#[test]
fn strings_with_json_punctuation_are_read_exactly() {
    let body = "\"\\\\\",:{[}]\u{1}\u{8}\u{c}\n\r\t/ก🙏\\";
    let file = edited(all::<Value>("").swap_remove(0).1, &json!({ "/start": { "body": body, "steps": "" } }));
    assert_eq!(Level::from_json(file.to_string().as_bytes()).unwrap().start.body.as_deref(), Some(body));
}

#[test]
fn a_scenario_sets_the_message_the_rules_and_the_start() {
    let exercise = load(&email());
    assert_eq!(Some(exercise.home()), email()["scenario"].as_str().unwrap().split('#').nth(1));
    assert_eq!(exercise.par(), 5);
    // The scenario allows two receives, not the course's three. Consuming the redriven message adds one.
    load(&edited(email(), &json!({ "/goal/1": { "count": { "total_receives": 3 } } })));
    // The TTL is 30, not the course's 12.
    let timed = load(&edited(
        email(),
        &json!({ "/allowed": ["supported", "approval", "remediation", "redrive", "consume", "clock"] }),
    ));
    assert_eq!(timed.solved(&submission("n29~s1-2~a~f~d~k", "")), Some(6));
    assert_eq!(timed.solved(&submission("n30~s1-2~a~f~d~k", "")), None);
    // A link that was shared after Undo starts at its position.
    let undone = email()["scenario"].as_str().unwrap().replace(".c...", ".c~a~f.1.hp.");
    assert_eq!(load(&edited(email(), &json!({ "/scenario": undone }))).home(), exercise.home());
}

#[test]
fn an_error_names_the_field() {
    let twenty_one = vec![json!({ "ends": "SUCCEEDED" }); 21];
    let before_start = email()["scenario"].as_str().unwrap().replace(".c...", ".o...");
    let cases = json!([
        [{ "/format": 2, "/later": true }, "format format"],
        [{ "/format": null }, "format format"],
        [{ "/goals": [] }, "goals unknown"],
        [{ "/goal": null }, "goal missing"],
        [{ "/goal": [] }, "goal missing"],
        [{ "/goal": twenty_one }, "goal too_large"],
        [{ "/goal": { "ends": "SUCCEEDED" } }, "goal not_list"],
        [{ "/goal/1": { "ends": 3 } }, "goal[1].ends not_text"],
        [{ "/goal/1": { "ends": "SUCCESS" } }, "goal[1].ends unknown"],
        [{ "/goal/1": { "ends": "RETRY:expired" } }, "goal[1].ends unknown"],
        [{ "/goal/1": { "ends": "QUARANTINED" } }, "goal[1].ends unmet"],
        [{ "/goal/1": { "end": "HELD" } }, "goal[1].end unknown"],
        [{ "/goal/1": "ends" }, "goal[1] shape"],
        [{ "/goal/1": { "keeps": true } }, "goal[1].keeps shape"],
        [{ "/goal/1/ends": "SUCCEEDED" }, "goal[1] shape"],
        [{ "/goal/1": { "said": [0, "RETRY", 1] } }, "goal[1].said shape"],
        [{ "/goal/1": { "count": { "redrives": -1 } } }, "goal[1].count.redrives not_number"],
        [{ "/goal/1/never/answer": "HELD:expird" }, "goal[1].never.answer unknown"],
        [{ "/goal/1/never/answer": "HOLD" }, "goal[1].never.answer unknown"],
        [{ "/goal/1/never/stopping": ["age", "ttl"] }, "goal[1].never.stopping[1] unknown"],
        [{ "/goal/0": { "never": { "control": "clock" } } }, "goal trivial"],
        [{ "/goal/1": "predicted" }, "predict said"],
        [{ "/goal/1": "predicted", "/solution/said": "REDRIVEN~SUCCEEDED" }, "predict said"],
        [{ "/goal/1": "predicted", "/predict": true }, "solution.said said"],
        [{ "/name": "a.b" }, "name name"],
        [{ "/name": "" }, "name name"],
        [{ "/version": "1" }, "version not_number"],
        [{ "/hints": 1.5 }, "hints not_number"],
        [{ "/predict": "true" }, "predict not_boolean"],
        [{ "/kind": "quiz" }, "kind unknown"],
        [{ "/par": 6 }, "par par"],
        [{ "/trace": "d" }, "trace unsupported"],
        [{ "/start": { "steps": "c" } }, "start unsupported"],
        [{ "/scenario": "1.flow....redrive" }, "scenario link"],
        [{ "/scenario": "1.lifecycle.a~a" }, "scenario link"],
        [{ "/scenario": null, "/start": { "body": "[]" } }, "start.body shape"],
        [{ "/scenario": null, "/start": { "rules": "p0" } }, "start.rules shape"],
        [{ "/scenario": null, "/start": { "steps": "a~a" } }, "start.steps link"],
        [{ "/allowed/1": "approve" }, "allowed[1] unknown"],
        [{ "/allowed/1": "state" }, "allowed state"],
        [{ "/allowed/1": "clock" }, "solution.steps not_allowed"],
        [{ "/solution": "s1-2" }, "solution not_object"],
        [{ "/solution/steps": "z" }, "solution.steps link"],
        [{ "/solution/steps": "1.lifecycle.c~s1-2~a~f~d~k" }, "solution.steps other_start"],
        [{ "/solution/steps": before_start }, "solution.steps other_start"],
        [{ "/distractors/0/example": null }, "distractors[0].example missing"],
        [{ "/distractors/0/example/steps": "a" }, "distractors[0].example example"],
        [{ "/distractors/0/key": "late" }, "text.en.wrong.late missing"],
        [{ "/text/en/wrong/late": "Too late." }, "text.en.wrong.late unused"],
        [{ "/text/th": { "title": "a", "story": "a", "done": "a", "goals": ["a", "b"], "hints": [] } }, "text.th.hints count"],
        [{ "/text/en/goals": ["One"] }, "text.en.goals count"],
        [{ "/text/en/hints/0": ["Nested"] }, "text.en.hints[0] not_text"],
        [{ "/text/en/title": " " }, "text.en.title missing"],
        [{ "/text/en/title": "ก".repeat(121) }, "text.en.title too_long"],
        [{ "/text/en/lang": "th" }, "text.en.lang unknown"],
        [{ "/text/th": {} }, "text.th.title missing"],
        [{ "/text/de": {} }, "text.de unknown"],
        [{ "/text": {} }, "text missing"]
    ]);
    for case in cases.as_array().unwrap() {
        assert_eq!(refusal(edited(email(), &case[0]).to_string().as_bytes()), case[1], "{}", case[0]);
    }
}

#[test]
fn an_exercise_that_the_page_cannot_solve_is_refused() {
    let body_with_id = r#"{"schema_version":2,"id":"video-review-17"}"#;
    let cases = json!([
        ["hold-note", { "/start/body": body_with_id }, "solution note"],
        ["hold-note", { "/solution/said": "expired" }, "solution note"],
        ["foretell", { "/goal/0": { "ends": "HELD" } }, "goal trivial"],
        ["foretell", { "/trace": "o~z" }, "trace shape"],
        ["foretell", { "/trace": "be30~o" }, "trace unsupported"],
        ["repair-rules", { "/start/rules": "p30-10-120~r2" }, "start unsupported"],
        ["repair-rules", { "/start/rules": "p3-1-12~r2" }, "solution.said unsupported"],
        ["repair-rules", { "/start/rules": "p3-1-12~r4" }, "goal trivial"]
    ]);
    for case in cases.as_array().unwrap() {
        let exercise = edited(course_exercise(case[0].as_str().unwrap()), &case[1]);
        assert_eq!(refusal(exercise.to_string().as_bytes()), case[2], "{}", case[1]);
    }
}

/// The field and the code of the load error. Also asserts that the page has a message for the code.
fn refusal(source: &[u8]) -> String {
    let error = CustomExercise::load(source).map(|exercise| exercise.id().to_owned()).unwrap_err();
    let words = include_str!("../../../../../web/src/exercises/dlq/custom/words.en.ts");
    assert!(words.contains(&format!("    {}: (", error.code())), "{error}");
    format!("{} {}", error.field(), error.code())
}

#[test]
fn malformed_or_oversized_input_is_rejected() {
    assert_eq!(refusal(b"[]"), " not_object");
    assert_eq!(refusal(b"\xff"), " not_json");
    assert_eq!(refusal(&vec![b'['; MAX_BYTES]), " not_json");
    assert_eq!(refusal(format!("{EMAIL}{}", " ".repeat(MAX_BYTES)).as_bytes()), " too_large");
    assert_eq!(CustomExercise::load(b"{\n  \"format\": 1,\n}").unwrap_err().detail(), "3:1");
    assert!(CustomExercise::load(format!("\u{feff}{EMAIL}").as_bytes()).is_ok());
}

#[test]
fn the_id_depends_on_the_rules_and_not_on_the_text() {
    let id = |edits: Value| load(&edited(email(), &edits)).id().to_owned();
    // Students' completion codes contain this ID, so it must not change.
    let stored = "custom-email-redrive-d9999b7232d0";
    assert_eq!(id(json!({})), stored);
    let scenario = email()["scenario"].as_str().unwrap().to_owned();
    for same in [
        json!({ "/text/en/title": "Another", "/par": 4, "/untold": true, "/predict": false }),
        json!({ "/allowed/0": "consume", "/allowed/4": "supported", "/solution/steps": "a~f~s2~d~k" }),
        json!({ "/scenario": scenario.split('#').nth(1).unwrap().rsplit_once('.').unwrap().0 }),
    ] {
        assert_eq!(id(same), stored);
    }
    let under = |from, to| {
        let scenario = scenario.replace(from, to);
        id(
            json!({ "/scenario": scenario, "/solution/steps": "s1-2~a~f~d~k", "/distractors/0/example/steps": "d" }),
        )
    };
    let ids = std::collections::BTreeSet::from([
        stored.to_owned(),
        under("p2-1-30", "p2-1-31"),
        under("p2-1-30", "p2-1-30~r8"),
        under(".c...", ".c~t..."),
        under("iZW1haWwtNDE", "iZW1haWwtNDI"),
        id(json!({ "/predict": true })),
        id(json!({ "/goal/1/never/answer": "HELD:unfixed" })),
        id(json!({ "/allowed": ["supported", "approval", "remediation", "redrive", "consume", "clock"] })),
    ]);
    assert_eq!(ids.len(), 8);
}

#[test]
fn codes_count_only_for_their_own_exercise() {
    let (name, built_in) = all::<Level>("").swap_remove(0);
    let copy = load(&course_exercise(&name));
    let (own, course) = (code(copy.id(), 1, "c"), code(&name, 1, "c"));
    assert_eq!(verdict(&own, copy.id(), &copy), Verdict::Right);
    assert_eq!(verdict(&course, &name, &built_in), Verdict::Right);
    assert_eq!(verdict(&own, &name, &built_in), Verdict::UnknownLevel);
    assert_eq!(verdict(&course, copy.id(), &copy), Verdict::UnknownLevel);
    assert_eq!(verdict(&code(copy.id(), 1, "o"), copy.id(), &copy), Verdict::Wrong);
}

#[test]
fn the_earlier_versions_of_the_course_do_not_apply() {
    // The course accepts these steps for version 1 of this exercise.
    let copy = load(&course_exercise("changed-later"));
    assert_eq!(verdict(&code(copy.id(), 1, "x~k"), copy.id(), &copy), Verdict::OtherVersion);
}
