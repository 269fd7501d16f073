// An exercise's design as one question for each setting.
import { css, html, type TemplateResult } from 'lit';
import type { Choice, ChoiceView, Screen, Setting, SettingView } from '../../../core/types/patterns.ts';
import { optionStyles } from '../../../ui/exercise/option-styles.ts';
import type { PatternsText } from '../words.en.ts';

/** Each answer leaves a failure that a later question is about. */
const ORDER: Setting[] = [
  'publishing',
  'consumer',
  'message-id',
  'dedup-table',
  'write',
  'sms-key',
  'bank-key',
  'kafka-transaction',
  'isolation-level',
  'offset-commit',
  'handler',
];

export const optionListStyles = css`
  ${optionStyles}
  .design-options {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 10rem), 1fr));
    gap: var(--space-1);
    & button {
      padding: var(--space-1) var(--space-2);
      font-size: 0.875rem;
      line-height: 1.35;
    }
  }
`;

export const questionsOf = ({ settings }: Screen): SettingView[] =>
  settings.toSorted((a, b) => ORDER.indexOf(a.name) - ORDER.indexOf(b.name));

/** The index of the question that has this option, or else of the first. */
export function questionWith(screen: Screen, choice: Choice | undefined): number {
  const index = questionsOf(screen).findIndex(({ choices }) => choices.some(({ name }) => name === choice));
  return Math.max(0, index);
}

const selectedOf = ({ choices }: SettingView): Choice | undefined => choices.find(({ is_selected }) => is_selected)?.name;

export function optionList({ name, choices }: SettingView, choose: (choice: ChoiceView) => void, words: PatternsText): TemplateResult {
  const button = (choice: ChoiceView): TemplateResult =>
    html`<button data-option=${choice.name} @click=${() => choose(choice)}>${words.choices[choice.name]}</button>`;
  return html`<div class="design-options" role="group" aria-label=${words.settings[name]}>${choices.map(button)}</div>`;
}

/** The answers so far. Each leads back to its question. */
export function answerList(answered: SettingView[], ask: (index: number) => void, words: PatternsText): TemplateResult {
  const item = (setting: SettingView, index: number): TemplateResult => {
    const choice = selectedOf(setting);
    return html`<li>
      <span id=${setting.name}>${words.settings[setting.name]}: <b>${choice && words.choices[choice]}</b></span>
      <button data-setting=${setting.name} aria-describedby=${setting.name} @click=${() => ask(index)}>${words.exercise.change}</button>
    </li>`;
  };
  return html`<ul class="design-answers" aria-label=${words.design}>${answered.map(item)}</ul>`;
}
