// Back, reloads and new attempts in one browser. Like Moodle's, the player has the record in its HTML, and a script creates its frame.
import type { FrameLocator, Page } from '@playwright/test';
import { scormWords } from '../../../web/src/site/scorm/texts.ts';
import released from '../../released/af0ff6bf/scorm.json' with { type: 'json' };
import { type Elsewhere, expect, page as htmlPage, test } from '../elsewhere.ts';
import { completionCodes, expectSolved, pick, solveFirstContact, solvePassingFault } from '../exercise.ts';
import { courseFiles, type Scorm, versions } from '../lms.ts';
import { restore } from '../released-links.ts';

interface Cmi {
  suspend_data?: string;
  score?: { raw: string };
  core?: { score?: { raw: string } };
}

interface Moodle {
  sco: FrameLocator;
  /** Gives the player a record, as of now, without opening it. */
  publish(record: Cmi, learner?: string): void;
  /** Opens the player with a record, in a new history entry. */
  launch(record: Cmi): Promise<void>;
  /** Leaves for the course's page, and returns the record as the player last committed it; empty if it committed nothing. */
  exit(): Promise<Cmi>;
}

async function serveMoodle(page: Page, elsewhere: Elsewhere, scorm: Scorm, cacheControl = 'private, max-age=0'): Promise<Moodle> {
  const answers = { ...courseFiles(scorm, 'levels'), '/course': htmlPage(''), '/player': htmlPage('') };
  const origin = await elsewhere.serve(answers);
  const sco = page.frameLocator('iframe');
  const publish = ({ suspend_data = '' }: Cmi, learner = 'learner-a') => {
    const player = `<script src="runtime.js"></script>
      <script>
        lms = ${scorm.create}({ logLevel: 'NONE' });
        lms.loadFromJSON({ cmi: ${JSON.stringify({ ...scorm.learner(learner), suspend_data })} });
        lms.on('${scorm.prefix}Commit', () => sessionStorage.setItem('server', JSON.stringify(lms.renderCMIToJSONObject().cmi)));
        onload = () => document.body.append(Object.assign(document.createElement('iframe'), { src: 'sco/index.html', width: 1200, height: 700 }));
      </script>`;
    answers['/player'] = htmlPage(player, { 'cache-control': cacheControl });
  };
  let launches = 0;
  return {
    sco,
    publish,
    async launch(record) {
      publish(record);
      await page.goto(`${origin}/player?${++launches}`);
      await expect(sco.locator('.notices')).toContainText('%');
    },
    async exit() {
      await page.goto(`${origin}/course`);
      const record = await page.evaluate(() => sessionStorage.getItem('server') ?? '{}');
      await page.evaluate(() => sessionStorage.removeItem('server'));
      return JSON.parse(record);
    },
  };
}

const scoreOf = (record: Cmi): string | undefined => (record.core ?? record).score?.raw;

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

  test(`SCORM ${scorm.version}: the history note and the backup of af0ff6bf restore their work`, async ({ page, elsewhere }) => {
    const sample = released.find(({ version }) => version === scorm.version) as (typeof released)[number];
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
