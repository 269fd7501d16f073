// Every run that the decision offers, as the core computes it, and what each crash point leads to.
import type { Answer, ScreenView, VariantName } from '../../core/types/timers.ts';
import type { CrashPoint } from '../../ui/decision/crash-points.ts';
import { type Choice, startOf } from '../../ui/decision/table.ts';
import { lostTimers } from './decisions.ts';
import { timerOf } from './wording.ts';
import type { Outcome, TimersText } from './words.en.ts';

type Engine = Record<'open' | 'act', (text: string) => ScreenView>;

export interface CrashRun {
  choice: Choice;
  screen: ScreenView;
}

/** `successor` is the worker that continues after the crash. "DONE first" is absent, because its strategy also has a lease. */
const DESIGNS: { option: string | undefined; variant: VariantName; successor: number }[] = [
  { option: undefined, variant: 'claimed-without-lease', successor: 0 },
  { option: 'reclaim', variant: 'lease', successor: 0 },
  { option: 'standby', variant: 'claimed-without-lease', successor: 1 },
];

/** The first minute in which a lease has expired. */
const LAST_MINUTE = 4;

export const outcomeOf = ({ view: { rows }, scenes }: ScreenView): Outcome => ({
  lost: rows.filter(({ verdict }) => verdict === 'silent').length,
  hadClaimed: scenes.some(({ answer, status }) => answer === 'died' && status.includes('CLAIMED')),
});

function crashAndContinue(engine: Engine, successor: number): ScreenView {
  const next = ({ view }: ScreenView) =>
    [`r${successor}`, `s${successor}`, `p${successor}`].find((it) => view.actions.includes(it)) ??
    (view.now < LAST_MINUTE ? 't' : undefined);
  let screen = engine.act('x0');
  for (let action = next(screen); action; action = next(screen)) screen = engine.act(action);
  return screen;
}

/** Crashes each design after every step at which its worker holds a timer. This replaces the engine's session. */
export function crashRuns(engine: Engine): CrashRun[] {
  const runs: CrashRun[] = [];
  for (const { option, variant, successor } of DESIGNS) {
    const isBusyAfter = (steps: string) => engine.open(`1.timers.${steps}...${variant}`).view.workers[0].hand.length > 0;
    for (let steps = 't~p0'; isBusyAfter(steps); steps += '~s0') {
      const screen = crashAndContinue(engine, successor);
      const phase = option || outcomeOf(screen).lost > 0 ? undefined : 'harmless';
      runs.push({ screen, choice: { decision: lostTimers, option, phase, link: screen.link ?? '' } });
    }
  }
  return runs;
}

/** Step 1, or one of the crashes. */
export const choiceOf = (link: string, runs: readonly CrashRun[]): Choice | undefined =>
  link === lostTimers.start ? startOf(lostTimers) : runs.find(({ choice }) => choice.link === link)?.choice;

function stepName(answer: Answer, { steps }: TimersText['crashPoint']): string {
  if (typeof answer === 'string') return steps.poll();
  return steps['claimed' in answer ? 'claim' : 'marked' in answer ? 'mark' : 'work'](timerOf(answer) + 1);
}

export function crashPointOf({ screen }: CrashRun, words: TimersText['crashPoint']): CrashPoint {
  const { scenes, view, link } = screen;
  const { lost, hadClaimed } = outcomeOf(screen);
  const last = scenes[scenes.findIndex(({ answer }) => answer === 'died') - 1];
  if (!last?.answer) throw new Error(`No step precedes a crash in ${link}`);
  const isDeduplicated = view.verdict === 'absorbed';
  const recovery = isDeduplicated ? words.rerun : view.rows.some(({ attempts }) => attempts > 1) ? words.reclaimed : words.late;
  return {
    link: link ?? '',
    after: words.after(stepName(last.answer, words)),
    before: words.before(words.steps[last.next[0] as keyof typeof words.steps](last.holders.indexOf(0) + 1)),
    result: isDeduplicated ? words.deduplicated : words.lost(lost),
    tone: lost > 0 ? 'bad' : 'good',
    sentence: lost > 0 ? words.stuck(lost) : hadClaimed ? recovery : words.early,
  };
}

export const runsOf = (option: string | undefined, runs: readonly CrashRun[]): CrashRun[] =>
  runs.filter(({ choice }) => choice.option === option);
