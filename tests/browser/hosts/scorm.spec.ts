// The packages for course platforms, opened as a platform opens them: it unpacks the zip, and offers its runtime in a window around.
import { readFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import type { FrameLocator } from '@playwright/test';
import { type Answer, expect, siteFolder, page as written, test } from '../elsewhere.ts';
import { folders } from '../../../web/build/labs.ts';
import { packagedSets, packageFile, scormVersions } from '../../../web/src/site/scorm/sets.ts';
import { levelsTexts } from '../words.ts';
import { texts } from '../../../web/src/ui/text/language.ts';

/** A platform that does what the standard's text says: every value is text, unknown elements are refused, nothing works before the beginning. */
const runtimes = {
  '1.2': {
    name: 'API',
    prefix: 'LMS',
    end: 'Finish',
    elements: ['cmi.suspend_data', 'cmi.core.student_id', 'cmi.student_preference.language', 'cmi.core.score.raw', 'cmi.core.score.min', 'cmi.core.score.max', 'cmi.core.lesson_status', 'cmi.core.lesson_location', 'cmi.core.exit', 'cmi.core.session_time'],
    reached: { 'cmi.core.score.raw': '8', 'cmi.core.lesson_status': 'incomplete' },
  },
  '2004': {
    name: 'API_1484_11',
    prefix: '',
    end: 'Terminate',
    elements: ['cmi.suspend_data', 'cmi.learner_id', 'cmi.learner_preference.language', 'cmi.score.raw', 'cmi.score.min', 'cmi.score.max', 'cmi.score.scaled', 'cmi.completion_status', 'cmi.success_status', 'cmi.location', 'cmi.exit', 'cmi.session_time'],
    reached: { 'cmi.score.scaled': '0.08', 'cmi.score.raw': '8', 'cmi.completion_status': 'incomplete' },
  },
};

const levels = folders.levels.levels ?? 0;

const types: Record<string, string> = { js: 'text/javascript', html: 'text/html; charset=utf-8', xml: 'text/xml' };

/** The platform's page: a runtime, and the part of the package in a frame. */
const platform = ({ name, prefix, end, elements }: Omit<(typeof runtimes)['1.2'], 'reached'>, part: string) => `<script>
    const kept = (globalThis.kept = JSON.parse(localStorage.getItem('kept') ?? '{}'));
    const faults = (globalThis.faults = []);
    let isOpen = false;
    const must = (holds, what) => holds || (faults.push(what), false);
    globalThis.${name} = {
      ${prefix}Initialize: (empty) => String(must(empty === '' && !isOpen, 'begun twice') && (isOpen = true)),
      ${prefix}GetValue: (element) => (must(isOpen && ${JSON.stringify(elements)}.includes(element), 'asked for ' + element), kept[element] ?? ''),
      ${prefix}SetValue: (element, value) => String(must(isOpen && typeof value === 'string' && ${JSON.stringify(elements)}.includes(element), 'given ' + element) && ((kept[element] = value), true)),
      ${prefix}Commit: (empty) => (localStorage.setItem('kept', JSON.stringify(kept)), String(must(isOpen && empty === '', 'kept'))),
      ${prefix}${end}: () => (localStorage.setItem('kept', JSON.stringify(kept)), String(must(isOpen, 'ended') && !(isOpen = false))),
    };
  </script><iframe src="${part}" style="width: 100%; height: 900px"></iframe>`;

const list = (frame: FrameLocator) => frame.locator('summary').filter({ hasText: levelsTexts.en.code });

for (const [version, runtime] of Object.entries(runtimes)) {
  test(`SCORM ${version}: a solved level is scored, and is there when the learner comes back`, { tag: '@gate' }, async ({ page, elsewhere }) => {
    const files = unzipSync(readFileSync(`${siteFolder}/dlq-lab-scorm-${version}.zip`));
    const manifest = Buffer.from(files['imsmanifest.xml'] ?? []).toString();
    const [, parameters] = /parameters="(\?lab=levels)"/.exec(manifest) ?? [];
    const [, start] = /<resource [^>]*href="(.*?)"/.exec(manifest) ?? [];
    for (const [, named] of manifest.matchAll(/<file href="(.*?)"/g)) expect(Object.keys(files)).toContain(named);
    const answers = Object.entries(files).map(([name, body]): [string, Answer] => [`/part/${name}`, { type: types[name.split('.').pop() ?? ''] ?? '', body: Buffer.from(body) }]);
    const course = await elsewhere.serve({ '/': written(platform(runtime, `part/${start}${parameters}&lang=en`)), ...Object.fromEntries(answers) });
    const frame = page.frameLocator('iframe');
    const kept = () => page.evaluate(() => (globalThis as unknown as { kept: Record<string, string> }).kept);
    await page.goto(`${course}/`);
    await expect(list(frame)).toContainText(levelsTexts.en.solvedOf(0, levels));
    await expect(frame.getByRole('note')).toHaveCount(0);
    await frame.getByRole('button', { name: texts.en.moves.receive_cycle, exact: true }).press('Enter');
    await expect.poll(kept).toMatchObject(runtime.reached);
    // Nothing but the platform remembers.
    await page.goto('about:blank');
    await page.goto(`${course}/`);
    await expect(list(frame)).toContainText(levelsTexts.en.solvedOf(1, levels));
    expect(await kept()).toMatchObject(runtime.reached);
    expect(await page.evaluate(() => (globalThis as unknown as { faults: string[] }).faults)).toEqual([]);
    expect(elsewhere.said).toEqual([]);
  });
}

test('the manifests list the five sets, each under a stable identifier, and SCORM 2004 has sequencing', async ({ page }) => {
  for (const version of Object.keys(runtimes)) {
    const { 'imsmanifest.xml': xml = [], ...files } = unzipSync(readFileSync(`${siteFolder}/dlq-lab-scorm-${version}.zip`));
    const manifest = await page.evaluate((text) => {
      const root = new DOMParser().parseFromString(text, 'text/xml');
      const values = (selector: string, name: string) => [...root.querySelectorAll(selector)].map((it) => it.getAttribute(name));
      return {
        error: root.querySelector('parsererror')?.textContent,
        items: values('item[isvisible=true]', 'identifier'),
        pages: values('item', 'identifierref').map((id) => values(`resource[identifier=${id}]`, 'href')[0]),
        files: values('file', 'href'),
        flow: values('organization > sequencing > controlMode', 'flow'),
        setByContent: values('item:has(deliveryControls[completionSetByContent=true][objectiveSetByContent=true])', 'identifier'),
      };
    }, Buffer.from(xml).toString());
    const items = ['levels', 'walls-levels', 'crash-levels', 'flow-levels', 'schedule-levels'];
    const sequencing = version === '2004' ? { flow: ['true'], setByContent: items } : { flow: [], setByContent: [] };
    // Open edX's menu opens an item's page without its parameters.
    const pages = ['index', ...items.slice(1)].map((name) => `${name}.html`);
    expect(pages.map((name) => /data-set="(.*?)"/.exec(Buffer.from(files[name] ?? []).toString())?.[1])).toEqual(['', ...items.slice(1)]);
    expect(manifest).toEqual({ items, pages, files: Object.keys(files), ...sequencing });
  }
});

test('the package of a set has one item, titled in Thai and English, and only that set’s files', { tag: '@gate' }, () => {
  expect(packagedSets).toHaveLength(10);
  for (const set of packagedSets) {
    for (const version of scormVersions) {
      const names: string[] = [];
      const filter = ({ name }: { name: string }) => names.push(name) > 0 && name === 'imsmanifest.xml';
      const manifest = Buffer.from(unzipSync(readFileSync(`${siteFolder}/${packageFile(version, set)}`), { filter })['imsmanifest.xml'] ?? []).toString();
      const all = (pattern: RegExp) => [...manifest.matchAll(pattern)].map(([, value]) => value);
      expect(manifest).toContain(`<manifest identifier="dlq-lab-${set}"`);
      expect(all(/<item ([^>]*)>/g)).toEqual([`identifier="${set}" identifierref="page" isvisible="true"`]);
      for (const title of all(/<title>(.*?)</g)) for (const name of Object.values(folders[set].names)) expect(title).toContain(name);
      expect(manifest.includes('(self-reported)')).toBe(set === 'code');
      expect(all(/<file href="(.*?)"/g)).toEqual(names.slice(1));
      expect(names.filter((name) => name.startsWith('labs/'))).toEqual(['levels', 'crash-levels'].includes(set) ? [] : [`labs/${set}.js`]);
      expect(names.includes('python/NOTICE.txt')).toBe(set === 'code');
    }
  }
});
