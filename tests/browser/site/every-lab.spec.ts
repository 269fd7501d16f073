// Every lab, as it must be on any screen: in each language and theme, at four widths, with targets for a finger and by the Tab key.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { type LabName, names } from '../../../web/src/site/registry.ts';
import { pageFile, pageLab } from '../../../web/src/core/manifest.ts';
import { courseLabs } from '../../../web/src/site/structure.ts';
import { isExerciseSet } from '../../../web/src/site/registry.ts';
import { headerTexts } from '../../../web/src/site/text/header.ts';
import { type Language, texts } from '../../../web/src/ui/text/language.ts';
import { faults } from '../axe.ts';
import { answers, expect, keepsNothing, Lab, listen, openOfferedExperiment, replace, speak, test, turnTo, whole } from '../lab.ts';
import { thaiDrawnAlike } from '../thai-font.ts';
import { benchTexts, crontabTexts, flowTexts, settingsTexts, wallsTexts } from '../words.ts';

/** A moment of a lab with much on the screen: a link or a level, and what is done then. */
interface Moment {
  at?: string;
  reach?: (page: Page) => Promise<unknown>;
  /** The takeaway would give away the answer to the open question. */
  hidesTakeaway?: true;
}

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

const choose = (page: Page, list: string, value: string) => page.getByRole('combobox', { name: list, exact: true }).selectOption(value);

const unfold = (page: Page) =>
  page.locator('dlq-lab details').evaluateAll((all) => {
    for (const details of all as HTMLDetailsElement[]) if (!details.open) details.querySelector('summary')?.click();
  });

const moments: Partial<Record<LabName, Moment[]>> = {
  lifecycle: [
    {
      reach: async (page) => {
        const lab = new Lab(page, 'en');
        await lab.freePlay();
        await lab.effectUnknown();
        await lab.press('redrive');
      },
    },
  ],
  levels: ['way-back', 'hold-note', 'foretell', 'repair-rules'].map((at) => ({ at, reach: unfold })),
  walls: [{ at: '1.lifecycle.c~t3~s1-2~a~f~d~t2~u~k', reach: (page) => press(page, wallsTexts.en.table) }],
  'walls-levels': ['yes-then-no', 'one-gate-out', 'where-to'].map((at) => ({ at })),
  check: [{ hidesTakeaway: true }],
  cases: [
    {
      at: 'death-count',
      reach: async (page) => {
        await press(page, texts.en.actions.hold);
        await page.locator('[data-answer=redrive_budget]').click();
        await expect(page.locator('.lesson')).toBeVisible();
      },
    },
  ],
  code: ['state-machine', 'inbox'].map((at) => ({
    at,
    reach: async (page) => {
      await page.locator('[data-action=check]').click();
      await page.locator('[data-verdict=failed]').waitFor();
    },
  })),
  incident: ['first-incident-1', '2.incident.l~d~b~p..p.payments-v2-7', '2.incident.l~x~c..p.agent-v2-3'].map((at) => ({ at })),
  delivery: ['1.delivery.s4...dlq-row-with-offset', '2.delivery.a~b~a~b...one-transaction', '1.patterns.s8~x...upsert'].map((at) => ({ at })),
  'crash-levels': ['poison-gone', 'two-crashes', 'safe-dlq'].map((at) => ({ at })),
  bench: [
    {
      reach: async (page) => {
        const words = benchTexts.en;
        const sample = fileURLToPath(new URL('../../triage/samples/rabbitmq-1-get-string.json', import.meta.url));
        await replace(page.getByLabel(words.input.label), readFileSync(sample, 'utf8'));
        await expect(page.locator('.message')).toBeVisible();
        await unfold(page);
      },
    },
    {
      reach: async (page) => {
        await press(page, benchTexts.en.files.another);
        await press(page, benchTexts.en.input.sample);
        await expect(page.locator('.group')).toHaveCount(5);
      },
    },
  ],
  flow: [
    {
      reach: async (page) => {
        await choose(page, texts.en.picker.kinds.scenario, 'redrive');
        await whole(page);
        await openOfferedExperiment(page);
        const { settings, asTable, scenario } = flowTexts.en;
        for (const folded of [settings, asTable, scenario]) await page.locator('summary').filter({ hasText: folded }).click();
        const workers = page.locator('.settings label').filter({ has: page.getByText('workers', { exact: true }) }).locator('input');
        await workers.fill('513');
        await workers.blur();
        await expect(page.getByRole('alert')).toBeVisible();
      },
      hidesTakeaway: true,
    },
    { at: '1.flow....hot-key/v1~rerun' },
  ],
  'flow-levels': ['two-questions', 'drain-in-an-hour'].map((at) => ({ at })),
  crontab: [
    {
      reach: async (page) => {
        const words = crontabTexts.en;
        const pasted = `0 2 * * * /srv/${'long/'.repeat(40)}\n*/30 2 * * * backup\n61 * * * * wrong\n@reboot warm\n`;
        await replace(page.getByRole('textbox', { name: words.input.label, exact: true }), pasted);
        await choose(page, words.options.zone, 'Europe/Berlin');
        await press(page, words.week.showChange);
        await press(page, words.spread.run);
        await expect(page.getByRole('region', { name: words.proposal.title, exact: true })).toBeVisible();
        await unfold(page);
      },
    },
  ],
  settings: [
    {
      reach: async (page) => {
        const pasted = readFileSync(fileURLToPath(new URL('../../config/04-fifo-two-hours.yaml', import.meta.url)), 'utf8');
        await replace(page.getByRole('region', { name: settingsTexts.en.input.title, exact: true }).getByRole('textbox'), pasted);
        await expect(page.locator('.findings > li')).toHaveCount(4);
        await unfold(page);
      },
    },
  ],
  refund: [{ reach: (page) => page.locator('[data-cause]').last().click(), hidesTakeaway: true }, { reach: (page) => page.locator('[data-option=keyed]').click().then(() => openOfferedExperiment(page)) }],
  periodic: [{ at: '1.periodic.p43210-0-120...lead-lost~1~d60', reach: unfold }],
  timers: [{ at: '1.timers.p0~s0~x0~t3...as-the-course-writes-it', reach: unfold }],
  clocks: [{ at: '1.clocks.w0~w1~a0~z2~t2~w2~a1~a2~r1~w1...vector-clock_3' }],
  workflow: [{ at: '1.workflow.p~s3~p~s3~p~p~s2~t2...status-before', hidesTakeaway: true }, { at: '2.workflow.o~c...durable-workflow' }],
  'schedule-levels': ['a-claim-that-holds', 'older-and-winning'].map((at) => ({ at })),
};

