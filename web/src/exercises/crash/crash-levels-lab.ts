// The levels of the crash points as a lab: a story, a consumer to lead or to put right, goals that the core judges, and codes.
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { type CrashLevelsEngine, crashLevels, loadEngine, newLab } from './crash-levels-client.ts';
import type { CrashLevel } from './crash-levels-view.ts';
import type { Named } from '../../core/level-files.ts';
import type { Step } from '../../ui/lab.ts';
import { type Levels, LevelsElement, type Standing } from '../../ui/exercise/levels-element.ts';
import { crashLevelsTexts } from './words.en.ts';
import { crashStories } from './texts.ts';
import '../../labs/delivery/delivery-lab.ts';
import type { Docked, Limits } from '../../labs/delivery/mode.ts';
import { Attempt } from './attempt.ts';
import { checkerDock, mendTask, replays } from './mend-task.ts';
import { saveAttempt, savedAttempt } from '../../ui/exercise/saved-attempt.ts';
import { styles } from './styles.ts';
import { goalWords } from './wording.ts';
import { storageKey } from './manifest.json';

@customElement('dlq-lab-crash-levels')
export class CrashLevelsLabElement extends LevelsElement<CrashLevel> {
  static override styles = styles;

  @state() private attempt!: Attempt;

  #engine!: CrashLevelsEngine;
  #limits: Limits | undefined;

  protected async load(): Promise<Levels<CrashLevel>> {
    const engine = await loadEngine();
    this.#engine = engine;
    return { place: storageKey, all: crashLevels, stories: crashStories, roster: (list) => engine.roster(list) };
  }

  protected begin(chosen: Named<CrashLevel>): void {
    const { strategies, moves, order = '' } = chosen.level;
    // Where a consumer is put right, it is chosen beside the reasons.
    this.#limits = { strategies: chosen.level.kind === 'mend' ? [] : strategies, moves, order };
    // Only the first attempt of a page continues a saved one. Choosing an exercise always starts it again.
    const saved = this.attempt ? undefined : savedAttempt(chosen.name, this.learner);
    this.attempt = new Attempt(chosen, this.#engine, (name, code) => this.pass(name, code));
    if (saved) this.attempt.restore(saved);
    saveAttempt(this.attempt.saved, this.learner);
  }

  protected standing({ level }: Named<CrashLevel>): Standing {
    const { language } = this;
    const { grade, reason } = this.attempt;
    const refusal = crashLevelsTexts[language][grade?.outside === 'not_replayed' ? 'notReplayed' : 'notAllowed'];
    const goals = level.goal.map((goal) => goalWords(goal, this.text, language));
    const due = level.reasons && !reason ? crashLevelsTexts[language].noReason : undefined;
    const check = level.kind === 'mend' && !due ? () => this.#try((attempt) => attempt.tryAll()) : undefined;
    const actions = replays(this.attempt, (link) => this.#play(link), language);
    const hasMenus = level.kind === 'mend' && level.strategies.length > 1;
    const revise = hasMenus && grade ? () => this.renderRoot.querySelector<HTMLElement>('.choosing select')?.focus() : undefined;
    return { grade, goals, refusal, check, revise, due, actions, hasOwnReset: level.kind === 'run' };
  }

  /** Does something in the present attempt, and shows what came of it. */
  #try(doing: (attempt: Attempt) => void): void {
    doing(this.attempt);
    saveAttempt(this.attempt.saved, this.learner);
    this.requestUpdate();
  }

  #play(link: string): void {
    this.#try((attempt) => {
      attempt.begin = { link };
    });
  }

  protected within({ name, level }: Named<CrashLevel>, dock: unknown): TemplateResult {
    const { attempt, language } = this;
    const mending = {
      choose: (strategy: string) => this.#try((attempt) => attempt.choose(strategy)),
      give: (reason: string) => this.#try((attempt) => attempt.give(reason)),
    };
    const reasons = crashStories[language][name]?.reasons ?? {};
    if (level.kind !== 'mend') return this.#lab(attempt, dock);
    return this.#lab(attempt, [mendTask(attempt, reasons, mending, language), dock], checkerDock(attempt, language));
  }

  #lab(attempt: Attempt, slotted: unknown, task?: Docked): TemplateResult {
    const load = () => Promise.resolve(newLab());
    return html`${keyed(
      this.machine,
      html`<dlq-lab-delivery
        .text=${this.text}
        .language=${this.language}
        .load=${load}
        .limits=${this.#limits}
        .task=${task}
        .start=${attempt.begin}
        .compact=${this.compact}
        .predicting=${this.predicting}
        @dlq-lab-step=${({ detail }: CustomEvent<Step>) => this.#try((attempt) => attempt.hear(detail))}
        >${slotted}</dlq-lab-delivery
      >`,
    )}`;
  }
}
