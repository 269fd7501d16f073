// `cargo xtask pictures`: remakes the README's recording and the manual's screenshots.
import { execFileSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { words as gradebookWords } from '../../web/src/teach/gradebook/words.en.ts';
import { checkInPage } from './code-driver.ts';
import { expect, moving, test, turnTo, whole } from './lab.ts';
import { windows } from './stop-window.ts';

const FRAME_MILLISECONDS = 100;
const READING_FRAMES = 16;
const MAX_RECORDING_BYTES = 600_000;

/** One palette without dithering, so that each frame stores only what changed. */
const GIF_FILTER = 'mpdecimate=max=8,split[a][b];[a]palettegen=96[p];[b][p]paletteuse=dither=none';

const BROKEN_HANDLER = `export async function handler(msg, api) {
  const { refundId } = msg.body;
  if (!(await api.db.get(refundId))) {
    await api.payments.refund(msg.body);
    await api.db.put(refundId, true);
  }
  await api.broker.ack();
}`;

const file = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url));

test.describe('with motion', () => {
  test.use({ ...moving, viewport: windows.laptop });

  test('the main lab', async ({ lab, page }) => {
    const frames: Buffer[] = [];
    const rest = async () => frames.push(...Array<Buffer>(READING_FRAMES).fill(await page.screenshot()));
    await lab.holdTime();
    // Animations follow the paused clock, so the recording is the same on any machine.
    await page.evaluate(() => {
      const { animate } = Element.prototype;
      Element.prototype.animate = function (...parameters) {
        const animation = Object.assign(animate.apply(this, parameters), { id: String(Date.now()) });
        animation.pause();
        return animation;
      };
    });
    await rest();
    for (const action of ['receive_cycle', 'deploy', 'work', 'redrive', 'consume', 'next', 'unchecked']) {
      await page.locator(`dlq-panel :is([data-action=${action}], [data-option=${action}])`).dispatchEvent('click');
      while ((await page.locator('.dock.pending').count()) > 0) {
        await lab.let(FRAME_MILLISECONDS);
        await lab.picture.evaluate((diagram) => {
          for (const animation of diagram.getAnimations({ subtree: true })) animation.currentTime = Date.now() - Number(animation.id);
        });
        frames.push(await page.screenshot());
      }
      await rest();
    }
    await rest();
    const input = ['-f', 'image2pipe', '-framerate', String(1000 / FRAME_MILLISECONDS), '-i', '-'];
    const output = ['-filter_complex', GIF_FILTER, '-fps_mode', 'vfr', file('web/lifecycle.gif')];
    execFileSync('ffmpeg', ['-y', '-loglevel', 'error', ...input, ...output], { input: Buffer.concat(frames) });
    expect(statSync(file('web/lifecycle.gif')).size).toBeLessThanOrEqual(MAX_RECORDING_BYTES);
  });
});

test('the link preview', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1200, height: 630 });
  await turnTo(page, 'story4');
  await lab.move('unchecked').click();
  await page.locator('.stop-bar .language').click();
  await page.screenshot({ path: file('web/preview.png') });
});

test('the embedded lab', async ({ lab, page }) => {
  await page.evaluate(() => {
    const element = Object.assign(document.createElement('dlq-lab'), { start: '1.lifecycle.c', compact: true });
    element.style.cssText = 'width: 688px; padding: 8px; --strong: rebeccapurple; --font: Georgia, serif';
    document.body.replaceChildren(element);
  });
  await lab.press('redrive');
  await lab.expectState('HELD:approval_required');
  await page.locator('dlq-lab').screenshot({ path: file('web/embedded-lab.png') });
});

test('the code checker', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto('./code.html#idempotency-key');
  await whole(page);
  expect((await page.evaluate(checkInPage, BROKEN_HANDLER)).verdict).toBe('failed');
  await page.screenshot({ path: file('web/code-check.png') });
});

test('the gradebook', async ({ page }) => {
  await page.goto('./teach.html#codes');
  const gradebook = page.locator('#codes');
  const handIns = readFileSync(file('docs/course.md'), 'utf8').match(/^dlqh1\..*/gm) ?? [];
  await gradebook.getByRole('textbox', { name: gradebookWords.field }).fill(handIns.join('\n'));
  await gradebook.getByRole('combobox', { name: gradebookWords.assign.label }).selectOption('Chapter 1: Dead-letter queues');
  await gradebook.getByRole('button', { name: gradebookWords.grade, exact: true }).click();
  await expect(gradebook.getByRole('list', { name: gradebookWords.lists.broken })).toContainText('Student C');
  await gradebook.screenshot({ path: file('web/gradebook.png') });
});

test('the embed gallery', async ({ page }) => {
  await page.setViewportSize({ width: 1200, height: 700 });
  await page.goto('./teach.html#embed');
  await page.getByRole('button', { name: 'HTML and hosting' }).click();
  await page.getByLabel('URL of your own copy').fill('https://lab.example/');
  await page.getByRole('button', { name: 'HTML and hosting' }).click();
  await page.frameLocator('dlq-embed-preview iframe').locator('[data-forward]').waitFor();
  await page.mouse.move(0, 0);
  await page.screenshot({ path: file('web/embed-gallery.png') });
});

test('the course map', async ({ page }) => {
  await page.setViewportSize({ width: 1200, height: 700 });
  await page.goto('./learn.html');
  await whole(page);
  await page.screenshot({ path: file('web/course-map.png') });
});
