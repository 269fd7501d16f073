// `dlq-lab-loader.js` in a page whose router inserts the gallery's snippets, and runs none of their scripts.
import type { Page } from '@playwright/test';
import { type EmbedFormat, embedSnippet, loaderSnippet } from '../../../web/src/ui/embed/snippet.ts';
import {
  expectHeadingInView,
  expectLabsAfterNavigation,
  expectLinkedHeading,
  links,
  withoutScrollAnchoring,
} from '../documentation-site.ts';
import { built, type Elsewhere, expect, page as hostPage, test } from '../elsewhere.ts';
import { whole } from '../lab.ts';
import { windows } from '../stop-window.ts';

const FOLDER = '/course/lab/';
const HEADING = 'สรุป';
const FILES = ['dlq-lab-loader.js', 'dlq-lab.js', 'labs/flow-levels.js'];

const snippets = (format: EmbedFormat): string =>
  [
    { lab: 'lifecycle', start: 'story' },
    { lab: 'flow-levels', level: 'ten-thousand-letters' },
  ]
    .map((embed) => embedSnippet(format, { ...embed, title: embed.lab, language: 'en', isCompact: true }, FOLDER))
    .join('\n');

/** As in React, the scroll to a heading follows the insertion at once. */
const ROUTER = `
function show() {
  document.querySelector('main').innerHTML = pages[location.pathname];
  const heading = document.getElementById(decodeURIComponent(location.hash.slice(1)));
  if (heading) heading.scrollIntoView();
  else scrollTo({ top: 0, behavior: 'instant' });
}
addEventListener('click', (event) => {
  if (!event.target.matches('a')) return;
  event.preventDefault();
  history.pushState(null, '', event.target.href);
  show();
});
addEventListener('popstate', show);
history.scrollRestoration = 'manual';
show();`;

const text = (height: number): string => `<p style="height: ${height}px">Text</p>`;

interface Site {
  head?: string;
  chapter?: string;
  /** What is below the heading. */
  rest?: string;
}

async function publish(elsewhere: Elsewhere, site: Site = {}): Promise<string> {
  const { head = loaderSnippet(FOLDER), chapter = snippets('documentation'), rest = text(2000) } = site;
  const pages = {
    '/course/': `<p><a href="chapter">${links.chapter}</a> <a href="chapter#${HEADING}">${links.heading}</a></p>`,
    '/course/chapter': `<h1>Chapter</h1>${chapter}<h2 id="${HEADING}">${HEADING}</h2>${rest}`,
  };
  const shell = hostPage(`${head}
    <style>h2 { scroll-margin-top: 72px } main { max-width: 700px; margin: auto }</style>
    <nav style="position: sticky; top: 0; z-index: 9; height: 64px; background: white"><a href="./">Home</a></nav><main></main>
    <script>const pages = ${JSON.stringify(pages).replaceAll('</', '<\\/')};${ROUTER}</script>`);
  const files = Object.fromEntries(FILES.map((file) => [FOLDER + file, built(file)]));
  return `${await elsewhere.serve({ ...files, '/course/': shell, '/course/chapter': shell })}/course/`;
}

const requestedFiles = ({ asked }: Elsewhere): string[] => asked.flatMap((url) => /\/(dlq-lab[^/]*\.js)/.exec(url)?.[1] ?? []);

async function goHome(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Home' }).click();
  await expect(page.locator('dlq-lab')).toHaveCount(0);
}

for (const name of ['laptop', 'phone'] as const) {
  test.describe(`on a ${name}`, () => {
    test.use({ viewport: windows[name] });

    test('a lab opens on arrival from a page without one, and after Back', async ({ page, elsewhere }) => {
      await page.goto(await publish(elsewhere));
      expect(requestedFiles(elsewhere)).toEqual(['dlq-lab-loader.js']);
      await expectLabsAfterNavigation(page, 2, () => goHome(page));
      expect(requestedFiles(elsewhere)).toEqual(['dlq-lab-loader.js', 'dlq-lab.js']);
      expect(elsewhere.said).toEqual([]);
    });

    const sites: Record<string, Site> = {
      'two snippets': {},
      'two labs that reserve no height': { chapter: snippets('documentation').replace(/<svg.*svg>/g, '') },
      'two labs, with a third as the rest of the page': {
        chapter: snippets('documentation').replace(/<svg.*svg>/g, ''),
        rest: '<dlq-lab lab="levels" compact></dlq-lab>',
      },
      'two snippets at the end of the page': { rest: text(windows[name].height * 0.7) },
      'two snippets, with smooth scrolling': { head: `${loaderSnippet(FOLDER)}<style>html { scroll-behavior: smooth }</style>` },
    };
    for (const [labs, site] of Object.entries(sites)) {
      test(`a link to a heading below ${labs} leaves it in view`, async ({ page, elsewhere }) => {
        const home = await publish(elsewhere, site);
        await page.goto(home);
        await expectLinkedHeading(page, 'main > h2');
        await withoutScrollAnchoring(page);
        await page.goto(home);
        await expectLinkedHeading(page, 'main > h2');
      });
    }
  });
}

