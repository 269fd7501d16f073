//! Dead-letter triage, given a drill's exported files, allows exactly the operations that are eligible in the drill.

use incident::{
    Action, Claim, Complication, Console, DRILLS, FindingKind, GroupKey, Order, ProviderAnswer, Run, Split,
    Status, Step, Strategy, TriageExport, TriageFileKind, VERSION_1_DRILLS, Variant,
};
use std::collections::BTreeSet;
use triage::{Analysis, Input, Join, Ledger, MessageGroup, Options, Reason, Terms, analyze};

/// The features of a variant that can change a decision: the drill, its complications, the kind of report, and a lookup outage.
fn features(variant: Variant) -> BTreeSet<String> {
    let run = Run::play(variant, Strategy::Reference);
    let (complications, provider) = (run.debrief().unwrap().complications, run.console().provider());
    let mut features: BTreeSet<String> = complications.iter().map(|it| format!("{it:?}")).collect();
    features.insert(format!("{:?}", variant.drill));
    features.insert(format!("lists failures: {:?}", provider.report_lists_failures));
    if complications.contains(&Complication::ReportCutoff) {
        features.insert(format!("lookup down: {}", provider.has_lookup_failed));
    }
    features
}

/// A few variants that together cover every feature. Unoptimized triage is too slow to run on many.
fn variants() -> Vec<Variant> {
    let all = VERSION_1_DRILLS.iter().flat_map(|&drill| (0..12).map(move |seed| Variant::new(drill, seed)));
    let candidates: Vec<_> = all.map(|variant| (variant, features(variant))).collect();
    let (mut chosen, mut seen) = (Vec::new(), BTreeSet::new());
    while let Some((variant, features)) = candidates
        .iter()
        .filter(|(_, features)| !features.is_subset(&seen))
        .max_by_key(|(_, features)| features.difference(&seen).count())
    {
        chosen.push(*variant);
        seen.extend(features.iter().cloned());
    }
    assert_eq!(seen.len(), 9 + VERSION_1_DRILLS.len() + 2 + 2, "{seen:?}");
    chosen
}

fn is_fixed(console: Console) -> bool {
    console.new_failures_per_minute() == 0 && !console.can_deploy_fix()
}

/// The eligible operations, from what the drill's screen shows of each message. It uses neither the export nor a gate.
fn eligible(console: Console) -> Vec<String> {
    let mut operations = BTreeSet::new();
    for group in console.groups(Split::default()) {
        for position in 0..group.messages {
            let selection = console.selection(&[group.key], position).unwrap();
            let (message, log) = (selection.message, selection.log.unwrap());
            let logged = |prefix| log.iter().any(|line| line.text.starts_with(prefix));
            let failed_at = &message.attempts.last().unwrap()[..5];
            let is_covered = console.provider().report_cutoff.is_some_and(|cutoff| failed_at <= &*cutoff);
            let had_no_effect = match group.provider {
                Some(ProviderAnswer::Executed) => false,
                Some(ProviderAnswer::NotExecuted) => true,
                _ => !logged("->") || is_covered && !logged("<-"),
            };
            let is_wanted = group.database == Some(Status::Pending);
            if had_no_effect
                && is_fixed(console)
                && message.age < message.ttl
                && message.redrives == 0
                && is_wanted
            {
                operations.insert(message.operation_id);
            }
        }
    }
    operations.into_iter().collect()
}

/// The answer to the side-effect question for a group, derived from its row on the triage page.
fn effect(group: &MessageGroup) -> &'static str {
    let value = |path| group.values.iter().find(|it| it.path == path).and_then(|it| it.value.as_deref());
    match (value("lookups.status").or(value("provider.status")), value("log.provider_call")) {
        (Some(status), _) if status.starts_with("not_") => "none",
        (Some(_), _) | (_, Some("succeeded")) => "happened",
        (_, Some("not_made" | "timed_out_before_cutoff")) => "none",
        _ => "unknown",
    }
}

