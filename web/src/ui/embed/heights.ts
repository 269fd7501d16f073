// About how high each embedded lab is when it has loaded. `reserved-height.spec.ts` compares these with the labs.
import type { LabId } from '../../core/manifest.ts';

/** In CSS pixels, halfway between a phone and a 720 px column. A set's exercises differ, so it has a middle value. */
const HEIGHTS: Record<LabId, { compact: number; full: number }> = {
  lifecycle: { compact: 750, full: 800 },
  refund: { compact: 600, full: 650 },
  delivery: { compact: 600, full: 700 },
  flow: { compact: 550, full: 700 },
  periodic: { compact: 600, full: 650 },
  timers: { compact: 650, full: 750 },
  clocks: { compact: 600, full: 700 },
  workflow: { compact: 600, full: 700 },
  check: { compact: 850, full: 1200 },
  walls: { compact: 650, full: 800 },
  code: { compact: 700, full: 750 },
  cases: { compact: 450, full: 1300 },
  incident: { compact: 650, full: 600 },
  levels: { compact: 700, full: 800 },
  'crash-levels': { compact: 650, full: 750 },
  'pattern-exercises': { compact: 800, full: 950 },
  'flow-levels': { compact: 750, full: 1000 },
  'schedule-levels': { compact: 600, full: 750 },
  'walls-levels': { compact: 650, full: 900 },
  bench: { compact: 650, full: 1350 },
  settings: { compact: 750, full: 2250 },
  crontab: { compact: 700, full: 3050 },
  class: { compact: 750, full: 1600 },
  lesson: { compact: 650, full: 700 },
  'incident-v2': { compact: 500, full: 500 },
};

const DEFAULT_HEIGHT = 650;

export const typicalHeight = (lab: LabId, isCompact: boolean): number => HEIGHTS[lab]?.[isCompact ? 'compact' : 'full'] ?? DEFAULT_HEIGHT;
