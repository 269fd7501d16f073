// From a paste of 2,000 lines of settings to the first finding on the screen. Results are asserted, times only printed.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { ConfigScreen } from '../../web/src/core/types/config.ts';
import { en } from '../../web/src/ui/text/en.ts';
import { sized } from './benchmark.ts';
import { expect, test, whole } from './lab.ts';

const ROUNDS = sized(9, 1);

const one = readFileSync(fileURLToPath(new URL('../config/02-runner-deregister.tf', import.meta.url)), 'utf8');

/** The same queue and reader again and again, each under names of its own. */
function many(lines: number): string {
  const names = [...new Set([...one.matchAll(/^(?:resource "\w+"|variable) "(\w+)"/gm)].map(([, name = '']) => name))];
  const own = new RegExp(`\\b(${names.join('|')})\\b`, 'g');
  const count = Math.ceil(lines / one.split('\n').length);
  return Array.from({ length: count }, (_, at) => one.replace(own, `$1_${at}`)).join('\n');
}

test('the first finding of many settings', async ({ page }) => {
  const text = many(sized(2000, 70));
  const times: { answered: number; seen: number; flagged: number | undefined }[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    await page.goto('./settings.html?lang=en');
    await whole(page);
    times.push(
      await page.locator('textarea').evaluate(async (area: HTMLTextAreaElement, { text, verdict }) => {
        const root = area.getRootNode() as ShadowRoot;
        const said = root.querySelector(`[role=status][aria-label="${verdict}"]`);
        const start = performance.now();
        const answered = new Promise<number>((done) => addEventListener('dlq-lab-step', () => done(performance.now() - start), { once: true }));
        const step = new Promise<Event>((done) => addEventListener('dlq-lab-step', done, { once: true }));
        area.value = text;
        area.dispatchEvent(new InputEvent('input', { bubbles: true, composed: true, inputType: 'insertFromPaste' }));
        const { host } = root as unknown as { host: HTMLElement & { updateComplete: Promise<unknown> } };
        const time = await answered;
        await host.updateComplete;
        // What is done after the frame in which it is drawn.
        await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
        if (!said?.isConnected) throw new Error('there is no verdict');
        const seen = performance.now() - start;
        const { analysis } = ((await step) as CustomEvent<{ answer: Pick<ConfigScreen, 'analysis'> }>).detail.answer;
        return { answered: time, seen, flagged: analysis?.queues.filter(({ diagnostics }) => diagnostics.some(({ rule }) => rule === 'deploy_refused')).length };
      }, { text, verdict: en.answer.title }),
    );
  }
  // The visibility timeout of every copy is too short for its function.
  for (const { flagged } of times) expect(flagged).toBe(text.split('visibility_timeout_seconds').length - 1);
  const median = (of: (one: (typeof times)[number]) => number): string => (times.map(of).sort((a, b) => a - b)[Math.floor(ROUNDS / 2)] ?? Number.NaN).toFixed(0);
  // Most of it is the browser's own: it lays out 2,000 lines of a text field before it shows anything else.
  console.log(`${text.split('\n').length} lines of settings: answered after ${median((it) => it.answered)} ms, seen after ${median((it) => it.seen)} ms`);
});
