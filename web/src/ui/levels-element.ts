// The frame of every exercise set: the current exercise, its goals and feedback, hints, progress and completion codes.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { property, state } from 'lit/decorators.js';
import type { Named } from '../core/level-files.ts';
import type { Grade, GradeView, Row } from '../core/types/levels.ts';
import { type Fault, tell } from './lab.ts';
import { LabShell } from './lab-shell.ts';
import type { Language } from './text/language.ts';
import { type LevelsText, levelsTexts, type Story } from './text/levels.ts';
import { allCodesLink } from './all-codes-link.ts';
import { type Copied, copy } from './clipboard.ts';
import { bar, brief, codePanel, type Feedback, type Listed, listPanel, type Rest, storageWarning } from './level.ts';
import { SetProgress } from './set-progress.ts';

/** The levels of a lab. */
export interface Levels<Level> {
  /** Names the place where progress is kept. */
  place: string;
  all: Named<Level>[];
  stories: Record<Language, Record<string, Story>>;
  /** One exercise from the host page. No link opens it, and it belongs to no set. */
  isCustom?: boolean;
  /** A teacher's list, a row for each line. */
  roster(list: string): Row[] | Promise<Row[]>;
}

/** What the grades of every lab have. */
type AnyGrade = Pick<GradeView<Grade>, 'passed' | 'goals' | 'used' | 'distractor' | 'code'> & { outside: unknown };

/** How the present level stands, and the words that only its lab has for that. */
export interface Standing {
  /** None before anything was judged. */
  grade: AnyGrade | undefined;
  /** Each goal as a sentence. */
  goals: string[];
  /** What the goals do not say: a part of the task that is done elsewhere. */
  rest?: Rest | undefined;
  /** Why what was done counts for nothing. */
  refusal: string;
  /** Whether nothing was done yet, so that no way is wrong. */
  isUntried?: boolean;
  /** What is said while it is judged. */
  judging?: string | undefined;
  /** Whether the lab's own Reset returns to the start of the exercise, so that the frame needs none. */
  hasOwnReset?: boolean;
  /** Whether text that the learner typed could not be stored. */
  isDraftUnsaved?: boolean;
  /** Replaces the sentence that compares a solution with the shortest one. */
  score?: string | undefined;
}

/** What the lab within says of itself is not said of the levels. */
const stop = (event: Event): void => event.stopPropagation();

/** Starts the key of feedback on a state that a correct solution can pass through. */
const GUIDANCE = 'next:';

function feedback({ grade, refusal, judging, rest, isUntried }: Standing, story: Story, words: LevelsText): Feedback {
  if (judging || !grade) return { kind: '', said: judging ?? words.notTried };
  if (grade.passed) return { kind: 'passed', said: story.done, lang: story.lang };
  if (grade.outside) return { kind: 'wrong', said: refusal };
  if (grade.distractor && !isUntried) {
    const said = story.wrong[grade.distractor.replace(GUIDANCE, '')] ?? '';
    return { kind: grade.distractor.startsWith(GUIDANCE) ? '' : 'wrong', said, lang: story.lang };
  }
  const goals = words.goalsMet(grade.goals.filter((met) => met).length, grade.goals.length);
  return { kind: '', said: rest ? `${goals} · ${rest.said}` : goals };
}

export abstract class LevelsElement<Level extends { par: number }> extends LabShell {
  /** The level's name; the first one that is not solved when it is none. */
  @property({ attribute: false }) level = '';
  /** Codes that the page around has kept, one a line. */
  @property({ attribute: false }) solved = '';
  /** The learner's ID under a course platform. Learners may share a browser, so its stored progress is then not used. */
  @property({ attribute: false }) learner: string | undefined;
  @property({ attribute: false }) predicting = false;

  /** Counts the labs that were begun: each level, and each new try, has its own. */
  @state() protected machine = 0;
  @state() private present: Named<Level> | undefined;
  @state() private hints = 0;
  @state() private copied: Copied;

  #levels: Levels<Level> | undefined;
  readonly #set = new SetProgress(this);
  // These events do not bubble: they are heard on their way to the lab within.
  readonly #failed = { capture: true, handleEvent: ({ detail }: CustomEvent<Fault>) => tell.failed(this, detail.error) };
  readonly #crashed = { capture: true, handleEvent: ({ detail }: CustomEvent<Fault>) => this.startOver(detail) };

  /** Loads what grades them. */
  protected abstract load(): Promise<Levels<Level>>;

  /** A level, or a new try of it, begins. */
  protected abstract begin(chosen: Named<Level>): void;

  protected abstract standing(chosen: Named<Level>): Standing;

  /** What is done in the level. */
  protected abstract within(chosen: Named<Level>): TemplateResult;

  override focus(): void {
    this.renderRoot.querySelector<HTMLElement>('.brief h2')?.focus();
  }

