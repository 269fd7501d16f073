// Operates the element in a real MkDocs Material site and a real reveal.js deck: keys, inherited styles, and the fit on a slide.
import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { Locator, Page } from '@playwright/test';
import handler from 'serve-handler';
import { order } from '../../../web/src/site/structure.ts';
import { siteFolder } from '../elsewhere.ts';
import { test as base, expect, openLabMenu, whole } from '../lab.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const mkdocs = process.env['MKDOCS'];

/** Set ALL_SLIDES to put every lab on a slide. */
const SLIDES = process.env['ALL_SLIDES']
  ? ['lifecycle', ...order.filter((lab) => lab !== 'lifecycle')]
  : ['lifecycle', 'delivery', 'walls', 'flow', 'settings', 'code', 'levels', 'incident-v2'];

/** A static host with the element in `lab/`. The page may raise no error, and request nothing from another origin. */
const test = base.extend<{ host: { folder: string; url: string } }>({
  host: async ({ page }, use) => {
    const folder = mkdtempSync(`${tmpdir()}/dlq-lab-host-`);
    mkdirSync(`${folder}/lab`);
    for (const file of ['dlq-lab.js', 'labs']) cpSync(`${siteFolder}/${file}`, `${folder}/lab/${file}`, { recursive: true });
    const server = createServer((request, response) => handler(request, response, { public: folder }));
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
    const problems: string[] = [];
    page.on('pageerror', (error) => problems.push(String(error)));
    await page.route(
      ({ href, protocol }) => protocol.startsWith('http') && !href.startsWith(url),
      (route) => {
        problems.push(route.request().url());
        return route.abort();
      },
    );
    await use({ folder, url });
    server.close();
    rmSync(folder, { recursive: true });
    expect(problems).toEqual([]);
  },
});

async function ready(page: Page, name: string): Promise<Locator> {
  const lab = page.locator(`dlq-lab[lab=${name}]`);
  await expect(lab.locator('.lab').first()).toBeAttached();
  await whole(page);
  return lab;
}

/** Presses the keys in a control, and returns those of which the host got any event. The host's own shortcuts do not run. */
async function leaked(control: Locator, keys: string[]): Promise<string[]> {
  const spy = await control.evaluateHandle(() => {
    const spy = { keys: new Set<string>(), listeners: new AbortController() };
    const record = (event: KeyboardEvent) => {
      event.stopPropagation();
      if (event.key !== 'Control') spy.keys.add(event.key);
    };
    for (const type of ['keydown', 'keypress', 'keyup'] as const) {
      document.body.addEventListener(type, record, { signal: spy.listeners.signal });
    }
    return spy;
  });
  await control.focus();
  for (const key of keys) await control.page().keyboard.press(key);
  return spy.evaluate(({ keys, listeners }) => {
    listeners.abort();
    return [...keys];
  });
}

const HOSTILE = `article, dlq-lab {
  font: italic small-caps 900 condensed 40px/3 cursive; font-feature-settings: 'smcp'; font-size-adjust: 0.9; color: red;
  text-align: center; text-align-last: right; text-transform: uppercase; text-indent: 3em; text-shadow: 2px 2px red; text-emphasis: dot;
  letter-spacing: 4px; word-spacing: 1em; white-space: pre; word-break: break-all; hyphens: auto; tab-size: 20; direction: rtl;
  -webkit-text-fill-color: red; -webkit-text-stroke: 1px red; caret-color: red; list-style: square inside; border-spacing: 9px;
  fill: red; stroke: red; text-anchor: end; user-select: none;
}`;

/** Runs in the page: every style that the lab's content starts from, and the box of each of its elements. */
function appearance(lab: Element): string[] {
  const content = lab.shadowRoot?.querySelector('div') as Element;
  const style = getComputedStyle(content);
  const origin = content.getBoundingClientRect();
  const lines = [...style].map((name) => `${name}: ${style.getPropertyValue(name)}`);
  const trees: ParentNode[] = [content];
  for (const tree of trees) {
    for (const element of tree.querySelectorAll('*')) {
      if (element.shadowRoot) trees.push(element.shadowRoot);
      const { x, y, width, height } = element.getBoundingClientRect();
      if (width > 0) lines.push(`${element.localName} ${[x - origin.x, y - origin.y, width, height].map((it) => it.toFixed(1))}`);
    }
  }
  return lines;
}

