//! Right, random and habitual answers, against a judge that follows message IDs and knows nothing of the grading.

use crate::generate::scenario::{Failure, Status};
use crate::play::world::World;
use crate::quiz::choice::Choice;
use crate::quiz::verdict::Turn;
use crate::{
    Action, DRILLS, DrillId, Grade, Place, QuizAnswer, QuizHistory, QuizQuestion, QuizVerdict, Refusal, Run,
    Subject, Variant,
};
use machine::rng::mix;
use std::collections::{BTreeMap, BTreeSet};

const SEEDS: u32 = 1_000;
const SHORT_DRILLS: [DrillId; 4] =
    [DrillId::FirstIncidentV2, DrillId::MissingRow, DrillId::ExpiredKeys, DrillId::AgentV2];

fn variants(drills: &[DrillId], seeds: u32) -> impl Iterator<Item = Variant> {
    drills.iter().flat_map(move |drill| (1..=seeds).map(move |seed| Variant::new(*drill, seed)))
}

fn is_shuffled(variant: Variant) -> bool {
    variant.seed.is_multiple_of(2)
}

/// An answer that was given, and what came of it.
struct Played {
    turn: Turn,
    verdict: QuizVerdict,
    after: Run,
}

fn give(before: &Run, choice: Choice, answer: QuizAnswer, previous: Option<&Played>) -> Played {
    let (mut after, is_shuffled) = (before.clone(), is_shuffled(before.variant()));
    after
        .perform(answer, &choice.groups)
        .unwrap_or_else(|it| panic!("{:?} {answer:?}: {it:?}", before.link()));
    after.close_if_lost(is_shuffled).unwrap();
    let turn = Turn { before: before.clone(), choice, answer };
    let verdict = turn.verdict(&after, previous.map(|it| &it.turn), is_shuffled).unwrap();
    Played { turn, verdict, after }
}

/// Plays to an ending.
fn play(start: &Run, mut pick: impl FnMut(&Run, &Choice) -> QuizAnswer) -> Vec<Played> {
    let mut played: Vec<Played> = Vec::new();
    loop {
        let run = played.last().map_or(start, |it| &it.after);
        let Some(choice) = run.choice(is_shuffled(start.variant())) else {
            assert!(run.world.is_closed, "{:?} has no question and no ending", run.link());
            return played;
        };
        let answer = pick(run, &choice);
        played.push(give(run, choice, answer, played.last()));
    }
}

fn play_right(variant: Variant) -> Vec<Played> {
    play(&Run::new(variant), Run::right_answer)
}

/// Gives the right answer in `percent` of the questions, and otherwise any.
fn play_at_random(variant: Variant, percent: u64) -> Vec<Played> {
    let mut state = u64::from(variant.seed) << 8 | percent;
    play(&Run::new(variant), |run, choice| {
        state = mix(state);
        let any = choice.answers[(state >> 32) as usize % choice.answers.len()];
        if state % 100 < percent { run.right_answer(choice) } else { any }
    })
}

fn end(played: &[Played]) -> &Run {
    &played.last().unwrap().after
}

fn ids_in(run: &Run, place: Place) -> BTreeSet<usize> {
    (0..run.world.records.len()).filter(|id| run.world.records[*id].place == place).collect()
}

