// The drill's heading: its title and setup, and the choice of drill and variant.
import { css, html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { type Control, controlBar } from '../../ui/control-bar.ts';
import { labHeading } from '../../ui/heading.ts';
import { plainDigits } from '../../ui/typed-number.ts';
import type { DrillContext } from './context.ts';

export const drillHeadingStyles = css`
  .drill-choice,
  .variant {
    display: flex;
    gap: var(--space-2);
    align-items: center;
    font-size: var(--text-md);
  }
  .drill-choice {
    flex: 0 1 30rem;
    min-width: 0;
  }
  .variant {
    flex: none;
  }
  .variant input {
    box-sizing: border-box;
    width: 3.2rem;
    min-height: 44px;
    font: inherit;
    color: inherit;
    text-align: center;
    background: var(--card);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-control);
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
`;

export function variantField({ screen, words, open, explain }: DrillContext): TemplateResult {
  const openVariant = ({ target }: Event) => {
    const number = plainDigits((target as HTMLInputElement).value);
    if (/^\d{1,9}$/.test(number)) open(`${screen.drill}-${Number(number)}`);
    else explain(words.badVariant);
  };
  return html`<label class="variant">${words.variant}<input inputmode="numeric" autocomplete="off" .value=${live(String(screen.variant))} @change=${openVariant} /></label>`;
}

/** On the site, the bar has the picker and Share, and Experiment has the variant. */
export const drillChoice = (context: DrillContext, picker: unknown, share: Control | undefined): TemplateResult =>
  html`<div class="drill-choice">${picker}${variantField(context)}${controlBar({ share }, context.text)}</div>`;

export function drillHeading({ screen: { drill, debrief }, hasColumn, isNarrow, words }: DrillContext, choices: unknown): unknown {
  // The column's header and a narrow drill's first screen have the setup.
  const setup = hasColumn ? '' : words.setup[drill];
  return labHeading(words.drills[drill], isNarrow ? '' : debrief ? words.closedSetup : setup, choices);
}
