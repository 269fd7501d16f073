// The Node.js implementation of the Rust `Host` trait, which documents each method. Failures throw system errors.
import { type Dirent, mkdirSync, readdirSync, realpathSync } from 'node:fs';
import { sep } from 'node:path';
import { isatty } from 'node:tty';
import { zoneOf } from '../../../tools/cron/zones.ts';
import { deferInterrupts, isInterrupted } from './interrupt.ts';
import { readLimited, readLine, writeAll, writeAtomically, writePrivately } from './io.ts';
import { SyncProcess } from './sync-process.ts';

const STDERR = 2;
const CLEAR_LINE = '\r\x1b[2K';

export class NodeHost {
  readonly read = readLimited;
  readonly readLine = readLine;
  readonly write = writeAll;
  readonly writeFile = writeAtomically;
  readonly writePrivateFile = writePrivately;
  readonly isTerminal = isatty;
  readonly deferInterrupts = deferInterrupts;
  readonly isInterrupted = isInterrupted;
  #progress = '';

  now(): number {
    return Date.now() * 1000;
  }

  progress(message = ''): void {
    if (message === this.#progress || !isatty(STDERR) || this.env('TERM') === 'dumb') return;
    this.#progress = message;
    writeAll(STDERR, Buffer.from(CLEAR_LINE + message));
  }

  env(name: string): string | undefined {
    return process.env[name];
  }

  /** The `since, offset` pairs as one flat list. */
  zoneOffsets(name: string, from: number, to: number): number[] | undefined {
    const zone = zoneOf(name || Intl.DateTimeFormat().resolvedOptions().timeZone, from, to);
    return zone?.offsets.filter(([since], index) => index === 0 || since < to).flat();
  }

  readDir(path: string): Dirent[] {
    return readdirSync(path, { withFileTypes: true });
  }

  canonicalize(path: string): string {
    return realpathSync.native(path).replaceAll(sep, '/');
  }

  createDirAll(path: string): void {
    mkdirSync(path, { recursive: true });
  }

  spawn(program: string, args: string[]): SyncProcess {
    return new SyncProcess(program, args);
  }
}
