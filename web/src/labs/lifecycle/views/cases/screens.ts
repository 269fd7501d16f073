// The screens of the cases: case 1 and its question, a later case, the recap and the challenges.

import type { NextPage } from '../../../../ui/lab.ts';
import type { LabAction } from '../../../../ui/shell/control-bar.ts';
import type { LoadedContext } from '../../context.ts';
import { NOTE_IN_PICTURE } from '../../focus.ts';
import { challengeAt, RECAP } from '../../navigation/entries.ts';
import { FIRST_CASE } from '../../navigation/menu.ts';
import type { Navigator } from '../../navigation/navigator.ts';
import { type Commands, cautiousCommands } from '../../parts/controls/commands.ts';
import { type Operations, startAgain } from '../../parts/guided-parts.ts';
import type { GuidedParts } from '../../parts/parts.ts';
import type { ScenarioForm } from '../../scenario/form.ts';
import { attemptParts } from './attempt-parts.ts';
import { type CaseStep, stepParts } from './case-step.ts';
import { clearDialog } from './clear-dialog.ts';
import { firstCaseStep } from './first-case.ts';
import type { FirstDecision } from './first-decision.ts';
import { recap, score } from './recap.ts';
import type { CasesText } from './words.en.ts';

export interface Cases {
  navigator: Navigator;
  firstDecision: FirstDecision;
  form: ScenarioForm;
  words: CasesText;
  /** What follows the recap. */
  nextPage: NextPage | undefined;
  share(): void;
}

function caseCommands(context: LoadedContext, { navigator, firstDecision }: Cases): Commands {
  const { run, screen, focus } = context;
  const { attempt, caseName } = navigator;
  const commands = cautiousCommands(context, navigator.reset);
  const back = firstDecision.closeCopy ?? (attempt && !attempt.isExploring ? attempt.undo : commands.back);
  // A case goes on above a note that is not in the picture, and scrolling to that would hide the diagram.
  const hold = (): void => {
    run.hold();
    focus.on(NOTE_IN_PICTURE, '.task');
  };
  return { ...commands, back, ...(caseName && screen.can_hold && { hold }) };
}

function recapParts(
  context: LoadedContext,
  operations: Operations,
  { navigator, words, nextPage }: Cases,
  forward: LabAction,
): GuidedParts {
  const { answers } = navigator;
  const open = (anchor: string): void => {
    navigator.visit(anchor);
    context.focus.onTask();
  };
  const clear = (): void => {
    answers.clear();
    navigator.open(FIRST_CASE);
    context.focus.onTask();
  };
  const parts = stepParts(context, operations, { result: { code: '', words: score(answers.all, words), tone: '' }, forward, actions: [] });
  return {
    ...parts,
    story: { ...parts.story, outlook: nextPage?.outlook },
    recap: [recap(answers.all, words, open), clearDialog(words, clear)],
    ...{ gates: undefined, note: undefined, message: undefined, keys: undefined, reference: undefined },
  };
}

function challengeStep(
  context: LoadedContext,
  commands: Commands,
  name: keyof CasesText['challenges'],
  words: CasesText,
  onward: () => LabAction,
): CaseStep {
  const { screen } = context;
  const { goal, lesson } = words.challenges[name];
  if (screen.solved === name) return { task: [words.solved, lesson], forward: onward(), actions: [] };
  return {
    task: [words.challenge, goal],
    ...(screen.forecasts.length > 0 ? { due: words.solve } : { forward: startAgain(context, commands) }),
  };
}

export function caseScreen(context: LoadedContext, cases: Cases): GuidedParts {
  const { navigator, firstDecision, form, words, share } = cases;
  const { attempt, current } = navigator;
  const commands = caseCommands(context, cases);
  const operations = { commands, share };
  const onward = (): LabAction => navigator.onward(context);
  const challenge = challengeAt(current);
  if (attempt) return attemptParts(context, operations, attempt, words, onward());
  if (current === RECAP) return recapParts(context, operations, cases, onward());
  if (challenge) return stepParts(context, operations, challengeStep(context, commands, challenge.name, words, onward));
  return firstDecision.parts(context, operations, words, form.missingSchema(context) ?? firstCaseStep(context, commands, onward));
}
