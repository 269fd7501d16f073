// The guide's text after its first step, and the takeaway, in English. A step is a title and an instruction.
import type { Shape } from '../../../ui/text/en.ts';
import { translated } from '../../../ui/text/language.ts';

export const words = {
  steps: {
    deploy: ['Fix the cause.', 'Gate 3 needs a consumer that reads this schema.'],
    confirm_fix: ['Confirm the fix.', 'The new consumer passes your test, so mark gate 3 as fixed.'],
    approve: ['Get an approval.', 'Gate 2 needs the owner to agree.'],
    redrive: ['It is fixed and approved.', 'Now send it back through the [#gate:gates]: that is a [#redrive:redrive].'],
    consume: ['It is sent, but not processed yet.', '[#gate:Gates] 3 to 7 check it again before the [#consumer:consumer] takes it.'],
    done: ['Charged once.', 'You fixed the consumer, and left the order as it was.'],
    duplicated: ['Processed, but not safely.', 'An earlier charge was not ruled out. The next case shows what to do instead.'],
    noSchema: ['This message has no "schema_version".', 'The lab’s consumer needs that field. Add it to the scenario, and start again.'],
    holding: ['You chose not to redrive.', 'The message stays in the DLQ, and nothing rules out a later redrive.'],
    receiveRefused: ['This message has changed.', 'Every receive checks gates 6 and 7, so it will be refused before the consumer sees it.'],
    receiveSucceeds: ['The cause is already fixed.', 'This schema is supported now, so the next attempt succeeds without the DLQ.'],
    rewind: [
      'Refused until your part is done.',
      'No fact rules this message out. Go back, and finish any fix or approval that is missing.',
    ],
    notInDlq: ['Refused: it was not waiting for a redrive.', 'Go back to where it was before any refusal.'],
    different_case: [
      'The refusal was correct.',
      'By changing a fact you made a different case, which you can explore. In production the fact stays, and you write the hold note.',
    ],
    stop: [
      'Stop: a receive could charge twice.',
      'Gate 4 guards only redrives. An ordinary delivery needs an idempotent consumer (chapter 2), and this one is not.',
    ],
  },
  /** After case 1. */
  closing: ['In real life, check SUCCEEDED against the bank’s records.', 'A real queue has no [#gate:gates] until you build them.'],
  /** The reason goes between the title and the instruction. */
  blocked: {
    hold: ['Do not redrive.'],
    keep_holding: ['Holding is right.', 'The note records why.'],
    write_note: ['The refusal is correct.', 'Write the hold note.'],
    consume: ['It is no longer safe.', 'Press Consume, and the final gates refuse it.'],
  },
  reasons: {
    unknown: 'Only the bank knows if it charged (gate 4), so ask it about this operation ID.',
    happened: 'The customer was already charged (gate 4), and no fix or approval undoes that.',
    gates: {
      remediation: 'The body has no valid "schema_version", so no consumer can read it (gate 3).',
      age: 'The message has expired (gate 5), and no fix or approval changes its age.',
      identity: 'The operation ID changed (gate 6), so this is no longer the original operation.',
      body: 'The body differs from the original (gate 7), so this is no longer what was requested.',
      redrive_budget: 'The redrive budget is used up (gate 8), and no fix or approval restores it.',
    },
  },
  order: {
    fixFirst: 'Approval (gate 2) comes after the fix.',
    factFirst: (gate: number) => `Gate ${gate} would refuse first, but passing it would not help.`,
  },
  actions: {
    deploy: (schema: string) => `Deploy v${schema}`,
    addSchema: 'Add the field',
    confirmFix: 'Confirm fix',
    approve: 'Approve',
  },
  takeaway: {
    summary:
      'A dead-letter queue stops a poison message from retrying forever. To redrive it, fix the cause, then get an approval. If a side effect happened or is unknown, or the message has expired or changed, hold it and write down why. Brokers do not run these gates: your redrive tool and consumer must.',
    systems: {
      SQS: 'A redrive policy moves a message to the DLQ after maxReceiveCount receives. StartMessageMoveTask sends every message back, so move held ones to another queue first.',
      RabbitMQ:
        'A quorum queue sends a message that exceeds delivery-limit to its dead-letter exchange. Without that exchange, the message is deleted.',
      Kafka:
        'A consumer group has no built-in DLQ. Your consumer, or a Kafka Connect sink, writes the failed message to a dead-letter topic.',
      'Kafka Streams': 'Since 4.2, exception handlers can write to a DLQ topic (KIP-1034).',
      'Kafka share groups':
        'Since 4.4, rejected records and those over the delivery limit can go to a DLQ topic (KIP-1191). The DLQ gets no body unless errors.deadletterqueue.copy.record.enable is true.',
    },
  },
};

export type GuideWords = Shape<typeof words>;
export const guideWords = translated<GuideWords>(words);
