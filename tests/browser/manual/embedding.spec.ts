// The contract of EMBEDDING.md: its own examples, run; what it promises of frames, elements and the snippet.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { texts } from '../../../web/src/ui/text/language.ts';
import { built, dist, type Elsewhere, expect, leadToSuccess, listen, siteFolder, page as written, test } from '../elsewhere.ts';
import { Lab, test as labTest, whole, openLabMenu } from '../lab.ts';
import { labWords, toolsTexts } from '../words.ts';

const read = (file: string) => readFileSync(fileURLToPath(new URL(`../../../${file}`, import.meta.url)), 'utf8');
const contract = read('EMBEDDING.md') + read('docs/reference/embedding.md');

/** An example of the contract, for a host that stands elsewhere. */
function example(kind: string, host: string): string {
  const [, text] = new RegExp(`\`\`\`\\w+ ${kind}\\n(.*?)\`\`\``, 's').exec(contract) ?? [];
  if (!text) throw new Error(`The manual has no example ${kind}`);
  return text.replaceAll('https://lab.example', host);
}

const host = (elsewhere: Elsewhere) =>
  elsewhere.serve({ '/embed.html': built('embed.html'), '/dlq-lab.js': built('dlq-lab.js') });

/** What a page heard from its frames. */
const heard = (page: Page) => page.evaluate(() => (window as unknown as { heard: Record<string, unknown>[] }).heard);

test("the frame's example has no inner scroll bar through a whole session, at any width", async ({ page, elsewhere }) => {
  const course = await elsewhere.serve({ '/': written(`<main>${example('frame', await host(elsewhere))}</main>`) });
  await page.goto(`${course}/`);
  const frame = page.frameLocator('iframe');
  const fits = async () => {
    const inner = page.frames()[1]!;
    for (const width of [320, 768, 1280]) {
      await page.setViewportSize({ width, height: 720 });
      // The frame hears of its new width a little later.
      const spare = () =>
        inner.evaluate((width) => {
          const { scrollHeight, scrollWidth } = document.documentElement;
          return Math.abs(width - innerWidth) > 40 ? NaN : scrollHeight - innerHeight + Math.max(0, scrollWidth - innerWidth);
        }, width);
      await expect.poll(spare, `at ${width} px`).toBe(0);
    }
  };
  await expect(frame.locator('[data-option=deploy]')).toBeVisible();
  await fits();
  // The example begins in quarantine.
  await openLabMenu(frame);
  await frame.getByRole('button', { name: texts.en.actions.reset }).press('Enter');
  await leadToSuccess(frame, 'en');
  await fits();
  await frame.locator('.experiment > summary').press('Enter');
  await frame.getByRole('button', { name: toolsTexts.en.tabs.names.note }).press('Enter');
  await fits();
  await frame.getByRole('button', { name: toolsTexts.en.tabs.names.source }).press('Enter');
  await fits();
  await frame.getByRole('combobox', { name: texts.en.picker.kinds.case }).selectOption('story-free');
  await frame.getByRole('button', { name: labWords.en.inputs.edit }).press('Enter');
  await fits();
  expect(elsewhere.said).toEqual([]);
});

