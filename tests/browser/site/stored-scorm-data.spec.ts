// The data that a SCORM package stored in an LMS gives the same score, and the learner's unfinished work resumes.
import type { FrameLocator } from '@playwright/test';
import { words as cases } from '../../../web/src/labs/triage-cases/words.en.ts';
import type { PackagedSet } from '../../../web/src/site/scorm/sets.ts';
import { expect, test } from '../elsewhere.ts';
import { recordIn, type Scorm, serveCourse, versions } from '../lms.ts';
import { listenFor, readJsonSample, restoreStorage, type StorageAreas } from '../stored-samples.ts';

/** A learner's record in the LMS, with their browser's storage. */
interface LmsRecord extends StorageAreas {
  version: string;
  score: string;
  suspend_data: string;
}

interface Row {
  set: PackagedSet;
  records: LmsRecord[];
  tag?: '@gate';
  /** Checks the package after a launch with the record and its storage. `lastLink` gives the last `dlq-lab-link` event. */
  expectResumed?(sco: FrameLocator, lastLink: () => Promise<unknown>): Promise<void>;
}

const withLearnerStorage = readJsonSample<(LmsRecord & { lab: string })[]>('scorm-data/1/learner-storage.json');
const withHiddenScore = readJsonSample<(LmsRecord & { location: string })[]>('scorm-data/1/hidden-score.json');

const recordsOf = (set: PackagedSet): LmsRecord[] => withLearnerStorage.filter(({ lab }) => lab === set);

const runtimeOf = (record: LmsRecord): Scorm => versions.find(({ version }) => version === record.version) as Scorm;

const start = (sco: FrameLocator, name: string) => sco.locator('dlq-lab').evaluate((lab, name) => lab.setAttribute('start', name), name);

const PACKAGES: Row[] = [
  {
    set: 'cases',
    records: recordsOf('cases'),
    async expectResumed(sco) {
      await start(sco, 'arrived-today');
      await expect(sco.locator('.banner')).toContainText(cases.stakes.missed);
    },
  },
  {
    set: 'code',
    records: recordsOf('code'),
    async expectResumed(sco) {
      await start(sco, 'ack-order');
      await expect(sco.locator('.cm-content')).toContainText('Solution of the `ack-order` exercise');
    },
  },
  { set: 'pattern-exercises', records: recordsOf('pattern-exercises') },
  {
    set: 'incident',
    records: recordsOf('incident'),
    async expectResumed(sco) {
      await expect(sco.locator('html')).toHaveAttribute('lang', 'th');
      await expect(sco.locator('.clock time')).toHaveText('17:45');
    },
  },
  {
    set: 'incident-v2',
    records: withHiddenScore,
    tag: '@gate',
    async expectResumed(_sco, lastLink) {
      await expect.poll(lastLink).toEqual({ link: '2.incident.w...missing-row-7' });
    },
  },
];

test.use({ isNew: true });

test('the table has every stored record', () => {
  const versionsBySet = PACKAGES.map(({ records }) => records.map(({ version }) => version));
  expect(versionsBySet).toEqual([['2004'], ['1.2'], ['1.2'], ['2004'], ['1.2', '2004']]);
  expect(withLearnerStorage).toHaveLength(4);
});

for (const { set, records, tag = [], expectResumed } of PACKAGES) {
  for (const record of records) {
    const runtime = runtimeOf(record);

    test(`the SCORM ${record.version} data of ${set} gives the same score`, { tag }, async ({ page, elsewhere }) => {
      const launch = await serveCourse(page, elsewhere, runtime, set);
      await launch('learner-a', record.suspend_data);
      await expect.poll(() => recordIn(page)).toMatchObject({ ...runtime.grade(Number(record.score)), suspend_data: record.suspend_data });
    });

    if (!expectResumed) continue;
    test(`the SCORM ${record.version} data of ${set} resumes the learner’s work`, async ({ page, elsewhere }) => {
      const launch = await serveCourse(page, elsewhere, runtime, set);
      await launch('learner-a');
      await restoreStorage(page, record);
      const lastLink = await listenFor(page, 'dlq-lab-link');
      await expectResumed(await launch('learner-a', record.suspend_data), lastLink);
    });
  }
}

for (const sample of withHiddenScore) {
  test(`the SCORM ${sample.version} data of incident-v2 keeps the score in its location when a code is lost`, async ({
    page,
    elsewhere,
  }) => {
    const runtime = runtimeOf(sample);
    const launch = await serveCourse(page, elsewhere, runtime, 'incident-v2');
    const { location } = sample;
    const record = runtime.version === '1.2' ? { core: { student_id: 'learner-a', lesson_location: location } } : { location };
    const sco = await launch('learner-a', sample.suspend_data.split('\n')[0], { record });
    await expect(sco.getByText(`${sample.score}%`)).toBeVisible();
    expect(await recordIn(page)).toMatchObject(runtime.unscored);
  });
}
