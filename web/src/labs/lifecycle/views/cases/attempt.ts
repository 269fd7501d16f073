// One attempt at a case: the learner reads the evidence, holds or redrives, and sees the outcome without and with the gates.
import type { LabScreen, View } from '../../../../core/view.ts';
import type { Announcement } from '../../../../ui/answer.ts';
import type { LabAction } from '../../../../ui/shell/control-bar.ts';
import type { CaseStep } from './case-step.ts';
import { codeOf } from '../../parts/result/code.ts';
import type { PanelContext } from '../../context.ts';
import { withOptions } from '../../engine/link-options.ts';
import { playback } from '../../engine/playback.ts';
import type { LabRun } from '../../run.ts';
import { type Case, restoredBody, type Stage } from './cases.ts';
import { exhibit, exhibitDockStyles } from './exhibit.ts';
import type { Choice } from './progress.ts';
import type { CasesText, CaseWords } from './words.en.ts';

/** The timeout case in the words of an agent's or an author's scenario. */
const timeoutWords = ({ words }: PanelContext, { timeout }: CasesText): CaseWords => ({
  ...timeout,
  hold: words.effectAdvice.happened,
  harm: words.duplicate.certain,
});

export class Attempt {
  readonly case: Case;
  readonly #run: LabRun;
  readonly #onChoice: (choice: Choice) => void;
  readonly #evidenceSteps: number;
  /** The facts when the question was asked, which the document keeps. */
  readonly #viewAtQuestion: View | undefined;
  /** The stages after the evidence. */
  #stages: Stage[] = [];
  #unchecked: LabScreen | undefined;
  /** The run's count of results when the current stage was shown. */
  #shownAt = 0;

  constructor(opened: Case, run: LabRun, onChoice: (choice: Choice) => void) {
    this.case = opened;
    this.#run = run;
    this.#onChoice = onChoice;
    this.#show([]);
    this.#evidenceSteps = run.screen?.moments.length ?? 0;
    this.#viewAtQuestion = run.screen?.view;
  }

  /** Whether the learner has operated the lab since the current stage was shown. */
  get isExploring(): boolean {
    return this.#run.count !== this.#shownAt;
  }

  /** Returns to the previous stage; undefined at the evidence. */
  get undo(): (() => void) | undefined {
    return this.#stages.length > 0 ? () => this.#show(this.#stages.slice(0, -1)) : undefined;
  }

  get #stage(): Stage {
    return this.#stages.at(-1) ?? 'evidence';
  }

  restart(): void {
    this.#show([]);
  }

  #show(stages: Stage[]): void {
    const { links, anchor, address, correct } = this.case;
    const run = this.#run;
    this.#stages = stages;
    // A right redrive runs with the gates on.
    const stage = this.#stage === 'redrive' && correct === 'redrive' ? 'gated' : this.#stage;
    const link = links[stage] ?? links.evidence;
    const played = stage === 'evidence' ? undefined : playback(withOptions(link, run.options), this.#evidenceSteps);
    // The unchecked redrive is only played, so that the learner's lab never has a gate off.
    this.#unchecked = stage === 'redrive' ? played?.screen : undefined;
    run.present(stage === 'redrive' ? links.evidence : link, anchor ?? (stage === 'evidence' ? address : undefined));
    if (played) run.announce('start', played);
    this.#shownAt = run.count;
  }

  /** Undefined once the case is finished. */
  get #nextStage(): 'redrive' | 'gated' | 'recovered' | undefined {
    const { correct, afterHold, links } = this.case;
    const stage = this.#stage;
    if (stage === 'hold' || stage === 'redrive') return stage === correct ? afterHold : 'gated';
    return stage === 'gated' && links.recovered ? 'recovered' : undefined;
  }

  #result({ screen }: PanelContext, own: CaseWords, words: CasesText): Announcement {
    const stage = this.#stage;
    const { record } = screen.view;
    const say = (tone: Announcement['tone'], verdict = '', sentence = '') => ({ code: '', verdict, words: sentence, tone });
    if (stage === 'evidence') return say('');
    if (stage === 'recovered') return say('good', ...words.recovered);
    if (stage === 'gated' && own.gated) return { ...say('good', own.gated), code: record.hold ? codeOf(record) : '' };
    if (stage === 'gated') return say('good', words.passed, own.redrive);
    if (stage === this.case.correct) return say('good', words.correct, own[stage]);
    return stage === 'hold' ? say('held', words.needless, own.hold) : say('held', own.harm, own.redrive);
  }

  /** `sentBody` is the body that the producer sent. */
  step(context: PanelContext, words: CasesText, onward: LabAction, sentBody: string): CaseStep {
    const { name, anchor, links } = this.case;
    const { screen } = context;
    const isTimeout = name === 'known_effect' || name === 'no_effect';
    const own = anchor ? words.cases[name] : timeoutWords(context, words);
    const result = this.#result(context, own, words);
    const to = (stage: Stage) => () => {
      if (stage === 'hold' || stage === 'redrive') this.#onChoice(stage);
      this.#show([...this.#stages, stage]);
    };
    const isAsked = this.#stage === 'evidence';
    const setting = { sentBody, restored: restoredBody(links.evidence), actor: context.words.diagram.consumer, isAsked };
    const { card, spoken } = exhibit(anchor ? name : 'timeout', this.#viewAtQuestion ?? screen.view, setting, words);
    const isWrongChoice = this.#stages.length === 1 && this.#stage !== this.case.correct;
    const shownExhibit = { card, dockStyles: exhibitDockStyles, isNeeded: isAsked || isWrongChoice };
    if (isAsked) {
      return {
        task: ['', ...own.setup],
        isStory: true,
        hasTerms: true,
        hasNoGates: true,
        isTimeout,
        result,
        evidence: spoken,
        exhibit: shownExhibit,
        due: words.prompt,
        hidesTakeaway: true,
        actions: [
          { name: 'hold', label: own.wait ?? words.actions.hold, isOption: true, run: to('hold') },
          { name: 'unchecked', label: words.actions.unchecked, isOption: true, run: to('redrive') },
        ],
      };
    }
    const action = (stage: 'redrive' | 'gated' | 'recovered') => ({
      name: `show-${stage}`,
      label: words.actions[stage === 'gated' && this.#stage === 'hold' ? 'resend' : stage],
      run: to(stage),
    });
    const next = this.#nextStage;
    const step = { task: own.takeaway, hasTerms: true, forward: next ? action(next) : onward, hidesTakeaway: next !== undefined };
    if (this.isExploring) return step;
    const unchecked = this.#unchecked;
    const gate = unchecked && [...screen.gates, ...unchecked.gates].find(({ passes }) => !passes)?.gate;
    // After an unsafe redrive, the takeaway follows with the gates.
    const task = unchecked && next ? [] : step.task;
    const isHeld = this.#stage === 'hold';
    const isHarm = unchecked !== undefined || (isHeld && this.case.correct === 'redrive');
    const shown = { isStory: true, hasReadings: true, hasNoGates: isHeld || unchecked !== undefined, isTimeout, isHarm, unchecked, gate };
    const played = { checksChoice: this.#stage === 'redrive', sendsCopy: name === 'quarantined' };
    return {
      ...step,
      ...shown,
      ...played,
      exhibit: shownExhibit,
      task,
      result,
      hasTermsInResult: Boolean(anchor),
      actions: isHeld && !next ? [action('redrive')] : [],
    };
  }
}
