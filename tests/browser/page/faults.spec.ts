// When something is wrong: a core that traps, a core that does not load, and several labs on one page.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { pageFile } from '../../../web/src/core/manifest.ts';
import { type Language, texts } from '../../../web/src/ui/text/language.ts';
import { expect, Lab, replace, test, whole } from '../lab.ts';
import { checkTexts, labWords } from '../words.ts';

/** Lets the page's own core trap where this is asked of it, while the page says `trap`; `once` traps one call. */
const trap = (asked: string) => {
  const instantiate = WebAssembly.instantiateStreaming;
  WebAssembly.instantiateStreaming = async (...source) => {
    const { instance, module } = await instantiate.apply(WebAssembly, source);
    const act = instance.exports[asked] as (...values: unknown[]) => unknown;
    const exports = {
      ...instance.exports,
      [asked]: (...values: unknown[]) => {
        const page = window as unknown as { trap?: boolean | 'once' };
        if (page.trap) {
          page.trap = page.trap !== 'once';
          throw new WebAssembly.RuntimeError('unreachable');
        }
        return act(...values);
      },
    };
    return { instance: { exports } as WebAssembly.Instance, module };
  };
};

test('a core that traps is told with the link to the moment before it, and a fresh machine goes on', async ({ page }) => {
  await page.addInitScript(trap, 'lifecyclelab_run');
  const lab = new Lab(page, 'en');
  await lab.open();
  await lab.press('receive_cycle');
  await page.evaluate(() => Object.assign(window, { trap: 'once' }));
  await lab.press('redrive');
  const alert = page.getByRole('alert');
  await expect(alert).toContainText(lab.text.chrome.crashed);
  await expect(alert).toContainText('1.lifecycle.c');
  await lab.expectState('READY');
  await lab.press('receive_cycle');
  await lab.expectState('QUARANTINED');
  await expect(alert).toHaveCount(0);
  await test.step('what was typed is still there when the core was replaced', async () => {
    await lab.press('redrive');
    const { controls, note } = lab.text;
    const typed = '{"schema_version":2,"video_id":"V-18","note":"half a thought';
    await lab.editBodies();
    await page.getByRole('textbox', { name: controls.candidate }).fill(typed);
    await lab.close();
    await lab.panel('note');
    await page.getByRole('textbox', { name: note.name }).fill('Somchai');
    await lab.button(note.back).click();
    await lab.editBodies();
    const id = page.getByRole('textbox', { name: controls.operationId });
    await page.evaluate(() => Object.assign(window, { trap: 'once' }));
    await id.fill('video-review-18');
    // Used, and lost on the way.
    await id.press('Enter');
    await expect(alert).toContainText(lab.text.chrome.crashed);
    await lab.expectState('READY');
    await lab.freePlay();
    await lab.editBodies();
    await expect(id).toHaveValue('video-review-18');
    await expect(page.getByRole('textbox', { name: controls.candidate })).toHaveValue(typed);
    await lab.close();
    await lab.press('receive_cycle');
    await lab.press('redrive');
    await lab.panel('note');
    await expect(page.getByRole('textbox', { name: note.name })).toHaveValue('Somchai');
  });
});

test('a core that traps at once is told once, and is not begun again for ever', async ({ page }) => {
  await page.addInitScript(trap, 'lifecyclelab_run');
  await page.addInitScript(() => Object.assign(window, { trap: true }));
  await page.goto('./');
  await expect(page.getByRole('alert')).toContainText(new Lab(page, 'en').text.chrome.failed);
});

/** What the page around a lab is told when something is wrong. */
const told = (page: Page) =>
  page.evaluate(() => {
    const errors: unknown[] = [];
    Object.assign(window, { errors });
    document.addEventListener('dlq-lab-error', (event) => errors.push((event as CustomEvent).detail));
  });

const errors = (page: Page) => page.evaluate(() => (window as unknown as { errors: unknown[] }).errors);

