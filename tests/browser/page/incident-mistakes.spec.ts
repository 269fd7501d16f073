// What a drill tells a learner who has made a mistake, and where its buttons lead.
import type { Page } from '@playwright/test';
import { drills, version1Drills } from '../../../web/src/core/types/incident.ts';
import { words as debriefWords } from '../../../web/src/labs/incident/debrief/words.en.ts';
import { words as evidenceWords } from '../../../web/src/labs/incident/evidence/words.en.ts';
import { words } from '../../../web/src/labs/incident/words.en.ts';
import { faults } from '../axe.ts';
import { closingMove } from '../drill-learners.ts';
import { expect, speak, testOf, turnTo } from '../lab.ts';
import { ensureConsole } from '../quiz-player.ts';
import { windows } from '../stop-window.ts';

const test = testOf('incident', ensureConsole);
const action = (page: Page, name: string) => page.locator(`[data-action=${name}]`);
const verdict = (page: Page) => page.locator('dlq-panel').getByRole('status');
/** Without the joiners that keep Thai words whole. */
const plainText = async (page: Page, selector: string) => (await page.locator(selector).first().innerText()).replaceAll('\u2060', '');

const BOTH = '11631_13611';
const GUESSED_CANARY = `l~b~p~a${BOTH}~m${BOTH}-1~e${BOTH}-0~r${BOTH}-3-3-1~t`;
const GUESSED_REST = `2.incident.${GUESSED_CANARY}~m${BOTH}-1~e${BOTH}-0~r${BOTH}-999-3-1~w2~t2~a13621~z13621-0...missing-row-21`;

for (const drill of [...drills, ...version1Drills]) {
  test(`every generated failure of ${drill} has a cause and what to do instead`, async ({ page, opened }) => {
    // One run for each combination of causes and advice.
    const examples = new Map<string, { link: string; others: number }>();
    for (let seed = 1; seed <= 60; seed++) {
      const screen = (await closingMove(drill, seed)).after;
      const { debrief, link } = screen;
      if (!debrief || !link || debrief.is_passed) continue;
      const [main, ...others] = debrief.causes;
      expect(main, link).toBeDefined();
      const kinds = [main, ...others].map((cause) => (cause?.type === 'decision' ? [cause.kind, cause.found.advice.at(-1)] : cause?.type));
      examples.set(kinds.join(), { link, others: others.length });
    }
    expect(examples.size).toBeGreaterThan(3);
    await opened(drill);
    const cause = /(At \d\d:\d\d you|You) (?!.*(undefined|\b0 )).*\.\s*Instead, [a-z].{10,}\.\s*$/;
    for (const { link, others } of examples.values()) {
      await turnTo(page, link);
      await expect(verdict(page), link).toHaveText(cause);
      await expect(page.locator('.other-causes li'), link).toHaveText(Array(others).fill(cause));
    }
  });
}

const VERDICTS: [string, string, string][] = [
  [
    'a hold that a lookup would have settled',
    'l~p~h1163-0~a1361~m1361-1~e1361-0~r1361-16-20-1~t~a1362~z1362-0...missing-row-21',
    'you held a batch in which 8 operations (card.charge) could have been redriven. Instead, first look up their IDs, then redrive what is not done yet.',
  ],
  [
    'an early close',
    'l~p~c...missing-row-21',
    'you closed the incident with no decision for 50 operations (card.charge, parcel.ship). Instead, decide every group before you close',
  ],
  [
    'a wrong archive',
    'l~a136~z136-0~w~c...missing-row-21',
    '16 operations (parcel.ship) that still had to run, with the reason “already done”. Instead, first request the provider’s report, then redrive what is not done yet.',
  ],
];

for (const [name, link, text] of VERDICTS) {
  test(`the verdict of ${name} says what was missing`, async ({ page, opened }) => {
    await opened(`2.incident.${link}`);
    await expect(verdict(page)).toContainText(text);
    await expect(page.locator('.other-causes')).toHaveCount(0);
  });
}

