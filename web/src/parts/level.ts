// What stands around the lab of a level: the list of all, the task with its goals and hints, how it stands, and its code.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { LevelsText, Story } from '../text/levels.ts';
import { type Copied, toldCopied } from './clipboard.ts';
import { button } from './controls.ts';
import type { Progress } from './progress.ts';

export const levelStyles = css`
  .levels {
    display: grid;
    gap: 0.4rem;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 15rem), 1fr));
    list-style: none;
    margin: 0.5rem 0;
    padding: 0;
  }
  .levels button {
    width: 100%;
    text-align: start;
  }
  .levels [aria-current='true'] {
    border-color: var(--strong);
    font-weight: 700;
  }
  summary {
    min-height: 44px;
    display: flex;
    align-items: center;
    font-weight: 700;
    cursor: pointer;
  }
  summary:focus-visible,
  .wide:focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
  .task {
    display: grid;
    gap: 0.75rem;
  }
  .task p {
    margin: 0;
    max-width: 46rem;
  }
  .unfold {
    display: none;
  }
  /* On a phone the task leaves room for the picture. */
  @container (max-width: 560px) {
    .task {
      gap: 0.4rem;
      padding: 0.4rem 0.75rem;
    }
    .task > h2 {
      grid-area: 1 / 1;
      align-self: center;
      margin-inline-end: 8rem;
    }
    .unfold {
      display: block;
      grid-area: 1 / 1;
      justify-self: end;
      /* Its 44 px reach over the edges of the line. */
      margin-block: -0.6rem;
      padding-inline: 0;
      border: 0;
      background: none;
      text-decoration: underline;
    }
    .folded > :not(h2, .unfold, .story) {
      display: none;
    }
    .folded > .story {
      display: -webkit-box;
      -webkit-box-orient: vertical;
      -webkit-line-clamp: 4;
      overflow: hidden;
      font-size: 0.88rem;
      line-height: 1.5;
    }
    .bar {
      padding-block: 0;
    }
  }
  h2:focus,
  .ask:focus {
    outline: none;
  }
  h3 {
    font-size: 1rem;
    margin: 0.5rem 0 0;
  }
  .goals {
    list-style: none;
    margin: 0;
    padding: 0;
    display: grid;
    gap: 0.25rem;
  }
  .goals li {
    padding-inline-start: 0.75rem;
    border-inline-start: 4px solid var(--line-strong);
  }
  .goals .met {
    border-color: var(--pass);
  }
  .mark {
    color: var(--ink-soft);
    font-size: 0.9rem;
  }
  .met .mark {
    color: var(--pass);
    font-weight: 700;
  }
  .hints {
    margin: 0;
    padding-inline-start: 1.25rem;
  }
  .bar {
    position: sticky;
    /* Above a bar of the page around. */
    inset-block-end: var(--bar, 0);
    z-index: 1;
    display: grid;
    gap: 0.5rem;
    background: var(--card);
    border: 1px solid var(--line-strong);
    border-inline-start: 6px solid var(--line-strong);
    border-radius: 10px;
    padding: 0.5rem 1rem;
  }
  .bar p {
    margin: 0;
  }
  button.on {
    color: var(--on-strong);
    background: var(--strong);
    border-color: var(--strong);
  }
  .bar.passed {
    border-color: var(--pass);
    background: var(--pass-soft);
  }
  .bar.wrong {
    border-color: var(--held);
    background: var(--held-soft);
  }
  .broken {
    display: grid;
    gap: 0.5rem;
    padding-inline-start: 1.25rem;
  }
  .wide {
    overflow-x: auto;
    margin-block-start: 0.75rem;
  }
  table {
    border-collapse: collapse;
    width: 100%;
    font-size: 0.92rem;
  }
  :is(th, td) {
    border-block-end: 1px solid var(--line);
    padding: 0.3rem 0.5rem;
    text-align: start;
    vertical-align: top;
    overflow-wrap: anywhere;
    min-width: 3rem;
  }
  tr.right td:nth-child(4) {
    color: var(--pass);
  }
  .frame,
  .asked,
  .played {
    display: grid;
    gap: 0.75rem;
    align-content: start;
    grid-template-columns: minmax(0, 1fr);
  }
  .asked .bar {
    position: static;
  }
  @container (min-width: 1040px) {
    .frame {
      grid-template-columns: minmax(0, 19rem) minmax(0, 1fr);
    }
  }
  @media print {
    .bar,
    .teacher {
      display: none;
    }
  }
`;

/** The levels of a lab, with their titles. */
export interface Listed {
  names: string[];
  present: string;
  titled(name: string): string;
}

