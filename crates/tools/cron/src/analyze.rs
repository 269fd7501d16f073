//! The entry point: reads the inputs, computes their week and proposes moves.

use crate::lint::late_starts::{find_late_starts, report_late_starts};
use crate::lint::other_weeks::report_other_weeks;
use crate::lint::verdict::may_suit_another_scheduler;
use crate::load::date::{DAY, civil_date, monday};
use crate::load::slot::{Slot, slots, zone_names};
use crate::load::upcoming::{DAY_SECONDS, Upcoming};
use crate::load::week::FIRST_DAYS;
use crate::load::zone::is_capitalized;
use crate::parse::times::Times;
use crate::readers::{ReadOptions, UnitFiles};
use crate::reschedule::plan::Plan;
use crate::reschedule::spread::Rewrite;
use crate::{
    Analysis, ClockChange, Clocks, Crontab, Diagnostic, Error, File, FixCode, Job, Options, Peak, Proposal,
    Recurrence, Refusal, System, Week, Zone, ZoneLookup,
};
use scanner::Input;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of chart rows for jobs, and for invalid lines.
const MAX_LANES: usize = 8;
const MAX_INVALID_LANES: usize = 2;

/// 1970-01-05, the first day of the week that the default options select.
const FIRST_MONDAY: i32 = 4;

/// How far past the week to search for a clock change.
const LOOKAHEAD_SECONDS: i64 = 400 * DAY_SECONDS;

