// The links and samples of the guides and the reference. tests/browser/README.md describes the markers.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { marked, type Token } from 'marked';
import { target } from '../../../web/build/target.ts';
import { built, expect, page as hostPage, test } from '../elsewhere.ts';
import { brokenLinks } from '../markdown-links.ts';

const THIS_FILE = 'tests/browser/manual/manual.spec.ts';
const root = fileURLToPath(new URL('../../../', import.meta.url));

function read(path: string): string | undefined {
  const entry = statSync(root + path, { throwIfNoEntry: false });
  return entry && (entry.isFile() ? readFileSync(root + path, 'utf8') : '');
}

const pagesIn = (folder: string) => readdirSync(root + folder).flatMap((name) => (name.endsWith('.md') ? [folder + name] : []));
const guides = [...pagesIn(''), ...pagesIn('docs/')];
/** Other tests compare these with the output of their generators. */
const generated = ['cli', 'element', 'rules'].map((name) => `docs/reference/${name}.md`);
const pages = [...guides, ...pagesIn('docs/reference/'), 'tests/README.md'].filter((page) => !generated.includes(page));
const wordsIn = (page: string) => read(page)?.match(/\S+/g)?.length ?? 0;

function samples(page: string) {
  const tokens = marked.lexer(read(page) ?? '');
  const blocks = tokens.filter(({ type }) => type !== 'space');
  const all: Token[] = [];
  marked.walkTokens(tokens, (token) => void all.push(token));
  return all.flatMap((token) => {
    if (token.type !== 'code') return [];
    // A block in a list or a quote has no marker.
    const index = blocks.indexOf(token);
    const testedBy = /^<!-- tested: (\S+) -->/.exec(blocks[index - 1]?.raw ?? '')?.[1];
    const isMarkedNotRun = index >= 0 && blocks[index + 1]?.raw.startsWith('<!-- untested: ');
    return [{ info: String(token.lang), text: String(token.text), testedBy, isMarkedNotRun }];
  });
}

test('the README has at most 900 words', { tag: '@gate' }, () => {
  expect(wordsIn('README.md')).toBeLessThanOrEqual(900);
});

test('every link leads to a file and a heading', { tag: '@gate' }, () => {
  const suites = readdirSync(`${root}tests`, { withFileTypes: true }).flatMap((it) => (it.isDirectory() ? [`tests/${it.name}/`] : []));
  const others = ['crates/cli/', 'tests/', ...suites, 'web/example-course/', 'web/levels/', 'web/package/'].flatMap(pagesIn);
  expect(brokenLinks([...pages, ...generated, ...others], read)).toEqual([]);
});

test('every sample names a test that reads it, or is marked as not run', { tag: '@gate' }, () => {
  for (const page of pages) {
    for (const { text, testedBy, isMarkedNotRun } of samples(page)) {
      const where = `${page}: ${text.split('\n')[0]}`;
      if (!testedBy) expect.soft(isMarkedNotRun, where).toBe(true);
      else if (testedBy === '.ci/run') {
        const commands = text.split('\n').map((line) => line.replace(/\s+#.*/, ''));
        expect.soft(read(testedBy)?.split('\n'), where).toEqual(expect.arrayContaining(commands));
      } else if (testedBy !== THIS_FILE) expect.soft(read(testedBy)?.includes(page), where).toBe(true);
    }
  }
});

test('the README’s snippet embeds a working lab', { tag: '@gate' }, async ({ page, elsewhere }) => {
  const [snippet, ...others] = samples('README.md').filter(({ testedBy }) => testedBy === THIS_FILE);
  expect(others).toEqual([]);
  const host = await elsewhere.serve({ '/': hostPage(snippet?.text ?? ''), '/dlq-lab.js': built('dlq-lab.js') });
  await page.goto(`${host}/`);
  await expect(page.getByRole('button', { name: 'Send the order', exact: true })).toBeEnabled();
});

/** Saves a block that names a file, and runs any other. A `console` block's other lines, except `…`, must be lines of the output. */
function runSample(info: string, text: string, cwd: string): void {
  const file = /\bfile=(\S+)/.exec(info)?.[1];
  if (file) {
    mkdirSync(dirname(join(cwd, file)), { recursive: true });
    writeFileSync(join(cwd, file), `${text}\n`);
    return;
  }
  expect(info, text).toMatch(/^(sh|console)\b/);
  const lines = text.split('\n');
  const isCommand = (line: string) => info.startsWith('sh') || line.startsWith('$ ');
  const script = lines.filter(isCommand).map((line) => line.replace(/^\$ /, ''));
  const env = { ...process.env, LC_ALL: 'C.UTF-8', PATH: `${target}/debug${delimiter}${process.env['PATH']}` };
  const { status, stdout, stderr } = spawnSync('bash', ['-eo', 'pipefail', '-c', script.join('\n')], { cwd, env, encoding: 'utf8' });
  expect(status, `${text}\n${stderr}`).toBe(Number(/\bexit=(\d+)/.exec(info)?.[1] ?? 0));
  const output = `${stdout}\n${stderr}`.split(/\r?\n/);
  for (const line of lines.filter((line) => !isCommand(line) && line !== '…')) expect(output, text).toContain(line);
}

const ownSamples = (page: string) => samples(page).filter(({ testedBy }) => testedBy === THIS_FILE);

/** A reference page continues the examples of its guide, whose name is the first word of its own. */
const earlierSamples = (page: string) => (guides.includes(page) ? [] : ownSamples(`docs/${basename(page).split(/\W/)[0]}.md`));

for (const page of pages.filter((name) => name !== 'README.md')) {
  const own = ownSamples(page);
  if (own.length === 0) continue;
  test(`the commands of ${page} run`, () => {
    const folder = mkdtempSync(join(tmpdir(), 'dlq-lab-manual-'));
    try {
      cpSync(`${root}tests`, `${folder}/tests`, { recursive: true });
      for (const { info, text } of [...earlierSamples(page), ...own]) runSample(info, text, folder);
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  });
}

test('a sample fails if its output differs from the stated result', () => {
  const run = (result: string) => () => runSample('console', `$ echo 170 held\n…\n${result}`, tmpdir());
  expect(run('170 held')).not.toThrow();
  expect(run('70 held')).toThrow();
});
