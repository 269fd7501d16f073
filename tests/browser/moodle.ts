// A SCORM player like Moodle's: it has the learner's record in its HTML, and a script creates its frame.
import type { FrameLocator, Page } from '@playwright/test';
import { type Elsewhere, expect, page as htmlPage } from './elsewhere.ts';
import { courseFiles, type Scorm } from './lms.ts';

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

export async function serveMoodle(page: Page, elsewhere: Elsewhere, scorm: Scorm, cacheControl = 'private, max-age=0'): Promise<Moodle> {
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

export const scoreOf = (record: Cmi): string | undefined => (record.core ?? record).score?.raw;
