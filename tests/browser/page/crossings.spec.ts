// What a person does in a lab that is played step by step is one call of the core: its answer is all that the screen shows next.
import type { Locator, Page } from '@playwright/test';
import { texts } from '../../../web/src/ui/text/language.ts';
import { expect, test, whole } from '../lab.ts';
import { clocksTexts, deliveryTexts, timersTexts } from '../words.ts';

/** Counts the calls of the classes that the core has for labs. */
const count = () => {
  const calls: string[] = [];
  Object.assign(window, { calls });
  const instantiate = WebAssembly.instantiateStreaming;
  WebAssembly.instantiateStreaming = async (...source) => {
    const { instance, module } = await instantiate.apply(WebAssembly, source);
    const counted = ([name, member]: [string, WebAssembly.ExportValue]) => {
      if (typeof member !== 'function' || !/^[a-z]+lab_/.test(name)) return [name, member];
      const call = member as (...values: unknown[]) => unknown;
      return [
        name,
        (...values: unknown[]) => {
          calls.push(name);
          return call(...values);
        },
      ];
    };
    return { instance: { exports: Object.fromEntries(Object.entries(instance.exports).map(counted)) } as WebAssembly.Instance, module };
  };
};

/** The calls since this was asked last, when the page has drawn what they led to. */
const callsOf = (page: Page) =>
  page.evaluate(async () => {
    await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
    return (window as unknown as { calls: string[] }).calls.splice(0);
  });

const { step, play } = texts.en.actions;

/** The first view of each leads no run; a link does. */
const labs: [lab: string, presses: string[], link?: string][] = [
  ['delivery', [step, deliveryTexts.en.finish], '1.delivery....at-least-once'],
  ['timers', [timersTexts.en.pass, step, play], '1.timers....lease'],
  ['clocks', [`A: ${clocksTexts.en.write}`], '1.clocks.t'],
  ['workflow', [step, play], '1.workflow.p'],
];

test('each press in a lab that is played step by step is one call of the core', async ({ page }) => {
  await page.addInitScript(count);
  for (const [lab, presses, link = ''] of labs) {
    await page.goto(`./${lab}.html?lang=en#${link}`);
    await whole(page);
    for (const fold of await page.locator('details:not([open]):has(.history) > summary').all()) await fold.click();
    // What its panels ask for while the page is loaded is no press.
    await expect.poll(() => callsOf(page)).toEqual([]);
    const found: Record<string, string[]> = {};
    const press = async (button: Locator, name: string) => {
      await button.click();
      found[name] = await callsOf(page);
    };
    for (const name of presses) await press(page.getByRole('button', { name, exact: name === step || name === play }).first(), name);
    await press(page.locator('.stop-bar [data-action=undo]'), 'undo');
    await page.getByRole('region', { name: texts.en.timeline.title }).getByRole('button').first().press('ArrowRight');
    found['redo'] = await callsOf(page);
    expect(Object.entries(found).filter(([, calls]) => calls.length !== 1), lab).toEqual([]);
  }
});
