// The first lab's start: the diagram that grows on a phone, the way back from Free play, Continue, and the cases' evidence.
import type { Frame, Page } from '@playwright/test';
import { mainCases } from '../../../web/src/labs/lifecycle/views/cases/cases.ts';
import { words as navigation } from '../../../web/src/site/text/navigation.en.ts';
import { faults } from '../axe.ts';
import { embed, hosts } from '../embedded-view.ts';
import { expect, Lab, moving, test, turnTo, whole } from '../lab.ts';
import { windows } from '../stop-window.ts';
import { open } from '../stored-links.ts';

test.use({ isNew: true });

const SMALL_PHONE = { width: 360, height: 560 };
const STATES = ['READY', 'RETRY', 'QUARANTINED', 'HELD', 'SUCCEEDED', 'REDRIVEN'];

type Place = Page | Frame;

const visibleTexts = (place: Place): Promise<string[]> =>
  place
    .locator('svg.diagram text')
    .evaluateAll((all) =>
      all.filter((it) => it.checkVisibility({ opacityProperty: true })).map((it) => it.textContent.replaceAll('\u2060', '')),
    );

/** The states that have their name, and `gates` once those have their numbers. */
async function inked(place: Place): Promise<string[]> {
  const texts = await visibleTexts(place);
  return [...STATES.filter((state) => texts.includes(state)), ...(texts.includes('8') ? ['gates'] : [])];
}

/** The parts of which anything is drawn, however faintly. */
const drawn = (place: Place): Promise<string[]> =>
  place
    .locator('svg.diagram [data-part]')
    .evaluateAll((all) =>
      [...new Set(all.filter((it) => it.checkVisibility({ opacityProperty: true })).map((it) => it.dataset['part'] ?? ''))].sort(),
    );

const WHOLE = [...STATES, 'gates'];

/** Where each state and gate is within the diagram. READY starts large, and so moves. */
const places = (place: Place): Promise<number[][]> =>
  place.locator('svg.diagram').evaluate((diagram) => {
    const origin = diagram.getBoundingClientRect();
    return [...diagram.querySelectorAll('.state:not([data-state=READY]) rect, .redrive .target')].map((part) => {
      const { x, y, width, height } = part.getBoundingClientRect();
      return [x + width / 2 - origin.x, y + height / 2 - origin.y].map(Math.round);
    });
  });

async function expectGrowth(place: Place): Promise<void> {
  const atStart = await places(place);
  const inDlq = ['READY', 'RETRY', 'QUARANTINED'];
  expect(await inked(place)).toEqual(['READY']);
  expect(await drawn(place)).toEqual(['READY']);
  for (const [control, parts] of [
    ['[data-forward]', inDlq],
    ['[data-option=resend]', [...inDlq, 'HELD']],
    ['[data-option=deploy]', [...inDlq, 'HELD']],
    ['[data-forward]', [...inDlq, 'HELD']],
    ['[data-forward]', [...inDlq, 'HELD', 'REDRIVEN']],
    ['[data-forward]', STATES],
  ] as const) {
    await place.locator(control).press('Enter');
    await expect.poll(() => inked(place), control).toEqual([...parts, 'gates']);
    expect(await drawn(place)).toEqual([...parts, 'gates'].sort());
    expect(await places(place)).toEqual(atStart);
  }
}

for (const viewport of [windows.phone, SMALL_PHONE]) {
  test(`at ${viewport.width} × ${viewport.height}, case 1 starts small, and each part appears with its step`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await open(page, './?lang=th');
    expect((await visibleTexts(page)).sort()).toEqual(['Consumer', 'READY', 'ธนาคาร', 'รอคิว']);
    await expect(page.locator('.scene .outcome')).toBeVisible();
    await expect(page.locator('.counters')).toHaveCount(0);
    const spoken = await page.locator('svg.diagram').ariaSnapshot();
    for (const part of [...STATES, '8. ']) expect(spoken).toContain(part);
    expect(await faults(page)).toEqual([]);
    await expectGrowth(page);
    expect(await faults(page)).toEqual([]);
  });
}

