// A sequence diagram. It is an ordered list of HTML text, so that Thai wraps and a screen reader hears what the arrows show.
import { html, nothing, type TemplateResult } from 'lit';
import { keepInView } from '../shell/stop-layout.ts';
import { bolt } from '../signs.ts';
import type { Text } from '../text/en.ts';
import { type CastName, cast, coin } from './cast.ts';
import type { Player } from './player.ts';

export type SequenceTone = 'good' | 'bad' | undefined;

/** An arrow; without `to`, a note on the lifeline of `from`, such as a crash. */
export interface SequenceStep<Actor extends string = string> {
  from: Actor;
  to?: Actor | undefined;
  label: unknown;
  /** A reply is dashed. A lost message ends in a cross before it arrives; its label must say so too. */
  line?: 'reply' | 'lost' | undefined;
  tone?: SequenceTone;
  /** Shown below the step. */
  detail?: unknown;
  /** What travels along the arrow while it plays. */
  token?: 'message' | 'coin' | undefined;
  /** A note with a bolt. Its actor is drawn as crashed until it acts again. */
  isCrash?: boolean | undefined;
  /** Changes nothing, so a narrow picture leaves it out. */
  isMinor?: boolean | undefined;
  /** What these actors' cards show from this step on. */
  states?: Partial<Record<Actor, unknown>> | undefined;
  /** A button on an actor's lifeline after the step, such as a crash point. */
  control?: { on: Actor; button: unknown } | undefined;
}

/** Steps inside a labelled boundary. */
export interface SequenceTransaction<Actor extends string = string> {
  label: string;
  /** Replaces a label that names the outcome, until the last step has played. */
  openLabel?: string;
  /** The first and the last actor that it covers. An arrow to any other one crosses the boundary. */
  covers: [Actor, Actor];
  tone?: SequenceTone;
  steps: SequenceStep<Actor>[];
}

export type SequenceRow<Actor extends string = string> = SequenceStep<Actor> | SequenceTransaction<Actor>;

export interface SequenceActor<Actor extends string = string> {
  id: Actor;
  name: string;
  icon?: CastName;
  /** What its card shows before the first step. */
  state?: unknown;
}

export interface Sequence<Actor extends string = string> {
  /** The accessible name. */
  title: string;
  /** Two to five, from left to right. */
  actors: readonly SequenceActor<Actor>[];
  rows: readonly SequenceRow<Actor>[];
  /** Room for a run that grows, so that its earlier rows stay in place. A transaction's label counts as a row. */
  minRows?: number | undefined;
  outcome?: { label: unknown; tone?: SequenceTone } | undefined;
}

const MILLISECONDS = { step: 650, minor: 350, event: 1000 };

/** The steps in order. A player's position counts those that are complete. */
export const sequenceSteps = <Actor extends string>(rows: readonly SequenceRow<Actor>[]): SequenceStep<Actor>[] =>
  rows.flatMap((row) => ('steps' in row ? row.steps : [row]));

/** For a player. It slows down where something goes wrong or is prevented. */
export const sequenceDurations = <Actor extends string>(rows: readonly SequenceRow<Actor>[]): number[] =>
  sequenceSteps(rows).map(({ tone, isCrash, isMinor }) => MILLISECONDS[tone || isCrash ? 'event' : isMinor ? 'minor' : 'step']);

function actorCard<Actor extends string>({ id, name, icon, state }: SequenceActor<Actor>, done: SequenceStep<Actor>[]): TemplateResult {
  const hasCrashed = done.findLast(({ from, to, line }) => line !== 'lost' && (from === id || to === id))?.isCrash;
  const shown = done.findLast(({ states }) => states && id in states)?.states?.[id] ?? state;
  return html`<div class="seq-actor" data-actor=${id} ?data-crashed=${hasCrashed} aria-hidden=${state === undefined ? 'true' : nothing}>
    ${icon ? cast(icon, 40, hasCrashed) : nothing}<b>${name}</b>${state === undefined ? nothing : html`<div class="seq-state">${shown}</div>`}
  </div>`;
}

