// The debrief's rows, totals and headline for many variants of each drill, from the core and without a page.
import { expect, test } from '@playwright/test';
import type { Debrief, DrillId, FateResult, Screen } from '../../../web/src/core/types/incident.ts';
import { headline } from '../../../web/src/labs/incident/debrief/verdict.ts';
import { words } from '../../../web/src/labs/incident/debrief/words.en.ts';
import { words as drillWords } from '../../../web/src/labs/incident/words.en.ts';
import { coreModule } from '../core-module.ts';

const VARIANTS = 200;

function expectConsistent(screen: Screen, debrief: Debrief): string {
  const { counts, link } = screen;
  const rows = debrief.message_rows;
  const sum = (some: typeof rows) => some.reduce((total, { messages }) => total + messages, 0);
  const at = (destination: string) => sum(rows.filter((row) => row.destination === destination));
  const withResult = (result: FateResult) => sum(rows.filter(({ fate }) => fate.type === 'operation' && fate.result === result));
  const text = headline(screen, debrief, words);
  const harms = [withResult('duplicated'), withResult('ran_unwanted'), withResult('lost')];
  const worst = harms.findIndex(Boolean);
  const number = Number(/\d+/.exec(text));
  const found = {
    totals: [at('succeeded'), at('archived'), at('dlq')],
    operations: sum(rows.filter(({ fate }) => fate.type === 'operation')),
    namesHarm: worst < 0 || number === harms[worst],
    isReassuringOverHarm: worst >= 0 && /nobody|Passed/.test(text),
    namesRest: !debrief.is_passed || (at('dlq') > 0 ? text.includes(`with ${at('dlq')} message`) : !text.includes('DLQ')),
  };
  expect(found, `${link}: ${text}`).toEqual({
    totals: [counts.succeeded, counts.archived, counts.quarantined + counts.held],
    operations: debrief.fates.reduce((total, { operations }) => total + operations, 0),
    namesHarm: true,
    isReassuringOverHarm: false,
    namesRest: true,
  });
  return worst >= 0 ? 'harm' : debrief.is_passed ? 'passed' : 'failed';
}

for (const drill of Object.keys(drillWords.drills) as DrillId[]) {
  test(`in ${VARIANTS} variants of ${drill}, the rows add up to the totals, and the headline agrees`, async () => {
    const { DrillLab } = await coreModule('incident');
    const closed = (link: string): Screen => {
      const run = new DrillLab(link, false);
      const { screen } = run.act({ type: 'close' }, {});
      run.free();
      return screen;
    };
    const endings = new Set<string>();
    for (let variant = 1; variant <= VARIANTS; variant++) {
      const untouched = closed(`${drill}-${variant}`);
      const others = untouched.debrief?.comparisons.flatMap(({ link }) => (link ? closed(link) : [])) ?? [];
      for (const screen of [untouched, ...others]) endings.add(expectConsistent(screen, screen.debrief as Debrief));
    }
    expect([...endings].sort()).toEqual(['failed', 'harm', 'passed']);
  });
}
