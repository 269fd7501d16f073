// The decision's card: the count of fired timers, the lanes, the crash points and the SQL that decides the run.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { ScreenView } from '../../core/types/timers.ts';
import type { CrashPoint } from '../../ui/decision/crash-points.ts';
import { headline } from '../../ui/decision/headline.ts';
import { captionOf, type DecisionStep } from '../../ui/decision/step.ts';
import type { Choice } from '../../ui/decision/table.ts';
import { decisionPace } from '../../ui/player.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import type { Text } from '../../ui/text/en.ts';
import { eventOf } from './lane-events.ts';
import { type Axis, lanesPicture } from './lanes.ts';
import { type CrashRun, crashPointOf, outcomeOf } from './outcomes.ts';
import { decisionQuery } from './sql-panel.ts';
import type { TimersText } from './words.en.ts';

export const decisionPictureStyles = css`
  .card.run {
    gap: clamp(var(--space-1), 1cqi, var(--space-3));
    padding: clamp(var(--space-2), 1.5cqi, var(--space-4));
  }
  .causes {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-2);
    justify-content: center;
  }
  .causes :is(button.cause, .cause-tried) {
    padding-inline: var(--space-3);
  }
  .run .sql {
    padding: var(--space-1) var(--space-2);
    line-height: 1.45;
    background: var(--page);
    border-radius: var(--radius-control);
  }
  .run .sql pre {
    line-height: 1.35;
  }
  .run mark {
    text-decoration: none;
    background: var(--aside-soft);
  }
  @container (width < 560px) {
    .run .sql {
      padding-inline: var(--space-1);
    }
    .run .sql .who {
      display: none;
    }
  }
`;

/** Every step falls into the first or the last minute, so those are wider. */
const AXIS: Axis = { first: 1, widths: [42, 15, 15, 28], stepsPerMinute: 6 };

/** The scene in which both timers have become due. */
const FIRST_SCENE = 1;

/** The crash is shown for longer. */
export const decisionDurations = ({ scenes }: ScreenView): number[] =>
  decisionPace(
    scenes
      .slice(FIRST_SCENE)
      .map(({ answer }) => (answer === 'died' ? 1000 : 450))
      .slice(0, -1),
  );

interface DecisionRun {
  choice: Choice;
  screen: ScreenView;
  points: CrashPoint[];
  /** The crashes of the design without a fix. */
  unfixed: CrashRun[];
}

function causes(runs: CrashRun[], step: DecisionStep, words: TimersText): TemplateResult {
  const controls = runs.map((run, index) => {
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
  const { scenes, view } = screen;
  const at = player.isAtEnd ? scenes.length - 1 : FIRST_SCENE + player.position;
  const fired = scenes.slice(0, at + 1).filter(({ answer }) => eventOf(answer) === 'rang').length;
  const figure = {
    label: words.headline,
    value: `${fired}/${view.rows.length}`,
    tone: !player.isAtEnd ? undefined : outcomeOf(screen).lost > 0 ? 'bad' : 'good',
    caption: captionOf(choice, words.decision),
  } as const;
  const pictured = {
    scenes,
    at,
    rows: view.rows,
    timers: [0, 1],
    workers: choice.option === 'standby' ? [0, 1] : [0],
    axis: AXIS,
    isAnnotated: true,
    // That strategy's lease has no effect on its run, and would give the answer away.
    hasLeases: choice.option !== 'done',
  };
  return html`<div class="card run" ?data-playing=${player.isPlaying} @click=${player.onTap}>
    ${headline(figure, text, player)} ${lanesPicture(pictured, true, words)}
    ${points.length > 0 ? step.crashPoints(choice, points) : nothing}
    ${choice.phase === 'start' ? causes(unfixed, step, words) : decisionQuery(view, unfixed[0]?.screen.view ?? view, words)}
  </div>`;
}
