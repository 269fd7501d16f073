// A lab's file in `labs/`, on a connection that drops it and in a page that is not in UTF-8.
import { texts } from '../../../web/src/ui/text/language.ts';
import { faults } from '../axe.ts';
import { built, expect, page as hostPage, test } from '../elsewhere.ts';
import { whole } from '../lab.ts';

const { chrome } = texts.en;
const FILES = ['dlq-lab.js', 'labs/flow.js', 'labs/pattern-exercises.js', 'labs/code.js'];
const files = () => Object.fromEntries(FILES.map((file) => [`/${file}`, built(file)]));
const element = (attributes: string) => `<script type="module" src="dlq-lab.js"></script><dlq-lab ${attributes} compact bare></dlq-lab>`;

for (const { lab, start, file } of [
  { lab: 'flow', start: 'poison', file: 'flow' },
  { lab: 'delivery', start: 'outbox', file: 'pattern-exercises' },
]) {
  test(`after a dropped request for the file of ${lab}’s ${start}, the reader can try again`, async ({ page, elsewhere }) => {
    const body = `<main><h1>Chapter</h1><h2>Section</h2>${element(`lab="${lab}" start="${start}"`)}</main>`;
    await page.route(`**/labs/${file}.js*`, (route) => route.abort(), { times: 2 });
    await page.goto(await elsewhere.serve({ ...files(), '/': hostPage(body) }));
    const [tryAgain, advice] = [page.getByRole('button', { name: chrome.tryAgain }), page.getByText(chrome.missingFile)];
    await expect(page.locator('.trouble [role=alert]')).toHaveText(chrome.notDownloaded);
    await expect(advice).toBeHidden();
    await page.getByText(chrome.forAuthor).click();
    await expect(advice).toContainText(`labs/${file}.js`);
    expect(await faults(page)).toEqual([]);

    const secondFailure = page.waitForEvent('requestfailed');
    await tryAgain.press('Enter');
    await secondFailure;
    await expect(tryAgain).toBeFocused();
    await tryAgain.press('Enter');
    await expect(page.locator('.trouble')).toHaveCount(0);
    await whole(page);
    expect(await page.locator('dlq-lab').evaluate((it: HTMLElement & { entry?: string }) => it.entry)).toBe(start);
    await expect(page.locator('[data-cause]').first()).toBeVisible();
  });
}

for (const type of ['text/html', 'text/html; charset=windows-874']) {
  test(`a coding exercise starts, in Thai, in a page of the type ${type}`, async ({ page, elsewhere }) => {
    await page.goto(await elsewhere.serve({ ...files(), '/': { ...hostPage(element('lab="code" level="inbox" lang="th"')), type } }));
    await whole(page);
    expect(await page.evaluate(() => document.characterSet)).not.toBe('UTF-8');
    await page.locator('[data-action=check]').click();
    await expect(page.locator('[data-verdict=failed]')).toContainText('ยังไม่ผ่าน');
  });
}

/** Another build has its own table of chunks, and other digests. The frame's policy would refuse the changed script. */
const asEarlierBuild = (file: string): string =>
  file
    .replace(/Symbol\.for\('dlq-lab /g, '$&earlier')
    .replace(/(sha384-[\w+/]{52})[\w+/]{12}/g, '$1AAAAAAAAAAAA')
    .replace(/<meta\s+http-equiv="Content-Security-Policy"[^>]*>/, '');

for (const [host, address] of Object.entries({ element: '/', frame: '/embed.html?lang=en' })) {
  test(`after a new build is published, the ${host} of an open page says to reload, and that works despite the cache`, async ({
    page,
    elsewhere,
  }) => {
    const cached = (file: string, body = built(file).body) => ({ ...built(file), body, headers: { 'cache-control': 'max-age=600' } });
    const current = { '/dlq-lab.js': cached('dlq-lab.js'), '/embed.html': cached('embed.html'), '/labs/flow.js': cached('labs/flow.js') };
    const earlier = (file: string) => cached(file, asEarlierBuild(`${built(file).body}`));
    const answers = { ...current, '/dlq-lab.js': earlier('dlq-lab.js'), '/embed.html': earlier('embed.html'), '/': hostPage(element('')) };
    await page.goto(`${await elsewhere.serve(answers)}${address}`);
    await whole(page);
    Object.assign(answers, current);
    const mountFlow = () => page.locator('dlq-lab').evaluate((lab) => Object.assign(lab, { lab: 'flow', start: 'poison' }));
    await mountFlow();
    await expect(page.locator('.trouble [role=alert]')).toHaveText(chrome.outdated);
    await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: chrome.reload }).click()]);
    await whole(page);
    await mountFlow();
    await expect(page.locator('[data-cause]').first()).toBeVisible();
  });
}
