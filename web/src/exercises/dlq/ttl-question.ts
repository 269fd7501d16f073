// The TTL exercise as the lesson asks it: one question, whose options play in the picture.
import { fieldOf, withFields } from '../../core/links.ts';
import { course, written } from '../../labs/model-checker/rules.ts';
import type { Announcement } from '../../ui/answer.ts';
import type { Standing } from '../../ui/exercise/levels-element.ts';
import type { Dock, DockSlot } from '../../ui/shell/dock.ts';
import type { Text } from '../../ui/text/en.ts';
import type { LevelsText } from '../../ui/text/levels.ts';
import type { Attempt } from './attempt.ts';

const after = (link: string, steps: string): string => withFields(link, { steps: `${fieldOf(link, 'steps')}~${steps}` });

/** The main lab's cases have taught the last valid tick, so the question starts after a redrive at it. */
export const questionStart = ({ home }: Attempt): string => after(home, 'n11~d');

/** Whether the link is a run of the wrong option, the only one that has rules of its own. */
export const resetsAge = (link: string): boolean => Boolean(fieldOf(link, 'rules'));

interface TtlContext {
  attempt: Attempt;
  /** The dock of the lab inside, which knows whether the picture is still moving. */
  lab: DockSlot;
  text: Text;
  words: LevelsText;
  consumeAt(link: string): void;
}

export function ttlQuestion({ attempt, lab, text, words, consumeAt }: TtlContext): Standing {
  const { ttl } = words;
  const created = after(questionStart(attempt), 't');
  const enqueued = withFields(created, { rules: written({ ...course, variants: ['resets_age'] }) });
  const standing = { goals: [], refusal: '', hidesHints: true };
  const dock = (result?: Announcement): Dock => ({
    ...{ result, count: lab.dock?.count ?? 0, controls: undefined, text },
    // The picture comes to rest without another update of the exercise.
    get isPending() {
      return lab.dock?.isPending;
    },
  });
  if (attempt.grade?.passed) return { ...standing, grade: attempt.grade, dock: dock() };
  const result: Announcement = resetsAge(attempt.begin.link)
    ? { code: '', tone: 'held', verdict: words.wrongWay, words: ttl.wrong }
    : { code: '', tone: '', words: ttl.setup };
  const actions = [
    { name: 'enqueued', label: ttl.enqueued, isOption: true, run: () => consumeAt(enqueued) },
    { name: 'created', label: ttl.created, isOption: true, run: () => consumeAt(created) },
  ];
  return { ...standing, grade: undefined, due: ttl.question, actions, dock: dock(result) };
}
