// The questions that a learner answers in their own words, and their model answers, in English.
import type { Shape } from '../../../ui/text/en.ts';
import { translated } from '../../../ui/text/language.ts';

export const words = {
  title: 'In your own words',
  notGraded: 'not graded',
  compare: 'Compare with a model answer',
  copy: 'Copy my answer',
  copied: 'Copied.',
  notCopied: 'Copying is blocked. Select the text and copy it manually.',
  exercises: {
    'last-tick': {
      question: 'Why must a redrive not restart the message’s age?',
      answer:
        'The age says how old the customer’s request is, and sending it again does not make it any newer. If each redrive restarted the age, an expired request could still be processed.',
    },
    'hold-note': {
      question: 'Write the note for the next engineer: why is the message held, and what must they check, and where?',
      answer:
        'Hold video-review-17: unknown_effect. Its last payment call timed out, so the customer may have been charged. Look up this operation ID at the payment provider. The message has expired (age 14, TTL 12), so ask the customer too. If it was charged, finish the order by hand if it is still wanted, and otherwise refund it. If it was not charged, the customer must send a new request. Do not redrive it.',
    },
  },
};

export type OwnWordsText = Shape<typeof words>;
export const ownWordsTexts = translated<OwnWordsText>(words);
