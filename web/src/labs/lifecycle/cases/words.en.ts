// The text of the cases' decisions, the recap and the challenges, in English.
import { translated } from '../../../ui/text/language.ts';
import type { CaseName } from './cases.ts';

/** `times` says how often the customer was charged. */
type Outcome = (times: string) => string;

export interface CaseWords {
  setup: string;
  hold: Outcome;
  redrive: Outcome;
  /** The same redrive with the gate on; absent where redriving is correct. */
  gated?: Outcome;
  takeaway: [topic: string, rule: string];
}

const cases: Record<CaseName, CaseWords & { title: string }> = {
  known_effect: {
    title: 'A payment timed out',
    setup:
      'This time the order is in the DLQ after an outage at the payment provider. The provider is back up, the redrive is approved, and the customer is waiting.',
    hold: () => 'You asked the provider: the payment went through, and only the response was lost.',
    redrive: (times) => `The customer was charged ${times}. The call that timed out had gone through; only its response was lost.`,
    gated: () => 'Gate 4 refuses, so there is no double charge. Next, ask the provider whether this operation ID was charged.',
    takeaway: [
      'Gate 4, Known effect:',
      'a timeout hides what the call did (its side effect). If that is unknown, hold and check. If it happened, do not redrive.',
    ],
  },
  remediation: {
    title: 'The ticket says “fixed”',
    setup: 'The schema fix is merged and the ticket is closed. The redrive is approved.',
    hold: () => 'The fix was merged but never deployed. The redrive budget is still unused.',
    redrive: () => 'The fix was never deployed. The message failed again and used up its redrive budget.',
    gated: () => 'Gate 3 refuses, and the redrive budget stays unused.',
    takeaway: [
      'Gate 3, Remediation:',
      'a poison message fails the same way every time. Redrive only when the running consumer can process it.',
    ],
  },
  no_effect: {
    title: 'Another timeout',
    setup: 'This payment call timed out too. This time a teammate has looked up its operation ID at the provider. The redrive is approved.',
    hold: () => 'There was nothing left to check.',
    redrive: (times) => `The earlier attempts had no side effect, so the customer was charged ${times}.`,
    takeaway: [
      'Ruled out:',
      'once the downstream system confirms that there was no side effect, gate 4 passes. Holding any longer only delays the customer.',
    ],
  },
  approval: {
    title: 'Another team’s queue',
    setup:
      'You find this message in the billing team’s DLQ. Their consumer is healthy again. You asked in their channel and have no reply yet.',
    hold: () => 'Billing replies that the customer is disputing this order. The decision is theirs.',
    redrive: () => 'You charged for an order that billing knew was in dispute, and nobody had authorized it.',
    gated: () => 'Gate 2 refuses until someone who owns the queue approves the redrive.',
    takeaway: [
      'Gate 2, Approval:',
      'a redrive changes production data. Someone who knows the context must authorize it and be accountable.',
    ],
  },
  quarantined: {
    title: 'An alert fires',
    setup:
      'A message is failing, and the consumer has just been fixed. A teammate suggests redriving a copy from the log. Check where the original is.',
    hold: (times) => `You sent no copy. The queue retried the original by itself, and the customer was charged ${times}.`,
    redrive: (times) => `Your copy succeeded, and so did the queue’s retry of the original. The customer was charged ${times}.`,
    gated: (times) => `Gate 1 refuses the copy. The queue still retries the original, so the customer is charged ${times}.`,
    takeaway: [
      'Gate 1, Quarantined:',
      'redrive only from the DLQ. While the queue is still retrying a message, a redrive creates a duplicate.',
    ],
  },
  age: {
    title: 'After the weekend',
    setup:
      'This order waited for a fix all weekend. It is valid while its age is below its time to live (TTL). The lab measures time in ticks.',
    hold: () => 'The order has expired. Ask the customer whether they still want it.',
    redrive: () => 'The order had expired. The customer paid for something that they no longer need.',
    gated: () => 'Gate 5 refuses because the age has reached the TTL. The customer is not charged.',
    takeaway: [
      'Gate 5, Age:',
      'a request can go stale. Count its age from creation, not from the redrive. Some messages, such as accounting entries, must never expire.',
    ],
  },
  identity: {
    title: 'Exported and imported',
    setup: 'A script exported the DLQ and imported it again. The consumer is fixed, and the redrive is approved.',
    hold: () => 'The script replaced the operation ID. Restore the original before you redrive.',
    redrive: () => 'The charge was recorded under another ID. The original order still looks unpaid and could be charged again.',
    gated: () => 'Gate 6 refuses because the operation ID differs from the original.',
    takeaway: [
      'Gate 6, Identity:',
      'the operation ID is the idempotency key. If it changes, downstream systems cannot detect a duplicate.',
    ],
  },
  near_expiry: {
    title: 'A slow fix',
    setup: 'The fix took a long time, and this is the oldest message in the DLQ. The consumer is idle and would process it immediately.',
    hold: () => 'There had been enough time to process it.',
    redrive: (times) => `The order was processed within its TTL, and the customer was charged ${times}.`,
    takeaway: [
      'Holding has a cost:',
      'an old message is still valid until it reaches its TTL. The clock keeps running during a hold, so every hold needs an owner and a deadline.',
    ],
  },
  body: {
    title: 'Opened in an editor',
    setup:
      'This message orders a video review. A teammate opened it while debugging. The consumer is now fixed, and the redrive is approved.',
    hold: () => 'One character of the video ID was changed, so this would review the wrong video.',
    redrive: () => 'One character of the video ID had changed. The customer paid for a review of the wrong video.',
    gated: () => 'Gate 7 refuses because the body’s hash, a fingerprint of its content, differs from the original.',
    takeaway: ['Gate 7, Body:', 'an edited body is a different request. Fix the consumer, or have the producer send a new message.'],
  },
  same_hash: {
    title: 'Restored from a log',
    setup: 'A damaged body was restored from the producer’s log. Its JSON keys are now in a different order. Canonical JSON sorts them.',
    hold: () => 'The hashes matched all along.',
    redrive: (times) => `The hashes match, so it is the same request. The customer was charged ${times}.`,
    takeaway: ['Same content:', 'the hash is computed from canonical JSON. Key order and spacing do not change it; a changed value does.'],
  },
  redrive_budget: {
    title: 'Back in the DLQ',
    setup: 'The DLQ was restored from a backup, and this message looks familiar. Its side-effect check dates from before the backup.',
    hold: () => 'This message was already redriven and processed. The backup brought it back.',
    redrive: (times) => `It had already been redriven and processed. The customer was charged ${times}.`,
    gated: (times) => `Gate 8 refuses because the budget is used up. The customer is charged only ${times}.`,
    takeaway: [
      'Gate 8, Redrive budget:',
      'unlimited redrives are just a slower retry loop. The budget limits the damage when other evidence is wrong.',
    ],
  },
  final: {
    title: 'A busy consumer',
    setup: 'The fix is deployed, nothing was charged, and the redrive is approved. The consumer is working through a backlog.',
    hold: () => 'All eight gates pass now, but the message would expire while it waits for the consumer.',
    redrive: () => 'The order was valid when you sent it, but expired in the backlog. The customer was charged anyway.',
    gated: () => 'The redrive passes, and then the final Age gate refuses at consume. The customer is not charged.',
    takeaway: [
      'Final gates:',
      'inputs can change between check and use. The consumer checks side effect, age, identity, body and schema again. That narrows the gap, but cannot close it.',
    ],
  },
};

