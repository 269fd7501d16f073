// A later case as parts: its question, and each outcome after the learner's choice.
import type { Gate } from '../../../../core/view.ts';
import type { Announcement } from '../../../../ui/answer.ts';
import { gateNumber } from '../../../../ui/picture/gate-number.ts';
import type { LabAction } from '../../../../ui/shell/control-bar.ts';
import type { LoadedContext } from '../../context.ts';
import type { Operations } from '../../parts/guided-parts.ts';
import { messageCard } from '../../parts/message-card.ts';
import type { GuidedParts } from '../../parts/parts.ts';
import { codeOf } from '../../parts/result/code.ts';
import { showsForecast } from '../../parts/result/forecast.ts';
import type { Attempt } from './attempt.ts';
import { stepParts } from './case-step.ts';
import { restoredBody } from './cases.ts';
import { exhibit, exhibitDockStyles } from './exhibit.ts';
import { isWrongChoice, nextStage, stageOf } from './stages.ts';
import type { CasesText, CaseWords } from './words.en.ts';

/** The timeout case has the words of an agent's or an author's scenario. */
function wordsOf({ words }: LoadedContext, { case: { name, anchor } }: Attempt, { cases, timeout }: CasesText): CaseWords {
  return anchor ? cases[name] : { ...timeout, hold: words.effectAdvice.happened, harm: words.duplicate.certain };
}

const isTimeout = ({ case: { name } }: Attempt): boolean => name === 'known_effect' || name === 'no_effect';

function exhibitOf({ screen, words }: LoadedContext, attempt: Attempt, cases: CasesText): ReturnType<typeof exhibit> {
  const { name, anchor, links } = attempt.case;
  const { sentBody, stages, viewAtQuestion = screen.view } = attempt;
  const setting = { sentBody, restored: restoredBody(links.evidence), actor: words.diagram.consumer, isAsked: stages.length === 0 };
  return exhibit(anchor ? name : 'timeout', viewAtQuestion, setting, cases);
}

function questionParts(context: LoadedContext, operations: Operations, attempt: Attempt, words: CasesText): GuidedParts {
  const { setup, wait } = wordsOf(context, attempt, words);
  const { card, spoken } = exhibitOf(context, attempt, words);
  const actions = [
    { name: 'hold', label: wait ?? words.actions.hold, isOption: true, run: () => attempt.goTo('hold') },
    { name: 'unchecked', label: words.actions.unchecked, isOption: true, run: () => attempt.goTo('redrive') },
  ];
  const result: Announcement = { code: '', verdict: '', words: '', tone: '' };
  const parts = stepParts(context, operations, { task: ['', ...setup], hasTerms: true, isStory: true, due: words.prompt, result, actions });
  return {
    ...parts,
    story: { ...parts.story, unseen: spoken },
    picture: {
      ...parts.picture,
      isWithheld: true,
      hasNoGates: true,
      isTimeout: isTimeout(attempt),
      caption: context.words.noGates,
      counters: 'hidden',
    },
    message: messageCard(context.screen, context, false),
    question: { kind: 'evidence' },
    exhibit: { card, isNeeded: true },
    styles: exhibitDockStyles,
    // These would get around the decision.
    ...{ gates: undefined, note: undefined, keys: undefined, reference: undefined },
  };
}

function verdictOf({ screen }: LoadedContext, attempt: Attempt, own: CaseWords, words: CasesText): Announcement {
  const stage = stageOf(attempt.stages);
  const { record } = screen.view;
  const say = (tone: Announcement['tone'], verdict = '', sentence = '') => ({ code: '', verdict, words: sentence, tone });
  if (stage === 'recovered') return say('good', ...words.recovered);
  if (stage === 'gated' && own.gated) return { ...say('good', own.gated), code: record.hold ? codeOf(record) : '' };
  if (stage === 'gated') return say('good', words.passed, own.redrive);
  if (stage === attempt.case.correct) return say('good', words.correct, own[stage]);
  return stage === 'hold' ? say('held', words.needless, own.hold) : say('held', own.harm, own.redrive);
}

function captionOf({ screen, words }: LoadedContext, { stages, unchecked }: Attempt, missed: Gate | undefined): string | undefined {
  if (missed) return (screen.gates.every(({ passes }) => passes) ? words.wouldRefuseLater : words.wouldRefuse)(gateNumber[missed]);
  if (unchecked || stageOf(stages) === 'hold') return words.noGates;
  // The learner was told that there are no gates, but a right redrive plays with them.
  return stageOf(stages) === 'redrive' ? words.gatesOn : undefined;
}

function outcomeParts(context: LoadedContext, operations: Operations, attempt: Attempt, words: CasesText, onward: LabAction): GuidedParts {
  const { stages, unchecked } = attempt;
  const { name, anchor, correct } = attempt.case;
  const own = wordsOf(context, attempt, words);
  const isHeld = stageOf(stages) === 'hold';
  const next = nextStage(attempt.case, stages);
  const show = (stage: 'redrive' | 'gated' | 'recovered'): LabAction => ({
    name: `show-${stage}`,
    label: words.actions[stage === 'gated' && isHeld ? 'resend' : stage],
    run: () => attempt.goTo(stage),
  });
  const step = { task: own.takeaway, hasTerms: true, forward: next ? show(next) : onward, hidesTakeaway: next !== undefined };
  if (attempt.isExploring) return stepParts(context, operations, step);
  const parts = stepParts(context, operations, {
    ...step,
    // After an unsafe redrive, the takeaway follows with the gates.
    task: unchecked && next ? [] : step.task,
    isStory: true,
    result: verdictOf(context, attempt, own, words),
    hasTermsInResult: Boolean(anchor),
    actions: isHeld && !next ? [show('redrive')] : [],
  });
  const screen = unchecked ?? context.screen;
  const failing = unchecked && [...context.screen.gates, ...unchecked.gates].find(({ passes }) => !passes)?.gate;
  const missed = context.travel.leg ? undefined : failing;
  const hasNoGates = isHeld || unchecked !== undefined;
  const sendsCopy = name === 'quarantined';
  return {
    ...parts,
    picture: {
      ...{ ...parts.picture, screen, missed, hasNoGates, sendsCopy },
      isTimeout: isTimeout(attempt),
      isHarm: unchecked !== undefined || (isHeld && correct === 'redrive'),
      caption: captionOf(context, attempt, missed),
      counters: sendsCopy ? 'hidden' : 'optional',
    },
    // Gate 4 keeps what was known at the decision.
    gates: { ...parts.gates, screen: { ...screen, effect: context.screen.effect }, inputs: 'readings', isSkipped: hasNoGates, missed },
    message: messageCard(screen, context, showsForecast(context.run)),
    exhibit: { card: exhibitOf(context, attempt, words).card, isNeeded: isWrongChoice(attempt.case, stages) },
    styles: exhibitDockStyles,
    reference: { ...parts.reference, screen, hasHistory: !unchecked },
  };
}

export const attemptParts = (
  context: LoadedContext,
  operations: Operations,
  attempt: Attempt,
  words: CasesText,
  onward: LabAction,
): GuidedParts =>
  attempt.stages.length === 0
    ? questionParts(context, operations, attempt, words)
    : outcomeParts(context, operations, attempt, words, onward);
