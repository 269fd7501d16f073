// The lab wherever it is opened. In each form the course's way is led, a check runs to its end, and nothing more is asked for.
import { execFileSync } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { words as gradebook } from '../../../web/src/teach/gradebook/words.en.ts';
import { namesIn } from '../../../web/src/site/lab-names.ts';
import { lessonPage } from '../../../web/src/site/registry.ts';
import { order } from '../../../web/src/site/structure.ts';
import { en } from '../../../web/src/ui/text/en.ts';
import { headerTexts } from '../../../web/src/site/text/header.ts';
import { navigationTexts } from '../../../web/src/site/text/navigation.ts';
import { th } from '../../../web/src/ui/text/th.ts';
import storedCodes from '../../stored/completion-codes/1/every-exercise.json' with { type: 'json' };
import { built, check, dist, expect, leadToSuccess, siteFolder, page as written, test } from '../elsewhere.ts';
import { solveFirstContact } from '../exercise.ts';
import { answers, speak, whole } from '../lab.ts';
import { solveExpiryScene } from '../lesson.ts';
import { labWords } from '../words.ts';

/** What was asked for over a network. */
const overNetwork = (asked: string[]) => asked.filter((url) => !url.startsWith('data:') && !url.startsWith('blob:'));

/** From a stop, whose menu has the sections. */
async function openSection(page: Page, name: string): Promise<void> {
  await page.locator('.stop-bar [data-action=menu]').click();
  await page.getByRole('link', { name, exact: true }).click();
}

test('on a page of another origin: labs and a check of the module, beside sandboxed frames of an opaque origin', { tag: '@gate' }, async ({ page, elsewhere }) => {
  const host = await elsewhere.serve({ '/embed.html': built('embed.html'), '/dlq-lab.js': built('dlq-lab.js') });
  const frame = (query: string) =>
    `<iframe src="${host}/embed.html?${query}" sandbox="allow-scripts" title="${query}" style="width: 100%; height: 900px"></iframe>`;
  const course = await elsewhere.serve({
    '/': written(`${frame('lab=lifecycle&lang=th')}${frame('lab=check&lang=en')}
      <dlq-lab id="first" lab="lifecycle" lang="en"></dlq-lab><dlq-lab id="second" lang="th" bare></dlq-lab>
      <dlq-lab id="check" lab="check" bare></dlq-lab><script type="module" src="${host}/dlq-lab.js"></script>`),
  });
  await page.goto(`${course}/`);
  await whole(page);
  await check(page.locator('#check'));
  await check(page.frameLocator('iframe >> nth=1'));
  await leadToSuccess(page.frameLocator('iframe >> nth=0'), 'th');
  await leadToSuccess(page.locator('#first'), 'en');
  // The other one goes its own way.
  const second = page.locator('#second');
  await second.getByRole('button', { name: labWords.th.deliver, exact: true }).press('r');
  await expect(second.getByRole('status', { name: th.answer.title })).toContainText(th.answer.moved.QUARANTINED);
  await expect(page.locator('#first').getByRole('status', { name: en.answer.title })).toContainText('SUCCEEDED');
  expect(overNetwork(elsewhere.asked).sort()).toEqual([`${course}/`, `${host}/dlq-lab.js`, `${host}/embed.html?lab=check&lang=en`, `${host}/embed.html?lab=lifecycle&lang=th`].sort());
  expect(elsewhere.said).toEqual([]);
});

// No init script may touch localStorage here. That early in a file: page, the access can overtake the navigation's commit,
// and Chromium then gives the document an empty storage area whose writes it discards.
const withoutInitStorage = test.extend({ isNew: true });

