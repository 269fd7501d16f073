// The main lab's first view: diagram, gates, actions and navigation need no scrolling on a desktop, and the result stays in view on a phone.
import { expect, Lab, redriveGates, speak, test, turnTo } from './lab.ts';

test('a gate, the result and the main action share one view', async ({ lab: { page } }) => {
  await turnTo(page, '1.lifecycle.c');
  for (const language of ['en', 'th'] as const) {
    await speak(page, language);
    const lab = new Lab(page, language);
    const gates = redriveGates.map((gate) => lab.gate(gate));
    const dock = [lab.answer, lab.move('redrive')];
    const firstView = [page.getByRole('navigation').first(), lab.picture, ...dock];
    for (const viewport of [{ width: 1280, height: 800 }, { width: 768, height: 1024 }, { width: 390, height: 844 }]) {
      await page.setViewportSize(viewport);
      await page.evaluate(() => scrollTo(0, 0));
      for (const part of viewport.width === 1280 ? [...firstView, ...gates] : firstView) await expect(part).toBeInViewport({ ratio: 0.99 });
      for (const gate of gates) {
        await gate.scrollIntoViewIfNeeded();
        for (const part of dock) await expect(part).toBeInViewport({ ratio: 0.99 });
      }
    }
  }
});

test('a touch screen is not offered keyboard shortcuts', async ({ browser }) => {
  const page = await browser.newPage({ locale: 'en-US', viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });
  const lab = new Lab(page, 'en');
  await lab.open();
  await expect(await lab.panel('about')).toBeVisible();
  await expect(page.getByRole('button', { name: lab.text.lab.keys })).toBeHidden();
  await page.close();
});
