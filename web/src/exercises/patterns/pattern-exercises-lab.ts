// The messaging pattern exercises: reproduce a failure by hand, then answer design questions until no run fails.
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import type { Named } from '../../core/level-files.ts';
import type { GradeView } from '../../core/types/exercises.ts';
import type { Goal, Grade, PatternExercise } from '../../core/types/pattern-exercises.ts';
import type { Choice } from '../../core/types/patterns.ts';
import { startOf } from '../../labs/patterns/links.ts';
import { base } from '../../ui/base.ts';
import { controlStyles } from '../../ui/controls.ts';
import { levelStyles } from '../../ui/exercise/level-styles.ts';
import { type Levels, LevelsElement, type Standing } from '../../ui/exercise/levels-element.ts';
import { saveAttempt, savedAttempt } from '../../ui/exercise/saved-attempt.ts';
import { levelsTexts } from '../../ui/text/levels.ts';
import '../../labs/patterns/patterns-element.ts';
import type { ExercisePhase, ExerciseState } from '../../labs/patterns/exercise/phase.ts';
import { loadEngine, type PatternExercisesEngine, patternExercises } from './client.ts';
import { storageKey } from './manifest.json';
import { patternStories } from './texts.ts';
import { patternExercisesTexts } from './words.en.ts';

@customElement('dlq-lab-pattern-exercises')
export class PatternExercisesElement extends LevelsElement<PatternExercise> {
  static override styles = [base, controlStyles, levelStyles];

  @state() private progress: ExercisePhase = 'reproduce';
  @state() private grade: GradeView<Grade> | undefined;

  #engine!: PatternExercisesEngine;
  #start = { link: '' };
  /** The steps that reproduced the failure, and the design that is on screen. */
  #submission = { steps: '', said: '' };

  protected async load(): Promise<Levels<PatternExercise>> {
    this.#engine = await loadEngine();
    const roster = (list: string) => this.#engine.roster(list);
    return { place: storageKey, all: patternExercises, stories: patternStories, roster };
  }

  protected begin({ name, level }: Named<PatternExercise>): void {
    // Only the first attempt of a page continues a saved one. Choosing an exercise always starts it again.
    const saved = this.#start.link ? undefined : savedAttempt(name, this.learner);
    const grade = saved && this.#engine.grade(name, { steps: saved.steps, said: saved.design });
    const restored = grade?.is_reproduced ? saved : undefined;
    this.#submission = { steps: restored?.steps ?? '', said: restored?.design ?? level.design };
    this.#start = { link: startOf(this.#submission.said) };
    this.progress = !restored ? 'reproduce' : restored.isChecked ? 'checked' : 'asking';
    this.grade = restored && grade;
  }

  #save(exercise: string): void {
    const { steps, said: design } = this.#submission;
    saveAttempt({ exercise, steps, design, isChecked: this.progress === 'checked' }, this.learner);
  }

  /** Only the learner's own steps count. The later runs are the checker's. */
  #onLink(name: string, link: string): void {
    const current = this.progress === 'reproduce' && this.#engine.done(name, link);
    if (!current) return;
    this.#submission = current;
    this.grade = this.#engine.grade(name, current);
    if (this.grade.is_reproduced) this.progress = 'asking';
    this.#save(name);
  }

  #onAnswer({ name, level }: Named<PatternExercise>, link: string, laterChoices: Choice[]): void {
    this.#submission.said = this.#engine.done(name, link)?.said ?? this.#submission.said;
    this.grade = this.#engine.grade(name, this.#submission);
    const faultyChoice = this.#faultyChoice(level);
    if (laterChoices.length === 0 || this.grade.passed) this.progress = 'checked';
    else this.progress = faultyChoice && laterChoices.includes(faultyChoice) ? 'sound' : 'wrong';
    this.#save(name);
    if (this.grade.code) this.pass(name, this.grade.code);
  }

  /** The option that the grade's explanation is about. */
  #faultyChoice({ distractors }: PatternExercise): Choice | undefined {
    const [condition] = distractors.find(({ key }) => key === this.grade?.distractor)?.when ?? [];
    return condition && 'uses' in condition ? (condition.uses as Choice) : undefined;
  }

  #stateOf(exercise: Named<PatternExercise>): ExerciseState {
    return {
      phase: this.progress,
      faultyChoice: this.#faultyChoice(exercise.level),
      onAsk: () => {
        this.progress = 'asking';
        this.#save(exercise.name);
      },
      onAnswer: (link, laterChoices) => this.#onAnswer(exercise, link, laterChoices),
    };
  }

  #describe(goal: Goal): string {
    const words = patternExercisesTexts[this.language];
    if ('reproduces' in goal) return words.reproduces;
    if ('max_offset_commits' in goal) return words.maxOffsetCommits(goal.max_offset_commits);
    if (!('max_stored_ids' in goal)) return words.keeps;
    return words.maxStoredIds(goal.max_stored_ids.toLocaleString(this.language, { notation: 'compact', compactDisplay: 'long' }));
  }

  protected standing({ name, level }: Named<PatternExercise>): Standing {
    const { grade, progress } = this;
    const isChecked = progress === 'checked';
    // A design's goals are met only once it has been checked.
    const goals = level.goal.map((goal, index) => (isChecked || 'reproduces' in goal) && (grade?.goals[index] ?? false));
    return {
      grade: grade && { ...grade, goals, passed: isChecked && grade.passed, code: isChecked ? grade.code : null },
      goals: level.goal.map((goal) => this.#describe(goal)),
      hasOwnReset: true,
      due: progress === 'reproduce' ? undefined : '',
      judging: progress === 'sound' ? patternStories[this.language][name]?.wrong[grade?.distractor ?? ''] : undefined,
      isUntried: progress === 'reproduce' || progress === 'asking',
      refusal: levelsTexts[this.language].notAllowed,
    };
  }

  protected within(chosen: Named<PatternExercise>, dock: unknown): TemplateResult {
    return html`${keyed(
      this.machine,
      html`<dlq-lab-patterns
        .text=${this.text}
        .language=${this.language}
        .start=${this.#start}
        .exercise=${this.#stateOf(chosen)}
        .compact=${this.compact}
        @dlq-lab-link=${({ detail }: CustomEvent<{ link: string }>) => this.#onLink(chosen.name, detail.link)}
      >${dock}</dlq-lab-patterns>`,
    )}`;
  }
}
