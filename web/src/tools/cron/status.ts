// The result in a sentence or two, for the dock.
import type { CronJob, Obstacle, Preview, Spread } from '../../core/types/cron.ts';
import type { Announcement } from '../../ui/answer.ts';
import { groupedDiagnostics } from './diagnostics.ts';
import { clockTime } from './format.ts';
import { hasChart, hasMissingDependency, jobName, loadLimit, optionErrors, type View } from './view.ts';

/** `obstacle` is what stopped the latest manual move. */
export function status(view: View, preview: Preview | undefined, obstacle: Obstacle | null): Announcement {
  const { analysis, isIncomplete, words, format } = view;
  const errors = groupedDiagnostics(view).filter(({ severity }) => severity === 'error').length;
  const rejected = optionErrors(view, ['no_order', 'order_out_of_reach']);
  const orphan = analysis.jobs.find((job) => hasMissingDependency(analysis, job));
  if (orphan) rejected.push(words.jobs.missingDependency(jobName(analysis, orphan.key)));
  const minutesOver = preview?.held.above ?? (analysis.proposal ?? analysis).week.above;
  const sentences = [
    obstacle && words.obstacles[obstacle],
    errors > 0 && words.summary.errors(format.count(errors)),
    ...rejected,
    ...result(view, preview, minutesOver),
    isIncomplete && errors === 0 && words.status.incomplete,
  ];
  const isBad = errors > 0 || rejected.length > 0 || minutesOver > 0;
  const tone = isBad ? 'held' : hasChart(analysis) && !isIncomplete ? 'good' : '';
  return { code: '', words: sentences.filter(Boolean).join(' '), tone };
}

function result(view: View, preview: Preview | undefined, minutesOver: number): (string | undefined)[] {
  const { analysis, form, format } = view;
  const { jobs, week, day, proposal } = analysis;
  const { status: words, summary } = view.words;
  const limit = format.count(loadLimit(analysis));
  const load = minutesOver > 0 ? words.overLimit(format.count(minutesOver), limit) : words.withinLimit(limit);
  if (!jobs[0]) return [summary.noJobs];
  if (jobs.length === 1) return [nextRun(view, jobs[0]) ?? summary.noRuns, minutesOver > 0 ? load : undefined];
  const selected = week.days[day];
  if (!selected || week.peak.load === 0) return [words.idleWeek];
  if (proposal && form.spread && !preview) return spreadResult(view, proposal.spread);
  const { date, peak } = selected;
  const hasOtherZone = jobs.some(({ zone }) => zone && zone !== analysis.zone);
  const timeOf = (minute: number) => clockTime(minute) + (hasOtherZone ? ` ${analysis.zone}` : '');
  const moved = preview?.held ?? proposal?.week.days[day]?.peak;
  if (moved) {
    const [pair] = preview?.held.parted ?? proposal?.spread.swapped ?? [];
    return [
      pair && words.reordered(jobName(analysis, pair.first), jobName(analysis, pair.second)),
      words.moved(timeOf(moved.minute), format.count(moved.load), format.count(peak.load)),
      load,
    ];
  }
  if (peak.load === 0) return [words.idleDay(format.day(date)), load];
  return [words.peak(`${format.day(date)} ${timeOf(peak.minute)}`, format.count(peak.jobs.length), format.count(peak.load)), load];
}

function spreadResult({ words: { status: words }, format: { count } }: View, spread: Spread): string[] {
  const hasMoves = spread.moves.length > 0;
  const change = hasMoves ? words.spread(count(spread.before), count(spread.after)) : words.unchanged(count(spread.after));
  if (!spread.is_reached) return [change, spread.is_proven ? words.infeasible : words.notFound];
  return hasMoves ? [change, (spread.is_proven ? words.optimal : words.feasible)(count(spread.minutes))] : [change];
}

export function nextRun({ analysis, form, format, words: { summary } }: View, job: CronJob): string | undefined {
  const run = job.next_runs[0];
  return (
    run &&
    (form.week ? summary.firstRun : summary.nextRun)(
      `${format.runDay(run)} ${format.runTime(run, job.max_delay_seconds)} (${analysis.zone})`,
    )
  );
}
