// The package in a React site, with React's own server rendering and hydration, in its development build.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { build } from 'vite';
import { type Answer, type Elsewhere, expect, page as hostPage, test } from '../elsewhere.ts';
import { readGuide, sampleIn } from '../guide-samples.ts';
import { archive, files } from '../installed-package.ts';
import { whole } from '../lab.ts';
import { labWords } from '../words.ts';

const RECIPES = 'docs/reference/site-generators.md';

const MODULES = fileURLToPath(new URL('../../../node_modules', import.meta.url));

const PROJECT_FILES = {
  'package.json': '{ "name": "project", "private": true, "type": "module" }',
  'email-redrive.json': sampleIn('EMBEDDING.md', 'exercise-file'),
  'pages.tsx': `import { DlqLab } from 'dlq-lab/react-client';
    import type {} from 'dlq-lab/react';
    import { type ComponentProps, useState } from 'react';
    import exercise from './email-redrive.json';
    import { EmailExercise } from './email-exercise.tsx';

    function Parent() {
      const [renders, setRenders] = useState(0);
      const [heard, setHeard] = useState('');
      const optional: ComponentProps<typeof DlqLab> = renders < 2 ? { theme: 'dark', subject: 'agent', 'self-study': true } : {};
      return <>
        <button id="render" onClick={() => setRenders(renders + 1)}>Render {renders}</button>
        <output>{heard}</output>
        <DlqLab id="run" lang="en" start="1.lifecycle.c" compact {...optional}
          onReady={() => setHeard('ready')} onStep={({ detail }) => detail.initial || setHeard(renders + ' ' + detail.link)} />
        <DlqLab id="own" lang="en" exercise={{ ...exercise }} bare />
      </>;
    }

    function Link() {
      const [isOpen, setIsOpen] = useState(false);
      return <><button id="link" onClick={() => setIsOpen(!isOpen)}>Link</button>{isOpen && <EmailExercise />}</>;
    }

    export const pages = { recipe: <EmailExercise />, parent: <Parent />, link: <Link />, tag: <dlq-lab lab="lifecycle" lang="en" compact /> };`,
  'server.tsx': `import { renderToString } from 'react-dom/server';
    import { pages } from './pages.tsx';
    console.log(JSON.stringify(Object.entries(pages).map(([name, page]) => [name, renderToString(page)])));`,
  'client.tsx': `import { StrictMode } from 'react';
    import { hydrateRoot } from 'react-dom/client';
    import { pages } from './pages.tsx';
    const name = location.pathname.slice(1) as keyof typeof pages;
    if (name === 'tag') {
      // As with the loader, the element has rendered before React hydrates.
      const ready = new Promise((resolve) => addEventListener('dlq-lab-ready', resolve));
      await import('dlq-lab');
      await ready;
    }
    hydrateRoot(document.querySelector('main')!, <StrictMode>{pages[name]}</StrictMode>);
    setTimeout(() => document.body.toggleAttribute('data-hydrated', true), 100);`,
  'mistakes.tsx': `import { DlqLab } from 'dlq-lab/react-client';
    // @ts-expect-error
    export const noLab = <DlqLab lab="nowhere" />;
    // @ts-expect-error
    export const noField = <DlqLab onLevelPassed={({ detail }) => detail.solved} />;
    // @ts-expect-error
    export const noBoolean = <DlqLab compact="yes" />;`,
};

let project: string;
const site: Record<string, Answer> = {};

test.describe.configure({ mode: 'default' });

test.beforeAll(async () => {
  project = mkdtempSync(`${tmpdir()}/dlq-lab-react-`);
  const sources = { ...PROJECT_FILES, 'email-exercise.tsx': sampleIn(RECIPES, 'app/email-exercise.tsx') };
  for (const [name, text] of Object.entries(sources)) writeFileSync(`${project}/${name}`, text);
  execFileSync('npm', ['install', archive, '--offline', '--no-audit', '--no-fund'], { cwd: project });
  mkdirSync(`${project}/node_modules/@types`);
  for (const name of ['react', 'react-dom', '@types/react', '@types/react-dom']) {
    symlinkSync(`${MODULES}/${name}`, `${project}/node_modules/${name}`);
  }

  const common = { root: project, configFile: false, logLevel: 'error', define: { 'process.env.NODE_ENV': '"development"' } } as const;
  await build({ ...common, build: { ssr: 'server.tsx', outDir: 'server' } });
  await build({ ...common, build: { minify: false, rollupOptions: { input: 'client.tsx', output: { entryFileNames: 'client.js' } } } });
  for (const [path, body] of Object.entries(files(`${project}/dist`))) site[`/${path}`] = { type: 'text/javascript', body };
  const rendered: [string, string][] = JSON.parse(execFileSync('node', ['server/server.js'], { cwd: project, encoding: 'utf8' }));
  for (const [name, html] of rendered) site[`/${name}`] = hostPage(`<main>${html}</main><script type="module" src="/client.js"></script>`);
});

test.afterAll(() => rmSync(project, { recursive: true, force: true }));

async function open(page: Page, elsewhere: Elsewhere, name: string): Promise<void> {
  await page.goto(`${await elsewhere.serve(site)}/${name}`);
  await page.locator('[data-hydrated]').waitFor();
}

