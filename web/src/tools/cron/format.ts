// Formats numbers, times and commands for display.
import { html, type TemplateResult } from 'lit';
import type { Date as CalendarDay, RunTime } from '../../core/types/cron.ts';

export const MAX_COMMAND_LENGTH = 80;
export const DAY_MINUTES = 1440;

/** Keeps an absurd delay within the dates that can be formatted. */
const LAST_SECOND = Date.UTC(9999, 0) / 1000;

export const truncate = (text: string, length = MAX_COMMAND_LENGTH): string =>
  text.length > length ? `${[...text.slice(0, length)].slice(0, -1).join('')}…` : text;

export const command = (text: string): TemplateResult => html`<code class="command">${truncate(text)}</code>`;

/** A minute of the week as HH:MM. */
export const clockTime = (minute: number): string => new Date(minute * 60_000).toISOString().slice(11, 16);

/** Days since 1970-01-01 as YYYY-MM-DD. */
export const isoDate = (day: number): string => new Date(day * DAY_MINUTES * 60_000).toISOString().slice(0, 10);

/** Undefined if the bytes are not valid UTF-8. */
export function exactText(bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

export function formatter(locale: string) {
  const dates = (options: Intl.DateTimeFormatOptions) => new Intl.DateTimeFormat(locale, { timeZone: 'UTC', day: 'numeric', ...options });
  const full = { weekday: 'long', month: 'long', year: 'numeric' } as const;
  const shortDay = dates({ weekday: 'short' });
  const longDay = dates({ weekday: 'long', month: 'long' });
  const fullDay = dates(full);
  const range = dates({ month: 'short', year: 'numeric' });
  const utc = ({ year, month, day }: CalendarDay) => Date.UTC(year, month - 1, day);
  const local = ({ second, offset }: RunTime) => new Date((second + offset) * 1000);
  const time = (date: Date) => date.toISOString().slice(11, 19).replace(/:00$/, '');
  return {
    count: new Intl.NumberFormat(locale).format,
    day: (date: CalendarDay) => longDay.format(utc(date)),
    shortDay: (date: CalendarDay) => shortDay.format(utc(date)),
    range: (from: CalendarDay, to: CalendarDay) => range.formatRange(utc(from), utc(to)),
    dayIn: (second: number, timeZone: string) => dates({ ...full, timeZone }).format(second * 1000),
    runDay: (run: RunTime) => fullDay.format(local(run)),
    /** A range, if the scheduler may delay the start. */
    runTime: (run: RunTime, delaySeconds: number) => {
      if (delaySeconds === 0) return time(local(run));
      const end = local({ ...run, second: Math.min(run.second + delaySeconds, LAST_SECOND) });
      return `${time(local(run))} – ${delaySeconds < DAY_MINUTES * 60 ? '' : `${range.format(end)} `}${time(end)}`;
    },
  };
}

export type Formatter = ReturnType<typeof formatter>;
