// Answers the questions of a drill from what their card shows, in either language. It never asks the core.
import type { Locator, Page } from '@playwright/test';
import { expect } from './lab.ts';

type Scope = Pick<Page, 'locator'>;
type Operate = (control: Locator) => Promise<void>;

/** The keyboard is not subject to the guard against double taps, which a quick script would trip. */
const pressEnter: Operate = (control) => control.press('Enter');

const NOT_DONE = /not done|ยังไม่/;
const UNWANTED = /cancelled|support|ยกเลิก|ถอน|เจ้าหน้าที่/;

/** Presses actions and answers by name. Each waits until the previous answer has played. */
export async function answer(scope: Scope, names: string[], operate: Operate = pressEnter): Promise<void> {
  for (const name of names) {
    await operate(scope.locator(`[data-action=${name}], [data-option=${name}]`));
    await expect(scope.locator('.dock.pending')).toHaveCount(0);
  }
}

async function isCovered(scope: Scope): Promise<boolean> {
  const [bar, span] = [await scope.locator('.calls').boundingBox(), await scope.locator('.covered').boundingBox()];
  return Boolean(bar && span && bar.x + bar.width <= span.x + span.width && bar.y < span.y + span.height);
}

const textOf = async (scope: Scope, selector: string): Promise<string> =>
  (await scope.locator(selector).allTextContents()).join(' ').replaceAll('\u2060', '');

/** Whether the key line gives an age below the hours for which keys are kept. */
async function isKeyKept(scope: Scope): Promise<boolean> {
  const line = await textOf(scope, '[data-fact=key]');
  const hours = [...line.matchAll(/(\d+) (?:h\b|ชม)/g)].map(([, number]) => Number(number));
  const [age = 0, kept = 0] = hours.length === 1 ? [0, ...hours] : hours;
  return age < kept && !(await textOf(scope, '.excerpt')).includes('fallback');
}

/** What the open pile's card says about its work. */
async function needOf(scope: Scope): Promise<'send' | 'nothing' | 'evidence'> {
  const has = async (selector: string): Promise<boolean> => (await scope.locator(selector).count()) > 0;
  if (UNWANTED.test(await textOf(scope, '[data-fact=database]')) || (await has('[data-failure=after_call]'))) return 'nothing';
  if (await has('[data-failure=before_call]')) return 'send';
  const finding = await textOf(scope, '[data-fact=lookup] b:not(.problem), [data-fact=report] b');
  if (/\d/.test(finding)) return NOT_DONE.test(finding) ? 'send' : 'nothing';
  return ((await has('.covered')) && (await isCovered(scope))) || (await isKeyKept(scope)) ? 'send' : 'evidence';
}

const ANSWERS = { send: ['canary', 'redrive', 'resume', 'archive'], nothing: ['archive'], evidence: ['look_up', 'hold'] };

/** The name of the button that a careful reader presses next; undefined at an ending. */
export async function rightAnswer(scope: Scope): Promise<string | undefined> {
  await expect(scope.locator('.quiz')).toBeVisible();
  const buttons = await scope
    .locator('.dock :is([data-action], [data-option])')
    .evaluateAll((all) => all.map(({ dataset }) => dataset['action'] ?? dataset['option']));
  if (buttons.includes('retry') || (await scope.locator('.quiz-ending').count()) > 0) return undefined;
  const only = ['start', 'next-question', 'get-evidence', 'redrive-part', 'fix_first'].find((name) => buttons.includes(name));
  if (only) return only;
  if (!buttons.includes('deploy-0')) return ANSWERS[await needOf(scope)].find((name) => buttons.includes(name));
  const [, field = ''] = /: '?(\w+)/.exec(await scope.locator('.excerpt p').last().innerText()) ?? [];
  const [named] = await scope.locator('[data-option]').filter({ hasText: field }).all();
  return (await named?.getAttribute('data-option')) ?? 'deploy_fix';
}

/** Gives the right answers up to the ending, or up to the first button named `until`. Returns what it pressed. */
export async function passQuiz(scope: Scope, { until = '', operate = pressEnter } = {}): Promise<string[]> {
  const pressed: string[] = [];
  for (let name = await rightAnswer(scope); name && name !== until; name = await rightAnswer(scope)) {
    await answer(scope, [name], operate);
    pressed.push(name);
  }
  return pressed;
}

/** Redrives the group that needs a lookup, which duplicates some of its work. */
export async function failQuiz(scope: Scope, operate = pressEnter): Promise<void> {
  await passQuiz(scope, { until: 'look_up', operate });
  await answer(scope, [(await scope.locator('[data-option=resume]').count()) > 0 ? 'resume' : 'redrive'], operate);
}

/** For a test of the console: a run that could be shown as questions opens in them. */
export async function ensureConsole(scope: Scope): Promise<void> {
  await expect(scope.locator('.drill')).toBeVisible();
  if ((await scope.locator('.quiz').count()) > 0) await openConsole(scope);
}

/** Leaves the questions for the console. On a phone, the site has that button under More. */
export async function openConsole(scope: Scope): Promise<void> {
  const button = scope.locator('[data-action=open-console]');
  await expect(button).toBeAttached();
  if (await button.isHidden()) await scope.locator('.stop-bar [data-action=more]').click();
  await button.press('Enter');
  await expect(scope.locator('.workspace, .scene').first()).toBeVisible();
}
