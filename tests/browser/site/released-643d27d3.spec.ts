// The browser storage and the SCORM data of release 643d27d3 open with the same facts.
import { scormWords } from '../../../web/src/site/scorm/texts.ts';
import scorm from '../../released/643d27d3/scorm.json' with { type: 'json' };
import stored from '../../released/643d27d3/storage.json' with { type: 'json' };
import { expect, test } from '../elsewhere.ts';
import { serveCourse, versions } from '../lms.ts';
import { open, restore } from '../released-links.ts';

test.use({ isNew: true });

test('the cases’ answers of 643d27d3 keep the first fix and each first choice', async ({ page }) => {
  await open(page, 'tools.html');
  await restore(page, stored.localStorage);
  await open(page, 'index.html#story-recap');
  const grades = await page.locator('.recap button').evaluateAll((all) => all.map((it) => it.ariaLabel?.replace(/.*\(|\)/g, '')));
  expect(grades).toEqual(['wrong fix', 'correct', 'needless hold', 'not answered', 'not answered', 'not answered']);
});

for (const runtime of versions) {
  test(`the SCORM ${runtime.version} backup of 643d27d3 restores a lost save to the record with its marker`, async ({
    page,
    elsewhere,
  }) => {
    const sample = scorm.find(({ version }) => version === runtime.version) as (typeof scorm)[number];
    const launch = await serveCourse(page, elsewhere, runtime, 'levels');
    await launch('learner-b');
    await restore(page, sample.localStorage);
    await launch('learner-a', sample.suspend_data);
    await expect
      .poll(() => page.evaluate('lms.renderCMIToJSONObject().cmi'))
      .toMatchObject({ ...runtime.grade(Number(sample.score)), suspend_data: sample.lost_suspend_data });

    await test.step('its code that the record had is no longer offered elsewhere, and the lost one still is', async () => {
      await expect((await launch('learner-a')).locator('.offer')).toContainText(scormWords.en.offer.question(1));
    });
  });
}
