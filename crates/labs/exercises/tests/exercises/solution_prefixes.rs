//! In five exercise sets, no prefix of a correct solution is reported as a mistake.

use crate::level_files::{GUIDANCE, all, submission};
use exercises::{Exercise, Submission, crash, walls};
use machine::{Link, Linked};
use schedule::{clocks::Clocks, timers::Timers, workflow::Workflow};

fn parts(text: &str) -> Vec<&str> {
    text.split('~').filter(|part| !part.is_empty()).collect()
}

/// Every prefix, from empty to complete, joined with `~`.
fn prefixes(parts: &[&str]) -> Vec<String> {
    (0..=parts.len()).map(|length| parts[..length].join("~")).collect()
}

/// Every prefix of `steps`, from empty to complete, one action at a time. A counted step such as `s10` is ten actions.
fn action_prefixes<M: Linked>(steps: &str) -> Vec<String> {
    let actions = Link::<M>::read(&format!("{}.{}.{steps}", M::VERSION, M::LAB)).unwrap().actions;
    let links = (0..=actions.len()).map(|length| Link::<M>::to(actions[..length].to_vec()).write().unwrap());
    links.map(|link| link.split('.').nth(2).unwrap().to_owned()).collect()
}

fn permutations<'a>(parts: &[&'a str]) -> Vec<Vec<&'a str>> {
    let Some((first, rest)) = parts.split_first() else { return vec![Vec::new()] };
    let insertions = |order: Vec<&'a str>| {
        (0..parts.len()).map(move |at| [&order[..at], &[*first], &order[at..]].concat())
    };
    permutations(rest).into_iter().flat_map(insertions).collect()
}

fn subsets<T: Copy>(items: &[T]) -> impl Iterator<Item = Vec<T>> {
    (0..1_u32 << items.len())
        .map(|bits| (0..items.len()).filter(|at| bits >> at & 1 == 1).map(|at| items[at]).collect())
}

fn combine(steps: &[String], answers: &[String]) -> Vec<Submission> {
    steps.iter().flat_map(|steps| answers.iter().map(move |said| submission(steps, said))).collect()
}

/// A submission for each prefix of the solution's actions, each with the solution's `said`.
fn run_prefixes<M: Linked>(solution: &Submission) -> Vec<Submission> {
    combine(&action_prefixes::<M>(&solution.steps), std::slice::from_ref(&solution.said))
}

fn assert_never_wrong<Level: Exercise>(
    levels: &[(String, Level)],
    partial: impl Fn(&Level) -> Vec<Submission>,
) {
    let mut wrong = Vec::new();
    for (name, level) in levels {
        let mut is_solved = false;
        for prefix in partial(level) {
            let graded = level.assess(&prefix);
            is_solved |= graded.passed;
            if graded.outside.is_some()
                || graded.distractor.as_ref().is_some_and(|key| !key.starts_with(GUIDANCE))
            {
                wrong.push(format!("{name}: {prefix:?} gets {:?}", graded.distractor));
            }
        }
        assert!(is_solved, "{name}: the prefixes do not reach a solution");
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// A submission for each way to leave off a subset of the gates that are off at the start.
fn rule_subsets(level: &exercises::Level) -> Vec<Submission> {
    let mut choices = vec![String::new()];
    for part in parts(level.start.rules.as_deref().unwrap()) {
        let (letter, gates) = part.split_at(1);
        let written = |off: Vec<char>| {
            if off.is_empty() { String::new() } else { format!("~{letter}{}", String::from_iter(off)) }
        };
        let endings = match letter {
            "p" => vec![part.to_owned()],
            _ => subsets(&gates.chars().collect::<Vec<_>>()).map(written).collect(),
        };
        choices =
            choices.iter().flat_map(|start| endings.iter().map(move |end| format!("{start}{end}"))).collect();
    }
    combine(&[String::new()], &choices)
}

#[test]
fn lifecycle_exercises_in_every_order_that_solves_them() {
    assert_never_wrong(&all(""), |level: &exercises::Level| {
        if level.kind == exercises::Kind::Rules {
            return rule_subsets(level);
        }
        let Submission { steps, said } = &level.solution;
        // A prediction is entered before its action runs, so it is present in every prefix.
        let answers = if level.predict { vec![said.clone()] } else { prefixes(&parts(said)) };
        permutations(&parts(steps))
            .iter()
            .filter(|order| level.assess(&submission(&order.join("~"), said)).passed)
            .flat_map(|order| combine(&prefixes(order), &answers))
            .collect()
    });
}

#[test]
fn crash_exercises() {
    assert_never_wrong(&all("crash"), |level: &crash::Level| {
        let Submission { steps, said } = &level.solution;
        // A strategy is always selected; its reason may follow later.
        combine(&action_prefixes::<delivery::Delivery>(steps), &prefixes(&parts(said))[1..])
    });
}

#[test]
fn flow_exercises_with_settings_changed_in_any_order() {
    assert_never_wrong(&all("flow"), |level: &exercises::flow::Level| {
        let Submission { steps, said } = &level.solution;
        let answers: Vec<String> = match level.kind {
            exercises::flow::Kind::Run => subsets(&parts(said)).map(|settings| settings.join("~")).collect(),
            // An unanswered job is `n`: neither of its checkboxes is selected.
            exercises::flow::Kind::Choose => {
                (0..=said.len()).map(|at| format!("{:n<1$}", &said[..at], said.len())).collect()
            }
        };
        combine(&prefixes(&parts(steps)), &answers)
    });
}

#[test]
fn schedule_exercises() {
    assert_never_wrong(&all("schedule"), |level: &exercises::schedule::Level| match level.lab {
        exercises::schedule::Lab::Timers => run_prefixes::<Timers>(&level.solution),
        exercises::schedule::Lab::Clocks => run_prefixes::<Clocks>(&level.solution),
        exercises::schedule::Lab::Workflow => run_prefixes::<Workflow>(&level.solution),
    });
}

#[test]
fn exercises_of_the_3d_view() {
    assert_never_wrong(&all("walls"), |level: &walls::Level| {
        let said = &level.solution.said;
        match level.kind {
            walls::Kind::Lead => run_prefixes::<lifecycle::Lifecycle>(&level.solution),
            walls::Kind::Switch => combine(&[String::new()], &prefixes(&parts(said))[1..]),
            walls::Kind::Paint => (0..=said.len())
                .map(|at| submission("", &format!("{:0<1$}", &said[..at], said.len())))
                .collect(),
        }
    });
}
