// The first screen of the narrow diagram: the queue, the consumer and the bank drawn large, with the order's own card below them.
// They are the diagram's own parts, so the first press moves them to their places.
import { type CSSResult, css, html, type TemplateResult } from 'lit';
import type { RunContext } from '../../context.ts';
import { messageCard } from '../../parts/message-card.ts';

/** Lengths are the diagram's units, of which the card's font has 13. */
export const openingStyles: CSSResult = css`
  /* A gate that has the focus is shown, in the usual diagram. */
  .figure:focus-within .order {
    display: none;
  }
  .figure:has(.order) {
    position: relative;
  }
  .figure:has(.order.unsent):not(:focus-within) {
    & :is([data-state='READY'], .message, .agent) {
      translate: 0 8px;
      scale: 1.4;
    }
    & .consumer > g {
      translate: -60px 14px;
      scale: 1.8;
    }
    & .consumer > text {
      translate: 30px 17px;
      scale: 1.15;
    }
    & .downstream > g {
      translate: -292px 10px;
      scale: 1.9;
    }
    & .downstream > text {
      translate: -44px 17px;
      scale: 1.15;
    }
    & [data-edge='receive'] {
      translate: 37px 46px;
    }
    & .downstream > .edge {
      translate: -23px 46px;
      clip-path: inset(-9px -9px -9px 64%) fill-box;
    }
  }
  @media (prefers-reduced-motion: no-preference) {
    [data-unreached] :is(.state, .message, .agent, .consumer > *, .downstream > *, [data-edge]) {
      transition:
        translate 0.5s,
        scale 0.5s,
        clip-path 0.5s,
        opacity 0.3s;
    }
    [data-unreached] .downstream > .edge {
      clip-path: inset(-9px) fill-box;
    }
  }
  .order {
    position: absolute;
    inset: 52% 0 0;
    display: grid;
    align-content: space-evenly;
    padding-inline: 0.9em;
    font-size: 3.9cqi;
    background: var(--paper);
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-control);
    /* It comes from the envelope. */
    &.unsent::before {
      position: absolute;
      inset: auto auto 100% 18%;
      height: 8cqh;
      content: '';
      border-inline-start: 1.5px dashed var(--line-strong);
    }
    & > b {
      font-size: 1.25em;
    }
    & .message-card,
    & code {
      padding: 0;
      font-size: 1em;
      border: 0;
    }
    & .short-hash {
      display: none;
    }
  }
`;

export const openingCard = (context: RunContext, state: 'unsent' | 'sent'): TemplateResult =>
  html`<div class="order ${state}"><b>${context.words.order}</b>${messageCard(context.screen, context, false)}</div>`;
