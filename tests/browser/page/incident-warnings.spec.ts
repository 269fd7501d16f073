// What the drills offer after a warning, and what their debriefs admit.
import { test as base, type Page } from '@playwright/test';
import { type Action, drills, type Screen } from '../../../web/src/core/types/incident.ts';
import { cautiousRate, redriveOffer } from '../../../web/src/labs/incident/console/redrive-offer.ts';
import { extraLookups } from '../../../web/src/labs/incident/debrief/lookups.ts';
import { describeRemarks } from '../../../web/src/labs/incident/debrief/remarks.ts';
import { headline } from '../../../web/src/labs/incident/debrief/verdict.ts';
import { words as debriefWords } from '../../../web/src/labs/incident/debrief/words.en.ts';
import { words as thaiEvidenceSource } from '../../../web/src/labs/incident/evidence/words.th.ts';
import { words } from '../../../web/src/labs/incident/words.en.ts';
import { openRun, referenceLink } from '../drill-reference.ts';
import { expect, Lab, testOf } from '../lab.ts';
import { ensureConsole } from '../quiz-player.ts';
import { displayed } from '../words.ts';

const thaiEvidence = displayed(thaiEvidenceSource);

const test = testOf('incident', ensureConsole);
const action = (page: Page, name: string) => page.locator(`[data-action=${name}]`);
const forward = (page: Page) => page.locator('[data-forward]');

/** A careless learner's screens, each with the action that led to it. */
async function* carelessRun(variant: string, seed: number): AsyncGenerator<[Action, Screen]> {
  let state = seed;
  const below = (limit: number) => {
    state = (state * 48271) % 2147483647;
    return state % limit;
  };
  const run = await openRun(variant);
  let { screen } = run.screen({});
  for (let step = 0; step < 40 && !screen.debrief; step++) {
    const groups = screen.groups.slice(below(screen.groups.length || 1)).map(({ key }) => key);
    const canary: Action = {
      type: 'redrive',
      groups: groups.slice(0, 1),
      claim: 'none',
      is_resumed: false,
      count: 3,
      rate: 20,
      order: 'random',
    };
    const remedies: Action[] = [
      { type: 'roll_back', deploy: below(4) },
      { type: 'deploy_fix' },
      { type: 'fix_segment', segment: below(3) },
    ];
    const others: Action[] = [
      { type: 'tick' },
      { type: 'tick' },
      { type: 'tick' },
      { type: 'wait' },
      { type: 'send_rest' },
      { type: 'stop' },
    ];
    const choices = [canary, canary, ...remedies, ...others];
    const next = (['read_logs', 'read_deploys'] as const).map((type) => ({ type }))[step] ?? choices[below(choices.length)];
    const view = run.act(step === 39 ? { type: 'close' } : (next as Action), {});
    screen = view.screen;
    if (!view.refusal) yield [next as Action, screen];
  }
}

for (const drill of drills) {
  base(`in seeded runs of ${drill}, a warning rules out "Send the rest" and a wrong rollback rules out "harmed nobody"`, async () => {
    const seen = { rest: 0, warned: 0 };
    for (let seed = 1; seed <= 25; seed++) {
      let complaintsAtStart = 0;
      for await (const [{ type }, screen] of carelessRun(`${drill}-${seed}`, seed)) {
        const { channel, progress, debrief, link, rest } = screen;
        const complaints = channel.filter(({ topic }) => topic.type === 'complaint').length;
        if (type === 'redrive' || type === 'send_rest') complaintsAtStart = complaints;
        const isWarned = !debrief && (Boolean(progress?.failed) || complaints > complaintsAtStart);
        const offer = redriveOffer(screen);
        if (isWarned) expect(offer, `${link}`).not.toBe('rest');
        if (isWarned && progress?.is_running) expect(offer, `${link}`).toBe('stop');
        seen.warned += Number(isWarned && Boolean(rest));
        seen.rest += Number(offer === 'rest');
        expect(cautiousRate(screen)).toBeLessThanOrEqual(screen.provider.rate_limit / 2);
        for (const { change } of screen.deploys ?? []) expect(thaiEvidence.deploys.change(change)).not.toBe(change);
        const times = describeRemarks(screen, debriefWords).flatMap(([what]) => /^\d\d:\d\d/.exec(what) ?? []);
        if (debrief) expect(times, `${link}`).toEqual(times.toSorted());
        if (debrief && channel.some(({ topic }) => topic.type === 'rollback_broke'))
          expect(headline(screen, debrief, debriefWords), `${link}`).not.toMatch(/nobody/);
      }
    }
    expect(Math.min(seen.rest, seen.warned)).toBeGreaterThan(0);
  });
}

