// What the panel says about a decision's run once it has ended.
import type { Announcement } from '../answer.ts';
import type { Text } from '../text/en.ts';
import type { CrashPoint } from './crash-points.ts';
import { type Choice, type DecisionWords, isRight } from './table.ts';

export function announcement<Facts>(
  choice: Choice,
  words: DecisionWords<Facts>,
  facts: Facts,
  text: Text,
  points: readonly CrashPoint[] = [],
): Announcement | undefined {
  const { decision, option = '', phase, link, crash } = choice;
  if (phase === 'start') return undefined;
  const isPartial = points.some((it) => it.link === link && it.tone === 'partial');
  if (phase === 'harmless') return { code: '', words: words.cause?.harmless?.(facts) ?? '', isPartial, tone: '' };
  const chosen = words.options[option];
  if (!chosen) return { code: '', words: words.failure(facts), tone: '' };
  const point = points.find((it) => !crash && it.link === link && link !== decision.options[option]);
  // One harmless crash point does not make a wrong option right, so it is not green.
  if (point) return { code: '', words: point.sentence, isPartial, tone: point.tone === 'bad' ? 'held' : '' };
  return {
    code: '',
    verdict: chosen.verdict,
    words: crash === 'other' ? `${chosen.why(facts)}\n${text.decision.otherCrash}` : chosen.why(facts),
    isPartial: chosen.isPartial,
    tone: isRight(choice) ? 'good' : 'held',
  };
}
