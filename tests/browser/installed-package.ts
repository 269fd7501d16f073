// Helpers for tests of the npm package as it is installed in a project outside the checkout.
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from '@playwright/test';
import { dist, type Elsewhere, expect, page as hostPage, leadToSuccess } from './elsewhere.ts';

const { version } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')) as { version: string };

/** The built package, as the manual installs it. */
export const archive = `${dist}/dlq-lab-${version}.tgz`;

/** The contents of every file in a folder, by relative path. */
export const files = (folder: string): Record<string, string> =>
  Object.fromEntries(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => [`${parentPath}/${name}`.slice(folder.length + 1), readFileSync(`${parentPath}/${name}`, 'utf8')]),
  );

/** Runs the README's engine example, `npx dlq-lab` and the lifecycle lab from the package that is installed in `project`. */
export async function expectPackageToRun(project: string, page: Page, elsewhere: Elsewhere): Promise<void> {
  const run = (program: string, args: string[], input = '') => execFileSync(program, args, { cwd: project, encoding: 'utf8', input });
  const example = /```js engine\n(.*?)```/s.exec(readFileSync(`${project}/node_modules/dlq-lab/README.md`, 'utf8'))?.[1];
  expect(run('node', ['--input-type=module'], example)).toBe('QUARANTINED\nHELD:approval_required\n');
  expect(run('npx', ['--offline', 'dlq-lab', 'cron', '--zone', 'UTC', '--week', '2026-03-14'], '0 2 * * * backup\n')).toContain(
    '2026-03-09',
  );
  const origin = await elsewhere.serve({
    '/': hostPage('<dlq-lab lang="en"></dlq-lab><script type="module" src="./dlq-lab.js"></script>'),
    '/dlq-lab.js': { type: 'text/javascript', body: readFileSync(createRequire(`${project}/main.js`).resolve('dlq-lab')) },
  });
  await page.goto(`${origin}/`);
  await leadToSuccess(page, 'en');
  expect(elsewhere.said).toEqual([]);
}
