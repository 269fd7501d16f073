// Spreading: how high the load may be and how far a job may move, what that came to, and the crontab again to take away.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Refusal as CrontabRefusal } from '../../engine/types/crontab.ts';
import type { HeldWeek } from './crontab-hand.ts';
import type { Looked, Looking, Spread } from './crontab-look.ts';
import { type Copied, toldCopied } from '../../parts/clipboard.ts';
import { checkbox } from '../../parts/controls.ts';
import type { CrontabText } from './texts.ts';
import { begin, commandOf, type Format } from './format.ts';
import { mendsOf } from './judgement-panel.ts';

export const spreadStyles = css`
  .terms {
    display: grid;
    gap: 0.6rem 1rem;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 8.5rem), 1fr));
    align-items: end;
  }
  .result textarea {
    white-space: pre;
    overflow: auto;
  }
  .result ul {
    margin: 0;
    padding-inline-start: 1.2rem;
  }
`;

/** The most of a job's name in a sentence. */
const NAME = 40;

/** Pairs of jobs that are told at once. */
const PAIRS = 10;

/** What is asked of a spread, as it was typed, and whether one is wanted. */
type Terms = Pick<Looking, 'bound' | 'maxShift' | 'isSpread' | 'isFree'>;

interface Actions {
  set(change: Partial<Terms>): void;
}

export function spreadControls({ isFree, ...terms }: Terms, badTerms: CrontabRefusal | null, doing: Actions, words: CrontabText): TemplateResult {
  const number = (name: 'bound' | 'maxShift') => html`<label class="field">
    <span>${words[name]}</span>
    <input
      type="text"
      inputmode="numeric"
      autocomplete="off"
      aria-invalid=${badTerms ? 'true' : 'false'}
      aria-describedby=${badTerms ? 'bad-terms' : nothing}
      .value=${terms[name]}
      @input=${(event: Event) => doing.set({ [name]: (event.target as HTMLInputElement).value })}
    />
  </label>`;
  return html`<details class="limits">
      <summary>${words.limits}</summary>
      <div class="terms">${number('bound')} ${number('maxShift')}</div>
      ${checkbox(words.isFree, isFree, (isFree) => doing.set({ isFree }))}
    </details>
    ${badTerms ? html`<p class="problem" id="bad-terms" role="alert">${words.refusals[badTerms]} ${words.kept}</p>` : nothing}`;
}

/** What the spread came to, in words. */
export function toldSpread({ view }: Spread, words: CrontabText, say: Format): string {
  const { before, after, is_reached, is_proven, minutes, moves } = view;
  const known = is_proven ? 'proven' : 'open';
  const first = moves.length > 0 ? words.after(say.count(before), say.count(after)) : words.same(say.count(after));
  if (!is_reached) return `${first} ${words.missed[known]}`;
  return moves.length > 0 ? `${first} ${words.reached[known](say.count(minutes))}` : first;
}

/** What a move by hand came to, in words: why a job went no further, whose order changed, and the load. */
export function toldMove(looked: Looked, held: HeldWeek | undefined, stopped: HeldWeek['obstacle'], words: CrontabText, say: Format): string {
  const { spread, crontab, week, day, bound } = looked;
  const peak = held ?? spread?.week.days[day]?.peak;
  if (!peak) return '';
  const name = (line: number) => begin(crontab.entries.find((entry) => entry.line === line)?.command ?? words.line(say.count(line)), NAME);
  const [pair] = held?.parted ?? spread?.view.swapped ?? [];
  const above = held?.above ?? spread?.week.above ?? 0;
  const obstacle = held ? held.obstacle : stopped;
  return [
    obstacle ? words.obstacles[obstacle] : '',
    pair ? words.parted(name(pair.first), name(pair.second)) : '',
    held?.obstacle && held.by === 0 ? '' : words.nowIs(say.time(peak.minute), say.count(peak.load), say.count(week.days[day]?.peak.load ?? 0)),
    held?.obstacle && held.by === 0 ? '' : words.above(say.count(above), above === 0, say.count(bound)),
  ]
    .filter(Boolean)
    .join(' ');
}

export function resultPanel(
  { spread, looked, copied }: { spread: Spread; looked: Looked; copied: Copied },
  doing: { copy(text: string): void; save(): void },
  words: CrontabText,
  say: Format,
): TemplateResult {
  const { moves, stays, mends, swapped, swaps } = spread.view;
  const text = textOf(spread);
  const named = (line: number) => {
    const entry = looked.crontab.entries.find((it) => it.line === line);
    return html`${entry ? commandOf(entry) : nothing} <span class="note">${words.line(say.count(line))}</span>`;
  };
  return html`<section class="card result" aria-label=${words.result}>
    <h2>${words.result}</h2>
    <ul>
      ${moves.map(
        ({ line, from, to, by }) => html`<li>
          ${named(line)}<br /><code>${words.move(from, to)}</code> ${(by < 0 ? words.earlier : words.later)(say.count(Math.abs(by)))}
        </li>`,
      )}
      ${stays.map(({ line, reason }) => html`<li>${named(line)} ${words.stays[reason]}</li>`)}
    </ul>
    ${swaps > 0
      ? html`<p class="problem">${words.swapped(say.count(swaps))}</p>
          <ul>
            ${swapped.slice(0, PAIRS).map(({ first, second }) => html`<li>${words.pair(say.count(first), say.count(second))}</li>`)}
            ${swaps > PAIRS ? html`<li>… ${say.count(swaps - PAIRS)}</li>` : nothing}
          </ul>`
      : moves.length > 0
        ? html`<p class="note">${words.ordered}</p>`
        : nothing}
    ${mends.length > 0
      ? html`<p>${words.mended}:</p>
          <ul>
            ${mendsOf(mends, words, say)}
          </ul>`
      : nothing}
    <label class="field">
      <span>${words.paste}</span>
      <textarea rows="5" wrap="off" readonly spellcheck="false" .value=${text ?? new TextDecoder().decode(spread.bytes)}></textarea>
    </label>
    <p class="note">${words.resultLead}</p>
    ${text === undefined ? html`<p class="problem">${words.notText}</p>` : nothing}
    <div class="buttons">
      ${text === undefined ? nothing : html`<button @click=${() => doing.copy(text)}>${words.copy}</button>`}
      <button @click=${doing.save}>${words.save}</button>
      <span role="status">${toldCopied(copied, words.copied, words.notCopied)}</span>
    </div>
  </section>`;
}

/** The crontab again as text; none where some bytes are no text. */
export function textOf({ bytes }: Spread): string | undefined {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return undefined;
  }
}