test('the replay starts before a guess in a canary, which the debrief names beside the harm', async ({ page, opened }) => {
  await page.setViewportSize(windows.phone);
  await opened(GUESSED_REST);
  await expect(verdict(page)).toContainText('At 17:52 you redrove 35 messages as “no side effect”, and 14 operations were duplicated');
  await expect(page.locator('.other-causes li')).toHaveText(
    /^At 17:51 you redrove 3 messages .* no supporting evidence for 1 operation \(card\.charge\)\.Instead, first look up their IDs/,
  );
  await expect(page.locator('.other-causes b')).toBeInViewport({ ratio: 1 });
  expect(await faults(page)).toEqual([]);
  await action(page, 'replay').click();
  await expect(page).toHaveURL(/#2\.incident\.l~b~p\.\.p\.missing-row-21$/);
  await expect(page.locator('.result')).toContainText('Instead, first look up their IDs');
});

test('a failure says what a missing row meant for that group', async ({ page, opened }) => {
  const { bases } = debriefWords;
  const evidence = page.locator('.overlooked');
  await opened(GUESSED_REST);
  const bar = page.locator('.scene .time-bar');
  const edges = (part: string) => bar.locator(part).evaluate((it) => it.getBoundingClientRect().toJSON() as DOMRect);
  await expect(bar).toHaveText(/Main account\s*Report, up to 17:22\s*Not covered\s*The report missed these 22 calls/);
  expect((await edges('.calls')).left).toBeGreaterThanOrEqual((await edges('.covered')).right);
  await expect(evidence).toHaveCount(0);
  await opened('2.incident.l~p~a1163~m1163-1~e1163-0~r1163-30-20-1~w~c...missing-row-8374');
  await expect(bar).toHaveText(/Main account\s*Report, up to 17:40.*\s*Fallback account\s*Not covered\s*The report missed these 30 calls/);
  await expect(bar.locator('.account:has(+ .track .calls)')).toHaveText('Fallback account');
  await expect(evidence).toHaveCount(0);
  await opened('2.incident.l~p~k1163~a1161~m1161-1~e1161-0~r1161-21-10-1~t3~a1162~z1162-0~a1252~z1252-0~h1253-0...missing-row-8374');
  await expect(evidence).toHaveText(`invoice.create: ${bases.report_had_no_row}`);
  await opened('2.incident.l~p~c...missing-row-21');
  await expect(evidence).toHaveCount(0);
});

test('a verdict about a canary says how many the whole run harmed', async ({ page, opened }) => {
  await opened('2.incident.l~f~a125~m125-1~e125-0~r125-3-3-1~t~r125-15-20-0~t~c...first-incident-v2-1');
  await expect(page.locator('.verdict')).toHaveText('15 invoices were issued twice');
  await expect(verdict(page)).toContainText(
    'redrove 3 messages as “no side effect”, and 3 operations were duplicated (invoice.create). The whole run had 15 like this.',
  );
});

test('a hold that follows a worse mistake is named too, and a close that the page offered is not', async ({ page, opened }) => {
  await opened('2.incident.l~p~a1361~z1361-3~h1163-0~c...missing-row-21');
  await expect(page.locator('.other-causes li')).toHaveText([/you closed the incident/, /you held a batch/]);
  // The page offers to close once support has posted the complaint.
  await opened('2.incident.l~p~a1361~z1361-3~h1163-0~w~c...missing-row-21');
  await expect(verdict(page)).toContainText('you archived a batch');
  await expect(page.locator('.other-causes li')).toHaveText([/you held a batch in which 8 operations.*Instead, first look up their IDs/]);
});

test('after too long a wait, the replay starts at the alert, and the page names the delay', async ({ page, opened }) => {
  await opened('2.incident.l~w6~c...first-incident-v2-1');
  await expect(page.locator('.other-causes li')).toContainText(`${debriefWords.delays.stop}, and spent 30 minutes only waiting.`);
  await expect(action(page, 'replay')).toHaveText(debriefWords.noMark.replay(debriefWords.findings.replayFromAlert));
  await action(page, 'replay').click();
  await expect(page.locator('.clock time')).toHaveText('17:40');
});

test('a wrong rollback that was never undone is the verdict’s cause, or comes before it', async ({ page, opened }) => {
  await opened('2.incident.l~d~u-1~u-0~w6~c...first-incident-v2-1');
  await expect(page.locator('.other-causes li')).toContainText('you rolled back customer-api, which was not at fault.');
  await action(page, 'replay').click();
  await expect(page).toHaveURL(/#2\.incident\.l~d\.\.p\./);
});

for (const [name, viewport] of Object.entries(windows)) {
  test(`the way to the mark is a button beside the replay, in the ${name} window`, async ({ page, opened }) => {
    await page.setViewportSize(viewport);
    await opened(GUESSED_REST);
    await expect(action(page, 'new-variant')).toHaveText(debriefWords.noMark.newVariant);
    for (const button of ['replay', 'new-variant']) await expect(action(page, button)).toBeInViewport({ ratio: 1 });
    expect((await action(page, 'new-variant').boundingBox())?.y).toBe((await action(page, 'replay').boundingBox())?.y);
    await action(page, 'new-variant').click();
    await expect(page).toHaveURL(/#missing-row-(?!21$)\d+$/);
  });
}

test('"Send the rest" highlights nothing, repeats the provider’s answer, and offers the lookup once', async ({ page, opened }) => {
  await opened('2.incident.l~p~a1163~m1163-1~e1163-0~r1163-3-3-1~t...missing-row-21');
  await action(page, 'send-rest').click();
  await expect(page.locator('dialog .answer')).toHaveText('Report: no row');
  await expect(page.locator('dialog .primary')).toHaveCount(0);
  expect(await faults(page)).toEqual([]);
  await action(page, 'look-up-rest').click();
  await opened('2.incident.l~a116~m116-1~e116-0~r116-3-3-1~t...missing-row-21');
  await action(page, 'send-rest').click();
  await expect(page.locator('dialog .answer')).toHaveText(`Lookup: ${words.table.notAsked}`);
  await opened('2.incident.l~p~k1163~a1161~m1161-1~e1161-0~r1161-3-3-1~t...missing-row-21');
  await action(page, 'send-rest').click();
  await expect(page.locator('dialog .answer')).toHaveText('Lookup: not_charged');
  await expect(page.locator('dialog :is(.primary, [data-action=look-up-rest])')).toHaveCount(0);
});

test('"Send the rest" shows the canary’s rate, and sends at the one that is chosen', async ({ page, opened }) => {
  await page.setViewportSize(windows.sideways);
  await opened('2.incident.l~p~a1361~m1361-1~e1361-0~r1361-3-10-1~t...missing-row-21');
  await action(page, 'send-rest').click();
  const [offer, bar] = [await action(page, 'look-up-rest').boundingBox(), await page.locator('dialog .confirmation').boundingBox()];
  expect(offer && bar && offer.y + offer.height <= bar.y, 'the lookup is not behind the buttons').toBe(true);
  await expect(page.getByRole('radio', { name: '10', exact: true })).toBeChecked();
  await page.getByRole('radio', { name: '20', exact: true }).check();
  await action(page, 'confirm').click();
  await expect(page).toHaveURL(/~r1361-13-20-0/);
});

test('a pass with a false claim says so in its verdict', async ({ page, opened }) => {
  const [done, rest] = ['1252_1352_1462', '1251_1351_1461'];
  await opened(`2.incident.l~k0~a${done}~z${done}-0~a${rest}~m${rest}-1~i${rest}~r${rest}-99-20-1~t2...expired-keys-1`);
  await expect(page.locator('.verdict')).toHaveText(debriefWords.headlines.passedWith(1));
  await expect(page.locator('.verdict + ul li')).toHaveText([/as “Safe to repeat”, but .* had no valid idempotency key.*did not happen/]);
});

test('a pass that archived under a wrong reason names that under its headline', async ({ page, opened }) => {
  const [done, rest] = ['1252_1352_1462', '1251_1351_1461'];
  // The finished work is archived as expired.
  await opened(`2.incident.l~k0~a${done}~z${done}-3~a${rest}~m${rest}-1~e${rest}-0~r${rest}-99-20-1~t2...expired-keys-1`);
  await expect(page.locator('.verdict.passed')).toHaveText(debriefWords.headlines.passedWith(1));
  await expect(page.locator('.verdict + ul li')).toHaveText([
    /you archived .*“expired”.*Instead, .*give the reason that the evidence shows/,
  ]);
});

test('what a pass’s headline counts is under it', async ({ page, opened }) => {
  const groups = '1251_1313_1483';
  await opened(
    `2.incident.l~d~u-1~u-0~n-1~p~a${groups}~m${groups}-1~e${groups}-0~r${groups}-99-20-1~w~a1252~z1252-0...first-incident-v2-1`,
  );
  await expect(page.locator('.verdict')).toHaveText(debriefWords.headlines.passedWith(1));
  await expect(page.locator('.verdict + ul li')).toHaveText([/you rolled back customer-api, which was not at fault.*Roll back only/]);
  await expect(page.locator('.verdict + ul')).toBeInViewport({ ratio: 1 });
});

test('the first exception keeps its name when its group has left the DLQ', async ({ page, opened }) => {
  await opened('2.incident.l~d~u-1~u-0~n-1~a141~z141-0...first-incident-v2-5');
  await page.locator('[data-open=deploys]').click();
  await expect(page.getByRole('dialog')).toContainText(evidenceWords.deploys.firstException('17:18', "KeyError: 'tax_id'"));
});

test('a lookup’s result and its rows are in view on a laptop, and the report is still offered', async ({ page, opened }) => {
  await page.setViewportSize(windows.laptop);
  await opened('2.incident.l~f...first-incident-v2-1');
  await page.locator('.group', { hasText: 'Timeout' }).getByRole('button').click();
  await action(page, 'look-up').click();
  await expect(page.locator('[data-fact=lookup]')).toBeInViewport({ ratio: 1 });
  await expect(action(page, 'request_report')).toBeAttached();
  await page.locator('[data-fact=lookup] [data-open=rows]').click();
  await expect(page.locator('dialog tbody tr').first()).toBeInViewport({ ratio: 1 });
});

test('in Thai, only a refund is "withdrawn", and only the provider’s report has codes', async ({ page, opened }) => {
  await opened('2.incident.l~b~p...payments-v2-2');
  await speak(page, 'th');
  await page.locator('[data-key^="142"][data-key$="2"] .lane').first().click();
  await page.locator('[data-open=database]').click();
  for (const place of ['.group.open', '[data-fact=database]', 'dialog tbody'])
    expect(await plainText(page, place)).toContain('ลูกค้าถอนคำขอคืนเงินแล้ว');
  expect(await plainText(page, 'dialog tbody')).not.toContain('cancelled');
  await opened('2.incident.l~p~h1163-0...missing-row-21');
  await speak(page, 'th');
  await page.locator('[data-open=rows]').click();
  expect(await plainText(page, 'dialog tbody')).toContain('not_shipped');
  await page.keyboard.press('Escape');
  for (const name of ['redrive', 'hold', 'archive', 'more-options']) {
    await action(page, name).click();
    expect(await plainText(page, 'dialog')).not.toMatch(/shipped|parcel\.ship|card\.charge/);
    await page.keyboard.press('Escape');
  }
});

test.describe('on a touch screen', () => {
  test.use({ viewport: windows.phone, hasTouch: true, isMobile: true });

  test('the decision under the last tap looks like the others', async ({ page, opened }) => {
    await opened('2.incident.l~p...missing-row-21');
    const colors = (name: string) => action(page, name).evaluate((it) => [getComputedStyle(it).background, getComputedStyle(it).border]);
    await action(page, 'archive').hover();
    expect(await colors('archive')).toEqual(await colors('hold'));
  });
});
