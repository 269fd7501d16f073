// The picture: lanes of writers and the store, with true time going down, and at its foot what each clock shows now.
import { css, html, nothing, svg, type TemplateResult } from 'lit';
import type { ClocksView, Fate, PathStepView, WriterView } from '../../core/types/clocks.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import type { ClocksText } from './words.en.ts';
import { linesOf, ROWS, rowsOf, STORE } from './lanes.ts';
import { eventWords, isLost, letterOf, measuredWords, priceOf, shortTime, signs, skewWords, stampWords, stepWords, writeOf, writerOf } from './wording.ts';

export const pictureStyles = css`
  .picture {
    display: grid;
    gap: 0.5rem;
  }
  .lanes {
    --axis: 2.5rem;
    --row: 1.7rem;
    /* Where the marks and the lines stand, from the left edge of a lane. */
    --mark: 0.75rem;
  }
  .across {
    display: grid;
    grid-template-columns: var(--axis) repeat(2, minmax(0, 1fr)) minmax(0, 1.5fr);
    min-width: 0;
  }
  .three .across {
    grid-template-columns: var(--axis) repeat(3, minmax(0, 1fr)) minmax(0, 1.5fr);
  }
  .heads {
    font-weight: 700;
    font-size: 0.9rem;
    line-height: 1.3;
    padding-block-end: 0.3rem;
  }
  @container (max-width: 380px) {
    .three {
      --axis: 2.1rem;
    }
    .three :is(.heads, .now) {
      font-size: 0.78rem;
    }
  }
  .heads .note {
    font-weight: 400;
    font-size: 0.75rem;
    align-self: end;
    padding-inline-end: 0.3rem;
  }
  .past {
    position: relative;
    height: calc(8 * var(--row));
    border-block: 1px solid var(--line);
    overflow: hidden;
  }
  .past ol {
    list-style: none;
    margin: 0;
    padding: 0;
    position: relative;
  }
  .past li {
    height: var(--row);
    align-items: center;
    font-size: 0.85rem;
    line-height: 1.2;
    white-space: nowrap;
    position: relative;
  }
  .past li.tick {
    color: var(--ink-soft);
  }
  .past li.tick::before {
    content: '';
    position: absolute;
    inset: 50% 0 auto var(--axis);
    border-block-start: 1px dashed var(--line);
  }
  .past li > span:not(.unseen) {
    display: flex;
    gap: 0.15rem;
    align-items: center;
    min-width: 0;
    position: relative;
  }
  .past li i {
    font-style: normal;
    background: var(--card);
    padding-inline: 0.15rem;
    border-radius: 4px;
  }
  /* Without a gap, in which the line would look like the sign of a negative number. */
  .past .mark {
    z-index: 1;
  }
  .past .mark + i {
    margin-inline-start: -0.4rem;
    padding-inline-start: 0.5rem;
  }
  .past li.tick i {
    margin-inline-start: 0.25rem;
    min-width: 0.9rem;
    text-align: center;
  }
  /* An event's name has the room up to the edge: nothing else stands in its row. */
  .past li .event {
    white-space: normal;
  }
  .past .of-0 {
    grid-column: 2 / -1;
  }
  .past .of-1 {
    grid-column: 3 / -1;
  }
  .past .of-2 {
    grid-column: 4 / -1;
  }
  .off {
    color: var(--held-ink);
    font-weight: 700;
  }
  .lines {
    position: absolute;
    inset-block: 0;
    inset-inline-start: calc(var(--axis) + var(--mark));
    width: calc(100% - var(--axis));
    height: 100%;
  }
  .lines :is(line, path) {
    fill: none;
    vector-effect: non-scaling-stroke;
    stroke: var(--line-strong);
    stroke-width: 2;
  }
  .lines .life {
    stroke: var(--line);
  }
  .lines .sent {
    stroke-dasharray: 2 5;
  }
  .lines .read {
    stroke-dasharray: 1 4;
  }
  .lines .arrived {
    stroke: var(--pass);
  }
  .lines .lost {
    stroke: var(--held);
    stroke-dasharray: 7 4;
    stroke-width: 2.5;
  }
  .mark {
    flex: none;
    box-sizing: border-box;
    min-width: 1.5rem;
    height: 1.5rem;
    display: inline-grid;
    place-items: center;
    border: 2px solid var(--line-strong);
    padding-inline: 0.15rem;
    border-radius: 0.75rem;
    background: var(--card);
    color: var(--ink);
    font-size: 0.85rem;
    line-height: 1;
    font-weight: 700;
  }
  .mark:is(.current, .conflict) {
    border-color: var(--pass);
    background: var(--pass);
    color: var(--card);
  }
  .mark.sent {
    border-style: dashed;
  }
  .mark.refused {
    border-color: var(--aside);
    border-radius: 4px;
  }
  /* What is lost has another shape, and a stroke through it. */
  .mark.lost {
    border-color: var(--held);
    border-radius: 0;
    background: linear-gradient(to top right, transparent 46%, color-mix(in srgb, var(--held) 45%, transparent) 46% 54%, transparent 54%), var(--held-soft);
    color: var(--held-ink);
    rotate: -10deg;
  }
  .word {
    color: var(--held-ink);
    font-weight: 700;
  }
  .word.calm {
    color: var(--ink);
  }
  .now {
    font-size: 0.85rem;
    line-height: 1.35;
    padding-block-start: 0.5rem;
  }
  .now > div {
    display: grid;
    gap: 0.15rem;
    align-content: start;
    justify-items: start;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .now .record {
    display: flex;
    flex-wrap: wrap;
    gap: 0.25rem;
  }
`;

