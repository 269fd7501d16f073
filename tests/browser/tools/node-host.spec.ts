// The npm command's host: files, pipes and child processes. crates/cli/tests/framework covers the native one.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@playwright/test';
import { NodeHost } from '../../../web/src/entries/engine/node/host.ts';
import type { SyncProcess } from '../../../web/src/entries/engine/node/sync-process.ts';
import { nativeCli } from '../native-cli.ts';

/** Reached only when a test fails. */
const TIMEOUT_MS = 60_000;

const host = new NodeHost();
const terminal = fileURLToPath(new URL('../../../dist/package/terminal.js', import.meta.url));
const triage = ['triage', '--json', '--now', '2026-03-14T12:00:00Z'];
/** Both this and its report are larger than a pipe's buffer. */
const largeExport = JSON.stringify({ Messages: Array.from({ length: 300 }, (_, id) => ({ MessageId: `m-${id}`, Body: 'ก'.repeat(300) })) });

function finish(child: SyncProcess) {
  const chunks = { stdout: [] as Uint8Array[], stderr: [] as Uint8Array[] };
  let event = child.nextEvent(TIMEOUT_MS);
  for (; event.kind !== 'exit'; event = child.nextEvent(TIMEOUT_MS)) chunks[event.kind].push(event.bytes);
  child.kill();
  return { stdout: Buffer.concat(chunks.stdout).toString(), stderr: Buffer.concat(chunks.stderr).toString(), status: event.status };
}

test('reads stop at the limit', () => {
  const file = test.info().outputPath('a');
  host.writeFile(file, Buffer.from('1234'));
  expect(host.read(file, 4)).toEqual(Buffer.from('1234'));
  expect(() => host.read(file, 3)).toThrow('EFBIG');
  expect(() => host.read('/dev/zero', 100_000)).toThrow('EFBIG');
});

test('a write replaces the file and keeps its permissions and links', () => {
  const root = test.info().outputPath('new/directory');
  const [file, link] = [`${root}/a`, `${root}/link`];
  host.createDirAll(root);
  host.writeFile(file, Buffer.from('old'));
  fs.chmodSync(file, 0o764);
  fs.symlinkSync('a', link);
  const before = fs.statSync(file);
  host.writeFile(link, Buffer.from('new'));
  expect(fs.readFileSync(file, 'utf8')).toBe('new');
  expect(fs.statSync(file).ino).not.toBe(before.ino);
  expect(fs.statSync(file).mode).toBe(before.mode);
  expect(() => host.writeFile(root, Buffer.from(''))).toThrow('EISDIR');
  expect(host.canonicalize(link)).toBe(fs.realpathSync(file));
  expect(Object.fromEntries(host.readDir(root).map((entry) => [entry.name, entry.isFile()]))).toEqual({ a: true, link: false });
});

test('a batch may be larger than the pipes', () => {
  const child = host.spawn('cat', []);
  const batch = 'บรรทัด\n'.repeat(100_000);
  child.write(Buffer.from(batch));
  child.closeStdin();
  expect(finish(child)).toEqual({ stdout: batch, stderr: '', status: 0 });
});

test('an early exit keeps the output and the status', () => {
  const child = host.spawn('sh', ['-c', 'printf a; echo failed >&2; exit 3']);
  child.write(Buffer.alloc(1 << 20));
  expect(finish(child)).toEqual({ stdout: 'a', stderr: 'failed\n', status: 3 });
  expect(() => host.spawn('./no-such-program', [])).toThrow('ENOENT');
  expect(() => host.spawn('', [])).toThrow('empty');
});

test('a hung process times out and is killed', () => {
  const child = host.spawn('sh', ['-c', 'echo $$; exec sleep 600']);
  const event = child.nextEvent(TIMEOUT_MS);
  const pid = event.kind === 'stdout' ? Number(Buffer.from(event.bytes)) : Number.NaN;
  expect(() => child.nextEvent(20)).toThrow('ETIMEDOUT');
  child.kill();
  expect(() => process.kill(pid, 0)).toThrow('ESRCH');
});

test('the npm command prints the same help and errors as the native one', () => {
  for (const line of ['cron --help --lang th', 'triage --aproved', 'triage no-such-file', 'cron .', 'cron docs', 'config']) {
    const [args, input] = [line.split(' '), 'a shopping list \x1b[2J\n'];
    const { stdout, stderr, status } = nativeCli(args, { input });
    expect(spawnSync(process.execPath, [terminal, ...args], { input, encoding: 'utf8' }), line).toMatchObject({ stdout, stderr, status });
  }
});

