// A chapter with ten labs at 1.6 Mbit/s: the time until one lab is ready, beside that lab alone. Times are only printed.
import { gzipSync } from 'node:zlib';
import type { Browser } from '@playwright/test';
import { sized } from './benchmark.ts';
import { type Answer, expect, test } from './elsewhere.ts';
import { chapterPage, labFiles, section, TEN_LABS } from './long-chapter.ts';
import { windows } from './stop-window.ts';

const NETWORK = { offline: false, latency: sized(150, 0), downloadThroughput: sized(1_600_000 / 8, -1), uploadThroughput: -1 };

const ROUNDS = sized(3, 1);

const compressed = ({ body, ...answer }: Answer): Answer => ({ ...answer, body: gzipSync(body), headers: { 'content-encoding': 'gzip' } });

/** From the start of a first visit. */
async function secondsUntilReady(browser: Browser, address: string, lab: string): Promise<number> {
  const page = await browser.newPage({ viewport: windows.phone });
  await (await page.context().newCDPSession(page)).send('Network.emulateNetworkConditions', NETWORK);
  await page.addInitScript(() => {
    addEventListener('dlq-lab-ready', ({ target }) => (target as Element).setAttribute('data-ready', `${performance.now()}`));
  });
  await page.goto(address, { waitUntil: 'commit' });
  const ready = await page.locator(`[lab=${lab}][data-ready]`).getAttribute('data-ready', { timeout: 60_000 });
  await page.close();
  return Number(ready) / 1000;
}

const median = (values: number[]): number => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;

for (const [name, index] of Object.entries({ 'the first lab': 0, 'the lab below a linked heading near the end': 8 })) {
  test(`in a chapter of ten labs, ${name} beside that lab alone`, async ({ browser, elsewhere }) => {
    const sections = TEN_LABS.map(section);
    const files = { ...labFiles(), '/chapter': chapterPage(sections.join('')), '/alone': chapterPage(sections[index] ?? '') };
    const origin = await elsewhere.serve(Object.fromEntries(Object.entries(files).map(([path, answer]) => [path, compressed(answer)])));
    const lab = TEN_LABS[index]?.lab ?? '';
    const fragment = index === 0 ? '' : `#part-${index}`;
    const alone: number[] = [];
    const inChapter: number[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      alone.push(await secondsUntilReady(browser, `${origin}/alone`, lab));
      inChapter.push(await secondsUntilReady(browser, `${origin}/chapter${fragment}`, lab));
    }
    expect([...alone, ...inChapter].every(Number.isFinite)).toBe(true);
    const ratio = median(inChapter) / median(alone);
    console.log(`${name}: ${median(inChapter).toFixed(2)} s of ten, ${median(alone).toFixed(2)} s alone, ${ratio.toFixed(2)} times`);
  });
}
