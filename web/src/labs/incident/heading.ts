// The drill's heading: its title and setup, and the choice of drill and variant.
import { css, html } from 'lit';
import { live } from 'lit/directives/live.js';
import { controlBar } from '../../ui/control-bar.ts';
import { labHeading } from '../../ui/heading.ts';
import type { DrillContext } from './context.ts';

export const drillHeadingStyles = css`
  .drill-choice,
  .drill-choice label {
    display: flex;
    gap: 0.4rem;
    align-items: center;
    font-size: 0.9rem;
  }
  .drill-choice {
    flex: 0 1 30rem;
    min-width: 0;
  }
  .drill-choice label {
    flex: none;
  }
  .drill-choice input {
    box-sizing: border-box;
    width: 3.2rem;
    min-height: 44px;
    font: inherit;
    color: inherit;
    text-align: center;
    background: var(--card);
    border: 1px solid var(--line-strong);
    border-radius: 10px;
  }
  .drill-choice select.picker {
    flex: 1;
    width: 0;
  }
  @container (width < 980px) {
    .drill-choice {
      flex-basis: 100%;
    }
  }
  @container (width < 560px) {
    .drill-choice label {
      font-size: 0.75rem;
    }
    .drill-choice .control-bar {
      gap: 0;
    }
  }
`;

export function drillHeading(context: DrillContext, picker: unknown, share: (() => void) | undefined): unknown {
  const { screen, text, words, open, explain } = context;
  const openVariant = ({ target }: Event) => {
    const number = (target as HTMLInputElement).value.trim();
    if (/^\d{1,9}$/.test(number)) open(`${screen.drill}-${Number(number)}`);
    else explain(words.badVariant);
  };
  const choices = html`<div class="drill-choice">
    ${picker}
    <label>${words.variant}<input inputmode="numeric" autocomplete="off" .value=${live(String(screen.variant))} @change=${openVariant} /></label>
    ${controlBar({ share: share && { run: share } }, text)}
  </div>`;
  const { drill, debrief } = screen;
  return labHeading(words.drills[drill], debrief ? words.closedSetup : words.setup[drill], choices);
}
