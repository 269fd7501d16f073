// Handing in on a shared computer and from an embedded exercise, and what the teacher then assigns.
import { expect, test } from '@playwright/test';
import { manifests } from '../../../web/build/manifests.ts';
import { storageKeys } from '../../../web/src/core/storage.ts';
import { words as marks } from '../../../web/src/site/hand-in/words.en.ts';
import { words as transfer } from '../../../web/src/site/transfer/words.en.ts';
import { words as gradebook } from '../../../web/src/teach/gradebook/words.en.ts';
import { words } from '../../../web/src/ui/hand-in-form/words.en.ts';
import { words as levels } from '../../../web/src/ui/text/levels.en.ts';
import storedCodes from '../../stored/completion-codes/1/every-exercise.json' with { type: 'json' };
import ownExercise from '../../stored/links/exercise/1/week-3.json' with { type: 'json' };
import { faults } from '../axe.ts';
import { forward, openHandIn } from '../exercise.ts';
import { Lab } from '../lab.ts';
import { step } from '../solvers/dlq.ts';
import { windows } from '../stop-window.ts';
import { open, restore } from '../stored-links.ts';

/** Its checksum is right, but its one step solves nothing. */
const UNSOLVED = 'dlq1.custom-week-3-36acf4cb280a.1.c..IhYiOSg';
const LAST_TICK = storedCodes.levels.find((code) => code.includes('.last-tick.')) ?? '';

/** Every key, for a learner without a course platform and for one with. */
function everyKey(learner: string | undefined): string[] {
  const { customExercise, learnerPreferences, note, scormBackup, ...others } = storageKeys;
  const own = Object.values(others).flatMap((key) => (typeof key === 'function' ? [key(learner)] : learner ? [] : [key]));
  const sets = Object.values(manifests).flatMap(({ storageKey }) => storageKey ?? []);
  return [
    ...own,
    note('hold-note', learner),
    ...(learner ? [learnerPreferences(learner), scormBackup(learner, 'levels')] : [customExercise('custom-a-1'), ...sets]),
  ];
}

test('Next student clears every key of both storages, except those that it deliberately keeps', async ({ page }) => {
  const kept = [
    storageKeys.preferences,
    storageKeys.ownExercises,
    storageKeys.exerciseDraft,
    storageKeys.assigned,
    storageKeys.excludedExercises,
    storageKeys.student,
    ...everyKey('a'),
    'another-site',
  ];
  await page.goto('./practice.html?lang=en#codes');
  const fill = (keys: string[]) => {
    for (const key of keys) for (const storage of [localStorage, sessionStorage]) storage.setItem(key, 'x=1');
  };
  await page.evaluate(fill, [...everyKey(undefined), ...kept]);
  const stored = () => page.evaluate(() => [localStorage, sessionStorage].map((storage) => Object.keys(storage).sort()));
  const before = await stored();
  await page.getByRole('button', { name: words.nextStudent }).click();
  await expect(page.getByText(words.clearTitle)).toBeFocused();
  expect(await faults(page)).toEqual([]);
  expect(await stored()).toEqual(before);
  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: words.clear }).click()]);
  expect(await stored()).toEqual([kept.toSorted(), kept.toSorted()]);
});

test('another ID than last time asks whose work it is, and hands in nothing before the answer', async ({ page }) => {
  await page.goto('./practice.html?lang=en#codes');
  await page.evaluate((entries) => void Object.assign(localStorage, entries), {
    'dlq-lab-levels': LAST_TICK,
    [storageKeys.handIn]: 'name=Malee&id=6501',
  });
  await page.reload();
  await page.getByLabel(words.student.id).fill('6502');
  await page.getByRole('button', { name: marks.copy, exact: true }).click();
  await expect(page.getByText(words.whose('Malee 6501'))).toBeFocused();
  await expect(page.getByLabel(words.field)).toHaveCount(0);
  await page.getByRole('button', { name: words.theirs }).click();
  await expect(page.getByRole('button', { name: words.clear })).toBeVisible();
});

test('an embedded exercise shows that it is solved, and its hand-in is graded for chapter 1', async ({ page }) => {
  await page.goto(`./embed.html?lab=levels&level=last-tick&compact&lang=en&solved=${LAST_TICK}`);
  await expect(page.getByText(levels.alreadySolved)).toBeVisible();
  await openHandIn(page);
  await page.getByLabel(words.student.name, { exact: true }).fill('Malee');
  await page.getByLabel(words.student.id).fill('6501');
  await page.keyboard.press('Enter');
  const lines = await page.getByLabel(words.field).inputValue();
  expect(await faults(page)).toEqual([]);

  await page.goto('./teach.html?lang=en#codes');
  await page.getByRole('textbox', { name: gradebook.field }).fill(lines);
  await page.getByRole('button', { name: gradebook.grade, exact: true }).click();
  await expect(page.locator('thead .total small')).toHaveText('/ 7');
  await page.getByRole('combobox', { name: gradebook.assign.label }).selectOption({ index: 1 });
  await expect(page.locator('thead .total small')).toHaveText('/ 4');
  await expect(page.getByRole('row', { name: 'Malee' }).getByRole('cell').first()).toHaveText('1');
});

