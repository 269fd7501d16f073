// Checks the DLQ chapter's worked example, and each reason for which a gate refuses a redrive.
import assert from 'node:assert/strict';
import { type Action, type HoldReason, Lifecycle } from 'dlq-lab/engine';

/** The chapter's message in the DLQ, after the consumer is fixed and the redrive is approved. */
async function readyToRedrive(): Promise<Lifecycle> {
  const lab = await Lifecycle.load();
  assert.equal(lab.act('receive_cycle').outcome, 'QUARANTINED');
  lab.act({ supported: [1, 2], remediation_fixed: true, approved: true });
  return lab;
}

const example = await readyToRedrive();
assert.equal(example.act('redrive').outcome, 'REDRIVEN');
assert.equal(example.act('consume').outcome, 'SUCCEEDED');
const { receives_this_cycle, total_receives, redrives } = example.view().record;
assert.deepEqual([receives_this_cycle, total_receives, redrives], [1, 4, 1]);

const causes: Record<HoldReason, Action[]> = {
  not_quarantined: ['redrive'],
  approval_required: [{ approved: false }],
  unfixed: [{ supported: [1] }],
  unknown_effect: [{ effect_unknown: true }],
  expired: [{ clock: 12 }],
  operation_id_changed: [{ operation_id: 'other-operation' }],
  body_changed: [{ candidate: '{"schema_version":2,"video_id":"V-18"}' }],
  replay_limit: ['redrive', { state: 'QUARANTINED' }],
};
for (const [reason, actions] of Object.entries(causes)) {
  const lab = await readyToRedrive();
  for (const action of actions) lab.act(action);
  const { outcome } = lab.act('redrive');
  assert.equal(outcome, `HELD:${reason}`);
  console.log(outcome, lab.link());
}
