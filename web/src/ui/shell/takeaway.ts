// How a teaching page ends: the takeaway in standard terms, and what real systems call the mechanism.
import { css, html, nothing, type TemplateResult } from 'lit';
import { AsyncDirective, type ChildPart, directive } from 'lit/async-directive.js';
import { withCast } from '../picture/cast.ts';
import type { Text } from '../text/en.ts';
import { layoutOf, type StopLayout, type TakeawayOffer } from './stop-layout.ts';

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
  .takeaway p {
    white-space: pre-line;
  }
  .takeaway dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--space-1) var(--space-4);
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
  /** Further advice, at the top of the fold. */
  more?: string;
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

export const realSystems = ({ more, systems }: Takeaway, sources: Sources): TemplateResult =>
  html`${more ? html`<p>${more}</p>` : nothing}
    <dl>${Object.entries(systems).map(([system, mechanism]) => html`<dt>${systemName(system, sources[system])}</dt><dd>${mechanism}</dd>`)}</dl>`;

/** Always renders in place. */
export const takeawayCard = (words: Takeaway, text: Text, sources: Sources): TemplateResult =>
  html`<section class="card takeaway">
    <div><h3>${text.takeaway.title}</h3><p>${withCast(words.summary)}</p></div>
    <details><summary>${text.takeaway.systems}</summary>${realSystems(words, sources)}</details>
  </section>`;

class TakeawayDirective extends AsyncDirective implements TakeawayOffer {
  content: unknown;
  #layout: StopLayout | undefined;
  #isInColumn = false;

  render(words: Takeaway, text: Text, sources: Sources): unknown {
    this.content = takeawayCard(words, text, sources);
    return this.#isInColumn ? nothing : this.content;
  }

  override update({ options }: ChildPart, values: [Takeaway, Text, Sources]): unknown {
    this.#layout = layoutOf(options?.host);
    this.#layout?.offerTakeaway?.(this, this.isConnected);
    return this.render(...values);
  }

  setInColumn(isInColumn: boolean): void {
    if (isInColumn === this.#isInColumn) return;
    this.#isInColumn = isInColumn;
    this.setValue(isInColumn ? nothing : this.content);
  }

  protected override disconnected(): void {
    this.#layout?.offerTakeaway?.(this, false);
  }

  protected override reconnected(): void {
    this.#layout?.offerTakeaway?.(this, true);
  }
}

const offered = directive(TakeawayDirective);

/** In the story column while that has the Next button, and otherwise in place. */
export const takeaway = (words: Takeaway, text: Text, sources: Sources): TemplateResult => html`${offered(words, text, sources)}`;