/// Compares a verdict with what the messages' places and the scenario's truth say.
fn judge(Played { turn: Turn { before, answer, .. }, verdict, after }: &Played) {
    let (scenario, link) = (&before.world.scenario, after.link());
    let waiting = ids_in(before, Place::Quarantined);
    let moved_to = |place| &waiting & &ids_in(after, place);
    let (succeeded, archived) = (moved_to(Place::Succeeded), moved_to(Place::Archived));
    let operations = |ids: &BTreeSet<usize>, is_counted: &dyn Fn(usize) -> bool| {
        let counted = ids.iter().filter(|id| is_counted(**id));
        counted.map(|id| scenario.messages[*id].operation).collect::<BTreeSet<_>>().len()
    };
    let was_executed = |id: usize| scenario.messages[id].hidden.is_executed;
    let is_wanted = |id: usize| scenario.messages[id].hidden.status == Status::Pending;
    let is_protected = |id: usize| {
        let (cohort, age) = (scenario.cohort(id), after.world.now - scenario.messages[id].failed_at);
        cohort.has_key && !cohort.is_fallback && age < 60 * scenario.key_hours.unwrap()
    };
    let repeats_a_write =
        |id: usize| *answer == QuizAnswer::Restart && scenario.cohort(id).recorded_writes > 0;
    let sent = &ids_in(after, Place::Succeeded) | &ids_in(after, Place::Held);
    let sent: BTreeSet<usize> = sent.iter().map(|id| scenario.messages[*id].operation).collect();
    let is_copy = |id: usize| sent.contains(&scenario.messages[id].operation);
    let arrived = &ids_in(after, Place::Quarantined) - &waiting;
    let judged = [
        succeeded.len(),
        operations(&succeeded, &|id| was_executed(id) && is_protected(id)),
        archived.len(),
        archived.iter().filter(|id| is_copy(**id)).count(),
        arrived.iter().filter(|id| scenario.messages[**id].cohort != 0).count(),
        operations(&succeeded, &|id| repeats_a_write(id) || (was_executed(id) && !is_protected(id))),
        operations(&archived, &|id| !was_executed(id) && is_wanted(id) && !is_copy(id)),
        operations(&succeeded, &|id| !is_wanted(id)),
    ];
    let QuizVerdict { deduplicated, copies, broken, duplicated, lost, unwanted, .. } = *verdict;
    let told =
        [verdict.succeeded, deduplicated, verdict.archived, copies, broken, duplicated, lost, unwanted];
    assert_eq!(told.map(|it| it as usize), judged, "{link:?}");
    // After a second failure, the copies of what the canary sent are archived too.
    let is_continued = verdict.question.subject == Subject::SecondFailure;
    assert!(is_continued || copies <= verdict.question.copies, "{link:?}");
    if !moved_to(Place::Held).is_empty() && verdict.expired == 0 {
        assert_eq!(verdict.failed_again as usize, ids_in(after, Place::Held).len(), "{link:?}");
    }
    assert!(duplicated + lost + unwanted == 0 || verdict.grade == Grade::Harmful, "{link:?}");
    assert_eq!(verdict.grade == Grade::Harmful, after.world.is_closed && !after.is_passed(), "{link:?}");
    let chose_redrive = matches!(answer, QuizAnswer::Redrive | QuizAnswer::Canary);
    let sent_unwanted = (&succeeded | &moved_to(Place::Held)).into_iter().any(|id| !is_wanted(id));
    assert!(chose_redrive || !sent_unwanted, "{link:?}");
    assert!(*answer != QuizAnswer::SendRest || verdict.grade != Grade::Right, "{link:?}");
}

fn judge_ending(run: &Run) {
    let totals = run.world.quiz_totals();
    let ever_waited =
        |place| ids_in(run, place).iter().filter(|id| run.world.records[**id].is_approved).count();
    assert_eq!(totals.succeeded as usize, ever_waited(Place::Succeeded), "{:?}", run.link());
    assert_eq!(totals.dead_lettered, totals.succeeded + totals.archived + totals.in_dlq, "{:?}", run.link());
    if run.is_passed() {
        assert_eq!(
            totals.handover.iter().map(|it| it.messages).sum::<u32>(),
            totals.in_dlq,
            "{:?}",
            run.link()
        );
    }
    let replayed = Run::from_steps(run.variant(), &run.steps().unwrap()).unwrap();
    assert_eq!(replayed.is_passed(), run.is_passed(), "{:?}", run.link());
}

