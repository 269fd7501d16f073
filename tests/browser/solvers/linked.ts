// Takes each kind of page that Learn or Practice links from its first screen to its end.
import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import type { Language } from '../../../web/src/ui/text/language.ts';
import { checkInPage, solutionOf } from '../code-driver.ts';
import { referenceLink } from '../drill-reference.ts';
import { check, feedback } from '../exercise.ts';
import { expect, Lab, turnTo } from '../lab.ts';
import { benchTexts, wallsTexts } from '../words.ts';
import { solve as solveDlq } from './dlq.ts';
import { solve as solveFlow } from './flow.ts';
import { playToTakeaway } from './guided.ts';

/** `name` is the link's fragment. `inspect` sees the screens on the way. */
type Solver = (page: Page, name: string, language: Language, inspect: () => Promise<void>) => Promise<unknown>;

function exercise(set: string, name: string) {
  const folder = new URL(`../../../web/levels/${set}/`, import.meta.url);
  const file = readdirSync(folder).find((it) => it.replace(/^\d+-/, '') === `${name}.json`);
  return JSON.parse(readFileSync(new URL(file ?? name, folder), 'utf8'));
}

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).press('Enter');

const guided: Solver = (page, _name, _language, inspect) => playToTakeaway(page, inspect);

/** The solution becomes the tab's saved attempt, which a reload restores and grades. */
async function restore(page: Page, name: string, steps = '', design = '', reason = ''): Promise<void> {
  const attempt = new URLSearchParams({ exercise: name, steps, design, reason, isChecked: 'true' }).toString();
  await page.evaluate((text) => sessionStorage.setItem('dlq-lab-attempt-v1', text), attempt);
  await page.reload();
}

const graded =
  (solver: Solver): Solver =>
  async (page, ...rest) => {
    await solver(page, ...rest);
    await expect(feedback(page), rest[0]).toHaveClass(/good/);
  };

const schedule: Solver = async (page, name) => {
  const { kind, lab, solution } = exercise('schedule', name);
  if (kind === 'choose') return restore(page, name, '', solution.said);
  const link = `1.${lab}.${solution.steps}...${solution.said}`;
  await page.locator(`dlq-lab-${lab}`).evaluate((element, run) => Reflect.get(element, 'play').call(element, run), link);
};

const walls: Solver = async (page, name, language) => {
  const words = wallsTexts[language];
  const { moves } = new Lab(page, language).text;
  const { kind } = exercise('walls', name);
  if (kind === 'lead') for (const label of [moves.redrive, words.deeds.schema, moves.consume]) await press(page, label);
  if (kind === 'paint') for (const age of ['8–11', '12+']) await press(page, words.mark(`${words.age} ${age}`));
  if (kind === 'switch') {
    await press(page, words.wall(3, words.walls.consume));
    await page.getByRole('switch').last().click();
  }
  if (kind !== 'lead') await check(page);
};

const dlq: Solver = async (page, name, language) => {
  const lab = new Lab(page, language);
  const level = exercise('.', name);
  if (!level.start?.subject) return solveDlq(lab, level);
  await lab.effect('none');
  await lab.approve();
  await lab.fix();
  for (const move of ['redrive', 'consume'] as const) await lab.move(move).press('Enter');
};

/** By the page's file name. */
export const solvers: Record<string, Solver> = {
  ...Object.fromEntries(['flow', 'delivery', 'periodic', 'timers', 'workflow', 'walls', 'check'].map((lab) => [lab, guided])),
  levels: graded(dlq),
  'walls-levels': graded(walls),
  'schedule-levels': graded(schedule),
  'flow-levels': graded((page, name, language) => solveFlow(page, language, name, exercise('flow', name))),
  'crash-levels': graded((page, name) => {
    const { steps, said } = exercise('crash', name).solution;
    return restore(page, name, steps, ...said.split('~'));
  }),
  'pattern-exercises': graded((page, name) => {
    const { steps, said } = exercise('patterns', name).solution;
    return restore(page, name, steps, said);
  }),
  cases: async (page) => {
    await page.locator('[data-action=redrive]').press('Enter');
    await expect(page.locator('.lesson')).toBeVisible();
  },
  code: async (page, name) => expect(await page.evaluate(checkInPage, solutionOf(name))).toMatchObject({ verdict: 'passed' }),
  incident: async (page, name) => turnTo(page, await referenceLink(`${name}-7`)),
  bench: (page, _name, language) => press(page, benchTexts[language].input.sample),
  settings: (page) => page.locator('.dock .primary').press('Enter'),
  crontab: (page) => page.locator('.dock .primary').press('Enter'),
};