export function listPanel(
  { names, present, titled }: Listed,
  progress: Progress | undefined,
  doing: { go(name: string): void; forget(): void },
  words: LevelsText,
): TemplateResult {
  const solved = progress?.solved ?? new Map();
  return html`<section class="card" aria-label=${words.title}>
    <h2>${words.title}</h2>
    <p class="note">${words.lead}</p>
    <details>
      <summary>${words.list} · ${words.solvedOf(solved.size, names.length)}</summary>
      <ol class="levels">
        ${names.map(
          (name) => html`<li>
            <button aria-current=${name === present ? 'true' : 'false'} @click=${() => doing.go(name)}>
              ${titled(name)} ${solved.has(name) ? html`<span class="mark">✓ ${words.solved}</span>` : nothing}
            </button>
          </li>`,
        )}
      </ol>
      <p class="note">${progress?.isOnPlatform ? words.savedOnPlatform : progress?.kept ? words.kept : words.notKept}</p>
      <button @click=${doing.forget}>${words.forget}</button>
    </details>
  </section>`;
}

/** A level's task: what its story says, and each goal with whether it is met. */
export interface Task {
  title: string;
  story: Story;
  goals: { words: string; met: boolean }[];
  /** How much was used. */
  used: string;
  /** Whether a phone shows only its beginning. */
  isFolded: boolean;
}

interface Trying {
  hint(): void;
  again(): void;
  fold(): void;
}

/** `hints` of them are told. */
export function taskPanel({ title, story, goals, used, isFolded }: Task, hints: number, doing: Trying, words: LevelsText): TemplateResult {
  return html`<section class="card task ${isFolded ? 'folded' : ''}" aria-label=${story.title}>
    <h2 tabindex="-1">${title}</h2>
    <button class="unfold" aria-expanded=${isFolded ? 'false' : 'true'} @click=${doing.fold}>${words.whole}</button>
    <p class="story">${story.story}</p>
    <h3>${words.goals}</h3>
    <ul class="goals">
      ${goals.map(
        (goal) => html`<li class=${goal.met ? 'met' : ''}>${goal.words} <span class="mark">${goal.met ? words.met : words.open}</span></li>`,
      )}
    </ul>
    <p class="note">${used}</p>
    ${hints > 0 ? html`<ol class="hints" role="status">${story.hints.slice(0, hints).map((hint) => html`<li>${hint}</li>`)}</ol>` : nothing}
    <div class="buttons">
      ${button(hints < story.hints.length ? words.hint(hints + 1, story.hints.length) : words.noHint, hints < story.hints.length, doing.hint)}
      <button @click=${doing.again}>${words.again}</button>
    </div>
  </section>`;
}

/** A part of the task that is done elsewhere: how much of it is right, and the way there. */
export interface Rest {
  said: string;
  label: string;
  /** It is what remains to be done. */
  isNext: boolean;
  /** Absent where one is already there. */
  go: (() => void) | undefined;
}

interface Bar {
  kind: 'passed' | 'wrong' | '';
  said: string;
  /** Leads to the next level, where there is one. */
  next: (() => void) | undefined;
  rest: Rest | undefined;
}

/** How a level stands; it stays in sight. */
export function bar({ kind, said, next, rest }: Bar, words: LevelsText): TemplateResult {
  return html`<div class="bar ${kind}">
    <p role="status" aria-label=${words.state}>${said}</p>
    ${kind === 'passed' && next ? html`<div class="buttons"><button class="on" @click=${next}>${words.next}</button></div>` : nothing}
    ${kind !== 'passed' && rest?.go ? html`<div class="buttons"><button class=${rest.isNext ? 'on' : ''} @click=${rest.go}>${rest.label}</button></div>` : nothing}
  </div>`;
}

export function codePanel(
  code: string | undefined,
  copied: Copied,
  copy: (field: HTMLInputElement) => void,
  words: LevelsText,
): TemplateResult | typeof nothing {
  if (!code) return nothing;
  const press = (event: Event) => {
    const field = (event.currentTarget as HTMLElement).closest('section')?.querySelector('input');
    if (field) copy(field);
  };
  return html`<section class="card solved" aria-label=${words.code}>
    <h2>${words.code}</h2>
    <p class="note">${words.codeLead}</p>
    <div class="buttons">
      <label class="field code"><span>${words.code}</span><input type="text" readonly .value=${code} /></label>
      <button @click=${press}>${words.copy}</button>
      <span role="status">${toldCopied(copied, words.copied, words.notCopied)}</span>
    </div>
  </section>`;
}
