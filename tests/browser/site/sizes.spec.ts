// What a visit costs: all that a page asks for while it loads, brotli-compressed as a host would send it.
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';
import { expect, type Page, type Request, test } from '@playwright/test';
import { locatedManifests } from '../../../web/build/manifests.ts';
import { pageLab } from '../../../web/src/core/manifest.ts';
import { PYTHON_FILES } from '../../../web/src/labs/code/sandbox/python-files.ts';
import { type LabName, lessonPage } from '../../../web/src/site/registry.ts';
import { overviews, tools } from '../../../web/src/site/structure.ts';
import { archive } from '../installed-package.ts';
import { answers, listen, whole } from '../lab.ts';
import { playScenes } from '../lesson.ts';

const dist = fileURLToPath(new URL('../../../dist', import.meta.url));
const site = `${dist}/site`;

/** The table of sizes that the build writes: of each file its size by gzip and by brotli. */
const sizes = new Map(
  [...readFileSync(`${dist}/sizes.md`, 'utf8').matchAll(/^\| (\S+) \| [\d,]+ \| ([\d,]+) \| ([\d,]+) \|$/gm)].map(([, file = '', ...numbers]) => {
    const [gzip = 0, brotli = 0] = numbers.map((number) => Number(number.replaceAll(',', '')));
    return [`/${file}`, { gzip, brotli }];
  }),
);

/** The size of a file of the site as a host would send it. */
function sizeOf(file: string): number {
  const size = sizes.get(file);
  if (!size) throw new Error(`${file} has no size`);
  return size.brotli;
}

/** The files of the site that a page loads until it is ready, in order, with their compressed sizes. */
async function loaded(page: Page, path: string, name: LabName): Promise<Map<string, number>> {
  const files = new Map<string, number>();
  const hear = (request: Request) => {
    const { pathname } = new URL(request.url());
    const file = pathname === '/' ? '/index.html' : pathname;
    files.set(file, sizeOf(file));
  };
  page.on('request', hear);
  await page.goto(path);
  await answers(page, name);
  await expect(page.locator('.trouble'), name).toHaveCount(0);
  // A worker asks for its module when it has started.
  await expect.poll(() => [...files.keys()].some((file) => file.endsWith('.wasm'))).toBe(true);
  page.off('request', hear);
  return files;
}

const filesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => `${parentPath.slice(folder.length)}/${name}`)
    .sort();

const sum = (sizes: Iterable<number>): number => [...sizes].reduce((all, size) => all + size, 0);

/** The most bytes that a visit may load. About 100 KB of each tool's module is `encoding_rs`. */
function visitLimit(name: LabName): number {
  if (name === 'settings') return 1_100_000;
  if (name === 'code') return 800_000;
  return [...tools, 'cases'].includes(name) ? 900_000 : 320_000;
}

/** A finished drill, which also loads whatever only the debrief needs. */
const DEBRIEF = '2.incident.l~c..p.payments-v2-7';

/** The first of what is asked for only when the picture stands. */
const isLater = ([file]: [string, number]): boolean => file.startsWith('/assets/tools-');

