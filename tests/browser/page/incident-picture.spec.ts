// The drill's picture: its lanes, what moves, and what stays in view on a laptop and on a phone.
import { test as base, type Locator, type Page } from '@playwright/test';
import { drills, type Screen } from '../../../web/src/core/types/incident.ts';
import { words as debriefWords } from '../../../web/src/labs/incident/debrief/words.en.ts';
import { isLane, splitsOf, spotsOf, tripsBetween } from '../../../web/src/labs/incident/scene/trips.ts';
import { words } from '../../../web/src/labs/incident/words.en.ts';
import { DrillPlayer } from '../drill-player.ts';
import { openRun, referenceLink } from '../drill-reference.ts';
import { expect, Lab, testOf } from '../lab.ts';
import { ensureConsole } from '../quiz-player.ts';
import { expectStopFits, windows } from '../stop-window.ts';

const test = testOf('incident', ensureConsole);
const action = (page: Page, name: string) => page.locator(`[data-action=${name}]`);

/** The most presses that a careful run may take, apart from opening More. */
const PRESSES = { 'first-incident-v2-7': 17, 'missing-row-7': 18, 'expired-keys-7': 23, 'agent-v2-7': 19, 'payments-v2-7': 31 };

/** The next control is the first of these that is offered: the forward button, a decision or a named fix, or an unread source. */
const NEXT = ['[data-forward]', '[data-action=fix_segment], .decisions, .drill-row .primary', '.unread'];
/** The buttons that obtain a source or repair the consumer. */
const SOURCE_OR_REPAIR = '.unread, [data-action=roll_back], [data-action=deploy_fix]';

async function expectStepInView(page: Page): Promise<void> {
  if ((await page.locator('dialog[open], .verdict, .opening').count()) > 0) return;
  // The clock is paused, and the panes scroll in the next frame.
  await page.clock.runFor(20);
  await expect(page.locator('.clock time')).toBeInViewport({ ratio: 1 });
  const offered = await Promise.all(NEXT.map((selector) => page.locator(selector).count()));
  const next = NEXT[offered.findIndex(Boolean)] ?? NEXT.join();
  await expect(page.locator(next).first()).toBeInViewport({ ratio: 0.95 });
  const { panel, overflow } = await page.evaluate(() => {
    const [picture, panel] = [document.querySelector('.picture'), document.querySelector('dlq-panel')];
    return { panel: panel?.clientHeight ?? 0, overflow: (picture?.scrollHeight ?? 0) - (picture?.clientHeight ?? 0) };
  });
  expect(overflow, 'the page scrolls').toBe(0);
  if (page.viewportSize()?.width === windows.phone.width) expect(panel).toBeLessThanOrEqual(windows.phone.height / 4);
}

for (const [language, window] of [
  ['th', 'phone'],
  ['en', 'laptop'],
] as const) {
  test.describe(`${language}, ${window}`, () => {
    test.use({ language, viewport: windows[window] });

    for (const [variant, presses] of Object.entries(PRESSES)) {
      test(`${variant} takes at most ${presses} presses, with the clock and the next control in view`, async ({ page, opened }) => {
        await opened(variant);
        await new Lab(page, language).holdTime();
        const player = new DrillPlayer(page, async (control: Locator) => {
          for (const button of await control.and(page.locator(SOURCE_OR_REPAIR)).all())
            await expect(button).toBeInViewport({ ratio: 0.95 });
          await control.click();
          await expectStepInView(page);
        });
        await player.play(variant);
        await expect(page.locator('.verdict.passed')).toBeVisible();
        expect(player.presses).toBeLessThanOrEqual(presses);
      });
    }
  });
}

test('in a low window, the redriven envelopes stay below the clock’s line', async ({ page, opened }) => {
  await opened('2.incident.d~l~f~b~p~a0~m0-1~e0-0~r0-300-10-1..p.payments-v2-6');
  for (const size of [windows.sideways, { width: 640, height: 400 }]) {
    await page.setViewportSize(size);
    const gap = async () => {
      const [clock, flying] = await Promise.all(['.narrow .clock', '.in-flight'].map((part) => page.locator(part).boundingBox()));
      return clock && flying && flying.y - clock.y - clock.height;
    };
    await expect.poll(gap).toBeGreaterThanOrEqual(0);
  }
});

base('every message is in the lane whose evidence lists it, and the trips account for every change', async () => {
  for (const drill of drills) {
    const [steps, variant] = (await referenceLink(`${drill}-3`)).split('..p.') as [string, string];
    let before: Screen | undefined;
    for (const { index } of [...steps.matchAll(/~/g)]) {
      const run = await openRun(`${steps.slice(0, index)}..p.${variant}`);
      const { screen } = run.screen({});
      const spots = [...spotsOf(screen)];
      const trips = tripsBetween(before ?? screen, screen);
      const arrivals = (spot: string) => trips.reduce((sum, { to, messages }) => sum + (to === spot ? messages : 0), 0);
      for (const { key, messages } of screen.groups) {
        const selected = run.screen({ groups: [key] }).screen.dots.flatMap(({ ids, is_selected }) => (is_selected ? ids : []));
        expect(spots.flatMap(([id, spot]) => (spot === key ? [id] : []))).toEqual(selected);
        expect(arrivals(key)).toBe(messages);
      }
      for (const place of ['redriven', 'succeeded', 'archived'] as const) expect(arrivals(place)).toBe(screen.counts[place]);
      expect(splitsOf(trips).flat().every(isLane)).toBe(true);
      before = screen;
    }
  }
});

