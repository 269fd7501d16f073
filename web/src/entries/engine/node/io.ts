// Synchronous reads and writes. The wasm command never yields to the event loop, so it cannot use streams.
import { randomUUID } from 'node:crypto';
import * as fs from 'node:fs';
import { dirname, sep } from 'node:path';

const POLL_INTERVAL_MS = 2;
const CHUNK_BYTES = 64 << 10;
const LINE_FEED = 10;
const PRIVATE_FILE = 0o600;
const sleeper = new Int32Array(new SharedArrayBuffer(4));

export function systemError(code: string, message = code): Error {
  return Object.assign(new Error(message), { code });
}

/** Retries on `EAGAIN`: a pipe or terminal may be in non-blocking mode. */
function blocking(operation: () => number): number {
  for (;;) {
    try {
      return operation();
    } catch (error) {
      const { code, syscall } = error as NodeJS.ErrnoException;
      // Windows reports the end of a pipe as an error.
      if (code === 'EOF' && syscall === 'read') return 0;
      if (code !== 'EAGAIN' && code !== 'EINTR') throw error;
      Atomics.wait(sleeper, 0, 0, POLL_INTERVAL_MS);
    }
  }
}

export function writeAll(descriptor: number, bytes: Uint8Array): void {
  let written = 0;
  while (written < bytes.length) written += blocking(() => fs.writeSync(descriptor, bytes, written));
}

/** Reads a file, or standard input. Throws `EFBIG` as soon as it exceeds `maxBytes`. */
export function readLimited(path: string | undefined, maxBytes: number): Uint8Array {
  const descriptor = path === undefined ? 0 : fs.openSync(path, 'r');
  try {
    const stats = fs.fstatSync(descriptor);
    if (stats.isDirectory()) throw systemError('EISDIR');
    if (stats.size > maxBytes) throw systemError('EFBIG');
    let buffer = Buffer.allocUnsafe(Math.max(stats.size + 1, CHUNK_BYTES));
    let length = 0;
    while (length <= maxBytes) {
      if (length === buffer.length) buffer = Buffer.concat([buffer], Math.min(2 * length, maxBytes + 1));
      const count = blocking(() => fs.readSync(descriptor, buffer, length, buffer.length - length, null));
      if (count === 0) return buffer.subarray(0, length);
      length += count;
    }
    throw systemError('EFBIG');
  } finally {
    if (path !== undefined) fs.closeSync(descriptor);
  }
}

/** Reads standard input up to a line feed, a byte at a time so that the next line stays unread. */
export function readLine(): Uint8Array {
  const line: number[] = [];
  const byte = Buffer.alloc(1);
  while (line.at(-1) !== LINE_FEED && blocking(() => fs.readSync(0, byte, 0, 1, null)) > 0) line.push(byte.readUInt8());
  return Uint8Array.from(line);
}

/** Replaces a file by renaming a complete temporary file over it. */
export function writeAtomically(path: string, bytes: Uint8Array): void {
  const target = fs.lstatSync(path, { throwIfNoEntry: false }) ? fs.realpathSync.native(path) : path;
  const existing = fs.statSync(target, { throwIfNoEntry: false });
  if (existing && !existing.isFile()) throw systemError(existing.isDirectory() ? 'EISDIR' : 'EINVAL');
  replace(target, bytes, existing ? PRIVATE_FILE : 0o666, existing);
}

/** Like `writeAtomically`, but only the user can read the file, and any directory that it has to create. */
export function writePrivately(path: string, bytes: Uint8Array): void {
  fs.mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  replace(path, bytes, PRIVATE_FILE);
}

function replace(target: string, bytes: Uint8Array, mode: number, permissions?: fs.Stats): void {
  const temporary = `${dirname(target)}${sep}.tmp${randomUUID()}`;
  try {
    fs.writeFileSync(temporary, bytes, { flag: 'wx', mode, flush: true });
    if (permissions) copyPermissions(permissions, temporary);
    fs.renameSync(temporary, target);
  } finally {
    fs.rmSync(temporary, { force: true });
  }
}

function copyPermissions({ uid, gid, mode }: fs.Stats, path: string): void {
  try {
    fs.chownSync(path, uid, gid);
  } catch {
    // Only a privileged user may keep another user's ownership.
  }
  fs.chmodSync(path, mode);
}
