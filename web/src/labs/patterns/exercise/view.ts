// A messaging pattern inside an exercise: reproduce a failure by hand, and then choose a design.
import { html, nothing, type TemplateResult } from 'lit';
import { isRefused } from '../../core/refused.ts';
import { dock, dockOutlet } from '../../ui/shell/dock.ts';
import { keepInView } from '../../ui/shell/stop-layout.ts';
import type { StopLab } from '../../ui/stop/stop-lab.ts';
import type { PatternsEngine } from './client.ts';
import { stepControls } from './controls.ts';
import type { ExercisePhase } from './exercise-phase.ts';
import { preventionOf } from './fault-runs.ts';
import { commitCost, design, guarantees, program, storageCost } from './panels.ts';
import { PatternsRun } from './patterns-run.ts';
import { result } from './result.ts';
import { counterexampleOf, endOf, type Run } from './run.ts';

export class PatternsExercise extends PatternsRun {
  readonly #phase: () => ExercisePhase | undefined;

  constructor(lab: StopLab, phase: () => ExercisePhase | undefined) {
    super(lab);
    this.#phase = phase;
  }

  /** A checked design is shown failing, or else stopping a duplicate. */
  #runAt(engine: PatternsEngine, link: string): Run {
    const run = engine.open(link);
    const evidence = this.#phase() === 'checked' && (counterexampleOf(endOf(run)) ?? preventionOf(engine.faultRuns()));
    return evidence ? engine.open(evidence) : run;
  }

  open(link: string): void {
    const run = this.core.ask((engine) => this.#runAt(engine, link));
    if (isRefused(run)) this.lab.rejectLink(link, run);
    else if (run) this.show(run);
  }

  /** Plays what the check found in the design on screen. */
  playEvidence(): void {
    this.change((engine) => this.#runAt(engine, this.screen.start), 0);
  }

  protected addressOf(run: Run): string {
    return endOf(run).link;
  }

  render(): TemplateResult {
    const [{ screen, words, player, lab }, phase] = [this, this.#phase()];
    const choices = html`<div class="side" ${keepInView(phase === 'fix' && screen.log.length === 0)}>
      ${design(screen, phase === 'reproduce' ? undefined : this.choose, words)}
      ${phase === 'checked' ? [commitCost(screen.cost, words), guarantees(screen, true, this.play, words)] : nothing}
    </div>`;
    const panels = phase === 'reproduce' ? [program(screen, words), choices] : [choices, program(screen, words)];
    const said = player.isPlaying ? undefined : result(screen, phase, words);
    return html`<div class="simulation">
        <div class="exercise ${phase}">${this.picture('exercise', words.ownRun)}${dockOutlet}<div class="card side">${panels}</div></div>
        ${dock(said, this.resultCount, stepControls(screen, phase, this.commands, words, lab.text), lab.text)}
      </div>
      ${storageCost(screen.cost, lab.language, words)}`;
  }
}
