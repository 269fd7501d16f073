// The text of the cases' decisions, the recap and the challenges, in English.
import { translated } from '../../../../ui/text/language.ts';
import type { CaseName } from './cases.ts';

export interface CaseWords {
  setup: string[];
  /** Replaces the label of Hold, where the message is not in the DLQ. */
  wait?: string;
  hold: string;
  /** The verdict on a wrong redrive. */
  harm?: string;
  redrive: string;
  /** The verdict on the same redrive with the gates on; absent where redriving is correct. */
  gated?: string;
  takeaway: string[];
}

const cases: Record<CaseName, CaseWords & { title: string }> = {
  known_effect: {
    title: 'A payment timed out',
    setup: [
      'The bank was down for two attempts, and did not answer the third.',
      'It is up again, but takes no [#idempotencyKey:idempotency key]. The [#redrive:redrive] is approved.',
    ],
    hold: 'It stays QUARANTINED, and the bank later confirms that the third call had gone through.',
    harm: 'Charged twice.',
    redrive: 'The third call had gone through; only its reply was lost.',
    gated: '[#gate:Gate] 4 refuses: it may have been charged.',
    takeaway: ['A timeout means that you do not know.', 'Ask first. If it was charged, record that and finish the order by hand.'],
  },
  remediation: {
    title: 'The ticket says “fixed”',
    setup: ['The schema fix is merged, and the ticket is closed.', 'The [#redrive:redrive] is approved.'],
    hold: 'The fix was merged, but never [#deploy:deployed].',
    harm: 'It failed again.',
    redrive: 'The fix was never [#deploy:deployed], and the one [#redrive:redrive] is used up.',
    gated: '[#gate:Gate] 3 refuses: the [#consumer:consumer] still cannot read it.',
    takeaway: [
      'A [#poison:poison message] fails the same way every time.',
      '[#redrive:Redrive] only when the running [#consumer:consumer] can process it.',
    ],
  },
  no_effect: {
    title: 'Another timeout',
    setup: ['This call timed out too.', 'A teammate has looked it up, and the [#redrive:redrive] is approved.'],
    hold: 'It waited until it was too old, with nothing left to check.',
    redrive: 'Nothing had been charged, so it passes every [#gate:gate] too.',
    takeaway: ['Once the bank confirms no charge, send it.', 'Holding any longer only delays the customer.'],
  },
  approval: {
    title: 'Another team’s queue',
    setup: [
      'This order is in the billing team’s [#dlq:DLQ], and their [#consumer:consumer] is healthy again.',
      'You have asked in their channel.',
    ],
    hold: 'Billing replies that the customer disputes this order.',
    harm: 'Charged without approval.',
    redrive: 'Billing knew that the customer disputes this order.',
    gated: '[#gate:Gate] 2 refuses: the owner has not approved.',
    takeaway: ['A [#redrive:redrive] changes production data.', 'Someone who knows the context must approve it.'],
  },
  quarantined: {
    title: 'An alert fires',
    setup: [
      'An order is failing, and the [#consumer:consumer] has just been fixed.',
      'A teammate has approval to send a copy from the [#appLog:log].',
    ],
    wait: 'Let the queue retry',
    hold: 'The queue retried the original by itself.',
    harm: 'Charged twice.',
    redrive: 'Your copy succeeded, and so did the queue’s own retry.',
    gated: '[#gate:Gate] 1 refuses the copy, and the original goes through.',
    takeaway: ['[#redrive:Redrive] only from the [#dlq:DLQ].', 'While the queue is still retrying, a redrive makes a duplicate.'],
  },
  age: {
    title: 'After the weekend',
    setup: [
      'This order had a deadline, and waited all weekend for a fix.',
      'The fix is [#deploy:deployed], and the [#redrive:redrive] is approved.',
    ],
    hold: 'It has expired, so ask the customer whether they still want it.',
    harm: 'Charged for an expired order.',
    redrive: 'The customer no longer needed it.',
    gated: '[#gate:Gate] 5 refuses: the order has expired.',
    takeaway: [
      'This order is a request, so it can expire. A record of money that has moved cannot.',
      'Count a request’s age from its creation, not from the [#redrive:redrive].',
    ],
  },
  identity: {
    title: 'Exported and imported',
    setup: [
      'A script exported the [#dlq:DLQ] and imported it again.',
      'The [#consumer:consumer] is fixed, and the [#redrive:redrive] is approved.',
    ],
    hold: 'The script replaced the [#operationId:operation ID], so restore that first.',
    harm: 'Charged under another ID.',
    redrive: 'The original order looks unpaid, and could be charged again.',
    gated: '[#gate:Gate] 6 refuses: the [#operationId:operation ID] has changed.',
    takeaway: [
      'The [#operationId:operation ID] is the [#idempotencyKey:idempotency key].',
      'If it changes, nobody can detect a duplicate.',
    ],
  },
  near_expiry: {
    title: 'A slow fix',
    setup: ['The fix took a long time, and this is the oldest order in the [#dlq:DLQ].', 'The [#redrive:redrive] is approved.'],
    hold: 'There had been enough time to process it.',
    redrive: 'It was processed before it expired.',
    takeaway: ['Holding has a cost.', 'The clock keeps running, so give every hold an owner and a deadline.'],
  },
  body: {
    title: 'Opened in an editor',
    setup: ['A teammate opened this order while debugging.', 'The [#consumer:consumer] is fixed, and the [#redrive:redrive] is approved.'],
    hold: 'The video ID was changed, so this would review the wrong video.',
    harm: 'Charged for the wrong video.',
    redrive: 'One character of the video ID had changed.',
    gated: '[#gate:Gate] 7 refuses: the body differs from the original.',
    takeaway: ['An edited body is a different request.', 'Have the sender send a new message instead.'],
  },
  same_hash: {
    title: 'Restored from a log',
    setup: [
      'A damaged body was restored from the sender’s [#appLog:log], with its keys in another order.',
      'The fix is [#deploy:deployed] and approved.',
    ],
    hold: 'The contents matched all along.',
    redrive: 'The hashes match, so it is the same request.',
    takeaway: ['The hash is taken from canonical JSON.', 'Key order and spacing do not change it; a changed value does.'],
  },
  redrive_budget: {
    title: 'Back in the DLQ',
    setup: [
      'The [#dlq:DLQ] was restored from a backup, and this order looks familiar.',
      'Its note says “not charged”, but that note is from the backup too.',
    ],
    hold: 'It was already [#redrive:redriven], and the backup brought it back.',
    harm: 'Charged twice.',
    redrive: 'It had already been [#redrive:redriven] and processed.',
    gated: '[#gate:Gate] 8 refuses: its one [#redrive:redrive] is used up.',
    takeaway: ['Unlimited [#redrive:redrives] are a slow retry loop.', 'The budget limits the harm when other evidence is wrong.'],
  },
  final: {
    title: 'A busy consumer',
    setup: ['This order is fixed and approved, but the [#consumer:consumer] has a backlog.', 'Nothing will check it after you send it.'],
    hold: 'It is valid now, but would expire while it waits.',
    harm: 'Charged for an expired order.',
    redrive: 'It was valid when you sent it, but expired in the backlog.',
    gated: 'It passes all eight, then [#gate:gate] 5 refuses at its second check.',
    takeaway: ['A check can go stale.', 'So the [#consumer:consumer] must check [#gate:gates] 3 to 7 again, just before it acts.'],
  },
};