test('a compact exercise that `level` names offers no way to another exercise', async ({ page }) => {
  await page.goto('./embed.html?lab=levels&level=first-contact&compact&lang=en');
  const title = await page.getByRole('heading').first().innerText();
  await page.locator('[data-action=receive_cycle]').click();
  await expect(forward(page)).toHaveAttribute('data-action', 'open-hand-in');
  await page.locator('[data-action=reset]').click();
  await expect(page.getByText(levels.alreadySolved)).toBeVisible();
  await expect(page.getByRole('heading').first()).toHaveText(title);
});

test('an embedded editor opens the task that `level` names, and offers no Python without the runtime', async ({ page }) => {
  await page.goto('./embed.html?lab=code&level=inbox&lang=en');
  await expect(page.locator('select.picker')).toHaveValue('inbox');
  await expect(page.getByRole('radio', { name: 'Python' })).toHaveCount(0);
});

test('a teacher’s own exercise is the headline of the hand-in, and counts once', async ({ page }) => {
  const { code } = ownExercise;
  const key = storageKeys.customExercise(code.split('.')[1] ?? '');
  const showWith = async (entries: object) => {
    await page.evaluate((all) => void Object.assign(localStorage, all), entries);
    await open(page, ownExercise.link);
    await open(page, 'practice.html#codes');
  };
  await page.goto('./practice.html?lang=en#codes');
  await showWith({ [key]: code });
  await expect(page.locator('.total')).toHaveText('✓ You solved 1 exercise that your teacher wrote.');
  // An import keeps a second code beside the first.
  await showWith({ [key]: `${code.replace('~k', '~k~k')}\n${code}`, 'dlq-lab-levels': LAST_TICK });
  await expect(page.locator('.total b')).toHaveText(['✓ You solved 1 exercise that your teacher wrote.', marks.total(1, 7)]);
});

test('an imported code of a teacher’s exercise is called solved only once that exercise has verified it', async ({ page }) => {
  const importAndOpenExercise = async (code: string) => {
    await open(page, `practice.html#1.progress.${code}`);
    await page.getByRole('button', { name: transfer.add }).first().click();
    await expect(page.locator('#codes').getByRole('status')).toContainText(transfer.pending(1));
    await expect(page.locator('.total')).toContainText(marks.total(0, 7));
    await open(page, ownExercise.link);
    await open(page, 'practice.html#codes');
  };
  await importAndOpenExercise(UNSOLVED);
  await expect(page.locator('.total')).toContainText(marks.total(0, 7));
  await importAndOpenExercise(ownExercise.code);
  await expect(page.locator('.total')).toHaveText(`✓ ${marks.teachersOwn(1)}`);
  await expect(page.locator('.other-solved')).toHaveCount(0);
});

test('a stored code that solves nothing is not called solved, before or after its exercise is opened', async ({ page }) => {
  await open(page, 'practice.html#codes');
  await restore(page, { [storageKeys.customExercise(UNSOLVED.split('.')[1] ?? '')]: UNSOLVED });
  await open(page, 'practice.html#codes');
  await expect(page.locator('.total')).toContainText(marks.total(0, 7));
  await open(page, ownExercise.link);
  await open(page, 'practice.html#codes');
  await expect(page.locator('.total')).toContainText(marks.total(0, 7));
});

test('solving a teacher’s exercise makes it the headline at once', async ({ page }) => {
  await open(page, ownExercise.link);
  for (const one of ['s1-2', 'a', 'f', 'd', 'k']) await step(new Lab(page, 'en'), one);
  await expect(page.locator('.hand-in summary')).toBeAttached();
  await open(page, 'practice.html#codes');
  await expect(page.locator('.total')).toHaveText(`✓ ${marks.teachersOwn(1)}`);
});

for (const isStored of [true, false]) {
  test(`on a phone, Hand in is the main button of a teacher’s solved exercise, whose code is ${isStored ? '' : 'not '}stored`, async ({
    page,
  }) => {
    await page.setViewportSize(windows.phone);
    if (!isStored) await page.addInitScript('Storage.prototype.setItem = () => { throw new Error("full"); }');
    await open(page, ownExercise.link);
    for (const one of ['s1-2', 'a', 'f', 'd', 'k']) await step(new Lab(page, 'en'), one);
    await expect(forward(page)).toHaveText(levels.handIn);
    await expect(forward(page)).toBeInViewport({ ratio: 1 });
    await forward(page).click();
    await expect(page.getByLabel(words.student.name)).toBeInViewport({ ratio: 1 });
    await page.getByLabel(words.student.name).fill('Malee');
    await page.getByLabel(words.student.id).fill('6501');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('textbox', { name: words.field })).toHaveValue(/^dlqh1\./);
  });
}
