// The text of the drills' questions in English.
import type { QuizTotals } from '../../../core/types/incident.ts';
import { counted } from '../../../ui/text/counted.ts';
import { translated } from '../../../ui/text/language.ts';

export type Labels = [name: string, meaning: string];

export const words = {
  managerRequest: 'Customers are waiting. Just resend whatever is not in the report.',
  finalSetup: (minutes: number) =>
    `You are [#onCall:on call], and orders keep failing into the [#dlq:DLQ]. Stop that within ${minutes} minutes, and then decide what to do with each pile. A message can be redriven only once.`,
  lossCloses: 'An answer that harms a customer, or leaves too many orders unfinished, ends this run.',
  harmCloses: 'An answer that harms a customer ends this run.',
  isPractice: 'This run is practice, and earns no mark.',
  failing: (rate: number) => `${counted(rate, 'more order')} failing each minute`,
  group: (type: string) => `${type}: how they failed`,
  copies: { name: 'Copies', count: (orders: number, copies: number) => `${orders} orders + ${copies} repeated messages` },
  piles: {
    executed: 'done',
    not_executed: 'not done',
    no_row: 'no row',
    cancelled: 'cancelled',
    done_by_support: 'by hand',
    held: 'held',
    later: 'others',
    unlisted: 'not in the report',
    redriven: 'Redrive OK',
  },
  report: {
    open: 'Read the report',
    title: 'What the report covers',
    sorted: 'The report has sorted the orders into piles.',
    coverage: 'The shop calls its providers through two accounts. The report has data only for the blue span.',
  },
  evidence: {
    title: 'The two sources',
    database: ['Our database', 'says whether an order is still wanted. A customer may have cancelled it.'] as Labels,
    report: ['The providers’ report', 'says which calls the bank and the others carried out.'] as Labels,
    needed: 'Get the evidence before you send anything.',
    get: (minutes: number) => `Ask both sources (${minutes} min)`,
    sorted: (piles: number) => `The evidence has split the orders into ${piles} piles.`,
    oneAtATime: 'You decide one pile at a time.',
  },
  failed: {
    title: 'One of the messages that failed again',
    message: 'Message',
    inCurrency: (operation: string, currency: string) => `${operation}, in ${currency}`,
    error: 'Meaning',
    meaning: (currency: string) => `The consumer has no exchange rate for ${currency}. This is a second bug.`,
  },
  questions: {
    cause: 'The team has just [#deploy:deployed] three changes. Which will you [#deployRollback:roll back]?',
    group: (count: number) => `What will you do with these ${count} messages?`,
    lastChance: (minutes: number) => `One more wrong rollback would miss the ${minutes} minutes, and end this run. What now?`,
    secondFailure: (count: number) => `Each message gets only one redrive. What about the other ${count}?`,
  },
  answers: {
    deployFix: (minutes: number) => `None of these: deploy a fix (${minutes} min)`,
    redrive: ['Redrive', 'send them again'] as Labels,
    canary: (count: number): Labels => [`Redrive ${count} first`, 'then the rest, if OK'],
    redriveAll: ['Redrive all', 'send them at once'] as Labels,
    resume: ['Resume', 'skip the saved steps'] as Labels,
    restart: ['Start again', 'do every step'] as Labels,
    archive: ['Archive', 'remove, never send'] as Labels,
    lookUp: (provider: string, minutes: number): Labels => ['Hold and look up', `ask ${provider} (${minutes} min)`],
    hold: ['Hold', 'leave in the DLQ'] as Labels,
    fixFirst: (minutes: number): Labels => ['Fix it first', `then send the rest (${minutes} min)`],
    send_rest: ['Send the rest', 'now, without a fix'] as Labels,
    redrivePart: (notDone: number, done: number) => `Redrive the ${notDone}, archive the ${done}`,
    resumePart: (notDone: number, done: number) => `Resume the ${notDone}, archive the ${done}`,
  },
  next: 'Next',
  toEnding: 'See your result',
  newVariant: 'Try again with a new incident',
  ending: {
    headline: 'Nothing is lost, and nothing ran twice',
    withRest: (count: number) => `Nobody was harmed, and ${counted(count, 'message')} must be handed over`,
    totals: ({ dead_lettered, succeeded, archived, in_dlq }: QuizTotals) =>
      `${dead_lettered} messages reached the DLQ: ${succeeded} redriven + ${archived} archived${in_dlq ? ` + ${in_dlq} held` : ''}.`,
    yours: 'Your run',
    best: 'The right answers',
    minutes: (minutes: number) => `${minutes} min`,
  },
  handover: {
    title: 'Handover note for the next engineer',
    unrecorded: (count: number) => `${count} archived orders were done, but our database shows them as open.`,
    reconcile: 'Update it from the providers’ records.',
    reasons: {
      failed_again: (count: number) => `${count} failed on a second bug, with no redrive left.`,
      expired: (count: number) => `${count} expired.`,
      unknown: (count: number) => `${count} may or may not have run: the lookup was down.`,
      unsent: (count: number) => `${count} on hold, but safe to send.`,
      finished: (count: number) => `${count} on hold, with nothing left to do.`,
    },
    next: {
      failed_again: 'Tell each customer of the delay. With that bug fixed, have the owning team submit each order again.',
      expired: 'Ask those customers whether they still want their orders.',
      unknown: 'Tell those customers that we are checking. Look each one up, and redrive only what was not done.',
      unsent: 'Redrive them: those customers are waiting.',
      finished: 'Archive them. Those customers need nothing.',
    },
  },
};

export type QuizText = typeof words;
export const quizTexts = translated<QuizText>(words);
