// The levels of the lifecycle as a lab: moves to play or to foretell, a note to write, or rules to mend.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { isExerciseLink } from '../../core/links.ts';
import { storageKeys } from '../../core/storage.ts';
import { type Level, LevelsEngine, levels, type NamedLevel } from './levels-client.ts';
import type { Fault, Step } from '../../ui/lab.ts';
import { type Levels, LevelsElement, type Standing } from '../../ui/exercise/levels-element.ts';
import { saveAttempt, savedAttempt } from '../../ui/exercise/saved-attempt.ts';
import { recordVerified } from '../../ui/exercise/verified-codes.ts';
import { checkTexts } from '../../labs/model-checker/words.en.ts';
import { levelsTexts } from '../../ui/text/levels.ts';
import { type CustomExercise, type ExerciseError, inEachLanguage, loadCustomExercise, loadLinkedExercise } from './custom/load.ts';
import { customWords } from './custom/words.en.ts';
import { type LifecycleStory, stories } from './stories.ts';
import type { RuleChoice } from '../../labs/model-checker/rules.ts';
import '../../labs/lifecycle/lifecycle-lab.ts';
import type { LifecycleLabElement } from '../../labs/lifecycle/lifecycle-lab.ts';
import { Attempt } from './attempt.ts';
import { controlsOf, goalState, isNoteOnly } from './lab-setup.ts';
import { noteForm } from './note-form.ts';
import { OwnWords } from './own-words/own-words.ts';
import { counterexamples, ruleSwitches } from './rules-task.ts';
import { styles } from './styles.ts';
import { clockGrade, clockTask, noteTask } from './task.ts';
import { tracePanel } from './trace.ts';
import { storageKey } from './manifest.json';

@customElement('dlq-lab-levels')
export class LevelsLabElement extends LevelsElement<Level> {
  static override styles = styles;

  /** An author's exercise, shown in place of the course's. It is read once, when the lab loads. */
  @property({ attribute: false }) exercise: string | object | undefined;

  @state() private attempt!: Attempt;

  readonly #ownWords = new OwnWords(this);
  #engine!: LevelsEngine;
  #custom: CustomExercise | undefined;
  #invalid: ExerciseError | undefined;
  /** The link that contains the exercise, if it came in one. */
  #exerciseLink = '';
  /** What a lab that crashed has left to the next. */
  #kept: unknown;

  protected override async boot(): Promise<void> {
    const { exercise } = this;
    const link = exercise === undefined && isExerciseLink(this.start.link) ? this.start.link : '';
    this.#exerciseLink = link;
    const loaded = link ? await loadLinkedExercise(link) : exercise === undefined ? undefined : await loadCustomExercise(exercise);
    if (loaded && 'error' in loaded) {
      this.#invalid = loaded;
      const detail = { code: loaded.linkProblem ?? 'invalid_exercise', link, field: loaded.field, message: loaded.error[this.language] };
      this.dispatchEvent(new CustomEvent('dlq-lab-error', { detail, bubbles: true, composed: true }));
      return;
    }
    this.#custom = loaded?.exercise;
    await super.boot();
  }

  protected async load(): Promise<Levels<Level>> {
    const custom = this.#custom;
    const engine = custom?.engine ?? (await LevelsEngine.load());
    this.#engine = engine;
    const roster = (list: string) => engine.roster(list);
    if (!custom) return { place: storageKey, all: levels, stories, roster };
    const { id, named, story } = custom;
    const own = inEachLanguage((language) => ({ [id]: story[language] }));
    // The event has the codes that were replayed or earned here. A course platform keeps its learners' codes itself.
    if (this.learner === undefined)
      this.addEventListener('dlq-lab-progress', (event) => recordVerified((event as CustomEvent<{ codes: string[] }>).detail.codes));
    return { place: storageKeys.customExercise(id), all: [named], stories: own, roster, isCustom: true };
  }

