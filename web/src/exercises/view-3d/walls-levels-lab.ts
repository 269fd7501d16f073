// The levels of the three walls as a lab: a letter to lead, a gate to take out, or places to mark; the core judges, and gives codes.
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import type { Named } from '../../core/level-files.ts';
import type { Checkpoint } from '../../core/types/lifecycle.ts';
import { type WallsLevelsEngine, wallsLevels, loadEngine, newLab } from './walls-levels-client.ts';
import type { WallsGoal, WallsGrade, WallsLevel } from './walls-levels-view.ts';
import type { Step } from '../../ui/lab.ts';
import { base } from '../../ui/base.ts';
import { controlStyles } from '../../ui/controls.ts';
import { levelStyles } from '../../ui/exercise/level-styles.ts';
import { type Levels, LevelsElement, type Standing } from '../../ui/exercise/levels-element.ts';
import '../../labs/view-3d/walls-lab.ts';
import { type WallsLevelsText, wallsLevelsTexts } from './words.en.ts';
import { wallsStories } from './texts.ts';
import { storageKey } from './manifest.json';

function goalWords(goal: WallsGoal, { kind }: WallsLevel, words: WallsLevelsText): string {
  const name = (at: Checkpoint) => words.gates[at];
  if (goal === 'breaks') return words.breaks;
  if (typeof goal === 'string') return kind === 'lead' ? words.cause : words.exact;
  if ('passes' in goal) return words.passes(name(goal.passes));
  if ('held' in goal) return words.held(name(goal.held));
  return 'off' in goal ? words.off(goal.off) : '';
}

@customElement('dlq-lab-walls-levels')
export class WallsLevelsLabElement extends LevelsElement<WallsLevel> {
  static override styles = [base, controlStyles, levelStyles];

  @state() private grade: WallsGrade | undefined;
  /** Where the lab within begins. */
  @state() private begins = { link: '' };

  #engine!: WallsLevelsEngine;
  /** The rules, or the marked places, that are to be judged. */
  @state() private said = '';

  protected async load(): Promise<Levels<WallsLevel>> {
    const engine = await loadEngine();
    this.#engine = engine;
    return { place: storageKey, all: wallsLevels, stories: wallsStories, roster: (list) => engine.roster(list) };
  }

  protected begin({ name, level }: Named<WallsLevel>): void {
    this.begins = { link: `1.lifecycle.${level.start}` };
    this.grade = undefined;
    this.said = '';
    if (level.kind === 'lead') this.#judge(name, { steps: '', said: '' });
  }

  #judge(name: string, submission: { steps: string; said: string }): void {
    const grade = this.#engine.grade(name, submission);
    // Who plays on after the end has not used more for it.
    if (this.grade?.passed && !grade.passed) return;
    this.grade = grade;
    if (grade.code) this.pass(name, grade.code);
  }

  /** Something was done in the lab: a letter that is led is judged at once; another choice waits to be tried. */
  #hear({ name, level }: Named<WallsLevel>, link: string): void {
    const done = this.#engine.done(name, link);
    if (!done) return;
    if (level.kind === 'lead') this.#judge(name, done);
    else if (level.kind === 'switch') this.#choose(done.said);
  }

  #choose(said: string): void {
    if (said !== this.said && !this.grade?.passed) this.grade = undefined;
    this.said = said;
  }

  protected standing({ name, level }: Named<WallsLevel>): Standing {
    const { grade, language } = this;
    const words = wallsLevelsTexts[language];
    return {
      grade,
      hasOwnReset: level.kind === 'lead',
      goals: level.goal.map((goal) => goalWords(goal, level, words)),
      check: this.said ? () => this.#judge(name, { steps: '', said: this.said }) : undefined,
      due: level.kind === 'lead' ? undefined : this.said ? '' : words.due[level.kind],
      refusal: grade?.outside === 'not_replayed' ? words.notReplayed : words.notAllowed,
      isUntried: grade?.used === 0,
    };
  }

  protected within(chosen: Named<WallsLevel>, dock: unknown): TemplateResult {
    const load = () => Promise.resolve(newLab());
    return html`${keyed(
      this.machine,
      html`<dlq-lab-walls
        .text=${this.text}
        .language=${this.language}
        .load=${load}
        .task=${chosen.level.kind}
        .start=${this.begins}
        .compact=${true}
        ?dense=${this.compact}
        @dlq-lab-step=${({ detail }: CustomEvent<Step>) => this.#hear(chosen, detail.link)}
        @dlq-lab-painted=${({ detail }: CustomEvent<string>) => this.#choose(detail)}
      ></dlq-lab-walls>`,
    )}${dock}`;
  }
}
