// The supported formats, and the options for reading the input.
import { css, html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { Cron } from '../../core/types/cron.ts';
import { checkbox } from '../../ui/controls.ts';
import { exportCommands, expression, formats } from './examples.ts';
import { type Choice, selectField } from './fields.ts';
import type { Editor } from './view.ts';

export const optionsStyles = css`
  .buttons.examples {
    gap: 0.3rem;
  }
  .examples button {
    padding-inline: 0.6rem;
    font-size: 0.85rem;
    color: var(--hand);
    background: color-mix(in srgb, var(--hand) 9%, var(--card));
    border-color: transparent;
  }
  .options p code {
    display: inline-block;
    padding-inline: 0.3rem;
    background: var(--page);
    border-radius: 4px;
  }
  .options .check {
    display: flex;
  }
`;

const zoneChoices = (selected: string): Choice[] =>
  [...new Set(['UTC', ...[selected, ...Intl.supportedValuesOf('timeZone')].sort()])].map((zone) => [zone, zone]);

export function optionsPanel(editor: Editor, isCrontab: boolean, showExample: (text: string) => void): TemplateResult {
  const { form, change } = editor;
  const words = editor.words.options;
  const examples = [{ name: words.expression, example: expression }, ...formats];
  const systems: Choice[] = [['', words.detect], ...formats.map(({ system, name }): Choice => [system, name])];
  const crons: Choice[] = [['', words.unknownCron], ...Object.entries(words.crons)];
  const crontabOptions = html`<div class="fields">
      ${selectField(words.cron, crons, form.cron ?? '', (cron) => change({ cron: (cron as Cron | '') || null }))}
    </div>
    ${checkbox(words.hasUser, form.hasUser, (hasUser) => change({ hasUser }))}`;
  return html`<section class="card options" aria-label=${words.title}>
    <p class="note" id="formats">${words.formats}</p>
    <div class="buttons examples" role="group" aria-labelledby="formats">
      ${examples.map(({ name, example }) => html`<button @click=${() => showExample(example)}>${name}</button>`)}
    </div>
    <div class="fields">
      ${guard([form.zone, words], () => selectField(words.zone, zoneChoices(form.zone), form.zone, (zone) => change({ zone })))}
      ${selectField(words.system, systems, form.system ?? '', (system) => change({ system: system || null }))}
    </div>
    ${isCrontab || form.hasUser || form.cron ? crontabOptions : nothing}
    <p class="note">${words.commands} ${exportCommands.map((command) => html`<code>${command}</code> `)}</p>
  </section>`;
}