  /** The exercise stays in the address, so that a reload opens it again. */
  override setLink(link: string | null): void {
    super.setLink(this.#exerciseLink || link);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    // The course's next page does not follow an author's exercise.
    if (this.#custom) this.nextPage = undefined;
    super.willUpdate(changed);
  }

  protected override content(): TemplateResult | undefined {
    const words = customWords[this.language];
    const invalid = this.#invalid;
    if (invalid) {
      const advice = this.#exerciseLink && !invalid.linkProblem ? ` ${words.askSender}` : '';
      return html`<p class="problem invalid" role="alert">${invalid.error[this.language]}${advice}</p>`;
    }
    const content = super.content();
    return content && this.#exerciseLink ? html`<p class="note">${words.fromLink}</p>${content}` : content;
  }

  #story(name: string): LifecycleStory | undefined {
    return this.#custom?.story[this.language] ?? stories[this.language][name];
  }

  protected begin(chosen: NamedLevel): void {
    this.#kept = undefined;
    const isFirst = !this.attempt;
    this.attempt = new Attempt(chosen, this.#engine, this, (name, code) => this.pass(name, code));
    // Only the first attempt of a page continues a saved one. Choosing an exercise always starts it again.
    const saved = isFirst ? savedAttempt(this.#savedName, this.learner) : undefined;
    if (saved) this.attempt.restore(saved);
    if (!isFirst) this.#save();
  }

  /** The lesson saves its scenes under the exercise's plain name, and an author may change an exercise without renaming it. */
  get #savedName(): string {
    return `${this.attempt.name}.${this.attempt.level.version}`;
  }

  /** A solved exercise has its completion code, and opens at its start again. */
  #save(): void {
    const { grade, saved } = this.attempt;
    saveAttempt({ ...saved, exercise: grade?.passed ? '' : this.#savedName }, this.learner);
  }

  protected standing(chosen: NamedLevel): Standing {
    const { name, level } = chosen;
    const { note, draft, trace, isChecked } = this.attempt;
    const words = levelsTexts[this.language];
    const grade = name === 'last-tick' ? clockGrade(this.attempt) : this.attempt.grade;
    const outside = grade?.outside ?? 'not_replayed';
    const canCheck = level.kind === 'rules' || (note && draft.isComplete);
    const check = () => this.#try((attempt) => attempt.check());
    const isIncomplete = note !== null && !draft.isComplete;
    const due = note ? noteTask(this.attempt, words) : trace?.question && words.trace;
    // The feedback names Reset, which a phone otherwise has only in the bar's menu.
    const needsReset = name === 'last-tick' && Boolean(this.layout && grade?.distractor?.startsWith('too-'));
    const reset = { name: 'try-again', label: this.text.actions.reset, isPrimary: true, run: () => this.again(chosen) };
    const missed = isChecked && !grade?.distractor ? grade?.rubric.find(({ met }) => !met)?.name : undefined;
    const mistake = missed && (missed === 'reason' ? `${words.wrongWay} ${words.wrongReason}` : words.wrongEvidence);
    return {
      // Without a lab, the note is the whole task.
      grade: grade && isNoteOnly(name) ? { ...grade, goals: grade.goals.map(() => grade.passed) } : grade,
      goals: this.#story(name)?.goals ?? [],
      check: canCheck ? check : undefined,
      // Check is there from the start, and is highlighted once the note is complete.
      actions: isIncomplete ? [{ name: 'check', label: this.text.actions.check, run: check }] : needsReset ? [reset] : undefined,
      ...(name === 'last-tick' ? clockTask(this.attempt, words) : { due }),
      judging: isChecked && isIncomplete ? `${words.incomplete} ${due}` : mistake,
      score: this.#custom && grade && customWords[this.language].used(grade.used, level.par),
      hasOwnReset: level.kind !== 'trace',
      refusal: outside === 'not_replayed' ? words.notReplayed : words.notAllowed,
    };
  }

  /** Does something in the present attempt, and shows what came of it. */
  #try(doing: (attempt: Attempt) => void): void {
    doing(this.attempt);
    this.#save();
    this.requestUpdate();
  }

  protected override startOver(fault: Fault): void {
    super.startOver(fault);
    this.#kept = fault.kept;
  }

  #say(code: string): void {
    this.#try((attempt) => attempt.say(code));
    void this.updateComplete.then(() => this.renderRoot.querySelector<HTMLElement>('.ask')?.focus());
  }

  /** Plays a counterexample on the diagram. */
  async #play(link: string): Promise<void> {
    this.#try((attempt) => {
      attempt.begin = { link };
    });
    await this.updateComplete;
    const lab = this.renderRoot.querySelector<LifecycleLabElement>('dlq-lab-lifecycle');
    await lab?.updateComplete;
    lab?.play();
    this.renderRoot.querySelector('.switches')?.scrollIntoView({ block: 'nearest' });
  }

  #onStep(step: Step): void {
    this.attempt.hear(step);
    // A lab that only loads must not replace the attempt that another one on the page has saved.
    if (!step.initial) this.#save();
    this.requestUpdate();
    if (step.answer === 'restarted' && this.attempt.level.kind === 'rules') this.begin(this.attempt);
  }

  protected within({ name, level }: NamedLevel, dock: unknown): TemplateResult {
    const { attempt, text, language } = this;
    const { grade, trace, note, draft } = attempt;
    const words = levelsTexts[language];
    const form = note ? noteForm(note, draft, () => this.#try((attempt) => attempt.editNote()), text, words) : nothing;
    if (isNoteOnly(name)) return html`${form}${dock}`;
    const setRules = (rules: RuleChoice) => this.#try((attempt) => attempt.switch(rules));
    const story = this.#story(name);
    const retry = grade?.passed ? nothing : html`<b lang=${story?.lang ?? nothing}>${story?.retry}</b>`;
    const prompts = [
      trace ? tracePanel(trace, level, retry, (code) => this.#say(code), text, words) : nothing,
      level.kind === 'rules' ? ruleSwitches(level.start?.rules ?? '', attempt.rules, setRules, text, words) : nothing,
    ];
    const side = level.kind === 'rules' ? counterexamples(grade, (link) => void this.#play(link), words, checkTexts[language]) : nothing;
    // The compact diagram is too narrow for a prompt, which goes above it.
    return html`${form} ${this.compact ? prompts : nothing} ${this.#lab(attempt, [this.compact ? nothing : prompts, side, dock])}`;
  }

  protected override afterwards({ name }: NamedLevel, isSolved: boolean): unknown {
    return this.#ownWords.render(name, isSolved);
  }

  #lab({ level, begin, home }: Attempt, slotted: unknown): TemplateResult {
    const mode = level.kind === 'rules' ? 'replay' : 'operate';
    const load = () => Promise.resolve(this.#engine.lab(level));
    return html`${keyed(
      this.machine,
      html`<dlq-lab-lifecycle
        .mode=${mode}
        .home=${home}
        .text=${this.text}
        .language=${this.language}
        .load=${load}
        .start=${begin}
        .kept=${this.#kept}
        .compact=${this.compact}
        .hasPinnedDock=${this.learner !== undefined}
        .allowed=${controlsOf(level)}
        .goal=${goalState(level)}
        @dlq-lab-step=${({ detail }: CustomEvent<Step>) => this.#onStep(detail)}
      >${slotted}</dlq-lab-lifecycle>`,
    )}`;
  }
}
