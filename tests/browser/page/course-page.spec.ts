// The main lab in a course page: a text column or a phone, with the lab's top at the top of the window.
import type { Frame, Page } from '@playwright/test';
import { test } from '../elsewhere.ts';
import { type Attributes, embed, embedNext, hosts } from '../embedded-view.ts';
import { expect, whole } from '../lab.ts';
import { windows } from '../stop-window.ts';
import { labWords } from '../words.ts';

/** The host page's margins leave a column of 700 px. */
const COLUMN = { width: 732, height: 657 };

/** Of a documentation site's sticky header. */
const HEADER_HEIGHT = 64;

const PARTS = '.lab-bar, .scene, .exhibit, .wide-stage .inputs, .message-card, .dock .messages, .dock button';

/** Runs in the page: the parts that end below a window of this height, or whose text is cut. */
function misfits(lab: Element, { parts, height }: { parts: string; height: number }): string[] {
  const { top } = lab.getBoundingClientRect();
  return [...(lab.shadowRoot?.querySelectorAll(parts) ?? [])]
    .filter(
      (part) => part.getBoundingClientRect().bottom - top > height || (!part.matches('.scene') && part.scrollWidth > part.clientWidth + 1),
    )
    .map((part) => `${part.className}: ${part.textContent?.trim().slice(0, 40)}`);
}

async function expectInView(frame: Frame, moment: string, parts = PARTS): Promise<void> {
  await whole(frame);
  const window = { parts, height: frame.page().viewportSize()?.height ?? 0 };
  expect.soft(await frame.locator('dlq-lab-lifecycle').evaluate(misfits, window), moment).toEqual([]);
}

const open = (page: Page, link: string) => page.locator('dlq-lab').evaluate((lab, start) => lab.setAttribute('start', start), link);

/** Presses every option of the six cases, and every button that follows it. */
async function walk(page: Page, frame: Frame, parts: string): Promise<void> {
  const press = async (selector: string, name: string) => {
    await frame.locator(selector).first().press('Enter');
    await expectInView(frame, `${name} after ${selector}`, parts);
  };
  await expectInView(frame, 'the opening', parts);
  await press('[data-forward]', 'case 1');
  await expect(frame.locator('.dock button')).toHaveCount(3);
  for (const option of ['resend', 'rewrite', 'deploy']) await press(`[data-option=${option}]`, 'case 1');
  for (const action of ['work', 'redrive', 'consume']) {
    await expect(frame.locator('.dock button')).toHaveCount(1);
    await press(`[data-action=${action}]`, 'case 1');
  }
  for (const anchor of ['story4', 'story-no-effect', 'story5', 'story7', 'story9']) {
    for (const choice of ['hold', 'unchecked']) {
      await open(page, anchor);
      await expect(frame.locator('.exhibit')).toBeVisible();
      await expect(frame.locator('.dock button')).toHaveCount(2);
      await expectInView(frame, anchor, parts);
      await press(`[data-action=${choice}]`, anchor);
      while ((await frame.locator('[data-action^="show-"]').count()) > 0) await press('[data-action^="show-"]', `${anchor} ${choice}`);
    }
  }
  await open(page, 'story-recap');
  await expectInView(frame, 'the recap', parts);
}

for (const lang of ['th', 'en']) {
  test(`in ${lang}, every step of the six cases fits a column of 700 px, below a header`, async ({ page }) => {
    await page.setViewportSize({ ...COLUMN, height: COLUMN.height - HEADER_HEIGHT });
    const frame = await embed(page, 'element', { lab: 'lifecycle', lang, compact: '', story: '' });
    await expect(frame.locator('.checkpoint .actor')).toHaveCount(8);
    await walk(page, frame, `${PARTS}, .frame`);
  });

  test(`in ${lang}, both answers of each later case are in view on a phone`, async ({ page }) => {
    await page.setViewportSize(windows.phone);
    const frame = await embed(page, 'element', { lab: 'lifecycle', lang });
    for (const anchor of ['story4', 'story-no-effect', 'story5', 'story7', 'story9']) {
      await open(page, anchor);
      await expectInView(frame, anchor);
    }
  });
}

for (const host of hosts) {
  test(`the ${host} has each control under its gate at 600, 700 and 900 px`, async ({ page }) => {
    const frame = await embed(page, host, { lab: 'lifecycle', lang: 'en', start: '1.lifecycle.c..f' });
    const centres = (selector: string) =>
      frame.locator(selector).evaluateAll((all) => all.map((it) => it.getBoundingClientRect()).map(({ x, width }) => x + width / 2));
    for (const width of [600, 700, 900]) {
      await page.setViewportSize({ ...COLUMN, width: width + 32 });
      await expect(async () => {
        const [gates, controls] = [await centres('.checkpoint.redrive .tile'), await centres('.gate')];
        expect(gates.map((x, index) => Math.abs(x - (controls[index] ?? 0)) < 4)).toEqual(Array(8).fill(true));
      }).toPass();
    }
  });
}

