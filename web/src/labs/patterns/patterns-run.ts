// What the simulator and the exercises share: a run that the learner steps through, and injects faults into.
import type { TemplateResult } from 'lit';
import { isRefused } from '../../core/refused.ts';
import type { Screen } from '../../core/types/patterns.ts';
import { CoreClient } from '../../ui/core-client.ts';
import { tell } from '../../ui/lab.ts';
import { decisionPace, Player } from '../../ui/picture/player.ts';
import { type SequenceRow, sequenceDurations } from '../../ui/picture/sequence/model.ts';
import type { LabView, StopLab } from '../../ui/stop/stop-lab.ts';
import { PatternsEngine } from './client.ts';
import { type Commands, crashButton } from './controls.ts';
import { picture } from './diagram/picture.ts';
import { type Actor, rowsOf } from './diagram/rows.ts';
import { stepsOf } from './diagram/sequence.ts';
import { endOf, type Run, stepOf } from './run.ts';
import { type PatternsText, patternsTexts } from './words.en.ts';

export abstract class PatternsRun implements LabView {
  readonly entry = undefined;

  protected readonly lab: StopLab;
  protected readonly player: Player;
  protected readonly core: CoreClient<PatternsEngine>;
  /** Set before the view is shown. */
  protected run!: Run;
  /** Counts the results, so that a screen reader announces one again in the same words. */
  protected resultCount = 0;

  constructor(lab: StopLab) {
    this.lab = lab;
    this.player = new Player(lab);
    this.core = new CoreClient((error) => tell.crashed(lab, { error, link: this.run ? this.screen.link : '', kept: undefined }));
    this.core.engine = new PatternsEngine();
  }

  abstract open(address: string): void;

  abstract render(): TemplateResult;

  /** The address that opens a run in this view. */
  protected abstract addressOf(run: Run): string;

  protected get screen(): Screen {
    return endOf(this.run);
  }

  protected get words(): PatternsText {
    return patternsTexts[this.lab.language];
  }

  /** Whether the picture offers a crash. */
  protected get takesFaults(): boolean {
    return true;
  }

  #rows(): SequenceRow<Actor>[] {
    return rowsOf(this.run, this.words.diagram, this.lab.text, false);
  }

  close(): void {
    this.player.skip();
  }

  /** Plays the run after so many actions, or else shows its end. */
  protected show(run: Run, playAfter?: number, address = this.addressOf(run)): void {
    const { lab, player } = this;
    this.run = run;
    const rows = this.#rows();
    const durations = decisionPace(sequenceDurations(rows));
    if (playAfter === undefined) player.show(durations);
    else player.play(durations, stepsOf(run, rows, false).filter(({ at }) => at <= playAfter).length);
    this.resultCount += 1;
    lab.show(this);
    lab.setLink(address);
    lab.reportStep(stepOf(run));
  }

  protected change(command: (engine: PatternsEngine) => Run, playAfter?: number): void {
    const run = this.core.ask(command);
    if (run && !isRefused(run)) this.show(run, playAfter);
  }

  /** Opens another design, before any step. */
  protected readonly choose = (link: string): void => this.change((engine) => engine.open(link));

  /** Plays a run, and brings the picture into view. */
  protected readonly play = (link: string): void => {
    this.change((engine) => engine.open(link), 0);
    this.lab.renderRoot.querySelector('.headline')?.scrollIntoView({ block: 'nearest' });
    this.lab.focusControls();
  };

  protected get commands(): Commands {
    const { log, start } = this.screen;
    return {
      act: (action) => this.change((engine) => engine.act(action), log.length),
      finish: () => this.change((engine) => engine.finish(), log.length),
      undo: () => this.change((engine) => engine.undo()),
      reset: () => this.choose(start),
      play: this.play,
    };
  }

  protected picture(kind: 'experiment' | 'exercise', caption: string): TemplateResult {
    const { run, screen, player, words, lab } = this;
    const crash = (action: string): void => {
      this.commands.act(action);
      lab.focusControls();
    };
    const control = (count: number): unknown => this.takesFaults && count === screen.log.length && crashButton(screen, crash, lab.text);
    return picture({ run, rows: this.#rows(), player, words, text: lab.text }, { kind, caption, isAboutPayments: true, control });
  }
}
