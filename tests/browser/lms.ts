// A learning management system for the SCORM tests: the scorm-again runtime, with a package in a frame.
import { readFileSync } from 'node:fs';
import type { FrameLocator, Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { type PackagedSet, packageFile } from '../../web/src/site/scorm/sets.ts';
import { type Answer, type Elsewhere, expect, page as htmlPage, siteFolder } from './elsewhere.ts';

export const versions = [
  {
    version: '1.2' as const,
    script: 'scorm12',
    prefix: 'LMS',
    language: (language: string) => ({ student_preference: { language } }),
    create: 'API = new Scorm12API',
    passed: { core: { lesson_status: 'passed' } },
    afterAnHour: { core: { exit: 'suspend', session_time: expect.stringMatching(/^01:\d\d:\d\d$/) } },
    learner: (id: string) => ({ core: { student_id: id } }),
    unscored: { core: { score: { raw: '' }, lesson_status: 'incomplete' } },
    grade: (raw: number) => ({ core: { score: { raw: String(raw) }, lesson_status: raw === 100 ? 'completed' : 'incomplete' } }),
  },
  {
    version: '2004' as const,
    script: 'scorm2004',
    prefix: '',
    language: (language: string) => ({ learner_preference: { language } }),
    create: 'API_1484_11 = new Scorm2004API',
    passed: { success_status: 'passed' },
    afterAnHour: { exit: 'suspend', session_time: expect.stringMatching(/^PT1H\d+M/) },
    learner: (id: string) => ({ learner_id: id }),
    unscored: { score: { raw: '', scaled: '' }, completion_status: 'unknown' },
    grade: (raw: number) => ({
      score: { raw: String(raw), scaled: String(raw / 100) },
      completion_status: raw === 100 ? 'completed' : 'incomplete',
      success_status: raw === 100 ? 'passed' : 'unknown',
    }),
  },
];

export type Scorm = (typeof versions)[number];

interface LaunchOptions {
  /** The query string of the launch URL. */
  parameters?: string;
  /** Other values of the learner's record. */
  record?: object;
}

type Launch = (learnerId: string, suspendData?: string, options?: LaunchOptions) => Promise<FrameLocator>;

/** The record, without the random marker of its suspend data. */
export async function recordIn(page: Page): Promise<{ suspend_data: string }> {
  const record = await page.evaluate<{ suspend_data: string }>('lms.renderCMIToJSONObject().cmi');
  return { ...record, suspend_data: record.suspend_data.replace(/[\r\n]dlqm1\.\d+/, '') };
}

/** The unpacked package in `/sco/`, and the runtime. */
export function courseFiles({ version, script }: Scorm, set?: PackagedSet): Record<string, Answer> {
  const files = Object.entries(unzipSync(readFileSync(`${siteFolder}/${packageFile(version, set)}`))).map(([name, body]) => [
    `/sco/${name}`,
    { type: name.endsWith('.js') ? 'text/javascript' : 'text/html', body: Buffer.from(body) },
  ]);
  const runtime = readFileSync(new URL(`../../node_modules/scorm-again/dist/${script}.min.js`, import.meta.url));
  return { ...Object.fromEntries(files), '/runtime.js': { type: 'text/javascript', body: runtime } };
}

/** Serves a package inside an LMS page, which takes the learner's record from its query string. Without a set, the five-part package. */
export async function serveCourse(page: Page, elsewhere: Elsewhere, scorm: Scorm, set?: PackagedSet): Promise<Launch> {
  const { create, learner } = scorm;
  const origin = await elsewhere.serve({
    ...courseFiles(scorm, set),
    '/': htmlPage(`<script src="runtime.js"></script>
      <main><iframe title="Course" width="1200" height="700"></iframe></main>
      <script>
        const query = new URLSearchParams(location.search);
        lms = ${create}({ logLevel: 'NONE' });
        lms.loadFromJSON({ cmi: JSON.parse(query.get('cmi')) });
        document.querySelector('iframe').src = 'sco/index.html' + query.get('parameters');
      </script>`),
  });
  return async (id, suspendData = '', { parameters = '', record = {} } = {}) => {
    const cmi = JSON.stringify({ ...learner(id), ...record, suspend_data: suspendData });
    await page.goto(`${origin}/?${new URLSearchParams({ parameters, cmi })}`);
    const sco = page.frameLocator('iframe');
    // The score appears with the first save.
    await expect(sco.locator('.notices')).toContainText('%');
    return sco;
  };
}