test('in MkDocs Material a lab keeps its keys and its styles, and is restored after navigation', async ({ page, host }) => {
  test.skip(!mkdocs && !process.env['CI'], 'MkDocs Material is not installed. Run `cargo xtask setup`.');
  const build = ['build', '--quiet', '--dirty', '--config-file', `${root}tests/browser/mkdocs/mkdocs.yml`, '--site-dir', host.folder];
  await promisify(execFile)(mkdocs ?? 'mkdocs', build, { env: { ...process.env, SITE_URL: host.url } });
  // With every lab in view, no sticky bar depends on the scroll position.
  await page.setViewportSize({ width: 1280, height: 3200 });
  await page.goto(host.url);
  const [lifecycle, code, settings] = [await ready(page, 'lifecycle'), await ready(page, 'code'), await ready(page, 'settings')];

  await test.step('typing runs none of the shortcuts n, p, s, f, period and slash', async () => {
    const editor = code.locator('.cm-content');
    await editor.press('Control+a');
    await page.keyboard.type('const ack = fs.open / 2');
    await expect(editor).toHaveText('const ack = fs.open / 2');
    await settings.locator('summary', { hasText: 'Config' }).first().click();
    const config = settings.locator('textarea').first();
    await config.press('Control+a');
    await page.keyboard.type('visibility');
    await expect(config).toHaveValue('visibility');
    await expect(page).toHaveURL(host.url);
    expect(await leaked(editor, ['n', ' ', 'Enter', 'ArrowLeft', 'PageUp', 'Escape', 'Control+z', 'Control+b'])).toEqual(['b']);
    expect(await leaked(config, ['Backspace', 'y', 'Home', 'Control+c', 'Control+b', 'Escape', 'Tab'])).toEqual(['b', 'Escape', 'Tab']);
    expect(await leaked(code.locator('select').first(), ['ArrowUp', 'Home', 'z', 'Escape'])).toEqual(['Escape']);
  });

  await test.step('no inherited text style changes a lab', async () => {
    await ready(page, 'settings');
    await page.getByRole('heading', { name: 'Labs' }).click();
    const all = () => Promise.all([lifecycle, code].map((lab) => lab.evaluate(appearance)));
    const before = await all();
    const sheet = await page.addStyleTag({ content: HOSTILE });
    expect(await all()).toEqual(before);
    await sheet.evaluate((it) => it.parentNode?.removeChild(it));
  });

  await test.step('the host still sets language, theme, custom properties, visibility and inert', async () => {
    const article = page.locator('article');
    const button = lifecycle.locator('[data-action=share]');
    const sheet = await page.addStyleTag({
      content: 'article { color-scheme: dark; visibility: hidden; pointer-events: none } dlq-lab { --font: serif }',
    });
    await article.evaluate((it: HTMLElement) => Object.assign(it, { lang: 'th', inert: true }));
    const inherited = {
      color: 'rgb(232, 237, 246)',
      visibility: 'hidden',
      'pointer-events': 'none',
      'font-family': 'serif',
      '-webkit-locale': '"th"',
    };
    for (const [name, value] of Object.entries(inherited)) await expect(button).toHaveCSS(name, value);
    await sheet.evaluate((it) => it.parentNode?.removeChild(it));
    await button.focus();
    await expect(button).not.toBeFocused();
    await article.evaluate((it: HTMLElement) => Object.assign(it, { lang: 'en', inert: false }));
  });

  await test.step('an unused key navigates, and the recipe restores the lab', async () => {
    const result = lifecycle.getByRole('status').first();
    await lifecycle.locator('[data-action=receive_cycle]').press('Enter');
    await expect(result).toContainText('QUARANTINED');
    const loadedAt = await page.evaluate(() => performance.timeOrigin);
    await lifecycle.locator('[data-action=share]').press('.');
    await expect(page.getByRole('heading', { name: 'Next chapter' })).toBeVisible();
    await page.goBack();
    await expect(result).toContainText('QUARANTINED');
    expect(await page.evaluate(() => performance.timeOrigin), 'the navigation was instant').toBe(loadedAt);
  });
});

/** Writes a deck with default settings. Every second slide has a heading above its lab. */
function writeDeck(folder: string): void {
  const reveal = (file: string) => readFileSync(`${root}node_modules/reveal.js/dist/${file}`, 'utf8');
  const slides = SLIDES.map((lab, index) => {
    const start = lab.startsWith('incident') ? `start="${lab.replace('incident', 'payments')}-7"` : '';
    return `<section>${index % 2 ? '<h3>Heading</h3>' : ''}<dlq-lab lab="${lab}" ${start} bare compact></dlq-lab></section>`;
  });
  writeFileSync(`${folder}/reveal.js`, reveal('reveal.js'));
  writeFileSync(
    `${folder}/index.html`,
    `<!doctype html><html lang="en"><meta charset="utf-8"><title>Deck</title>
    <style>${reveal('reveal.css')}${reveal('theme/white.css').replace(/@import.*/g, '')}</style>
    <div class="reveal"><div class="slides">${slides.join('')}</div></div>
    <script src="reveal.js"></script><script>Reveal.initialize({ transition: 'none' })</script>
    <script type="module" src="lab/dlq-lab.js"></script>`,
  );
}

