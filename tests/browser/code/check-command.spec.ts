// `dlq-lab check` through the npm command. crates/cli/tests/check covers the native one.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@playwright/test';
import { nativeCli } from '../native-cli.ts';

const terminal = fileURLToPath(new URL('../../../dist/package/terminal.js', import.meta.url));
const solution = fileURLToPath(new URL('../../../crates/cli/tests/check/reference.py', import.meta.url));

test('the npm command fails the starter as the native one does, and passes the solution', () => {
  const cwd = test.info().outputPath();
  const check = ['check', '--timeout=120'];
  const npmCli = (...args: string[]) => spawnSync(process.execPath, [terminal, ...check, ...args], { cwd, encoding: 'utf8' });
  expect(npmCli('--init', 'python').status).toBe(0);
  expect(npmCli('--init', 'python').stderr).toContain('file_exists');

  const { stdout } = nativeCli([...check, 'lifecycle.py'], { cwd });
  expect(npmCli('lifecycle.py', '--write-test', 'test_run.py')).toMatchObject({ status: 1, stdout });
  expect(spawnSync('python3', ['test_run.py'], { cwd, encoding: 'utf8' }).stderr).toContain('AssertionError');
  expect(npmCli(solution)).toMatchObject({ status: 0, stderr: '' });
});