for (const [when, file] of Object.entries({ 'before the script arrives': 'dlq-lab.js', 'while a lab loads': 'labs/flow-levels.js*' })) {
  test(`a reader who scrolls ${when} is not brought back to the heading`, async ({ page, elsewhere }) => {
    await withoutScrollAnchoring(page);
    await page.goto(await publish(elsewhere));
    let scrolledTo = 0;
    await page.route(`**/${file}`, async (route) => {
      const before = await page.evaluate(() => scrollY);
      await page.mouse.wheel(0, 900);
      await page.waitForFunction((top) => scrollY > top + 600, before);
      scrolledTo = await page.evaluate(() => scrollY);
      await route.continue();
    });
    await page.getByRole('link', { name: links.heading }).click();
    await expect.poll(() => scrolledTo).toBeGreaterThan(0);
    await whole(page);
    await expect(page.locator('main > h2')).not.toBeInViewport();
  });
}

test('a router that scrolls in a script and has no scroll margin gets its heading below the bar', async ({ page, elsewhere }) => {
  await withoutScrollAnchoring(page);
  await page.goto(await publish(elsewhere, { head: `${loaderSnippet(FOLDER)}<style>main > h2 { scroll-margin-top: 0 }</style>` }));
  await page.getByRole('link', { name: links.heading }).click();
  await expectHeadingInView(page, 'main > h2');
});

test.describe('when a script scrolls while labs grow', () => {
  test.beforeEach(async ({ page, elsewhere }) => {
    await withoutScrollAnchoring(page);
    await page.goto(await publish(elsewhere));
    await page.getByRole('link', { name: links.heading }).click();
    await expectHeadingInView(page, 'main > h2');
  });

  test('a router that measured between two labs’ growth still gets its heading', async ({ page }) => {
    await page.locator('main > h2').evaluate(async (heading) => {
      const [first, second] = document.querySelectorAll<HTMLElement>('dlq-lab');
      first?.style.setProperty('min-height', '2000px');
      const top = scrollY + heading.getBoundingClientRect().top - 72;
      second?.style.setProperty('min-height', '2000px');
      // VitePress scrolls in the next frame.
      await new Promise(requestAnimationFrame);
      scrollTo({ top });
    });
    await expectHeadingInView(page, 'main > h2');
  });

  test('a scroll without an input event, as by a screen reader, is not undone', async ({ page }) => {
    await page.evaluate(async () => {
      scrollTo({ top: 0 });
      document.querySelector<HTMLElement>('dlq-lab')?.style.setProperty('min-height', '2000px');
      for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
    });
    expect(await page.evaluate(() => scrollY)).toBe(0);
  });
});

test.describe('when labs shrink by more than the rest of the page', () => {
  const { height } = windows.laptop;
  test.use({ viewport: windows.laptop });
  const tallLabs = (head = ''): string => `${loaderSnippet(FOLDER)}<style>.tall dlq-lab { display: block; height: 1500px } ${head}</style>`;
  const chapter = `<div class="tall">${snippets('documentation')}</div>`;

  /** A lab measures itself as it opens, so the browser stops at the page's new end before it reports the resize. */
  const shrinkLabs = (page: Page): Promise<void> =>
    page.locator('.tall').evaluate(async (labs) => {
      labs.classList.remove('tall');
      labs.getBoundingClientRect();
      for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
    });

  for (const windowsBelow of [1.2, 2, 3]) {
    test(`a linked heading ${windowsBelow} windows from the end stays in view`, async ({ page, elsewhere }) => {
      await withoutScrollAnchoring(page);
      await page.goto(await publish(elsewhere, { head: tallLabs(), chapter, rest: text(height * windowsBelow) }));
      await page.getByRole('link', { name: links.heading }).click();
      await expectHeadingInView(page, 'main > h2');
      await shrinkLabs(page);
      await expectHeadingInView(page, 'main > h2');
    });
  }

  test('so does one that a link on the same page leads to', async ({ page, elsewhere }) => {
    await withoutScrollAnchoring(page);
    await page.goto(`${await publish(elsewhere, { head: tallLabs(), chapter, rest: text(height * 2) })}chapter`);
    await whole(page);
    await page.keyboard.press('Shift');
    await page.evaluate(`new Promise((resolve) => { addEventListener('scrollend', resolve); location.hash = '${HEADING}' })`);
    await shrinkLabs(page);
    await expectHeadingInView(page, 'main > h2');
  });

  for (const behavior of ['auto', 'smooth']) {
    test(`a reader who scrolled a little before the script arrived is not brought back (${behavior})`, async ({ page, elsewhere }) => {
      await withoutScrollAnchoring(page);
      const head = tallLabs(`html { scroll-behavior: ${behavior} }`);
      await page.goto(await publish(elsewhere, { head, chapter, rest: text(height * 2) }));
      await page.route('**/dlq-lab.js', async (route) => {
        await page.waitForFunction(() => Math.round(document.querySelector('h2')?.getBoundingClientRect().top ?? 0) === 72);
        await page.evaluate(() => scrollBy({ top: 300, behavior: 'instant' }));
        await route.continue();
      });
      await page.getByRole('link', { name: links.heading }).click();
      await whole(page);
      await shrinkLabs(page);
      await expect(page.locator('main > h2')).not.toBeInViewport();
    });
  }
});

