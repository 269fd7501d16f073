//! Every sequence of answers, against a judge that follows message IDs and knows nothing of the grading.

use crate::generate::scenario::Failure;
use crate::play::world::World;
use crate::{
    Action, DrillId, Grade, GroupCard, Place, Query, QuizAnswer, QuizQuestion, QuizVerdict, Refusal, Run,
    Subject, Variant,
};
use std::collections::{BTreeMap, BTreeSet};

const SEEDS: u32 = 1_000;
const DRILLS: [DrillId; 2] = [DrillId::FirstIncidentV2, DrillId::MissingRow];

fn variants(seeds: u32) -> impl Iterator<Item = Variant> {
    DRILLS.into_iter().flat_map(move |drill| (1..=seeds).map(move |seed| Variant::new(drill, seed)))
}

fn ids_in(run: &Run, place: Place) -> BTreeSet<usize> {
    (0..run.world.records.len()).filter(|id| run.world.records[*id].place == place).collect()
}

/// What an answer did: succeeded, archived, duplicated, lost and broken.
fn judge(before: &Run, after: &Run) -> [usize; 5] {
    let scenario = &before.world.scenario;
    let was_executed = |id: &&usize| scenario.messages[**id].hidden.is_executed;
    let waiting = ids_in(before, Place::Quarantined);
    let (succeeded, archived) =
        (&waiting & &ids_in(after, Place::Succeeded), &waiting & &ids_in(after, Place::Archived));
    let arrived = &ids_in(after, Place::Quarantined) - &waiting;
    [
        succeeded.len(),
        archived.len(),
        succeeded.iter().filter(was_executed).count(),
        archived.iter().filter(|id| !was_executed(id)).count(),
        arrived.iter().filter(|id| scenario.messages[**id].cohort != 0).count(),
    ]
}

/// Tries every answer from here on. Returns the fewest minutes of a pass.
fn explore(run: &Run, is_shuffled: bool, visit: &mut impl FnMut(&Run, &QuizVerdict, &Run)) -> Option<u32> {
    let Some(question) = run.question(is_shuffled) else {
        assert!(run.world.is_closed, "{:?} has no question and no ending", run.link());
        return run.is_passed().then(|| run.console().elapsed());
    };
    let mut passes = Vec::new();
    for answer in &question.answers {
        let mut after = run.clone();
        after.perform(&question, *answer).unwrap();
        visit(run, &run.verdict(question.clone(), *answer, &after), &after);
        passes.extend(explore(&after, is_shuffled, visit));
    }
    passes.into_iter().min()
}

#[test]
fn every_sequence_of_answers_ends_with_the_judges_numbers() {
    for variant in variants(SEEDS) {
        let mut best_minutes = None;
        let fewest = explore(&Run::new(variant), variant.seed % 2 == 0, &mut |before, verdict, after| {
            let QuizVerdict { succeeded, archived, duplicated, lost, broken, .. } = *verdict;
            let judged = judge(before, after);
            assert_eq!([succeeded, archived, duplicated, lost, broken].map(|it| it as usize), judged);
            let is_harmful = judged[2] + judged[3] > 0;
            assert_eq!(verdict.grade == Grade::Harmful, is_harmful, "{:?}", after.link());
            let is_finished = ids_in(after, Place::Quarantined).is_empty();
            assert_eq!(after.world.is_closed, is_harmful || is_finished, "{:?}", after.link());
            assert_eq!(after.is_passed(), is_finished && !is_harmful, "{:?}", after.link());
            if after.is_passed() && best_minutes.is_none() {
                best_minutes = after.quiz(false).unwrap().best_minutes;
            }
        });
        assert!(fewest.is_some() && fewest == best_minutes, "{variant}: {fewest:?}, {best_minutes:?}");
    }
}

#[test]
fn every_link_reopens_at_its_question_and_every_code_replays_in_the_console() {
    for variant in variants(25) {
        let is_shuffled = variant.seed % 2 == 0;
        explore(&Run::new(variant), is_shuffled, &mut |before, verdict, after| {
            let mut answered = Run::open(&before.link().unwrap()).unwrap();
            answered.answer(verdict.answer, is_shuffled).unwrap();
            assert_eq!(answered, *after);
            let quiz = Run::open(&after.link().unwrap()).unwrap().quiz(is_shuffled).unwrap();
            assert_eq!((quiz.question, quiz.verdict.as_ref()), (after.question(is_shuffled), Some(verdict)));
            assert!(after.quiz(!is_shuffled).is_some(), "another browser has the other order");
            let replayed = Run::from_steps(variant, &after.steps().unwrap()).unwrap();
            assert_eq!(replayed.is_passed(), after.is_passed());
        });
    }
}

