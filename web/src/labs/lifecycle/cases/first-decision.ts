// Case 1 once its message is in the DLQ: asks for the fix, and shows what a wrong one does to a copy of the run.
import { css } from 'lit';
import type { LabScreen } from '../../../core/view.ts';
import { optionButtons } from '../../../ui/decision/options.ts';
import { decisionStyles } from '../../../ui/decision/styles.ts';
import type { CaseStep } from '../case-step.ts';
import { codeOf } from '../code.ts';
import type { PanelContext } from '../context.ts';
import { actionsTaken } from '../guide/advice.ts';
import { entryOf, FIRST_CASE } from '../menu.ts';
import type { LabRun } from '../run.ts';
import { trial } from '../scenario/trial.ts';
import { taskStyles } from '../task-line.ts';
import { movedSince } from './attempt.ts';
import { deadLetter } from './decisions.ts';
import { saveFirstFix } from './progress.ts';
import type { CasesText } from './words.en.ts';

type WrongOption = keyof CasesText['first']['wrong'];

const dockStyles = css`
  ${taskStyles}
  ${decisionStyles}
`;

/** The start and the receives, which every option's link begins with. */
const SHARED_STEPS = 2;

/** The course's message is in the DLQ for the first time, and the learner has not yet tried to get it out. */
function isUndecided({ screen, run, hasCases, isNested }: PanelContext): boolean {
  const isOnlyReceived = screen.path.every(({ at }) => at === 'receive');
  const hasDeployed = actionsTaken(screen).includes('supported');
  return hasCases && !isNested && entryOf(run) === FIRST_CASE && isOnlyReceived && !hasDeployed && screen.holds.length === 0;
}

export class FirstDecision {
  readonly #run: LabRun;
  readonly #tried = new Set<string>();
  /** The latest choice. It is on screen until the run has another result. */
  #latest: { option: string; copy: LabScreen | undefined; count: number } | undefined;

  constructor(run: LabRun) {
    this.#run = run;
  }

  get #shown(): { option: string; copy: LabScreen | undefined } | undefined {
    return this.#latest?.count === this.#run.count ? this.#latest : undefined;
  }

  /** Returns from a copy to the learner's run; undefined while no copy is shown. */
  get closeCopy(): (() => void) | undefined {
    return this.#shown?.copy && (() => this.#run.announce(this.#run.last));
  }

  readonly #choose = (option: string): void => {
    const run = this.#run;
    const open = deadLetter.options[option] ?? '';
    saveFirstFix(option);
    const copy = option === deadLetter.right ? undefined : trial(undefined, (engine) => engine.run({ open }));
    if (copy) {
      this.#tried.add(option);
      run.announce(run.last, movedSince(SHARED_STEPS, copy), copy);
    } else {
      // The fix is two steps of the run: deploying it, and marking the cause as fixed.
      for (const work of ['deploy', 'confirm_fix']) if (run.screen?.guide?.advice === work) run.followGuide();
    }
    this.#latest = { option, copy, count: run.count };
  };

  /** Replaces the advice while the question is open, and names the idea after the right answer. */
  step(context: PanelContext, { first }: CasesText, advised: CaseStep): CaseStep {
    const { option, copy } = this.#shown ?? {};
    if (context.screen.task === 'receive') this.#tried.clear();
    if (!context.showsNext) return advised;
    if (option === deadLetter.right) {
      const { verdict, words } = first.right;
      const needsApproval = context.screen.guide?.advice === 'approve';
      const result = { code: codeOf(context.screen.view.record), verdict, words: needsApproval ? words : '', tone: 'good' } as const;
      return { ...advised, ...(needsApproval && { task: [] }), why: '', result };
    }
    if (!isUndecided(context)) return advised;
    if (context.screen.guide?.advice !== 'deploy') return { ...advised, hidesTakeaway: true };
    const buttons = Object.entries(first.options).map(([id, label]) => ({
      id,
      label,
      result: this.#tried.has(id) ? first.wrong[id as WrongOption].result : undefined,
    }));
    const inputs = optionButtons({ decision: deadLetter, option }, first.question, buttons, this.#choose);
    const asked = {
      task: ['', ...first.setup],
      isStory: true,
      due: first.question,
      hidesTakeaway: true,
      options: { inputs, styles: dockStyles },
    };
    if (!copy) return asked;
    const { verdict, why } = first.wrong[option as WrongOption];
    return { ...asked, task: [], result: { code: '', verdict, words: why, tone: 'held' }, copy };
  }
}
