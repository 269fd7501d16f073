// The decision's card: the count of sent messages, the run, its crash points, and the SQL in a fold.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { ScreenView } from '../../core/types/timers.ts';
import type { CrashPoint } from '../../ui/decision/crash-points.ts';
import { type Actor, eventTable, eventTableStyles } from '../../ui/decision/event-table.ts';
import { type Headline, headline } from '../../ui/decision/headline.ts';
import { captionOf, type DecisionStep } from '../../ui/decision/step.ts';
import type { Choice } from '../../ui/decision/table.ts';
import { decisionPace } from '../../ui/picture/player.ts';
import { keepInView } from '../../ui/shell/stop-layout.ts';
import type { Text } from '../../ui/text/en.ts';
import { decisionRows } from './decision-rows.ts';
import { type CrashRun, crashPointOf, OFFERED_CRASHES, outcomeOf } from './outcomes.ts';
import { decisionQuery } from './sql-panel.ts';
import type { TimersText } from './words.en.ts';

export const decisionPictureStyles = css`
  ${eventTableStyles}
  .causes :is(button.cause, .cause-tried) {
    padding-inline: var(--space-2);
    font-size: clamp(var(--text-sm), 2cqi, 0.875rem);
  }
  .query summary {
    width: fit-content;
    font-size: var(--text-sm);
    font-weight: 600;
    color: var(--focus);
  }
  .query .sql {
    padding: var(--space-1) var(--space-2);
    background: var(--page);
    border-radius: var(--radius-control);
  }
`;

/** The crash is shown for longer. */
export const decisionDurations = (screen: ScreenView, { option }: Choice, words: TimersText): number[] =>
  decisionPace(
    decisionRows(screen, option, words.events)
      .slice(0, -1)
      .map(({ isCrash }) => (isCrash ? 1200 : 800)),
  );

interface DecisionRun {
  choice: Choice;
  screen: ScreenView;
  points: CrashPoint[];
  /** The crashes of the design without a fix. */
  unfixed: CrashRun[];
}

function causes(runs: CrashRun[], step: DecisionStep, words: TimersText): TemplateResult {
  const controls = runs.slice(0, OFFERED_CRASHES).map((run, index) => {
    const { after } = crashPointOf(run, words.crashPoint);
    return step.causeControl({ id: String(index + 1), label: after }, run.choice, after);
  });
  return html`<div class="causes" role="group" aria-label=${words.decision.cause.ask} ${keepInView()}>${controls}</div>`;
}

export function decisionPicture(
  { choice, screen, points, unfixed }: DecisionRun,
  step: DecisionStep,
  words: TimersText,
  text: Text,
): TemplateResult {
  const { player } = step;
  const { view } = screen;
  const rows = decisionRows(screen, choice.option, words.events);
  const played = player.isAtEnd ? rows : rows.slice(0, player.position + 1);
  const count = (kind: string) => played.filter(({ run }) => run === kind).length;
  const repeats = count('again');
  const figure: Headline = {
    label: words.headline,
    value: `${count('first')}/${view.rows.length}`,
    tone: !player.isAtEnd || repeats > 0 ? undefined : outcomeOf(screen).lost > 0 ? 'bad' : 'good',
    caption: captionOf(choice, words.decision),
  };
  const actors: Actor[] = [
    { name: words.events.worker, cast: 'worker', mood: played.at(-1)?.isCrash ?? false, isWide: true },
    ...view.rows.map((_, timer): Actor => ({ name: words.timer(timer + 1), cast: 'database' })),
  ];
  const query = () =>
    html`<div class="card query"><details><summary>${words.sql}</summary>${decisionQuery(view, unfixed[0]?.screen.view ?? view, words)}</details></div>`;
  return html`<div class="card events" ?data-playing=${player.isPlaying} @click=${player.onTap}>
    ${headline(figure, text, player)} ${eventTable(words.picture, actors, rows, played.length)}
    ${points.length > 0 ? step.crashPoints(choice, points.slice(0, OFFERED_CRASHES)) : nothing}
    ${choice.phase === 'start' ? causes(unfixed, step, words) : nothing}
  </div>
  ${choice.phase === 'start' ? nothing : query()}`;
}
