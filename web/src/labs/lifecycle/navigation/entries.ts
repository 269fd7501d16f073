// Every entry of the picker: the cases, the recap, the modes, an example and the challenges.
//
// The anchor `story` opens the main lab's first case, `story1` to `story8` the case of that gate, and `story9` that of the
// final gates. The other cases are `story-no-effect`, `story-near-expiry` and `story-same-hash`, and the challenges
// `story-refused`, `story-expires-in-flight` and `story-transient`. `story-recap` opens the recap, `story-continue` the
// first unanswered case of the six, `story-free` Free play, and an unknown anchor the first case.
import type { Challenge } from '../../../core/view.ts';
import { gateNumber } from '../../../ui/picture/gate-number.ts';
import type { MenuEntry } from '../../../ui/shell/picker.ts';
import type { Language } from '../../../ui/text/language.ts';
import { toolsTexts } from '../../../ui/text/tools.ts';
import type { LabRun } from '../run.ts';
import { COURSE, withSteps } from '../scenario/link.ts';
import situations from '../situations.json';
import { type cases, extraCases, gateOf, mainCases } from '../views/cases/cases.ts';
import type { Choice } from '../views/cases/progress.ts';
import { firstCase, gradeOf } from '../views/cases/recap.ts';
import { casesTexts } from '../views/cases/words.en.ts';
import { labWords } from '../words.en.ts';
import { firstEntry, modeEntries } from './menu.ts';

export const RECAP = 'story-recap';

/** The course's example, quarantined, fixed and approved. */
const READY = withSteps(COURSE, 'c~s1-2~f~a');

const challenges = [
  { name: 'refused', anchor: 'story-refused', link: READY },
  { name: 'expires_in_flight', anchor: 'story-expires-in-flight', link: READY },
  { name: 'transient', anchor: 'story-transient', link: COURSE },
] as const satisfies { name: Challenge; anchor: string; link: string }[];

export const challengeAt = (id: string | undefined): (typeof challenges)[number] | undefined =>
  challenges.find(({ anchor }) => anchor === id);

/** Only a link can put a processed message back into the DLQ. The gate controls reach every other prepared situation. */
const examples = situations.filter(({ name }) => name === 'budget_used');

export const isExample = (id: string | undefined): boolean => examples.some(({ link }) => link === id);

export function allEntries(run: LabRun, answers: ReadonlyMap<string, Choice>, language: Language): MenuEntry[] {
  const [words, lab, text] = [casesTexts[language], labWords[language], toolsTexts[language]];
  const status = (it: { name: string; correct: Choice }) => (gradeOf(it, answers) === 'correct' ? '✓' : undefined);
  const entry = (it: (typeof cases)[number]) => ({ id: it.anchor, title: words.cases[it.name].title, status: status(it) });
  return [
    { ...firstEntry(lab), status: status(firstCase) },
    ...mainCases.map(entry).map((it, index) => ({ ...it, title: `${lab.menu.number(index + 2)}: ${it.title}` })),
    { id: RECAP, title: words.recap },
    ...modeEntries(run, lab),
    ...examples.map(({ link }) => ({ id: link, title: text.situations.names.budget_used, group: lab.modes.free })),
    ...extraCases.map((it) => ({
      ...entry(it),
      status: `${words.aboutGate(gateNumber[gateOf(it)])} ${status(it) ?? ''}`.trim(),
      group: words.groups.more,
    })),
    ...challenges.map(({ name, anchor }) => ({ id: anchor, title: words.challenges[name].title, group: words.groups.challenges })),
  ];
}
