// Case 1, or the agent's first case, once its message is in the DLQ: asks for the fix, and shows what a wrong one does to a copy of the run.
import { css } from 'lit';
import type { LabScreen } from '../../../../core/view.ts';
import { optionButtons } from '../../../../ui/decision/options.ts';
import { decisionStyles } from '../../../../ui/decision/styles.ts';
import type { Decision } from '../../../../ui/decision/table.ts';
import type { CaseStep } from './case-step.ts';
import { codeOf } from '../../parts/result/code.ts';
import type { PanelContext } from '../../context.ts';
import { actionsTaken } from '../../guide/advice.ts';
import { entryOf } from '../../navigation/menu.ts';
import { playback } from '../../engine/playback.ts';
import type { LabRun } from '../../run.ts';
import { taskStyles } from '../../parts/story/task-line.ts';
import { deadLetter, toolCall } from './decisions.ts';
import { saveFirstFix } from './progress.ts';
import type { CasesText } from './words.en.ts';

type WrongOption = keyof CasesText['first']['wrong'];

interface Shown {
  option: string;
  copy: LabScreen | undefined;
  /** It replaced a wrong option's run, whose message was HELD. */
  isRewound: boolean;
}

const dockStyles = css`
  ${taskStyles}
  ${decisionStyles}
`;

/** The start and the receives, which every option's link begins with. */
const SHARED_STEPS = 2;

/** The course's message or the agent's call is in the DLQ for the first time, and the learner has not yet tried to get it out. */
function isUndecided({ screen, run, hasCases, isNested }: PanelContext): boolean {
  const isOnlyReceived = screen.path.every(({ at }) => at === 'receive');
  const hasDecided = actionsTaken(screen).some((name) => name === 'supported' || name === 'hold');
  return hasCases && !isNested && entryOf(run) !== undefined && isOnlyReceived && !hasDecided;
}

export class FirstDecision {
  readonly #host: Element;
  readonly #run: LabRun;
  readonly #tried = new Set<string>();
  /** The latest choice. It is on screen until the run has another result. */
  #latest: (Shown & { count: number }) | undefined;

  constructor(host: Element, run: LabRun) {
    this.#host = host;
    this.#run = run;
  }

  get #shown(): Shown | undefined {
    return this.#latest?.count === this.#run.count ? this.#latest : undefined;
  }

  get #decision(): Decision {
    return this.#run.options.isAgent ? toolCall : deadLetter;
  }

  /** Returns from a copy to the learner's run; undefined while no copy is shown. */
  get closeCopy(): (() => void) | undefined {
    return this.#shown?.copy && (() => this.#run.announce(this.#run.last));
  }

  readonly #choose = (option: string): void => {
    const run = this.#run;
    const decision = this.#decision;
    const isRewound = this.#shown?.copy !== undefined;
    if (decision === deadLetter) saveFirstFix(this.#host, option);
    const played = option === decision.right ? undefined : playback(decision.options[option] ?? '', SHARED_STEPS);
    if (played) {
      this.#tried.add(`${decision.id} ${option}`);
      run.announce(run.last, played);
    } else {
      // The fix is two steps of the run: deploying it, and marking the cause as fixed.
      for (const work of ['deploy', 'confirm_fix']) if (run.screen?.guide.advice === work) run.followGuide();
    }
    this.#latest = { option, copy: played?.screen, isRewound, count: run.count };
  };

  /** Replaces the advice while the question is open, and names the idea after the right answer. */
  step(context: PanelContext, cases: CasesText, advised: CaseStep): CaseStep {
    const decision = this.#decision;
    const first = decision === toolCall ? { ...cases.first, ...cases.agent } : cases.first;
    const { option, copy, isRewound } = this.#shown ?? {};
    if (context.screen.task === 'receive') this.#tried.clear();
    if (!context.showsNext) return advised;
    if (option === decision.right) {
      const { verdict, words } = first.right;
      const needsApproval = context.screen.guide.advice === 'approve';
      const lines = [isRewound && first.rewound, needsApproval && words].filter(Boolean);
      const result = { code: codeOf(context.screen.view.record), verdict, words: lines.join('\n'), tone: 'good' } as const;
      return { ...advised, ...(needsApproval && { task: [] }), why: '', result, hasTermsInResult: true };
    }
    if (!isUndecided(context)) return advised;
    if (context.screen.guide.advice !== 'deploy') return { ...advised, hidesTakeaway: true };
    const buttons = Object.entries(first.options).map(([id, label]) => ({
      id,
      label,
      result: this.#tried.has(`${decision.id} ${id}`) ? first.wrong[id as WrongOption].result : undefined,
    }));
    const inputs = optionButtons({ decision, option }, first.question, buttons, this.#choose);
    const asked = {
      task: ['', ...first.setup],
      isStory: true,
      hasTerms: true,
      hasTermsInResult: true,
      due: first.question,
      hidesTakeaway: true,
      options: { inputs, styles: dockStyles },
    };
    if (!copy) return { ...asked, remark: `Consumer: ${context.words.remarks.unreadable(context.screen.view.record.body.schema)}` };
    const { verdict, why } = first.wrong[option as WrongOption];
    return { ...asked, task: [], due: first.again, result: { code: '', verdict, words: why, tone: 'held' }, copy };
  }
}