/** Runs in the page: the words of a button that are on two lines. Thai has no spaces, so these are its English words. */
function brokenWords(buttons: Element[]): string[] {
  return buttons.flatMap((button) => {
    const texts = [button, ...button.querySelectorAll('*')].flatMap((it) => [...it.childNodes].filter((node) => node instanceof Text));
    return texts.flatMap((node) =>
      [...node.data.matchAll(/\w+/g)].flatMap(({ 0: word, index }) => {
        const range = new Range();
        range.setStart(node, index);
        range.setEnd(node, index + word.length);
        return range.getClientRects().length > 1 || button.scrollWidth > button.clientWidth ? word : [];
      }),
    );
  });
}

test('no word breaks inside a button of Free play', async ({ page }) => {
  for (const lang of ['th', 'en']) {
    await embed(page, 'element', { lab: 'lifecycle', lang, start: 'story-free', compact: '' });
    for (const width of [320, 360, 375, 390]) {
      await page.setViewportSize({ width, height: 664 });
      await expect.poll(() => page.locator('.dock button').evaluateAll(brokenWords), `${lang} ${width}`).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
    }
  }
});

test('Reset, Share, the language and the theme are behind one button', async ({ page }) => {
  await page.setViewportSize(COLUMN);
  await embed(page, 'element', { lab: 'lifecycle', lang: 'en', start: '1.lifecycle.c' });
  await page.locator('dlq-lab').evaluate((lab) => lab.removeAttribute('bare'));
  const more = page.getByRole('button', { name: 'More' });
  await expect(page.getByRole('combobox')).toHaveCount(1);
  await more.press('Enter');
  const menu = page.getByRole('group', { name: 'More' });
  await expect(menu).toBeInViewport({ ratio: 1 });
  await expect(menu.getByRole('button')).toHaveText(['Reset', 'Share']);
  await page.getByRole('combobox', { name: 'Theme' }).selectOption('dark');
  await expect(page.locator('dlq-lab')).toHaveAttribute('theme', 'dark');
  await menu.getByRole('button', { name: 'Reset' }).press('Enter');
  await expect(page.locator('.state.current .name')).toHaveText('READY');
  await expect(menu).toBeHidden();
  await expect(more).toBeFocused();
  await more.click();
  await page.getByRole('combobox', { name: 'Language' }).selectOption('th');
  await expect(page.locator('[data-forward]')).toHaveText(labWords.th.deliver);
});

test.describe('with a finger', () => {
  test.use({ hasTouch: true, isMobile: true });

  test('the controls are a grid of large targets below the story', async ({ page }) => {
    await embed(page, 'element', { lab: 'lifecycle', lang: 'en', style: 'width: 700px' });
    const [dock, control] = await Promise.all(['.dock', '.gate label'].map((it) => page.locator(it).first().boundingBox()));
    expect(control?.y).toBeGreaterThan((dock?.y ?? 0) + (dock?.height ?? 0));
    expect(control?.height).toBeGreaterThanOrEqual(44);
    await expect(page.locator('.checkpoint .actor')).toHaveCount(8);
  });
});

/** The greatest heights allowed, in Thai and English: of the main lab without and with its cases, and of each exercise. */
const MAX_HEIGHTS = {
  lifecycle: [700, 700],
  story: [752, 752],
  'first-contact': [557, 572],
  'passing-fault': [569, 584],
  'way-back': [593, 608],
  'too-early': [569, 608],
  'schema-three': [569, 584],
  'last-tick': [568, 583],
  'changed-later': [569, 608],
  'two-gates': [618, 612],
  'hold-is-right': [597, 612],
  'hold-note': [501, 501],
  foretell: [654, 669],
  'repair-rules': [669, 663],
  'no-answer': [660, 654],
};

for (const pointer of ['mouse', 'finger']) {
  test.describe(`with a ${pointer}, in a column of 700 px`, () => {
    test.use({ hasTouch: pointer === 'finger', isMobile: pointer === 'finger', viewport: COLUMN });

    test('a compact lab is no taller than its limit', async ({ page }) => {
      for (const [name, heights] of Object.entries(MAX_HEIGHTS)) {
        const lab = { lifecycle: { lab: 'lifecycle' }, story: { lab: 'lifecycle', story: '' } }[name] ?? { lab: 'levels', level: name };
        for (const [index, lang] of ['th', 'en'].entries()) {
          await embedNext(page, { ...lab, lang, compact: '', style: 'width: 700px' } as Attributes);
          const height = Math.round((await page.locator('dlq-lab').boundingBox())?.height ?? Number.NaN);
          expect.soft(height, `${name} ${lang}`).toBeLessThanOrEqual(heights[index] ?? 0);
        }
      }
    });
  });
}

test('on a phone, each DLQ exercise opens with its controls in view', async ({ page }) => {
  await page.setViewportSize(windows.phone);
  await embed(page, 'element', { lab: 'levels', lang: 'th' });
  let controls = 0;
  for (const level of await page.locator('.picker option').evaluateAll((all: HTMLOptionElement[]) => all.map(({ value }) => value))) {
    await page.locator('.picker').selectOption(level);
    await whole(page);
    await page.evaluate(() => scrollTo(0, 0));
    for (const control of await page.locator('.gate input').all()) await expect(control, level).toBeInViewport({ ratio: 0.99 });
    controls += await page.locator('.gate input').count();
  }
  expect(controls).toBeGreaterThan(5);
});