/** With `isCurrent`, the picture scrolls to its latest step and its outcome. Without a player, the whole run is drawn. */
export function sequenceDiagram<Actor extends string>(
  { title, actors, rows, minRows = 0, outcome }: Sequence<Actor>,
  text: Text,
  isCurrent = false,
  player?: Player,
): TemplateResult {
  const steps = sequenceSteps(rows);
  const done = player && !player.isAtEnd ? steps.slice(0, player.position) : steps;
  const moving = player?.isPlaying ? steps[done.length] : undefined;
  // A note takes effect at once, and an arrow when it arrives.
  const applied = moving && !moving.to ? [...done, moving] : done;
  const isShown = (row: SequenceStep<Actor>) => row === moving || done.includes(row);
  const latest = isCurrent ? steps.findLast((row) => isShown(row) && !row.isMinor) : undefined;
  const spareRows = Math.max(0, minRows - steps.length - rows.filter((row) => 'steps' in row).length);
  const margin = 50 / actors.length;
  const indexOf = (actor: Actor) => actors.findIndex(({ id }) => id === actor);
  const nameOf = (actor: Actor) => actors[indexOf(actor)]?.name ?? '';
  const position = (actor: Actor) => margin + (indexOf(actor) * (100 - 2 * margin)) / Math.max(1, actors.length - 1);
  const span = (...ends: Actor[]) => `--left: ${Math.min(...ends.map(position))}; --right: ${Math.max(...ends.map(position))}`;
  const step = (row: SequenceStep<Actor>) => {
    const { from, to, label, line, tone, detail, token, isCrash, isMinor, control } = row;
    const traveller = row === moving && token && html`<span class="seq-token">${token === 'coin' ? coin('') : cast(token, 26)}</span>`;
    return html`<li ${keepInView(row === latest)} class=${to ? 'seq-arrow' : 'seq-note'} data-tone=${tone ?? nothing} ?data-pending=${!isShown(row)} ?data-moving=${row === moving} ?data-crash=${isCrash} ?data-minor=${isMinor && !control} .style=${span(from, to ?? from)}>
      <span class="unseen">${to ? text.direction(nameOf(from), nameOf(to)) : nameOf(from)}:</span>
      ${label ? html`<div class="seq-label"><div>${isCrash ? bolt(15) : nothing}${label}</div></div>` : nothing}
      ${to ? html`<div class="seq-line" data-line=${line ?? nothing} ?data-leftward=${indexOf(to) < indexOf(from)}>${traveller || nothing}</div>` : nothing}
      ${detail ? html`<div class="seq-detail"><div>${detail}</div></div>` : nothing}
      ${control ? html`<div class="seq-detail seq-control" .style=${span(control.on)}><div>${control.button}</div></div>` : nothing}
    </li>`;
  };
  const transaction = ({ label, openLabel = label, covers, tone, steps }: SequenceTransaction<Actor>) =>
    html`<li class="seq-transaction" ?data-pending=${steps.length > 0 ? !steps.some(isShown) : player?.isAtEnd === false} data-tone=${tone ?? nothing} .style=${`${span(...covers)}; --rows: ${steps.length + 1}`}>
      <div class="seq-label"><div>${steps.every((it) => applied.includes(it)) ? label : openLabel}</div></div>
      <ol role="list">${steps.map(step)}</ol>
    </li>`;
  return html`<div class="sequence" data-actors=${actors.length} .style=${`--margin: ${margin}%; --frame: ${player?.duration ?? 0}ms`} @click=${player?.onTap}>
    <div class="seq-actors">${actors.map((actor) => actorCard(actor, applied))}</div>
    <div class="seq-lifelines">${actors.map(() => html`<span></span>`)}</div>
    <ol role="list" aria-label=${title} .style=${`--spare-rows: ${spareRows}`}>${rows.map((row) => ('steps' in row ? transaction(row) : step(row)))}</ol>
    ${outcome ? html`<div class="seq-outcome" ${keepInView(isCurrent && done === steps)} ?data-pending=${done !== steps} data-tone=${outcome.tone ?? nothing}>${outcome.label}</div>` : nothing}
  </div>`;
}