#[test]
fn the_right_answers_pass_with_the_judges_numbers() {
    for variant in variants(DRILLS, SEEDS) {
        let played = play_right(variant);
        played.iter().for_each(judge);
        judge_ending(end(&played));
        assert!(end(&played).is_passed(), "{variant}");
        assert!(played.iter().all(|it| it.verdict.grade == Grade::Right), "{variant}");
        let questions = played.iter().filter(|it| it.turn.choice.answers.len() > 1).count();
        assert!((3..=10).contains(&questions), "{variant}: {questions}");
        if variant.seed <= 50 {
            assert_eq!(end(&played).debrief().unwrap().remarks, [], "{variant}");
        }
    }
}

#[test]
fn random_answers_reach_an_ending_with_the_judges_numbers() {
    let mut final_passes = 0;
    for variant in variants(DRILLS, SEEDS) {
        for percent in [0, 70] {
            let played = play_at_random(variant, percent);
            played.iter().for_each(judge);
            judge_ending(end(&played));
            let is_final_guess = variant.drill == DrillId::PaymentsV2 && percent == 0;
            final_passes += u32::from(is_final_guess && end(&played).is_passed());
        }
    }
    println!("random answers pass {final_passes} of {SEEDS} variants of the final");
    assert!(final_passes < 3 * SEEDS / 100);
}

/// Gives the first of a habit's answers that is on offer, and else the right one.
fn play_with_habit(variant: Variant, habit: &[QuizAnswer]) -> Vec<Played> {
    play(&Run::new(variant), |run, choice| {
        let on_offer = habit.iter().copied().find(|it| choice.answers.contains(it));
        on_offer.unwrap_or_else(|| run.right_answer(choice))
    })
}

/// How many variants of the final a habit passes.
fn passes_of(habit: &[QuizAnswer]) -> usize {
    let passes = |variant: &Variant| end(&play_with_habit(*variant, habit)).is_passed();
    let count = variants(&[DrillId::PaymentsV2], SEEDS).filter(passes).count();
    println!("{habit:?} passes {count} of {SEEDS} variants of the final");
    count
}

#[test]
fn always_redriving_or_always_archiving_never_passes_the_final() {
    for habit in [QuizAnswer::Redrive, QuizAnswer::Archive] {
        assert_eq!(passes_of(&[habit]), 0);
    }
    assert_eq!(passes_of(&[QuizAnswer::Canary, QuizAnswer::Redrive]), 0);
}

#[test]
fn looking_everything_up_can_miss_a_ttl() {
    assert!((1..SEEDS as usize).contains(&passes_of(&[QuizAnswer::LookUp])));
}

/// Tries every answer from here on.
fn explore(run: &Run, visit: &mut impl FnMut(&Played)) {
    let Some(choice) = run.choice(is_shuffled(run.variant())) else { return };
    for answer in &choice.answers {
        let played = give(run, choice.clone(), *answer, None);
        visit(&played);
        explore(&played.after, visit);
    }
}

#[test]
fn in_a_short_drill_only_harm_closes_the_incident_early() {
    for variant in variants(&SHORT_DRILLS, SEEDS) {
        let (mut passes, mut best_minutes) = (Vec::new(), None);
        explore(&Run::new(variant), &mut |played| {
            judge(played);
            let Played { verdict, after, .. } = played;
            let is_harmful = verdict.duplicated + verdict.lost > 0;
            let is_finished = ids_in(after, Place::Quarantined).is_empty();
            assert_eq!(after.world.is_closed, is_harmful || is_finished, "{:?}", after.link());
            assert_eq!(after.is_passed(), is_finished && !is_harmful, "{:?}", after.link());
            if after.is_passed() {
                passes.push(after.console().elapsed());
                best_minutes =
                    best_minutes.or_else(|| QuizHistory::of(after, false).unwrap().quiz(after).best_minutes);
            }
        });
        let fewest = passes.into_iter().min();
        assert!(fewest.is_some() && fewest == best_minutes, "{variant}: {fewest:?}, {best_minutes:?}");
    }
}

