// What is done step by step: which strategy, what may happen next, the answer to it, and the end foretold.
import { css, html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { DeliveryView, StrategyName } from '../../engine/types/delivery.ts';
import { type Announcement, answerLine } from '../../parts/answer.ts';
import type { DeliveryText } from './texts.ts';

export const moveStyles = css`
  .top {
    display: grid;
    gap: 0.6rem;
  }
  .top p {
    margin: 0;
  }
  .top select {
    width: 100%;
  }
  /* It would change nothing here, and says why. */
  .top .idle {
    border-style: dashed;
    color: var(--ink-soft);
  }
`;

export interface Moving {
  /** The strategies that may be chosen. */
  offered: StrategyName[];
  /** Whether what has this letter may be done here. */
  may(action: string): boolean;
  choose(strategy: string): void;
  act(action: string): void;
  run(): void;
  restart(): void;
}

/** `told` is read out when it is told for another time. */
export function movesPanel(view: DeliveryView, moving: Moving, told: [Announcement, number], below: unknown, words: DeliveryText): TemplateResult {
  return html`<section class="card top" aria-label=${words.title}>
    ${moving.offered.length < 2 ? '' : choice(view, moving, words)} ${moves(view, moving, words)} ${answerLine(...told, words.happened)} ${below}
  </section>`;
}

function choice({ name }: DeliveryView, { offered, choose }: Moving, words: DeliveryText): TemplateResult {
  return html`<label>
    <span>${words.strategy}</span>
    <select @change=${(event: Event) => choose((event.target as HTMLSelectElement).value)}>
      ${offered.map((one) => html`<option value=${one} .selected=${live(one === name)}>${words.strategies[one]}</option>`)}
    </select>
  </label>`;
}

function moves({ actions, messages, steps }: DeliveryView, { may, act, run, restart }: Moving, words: DeliveryText): TemplateResult {
  const button = (action: string, label: string) =>
    may(action) ? html`<button class=${actions.includes(action) ? '' : 'idle'} @click=${() => act(action)}>${label}</button>` : '';
  const each = (letter: string, label: (message: number) => string) => messages.map((_, index) => button(`${letter}${index}`, label(index + 1)));
  return html`<div class="buttons" role="group" aria-label=${words.moves}>
    <button class="take" @click=${() => act('s')}>${words.takeStep}</button>
    <button @click=${run}>${words.run}</button>
    ${button('x', words.crash)} ${each('r', words.repeat)} ${each('d', words.redrive)} ${button('f', words.forget)}
    ${messages.length > 1 ? button('o', words.swap) : ''} ${steps.some(({ step }) => step === 'ask_model') ? button('w', words.reword) : ''}
    <button @click=${restart}>${words.restart}</button>
  </div>`;
}
