// The manual's mdBook recipe and preview command, on a folder that is laid out as mdBook builds it.
import { spawn } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { embedSnippet } from '../../../web/src/ui/embed/snippet.ts';
import { checkInPage } from '../code-driver.ts';
import { expect, page as hostPage, siteFolder, test } from '../elsewhere.ts';
import { readGuide, sampleIn } from '../guide-samples.ts';
import { whole } from '../lab.ts';
import { pythonSolutionOf } from '../python-sources.ts';

const FILES = ['dlq-lab-loader.js', 'dlq-lab.js', 'embed.html', 'labs/code.js', 'python'];

const GUIDE = 'EMBEDDING.md';

/** The chapter is in a subfolder, so its path to the root is not empty. */
function writeBook(folder: string): void {
  mkdirSync(`${folder}/part`, { recursive: true });
  for (const file of FILES) cpSync(`${siteFolder}/${file}`, `${folder}/lab/${file}`, { recursive: true });
  const head = sampleIn('docs/reference/site-generators.md', 'mdbook').replace('{{ path_to_root }}', '../');
  const embed = { lab: 'code', level: 'ack-order', title: 'Lab', language: 'en', isCompact: true, python: true } as const;
  const snippet = embedSnippet('documentation', embed, '/course/lab/');
  writeFileSync(`${folder}/part/chapter.html`, hostPage(`<meta charset="utf-8">${head}${snippet}`).body);
}

async function announcedOrigin(output: Readable): Promise<string> {
  for await (const line of createInterface(output)) {
    const origin = /http:\/\/127\.0\.0\.1:\d+/.exec(line)?.[0];
    if (origin) return origin;
  }
  throw new Error('The preview server did not start');
}

test('the Docusaurus recipe warns of its own server, and leads to the preview', () => {
  expect(readGuide(GUIDE)).toMatch(/`docusaurus serve`.*snippet's link.*\(#preview-under-a-base-path\)/);
});

test('in the guide’s preview of a book that has moved from /course/, Python runs and a snippet’s link opens its lab', async ({
  page,
}, testInfo) => {
  test.slow();
  writeBook(testInfo.outputPath('preview/th/latest'));
  // Port 0 is any free one.
  const [command = '', ...args] = sampleIn(GUIDE, 'preview').replace('8000', '0').split(' ');
  const env = { ...process.env, PYTHONUNBUFFERED: '1' };
  const server = spawn(command, args, { cwd: testInfo.outputDir, env, stdio: ['ignore', 'pipe', 'ignore'] });
  try {
    await page.goto(`${await announcedOrigin(server.stdout)}/th/latest/part/chapter.html`);
    await whole(page);
    expect(await page.evaluate(checkInPage, pythonSolutionOf('ack-order'))).toMatchObject({ verdict: 'passed' });
    await page.getByRole('link', { name: 'in DLQ Lab' }).click();
    await expect(page).toHaveURL(/\/th\/latest\/lab\/embed\.html\?lab=code/);
    await expect(page.getByRole('textbox')).toBeVisible();
  } finally {
    server.kill();
  }
});
