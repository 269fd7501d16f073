// The styles of the decisions' pictures. Sizes follow the card's width, so that a phone needs no scrolling.
import { css } from 'lit';

const text = css`
  :host {
    display: block;
    container-type: inline-size;
  }
  .outcome {
    --height: clamp(9.5rem, 22cqi, 15.5rem);
    --symbol: clamp(11px, 1.7cqi, 19px);
    --consumer: clamp(24px, 3.6cqi, 40px);
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: clamp(0.2rem, 0.7cqi, 0.5rem);
    margin-block-start: 0.25rem;
    font-size: clamp(0.75rem, 1.5cqi, 0.9rem);
    line-height: 1.5;
    color: var(--ink-soft);
  }
  .outcome p {
    margin: 0;
  }
  .bad {
    --tone: var(--held);
    --soft: var(--held-soft);
    color: var(--held-ink);
  }
  .good {
    --tone: var(--pass);
    --soft: var(--pass-soft);
    color: var(--pass);
  }
  .finding {
    font-size: clamp(0.8125rem, 1.8cqi, 1.05rem);
    font-weight: 700;
  }
  .legend {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1em;
  }
  .legend span {
    display: flex;
    gap: 0.35em;
    align-items: center;
  }
  .columns {
    display: flex;
    justify-content: space-between;
  }
  .tag {
    position: absolute;
    padding-inline: 0.5em;
    font-size: 1.08em;
    font-weight: 700;
    white-space: nowrap;
  }
  .tag.bad {
    background: var(--card);
    border: 1px solid var(--held);
    border-radius: 6px;
  }
  .tray {
    display: grid;
    gap: 0.3rem;
    padding: 0.4rem 0.5rem;
    background: var(--soft);
    border: 1.5px solid var(--tone);
    border-radius: 10px;
  }
  .tray :is(.legend, .sequence) {
    color: var(--ink);
  }
`;

const symbols = css`
  i {
    flex: none;
    box-sizing: border-box;
    width: var(--symbol);
    height: var(--symbol);
  }
  .accepted {
    background: var(--pass);
  }
  .refused {
    background: var(--held);
  }
  .order {
    background: var(--line-strong);
    border-radius: 2px;
  }
  .poison {
    background: var(--held);
    clip-path: polygon(20% 0, 50% 30%, 80% 0, 100% 20%, 70% 50%, 100% 80%, 80% 100%, 50% 70%, 20% 100%, 0 80%, 30% 50%, 0 20%);
  }
  .code {
    background: var(--focus);
    border-radius: 50%;
  }
  .notification {
    background: var(--aside);
    clip-path: polygon(50% 0, 100% 100%, 0 100%);
  }
  .ledger {
    background: var(--ink);
    border-radius: 2px;
  }
  .stale {
    background: color-mix(in srgb, var(--line-strong) 50%, var(--card));
  }
  .consumer {
    display: grid;
    flex: none;
    place-content: center;
    box-sizing: border-box;
    width: var(--consumer);
    height: var(--consumer);
    font-weight: 700;
    background: var(--soft, none);
    border: 2px solid var(--tone, var(--ink));
    border-radius: 50%;
  }
`;

const lanes = css`
  .lanes {
    display: flex;
    flex-direction: column;
    gap: clamp(4px, 0.9cqi, 10px);
    height: calc(var(--height) * 0.85);
  }
  .lanes.low {
    --consumer: clamp(19px, 2.4cqi, 28px);
    gap: 3px;
    height: calc(var(--height) * 0.55);
  }
  .lane {
    display: flex;
    flex: 1;
    gap: 0.4em;
    align-items: center;
    min-height: 0;
  }
  /* The consumer is on the right, so the oldest message is too. */
  .track {
    position: relative;
    display: flex;
    flex: 1;
    flex-direction: row-reverse;
    gap: calc(var(--symbol) * 0.4);
    align-items: center;
    align-self: stretch;
    min-width: 0;
    padding-inline: 0.4em;
    overflow: hidden;
    background: var(--page);
    border-radius: 8px;
  }
  .track .tag {
    left: 0.3em;
  }
  .track .poison {
    --symbol: clamp(20px, 2.8cqi, 32px);
  }
  .attempts {
    width: 6em;
    font-size: 1em;
    white-space: nowrap;
  }
  .heap {
    --symbol: clamp(8px, 1.3cqi, 15px);
    display: flex;
    flex-wrap: wrap;
    gap: 2px;
  }
  .lanes.thin {
    --consumer: clamp(8px, 1cqi, 12px);
    gap: 2px;
    height: calc(var(--height) * 1.1);
  }
  .thin .track {
    gap: 0;
    padding: 0;
    overflow: visible;
    border-radius: 2px;
  }
  .thin .tag {
    bottom: calc(100% + 2px);
  }
  .thin .track b {
    height: 100%;
  }
  .shared {
    height: calc(var(--height) * 0.45);
    flex: none;
  }
  .group {
    display: grid;
    grid-template-columns: repeat(4, auto);
    gap: 4px;
  }
  .sequence {
    display: grid;
    grid-template-columns: 8em auto;
    align-items: center;
    font-size: 1.1em;
  }
  .chip {
    display: inline-block;
    padding: 0.3em 0.6em;
    background: var(--card);
    border: 1.5px solid;
    border-radius: 1em;
  }
  .backlog {
    display: grid;
    grid-template-rows: auto auto;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: 0.1rem 0.75em;
  }
  .backlog .columns b {
    margin-inline-end: calc(var(--consumer) + 0.6em);
  }
  .sampled {
    gap: 0;
  }
  .sampled i {
    margin-inline: calc((100% / var(--shown, 36) - var(--symbol)) / 2);
  }
  @container (width < 720px) {
    .sampled {
      --shown: 18;
    }
    .sampled i:nth-child(even) {
      display: none;
    }
  }
  .idle-count {
    text-align: center;
  }
  .idle {
    --consumer: clamp(18px, 3.6cqi, 40px);
    display: grid;
    grid-template-columns: repeat(3, auto);
    gap: 0 3px;
    align-items: center;
  }
  .idle .consumer {
    border: 1.5px dashed var(--held);
  }
`;

export const styles = [text, symbols, lanes];