test('the frame tells what happens and which level is solved, names itself, and lets the Tab key go through it', { tag: '@gate' }, async ({ page, elsewhere }) => {
  const lab = await host(elsewhere);
  const course = await elsewhere.serve({
    '/': written(`<script>heard = []; addEventListener('message', ({ data }) => heard.push(data));</script><button>before</button>
      <iframe src="${lab}/embed.html?lab=lifecycle&lang=en&compact&id=first" sandbox="allow-scripts" style="width: 100%; height: 900px"></iframe><button>after</button>
      <iframe src="${lab}/embed.html?lab=levels&lang=en&level=hold-is-right&id=second" sandbox="allow-scripts" style="width: 100%; height: 900px"></iframe>
      <iframe src="${lab}/embed.html?lab=nowhere&lang=en&id=third&origin=${encodeURIComponent('https://other.example')}" sandbox="allow-scripts"></iframe>`),
  });
  await page.goto(`${course}/`);
  const first = page.frameLocator('iframe >> nth=0');
  const second = page.frameLocator('iframe >> nth=1');
  await expect.poll(async () => (await heard(page)).filter(({ type }) => type === 'ready').map(({ id }) => id).sort()).toEqual(['first', 'second']);
  await first.getByRole('button', { name: labWords.en.deliver, exact: true }).press('r');
  await expect.poll(() => heard(page)).toContainEqual({ source: 'dlq-lab', version: 1, id: 'first', type: 'step', answer: { moved: 'QUARANTINED' }, link: '1.lifecycle.c' });
  await second.getByRole('radio', { name: labWords.en.inputs.effects.unknown }).press(' ');
  await second.getByRole('button', { name: texts.en.actions.hold, exact: true }).press('Enter');
  const ofSecond = async (type: string) => (await heard(page)).filter((it) => it['type'] === type && it['id'] === 'second');
  await expect.poll(() => ofSecond('level-passed')).toMatchObject([{ level: 'hold-is-right', code: expect.stringMatching(/\S+/) }]);
  expect((await ofSecond('step')).length).toBeGreaterThan(0);
  // What is meant for another origin is not heard here.
  await expect(page.frameLocator('iframe >> nth=2').getByRole('alert')).toBeVisible();
  expect((await heard(page)).filter(({ id }) => id === 'third')).toEqual([]);
  await page.getByRole('button', { name: 'before' }).focus();
  for (let tabs = 0; tabs < 60 && !(await page.getByRole('button', { name: 'after' }).evaluate((it) => it === document.activeElement)); tabs++) await page.keyboard.press('Tab');
  await expect(page.getByRole('button', { name: 'after' })).toBeFocused();
  expect(elsewhere.said.filter((line) => !line.includes('other.example'))).toEqual([]);
});

test("the element's example: its moment, its colours, its events, and the text in it where no script runs", async ({ page, elsewhere, browser }) => {
  const body = example('element', await host(elsewhere));
  const course = await elsewhere.serve({ '/': written(body) });
  await page.goto(`${course}/`);
  const lab = new Lab(page, 'en');
  await lab.expectState('QUARANTINED');
  await expect(page).toHaveTitle(/./);
  expect(await page.locator('dlq-lab').evaluate((lab) => getComputedStyle(lab).fontFamily)).toContain('Georgia');
  await lab.press('redrive');
  await expect(page).toHaveTitle(/approval_required/);
  await expect(page).toHaveTitle(example('element-answer', course).trim());
  await expect(page.getByRole('group', { name: lab.text.tabs.title })).toHaveCount(0);
  await test.step('what the package says of the element is what the element has', async () => {
    const attributes = await page.evaluate(async () => ((await customElements.whenDefined('dlq-lab')) as unknown as { observedAttributes: string[] }).observedAttributes);
    const manifest = JSON.parse(readFileSync(`${dist}/package/custom-elements.json`, 'utf8')) as { modules: { declarations: Record<string, { name: string }[]>[] }[] };
    const declared = manifest.modules[0]!.declarations[0]!;
    const names = (of: string) => declared[of]!.map(({ name }) => name).sort();
    expect(names('attributes')).toEqual([...attributes].sort());
    const types = readFileSync(`${dist}/package/dlq-lab.d.ts`, 'utf8');
    const reference = read('docs/reference/element.md');
    for (const attribute of attributes) {
      expect(reference).toContain(`| \`${attribute}\` |`);
      expect(types).toContain(`  ${attribute.replace(/-(.)/, (_, letter) => letter.toUpperCase())}: `);
    }
    for (const event of names('events')) {
      expect(reference).toContain(`\`${event}\``);
      expect(types).toContain(`'${event}': `);
    }
    for (const property of names('cssProperties')) {
      expect(reference).toContain(`\`${property}\``);
      expect(readFileSync(`${siteFolder}/dlq-lab.js`, 'utf8')).toMatch(new RegExp(`${property}\\b`));
    }
  });
  const plain = await browser.newPage({ javaScriptEnabled: false });
  await plain.goto(`${course}/`);
  await expect(plain.getByText('This lab needs JavaScript')).toBeVisible();
  await plain.close();
});

