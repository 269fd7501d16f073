// The files that `cargo xtask build --embed` wrote, on a static server.
import { readdirSync, readFileSync } from 'node:fs';
import { inForms } from '../../web/build/manifests.ts';
import en from '../../web/src/site/text/build.en.json' with { type: 'json' };
import { root } from './development-server.ts';
import { expect, page as htmlPage, test } from './elsewhere.ts';
import { whole } from './lab.ts';

test.use({ isNew: true });

test('the embed build plays the six cases, has five labs, and says how to get the others', async ({ page, elsewhere }) => {
  const output = `${root}/dist-embed`;
  const files = readdirSync(output).sort();
  expect(files).toEqual(['dlq-lab-loader.js', 'dlq-lab.js', 'embed.html', 'index.html']);
  const answer = (file: string) => ({
    type: file.endsWith('.js') ? 'text/javascript' : 'text/html',
    body: readFileSync(`${output}/${file}`),
  });
  const origin = await elsewhere.serve({
    ...Object.fromEntries(files.map((file) => [`/${file}`, answer(file)])),
    '/other': htmlPage('<script defer src="dlq-lab-loader.js"></script><dlq-lab lab="flow"></dlq-lab>'),
  });

  await page.goto(`${origin}/index.html`);
  await whole(page);
  for (let presses = 0; (await page.locator('.recap').count()) === 0; presses++) {
    expect(presses).toBeLessThan(40);
    const forward = page.locator('[data-forward]');
    await ((await forward.count()) ? forward : page.locator('[data-option=deploy], [data-action=hold]').first()).click();
    await whole(page);
  }
  await expect(page.locator('.recap button:not([aria-label*="not answered"])')).toHaveCount(6);

  expect(inForms).toHaveLength(5);
  for (const lab of inForms) {
    await page.goto(`${origin}/embed.html?lab=${lab}`);
    await whole(page);
    await expect(page.locator(`dlq-lab-${lab}`)).toBeVisible();
    await expect(page.locator('.trouble')).toHaveCount(0);
  }
  for (const address of ['other', 'embed.html?lab=code', 'embed.html?lab=delivery#outbox']) {
    await page.goto(`${origin}/${address}`);
    await expect(page.locator('.trouble')).toContainText(en.needsFullBuild);
  }
  expect(elsewhere.said).toEqual([]);
});