test('every page opens without an error; the main lab’s first load is at most 150 KB, a visit to a teaching page 320 KB, to the code editor 800 KB, and to a tool or its cases 900 KB, or 1,100 KB with the source parsers', { tag: '@gate' }, async ({ page }) => {
  const heard = listen(page);
  const all = await loaded(page, './', 'lifecycle');
  console.table(Object.fromEntries(all));
  const later = [...all].findIndex(isLater);
  expect(later).toBeGreaterThan(0);
  const first = new Map([...all].slice(0, later));
  // All that the picture needs has been asked for by then.
  expect([...first.keys()].some((file) => file.endsWith('.wasm'))).toBe(true);
  console.log(`first load ${sum(first.values())} bytes; whole visit ${sum(all.values())} bytes`);
  expect(sum(first.values())).toBeLessThanOrEqual(150_000);
  const ofPages = ([file]: [string, number]) => !file.endsWith('.html');
  for (const { id, wasm } of locatedManifests().slice(1)) {
    if (pageLab(id) !== id) continue;
    const name = id as LabName;
    const visit = await loaded(page, `./${name}.html?lang=en${name === 'incident' ? `#${DEBRIEF}` : ''}`, name);
    const own = [...visit].filter((file) => ofPages(file) && !all.has(file[0]));
    console.log(`${name}: whole visit ${sum(visit.values())} bytes`);
    console.table(Object.fromEntries(own));
    expect(own.some(([file]) => file.startsWith(`/assets/${wasm}_bg`)), name).toBe(true);
    expect(sum(visit.values()), name).toBeLessThanOrEqual(visitLimit(name));
  }
  for (const file of [...overviews.map((name) => `${name}.html`), lessonPage('th'), lessonPage('en')]) {
    await page.goto(`./${file}`);
    await whole(page);
    await expect(page.locator('main'), file).toContainText(/\S/);
    await expect(page.locator('.trouble'), file).toHaveCount(0);
  }
  heard.check();
});

test('a visit to the lesson, with both scenes played, is at most 320 KB', { tag: '@gate' }, async ({ page }) => {
  const files = new Set<string>();
  page.on('request', (request) => files.add(new URL(request.url()).pathname));
  await page.goto(`./${lessonPage('th')}`);
  await playScenes(page);
  await whole(page);
  await expect(page.locator('#checklist')).toBeVisible();
  expect([...files].some((file) => file.startsWith('/assets/exercises_bg'))).toBe(true);
  const total = sum([...files].map(sizeOf));
  console.log(`lesson: whole visit ${total} bytes`);
  expect(total).toBeLessThanOrEqual(320_000);
});

test('the forms of one file are at most 580 KB by gzip, the whole course 4.1 MB, the loader 3 KB, and the table of sizes names every file', { tag: '@gate' }, () => {
  for (const file of ['dlq-lab.html', 'embed.html', 'dlq-lab.js', 'dlq-lab-walls.js']) {
    const size = sizes.get(`/${file}`);
    expect(size?.gzip).toBe(gzipSync(readFileSync(`${site}/${file}`), { level: 9 }).length);
    expect(size?.gzip).toBeLessThanOrEqual(580_000);
  }
  expect(sizes.get('/dlq-lab-course.html')?.gzip).toBeLessThanOrEqual(4_100_000);
  expect(sizes.get('/dlq-lab-loader.js')?.gzip).toBeLessThanOrEqual(3000);
  const page = readFileSync(`${site}/index.html`);
  expect(sizeOf('/index.html')).toBe(brotliCompressSync(page, { params: { [constants.BROTLI_PARAM_QUALITY]: 11 } }).length);
  expect([...sizes.keys()].sort()).toEqual(filesIn(site));
});

test('dist has only what the manual names, and its site has no Markdown or package', { tag: '@gate' }, () => {
  expect(readdirSync(dist).filter((name) => name !== 'release').sort()).toEqual([basename(archive), 'dlq-lab-course.html', 'package', 'site', 'sizes.md']);
  expect(readFileSync(`${dist}/dlq-lab-course.html`).equals(readFileSync(`${site}/dlq-lab-course.html`))).toBe(true);
  expect(filesIn(site).filter((file) => file.endsWith('.md') || file.startsWith('/package/'))).toEqual([]);
});

test('the Python runtime is at most 6.5 MB, has its license notices, and is neither precached nor in the npm package', { tag: '@gate' }, () => {
  const runtime = [...sizes.keys(), ...filesIn(`${dist}/package`)].filter((file) => /pyodide|python_stdlib/.test(file));
  expect(runtime.sort()).toEqual(Object.values(PYTHON_FILES).map((name) => `/python/${name}`).sort());
  console.log(`Python runtime ${sum(runtime.map(sizeOf))} bytes`);
  expect(sum(runtime.map(sizeOf))).toBeLessThanOrEqual(6_500_000);
  expect(readFileSync(`${site}/offline.js`, 'utf8')).not.toMatch(/\.\/(python\/|dlq-lab-scorm)/);
  const { version } = JSON.parse(readFileSync(`${dist}/../node_modules/pyodide/package.json`, 'utf8'));
  expect(readFileSync(`${site}/python/NOTICE.txt`, 'utf8')).toContain(`pyodide ${version}`);
  expect(filesIn(`${site}/python`)).toEqual(expect.arrayContaining(['/LICENSE-CPython.txt', '/LICENSE-Pyodide.txt']));
});