test('a complaint after a canary replaces "Send the rest" with the evidence', async ({ page, opened }) => {
  await opened('agent-v2-6473');
  await new Lab(page, 'en').holdTime();
  await page.locator('.group', { hasText: '503' }).last().getByRole('button').click();
  await action(page, 'redrive').click();
  await expect(page.locator('dialog [value=safe_to_repeat]')).toHaveCount(0);
  for (const answer of ['none', 'restart']) await page.locator(`dialog [value=${answer}]`).check();
  for (const name of ['confirm', 'next-minute', 'send-rest']) await action(page, name).click();
  await expect(page.getByRole('dialog')).toContainText(/14 × .*503/);
  await action(page, 'wait-for-complaints').click();
  const warning = words.forward.afterComplaint(await page.locator('.group.open .summary > b').innerText());
  // The group's card is open already, so only another group needs a button that leads there.
  await expect(page.locator('dlq-panel .due')).toHaveText(warning);
  await expect(forward(page)).toHaveCount(0);
  await page.locator('.group:not(.open) .lane').first().click();
  await expect(forward(page)).toHaveText(words.forward.showEvidence);
  // It names its group, because another one is open.
  await expect(page.locator('dlq-panel .due')).toHaveText(warning);
  await forward(page).click();
  await expect(page.locator('dlq-panel .due')).toHaveText(warning);
});

