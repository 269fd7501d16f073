//! Tests every lifecycle exercise in `web/levels`: its start, its solution, its wrong answers, its text, and that par is minimal.
//! Also tests completion codes: correct ones, altered ones, and those of other versions.

use crate::level_files::{
    self, ExpectedText, assert_solutions_pass_at_par, assert_text_is_complete,
    assert_wrong_answers_are_explained, submission,
};
use exercises::{
    Code, CodeFault, Control, Goal, Kind, Level, MAX_BYTES, MAX_LINES, NoteForm, RubricName, Submission,
    Taken, TooLarge, Verdict, roster,
};
use lifecycle::{
    Action, Approval, FINAL_GATES, Fixture, Lifecycle, Link, OperationId, REDRIVE_GATES, Remediation, Rules,
    SchemaSet, Session, SideEffect, World,
};
use machine::{Bounds, Check, Ended, Machine as _, Model, Transition};
use std::cell::RefCell;
use std::collections::BTreeMap;

/// Every lifecycle exercise, with its name.
fn all() -> Vec<(String, Level)> {
    level_files::all("")
}

fn level(name: &str) -> Level {
    all().into_iter().find(|(it, _)| it == name).unwrap().1
}

fn steps(steps: &str) -> Submission {
    submission(steps, "")
}

#[test]
fn there_are_at_least_ten_exercises_and_a_parse_error_has_its_line() {
    assert!(all().len() >= 10);
    let error = serde_json::from_str::<Level>("{\n  \"version\": 1,\n  \"kinds\": \"play\"\n}").unwrap_err();
    assert_eq!(error.line(), 3);
}

#[test]
fn each_solution_passes_at_par() {
    assert_solutions_pass_at_par(&all());
}

#[test]
fn each_wrong_answer_fails_with_its_own_explanation() {
    assert_wrong_answers_are_explained(&all());
}

fn expected_text((name, level): &(String, Level)) -> ExpectedText<'_> {
    ExpectedText::new(name, level.hints, &level.distractors, &[])
}

#[test]
fn every_exercise_has_text_in_both_languages_and_no_text_is_unused() {
    assert_text_is_complete("dlq", &all().iter().map(expected_text).collect::<Vec<_>>());
}

/// An exercise as a model for the model checker. Its actions are the allowed controls, with every value that affects an outcome.
struct Play {
    level: Level,
    lab: Lifecycle,
    actions: Vec<Action>,
    /// Each visited state, with a flag per goal for whether an action on the path matched the goal's pattern.
    known: RefCell<Known>,
}

#[derive(Default)]
struct Known {
    all: Vec<(World, Vec<bool>)>,
    numbers: BTreeMap<String, u64>,
}

impl Play {
    fn new(level: &Level) -> Self {
        let lab = level.lab().unwrap();
        let mut session = Session::new(lab.clone());
        for action in level.begun().unwrap() {
            session.act(&action).unwrap();
        }
        let play = Play { level: level.clone(), lab, actions: actions(level), known: RefCell::default() };
        play.number(session.state().clone(), vec![false; level.goal.len()]);
        play
    }

    fn number(&self, mut world: World, seen: Vec<bool>) -> u64 {
        // The recorded gate evaluations are only for display, so they must not distinguish states.
        world.redrive_trial = None;
        world.consume_trial = None;
        let known = &mut *self.known.borrow_mut();
        let next = known.all.len() as u64;
        *known.numbers.entry(format!("{world:?}{seen:?}")).or_insert_with(|| {
            known.all.push((world, seen));
            next
        })
    }

    fn solved(&self, world: &World, seen: &[bool]) -> bool {
        // Predictions are not actions, so the search assumes that they are correct.
        let met = |(goal, seen): (&Goal, &bool)| *goal == Goal::Predicted || goal.met(*seen, world);
        self.level.goal.iter().zip(seen).all(met)
    }
}

impl Model for Play {
    type State = u64;
    const MARKS: usize = 1;
    const EDGES: usize = 0;

    fn initial(&self) -> u64 {
        0
    }

    fn actions(&self) -> u16 {
        u16::try_from(self.actions.len()).unwrap()
    }

    fn pack(&self, state: &u64) -> u64 {
        *state
    }

    fn unpack(&self, packed: u64) -> u64 {
        packed
    }