export const words = {
  cases,
  first: {
    setup: ['It failed three times, so it moved to the [#dlq:dead-letter queue (DLQ)].'],
    question: 'How do you get this order through?',
    options: { resend: 'Send it again, unchanged', deploy: 'Add v2 to the consumer', rewrite: 'Rewrite the order as v1' },
    right: { verdict: 'Right: fix the cause.', words: '[#gate:Gate] 2 still needs the owner’s approval.' },
    wrong: {
      resend: { verdict: '[#gate:Gate] 3 refuses.', why: 'Even with an approval, it would only fail again.', result: 'Gate 3' },
      rewrite: {
        verdict: '[#gate:Gate] 7 refuses.',
        why: 'Even with an approval, it is not what the customer sent.',
        result: 'Gate 7',
      },
    },
    again: 'Rewind time, and choose again.',
    rewound: 'Time was rewound to before that attempt.',
    notShared: 'The link opens the question, not the trial on a copy.',
  },
  agent: {
    setup: ['The tool rejected its v2 arguments three times, so the call moved to the DLQ.'],
    question: 'How do you get this refund through?',
    options: { resend: 'Run the call again, unchanged', deploy: 'Fix the tool, run the stored call', rewrite: 'Ask the model again' },
    right: { verdict: 'Right: fix the tool.', words: 'Gate 2 still needs a person to approve this call.' },
    wrong: {
      resend: { verdict: 'Gate 3 refuses.', why: 'Even with an approval, the tool would reject it again.', result: 'Gate 3' },
      rewrite: {
        verdict: 'Gate 7 refuses.',
        why: 'The model wrote v1, but for ฿1,000. Even with an approval, that is not the stored call.',
        result: 'Gate 7',
      },
    },
  },
  firstTakeaway: ['Fix the cause, get an approval, then redrive once.', 'A real queue has no gates until you build them.'],
  timeout: {
    setup: ['This time the last attempt timed out.', 'The downstream system is up again, and the redrive is approved.'],
    redrive: 'The earlier call had gone through; only its reply was lost.',
    gated: 'Gate 4 refuses: it may have happened already.',
    takeaway: ['A timeout means that you do not know.', 'Ask first. If it happened, record that and finish the rest by hand.'],
  },
  groups: { more: 'More cases', challenges: 'Challenges' },
  aboutGate: (gate: number): string => `(gate ${gate})`,
  evidence: 'Evidence',
  exhibits: {
    sent: 'Sent',
    now: 'Now',
    identity: 'Operation ID',
    body: 'Message body',
    age: {
      title: 'DLQ dashboard',
      label: 'Order’s age',
      limit: 'Expires at',
      ticks: (count: number): string => `${count} clock ticks`,
      consumer: 'Consumer',
      idle: 'Idle: takes it at once',
      busy: 'Gets to it in 1 tick',
    },
    log: (actor: string, attempt: number, request: string): { title: string; rows: string[][] } => ({
      title: `${actor} log`,
      rows: [
        ...(attempt > 1 ? [['Earlier', 'connection refused']] : []),
        [`Attempt ${attempt}`, `${request}: request sent`],
        [`Attempt ${attempt}`, 'ERROR timeout: no response'],
      ],
    }),
    remediation: {
      title: 'Ticket: support the new schema',
      rows: [
        ['Pull request', 'Merged'],
        ['Ticket', 'Closed as fixed'],
        ['Production', 'Running last week’s build'],
      ],
    },
    no_effect: {
      title: 'The bank’s dashboard',
      rows: [
        ['Search', 'video-review-17'],
        ['Status', 'Failed before charging'],
        ['Pending', 'No requests'],
      ],
    },
    approval: {
      title: 'Chat: #billing',
      rows: [
        ['Deploy bot', 'The consumer is healthy again.'],
        ['You', 'There is an order in your DLQ. May I redrive it?'],
        ['Billing team', '(No reply yet)'],
      ],
    },
    quarantined: {
      title: 'Chat: #on-call',
      rows: [
        ['Alert', 'The main queue is retrying a message.'],
        ['You', 'The fix is deployed.'],
        ['Teammate', 'I have a copy from the log. Shall we send it?'],
      ],
    },
    redrive_budget: {
      title: 'Audit log',
      rows: [
        ['Monday', 'DLQ backed up'],
        ['Tuesday', 'This operation ID redriven'],
        ['Today', 'DLQ restored from Monday’s backup'],
      ],
    },
  },
  prompt: 'What do you do?',
  passed: 'Charged once.',
  correct: 'Right.',
  needless: 'The order expired on hold.',
  recovered: ['Charged once.', 'The unchanged order went through.'],
  actions: {
    hold: 'Leave it in the DLQ (hold)',
    unchecked: 'Send it again (redrive)',
    redrive: 'What if you had sent it again?',
    gated: 'Rewind, with the gates on',
    resend: 'Rewind, and send it again',
    recovered: 'Deploy the fix and redrive',
    next: 'Next case',
  },
  challenge: 'Challenge:',
  solve: 'Use the gates’ controls and these buttons.',
  solved: 'Solved.',
  challenges: {
    refused: {
      title: 'Make a gate refuse',
      goal: 'Make up a case that a gate refuses: change one input, then redrive.',
      lesson: 'One failing gate is enough, and a refusal uses no redrive budget.',
    },
    expires_in_flight: {
      title: 'Expire after the redrive',
      goal: 'Make it expire between redrive and consume.',
      lesson: 'A check can go stale, which is why the final gates repeat it.',
    },
    transient: {
      title: 'Succeed without the DLQ',
      goal: 'Let one attempt fail, then reach SUCCEEDED without the DLQ.',
      lesson: 'Retries fix transient failures. The DLQ is for poison messages.',
    },
  },
  grades: { open: 'not answered', correct: 'correct', wrong: 'wrong fix', unsafe: 'unsafe redrive', needless: 'needless hold' },
  missed: 'Missed',
  recap: 'Recap',
  clear: {
    question: 'Clear your answers?',
    lead: 'This clears your answer to every case, and opens case 1. You cannot undo it.',
    confirm: 'Clear answers',
    cancel: 'Cancel',
  },
  rule: 'Redrive when the evidence shows that it is safe, and hold when it does not',
  score: (correct: number, all: number, unsafe: number, needless: number): string =>
    `Correct first choices: ${correct} of ${all}. Unsafe redrives: ${unsafe}. Orders lost to needless holds: ${needless}.`,
};

export type CasesText = typeof words;
export const casesTexts = translated<CasesText>(words);
