// The SQL of the claim that a learner assembles, and the run in which it fails.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { ScreenView, TimersView } from '../../core/types/timers.ts';
import { laneStyles } from '../../labs/timers/lane-styles.ts';
import { lanesPicture } from '../../labs/timers/lanes.ts';
import { changedStatements, plain, sqlText } from '../../labs/timers/sql-text.ts';
import type { TimersText } from '../../labs/timers/words.en.ts';

export const claimStyles = css`
  ${laneStyles}
  .claim {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.4rem;
    align-items: start;
  }
  .claim :is(.sql, .failure) {
    padding: 0.5rem 0.75rem;
  }
  .claim .sql {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0.3rem 0.6rem;
    align-items: baseline;
    font-size: 0.8rem;
  }
  .claim pre {
    margin: 0;
    font: clamp(0.75rem, 1.5cqi, 0.82rem) / 1.35 var(--mono);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .claim mark {
    font-weight: 700;
    color: var(--hand);
    background: none;
  }
  .failure h3 {
    margin: 0;
    font-size: 0.9rem;
  }
  .compact .failure ~ .sql {
    display: none;
  }
  @container (width < 560px) {
    .claim .sql {
      display: block;
    }
  }
  @container (width >= 900px) {
    .claim {
      grid-template: auto 1fr / repeat(2, minmax(0, 1fr));
    }
    .claim .sql {
      grid-area: 1 / 2 / 3;
    }
  }
`;

/** The table of side effects, which may have a constraint, and then the worker's steps in order. */
const blocks = ({ schema, lines }: TimersView): Map<string, string[]> => {
  const all = new Map([['table', schema.filter((code) => code.includes(' effects '))]]);
  for (const { of, code } of lines) all.set(of, [...(all.get(of) ?? []), code]);
  return all;
};

/** Highlights what differs from `original`, the design that the exercise starts with. */
export function claimSql(view: TimersView, original: TimersView, tableLabel: string, words: TimersText): TemplateResult {
  const labels: Record<string, string> = { table: tableLabel, ...words.block };
  const rows = [...blocks(view)].map(([name, statements]) => {
    const before = blocks(original).get(name) ?? [];
    const marked = statements.map((code) => changedStatements(before, [code])[0] ?? plain(code));
    return html`<b>${labels[name]}</b><div>${marked.map(sqlText)}</div>`;
  });
  return html`<section class="card sql" aria-label=${words.sql}>${rows}</section>`;
}

export function claimFailure(screen: ScreenView | null, title: string, words: TimersText): TemplateResult | typeof nothing {
  if (!screen) return nothing;
  const { scenes, view } = screen;
  const timers = [view.rows.findIndex(({ verdict }) => verdict === view.verdict)];
  const workers = [0, 1].filter((number) => scenes.some(({ worker }) => worker === number));
  const pictured = { scenes, timers, workers, at: scenes.length - 1, rows: view.rows, minutes: 2 };
  return html`<section class="card failure" aria-label=${title}><h3>${title}</h3>${lanesPicture(pictured, true, words)}</section>`;
}