    fn step(&self, state: &u64, action: u16) -> Option<Transition<u64>> {
        let action = &self.actions[usize::from(action)];
        let (before, mut seen) = self.known.borrow().all[usize::try_from(*state).unwrap()].clone();
        let outcome = self.lab.apply(&before, action);
        if outcome.state == before {
            return None;
        }
        let taken = Taken { action: action.clone(), answer: outcome.answer, before };
        for (seen, goal) in seen.iter_mut().zip(&self.level.goal) {
            *seen |= goal.sees(&taken, &self.lab.rules);
        }
        let marks = u64::from(self.solved(&outcome.state, &seen));
        Some(Transition { to: self.number(outcome.state, seen), marks, edge: None })
    }
}

/// The actions that the allowed controls offer. The clock covers ticks 0 to 13, one past the course's TTL.
fn actions(level: &Level) -> Vec<Action> {
    let turns = |control: &Control| -> Vec<Fixture> {
        match control {
            Control::Clock => std::iter::once(Fixture::Tick).chain((0..=13).map(Fixture::Clock)).collect(),
            Control::Supported => {
                let of = |bits: u32| {
                    (1..=3).filter(move |version| bits >> version & 1 == 1).collect::<SchemaSet>()
                };
                (0..16).step_by(2).map(of).map(Fixture::Supported).collect()
            }
            Control::Effect => {
                vec![Fixture::SideEffect(SideEffect::Unknown), Fixture::SideEffect(SideEffect::None)]
            }
            Control::Body => vec![Fixture::ChangeOneByte, Fixture::RestoreBody],
            Control::OperationId => {
                vec![Fixture::OperationId(OperationId::new("other").unwrap()), Fixture::RestoreOperationId]
            }
            Control::Approval => {
                vec![Fixture::Approval(Approval::Granted), Fixture::Approval(Approval::Missing)]
            }
            Control::Remediation => {
                vec![Fixture::Remediation(Remediation::Fixed), Fixture::Remediation(Remediation::NotFixed)]
            }
            Control::Candidate | Control::State => {
                panic!("no level uses it yet: say here what it can be turned to")
            }
            Control::ReceiveOnce | Control::ReceiveCycle | Control::Redrive | Control::Consume => vec![],
        }
    };
    let of = |control: &Control| -> Vec<Action> {
        match control {
            Control::ReceiveOnce => vec![Action::ReceiveOnce],
            Control::ReceiveCycle => vec![Action::ReceiveCycle],
            Control::Redrive => vec![Action::Redrive],
            Control::Consume => vec![Action::Consume],
            _ => turns(control).into_iter().map(Action::Turn).collect(),
        }
    };
    level.allowed.iter().flat_map(of).collect()
}

#[test]
fn no_solution_is_shorter_than_par() {
    for (name, level) in all().iter().filter(|(_, level)| matches!(level.kind, Kind::Play | Kind::Note)) {
        // Hold is not a state machine action. The search uses a refused redrive instead, which is one step with the same reason.
        let mut searched = level.clone();
        for goal in &mut searched.goal {
            if let Goal::Ends(outcome) = goal {
                *outcome = outcome.replace("HOLD", "HELD");
            }
        }
        if level.allowed.is_empty() {
            searched.allowed.push(Control::Redrive);
        }
        let mut check = Check::new(Play::new(&searched), Bounds { depth: level.par, ..Bounds::default() });
        let ended = check.run(u64::MAX);
        assert!(matches!(ended, Ended::Done | Ended::Deep), "{name}");
        let witness = check.first(0).unwrap_or_else(|| panic!("{name}: no solution within par"));
        let path = check.path(witness);
        assert_eq!(path.len(), level.par as usize, "{name}: a shorter solution exists");
        // Grading must accept the path that the search found.
        let actions: Vec<_> =
            path.iter().map(|action| check.model().actions[usize::from(*action)].clone()).collect();
        let link = Link::to(actions).write().unwrap();
        let link = if searched == *level { link } else { [link.trim_end_matches('d'), "hold"].concat() };
        let found = Submission {
            steps: link.trim_start_matches("1.lifecycle.").to_owned(),
            said: level.solution.said.clone(),
        };
        assert!(level.grade(&found, None).passed, "{name}: {link}");
    }
}

#[test]
fn the_rules_cannot_be_fixed_with_fewer_toggles_than_par() {
    for (name, level) in all().iter().filter(|(_, level)| level.kind == Kind::Rules) {
        let start = level.start.rules.as_deref().unwrap();
        let fewer = variants(start, level.par - 1);
        assert!(fewer.len() > 10, "{name}");
        for said in fewer {
            let grade = level.grade(&Submission { steps: String::new(), said: said.clone() }, None);
            assert!(!grade.passed, "{name}: {said} fixes it with {} switches", grade.used);
            assert!(grade.outside.is_some() || !grade.broken.is_empty(), "{name}: {said}");
        }
    }
}

