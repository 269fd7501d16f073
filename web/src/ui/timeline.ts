// What was done, as a line with its branches: every moment can be gone to, and the branch not taken stays in view.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { MomentPlace } from '../core/view.ts';
import type { Text } from './text/en.ts';

export const timelineStyles = css`
  .timeline {
    display: grid;
    gap: 0.4rem;
  }
  .timeline.history {
    grid-template-columns: auto minmax(0, 1fr);
  }
  .history > .note {
    line-height: 44px;
  }
  .history .branch {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.5rem;
    align-items: center;
  }
  .line {
    display: flex;
    flex-wrap: wrap;
    list-style: none;
    margin: 0;
    padding: 0;
  }
  .branch {
    border-inline-start: 2px dashed var(--line-strong);
    padding-inline-start: 0.75rem;
  }
  .branch .quiet {
    font-size: 0.9rem;
  }
  .moment button {
    border-color: transparent;
    background: none;
    padding: 0.2rem 0.5rem;
    display: flex;
    align-items: center;
    gap: 0.4rem;
    font-size: 0.9rem;
    text-align: start;
    overflow-wrap: anywhere;
  }
  .moment button:hover {
    border-color: var(--line-strong);
  }
  .dot {
    width: 0.3rem;
    height: 0.3rem;
    border: 2px solid var(--strong);
    border-radius: 50%;
    flex: none;
  }
  .moment.behind .dot {
    background: var(--strong);
  }
  .moment.held .dot {
    border-color: var(--held);
  }
  .moment.held:not(.ahead) .dot {
    background: var(--held);
  }
  .moment.here button {
    font-weight: 700;
    background: var(--card);
    border-color: var(--line);
  }
  .moment.here .dot {
    background: var(--strong);
    box-shadow: 0 0 0 3px var(--line);
  }
  .moment.here.held .dot {
    background: var(--held);
  }
  .moment:is(.ahead, .aside) button {
    color: var(--ink-soft);
  }
`;

/** One moment of a session, in words. */
export interface Moment {
  number: number;
  from: number | null;
  place: MomentPlace;
  /** What was done. */
  step: string;
  /** What it led to. */
  code: string;
  /** Its class: `held` is drawn as what was stopped. */
  tone: string;
}

/** How a timeline moves through the session. */
export interface Travel {
  back(): void;
  forward(): void;
  jump(number: number): void;
  /** Lays the branch that ends at a moment beside the present one. */
  compare(number: number): void;
}

/** The history of a lab. Undo is in the control bar. */
export const timeline = (moments: Moment[], travel: Travel, text: Text, role?: 'group'): TemplateResult =>
  html`<section class="timeline history" role=${role ?? nothing} aria-label=${text.timeline.title}>
    <span class="note" aria-hidden="true">${text.timeline.title}</span>
    <div>${historyLine(moments, travel, text)}</div>
  </section>`;

/** The steps of the current branch, and the other branches below them. */
export function historyLine(moments: Moment[], travel: Travel, { timeline: words }: Text): TemplateResult {
  const line = moments.filter((moment) => moment.place !== 'aside');
  const key = (event: KeyboardEvent) => {
    const moves: Record<string, () => void> = {
      ArrowLeft: () => travel.back(),
      ArrowRight: () => travel.forward(),
      Home: () => travel.jump(0),
      End: () => travel.jump(line[line.length - 1]?.number ?? 0),
    };
    const move = moves[event.key];
    if (!move || event.ctrlKey || event.altKey || event.metaKey) return;
    event.preventDefault();
    move();
  };
  const item = (moment: Moment, tabIndex: number) => html`<li class="moment ${moment.place} ${moment.tone}">
    <button
      tabindex=${tabIndex}
      aria-current=${moment.place === 'here' ? 'step' : nothing}
      aria-label=${moment.code ? words.moment(moment.step, moment.code) : nothing}
      title=${moment.code}
      @click=${() => travel.jump(moment.number)}
    >
      <span class="dot" aria-hidden="true"></span><span>${moment.step}</span>
    </button>
  </li>`;
  return html`<ol class="line" aria-label=${words.line} @keydown=${key}>
      ${line.map((moment) => item(moment, moment.place === 'here' ? 0 : -1))}
    </ol>
    ${branches(moments).map((branch) => {
      const fork = moments.find((moment) => moment.number === branch[0]?.from);
      const label = fork ? words.branch(fork.step) : '';
      return html`<div class="branch">
        <span class="note">↳ ${label}</span>
        <ol class="line" aria-label=${label}>
          ${branch.map((moment) => item(moment, 0))}
        </ol>
        <button class="quiet" @click=${() => travel.compare(branch[branch.length - 1]?.number ?? 0)}>
          ${words.compare}<span class="unseen">: ${branch.map(({ step }) => step).join(', ')}</span>
        </button>
      </div>`;
    })}`;
}

/** The moments aside, each branch from its first to its last; a branch of a branch is one of its own. */
function branches(moments: Moment[]): Moment[][] {
  const found: Moment[][] = [];
  for (const moment of moments) {
    if (moment.place !== 'aside') continue;
    const branch = found.find((branch) => branch[branch.length - 1]?.number === moment.from);
    if (branch) branch.push(moment);
    else found.push([moment]);
  }
  return found;
}
