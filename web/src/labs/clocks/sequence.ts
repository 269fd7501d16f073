// A run as a sequence diagram: the servers with their clocks, and what the database does with each write.
import { html, type TemplateResult } from 'lit';
import type { ClocksView, PathStepView, ScreenView, WriterView, WriteView } from '../../core/types/clocks.ts';
import type { Sequence, SequenceActor, SequenceStep } from '../../ui/picture/sequence/model.ts';
import { note, record, type Thing } from '../../ui/picture/sequence/things.ts';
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

function reading({ wall, offset, course }: WriterView, words: ClocksText): TemplateResult {
  const fault = words.course[typeof course === 'string' ? course : 'smeared' in course ? 'smeared' : 'asleep'];
  return html`<span class="reading" ?data-skewed=${offset !== 0}><b>${timeOf(wall)}</b> ${skewWords(offset, words)} ${fault}</span>`;
}

function actors({ writers, record: stored }: ClocksView, isStepwise: boolean, words: ClocksText): SequenceActor[] {
  const servers = writers.map(
    (it, index): SequenceActor => ({
      id: letterOf(index),
      name: words.writer(letterOf(index)),
      icon: 'worker',
      face: clockFace(it),
      status: reading(it, words),
    }),
  );
  const status = isStepwise ? html`<b>${stored.length > 0 ? pricesOf(stored, words) : words.empty}</b>` : undefined;
  return [...servers.slice(0, 1), { id: DATABASE, name: words.store, icon: 'database', status }, ...servers.slice(1)];
}

/** What the database did when this write arrived: to the write itself, or to the one before it. */
function resultOf(step: PathStepView, words: ClocksText): Thing {
  const { edits } = words;
  const write = writeOf(step);
  const { fate } = step.view.writes[write] as WriteView;
  const price = priceOf(write, words);
  if (fate === 'refused') return note(edits.rejected(price), 'partial');
  if (isLost(fate)) return note(edits.discarded(price), 'bad');
  const lost = step.changes.find((change) => isLost(change.fate));
  if (lost) return record(edits.overwrites(price, priceOf(lost.write, words)), 'bad');
  return record(fate === 'conflict' ? `${price}: ${words.fates.conflict}` : edits.saved(price));
}

function writeRow(step: PathStepView, words: ClocksText): SequenceStep {
  const write = writeOf(step);
  const { writer, stamp, fate } = step.view.writes[write] as WriteView;
  const [from, order] = [letterOf(writer), stampWords(stamp, words)];
  if (fate === 'sent') return { from, label: `${priceOf(write, words)}, ${order} (${words.fates.sent})`, lands: { kind: 'message' } };
  const lands = resultOf(step, words);
  const label =
    'wall_clock' in stamp ? html`<span class="stamp-name">${words.stamp.wall_clock('')}</span>${timeOf(stamp.wall_clock)}` : order;
  return { from, to: DATABASE, label, lands, tone: lands.tone === 'bad' ? 'bad' : undefined };
}

/** Whether these steps deliver two writes that were sent at the same time. */
function areSimultaneous(first: PathStepView | undefined, second: PathStepView): boolean {
  if (!first?.action.startsWith('a') || !second.action.startsWith('a')) return false;
  const { writes } = first.view;
  return writes[writeOf(first)]?.at === writes[writeOf(second)]?.at;
}

function rowsOf(steps: PathStepView[], isStepwise: boolean, words: ClocksText): SequenceStep[] {
  const rowOf = (step: PathStepView): SequenceStep => {
    const { action, view } = step;
    const server = letterOf(writerOf(action));
    if (/^[aw]/.test(action)) return writeRow(step, words);
    if (action === 't') return { from: DATABASE, lands: note(`${words.trueTime} ${timeOf(view.now)}`) };
    if (action.startsWith('r'))
      return { from: server, to: DATABASE, label: words.read, lands: note(pricesOf(view.record, words) || words.empty) };
    return { from: server, label: actionWords(action, words), tone: 'partial' };
  };
  const rows = steps.map(rowOf);
  const [first, last] = [rows.at(-2), steps.at(-1)];
  if (!isStepwise && first && last && areSimultaneous(steps.at(-2), last)) first.attempt = { isRetry: true, label: words.edits.together };
  return rows;
}

/** The clocks show `frame`, which is the state that the player has reached. */
export const sequence = (steps: PathStepView[], frame: ClocksView, isStepwise: boolean, words: ClocksText): Sequence => ({
  title: words.picture,
  actors: actors(frame, isStepwise, words),
  rows: rowsOf(steps, isStepwise, words),
});
