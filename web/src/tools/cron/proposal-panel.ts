// The jobs that were moved, and the updated files.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { CronFile, Spread } from '../../core/types/cron.ts';
import { downloadSchedule, fixList } from './diagnostics.ts';
import { command, exactText } from './format.ts';
import { jobName, type View } from './view.ts';

export const proposalStyles = css`
  .moves li {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1rem;
    align-items: baseline;
    justify-content: space-between;
    max-width: 44rem;
    padding-block: 0.3rem;
    border-block-end: 1px solid var(--line);
  }
  .result textarea {
    white-space: pre;
  }
`;

const MAX_PAIRS = 10;

/** Renders a button that copies a text and reports the outcome; `id` is unique on the page. */
export type CopyButton = (id: string, label: string, text: () => string | Promise<string | undefined>) => TemplateResult;

export function proposalPanel(view: View, { moves, stays, swapped, swaps }: Spread, copyButton: CopyButton): TemplateResult {
  const { analysis, format } = view;
  const { proposal: words, obstacles, status } = view.words;
  const name = (key: number) => jobName(analysis, key);
  const pairs = swapped.slice(0, MAX_PAIRS).map(({ first, second }) => html`<li>${status.reordered(name(first), name(second))}</li>`);
  return html`<section class="card result" aria-label=${words.title}>
    <h2>${words.title}</h2>
    ${analysis.files.map((file, index) => updatedFile(view, file, index, copyButton))}
    <ul class="plain moves">
      ${moves.map(
        ({ line, from, to, by }) => html`<li>
          ${command(name(line))}
          <span class="note"><code>${from} → ${to}</code> · ${(by < 0 ? words.earlier : words.later)(format.count(Math.abs(by)))}</span>
        </li>`,
      )}
      ${stays.map(({ line, reason }) => html`<li>${command(name(line))} <span class="note">${obstacles[reason]}</span></li>`)}
    </ul>
    ${swaps > 0 ? html`<p class="problem">${words.reordered(format.count(swaps))}</p><ul class="bullets">${pairs}</ul>` : nothing}
    <p class="note">${swaps === 0 && moves.length > 0 ? words.ordered : nothing} ${words.note}</p>
  </section>`;
}

function updatedFile(view: View, file: CronFile, index: number, copyButton: CopyButton): unknown {
  const bytes = view.contents[index]?.proposed;
  if (!bytes) return nothing;
  const words = view.words.proposal;
  const text = exactText(bytes);
  return html`<label class="field">
      <span class=${file.name ? 'command' : 'unseen'}>${file.name || words.title}</span>
      <textarea rows="5" wrap="off" readonly spellcheck="false" .value=${text ?? new TextDecoder().decode(bytes)}></textarea>
    </label>
    ${file.fixes.length > 0 ? html`<h3>${view.words.diagnostics.fixed}</h3>${fixList(view, index)}` : nothing}
    <div class="buttons">
      <button @click=${() => downloadSchedule(file, bytes)}>${words.download}</button>
      ${text === undefined ? html`<p class="problem">${words.binary}</p>` : copyButton(`file-${index}`, words.copy, () => text)}
    </div>`;
}