const complaints = ({ said }: Elsewhere): string[] => said.filter((line) => !line.includes('React DevTools'));

async function expectPassReported(page: Page): Promise<void> {
  await expect(page.getByRole('heading', { name: 'The welcome email' })).toBeVisible();
  for (const input of ['v2', labWords.en.inputs.approved, labWords.en.inputs.fixed])
    await page.getByLabel(input, { exact: true }).press(' ');
  for (const action of ['redrive', 'consume']) await page.locator(`[data-action=${action}]`).press('Enter');
  await expect(page.locator('main > p')).toContainText('dlq1.custom-email-redrive-');
}

test('on a direct load, the recipe’s own exercise opens and reports its pass', async ({ page, elsewhere }) => {
  await open(page, elsewhere, 'recipe');
  await expectPassReported(page);
  expect(complaints(elsewhere)).toEqual([]);
});

test('a page without a lab does not download the element, and the exercise works after each link', async ({ page, elsewhere }) => {
  await open(page, elsewhere, 'link');
  expect(elsewhere.asked.filter((address) => address.includes('dlq-lab'))).toEqual([]);
  await page.locator('#link').press('Enter');
  await expect(page.getByRole('heading', { name: 'The welcome email' })).toBeVisible();
  await page.locator('#link').press('Enter');
  await page.locator('#link').press('Enter');
  await expectPassReported(page);
  expect(complaints(elsewhere)).toEqual([]);
});

test('a parent’s render keeps the run, calls the latest listener, and can remove a prop', async ({ page, elsewhere }) => {
  await open(page, elsewhere, 'parent');
  await expect(page.locator('main > output')).toHaveText('ready');
  const [run, own] = [page.locator('#run'), page.locator('#own')];
  await run.getByLabel('v2', { exact: true }).press(' ');
  await own.getByLabel('v2', { exact: true }).press(' ');
  await page.locator('#render').click();
  await run.getByLabel(labWords.en.inputs.approved, { exact: true }).press(' ');
  await expect(page.locator('main > output')).toHaveText(/^1 \d\.lifecycle\.c~s1-2~a/);
  await expect(own.getByLabel('v2', { exact: true })).toBeChecked();
  await page.locator('#render').click();
  await whole(page);
  expect(await run.evaluate((lab) => ['theme', 'subject', 'selfStudy'].map((name) => Reflect.get(lab, name)))).toEqual(['auto', '', false]);
  expect(complaints(elsewhere)).toEqual([]);
});

test('the server’s HTML reserves the height, and a failed download of the element says so', async ({ page, elsewhere }) => {
  expect(String(site['/recipe']?.body)).toMatch(/<dlq-lab [^>]*exercise="\{&quot;format.*<svg [^>]*height="\d{3}"/);
  await page.route('**/assets/dlq-lab-*', (route) => route.abort());
  await page.goto(`${await elsewhere.serve(site)}/recipe`);
  await expect(page.getByRole('alert')).toContainText('This lab cannot start');
  await expect(page.locator('dlq-lab svg')).toHaveCount(0);
});

test('the bare tag hydrates without an error, because it writes no default on itself', async ({ page, elsewhere }) => {
  await open(page, elsewhere, 'tag');
  const lab = page.locator('dlq-lab');
  expect(await lab.evaluate((element) => element.getAttributeNames())).toEqual(['lab', 'lang', 'compact']);
  expect(complaints(elsewhere)).toEqual([]);
  for (const theme of ['auto', 'dark']) {
    await lab.evaluate((element, value) => Reflect.set(element, 'theme', value), theme);
    await expect(lab).toHaveAttribute('theme', theme);
  }
});

test('the recipe and the component’s props pass strict types, and mistakes do not', () => {
  const options = ['--strict', '--exactOptionalPropertyTypes', '--noEmit', '--allowImportingTsExtensions', '--jsx', 'react-jsx'];
  const tsc = [`${MODULES}/@typescript/native/bin/tsc`, ...options, 'client.tsx', 'mistakes.tsx'];
  expect(spawnSync('node', tsc, { cwd: project, encoding: 'utf8' })).toMatchObject({ stdout: '', stderr: '', status: 0 });
});

test('only the client entry needs React, which npm does not install', () => {
  const packed = files(`${project}/node_modules/dlq-lab`);
  const scripts = Object.entries(packed).filter(([path]) => path.endsWith('.js'));
  expect(scripts.filter(([, code]) => /from ?["']react/.test(code)).map(([path]) => path)).toEqual(['react-client.js']);
  expect(packed['react-client.js']).toMatch(/^(\/\/.*\n)*["']use client["']/);
  expect(JSON.parse(packed['package.json'] ?? '')).toMatchObject({ peerDependenciesMeta: { react: { optional: true } } });
});

test('the manual installs the archive that the build makes, because Turbopack cannot resolve a linked folder', () => {
  const installed = /npm install \/path\/to\/checkout\/(\S+)/.exec(readGuide('docs/library.md'))?.[1];
  expect(installed).toMatch(/\.tgz$/);
  expect(fileURLToPath(new URL(`../../../${installed}`, import.meta.url))).toBe(archive);
});
