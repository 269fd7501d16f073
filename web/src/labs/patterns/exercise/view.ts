// A messaging pattern inside an exercise: reproduce a failure by hand, and then answer one design question at a time.
import { html, nothing, type TemplateResult } from 'lit';
import { isRefused } from '../../../core/refused.ts';
import type { ChoiceView } from '../../../core/types/patterns.ts';
import type { Controls } from '../../../ui/shell/control-bar.ts';
import { dock, dockOutlet } from '../../../ui/shell/dock.ts';
import { keepInView } from '../../../ui/shell/stop-layout.ts';
import type { StopLab } from '../../../ui/stop/stop-lab.ts';
import type { PatternsEngine } from '../client.ts';
import { stepControls } from '../controls.ts';
import { preventionOf } from '../fault-runs.ts';
import { commitCost, guarantees, program, storageCost } from '../panels.ts';
import { PatternsRun } from '../patterns-run.ts';
import { failuresOf, latestEvent } from '../result.ts';
import { counterexampleOf, endOf, type Run } from '../run.ts';
import type { ExerciseState } from './phase.ts';
import { answerList, optionList, optionListStyles, questionsOf, questionWith } from './questions.ts';

export class PatternsExercise extends PatternsRun {
  readonly #state: () => ExerciseState;
  /** The question on screen. */
  #index = 0;
  /** How many questions have had an answer. */
  #answered = 0;

  constructor(lab: StopLab, state: () => ExerciseState) {
    super(lab);
    this.#state = state;
  }

  /** A design is shown failing, or else stopping a duplicate. */
  #evidenceFor(engine: PatternsEngine, link: string): Run {
    const run = engine.open(link);
    const evidence = counterexampleOf(endOf(run)) ?? preventionOf(engine.faultRuns());
    return evidence ? engine.open(evidence) : run;
  }

  /** A saved attempt continues at the choice that still fails. */
  open(link: string): void {
    const { phase, faultyChoice } = this.#state();
    const run = this.core.ask((engine) => (phase === 'reproduce' ? engine.open(link) : this.#evidenceFor(engine, link)));
    if (isRefused(run)) this.lab.rejectLink(link, run);
    if (!run || isRefused(run)) return;
    this.#index = phase === 'reproduce' ? 0 : questionWith(endOf(run), faultyChoice);
    this.#answered = phase === 'checked' ? endOf(run).settings.length : this.#index;
    this.show(run);
  }

  protected addressOf(run: Run): string {
    return endOf(run).link;
  }

  /** Once the failure is reproduced, the runs are the checker's. */
  protected override get takesFaults(): boolean {
    return this.#state().phase === 'reproduce';
  }

  readonly #ask = (index: number): void => {
    this.#index = index;
    this.#state().onAsk();
    this.lab.requestUpdate();
    this.lab.focusControls();
  };

  readonly #answer = ({ link }: ChoiceView): void => {
    this.#answered = Math.max(this.#answered, this.#index + 1);
    const later = questionsOf(this.screen).slice(this.#index + 1);
    const laterChoices = later.flatMap(({ choices }) => choices.map(({ name }) => name));
    this.#state().onAnswer(link, laterChoices);
    this.change((engine) => this.#evidenceFor(engine, link), 0);
    this.lab.focusControls();
  };

  #waysOn(): Controls {
    const { phase, faultyChoice } = this.#state();
    const words = this.words.exercise;
    if (phase === 'sound') return { forward: { name: 'next-question', label: words.next, run: () => this.#ask(this.#index + 1) } };
    const faulty = questionWith(this.screen, faultyChoice);
    const label = phase === 'wrong' && faulty === this.#index ? words.chooseAgain : words.changeAnswer;
    return { forward: faultyChoice && { name: 'change-answer', label, run: () => this.#ask(faulty) } };
  }

  /** The failure is a goal here, so it has no colour. */
  #reproductionDock(): unknown {
    const { screen, words, player, lab, commands } = this;
    const isRunning = !screen.is_finished;
    const said = { code: '', words: latestEvent(screen, words.exercise.missed, words), tone: '' } as const;
    const shared = stepControls(screen, commands, words);
    const controls: Controls = {
      ...shared,
      forward: isRunning ? undefined : { name: 'again', label: lab.text.actions.again, run: commands.reset },
      play: { run: commands.finish, isPlaying: false, isEnabled: isRunning && screen.log.length > 0 },
      step: shared.step && { ...shared.step, isPrimary: isRunning },
    };
    return dock(player.isPlaying ? undefined : said, this.resultCount, controls, lab.text);
  }

  #dock(): unknown {
    const { screen, words, player, lab, resultCount } = this;
    const { phase } = this.#state();
    const setting = questionsOf(screen)[this.#index];
    if (phase === 'reproduce' || !setting) return this.#reproductionDock();
    if (phase !== 'asking') {
      const sound = { code: '', verdict: words.exercise.sound, words: '', tone: 'good', isPartial: true } as const;
      return dock(phase === 'sound' ? sound : undefined, resultCount, this.#waysOn(), lab.text, { isPending: player.isPlaying });
    }
    const failure = { code: '', words: failuresOf(screen, words).join(' '), tone: '' } as const;
    const due = `${words.exercise.position(this.#index + 1, screen.settings.length)} ${words.exercise.questions[setting.name]}`;
    return dock(failure, resultCount, { due }, lab.text, { inputs: optionList(setting, this.#answer, words), styles: optionListStyles });
  }

  #side(): unknown {
    const { screen, words } = this;
    const { phase, faultyChoice } = this.#state();
    const steps = html`<div class="card steps">${program(screen, words)}</div>`;
    if (phase === 'reproduce' || this.#answered === 0) return steps;
    const isSolved = phase === 'checked' && !faultyChoice;
    const answers = answerList(questionsOf(screen).slice(0, isSolved ? undefined : this.#answered), this.#ask, words);
    const table = html`<div class="card checks" ${keepInView()}>${guarantees(screen, this.play, words)}${commitCost(screen.cost, words)}</div>`;
    return html`${phase === 'checked' ? table : nothing}<div class="card">${answers}</div>${steps}`;
  }

  render(): TemplateResult {
    const { screen, words, lab } = this;
    const { phase } = this.#state();
    const caption = phase === 'reproduce' || this.#answered === 0 ? words.ownRun : words.exercise.checkersRun;
    return html`<div class="simulation">
        <div class="exercise ${phase}">${this.picture('exercise', caption)}${dockOutlet}<div class="side">${this.#side()}</div></div>
        ${this.#dock()}
      </div>
      ${storageCost(screen.cost, lab.language, words)}`;
  }
}
