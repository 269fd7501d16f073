// The decision so far and the eight gates in a line: which pass, which one is asked about, and which no longer matter.
import { css, html, type TemplateResult } from 'lit';
import type { Light, Standing } from '../../engine/types/intake.ts';
import { REDRIVE } from '../check/gates.ts';
import { lightSign } from './drawings.ts';
import type { BenchText } from './texts.ts';

export const lineStyles = css`
  .so-far {
    display: flex;
    gap: 0.5rem 1.5rem;
    align-items: center;
    padding: 0.6rem 1rem;
    background: var(--card);
    border: 2px solid var(--line-strong);
    border-radius: 14px;
  }
  .so-far.hold {
    border-color: var(--held);
  }
  .so-far.redrive {
    border-color: var(--pass);
    background: var(--pass-soft);
  }
  .so-far p {
    margin: 0;
  }
  .so-far strong {
    display: block;
    font-size: clamp(1.25rem, 1rem + 1vw, 1.7rem);
    line-height: 1.4;
    white-space: nowrap;
  }
  .so-far.hold strong {
    color: var(--held-ink);
  }
  .so-far.redrive strong {
    color: var(--pass);
  }
  .lights {
    flex: 1;
    display: grid;
    grid-template-columns: repeat(8, minmax(0, 1fr));
    gap: 0.25rem;
    margin: 0;
    padding: 0;
    list-style: none;
    font-size: 0.8rem;
    line-height: 1.4;
    text-align: center;
  }
  .lights li {
    display: grid;
    gap: 0.15rem;
    justify-items: center;
    align-content: start;
  }
  .lights svg {
    box-sizing: border-box;
    width: 2.4rem;
    height: 2.4rem;
    padding: 0.35rem;
    fill: none;
    stroke: currentColor;
    stroke-width: 3;
    stroke-linecap: round;
    stroke-linejoin: round;
    color: var(--ink-soft);
    border: 2px solid var(--idle);
    border-radius: 10px;
  }
  .lights .passed svg {
    color: var(--on-strong);
    background: var(--pass);
    border-color: var(--pass);
  }
  .lights .stopped svg {
    color: var(--on-strong);
    background: var(--held);
    border-color: var(--held);
  }
  .lights .asked svg {
    color: var(--hand);
    border: 3px solid var(--hand);
  }
  .lights .asked {
    font-weight: 700;
  }
  .lights .moot svg {
    border-style: dashed;
    opacity: 0.6;
  }
  .lights .moot {
    color: var(--ink-soft);
    text-decoration: line-through;
  }
  @container (width < 860px) {
    .so-far {
      display: grid;
      padding: 0.5rem 0.75rem;
    }
  }
  @container (width < 640px) {
    .lights .name {
      font-size: 0.7rem;
    }
  }
  @container (width < 600px) {
    .lights .name {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    .lights svg {
      width: min(2.2rem, 100%);
      padding: 0.2rem;
    }
  }
`;

export function gateLine(standing: Standing, heading: string, lights: Light[], words: BenchText): TemplateResult {
  const { gates, lights: said } = words.guide;
  return html`<div class="so-far ${standing}">
    <p><strong>${heading}</strong></p>
    <ol class="lights" aria-label=${words.passes}>
      ${REDRIVE.map((gate, at) => {
        const light = lights[at] ?? 'open';
        return html`<li class=${light}>${lightSign(light)}<span class="name">${gates[gate]}</span><span class="unseen">: ${said[light]}</span></li>`;
      })}
    </ol>
  </div>`;
}