  protected async boot(): Promise<void> {
    const levels = await this.load();
    this.#levels = levels;
    await this.#set.load(levels.place, levels.all.length, levels);
    this.#choose(this.start.link || this.level);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!this.present) return;
    const { name } = this.present;
    const wanted = changed.has('start') ? this.start.link : changed.has('level') ? this.level : name;
    if (wanted !== name && !this.#levels?.isCustom) this.#choose(wanted);
    if (changed.has('solved')) void this.#set.takeHostCodes();
  }

  /** Begins a level; the first one that is open when there is none of this name. */
  #choose(wanted: string): void {
    const all = this.#levels?.all ?? [];
    const open = all.find(({ name }) => !this.#set.progress?.solved.has(name)) ?? all[0];
    const named = all.find(({ name }) => name === wanted);
    const chosen = named ?? open;
    if (!chosen) return;
    const isCustom = this.#levels?.isCustom;
    if (wanted && !named && !isCustom) tell.refused(this, 'unknown_level', wanted);
    this.hints = 0;
    this.again(chosen);
    this.setLink(isCustom ? '' : chosen.name);
  }

  /** Begins a level anew. */
  protected again(chosen: Named<Level>): void {
    this.machine += 1;
    this.copied = undefined;
    this.present = chosen;
    this.begin(chosen);
    this.requestUpdate();
  }

  /** A machine that crashed is replaced by one at the level's start. */
  protected startOver({ error, link }: Fault): void {
    if (this.present) this.again(this.present);
    tell.crashed(this, { error, link });
  }

  /** A level is solved. */
  protected pass(level: string, code: string): void {
    this.#set.pass(level, code);
  }

  #go(name: string): void {
    this.#choose(name);
    void this.updateComplete.then(() => this.focus());
  }

  #copy(field: HTMLInputElement): void {
    field.select();
    void copy(field.value).then((copied) => {
      this.copied = copied;
    });
  }

  protected content(): TemplateResult | undefined {
    const { present, language } = this;
    const levels = this.#levels;
    const story = levels?.stories[language][present?.name ?? ''];
    if (!levels || !present || !story) return undefined;
    const words = levelsTexts[language];
    const names = levels.all.map(({ name }) => name);
    const titled = (name: string) => {
      const named = levels.stories[language][name];
      if (levels.isCustom) return story.title;
      return named ? words.level(names.indexOf(name) + 1, named.title) : name;
    };
    const standing = this.standing(present);
    const { grade } = standing;
    const goals = standing.goals.map((words, at) => ({ words, met: grade?.goals[at] ?? false, lang: story.lang }));
    // A course platform's package has no page that a link could open.
    const share = this.learner === undefined && !levels.isCustom ? { label: this.text.actions.share, run: this.share } : undefined;
    const actions = { share, hint: () => (this.hints += 1), reset: standing.hasOwnReset ? undefined : () => this.again(present) };
    const solved = this.#set.progress?.solved;
    const unsolved = names.find((name) => !solved?.has(name));
    const nextPage = unsolved ? undefined : this.nextPage;
    // After the last exercise, Next returns to one that was skipped.
    const next = nextPage ? undefined : (names[names.indexOf(present.name) + 1] ?? unsolved);
    const result = feedback(standing, story, words);
    if (result.kind === 'passed' && !next && !levels.isCustom) result.said += ` ${words.allSolved}`;
    const score = grade?.passed ? (standing.score ?? words.used(grade.used, Math.min(grade.used, present.level.par))) : '';
    const code = grade?.code ?? solved?.get(present.name);
    const handIn = allCodesLink(this.way, words);
    return html`<div class="frame ${this.compact ? 'compact' : ''}" @dlq-lab-link=${stop} @dlq-lab-ready=${stop} @dlq-lab-failed=${this.#failed} @dlq-lab-crashed=${this.#crashed}>
        ${brief(titled(present.name), story, this.hints, actions, words)}
        ${storageWarning(this.#set.progress, standing.isDraftUnsaved ?? false, words)}
        ${bar({ ...result, goals, next: next ? () => this.#go(next) : undefined, nextPage, rest: standing.rest }, words)}
        <div class="played">${this.within(present)}</div>
      </div>
      ${codePanel(code, this.compact ? score : `${score} ${words.codeLead}`, this.copied, (field) => this.#copy(field), handIn, words)}
      ${this.compact ? nothing : this.#listed({ names, present: present.name, titled, lang: story.lang }, words)}
      ${code || this.compact || levels.isCustom ? nothing : handIn}`;
  }

  #listed(listed: Listed, words: LevelsText): TemplateResult {
    const doing = { go: (name: string) => this.#go(name), forget: () => this.#set.forget() };
    return listPanel(listed, this.#set.progress, doing, words);
  }
}
