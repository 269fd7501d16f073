// The triage cases' interface text, in English.
import type { Shape } from '../../ui/text/en.ts';
import { translated } from '../../ui/text/language.ts';

export const words = {
  heading: 'Triage cases: hold or redrive?',
  setup: (core: number) => `You are on call: read the evidence, then decide. Do the first ${core} cases; the rest are extra practice.`,
  reviewed: 'reviewed',
  groups: { core: 'Core cases', more: 'Extra practice' },
  coreFinished: 'That completes the core cases; the rest are optional.',
  onPlatform: {
    setup: (total: number) => `You are on call: read the evidence, then decide. All ${total} cases count toward your score.`,
    coreFinished: (total: number) => `All ${total} cases count toward your score, so continue with the rest.`,
  },
  evidence: 'Evidence',
  assumptions: 'Unless the case says otherwise, the cause is fixed, the redrive is approved, and it would be the first.',
  export: (system: string) => `Export from ${system}`,
  ledger: 'Redrive ledger (operation ID, redrives, last redrive)',
  policy: {
    now: 'Current time',
    ttl: 'Time to live',
    budget: 'Redrive budget',
    supports: 'Consumer supports',
    operation: 'Operation ID field',
  },
  statuses: { hidden: 'Each gate’s result appears after you decide.', passes: 'passes', fails: 'fails', unknown: 'unknown' },
  prompt: 'Would you hold this message or redrive it?',
  stakes: {
    open: 'Only your first answer can earn the completion code.',
    solved: 'You already have this case’s completion code.',
    missed: 'This is practice: you have used your first answer.',
  },
  whichGate: 'Which gate stops this message?',
  wrongGate: (gate: string) => `Incorrect: holding is right, but the ${gate} gate passes.`,
  earned: 'You earned the completion code.',
  notEarned: 'Only a first answer earns the code.',
  codeNote: 'A teacher can verify this code on the Teach page. It records your answer, not who you are.',
  correct: 'Correct.',
  incorrect: 'Incorrect.',
  hold: (gate: string, explanation: string) => `The ${gate} gate holds this message. ${explanation}`,
  redrive: 'All eight gates pass, so this message can be redriven.',
  finished: (correct: number, total: number) => `You have finished, with ${correct} of ${total} correct.`,
  triage: 'Triage your own dead letters',
};

export type CasesText = Shape<typeof words>;
export const casesTexts = translated<CasesText>(words);
