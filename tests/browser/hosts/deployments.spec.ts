// Several deployments on one origin, with the current and the version 1 service worker: none breaks another's offline use.
import { readFileSync } from 'node:fs';
import { type Answer, expect, page as htmlPage, test } from '../elsewhere.ts';

test.use({ keepsOffline: true });

const current = readFileSync(new URL('../../../web/offline.js', import.meta.url), 'utf8');
const version1 = readFileSync(new URL('../../stored/service-worker/1/offline.js.txt', import.meta.url), 'utf8');

test('each deployment keeps its own cache, and an update removes only its own old files', async ({ page, elsewhere }) => {
  const answers: Record<string, Answer> = { '/': htmlPage('') };
  const origin = await elsewhere.serve(answers);
  // This page is outside every scope, so no update has to wait.
  await page.goto(origin);
  const install = async (folder: string, worker: string, version: string) => {
    const files = {
      [folder]: htmlPage('<script src="assets/main.js"></script>'),
      [`${folder}assets/main.js`]: { type: 'text/javascript', body: `document.title = '${version}';` },
      [`${folder}offline.js`]: {
        type: 'text/javascript',
        body: worker.replace('{{version}}', version).replace('{{files}}', "['./', './assets/main.js']"),
      },
    };
    Object.assign(answers, files);
    await page.evaluate(async (script) => {
      const { installing } = await navigator.serviceWorker.register(script);
      while (installing?.state !== 'activated') await new Promise((resolve) => installing?.addEventListener('statechange', resolve));
    }, `${folder}offline.js?${version}`);
    // From now on, only the cache has them.
    for (const path of Object.keys(files)) delete answers[path];
  };
  const cacheNames = async () => (await page.evaluate(() => caches.keys())).map((name) => name.replace(`dlq-lab:v2 ${origin}`, ''));

  await install('/a/nested/', current, 'one');
  await install('/a/', current, 'one');
  await install('/b/', version1, 'old');
  await install('/b/nested/', version1, 'old');
  await install('/a/', current, 'two');
  await install('/b/', current, 'three');
  for (const [folder, version] of Object.entries({ '/b/nested/': 'old', '/a/': 'two', '/a/nested/': 'one', '/b/': 'three' })) {
    await page.goto(origin + folder);
    await expect(page).toHaveTitle(version);
  }
  await install('/b/nested/', current, 'four');
  expect(await cacheNames()).toEqual(['/a/nested/ one', '/a/ two', '/b/ three', '/b/nested/ four']);
});
