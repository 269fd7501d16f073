// A sequence diagram. It is an ordered list of HTML text, so that Thai wraps and a screen reader hears what the arrows show.
import { html, nothing, type TemplateResult } from 'lit';
import { keepInView } from './stop-layout.ts';
import type { Text } from './text/en.ts';

export type SequenceTone = 'good' | 'bad' | undefined;

/** What an actor holds, drawn on its lifeline. It needs the space of a diagram with at most three actors. */
export interface SequenceBox {
  caption: string;
  value: unknown;
  tone?: SequenceTone;
}

/** An arrow; without `to`, a note on the lifeline of `from`, such as a crash. */
export interface SequenceStep<Actor extends string = string> {
  from: Actor;
  to?: Actor | undefined;
  label: unknown;
  /** A reply is dashed. A lost message ends in a cross before it arrives; its label must say so too. */
  line?: 'reply' | 'lost' | undefined;
  tone?: SequenceTone;
  /** What the receiver stores afterwards. It is drawn to the right of the arrow, which must not touch the last actor. */
  stored?: unknown;
  /** Shown below the step. */
  detail?: unknown;
  fromBox?: SequenceBox | undefined;
  toBox?: SequenceBox | undefined;
  /** Has not happened yet: it is hidden, but keeps its space. */
  isPending?: boolean | undefined;
}

/** Steps inside a labelled boundary. */
export interface SequenceTransaction<Actor extends string = string> {
  label: string;
  /** The first and the last actor that it covers. An arrow to any other one crosses the boundary. */
  covers: [Actor, Actor];
  tone?: SequenceTone;
  steps: SequenceStep<Actor>[];
}

export type SequenceRow<Actor extends string = string> = SequenceStep<Actor> | SequenceTransaction<Actor>;

export interface Sequence<Actor extends string = string> {
  /** The accessible name. */
  title: string;
  /** Two to five, from left to right. */
  actors: readonly { id: Actor; name: string }[];
  rows: readonly SequenceRow<Actor>[];
  outcome?: { label: unknown; tone?: SequenceTone } | undefined;
}

/** The most space outside the first and the last lifeline, as a percentage of the width. */
const MAX_MARGIN = 14;

/** With `isCurrent`, the picture scrolls to its latest step and its outcome. */
export function sequenceDiagram<Actor extends string>(
  { title, actors, rows, outcome }: Sequence<Actor>,
  text: Text,
  isCurrent = false,
): TemplateResult {
  const steps = rows.flatMap((row) => ('steps' in row ? row.steps : [row]));
  const latest = isCurrent ? steps.findLast(({ isPending }) => !isPending) : undefined;
  const margin = Math.min(MAX_MARGIN, 50 / actors.length);
  const indexOf = (actor: Actor) => actors.findIndex(({ id }) => id === actor);
  const nameOf = (actor: Actor) => actors[indexOf(actor)]?.name ?? '';
  const position = (actor: Actor) => margin + (indexOf(actor) * (100 - 2 * margin)) / Math.max(1, actors.length - 1);
  const span = (...ends: Actor[]) => `--left: ${Math.min(...ends.map(position))}; --right: ${Math.max(...ends.map(position))}`;
  const box = (actor: Actor, other: Actor, content: SequenceBox | undefined) =>
    content &&
    html`<div class="seq-box" data-side=${indexOf(actor) > indexOf(other) ? 'right' : 'left'} data-tone=${content.tone ?? nothing} .style=${span(actor)}>${content.caption} <b>${content.value}</b></div>`;
  const step = (row: SequenceStep<Actor>) => {
    const { from, to, label, line, tone, stored, detail, fromBox, toBox, isPending } = row;
    return html`<li ${keepInView(row === latest)} class=${to ? 'seq-arrow' : 'seq-note'} data-tone=${tone ?? nothing} ?data-pending=${isPending} .style=${span(from, to ?? from)}>
      <span class="unseen">${to ? text.direction(nameOf(from), nameOf(to)) : nameOf(from)}:</span>
      ${box(from, to ?? from, fromBox)}
      ${label ? html`<div class="seq-label"><div>${label}</div></div>` : nothing}
      ${to && box(to, from, toBox)}
      ${to ? html`<div class="seq-line" data-line=${line ?? nothing} ?data-leftward=${indexOf(to) < indexOf(from)}></div>` : nothing}
      ${stored ? html`<div class="seq-stored">${stored}</div>` : nothing}
      ${detail ? html`<div class="seq-detail"><div>${detail}</div></div>` : nothing}
    </li>`;
  };
  const transaction = ({ label, covers, tone, steps }: SequenceTransaction<Actor>) =>
    html`<li class="seq-transaction" data-tone=${tone ?? nothing} .style=${span(...covers)}>
      <div class="seq-label"><div>${label}</div></div>
      <ol role="list">${steps.map(step)}</ol>
    </li>`;
  return html`<div class="sequence" .style=${`--margin: ${margin}%`}>
    <div class="seq-actors" aria-hidden="true">${actors.map(({ name }) => html`<b>${name}</b>`)}</div>
    <div class="seq-lifelines">${actors.map(() => html`<span></span>`)}</div>
    <ol role="list" aria-label=${title}>${rows.map((row) => ('steps' in row ? transaction(row) : step(row)))}</ol>
    ${outcome ? html`<div class="seq-outcome" ${keepInView(isCurrent)} data-tone=${outcome.tone ?? nothing}>${outcome.label}</div>` : nothing}
  </div>`;
}

/** One of the runs that a `.runs` element compares. */
export const sequenceCard = <Actor extends string>(sequence: Sequence<Actor>, isCurrent: boolean, text: Text): TemplateResult =>
  html`<section class="card run ${isCurrent ? 'current' : ''}" aria-label=${sequence.title}><h3>${sequence.title}</h3>${sequenceDiagram(sequence, text, isCurrent)}</section>`;