/** Runs in a page, when what follows its size is drawn: what is wider than the screen, and what is too small for a finger. */
async function misfits(width: number): Promise<string[]> {
  // A resize is observed in one frame, and the main lab changes its layout in the next.
  for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  const found = [...document.querySelectorAll('html, .stop > *')].filter(({ scrollWidth }) => scrollWidth > width).map((it) => `${it.localName}: ${it.scrollWidth} wide`);
  const lookIn = (root: Document | ShadowRoot) => {
    for (const element of root.querySelectorAll('*')) {
      if (element.shadowRoot) lookIn(element.shadowRoot);
      if (!element.matches('button, select, textarea, summary, label.check, input:not([type=checkbox], [type=radio], [type=file])')) continue;
      const { width, height } = element.getBoundingClientRect();
      const isSeen = width > 0 && height > 0 && element.checkVisibility({ visibilityProperty: true });
      // Only a mouse gets the small controls under the gates, and a drill's thin lanes. `course-page.spec.ts` and `incident-phone.spec.ts` check a finger's.
      const least = element.matches('.wide-stage .gates *, .wide .thin *') && matchMedia('(pointer: fine)').matches ? 24 : 44;
      if (isSeen && (width < least || height < least)) found.push(`${element.outerHTML.slice(0, 120)}: ${width} x ${height}`);
    }
  };
  lookIn(document);
  return found;
}

/** All five sections are in a header of one row, or in its menu. */
async function expectPlaced(page: Page, language: Language): Promise<void> {
  await page.evaluate(() => scrollTo(0, 0));
  const menu = page.locator('.stop-bar [data-action=menu]');
  const hasMenu = await menu.isVisible();
  if (hasMenu) await menu.click();
  const links = page.getByRole('navigation', { name: headerTexts[language].navigation }).getByRole('link');
  await expect(links).toHaveText(Object.values(headerTexts[language].sections));
  await expect(links.last()).toBeInViewport({ ratio: 1 });
  expect((await page.locator('.site-header').boundingBox())?.height).toBeLessThanOrEqual(56);
  if (hasMenu) await menu.click();
}

const teachingPages: string[] = courseLabs.filter((step) => !isExerciseSet(step) && step !== 'code');

/** The drills and cases have completion codes too, but the layout of a lab. */
const hasExerciseFrame = (name: LabName): boolean => isExerciseSet(name) && name !== 'incident' && name !== 'cases';

