// The reader of crontabs for a program without a page.
import source from 'core:crontab';
import initCrontab from 'bindings/crontab.js';
import { compile } from './core.ts';
import { look, type Looked, type Looking } from '../labs/crontab/crontab-look.ts';
import type { Refusal } from './types/crontab.ts';
import { mondayAt } from './zones.ts';

type Read = (from: Uint8Array, options: Partial<Omit<Looking, 'from'>>) => Promise<Looked | Refusal>;

const read: Read = (from, options) => {
  const zone = options.zone ?? Intl.DateTimeFormat().resolvedOptions().timeZone;
  const firstDay = mondayAt(zone, Math.floor(Date.now() / 1000));
  return look({ hasUser: false, isDebian: false, isFree: false, zone, firstDay, day: undefined, known: new Map(), bound: '', maxShift: '59', isSpread: false, shifts: new Map(), ...options, from });
};

/** Ready when the core is. */
export async function ready(): Promise<Read> {
  await compile(initCrontab, source);
  return read;
}
