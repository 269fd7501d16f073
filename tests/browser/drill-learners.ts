// Seeded learners who decide at random or with bad habits, played against the core alone. A page test opens the moments that it needs from their links.
import type { Action, HoldCause, Screen } from '../../web/src/core/types/incident.ts';
import { openRun, QUERY } from './drill-reference.ts';
import { type Pick, seeded } from './seeded.ts';

export interface Move {
  before: Screen;
  action: Action;
  after: Screen;
}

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

interface Habits {
  rate: number;
  sendsCanary: boolean;
  stopsAtFailure: boolean;
}

/** It has the provider's answer before it sends a group, and names a second bug's currency at random. */
function carefulAction(screen: Screen, habits: Habits, pick: Pick): Action {
  const { progress, brief, provider } = screen;
  if (progress?.is_running) return { type: progress.failed > 0 && habits.stopsAtFailure ? 'stop' : 'tick' };
  if (screen.fix_choices.length > 0) return { type: 'fix_segment', segment: pick([0, 1, 2]) };
  if (screen.can_deploy_fix) return { type: 'deploy_fix' };
  if (!screen.has_database) return { type: 'read_database' };
  if (screen.rest) return { type: 'send_rest' };
  const group = screen.groups.find(({ undecided }) => undecided > 0);
  if (!group) return { type: 'close' };
  const groups = [group.key];
  const isAnswered = group.provider === 'executed' || group.provider === 'not_executed';
  if (!isAnswered) return provider.has_lookup_failed ? { type: 'hold', groups, reason: 'missing_evidence' } : { type: 'look_up', groups };
  if (group.provider === 'executed' || group.database !== 'pending')
    return { type: 'archive', groups, reasons: ['already_done', 'superseded'] };
  const count = habits.sendsCanary ? 3 : 999;
  return { type: 'redrive', groups, claim: 'none', is_resumed: brief.can_resume, count, rate: habits.rate, order: 'random' };
}

/** Every accepted move of a learner who reads the evidence, but may send too fast, skip the canary, or act at random now and then. */
export async function erringMoves(drill: string, seed: number): Promise<Move[]> {
  const pick = seeded(seed);
  const run = await openRun(`${drill}-${seed}`);
  let before = run.act({ type: 'read_logs' }, QUERY).screen;
  const habits = { rate: pick(before.rates), sendsCanary: pick([true, false, false]), stopsAtFailure: pick([true, false]) };
  const slips = pick([[false], [true, false, false], [true, ...Array(8).fill(false)]]);
  const moves: Move[] = [];
  // A wrong rollback is the only way in which a redrive of three of the drills can fail.
  const planned: Action[] = pick([true, false, false, false, false])
    ? [{ type: 'read_deploys' }, { type: 'roll_back', deploy: pick([0, 1, 2]) }, { type: 'wait' }]
    : [];
  for (let attempts = 0; !before.debrief; attempts++) {
    const chosen = planned.shift() ?? (pick(slips) ? randomAction(before, pick) : carefulAction(before, habits, pick));
    const action: Action = attempts < 2 * MAX_MOVES ? chosen : { type: 'close' };
    const { screen: after, refusal } = run.act(action, QUERY);
    // What the gates refuse is left to its owner.
    if (refusal && action.type === 'redrive') planned.push({ type: 'hold', groups: action.groups, reason: 'needs_owner' });
    if (!refusal) moves.push({ before, action, after });
    before = after;
  }
  run.free();
  return moves;
}
