// The text that differs when the message is the tool call of an agent, in English. Gates and states keep their names.
import { en } from '../../../ui/text/en.ts';
import type { AgentWords } from './texts.ts';

export const words: AgentWords = {
  text: {
    lab: { title: 'Tool call lifecycle', picture: (state, meaning) => `State diagram. The tool call is ${state}: ${meaning}.` },
    counters: { cycle: 'Attempts this run', total: 'Total attempts' },
    moves: { receive_once: 'Call tool', receive_cycle: 'Run all attempts' },
    answer: {
      moved: {
        READY: 'An agent is about to call refund_order.',
        QUARANTINED: 'The attempts are exhausted, so the call moved to the DLQ. Nothing retries it until you decide: hold or redrive.',
        REDRIVEN: 'All eight gates passed. One more attempt is allowed; the tool has not been called yet.',
        SUCCEEDED: 'The tool accepted the call. That alone does not prove that the customer has the money.',
      },
      why: {
        not_quarantined: 'Only a QUARANTINED call can be redriven.',
        approval_required: 'Nobody has approved this call.',
        unfixed: 'The tool does not accept these arguments.',
        unknown_effect: 'The call timed out after the tool started, so the refund may have been paid.',
        expired: 'The request has expired, and its approval with it.',
        operation_id_changed: 'The operation ID changed, so the provider would treat it as a new refund.',
        body_changed: 'This is not the call that was approved.',
      },
      next: {
        not_quarantined: 'Find out where the call is and what started it.',
        approval_required: 'Get a person’s approval for this call. Approving the tool in general is not enough.',
        unfixed: 'Show what was fixed. Prompting the model again is not a fix.',
        unknown_effect: 'Ask the payment provider whether it has a refund with this operation ID.',
        expired: 'Find out whether the customer is still owed the refund.',
        operation_id_changed: 'Find the ID that the operation had before its first call.',
        body_changed: 'Find the approved arguments. Send the stored call; do not ask the model again.',
      },
    },
    timeline: {
      done: (action) => en.timeline.done(action).replace(/^Consumer/, 'Tool').replace(/^Body/, 'Call').replace(/^Receive cycle$/, 'Run all attempts').replace(/^Receive$/, 'Call tool'),
    },
    predict: { ask: (move) => `${move}: in which state will the call end up?` },
    facts: {
      schema: (schema, covered) => (schema === null ? 'No schema version' : `Tool ${covered ? 'accepts' : 'rejects'} v${schema} arguments`),
      stored: (same) => (same ? 'Same call' : 'The call changed'),
    },
    controls: { body: 'Stored arguments (JSON)', useBody: 'Use these arguments', restoreBody: 'Restore the arguments', candidate: 'Candidate arguments (JSON)' },
    note: {
      redriven: (state) => `REDRIVE; the call is now ${state}`,
      onHold: 'HOLD; the call stays QUARANTINED',
      bodyHash: 'Arguments, SHA-256',
      failed: 'Tool that failed',
      failedOn: (supported, schema) => `accepts schema ${supported}; the arguments use ${schema}`,
      receives: 'Attempts',
      isPoison: (budget) => `Yes: the tool rejected all ${budget} attempts. The same call would fail again.`,
      fixed: (fixed, supported, covered) =>
        `${fixed ? 'marked as fixed' : 'not marked as fixed'}; the tool accepts ${supported}, which ${covered ? 'covers' : 'does NOT cover'} these arguments`,
      body: 'Arguments',
      includeBody: 'Include the arguments',
      warning: 'Arguments can contain personal data or secrets. Check them before you share the note.',
    },
    twin: { where: (id, state, meaning) => `The tool call ${id} is ${state} (${meaning}).` },
    record: { supported: 'Tool accepts', body: 'Canonical arguments' },
    limits: {
      points: [
        'The lab is an in-memory model, with no agent, language model or tool.',
        'Approval is a checkbox, not authorization. A hash shows that the arguments are unchanged, not who approved them, how often they may be used or whether they are valid.',
        'In a real agent the request and the approval expire separately. The lab has one clock, which starts with the request.',
        'SUCCEEDED means that the tool responded. It guarantees neither exactly-once execution nor payment. Only an idempotency key at the provider closes the gap between the last check and the call.',
      ],
    },
  },
  lab: {
    title: 'A tool call keeps failing. Is it safe to run again?',
    diagram: { consumer: 'Tool', states: { READY: 'from the agent' } },
    opening: ['An [agent:AI agent] calls a tool to refund a ฿100 order.', 'The [worker:tool] must refund it once.'],
    order: 'Tool call: refund ฿100',
    deliver: 'Run the agent',
    message: 'The tool call',
    bank: { name: 'Payment provider', total: 'refunded for a ฿100 order', unrecorded: 'Our records show no refund', request: 'Refund ฿100', again: 'Refund ฿100 again', lookup: 'Was it refunded?' },
    candidate: 'New call:',
    candidateDiffers: 'The new call differs',
    candidateRefused: 'The new arguments differ from the stored call. Run the stored call instead.',
    expired: { atReceive: 'Gate 5 guards only redrives; an ordinary call needs its own age check.' },
    inputs: { supports: (versions) => `Accepts ${versions || 'none'}`, schemas: 'Argument schemas that the tool accepts', edit: 'Edit the tool call' },
    effects: { unknown: 'May have refunded already', happened: 'Already refunded' },
    effectAdvice: {
      none: 'The payment provider confirms that it has no such refund, so a redrive cannot duplicate it.',
      unknown: 'An earlier call timed out, so the refund may have been paid. Look up the operation ID at the payment provider.',
      happened: 'An earlier call already paid the refund. Running the call again would pay it twice.',
    },
    attemptFailed: (attempt, budget) => `Attempt ${attempt} of ${budget} failed: the tool rejects these arguments. The agent will retry.`,
    duplicate: {
      certain: 'The refund was paid twice.',
      possible: 'The refund may have been paid twice.',
      atReceive: 'Gate 4 guards only redrives; an ordinary call needs an idempotency key.',
    },
    guide: {
      start: ['Watch it fail.', 'An agent refunds an order with v2 arguments, which the tool does not accept yet.'],
    },
  },
  guide: {
    steps: {
      deploy: ['The call is in the DLQ.', 'The tool does not accept its arguments yet, so fix that first.'],
      confirm_fix: ['Confirm the fix.', 'The new tool passes your test, so mark gate 3 as fixed.'],
      approve: ['Get an approval.', 'Gate 2 needs a person to approve this very call.'],
      redrive: ['It is fixed and approved.', 'A redrive runs the stored call, without asking the model again.'],
      consume: ['Nothing is refunded yet.', 'Gates 3 to 7 check the call again before the tool runs.'],
      done: ['Refunded once.', 'You fixed the tool, and left the call as it was.'],
      duplicated: ['Processed, but not safely.', 'An earlier refund was not ruled out. The next case shows what to do instead.'],
      holding: ['You chose not to redrive.', 'The call stays in the DLQ, and nothing rules out a later redrive.'],
      receiveRefused: ['This call has changed.', 'Every attempt checks gates 6 and 7, so it will be refused before the tool runs.'],
      rewind: ['Refused until your part is done.', 'No fact rules this call out. Go back, and finish any fix or approval that is missing.'],
      stop: ['Stop: this call could refund twice.', 'Gate 4 guards only redrives. An ordinary call needs an idempotency key (chapter 2), and this tool uses none.'],
    },
    closing: ['In real life, check SUCCEEDED against the provider’s records.', 'An agent has no gates until you build them.'],
    reasons: {
      unknown: 'Only the payment provider knows if it refunded (gate 4): look up the operation ID in its dashboard or API.',
      happened: 'The refund was already paid (gate 4), and no fix or approval undoes that.',
      gates: {
        remediation: 'No tool can accept these arguments (gate 3), so the agent must make a valid call.',
        age: 'The request has expired (gate 5), and no fix or approval changes its age.',
        body: 'The call differs from the original (gate 7), so this is no longer what was requested.',
      },
    },
  },
};
