// The element of the messaging patterns, inside the delivery lab or an exercise set. It chooses a view: a stop, the simulator or an exercise.
import { nothing } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import type { LabAction } from '../../ui/shell/control-bar.ts';
import type { StopClass } from '../../ui/stop/stop.ts';
import { StopLab } from '../../ui/stop/stop-lab.ts';
import { loadCore, PatternsEngine } from './client.ts';
import type { ExerciseState } from './exercise/phase.ts';
import { PatternsExercise } from './exercise/view.ts';
import { startOf } from './links.ts';
import type { PatternsRun } from './patterns-run.ts';
import { PatternsSimulator } from './simulator.ts';
import { styles } from './styles.ts';
import { patternsTexts } from './words.en.ts';

export { loadCore, patternsTexts };

const stops = import.meta.glob<StopClass<PatternsEngine>>('./stops/*/stop.ts', { eager: true, import: 'default' });

@customElement('dlq-lab-patterns')
export class PatternsElement extends StopLab {
  static override styles = styles;

  /** The forward button after the last decision or guided stage. */
  @property({ attribute: false }) nextTopic: LabAction | undefined;
  /** Undefined outside an exercise. */
  @property({ attribute: false }) exercise: ExerciseState | undefined;

  #run: PatternsRun | undefined;

  protected async boot(): Promise<void> {
    await loadCore();
    const { exercise } = this;
    if (exercise) {
      this.#run = new PatternsExercise(this, () => this.exercise ?? exercise);
    } else {
      this.#run = new PatternsSimulator(this);
      const engine = new PatternsEngine();
      this.addStops(Object.values(stops).map((Stop) => new Stop(engine)));
    }
    this.quietly(() => this.begin(startOf('outbox')));
  }

  protected openSimulator(address: string): void {
    this.#run?.open(address);
  }

  /** The lab around this one has the heading and the menu. */
  override heading(): unknown {
    return nothing;
  }

  protected override menu(): undefined {
    return undefined;
  }

  /** The lab around this one restarts a topic by opening it, which would keep a stop's answers. */
  override onward(restart: () => void): LabAction {
    return this.nextTopic && this.nextTopic.name !== 'again' ? this.nextTopic : super.onward(restart);
  }
}
