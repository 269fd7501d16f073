// A generated learner who presses whatever the main lab offers. It reads only the page and its storage, and shares no code with the lab.
import type { Page } from '@playwright/test';

/** The six cases in order: the name under which each answer is stored, and the picker's value. */
const CASES = {
  dead_letter: 'story',
  known_effect: 'story4',
  no_effect: 'story-no-effect',
  age: 'story5',
  body: 'story7',
  final: 'story9',
};

export interface Seen {
  /** The picker's value. */
  entry: string;
  /** The stored first answers. */
  answers: Record<string, string>;
  /** The picker's value of the first case without an answer. */
  unfinished: string | undefined;
  /** The entries that the picker offers, if it can be used. */
  offered: string[];
  hasDialog: boolean;
  /** The latest result can be read. */
  hasResult: boolean;
  /** A button that is labelled as the way to the cases is on the page. */
  hasButtonToCases: boolean;
}

export interface Press {
  description: string;
  isForward: boolean;
  isReset: boolean;
  isGateControl: boolean;
}

/** Runs in the page. Without `choice`, it only looks. Each number of a choice is from 0 to 1. */
function lookOrPress([cases, choice]: [typeof CASES, { isEager: boolean; control: number; value: number }?]): Seen | Press {
  const trees: ParentNode[] = [document];
  for (const tree of trees) trees.push(...[...tree.querySelectorAll('*')].flatMap((it) => it.shadowRoot ?? []));
  const all = (selector: string) => trees.flatMap((tree) => [...tree.querySelectorAll<HTMLElement>(selector)]);
  const [dialog] = all('dialog[open]');
  const isUsable = (it: HTMLElement) =>
    it.checkVisibility({ visibilityProperty: true }) &&
    !it.matches(':disabled, [aria-disabled=true]') &&
    getComputedStyle(it).pointerEvents !== 'none';
  const oneOf = <Item>(items: Item[], at: number) => items[Math.floor(at * items.length)] as Item;
  if (!choice) {
    const [picker] = all('.stop-bar .picker').filter(isUsable) as HTMLSelectElement[];
    const stored = [...new URLSearchParams(localStorage.getItem('dlq-lab-tour') ?? '')];
    const answers = Object.fromEntries(stored.filter(([name]) => name !== 'version' && name !== 'complete'));
    const [result] = all('.dock .banner');
    return {
      entry: picker?.value ?? '',
      answers,
      unfinished: Object.entries(cases).find(([name]) => !(name in answers))?.[1],
      offered: [...(picker?.options ?? [])].map(({ value }) => value),
      hasDialog: dialog !== undefined,
      hasResult: Boolean(result?.textContent.trim() && result.checkVisibility({ opacityProperty: true })),
      hasButtonToCases: all('button').some((it) => isUsable(it) && /^(Cases|กรณีศึกษา)$/.test(it.textContent.replaceAll('\u2060', ''))),
    };
  }
  const kinds = 'button, summary, select, input:is([type=radio], [type=checkbox], [type=range])';
  // The next stop is another page, which has its own tests.
  const isInLab = (it: HTMLElement) => isUsable(it) && !it.matches('[data-action=next-page], [data-action=resume]');
  const controls = (dialog ? [...dialog.querySelectorAll<HTMLElement>(kinds)] : all(kinds)).filter(isInLab);
  const inviting = controls.filter((it) => it.matches('[data-forward], [data-option], .option'));
  const control = oneOf(choice.isEager && inviting.length > 0 ? inviting : controls, choice.control);
  const press = {
    description: `${control.localName} ${control.dataset['action'] ?? (control.ariaLabel ?? control.textContent).trim().slice(0, 30)}`,
    isForward: control.matches('[data-forward]'),
    isReset: control.matches('[data-action=reset]'),
    isGateControl: control.closest('.gate') !== null,
  };
  const change = (field: HTMLSelectElement | HTMLInputElement, value: string): void => {
    field.value = value;
    press.description += ` = ${value}`;
    for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true, composed: type === 'input' }));
  };
  if (control instanceof HTMLSelectElement) {
    const options = [...control.options].filter(({ disabled }) => !disabled);
    change(control, oneOf(options, choice.value).value);
  } else if (control instanceof HTMLInputElement && control.type === 'range') {
    change(control, String(Math.round(choice.value * Number(control.max))));
  } else control.click();
  return press;
}

export const look = (page: Page): Promise<Seen> => page.evaluate(lookOrPress, [CASES] as [typeof CASES]) as Promise<Seen>;

/** Half of the presses are on a forward button or an option, so that the learner gets somewhere. */
export const pressAnything = (page: Page, random: () => number): Promise<Press> =>
  page.evaluate(lookOrPress, [CASES, { isEager: random() < 0.5, control: random(), value: random() }] as Parameters<
    typeof lookOrPress
  >[0]) as Promise<Press>;