test('a pass after a wrong rollback and a long wait lists both, in the note too', async ({ page, opened }) => {
  const steps = (await referenceLink('missing-row-3')).split('.')[2] ?? '';
  // The rollback is undone at once, so the few messages that it broke can be held.
  await opened(`2.incident.d~u-0~n-0~w7~${steps}~h0-3..p.missing-row-3`);
  const debrief = page.locator('dlq-incident-debrief');
  await expect(page.locator('.verdict')).toContainText(debriefWords.headlines.passedWithRest(3, 3));
  await expect(page.locator('.verdict + ul li')).toHaveText([/you held a batch in which 3/, /not at fault/, /You waited/]);
  await action(page, 'full-debrief').click();
  await expect(debrief.locator('.conduct li b')).toHaveText([/not at fault\. That sent \d+ healthy message/, /You waited 35 minutes/]);
  await expect(debrief.locator('pre')).toContainText(/## To do differently\s+- .*you held a batch.*\s+- Instead.*\s+- .*not at fault/);
});

test('after a wrong rollback, the verdict is about the redrive that did the harm, and the replay starts before both', async ({
  page,
  opened,
}) => {
  await opened('2.incident.l~d~u-0~x~w~c..p.first-incident-v2-7');
  const result = page.locator('dlq-panel').getByRole('status');
  await expect(page.locator('.verdict')).toHaveText('8 refunds were paid twice');
  await expect(result).toContainText('At 17:46 you redrove 40 messages without gates, and 8 operations were duplicated (refund.pay).');
  await expect(page.locator('.fates tbody tr').nth(1)).toHaveText(/× 8\s+Done; the reply was lost\s+Redrove, without gates\s+Done twice/);
  await expect(result).not.toContainText(/roll(ed)? ?back/i);
  await forward(page).click();
  await expect(page).toHaveURL(/#2\.incident\.l~d\.\.p\./);
  await expect(result).toContainText('before you rolled back customer-api, which was not at fault');
  await expect(result).toBeInViewport({ ratio: 1 });
});

test('a clean canary offers the wait once', async ({ page, opened }) => {
  const link = await referenceLink('first-incident-v2-1');
  await opened(link.replace(/(~r[^~]+~t\d*)~[^.]+/, '$1'));
  for (const name of ['send-rest', 'wait-for-complaints']) await action(page, name).click();
  await expect(page.locator('dlq-panel')).toContainText(words.result.noComplaint);
  await action(page, 'send-rest').click();
  await expect(page.getByRole('dialog')).toBeVisible();
  await expect(action(page, 'wait-for-complaints')).toHaveCount(0);
});

test('"Recheck the evidence" opens the group of the complaint, among several that were sent', async ({ page, opened }) => {
  // Only the calls that timed out can be duplicated.
  await opened('2.incident.l~f~a0~m0-1~e0-0~r0-20-20-1~w..p.first-incident-v2-1');
  await page.locator('.group', { hasNotText: 'Timeout' }).getByRole('button').click();
  await action(page, 'show-evidence').click();
  await expect(page.locator('.group.open')).toContainText('Timeout');
});

test('the full drill asks whether the work is still wanted, until the database is read', async ({ page, opened }) => {
  await opened('2.incident.l~f..p.payments-v2-7');
  await expect(page.locator('.drill-question')).toHaveText(words.tasks.read_database);
  await action(page, 'redrive').click();
  await expect(page.getByRole('dialog')).toContainText(words.redrive.stillWanted);
  await page.keyboard.press('Escape');
  for (const name of ['read_database', 'redrive']) await action(page, name).click();
  await expect(page.getByRole('dialog')).not.toContainText(words.redrive.stillWanted);
});

base('looking everything up passes all 21 variants, and the debrief advises against it exactly if the reference was quicker', async () => {
  const advised = new Set<boolean>();
  for (const seed of [8183, ...Array.from({ length: 20 }, (_, index) => index + 1)]) {
    const variant = `expired-keys-${seed}`;
    const run = await openRun(variant);
    const { groups, types, brief, undecided } = run.act({ type: 'read_logs' }, {}).screen;
    const age = (key: string) => run.screen({ groups: [key] }).screen.selection?.message.age ?? 0;
    const valid = groups.filter(({ key }) => age(key) < 60 * (brief.key_hours ?? 0));
    const rows = run.act({ type: 'look_up', groups: groups.map(({ key }) => key) }, {}).screen.groups;
    const keys = (answer: string) => rows.filter(({ provider }) => provider === answer).map(({ key }) => key);
    run.act({ type: 'archive', groups: keys('executed'), reasons: ['already_done'] }, {});
    const rate = seed % 2 ? 20 : 3;
    run.act({ type: 'redrive', groups: keys('not_executed'), claim: 'none', is_resumed: false, count: 60, rate, order: 'oldest' }, {});
    for (let wait = 0; wait < 6 && !run.screen({}).screen.debrief; wait++) run.act({ type: 'wait' }, {});
    const needed = valid.reduce((rest, { messages }) => rest - messages, undecided);
    const names = types.filter((_, index) => valid.some(({ kind }) => kind === index));
    const { screen } = run.screen({});
    const reference = screen.debrief?.comparisons.find(({ strategy }) => strategy === 'reference')?.score;
    expect(screen.debrief?.is_passed, variant).toBe(true);
    const wasReferenceQuicker = (reference?.elapsed ?? Infinity) < (screen.debrief?.score.elapsed ?? 0);
    const advice = extraLookups(screen, debriefWords);
    advised.add(advice !== undefined);
    expect(advice, variant).toBe(wasReferenceQuicker ? debriefWords.extraLookups(undecided, needed, names) : undefined);
    if (seed === 8183) expect(advice).toBeUndefined();
    expect(extraLookups((await openRun(await referenceLink(variant))).screen({}).screen, debriefWords)).toBeUndefined();
  }
  expect(advised.size).toBe(2);
});