/// Analyzes the schedules of all inputs as one workload.
///
/// ```
/// use cron::{Input, Options, analyze};
/// let input = Input::new("crontab", b"0 2 * * * settle\n0 2 * * * backup\n");
/// let mut options = Options::default();
/// options.week = Some("2026-06-03".into());
/// let utc_only = |_: &str, _, _| None;
/// assert_eq!(analyze(&[input], &options, &utc_only)?.week.peak.load, 2);
/// # Ok::<(), cron::Error>(())
/// ```
///
/// # Errors
/// When all inputs are blank, one is too large, or an option is invalid. A mistake within a file is a [`Diagnostic`].
pub fn analyze(inputs: &[Input<'_>], options: &Options, zones: ZoneLookup<'_>) -> Result<Analysis, Error> {
    if options.debian && options.cronie {
        return Err(Refusal::TwoCrons.into());
    }
    let zone = options.zone.as_deref().unwrap_or("UTC");
    let first_day = first_day(options, zone, zones)?;
    let system = options.system.as_deref().map(supported_system).transpose()?;
    let crontabs = read(inputs, options, system)?;
    let clocks = clocks(&crontabs, first_day, zone, zones)?;
    let from = if options.week.is_some() || options.first_day.is_some() {
        clocks.home.first_at(i64::from(first_day) * DAY) * 60
    } else {
        options.now
    };

    let slots = slots(&crontabs);
    let mut files: Vec<_> =
        inputs.iter().zip(&crontabs).map(|(input, crontab)| file(input.name, crontab, options)).collect();
    let mut jobs = jobs(&slots, Upcoming::new(zones, zone, from));
    // A glob such as `workflows/*.yml` also matches the workflows that have other triggers.
    for file in files.iter_mut().filter(|it| !jobs.is_empty() && it.system == System::Github) {
        file.diagnostics.retain(|it| it.code != "no_schedule");
    }
    let mut plan = Plan::new(options, &files, &jobs, &slots);
    let week = Week::new(&crontabs, first_day, &clocks, &plan.demands)?;
    let unmet_dependencies = plan.check_dependencies(&week, &files, &jobs);
    count_runs(&week, &mut jobs);
    report_idle_jobs(&jobs, &mut files);
    report_other_weeks(&week, &plan, &jobs, &mut files);
    report_unknown_zones(&week, &mut files);
    files.iter_mut().for_each(File::doubt_githubs_own_limits);
    files
        .iter_mut()
        .filter(|it| options.project.discovered.contains(&it.name))
        .for_each(File::lower_uncertain_errors);

    let view = week.view(plan.max_load.unwrap_or(u32::MAX));
    let day = options.day.unwrap_or(view.peak.minute / 1_440);
    let selected = view
        .days
        .get(day as usize)
        .ok_or_else(|| Error::new(Refusal::InvalidDay).with_value(&day.to_string()))?;
    let lane_keys = lane_keys(&week, &selected.peak);
    let proposal = propose(inputs, &week, &plan, options, system, &clocks, &lane_keys);
    let mut option_errors = plan.errors.clone();
    let proposal = proposal.unwrap_or_else(|refusal| {
        option_errors.push(refusal.into());
        None
    });
    if !options.lenient && !option_errors.is_empty() {
        return Err(option_errors.swap_remove(0));
    }
    if plan.max_load.is_some() {
        let mut late_starts = find_late_starts(&week);
        // A move can bring two schedules of one job closer together.
        late_starts.extend(proposal.iter().flat_map(|it| &it.late_starts));
        report_late_starts(&late_starts, &mut files);
    }
    Ok(Analysis {
        zone: zone.to_owned(),
        first_day,
        day,
        max_load: plan.max_load,
        files,
        jobs,
        lanes: week.lanes(&lane_keys),
        clock_change: clock_change(&clocks, zone, week.bounds.1 * 60),
        week: view,
        unmet_dependencies,
        proposal,
        option_errors,
        unread_files: options.unread_files.clone(),
        crontabs,
        clocks,
        plan,
        project: options.project.clone(),
    })
}

/// Parses each input. An error includes the index of the rejected input.
fn parse(
    inputs: &[Input<'_>],
    options: &Options,
    system: Option<System>,
) -> Result<Vec<Crontab>, (usize, Refusal)> {
    let units = UnitFiles::find(inputs);
    let crontabs = inputs.iter().enumerate().map(|(index, input)| {
        let options = ReadOptions {
            system,
            has_user: options.has_user || is_system_crontab(input.name),
            is_for_one_user: is_users_crontab(input.name),
            is_snippet: options.typed,
            cron: options.cron(),
            chart: options.project.charts.get(input.name),
            name: input.name,
            may_be_patched: options.project.patches_schedule,
            unit: units.iter().find(|unit| unit.contains(index)).map(|unit| (unit, index)),
        };
        Crontab::parse(input.bytes, &options).map_err(|refusal| (index, refusal))
    });
    crontabs.collect()
}

/// Whether `path` is a system crontab, in which cron expects a user column.
fn is_system_crontab(path: &str) -> bool {
    let mut parts = path.rsplit(['/', '\\']);
    matches!((parts.next(), parts.next()), (_, Some("cron.d")) | (Some("crontab"), Some("etc")))
}

/// Whether `path` is where a cron keeps the crontab of one user, which has no user column.
fn is_users_crontab(path: &str) -> bool {
    let parts: Vec<_> = path.split(['/', '\\']).collect();
    matches!(
        parts[..],
        [.., "spool", "cron", _]
            | [.., "spool" | "var", "cron", "crontabs" | "tabs", _]
            | [.., "etc", "crontabs", _]
            | [.., "crontabs", "root"]
    )
}

fn supported_system(id: &str) -> Result<System, Error> {
    System::from_id(id).ok_or_else(|| Error::new(Refusal::UnknownSystem).with_value(id))
}

fn read(inputs: &[Input<'_>], options: &Options, system: Option<System>) -> Result<Vec<Crontab>, Error> {
    let crontabs = parse(inputs, options, system)
        .map_err(|(index, refusal)| Error::new(refusal).at(inputs[index].name, None))?;
    // Blank input is an error, so that a failed `crontab -l` piped into the check does not pass.
    if options.unread_files.is_empty() && crontabs.iter().all(|crontab| crontab.bytes.trim_ascii().is_empty())
    {
        return Err(Error::new(Refusal::Empty).at(inputs.first().map_or("", |input| input.name), None));
    }
    Ok(crontabs)
}

fn home_zone(zones: ZoneLookup<'_>, name: &str, from: i64, to: i64) -> Result<Zone, Error> {
    Zone::find(zones, name, from, to).ok_or_else(|| Error::new(Refusal::UnknownZone).with_value(name))
}

fn first_day(options: &Options, zone: &str, zones: ZoneLookup<'_>) -> Result<i32, Error> {
    let now = options.now;
    let day = match (options.first_day, &options.week) {
        (Some(day), _) => Some(day),
        (None, Some(text)) => {
            Some(monday(text.parse().map_err(|_| Error::new(Refusal::InvalidDate).with_value(text))?))
        }
        (None, None) if (0..i64::from(FIRST_DAYS.end) * DAY_SECONDS).contains(&now) => {
            home_zone(zones, zone, now, now + 1)?.date_at(now).map(|date| monday(date).max(FIRST_MONDAY))
        }
        (None, None) => None,
    };
    day.filter(|day| FIRST_DAYS.contains(day)).ok_or_else(|| Refusal::DayOutOfRange.into())
}

fn clocks(crontabs: &[Crontab], first_day: i32, zone: &str, zones: ZoneLookup<'_>) -> Result<Clocks, Error> {
    let start = i64::from(first_day) * DAY_SECONDS;
    let (from, to) = (start - 7 * DAY_SECONDS, start + 14 * DAY_SECONDS + LOOKAHEAD_SECONDS);
    let find = |name: &str| Some((name.to_owned(), Zone::find(zones, name, from, to)?));
    Ok(Clocks {
        home: home_zone(zones, zone, from, to)?,
        others: zone_names(crontabs)
            .into_iter()
            .filter(|name| is_capitalized(name))
            .filter_map(find)
            .collect(),
    })
}

fn clock_change(clocks: &Clocks, home: &str, from: i64) -> Option<ClockChange> {
    let others = clocks.others.iter().map(|(name, zone)| (name.as_str(), zone));
    let (second, zone) = std::iter::once((home, &clocks.home))
        .chain(others)
        .filter_map(|(name, zone)| Some((zone.first_change(&(from..from + LOOKAHEAD_SECONDS))?, name)))
        .min_by_key(|(second, _)| *second)?;
    let week = civil_date(monday(clocks.home.date_at(second)?)).to_string();
    Some(ClockChange { second, zone: zone.to_owned(), week })
}

fn file(name: &str, crontab: &Crontab, options: &Options) -> File {
    let (bytes, mut fixes) = crontab.fixed();
    fixes.retain(|fix| !options.typed || fix.code != FixCode::Newline);
    File {
        name: name.to_owned(),
        system: crontab.system,
        diagnostics: crontab.diagnostics.clone(),
        crons: crontab.acceptances(),
        fixed: (!fixes.is_empty()).then_some(bytes),
        fixes,
        text: String::from_utf8_lossy(&crontab.bytes).into_owned(),
    }
}

fn jobs<'a>(slots: &[Slot<'a>], mut upcoming: Upcoming<'a>) -> Vec<Job> {
    let mut seen = BTreeMap::new();
    let job = |slot: &Slot<'a>| {
        let Slot { key, file, crontab, entry, .. } = *slot;
        let command = crontab.name(entry);
        let occurrence = seen.entry(command.clone()).and_modify(|count| *count += 1).or_insert(1_u32);
        Job {
            id: format!("{occurrence} {command}"),
            key,
            file,
            line: entry.line,
            schedule: crontab.schedule(entry),
            command,
            user: entry.user.clone().map(|range| crontab.lossy(range)),
            zone: slot.zone().map(str::to_owned),
            suspended: entry.policy.is_suspended,
            impossible: entry.times.is_some_and(Times::is_never),
            concurrency: entry.policy.concurrency,
            max_delay_seconds: entry.policy.uncertainty_seconds,
            minutes: 1,
            starts: None,
            skipped: 0,
            replaced: 0,
            next_runs: upcoming.runs(*slot),
            recurrence: entry.times.as_ref().map(Recurrence::new),
        }
    };
    slots.iter().map(job).collect()
}