/// Every set of rules that differs from `rules` in at most `most` gates.
fn variants(rules: &str, most: u32) -> Vec<String> {
    let rules = Rules::read(rules).unwrap();
    let bits = |set: lifecycle::GateSet, gates: &[lifecycle::Gate]| -> u32 {
        (0..).zip(gates).filter(|(_, gate)| set.has(**gate)).map(|(place, _)| 1 << place).sum()
    };
    let start = bits(rules.redrive_off, &REDRIVE_GATES) | bits(rules.consume_off, &FINAL_GATES) << 8;
    let written = |off: u32| {
        let mark = |letter: char, from: u32, count: u32| {
            let digits: String = (0..count)
                .filter(|place| off >> (from + place) & 1 == 1)
                .map(|place| (place + 1).to_string())
                .collect();
            if digits.is_empty() { digits } else { format!("~{letter}{digits}") }
        };
        format!("p3-1-12{}{}", mark('r', 0, 8), mark('f', 8, 5))
    };
    (0..1 << 13).filter(|off: &u32| (off ^ start).count_ones() <= most).map(written).collect()
}

#[test]
fn a_submission_is_read_from_a_link_up_to_its_position() {
    let level = level("last-tick");
    let of = |link: &str| level.steps_of(&format!("1.lifecycle.{link}"));
    assert_eq!(of("c~s1-2~a~f").as_deref(), Some(""));
    // Actions after the link's position were undone, so they do not count.
    assert_eq!(of("c~s1-2~a~f~n11~d~t~k.6").as_deref(), Some("n11~d"));
    assert_eq!(of("c~s1-2~a~f~t~t~d..p").as_deref(), Some("t2~d"));
    // A position before the start, different starting steps, and an invalid link.
    for elsewhere in ["c~s1-2~a~f~d.3", "c~s1-2~f~a~d", "c~~"] {
        assert_eq!(of(elsewhere), None, "{elsewhere}");
    }
}

#[test]
fn disallowed_and_invalid_submissions_are_rejected() {
    let level = level("first-contact");
    let grade = level.grade(&steps("s1-2~c"), None);
    assert_eq!(grade.outside, Some(exercises::Outside::NotAllowed(Control::Supported)));
    // Steps that cannot be replayed from the start are rejected.
    for broken in ["c~c", "zz", "c.1", "<script>"] {
        assert_eq!(
            level.grade(&steps(broken), None).outside,
            Some(exercises::Outside::NotReplayed),
            "{broken}"
        );
    }
}

#[test]
fn a_hold_is_read_from_the_link_and_needs_a_message_in_the_dlq() {
    let exercise = level("hold-is-right");
    for (link, expected) in [
        ("..o", "hold"),
        ("~u..o", "u~hold"),
        ("~u..oe", "u~hold-happened"),
        ("~u..e", "u"),
        ("~u~d.5.o", "u~hold"),
    ] {
        assert_eq!(exercise.steps_of(&format!("3.lifecycle.c~s1-2~a~f{link}")).as_deref(), Some(expected));
    }
    for broken in ["u~d~hold", "d~u~hold", "hold~u", "u~hold~hold", "happened~hold"] {
        assert_eq!(
            exercise.grade(&steps(broken), None).outside,
            Some(exercises::Outside::NotReplayed),
            "{broken}"
        );
    }
    assert!(!exercise.grade(&steps("u"), None).passed);
    assert!(!level("first-contact").grade(&steps("c~hold"), None).passed);
}

#[test]
fn a_code_of_a_hold_exercise_is_graded_by_the_rules_of_its_version() {
    for (name, inputs, said, third) in [
        ("hold-is-right", "u", "", Verdict::OtherVersion),
        ("hold-note", "f~a", "unknown_effect", Verdict::Wrong),
    ] {
        let exercise = level(name);
        let verdicts = |last: &str| {
            [1, 2, 3].map(|version| {
                let submission = submission(&format!("{inputs}~{last}"), said);
                Code { level: name.into(), version, submission }.verdict(Some(&exercise))
            })
        };
        assert_eq!(verdicts("d"), [Verdict::Right, Verdict::Wrong, third], "{name}");
        assert_eq!(verdicts("hold"), [Verdict::Wrong, Verdict::Right, third], "{name}");
    }
}

