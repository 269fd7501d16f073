// The element and the frame in somebody else's page: what they say of themselves is true there.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { pathToFileURL } from 'node:url';
import { words as labWords } from '../../../web/src/labs/lifecycle/words.en.ts';
import { faults } from '../axe.ts';
import { built, expect, siteFolder, page as written, test } from '../elsewhere.ts';
import { folders } from '../../../web/build/labs.ts';
import { namesIn } from '../../../web/src/site/lab-names.ts';
import { Lab } from '../lab.ts';
import { toolsTexts } from '../words.ts';

const levels = folders.levels.levels ?? 0;

const element = (attributes: string) => `<dlq-lab lang="en" ${attributes}></dlq-lab><script type="module" src="./dlq-lab.js"></script>`;

/** What was told of errors, as pages listen for them. */
const listening = `<script>errors = []; addEventListener('dlq-lab-error', ({ detail }) => errors.push(detail));</script>`;
const errors = 'errors' as unknown as () => { code: string; link: string }[];

test('in a dark page the lab is dark, with letters of the reader’s size; where the page cannot name a moment it links to the frame, where it may, to the page', async ({ page, elsewhere }) => {
  const dark = '<style>html { color-scheme: dark; font-size: 62.5%; background: #111 }</style>';
  const course = await elsewhere.serve({
    '/': written(dark + element('')),
    '/led': written(element('addressed')),
    '/dlq-lab.js': built('dlq-lab.js'),
  });
  await page.emulateMedia({ colorScheme: 'light' });
  await page.goto(`${course}/`);
  const lab = new Lab(page, 'en');
  await lab.expectState('READY');
  const title = page.getByRole('heading', { name: 'DLQ Lab', exact: true });
  expect(await title.evaluate((it) => [getComputedStyle(it).color, getComputedStyle(it).fontSize])).toEqual(['rgb(232, 237, 246)', '20px']);
  expect(await lab.answer.evaluate((it) => parseFloat(getComputedStyle(it).fontSize))).toBeGreaterThan(12);
  await page.locator('dlq-lab').evaluate((lab) => lab.setAttribute('theme', 'light'));
  await expect(title).toHaveCSS('color', 'rgb(27, 39, 64)');
  const { share, embed } = toolsTexts.en;
  const link = page.getByRole('textbox', { name: share.link, exact: true });
  await lab.press('receive_cycle');
  await lab.panel('share');
  await expect(page.getByRole('region', { name: embed.title })).toBeVisible();
  await expect(link).toHaveValue(`${course}/embed.html?lab=lifecycle&lang=en#1.lifecycle.c`);
  await expect(page).toHaveURL(`${course}/`);
  await page.goto(`${course}/led`);
  await lab.press('receive_cycle');
  await lab.panel('share');
  await expect(link).toHaveValue(`${course}/led#1.lifecycle.c`);
  await expect(page).toHaveURL(`${course}/led#1.lifecycle.c`);
  await page.goto('about:blank');
  await page.goto(`${course}/led#1.lifecycle.c`);
  await lab.expectState('QUARANTINED');
});

test('a page hears of a lab, a level or a moment that is not there', async ({ page, elsewhere }) => {
  const course = await elsewhere.serve({
    '/': written(`${listening}${element('start="1.lifecycle.nonsense"')}<dlq-lab lab="nowhere"></dlq-lab><dlq-lab lab="levels" level="no-such-level"></dlq-lab>`),
    '/dlq-lab.js': built('dlq-lab.js'),
  });
  await page.goto(`${course}/`);
  await expect.poll(async () => (await page.evaluate(errors)).map(({ code, link }) => `${code} ${link}`).sort()).toEqual([
    'link_broken 1.lifecycle.nonsense',
    'unknown_lab nowhere',
    'unknown_level no-such-level',
  ]);
});