test.describe('on a phone', () => {
  test.use({ viewport: windows.phone });

  test('the agent’s case grows too, and Reset makes it small again', async ({ lab, page }) => {
    await lab.button(lab.words.modes.agent).click();
    await expectGrowth(page);
    await lab.restart();
    expect(await inked(page)).toEqual(['READY']);
  });

  for (const host of hosts)
    for (const subject of ['', 'agent'])
      test(`an embedded ${host} grows the ${subject || 'order'}’s diagram`, async ({ page }) => {
        await expectGrowth(await embed(page, host, { compact: '', story: '', ...(subject && { subject }) }));
      });

  test('Free play, a shared link and a later case start with the whole diagram', async ({ page }) => {
    for (const link of ['story-free', '1.lifecycle.c', '1.lifecycle.c..a', '1.lifecycle.o', 'story4']) {
      await open(page, `./#${link}`);
      expect(await inked(page), link).toEqual(WHOLE);
      await open(page, './');
      await turnTo(page, link);
      expect(await inked(page), link).toEqual(WHOLE);
    }
  });

  test.describe('with motion', () => {
    test.use(moving);

    test('a part waits for the envelope', async ({ lab, page }) => {
      await lab.holdTime();
      await lab.forward.click();
      const seen = new Set<string | null>();
      for (let elapsed = 0; elapsed < 6000; elapsed += 200) {
        seen.add(await lab.picture.getAttribute('data-unreached'));
        await lab.let(200);
      }
      const later = 'HELD REDRIVEN SUCCEEDED';
      expect([...seen]).toEqual([`RETRY QUARANTINED ${later} gates`, `QUARANTINED ${later} gates`, later]);
      await expect(page.locator('[data-decision]')).toBeVisible();
    });
  });

  test('a wrong answer keeps its evidence in the picture', async ({ lab, page }) => {
    await turnTo(page, 'story-no-effect');
    await lab.move('hold').click();
    await expect(page.locator('.stage .exhibit')).toContainText('Failed before charging');
    await expect(page.locator('.stage .exhibit')).toBeInViewport({ ratio: 0.99 });
  });
});

test.describe('on a laptop', () => {
  test.use({ viewport: windows.laptop });

  test('the first screen is whole', async ({ lab }) => {
    expect(await inked(lab.page)).toEqual(WHOLE);
  });

  for (const entry of ['story', '1.lifecycle...a'])
    test(`Free play says why a gate’s control has opened it, and its button and Back return to ${entry}`, async ({ lab, page }) => {
      await lab.picker.selectOption(entry);
      for (const goBack of [() => lab.forward.click(), () => page.goBack()]) {
        await lab.approve();
        await expect(lab.picker).toHaveValue('story-free');
        await expect(page.locator('.dock .setup')).toHaveText(lab.words.detour.why);
        await lab.move('receive_cycle').click();
        await expect(page.locator('.dock .primary')).toHaveText(lab.words.detour.back);
        await goBack();
        await expect(lab.picker).toHaveValue(entry);
        await expect(lab.state).toHaveText('READY');
        await expect(lab.gate('approval').getByRole('radio', { name: lab.words.inputs.notYet })).toBeChecked();
      }
    });

  test('each case’s evidence is above its question, and unchanged beside either verdict', async ({ lab, page }) => {
    const evidence = page.locator('dlq-panel .exhibit');
    for (const { anchor } of mainCases)
      for (const answer of ['hold', 'unchecked'] as const) {
        await turnTo(page, anchor);
        const text = await evidence.innerText();
        expect((await evidence.boundingBox())?.y).toBeLessThan((await lab.due.boundingBox())?.y ?? 0);
        await lab.move(answer).click();
        await expect(page.locator('.dock .banner b')).toBeInViewport();
        await expect(evidence).toHaveText(text, { useInnerText: true });
        await expect(evidence).toBeInViewport({ ratio: 1 });
      }
  });

  test('the second check numbers its gates in the order in which they run', async ({ lab, page }) => {
    for (const link of ['1.lifecycle.c~s1-2~a~f~d', '1.lifecycle.c~s1-2~a~f~d~k', '1.lifecycle.c~s1-2~a~f~n11~d~t~k']) {
      await turnTo(page, link);
      await expect(lab.picture.locator('.checkpoint.consume .number')).toHaveText(['4', '5', '6', '7', '3']);
    }
  });

  test('case 1 is finished by its last move, and not by a link to its end', async ({ lab, page, context }) => {
    const tab = await context.newPage();
    const returning = new Lab(tab, 'en');
    await open(tab, './#1.lifecycle.c~s1-2~f~a~d~k');
    await open(tab, './');
    await expect(returning.forward).toHaveAttribute('data-action', 'receive_cycle');

    await lab.forward.click();
    await page.locator('[data-option=deploy]').click();
    for (const action of ['work', 'redrive', 'consume'] as const) await lab.forward.and(lab.move(action)).click();
    await expect(lab.forward).toHaveAttribute('data-action', 'next');
    await open(tab, './');
    await expect(returning.forward).toHaveText(`${navigation.continue}: ${navigation.stops.lifecycle}`);
    await returning.forward.click();
    await expect(returning.picker).toHaveValue('story4');
  });

  test('the home page continues at the first unanswered case, and offers that only there', async ({ page, context }) => {
    const lab = new Lab(page, 'en');
    for (const anchor of ['story4', 'story-no-effect']) {
      await open(page, `./#${anchor}`);
      await lab.move('hold').click();
    }
    for (const address of ['./', './index.html', './#1.lifecycle.']) {
      const tab = await context.newPage();
      await open(tab, address);
      const returning = new Lab(tab, 'en');
      await expect(returning.forward).toHaveText(`${navigation.continue}: ${navigation.stops.lifecycle}`);
      await returning.forward.click();
      await expect(returning.picker).toHaveValue('story5');
      await whole(tab);
      await returning.move('reset').click();
      await expect(tab.locator('[data-action=resume]')).toHaveCount(0);
    }
  });
});
