// An alert on the line that is shown: a threshold to try, and what it would have told in each world.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Alarms, FlowView } from '../../core/types/flow.ts';
import { plainDigits } from '../../ui/shell/typed-number.ts';
import type { FlowText } from './words.en.ts';
import { worldNames } from './figures-panel.ts';
import type { Units } from './units.ts';

/** The charts that an alert can watch. */
export type Watched = 'lag' | 'depth';

/** The thresholds as they were typed: seconds of the lag, messages of the depth. */
export type Thresholds = Record<Watched, string>;

export const firstThresholds: Thresholds = { lag: '40', depth: '1000' };

/** As the core counts it: milliseconds, or messages. */
export const thresholdText = (watched: Watched, typed: string): string => (watched === 'lag' ? `${plainDigits(typed)}000` : plainDigits(typed));

export function alertPanel(
  view: FlowView,
  { watched, typed, alarms }: { watched: Watched; typed: string; alarms: Alarms[] | null },
  type: (typed: string) => void,
  words: FlowText,
  units: Units,
): TemplateResult {
  const names = worldNames(view, words);
  const stretch = ([from, until]: [number, number]) => words.alert.stretch(units.time(from), units.time(until));
  return html`<div class="alert-on">
    <label class="field">
      <span>${words.alert.beyond[watched]}</span>
      <input
        type="text"
        inputmode="numeric"
        autocomplete="off"
        aria-invalid=${alarms ? 'false' : 'true'}
        .value=${live(typed)}
        @input=${(event: Event) => type((event.target as HTMLInputElement).value)}
      />
    </label>
    <div role="status">
      ${alarms
        ? alarms.map(({ rang, broken, false_alarms, late, missed }, world) => {
            const worth = words.alert.worth(units.count(rang.length), units.count(false_alarms), units.count(late), units.count(missed));
            return html`<p><strong>${names[world]}:</strong> ${worth} ${rang.length > 0 ? words.alert.rang(stretch(rang[0] ?? [0, 0]), rang.length - 1) : nothing}
              ${broken.length > 0 ? words.alert.broken(stretch(broken[0] ?? [0, 0]), broken.length - 1) : words.alert.kept}</p>`;
          })
        : html`<p class="problem">${words.problems.setting_not_a_value}</p>`}
    </div>
  </div>`;
}