/// A card as it is drawn, without its names, sizes and times.
fn picture(card: &GroupCard) -> String {
    let attempt = card.attempt.as_ref().unwrap();
    let report = card.report.as_ref().map(|report| {
        let bar = attempt.calls.as_ref().map(|it| (it.account, it.last <= report.cutoff));
        (bar, report.rows.executed > 0, report.rows.not_executed > 0)
    });
    let lookup = card.lookup.map(|it| (it.executed > 0, it.not_executed > 0));
    format!("{:?} {report:?} {lookup:?}", attempt.failure)
}

#[test]
fn groups_that_need_different_answers_have_different_cards() {
    let mut needed = BTreeMap::new();
    for variant in variants(100) {
        explore(&Run::new(variant), false, &mut |_, verdict, _| {
            if verdict.grade == Grade::Right && verdict.question.subject == Subject::Group {
                let card = picture(&verdict.question.card);
                assert_eq!(*needed.entry(card).or_insert(verdict.answer), verdict.answer, "{variant}");
            }
        });
    }
    for answer in [QuizAnswer::Redrive, QuizAnswer::Archive, QuizAnswer::LookUp] {
        assert!(needed.values().any(|it| *it == answer), "{answer:?}");
    }
}

fn questions_of_a_perfect_run(mut run: Run, is_shuffled: bool) -> Vec<(QuizQuestion, QuizAnswer)> {
    let mut asked = Vec::new();
    while let Some(question) = run.question(is_shuffled) {
        let answer = run.right_answer(&question);
        run.perform(&question, answer).unwrap();
        asked.push((question, answer));
    }
    asked
}

#[test]
fn a_question_does_not_depend_on_what_only_a_lookup_can_show() {
    for variant in variants(100) {
        let mut scenario = variant.scenario();
        for id in 0..scenario.messages.len() {
            let is_reported = variant.drill == DrillId::MissingRow && scenario.is_covered(id);
            scenario.messages[id].hidden.is_executed ^=
                scenario.cohort(id).failure == Failure::Timeout && !is_reported;
        }
        let mut twin = Run::new(variant);
        twin.world = World::new(scenario);
        let [mut one, mut other] =
            [Run::new(variant), twin].map(|run| questions_of_a_perfect_run(run, false));
        assert_eq!([one.pop(), other.pop()].map(|last| last.unwrap().0.subject), [Subject::Part; 2]);
        assert_eq!(one, other);
    }
}

#[test]
fn the_groups_come_in_teaching_order_unless_they_are_shuffled() {
    let answers = |variant, is_shuffled| -> Vec<QuizAnswer> {
        let asked = questions_of_a_perfect_run(Run::new(variant), is_shuffled);
        asked.into_iter().filter(|it| it.0.subject == Subject::Group).map(|it| it.1).collect()
    };
    let (mut orders, [redrive, archive, look_up]) =
        (Vec::new(), [QuizAnswer::Redrive, QuizAnswer::Archive, QuizAnswer::LookUp]);
    for variant in variants(100) {
        let teaching: &[QuizAnswer] = if variant.drill == DrillId::MissingRow {
            &[archive, redrive, look_up]
        } else {
            &[redrive, look_up]
        };
        assert_eq!(answers(variant, false), teaching, "{variant}");
        let shuffled = answers(variant, true);
        if !orders.contains(&shuffled) {
            orders.push(shuffled);
        }
    }
    assert_eq!(orders.len(), 2 + 6, "every order of two groups, and of three");
}

#[test]
fn a_run_that_no_answers_lead_to_has_no_quiz() {
    for link in ["payments-v2-7", "2.incident.l...missing-row-7", "2.incident.l~p~w...missing-row-7"] {
        let mut run = Run::open(link).unwrap();
        assert_eq!(run.screen(&Query::default()).quiz, None, "{link}");
        assert_eq!(run.answer(QuizAnswer::Start, false), Err(Refusal::OutOfRange), "{link}");
    }
    let mut run = Run::open("2.incident.l~p...missing-row-7").unwrap();
    let before = run.clone();
    for answer in [
        QuizAnswer::Start,
        QuizAnswer::RollBack { deploy: 0 },
        QuizAnswer::RedrivePart { is_executed: false },
    ] {
        assert_eq!((run.answer(answer, false), &run), (Err(Refusal::OutOfRange), &before));
    }
    run.act(Action::Close).unwrap();
    assert_eq!(run.quiz(false), None);
}
