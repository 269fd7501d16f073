// The browser's stored backup of a SCORM learner's codes restores a save that the LMS lost.
import type { Page } from '@playwright/test';
import { scormWords } from '../../../web/src/site/scorm/texts.ts';
import { type Elsewhere, expect, test } from '../elsewhere.ts';
import { expectSolved } from '../exercise.ts';
import { type Scorm, serveCourse, versions } from '../lms.ts';
import { scoreOf, serveMoodle } from '../moodle.ts';
import { restore } from '../stored-links.ts';
import { readJsonSample, type StorageEntries } from '../stored-samples.ts';

/** Two exercises were solved, and the LMS has only the first. */
interface LostSave {
  /** The SCORM version. */
  version: string;
  /** The score with both exercises. */
  score: string;
  suspend_data: string;
  lost_suspend_data: string;
  localStorage: StorageEntries;
  /** The note in the player's history entry. Version 1 has none. */
  historyState?: object;
}

interface Row {
  file: string;
  title: string;
  check(page: Page, elsewhere: Elsewhere, scorm: Scorm, sample: LostSave): Promise<void>;
}

const BACKUPS: Row[] = [
  {
    file: 'scorm-backup/1/lost-save.json',
    title: 'a version 1 backup restores a lost save to the record with its marker',
    async check(page, elsewhere, scorm, sample) {
      const launch = await serveCourse(page, elsewhere, scorm, 'levels');
      await launch('learner-b');
      await restore(page, sample.localStorage);
      await launch('learner-a', sample.suspend_data);
      await expect
        .poll(() => page.evaluate('lms.renderCMIToJSONObject().cmi'))
        .toMatchObject({ ...scorm.grade(Number(sample.score)), suspend_data: sample.lost_suspend_data });

      await test.step('its code that the record had is no longer offered elsewhere, and the lost one still is', async () => {
        await expect((await launch('learner-a')).locator('.offer')).toContainText(scormWords.en.offer.question(1));
      });
    },
  },
  {
    file: 'scorm-backup/2/lost-save.json',
    title: 'a version 2 backup and its history note restore their work',
    async check(page, elsewhere, scorm, sample) {
      const { sco, launch, exit } = await serveMoodle(page, elsewhere, scorm);
      await launch({});
      await page.evaluate((state) => history.replaceState(state, ''), sample.historyState);
      await exit();
      await restore(page, sample.localStorage);
      await page.goBack();
      await expectSolved(sco, 2);

      await exit();
      await restore(page, sample.localStorage);
      await launch({ suspend_data: sample.suspend_data });
      const record = await exit();
      expect([scoreOf(record), record.suspend_data]).toEqual([sample.score, sample.lost_suspend_data]);
    },
  },
];

test.use({ isNew: true });

for (const { file, title, check } of BACKUPS) {
  for (const scorm of versions) {
    test(`SCORM ${scorm.version}: ${title}`, async ({ page, elsewhere }) => {
      const sample = readJsonSample<LostSave[]>(file).find(({ version }) => version === scorm.version) as LostSave;
      await check(page, elsewhere, scorm, sample);
    });
  }
}