test.describe('after a reload, which restores an offset before the labs have their heights', () => {
  test.use({ viewport: windows.phone });

  /** A page without a router, whose snippets reserve `reserved` pixels each. */
  async function openHeading(page: Page, elsewhere: Elsewhere, reserved: number, rest: number): Promise<void> {
    const files = Object.fromEntries(FILES.map((file) => [FOLDER + file, built(file)]));
    const labs = snippets('documentation').replace(/height="\d+"/g, `height="${reserved}"`);
    const chapter = hostPage(`${loaderSnippet(FOLDER)}<main>${text(1000)}${labs}<h2 id="end">End</h2>${text(rest)}</main>`);
    await page.goto(`${await elsewhere.serve({ ...files, '/': chapter })}/#end`);
    await expectHeadingInView(page, 'main > h2');
  }

  /** The lab's script arrives after the page has loaded, and so after the browser has restored the offset. */
  async function reload(page: Page): Promise<void> {
    // Without an anchor, Chromium saves only the offset, as it does in Docusaurus.
    await page.addStyleTag({ content: 'html, body { overflow-anchor: none }' });
    await page.route('**/dlq-lab.js', async (route) => {
      await page.waitForFunction(() => document.readyState === 'complete' && scrollY > 0);
      await route.continue();
    });
    await page.reload();
    await whole(page);
  }

  const pages = { 'labs shrink': [1400, 2000], 'labs grow': [200, 3000], 'the page is at first too short': [200, 900] } as const;
  for (const [when, [reserved, rest]] of Object.entries(pages)) {
    test(`a linked heading is in view again when ${when}`, async ({ page, elsewhere }) => {
      await openHeading(page, elsewhere, reserved, rest);
      await reload(page);
      await expectHeadingInView(page, 'main > h2');
    });
  }

  test('a reader who had scrolled on is not brought back', async ({ page, elsewhere }) => {
    await openHeading(page, elsewhere, 200, 4000);
    await page.evaluate(() => scrollBy(0, 400));
    await reload(page);
    await expect(page.locator('main > h2')).not.toBeInViewport();
  });
});

test('the loader also works as a module', async ({ page, elsewhere }) => {
  await page.goto(await publish(elsewhere, { head: loaderSnippet(FOLDER).replace('defer', 'type="module"') }));
  await expectLabsAfterNavigation(page, 2, () => goHome(page));
});

test('the loader works from a host that allows other origins', async ({ page, elsewhere }) => {
  const origin = await elsewhere.serve(Object.fromEntries(FILES.map((file) => [`/${file}`, built(file)])));
  await page.goto(await publish(elsewhere, { head: loaderSnippet(`${origin}/`) }));
  await expectLabsAfterNavigation(page, 2, () => goHome(page));
  expect(elsewhere.said).toEqual([]);
});

test('with a snippet’s own script too, the lab is downloaded and defined once', async ({ page, elsewhere }) => {
  const files = Object.fromEntries(FILES.map((file) => [FOLDER + file, built(file)]));
  const ownScripts = [snippets('element'), snippets('element').replaceAll('dlq-lab.js', 'dlq-lab.js?pinned')];
  for (const body of ownScripts) {
    elsewhere.asked.length = 0;
    await page.goto(await elsewhere.serve({ ...files, '/': hostPage(loaderSnippet(FOLDER) + body) }));
    await whole(page);
    expect(requestedFiles(elsewhere).sort()).toEqual(['dlq-lab-loader.js', 'dlq-lab.js']);
  }
  // A router inserts that script without running it.
  await page.goto(await publish(elsewhere, { chapter: snippets('element') }));
  await expectLabsAfterNavigation(page, 2, () => goHome(page));
  expect(elsewhere.said).toEqual([]);
});

test('without the lab’s script, the link remains, and the next page tries again', async ({ page, elsewhere }) => {
  await page.goto(await publish(elsewhere));
  await page.route('**/dlq-lab.js', (route) => route.abort(), { times: 1 });
  const failure = page.waitForEvent('pageerror');
  await page.getByRole('link', { name: links.chapter }).click();
  await failure;
  await expect(page.getByRole('link', { name: 'Open “lifecycle” in DLQ Lab' })).toBeInViewport();
  await goHome(page);
  await expectLabsAfterNavigation(page, 2, () => goHome(page));
});

test('without the lab’s script, each page’s labs say so, and a linked heading stays in view', async ({ page, elsewhere }) => {
  await withoutScrollAnchoring(page);
  await page.route('**/dlq-lab.js', (route) => route.fulfill({ status: 404 }));
  await page.goto(await publish(elsewhere));
  for (let visit = 0; visit < 2; visit++) {
    await page.getByRole('link', { name: links.heading }).click();
    await expect(page.getByText(`${FOLDER}dlq-lab.js`)).toHaveCount(2);
    await expect(page.locator('main > h2')).toBeInViewport();
    await goHome(page);
  }
});