const mark = (write: number, fate: Fate, words: ClocksText): TemplateResult => html`<b class="mark ${isLost(fate) ? 'lost' : fate}">${priceOf(write, words)}</b>`;

export function picturePanel(path: PathStepView[], view: ClocksView, isFollowed: boolean, words: ClocksText): TemplateResult {
  const { rows, earlier } = rowsOf(path);
  const { writers, writes, record } = view;
  const lost = writes.flatMap(({ fate }, write) => (isLost(fate) ? [write] : []));
  const [first] = writes;
  const stampKind = first ? (Object.keys(first.stamp)[0] as keyof ClocksText['stampIs']) : undefined;
  return html`<section class="card picture" aria-label=${words.picture}>
    <div class="lanes ${writers.length > 2 ? 'three' : ''}" ${keepInView(isFollowed)}>
      <div class="across heads" aria-hidden="true">
        <span class="note">${words.trueTime}</span>
        ${writers.map((_, writer) => html`<span>${words.writer(letterOf(writer))}</span>`)}
        <span>${words.store}</span>
      </div>
      <div class="past">
        ${lines(rows, view)}
        <ol aria-label=${words.picture}>
          ${rows.map((row) => rowOf(row, view, words))}
        </ol>
      </div>
      <div class="across now">
        <div><span class="unseen">${words.trueTime}</span> <strong>${shortTime(view.now)}</strong></div>
        ${writers.map((writer, number) => html`<div>${clockWords(writer, letterOf(number), words)}</div>`)}
        <div>
          <span>${words.holds}</span>
          <span class="record">${record.length === 0 ? words.empty : record.map((write) => mark(write, writes[write]?.fate ?? 'current', words))}</span>
          ${lost.length > 0
            ? html`<span class="word">${words.gone}</span> <span class="record">${lost.map((write) => mark(write, 'newest_lost', words))}</span>`
            : nothing}
        </div>
      </div>
    </div>
    ${writers.map((writer, number) => {
      const { is_running, took, wall } = writer.stopwatch;
      return is_running || took > 0 || wall !== 0 ? html`<p class="watch">${words.watch(words.writer(letterOf(number)))}: <strong>${measuredWords(writer, words)}</strong></p>` : nothing;
    })}
    <p class="note">${stampKind ? words.stampIs[stampKind] : nothing} ${words.tick} ${earlier > 0 ? words.earlier(earlier) : nothing}</p>
  </section>`;
}

