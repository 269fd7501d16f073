// What the decision dialogs share: their state, their styles, and a question with its answers.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Action, ArchiveReason, Claim, HoldCause, LookupOffer } from '../../../core/types/incident.ts';
import { segments } from '../../../ui/shell/segments.ts';
import type { ConsoleContext, DialogName } from './context.ts';

export const decisionDialogStyles = css`
  dialog.decide {
    width: 42rem;
    max-width: calc(100vw - 1rem);
    padding: var(--space-3) var(--space-4) 0;
    font-size: var(--text-md);
    scroll-padding-block-end: 7rem;
  }
  .decide p {
    margin: var(--space-1) 0;
    font-size: inherit;
  }
  .decide .selection {
    margin: var(--space-1) 0;
    padding: 0;
    font-size: var(--text-sm);
    list-style: none;
  }
  .decide .answer {
    display: block;
    font-size: var(--text-md);
  }
  .decide .caution {
    padding: var(--space-1) var(--space-2);
    font-size: var(--text-sm);
    background: var(--aside-soft);
    border-radius: var(--radius-control);
  }
  .decide .hold-warning {
    margin-block: var(--space-1) var(--space-2);
  }
  .decide .alternatives {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--space-2);
    & button {
      flex: 1 1 16rem;
      margin-block-start: var(--space-2);
      font-weight: 600;
    }
  }
  .decide fieldset {
    min-width: 0;
    margin: var(--space-2) 0 0;
    padding: 0;
    border: 0;
  }
  .decide legend {
    padding: 0;
    font-weight: 600;
  }
  .decide .answers {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(15rem, 1fr));
    gap: var(--space-1) var(--space-3);
    align-items: start;
  }
  .decide .pace {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-6);
    align-items: center;
    margin-block: var(--space-2) var(--space-1);
  }
  .decide .setting {
    display: flex;
    flex: auto;
    gap: var(--space-2);
    align-items: center;
    font-weight: 600;
  }
  .decide .setting .segments {
    flex: 1;
    flex-wrap: nowrap;
    font-weight: 400;
  }
  .decide input[type] {
    accent-color: var(--hand);
    scroll-margin: 0;
  }
  .decide small {
    display: block;
    font-size: var(--text-sm);
    color: var(--ink-soft);
  }
  .decide > small {
    margin-block-start: var(--space-2);
    color: var(--ink);
  }
  .decide .confirmation {
    position: sticky;
    bottom: 0;
    margin-block-start: var(--space-2);
    padding-block-end: var(--space-3);
    background: var(--card);
    border-block-start: 1px solid var(--line);
  }
  /* Room for its longest text, so that an answer moves nothing. */
  .decide #missing {
    min-height: 2lh;
    margin: 0;
    font-size: var(--text-sm);
    white-space: pre-line;
    align-content: center;
  }
  .decide:not(:has(fieldset)) #missing {
    min-height: var(--space-2);
  }
  .decide .buttons {
    flex-wrap: nowrap;
    margin: 0;
  }
  .decide [data-action='confirm'] {
    flex: 1;
    padding-inline: var(--space-1);
    font-weight: 600;
  }
  @media (width < 600px) {
    dialog.decide {
      padding-inline: var(--space-3);
    }
    .decide .setting {
      font-size: var(--text-sm);
    }
    .decide .answers:has([value='resume']) {
      grid-template-columns: 1fr 1fr;
    }
  }
  @media (width >= 600px) and (height < 520px) {
    dialog.decide {
      width: 52rem;
    }
    .decide .confirmation {
      display: grid;
      grid-template-columns: 1fr 1fr;
      gap: var(--space-2);
      padding-block: var(--space-1);
    }
  }
`;

/** What the learner has chosen in a dialog so far. */
export interface Choices {
  effect?: Claim | undefined;
  recovery?: 'restart' | 'resume';
  isCanary?: boolean;
  rate?: number | undefined;
  hold?: HoldCause;
  archive?: ArchiveReason[];
}

export interface DialogState {
  name: DialogName;
  choices: Choices;
  choose(change: Choices): void;
  onClose(): void;
}

export interface Alternative {
  name: string;
  label: string;
  action: Action;
}

export interface DialogContent {
  title: string;
  body: unknown;
  confirm: string;
  /** The action, or a sentence that says what prevents it. */
  action: Action | string;
  /** Replaces that sentence once the action is possible. */
  note?: string;
  /** Whether to confirm is the test, or the course teaches against it, so no button is highlighted. */
  isUnadvised?: boolean;
  /** What else the learner can do from here. */
  alternatives?: Alternative[];
  /** How many messages the action leaves on hold, if the dialog is to warn of them. */
  onHold?: number;
  /** The warning offers this in place of the way back. */
  firstOffer?: Alternative | undefined;
}

/** Each answer is a label and an explanation. None is chosen at first. */
export function question<Answer extends string>(
  type: 'radio' | 'checkbox',
  legend: string,
  answers: Partial<Record<Answer, readonly string[]>>,
  choose: (answer: Answer, isChecked: boolean) => void,
): TemplateResult {
  const option = (answer: Answer) =>
    html`<label class="check">
      <input type=${type} name=${legend} value=${answer} @change=${({ target }: Event) => choose(answer, (target as HTMLInputElement).checked)} />
      <span>${answers[answer]?.[0]}<small>${answers[answer]?.[1]}</small></span>
    </label>`;
  return html`<fieldset><legend>${legend}</legend><div class="answers">${(Object.keys(answers) as Answer[]).map(option)}</div></fieldset>`;
}

export function setting<Value>(
  legend: string,
  values: readonly Value[],
  chosen: Value,
  label: (value: Value) => string,
  choose: (value: Value) => void,
): TemplateResult {
  const options = values.map((value) => ({ label: label(value), isOn: value === chosen, select: () => choose(value) }));
  return html`<div class="setting"><span aria-hidden="true">${legend}</span>${segments('radio', legend, options)}</div>`;
}

/** Undefined if there is nothing to ask, or the service is down. */
export function lookupButton(
  name: string,
  label: string,
  { groups, lookup }: LookupOffer,
  { words }: ConsoleContext,
): Alternative | undefined {
  return lookup ? { name, label: `${label} (${words.lookUp.cost(...lookup)})`, action: { type: 'look_up', groups } } : undefined;
}

/** Says that a rate above the provider's limit has failed, once one has. */
export const failedRateNote = ({ screen: { failed_rate, provider }, words }: ConsoleContext): unknown =>
  failed_rate ? html`<p class="caution failed-rate">${words.redrive.failedRate(failed_rate, provider.rate_limit)}</p>` : nothing;
