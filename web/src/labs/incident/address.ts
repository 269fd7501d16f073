// Which run an address opens: a drill's name, `new-` and that name, a variant's name, a full link, or nothing.
import { fieldOf, fieldsFrom } from '../../core/links.ts';
import type { DrillId, Screen } from '../../core/types/incident.ts';
import type { Attempts } from './attempts.ts';

export const variantName = ({ drill, variant }: Screen): string => `${drill}-${variant}`;

/** The link or variant name to open. An unfinished attempt resumes where it is, so an earlier address is no undo. */
export function resolveAddress(address: string, drills: readonly DrillId[], attempts: Attempts): string {
  const toMark = drills.find((name) => address === `new-${name}`);
  if (toMark) return attempts.loadUnfinished(toMark) ?? attempts.newVariant(toMark);
  const candidates = address ? drills.filter((name) => name === address) : drills;
  if (candidates[0]) return attempts.loadRun(candidates) ?? attempts.newVariant(candidates[0]);
  if (!address.includes('.')) return attempts.loadFirst(address) ?? address;
  const [steps = '', position, options, variant = ''] = fieldsFrom(address, 'steps');
  const attempt = position || options ? null : attempts.loadFirst(variant);
  // A repeated last step has a count, which may have grown since.
  return attempt && fieldOf(attempt, 'steps')?.startsWith(steps.replace(/\d+$/, '')) ? attempt : address;
}
