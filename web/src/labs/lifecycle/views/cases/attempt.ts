// One attempt at a case: the learner reads the evidence, holds or redrives, and sees the outcome without and with the gates.
import type { LabScreen, View } from '../../../../core/view.ts';
import { withOptions } from '../../engine/link-options.ts';
import { playback } from '../../engine/playback.ts';
import type { LabRun } from '../../run.ts';
import type { Case, Stage } from './cases.ts';
import type { Choice } from './progress.ts';
import { playedStage, type Stages } from './stages.ts';

export class Attempt {
  readonly case: Case;
  /** The facts when the question was asked, which the exhibit keeps. */
  readonly viewAtQuestion: View | undefined;
  /** The body that the producer sent. */
  readonly sentBody: string;
  stages: Stages = [];
  /** The outcome of a redrive without checks. It is only played, so that the learner's run never has a gate off. */
  unchecked: LabScreen | undefined;
  readonly #run: LabRun;
  readonly #onChoice: (choice: Choice) => void;
  readonly #evidenceSteps: number;
  /** The run's count of results when the current stage was shown. */
  #shownAt = 0;

  constructor(opened: Case, sentBody: string, run: LabRun, onChoice: (choice: Choice) => void) {
    this.sentBody = sentBody;
    this.case = opened;
    this.#run = run;
    this.#onChoice = onChoice;
    this.#show([]);
    this.#evidenceSteps = run.screen?.moments.length ?? 0;
    this.viewAtQuestion = run.screen?.view;
  }

  /** Whether the learner has operated the lab since the current stage was shown. */
  get isExploring(): boolean {
    return this.#run.count !== this.#shownAt;
  }

  /** Returns to the previous stage; undefined at the evidence. */
  get undo(): (() => void) | undefined {
    return this.stages.length > 0 ? () => this.#show(this.stages.slice(0, -1)) : undefined;
  }

  goTo(stage: Stage): void {
    if (stage === 'hold' || stage === 'redrive') this.#onChoice(stage);
    this.#show([...this.stages, stage]);
  }

  restart(): void {
    this.#show([]);
  }

  #show(stages: Stages): void {
    const { links, anchor, address } = this.case;
    const run = this.#run;
    const stage = playedStage(this.case, stages);
    const link = links[stage] ?? links.evidence;
    const played = stage === 'evidence' ? undefined : playback(withOptions(link, run.options), this.#evidenceSteps);
    this.stages = stages;
    this.unchecked = stage === 'redrive' ? played?.screen : undefined;
    run.present(stage === 'redrive' ? links.evidence : link, anchor ?? (stage === 'evidence' ? address : undefined));
    if (played) run.announce('start', played);
    this.#shownAt = run.count;
  }
}