test('an element that comes and goes a hundred times leaves nothing behind', async ({ page, elsewhere }) => {
  const course = await elsewhere.serve({ '/': written(`<script type="module" src="./dlq-lab.js"></script>`), '/dlq-lab.js': built('dlq-lab.js') });
  // Each memory of the core is seen where it is made.
  await page.addInitScript(() => {
    const memories: WebAssembly.Memory[] = [];
    const { instantiateStreaming } = WebAssembly;
    WebAssembly.instantiateStreaming = async (...given) => {
      const made = await instantiateStreaming(...given);
      memories.push(made.instance.exports['memory'] as WebAssembly.Memory);
      return made;
    };
    Object.assign(window, { memories });
  });
  await page.goto(`${course}/`);
  const round = (times: number) =>
    page.evaluate(async (times) => {
      for (let turn = 0; turn < times; turn++) {
        const lab = document.createElement('dlq-lab') as HTMLElement & { updateComplete: Promise<unknown> };
        lab.lang = 'en';
        const ready = new Promise((done) => lab.addEventListener('dlq-lab-ready', done));
        document.body.append(lab);
        await ready;
        // Moved about, too.
        document.body.prepend(lab);
        await lab.updateComplete;
        lab.remove();
      }
      return (window as unknown as { memories: WebAssembly.Memory[] }).memories.map(({ buffer }) => buffer.byteLength);
    }, times);
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const listeners = async () => {
    // Twice: what a finalizer frees is collected with the next.
    for (let turn = 0; turn < 3; turn++) await session.send('HeapProfiler.collectGarbage');
    const { metrics } = await session.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'JSEventListeners')?.value ?? 0;
  };
  // The core's part of an element is freed when the browser collects it, so that is asked for after each score.
  const score = async () => {
    const memories = await round(20);
    return { memories, listeners: await listeners() };
  };
  await score();
  const before = await score();
  for (let turn = 0; turn < 3; turn++) await score();
  const after = await score();
  expect(after.memories).toEqual(before.memories);
  // One element's may still wait to be collected.
  expect(after.listeners).toBeLessThanOrEqual(before.listeners + 60);
  expect(elsewhere.said).toEqual([]);
});

// Not the browser's own language: it has to be brought along.
labTest.describe('in Thai', () => {
  labTest.use({ language: 'th' });

  labTest('frame, element and link of the snippet are written for this moment, previewed, and work elsewhere', async ({ lab, browser }) => {
    const { page, text } = lab;
    const { embed } = text;
    await lab.press('receive_cycle');
    await lab.panel('share');
    const panel = page.getByRole('region', { name: embed.title });
    const code = panel.getByRole('textbox', { name: 'HTML' });
    await expect(code).toHaveValue(/^<script type="module" src="[^"]*"><\/script>\n<p><a .*<\/p>\n<dlq-lab /);
    await panel.getByRole('button', { name: embed.kinds.frame }).click();
    await expect(panel).toContainText('sandbox');
    await expect(code).toHaveValue(/^<iframe src="http:\/\/127[^"]*\/embed\.html\?lab=lifecycle&amp;lang=th&amp;compact#1\.lifecycle\.c"/);
    await panel.getByRole('button', { name: embed.kinds.element }).click();
    await panel.getByRole('button', { name: embed.preview }).click();
    const preview = new Lab(page, 'th');
    await expect(preview.answer).toHaveCount(2);
    // What is done there is not done here.
    const here = await code.inputValue();
    await panel.getByRole('button', { name: text.moves.redrive, exact: true }).press('Enter');
    await expect(panel.locator(preview.answer)).toContainText('HELD');
    await expect(page.locator('dlq-panel').locator(preview.answer)).toContainText('QUARANTINED');
    expect(await code.inputValue()).toBe(here);
    const other = await browser.newPage();
    for (const kind of ['frame', 'element'] as const) {
      await panel.getByRole('button', { name: embed.kinds[kind] }).click();
      const { server, origin } = await listen({ '/': written(await code.inputValue()) });
      await other.goto(`${origin}/`);
      const place = kind === 'frame' ? other.frameLocator('iframe') : other;
      await expect(place.getByRole('status', { name: text.answer.title })).toContainText('QUARANTINED');
      server.close();
    }
    await other.close();
    await panel.getByRole('button', { name: embed.kinds.link }).click();
    await expect(code).toHaveValue(/^<a href="http:\/\/127[^"]*\/\?lang=th#1\.lifecycle\.c">DLQ Lab<\/a>$/);
    await whole(page);
  });
});
