// An embedded lab keeps its main action near the picture: on the course's path, in every exercise set, and in a SCORM package.
import type { Frame, Locator } from '@playwright/test';
import { lessonExercises, path, type Stop } from '../../../web/src/site/path.ts';
import { packagedSets } from '../../../web/src/site/scorm/sets.ts';
import { chapterGroups } from '../../../web/src/site/teach/gallery/entries.ts';
import { solutionOf } from '../code-driver.ts';
import { allDecisions } from '../decision.ts';
import { referenceLink } from '../drill-reference.ts';
import { expect, test } from '../elsewhere.ts';
import { type Attributes, embed, embedNext, expectOneView, hosts } from '../embedded-view.ts';
import { codeField, forward, handIn, pick } from '../exercise.ts';
import { whole } from '../lab.ts';
import { serveCourse, versions } from '../lms.ts';
import { answer, failQuiz, passQuiz } from '../quiz-player.ts';
import { windows } from '../stop-window.ts';

test.use({ viewport: windows.phone });

const MAX_PRESSES = 40;
const exerciseSets = packagedSets.filter((set) => /levels|exercises|cases/.test(set));

const action = (name: string): string => `[data-action=${name}]`;

/** Presses the first of these that is shown. Playwright's own engine takes seconds for such selectors in a large picture. */
const press = (frame: Frame, ...selectors: string[]): Promise<boolean> =>
  frame.evaluate((order) => {
    const trees: ParentNode[] = [document];
    for (const tree of trees) trees.push(...[...tree.querySelectorAll('*')].flatMap((it) => it.shadowRoot ?? []));
    const matches = order.flatMap((selector) => trees.flatMap((tree) => [...tree.querySelectorAll<HTMLElement>(selector)]));
    const button = matches.find((it) => it.checkVisibility() && it.ariaDisabled !== 'true');
    button?.click();
    return button !== undefined;
  }, selectors);

/** What a learner presses next: every wrong option before the right one, and nothing that leaves the entry. */
const NEXT = [
  ...allDecisions.map(({ id, right }) => `[data-decision="${id}"] button:not([data-option="${right}"], :has(.result))`),
  `.dock .primary:not(${['again', 'next-entry', 'open-hand-in'].map(action)})`,
  '.dock:not(:has([data-forward])) [data-option]:not(:has(.result))',
  '[data-cause][data-hinted]',
  action('retry'),
  '[data-cause]',
  '.dock:not(:has([data-forward])) .option',
];

async function walk(frame: Frame, name: string, limit: number): Promise<void> {
  await expectOneView(frame, `${name} at its start`);
  for (let count = 1; count <= limit && (await press(frame, ...NEXT)); count++) await expectOneView(frame, `${name} after press ${count}`);
}

const overflows = (scrollers: Element[]): string[] =>
  scrollers.filter((it) => it.scrollHeight > it.clientHeight + 1).map((it) => it.ariaLabel ?? '');

type Step = string | ((frame: Frame) => Promise<unknown>);

const fill = (selector: string, value: string) => (frame: Frame) => frame.locator(selector).fill(value);

const answers: Record<string, Step[]> = {
  'last-tick': [fill('.gate [type=range]', '11'), action('redrive'), fill('.gate [type=range]', '12'), action('consume')],
  'hold-note': [
    (frame) => frame.locator('.note-form select').selectOption('unknown_effect'),
    ...['.note-form input >> nth=2', action('check'), '.note-form input >> nth=3', action('check')],
  ],
  'outbox-relay': [
    ...['step', 'step', 'step', 'crash'].map(action),
    ...['commit-then-publish', 'relay-publishes-first', 'dedup', 'stable-id'].flatMap((choice, index) => [
      ...(index === 0 ? [] : [action(index === 1 ? 'change-answer' : 'next-question')]),
      `[data-option=${choice}]`,
    ]),
  ],
  'ten-thousand-letters': ['[data-cause]', ...['8', '3', '5'].map((rate) => fill('.rate input', rate))],
};

/** An earlier drill has only the console. */
const CONSOLE_DRILL: Attributes = { lab: 'incident', start: 'payments-7' };

/** Reads the evidence, redrives everything, and gets the debrief. */
const drillSteps: Step[] = [
  ...['start', 'read-logs', 'switch-pane'].map(action),
  ...['wait', 'more-options', 'redrive-all', 'confirm'].map(action),
  (frame) => press(frame, action('stop')),
  (frame) => press(frame, action('close-incident')),
  (frame) => press(frame, action('confirm')),
];

