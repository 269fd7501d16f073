// Draws a sequence diagram. It is an ordered list of HTML text, so that Thai wraps and a screen reader hears what the arrows show.
import { html, nothing, type TemplateResult } from 'lit';
import { keepInView } from '../../shell/stop-layout.ts';
import { bolt } from '../../signs.ts';
import type { Text } from '../../text/en.ts';
import { cast } from '../cast.ts';
import type { Player } from '../player.ts';
import { Columns } from './columns.ts';
import { Frame } from './frame.ts';
import { layOut, type PlacedStep, type Span, spansOf } from './layout.ts';
import { isMissing, isResult, type Sequence, type SequenceActor, type SequenceStep, thingsOf } from './model.ts';
import { scrollToMarked } from './scroll.ts';
import { thing } from './things.ts';

/** A player, or what stands in for one whose frames are not the diagram's steps. */
type Playhead = Pick<Player, 'position' | 'isAtEnd' | 'isPlaying' | 'duration' | 'onTap'>;

interface Context {
  columns: Columns;
  text: Text;
  isShown(row: PlacedStep): boolean;
  moving: PlacedStep | undefined;
  /** Of its motion, in milliseconds. */
  duration: number;
  marked: PlacedStep | undefined;
}

const actorHead = ({ id, name, icon, face, status }: SequenceActor): TemplateResult =>
  html`<div class="seq-actor" data-actor=${id} aria-hidden=${status === undefined ? 'true' : nothing}>
    <b>${name}</b>${face ?? cast(icon, 40)}${status === undefined ? nothing : html`<div class="seq-status">${status}</div>`}
  </div>`;

function stepRow(
  row: PlacedStep,
  previous: SequenceStep | undefined,
  frame: Frame | undefined,
  { columns, text, isShown, moving, duration, marked }: Context,
): TemplateResult {
  const { step, top, isShaded } = row;
  const { from, to, label, labelBeside, line, tone, fault, time, control } = step;
  const end = to ?? from;
  // The row is laid out from the side that has the arrow or the label.
  const isReversed = to ? columns.x(to) < columns.x(from) : columns.opensRight(from);
  const { name, icon } = columns.actor(from);
  const things = fault ? cast(icon, 40, fault === 'crash' || 'worried') : thingsOf(step).map((it) => thing(it, text));
  const words = label ? html`<span class="seq-label">${fault === 'crash' ? bolt(15) : nothing}<span>${label}</span></span>` : nothing;
  const beside = (actor: string) => {
    const isOnLeft = !columns.opensRight(actor);
    // With the whole step on the other side of that lifeline, the label needs no line of its own.
    const isLevel = [from, end].every((id) => columns.x(id, isOnLeft) <= columns.x(actor, isOnLeft));
    return html`<div class="seq-long" ?data-reversed=${isOnLeft} ?data-level=${isLevel} .style=${`--x: ${columns.x(actor, isOnLeft)}; --reach: ${columns.reach(actor)}`}>${words}</div>`;
  };
  const short = labelBeside ? nothing : words;
  const style = `grid-row: ${top}; --x: ${columns.x(end, isReversed)}; --source: ${columns.x(from, isReversed)}; --reach: ${isMissing(step) ? columns.x(from, isReversed) : columns.reach(from)}`;
  return html`<li class="seq-step" data-tone=${tone ?? nothing} data-fault=${fault ?? nothing} data-line=${to ? (line ?? 'call') : nothing}
    ?data-reversed=${isReversed} ?data-shaded=${isShaded} data-framed=${frame ? (frame.crossing(row) ?? 'inside') : nothing} ?data-pending=${!isShown(row)}
    ?data-moving=${row === moving} ?data-marked=${row === marked && !control} .style=${row === moving ? `${style}; --frame: ${duration}ms` : style}>
    ${time && time !== previous?.time ? html`<span class="seq-time">${time}</span>` : nothing}
    <span class="unseen">${to ? text.direction(name, columns.actor(to).name) : name}:</span>
    ${labelBeside ? beside(labelBeside) : nothing}
    <div class="seq-across"><div class="seq-near">${to ? html`<div class="seq-arrow">${short}</div>` : short}</div><div class="seq-things">${things}</div></div>
  </li>`;
}