fn judge_link(Played { turn, verdict, after }: &Played) {
    let is_shuffled = is_shuffled(after.variant());
    let mut answered = Run::open(&turn.before.link().unwrap()).unwrap();
    let mut history = QuizHistory::of(&answered, is_shuffled).unwrap();
    history.answer(&mut answered, turn.answer).unwrap();
    assert_eq!(answered, *after);
    let reopened = Run::open(&after.link().unwrap()).unwrap();
    let quiz = QuizHistory::of(&reopened, is_shuffled).unwrap().quiz(&reopened);
    assert_eq!(quiz, history.quiz(&answered));
    let question = after.choice(is_shuffled).and_then(|it| after.question(&it, is_shuffled));
    assert_eq!((quiz.question, quiz.verdict.as_ref()), (question, Some(verdict)));
    assert!(QuizHistory::of(after, !is_shuffled).is_some(), "another browser has the other order");
    let replayed = Run::from_steps(after.variant(), &after.steps().unwrap()).unwrap();
    assert_eq!(replayed.is_passed(), after.is_passed());
}

#[test]
fn every_link_reopens_at_its_question_and_every_code_replays_in_the_console() {
    for variant in variants(&SHORT_DRILLS, 25) {
        explore(&Run::new(variant), &mut judge_link);
    }
    for variant in variants(DRILLS, 60) {
        play_at_random(variant, 70).iter().for_each(judge_link);
    }
}

/// A card as it is drawn, without its names, sizes and times.
fn picture(QuizQuestion { card, groups, .. }: &QuizQuestion, key_hours: Option<u32>) -> String {
    let attempt = card.attempt.as_ref().unwrap();
    let report = card.report.as_ref().map(|report| {
        let bar = attempt.calls.as_ref().map(|it| (it.account, it.last <= report.cutoff));
        (bar, report.rows.executed > 0, report.rows.not_executed > 0)
    });
    let lookup = card.lookup.map(|it| (it.executed > 0, it.not_executed > 0));
    let key = attempt.calls.as_ref().filter(|it| it.has_key).map(|it| Some(it.age / 60) < key_hours);
    let writes: Vec<_> = attempt.writes.iter().map(|it| it.state).collect();
    format!("{:?} {report:?} {lookup:?} {key:?} {writes:?} {:?}", attempt.failure, groups[0].database)
}

#[test]
fn groups_that_need_different_answers_have_different_cards() {
    let mut needed = BTreeMap::new();
    for variant in variants(DRILLS, 300) {
        for Played { verdict, after, .. } in play_at_random(variant, 80) {
            // A group's size decides the canary, and the lookup's line whether it is down.
            let need = match verdict.right_answer {
                QuizAnswer::Canary => QuizAnswer::Redrive,
                QuizAnswer::Hold => QuizAnswer::LookUp,
                answer => answer,
            };
            if verdict.question.subject == Subject::Group {
                let card = picture(&verdict.question, after.world.scenario.key_hours);
                assert_eq!(*needed.entry(card).or_insert(need), need, "{:?}", after.link());
            }
        }
    }
    for answer in [QuizAnswer::Redrive, QuizAnswer::Resume, QuizAnswer::Archive, QuizAnswer::LookUp] {
        assert!(needed.values().any(|it| *it == answer), "{answer:?}");
    }
}

#[test]
fn a_question_does_not_depend_on_what_only_a_lookup_can_show() {
    for variant in variants(DRILLS, 100) {
        let has_report = matches!(variant.drill, DrillId::MissingRow | DrillId::PaymentsV2);
        let mut scenario = variant.scenario();
        scenario.is_lookup_down = false;
        for id in 0..scenario.messages.len() {
            let is_reported = has_report && scenario.is_covered(id);
            scenario.messages[id].hidden.is_executed ^=
                scenario.cohort(id).failure == Failure::Timeout && !is_reported;
        }
        let mut twin = Run::new(variant);
        twin.world = World::new(scenario);
        let [one, other] = [Run::new(variant), twin].map(|run| {
            let played = play(&run, Run::right_answer);
            let lookup = played.iter().position(|it| it.turn.answer == QuizAnswer::LookUp).unwrap();
            played[..=lookup].iter().map(|it| it.verdict.question.clone()).collect::<Vec<_>>()
        });
        assert_eq!(one, other, "{variant}");
    }
}

