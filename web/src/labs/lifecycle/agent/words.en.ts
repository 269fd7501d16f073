// The text that differs when the message is the tool call of an agent, in English. Gates and states keep their names.
import { en } from '../../../text/en.ts';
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
        not_quarantined: 'Only a call in the DLQ can be redriven.',
        approval_required: 'Nobody has approved this call.',
        unfixed: 'The cause is not marked as fixed, or the tool does not accept these arguments.',
        unknown_effect: 'The call timed out after the tool started, so the refund may have been paid.',
        expired: 'The request has expired, and its approval with it.',
        operation_id_changed: 'The operation ID changed, so the provider would treat it as a new refund.',
        body_changed: 'These are not the arguments that were approved.',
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
      done: (action) => en.timeline.done(action).replace(/^Consumer/, 'Tool').replace(/^Body/, 'Arguments').replace(/^Receive cycle$/, 'Run all attempts').replace(/^Receive$/, 'Call tool'),
    },
    predict: { ask: (move) => `${move}: in which state will the call end up?` },
    facts: {
      schema: (schema, covered) => (schema === null ? 'No schema version' : `Tool ${covered ? 'accepts' : 'rejects'} v${schema} arguments`),
      stored: (same) => (same ? 'Same arguments' : 'The arguments changed'),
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
    situations: { names: { schema_unsupported: 'Approved, but the tool rejects v2 arguments', redriven_rolled_back: 'Redriven, then the tool is rolled back' } },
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
    title: 'A tool call keeps failing. When is it safe to run again?',
    diagram: { wide: { main: 'Agent run', fails: 'call fails', succeeds: 'call succeeds' } },
    charged: 'Customer refunded',
    whyFinal: 'An approved call can wait before it runs, and these inputs can change meanwhile. They are checked again.',
    inputs: { schemas: 'Argument schemas that the tool accepts', edit: 'Edit the tool call' },
    effects: { unknown: 'May have refunded already', happened: 'Already refunded' },
    effectAdvice: {
      none: 'The payment provider confirms that it has no such refund, so a redrive cannot duplicate it.',
      unknown: 'The call timed out, so the refund may have been paid. Hold the call and check with the payment provider.',
      happened: 'The refund was already paid. Do not redrive: it would pay twice. Hold the call and record the refund.',
    },
    attemptFailed: (attempt, budget) => `Attempt ${attempt} of ${budget} failed: the tool rejects these arguments. The agent will retry.`,
    guide: {
      tasks: {
        receive: ['Step 1 of 5: watch it fail.', 'An agent refunds an order with v2 arguments, which the tool does not accept yet. Press Call tool until the call moves to the DLQ.'],
        approve: ['Step 2 of 5: approve.', 'A redrive runs the stored call again, but only if eight checks (gates) pass. Select Approved at gate 2.'],
        fix: ['Step 3 of 5: fix the cause.', 'The same tool would fail again. At gate 3, select v2 to deploy support for those arguments, then select Fixed.'],
        consume: ['Step 5 of 5: consume.', 'Nothing has been refunded yet. Press Consume: five final gates check again, then the tool runs.'],
      },
    },
  },
};
