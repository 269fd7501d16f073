// The picture: consumers below one another under one bolt.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { RunView, Scene } from '../../core/types/delivery.ts';
import { columnName, FEW, lane, wayOf } from './lane.ts';
import { laneStyles } from './lane-styles.ts';
import { type Arranging, movedStyles } from './moved-steps.ts';
import { rail, railStyles, type Striking } from './rail.ts';
import { castStyles } from '../../ui/cast.ts';
import { signStyles } from '../../ui/signs.ts';
import type { DeliveryText } from './words.en.ts';
import { isRun, money } from './wording.ts';

export const stageStyles = [
  signStyles,
  castStyles,
  laneStyles,
  movedStyles,
  railStyles,
  css`
    .stage {
      display: grid;
      grid-template-columns: 150px minmax(0, 1fr) 218px;
      gap: 0 18px;
      padding: 0 1rem 0.75rem;
    }
    /* The lanes begin below the bolt. */
    .stage.struck-here::before {
      content: '';
      grid-column: 1 / -1;
      height: 46px;
    }
    @container (width < 1000px) {
      .stage {
        grid-template-columns: 110px minmax(0, 1fr) 170px;
        gap: 0 10px;
      }
    }
    @container (width < 700px) {
      .stage {
        grid-template-columns: 62px minmax(0, 1fr) 88px;
        gap: 0 6px;
        padding: 0 0.5rem 0.4rem;
      }
    }
    @container (width < 350px) {
      .stage {
        grid-template-columns: 58px minmax(0, 1fr) 78px;
        gap: 0 3px;
        padding-inline: 0.25rem;
      }
    }
    @media (prefers-reduced-motion: reduce) {
      *,
      ::before,
      ::after {
        animation: none !important;
        transition: none !important;
      }
    }
  `,
];

export interface Staged {
  runs: RunView[];
  /** What each run shows now. */
  scenes: Scene[];
  /** Whether they have come to where they were going. */
  isOver: boolean;
  /** None where nothing may die. */
  bolt: Omit<Striking, 'columns' | 'says'> | undefined;
  /** How the steps are moved; none where they stay. */
  arranging: Arranging | undefined;
}

export function stage({ runs, scenes, isOver, bolt, arranging }: Staged, words: DeliveryText): TemplateResult {
  const columns = Math.max(...runs.map((run) => run.columns.length));
  const before = Math.min(bolt?.before ?? 1, columns - 1);
  const isAgent = runs.some(({ name }) => isRun(name));
  const says = runs.map((run) => {
    const [last, next] = [run.columns[before - 1], run.columns[before]];
    return last && next ? words.between(columnName(last, words), columnName(next, words)) : '';
  });
  return html`<div class="card stage ${bolt ? 'struck-here' : ''} ${columns > FEW || arranging || isAgent ? 'many' : ''}">
    ${runs.map((run, index) => lane({ run, scene: scenes[index] as Scene, isOver, arranging }, words))}
    ${bolt ? rail({ ...bolt, before, columns, says: says.join('; ') }, words.bolt) : nothing}
  </div>`;
}

/** How each run ended, a sentence each; `fault` is what happened to it, where that is known. */
export const endings = (runs: RunView[], scenes: Scene[], fault: string, words: DeliveryText): string[] =>
  runs.map((run, index) => {
    const { ending, balance, expected_balance: expected } = scenes[index] as Scene;
    const wanted = balance === expected ? '' : `, ${words.picture.should(money(expected))}`;
    return `${wayOf(run, words)}${fault && ` · ${fault}`}: ${words.ending[ending]}, ${money(balance)}${wanted}.`;
  });
