// The picture of the step editor and of the comparison: a consumer's steps with one track for each delivery, above the broker, the database and the account.

import { html, nothing, type TemplateResult } from 'lit';
import type { Column, Item, RunView, Scene } from '../../core/types/delivery.ts';
import { cast, coin } from '../../ui/picture/cast.ts';
import { keepInView } from '../../ui/shell/stop-layout.ts';
import { bolt as boltSign, key, tick } from '../../ui/signs.ts';
import { BAHT } from '../../ui/text/money.ts';
import { type Attempt, type Mark, shownAttempts, transactionOf } from './attempts.ts';
import { lastScene } from './frames.ts';
import { type Arranging, dragStep, stepButton } from './moved-steps.ts';
import { withSteps } from './own-panel.ts';
import { type Bolt, rail } from './rail.ts';
import { baht, isRun, titleOf } from './wording.ts';
import type { DeliveryText } from './words.en.ts';

interface LaneOptions {
  isPlaying: boolean;
  bolt: Bolt | undefined;
  editor?: Arranging | undefined;
}

/** On a phone, more names than this take two rows. */
const MAX_COLUMNS = 6;

const columnName = ({ steps }: Column, words: DeliveryText): string =>
  steps.length > 1 ? words.together : words.column[steps[0] ?? 'fetch'];

export function runTitle({ name, is_own, columns }: RunView, words: DeliveryText): string {
  const steps = columns.flatMap((column) => column.steps);
  return titleOf(is_own ? withSteps(name, steps, []) : name, words);
}

/** Draws each run at its last scene. They share one bolt. */
export function lanes(runs: RunView[], options: LaneOptions, words: DeliveryText): TemplateResult[] {
  const { bolt } = options;
  const position = ({ columns }: RunView): string => {
    const [after = '', before = ''] = columns.slice((bolt?.before ?? 1) - 1).map((column) => columnName(column, words));
    return words.between(after, before);
  };
  return runs.map((run, index) => {
    const slider = bolt && index === 0 ? rail(bolt, run.columns.length, words.bolt, runs.map(position).join('; ')) : nothing;
    return lane(run, slider, options, words);
  });
}

function lane(run: RunView, slider: unknown, { isPlaying, bolt, editor }: LaneOptions, words: DeliveryText): TemplateResult {
  const { columns } = run;
  const scene = lastScene(run);
  const isAgent = isRun(run.name);
  const title = runTitle(run, words);
  const attempts = shownAttempts(run);
  const transaction = transactionOf(run);
  const isDropped = scene.answer === 'crashed' && attempts.length === 1 && scene.letters.every(({ place }) => place === 'done');
  const name = (column: Column, index: number) =>
    editor && index > 0 && index < editor.count ? stepButton(columnName(column, words), index, editor) : columnName(column, words);
  return html`<section class="lane ${isPlaying ? 'running' : scene.verdict}" aria-label=${title} ?data-playing=${isPlaying}
    ?data-crowded=${columns.length > MAX_COLUMNS} .style=${`--columns: ${columns.length}`}>
    <div class="consumer">
      <h3>${cast(isAgent ? 'agent' : 'worker', 26, scene.answer === 'crashed')}<span>${title}</span><span class="ending">${words.ending[isPlaying ? 'open' : scene.ending]}</span></h3>
      ${slider}
      <div class="tracks">
        ${transaction && html`<span class="transaction" .style=${`--at: ${transaction.begin}; --span: ${transaction.commit - transaction.begin + 1}`}></span>`}
        ${bolt && html`<span class="crash-line" .style=${`--at: ${bolt.before}`}></span>`}
        ${(attempts.length > 0 ? attempts : [{ number: 1, marks: [] }]).map((attempt) => track(attempt, run, words))}
        ${isDropped ? html`<p class="dropped">✕ ${words.picture.notRedelivered}</p>` : nothing}
      </div>
      <ol class="columns" @pointerdown=${editor ? (event: PointerEvent) => dragStep(event, columns.length, editor) : nothing}>
        ${columns.map((column, index) => html`<li>${name(column, index)}${column.steps.length > 1 ? html`<span class="long"> ${words.atomically}</span>` : nothing}</li>`)}
      </ol>
    </div>
    ${actors(scene, isAgent, words)}
  </section>`;
}

