// A link to the flow lab, where ten thousand messages meet this queue's visibility timeout and attempt limit.
import type { QueueReport, SettingId } from '../../core/types/config.ts';

const MESSAGES = 10_000;

/** Workers that are enough to draw, and busy for two thirds of the time. */
const WORKERS = 60;

const MINUTE = 60_000;

/** Undefined if the visibility timeout is unknown. */
export function flowLink({ settings }: QueueReport): string | undefined {
  const known = (id: SettingId) => settings.find((it) => it.id === id)?.value ?? undefined;
  const lease = known('lease');
  if (!lease) return undefined;
  // Runs of random length: some outlive the lease.
  const run = Math.min(lease / 2, 60 * MINUTE);
  const perMinute = Math.max(1, Math.floor(((WORKERS * 2) / 3) * (MINUTE / run)));
  const length = Math.ceil((MESSAGES / perMinute) * MINUTE);
  return `1.flow....guarantees~1~l${length}~r${perMinute}~w${WORKERS}~s${Math.round(run * 1000)}~ss1~v${lease}~n${Math.min(known('tries') ?? 0, 200)}`;
}
