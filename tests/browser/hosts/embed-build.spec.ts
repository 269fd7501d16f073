// The files of `cargo xtask build --embed`, bundled from only its two wasm modules, on a static server.
import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { inForms } from '../../../web/build/manifests.ts';
import { target } from '../../../web/build/target.ts';
import en from '../../../web/src/site/text/build.en.json' with { type: 'json' };
import { root } from '../development-server.ts';
import { expect, page as htmlPage, test } from '../elsewhere.ts';
import { whole } from '../lab.ts';

test.use({ isNew: true });

test('the embed build plays the six cases, has five labs, and says how to get the others', async ({ page, elsewhere }, info) => {
  const [own, output] = [info.outputPath('target'), info.outputPath('output')];
  for (const file of ['forms.js', 'forms_bg.wasm', 'check.js', 'check_bg.wasm'])
    cpSync(`${target}/bindings/${file}`, `${own}/bindings/${file}`);
  const vite = ['node_modules/vite/bin/vite.js', 'build', '--mode', 'embed', '--outDir', output];
  execFileSync('node', vite, { cwd: root, env: { ...process.env, CARGO_TARGET_DIR: own }, stdio: 'pipe' });
  const files = readdirSync(output).sort();
  expect(files).toEqual(['dlq-lab.js', 'embed.html', 'index.html']);
  const answer = (file: string) => ({
    type: file.endsWith('.js') ? 'text/javascript' : 'text/html',
    body: readFileSync(`${output}/${file}`),
  });
  const origin = await elsewhere.serve({
    ...Object.fromEntries(files.map((file) => [`/${file}`, answer(file)])),
    '/other': htmlPage('<script type="module" src="dlq-lab.js"></script><dlq-lab lab="flow"></dlq-lab>'),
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
