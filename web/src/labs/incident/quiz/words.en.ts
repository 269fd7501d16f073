// The text of the drills' questions in English.
import { counted } from '../../../ui/text/counted.ts';
import { translated } from '../../../ui/text/language.ts';

export const words = {
  managerRequest: 'Customers are waiting. Just resend whatever is not in the report.',
  harmCloses: 'An answer that harms a customer ends this run.',
  isPractice: 'This run is practice, and earns no mark.',
  failing: (rate: number) => `${counted(rate, 'more order')} failing each minute`,
  group: (type: string) => `${type}: how they failed`,
  piles: { executed: 'done', not_executed: 'not done', no_row: 'no row' },
  report: {
    open: 'Read the report',
    title: 'What the report covers',
    sorted: 'The report has sorted the orders into piles.',
    coverage: 'The shop calls its providers through two accounts. The report has data only for the blue span.',
  },
  questions: {
    cause: 'The team has just [#deploy:deployed] three changes. Which will you [#deployRollback:roll back]?',
    group: (count: number) => `What will you do with these ${count} messages?`,
    part: 'Which to redrive? The rest is archived.',
  },
  answers: {
    redrive: 'send them again',
    archive: 'remove from the DLQ, never send',
    lookUp: (provider: string, minutes: number) => `ask ${provider} about each (${minutes} min)`,
    donePart: (count: number) => `The ${count} done`,
    undonePart: (count: number) => `The ${count} not done`,
  },
  results: {
    stopped: 'The error has stopped, and new orders succeed.',
    stillInDlq: 'The orders that had failed are still in the DLQ.',
    wrongRollback: (count: number) => `Still failing, and ${counted(count, 'more order')} broke.`,
    undone: 'That rollback is undone. Reread the error.',
    found: (_: string, done: number, notDone: number) => `${done} had been done, and ${notDone} had not.`,
    needless: (minutes: number) => `A needless lookup: it cost ${minutes} minutes.`,
    redriven: (count: number) => `All ${count} succeeded, and none ran twice.`,
    archived: (count: number) => `You archived ${count}, so none runs twice.`,
    parted: (redriven: number, archived: number) => `You redrove ${redriven}, and archived ${archived}.`,
    wouldRepeat: (count: number) => `Redriving them all would have repeated ${count}.`,
    managerWasWrong: (count: number) => `Resending them all, as the manager asked, would have repeated ${count}.`,
  },
  clues: {
    exception: (): string => 'The error names what the deploy changed.',
    no_call: (provider: string) => `They had failed before calling ${provider}, so nothing was done then.`,
    no_reply: (provider: string) => `The call had no reply, so only ${provider} knew what was done.`,
    listed_done: (): string => 'The report lists them as done.',
    listed_not_done: (): string => 'The report lists them as not done.',
    covered: (): string => 'The report covers them, and has no row.',
    after_cutoff: (_: string, cutoff: string) => `The report ends too early, at ${cutoff}.`,
    other_account: (): string => 'The report omits their fallback account.',
    lookup: (): string => 'The lookup had shown what was done.',
  },
  /** By the right answer. */
  advice: {
    start: '',
    roll_back: '',
    redrive: 'Redrive work that is not done, or it is lost.',
    archive: 'Archive work that is done, or it runs twice.',
    look_up: 'Some may be done already, so look them up first.',
    redrive_part: 'Redrive the part that is not done, and archive the rest.',
  },
  lost: (count: number) => `${counted(count, 'order')} lost`,
  complaints: {
    duplicated: (count: number) => `We have ${counted(count, 'complaint')} of an order done twice!`,
    lost: (count: number) => `We have ${counted(count, 'complaint')} of a missing order!`,
  },
  next: 'Next',
  toEnding: 'See your result',
  newVariant: 'Try again with a new incident',
  ending: {
    headline: 'Every order is done, and none twice',
    totals: (succeeded: number, archived: number) => `${succeeded} succeeded, and ${archived} were archived as already done.`,
    yours: 'Your run',
    best: 'The right answers',
    minutes: (minutes: number) => `${minutes} min`,
  },
};

export type QuizText = typeof words;
export const quizTexts = translated<QuizText>(words);
