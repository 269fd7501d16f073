// Numbers of settings in words: durations in the largest unit that tells them whole.
import type { ConfigMessages, Finding, FindingMessage, Name, Setting } from '../../engine/types/settings.ts';
import type { Language } from '../../text/language.ts';
import type { SettingsText } from './texts.ts';

const UNITS = [
  ['day', 86_400_000, 2],
  ['hour', 3_600_000, 1],
  ['minute', 60_000, 3],
] as const;

const DURATIONS: readonly Name[] = ['lease', 'timeout', 'window', 'retention', 'dlq_retention', 'delay'];
const TRUTHS: readonly Name[] = ['partial', 'fifo', 'acks_late', 'rejects_lost', 'tolerance', 'removes_failed'];

export interface Format {
  count(value: number): string;
  /** Of milliseconds. */
  time(value: number): string;
  value(setting: Setting): string;
  /** Of a setting that is tried: in seconds, or a count. */
  tried(name: Name, value: number): string;
  told(finding: Finding): string;
  /** The core's text for a finding of the current report. */
  message(finding: Finding): FindingMessage | undefined;
  title(rule: string): string;
}

export function formatOf(language: Language, words: SettingsText, messages: ConfigMessages | undefined): Format {
  const number = new Intl.NumberFormat(language);
  const count = (value: number) => number.format(value);
  const time = (value: number) => {
    const [unit, size] = UNITS.find(([, size, least]) => value % size === 0 && value / size >= least) ?? ['second', 1000];
    return new Intl.NumberFormat(language, { style: 'unit', unit, unitDisplay: 'long' }).format(value / size);
  };
  const tried = (name: Name, value: number) => (DURATIONS.includes(name) ? time(value * 1000) : count(value));
  const message = ({ code, after, kept, tries, refused }: Finding) =>
    messages?.findings.find(
      ({ rule, reason, measure }) => rule === code && reason === refused && measure.after === after && measure.kept === kept && measure.attempts === tries,
    );
  const title = (rule: string) => messages?.titles.find(([id]) => id === rule)?.[1] ?? rule;
  return {
    count,
    time,
    tried,
    value: ({ name, value }) => {
      if (value === null) return words.nothing;
      if (TRUTHS.includes(name)) return value === 1 ? words.truth.yes : words.truth.no;
      return DURATIONS.includes(name) ? time(value) : count(value);
    },
    message,
    title,
    told: (finding) => message(finding)?.text.message ?? title(finding.code),
  };
}