withoutInitStorage('the one file, opened from a disk at a link: its moment, every lab and the lesson', { tag: '@gate' }, async ({ page, elsewhere }) => {
  const file = pathToFileURL(`${siteFolder}/dlq-lab.html`).href;
  await page.goto(`${file}?lang=th#1.lifecycle.c~s1-2~a~f~n12`);
  await expect(page.locator('li[data-gate=age]')).toContainText(th.facts.age(12, 12));
  await whole(page);
  await page.getByRole('button', { name: th.actions.reset, exact: true }).click();
  await leadToSuccess(page, 'th');
  await expect(page).toHaveURL(/#1\.lifecycle/);
  const called = namesIn('th');
  const openFromLearn = async (name: string) => {
    await openSection(page, headerTexts.th.sections.learn);
    await page.locator('#dlq .also button').click();
    await page.locator('.overview').getByText(name, { exact: true }).click();
  };
  await openFromLearn(called.check);
  await check(page);
  await openFromLearn(called.levels);
  await whole(page);
  await expect(page.getByRole('button', { name: th.moves.receive_once, exact: true })).toBeVisible();
  await openFromLearn(navigationTexts.th.stops.lesson);
  await expect(page.getByRole('article')).toHaveCount(1);
  await whole(page);
  await solveExpiryScene(page);
  await speak(page, 'en');
  await whole(page);
  await expect(page.locator('.gate-icon')).toHaveCount(8);
  await page.locator('[data-forward]').click();
  await expect(page.getByRole('heading', { name: 'The next engineer' })).toBeFocused();
  expect(overNetwork(elsewhere.asked).filter((url) => !url.startsWith('file:'))).toEqual([]);
  expect(elsewhere.said).toEqual([]);
});

withoutInitStorage('the course file, opened from disk: every lab, Practice and Teach, without a request', async ({ page, elsewhere }) => {
  test.slow();
  const file = pathToFileURL(`${dist}/dlq-lab-course.html`).href;
  const linksToOtherFiles = page.locator('a[href]:not([href^="?"], [href^="#"], [href^="https:"], [href*="dlq-lab-course.html"])');
  for (const lab of order) {
    // The link skips the tour.
    await page.goto(`${file}?lab=${lab}&lang=en${lab === 'lifecycle' ? '#1.lifecycle.c' : ''}`);
    await answers(page, lab);
    await expect(page.getByRole('alert').filter({ hasText: /\S/ }), lab).toHaveCount(0);
    await expect(linksToOtherFiles, lab).toHaveCount(0);
  }
  await page.goto(`${file}?lab=levels&lang=en#first-contact`);
  await answers(page, 'levels');
  await solveFirstContact(page);
  await openSection(page, headerTexts.en.sections.practice);
  await expect(page.locator('.exercises .done')).toHaveCount(1);
  await expect(page.locator('.exercises')).toHaveCount(11);
  await page.getByRole('link', { name: headerTexts.en.sections.teach, exact: true }).click();
  const codes = Object.values(storedCodes).map(([first]) => first);
  await page.getByRole('textbox', { name: gradebook.field }).fill(`Malee: ${codes.join(' ')}`);
  await page.getByRole('combobox', { name: gradebook.assign.label }).selectOption(gradebook.assign.submitted);
  await page.getByRole('button', { name: gradebook.grade, exact: true }).click();
  await expect(page.getByRole('row', { name: 'Malee' }).getByRole('cell').first()).toHaveText('5?');
  await expect(linksToOtherFiles).toHaveCount(0);
  expect(overNetwork(elsewhere.asked).filter((url) => !url.startsWith(file))).toEqual([]);
  expect(elsewhere.said.filter((line) => !line.includes('GL Driver Message'))).toEqual([]);
});

test('verifyCodes accepts the stored code of every exercise in Node.js', () => {
  const codes = Object.values(storedCodes).flat();
  const program = `import { verifyCodes } from '${pathToFileURL(`${dist}/package/engine.js`)}';
    for (const { verdict } of await verifyCodes(${JSON.stringify(codes)})) console.log(verdict);`;
  const output = execFileSync(process.execPath, ['--input-type=module'], { input: program, encoding: 'utf8' });
  expect(output.trim().split('\n')).toEqual(codes.map(() => 'right'));
});

test('the site: each page says where the others are, from any folder', async ({ page }) => {
  await page.goto(`./${lessonPage('th')}`);
  await whole(page);
  await page.locator('.stop-bar [data-action=menu]').click();
  const hrefs = await page.getByRole('navigation').getByRole('link').evaluateAll((links) => links.map((link) => link.getAttribute('href') ?? ''));
  expect(hrefs).toEqual(expect.arrayContaining(['./learn.html?lang=th', './incident.html?lang=th#missing-row']));
  expect(hrefs.every((href) => href.startsWith('./'))).toBe(true);
});
