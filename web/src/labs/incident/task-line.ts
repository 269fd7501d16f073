// The learner's next step: the question, which is never answered for them, and the forward button between redrives.
import type { Group } from '../../core/types/incident.ts';
import type { LabAction } from '../../ui/shell/control-bar.ts';
import { type DrillContext, hasTimedOut, isFullDrill, keyHours, needsDatabase, redrivenGroups, shownTab, type Tab } from './context.ts';
import { errorWarning, hasOpenFailure, hasUnreadFailure, rateWarning } from './failed-redrive.ts';
import { selectRedriven } from './group-actions.ts';
import { nameGroups } from './group-text.ts';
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
  /** Asks for an answer in the open evidence tab, where the task's question is not shown. */
  due?: string;
  /** Replaces the task's question. */
  instead?: string;
}

/** A full drill asks only on request, except whether the work is still wanted, which no short drill has practiced. */
const isAsked = ({ screen, view }: DrillContext): boolean =>
  !isFullDrill(screen) || view.isHintShown || (screen.task === 'read_database' && needsDatabase(screen));

function question(context: DrillContext): string {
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
export function rowQuestions({ screen, view: { isHintShown }, words }: DrillContext): string {
  const { task, brief, groups } = screen;
  const hasMissingRows = groups.some(({ provider, undecided }) => provider === 'no_row' && undecided > 0);
  if (!isFullDrill(screen) || !isHintShown || !hasMissingRows || (task !== 'decide' && task !== 'meet_deadline')) return '';
  const { call, time, accountAndTime, key } = words.noRow;
  return [call, brief.account ? accountAndTime : time, keyHours(screen) && key].filter(Boolean).join(' ');
}

/** Offers only what takes no judgment. Whom to ask, what to roll back and what to redrive are the learner's answers. */
export function nextStep(context: DrillContext): NextStep {
  const { screen, query, lastRedrive, words, act, look, goTo, openDialog } = context;
  const { rest, task, durations } = screen;
  const labels = words.forward;
  const offer = (name: string, label: string, run: LabAction['run'], instead = ''): NextStep => ({
    forward: { name, label, run },
    instead,
  });
  const ask = (due: string): NextStep => ({ instead: due });
  // The provider's report is about the calls that timed out, and the deploys are about the exceptions, whichever group was open.
  const show = (source: Tab) => {
    const isAbout = (group: Group) => (source === 'provider' ? hasTimedOut(group) : source === 'deploys' && !hasTimedOut(group));
    const groups = screen.groups.filter(isAbout).map(({ key }) => key);
    if (groups.length > 0 && !groups.some((key) => query.groups.includes(key))) look({ groups: groups.slice(0, 1), position: 0 });
    goTo('evidence', source);
  };
  const read = (source: 'logs' | 'deploys', label: string) =>
    offer(`read-${source}`, `${label} (${words.minutes(durations[source])})`, () => {
      show(source);
      act({ type: `read_${source}` });
    });
  const tab = shownTab(context);
  const answerIn = (source: keyof typeof labels.show, due: string): NextStep =>
    tab === source ? { due } : offer(`show-${source}`, labels.show[source], () => show(source));

  const failures = screen.redrive_failures;
  // The task line already says why those timed out.
  const isExplainedByRate = failures?.others === 0;
  const findCause = failures?.over_limit ? labels.otherFailures : labels.afterFailure;
  const showFailure = (key: string): NextStep => {
    const run = () => {
      look({ groups: [key], position: 0 });
      goTo('evidence', 'message');
    };
    return offer('show-failure', labels.showFailure, run, isExplainedByRate ? '' : findCause);
  };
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
  // In the first chapter, the provider's answer for a group explains a complaint, and leaves only a decision.
  const isFirstChapter = /^(first-incident|missing-row)/.test(screen.drill);
  const isExplained = isFirstChapter && screen.groups.every(({ key, provider_text }) => provider_text || !complaint?.groups.includes(key));
  if (complaint && harmed && !isExplained) {
    if (tab && tab !== 'message' && complaint.groups.some((key) => query.groups.includes(key))) return ask(labels.afterComplaint);
    const showEvidence = () => {
      look({ groups: [harmed], position: 0 });
      const source = screen.drill === 'missing-row' && screen.provider.report_cutoff ? 'provider' : 'logs';
      goTo('evidence', complaint.harm === 'ran_superseded' ? 'database' : source);
    };
    return offer('show-evidence', labels.showEvidence, showEvidence, labels.afterComplaint);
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
  if (task === 'read_logs') return read('logs', labels[screen.drill.startsWith('agent') ? 'transcripts' : 'logs']);
  const needsNamedFix = task === 'fix_rest' && screen.fix_choices.length > 0;
  const needsFix = ['read_deploys', 'remediate', 'fix_rest'].includes(task);
  const needsReading = afterRedrive === 'failure' && !needsFix && !isExplainedByRate;
  const readable = screen.groups.filter((group) => group.has_failed_again && !(needsNamedFix && hasTimedOut(group)));
  const failed = readable.find(({ key }) => key === failures?.group) ?? readable.at(-1);
  if (failed && (needsNamedFix || needsReading)) {
    const isShown = tab === 'message' && query.groups.includes(failed.key);
    return isShown ? ask(needsNamedFix ? labels.nameFix(screen.segment_field) : findCause) : showFailure(failed.key);
  }
  if (needsUndo(screen)) return answerIn('deploys', words.rollbacks.recheck);
  if (needsFix) return screen.deploys ? answerIn('deploys', labels.fix) : read('deploys', labels.deploys);
  // A button to the next source would give away a question that is not shown.
  if (!isAsked(context)) return {};
  if (task === 'read_database') return answerIn('database', labels.query);
  if (task === 'request_report') return answerIn('provider', words.reportOrLookup);
  // The first drill shows where to look when the report settles nothing.
  const isUnreported = ({ key, provider, undecided }: Group) => provider === 'no_row' && undecided > 0 && query.groups.includes(key);
  const isFirstDrill = screen.drill.startsWith('first-incident');
  // Nothing before the first drill has taught Archive. Every group gets the same words, so they give no answer away.
  const choose = isFirstDrill ? labels.purposes : labels.choose;
  if (isFirstDrill && screen.groups.some(isUnreported))
    return tab === 'logs'
      ? ask(words.join([words.noRow.first, choose]))
      : offer('show-logs', labels.showLog, () => goTo('evidence', 'logs'), `${labels.unreported} ${words.noRow.first}`);
  if (screen.drill === 'missing-row' && screen.groups.some(isUnreported)) return ask(`${labels.unreported} ${words.noRow.accountAndTime}`);
  const answer = screen.groups.find(({ key, has_failed_again }) => !has_failed_again && key === query.groups.join())?.provider_text;
  if (!answer || task !== 'decide' || !isFirstChapter) return {};
  return ask(words.join([labels.answered(words.meanings[answer] ?? answer.replaceAll('_', ' ')), choose]));
}

/** The dock's one question. */
export function taskLine(context: DrillContext): string {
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
