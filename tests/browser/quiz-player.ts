// Answers the questions of stops 1.2 and 1.4 from what their card shows, in either language. It never asks the core.
import type { Locator, Page } from '@playwright/test';
import { expect } from './lab.ts';

type Scope = Pick<Page, 'locator'>;
type Operate = (control: Locator) => Promise<void>;

/** The keyboard is not subject to the guard against double taps, which a quick script would trip. */
const pressEnter: Operate = (control) => control.press('Enter');

const NOT_DONE = /not done|ยังไม่/;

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

/** The name of the button that a careful reader presses next; undefined at an ending. */
export async function rightAnswer(scope: Scope): Promise<string | undefined> {
  const has = async (selector: string): Promise<boolean> => (await scope.locator(selector).count()) > 0;
  await expect(scope.locator('.quiz')).toBeVisible();
  if (await has('.quiz-ending, [data-action=retry]')) return undefined;
  for (const name of ['start', 'next-question']) if (await has(`[data-action=${name}]`)) return name;
  if (await has('[data-option=undone-part]')) return 'undone-part';
  if (await has('[data-option=deploy-0]')) {
    const [, field = ''] = /: '?(\w+)/.exec(await scope.locator('.excerpt p').last().innerText()) ?? [];
    return (await scope.locator('[data-option]').filter({ hasText: field }).getAttribute('data-option')) ?? undefined;
  }
  if (await has('[data-failure=before_call]')) return 'redrive';
  const [finding] = (await scope.locator('.fact b').allInnerTexts()).filter((text) => /\d/.test(text));
  if (finding) return NOT_DONE.test(finding.replaceAll('\u2060', '')) ? 'redrive' : 'archive';
  return (await has('.covered')) && (await isCovered(scope)) ? 'redrive' : 'look_up';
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
export async function failQuiz(scope: Scope): Promise<void> {
  await passQuiz(scope, { until: 'look_up' });
  await answer(scope, ['redrive']);
}

/** Leaves the questions for the console. On a phone, the site has that button under More. */
export async function openConsole(scope: Scope): Promise<void> {
  const button = scope.locator('[data-action=open-console]');
  await expect(button).toBeAttached();
  if (await button.isHidden()) await scope.locator('.stop-bar [data-action=more]').click();
  await button.press('Enter');
  await expect(scope.locator('.workspace, .scene').first()).toBeVisible();
}
