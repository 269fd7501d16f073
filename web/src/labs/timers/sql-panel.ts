// The variant beside the rows: what it lacks, its queries with the current one marked and what the mended one has instead, and the dashboard's.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Line, Next, Scene, TimersView } from '../../engine/types/timers.ts';
import type { TimersText } from './texts.ts';
import type { Stage } from './walkthrough.ts';

export const sqlStyles = css`
  .queries {
    list-style: none;
    margin: 0;
    padding: 0;
    display: grid;
    gap: 0.3rem;
  }
  .queries li {
    border-inline-start: 4px solid var(--line);
    padding-inline-start: 0.6rem;
    min-width: 0;
  }
  .queries .here {
    border-color: var(--strong);
    background: var(--page);
  }
  .queries .crashed {
    border-color: var(--held);
    background: var(--held-soft);
    color: var(--held-ink);
  }
  .queries .who {
    display: block;
    line-height: 1.3;
  }
  .queries .instead {
    border-color: var(--pass);
    background: var(--pass-soft);
  }
  .sql pre,
  .queries pre {
    margin: 0;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    font: clamp(0.75rem, 2cqi, 0.8rem) / 1.5 var(--mono);
  }
  mark {
    background: var(--pass-soft);
    color: inherit;
    font-weight: 700;
    text-decoration: underline 2px var(--pass);
    text-underline-offset: 0.2em;
  }
  .who {
    font-size: 0.85rem;
    font-weight: 700;
  }
  .picture .sql {
    display: grid;
    gap: 0.25rem;
    align-content: start;
    font-size: 0.9rem;
  }
  .picture .sql button {
    justify-self: start;
  }
  .guided .sql {
    min-height: 6.4rem;
  }
  /* A narrow screen shows only the statements that run next, unless there are strategies to compare. */
  @container (width < 900px) {
    .picture:not(:has(select)) .queries:has(.here) li:not(.here),
    .picture:not(:has(select, .here)) .queries li + li {
      display: none;
    }
  }
  .figure {
    display: flex;
    gap: 0.6rem;
    align-items: baseline;
  }
  .figure strong {
    font: 700 2rem/1.2 var(--mono);
  }
  :host([dense]) .queries :is(.who, pre) {
    display: inline;
    margin-inline-end: 0.4rem;
  }
  :host([dense]) .queries {
    line-height: 1.2;
  }
`;

/** The variant that has what this one lacks, if there is one, and its queries. */
export interface Mending {
  lines: Line[];
  choose(variant: string): void;
}

/** The SQL that explains a stage of the walkthrough. What differs from `unfixed` is highlighted. */
export function stageQuery(step: Stage['query'], { lines, schema }: TimersView, unfixed: Line[], words: TimersText): TemplateResult {
  const change = differing(unfixed, lines);
  const query = change ? highlighted(change) : lines.filter(({ of }) => of === step).at(-1)?.code;
  const table = schema.find((code) => code.includes('effects'))?.split(/(UNIQUE)/) ?? [];
  return html`<section class="sql" aria-label=${words.sql}>
    <span class="who">${words.query[step]}</span>
    ${step === 'work' ? html`<pre>${table.map((part, at) => (at === 1 ? html`<mark>${part}</mark>` : part))}</pre>` : nothing}
    <pre>${query}</pre>
  </section>`;
}

const highlighted = ({ same, other, rest }: Record<'same' | 'other' | 'rest', string>) => html`${same}<mark>${other}</mark>${rest}`;

/** What a lease is counted from. */
const PRESENT = 'clock_timestamp()';

/** The step that a worker's crash interrupted; undefined while the worker is running. */
function interruptedStep(scenes: Scene[], worker: number): Next | undefined {
  const alive = scenes.findLast(({ next }) => next[worker] !== 'return');
  const step = alive === scenes.at(-1) ? undefined : alive?.next[worker];
  return step === 'wait' ? 'poll' : step;
}

/** Without `mending` nothing says what the variant lacks. */
export function sqlPanel({ name, lines, mended_by: by }: TimersView, scenes: Scene[], workers: number[], mending: Mending | undefined, words: TimersText): TemplateResult {
  const instead = differing(lines, mending?.lines ?? []);
  const steps = [...new Set(lines.map(({ of }) => of))];
  return html`<section class="sql" aria-label=${words.sql}>
    <ol class="queries">
      ${steps.map((step) => {
        const own = lines.filter(({ of }) => of === step);
        const who = workers.flatMap((worker) => (own[0]?.is_next[worker] ? [words.worker(worker + 1)] : [])).join(', ');
        const crashed = workers.flatMap((worker) => (interruptedStep(scenes, worker) === step ? [words.worker(worker + 1)] : [])).join(', ');
        const label = [words.block[step], crashed && `✕ ${words.crashedBefore(crashed)}`, who && words.isNext(who)];
        return html`<li class=${crashed ? 'here crashed' : who ? 'here' : ''} aria-current=${who ? 'step' : nothing}>
            <span class="who">${label.filter(Boolean).join(' · ')}</span>
            <pre>${own.map(({ code }) => code).join('\n').replace('BEGIN;\n', 'BEGIN; ')}</pre>
          </li>
          ${instead && lines[instead.at]?.of === step ? html`<li class="instead"><span class="who">${words.fixed}</span><pre>${highlighted(instead)}</pre></li>` : nothing}`;
      })}
    </ol>
    ${mending ? html`<p>${words.variants[name][1]}</p>` : nothing}
    ${mending && by ? html`<button @click=${() => mending.choose(by)}>${words.applyFix}</button>` : nothing}
  </section>`;
}

export const schemaPanel = (view: TimersView, words: TimersText): TemplateResult =>
  html`<section class="card sql" aria-label=${words.schema}>
    <details>
      <summary><h2>${words.schema}</h2></summary>
      <pre>${[...view.schema, '', ...view.lines.map(({ code }) => code)].join('\n')}</pre>
      ${view.lines.some(({ code }) => code.includes(PRESENT)) ? html`<p class="note">${words.present}</p>` : nothing}
      ${dashboard(view, words)}
    </details>
  </section>`;

function dashboard({ name, dashboard, overdue }: TimersView, words: TimersText): TemplateResult {
  const missing = words.noFigure[name as keyof typeof words.noFigure];
  return html`<h3>${words.dashboard}</h3>
    <p class="figure"><strong class=${overdue > 0 ? 'late' : ''}>${missing ? words.none : overdue}</strong> <span>${words.figure}</span></p>
    <pre>${dashboard}</pre>
    <p class="note">${missing ?? words.overdue}</p>`;
}

/** The first query that only the mended variant has, below the one whose place it takes, and the words in which they differ. */
function differing(lines: Line[], mended: Line[]): { at: number; same: string; other: string; rest: string } | undefined {
  const isIn = (all: Line[], line: Line) => all.some(({ code }) => code === line.code);
  const other = mended.find((line) => !isIn(lines, line));
  const at = lines.findIndex((line) => line.of === other?.of && !isIn(mended, line));
  if (!other || at < 0) return undefined;
  const [mine, theirs] = [lines[at]?.code.split(' ') ?? [], other.code.split(' ')];
  const from = theirs.findIndex((word, index) => word.replace(';', '') !== mine[index]?.replace(';', ''));
  let until = 0;
  while (until < theirs.length - from && theirs.at(-1 - until) === mine.at(-1 - until)) until += 1;
  const part = (start: number, end: number) => theirs.slice(start, end).join(' ');
  return { at, same: `${part(0, from)} `, other: part(from, theirs.length - until), rest: ` ${part(theirs.length - until, theirs.length)}` };
}