#[test]
fn a_prefilled_note_passes_with_one_reason_and_one_set_of_evidence() {
    let level = level("hold-note");
    let codes = ["approval_required", "unfixed", "unknown_effect", "expired", "x"];
    let mut passed = Vec::new();
    for reason in codes.into_iter().chain([""]) {
        for bits in 0..1 << codes.len() {
            let ticked: Vec<_> =
                (0..codes.len()).filter(|at| bits >> at & 1 == 1).map(|at| codes[at]).collect();
            let grade = level.grade_with_reason(&submission("hold", &ticked.join("~")), reason);
            passed.extend(grade.passed.then_some((reason, ticked)));
        }
    }
    assert_eq!(passed, [("unknown_effect", vec!["unknown_effect", "expired"])]);
}

fn right_note() -> NoteForm {
    NoteForm {
        operation_id: "video-review-17".into(),
        body_hash: "29ccf525a210".into(),
        reason: "unknown_effect".into(),
        receives: "3".into(),
        consumer: "{1}".into(),
        remediation: "consumer 2.4 reads schema 2".into(),
        decided_by: "on call".into(),
        redrives_left: "1".into(),
        remarks: "ask the review service for this operation".into(),
    }
}

#[test]
fn a_note_must_match_the_record_and_leak_no_body_value() {
    let level = level("hold-note");
    assert!(level.grade(&level.solution, Some(&right_note())).passed);
    let missed = |change: fn(&mut NoteForm)| {
        let mut note = right_note();
        change(&mut note);
        let grade = level.grade(&level.solution, Some(&note));
        assert!(!grade.passed);
        let missed = grade.rubric.iter().filter(|point| !point.met).map(|point| point.name);
        missed.collect::<Vec<_>>()
    };
    assert_eq!(missed(|note| note.operation_id = "trace-demo-17".into()), [RubricName::OperationId]);
    assert_eq!(missed(|note| note.body_hash = "29ccf5".into()), [RubricName::BodyHash]);
    assert_eq!(missed(|note| note.reason = "expired".into()), [RubricName::Reason]);
    assert_eq!(missed(|note| note.receives = "4".into()), [RubricName::Receives]);
    assert_eq!(missed(|note| note.consumer = "1, 2".into()), [RubricName::Consumer]);
    assert_eq!(missed(|note| note.remediation = " ".into()), [RubricName::Remediation]);
    assert_eq!(missed(|note| note.decided_by = String::new()), [RubricName::DecidedBy]);
    assert_eq!(missed(|note| note.redrives_left = "0".into()), [RubricName::RedrivesLeft]);
    assert_eq!(missed(|note| note.remarks = "the video V-17 is late".into()), [RubricName::NoBodyValue]);
    let other = Submission { said: "unknown_effect".into(), ..level.solution.clone() };
    assert!(!level.grade(&other, Some(&right_note())).passed);
}

fn code(name: &str, level: &Level) -> Code {
    Code { level: name.to_owned(), version: level.version, submission: level.solution.clone() }
}

#[test]
fn each_exercise_has_a_short_code_that_verifies() {
    for (name, level) in all() {
        let code = code(&name, &level);
        let text = code.write();
        assert!(text.len() < 120, "{text}");
        let read = Code::read(&text).unwrap();
        assert_eq!(read, code);
        assert_eq!(read.verdict(Some(&level)), Verdict::Right, "{name}");
        assert_eq!(read.verdict(None::<&Level>), Verdict::UnknownLevel);
        let older = Code { version: 0, ..code.clone() };
        assert_eq!(Code::read(&older.write()).unwrap().verdict(Some(&level)), Verdict::OtherVersion);
        let wrong = Code { submission: level.distractors[0].example.clone(), ..code };
        assert_eq!(Code::read(&wrong.write()).unwrap().verdict(Some(&level)), Verdict::Wrong);
    }
}

