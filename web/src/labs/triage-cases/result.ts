// What the result line says about a case, before and after the answer.
import type { Announcement } from '../../ui/answer.ts';
import type { Text } from '../../ui/text/en.ts';
import type { Language } from '../../ui/text/language.ts';
import type { CaseVerdict } from './decide-case.ts';
import type { CaseAnswer } from './grader.ts';
import { casesTexts } from './words.en.ts';

/** `missed`: the first answer was wrong. */
export type CaseStatus = 'open' | 'solved' | 'missed';

export interface GradedAnswer extends CaseVerdict {
  given: CaseAnswer;
  isCorrect: boolean;
  /** Whether the code could still be earned before this answer. */
  wasOpen: boolean;
}

/** Without a `status`, neither this nor the result mentions the completion code. */
export function prompt(status: CaseStatus | undefined, isAskingGate: boolean, language: Language): Announcement {
  const words = casesTexts[language];
  return { code: '', words: [!isAskingGate && words.prompt, status && words.stakes[status]].filter(Boolean).join(' '), tone: '' };
}

export function result(answer: GradedAnswer, status: CaseStatus | undefined, ending: string, text: Text, language: Language): Announcement {
  const { given, isCorrect, wasOpen, gates } = answer;
  const words = casesTexts[language];
  const { names } = text.gates;
  const failing = gates[language].filter(({ passes }) => !passes);
  const failed = failing.find(({ gate }) => gate === given) ?? failing[0];
  const sentences = [
    isCorrect ? words.correct : failed && given !== 'redrive' ? words.wrongGate(names[given]) : words.incorrect,
    failed ? words.hold(names[failed.gate], failed.explanation) : words.redrive,
    isCorrect && wasOpen && status === 'solved' && words.earned,
    isCorrect && status === 'missed' && words.notEarned,
    ending,
  ];
  return { code: '', words: sentences.filter(Boolean).join(' '), tone: isCorrect ? 'good' : 'held' };
}
