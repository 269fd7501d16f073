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