test('a core that does not load offers another attempt, and says what to ask for, in every kind of lab', async ({ page }) => {
  await page.route('**/*.wasm', (route) => route.abort());
  await page.addInitScript(() => document.addEventListener('dlq-lab-error', (event) => {
    const { code } = (event as CustomEvent<{ code: string }>).detail;
    document.documentElement.setAttribute('data-told', code);
  }));
  const { chrome } = new Lab(page, 'en').text;
  // In the page, in a worker, among exercises, and in a tool.
  for (const lab of ['lifecycle', 'check', 'levels', 'settings'] as const) {
    await page.goto(pageFile(lab));
    const notice = page.locator(`dlq-lab[lab=${lab}] .trouble`);
    await expect(notice.getByRole('alert'), lab).toHaveText(chrome.notDownloadedOnSite);
    await expect(notice.getByRole('button')).toHaveText(chrome.tryAgain);
    await expect(notice.locator('details')).toContainText(chrome.failedNext);
    await expect(page.locator('html')).toHaveAttribute('data-told', 'failed');
    await expect(page.getByText(chrome.loading)).toHaveCount(0);
  }
});

const fixture = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

for (const [tool, input, place, result] of [
  ['bench', fixture('triage/samples/sqs-1-standard.json'), '.triage', 'pay-7f31'],
  ['settings', 'resource "aws_sqs_queue" "early" {\n  name = "early"\n}\n', '.verdict', 'early'],
  ['crontab', '0 3 * * * /srv/early\n', '.summary', '/srv/early'],
] as const) {
  test(`${tool}: input entered while the core loads is kept and analyzed`, async ({ page }) => {
    let release = () => {};
    const released = new Promise<void>((resolve) => (release = resolve));
    await page.route('**/*.wasm', (route) => released.then(() => route.continue()));
    await page.goto(pageFile(tool), { waitUntil: 'commit' });
    const field = page.locator('.paste textarea');
    await field.focus();
    await replace(field, input);
    await expect(page.getByText(texts.en.chrome.loading)).toBeVisible();
    release();
    await whole(page);
    await expect(page.locator(place)).toContainText(result);
    await expect(field).toHaveValue(input);
    // Triage moves the focus to its result.
    if (tool !== 'bench') await expect(field).toBeFocused();
  });
}

for (const file of ['*-worker-*.js', '*.wasm']) {
  test(`a tool keeps its input when ${file} is tried again`, async ({ page }) => {
    await page.route(`**/assets/${file}`, (route) => route.abort(), { times: 1 });
    await page.goto(pageFile('crontab'));
    const field = page.locator('.paste textarea');
    await replace(field, '0 3 * * * /srv/early\n');
    await page.getByRole('button', { name: texts.en.chrome.tryAgain }).click();
    await expect(page.locator('.summary')).toContainText('/srv/early');
    await expect(field).toHaveValue('0 3 * * * /srv/early\n');
    await expect(page.locator('.trouble')).toHaveCount(0);
  });
}

test('a check whose core traps is told with its rules, what was chosen stays, and a fresh one goes on', async ({ page }) => {
  const words = checkTexts.en;
  await page.route('**/check-worker-*.js', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: `${TRAP_IN_WORKER}${await response.text()}` });
  });
  await page.goto('check.html#1.lifecycle.c');
  const verdict = page.getByRole('status', { name: words.result });
  await expect(verdict).toHaveText(words.holds('3,360'));
  await told(page);
  const gates = page.getByRole('group', { name: words.redriveGates });
  await gates.getByRole('checkbox').nth(1).uncheck();
  await gates.getByRole('checkbox').nth(3).uncheck();
  const alert = page.getByRole('alert');
  await expect(alert).toContainText(new Lab(page, 'en').text.chrome.crashed);
  await expect(alert).toContainText('p3-1-12~r24');
  expect(await errors(page)).toEqual([{ code: 'crashed', link: 'p3-1-12~r24' }]);
  await expect(gates.getByRole('checkbox').nth(1)).not.toBeChecked();
  await gates.getByRole('checkbox').nth(1).check();
  await gates.getByRole('checkbox').nth(3).check();
  await expect(verdict).toHaveText(words.holds('3,360'));
  await expect(alert).toHaveCount(0);
});

