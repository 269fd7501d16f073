// What a step leaves on a lifeline: a stored row, the result of a read, a message, a coin or a parcel.
import { html, nothing, type TemplateResult } from 'lit';
import type { Text } from '../../text/en.ts';
import { BAHT } from '../../text/money.ts';
import { cast, drawing } from '../cast.ts';
import { PROPS } from '../props.ts';

export type Tone = 'good' | 'partial' | 'bad' | undefined;

export interface Thing {
  /** A `record` is stored, and a `note` is anything else in words, such as what a read found. */
  kind: 'record' | 'note' | 'message' | 'poison' | 'coin' | 'parcel';
  /** A coin's amount. A message or a parcel is named only for a screen reader. */
  text?: string | undefined;
  /** A bad coin, message or parcel is one too many. */
  tone?: Tone;
  sign?: 'lock' | 'clock' | undefined;
  /** What is `missing` never happened. */
  state?: 'uncommitted' | 'rolled_back' | 'missing' | undefined;
}

/** More does not fit on a coin. */
const MAX_COIN_TEXT = 4;

export const record = (text: string, tone?: Tone): Thing => ({ kind: 'record', text, tone });

export const note = (text: string, tone?: Tone): Thing => ({ kind: 'note', text, tone });

function shape({ kind, text = '', tone, sign }: Thing): unknown {
  if (kind === 'record' || kind === 'note')
    return html`${sign && drawing(PROPS[sign], 15)}<span>${tone === 'good' && !sign ? '✓\u00a0' : nothing}${text}</span>`;
  const name = html`<span class="unseen">${text}</span>`;
  if (kind === 'coin')
    return html`<span class="coin" aria-hidden="true" data-sign=${BAHT} data-amount=${text && text.length <= MAX_COIN_TEXT ? text : BAHT}></span>${name}`;
  return [kind === 'parcel' ? drawing(PROPS.parcel, 36) : cast('message', 36, kind === 'poison'), name];
}

export const thing = (it: Thing, { sequence }: Text): TemplateResult =>
  html`<span class="seq-thing" data-kind=${it.kind} data-tone=${it.tone ?? nothing} data-state=${it.state ?? nothing}>
    ${shape(it)}${it.state && it.state !== 'missing' ? html`<span class="unseen">(${sequence.states[it.state]})</span>` : nothing}
  </span>`;
