// The learner's next step: the question, which is never answered for them, and the forward button between redrives.
import type { LabAction } from '../../../ui/shell/control-bar.ts';
import { cardTexts } from '../card/words.en.ts';
import { hasTranscripts, isFullDrill, isUntouched, keyHours } from '../context.ts';
import { nameGroups, typeText } from '../group-text.ts';
import { type ConsoleContext, hasTimedOut, needsDatabase, redrivenGroups, showsCard } from './context.ts';
import { errorWarning, hasOpenFailure, hasUnreadFailure, rateWarning } from './failed-redrive.ts';
import { selectRedriven } from './group-actions.ts';
import { runningRedrive } from './playback.ts';
import { hasUntestedFix, redriveOffer, repeatableRate } from './redrive-offer.ts';
import { needsUndo, reportedRollback } from './rollbacks.ts';

export interface DrillAction extends LabAction {
  /** What it applies to, below its label. */
  subject?: string;
  /** How many messages it sends, without a dialog. */
  sends?: number;
}

/** What the task needs next: a press of the forward button, or an answer. */
export interface NextStep {
  /** It is the primary button unless it says otherwise. */
  forward?: DrillAction;
  /** Asks for an answer on the open card, where the task's question is not shown. */
  due?: string;
  /** Replaces the task's question. */
  instead?: string;
}

/** A full drill asks only on request, except whether the work is still wanted, which no short drill has practiced. */
const isAsked = ({ screen, view }: ConsoleContext): boolean =>
  !isFullDrill(screen) || view.isHintShown || (screen.task === 'read_database' && needsDatabase(screen));

function question(context: ConsoleContext): string {
  const { screen, words } = context;
  const { drill, task } = screen;
  if (!isAsked(context)) return '';
  const service = reportedRollback(screen);
  // After a failed redrive, finding the cause is the learner's task.
  if (task === 'remediate' && service && !hasOpenFailure(screen)) return words.rollbacks.reported(service);
  if (needsUndo(screen)) return words.rollbacks.which;
  const own: Record<string, string> = words.questions;
  return ((task === 'decide' || task === 'request_report') && own[drill]) || words.tasks[task];
}

/** The full drill's hint for the groups that have no row in the provider's report. */
export function rowQuestions({ screen, view: { isHintShown }, words }: ConsoleContext): string {
  const { task, brief, groups } = screen;
  const hasMissingRows = groups.some(({ provider, undecided }) => provider === 'no_row' && undecided > 0);
  if (!isFullDrill(screen) || !isHintShown || !hasMissingRows || (task !== 'decide' && task !== 'meet_deadline')) return '';
  const { call, time, accountAndTime, key } = words.noRow;
  return [call, brief.account ? accountAndTime : time, keyHours(screen) && key].filter(Boolean).join(' ');
}