/** Before the worker's own script: rules with gates 2 and 4 off trap in the core. */
const TRAP_IN_WORKER = `
const instantiate = WebAssembly.instantiateStreaming;
WebAssembly.instantiateStreaming = async (...source) => {
  const { instance, module } = await instantiate.apply(WebAssembly, source);
  const make = instance.exports.checklab_new;
  const exports = {
    ...instance.exports,
    checklab_new: (rules) => {
      if (rules === 'p3-1-12~r24') {
        throw new WebAssembly.RuntimeError('unreachable');
      }
      return make(rules);
    },
  };
  return { instance: { exports }, module };
};
`;

test('two labs on one page, one moved about, know nothing of each other, and an unknown one is named', async ({ page }) => {
  const body = '<div id="a"><dlq-lab lang="en"></dlq-lab></div><div id="b"><dlq-lab lang="th"></dlq-lab></div><div id="c"><dlq-lab lab="nowhere"></dlq-lab></div>';
  await page.route('**/two.html', (route) => route.fulfill({ contentType: 'text/html', body: pageWith(body) }));
  await page.goto('two.html');
  const [first, second] = ['#a', '#b'].map((id) => page.locator(id));
  if (!first || !second) throw new Error('two labs are on the page');
  await first.getByRole('button', { name: labWords.en.deliver, exact: true }).press('r');
  await page.evaluate(() => document.querySelector('#b')?.append(document.querySelector('#a dlq-lab') as Node));
  const [moved, other] = [page.locator('dlq-lab[lang=en]'), page.locator('dlq-lab[lang=th]')];
  await expect(moved.getByRole('status', { name: new Lab(page, 'en').text.answer.title })).toContainText('QUARANTINED');
  await expect(other.getByRole('status', { name: new Lab(page, 'th').text.answer.title })).toContainText('READY');
  await other.getByRole('button', { name: labWords.th.deliver, exact: true }).click();
  await expect(other.getByRole('status', { name: new Lab(page, 'th').text.answer.title })).toContainText('QUARANTINED');
  await expect(page.locator('#c').getByRole('alert')).toContainText(new Lab(page, 'en').text.chrome.unknownLab('nowhere'));
});

test('a lab without a language of its own follows the page around it', async ({ page }) => {
  const body = '<div id="around" lang="th"><dlq-lab></dlq-lab></div><dlq-lab lang="en"></dlq-lab><section id="shadow"></section>';
  await page.route('**/followed.html', (route) => route.fulfill({ contentType: 'text/html', body: pageWith(body) }));
  await page.goto('followed.html');
  await page.evaluate(() => {
    const inner = document.createElement('dlq-lab');
    document.querySelector('#shadow')?.attachShadow({ mode: 'open' }).append(inner);
  });
  const [follows, own, shadowed] = ['#around dlq-lab', 'dlq-lab[lang=en]', '#shadow dlq-lab'].map((lab) => page.locator(lab).first());
  const title = (language: Language) => ({ name: labWords[language].title, exact: true, level: 2 });
  await expect(follows!.getByRole('heading', title('th'))).toBeVisible();
  await expect(shadowed!.getByRole('heading', title('en'))).toBeVisible();
  await page.evaluate(() => document.querySelector('#around')?.setAttribute('lang', 'en-GB'));
  await expect(follows!.getByRole('heading', title('en'))).toBeVisible();
  await page.evaluate(() => (document.documentElement.lang = 'th'));
  await expect(shadowed!.getByRole('heading', title('th'))).toBeVisible();
  await expect(own!.getByRole('heading', title('en'))).toBeVisible();
  // The nearer one still says otherwise.
  await expect(follows!.getByRole('heading', title('en'))).toBeVisible();
});

/** A page of someone else's with the built module in it. */
function pageWith(body: string): string {
  return `<!doctype html><html lang="en"><title>article</title><script type="module" src="./dlq-lab.js"></script><main>${body}</main></html>`;
}
