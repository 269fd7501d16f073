// Lines over time as CSV.
import type { Line } from '../../ui/chart.ts';
import { withoutJoiners } from '../../ui/text/joiners.ts';

/** The times are in milliseconds; a name is quoted, since it may hold a comma. */
export function csvOf(lines: Line[], times: number[], time: string): string {
  const quoted = (name: string) => `"${name.replaceAll('"', '""')}"`;
  const head = [time, ...lines.map(({ label }) => quoted(withoutJoiners(label)))];
  const rows = times.map((time, place) => [time, ...lines.map(({ values }) => values[place] ?? '')]);
  return [head, ...rows].map((row) => row.join(',')).join('\r\n') + '\r\n';
}