/** Offers only what takes no judgment. Whom to ask, what to roll back and what to redrive are the learner's answers. */
export function nextStep(context: ConsoleContext): NextStep {
  const { screen, query, lastRedrive, words, act, look, goTo, openDialog } = context;
  const { rest, task, durations } = screen;
  const labels = words.forward;
  const offer = (name: string, label: string, run: LabAction['run'], instead = ''): NextStep => ({
    forward: { name, label, run },
    instead,
  });
  const ask = (due: string): NextStep => ({ instead: due });
  const sources = cardTexts[context.language].read;
  const showCard = (key: string | undefined): void => {
    if (key) look({ groups: [key], position: 0 });
    goTo('evidence');
  };
  const showDeploys = offer('show-deploys', labels.showDeploys, () => openDialog('deploys'));

  const failures = screen.redrive_failures;
  // The task line already says why those timed out.
  const isExplainedByRate = failures?.others === 0;
  const findCause = failures?.over_limit ? labels.otherFailures : labels.afterFailure;
  const showFailure = (key: string): NextStep =>
    offer('show-failure', labels.showFailure, () => showCard(key), isExplainedByRate ? '' : findCause);
  if (failures && hasUnreadFailure(context)) return showFailure(failures.group);

  const afterRedrive = redriveOffer(screen);
  const redriven = redrivenGroups(context);
  const keys = redriven.map(({ key }) => key);
  // Its dialog also absorbs a late press of Next minute, whose place this button takes.
  if (afterRedrive === 'rest' && rest) {
    const forward = { name: 'send-rest', label: labels.sendRest(rest), run: () => openDialog('send_rest'), isPrimary: false };
    return { forward, instead: labels.afterCanary };
  }
  const complaint = afterRedrive === 'complaint' ? context.latestComplaint() : undefined;
  const harmed = complaint?.groups.find((key) => keys.includes(key)) ?? complaint?.groups[0];
  if (complaint && harmed) {
    const kind = screen.groups.find(({ key }) => key === harmed)?.kind ?? 0;
    const warning = labels.afterComplaint(typeText(screen.types[kind] ?? '', context));
    if (showsCard(context) && complaint.groups.some((key) => query.groups.includes(key))) return ask(warning);
    return offer('show-evidence', labels.showEvidence, () => showCard(harmed), warning);
  }
  if ((afterRedrive === 'canary' || hasUntestedFix(screen)) && task !== 'remediate') {
    // A group that has split since has no lane that the button could name.
    if (!lastRedrive || !rest || redriven.reduce((sum, { messages }) => sum + messages, 0) < rest) return ask(labels.selectForCanary);
    const run = () => {
      selectRedriven(context);
      act({ ...lastRedrive, rate: repeatableRate(screen, lastRedrive.rate) });
    };
    const sends = Math.min(lastRedrive.count, rest);
    return {
      forward: { name: 'canary', label: labels.canary(sends), sends, subject: nameGroups(redriven, context), run },
      instead: labels.testFix,
    };
  }
  if (task === 'read_logs') {
    return offer('read-logs', `${sources[hasTranscripts(screen) ? 'transcripts' : 'logs']} (${words.minutes(durations.logs)})`, () => {
      goTo('evidence');
      act({ type: 'read_logs' });
    });
  }
  const needsNamedFix = task === 'fix_rest' && screen.fix_choices.length > 0;
  const needsFix = ['read_deploys', 'remediate', 'fix_rest'].includes(task);
  const needsReading = afterRedrive === 'failure' && !needsFix && !isExplainedByRate;
  const readable = screen.groups.filter((group) => group.has_failed_again && !(needsNamedFix && hasTimedOut(group)));
  const failed = readable.find(({ key }) => key === failures?.group) ?? readable.at(-1);
  if (failed && (needsNamedFix || needsReading)) {
    const isShown = showsCard(context) && query.groups.includes(failed.key);
    return isShown ? ask(needsNamedFix ? labels.nameFix(screen.segment_field) : findCause) : showFailure(failed.key);
  }
  if (needsUndo(screen) || (needsFix && screen.deploys)) return showDeploys;
  if (needsFix) {
    return offer('read-deploys', `${sources.deploys} (${words.minutes(durations.deploys)})`, () => {
      act({ type: 'read_deploys' });
      openDialog('deploys');
    });
  }
  // A button to the next source would give away a question that is not shown.
  if (!isAsked(context)) return {};
  if (task === 'read_database')
    return offer('read-database', `${sources.database} (${words.minutes(durations.database)})`, () => act({ type: 'read_database' }));
  if (task !== 'request_report') return {};
  // The provider's report is about the calls that timed out, whichever group was open.
  const timedOut = screen.groups.filter(hasTimedOut).map(({ key }) => key);
  const other = timedOut.some((key) => query.groups.includes(key)) ? undefined : timedOut[0];
  return showsCard(context) && !other ? { due: words.reportOrLookup } : offer('show-card', labels.showCard, () => showCard(other));
}

/** One sentence for each part of the console, when it first appears. The Redrive dialog introduces canaries and rates. */
export function introduction({ screen, words }: ConsoleContext): string {
  if (isUntouched(screen)) return words.join([words.introductions.groups, words.introductions.clock]);
  return screen.timeline.at(-1)?.event.type === 'logs_read' ? words.introductions.hold : '';
}

/** The dock's one question. */
export function taskLine(context: ConsoleContext): string {
  const { screen, autoplay, words } = context;
  const rate = rateWarning(context);
  if (runningRedrive(context)) {
    // In a host page, more than one warning would move Stop.
    return rate || errorWarning(context) || (autoplay.isPlaying ? words.tasks.watch : words.progress.paused);
  }
  const { forward, instead, due } = nextStep(context);
  const asked = instead || question(context) || due;
  if (rate) return words.join(asked ? [rate, asked] : [rate]);
  return asked || (forward ? words.tasks[screen.task] : words.forward.whatNow);
}
