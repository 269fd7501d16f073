//! The completion codes of the incident drills.

use exercises::drills::{self, verify};
use exercises::{Code, Submission, Verdict};
use incident::{DRILLS, DrillId, Run, Strategy, VERSION_1_DRILLS, Variant};

const PAYMENTS: u32 = 7;

fn passed() -> Run {
    Run::play(Variant::new(DrillId::Payments, PAYMENTS), Strategy::Reference)
}

fn verdict(code: &str) -> Verdict {
    verify(code).unwrap()[0].verdict
}

#[test]
fn a_pass_gives_a_short_code_that_names_its_variant_and_verifies() {
    for (drill, seed) in VERSION_1_DRILLS.iter().flat_map(|drill| (0..30).map(move |seed| (*drill, seed))) {
        let run = Run::play(Variant::new(drill, seed), Strategy::Reference);
        let code = drills::code(&run).unwrap();
        assert!(code.len() < 1_000, "{code}");
        assert_eq!(Code::read(&code).unwrap().submission.said, seed.to_string());
        let row = verify(&format!("Malee, {code}")).unwrap().remove(0);
        assert_eq!((row.name.as_str(), row.level.as_str()), ("Malee", drill.name()));
        assert_eq!((row.verdict, row.used), (Verdict::Right, Some(run.console().elapsed())), "{code}");
    }
}

#[test]
fn a_version_2_code_counts_only_for_its_own_drill_and_version() {
    for (drill, seed) in DRILLS.iter().flat_map(|drill| (0..3).map(move |seed| (*drill, seed))) {
        let variant = Variant::new(drill, seed);
        let mut run = Run::play(variant, Strategy::Reference);
        let text = drills::code(&run).unwrap();
        let row = verify(&text).unwrap().remove(0);
        assert_eq!((row.level.as_str(), row.verdict), (drill.name(), Verdict::Right), "{text}");
        let mut code = Code::read(&text).unwrap();
        assert_eq!(verdict(&Code { version: 1, ..code.clone() }.write()), Verdict::OtherVersion);
        let renamed = Code { level: "payments".to_owned(), version: 1, ..code.clone() };
        assert_eq!(verdict(&renamed.write()), Verdict::Wrong, "{text}");
        code.submission.steps = Run::play(variant, Strategy::RedriveEverything).steps().unwrap();
        assert_eq!(verdict(&code.write()), Verdict::Wrong, "{text}");
        run.mark_as_practice();
        assert_eq!(drills::code(&run), None);
    }
}

#[test]
fn an_open_failed_or_practice_run_has_no_code() {
    let variant = passed().variant();
    let mut practice = passed();
    practice.mark_as_practice();
    let failed = [Strategy::RedriveEverything, Strategy::HoldEverything].map(|it| Run::play(variant, it));
    for run in failed.iter().chain([&Run::new(variant), &practice]) {
        assert_eq!(drills::code(run), None, "{:?}", run.link());
    }
}

#[test]
fn a_code_with_a_valid_checksum_still_has_to_pass() {
    let text = drills::code(&passed()).unwrap();
    let code = Code::read(&text).unwrap();
    let with = |steps: &str, variant: &str| {
        let submission = Submission { steps: steps.to_owned(), said: variant.to_owned() };
        Code { submission, ..code.clone() }.write()
    };
    let steps = &code.submission.steps;
    let failed = Run::play(passed().variant(), Strategy::RedriveEverything).steps().unwrap();
    let unfinished = steps.rsplit_once("~r").unwrap().0;
    for (steps, variant) in [
        (steps.as_str(), "8"),
        (steps, ""),
        (steps, "x"),
        (&failed, "7"),
        (unfinished, "7"),
        ("", "7"),
        ("?", "7"),
    ] {
        assert_eq!(verdict(&with(steps, variant)), Verdict::Wrong, "{steps} on variant {variant}");
    }
    assert_eq!(verdict(&text.replace(".7.", ".8.")), Verdict::Altered);
    assert_eq!(verdict(&Code { version: 2, ..code.clone() }.write()), Verdict::OtherVersion);
    assert_eq!(verdict("dlq1.first-contact.1.c..tnD23tc"), Verdict::UnknownLevel);
}

#[test]
fn no_exercise_of_another_set_has_the_name_of_a_drill() {
    for folder in ["", "crash", "flow", "patterns", "schedule", "walls"] {
        for (name, _) in crate::level_files::all::<serde_json::Value>(folder) {
            assert_eq!(DrillId::parse(&name), None, "in web/levels/{folder}");
        }
    }
}