export const words = {
  cases,
  first: {
    question: 'The consumer, the program that handles orders, reads only v1. This order is v2. How do you get the same order through?',
    options: { resend: 'Retry, in case it passes', deploy: 'Add v2 to the consumer', rewrite: 'Rewrite the message as v1' },
    right: { verdict: 'Right: that is remediation.', words: 'A redrive must now pass eight checks (gates).' },
    wrong: {
      resend: {
        verdict: 'It failed again.',
        why: 'That cures an outage, but a poison message fails every time.',
        result: 'DLQ again',
        harm: (used: string): string => `Back in the DLQ. Redrives used: ${used}`,
      },
      rewrite: {
        verdict: 'Refused.',
        why: 'An edited body is no longer the order that the customer placed.',
        result: 'Refused',
        harm: (): string => 'Not sent: the body was changed (gate 7)',
      },
    },
    copy: 'If you did that:',
    notShared: 'The link opens the question, not the trial on a copy.',
  },
  firstTakeaway: [
    'Normal recovery:',
    'fix the cause, get an approval, then redrive once. Brokers do not run the gates; your redrive tool and consumer must.',
  ],
  timeout: {
    setup: 'This time the last attempt timed out. The downstream system is back up, and the redrive is approved.',
    refused: 'The redrive is refused.',
  },
  groups: { more: 'More cases', challenges: 'Challenges' },
  evidence: 'Evidence',
  gatesHidden: 'The gates return once you have decided.',
  exhibits: {
    sent: 'From the sender (producer)',
    now: 'In the DLQ now',
    identity: 'Operation ID',
    body: 'Message body, as canonical JSON',
    age: {
      title: 'DLQ dashboard',
      label: 'Message age',
      limit: 'Time to live (TTL)',
      ticks: (count: number): string => `${count} ticks`,
      consumer: 'Consumer',
      idle: 'Idle: it would process the message now',
      busy: 'Backlog: it would reach the message at the next tick',
    },
    log: (attempt: number, request: string): { title: string; rows: string[][] } => ({
      title: 'Consumer log',
      rows: [
        [`Attempt ${attempt}`, `${request}: request sent`],
        [`Attempt ${attempt}`, 'ERROR timeout: no response'],
        ['Queue', 'failed; moved to the DLQ'],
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
      title: 'Payment provider’s dashboard',
      rows: [
        ['Search', 'This message’s operation ID'],
        ['Status', 'Rejected, not charged'],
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
  prompt: 'Is this message safe to redrive?',
  noGates: 'A broker (queue server) runs no gates.',
  avoided: 'This is what you avoided.',
  passed: 'Every gate passed.',
  correct: 'Correct.',
  unsafe: 'Unsafe redrive.',
  needless: (age: number): string => `Needless hold. It was safe to redrive, but it stayed in the DLQ and expired at ${age} ticks.`,
  recovered: (times: string): string => `The unchanged message was processed, and the customer was charged ${times}.`,
  actions: {
    hold: 'Hold',
    unchecked: 'Redrive',
    redrive: 'What if you had redriven?',
    gated: 'Try again with the gates',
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
  grades: { open: 'not answered', correct: 'correct', unsafe: 'unsafe redrive', needless: 'needless hold' },
  recap: 'Recap',
  rule: 'Redrive when the evidence shows that it is safe, and hold when it does not',
  score: (correct: number, all: number, unsafe: number, needless: number): string =>
    `Correct first choices: ${correct} of ${all}. Unsafe redrives: ${unsafe}. Orders lost to needless holds: ${needless}.`,
};

export type CasesText = typeof words;
export const casesTexts = translated<CasesText>(words);
