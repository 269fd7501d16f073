// Hostile links and bodies: no markup, nothing in the console, and a lab that stands where it stood.
import { seeds } from '../hostile.ts';
import { expect, test } from '../lab.ts';

/** Where a link may go on with such a text. */
const prefixes = ['', '1.lifecycle.', '1.lifecycle.c~', '1.lifecycle.b', '1.lifecycle.i', '1.lifecycle.c.', '1.'];

/** As many that each seed comes behind each prefix; the same in every run. */
const hostile = Array.from({ length: seeds.length * prefixes.length }, (_, index) => {
  const seed = seeds[index % seeds.length] as string;
  const other = seeds[(index * 7 + 3) % seeds.length] as string;
  return [seed, `${seed}${index}`, `${index}${other}${seed}`.slice(0, 120_000), seed.split('').reverse().join('')][Math.floor(index / seeds.length) % 4] as string;
});

test('hostile links are refused one by one, and hostile bodies are refused or shown as the text they are', async ({ lab }) => {
  await lab.press('receive_cycle');
  const links = hostile.map((text, index) => `${prefixes[index % prefixes.length]}${text}`);
  const accepted = await lab.page.evaluate(async (links) => {
    const lab = document.querySelector('dlq-lab') as HTMLElement & { start: string; updateComplete: Promise<unknown> };
    const inner = lab.shadowRoot?.querySelector('dlq-lab-lifecycle') as HTMLElement & { updateComplete: Promise<unknown> };
    const accepted: string[] = [];
    for (const link of links) {
      lab.start = link;
      await lab.updateComplete;
      await inner.updateComplete;
      // The refusal is set while the lab updates; it is shown by the update after that.
      await inner.updateComplete;
      if (!inner.shadowRoot?.querySelector('.lab > .problem[role=alert]')) accepted.push(link.slice(0, 60));
    }
    return accepted;
  }, links);
  expect(accepted).toEqual([]);
  await expect(lab.counter('total')).toHaveText('3');
  await untouched(lab.page);
  // A held message: the details show each body and what differs, and the note shows the last one.
  await lab.press('redrive');
  await lab.panel('record');
  await lab.editBodies();
  const bodies = hostile.map((text, index) => (index % 2 ? text : JSON.stringify({ schema_version: 2, [text]: text })));
  await lab.page.evaluate(async (bodies) => {
    const inner = document.querySelector('dlq-lab')?.shadowRoot?.querySelector('dlq-lab-lifecycle') as HTMLElement & {
      updateComplete: Promise<unknown>;
    };
    const field = inner.shadowRoot?.querySelector('textarea');
    const use = field?.closest('dialog')?.querySelector('button');
    if (!field || !use) throw new Error('there is a field for the body');
    for (const body of bodies) {
      field.value = body;
      field.dispatchEvent(new Event('input'));
      use.click();
      await inner.updateComplete;
    }
  }, bodies);
  await untouched(lab.page);
  const markup = JSON.stringify({ text: seeds.slice(0, 3) });
  await lab.body(markup);
  await lab.close();
  await expect(await lab.panel('record')).toContainText(markup);
  await untouched(lab.page);
  await (await lab.panel('note')).getByRole('checkbox', { name: lab.text.note.includeBody }).check();
  await expect(lab.note).toContainText(markup);
  await untouched(lab.page);
  await lab.button(lab.text.note.back).click();
  await lab.change('body', false);
  await expect(lab.gate('body')).toContainText(lab.text.facts.stored(true));
});

/** Nothing pasted became an element or ran. */
async function untouched(page: import('@playwright/test').Page): Promise<void> {
  const found = await page.evaluate(() => {
    const inner = document.querySelector('dlq-lab')?.shadowRoot?.querySelector('dlq-lab-lifecycle')?.shadowRoot;
    return {
      owned: 'owned' in window,
      elements: inner?.querySelectorAll('script, img, iframe, object, embed, [onload], [onerror]').length,
      pictures: inner?.querySelectorAll('svg:not(.cast, .line-icon)').length,
    };
  });
  expect(found).toEqual({ owned: false, elements: 0, pictures: 1 });
}