fn count_runs(week: &Week, jobs: &mut [Job]) {
    for placed in &week.jobs {
        let runs = week.executed(week.slots[placed.slot], &placed.times, placed.demand);
        let job = &mut jobs[placed.slot];
        job.minutes = placed.demand.minutes;
        (job.starts, job.skipped, job.replaced) = (Some(runs.count), runs.skipped, runs.replaced);
    }
}

/// Warns about each active job that will never start.
fn report_idle_jobs(jobs: &[Job], files: &mut [File]) {
    for job in jobs.iter().filter(|job| !job.suspended) {
        let warning = if job.impossible {
            Diagnostic::warning("impossible_date")
        } else if job.next_runs.is_empty() && job.starts.is_some() {
            Diagnostic::warning("no_future_run").advisory()
        } else {
            continue;
        };
        files[job.file].diagnostics.push(warning.with("value", &job.schedule).on_line(job.line));
    }
}

fn report_unknown_zones(week: &Week, files: &mut [File]) {
    for slot in week.unplaced.iter().filter_map(|key| week.slot(*key)) {
        let zone = slot.zone().unwrap_or_default();
        let is_offset = zone.trim_start_matches("GMT").trim_start_matches("UTC").starts_with(['+', '-']);
        let error =
            if is_offset { Diagnostic::error("offset_zone") } else { Diagnostic::error("unknown_zone") };
        let is_doubt = slot.entry.policy.may_be_unused && may_suit_another_scheduler(zone);
        let diagnostic = if is_doubt { error.doubt() } else { error };
        files[slot.file].diagnostics.push(diagnostic.with("zone", zone).on_line(slot.entry.line));
    }
    for file in files {
        file.diagnostics.sort_by_key(|diagnostic| diagnostic.line);
    }
}

