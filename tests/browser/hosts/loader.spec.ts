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

test('without the lab’s script, a link comes before the gap, and the next page tries again', async ({ page, elsewhere }) => {
  await page.goto(await publish(elsewhere));
  await page.route('**/dlq-lab.js', (route) => route.abort(), { times: 1 });
  const failure = page.waitForEvent('pageerror');
  await page.getByRole('link', { name: links.chapter }).click();
  await failure;
  await expect(page.getByRole('link', { name: 'Open “lifecycle” in DLQ Lab' })).toBeInViewport();
  await goHome(page);
  await expectLabsAfterNavigation(page, 2, () => goHome(page));
});
