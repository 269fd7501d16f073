// The answer to the last action in words, with its code; read out once, politely.
import { css, html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { withCast } from './picture/cast.ts';
import { spoken } from './shell/spoken.ts';

export const answerStyles = css`
  .told {
    display: grid;
  }
  .told > * {
    grid-area: 1 / 1;
  }
  .told .skip {
    place-self: center end;
    margin-inline-end: 0.4rem;
    background: var(--strong);
    color: var(--on-strong);
    border-color: var(--strong);
  }
  .banner {
    min-height: 3.3rem;
    box-sizing: border-box;
    padding: 0.6rem 1rem;
    border-radius: var(--radius-control);
    background: var(--page);
  }
  .banner > p {
    margin: 0;
  }
  .banner code {
    font-weight: 700;
    font-size: var(--text-md);
    margin-inline-end: 0.6rem;
    white-space: pre-wrap;
  }
  .banner strong {
    display: block;
  }
  .banner.held {
    background: var(--held-soft);
  }
  .banner.held :is(code, b) {
    color: var(--held-ink);
  }
  .banner.good {
    background: var(--pass-soft);
  }
  .banner.good :is(code, b) {
    color: var(--pass);
  }
  .banner.partial {
    background: var(--aside-soft);
  }
  .banner.partial :is(code, b) {
    color: color-mix(in srgb, var(--aside) 75%, var(--ink));
  }
`;

/** An answer: its code, its words, and whether it is good or held. */
export interface Announcement {
  code: string;
  /** In bold, before the words. */
  verdict?: string;
  words: string;
  tone: '' | 'held' | 'good';
  /** Right, but another failure remains. It is amber, whatever the tone. */
  isPartial?: boolean | undefined;
  /** Not announced, because it changes with every frame. */
  isSilent?: boolean;
  /** What is said to the prediction, so that both are one announcement. */
  graded?: { right: boolean; words: string };
}

/** The line under the picture; it is empty while the picture still tells what happened. A new `count` is read out even in equal words. */
export function answerLine(told: Announcement | undefined, count: number, title: string, hasTerms = false): TemplateResult {
  return html`<div class="banner ${told?.isPartial ? 'partial' : (told?.tone ?? '')}" ?data-empty=${!told?.code && !told?.verdict && !told?.words} role="status" aria-live=${told?.isSilent ? 'off' : 'polite'} aria-label=${title}>${keyed(count, html`<p ${spoken(told, told?.isSilent)}>${answerWords(told, hasTerms ? withCast : String)}</p>`)}</div>`;
}

/** Without roles, the parts are one text, which is spoken once. */
function answerWords(told: Announcement | undefined, format: (sentence: string) => unknown): TemplateResult {
  const { code = '', verdict, words = '', graded } = told ?? {};
  return html`${code ? html`<code role="none">${code} </code>` : nothing} ${verdict ? html`<b role="none">${format(verdict)}</b>` : nothing} <span role="none">${format(words)}</span>
    ${graded ? html`<strong class=${graded.right ? 'same' : 'changed'}>${graded.words}</strong>` : nothing}`;
}
