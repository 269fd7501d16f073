// The lease around a freeze: a tick for each renewal, and whether the other replica can take over.
import { nothing, type SVGTemplateResult, svg } from 'lit';
import type { Day, WorldView } from '../../core/types/periodic.ts';
import type { Lane } from './lanes.ts';
import { FREEZE } from './playback.ts';
import type { PeriodicText } from './words.en.ts';

const x = (time: number): string => `${(((time - FREEZE.from) / FREEZE.span) * 100).toFixed(3)}%`;

/** A leader renews at every interval from its election, and a freeze postpones the rest by its duration. */
function renewalsOf(lead: Day['leads'][number], { turns }: WorldView, interval: number): number[] {
  const freeze = turns.find(({ fault, replica }) => fault === 'pause' && replica === lead.replica);
  const first = Math.max(1, Math.ceil((FREEZE.from - lead.from) / interval));
  return Array.from({ length: Math.ceil(FREEZE.span / interval) }, (_, index) => lead.from + (first + index) * interval)
    .map((at) => (freeze && at >= freeze.at ? at + (freeze.seconds ?? 0) : at))
    .filter((at) => at < lead.until);
}

export function leaseMarks(world: WorldView, lanes: Lane[], interval: number, time: number, { billing }: PeriodicText): SVGTemplateResult {
  const end = Math.min(time, FREEZE.from + FREEZE.span);
  const leads = world.day.leads.filter(({ from }) => from <= end);
  const ticks = leads.flatMap((lead) => {
    const { top = 0, height = 0 } = lanes[lead.replica] ?? {};
    return renewalsOf(lead, world, interval)
      .filter((at) => at <= end)
      .map((at) => svg`<rect class="renewal" x=${x(at)} y=${top + height - 4} width="2" height="7" />`);
  });
  const [leaderY, standbyY] = lanes.map(({ bars }) => bars + 9);
  const takeover = leads[1]?.from;
  const standby =
    takeover === undefined
      ? svg`<text class="aside" x="5" y=${standbyY} dy="-4">${billing.leaseHeld}</text>`
      : svg`<text class="expired" x=${x(takeover)} y=${standbyY} dx="-4" dy="-4" text-anchor="end">${billing.leaseExpired}</text>`;
  const freeze = world.turns.find(({ fault }) => fault === 'pause');
  return svg`${ticks}
    <text class="aside renews" x="5" y=${leaderY}>${billing.renews}</text>
    ${freeze ? svg`<text class="aside" x=${x(freeze.at)} y=${leaderY} dx="5" dy="1">${billing.running}</text>` : nothing}
    ${standby}`;
}
