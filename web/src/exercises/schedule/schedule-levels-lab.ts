// The levels of timers, clocks and workflows as a lab: a run to lead, or a choice for which every run is tried, and codes.
import { css, html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { keyed } from 'lit/directives/keyed.js';
import { html as staticHtml, unsafeStatic } from 'lit/static-html.js';
import type { Named } from '../../core/level-files.ts';
import { loadEngine, type ScheduleLevelsEngine, scheduleLevels } from './schedule-levels-client.ts';
import type { LevelLab, ScheduleGoal, ScheduleGrade, ScheduleLevel } from './schedule-levels-view.ts';
import { base } from '../../ui/base.ts';
import { controlStyles } from '../../ui/controls.ts';
import { levelStyles } from '../../ui/exercise/level-styles.ts';
import { saveAttempt, savedAttempt } from '../../ui/exercise/saved-attempt.ts';
import { type Levels, LevelsElement, type Standing } from '../../ui/exercise/levels-element.ts';
import { segmentStyles } from '../../ui/shell/segments.ts';
import { timersTexts } from '../../labs/timers/words.en.ts';
import { claimFailure, claimSql, claimStyles } from './claim-task.ts';
import { builderStyles, designBuilder, isAssembled } from './design-builder.ts';
import { type ScheduleLevelsText, scheduleLevelsTexts } from './words.en.ts';
import { scheduleStories } from './texts.ts';
import '../../labs/clocks/clocks-lab.ts';
import '../../labs/timers/timers-lab.ts';
import '../../labs/workflow/workflow-lab.ts';
import { storageKey } from './manifest.json';

/** The elements of the labs, by the names that the levels know them by. */
const tags: Record<LevelLab, ReturnType<typeof unsafeStatic>> = {
  clocks: unsafeStatic('dlq-lab-clocks'),
  timers: unsafeStatic('dlq-lab-timers'),
  workflow: unsafeStatic('dlq-lab-workflow'),
};

const layout = css`
  .counterexamples {
    font-size: 0.85rem;
  }
  @container (width < 560px) {
    .buttons.counterexamples {
      display: grid;
      grid-auto-flow: column;
      grid-auto-columns: minmax(0, 1fr);
      align-items: stretch;
      font-size: 0.78rem;
    }
    .counterexamples button {
      padding: 0.2rem 0.4rem;
      line-height: 1.4;
    }
  }
`;

/** The first exercise needs only one worker. */
const SINGLE_WORKER = 'never-rings';

/** A claim is shown as its SQL, without a lab. */
const isClaim = (level: ScheduleLevel): boolean => level.lab === 'timers' && isAssembled(level);

@customElement('dlq-lab-schedule-levels')
export class ScheduleLevelsLabElement extends LevelsElement<ScheduleLevel> {
  static override styles = [base, controlStyles, levelStyles, segmentStyles, builderStyles, claimStyles, layout];

  @state() private grade: ScheduleGrade | undefined;
  @state() private variant = '';
  /** Whether the learner's last change was to the design, and no run of it is shown. */
  @state() private isDesignNew = false;
  /** Where the lab within begins; a new object is opened again. */
  @state() private begins = { link: '' };

  #engine!: ScheduleLevelsEngine;
  #exercise = '';

  protected async load(): Promise<Levels<ScheduleLevel>> {
    const engine = await loadEngine();
    this.#engine = engine;
    return { place: storageKey, all: scheduleLevels, stories: scheduleStories, roster: (list) => engine.roster(list) };
  }

  protected begin({ name, level }: Named<ScheduleLevel>): void {
    this.isDesignNew = false;
    // Only the first attempt of a page continues with a saved design.
    const saved = this.variant ? undefined : savedAttempt(name, this.learner);
    const grade = saved && this.#engine.grade(name, { steps: '', said: saved.design });
    const isRestored = saved && !grade?.outside;
    this.#select(name, isRestored ? saved.design : (level.variants[0] ?? ''));
    if (isRestored && saved.isChecked) this.grade = grade;
    if (level.kind === 'run') this.#judge(name, { steps: '', said: this.variant });
  }

  protected override updated(): void {
    const exercise = this.#exercise;
    if (exercise) saveAttempt({ exercise, steps: '', design: this.variant, isChecked: this.grade !== undefined }, this.learner);
  }

  #select(name: string, variant: string): void {
    this.#exercise = name;
    this.variant = variant;
    this.begins = { link: this.#engine.start(name, variant) };
    this.grade = undefined;
  }

  #judge(name: string, submission: { steps: string; said: string }): void {
    const grade = this.#engine.grade(name, submission);
    // Who plays on after the end has not used more for it.
    if (this.grade?.passed && grade.passed && grade.used > this.grade.used) return;
    this.grade = grade;
    if (grade.code) this.pass(name, grade.code);
  }

  /** Something was done in the lab: a run is judged anew; another choice waits to be tried. */
  #hear({ name, level }: Named<ScheduleLevel>, link: string): void {
    const done = this.#engine.done(name, link);
    if (done?.steps) this.isDesignNew = false;
    if (!done || isAssembled(level)) return;
    if (level.kind === 'run') this.#judge(name, done);
    else if (done.said !== this.variant) this.grade = undefined;
    this.variant = done.said;
  }

  protected standing({ name, level }: Named<ScheduleLevel>): Standing {
    const { grade } = this;
    const words = scheduleLevelsTexts[this.language];
    return {
      grade,
      hasOwnReset: !isClaim(level),
      check: level.kind === 'choose' ? () => this.#judge(name, { steps: '', said: this.variant }) : undefined,
      goals: level.goal.map((goal) => goalWords(goal, words)),
      refusal: grade?.outside === 'not_replayed' ? words.notReplayed : words.notAllowed,
      isUntried: grade?.used === 0 && level.kind === 'run',
    };
  }

  protected within(chosen: Named<ScheduleLevel>, dock: unknown): TemplateResult {
    const { name, level } = chosen;
    const change = (design: string) => {
      this.#select(name, design);
      this.isDesignNew = !isClaim(level);
    };
    const builder = isAssembled(level) ? designBuilder(level.lab, this.variant, this.isDesignNew, change, scheduleLevelsTexts[this.language]) : nothing;
    if (isClaim(level)) return html`<div class="claim">${builder}${this.#claim(level, dock)}</div>`;
    const [above, below] = isAssembled(level) ? [dock, nothing] : [nothing, dock];
    return html`${builder} ${level.kind === 'choose' ? this.#counterexamples(level.lab) : nothing} ${above} ${this.#lab(chosen)} ${below}`;
  }

  #claim({ variants: [original = ''] }: ScheduleLevel, dock: unknown): TemplateResult {
    const { grade, variant, language } = this;
    const [engine, words, timers] = [this.#engine, scheduleLevelsTexts[language], timersTexts[language]];
    const failure = () => claimFailure(grade?.passed === false ? engine.claimFailure(variant) : null, words.failure, timers);
    return html`${guard([grade, language], failure)}${dock}${claimSql(engine.claim(variant), engine.claim(original), words.table, timers)}`;
  }

  /** The failing runs that the model checker found. Showing one leaves the lab's start, and so its Reset, unchanged. */
  #counterexamples(lab: LevelLab): TemplateResult | typeof nothing {
    const words = scheduleLevelsTexts[this.language];
    const broken = this.grade?.broken ?? [];
    if (broken.length === 0) return nothing;
    const show = (link: string) => this.renderRoot.querySelector<HTMLElement & { play(link: string): void }>(`dlq-lab-${lab}`)?.play(link);
    return html`<div class="buttons counterexamples">
      ${broken.map(({ end, length, link }) => html`<button @click=${() => show(link)}>${words.counterexample(words.end[end], length)}</button>`)}
    </div>`;
  }

  #lab(chosen: Named<ScheduleLevel>): TemplateResult {
    const { lab } = chosen.level;
    const tag = tags[lab];
    const load = () => Promise.resolve(this.#engine.lab(lab));
    return html`${keyed(
      this.machine,
      staticHtml`<${tag}
        .text=${this.text}
        .language=${this.language}
        .load=${load}
        .start=${this.begins}
        .singleWorker=${chosen.name === SINGLE_WORKER}
        .compact=${true}
        ?dense=${this.compact}
        .allowed=${chosen.level.variants}
        @dlq-lab-link=${({ detail }: CustomEvent<{ link: string }>) => this.#hear(chosen, detail.link)}
      ></${tag}>`,
    )}`;
  }
}

/** A goal as a sentence; those that only wrong ways are told by have none. */
function goalWords(goal: ScheduleGoal, words: ScheduleLevelsText): string {
  if ('ends' in goal) return words.ends(words.end[goal.ends]);
  if ('never' in goal) return words.noCrash;
  return 'avoids' in goal ? words.avoids(goal.avoids.map((end) => words.end[end]).join(', ')) : '';
}