function stepsOf({ lab = '', level = '' }: Attributes): Step[] | undefined {
  if (lab === 'code') return [action('check'), fill('.cm-content', solutionOf(level)), action('check')];
  return lab === 'incident' ? drillSteps : answers[level];
}

function embedsOf({ page: lab, entries = [''], decisions }: Stop): Attributes[] {
  if (lab === 'learn') return [];
  if (lab === 'lifecycle') return [{ lab, start: 'story' }];
  if (lab === 'lesson') return lessonExercises.map((level) => ({ lab: 'levels', level }));
  if (lab === 'incident') return entries.map((drill) => ({ lab: 'incident-v2', start: `${drill}-7` }));
  return entries.map((entry): Attributes => (decisions ? { lab, start: entry } : { lab, level: entry }));
}

/** Duplicates a group's work, and then passes the new variant. */
async function walkQuiz(frame: Frame, name: string): Promise<void> {
  let count = 0;
  const operate = async (control: Locator): Promise<void> => {
    await control.dispatchEvent('click');
    await expectOneView(frame, `${name} after press ${++count}`);
  };
  await failQuiz(frame, operate);
  await answer(frame, ['retry'], operate);
  await passQuiz(frame, { operate });
}

async function walkEmbed(frame: Frame, attributes: Attributes, name: string): Promise<void> {
  await expect(frame.getByRole('alert').filter({ hasText: /\S/ })).toHaveCount(0);
  const isQuiz = attributes['lab'] === 'incident-v2';
  const steps = isQuiz ? [] : stepsOf(attributes);
  await walk(frame, name, steps ? 0 : MAX_PRESSES);
  if (isQuiz) await walkQuiz(frame, name);
  for (const [index, step] of steps?.entries() ?? []) {
    await (typeof step === 'string' ? frame.locator(step).dispatchEvent('click') : step(frame));
    await expectOneView(frame, `${name} after step ${index + 1}`);
  }
  await expect(forward(frame.locator('dlq-lab'))).toHaveAttribute('data-action', /again|next-entry|replay|open-hand-in/);
}

const embeds = [...Object.values(path).flat().flatMap(embedsOf), CONSOLE_DRILL];

for (const host of hosts) {
  for (const lab of new Set(embeds.map((it) => it['lab']))) {
    test(`in the ${host}, each stop of ${lab} fits a phone after every press`, async ({ page }) => {
      for (const attributes of embeds.filter((it) => it['lab'] === lab)) {
        const [name, inThai] = [Object.values(attributes).join(' '), { ...attributes, lang: 'th' }];
        const opened = () => (host === 'element' ? embedNext(page, inThai) : embed(page, host, inThai));
        await test.step(name, async () => walkEmbed(await opened(), attributes, name));
      }
    });
  }
}

test('Run it again returns to the topic that the gallery’s snippet opened', async ({ page }) => {
  const entry = () => page.locator('dlq-lab').evaluate((lab: HTMLElement & { entry?: string }) => lab.entry);
  const topics = chapterGroups.flatMap(({ entries }) => entries).filter(({ embed }) => embed.start && embed.lab !== 'lifecycle');
  for (const { id, embed } of topics) {
    const frame = await embedNext(page, { lab: embed.lab, start: embed.start ?? '', lang: 'en', compact: '' });
    const opened = await entry();
    for (let count = 0; count < MAX_PRESSES && (await press(frame, ...NEXT)); count++) await whole(frame);
    expect.soft(await press(frame, action('again')), `${id} has ended`).toBe(true);
    await whole(frame);
    expect.soft(await entry(), id).toBe(opened);
  }
});

test('a decision’s picture does not scroll inside a column', async ({ page }) => {
  const errors: string[] = [];
  await page.exposeFunction('report', (message: string) => errors.push(message));
  await page.addInitScript(`addEventListener('error', ({ message }) => report(message))`);
  for (const [width, lang] of [
    [375, 'th'],
    [732, 'en'],
  ] as const) {
    await page.setViewportSize({ width, height: 664 });
    for (const [lab, start] of Object.entries({ timers: 'lease', delivery: 'crash', periodic: 'lead-lost', workflow: 'timeout' })) {
      // On a phone, its headline and its buttons must share the window instead.
      if (lab === 'delivery' && width < 600) continue;
      const frame = await embedNext(page, { lab, start, lang, compact: '' });
      do {
        await whole(frame);
        await expect.poll(() => frame.locator('.seq-scroll').evaluateAll(overflows), `${lab} at ${width} px`).toEqual([]);
      } while (await press(frame, ...NEXT));
    }
  }
  expect(errors).toEqual([]);
});