function track({ number, marks, crashedBefore, wording = 0 }: Attempt, run: RunView, words: DeliveryText): TemplateResult {
  const { picture } = words;
  const { hand, next, sent, letters } = lastScene(run);
  const reason = (index: number) => run.columns[index]?.steps[0] === 'ask_model' && picture.wordings[wording - 1];
  const sign = (mark: Mark | undefined, index: number): TemplateResult => {
    if (mark === 'paid' || mark === 'duplicate') return coin(BAHT, mark === 'paid' ? '' : 'extra');
    const signs = {
      done: tick(12),
      saved: key(18),
      failed: '✕',
      held: picture.marks.held,
      skipped: picture.marks.skipped,
      rolledBack: '↺',
    };
    const isTight = run.columns.length > MAX_COLUMNS || run.columns[1]?.steps[0] === 'ask_model';
    const label = index > 0 ? reason(index) : isTight ? number : picture.attempt(number);
    return html`<span class="step-mark" data-mark=${mark ?? nothing}>${mark && (label ? html`<b>${label}</b>` : signs[mark])}</span>`;
  };
  const described = run.columns.flatMap((column, index) => {
    const mark = marks[index];
    if (index === crashedBefore) return words.dies(columnName(column, words));
    return mark ? `${columnName(column, words)}: ${reason(index) || picture.marks[mark]}` : [];
  });
  const message = html`<span class="in-flight" .style=${`--at: ${next}`}>
    ${cast('message', 28, letters[hand - 1]?.is_poison)}
  </span>`;
  return html`<div class="attempt" role="img" aria-label=${[picture.attempt(number), ...described].join(', ')}>
    ${run.columns.map((_, index) => sign(marks[index], index))}
    ${crashedBefore ? html`<span class="crash-mark" .style=${`--at: ${crashedBefore}`}>${boltSign(16)}</span>` : nothing}
    ${hand > 0 && number === sent ? message : nothing}
  </div>`;
}

function actors(scene: Scene, isAgent: boolean, { picture, kept }: DeliveryText): TemplateResult {
  const { letters, sent, balance, expected_balance } = scene;
  const messages = letters.map(
    (
      { place, is_poison },
      index,
    ) => html`<span data-place=${place} role="img" aria-label="${picture.letter(index + 1)}: ${picture.place[place]}">
      ${place === 'done' ? tick(18) : cast('message', 24, is_poison)}
    </span>`,
  );
  const records = isAgent ? scene.kept.map((record) => kept[record]) : Array.from({ length: scene.ids }, () => html`${key(18)} ID`);
  const sideEffect = ({ amount, outcome }: Item) =>
    html`<span data-outcome=${outcome} role="img" aria-label="${amount === null ? picture.deadLetter : baht(amount)}: ${picture.item[outcome]}">
      ${amount === null ? cast('message', 24, !isAgent || outcome === 'extra') : coin(BAHT, outcome === 'extra' ? 'extra' : '')}
    </span>`;
  return html`<div class="actor">
      ${cast('queue', 24)}<b>${picture.broker}</b>
      <p>${messages}${sent > 0 ? picture.sent(sent) : nothing}</p>
    </div>
    <div class="actor">
      ${cast('database', 24)}<b>${picture.database}</b>
      <p>${records.length > 0 ? records.map((record) => html`<span class="record">${record}</span>`) : picture.noIds} ${scene.has_skipped ? picture.skipped : nothing}</p>
    </div>
    <div class="actor account" ${keepInView()}>
      ${cast('customer', 24)}<b>${letters.some(({ is_poison }) => is_poison) ? picture.dlqAndAccount : picture.account}</b>
      <p>
        ${scene.items.map(sideEffect)}<b class="sum">${baht(balance)}</b>
        ${balance === expected_balance ? nothing : html`<span class="expected">${picture.should(baht(expected_balance))}</span>`}
      </p>
    </div>`;
}
