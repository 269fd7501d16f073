// One consumer in the picture: the broker, the consumer's memory above its disk, and the account.
import { html, nothing, type TemplateResult } from 'lit';
import type { Column, Item, RunView, Scene } from '../../core/types/delivery.ts';
import { type Arranging, dragStep, stepButton } from './moved-steps.ts';
import { withSteps } from './own-panel.ts';
import { cast } from '../../ui/cast.ts';
import { bolt, key, tick } from '../../ui/signs.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import type { DeliveryText } from './words.en.ts';
import { answerCode, isRun, money, titleOf } from './wording.ts';

/** More columns than this need the whole width of a phone, as those do that are moved, and an agent's. */
export const FEW = 4;
/** More than this have their names in two rows there. */
const CROWD = 6;

/** A place between two columns, in percent of the memory's width. */
export const placeOf = (before: number, columns: number): number => (before / columns) * 100;

export const columnName = ({ steps }: Column, words: DeliveryText): string => (steps.length > 1 ? words.together : words.column[steps[0] ?? 'fetch']);

const caption = ({ long, short }: { long: string; short: string }) => html`<span class="long">${long}</span><span class="short">${short}</span>`;

/** A run in the picture. */
export interface Laned {
  run: RunView;
  scene: Scene;
  /** It has come to where it was going; before that the picture is calm. */
  isOver: boolean;
  /** How its steps are moved; none where they stay. */
  arranging: Arranging | undefined;
}

export function lane({ run, scene, isOver, arranging }: Laned, words: DeliveryText): TemplateResult {
  const { columns } = run;
  const { picture } = words;
  const { answer, letters, hand, next, died_before: died } = scene;
  const at = (before: number) => `inset-inline-start: ${placeOf(before, columns.length)}%`;
  const isBad = letters[hand - 1]?.is_poison ?? false;
  const verdict = isOver ? scene.verdict : 'running';
  const way = wayOf(run, words);
  const isAgent = isRun(run.name);
  const size = columns.length > CROWD ? 'many crowd' : columns.length > FEW || arranging || isAgent ? 'many' : '';
  return html`<section class="lane ${size} ${verdict} ${answer ? answerCode(answer) : ''}" aria-label=${way}>
    <h3><span>${way}</span><span class="ending">${words.ending[isOver ? scene.ending : 'open']}</span></h3>
    <div class="box broker ${letters.length > 1 ? 'two' : ''}">
      <span class="caption">${picture.broker}</span>
      ${brokerMessages(scene, words)}
      <span class="sent">${died === null && scene.sent < 2 ? nothing : picture.sent(scene.sent)}</span>
    </div>
    <div class="middle">
      <div class="box memory">
        <span class="caption">${caption(picture.memory)}</span>
        <ol class="columns" @pointerdown=${arranging ? (event: PointerEvent) => dragStep(event, columns.length, arranging) : nothing}>
          ${columns.map(
            (column, index) => html`<li class="${hand > 0 && index < next ? 'did' : ''} ${column.steps.length > 1 ? 'whole' : ''}">
              <span class="dot"></span>${arranging && index > 0 && index < arranging.count
                ? stepButton(columnName(column, words), index, arranging)
                : html`<span>${columnName(column, words)}${column.steps.length > 1 ? html`<b class="atomic"> ${words.atomically}</b>` : nothing}</span>`}
            </li>`,
          )}
        </ol>
        ${died === null ? nothing : html`<span class="dead" .style=${at(died)}>${bolt(22)}</span>`}
        ${hand > 0
          ? html`<span class="held-letter" .style=${at(next)}>
              ${cast('message', 48, isBad)} ${scene.wording > 0 ? html`<small>${picture.wordings[scene.wording - 1]}</small>` : nothing}
            </span>`
          : nothing}
      </div>
      <div class="box disk">
        ${caption(picture.disk)}
        <span class="ids">${storedOf(scene, isAgent, words)} ${scene.has_skipped ? picture.skipped : nothing}</span>
      </div>
    </div>
    <div class="box account" ${keepInView()}>
      <span class="caption">${letters.some(({ is_poison: isPoison }) => isPoison) ? picture.dlqAndAccount : picture.account}</span>
      <span class="items">${itemsOf(scene, isAgent, words)}</span>
      <span class="sum">${money(scene.balance)}</span>
      <span class="should">${scene.balance === scene.expected_balance ? nothing : picture.should(money(scene.expected_balance))}</span>
    </div>
  </section>`;
}

const none = ({ picture }: DeliveryText) => html`<span role="img" aria-label=${picture.noIds}>–</span>`;

const idsOf = ({ ids }: Scene, words: DeliveryText) => (ids > 0 ? Array.from({ length: ids }, () => key(26)) : none(words));

const keptOf = ({ kept }: Scene, words: DeliveryText) => (kept.length > 0 ? kept.map((one) => html`<span class="kept">${words.kept[one]}</span>`) : none(words));

export const brokerMessages = ({ letters }: Scene, { picture }: DeliveryText): TemplateResult[] =>
  letters.map(
    ({ place, is_poison: isPoison }, index) => html`<span class="post ${place}" role="img" aria-label="${picture.letter(index + 1)}: ${picture.place[place]}">
      ${place === 'done' ? tick(32) : cast('message', 48, isPoison)}
    </span>`,
  );

/** The saved IDs, or an agent's durable state. */
export const storedOf = (scene: Scene, isAgent: boolean, words: DeliveryText): unknown => (isAgent ? keptOf(scene, words) : idsOf(scene, words));

/** The side effects, including those that are missing. */
export const itemsOf = ({ items }: Scene, isAgent: boolean, words: DeliveryText): TemplateResult[] => items.map((item) => thing(item, isAgent, words));

/** What a run is called. */
export const wayOf = ({ name, is_own: isOwn, columns }: RunView, words: DeliveryText): string =>
  titleOf(isOwn ? withSteps(name, columns.flatMap(({ steps }) => steps), []) : name, words);

function thing({ amount, outcome }: Item, isAgent: boolean, { picture }: DeliveryText): TemplateResult {
  const name = amount === null ? picture.deadLetter : money(amount);
  return html`<span class="item ${outcome} ${amount === null ? 'letter' : 'money'}" role="img" aria-label="${name}: ${picture.item[outcome]}">
    ${amount === null ? cast('message', 48, !isAgent) : Number(money(amount))}
  </span>`;
}
