// Back, reloads and new attempts in one browser, with a player like Moodle's.
import type { FrameLocator } from '@playwright/test';
import { scormWords } from '../../../web/src/site/scorm/texts.ts';
import { expect, test } from '../elsewhere.ts';
import { completionCodes, expectSolved, pick, solveFirstContact, solvePassingFault } from '../exercise.ts';
import { type Scorm, versions } from '../lms.ts';
import { scoreOf, serveMoodle } from '../moodle.ts';

async function solveSecond(sco: FrameLocator): Promise<void> {
  await pick(sco, 'passing-fault');
  await solvePassingFault(sco);
}

async function expectNoWork(sco: FrameLocator): Promise<void> {
  await expect(sco.locator('.notices')).toContainText(scormWords.en.score(0));
  await expectSolved(sco, 0);
}

for (const scorm of versions) {
  test(`SCORM ${scorm.version}: the cached page of a first sitting adds to that record, and a new attempt gets none of it`, async ({
    page,
    elsewhere,
  }) => {
    const { sco, launch, publish, exit } = await serveMoodle(page, elsewhere, scorm);
    await launch({});
    await solveFirstContact(sco);
    const first = await exit();
    expect(scoreOf(first)).toBe('8');

    // Another device adds an exercise, which this browser sees at its next launch.
    await launch({ suspend_data: `${completionCodes[2]}\n${first.suspend_data}` });
    const second = await exit();
    expect(scoreOf(second)).toBe('15');

    await test.step('a new attempt is offered nothing', async () => {
      await launch({});
      await expectNoWork(sco);
      await expect(sco.locator('.offer')).toHaveCount(0);
    });
    await test.step('the cached page has the work, and commits only once there is more', async () => {
      await exit();
      // After this call has returned, because the navigation ends it.
      await page.evaluate(() => void setTimeout(() => history.go(-5)));
      await expect(page).toHaveURL(/player\?1$/);
      await expect(sco.locator('.notices')).toHaveText(scormWords.en.score(15));
      await expectSolved(sco, 2);
      expect(await exit()).toEqual({});
      await page.goBack();
      await expectSolved(sco, 2);
      await solveSecond(sco);
      await expect(sco.locator('.notices')).toHaveText(`${scormWords.en.saved} ${scormWords.en.score(23)}`);
      const third = await exit();
      expect([scoreOf(third), third.suspend_data?.split('\n').sort()]).toEqual([
        '23',
        [...completionCodes.slice(0, 3), first.suspend_data?.split('\n')[1]].sort(),
      ]);
    });
    await test.step('a reload gets the current record, which may be that of a new attempt', async () => {
      await page.goBack();
      await expectSolved(sco, 3);
      publish({});
      await page.reload();
      await expectNoWork(sco);
    });
    expect(elsewhere.said).toEqual([]);
  });
}

const [scorm12] = versions as [Scorm];

test('Back to a player that is not cached gives a new attempt only an offer, and another learner nothing', async ({ page, elsewhere }) => {
  const { sco, launch, publish, exit } = await serveMoodle(page, elsewhere, scorm12, 'no-store');
  await launch({});
  await solveFirstContact(sco);
  for (const learner of ['learner-a', 'learner-b']) {
    await exit();
    publish({}, learner);
    await page.goBack();
    await expectNoWork(sco);
    await expect(sco.locator('.offer')).toHaveCount(learner === 'learner-a' ? 1 : 0);
  }
});
