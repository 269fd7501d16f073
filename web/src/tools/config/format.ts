// Formats durations, positions, errors, and the names and values of settings.
import type { ConfigError, Location, SettingId } from '../../core/types/config.ts';
import type { Language } from '../../ui/text/language.ts';
import { settingNames } from './setting-names.ts';
import type { SettingsText } from './words.en.ts';

/** Each unit, its length in milliseconds, and the smallest number of it that is shown. */
const UNITS = [
  ['day', 86_400_000, 2],
  ['hour', 3_600_000, 1],
  ['minute', 60_000, 3],
] as const;

const DURATIONS = ['lease', 'timeout', 'window', 'retention', 'dlq_retention', 'delay', 'expires'];
const BOOLEANS = ['partial', 'fifo', 'acks_late', 'rejects_lost', 'removes_failed', 'durable', 'auto_delete'];

export type Formatter = ReturnType<typeof formatter>;

export function formatter(language: Language, words: SettingsText) {
  const duration = (millis: number) => {
    const [unit, size] = UNITS.find(([, size, least]) => millis % size === 0 && millis / size >= least) ?? ['second', 1000];
    return (millis / size).toLocaleString(language, { style: 'unit', unit, unitDisplay: 'long' });
  };
  const value = (id: SettingId, value: number) => {
    if (id === 'tolerance') return value ? 'all' : 'none';
    if (BOOLEANS.includes(id)) return String(value !== 0);
    return DURATIONS.includes(id) ? duration(value) : value.toLocaleString(language);
  };
  return {
    duration,
    value,
    /** An adjustable duration is in seconds. */
    adjusted: (id: SettingId, number: number) => value(id, DURATIONS.includes(id) ? number * 1000 : number),
    name: (system: string, id: SettingId) => settingNames[system]?.[id] ?? words.settings.names[id] ?? id,
    position: ({ file, line }: Pick<Location, 'file' | 'line'>) => (file ? `${file}:${line}` : words.line(line)),
    error: ({ code, subject }: ConfigError) => `${subject ? `${subject}: ` : ''}${words.errors[code] ?? code}`,
  };
}
