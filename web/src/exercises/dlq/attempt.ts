// One try of a level: what was done, predicted, written and switched in it, and the core's judgement of that.
import { type Level, type LevelsEngine, type NamedLevel } from './levels-client.ts';
import type { Grade, GradeView } from '../../core/types/exercises.ts';
import type { NoteView, ProspectView } from '../../core/view.ts';
import type { SavedAttempt } from '../../ui/exercise/saved-attempt.ts';
import type { Step } from '../../ui/lab.ts';
import { course, type RuleChoice, written } from '../../labs/model-checker/rules.ts';
import { answerCode } from '../../labs/lifecycle/parts/result/code.ts';
import { optionsIn, withOptions } from '../../labs/lifecycle/engine/link-options.ts';
import { type DraftOwner, NoteDraft } from './draft.ts';
import { isNoteOnly } from './lab-setup.ts';
import { offIn } from './rules-task.ts';
import { Trace } from './trace.ts';

/** A link whose lab does not tell beforehand what a move would do. */
const foretelling = (link: string): string =>
  withOptions(link, { isAgent: false, hidesDiagram: false, hidesForecast: false, isFreePlay: false, ...optionsIn(link), isPredicting: true });

export class Attempt {
  readonly name: string;
  readonly level: Level;
  /** Undefined before anything was judged. */
  grade: GradeView<Grade> | undefined;
  readonly draft: NoteDraft;
  /** The facts of the note, once the run has reached a decision to write about. */
  note: NoteView | null = null;
  /** Whether Check was pressed since the last change. */
  isChecked = false;
  rules: RuleChoice;
  readonly trace: Trace | undefined;
  /** The link to the start of the exercise. */
  readonly home: string;
  /** Where the lab within begins; a new object is opened again. */
  begin = { link: '' };

  readonly #engine: LevelsEngine;
  readonly #passed: (name: string, code: string) => void;
  /** What was done since the level's start; undefined when the way leads past it. */
  #steps: string | undefined = '';
  /** What was predicted, by the steps up to and with its move. */
  readonly #foretold = new Map<string, string>();
  /** The lab's link after the last step. */
  #link = '';
  /** Every answer to a trace, the wrong ones too. */
  readonly #answers: string[] = [];

  constructor({ name, level }: NamedLevel, engine: LevelsEngine, owner: DraftOwner, passed: (name: string, code: string) => void) {
    this.name = name;
    this.level = level;
    this.#engine = engine;
    this.#passed = passed;
    this.draft = new NoteDraft(name, level, owner);
    this.rules = { ...course, ...offIn(level.start?.rules ?? '') };
    this.trace = level.kind === 'trace' ? new Trace(level, engine.home(level), () => engine.lab(level)) : undefined;
    const first = this.trace?.link ?? engine.home(level);
    this.home = level.predict || this.trace ? foretelling(first) : first;
    this.#showStart();
    if (isNoteOnly(name)) {
      this.#steps = 'hold';
      this.note = engine.note(level, this.home);
    } else if (level.kind !== 'rules') this.#judge();
  }

  /** What was done since the start, in link syntax. */
  get steps(): string[] {
    return this.#steps ? this.#steps.split('~') : [];
  }

  /** `steps` is the lab's whole link, and `design` has the predictions, a trace's answers, or the gates' switches. */
  get saved(): Omit<SavedAttempt, 'exercise'> {
    const predictions = String(new URLSearchParams([...this.#foretold]));
    const design = this.trace ? this.#answers.join('~') : this.level.kind === 'rules' ? written(this.rules) : predictions;
    return { steps: this.#link, design, isChecked: this.isChecked };
  }

  /** Continues a saved attempt, unless the core cannot replay its link from this exercise's start. */
  restore({ steps: link, design, isChecked }: SavedAttempt): void {
    if (this.trace) {
      for (const code of design.split('~').filter(Boolean)) if (this.trace.question) this.say(code);
    } else if (this.level.kind === 'rules') {
      const [saved, start] = [offIn(design), this.rules];
      const stillOff = (key: keyof typeof saved) => start[key].filter((gate) => saved[key].includes(gate));
      this.switch({ ...start, redriveOff: stillOff('redriveOff'), consumeOff: stillOff('consumeOff') });
      if (isChecked) this.check();
    } else if (link && this.#engine.steps(this.name, link) !== undefined) {
      for (const [steps, code] of new URLSearchParams(design)) this.#foretold.set(steps, code);
      this.begin = { link };
      this.hear({ link });
    }
  }

  /** A step of the lab: what was done since the start is judged anew. */
  hear({ link, predicted }: Pick<Step, 'link' | 'predicted'>): void {
    if (this.level.kind !== 'play' && this.level.kind !== 'note') return;
    this.isChecked = false;
    this.#link = link;
    this.#steps = this.#engine.steps(this.name, link);
    if (this.#steps !== undefined && predicted) this.#foretold.set(this.#steps, answerCode((predicted as ProspectView).answer));
    this.#judge();
    // A goal may be about the note's own answers.
    const isDecided = this.level.goal.every((goal, at) => this.grade?.goals[at] || (typeof goal === 'object' && 'said' in goal));
    this.note = this.level.kind === 'note' && isDecided ? this.#engine.note(this.level, link) : null;
  }

  /** A changed note is not graded until it is checked again. */
  editNote(): void {
    this.isChecked = false;
    if (isNoteOnly(this.name)) this.grade = undefined;
    else this.#judge();
  }

  /** What the learner says of the next move of a trace. */
  say(code: string): void {
    const { trace } = this;
    if (!trace) return;
    const said = [...trace.said, code];
    this.#answers.push(code);
    if (trace.say(code)) {
      this.begin = { link: foretelling(trace.link) };
      this.#judge();
    } else {
      // The wrong answer is judged as it stands, for the explanation that it deserves, and then taken back.
      this.grade = this.#engine.grade(this.name, { steps: '', said: said.join('~') });
    }
  }

  switch(rules: RuleChoice): void {
    this.rules = rules;
    this.isChecked = false;
    this.grade = undefined;
    this.#showStart();
  }

  /** Grades a complete note, or runs the model checker on the gates. */
  check(): void {
    this.isChecked = true;
    if (this.note && !this.draft.isComplete) return;
    if (this.level.kind === 'rules') this.#showStart();
    this.#judge();
  }

  /** Opens the start in the lab; in an exercise on rules, with the gates as they are switched now. */
  #showStart(): void {
    this.begin = { link: this.level.kind === 'rules' ? `${this.home}...${written(this.rules)}` : this.home };
  }

  #judge(): void {
    // A way past the level's start is no way of the level; the core says so of steps that cannot be replayed.
    this.grade = this.#engine.grade(this.name, { steps: this.#steps ?? '~', said: this.#said() }, this.draft.reason);
    if (this.grade.code) this.#passed(this.name, this.grade.code);
  }

  #said(): string {
    const { kind, predict } = this.level;
    if (kind === 'rules') return written(this.rules);
    if (kind === 'note') return this.isChecked ? this.draft.evidence.join('~') : '';
    const { trace } = this;
    if (trace) return (trace.question ? trace.said : trace.firstAnswers).join('~');
    if (!predict) return '';
    const onTheWay = [...this.#foretold].filter(([steps]) => this.#steps === steps || this.#steps?.startsWith(`${steps}~`));
    return onTheWay
      .sort(([one], [other]) => one.length - other.length)
      .map(([, code]) => code)
      .join('~');
  }
}