/** Runs in the page: how a lab fails to fit its slide. */
function misfits(lab: Element): string[] {
  const content = lab.shadowRoot?.querySelector('div') as Element;
  const [box, slide] = [content, lab.closest('.slides') as Element].map((it) => it.getBoundingClientRect()) as [DOMRect, DOMRect];
  const found = [];
  if (box.top < slide.top - 1 || box.bottom > slide.bottom + 1) found.push('outside the slide');
  if (content.scrollHeight > content.clientHeight + 1 || content.scrollWidth > content.clientWidth + 1) found.push('cut off');
  const trees: ParentNode[] = [content];
  for (const tree of trees) {
    for (const element of tree.querySelectorAll<HTMLElement>('*')) {
      if (element.shadowRoot) trees.push(element.shadowRoot);
      if (!element.matches('.dock')) continue;
      const { top } = element.getBoundingClientRect();
      element.style.position = 'static';
      if (Math.abs(element.getBoundingClientRect().top - top) > 1) found.push('controls over the picture');
      element.style.position = '';
    }
  }
  return found;
}

test('in reveal.js a lab fits its slide, and the presenter keeps the keys that it does not use', async ({ page, host }) => {
  const show = async (name: string) => {
    await page.evaluate(`Reveal.slide(${SLIDES.indexOf(name)})`);
    return ready(page, name);
  };
  const slideNumber = () => page.evaluate('Reveal.getIndices().h');
  writeDeck(host.folder);
  await page.goto(host.url);
  for (const size of [
    { width: 1280, height: 720 },
    { width: 1920, height: 1080 },
  ]) {
    await page.setViewportSize(size);
    for (const name of SLIDES) {
      const lab = await show(name);
      await expect.poll(() => lab.evaluate(misfits), `${name} at ${size.width}`).toEqual([]);
    }
  }

  await test.step('Space presses a button, and PageDown and the right arrow change the slide', async () => {
    for (const key of ['PageDown', 'ArrowRight']) {
      const lab = await show('lifecycle');
      await lab.locator('[data-action=receive_cycle]').press(' ');
      await expect(lab.getByRole('status').first()).toContainText('QUARANTINED');
      await lab.locator('[data-action=more]').press(' ');
      await lab.locator('[data-action=reset]').press(' ');
      expect(await slideNumber()).toBe(0);
      await page.keyboard.press(key);
      expect(await slideNumber()).toBe(1);
    }
  });

  await test.step('shortcuts and inputs keep their keys, and a dialog keeps all but the global ones', async () => {
    const lab = await show('lifecycle');
    await openLabMenu(lab);
    const share = lab.locator('[data-action=share]');
    const shortcut = (await lab.locator('[data-action=receive_cycle]').getAttribute('aria-keyshortcuts')) ?? '';
    expect(await leaked(share, [shortcut, 'ArrowDown'])).toEqual(['ArrowDown']);
    await expect(lab.getByRole('status').first()).toContainText('QUARANTINED');
    expect(await leaked(lab.getByRole('checkbox').first(), [' ', 'PageUp'])).toEqual(['PageUp']);
    expect(await leaked(lab.getByRole('slider').first(), ['ArrowRight', 'PageDown', 'Escape'])).toEqual(['Escape']);
    expect(await leaked(lab.getByRole('radio').first(), ['ArrowRight', ' ', 'PageDown'])).toEqual(['PageDown']);
    await expect.poll(() => lab.evaluate(misfits)).toEqual([]);
    await openLabMenu(lab);
    await share.click();
    const dialog = lab.getByRole('dialog');
    await expect(dialog).toBeInViewport({ ratio: 1 });
    expect(await leaked(dialog.getByRole('button').first(), ['PageDown', 'n', 'Control+b', 'Escape'])).toEqual(['b']);
    await expect(dialog).toBeHidden();
  });

  await test.step('a slider keeps its arrows, and follows the pointer on the scaled slide', async () => {
    const lab = await show('delivery');
    await lab.evaluate((element) => element.setAttribute('start', '1.delivery....at-least-once/v1~compare'));
    const slider = lab.getByRole('slider').first();
    expect(await leaked(slider, ['ArrowRight', 'Home', 'n'])).toEqual(['n']);
    await slider.hover();
    await page.mouse.down();
    await page.mouse.move(1100, 500, { steps: 2 });
    const box = await slider.boundingBox();
    expect(Math.abs((box?.x ?? 0) + (box?.width ?? 0) / 2 - 1100)).toBeLessThan(4);
    await page.mouse.up();
  });
});
