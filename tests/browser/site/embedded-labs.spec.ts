// Every lab of the registry in a host page: as an element and as a sandboxed frame, from a host without CORS headers.
import { readdirSync, readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { inForms } from '../../../web/build/manifests.ts';
import { FRAME_SCRIPT_HASH } from '../../../web/src/labs/code/sandbox/policy.ts';
import { isExerciseSet, type LabName, names, sectionOf } from '../../../web/src/site/registry.ts';
import { type Language, texts } from '../../../web/src/ui/text/language.ts';
import { type Answer, built, expect, siteFolder, test, page as written } from '../elsewhere.ts';
import { openLabMenu, whole } from '../lab.ts';
import { benchTexts, settingsTexts, toolsTexts } from '../words.ts';

/** An element's event or a frame's message. */
interface Report {
  type?: string;
  link?: string;
  code?: string;
  height?: number;
  context?: string;
  action?: string;
}

declare const reports: Report[];

function recordReports(): void {
  Object.assign(window, { reports: [] });
  addEventListener('message', ({ data }) => reports.push(data));
  for (const type of ['ready', 'height', 'link', 'step', 'progress', 'error']) {
    addEventListener(`dlq-lab-${type}`, (event) => reports.push({ type, ...(event as CustomEvent).detail }));
  }
}

const reported = (page: Page, type: string) => page.evaluate((type) => reports.filter((report) => report.type === type), type);
const latest = async (page: Page, type: string) => (await reported(page, type)).at(-1);

async function expectReady(page: Page, count = 1): Promise<void> {
  await page.waitForFunction((count) => reports.filter(({ type }) => type === 'ready' || type === 'error').length >= count, count);
  expect(await reported(page, 'error')).toEqual([]);
}

const withoutCors = (...files: string[]): Record<string, Answer> =>
  Object.fromEntries(files.map((file) => [`/${file}`, { ...built(file), headers: {} }]));
const published = () => withoutCors('dlq-lab.js', 'embed.html', ...readdirSync(`${siteFolder}/labs`).map((file) => `labs/${file}`));
const script = (file: string) => `<script type="module" src="${file}"></script>`;
const frame = (address: string) => `<iframe src="${address}" sandbox="allow-scripts allow-downloads" width="1100" height="900"></iframe>`;
const framed = (page: Page) => page.frameLocator('iframe').locator('dlq-lab');

/** The documented policy for an element, with everything else forbidden. */
const policy = (source: string) => ({
  'content-security-policy': `default-src 'none'; img-src data:; script-src ${source} 'wasm-unsafe-eval'; worker-src blob:; require-trusted-types-for 'script'; trusted-types lit-html dlq-lab`,
});

const OTHER_OPTION = '[data-cause], [data-action=retry], [data-option]:not([aria-current=true]), [data-action=others]';

/** A drill opens on its story. */
const DRILL_CONTROL = '[data-action=start], .control-bar :is([data-forward], .own *)[aria-disabled=false]';

/** The main control of labs that do not start with an action in their control bar. */
const controls: Partial<Record<LabName, string>> = {
  check: 'input[type=checkbox]:checked',
  refund: OTHER_OPTION,
  delivery: OTHER_OPTION,
  flow: OTHER_OPTION,
  periodic: OTHER_OPTION,
  timers: OTHER_OPTION,
  clocks: OTHER_OPTION,
  workflow: OTHER_OPTION,
  incident: DRILL_CONTROL,
  'incident-v2': DRILL_CONTROL,
  bench: '[data-action=sample]',
  // The shared link has the fix applied, so only its questions are left.
  settings: '[data-action=apply], .results:not(:has(.findings)) summary',
  class: '.steps > :last-child button',
};

const stepsOnFirstPress: LabName[] = [
  'lifecycle',
  'check',
  'refund',
  'delivery',
  'flow',
  'periodic',
  'timers',
  'clocks',
  'workflow',
  'walls',
];

/** Uses the lab's main control, which must change what it shows. */
async function operate(lab: Locator, name: LabName): Promise<void> {
  const before = await lab.ariaSnapshot();
  await lab
    .locator(controls[name] ?? '.control-bar :is([data-forward], .own *)[aria-disabled=false]')
    .filter({ visible: true })
    .first()
    .press(' ');
  await expect.poll(() => lab.ariaSnapshot()).not.toBe(before);
  const frame = await (await lab.elementHandle())?.ownerFrame();
  await whole(frame ?? lab.page());
}

async function share(lab: Locator, language: Language): Promise<{ url: string; frame: string; element: string; text: string }> {
  const { actions, embed } = toolsTexts[language];
  await openLabMenu(lab);
  await lab.getByRole('button', { name: actions.share, exact: true }).press('Enter');
  const dialog = lab.locator('dlq-share dialog');
  const url = await dialog.locator('.share input').inputValue();
  const element = await dialog.locator('textarea').inputValue();
  await dialog.getByRole('button', { name: embed.kinds.frame }).press('Enter');
  const shared = { url, element, frame: await dialog.locator('textarea').inputValue(), text: await dialog.innerText() };
  await dialog.press('Escape');
  return shared;
}

/** What a host page can rely on once any lab is ready. */
async function expectContract(page: Page, lab: Locator, name: LabName): Promise<void> {
  await expectReady(page);
  await expect(lab).toHaveCSS('color', 'rgb(232, 237, 246)');
  await expect(lab.getByRole('navigation').getByRole('link')).toHaveCount(0);
  const height = () => lab.evaluate((lab) => Math.ceil(lab.getBoundingClientRect().height));
  await expect.poll(async () => ((await latest(page, 'height'))?.height ?? 0) - (await height())).toBe(0);
  expect(await latest(page, 'link')).toBeDefined();
  for (const step of await reported(page, 'step')) expect(step).toMatchObject({ initial: true });
  if (isExerciseSet(name)) await expect.poll(() => latest(page, 'progress')).toMatchObject({ total: expect.any(Number) });
}

// A column of 624 px between the body's margins.
test.use({ viewport: { width: 640, height: 920 } });

test.beforeEach(({ page }) => page.addInitScript(recordReports));

for (const [index, name] of names.entries()) {
  const language = index % 2 === 0 ? 'th' : 'en';

  test(`${name} works as an element, and its Share snippet as a sandboxed frame`, { tag: name === 'flow' ? '@gate' : [] }, async ({
    page,
    elsewhere,
  }) => {
    const host = await elsewhere.serve({
      ...published(),
      '/': written(
        `${script('/dlq-lab.js')}<dlq-lab lab="${name}" lang="${language}" compact bare theme="dark"></dlq-lab>`,
        policy(name === 'code' ? `'self' ${FRAME_SCRIPT_HASH}` : "'self'"),
      ),
    });
    await page.goto(host);
    const element = page.locator('dlq-lab');
    await expectContract(page, element, name);
    await operate(element, name);
    if (stepsOnFirstPress.includes(name)) {
      await expect.poll(async () => (await reported(page, 'step')).some((step) => !('initial' in step))).toBe(true);
    }
    const isTool = sectionOf(name) === 'tools';
    if (isTool) expect((await element.boundingBox())?.height).toBeLessThanOrEqual(800);
    const earlier = (await reported(page, 'link')).length - 1;
    const shared = await share(element, language);
    const link = shared.url.split('#')[1] ?? '';
    // A lab that is playing may have moved on since.
    // A drill shares its variant, which it reported before the first action.
    expect((await reported(page, 'link')).slice(name.startsWith('incident') ? 0 : earlier)).toContainEqual({ type: 'link', link });
    if (isTool) expect(shared.text).toContain(toolsTexts[language].share[link ? 'withInput' : 'withoutInput']);
    else expect(link).not.toBe('');
    expect(shared.url).toBe(`${host}/embed.html?lab=${name}&lang=${language}${link && `#${link}`}`);
    const isDrill = name.startsWith('incident');
    const level = isDrill ? link.replace(/-\d+$/, '') : link;
    const state =
      isExerciseSet(name) || name === 'code' ? `level="${level}" lang="${language}"` : `lang="${language}"${link && ` start="${link}"`}`;
    const python = name === 'code' ? ' python="auto"' : '';
    expect(shared.element.split('\n', 3)).toEqual([
      script(`${host}/dlq-lab.js`),
      expect.stringMatching(/^<p><a /),
      `<dlq-lab lab="${name}" ${state}${python} compact bare>`,
    ]);
    await element.evaluate((lab) => lab.setAttribute('start', 'no.such.state'));
    await expect.poll(() => latest(page, 'error')).toMatchObject({ code: expect.stringMatching(/^link_|^unknown_level$/) });

    const snippet = shared.frame.replace('&amp;compact', '&amp;compact&amp;theme=dark&amp;solved=private');
    await page.goto(await elsewhere.serve({ '/': written(snippet, { 'content-security-policy': `frame-src ${host}` }) }));
    await expectContract(page, framed(page), name);
    const opened = (await latest(page, 'link'))?.link ?? '';
    // The frame's learner gets their own variant of a drill.
    expect(isDrill ? opened.replace(/-\d+$/, '') : opened).toBe(level);
    expect((await share(framed(page), language)).url).toBe(shared.url.replace(`#${link}`, `#${opened}`));
    await operate(framed(page), name);
    expect(await reported(page, 'error')).toEqual([]);

    const requests = elsewhere.asked.filter((url) => url.startsWith('http')).map((url) => new URL(url).pathname);
    const onDemand = inForms.includes(name) ? [] : [`/labs/${name}.js`];
    expect(requests).toEqual(['/', '/dlq-lab.js', ...onDemand, '/', '/embed.html', ...onDemand]);
    expect(elsewhere.said.filter((line) => !/GL Driver Message|software WebGL/.test(line))).toEqual([]);
  });
}

test('the package declares every lab', () => {
  for (const file of ['dlq-lab.d.ts', 'custom-elements.json']) {
    const declared = readFileSync(new URL(`../../../dist/package/${file}`, import.meta.url), 'utf8');
    expect(
      names.filter((name) => !declared.includes(`'${name}'`)),
      file,
    ).toEqual([]);
  }
});

test('both modules share a page in either order, with no other file on the host', async ({ page, elsewhere }) => {
  const modules = ['dlq-lab.js', 'dlq-lab-walls.js'];
  for (const order of [modules, [...modules].reverse()]) {
    const body = `${order.map(script).join('')}<dlq-lab compact></dlq-lab><dlq-lab lab="walls" compact></dlq-lab>`;
    await page.goto(await elsewhere.serve({ ...withoutCors(...modules), '/': written(body, policy("'self'")) }));
    await expectReady(page, 2);
    for (const name of ['lifecycle', 'walls'] as const) await operate(page.locator(`dlq-lab-${name}`), name);
  }
  expect(elsewhere.asked.filter((url) => url.includes('/labs/'))).toEqual([]);
  expect(elsewhere.said.filter((line) => /error/i.test(line))).toEqual([]);
});

test('a missing or stale lab file names itself, and other labs still load from another origin', async ({ page, elsewhere }) => {
  const clocks = built('labs/clocks.js');
  const host = await elsewhere.serve({
    ...Object.fromEntries(['dlq-lab.js', 'embed.html', 'labs/refund.js'].map((file) => [`/${file}`, built(file)])),
    '/labs/clocks.js': { ...clocks, body: String(clocks.body).replace("Symbol.for('dlq-lab ", "Symbol.for('dlq-lab earlier") },
  });
  const broken = ['timers', 'clocks'];
  const expectNamed = async (lab: Locator, name: string) => {
    const file = `${host}/labs/${name}.js`;
    await expect(lab.locator('.trouble details')).toContainText(`${texts.en.chrome.missingFile} ${file}`);
    await expect.poll(() => reported(page, 'error')).toContainEqual(expect.objectContaining({ code: 'failed', file }));
  };
  const elements = [...broken, 'refund'].map((name) => `<dlq-lab lab="${name}"></dlq-lab>`);
  await page.goto(await elsewhere.serve({ '/': written(script(`${host}/dlq-lab.js`) + elements.join(''), policy(host)) }));
  for (const name of broken) await expectNamed(page.locator(`dlq-lab[lab=${name}]`), name);
  await expect.poll(() => reported(page, 'ready')).toHaveLength(1);

  const frames = [...broken, 'nowhere'].map((name) => frame(`${host}/embed.html?lab=${name}`));
  await page.goto(await elsewhere.serve({ '/': written(frames.join('')) }));
  for (const [at, name] of broken.entries()) await expectNamed(page.frameLocator(`iframe >> nth=${at}`).locator('dlq-lab'), name);
  await expect.poll(() => reported(page, 'error')).toContainEqual(expect.objectContaining({ code: 'unknown_lab', link: 'nowhere' }));
  const h5pActions = () =>
    page.evaluate(() => [...new Set(reports.filter(({ context }) => context === 'h5p').map(({ action }) => action))]);
  await expect.poll(h5pActions).toEqual(['resize']);
});

test('a sandboxed frame submits forms, and does not grow with its own height', async ({ page, elsewhere }) => {
  const words = settingsTexts.en.questions;
  await page.goto(await elsewhere.serve({ ...published(), '/': written(frame('embed.html?lab=settings')) }));
  await expectReady(page);
  const lab = framed(page);
  await lab.locator('.paste textarea').fill('resource "aws_sqs_queue" "orders" {\n  visibility_timeout_seconds = 30\n}\n');
  await expect(lab.locator('.ask')).toContainText('longest run time');
  await lab.getByRole('button', { name: words.submit, exact: true }).press('Enter');
  await expect(lab.getByRole('alert')).toHaveText(words.invalid);
  await lab.locator('.ask input').fill('30');
  await lab.locator('.ask input').press('Enter');
  await expect(lab.getByRole('button', { name: words.clear })).toBeVisible();
  await page.locator('iframe').evaluate((frame) => frame.setAttribute('height', '5000'));
  await expect.poll(() => lab.evaluate((lab) => innerHeight - lab.clientHeight)).toBeGreaterThan(2000);
  expect(elsewhere.said).toEqual([]);
});

test('compact triage reads an export within one screen, and shares none of it', async ({ page, elsewhere }) => {
  const words = benchTexts.en;
  const host = await elsewhere.serve({
    ...published(),
    '/': written(`${script('dlq-lab.js')}<dlq-lab lab="bench" compact bare></dlq-lab>`),
  });
  await page.goto(host);
  await expectReady(page);
  const lab = page.locator('dlq-lab');
  await lab.getByRole('button', { name: words.input.sample, exact: true }).click();
  await expect(lab.locator('.triage')).toBeFocused();
  expect((await lab.boundingBox())?.height).toBeLessThanOrEqual(800);
  expect((await share(lab, 'en')).url).toBe(`${host}/embed.html?lab=bench&lang=en`);
});

test('an embedded poll gives students a link to its question, and a frame follows its fragment', async ({ page, elsewhere }) => {
  await page.goto(
    await elsewhere.serve({ ...published(), '/': written(`${script('dlq-lab.js')}<dlq-lab lab="class" compact></dlq-lab>`) }),
  );
  const url = await page.locator('.sharing input').inputValue();
  await page.goto(url);
  await expect(page.locator('dlq-poll-question .outcomes')).toBeVisible();
  await expect(page.locator('.sharing')).toHaveCount(0);
  await page.goto(url.replace('#ask2.', '#count2.'));
  await expect(page.locator('.sharing input')).toHaveValue(url);
});

test('the main lab shares its current case', async ({ page, elsewhere }) => {
  await page.goto(await elsewhere.serve({ ...withoutCors('embed.html'), '/': written(frame('embed.html#story4')) }));
  await expectReady(page);
  const task = await framed(page).locator('.task').innerText();
  await page.goto((await share(framed(page), 'en')).url);
  await expect(page.locator('[data-case=known_effect] .task')).toHaveText(task);
});