test.describe('on a laptop', () => {
  test.use({ viewport: windows.laptop });

  test('lanes share one scale, shrink and then scroll, and the clock and the card stay in view', async ({ page, opened }) => {
    await opened('2.incident.b~p..p.payments-v2-2');
    await expect(page.locator('.group')).toHaveCount(7);
    await expect(page.locator('.group').last()).toBeInViewport({ ratio: 0.99 });
    await action(page, 'more-options').click();
    for (const option of await page.locator('dialog [type=checkbox]').all()) await option.check();
    await page.keyboard.press('Escape');
    await page.locator('.lane').last().click();
    for (const part of ['.clock', '.group-card', '.group.open']) await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
    const lanes = await page
      .locator('.lane')
      .evaluateAll((all) =>
        all.map((lane) => [
          Number(lane.querySelector('.count')?.textContent.replace(/\D/g, '')),
          lane.querySelectorAll('.envelope').length,
        ]),
      );
    const drawn = lanes.toSorted(([a = 0], [b = 0]) => a - b).map(([, envelopes = 0]) => envelopes);
    expect(drawn).toEqual(drawn.toSorted((a, b) => a - b));
    expect(drawn[0]).toBeGreaterThan(0);
    expect(new Set(drawn).size).toBeGreaterThan(1);
    await expectStopFits(page);
  });

  test('the brief leaves with the first press, the decisions come with a lane, and Goals has the rules', async ({ page, opened }) => {
    await opened('first-incident-v2-7');
    await expect(page.locator('dlq-panel .brief')).toContainText(words.stopLimit(30));
    await expect(page.locator('.decisions')).toHaveCount(0);
    const place = await page.locator('[data-forward]').boundingBox();
    await page.locator('.lane').last().click();
    await expect(page.locator('.lane').last()).toHaveAccessibleName(/^Refunds refund\.pay ReadTimeout Messages 17$/);
    await expect(page.locator('.decisions button')).toHaveCount(4);
    await expect(page.locator('.brief')).toHaveCount(0);
    expect(await page.locator('[data-forward]').boundingBox()).toEqual(place);
    await action(page, 'goals').click();
    await expect(page.getByRole('dialog')).toContainText(words.rules.items[1] ?? '');
    await expect(page.getByRole('dialog').getByRole('term')).toHaveCount(11);
    await expect(page.getByRole('dialog').getByRole('term')).toContainText(['DLQ', 'Redrive', 'Hold', 'Archive', 'Canary']);
  });

  test('new failures fall, a group splits, and a redrive passes the gates, unless motion is reduced', async ({ page, opened }) => {
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await opened('2.incident.l..p.first-incident-v2-7');
    const played = await page.evaluateHandle(() => {
      const found: string[] = [];
      const { animate } = Element.prototype;
      Element.prototype.animate = function (frames, options) {
        const { transform } = frames as { transform?: string[] };
        found.push(transform ? `flight of ${transform.length} points` : this.localName);
        return animate.call(this, frames, options);
      };
      return found;
    });
    const expectPlayed = (what: string) => expect.poll(() => played.jsonValue()).toContain(what);
    await action(page, 'wait').click();
    await expectPlayed('flight of 4 points');
    await action(page, 'request_report').click();
    await expectPlayed('li');
    for (const name of ['more-options', 'redrive-all', 'confirm']) await action(page, name).click();
    await expectPlayed('flight of 3 points');
    await expect(page.locator('.gate-sign')).toHaveClass(/skipped/);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await played.evaluate((found) => found.splice(0));
    await action(page, 'wait').click();
    await expect(page.locator('.group', { hasText: words.table.failedAgain })).toHaveCount(1);
    expect(await played.jsonValue()).toEqual([]);
  });

  test('messages that expire after the gates return to a HELD lane that names the final gate', async ({ page, opened }) => {
    await opened('2.incident.l~f~w7~a132~m132-1~e132-0~r132-200-10-1~t9..p.payments-v2-1');
    await expect(page.locator('.group', { hasText: words.table.refused }).locator('.count')).toHaveText('Messages 5');
    await expect(page.locator('.group', { hasText: words.table.failedAgain })).toHaveCount(0);
  });

  test('the place and the focus of Stop go to a button that only opens a dialog', async ({ page, opened }) => {
    await opened('2.incident.l~f~a0~m0-1~e0-0~r0-60-3-0..p.first-incident-v2-1');
    const stop = action(page, 'stop');
    const place = await stop.boundingBox();
    while ((await page.locator('.post.complaint').count()) === 0) {
      await action(page, 'next-minute').click();
      expect(await stop.boundingBox()).toEqual(place);
    }
    await stop.click();
    await expect(action(page, 'hold')).toBeFocused();
    await page.mouse.click((place?.x ?? 0) + 20, (place?.y ?? 0) + 20, { delay: 600 });
    await expect(page).toHaveURL(/~s\.\.p\./);
  });

  test('a pass shows its takeaway with Next, and each group’s truth', async ({ page, opened }) => {
    await opened(await referenceLink('expired-keys-1'));
    await expect(page.locator('dlq-panel .drill-takeaway')).toContainText(debriefWords.takeaways['expired-keys'].reason);
    await expect(page.locator('.fates')).toContainText(debriefWords.fates.results.deduplicated);
    await expect(page.locator('.fates .harm')).toHaveCount(0);
    await expectStopFits(page);
  });
});
