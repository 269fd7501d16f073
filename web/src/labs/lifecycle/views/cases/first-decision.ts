// Case 1, or the agent's first case, once its message is in the DLQ: asks for the fix, and shows what a wrong one does to a copy of the run.
import { css } from 'lit';
import type { LabScreen } from '../../../../core/view.ts';
import { optionButtons } from '../../../../ui/decision/options.ts';
import { decisionStyles } from '../../../../ui/decision/styles.ts';
import type { Decision } from '../../../../ui/decision/table.ts';
import type { LoadedContext } from '../../context.ts';
import { playback } from '../../engine/playback.ts';
import { entryOf } from '../../navigation/menu.ts';
import type { Operations } from '../../parts/guided-parts.ts';
import { messageCard } from '../../parts/message-card.ts';
import type { GuidedParts } from '../../parts/parts.ts';
import { codeOf } from '../../parts/result/code.ts';
import { showsForecast } from '../../parts/result/forecast.ts';
import { resultOf } from '../../parts/result/result.ts';
import { taskStyles } from '../../parts/story/styles.ts';
import type { LabRun } from '../../run.ts';
import { type CaseStep, stepParts } from './case-step.ts';
import { deadLetter, toolCall } from './decisions.ts';
import { actionsTaken } from './first-case.ts';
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
function isUndecided({ screen, run }: LoadedContext): boolean {
  const isOnlyReceived = screen.path.every(({ at }) => at === 'receive');
  const hasDecided = actionsTaken(screen).some((name) => name === 'supported' || name === 'hold');
  return entryOf(run) !== undefined && isOnlyReceived && !hasDecided;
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

  /** A run that starts again has no tried option. */
  onResult(): void {
    if (this.#run.screen?.task === 'receive') this.#tried.clear();
  }

  /** Replaces the advice while the question is open, and names the idea after the right answer. */
  parts(context: LoadedContext, operations: Operations, cases: CasesText, advised: CaseStep): GuidedParts {
    const { screen, run } = context;
    const first = this.#decision === toolCall ? { ...cases.first, ...cases.agent } : cases.first;
    const show = (step: CaseStep): GuidedParts => stepParts(context, operations, step);
    if (!showsForecast(run)) return show(advised);
    if (this.#shown?.option === this.#decision.right) {
      const { verdict, words } = first.right;
      const needsApproval = screen.guide.advice === 'approve';
      const lines = [this.#shown.isRewound && first.rewound, needsApproval && words].filter(Boolean);
      const result = { code: codeOf(screen.view.record), verdict, words: lines.join('\n'), tone: 'good' } as const;
      return show({ ...advised, ...(needsApproval && { task: [] }), why: '', result, hasTermsInResult: true });
    }
    if (!isUndecided(context)) return show(advised);
    return screen.guide.advice === 'deploy' ? this.#question(context, operations, first) : show({ ...advised, hidesTakeaway: true });
  }

  #question(context: LoadedContext, operations: Operations, first: CasesText['first']): GuidedParts {
    const { run, text, words } = context;
    const decision = this.#decision;
    const { option, copy } = this.#shown ?? {};
    const screen = copy ?? context.screen;
    const wrong = copy && first.wrong[option as WrongOption];
    const asked: CaseStep = wrong
      ? { task: [], due: first.again, result: { code: '', verdict: wrong.verdict, words: wrong.why, tone: 'held' } }
      : { task: ['', ...first.setup], due: first.question, result: resultOf(run.last, screen, undefined, text, words) };
    const parts = stepParts(context, operations, { ...asked, isStory: true, hasTerms: true, hasTermsInResult: true, hidesTakeaway: true });
    const buttons = Object.entries(first.options).map(([id, label]) => ({
      id,
      label,
      result: this.#tried.has(`${decision.id} ${id}`) ? first.wrong[id as WrongOption].result : undefined,
    }));
    const options = optionButtons({ decision, option }, first.question, buttons, this.#choose);
    const remark = `Consumer: ${words.remarks.unreadable(screen.view.record.body.schema)}`;
    // The picture shows a wrong option's run, while the link, polls and events keep the learner's.
    return {
      ...parts,
      story: copy ? parts.story : { ...parts.story, unseen: remark },
      picture: { ...parts.picture, screen },
      gates: { ...parts.gates, screen, inputs: 'readings' },
      note: copy ? undefined : parts.note,
      message: messageCard(screen, context, true),
      // The model may have written another call.
      question: { kind: 'options', options, isAboutMessage: !copy || (run.options.isAgent && copy.candidate_fields !== null) },
      styles: dockStyles,
    };
  }
}
