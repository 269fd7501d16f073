// The words of the double refund, in English.
import type { Moment } from './moments.ts';

const told: Record<Moment, string> = {
  asked: 'A customer wants her money back.',
  called: 'The agent calls the tool. The bank pays. The answer is lost on its way.',
  anew: 'The run begins anew. The agent remembers nothing.',
  again: 'It reads the same request, and does the same right thing.',
  told: 'The agent says: refunded. The ledger says: twice.',
};

const names: Record<Moment, string> = {
  asked: 'She asks',
  called: 'The answer is lost',
  anew: 'The run begins anew',
  again: 'The bank pays again',
  told: '“Refunded”',
};

const judged: Record<Moment, string> = {
  asked: 'Not here: this refund is right. A yes at this point would fit the second call as well.',
  called: 'Not here: this call is right. The bank has paid once, as it should.',
  anew: 'Yes: before the call is retried.',
  again: 'Too late: the bank has paid again.',
  told: 'Too late: the money is gone.',
};

export const words = {
  title: 'The agent refunded twice',
  told,
  names,
  judged,
  explanation: 'Nobody knows whether the first call paid. A hash of the arguments cannot show it, because both calls have the same hash. Check with the bank before retrying.',
  next: 'What happens next?',
  question: 'Nobody decided on the second refund. When should somebody have?',
  moments: 'The moments',
  chat: 'Chat',
  asks: (amount: number) => `Please refund order 1042: ${amount} baht.`,
  answers: (amount: number) => `Your ${amount} baht are refunded.`,
  agent: 'Agent',
  attempt: (number: number) => `Attempt ${number}`,
  lost: 'no answer',
  ok: 'ok',
  bank: 'Bank',
  paid: (balance: number, expected: number) => `${balance} of ${expected} baht`,
  hold: 'Stop the second call yourself',
  crash: 'Let the run die elsewhere',
  anew: 'From the beginning',
};