#[test]
fn the_groups_come_in_teaching_order_unless_they_are_shuffled() {
    let (mut orders, [redrive, archive, look_up]) =
        (Vec::new(), [QuizAnswer::Redrive, QuizAnswer::Archive, QuizAnswer::LookUp]);
    for variant in variants(&[DrillId::FirstIncidentV2, DrillId::MissingRow], 200) {
        let played = play_right(variant);
        let about_groups = played.iter().filter(|it| it.turn.choice.subject == Subject::Group);
        let answers: Vec<QuizAnswer> = about_groups.map(|it| it.turn.answer).collect();
        if !is_shuffled(variant) {
            let is_missing_row = variant.drill == DrillId::MissingRow;
            let teaching: &[QuizAnswer] =
                if is_missing_row { &[archive, redrive, look_up] } else { &[redrive, look_up] };
            assert_eq!(answers, teaching, "{variant}");
        } else if !orders.contains(&answers) {
            orders.push(answers);
        }
    }
    assert_eq!(orders.len(), 2 + 6, "every order of two groups, and of three");
}

#[test]
fn a_near_ttl_comes_first_in_either_order() {
    let mut urgent = 0;
    for variant in variants(&[DrillId::PaymentsV2], 100) {
        let played = play_right(variant);
        let first = played.iter().find(|it| it.turn.choice.subject == Subject::Group).unwrap();
        let has_deadline = first.turn.before.console().deadline().is_some();
        assert_eq!(first.verdict.question.groups[0].expires_in.is_some(), has_deadline, "{variant}");
        urgent += u32::from(has_deadline);
    }
    assert!(urgent > 10);
}

#[test]
fn a_rollback_closes_the_incident_only_after_a_warning() {
    let mut closed = 0;
    for variant in variants(&[DrillId::PaymentsV2], 100) {
        let played = play_with_habit(variant, &[0, 1, 2].map(|deploy| QuizAnswer::RollBack { deploy }));
        for (asked, Played { verdict, .. }) in
            played.iter().enumerate().filter(|it| it.1.turn.choice.subject == Subject::Cause)
        {
            assert_eq!(verdict.question.is_last_chance, asked == 3, "{variant}");
            assert!(verdict.grade != Grade::Harmful || verdict.question.is_last_chance, "{variant}");
            closed += u32::from(verdict.grade == Grade::Harmful);
        }
    }
    assert!(closed > 10);
}

#[test]
fn sending_the_rest_costs_more_than_the_canary_did() {
    let mut compared = 0;
    for variant in variants(&[DrillId::PaymentsV2], 100) {
        let played = play_with_habit(variant, &[QuizAnswer::SendRest]);
        for Played { turn, verdict, .. } in played.iter().filter(|it| it.turn.answer == QuizAnswer::SendRest)
        {
            assert_eq!(verdict.canary_cost, Some(turn.before.world.count_in(Place::Held)), "{variant}");
            compared += u32::from(Some(verdict.failed_again) > verdict.canary_cost);
        }
    }
    assert!(compared > 50);
}

#[test]
fn a_run_that_no_answers_lead_to_has_no_quiz() {
    let links = [
        "payments-7",
        "2.incident.l...missing-row-7",
        "2.incident.l~p~w...missing-row-7",
        "2.incident.c...payments-v2-7",
    ];
    for link in links {
        assert!(QuizHistory::of(&Run::open(link).unwrap(), false).is_none(), "{link}");
    }
    let mut run = Run::open("2.incident.l~p...missing-row-7").unwrap();
    let (before, mut history) = (run.clone(), QuizHistory::of(&run, false).unwrap());
    for answer in [QuizAnswer::Start, QuizAnswer::RollBack { deploy: 0 }, QuizAnswer::RedrivePart] {
        assert_eq!((history.answer(&mut run, answer), &run), (Err(Refusal::OutOfRange), &before));
    }
    run.act(Action::Close).unwrap();
    assert!(QuizHistory::of(&run, false).is_none());
}