test('a lab keeps clear of a bar of the page around, and where its module is refused the page reads what stands in it', async ({ page, elsewhere }) => {
  const { headers: _, ...refused } = built('dlq-lab.js');
  const other = await elsewhere.serve({ '/dlq-lab.js': refused });
  const course = await elsewhere.serve({
    '/': written(`<style>dlq-lab { --bar: 60px }</style>${element('lab="crontab"')}`),
    // Another origin that does not say that its files may be used.
    '/refused': written(`<dlq-lab lang="en"><p>This lab needs JavaScript.</p></dlq-lab><script type="module" src="${other}/dlq-lab.js"></script>`),
    '/dlq-lab.js': built('dlq-lab.js'),
    '/labs/crontab.js': built('labs/crontab.js'),
  });
  await page.goto(`${course}/`);
  await expect(page.locator('.dock').first()).toHaveCSS('bottom', '60px');
  await page.goto(`${course}/refused`);
  await expect(page.getByText('This lab needs JavaScript.')).toBeVisible();
  await expect.poll(() => elsewhere.said.join()).toContain('CORS');
  // A page on a disk has no origin that a module could come from.
  const folder = mkdtempSync(`${tmpdir()}/dlq-lab-disk-`);
  writeFileSync(`${folder}/page.html`, `<dlq-lab lang="en"><p>This lab needs a server.</p></dlq-lab><script type="module" src="${pathToFileURL(`${siteFolder}/dlq-lab.js`)}"></script>`);
  await page.goto(pathToFileURL(`${folder}/page.html`).href);
  await expect(page.getByText('This lab needs a server.')).toBeVisible();
  rmSync(folder, { recursive: true });
});

test('the frame has a name in its language, and takes codes that the page around has kept', async ({ page, elsewhere }) => {
  const lab = await elsewhere.serve({ '/embed.html': built('embed.html') });
  const course = await elsewhere.serve({
    '/': written(`<script>heard = []; addEventListener('message', ({ data }) => heard.push(data));</script>
      <iframe src="${lab}/embed.html?lab=levels&lang=en&solved=dlq1.first-contact.1.c..tnD23tc" sandbox="allow-scripts" style="width: 100%; height: 900px"></iframe>`),
  });
  await page.goto(`${course}/`);
  const heard = (type: string) =>
    page.evaluate((type) => (globalThis as unknown as { heard: Record<string, unknown>[] }).heard.filter((one) => one['type'] === type), type);
  await expect.poll(async () => (await heard('progress')).at(-1)).toMatchObject({ solved: 1, total: levels });
  const frame = page.frames()[1]!;
  expect(await frame.title()).toBe(`DLQ Lab: ${namesIn('en').levels}`);
  await expect(page.frameLocator('iframe').getByRole('heading', { level: 1 })).toHaveText(`DLQ Lab: ${namesIn('en').levels}`);
  // A code that is wrong counts for nothing.
  const codes = ['dlq1.way-back.1.s1-2~a~f~d~k..XiWi25g', 'dlq1.too-early.1.d..prtSC8Q', '=1+1'];
  await page.evaluate((codes) => document.querySelector('iframe')?.contentWindow?.postMessage({ target: 'dlq-lab', type: 'solved', codes }, '*'), codes);
  await expect.poll(async () => (await heard('progress')).at(-1)).toMatchObject({ solved: 2, total: levels });
  // By itself it is a page, which axe can look into.
  await page.goto(`${lab}/embed.html?lab=levels&lang=en`);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(`DLQ Lab: ${namesIn('en').levels}`);
  expect(await faults(page)).toEqual([]);
});

test('in a high frame a sheet opens where the reader is', async ({ page, elsewhere }) => {
  const lab = await elsewhere.serve({ '/embed.html': built('embed.html') });
  const course = await elsewhere.serve({ '/': written(`<div style="height: 300px"></div><iframe src="${lab}/embed.html?lang=en#story-free" style="width: 100%; height: 4000px"></iframe>`) });
  const frame = page.frameLocator('iframe');
  const sheet = frame.getByRole('dialog', { name: labWords.inputs.edit });
  await page.goto(`${course}/`);
  for (const [width, height] of [[1280, 720], [375, 667]] as const) {
    await page.setViewportSize({ width, height });
    await frame.getByRole('button', { name: labWords.inputs.edit, exact: true }).click();
    await expect(sheet).toBeVisible();
    await expect.poll(async () => {
      const box = await sheet.boundingBox();
      return box !== null && box.y >= 0 && box.y + box.height <= height;
    }, `${width} x ${height}`).toBe(true);
    await sheet.press('Escape');
    await expect(sheet).toBeHidden();
  }
});