const standardControls = ['play', 'pause', 'step', 'undo', 'reset', 'share'] as const;

/** The lab has the shared heading, a takeaway if it teaches a concept, and each standard control once, in order, after its own actions. */
async function expectShell(page: Page, name: LabName, language: Language, hidesTakeaway = false): Promise<void> {
  const { actions } = texts[language];
  if ((await page.locator('.stop-bar').count()) > 0) {
    await expect(page.locator('.stop-bar h1'), 'title').not.toHaveText(/^(DLQ Lab)?$/);
    await expect(page.locator('dlq-panel .messages'), 'task or result').toHaveText(/\S/);
  } else await expect(page.locator('.lab-heading hgroup').first().locator('h2, p'), 'title and setup').toHaveText([/\S/, /\S/]);
  if (teachingPages.includes(name)) await expect(page.locator('.takeaway summary, [data-action=systems]').first(), 'takeaway').toBeVisible({ visible: !hidesTakeaway });
  const bars = await page
    .locator('.control-bar, .stop-bar .standard')
    .evaluateAll((bars) => bars.map((bar) => [...bar.querySelectorAll('button:not([data-action=hint], [data-action=skip])')].filter((it) => it instanceof HTMLElement).map((button) => [button.dataset['action'], button.textContent.trim()])));
  if (!hasExerciseFrame(name) && name !== 'class') expect(bars, 'control bar').not.toEqual([]);
  for (const buttons of bars) {
    const standard = standardControls.filter((control) => buttons.some(([action, label]) => action === control || label === actions[control]));
    expect(buttons.slice(buttons.length - standard.length)).toEqual(standard.map((control) => [control, actions[control]]));
    for (const [action, label] of buttons) if (action === 'crash') expect(label).toBe(actions.crash);
  }
  const labels = await page.locator('button:visible').allTextContents();
  for (const control of standardControls) expect(labels.filter((label) => label.trim() === actions[control]).length, `${control} buttons`).toBeLessThanOrEqual(1);
}

/** An exercise's goals, after its story, and its dock are in view without scrolling. */
async function expectGoalsInView(page: Page): Promise<void> {
  await page.locator('.stop > .picture').evaluate((picture) => picture.scrollTo(0, 0));
  for (const part of ['.brief + .goals, dlq-panel .setup + .goals', 'dlq-panel .dock']) await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
}

/**
 * Each language with its theme, and its widths: of Thai the narrowest and the widest, which its words must fit. Axe looks at
 * the last: contrast is of the theme, names are of the language.
 */
const looks = [
  { language: 'en', colorScheme: 'dark', widths: [320, 390, 768, 1280] },
  { language: 'th', colorScheme: 'light', widths: [1280, 320] },
] as const;

/** One page for all labs: what they share, and axe, is read and compiled once. */
let page: Page;

test.beforeAll(async ({ browser }) => {
  page = await browser.newPage();
  await page.addInitScript(keepsNothing);
});

test.afterAll(() => page.close());

for (const name of names.filter((lab) => pageLab(lab) === lab)) {
  const some = moments[name] ?? [{}];
  test(`${name}: at every width, in both languages and themes`, async () => {
    test.slow();
    await page.setViewportSize({ width: 1280, height: 800 });
    const heard = listen(page);
    await page.goto(`./${pageFile(name)}?lang=en${some[0]?.at ? `#${some[0].at}` : ''}`);
    await answers(page, name);
    heard.isLoaded = true;
    for (const [place, { at, reach, hidesTakeaway }] of some.entries()) {
      if (place > 0) await speak(page, 'en');
      if (place > 0 && at) await turnTo(page, at);
      await openOfferedExperiment(page);
      await reach?.(page);
      for (const { language, colorScheme, widths } of looks) {
        if (language !== 'en') await speak(page, language);
        await page.emulateMedia({ colorScheme });
        for (const width of widths) {
          await page.setViewportSize({ width, height: 800 });
          expect(await page.evaluate(misfits, width), `${at ?? name} in ${language} at ${width} px`).toEqual([]);
          if (place === 0 && width === 320) await expectPlaced(page, language);
          if (hasExerciseFrame(name) && (width === 390 || width === 1280)) await expectGoalsInView(page);
        }
        await expectShell(page, name, language, hidesTakeaway);
        expect(await faults(page), `${at ?? name} in ${language}`).toEqual([]);
      }
    }
    expect(await page.evaluate(thaiDrawnAlike), 'Thai letters drawn as boxes').toEqual([]);
    heard.check();
  });
}
