// A learner's stored progress in the middle of each drill resumes with the same facts.
import type { Page } from '@playwright/test';
import { words } from '../../../web/src/labs/incident/words.en.ts';
import { expect, test } from '../lab.ts';
import { open } from '../stored-links.ts';
import { readJsonSample, restoreStorage, type StorageAreas } from '../stored-samples.ts';

/** What the drill's page shows. */
interface Facts {
  /** The page's file name and fragment. The fragment is the run's link. */
  address: string;
  clock: string;
  /** A practice run earns no completion code. */
  isPractice: boolean;
  dlq: number;
  succeeded: number;
  archived: number;
  /** The DLQ's groups, in their order. */
  groups: { key: string | null; messages: number; isDecided: boolean }[];
}

/** The drills of each version. Each has a file in tests/stored/drill-progress. */
const DRILLS = {
  1: ['first-incident', 'payments', 'agent'],
  2: ['first-incident-v2', 'missing-row', 'expired-keys', 'agent-v2', 'payments-v2'],
};

async function readFacts(page: Page): Promise<Facts> {
  const count = async (selector: string) => Number(await page.locator(selector).textContent());
  const groups = await page.locator('.group[data-key]').evaluateAll((all) =>
    all.map((group) => ({
      key: group.getAttribute('data-key'),
      messages: Number(group.querySelector('.count')?.lastChild?.textContent),
      isDecided: group.querySelector('.decision') !== null,
    })),
  );
  return {
    address: `incident.html${new URL(page.url()).hash}`,
    clock: await page.locator('.clock time').innerText(),
    isPractice: (await page.locator('.clock').innerText()).includes(words.practice),
    dlq: await count('[data-spot=dlq] b'),
    succeeded: await count('[data-spot=succeeded] .tray b'),
    archived: await count('[data-spot=archived] b'),
    groups,
  };
}

test.use({ isNew: true });

for (const [version, drills] of Object.entries(DRILLS)) {
  for (const drill of drills) {
    test(`the stored progress in the version ${version} drill ${drill} resumes as a first attempt`, async ({ page }) => {
      const sample = readJsonSample<StorageAreas & { facts: Facts }>(`drill-progress/${version}/${drill}.json`);
      const { facts } = sample;

      await test.step('without the storage, the address opens the same state as practice', async () => {
        await open(page, facts.address);
        await expect.poll(async () => ({ ...(await readFacts(page)), address: facts.address })).toEqual({ ...facts, isPractice: true });
      });

      await open(page, 'tools.html');
      await page.evaluate(() => localStorage.clear());
      await restoreStorage(page, sample);
      for (const address of ['incident.html', `incident.html#${drill}`, facts.address]) {
        await open(page, address);
        await expect.poll(() => readFacts(page), address).toEqual(facts);
      }
    });
  }
}