/// Opens the files, and does only what the page's controls do: it answers each group's two questions, and approves.
fn triage(export: &TriageExport, is_fixed: bool) -> Analysis<'_> {
    let (mut options, mut inputs) = (Options::default(), Vec::new());
    for file in &export.files {
        let input = Input::new(&file.name, file.text.as_bytes());
        assert_eq!(Ledger::detect(input.bytes), file.kind == TriageFileKind::Ledger, "{}", file.name);
        match file.kind {
            TriageFileKind::Evidence => options.joins.push(Join::parse(input).unwrap()),
            TriageFileKind::Ledger => options.ledger = Some(Ledger::parse(input).unwrap()),
            TriageFileKind::Terms => options.terms = Terms::parse(input).unwrap(),
            TriageFileKind::Export => inputs.push(input),
        }
    }
    assert_eq!(options.terms.get("now"), Some(&*export.now));
    let mut analysis = analyze(&inputs, &options).unwrap();
    assert!(analysis.unreadable().is_empty());
    assert_eq!(allowed(&analysis), [""; 0], "the terms file answers nothing");
    let overview = analysis.overview();
    for group in &overview.groups {
        let selector = group.selector.as_ref().unwrap();
        options.terms.set_for(selector, "fixed", Some(if is_fixed { "yes" } else { "no" })).unwrap();
        options.terms.set_for(selector, "effect", Some(effect(group))).unwrap();
    }
    // Once every operation that a file lists has left the DLQ, the page asks to confirm that it matches nothing.
    let unmatched: Vec<&str> =
        overview.joins.iter().filter(|it| it.matched_rows == 0).map(|it| &*it.file).collect();
    if !unmatched.is_empty() {
        options.terms.set("expect-unmatched", &unmatched.join(",")).unwrap();
    }
    options.terms.set("approved", "yes").unwrap();
    for rule in options.terms.rules() {
        let selector = rule.selector().to_string();
        assert!(
            !["operation_id", "message_id", "MessageId"].iter().any(|id| selector.contains(id)),
            "{selector}"
        );
    }
    analysis.update(&options).unwrap();
    analysis
}

/// The operation ID of each message that can be redriven. An operation with two such messages appears twice.
fn allowed<'a>(analysis: &'a Analysis) -> Vec<&'a str> {
    let rows = analysis.rows().iter().filter(|row| row.stopped().is_none());
    let mut operations: Vec<&str> = rows.map(|row| row.operation().unwrap()).collect();
    operations.sort_unstable();
    operations
}

/// Runs `check` on every variant, each on its own thread.
fn for_each_variant<T: Send>(check: fn(Variant) -> T) -> Vec<T> {
    static VARIANTS: std::sync::LazyLock<Vec<Variant>> = std::sync::LazyLock::new(variants);
    std::thread::scope(|scope| {
        let threads: Vec<_> = VARIANTS.iter().map(|&variant| scope.spawn(move || check(variant))).collect();
        threads.into_iter().map(|thread| thread.join().unwrap()).collect()
    })
}

#[test]
fn triage_allows_exactly_the_eligible_operations_before_each_redrive_of_the_reference() {
    let holds = for_each_variant(|variant| {
        let (mut run, mut holds) = (Run::new(variant), Vec::new());
        for step in Run::play(variant, Strategy::Reference).history() {
            // Before a fix, nothing is eligible.
            if matches!(step, Step::Redrive { .. } | Step::DeployFix) {
                let (export, expected) = (run.export(), eligible(run.console()));
                let analysis = triage(&export, is_fixed(run.console()));
                assert_eq!(allowed(&analysis), expected, "{variant} at {}", export.now);
                assert_eq!(expected.is_empty(), *step == Step::DeployFix, "{variant} at {}", export.now);
                holds.extend(analysis.rows().iter().filter_map(|row| Some(row.stopped()?.1)));
            }
            run.step(step.clone()).unwrap();
        }
        holds
    })
    .concat();
    for reason in [
        Reason::NotApproved,
        Reason::NotFixed,
        Reason::EffectHappened,
        Reason::EffectNotKnown,
        Reason::SecondCopy,
        Reason::AlreadyRedriven,
    ] {
        assert!(holds.contains(&reason), "no message was held for {reason:?}");
    }
}

