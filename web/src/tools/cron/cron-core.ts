// Calls the cron analyzer with this machine's clock and time zone database.
import { CronAnalyzer } from 'bindings/cron.js';
import { defined, type Inputs, toFiles } from '../../core/inputs.ts';
import { type CronOptions, localZone } from './cron-options.ts';
import { zoneOf } from './zones.ts';

const offsets = (zone: string, from: number, to: number) => zoneOf(zone, from, to)?.offsets;

/** The module must be initialized. @internal */
export const analyze = (inputs: Inputs, options: CronOptions): CronAnalyzer =>
  new CronAnalyzer(...toFiles(inputs), { now: Math.floor(Date.now() / 1000), zone: localZone(), ...defined(options) }, offsets);