#[test]
fn randomly_damaged_codes_never_parse() {
    let levels = all();
    let texts: Vec<String> = levels.iter().map(|(name, level)| code(name, level).write()).collect();
    let mut seed = 0x2545_F491_4F6C_DD1D_u64;
    let mut random = |below: usize| {
        seed ^= seed << 13;
        seed ^= seed >> 7;
        seed ^= seed << 17;
        usize::try_from(seed >> 33).unwrap() % below
    };
    let letters: Vec<char> =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_~.: ".chars().collect();
    let mut altered = 0;
    for round in 0..10_000 {
        let whole = &texts[round % texts.len()];
        let mut damaged: Vec<char> = whole.chars().collect();
        for _ in 0..=random(3) {
            let place = random(damaged.len());
            match random(4) {
                0 => damaged[place] = letters[random(letters.len())],
                1 => damaged.insert(place, letters[random(letters.len())]),
                2 if damaged.len() > 1 => drop(damaged.remove(place)),
                _ => damaged.truncate(place.max(1)),
            }
        }
        let damaged: String = damaged.into_iter().collect();
        if damaged == *whole {
            continue;
        }
        match Code::read(&damaged) {
            Err(CodeFault::NoCode | CodeFault::Altered) => altered += 1,
            Ok(code) => panic!("{damaged} was read as {code:?}"),
        }
    }
    assert!(altered > 9_000, "{altered}");
}

#[test]
fn a_code_with_a_valid_checksum_passes_only_if_its_steps_do() {
    // Anyone can compute a valid checksum, so the verdict must come from the replay.
    let level = level("last-tick");
    let remade = |steps: &str| {
        let submission = Submission { steps: steps.to_owned(), said: String::new() };
        let text = Code { level: "last-tick".into(), version: level.version, submission }.write();
        Code::read(&text).unwrap().verdict(Some(&level))
    };
    assert_eq!(remade("n11~d~n12~k"), Verdict::Right);
    assert_eq!(remade("n11~d~n13~k"), Verdict::Right);
    assert_eq!(remade("n12~d~n13~k"), Verdict::Wrong);
}

#[test]
fn the_roster_reports_a_verdict_for_every_non_empty_line() {
    let levels = all();
    let find = |name: &str| levels.iter().find(|(it, _)| it == name).map(|(_, level)| level);
    let first = find("first-contact").unwrap();
    let right = code("first-contact", first);
    let text = format!(
        "Malee, {}\n\n{} ; Anan\n\"Krit\",\"{}\"\nold {}\nwho? {}\nhello\n<b>x</b> dlq1.first-contact.1.c..short",
        right.write(),
        Code { submission: steps("o"), ..right.clone() }.write(),
        right.write().replace("contact.1", "contact.9"),
        Code { version: 9, ..right.clone() }.write(),
        Code { level: "gone".into(), ..right }.write(),
    );
    let rows = roster(&text, &find).unwrap();
    let reported: Vec<_> =
        rows.iter().map(|row| (row.line, row.name.as_str(), row.verdict, row.used)).collect();
    assert_eq!(
        reported,
        [
            (1, "Malee", Verdict::Right, Some(1)),
            (3, "Anan", Verdict::Wrong, None),
            (4, "Krit", Verdict::Altered, None),
            (5, "old", Verdict::OtherVersion, None),
            (6, "who?", Verdict::UnknownLevel, None),
            (7, "hello", Verdict::NoCode, None),
            (8, "<b>x</b>", Verdict::Altered, None),
        ]
    );
}

#[test]
fn the_roster_verifies_every_line_up_to_its_limit_and_refuses_a_larger_list() {
    let levels = all();
    let find = |name: &str| levels.iter().find(|(it, _)| it == name).map(|(_, level)| level);
    let right = code("first-contact", find("first-contact").unwrap()).write();
    let longest = format!("{}{}Malee {right}\n", "x\n".repeat(2_100), "\n".repeat(MAX_LINES - 2_101));
    let rows = roster(&longest, &find).unwrap();
    assert_eq!((rows.len(), &*rows[2_100].name, rows[2_100].verdict), (2_101, "Malee", Verdict::Right));
    assert_eq!(roster(&(longest + "x"), &find), Err(TooLarge));
    assert_eq!(roster(&"x".repeat(MAX_BYTES + 1), &find), Err(TooLarge));
}

#[test]
fn a_trace_solution_predicts_every_outcome_of_the_trace() {
    for (name, level) in all().iter().filter(|(_, level)| level.kind == Kind::Trace) {
        let lab = level.lab().unwrap();
        let mut session = Session::new(lab);
        let trace = Link::read(&format!("1.lifecycle.{}", level.trace)).unwrap().actions;
        let answers = trace.iter().filter_map(|action| session.act(action).unwrap().answer.code());
        assert_eq!(answers.collect::<Vec<_>>().join("~"), level.solution.said, "{name}");
    }
}
