// The decision's card: the count of fired timers, the run, and its crash points.
import { html, type TemplateResult } from 'lit';
import type { ScreenView } from '../../core/types/timers.ts';
import type { CrashPoint } from '../../ui/decision/crash-points.ts';
import { type Headline, headline } from '../../ui/decision/headline.ts';
import { captionOf, type DecisionStep } from '../../ui/decision/step.ts';
import type { Choice } from '../../ui/decision/table.ts';
import { decisionPace } from '../../ui/picture/player.ts';
import { sequenceDiagram } from '../../ui/picture/sequence/diagram.ts';
import { sequenceDurations } from '../../ui/picture/sequence/model.ts';
import type { Text } from '../../ui/text/en.ts';
import { decisionSequence } from './decision-rows.ts';
import { type CrashRun, crashPointOf, OFFERED_CRASHES, outcomeOf } from './outcomes.ts';
import type { TimersText } from './words.en.ts';

export const decisionDurations = (screen: ScreenView, { option }: Choice, words: TimersText): number[] =>
  decisionPace(sequenceDurations(decisionSequence(screen, option, words).rows));

interface DecisionRun {
  choice: Choice;
  screen: ScreenView;
  points: readonly CrashPoint[];
  /** The crashes of the design without a fix: one after each step. */
  unfixed: CrashRun[];
}

export function decisionPicture(
  { choice, screen, points, unfixed }: DecisionRun,
  step: DecisionStep,
  words: TimersText,
  text: Text,
): TemplateResult {
  const { player } = step;
  const { view } = screen;
  const { lost, hasRunTwice } = outcomeOf(screen);
  const sequence = decisionSequence(screen, choice.option, words);
  const { rows } = sequence;
  for (const [index, run] of (choice.phase === 'start' ? unfixed.slice(0, OFFERED_CRASHES) : []).entries()) {
    const cause = { id: String(index + 1), label: text.decision.crashHere, where: crashPointOf(run, words.crashPoint).after };
    Object.assign(rows[index] ?? {}, { control: { on: ['worker'], button: step.causeControl(cause, run.choice) } });
  }
  const played = player.isAtEnd ? rows : rows.slice(0, player.position);
  const figure: Headline = {
    label: words.headline,
    value: `${played.filter(({ isFirstRun }) => isFirstRun).length}/${view.rows.length}`,
    tone: !player.isAtEnd || hasRunTwice ? undefined : lost > 0 ? 'bad' : 'good',
    caption: captionOf(choice, words.decision),
  };
  return html`<div class="card sequence-card">
    ${headline(figure, text, player)} ${sequenceDiagram(sequence, text, true, player)}
    ${step.crashPoints(choice, points.slice(0, OFFERED_CRASHES))}
  </div>`;
}
