// Learners who share a browser, in the scorm-again runtime: each gets only their own grade and drafts.
import { folders } from '../../../web/build/labs.ts';
import { scormSets } from '../../../web/src/site/scorm/sets.ts';
import storedCodes from '../../stored/completion-codes/1/every-exercise.json' with { type: 'json' };
import { expect, test } from '../elsewhere.ts';
import { completionCodes, expectSolved, noteReason, solveFirstContact } from '../exercise.ts';
import { recordIn, serveCourse, versions } from '../lms.ts';

const score = (solved: number): number => Math.round((100 * solved) / (folders.levels.levels ?? 0));

for (const scorm of versions) {
  test(`SCORM ${scorm.version}: every set resumes from stored codes, a pass stays, and the time is reported`, async ({
    page,
    elsewhere,
  }) => {
    const launch = await serveCourse(page, elsewhere, scorm);
    const record = () => recordIn(page);
    for (const set of scormSets) {
      const codes = storedCodes[set as keyof typeof storedCodes].slice(0, 2);
      await launch('learner-a', codes.join('\n'), { parameters: `?lab=${set}` });
      await expect.poll(record, set).toMatchObject(scorm.grade(Math.round((100 * codes.length) / (folders[set].levels ?? 0))));
      expect((await record()).suspend_data.split('\n').sort()).toEqual(codes.sort());
    }
    await page.clock.install();
    await solveFirstContact(await launch('learner-a', '', { record: scorm.passed }));
    await expect.poll(record).toMatchObject({ ...scorm.passed, suspend_data: completionCodes[0] });
    await page.clock.fastForward('01:02:03');
    await page.locator('iframe').evaluate((frame) => frame.setAttribute('src', 'about:blank'));
    await expect.poll(record).toMatchObject(scorm.afterAnHour);
    expect(elsewhere.said.filter((line) => !line.includes('GL Driver Message'))).toEqual([]);
  });

  test(`SCORM ${scorm.version}: a grade counts only the learner's own codes`, async ({ page, elsewhere }) => {
    const launch = await serveCourse(page, elsewhere, scorm);
    const record = () => recordIn(page);
    const allCodes = completionCodes.join('\n');
    await launch('learner-a', allCodes);
    await expect.poll(record).toMatchObject(scorm.grade(score(completionCodes.length)));

    const second = await launch('learner-b');
    await expect.poll(record).toMatchObject({ ...scorm.unscored, suspend_data: '' });
    await solveFirstContact(second);
    await expect.poll(record).toMatchObject(scorm.grade(score(1)));
    expect(await page.evaluate(() => Object.keys(localStorage))).not.toContain('dlq-lab-levels');

    await test.step('codes left in the browser by the site or an earlier package do not count', async () => {
      await page.evaluate((codes) => localStorage.setItem('dlq-lab-levels', codes), allCodes);
      await expectSolved(await launch('learner-b', (await record()).suspend_data), 1);
      await expect.poll(record).toMatchObject(scorm.grade(score(1)));
    });
    await test.step('a new attempt by the same learner starts without a score', async () => {
      await launch('learner-a');
      await expect.poll(record).toMatchObject(scorm.unscored);
    });
    expect(elsewhere.said).toEqual([]);
  });

  test(`SCORM ${scorm.version}: a draft note is shown only to its author`, async ({ page, elsewhere }) => {
    const launch = await serveCourse(page, elsewhere, scorm);
    const draft = async (id: string) => {
      const sco = await launch(id);
      await sco.locator('dlq-lab').evaluate((lab) => lab.setAttribute('level', 'hold-note'));
      return noteReason(sco);
    };
    // An empty ID is an LMS that does not identify its learners.
    for (const id of ['learner-a', 'learner-b', '', '']) {
      const field = await draft(id);
      await expect(field).toHaveValue('');
      await field.selectOption(id === 'learner-a' ? 'expired' : 'unfixed');
    }
    await expect(await draft('learner-a')).toHaveValue('expired');
  });
}
