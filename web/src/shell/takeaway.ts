// How a teaching page ends: the takeaway in standard terms, and what real systems call the mechanism.
import { css, html, type TemplateResult } from 'lit';
import type { Text } from '../text/en.ts';

export const takeawayStyles = css`
  .card.takeaway {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 22rem), 1fr));
    gap: 0.75rem 2rem;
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

export const takeaway = ({ summary, systems }: Takeaway, text: Text): TemplateResult =>
  html`<section class="card takeaway">
    <div><h3>${text.takeaway.title}</h3><p>${summary}</p></div>
    <div>
      <h3>${text.takeaway.systems}</h3>
      <dl>${Object.entries(systems).map(([system, mechanism]) => html`<dt>${system}</dt><dd>${mechanism}</dd>`)}</dl>
    </div>
  </section>`;