fn lane_keys(week: &Week, peak: &Peak) -> Vec<u32> {
    let mut seen = BTreeSet::new();
    let jobs = peak.jobs.iter().map(|job| job.line).chain(week.slots.iter().map(|slot| slot.key));
    let mut keys: Vec<_> = jobs.filter(|key| seen.insert(*key)).take(MAX_LANES).collect();
    if let [crontab] = week.crontabs
        && crontab.system == System::Cron
    {
        let lines = crontab.uncounted.iter().filter(|it| it.code != "empty_value").map(|it| it.line);
        keys.extend(
            lines.filter(|line| week.slot(*line).is_none() && seen.insert(*line)).take(MAX_INVALID_LANES),
        );
    }
    keys
}

fn propose(
    inputs: &[Input<'_>],
    week: &Week,
    plan: &Plan,
    options: &Options,
    system: Option<System>,
    clocks: &Clocks,
    lane_keys: &[u32],
) -> Result<Option<Proposal>, Refusal> {
    // A proposal that ignored a limit or a dependency would be unsafe to install.
    let is_blocked =
        plan.errors.iter().any(|error| !options.lenient || error.refusal() != Refusal::DemandOutOfRange);
    if is_blocked || (!options.spread && plan.shifts.is_empty()) {
        return Ok(None);
    }
    let Rewrite { mut spread, files } = if options.spread {
        week.spread_files(plan.terms, &plan.order)?
    } else {
        week.shift_files(&plan.shifts, plan.terms.bound, &plan.order)
    };
    // Recompute the load from the rewritten files, because their fixes can add or remove jobs.
    let rewritten: Vec<_> =
        inputs.iter().zip(&files).map(|(input, bytes)| Input::new(input.name, bytes)).collect();
    let crontabs = parse(&rewritten, options, system).map_err(|(_, refusal)| refusal)?;
    let keys: BTreeSet<_> = slots(&crontabs).iter().map(|slot| slot.key).collect();
    let demands: Vec<_> = plan.demands.iter().copied().filter(|demand| keys.contains(&demand.line)).collect();
    let after = Week::new(&crontabs, week.first_day, clocks, &demands)?;
    let view = after.view(plan.terms.bound);
    spread.is_proven &= spread.after == view.peak.load;
    spread.after = view.peak.load;
    spread.is_reached = view.above == 0;
    Ok(Some(Proposal {
        spread,
        week: view,
        lanes: after.lanes(lane_keys),
        files,
        late_starts: find_late_starts(&after),
    }))
}
