// How a teaching page ends: the takeaway in standard terms, and what real systems call the mechanism.
import { css, html, type TemplateResult } from 'lit';
import type { Text } from './text/en.ts';

export const takeawayStyles = css`
  .takeaway summary {
    min-height: 44px;
    font-weight: 600;
    color: var(--focus);
    cursor: pointer;
    align-content: center;
  }
  .takeaway :is(p, dl) {
    margin: 0.25rem 0 0;
  }
  .takeaway dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0.25rem 1rem;
    font-size: 0.9rem;
  }
  .takeaway dt {
    font-weight: 600;
  }
  .takeaway dt a {
    display: block;
    min-width: 44px;
    min-height: 44px;
    color: inherit;
  }
  .takeaway dt small {
    display: table;
    font-weight: 400;
    color: var(--ink-soft);
  }
  .takeaway dd {
    margin: 0;
    overflow-wrap: anywhere;
  }
`;

export interface Takeaway {
  summary: string;
  /** By the system's name, such as SQS, what the mechanism is called there. */
  systems: Readonly<Record<string, string>>;
}

/** Where a statement about a system is documented. */
export interface Source {
  /** The vendor's own page. */
  url: string;
  /** The release that the statement holds for. An AWS service has none. */
  version?: string;
}

/** By the system's name, as in {@link Takeaway.systems}. */
export type Sources = Readonly<Record<string, Source>>;

const systemName = (system: string, source: Source | undefined): unknown =>
  source ? html`<a href=${source.url} target="_blank" rel="noreferrer">${system} <small>${source.version}</small></a>` : system;

export const takeaway = ({ summary, systems }: Takeaway, text: Text, sources: Sources): TemplateResult =>
  html`<section class="card takeaway">
    <div><h3>${text.takeaway.title}</h3><p>${summary}</p></div>
    <details>
      <summary>${text.takeaway.systems}</summary>
      <dl>${Object.entries(systems).map(([system, mechanism]) => html`<dt>${systemName(system, sources[system])}</dt><dd>${mechanism}</dd>`)}</dl>
    </details>
  </section>`;
