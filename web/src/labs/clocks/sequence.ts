// A run as a sequence diagram: the servers with their clocks, and what the database does with each write.
import { html, type TemplateResult } from 'lit';
import type { ClocksView, PathStepView, ScreenView, WriterView, WriteView } from '../../core/types/clocks.ts';
import type { Sequence, SequenceActor, SequenceRow, SequenceStep } from '../../ui/picture/sequence.ts';
import { clockFace } from './clock-face.ts';
import { actionWords, isLost, letterOf, priceOf, pricesOf, skewWords, stampWords, timeOf, writeOf, writerOf } from './wording.ts';
import type { ClocksText } from './words.en.ts';

const DATABASE = 'database';

/** The steps that get a row. An overview has only writes and clock changes, and draws a delivered write once. */
export function drawnSteps({ path, view }: ScreenView, isStepwise: boolean): PathStepView[] {
  return path.filter((step, index) => {
    const { action } = step;
    const next = path[index + 1]?.action;
    if (action.startsWith('w')) return isStepwise ? next !== `a${writerOf(action)}` : view.writes[writeOf(step)]?.fate === 'sent';
    if (action === 't') return isStepwise && next !== 't';
    return action.startsWith('r') ? isStepwise : action !== '';
  });
}

function clock(server: WriterView, words: ClocksText): TemplateResult {
  const { wall, offset, course } = server;
  const fault = words.course[typeof course === 'string' ? course : 'smeared' in course ? 'smeared' : 'asleep'];
  return html`${clockFace(server)}
    <span class="reading" ?data-skewed=${offset !== 0}><b>${timeOf(wall)}</b> ${skewWords(offset, words)} ${fault}</span>`;
}

function actors({ writers, record }: ClocksView, words: ClocksText): SequenceActor[] {
  const servers = writers.map((it, index) => ({ id: letterOf(index), name: words.writer(letterOf(index)), state: clock(it, words) }));
  const state = record.length > 0 ? html`<b class="seq-record">${pricesOf(record, words)}</b>` : words.empty;
  return [...servers.slice(0, 1), { id: DATABASE, name: words.store, icon: 'database', state }, ...servers.slice(1)];
}

function resultOf(write: number, fate: WriteView['fate'], path: PathStepView[], words: ClocksText): string {
  const { edits } = words;
  if (fate === 'refused') return edits.rejected;
  if (!isLost(fate)) return `✓ ${fate === 'conflict' ? words.fates.conflict : edits.saved}`;
  const loss = path.find(({ view }) => isLost(view.writes[write]?.fate));
  const arrived = loss ? writeOf(loss) : write;
  return `✕ ${edits.lost(arrived === write ? edits.looksOlder : edits.overwritten(priceOf(arrived, words)))}`;
}

function writeRow(step: PathStepView, path: PathStepView[], frame: ClocksView, words: ClocksText): SequenceStep {
  const write = writeOf(step);
  const { writer, stamp, fate: initial } = step.view.writes[write] as WriteView;
  const from = letterOf(writer);
  const order = 'wall_clock' in stamp ? words.stamp.wall_clock(timeOf(stamp.wall_clock)) : stampWords(stamp, words);
  const label = html`<b>${priceOf(write, words)}</b> <small>${order}</small>`;
  if (initial === 'sent') return { from, label: html`${label} <small>(${words.fates.sent})</small>` };
  const current = frame.writes[write]?.fate ?? 'sent';
  const fate = current === 'sent' ? initial : current;
  const result = resultOf(write, fate, path, words);
  const detail = html`<span class="write-result" data-fate=${fate} ?data-pending=${current === 'sent'}>${result}</span>`;
  return { from, to: DATABASE, label, detail, token: 'message', tone: isLost(current) ? 'bad' : undefined };
}

/** Whether these steps deliver two writes that were sent at the same time. */
function areSimultaneous(first: PathStepView | undefined, second: PathStepView): boolean {
  if (!first?.action.startsWith('a') || !second.action.startsWith('a')) return false;
  const { writes } = first.view;
  return writes[writeOf(first)]?.at === writes[writeOf(second)]?.at;
}

/** The cards and the results show `frame`, which is the state that the player has reached. */
export function sequence({ path }: ScreenView, steps: PathStepView[], frame: ClocksView, isStepwise: boolean, words: ClocksText): Sequence {
  const rowOf = (step: PathStepView): SequenceStep => {
    const { action, view } = step;
    const server = letterOf(writerOf(action));
    if (/^[aw]/.test(action)) return writeRow(step, path, frame, words);
    if (action === 't') return { from: DATABASE, label: `${words.trueTime} ${timeOf(view.now)}` };
    if (action.startsWith('r'))
      return { from: DATABASE, to: server, line: 'reply', label: `${words.read} ${pricesOf(view.record, words)}` };
    return { from: server, label: actionWords(action, words), isMinor: !isStepwise };
  };
  const rows: SequenceRow[] = steps.map(rowOf);
  const last = steps.at(-1);
  if (!isStepwise && last && areSimultaneous(steps.at(-2), last))
    rows.splice(-2, 2, {
      label: words.edits.together,
      covers: ['A', letterOf(frame.writers.length - 1)],
      steps: steps.slice(-2).map(rowOf),
    });
  return { title: words.picture, actors: actors(frame, words), rows };
}