test('the npm command loses nothing on non-blocking pipes', () => {
  // Opening a standard stream makes its pipe non-blocking.
  const args = ['--import', 'data:text/javascript,process.stdin;process.stdout', terminal, ...triage];
  const { stdout } = nativeCli(triage, { input: largeExport });
  expect(spawnSync(process.execPath, args, { input: largeExport, encoding: 'utf8', maxBuffer: 1 << 28 })).toMatchObject({
    stdout,
    status: 1,
  });
});

test('the npm command keeps its status when the pipe closes', async () => {
  const child = spawn(process.execPath, [terminal, ...triage]);
  child.stdin.end(largeExport);
  child.stdout.once('data', () => child.stdout.destroy());
  expect(await Promise.all([text(child.stderr), once(child, 'exit')])).toEqual(['', [1, null]]);
});

test('the npm command walks a project and fixes it', () => {
  const cwd = test.info().outputPath('project');
  const module = new URL('../../config/findings/06-split-module', import.meta.url);
  for (const name of ['infra', 'build']) fs.cpSync(module, `${cwd}/${name}`, { recursive: true });
  const queues = fs.readFileSync(`${cwd}/infra/queues.tf`, 'utf8');
  fs.writeFileSync(`${cwd}/infra/queues.tf`, queues.replace('var.visibility', '60'));
  fs.mkdirSync(`${cwd}/.git`);
  fs.writeFileSync(`${cwd}/.gitignore`, 'build/\n');
  fs.symlinkSync('.', `${cwd}/loop`);
  const npm = (flag: string) => spawnSync(process.execPath, [terminal, 'config', '.', flag], { cwd, encoding: 'utf8' });

  const { stdout, stderr } = nativeCli(['config', '.', '--diff'], { cwd });
  expect(stderr).toContain('loop: Skipped');
  expect(npm('--diff')).toMatchObject({ stdout, stderr, status: 1 });
  expect(npm('--fix')).toMatchObject({ stdout: expect.stringContaining('Checked 1 queue '), status: 0 });
  expect(fs.readFileSync(`${cwd}/infra/queues.tf`, 'utf8')).toBe(queues.replace('var.visibility', '1800'));
});

test('the npm command writes a private plan, stops at Ctrl+C, and finishes the plan when it is run again', async () => {
  const cwd = test.info().outputPath('incident');
  const [pipe, inputs] = [`${cwd}/plan/bodies/000003.bin`, fileURLToPath(new URL('../../triage/incident', import.meta.url))];
  const evidence = ['--join', `${inputs}/consumer-log.csv`, '--join', `${inputs}/provider.csv`];
  const args = [terminal, ...triage, `${inputs}/export.json`, ...evidence, '--terms', `${inputs}/terms.json`, '--plan', 'plan'];
  // The command reads an earlier body before it replaces it, so a named pipe there stops it at a known place.
  fs.mkdirSync(`${cwd}/plan/bodies`, { recursive: true });
  fs.writeFileSync(`${cwd}/plan/.gitignore`, '*\n');
  spawnSync('mkfifo', [pipe]);
  const acknowledge = 'data:text/javascript,process.on("SIGINT", () => setImmediate(() => console.log("received")))';
  const child = spawn(process.execPath, ['--import', acknowledge, ...args], { cwd });
  const writer = await fs.promises.open(pipe, 'w');
  child.kill('SIGINT');
  await once(child.stdout, 'data');
  await writer.close();
  expect(await Promise.all([text(child.stderr), once(child, 'exit')])).toEqual([expect.stringContaining('but no plan yet'), [130, null]]);
  expect(fs.readdirSync(`${cwd}/plan/bodies`).filter((name) => !name.endsWith('.bin'))).toEqual([]);

  expect(spawnSync(process.execPath, args, { cwd, encoding: 'utf8', maxBuffer: 1 << 28 }).stderr).toContain('170 to redrive');
  for (const file of [pipe, `${cwd}/plan/plan.json`]) expect(fs.statSync(file).mode & 0o077, file).toBe(0);
});

test('Ctrl+C ends the npm command at once while it only reads', async () => {
  const child = spawn(process.execPath, [terminal, ...triage]);
  // The write completes only when the command is reading.
  await new Promise((resolve) => child.stdin.write(largeExport, resolve));
  child.kill('SIGINT');
  expect(await once(child, 'exit')).toEqual([null, 'SIGINT']);
});