function clockWords({ wall, offset, course }: WriterView, letter: string, words: ClocksText): TemplateResult {
  const runs = words.course[typeof course === 'string' ? course : 'smeared' in course ? 'smeared' : 'asleep'];
  return html`<span><span class="unseen">${words.writer(letter)}:</span> <strong>${words.clock(shortTime(wall))}</strong></span>
    <span class=${offset === 0 ? '' : 'off'}>${skewWords(offset, words)}</span>
    ${runs ? html`<span>${runs}</span>` : nothing}`;
}

/** Lifelines, and what goes between them; drawn in lanes and rows, and stretched to whatever these measure. */
function lines(rows: PathStepView[], view: ClocksView): TemplateResult {
  const store = view.writers.length;
  return html`<svg class="lines" viewBox="0 0 ${store + STORE} ${ROWS}" preserveAspectRatio="none" aria-hidden="true">
    ${Array.from({ length: store + 1 }, (_, lane) => svg`<line class="life" x1=${lane} x2=${lane} y1="0" y2=${ROWS}></line>`)}
    ${linesOf(rows, view).map(({ kind, way }) => svg`<path class=${kind} d=${way}></path>`)}
  </svg>`;
}

function rowOf(row: PathStepView, now: ClocksView, words: ClocksText): TemplateResult {
  const { action, view } = row;
  const isTick = action === '' || action === 't';
  const event = eventWords(action, words);
  const reading = ({ wall, offset }: WriterView) => html`<i class=${offset === 0 ? '' : 'off'}>${shortTime(wall)}</i>`;
  const cells = isTick
    ? view.writers.map((writer) => html`<span aria-hidden="true">${reading(writer)}</span>`)
    : view.writers.map((writer, number) => {
        if (number !== writerOf(action)) return event ? nothing : html`<span></span>`;
        return event
          ? html`<span class="event of-${number}" aria-hidden="true">${reading(writer)}<i>${event[0]}</i></span>`
          : html`<span aria-hidden="true">${deed(row, now, words)}</span>`;
      });
  return html`<li class="across ${isTick ? 'tick' : ''}">
    <span class="unseen">${stepWords(row, words)}</span>
    <span aria-hidden="true">${isTick ? html`<strong>${shortTime(view.now)}</strong>` : nothing}</span>
    ${cells} ${action.startsWith('a') ? html`<span aria-hidden="true">${arrival(row, words)}</span>` : nothing}
  </li>`;
}

/** What a writer did. */
function deed(row: PathStepView, now: ClocksView, words: ClocksText): TemplateResult | typeof nothing {
  const letter = row.action.charAt(0);
  if (letter === 'r') return html`<i>← ${row.view.record.map((write) => priceOf(write, words)).join('+')}</i>`;
  if (letter === 'g' || letter === 'h') return html`<i>${letter === 'g' ? words.watchShort.start : words.watchShort.stop}</i>`;
  const write = writeOf(row);
  const made = now.writes[write];
  if (letter !== 'w' || !made) return nothing;
  return html`${mark(write, made.fate, words)}<i>${stampWords(made.stamp, words).short}</i>`;
}

/** What the store makes of a write that arrives, and of those that were there. */
function arrival(row: PathStepView, words: ClocksText): TemplateResult {
  const own = writeOf(row);
  const fate = row.view.writes[own]?.fate ?? 'sent';
  const others = row.changes.filter(({ write, fate }) => write !== own && isLost(fate));
  const word = isLost(fate) ? words.lostShort : fate === 'refused' ? words.refusedShort : fate === 'conflict' ? words.conflictShort : '';
  return html`${mark(own, fate, words)} ${word ? html`<i class="word ${isLost(fate) ? '' : 'calm'}">${isLost(fate) ? '' : signs[fate]}${word}</i>` : nothing}
  ${others.map(({ write, fate }) => html`${mark(write, fate, words)}<i class="word">${words.lostShort}</i>`)}`;
}
