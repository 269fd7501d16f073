// The TTL exercise as the lesson asks it: one question and one press, whose steps play in the picture.
import { fieldOf } from '../../core/links.ts';
import { withSteps } from '../../labs/lifecycle/scenario/link.ts';
import type { Announcement } from '../../ui/answer.ts';
import type { LabAction } from '../../ui/control-bar.ts';
import type { Dock } from '../../ui/dock.ts';
import type { Standing } from '../../ui/levels-element.ts';
import type { Text } from '../../ui/text/en.ts';
import type { LevelsText } from '../../ui/text/levels.ts';
import type { Attempt } from './attempt.ts';

const TICKS = [10, 11, 12];

interface TtlContext {
  attempt: Attempt;
  /** The dock of the lab inside, which knows whether the picture is still moving. */
  lab: Dock | undefined;
  text: Text;
  words: LevelsText;
  open(link: string): void;
}

export function ttlQuestion({ attempt, lab, text, words, open }: TtlContext): Standing {
  const { grade, home, steps } = attempt;
  const { setup, question, tick, early, right, late, wait, waitAndConsume } = words.ttl;
  const play = (more: string[]) => () => open(withSteps(home, [fieldOf(home, 'steps'), ...more].join('~')));
  const [isLastTick, , isRedriven] = grade?.goals ?? [];
  const result = (): Announcement => {
    if (steps.length === 0) return { code: '', tone: '', words: setup };
    if (isLastTick) return { code: '', tone: 'good', words: right };
    return { code: '', tone: 'held', verdict: words.wrongWay, words: isRedriven ? early : late };
  };
  const option = (at: number): LabAction => ({ name: `tick-${at}`, label: tick(at), isOption: true, run: play([`n${at}`, 'd']) });
  const consume: LabAction = { name: 'consume', label: waitAndConsume, isPrimary: true, run: play([...steps, 't', 'k']) };
  return {
    grade,
    goals: [],
    refusal: words.notAllowed,
    // The exercise's own feedback and hints name controls that the question does not have.
    isUntried: true,
    hidesHints: true,
    due: isLastTick ? wait : question,
    actions: grade?.passed ? [] : isLastTick ? [consume] : TICKS.map(option),
    dock: { result: grade?.passed ? undefined : result(), count: lab?.count ?? 0, isPending: lab?.isPending, controls: undefined, text },
  };
}