function controlRow(row: PlacedStep, { columns, isShown, marked }: Context): unknown {
  const { control } = row.step;
  if (!control) return nothing;
  const x = control.on.reduce((sum, id) => sum + columns.x(id), 0) / control.on.length;
  return html`<li class="seq-step seq-control" ?data-pending=${!isShown(row)} ?data-marked=${row === marked} .style=${`grid-row: ${row.controlTop}; --x: ${x}`}>
    <div class="seq-across"><div class="seq-near"></div><div class="seq-things">${control.button}</div></div>
  </li>`;
}

const span = ({ kind, top, end, actor, left = 0 }: Span, columns: Columns): TemplateResult =>
  html`<i class="seq-${kind}" ?data-instant=${top === end} ?data-beside=${actor && columns.actor(actor).isProcess}
    .style=${`grid-row: ${top} / ${end}; --x: ${actor ? columns.x(actor) : 0}; --left: ${left}`}></i>`;

/** What a long run scrolls to: its last button, or the latest step. A finished run ends on its result, not on an ack that follows it. */
const markedOf = (shown: PlacedStep[], isFinished: boolean): PlacedStep | undefined =>
  shown.findLast(({ step }) => step.control) ?? (isFinished ? shown.findLast(({ step }) => isResult(step)) : undefined) ?? shown.at(-1);

/** With `isCurrent`, the page keeps the picture in view. Without a player, the whole run is drawn. */
export function sequenceDiagram(sequence: Sequence, text: Text, isCurrent = false, player?: Playhead): TemplateResult {
  const { title, actors, minRows } = sequence;
  const { steps, tracks, rowCount } = layOut(sequence);
  const done = player && !player.isAtEnd ? player.position : steps.length;
  const moving = player?.isPlaying ? steps[done] : undefined;
  const shown = steps.slice(0, moving ? done + 1 : done);
  const marked = markedOf(shown, done === steps.length && !minRows);
  const columns = new Columns(actors);
  const context = {
    columns,
    text,
    isShown: (row: PlacedStep) => row.top <= (shown.at(-1)?.top ?? 0),
    moving,
    duration: player?.duration ?? 0,
    marked,
  };
  const item = (row: PlacedStep, index: number) => {
    const { step, attemptTop, transaction } = row;
    const frame = transaction && new Frame(transaction, steps, columns);
    return html`${step.attempt?.label ? html`<li class="seq-attempt" ?data-shaded=${row.isShaded} ?data-pending=${!context.isShown(row)} .style=${`grid-row: ${attemptTop}`}>${step.attempt.label}</li>` : nothing}
      ${stepRow(row, steps[index - 1]?.step, frame, context)}
      ${frame?.last === row ? frame.render(context.isShown(frame.first), context.isShown(row) && row !== moving, text) : nothing}${controlRow(row, context)}`;
  };
  const timeWidth = Math.max(0, ...steps.map(({ step }) => step.time?.length ?? 0));
  const style = `--actors: ${actors.length}; --time: ${timeWidth}`;
  return html`<div class="sequence" data-actors=${actors.length} ?data-spread=${!minRows && steps.some(({ step }) => step.control)} .style=${style} @click=${player?.onTap} ${keepInView(isCurrent)}>
    <div class="seq-actors">${actors.map(actorHead)}</div>
    <div class="seq-scroll" role="group" aria-label=${title} ${scrollToMarked(`${title} ${tracks} ${marked?.top}`, !minRows)}>
      <div class="seq-grid" .style=${`grid-template-rows: ${tracks}; flex-basis: calc(${rowCount} * var(--row))`}>
        ${spansOf(sequence, steps, shown.length).map((it) => span(it, columns))}
        <ol role="list">${steps.map(item)}</ol>
      </div>
    </div>
  </div>`;
}
