// What cron does with the file as a whole, what is wrong in which line, and the same file as cron takes it.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Acceptance, CrontabView, Fault, Mend } from '../../engine/types/crontab.ts';
import type { CrontabText } from './texts.ts';
import type { Format } from './format.ts';

export const judgementStyles = css`
  .judged {
    display: grid;
    gap: 0.6rem;
  }
  .judged ul {
    list-style: none;
    margin: 0;
    padding: 0;
    display: grid;
    gap: 0.4rem;
  }
  .judged li {
    display: grid;
    justify-items: start;
    gap: 0.2rem;
    padding-inline-start: 0.6rem;
    border-inline-start: 5px solid var(--held);
  }
  .judged p {
    margin: 0;
  }
  .judged .lines {
    display: flex;
    flex-wrap: wrap;
    gap: 0.3rem;
    align-items: center;
  }
`;

/** Faults that are told at once. */
const TOLD = 20;

/** Lines of one finding that are a press away. */
const LINES = 5;

interface Actions {
  /** To a line of the text. */
  toLine(line: number): void;
  debian(isDebian: boolean): void;
  /** Takes the mended file away. */
  save(): void;
}

/** What stands beside the picture where a cron starts nothing of the file. */
export function ignoredBy({ crons }: CrontabView, words: CrontabText): string | undefined {
  const ignoring = crons.filter(({ extent }) => extent === 'nothing');
  if (ignoring.length === 0) return undefined;
  const [first] = ignoring;
  return ignoring.length === crons.length || !first ? words.ignoredByAll : words.ignored(words.crons[first.cron]);
}

export function judgementPanel(crontab: CrontabView, isDebian: boolean, doing: Actions, words: CrontabText, say: Format): TemplateResult | typeof nothing {
  const { system, crons, faults, findings, mends } = crontab;
  const isHealthy = system === 'cron' && faults.length === 0 && findings.length === 0 && crons.every(({ extent }) => extent === 'all');
  if (isHealthy) return nothing;
  const toLines = (lines: number[]) => linesOf(lines, doing, words, say);
  // Each of these lines is named below with its reason.
  const told = new Set([...faults.map(({ line }) => line), ...findings.flatMap(({ lines }) => lines)]);
  const untold = (it: Acceptance): Acceptance => ({ ...it, refused: it.refused.filter((line) => !told.has(line)) });
  return html`<div class="judged">
    ${system === 'cron' ? nothing : html`<p><strong>${words.foreign(words.systems[system])}</strong> ${words.rules[system]}</p>`}
    ${crons.some(({ extent }) => extent !== 'all') ? crons.map((it) => treatment(untold(it), toLines, words)) : nothing}
    ${findings.some(({ code }) => code === 'cron_zone') ? whichCron(isDebian, doing, words) : nothing}
    ${faults.length > 0 ? faultsOf(faults, doing, words, say) : nothing}
    ${findings.length > 0
      ? html`<ul class="findings">
          ${findings.map(({ code, lines }) => html`<li><span>${words.findings[code]} <code>${code}</code></span>${toLines(lines)}</li>`)}
        </ul>`
      : nothing}
    ${mends.length > 0 ? mended(mends, doing, words, say) : nothing}
  </div>`;
}

function treatment({ cron, extent, refused, mistaken }: Acceptance, toLines: (lines: number[]) => TemplateResult, words: CrontabText): TemplateResult {
  return html`<div class="treatment">
    <p class=${extent === 'all' ? 'note' : 'problem'}>${words.extents[extent](words.crons[cron])}</p>
    ${mistaken.length > 0 ? html`<span class="note">${words.mistakenLines}</span> ${toLines(mistaken)}` : nothing}
    ${refused.length > 0 ? html`<span class="note">${words.refusedLines}</span> ${toLines(refused)}` : nothing}
  </div>`;
}

function linesOf(lines: number[], doing: Actions, words: CrontabText, say: Format): TemplateResult {
  return html`<span class="lines">
    ${lines.slice(0, LINES).map((line) => html`<button @click=${() => doing.toLine(line)}>${words.line(say.count(line))}</button>`)}
    ${lines.length > LINES ? html`<span class="note">… ${say.count(lines.length - LINES)}</span>` : nothing}
  </span>`;
}

function whichCron(isDebian: boolean, doing: Actions, words: CrontabText): TemplateResult {
  return html`<label class="field">
    <span>${words.whichCron}</span>
    <select @change=${(event: Event) => doing.debian((event.target as HTMLSelectElement).value === 'debian')}>
      ${(['cronie', 'debian'] as const).map((cron) => html`<option value=${cron} ?selected=${isDebian === (cron === 'debian')}>${words.crons[cron]}</option>`)}
    </select>
  </label>`;
}

function faultsOf(faults: Fault[], doing: Actions, words: CrontabText, say: Format): TemplateResult {
  return html`<p class="problem">${words.faults(say.count(faults.length), faults.length === 1)}</p>
    <ul class="faults">
      ${faults.slice(0, TOLD).map(
        ({ line, column, field, code }) => html`<li>
          <button @click=${() => doing.toLine(line)}>${words.lineAndColumn(say.count(line), say.count(column))}</button>
          <span>${words.fault(words.fields[field], words.codes[code])}</span>
        </li>`,
      )}
    </ul>
    ${faults.length > TOLD ? html`<p class="note">… ${say.count(faults.length - TOLD)}</p>` : nothing}`;
}

/** What was mended, in words. */
export const mendsOf = (mends: Mend[], words: CrontabText, say: Format): TemplateResult[] =>
  mends.map(({ code, lines }) => {
    const [first, last] = [lines[0] ?? 1, lines.at(-1) ?? 1];
    const where = lines.length > LINES ? `${words.line(say.count(first))} … ${say.count(last)}` : words.line(lines.map((line) => say.count(line)).join(', '));
    return html`<li>${words.mends[code]} <span class="note">${where}</span></li>`;
  });

function mended(mends: Mend[], doing: Actions, words: CrontabText, say: Format): TemplateResult {
  return html`<details>
    <summary class="button">${words.mended}</summary>
    <ul>
      ${mendsOf(mends, words, say)}
    </ul>
    <div class="buttons"><button @click=${doing.save}>${words.save}</button></div>
  </details>`;
}
