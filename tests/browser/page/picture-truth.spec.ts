// What the main lab draws and says agrees with the core, in generated runs and after every option of every case.
import type { Page } from '@playwright/test';
import type { MoveView } from '../../../web/src/core/view.ts';
import cases from '../../../web/src/labs/lifecycle/views/cases/cases.json' with { type: 'json' };
import { deadLetter, toolCall } from '../../../web/src/labs/lifecycle/views/cases/decisions.ts';
import { coreModule } from '../core-module.ts';
import { embed } from '../embedded-view.ts';
import { expect, test } from '../lab.ts';
import { drawnBy, judge, judgeOutcome, runOf } from '../picture-judge.ts';

test.use({ viewport: { width: 732, height: 657 } });

const RUNS = 1500;
const MOVES = ['receive_once', 'receive_cycle', 'redrive', 'consume'];
const STARTS = ['', 's1-2', 'c', 'c~s1-2~a~f', 'c~s1-2~a~f~d', 'c~s1-2~a~f~d~k~qqua'];
const INPUTS = [
  ...[true, false].flatMap((yes) => [{ approved: yes }, { remediation_fixed: yes }, { effect_unknown: yes }]),
  ...[{ supported: [1] }, { supported: [1, 2] }, { clock: 3 }, { clock: 14 }, 'change_one_byte', 'restore_body', { operation_id: 'other' }],
  ...[{ candidate: new TextEncoder().encode('{"schema_version":1}') }, { state: 'RETRY' }, { state: 'QUARANTINED' }],
];

/** Links to runs in Free play. A third of them have gates off. */
async function generatedLinks(): Promise<string[]> {
  const lab = new (await coreModule('lifecycle')).LifecycleLab();
  let seed = 7;
  const below = (count: number) => {
    seed = (seed * 48271) % 2147483647;
    return seed % count;
  };
  const oneOf = <Item>(items: Item[]) => items[below(items.length)];
  return Array.from({ length: RUNS }, () => {
    const rules = below(3) ? '' : `...p3-2-12${oneOf(['~r1', '~r345~f125', '~r12345678~f12345'])}`;
    lab.open(`1.lifecycle.${oneOf(STARTS)}${rules}`);
    for (let turns = 1 + below(3); turns > 0; turns--) {
      for (let changes = below(3); changes > 0; changes--) lab.act(oneOf(INPUTS));
      lab.act(oneOf(below(3) ? lab.view().moves.flatMap(({ name, is_offered }: MoveView) => (is_offered ? [name] : [])) : MOVES) ?? 'tick');
    }
    if (below(3) === 0) lab.act(oneOf(INPUTS));
    return lab.view().record.effect_unknown && below(2) ? lab.link('fe').replace(/^1/, '3') : lab.link('f');
  });
}

const drawn = (page: Page) => page.locator('dlq-lab-lifecycle').evaluate(drawnBy);

const open = (page: Page, link: string) => page.locator('dlq-lab').evaluate((lab, start) => lab.setAttribute('start', start), link);

test(`${RUNS} generated runs mark only their latest refusal, and have true readings and coins`, async ({ page }) => {
  const core = new (await coreModule('lifecycle')).LifecycleLab();
  const links = await generatedLinks();
  await embed(page, 'element', { lab: 'lifecycle', lang: 'en', compact: '' });
  const read = await page.evaluateHandle(`(${drawnBy})`);
  const pictures = await page.evaluate(
    async ({ links, read }) => {
      const lab = document.querySelector('dlq-lab') as HTMLElement & { start: string; updateComplete: Promise<unknown> };
      const all = [];
      for (const link of links) {
        lab.start = link;
        await lab.updateComplete;
        all.push((read as typeof drawnBy)(lab.shadowRoot?.querySelector('dlq-lab-lifecycle') as Element));
      }
      return all;
    },
    { links, read },
  );
  const kinds = new Set<string>();
  for (const [index, picture] of pictures.entries()) {
    const run = runOf(core, links[index] as string);
    try {
      judge(run, picture);
      judgeOutcome(run, picture);
    } catch (cause) {
      throw new Error(`${links[index]}: ${JSON.stringify(picture)}`, { cause });
    }
    for (const kind of [`${run.refusal?.at} ${run.refusal?.gate}`, picture.state.join(), picture.coins.map(({ cause }) => cause).join()])
      kinds.add(kind);
  }
  const wanted = [
    'receive 6',
    'receive 7',
    'consume 3',
    'consume 5',
    'HELD,failed again',
    'earlier,delivery',
    'earlier,redrive',
    'redrive,redrive',
  ];
  expect([...wanted, ...[1, 2, 3, 4, 5, 6, 7, 8].map((gate) => `redrive ${gate}`)].filter((kind) => !kinds.has(kind))).toEqual([]);
});

test('every option of every later case, and each stage after it, is drawn as the core ran it', async ({ page }) => {
  const core = new (await coreModule('lifecycle')).LifecycleLab();
  await embed(page, 'element', { lab: 'lifecycle', lang: 'en' });
  const further = page.locator('[data-action^="show-"]');
  for (const { name, anchor, correct, links } of cases) {
    const stages: Record<string, string | undefined> = links;
    for (const choice of ['hold', 'unchecked']) {
      await open(page, anchor);
      await page.locator(`[data-action=${choice}]`).press('Enter');
      let stage = choice === 'hold' ? choice : correct === 'redrive' ? 'gated' : 'redrive';
      for (;;) {
        const known = stage === 'redrive' ? runOf(core, links.evidence).effect : undefined;
        const options = { isTimeout: name.endsWith('_effect'), known };
        await test.step(`${name}, ${choice}, ${stage}`, async () => judge(runOf(core, stages[stage] ?? ''), await drawn(page), options));
        await expect(page.locator('.gates input')).toHaveCount(0);
        const next = await further.evaluateAll(([button]) => button?.getAttribute('data-action')?.replace('show-', ''));
        if (!next) break;
        stage = next === correct ? 'gated' : next;
        await further.first().press('Enter');
      }
    }
  }
});

for (const decision of [deadLetter, toolCall]) {
  test(`each wrong option of ${decision.id} marks the gate that refuses it, and says why gate 2 passes`, async ({ page }) => {
    const core = new (await coreModule('lifecycle')).LifecycleLab();
    await embed(page, 'element', { lab: 'lifecycle', lang: 'en', start: decision.failure });
    for (const [option, link] of Object.entries(decision.options)) {
      await page.locator(`[data-option=${option}]`).click();
      const [run, picture] = [runOf(core, link), await drawn(page)];
      if (option === decision.right) {
        judge(run, picture);
        await open(page, decision.failure);
        continue;
      }
      expect(picture).toMatchObject({
        stopped: [{ gate: run.refusal?.gate }],
        refusals: [{ from: 'QUARANTINED' }],
        coins: [],
        total: '฿0',
      });
      expect(picture.result).toContain(`Gate ${run.refusal?.gate} refuses`);
      expect(picture.result).toContain('Even with an approval');
      await expect(page.locator('[data-icon=approval]')).toHaveClass(/\bpassed\b/);
    }
  });
}
