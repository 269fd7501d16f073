// Seeded learners who decide at random, played against the core alone. A page test opens the moments that it needs from their links.
import type { Action, Screen } from '../../web/src/core/types/drill.ts';
import type { HoldCause } from '../../web/src/core/types/incident.ts';
import { openRun } from './drill-reference.ts';
import { type Pick, seeded } from './seeded.ts';

export interface Move {
  before: Screen;
  action: Action;
  after: Screen;
}

/** As the page groups them. */
const QUERY = { split: { provider: true, database: true, segment: false, repeat: false } };
const HOLD_REASONS: HoldCause[] = ['missing_evidence', 'needs_owner', 'expired', 'no_fix'];
const MAX_MOVES = 60;

function randomAction(screen: Screen, pick: Pick): Action {
  if (screen.progress?.is_running) return { type: pick(['tick', 'tick', 'tick', 'wait', 'stop', 'read_database'] as const) };
  const remedies: Action[] = [
    { type: 'deploy_fix' },
    { type: 'read_deploys' },
    { type: pick(['roll_back', 'undo_rollback'] as const), deploy: pick([0, 1, 2]) },
    { type: 'wait' },
  ];
  if (screen.stopped_after === null && pick([true, true, true, false])) return pick(remedies);
  const groups = [pick(screen.groups)?.key ?? '0'];
  const redrive: Action = {
    type: 'redrive',
    groups,
    claim: 'none',
    is_resumed: screen.brief.can_resume,
    count: pick([3, 999, 999]),
    rate: 20,
    order: 'random',
  };
  const hold: Action = { type: 'hold', groups, reason: pick(HOLD_REASONS) };
  const archive: Action = { type: 'archive', groups, reasons: ['already_done'] };
  return pick<Action>([
    redrive,
    redrive,
    hold,
    hold,
    archive,
    { type: 'send_rest' },
    { type: 'request_report' },
    { type: 'look_up', groups },
  ]);
}

/** The last move of a run, which closed its incident. */
export async function closingMove(drill: string, seed: number): Promise<Move> {
  const pick = seeded(seed);
  const run = await openRun(`${drill}-${seed}`);
  let before = run.act({ type: 'read_logs' }, QUERY).screen;
  for (let moves = 0; ; moves++) {
    const action: Action = moves < MAX_MOVES ? randomAction(before, pick) : { type: 'close' };
    const after = run.act(action, QUERY).screen;
    if (after.debrief) return { before, action, after };
    before = after;
  }
}