test('the screens that are longer in English fit a phone too', async ({ page }) => {
  for (const [lab, start] of Object.entries({ lifecycle: 'story', delivery: 'crash' }))
    await walk(await embed(page, 'element', { lab, start, lang: 'en' }), lab, MAX_PRESSES);
});

test('holding the first message of an embedded main lab keeps the diagram in view', async ({ page }) => {
  await embed(page, 'element', { lab: 'lifecycle', start: 'story', compact: '', lang: 'en' });
  await page.getByRole('button', { name: 'Send the order' }).click();
  await page.locator('[data-option=resend]').press('h');
  await expect(page.locator('.task')).toBeFocused();
  await expect(page.locator('[data-in-view]').first()).toBeInViewport({ ratio: 0.99 });
});

for (const lab of exerciseSets) {
  test(`every exercise of ${lab} fits a phone, compact or not`, async ({ page }) => {
    const frame = await embed(page, 'element', { lab, lang: 'th' });
    const setCompact = (isOn: boolean) => page.locator('dlq-lab').evaluate((it, force) => it.toggleAttribute('compact', force), isOn);
    for (const name of await page.locator('.picker option').evaluateAll((all: HTMLOptionElement[]) => all.map(({ value }) => value))) {
      await pick(page, name);
      await walk(frame, `${lab} ${name}`, 2);
      await setCompact(true);
      await expectOneView(frame, `${lab} ${name}, compact`);
      await setCompact(false);
    }
  });
}

test('a compact drill opens on its rules, and its ending is not cut off in a quiz or in the console', async ({ page }) => {
  const expectInView = async (...parts: string[]): Promise<void> => {
    for (const part of parts) await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
  };
  for (const viewport of [windows.phone, windows.laptop]) {
    await page.setViewportSize(viewport);
    await embed(page, 'element', { lab: 'incident-v2', start: 'first-incident-v2-7', compact: '', lang: 'th' });
    await expectInView('.brief', action('start'));
    await passQuiz(page);
    await expectInView('.verdict', '[data-forward]');

    await embed(page, 'element', { lab: 'incident-v2', start: 'expired-keys-7', compact: '', lang: 'th' });
    await expectInView('.brief', action('start'));
    await page.locator('dlq-lab').evaluate((lab, link) => lab.setAttribute('start', link), await referenceLink('first-incident-v2-7'));
    await expectInView('.verdict', '[data-forward]');
  }
});

test('a solved exercise offers Hand in, and Reset keeps the focus', async ({ page }) => {
  await embed(page, 'element', { lab: 'levels', level: 'first-contact', compact: '' });
  await page.locator(action('receive_cycle')).press('Enter');
  await expect(forward(page)).toHaveText('Hand in');
  await forward(page).press('Enter');
  await expect(handIn(page)).toBeFocused();
  await expect(codeField(page)).toBeInViewport();

  await embed(page, 'element', { lab: 'pattern-exercises' });
  for (const name of ['step', 'reset']) await page.locator(action(name)).press('Enter');
  await whole(page);
  await expect(page.locator(action('reset'))).toBeFocused();
});

for (const set of packagedSets) {
  test(`the SCORM package of ${set} opens with an action in view`, async ({ page, elsewhere }) => {
    const launch = await serveCourse(page, elsewhere, versions[0] as (typeof versions)[number], set);
    const sco = await launch('learner-a', '', { parameters: '?lang=th' });
    await page.addStyleTag({ content: 'iframe { position: fixed; inset: 0; width: 100%; height: 100%; border: 0 }' });
    for (const viewport of [windows.laptop, windows.phone]) {
      await page.setViewportSize(viewport);
      await expect(sco.locator('.dock :is([data-forward], .own button):visible').first()).toBeInViewport({ ratio: 0.99 });
    }
    if (set !== 'levels') return;
    await sco.locator(action('hint')).dispatchEvent('click');
    await expect(sco.locator('.hints')).toBeInViewport({ ratio: 0.99 });
  });
}
