// What the result line says about the latest action.
import type { Action, Entry, Mistake, Refusal } from '../../../core/types/incident.ts';
import type { Announcement } from '../../../ui/answer.ts';
import { describeCause, describeDecision } from '../debrief/causes.ts';
import { describeEvent } from '../debrief/timeline.ts';
import type { ConsoleContext } from './context.ts';
import { hasNewComplaint, redriveOffer } from './redrive-offer.ts';

/** What happened last. It is put into words when it is shown, so it follows a change of language. */
export type Outcome =
  | { type: 'opened' }
  | { type: 'replayed'; mistake: Mistake }
  | { type: 'explained'; reason: string }
  | { type: 'refused'; refusal: Refusal }
  | { type: 'acted'; action: Action; entries: Entry[] };

/** The dialog has just shown these, so only the timeline lists them. */
const STATEMENTS: Entry['event']['type'][] = ['approved', 'stated_safe_to_repeat', 'recovery_chosen'];
const SPLITS: Entry['event']['type'][] = ['report_received', 'database_read', 'looked_up'];
export const DEPLOYS: Action['type'][] = ['roll_back', 'undo_rollback', 'deploy_fix'];

function describeNewFailures({ screen: { new_failures }, words: { result } }: ConsoleContext): string[] {
  return new_failures.length > 0
    ? new_failures.map(({ error, per_minute }) => result.newFailures(error, per_minute))
    : [result.noNewFailures];
}

function describeAction(action: Action, entries: Entry[], context: ConsoleContext): string[] {
  const { screen, language, words } = context;
  const { result } = words;
  const sentences = entries.filter(({ event }) => !STATEMENTS.includes(event.type)).map(({ event }) => describeEvent(event, language));
  if (action.type === 'wait') sentences.unshift(result.waited(screen.durations.wait));
  if (action.type === 'wait' && screen.brief.version > 1 && redriveOffer(screen) === 'rest') sentences.push(result.noComplaint);
  if (DEPLOYS.includes(action.type)) sentences.push(...describeNewFailures(context));
  if (entries.some(({ event }) => SPLITS.includes(event.type))) sentences.push(result.regrouped);
  const isDecision = entries.some(({ event }) => ['redrive_ended', 'held', 'archived'].includes(event.type));
  const hasFailed = entries.some(({ event }) => event.type === 'redrive_ended' && event.failed > 0);
  const needsReading = hasFailed && screen.redrive_failures?.others !== 0;
  if (isDecision && !(redriveOffer(screen) === 'complaint' && hasNewComplaint(screen)))
    sentences.push(needsReading ? result.failedAgain : result.undecided(screen.undecided));
  return sentences;
}

export function announcement(outcome: Outcome, isPlaying: boolean, context: ConsoleContext): Announcement {
  const { screen, words } = context;
  const { progress } = screen;
  if (outcome.type === 'explained') return { code: '', words: outcome.reason, tone: 'held' };
  if (outcome.type === 'refused') return { code: '', words: words.refusals[outcome.refusal], tone: 'held' };
  if (outcome.type === 'replayed') {
    const [, instead] = describeCause(outcome.mistake, context);
    return { code: '', words: words.join([words.result.replayed(describeDecision(outcome.mistake, context)), instead]), tone: '' };
  }
  if (outcome.type === 'opened') {
    const state =
      screen.timeline.length > 1 ? words.result.resumed(screen.undecided) : words.result.alert(screen.counts.quarantined, screen.queue);
    return { code: '', words: screen.is_practice ? words.join([state, words.practice]) : state, tone: '' };
  }
  const sentences = describeAction(outcome.action, outcome.entries, context);
  const hasEnded = outcome.entries.some(({ event }) => event.type === 'redrive_ended');
  const hasFailures = Boolean(progress?.failed) && (hasEnded || (progress?.is_running && !isPlaying));
  const offer = redriveOffer(screen);
  const hasComplaint = (offer === 'complaint' && hasNewComplaint(screen)) || (offer === 'stop' && !progress?.failed);
  if (hasComplaint) sentences.push(offer === 'stop' ? words.progress.complaint : words.result.complaint);
  else if (progress?.is_running && !isPlaying)
    sentences.push(hasFailures ? words.progress.failing(progress.failed) : words.progress.paused);
  if (progress?.is_running && sentences.length === 0) sentences.push(words.progress.playing);
  return { code: '', words: words.join(sentences), tone: hasFailures || hasComplaint ? 'held' : '' };
}

/** The card or a sheet shows their result. */
const SELF_EVIDENT: Action['type'][] = ['read_logs', 'read_deploys'];
/** These can also split other groups, which only the story column has room to say. */
const SPLITTING: Action['type'][] = ['read_database', 'request_report'];

/** Whether to show the result as well as announce it. While a redrive runs, only a warning is shown. */
export function needsWords(outcome: Outcome, { tone }: Announcement, { screen, view, hasColumn }: ConsoleContext): boolean {
  if (screen.progress?.is_running) return tone === 'held';
  if (!view.isResultNew || outcome.type === 'opened') return false;
  if (outcome.type !== 'acted') return true;
  return SPLITTING.includes(outcome.action.type) ? hasColumn : !SELF_EVIDENT.includes(outcome.action.type);
}
