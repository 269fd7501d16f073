// A real case as it was: a dead letter, what somebody said of it, HOLD or REDRIVE, and then what came of it.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Record } from '../../engine/types/intake.ts';
import type { Gate } from '../../engine/view.ts';
import { dock } from '../../shell/dock.ts';
import type { Text } from '../../text/en.ts';
import { harm, shelf, unknown } from './drawings.ts';
import { draggable } from './drag.ts';
import type { BenchText, CaseName } from './texts.ts';

export type Choice = 'hold' | 'redrive';

interface Told {
  name: CaseName;
  record: Record | undefined;
  choice: Choice | undefined;
  /** The gate that holds it; none until it is decided. */
  holding: Gate | null | undefined;
  hasOwn: boolean;
  isLoading: boolean;
}

interface Callbacks {
  choose(choice: Choice | undefined): void;
  next(): void;
  back(): void;
  share(): void;
}

export const caseStyles = css`
  .case {
    display: grid;
    gap: 0.6rem;
  }
  .case h2 {
    font-size: 1.1rem;
    line-height: 1.5;
  }
  .scene {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1.1fr) minmax(0, 1fr);
    gap: 1rem;
    min-height: clamp(13rem, 100svh - 30rem, 30rem);
  }
  .side {
    display: grid;
    grid-template-rows: auto auto 1fr;
    justify-items: center;
    align-content: start;
    gap: 0.1rem;
    padding: 0.9rem 0.6rem;
    border: 2px solid var(--hand);
    border-radius: 14px;
  }
  .side b {
    font-size: clamp(1.15rem, 0.9rem + 1.4vw, 1.8rem);
    line-height: 1.4;
  }
  .side span {
    color: var(--ink-soft);
  }
  .side .drawing {
    align-self: center;
    width: min(100%, 15rem);
    max-height: 7.5rem;
  }
  .side.over {
    outline: 4px dashed var(--hand);
    outline-offset: 3px;
  }
  .side.good {
    border-color: var(--pass);
    background: var(--pass-soft);
  }
  .side.bad {
    border-color: var(--held);
    background: var(--held-soft);
  }
  .side.good b {
    color: var(--pass);
  }
  .side.bad b {
    color: var(--held-ink);
  }
  .talk {
    display: grid;
    align-content: center;
    justify-items: center;
    gap: 0.9rem;
    min-width: 0;
  }
  .talk blockquote {
    position: relative;
    margin: 0;
    padding: 0.5rem 1rem;
    font-weight: 700;
    text-align: center;
    background: var(--card);
    border: 1.5px solid var(--line-strong);
    border-radius: 14px;
  }
  .talk blockquote::after {
    content: '';
    position: absolute;
    inset-block-start: calc(100% - 0.42rem);
    inset-inline-start: calc(50% - 0.4rem);
    width: 0.7rem;
    height: 0.7rem;
    rotate: 45deg;
    background: inherit;
    border: solid var(--line-strong);
    border-width: 0 1.5px 1.5px 0;
  }
  .envelope {
    box-sizing: border-box;
    display: grid;
    align-content: end;
    gap: 0.2rem;
    width: min(100%, 19rem);
    min-height: 10rem;
    padding: 5.2rem 0.75rem 0.8rem;
    text-align: center;
    overflow-wrap: anywhere;
    background: var(--paper);
    border: 3px solid var(--hand);
    border-radius: 12px;
    cursor: grab;
    touch-action: none;
    user-select: none;
    position: relative;
  }
  .envelope::before {
    content: '';
    position: absolute;
    inset: 0 0 auto;
    height: 4.8rem;
    background: var(--hand);
    clip-path: polygon(0 0, 50% 100%, 100% 0, 100% 4px, 50% calc(100% + 0px), 0 4px);
    clip-path: polygon(0 0, 3px 0, 50% calc(100% - 4px), calc(100% - 3px) 0, 100% 0, 50% 100%);
  }
  .envelope b {
    font-size: 1.15rem;
  }
  .envelope code {
    color: var(--held-ink);
    font-weight: 700;
  }
  .envelope.sent {
    border-color: var(--line-strong);
    border-style: dashed;
    cursor: default;
    opacity: 0.75;
  }
  .envelope.sent::before {
    background: var(--line-strong);
  }
  .story {
    padding: 0.75rem 1rem;
  }
  .story p {
    margin: 0 0 0.5rem;
    max-width: 75ch;
  }
  @container (width < 640px) {
    .scene {
      grid-template-columns: 1fr 1fr;
      gap: 0.6rem;
      min-height: 0;
    }
    .talk {
      grid-column: 1 / -1;
      grid-row: 1;
      gap: 0.6rem;
    }
    .envelope {
      min-height: 0;
      width: 15rem;
      padding: 3.6rem 0.5rem 0.5rem;
    }
    .envelope::before {
      height: 3.4rem;
    }
    .side {
      padding: 0.4rem;
      min-height: 9rem;
    }
    .side .drawing {
      max-height: 4rem;
    }
  }
`;

export function caseStage({ name, record, choice, holding, hasOwn, isLoading }: Told, on: Callbacks, text: Text, words: BenchText): TemplateResult {
  const { title, said, after, story, lesson } = words.cases[name];
  const { guide } = words;
  const isDone = choice !== undefined && !!holding;
  const redriven = isDone && choice === 'redrive';
  const held = isDone && choice === 'hold';
  const { failure, schemas, operations } = record ?? {};
  const about = schemas?.[0] ?? operations?.[0];
  const failed = failure?.class ?? failure?.condition;
  const side = (one: Choice, tone: string, heading: string, means: string, drawing: TemplateResult) =>
    html`<button class="side ${tone}" data-side=${one} aria-pressed=${choice === one ? 'true' : 'false'} @click=${() => on.choose(one)}>
      <b>${heading}</b><span>${means}</span>${drawing}
    </button>`;
  const result = redriven ? after : held ? `${guide.held} ${guide.without(after)}` : isLoading ? text.chrome.loading : guide.drag;
  const actions = [
    { name: 'next', label: words.caseNext, run: on.next, isEnabled: isDone, isPrimary: true },
    ...(hasOwn ? [{ name: 'back', label: words.caseBack, run: on.back }] : []),
  ];
  const undo = { run: () => on.choose(undefined), isEnabled: isDone };
  return html`<section class="case" aria-label=${title}>
    <h2 tabindex="-1">${guide.dead}</h2>
    <div class="scene">
      ${side('hold', held ? 'good' : '', guide.hold, guide.holdMeans, shelf(held))}
      <div class="talk">
        <blockquote>${said}</blockquote>
        <div class="envelope ${isDone ? 'sent' : ''}" @pointerdown=${isDone ? nothing : draggable((side) => on.choose(side as Choice))}>
          <b dir="auto">${about?.value}</b>${failed ? html`<code dir="auto">${failed.value}</code>` : nothing}
        </div>
      </div>
      ${side('redrive', redriven ? 'bad' : '', guide.redrive, guide.redriveMeans, redriven ? harm(holding) : unknown())}
    </div>
    ${dock({ code: '', words: result, tone: redriven ? 'held' : held ? 'good' : '' }, 0, { actions, undo, share: { run: on.share } }, text)}
    ${isDone
      ? html`<details>
          <summary class="button">${guide.why}</summary>
          <div class="card story">
            <p><strong>${guide.stops(text.gates.names[holding])}</strong></p>
            <p>${story}</p>
            <p>${lesson}</p>
          </div>
        </details>`
      : nothing}
  </section>`;
}
