// Goals of a level of the crash points in words.
import type { Goal } from '../../core/types/crash-exercises.ts';
import { crashLevelsTexts } from './words.en.ts';
import { deliveryTexts } from '../../labs/delivery/words.en.ts';
import { wordsOfRun } from '../../labs/delivery/texts.ts';
import type { Text } from '../../ui/text/en.ts';
import type { Language } from '../../ui/text/language.ts';
import { stepOf } from '../../labs/delivery/own-panel.ts';
import { actionWords } from '../../labs/delivery/wording.ts';

/** A goal as a sentence; those that only wrong ways are told by have none. */
export function goalWords(goal: Goal, text: Text, language: Language): string {
  const words = crashLevelsTexts[language].goal;
  const delivery = deliveryTexts[language];
  if (goal === 'keeps') return words.keeps;
  if ('ends' in goal) return words.ends[goal.ends] ?? delivery.verdict[goal.ends];
  if ('never' in goal) return words.never(goal.never === 'x' ? text.decision.crashHere : actionWords(goal.never, null, text, delivery));
  if ('avoids' in goal) return words.avoids(goal.avoids.map((verdict) => delivery.short[verdict]).join(', '));
  if ('steps' in goal) return words.steps([...goal.steps].map((letter) => wordsOfRun(language).column[stepOf(letter)]));
  if ('breaks' in goal && goal.breaks === 'exact') return words.completes;
  return 'because' in goal ? words.because : '';
}