#[test]
fn the_debriefs_export_has_the_evidence_that_the_learner_skipped() {
    for_each_variant(|variant| {
        let run = Run::play(variant, Strategy::RedriveEverything);
        let names: Vec<String> = run.export().files.into_iter().map(|file| file.name).collect();
        for source in ["log.csv", "provider.csv", "lookups.csv", "database.csv"] {
            assert!(!names.iter().any(|name| name == source), "{variant}: {source} was never obtained");
        }
        let export = run.export_for_review();
        assert_eq!(Run::open(export.link.as_ref().unwrap()).unwrap().export_for_review(), export);
        let analysis = triage(&export, true);
        assert_eq!(analysis.notices(), [], "{variant}");
        let outstanding: u32 = run.debrief().unwrap().truth.iter().map(|truth| truth.outstanding).sum();
        let allowed = u32::try_from(allowed(&analysis).len()).unwrap();
        if Run::play(variant, Strategy::Reference).console().provider().has_lookup_failed {
            assert!((1..outstanding).contains(&allowed), "{variant}");
        } else {
            assert_eq!(allowed, outstanding, "{variant}");
        }
    });
}

/// A few variants of version 2 that together cover every drill and complication.
fn version_2_variants() -> Vec<Variant> {
    let (mut chosen, mut seen) = (Vec::new(), BTreeSet::new());
    for variant in DRILLS.iter().flat_map(|&drill| (0..12).map(move |seed| Variant::new(drill, seed))) {
        let known = seen.len();
        let debrief = Run::play(variant, Strategy::HoldEverything).debrief().unwrap();
        seen.extend(debrief.complications.iter().map(|it| *it as usize));
        chosen.extend((variant.seed == 0 || seen.len() > known).then_some(variant));
    }
    assert_eq!(seen.len(), Complication::PartialRuns as usize + 1, "{seen:?}");
    chosen
}

#[test]
fn triage_of_version_2_allows_no_operation_that_a_brokers_redrive_would_harm() {
    for variant in version_2_variants() {
        let mut run = Run::new(variant);
        for action in [Action::ReadLogs, Action::ReadDatabase, Action::RequestReport] {
            run.act(action).unwrap();
        }
        if run.console().can_deploy_fix() {
            run.act(Action::DeployFix).unwrap();
        }
        // The first export lacks the provider lookups.
        let exports = [run.export(), run.export_for_review()];
        // Redrive everything without checks, as a broker would. This restarts agent runs instead of resuming them.
        let (groups, rate) = (vec![GroupKey::ALL], run.console().brief().default_rate);
        let (claim, order) = (Claim::None, Order::Oldest);
        run.act(Action::Redrive { groups, claim, is_resumed: false, count: u32::MAX, rate, order }).unwrap();
        while run.console().progress().unwrap().is_running {
            run.act(Action::Tick).unwrap();
        }
        // The last decision may already have closed the incident.
        let _ = run.act(Action::Close);
        let findings = run.debrief().unwrap().findings;
        let operations = |least_serious: FindingKind| -> BTreeSet<&str> {
            let cases = findings.iter().filter(|it| it.kind <= least_serious).flat_map(|it| &it.cases);
            cases.flat_map(|case| &case.operation_ids).map(String::as_str).collect()
        };
        // Without the lookups, a lucky guess is unsafe too.
        let forbidden = [FindingKind::UnsupportedRedrive, FindingKind::Lost].map(operations);
        let mut total = 0;
        for (export, forbidden) in exports.iter().zip(forbidden) {
            let analysis = triage(export, true);
            let allowed = allowed(&analysis);
            assert!(!forbidden.is_empty(), "{variant}");
            assert_eq!(allowed.iter().find(|it| forbidden.contains(**it)), None, "{variant}");
            assert!(allowed.windows(2).all(|pair| pair[0] != pair[1]), "{variant}");
            total += allowed.len();
        }
        assert!(total > 0, "{variant}");
    }
}
